//! The actions that drain a node and set a pod's memory use.

use super::action::{DraftPatch, DraftTarget, DraftVerb};
use super::derive::{Record, readers, with_context, wrong_type};
use super::fields::{
    GoDuration, Interned, OptionalBool, OptionalInteger, Scalar, first_empty_field, invalid_value,
    read_with_parser,
};
use crate::error::Expected;
use crate::input::selector::Selector;
use crate::input::{ReadError, Seed, Token};
use kubeloupe_core::hash::internal::Quantity;
use kubeloupe_core::object::{Duration, Name};
use kubeloupe_core::sim::{Command, DrainOptions};
use serde::Deserialize;
use serde_json::json;

readers! {
    /// A label selector as kubectl takes it, converted to interned JSON.
    PodSelector(input) -> Name {
        let json = read_with_parser(input, Expected::Text, |text| Some(Selector::parse(text).ok()?.to_json()))?;
        with_context(|context| Ok(context.names.intern(&json.to_string())))
    }

    Bytes(input) -> Option<i64> {
        Scalar(&|token| {
            let text = match token {
                Token::Text(text) => text.to_owned(),
                Token::Unsigned(bytes) => bytes.to_string(),
                other => return Err(wrong_type(Expected::Text, other)),
            };
            let bytes = Quantity::parse(&text).ok().map(|quantity| quantity.value()).filter(|bytes| *bytes >= 0);
            bytes.map(Some).ok_or_else(|| invalid_value(Expected::Number, &text))
        })
        .read(input)
    }
}

fn node_target(name: Name) -> DraftTarget {
    DraftTarget {
        api_version: Name::V1,
        kind: Name::NODE,
        namespace: Name::EMPTY,
        name,
    }
}

/// The argument of `cordon`, `uncordon` and `stopDrain`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct NodeName {
    #[serde(with = "Interned")]
    node: Name,
}

impl Record for NodeName {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("node", self.node)])
    }
}

impl NodeName {
    pub(super) fn set_unschedulable(self, unschedulable: bool) -> DraftVerb {
        let patch = DraftPatch {
            body: json!({ "spec": { "unschedulable": unschedulable } }),
            ..DraftPatch::default()
        };
        DraftVerb::Patch(node_target(self.node), patch)
    }

    pub(super) fn stop_drain(self) -> DraftVerb {
        DraftVerb::Command(node_target(self.node), Command::StopDrain)
    }
}

/// What `kubectl drain` does.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Drain {
    #[serde(with = "Interned")]
    node: Name,
    #[serde(with = "OptionalBool")]
    ignore_daemon_sets: Option<bool>,
    #[serde(with = "OptionalBool")]
    delete_empty_dir_data: Option<bool>,
    #[serde(with = "OptionalBool")]
    force: Option<bool>,
    #[serde(with = "OptionalBool")]
    disable_eviction: Option<bool>,
    #[serde(with = "OptionalBool")]
    after_previous: Option<bool>,
    #[serde(with = "OptionalInteger")]
    grace_period_seconds: Option<i64>,
    #[serde(with = "GoDuration")]
    timeout: Duration,
    #[serde(with = "PodSelector")]
    pod_selector: Name,
}

impl Record for Drain {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("node", self.node)])
    }
}

impl Drain {
    pub(super) fn into_verb(self) -> DraftVerb {
        let options = DrainOptions {
            ignore_daemon_sets: self.ignore_daemon_sets == Some(true),
            delete_empty_dir_data: self.delete_empty_dir_data == Some(true),
            force: self.force == Some(true),
            disable_eviction: self.disable_eviction == Some(true),
            waits_for_previous: self.after_previous == Some(true),
            // As in kubectl, a negative period selects the pod's own.
            grace_period_s: self.grace_period_seconds.filter(|seconds| *seconds >= 0),
            timeout: self.timeout,
            pod_selector: self.pod_selector,
        };
        DraftVerb::Command(node_target(self.node), Command::Drain(options))
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct UseMemory {
    #[serde(with = "Interned")]
    namespace: Name,
    #[serde(with = "Interned")]
    pod: Name,
    #[serde(with = "Bytes")]
    quantity: Option<i64>,
}

impl Record for UseMemory {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("namespace", self.namespace), ("pod", self.pod)])
            .or(self.quantity.is_none().then_some("quantity"))
    }
}

impl UseMemory {
    pub(super) fn into_verb(self) -> DraftVerb {
        let target = DraftTarget {
            api_version: Name::V1,
            kind: Name::POD,
            namespace: self.namespace,
            name: self.pod,
        };
        DraftVerb::Command(target, Command::UseMemory(self.quantity.unwrap_or(0)))
    }
}
