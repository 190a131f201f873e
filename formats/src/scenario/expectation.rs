//! The `expect` field.

use super::derive::{ListOf, Record, fail, read_record, readers, wrong_type};
use super::fields::{invalid_value, read_variant, read_with_parser};
use super::parse_duration;
use crate::error::{Expected, Problem, Vocabulary};
use crate::input::{ReadError, Seed, SeqReader, Token};
use crate::limits::Limit;
use crate::wire::reference::ObjectRef;
use kubeloupe_core::analyse::internal::{ObjectOutcome, WaitsFor};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Name, Names, Time};
use serde::Deserialize;
use std::fmt;

/// The expected outcome for one object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expectation {
    pub object: ObjectRef,
    /// The expected outcome, if one is specified.
    pub fate: Option<ObjectOutcome>,
    /// When the outcome must occur.
    pub at: Option<Comparison>,
    /// What the object must be waiting for at the end of the run. The expectation also holds if the object has other
    /// blockers besides these.
    pub waits_for: Vec<ExpectedWait>,
}

/// A bound on a time, such as `<= 40s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Comparison {
    pub operator: Operator,
    pub time: Time,
}

/// The operator of a [`Comparison`].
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

/// Something that an object is expected to wait for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExpectedWait {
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
    /// Parses a string such as `<= 40s`. The default operator is `==`.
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
        .find_map(|(symbol, operator)| Some((operator, text.strip_prefix(symbol)?)))?;
        let duration = parse_duration(rest.trim())?;
        Some(Comparison {
            operator,
            time: Time::START + duration,
        })
    }

    /// Whether `time` satisfies the comparison.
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
        let symbol = match self.operator {
            Operator::Less => "<",
            Operator::LessOrEqual => "<=",
            Operator::Equal => "==",
            Operator::GreaterOrEqual => ">=",
            Operator::Greater => ">",
        };
        write!(f, "{symbol} {}", self.time)
    }
}

impl ExpectedWait {
    /// Parses an entry of `waitsFor`.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        match text {
            "kubelet" => return Some(ExpectedWait::Kubelet),
            "namespace content" => return Some(ExpectedWait::NamespaceContent),
            _ => {}
        }
        let text_after = |prefix: &str| {
            text.strip_prefix(prefix)
                .map(str::trim)
                .filter(|rest| !rest.is_empty())
        };
        if let Some(name) = text_after("finalizer ") {
            return Some(ExpectedWait::Finalizer(name.to_owned()));
        }
        if let Some(kind) = text_after("kind ") {
            return Some(ExpectedWait::Kind(kind.to_owned()));
        }
        ObjectRef::parse(text).map(ExpectedWait::Object)
    }

    /// Whether `blocker` meets this expectation.
    pub fn matches(&self, blocker: &WaitsFor, names: &Names) -> bool {
        match (self, blocker) {
            (ExpectedWait::Finalizer(expected), WaitsFor::Finalizer(name)) => names.text(*name) == expected,
            // `SilentNode` is a node whose kubelet is unresponsive.
            (ExpectedWait::Kubelet, WaitsFor::Kubelet | WaitsFor::SilentNode(_)) => true,
            (ExpectedWait::NamespaceContent, WaitsFor::NamespaceContent) => true,
            (ExpectedWait::Kind(expected), WaitsFor::UnmappedKind { api_version, kind }) => expected
                .split_whitespace()
                .eq([names.text(*api_version), names.text(*kind)]),
            (
                ExpectedWait::Object(expected),
                // A blocking dependent, a custom resource of a terminating CRD, or a dependent that cannot be orphaned.
                WaitsFor::Dependent(identity) | WaitsFor::Instance(identity) | WaitsFor::Refusal(identity),
            ) => refers_to(expected, identity, names),
            _ => false,
        }
    }
}

fn refers_to(expected: &ObjectRef, identity: &Identity, names: &Names) -> bool {
    let text = |name: Name| names.text(name);
    text(identity.kind) == expected.kind
        && text(identity.name) == expected.name
        && text(identity.namespace) == expected.namespace
        && expected
            .uid
            .as_deref()
            .is_none_or(|uid| uid == text(identity.uid))
}

impl fmt::Display for ExpectedWait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ExpectedWait::Finalizer(name) => write!(f, "finalizer {name}"),
            ExpectedWait::Kubelet => f.write_str("kubelet"),
            ExpectedWait::NamespaceContent => f.write_str("namespace content"),
            ExpectedWait::Kind(kind) => write!(f, "kind {kind}"),
            ExpectedWait::Object(object) => object.fmt(f),
        }
    }
}

/// The value of `expect`.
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
    /// The expected outcome.
    #[serde(with = "OutcomeName")]
    fate: Option<ObjectOutcome>,
    #[serde(with = "TimeBound")]
    at: Option<Comparison>,
    #[serde(with = "WaitsForList")]
    waits_for: Vec<ExpectedWait>,
}

impl Record for DraftExpectation {}

/// The values of an expectation's `fate` field.
#[derive(Deserialize)]
#[serde(remote = "ObjectOutcome", rename_all = "lowercase")]
pub(super) enum OutcomeDef {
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
    Reference(input) -> ObjectRef { read_with_parser(input, Expected::Reference, ObjectRef::parse) }
    OutcomeName(input) -> ObjectOutcome { read_variant(input, Vocabulary::Fate, |name| OutcomeDef::deserialize(name)) }
    TimeBound(input) -> Comparison { read_with_parser(input, Expected::Comparison, Comparison::parse) }
    WaitsForList(input) -> Vec<ExpectedWait> { WaitsForSeed.read(input) }
}

/// Reads `waitsFor`, which is a string or a list.
struct WaitsForSeed;

impl Seed for WaitsForSeed {
    type Value = Vec<ExpectedWait>;

    fn token(self, token: Token<'_>) -> Result<Self::Value, ReadError> {
        let Token::Text(text) = token else {
            return Err(wrong_type(Expected::WaitsFor, token));
        };
        let blocker = ExpectedWait::parse(text).ok_or_else(|| invalid_value(Expected::WaitsFor, &text))?;
        Ok(vec![blocker])
    }

    fn list<'de>(self, list: impl SeqReader<'de>) -> Result<Self::Value, ReadError> {
        Ok(ListOf(&WaitsForList, Limit::Expectations).list(list)?.concat())
    }
}
