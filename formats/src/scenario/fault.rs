//! The `fault` action.

use super::action::require_exactly_one;
use super::derive::{Record, Variants, accepted_names, deserialize_record, readers};
use super::fields::{GoDuration, Interned, InternedList, OptionalInteger, first_empty_field};
use super::node_fault::DraftNodeFault;
use crate::error::Vocabulary;
use crate::input::{ReadError, Seed};
use kubeloupe_core::object::{Duration, Name};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum DraftFault {
    /// Any node or zone fault. [`DraftNodeFault::set_key_and_validate`] records which key was used.
    #[serde(rename = "zoneOutage", alias = "zoneRecovers")]
    #[serde(alias = "nodeOutage", alias = "nodeRecovers")]
    #[serde(alias = "leaseStops", alias = "leaseResumes")]
    #[serde(alias = "statusStops", alias = "statusResumes")]
    #[serde(alias = "cacheStalls", alias = "cacheResumes")]
    #[serde(alias = "clockBack", alias = "kubeletReports", alias = "apiErrors")]
    Node(#[serde(deserialize_with = "deserialize_record")] DraftNodeFault),
    RestartControllers(#[serde(deserialize_with = "deserialize_record")] NoFields),
    DiscoveryFails(#[serde(deserialize_with = "deserialize_record")] DiscoveryFault),
    DiscoveryRecovers(#[serde(deserialize_with = "deserialize_record")] NoFields),
    MonitorFails(#[serde(deserialize_with = "deserialize_record")] Monitor),
    MonitorRecovers(#[serde(deserialize_with = "deserialize_record")] Monitor),
    LagEvents(#[serde(deserialize_with = "deserialize_record")] EventLag),
    LoseEvents(#[serde(deserialize_with = "deserialize_record")] LostEvents),
    LoseNextAdd(#[serde(deserialize_with = "deserialize_record")] WatchTarget),
    LoseNextDeletion(#[serde(deserialize_with = "deserialize_record")] WatchTarget),
    Relist(#[serde(deserialize_with = "deserialize_record")] WatchTarget),
    Quota(#[serde(deserialize_with = "deserialize_record")] Quota),
    IgnoreExpectations(#[serde(deserialize_with = "deserialize_record")] NoFields),
    /// Undoes `IgnoreExpectations`, so that the workload controllers use their expectations again.
    HeedExpectations(#[serde(deserialize_with = "deserialize_record")] NoFields),
}

readers! {
    OneFault(input) -> DraftFault {
        let mut faults = Vec::new();
        let mut add = |key: &str, mut fault| {
            if let DraftFault::Node(draft) = &mut fault {
                let name = accepted_names(DraftFault::deserialize).iter().find(|name| **name == key);
                draft.set_key_and_validate(name.copied().unwrap_or_default())?;
            }
            faults.push(fault);
            Ok(())
        };
        // Read each key of the mapping as a `DraftFault`.
        Variants(Some(Vocabulary::Fault), &mut add).read(input)?;
        require_exactly_one(faults)
    }
    /// An integer, clamped to the range of `u32`.
    Count(input) -> Option<u32> {
        Ok(OptionalInteger::read(input)?.map(|count| u32::try_from(count.max(0)).unwrap_or(u32::MAX)))
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct NoFields {}

impl Record for NoFields {}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct DiscoveryFault {
    #[serde(with = "InternedList")]
    pub(super) group_versions: Vec<Name>,
}

impl Record for DiscoveryFault {
    fn missing_field(&self) -> Option<&'static str> {
        self.group_versions.is_empty().then_some("groupVersions")
    }
}

/// The garbage collector's monitor of one kind.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Monitor {
    #[serde(with = "Interned")]
    pub(super) api_version: Name,
    #[serde(with = "Interned")]
    pub(super) kind: Name,
}

impl Record for Monitor {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind)])
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct EventLag {
    #[serde(with = "Interned")]
    pub(super) kind: Name,
    /// How long the events are delayed.
    #[serde(rename = "by", with = "GoDuration")]
    pub(super) delay: Duration,
}

impl Record for EventLag {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind)])
    }
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct LostEvents {
    #[serde(with = "Interned")]
    pub(super) kind: Name,
    #[serde(with = "Count")]
    pub(super) count: Option<u32>,
}

impl Record for LostEvents {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind)])
    }
}

/// The workload controllers' watch on one kind.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct WatchTarget {
    #[serde(with = "Interned")]
    pub(super) kind: Name,
}

impl Record for WatchTarget {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("kind", self.kind)])
    }
}

/// A limit on the number of unfinished pods in a namespace. Without `pods`, the limit is removed.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub(super) struct Quota {
    #[serde(with = "Interned")]
    pub(super) namespace: Name,
    #[serde(with = "Count")]
    pub(super) pods: Option<u32>,
}

impl Record for Quota {
    fn missing_field(&self) -> Option<&'static str> {
        first_empty_field(&[("namespace", self.namespace)])
    }
}
