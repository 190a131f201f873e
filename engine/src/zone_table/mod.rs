//! The table of zones: the worst that the failure of any one zone does to each workload, and what an upgrade of the
//! nodes does to it.
//!
//! [`ZoneTable::compute`] takes a cluster at rest. It fails each zone in a copy of it, and upgrades the nodes in another.
//! `formats::survival` judges those runs, as it does for the lanes. The table adds only what one run cannot show: whether
//! a rule or luck has saved a workload, and what the input cannot decide. [`ZoneTable::offer`] simulates a change in the
//! same way.

mod autoscaler;
mod budget_patch;
mod diff;
mod disruption;
mod gate;
mod input;
mod judge;
mod patch;
mod printing;
mod report;
mod row;
mod rules;
mod runs;
mod spread_patch;
mod summary;
mod trial;
mod upgrade;
mod upgrade_text;
mod zone_text;

pub use disruption::{is_disruption, remove_disruptions};
pub use gate::{Condition, Gate};
pub use input::{InputFile, InputOptions, read_input};
pub use patch::{NoPatch, Patch, merge_request};
pub use report::ReportOptions;
#[cfg(test)]
pub(crate) use report::ZoneReport;
pub use row::{Column, Outcome, Row};
pub use summary::{Cell, Group, Tone};

use crate::document::UserAction;
use kubeloupe_core::controllers::internal::kinds::POD;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::LoadError;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::survival::{MAX_PODS, describe_too_large, unread_input};
use kubeloupe_formats::text::{Lang, describe_error};

pub struct ZoneTable {
    /// The worst comes first.
    pub rows: Vec<Row>,
    /// The names of the zones, in order.
    pub zones: Vec<String>,
    /// The actions that scale autoscaled workloads to their minimum, before anything is disrupted.
    pub scaling: Vec<UserAction>,
    /// The actions that then upgrade the nodes.
    pub upgrade: Vec<UserAction>,
    /// The names of the files that could hold a workload, and were not read.
    unread: Vec<String>,
    /// The cluster before it is disrupted.
    world: World,
    scenario: Scenario,
    /// The user's changes to the input.
    actions: Vec<UserAction>,
}

/// Why there is no table.
#[derive(Clone, PartialEq, Debug)]
pub enum TableError {
    Input(LoadError),
    /// Zones were asked for, but the input has its own Nodes.
    OwnNodes,
    NoZones,
    NoWorkloads,
    TooLarge,
    /// The file with this name is not a report.
    NoBaseline(String),
}

impl ZoneTable {
    /// The table for a cluster after the user's `actions`, none of which may be [a disruption](is_disruption).
    /// `progress` receives the completed part, from 0 to 1.
    pub async fn compute(
        scenario: Scenario,
        actions: &[UserAction],
        progress: &dyn Fn(f64),
        budget: &mut WorkBudget,
    ) -> Result<Self, TableError> {
        let mut pods = (scenario.objects.iter()).filter(|object| scenario.cluster.is_kind(object.kind, POD));
        if pods.nth(MAX_PODS).is_some() {
            return Err(TableError::TooLarge);
        }
        let mut world = runs::at_rest(scenario.clone(), actions, budget).await;
        let scaling = autoscaler::scale_to_minimum(&world, scenario.epoch)?;
        if !scaling.is_empty() {
            world = runs::at_rest(scenario.clone(), &[actions, &scaling].concat(), budget).await;
        }
        let mut table = ZoneTable {
            rows: Vec::new(),
            zones: Vec::from_iter(runs::zones(&world).into_keys()),
            scaling,
            upgrade: Vec::new(),
            unread: unread_input(&scenario.notes),
            world,
            scenario,
            actions: actions.to_vec(),
        };
        table.judge(progress, budget).await?;
        Ok(table)
    }

    /// The time at which the zones fail, and the upgrade starts.
    pub fn time(&self) -> Time {
        self.world.now()
    }
}

impl TableError {
    /// The cause and the remedy.
    pub fn describe(&self, lang: Lang) -> String {
        match self {
            TableError::Input(error) => describe_error(error, lang),
            TableError::OwnNodes => tr!(lang, zones_own_nodes).to_owned(),
            TableError::NoZones => tr!(lang, zones_no_zones).to_owned(),
            TableError::NoWorkloads => tr!(lang, zones_no_workloads).to_owned(),
            TableError::TooLarge => describe_too_large(lang),
            TableError::NoBaseline(name) => tr!(lang, zones_no_baseline, name = name),
        }
    }
}

impl From<LoadError> for TableError {
    fn from(error: LoadError) -> Self {
        TableError::Input(error)
    }
}
