//! The entries of `actions`.

use super::derive::{Record, Variants, deserialize_record, fail, readers, with_context, wrong_type};
use super::drain::{Drain, NodeName, UseMemory};
use super::fault::{DraftFault, OneFault};
use super::fields::{
    AnyValue, GoDuration, Interned, InternedList, OptionalBool, OptionalInteger, PlainString, Scalar,
    first_empty_field, invalid_value, read_bounded_integer, read_one_of, read_variant,
};
use crate::dump::{Accumulator, Document, Draft};
use crate::error::{Expected, Problem, Vocabulary};
use crate::input::{ReadError, Seed, Token};
use kubeloupe_core::apiserver::{DeleteOptions, PatchForm, Policy};
use kubeloupe_core::object::{Duration, Name, Time};
use kubeloupe_core::sim::Command;
use serde::Deserialize;
use serde_json::{Map, Value};

pub(super) const SUBRESOURCES: &[&str] = &["status"];

/// A parsed action whose kind and target are not resolved yet.
pub(super) struct DraftAction {
    pub(super) at: Time,
    pub(super) after_steps: u32,
    pub(super) verb: DraftVerb,
}

pub(super) enum DraftVerb {
    /// The object, and its whole manifest.
    Create(Box<Draft>, Value),
    /// PUT of a whole object.
    Update(Box<Draft>, Value),
    Delete(DraftTarget, DeleteOptions),
    Patch(DraftTarget, DraftPatch),
    Scale(DraftTarget, i32),
    /// The key of the action in the file, and what it does to the target.
    Command(DraftTarget, Command),
    Finalize(DraftTarget, Vec<Name>),
    Fault(DraftFault),
}

/// The target of a request, as written in the file. Absent fields are empty.
#[derive(Clone, Copy, Default)]
pub(super) struct DraftTarget {
    pub(super) api_version: Name,
    pub(super) kind: Name,
    pub(super) namespace: Name,
    pub(super) name: Name,
}

#[derive(Default)]
pub(super) struct DraftPatch {
    pub(super) form: PatchForm,
    /// Whether the `status` subresource is patched.
    pub(super) is_status: bool,
    /// A list for a JSON patch, and otherwise a mapping.
    pub(super) body: Value,
}

impl DraftAction {
    /// Copies the manifest of a `create` or `update` from the whole entry, because the reader of objects skips most fields.
    pub(super) fn set_manifest(&mut self, entry: &Value) {
        match &mut self.verb {
            DraftVerb::Create(_, manifest) => *manifest = entry["create"].clone(),
            DraftVerb::Update(_, manifest) => *manifest = entry["update"].clone(),
            _ => {}
        }
    }
}

/// One field of an action: its time, or its verb with the verb's arguments.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
enum ActionField {
    At(#[serde(with = "GoDuration")] Duration),
    AfterSteps(#[serde(with = "StepCount")] u32),
    Create(#[serde(with = "Manifest")] Box<Draft>),
    Update(#[serde(with = "Manifest")] Box<Draft>),
    Delete(#[serde(deserialize_with = "deserialize_record")] Delete),
    Patch(#[serde(deserialize_with = "deserialize_record")] Patch),
    Scale(#[serde(deserialize_with = "deserialize_record")] Scale),
    Rollback(#[serde(deserialize_with = "deserialize_record")] Rollback),
    Finalize(#[serde(deserialize_with = "deserialize_record")] Finalize),
    Cordon(#[serde(deserialize_with = "deserialize_record")] NodeName),
    Uncordon(#[serde(deserialize_with = "deserialize_record")] NodeName),
    Drain(#[serde(deserialize_with = "deserialize_record")] Drain),
    StopDrain(#[serde(deserialize_with = "deserialize_record")] NodeName),
    UseMemory(#[serde(deserialize_with = "deserialize_record")] UseMemory),
    Fault(#[serde(with = "OneFault")] DraftFault),
}

/// Returns the only element of `items`. Fails if there is none, or more than one.
pub(super) fn require_exactly_one<T>(mut items: Vec<T>) -> Result<T, ReadError> {
    items
        .pop()
        .filter(|_| items.is_empty())
        .ok_or_else(|| fail(Problem::OneVerb))
}

readers! {
    OneAction(input) -> DraftAction {
        let (mut at, mut after_steps, mut verbs) = (Time::START, 0, Vec::new());
        let mut add = |_: &str, field| {
            match field {
                ActionField::At(duration) => at = Time::START + duration,
                ActionField::AfterSteps(count) => after_steps = count,
                ActionField::Create(object) => verbs.push(DraftVerb::Create(object, Value::Null)),
                ActionField::Update(object) => verbs.push(DraftVerb::Update(object, Value::Null)),
                ActionField::Delete(delete) => verbs.push(delete.into_verb()),
                ActionField::Patch(patch) => verbs.push(patch.into_verb()?),
                ActionField::Scale(scale) => verbs.push(scale.into_verb()),
                ActionField::Rollback(rollback) => verbs.push(rollback.into_verb()),
                ActionField::Finalize(finalize) => verbs.push(finalize.into_verb()),
                ActionField::Cordon(node) => verbs.push(node.set_unschedulable(true)),
                ActionField::Uncordon(node) => verbs.push(node.set_unschedulable(false)),
                ActionField::Drain(drain) => verbs.push(drain.into_verb()),
                ActionField::StopDrain(node) => verbs.push(node.stop_drain()),
                ActionField::UseMemory(memory) => verbs.push(memory.into_verb()),
                ActionField::Fault(fault) => verbs.push(DraftVerb::Fault(fault)),
            }
            Ok(())
        };
        // Read each key of the mapping as an `ActionField`.
        Variants(None, &mut add).read(input)?;
        Ok(DraftAction { at, after_steps, verb: require_exactly_one(verbs)? })
    }
    Manifest(input) -> Draft {
        let mut accumulator = Accumulator::default();
        with_context(|context| Document::new(context, &mut accumulator).read(input))?;
        let draft = accumulator.drafts.pop().filter(|draft| accumulator.drafts.is_empty() && draft.kind != Name::EMPTY);
        draft.ok_or_else(|| fail(Problem::NotAnObject))
    }
    /// A number of steps, or `all`.
    StepCount(input) -> u32 {
        Scalar(&|token| match token {
            Token::Text("all") => Ok(u32::MAX),
            Token::Unsigned(count) => Ok(count.try_into().unwrap_or(u32::MAX)),
            Token::Signed(count) => count.try_into().map_err(|_| invalid_value(Expected::Integer, &count)),
            other => Err(wrong_type(Expected::Integer, other)),
        })
        .read(input)
    }
    PolicyName(input) -> Policy { read_variant(input, Vocabulary::Policy, |name| PolicyDef::deserialize(name)) }
    PatchTypeName(input) -> PatchType { read_variant(input, Vocabulary::PatchType, |name| PatchType::deserialize(name)) }
    IsStatus(input) -> bool { Ok(read_one_of(input, Vocabulary::Subresource, SUBRESOURCES)? == "status") }
    Replicas(input) -> Option<i32> { Ok(read_bounded_integer(input, 0, i32::MAX as u64)?.map(|count| count as i32)) }
    ScalableKind(input) -> Name {
        let kind = read_one_of(input, Vocabulary::ScalableKind, &["ReplicaSet", "Deployment", "StatefulSet"])?;
        with_context(|context| Ok(context.names.intern(kind)))
    }
    Revision(input) -> i64 { Ok(read_bounded_integer(input, 0, i64::MAX as u64)?.unwrap_or(0) as i64) }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Delete {
    #[serde(with = "Interned")]
    api_version: Name,
    #[serde(with = "Interned")]
    kind: Name,
    #[serde(with = "Interned")]
    namespace: Name,
    #[serde(with = "Interned")]
    name: Name,
    #[serde(with = "PolicyName")]
    propagation_policy: Option<Policy>,
    #[serde(with = "OptionalInteger")]
    grace_period_seconds: Option<i64>,
    #[serde(with = "OptionalBool")]
    orphan_dependents: Option<bool>,
    #[serde(deserialize_with = "deserialize_record")]
    preconditions: Preconditions,
    #[serde(with = "InternedList")]
    dry_run: Vec<Name>,
    /// Whether to send a request body that the API server cannot parse.
    #[serde(with = "OptionalBool")]
    malformed_options: Option<bool>,
}

impl Record for Delete {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind), ("name", self.name)])
    }
}

impl Delete {
    fn into_verb(self) -> DraftVerb {
        let target = DraftTarget {
            api_version: self.api_version,
            kind: self.kind,
            namespace: self.namespace,
            name: self.name,
        };
        let resource_version = self.preconditions.resource_version;
        let options = DeleteOptions {
            grace_period_s: self.grace_period_seconds,
            orphan_dependents: self.orphan_dependents,
            policy: self.propagation_policy,
            uid: self.preconditions.uid,
            // A resourceVersion that is not a number matches no object.
            resource_version: resource_version.map(|version| version.parse().unwrap_or(u64::MAX)),
            dry_run: self.dry_run.into(),
            malformed: self.malformed_options == Some(true),
        };
        DraftVerb::Delete(target, options)
    }
}

/// The values of `propagationPolicy`.
#[derive(Deserialize)]
#[serde(remote = "Policy")]
pub(super) enum PolicyDef {
    Background,
    Foreground,
    Orphan,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Preconditions {
    #[serde(with = "Interned")]
    uid: Option<Name>,
    #[serde(with = "PlainString")]
    resource_version: Option<String>,
}

impl Record for Preconditions {}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
struct Scale {
    #[serde(with = "Interned")]
    api_version: Name,
    #[serde(with = "ScalableKind")]
    kind: Name,
    #[serde(with = "Interned")]
    namespace: Name,
    #[serde(with = "Interned")]
    name: Name,
    #[serde(with = "Replicas")]
    replicas: Option<i32>,
}

impl Record for Scale {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind), ("name", self.name)])
            .or(self.replicas.is_none().then_some("replicas"))
    }
}

impl Scale {
    fn into_verb(self) -> DraftVerb {
        let target = DraftTarget {
            api_version: self.api_version,
            kind: self.kind,
            namespace: self.namespace,
            name: self.name,
        };
        DraftVerb::Scale(target, self.replicas.unwrap_or(0))
    }
}

/// What `kubectl rollout undo` does.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
struct Rollback {
    #[serde(with = "Interned")]
    api_version: Name,
    #[serde(with = "Interned")]
    kind: Name,
    #[serde(with = "Interned")]
    namespace: Name,
    #[serde(with = "Interned")]
    name: Name,
    /// 0 selects the previous revision.
    #[serde(with = "Revision")]
    to_revision: i64,
}

impl Record for Rollback {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind), ("name", self.name)])
    }
}

impl Rollback {
    fn into_verb(self) -> DraftVerb {
        let target = DraftTarget {
            api_version: self.api_version,
            kind: self.kind,
            namespace: self.namespace,
            name: self.name,
        };
        DraftVerb::Command(target, Command::Rollback(self.to_revision))
    }
}

/// An update of a Namespace's `finalize` subresource, which replaces `spec.finalizers`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
struct Finalize {
    #[serde(with = "Interned")]
    name: Name,
    #[serde(with = "InternedList")]
    finalizers: Vec<Name>,
}

impl Record for Finalize {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("name", self.name)])
    }
}

impl Finalize {
    fn into_verb(self) -> DraftVerb {
        let target = DraftTarget {
            api_version: Name::V1,
            kind: Name::NAMESPACE,
            namespace: Name::EMPTY,
            name: self.name,
        };
        DraftVerb::Finalize(target, self.finalizers)
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Patch {
    #[serde(with = "Interned")]
    api_version: Name,
    #[serde(with = "Interned")]
    kind: Name,
    #[serde(with = "Interned")]
    namespace: Name,
    #[serde(with = "Interned")]
    name: Name,
    #[serde(rename = "type", with = "PatchTypeName")]
    patch_type: PatchType,
    #[serde(rename = "subresource", with = "IsStatus")]
    is_status: bool,
    /// The patch as it is sent. The remaining fields are shorthands for its top-level keys.
    #[serde(with = "AnyValue")]
    body: Option<Value>,
    #[serde(with = "AnyValue")]
    metadata: Option<Value>,
    #[serde(with = "AnyValue")]
    spec: Option<Value>,
    #[serde(with = "AnyValue")]
    status: Option<Value>,
    #[serde(with = "AnyValue")]
    data: Option<Value>,
    #[serde(with = "AnyValue")]
    string_data: Option<Value>,
}

impl Record for Patch {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind), ("name", self.name)])
            .or((self.patch_type == PatchType::Json && self.body.is_none()).then_some("body"))
    }
}

impl Patch {
    fn into_verb(self) -> Result<DraftVerb, ReadError> {
        let target = DraftTarget {
            api_version: self.api_version,
            kind: self.kind,
            namespace: self.namespace,
            name: self.name,
        };
        let fields = [
            ("metadata", self.metadata),
            ("spec", self.spec),
            ("status", self.status),
            ("data", self.data),
            ("stringData", self.string_data),
        ];
        let fields = Map::from_iter(
            fields
                .into_iter()
                .filter_map(|(key, value)| Some((key.to_owned(), value?))),
        );
        let body = match (
            self.body.unwrap_or_else(|| Map::new().into()),
            self.patch_type == PatchType::Json,
        ) {
            (Value::Object(body), false) => body.into_iter().chain(fields).collect(),
            (operations @ Value::Array(_), true) if fields.is_empty() => operations,
            _ => return Err(fail(Problem::PatchBody)),
        };
        let patch = DraftPatch {
            form: match self.patch_type {
                PatchType::Strategic => PatchForm::Strategic,
                PatchType::Merge | PatchType::Json => PatchForm::Merge,
            },
            is_status: self.is_status,
            body,
        };
        Ok(DraftVerb::Patch(target, patch))
    }
}

#[derive(Clone, Copy, PartialEq, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum PatchType {
    #[default]
    Merge,
    Strategic,
    Json,
}
