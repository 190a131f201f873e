//! Node and zone faults.

use super::derive::{Record, fail, readers};
use super::fields::{GoDuration, Interned, Keyword, PlainString, read_integer, read_one_of, read_variant};
use crate::error::{Problem, Vocabulary};
use crate::input::ReadError;
use kubeloupe_core::apiserver::Reason;
use kubeloupe_core::controllers::node_lifecycle::RefusedVerb;
use kubeloupe_core::object::{ConditionStatus, Duration, Name};
use serde::Deserialize;

/// A parsed node or zone fault. Every such fault accepts all of these fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct DraftNodeFault {
    /// The fault's key, such as `zoneOutage`.
    #[serde(skip)]
    pub(super) key: &'static str,
    #[serde(with = "PlainString")]
    pub(super) zone: Option<String>,
    #[serde(with = "Interned")]
    pub(super) node: Name,
    /// For `clockBack`: how far the node's clock is set back.
    #[serde(rename = "by", with = "GoDuration")]
    pub(super) clock_offset: Option<Duration>,
    /// For `cacheStalls`, `cacheResumes` and `apiErrors`: the affected kind.
    #[serde(with = "KindName")]
    pub(super) kind: Option<Keyword>,
    /// For `kubeletReports`: the status of the Ready condition.
    #[serde(with = "Readiness")]
    pub(super) ready: Option<ConditionStatus>,
    /// For `apiErrors`: the verb of the requests that fail.
    #[serde(with = "VerbName")]
    pub(super) verb: Option<RefusedVerb>,
    /// For `apiErrors`: the name of the object whose requests fail. Empty for any object.
    #[serde(with = "Interned")]
    pub(super) name: Name,
    /// For `apiErrors`: the number of requests that fail.
    #[serde(rename = "times", with = "PositiveCount")]
    pub(super) failure_count: Option<u32>,
    /// For `apiErrors`: the status reason of the failures.
    #[serde(with = "ReasonName")]
    pub(super) reason: Option<Reason>,
    /// For a fault that names a zone: the maximum number of its nodes that are affected.
    #[serde(with = "PositiveCount")]
    pub(super) count: Option<u32>,
    /// For `nodeOutage`: why the node is down. The control plane cannot tell, so only a lesson's pictures use it.
    #[serde(with = "OutageCause")]
    pub(super) cause: Option<Keyword>,
}

impl Record for DraftNodeFault {}

impl DraftNodeFault {
    /// The zone, if this fault expands to one fault per node of that zone.
    pub(super) fn zone_to_expand(&self) -> Option<&str> {
        let expands = match self.key {
            "zoneOutage" | "zoneRecovers" => self.count.is_some(),
            "apiErrors" | "cacheStalls" | "cacheResumes" => false,
            _ => self.node == Name::EMPTY,
        };
        self.zone.as_deref().filter(|_| expands)
    }

    /// Sets the fault's key and checks that its required fields are present.
    pub(super) fn set_key_and_validate(&mut self, key: &'static str) -> Result<(), ReadError> {
        self.key = key;
        if self.cause.is_some() && key != "nodeOutage" {
            return Err(fail(Problem::UnknownField {
                name: "cause".to_owned(),
                nearest: None,
                known: &[
                    "zone", "node", "by", "kind", "ready", "verb", "name", "times", "reason", "count",
                ],
            }));
        }
        let missing_field = match key {
            "nodeOutage" if self.cause.is_some() && self.node == Name::EMPTY => Some("node"),
            "zoneOutage" | "zoneRecovers" => self.zone.is_none().then_some("zone"),
            "apiErrors" if self.verb.is_none() => Some("verb"),
            "apiErrors" | "cacheStalls" | "cacheResumes" => self.kind.is_none().then_some("kind"),
            _ if self.node == Name::EMPTY && self.zone.is_none() => Some("node"),
            "clockBack" if self.clock_offset.is_none() => Some("by"),
            "kubeletReports" if self.ready.is_none() => Some("ready"),
            _ => None,
        };
        if let Some(field) = missing_field {
            return Err(fail(Problem::MissingField(field)));
        }
        if self.count.is_some() && self.zone_to_expand().is_none() {
            return Err(fail(Problem::CountWithoutZone));
        }
        Ok(())
    }
}

#[derive(Deserialize)]
#[serde(remote = "RefusedVerb", rename_all = "lowercase")]
enum VerbDef {
    Get,
    Patch,
    Update,
    Delete,
}

#[derive(Deserialize)]
#[serde(remote = "Reason")]
enum ReasonDef {
    NotFound,
    Conflict,
    Forbidden,
    TooManyRequests,
    InternalError,
    Timeout,
    AlreadyExists,
    Invalid,
    BadRequest,
    UnsupportedMediaType,
    MethodNotAllowed,
}

readers! {
    KindName(input) -> Keyword { read_one_of(input, Vocabulary::Fault, &["Node", "Lease", "Pod"]) }
    OutageCause(input) -> Keyword { read_one_of(input, Vocabulary::Fault, &["network", "power"]) }
    Readiness(input) -> ConditionStatus {
        read_one_of(input, Vocabulary::Fault, &["True", "False"]).map(ConditionStatus::parse)
    }
    VerbName(input) -> RefusedVerb { read_variant(input, Vocabulary::Fault, |name| VerbDef::deserialize(name)) }
    ReasonName(input) -> Reason { read_variant(input, Vocabulary::Fault, |name| ReasonDef::deserialize(name)) }
    PositiveCount(input) -> u32 { read_integer(input, 1) }
}
