//! How the name that the lens computes relates to what the other lenses show.

use super::{HashState, VersionHash};
use kubeloupe_formats::text::Lang;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Relation {
    /// The template is an edit that the cluster does not have.
    Trial,
    /// It is such an edit, but has the hash of the original.
    SameHash,
    /// It is such an edit, and has the name of one of the Deployment's older ReplicaSets.
    OlderName,
    /// The template is that of a dump, without a change that the user may have made.
    Outdated,
    /// The Deployment's newest ReplicaSet has this other name.
    OtherName(String),
    /// The other lenses hash a filtered template, and so give the new ReplicaSet this other name.
    FilteredName(String),
    /// The user's patch has started a rollout from the ReplicaSet with this name.
    Replaces(String),
}

impl Relation {
    /// `result` is the hash of the selected workload. Returns `None` if there is nothing to point out.
    pub fn of(state: &HashState, result: &VersionHash) -> Option<Self> {
        let workload = state.workload().filter(|_| state.is_from_cluster)?;
        if workload.is_edited {
            return Some(Relation::of_trial(state, result).unwrap_or(Relation::Trial));
        }
        let cluster = state.cluster.as_ref()?;
        if cluster.may_be_outdated(workload) {
            return Some(Relation::Outdated);
        }
        let (sets, is_patched) = (cluster.replica_sets(workload), cluster.is_patched(workload));
        let newest = (*sets.first()?).to_owned();
        if result.name.as_ref()? == &newest {
            return sets
                .get(1)
                .filter(|_| is_patched)
                .map(|&name| Relation::Replaces(name.to_owned()));
        }
        let is_simulated = is_patched && cluster.is_filtered(workload) && result.minor == cluster.minor();
        Some(match is_simulated {
            true => Relation::FilteredName(newest),
            false => Relation::OtherName(newest),
        })
    }

    /// `None` if the edit gives a new name. An edited copy follows its original in the list.
    fn of_trial(state: &HashState, result: &VersionHash) -> Option<Self> {
        let original = state.workloads.get(state.selected.checked_sub(1)?)?;
        let before = VersionHash::of(original, result.minor, state.collision_count()).ok()?;
        if (&before.hash, &before.name) == (&result.hash, &result.name) {
            return Some(Relation::SameHash);
        }
        let sets = state.cluster.as_ref()?.replica_sets(original);
        sets.get(1..)?
            .contains(&result.name.as_deref()?)
            .then_some(Relation::OlderName)
    }

    pub fn describe(&self, lang: Lang) -> String {
        match self {
            Relation::Trial => tr!(lang, hash_trial).to_owned(),
            Relation::SameHash => tr!(lang, hash_trial_same).to_owned(),
            Relation::OlderName => tr!(lang, hash_trial_older).to_owned(),
            Relation::Outdated => tr!(lang, hash_outdated).to_owned(),
            Relation::OtherName(name) => tr!(lang, hash_other_name, name = name),
            Relation::FilteredName(name) => tr!(lang, hash_filtered_name, name = name),
            Relation::Replaces(name) => tr!(lang, hash_replaces, name = name),
        }
    }
}
