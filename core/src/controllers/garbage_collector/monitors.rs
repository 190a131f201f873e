//! Tracks the collector's informers, which upstream calls monitors.

use super::Resource;
use crate::object::{Name, Names};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// The running monitors, and whether each has synced (GC-72).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Monitors {
    synced: BTreeMap<Resource, bool>,
}

impl Monitors {
    /// Starts and stops monitors to match `desired`, skipping the ignored resources (upstream: `syncMonitors`; C-16).
    ///
    /// Returns the resources that got no monitor because `is_mapped` rejected them. Monitors for the other resources
    /// are started regardless.
    pub fn sync(
        &mut self,
        names: &Names,
        ignored: &[(Name, Name)],
        desired: &BTreeSet<Resource>,
        mut is_mapped: impl FnMut(Resource) -> bool,
    ) -> Vec<Resource> {
        let mut unmapped = Vec::new();
        let mut new_monitors = BTreeMap::new();
        for &resource in desired {
            if is_ignored(names, ignored, resource) {
                continue;
            }
            match self.synced.get(&resource) {
                Some(&synced) => {
                    new_monitors.insert(resource, synced);
                }
                None if is_mapped(resource) => {
                    new_monitors.insert(resource, false);
                }
                None => unmapped.push(resource),
            }
        }
        self.synced = new_monitors;
        unmapped
    }

    /// Records that the monitor of `resource`, if there is one, has received its initial list.
    pub fn set_synced(&mut self, resource: Resource) {
        if let Some(synced) = self.synced.get_mut(&resource) {
            *synced = true;
        }
    }

    /// Returns whether the resource has a monitor that has synced.
    pub(crate) fn is_resource_synced(&self, resource: Resource) -> bool {
        self.synced.get(&resource) == Some(&true)
    }

    /// Returns whether there is at least one monitor and all have synced.
    pub fn is_synced(&self) -> bool {
        !self.synced.is_empty() && self.synced.values().all(|&synced| synced)
    }

    /// The monitored resources.
    pub fn resources(&self) -> impl ExactSizeIterator<Item = Resource> {
        self.synced.keys().copied()
    }
}

fn is_ignored(names: &Names, ignored: &[(Name, Name)], resource: Resource) -> bool {
    let api_version = names.text(resource.api_version);
    let group = api_version.split_once('/').map_or("", |(group, _)| group);
    let mut configured = ignored.iter();
    names.text(resource.resource) == "events" && matches!(group, "" | "events.k8s.io")
        || configured
            .any(|&(ignored_group, name)| name == resource.resource && names.text(ignored_group) == group)
}
