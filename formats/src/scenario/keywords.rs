use super::action::{Delete, Patch, PatchFormDef, PolicyDef, Preconditions, SUBRESOURCES};
use super::derive::names_of;
use super::expectation::{DraftExpectation, Expect, FateDef};
use super::fault::Monitor;
use super::flags::Flags;
use super::schema::{DeclaredKind, Field, FinalizerController, ScheduleDef};
use kubeloupe_core::controllers::ControllerSet;
use serde::Deserialize;

/// The field names and keywords of scenario files, except those of individual faults.
pub fn keywords() -> impl Iterator<Item = &'static str> {
    let lists = [
        names_of(Field::deserialize),
        names_of(super::generate::DraftTopology::deserialize),
        names_of(super::node_settings::NodeSettings::deserialize),
        names_of(FinalizerController::deserialize),
        names_of(DeclaredKind::deserialize),
        names_of(Monitor::deserialize),
        names_of(Delete::deserialize),
        names_of(Preconditions::deserialize),
        names_of(Patch::deserialize),
        names_of(PatchFormDef::deserialize),
        SUBRESOURCES,
        names_of(PolicyDef::deserialize),
        names_of(ScheduleDef::deserialize),
        names_of(Expect::deserialize),
        names_of(DraftExpectation::deserialize),
        ControllerSet::known_names(),
        names_of(Flags::deserialize),
        names_of(FateDef::deserialize),
    ];
    lists.into_iter().flatten().copied()
}
