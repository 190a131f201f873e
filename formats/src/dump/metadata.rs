use super::allow_list::{CapturedFields, Filter};
use crate::error::Expected;
use crate::input::{
    Bool, Context, ElementVisitor, FieldVisitor, Integer, LenientInteger, ListSeed, MapReader, MappingSeed,
    ReadError, Seed, Text, TextPrefix, Timestamp, Token,
};
use crate::limits::Limit;
use kubeloupe_core::controllers::internal::HELM_POLICY_ANNOTATION;
use kubeloupe_core::object::{Name, ObjectMeta, OwnerReference, Time};
use serde::Deserializer;

/// Keys of `metadata` as the Python client's `to_dict()` writes them.
pub(crate) const SNAKE_CASE_KEYS: [&str; 4] = [
    "creation_timestamp",
    "deletion_timestamp",
    "owner_references",
    "resource_version",
];

/// The `metadata` of an object or a list. Times are in nanoseconds since 1970.
#[derive(Default)]
pub(super) struct Metadata {
    pub(super) meta: ObjectMeta,
    pub(super) generate_name: Name,
    pub(super) has_generate_name: bool,
    pub(super) has_snake_case_key: bool,
    /// Annotations that controllers read.
    pub(super) annotations: serde_json::Map<String, serde_json::Value>,
    has_annotations: bool,
    /// The entries of `managedFields` whose manager owns the annotation `helm.sh/resource-policy`, as JSON.
    pub(super) helm_policy_managed_fields: Option<String>,
    /// For a list: whether it has a continue token, and its `remainingItemCount`.
    pub(super) has_continue_token: bool,
    pub(super) remaining_item_count: u64,
}

/// `metadata.finalizers`.
#[derive(Default)]
struct Finalizers(Vec<Name>);

/// `metadata.ownerReferences`.
#[derive(Default)]
struct OwnerReferences(Vec<OwnerReference>);

/// `metadata.labels`.
#[derive(Default)]
struct Labels(Vec<(Name, Name)>);

impl FieldVisitor for Metadata {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        self.has_generate_name |= key == "generateName";
        let meta = &mut self.meta;
        match key {
            "name" => meta.name = map.read(Text::new(context))?,
            // Every object of a dump has a name.
            "generateName" if context.keep_generate_name => {
                self.generate_name = map.read(Text::new(context))?
            }
            "namespace" => meta.namespace = map.read(Text::new(context))?,
            "uid" => meta.uid = map.read(Text::new(context))?,
            "resourceVersion" => meta.resource_version = map.read(ResourceVersion { context })?,
            "generation" => meta.generation = map.read(Integer { context })?.unwrap_or(0),
            "creationTimestamp" => {
                meta.creation_timestamp = map.read(Timestamp { context })?.map(Time);
            }
            "deletionTimestamp" => {
                meta.deletion_timestamp = map.read(Timestamp { context })?.map(Time);
            }
            "deletionGracePeriodSeconds" => {
                meta.deletion_grace_period_s = map.read(Integer { context })?;
            }
            "finalizers" => {
                let mut finalizers = Finalizers::default();
                map.read(ListSeed::strict(context, &mut finalizers, Limit::Finalizers))?;
                meta.finalizers = finalizers.0.into();
            }
            "ownerReferences" => {
                let mut references = OwnerReferences::default();
                map.read(ListSeed::strict(context, &mut references, Limit::OwnerReferences))?;
                meta.owner_references = references.0.into();
            }
            "labels" => {
                let mut labels = Labels::default();
                map.read(MappingSeed::strict(context, &mut labels))?;
                // The last of several equal keys wins.
                labels.0.reverse();
                labels
                    .0
                    .sort_by(|left, right| context.names.compare(left.0, right.0));
                labels.0.dedup_by_key(|label| label.0);
                meta.labels = labels.0.into();
            }
            "annotations" => {
                self.has_annotations = true;
                map.read(MappingSeed::lenient(
                    context,
                    &mut Annotations(&mut self.annotations),
                ))?;
            }
            "managedFields"
                if !self.has_annotations || self.annotations.contains_key(HELM_POLICY_ANNOTATION) =>
            {
                let mut copy = CapturedFields::default();
                let json = copy.read(key, Filter::managed_fields(), map)?;
                self.helm_policy_managed_fields = super::managed_fields::helm_policy_managed_fields(json);
            }
            // The official JavaScript client renames this field.
            "continue" | "_continue" => self.has_continue_token = !map.read(TextPrefix)?.is_empty(),
            "remainingItemCount" => {
                self.remaining_item_count = map.read(LenientInteger)?.unwrap_or(0).unsigned_abs()
            }
            _ => {
                self.has_snake_case_key |= SNAKE_CASE_KEYS.contains(&key);
                map.skip_value()?;
            }
        }
        Ok(())
    }
}

/// `metadata.annotations`, of which only those that a controller reads are kept.
struct Annotations<'a>(&'a mut serde_json::Map<String, serde_json::Value>);

impl FieldVisitor for Annotations<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        if context.keep_workload_fields && crate::wire::is_workload_annotation(key)
            || Filter::annotations().get(key).is_some()
        {
            self.0.insert(key.to_owned(), map.read_json_value()?);
            return Ok(());
        }
        map.skip_value()
    }
}

impl ElementVisitor for Finalizers {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        self.0.push(Text::new(context).read(input)?);
        Ok(())
    }
}

impl ElementVisitor for OwnerReferences {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut reference = OwnerReferenceFields(OwnerReference::default());
        MappingSeed::strict(context, &mut reference).read(input)?;
        self.0.push(reference.0);
        Ok(())
    }
}

struct OwnerReferenceFields(OwnerReference);

impl FieldVisitor for OwnerReferenceFields {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "apiVersion" => self.0.api_version = map.read(Text::new(context))?,
            "kind" => self.0.kind = map.read(Text::new(context))?,
            "name" => self.0.name = map.read(Text::new(context))?,
            "uid" => self.0.uid = map.read(Text::new(context))?,
            "controller" => self.0.controller = map.read(Bool { context })?,
            "blockOwnerDeletion" => self.0.block_owner_deletion = map.read(Bool { context })?,
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

impl FieldVisitor for Labels {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        context.check_limit(Limit::NameBytes, key.len())?;
        let key = context.names.intern(key);
        let value = map.read(Text::new(context))?;
        self.0.push((key, value));
        context.check_limit(Limit::Labels, self.0.len())
    }
}

/// Reads `resourceVersion`. It is formally opaque, but all API servers use increasing numbers. A string that is not a
/// number is read as 0.
struct ResourceVersion<'c, 'n> {
    context: &'c mut Context<'n>,
}

impl Seed for ResourceVersion<'_, '_> {
    type Value = u64;

    fn token(self, token: Token<'_>) -> Result<u64, ReadError> {
        let ResourceVersion { context } = self;
        match token {
            Token::Text(text) => Ok(text.parse().unwrap_or(0)),
            Token::Unsigned(value) => Ok(value),
            Token::Signed(value) => Ok(u64::try_from(value).unwrap_or(0)),
            Token::Null => Ok(0),
            Token::Float(value) => Err(context.invalid_value(Expected::Integer, &value.to_string())),
            other => Err(context.wrong_type(Expected::Text, other.value_type())),
        }
    }
}
