use super::derive::{ListOf, Record, fail, read_record, readers, wrong_type};
use super::fields::{parsed, unreadable, variant};
use super::parse_duration;
use crate::error::{Expected, Problem, Vocabulary};
use crate::input::{Failed, Seed, SeqReader, Token};
use crate::limits::Limit;
use crate::reference::ObjectRef;
use kubeloupe_core::analyse::{Fate, WaitsFor};
use kubeloupe_core::gc::Identity;
use kubeloupe_core::object::{Name, Names, Time};
use serde::Deserialize;
use std::fmt;

/// What is expected of one object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expectation {
    /// The object.
    pub object: ObjectRef,
    /// Its fate.
    pub fate: Option<Fate>,
    /// When that is settled.
    pub at: Option<Comparison>,
    /// What it waits for at the end; other things may be among what it waits for too.
    pub waits_for: Vec<WaitsExpected>,
}

/// A comparison with a time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Comparison {
    /// How.
    pub operator: Operator,
    /// With what.
    pub time: Time,
}

/// How times are compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Operator {
    /// `<`
    Less,
    /// `<=`
    LessOrEqual,
    /// `==`
    Equal,
    /// `>=`
    GreaterOrEqual,
    /// `>`
    Greater,
}

/// One thing that an object is expected to wait for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WaitsExpected {
    /// `finalizer NAME`.
    Finalizer(String),
    /// `kubelet`.
    Kubelet,
    /// `namespace content`.
    NamespaceContent,
    /// `kind APIVERSION KIND`.
    Kind(String),
    /// A blocking dependent.
    Object(ObjectRef),
}

impl Comparison {
    /// Reads `<= 40s`; without an operator the times are to be equal.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let (operator, rest) = [
            ("<=", Operator::LessOrEqual),
            (">=", Operator::GreaterOrEqual),
            ("==", Operator::Equal),
            ("<", Operator::Less),
            (">", Operator::Greater),
            ("", Operator::Equal),
        ]
        .into_iter()
        .find_map(|(sign, operator)| Some((operator, text.strip_prefix(sign)?)))?;
        let span = parse_duration(rest.trim())?;
        Some(Comparison {
            operator,
            time: Time::START + span,
        })
    }

    /// Whether `time` is as expected.
    pub fn holds(self, time: Time) -> bool {
        match self.operator {
            Operator::Less => time < self.time,
            Operator::LessOrEqual => time <= self.time,
            Operator::Equal => time == self.time,
            Operator::GreaterOrEqual => time >= self.time,
            Operator::Greater => time > self.time,
        }
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = match self.operator {
            Operator::Less => "<",
            Operator::LessOrEqual => "<=",
            Operator::Equal => "==",
            Operator::GreaterOrEqual => ">=",
            Operator::Greater => ">",
        };
        write!(f, "{sign} {}", self.time)
    }
}

impl WaitsExpected {
    /// Reads what an object may wait for.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        match text {
            "kubelet" => return Some(WaitsExpected::Kubelet),
            "namespace content" => return Some(WaitsExpected::NamespaceContent),
            _ => {}
        }
        let named = |word: &str| {
            text.strip_prefix(word)
                .map(str::trim)
                .filter(|rest| !rest.is_empty())
        };
        if let Some(name) = named("finalizer ") {
            return Some(WaitsExpected::Finalizer(name.to_owned()));
        }
        if let Some(kind) = named("kind ") {
            return Some(WaitsExpected::Kind(kind.to_owned()));
        }
        ObjectRef::parse(text).map(WaitsExpected::Object)
    }

    /// Whether `waits` is what is expected.
    pub fn is(&self, waits: &WaitsFor, names: &Names) -> bool {
        match (self, waits) {
            (WaitsExpected::Finalizer(wanted), WaitsFor::Finalizer(name)) => names.text(*name) == wanted,
            (WaitsExpected::Kubelet, WaitsFor::Kubelet | WaitsFor::SilentNode(_)) => true,
            (WaitsExpected::NamespaceContent, WaitsFor::NamespaceContent) => true,
            (WaitsExpected::Kind(wanted), WaitsFor::UnmappedKind { api_version, kind }) => wanted
                .split_whitespace()
                .eq([names.text(*api_version), names.text(*kind)]),
            (
                WaitsExpected::Object(wanted),
                WaitsFor::Dependent(identity) | WaitsFor::Instance(identity) | WaitsFor::Refusal(identity),
            ) => names_identity(wanted, identity, names),
            _ => false,
        }
    }
}

fn names_identity(wanted: &ObjectRef, identity: &Identity, names: &Names) -> bool {
    let text = |name: Name| names.text(name);
    text(identity.kind) == wanted.kind
        && text(identity.name) == wanted.name
        && text(identity.namespace) == wanted.namespace
        && wanted.uid.as_deref().is_none_or(|uid| uid == text(identity.uid))
}

impl fmt::Display for WaitsExpected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            WaitsExpected::Finalizer(name) => write!(f, "finalizer {name}"),
            WaitsExpected::Kubelet => f.write_str("kubelet"),
            WaitsExpected::NamespaceContent => f.write_str("namespace content"),
            WaitsExpected::Kind(kind) => write!(f, "kind {kind}"),
            WaitsExpected::Object(object) => object.fmt(f),
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Expect {
    #[serde(with = "Expectations")]
    pub(super) objects: Vec<Expectation>,
}

impl Record for Expect {}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct DraftExpectation {
    #[serde(rename = "ref", with = "Reference")]
    object: Option<ObjectRef>,
    #[serde(with = "FateName")]
    fate: Option<Fate>,
    #[serde(with = "TimeBound")]
    at: Option<Comparison>,
    #[serde(with = "Waits")]
    waits_for: Vec<WaitsExpected>,
}

impl Record for DraftExpectation {}

#[derive(Deserialize)]
#[serde(remote = "Fate", rename_all = "lowercase")]
pub(super) enum FateDef {
    Deleted,
    Orphaned,
    Kept,
    Stuck,
    Uncollectable,
    Deleting,
    Created,
    Changed,
    Untouched,
}

readers! {
    Expectations(input) -> Vec<Expectation> { ListOf(&OneExpectation, Limit::Expectations).read(input) }
    OneExpectation(input) -> Expectation {
        let DraftExpectation { object, fate, at, waits_for } = read_record(input)?;
        let object = object.ok_or_else(|| fail(Problem::MissingField("ref")))?;
        Ok(Expectation { object, fate, at, waits_for })
    }
    Reference(input) -> ObjectRef { parsed(input, Expected::Reference, ObjectRef::parse) }
    FateName(input) -> Fate { variant(input, Vocabulary::Fate, |word| FateDef::deserialize(word)) }
    TimeBound(input) -> Comparison { parsed(input, Expected::Comparison, Comparison::parse) }
    Waits(input) -> Vec<WaitsExpected> { WaitsSeed.read(input) }
}

/// Reads `waitsFor`, which is a string or a list.
struct WaitsSeed;

impl Seed for WaitsSeed {
    type Value = Vec<WaitsExpected>;

    fn token(self, token: Token<'_>) -> Result<Self::Value, Failed> {
        let Token::Text(text) = token else {
            return Err(wrong_type(Expected::WaitsFor, token));
        };
        let waits = WaitsExpected::parse(text).ok_or_else(|| unreadable(Expected::WaitsFor, &text))?;
        Ok(vec![waits])
    }

    fn list<'de>(self, list: impl SeqReader<'de>) -> Result<Self::Value, Failed> {
        Ok(ListOf(&Waits, Limit::Expectations).list(list)?.concat())
    }
}
