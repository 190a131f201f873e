//! Foreground deletions whose dependents are created again as they are deleted.

use super::{Context, MAX_EXAMPLES};
use crate::diagnosis::cause::{Remedy, RootCause, message, short_duration};
use crate::snapshot::obstacles::{STUCK_THRESHOLD, deletion_age};
use kubeloupe_core::Map;
use kubeloupe_core::object::{Duration, Name, Object, Time};
use std::sync::Arc;

/// A controller whose cache lags can still create a dependent this long after it should have stopped.
const MAX_LAG: Duration = Duration::from_secs(30);

/// An owner in foreground deletion, and the blocking dependents that were created after that began.
pub(in crate::diagnosis) struct Recreation<'a> {
    owner: &'a Arc<Object>,
    dependents: Vec<&'a Arc<Object>>,
}

/// The recreations by the UID of their owner. An old dependent does not count, because a working garbage collector would
/// have deleted it.
pub(in crate::diagnosis) fn find_recreations<'a>(cx: &Context<'a>) -> Map<Name, Recreation<'a>> {
    let owners = cx
        .input
        .objects()
        .filter(|object| object.meta.is_deleting() && object.meta.has_finalizer(Name::FOREGROUND_DELETION));
    let mut recreations = Map::from_iter(owners.map(|owner| {
        (
            owner.meta.uid,
            Recreation {
                owner,
                dependents: Vec::new(),
            },
        )
    }));
    for dependent in cx
        .input
        .objects()
        .filter(|object| age(object).is_some_and(|age| age < STUCK_THRESHOLD))
    {
        for reference in dependent
            .meta
            .owner_references
            .iter()
            .filter(|reference| reference.blocks_owner_deletion())
        {
            if let Some(recreation) = recreations.get_mut(&reference.uid)
                && delay(recreation.owner, dependent) >= MAX_LAG
            {
                recreation.dependents.push(dependent);
            }
        }
    }
    recreations.retain(|_, recreation| !recreation.dependents.is_empty());
    recreations
}

fn age(object: &Object) -> Option<Duration> {
    Some(Time::START - object.meta.creation_timestamp?)
}

/// The time from the start of the owner's deletion to the creation of the dependent.
fn delay(owner: &Object, dependent: &Object) -> Duration {
    Duration(age(dependent).map_or(0, |age| deletion_age(owner).0 - age.0))
}

pub(in crate::diagnosis) fn recreation_cause(
    cx: &Context<'_>,
    &Recreation {
        owner,
        ref dependents,
    }: &Recreation<'_>,
) -> RootCause {
    let evidence = dependents.iter().take(MAX_EXAMPLES).map(|dependent| {
        message!(
            advice_evidence_created_later,
            dependent = cx.display_name(dependent),
            duration = short_duration(delay(owner, dependent))
        )
    });
    let flags = "--ignore-not-found -o 'custom-columns=CREATED:.metadata.creationTimestamp,WRITERS:.metadata.managedFields[*].manager'";
    RootCause::stuck(
        "dependents-recreated",
        message!(advice_cause_recreated, object = cx.display_name(owner)),
        message!(advice_confirm_recreated),
        cx.read_only_commands("get", dependents.iter().copied(), flags),
    )
    .with_evidence(cx.age_evidence([owner]))
    .with_evidence(evidence)
    .with_remedy(Remedy::manual(message!(advice_fix_recreated), Vec::new()))
}
