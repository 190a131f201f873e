//! The table of zones: the worst that the failure of any one zone does to each workload.
//!
//! [`ZoneTable::compute`] takes a cluster at rest, and fails each zone in a copy of it. `formats::survival` judges those
//! runs, as it does for the lanes. The table adds only what one run cannot show: whether a rule or luck has spread a
//! workload, and what the input cannot decide. [`ZoneTable::offer`] simulates a change in the same way.

mod autoscaler;
mod diff;
mod disruption;
mod input;
mod patch;
mod report;
mod row;
mod runs;
mod text;

pub use disruption::{is_disruption, remove_disruptions};
pub use input::{InputFile, InputOptions, read_input};
pub use patch::{NoPatch, Patch};
#[cfg(test)]
pub(crate) use report::ZoneReport;
pub use row::{Outcome, Row};
pub use text::{Group, Tone};

use crate::document::UserAction;
use kubeloupe_core::controllers::internal::kinds::POD;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::World;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_formats::LoadError;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::survival::{MAX_PODS, describe_too_large};
use kubeloupe_formats::text::{Lang, describe_error};

pub struct ZoneTable {
    /// The worst comes first.
    pub rows: Vec<Row>,
    /// The names of the zones, in order.
    pub zones: Vec<String>,
    /// Whether the user's actions have changed the input.
    is_changed: bool,
    /// The cluster before any zone fails.
    world: World,
    /// Its settings and notes, without objects.
    scenario: Scenario,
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
}

impl ZoneTable {
    /// The table for a cluster after the user's `actions`, none of which may be [a disruption](is_disruption).
    /// `progress` receives the completed part, from 0 to 1.
    pub async fn compute(
        mut scenario: Scenario,
        actions: &[UserAction],
        progress: &dyn Fn(f64),
        budget: &mut WorkBudget,
    ) -> Result<Self, TableError> {
        let mut pods = (scenario.objects.iter()).filter(|object| scenario.cluster.is_kind(object.kind, POD));
        if pods.nth(MAX_PODS).is_some() {
            return Err(TableError::TooLarge);
        }
        let world = runs::at_rest(scenario.clone(), actions, budget).await;
        scenario.objects = Vec::new();
        let zones = Vec::from_iter(runs::zones(&world).into_keys());
        let rows = row::judge_all(&world, &scenario, progress, budget).await?;
        if zones.is_empty() {
            return Err(TableError::NoZones);
        }
        Ok(ZoneTable {
            rows,
            zones,
            is_changed: !actions.is_empty(),
            world,
            scenario,
        })
    }

    /// The time at which the zones fail.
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
        }
    }
}

impl From<LoadError> for TableError {
    fn from(error: LoadError) -> Self {
        TableError::Input(error)
    }
}
