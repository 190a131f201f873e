//! How the name that the lens computes relates to what the other lenses show.

use super::{HashState, VersionHash};
use kubeloupe_formats::text::Lang;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Relation {
    /// The template is an edit that the cluster does not have.
    Trial,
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
            return Some(Relation::Trial);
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

    pub fn describe(&self, lang: Lang) -> String {
        match self {
            Relation::Trial => tr!(lang, hash_trial).to_owned(),
            Relation::Outdated => tr!(lang, hash_outdated).to_owned(),
            Relation::OtherName(name) => tr!(lang, hash_other_name, name = name),
            Relation::FilteredName(name) => tr!(lang, hash_filtered_name, name = name),
            Relation::Replaces(name) => tr!(lang, hash_replaces, name = name),
        }
    }
}
