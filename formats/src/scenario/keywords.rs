use super::action::{Delete, Patch, PatchType, PolicyDef, Preconditions, SUBRESOURCES};
use super::derive::accepted_names;
use super::expectation::{DraftExpectation, Expect, OutcomeDef};
use super::fault::Monitor;
use super::flags::Flags;
use super::schema::{DeclaredKind, FinalizerController, ScenarioField, ScheduleDef};
use kubeloupe_core::controllers::ControllerSet;
use serde::Deserialize;

/// The field names and keywords of scenario files, except those of individual faults.
pub fn keywords() -> impl Iterator<Item = &'static str> {
    let lists = [
        accepted_names(ScenarioField::deserialize),
        accepted_names(super::generate::DraftTopology::deserialize),
        accepted_names(super::node_settings::NodeSettings::deserialize),
        accepted_names(FinalizerController::deserialize),
        accepted_names(DeclaredKind::deserialize),
        accepted_names(Monitor::deserialize),
        accepted_names(Delete::deserialize),
        accepted_names(Preconditions::deserialize),
        accepted_names(Patch::deserialize),
        accepted_names(PatchType::deserialize),
        SUBRESOURCES,
        accepted_names(PolicyDef::deserialize),
        accepted_names(super::Start::deserialize),
        accepted_names(ScheduleDef::deserialize),
        accepted_names(Expect::deserialize),
        accepted_names(DraftExpectation::deserialize),
        ControllerSet::known_names(),
        accepted_names(Flags::deserialize),
        accepted_names(OutcomeDef::deserialize),
    ];
    lists.into_iter().flatten().copied()
}
