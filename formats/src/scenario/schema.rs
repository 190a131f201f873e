//! The top-level fields of a scenario file.

use super::action::{DraftAction, OneAction};
use super::derive::{
    Entries, ListOf, Record, check_limit, deserialize_record, fail, read_record, readers, with_context,
    wrong_type,
};
use super::expectation::Expect;
use super::fault::Monitor;
use super::fields::{
    GoDuration, Interned, Keyword, OptionalBool, PlainString, Scalar, duration_from_token, first_empty_field,
    read_bounded_integer, read_one_of, read_variant, read_with_parser,
};
use super::flags::Flags;
use super::generate::{Generate, Topology};
use super::node_settings::NodeSettings;
use super::{Start, Until};
use crate::error::{Expected, Vocabulary};
use crate::input::{ReadError, Seed, Token};
use crate::limits::Limit;
use crate::versions::version_choice::{parse_gate, parse_supported_minor, parse_switch};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Duration, Name, Time};
use kubeloupe_core::sim::Schedule;
use kubeloupe_core::versions::{Gate, Switch};
use serde::Deserialize;

/// One top-level field and its value.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum ScenarioField {
    /// The version of the file format.
    Kubeloupe(#[serde(with = "FormatVersion")] ()),
    Title(#[serde(with = "PlainString")] String),
    Kubernetes(#[serde(with = "Minor")] u32),
    /// Overrides of behaviours that depend on the Kubernetes version.
    Switches(#[serde(with = "Switches")] Vec<(Switch, Option<bool>)>),
    FeatureGates(#[serde(with = "Gates")] Vec<(Gate, Option<bool>)>),
    Seed(#[serde(with = "RandomSeed")] Option<u64>),
    Schedule(#[serde(with = "ScheduleName")] Schedule),
    /// Whether each API request of a worker is a step of its own.
    StepByRequest(#[serde(with = "OptionalBool")] Option<bool>),
    Controllers(#[serde(with = "Controllers")] Vec<Keyword>),
    /// Whether the objects are a dump of a running cluster.
    Snapshot(#[serde(with = "Flag")] ()),
    Start(#[serde(with = "StartName")] ()),
    /// Whether the controllers create missing objects, such as a Deployment's pods, before the scenario starts.
    Settle(#[serde(with = "Flag")] ()),
    /// The name that an object gets instead of each generated one.
    GeneratedNames(#[serde(with = "Replacements")] Vec<(Name, Name)>),
    Flags(#[serde(deserialize_with = "deserialize_record")] Flags),
    Latency(#[serde(deserialize_with = "deserialize_record")] Latency),
    /// Finalizers that a simulated controller removes, each with its delay.
    Finalizers(#[serde(with = "Finalizers")] Vec<(Name, Duration)>),
    Kinds(#[serde(with = "Kinds")] Vec<DeclaredKind>),
    /// The kinds that the garbage collector cannot list from the start, so that their monitors do not sync.
    UnsyncedMonitors(#[serde(with = "Monitors")] Vec<Monitor>),
    GarbageCollector(#[serde(deserialize_with = "deserialize_record")] CollectorSettings),
    /// The reader of dumps reads these.
    Objects(serde::de::IgnoredAny),
    /// The size of a cluster to generate.
    Generate(#[serde(with = "Generate")] Topology),
    /// The zones whose Nodes an applied cluster gets.
    Zones(serde_json::Value),
    Nodes(#[serde(deserialize_with = "deserialize_record")] NodeSettings),
    Files(#[serde(with = "FileNames")] Vec<String>),
    /// Whether the scenario gets what its objects refer to and lack.
    Assume(#[serde(with = "Flag")] ()),
    /// What was skipped and assumed when the objects were read from manifests.
    Imported(serde_json::Value),
    Actions(#[serde(with = "Actions")] Vec<DraftAction>),
    Until(#[serde(with = "EndCondition")] Until),
    MaxSteps(#[serde(with = "Steps")] Option<u64>),
    Expect(#[serde(deserialize_with = "deserialize_record")] Expect),
    /// This and `steps` are expanded into other fields.
    Tree(serde::de::IgnoredAny),
    Steps(serde::de::IgnoredAny),
    /// Read by `kubeloupe_figures::lesson`.
    Lesson(serde::de::IgnoredAny),
    /// Read by `kubeloupe_puzzle`.
    Puzzle(serde::de::IgnoredAny),
}

/// The settings of the garbage collector that kube-controller-manager has no flags for.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct CollectorSettings {
    #[serde(with = "Monitors")]
    pub(super) ignored_resources: Vec<Monitor>,
    #[serde(with = "CacheSize")]
    pub(super) absent_owner_cache_size: Option<u32>,
}

impl super::derive::Record for CollectorSettings {}

#[derive(Deserialize)]
#[serde(remote = "Schedule", rename_all = "lowercase")]
pub(super) enum ScheduleDef {
    Fair,
    Random,
}

/// The value of `latency`: the delays of watch events, API requests and pod startup.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Latency {
    #[serde(with = "GoDuration")]
    pub(super) watch: Option<Duration>,
    #[serde(with = "GoDuration")]
    pub(super) api: Option<Duration>,
    #[serde(with = "GoDuration")]
    pub(super) pod_start: Option<Duration>,
}

impl Record for Latency {}

/// One value of `finalizers`: a controller that removes the finalizer after a delay.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct FinalizerController {
    /// The delay before the finalizer is removed.
    #[serde(rename = "after", with = "GoDuration")]
    delay: Duration,
}

impl Record for FinalizerController {}

/// One entry of `kinds`.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct DeclaredKind {
    #[serde(with = "Interned")]
    pub(super) api_version: Name,
    #[serde(with = "Interned")]
    pub(super) kind: Name,
    #[serde(with = "Interned")]
    pub(super) resource: Name,
    #[serde(with = "OptionalBool")]
    pub(super) namespaced: Option<bool>,
    #[serde(with = "OptionalBool")]
    pub(super) served: Option<bool>,
}

impl Record for DeclaredKind {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("apiVersion", self.api_version), ("kind", self.kind)])
    }
}

readers! {
    FormatVersion(input) -> () { read_with_parser(input, Expected::FormatVersion, |text| (text == "v2").then_some(())) }
    Minor(input) -> u32 { Scalar(&minor_from_token).read(input) }
    Switches(input) -> Vec<(Switch, Option<bool>)> {
        Entries { key: |name, _| parse_switch(name).map_err(fail), value: &OptionalBool }.read(input)
    }
    Gates(input) -> Vec<(Gate, Option<bool>)> {
        Entries { key: |name, _| parse_gate(name).map_err(fail), value: &OptionalBool }.read(input)
    }
    RandomSeed(input) -> Option<u64> { read_bounded_integer(input, 0, u64::MAX) }
    ScheduleName(input) -> Schedule {
        read_variant(input, Vocabulary::Schedule, |name| ScheduleDef::deserialize(name))
    }
    Controllers(input) -> Vec<Keyword> { ListOf(&OneController, None).read(input) }
    OneController(input) -> Keyword { read_one_of(input, Vocabulary::Controller, ControllerSet::known_names()) }
    Finalizers(input) -> Vec<(Name, Duration)> {
        Entries { key: |name, count| intern_key(Limit::Finalizers, name, count), value: &Delay }.read(input)
    }
    Replacements(input) -> Vec<(Name, Name)> {
        Entries { key: |name, count| intern_key(Limit::Objects, name, count), value: &Interned }.read(input)
    }
    Delay(input) -> Duration { Ok(read_record::<FinalizerController>(input)?.delay) }
    Kinds(input) -> Vec<DeclaredKind> { ListOf(&OneKind, Limit::Actions).read(input) }
    OneKind(input) -> DeclaredKind { read_record(input) }
    Monitors(input) -> Vec<Monitor> { ListOf(&OneMonitor, Limit::Actions).read(input) }
    CacheSize(input) -> u32 { super::fields::read_integer(input, 1) }
    OneMonitor(input) -> Monitor { read_record(input) }
    StartName(input) -> () { read_variant(input, Vocabulary::Start, |name| Start::deserialize(name)).map(drop) }
    /// A Boolean that is needed before the types are read, and is only checked here.
    Flag(input) -> () { OptionalBool::read(input).map(drop) }
    FileNames(input) -> Vec<String> { ListOf(&PlainString, Limit::Actions).read(input) }
    Actions(input) -> Vec<DraftAction> { ListOf(&OneAction, Limit::Actions).read(input) }
    EndCondition(input) -> Until { Scalar(&until_from_token).read(input) }
    Steps(input) -> Option<u64> { read_bounded_integer(input, 0, with_context(|context| context.limits.get(Limit::Steps))) }
}

fn minor_from_token(token: Token<'_>) -> Result<u32, ReadError> {
    match token {
        Token::Text(text) => parse_supported_minor(text).map_err(fail),
        // Reject an unquoted version, because the number 1.30 would be read as 1.3.
        other => Err(wrong_type(Expected::Version, other)),
    }
}

fn until_from_token(token: Token<'_>) -> Result<Until, ReadError> {
    match token {
        Token::Text("quiescent") => Ok(Until::Quiescent),
        other => Ok(Until::Time(Time::START + duration_from_token(other)?)),
    }
}

/// Checks a key of a mapping, and the `count` of keys, against the limits. Returns the interned key.
fn intern_key(limit: Limit, name: &str, count: usize) -> Result<Name, ReadError> {
    check_limit(Limit::NameBytes, name.len())?;
    check_limit(limit, count)?;
    Ok(with_context(|context| context.names.intern(name)))
}
