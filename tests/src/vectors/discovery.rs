//! Runs [test vectors](super) for resource discovery and the garbage collector's monitors (GC-70 to GC-72).
//!
//! | Step | Action |
//! |---|---|
//! | `discovery` | Sets the discovery response: `lists`, and an `error` that is a string or `{"failed": [groups]}`. |
//! | `unmapped` | Sets the resources that the REST mapper does not know. |
//! | `unsyncable` | Sets the resources whose monitors do not sync. |
//! | `monitors` | Syncs a second, manually driven set of monitors to the listed resources. See `monitorsByHand`. |
//! | `run` | Runs for a duration. |
//! | `assert` | Checks the state. `monitorsByHand` lists the resources of the manually driven monitors. |
//!
//! The assertion `accepted` lists the resources that the garbage collector last accepted from discovery.

use super::{check_eq, for_each_step, parse_duration_ns, strings};
use kubeloupe_core::controllers::garbage_collector::{
    DeletableResources, Discovery, DiscoveryError, Monitors, Resource, ResourceList, ResourceSync,
    deletable_resources,
};
use kubeloupe_core::object::{Duration, Names, Time};
use kubeloupe_core::versions::Switches;
use serde_json::Value;
use std::collections::BTreeSet;

struct Harness {
    names: Names,
    discovery: Discovery,
    unmapped_resources: BTreeSet<Resource>,
    unsyncable_resources: BTreeSet<Resource>,
    manual_monitors: Monitors,
    resource_sync: ResourceSync,
    now: Time,
}

pub(super) fn run(vector: &Value) -> Result<(), String> {
    let period = vector
        .get("period")
        .map_or(Ok(30_000_000_000), parse_duration_ns)?;
    let minor = vector["minor"]
        .as_u64()
        .map_or(Ok(37), u32::try_from)
        .map_err(|error| error.to_string())?;
    let mut harness = Harness {
        names: Names::default(),
        discovery: Discovery::default(),
        unmapped_resources: BTreeSet::new(),
        unsyncable_resources: BTreeSet::new(),
        manual_monitors: Monitors::default(),
        resource_sync: ResourceSync::new(Time::START, Duration(period), Switches::of_minor(minor)),
        now: Time::START,
    };
    for_each_step(vector, |verb, args| harness.step(verb, args))
}

impl Harness {
    fn step(&mut self, verb: &str, args: &Value) -> Result<(), String> {
        match verb {
            "discovery" => self.discovery = self.read_discovery(args)?,
            "unmapped" => self.unmapped_resources = self.parse_resources(args)?,
            "unsyncable" => self.unsyncable_resources = self.parse_resources(args)?,
            "monitors" => {
                let resources = self.parse_resources(args)?;
                let unmapped_resources = &self.unmapped_resources;
                self.manual_monitors
                    .sync(&self.names, &[], &resources, |resource| {
                        !unmapped_resources.contains(&resource)
                    });
            }
            "run" => self.run_for(parse_duration_ns(args)?),
            "assert" => return self.assert(args),
            other => return Err(format!("unknown step {other}")),
        }
        Ok(())
    }

    /// Advances the clock by `nanos`, running each resource sync that becomes due.
    fn run_for(&mut self, nanos: i64) {
        let end = self.now + Duration(nanos);
        loop {
            let monitored_resources: Vec<Resource> = self.resource_sync.monitors().resources().collect();
            for resource in monitored_resources {
                if !self.unsyncable_resources.contains(&resource) {
                    self.resource_sync.set_synced(resource);
                }
            }
            let unmapped_resources = &self.unmapped_resources;
            self.resource_sync.poll_monitors(self.now);
            let due = self.resource_sync.next_due();
            if due <= self.now {
                let is_mapped = |resource| !unmapped_resources.contains(&resource);
                let deletable = DeletableResources::from_discovery(&self.names, &self.discovery);
                self.resource_sync
                    .start_round_if_due(&self.names, &[], &deletable, is_mapped, self.now);
            } else if due < end {
                self.now = due;
            } else {
                self.now = end;
                return;
            }
        }
    }

    fn read_discovery(&mut self, args: &Value) -> Result<Discovery, String> {
        let mut lists = Vec::new();
        for (group_version, resources) in args["lists"].as_object().into_iter().flatten() {
            let mut list = ResourceList {
                group_version: self.names.intern(group_version),
                resources: Vec::new(),
            };
            for (resource, verbs) in resources.as_object().ok_or("resources must be an object")? {
                let verbs = strings(verbs)?
                    .iter()
                    .map(|verb| self.names.intern(verb))
                    .collect();
                list.resources.push((self.names.intern(resource), verbs));
            }
            lists.push(list);
        }
        let error = match &args["error"] {
            Value::Null => DiscoveryError::None,
            Value::String(_) => DiscoveryError::Other,
            partial_failure => {
                let failed_groups = strings(&partial_failure["failed"])?;
                DiscoveryError::GroupsFailed(
                    failed_groups
                        .iter()
                        .map(|group| self.names.intern(group))
                        .collect(),
                )
            }
        };
        Ok(Discovery { lists, error })
    }

    fn parse_resources(&mut self, list: &Value) -> Result<BTreeSet<Resource>, String> {
        strings(list)?
            .iter()
            .map(|text| self.parse_resource(text))
            .collect()
    }

    fn parse_resource(&mut self, text: &str) -> Result<Resource, String> {
        let (api_version, resource) = text
            .rsplit_once(' ')
            .ok_or(format!("{text} is not a valid resource"))?;
        Ok(Resource {
            api_version: self.names.intern(api_version),
            resource: self.names.intern(resource),
        })
    }

    fn format_resources(&self, resources: impl IntoIterator<Item = Resource>) -> Vec<String> {
        let format_resource = |resource: Resource| {
            format!(
                "{} {}",
                self.names.text(resource.api_version),
                self.names.text(resource.resource)
            )
        };
        let mut rendered: Vec<String> = resources.into_iter().map(format_resource).collect();
        rendered.sort();
        rendered
    }

    fn assert(&self, args: &Value) -> Result<(), String> {
        for (field, expected) in args.as_object().ok_or("assert must be an object")? {
            match field.as_str() {
                "deletable" => {
                    let actual = self.format_resources(deletable_resources(&self.names, &self.discovery));
                    check_eq(field, &actual, &strings(expected)?)?;
                }
                "monitorsByHand" => check_eq(
                    field,
                    &self.format_resources(self.manual_monitors.resources()),
                    &strings(expected)?,
                )?,
                "monitors" => check_eq(
                    field,
                    &self.format_resources(self.resource_sync.monitors().resources()),
                    &strings(expected)?,
                )?,
                "accepted" => check_eq(
                    field,
                    &self.format_resources(self.resource_sync.accepted().iter().copied()),
                    &strings(expected)?,
                )?,
                "isSynced" => check_eq(
                    field,
                    &Some(self.resource_sync.monitors().is_synced()),
                    &expected.as_bool(),
                )?,
                "workersMayRun" => check_eq(
                    field,
                    &Some(self.resource_sync.workers_may_run()),
                    &expected.as_bool(),
                )?,
                "errors" => check_eq(field, &Some(self.resource_sync.errors()), &expected.as_u64())?,
                other => return Err(format!("unknown assertion {other}")),
            }
        }
        Ok(())
    }
}
