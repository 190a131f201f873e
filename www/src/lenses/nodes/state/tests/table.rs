//! The table of zones.

use super::zones::{WEB, manifests, sample};
use super::*;
use kubeloupe_engine::zone_table::Outcome;

fn single_replica() -> NodesState {
    let start = Start::of_manifests(&WEB.replace("replicas: 3", "replicas: 1"), true).unwrap();
    opened_setup(Setup::opened(start, true))
}

fn outcome(state: &NodesState) -> Option<Outcome> {
    Some(state.current_table()?.rows[0].outcome)
}

#[test]
fn only_new_files_open_with_the_table_and_others_can_ask_for_it() {
    assert_eq!(outcome(&single_replica()), Some(Outcome::Interrupted));
    for state in [manifests(WEB), sample(true)] {
        assert!(state.offers_table() && !state.shows_table());
        assert!(outcome(&state.then(|state| state.set_shows_table(true))).is_some());
    }
}

#[test]
fn watch_fails_the_worst_zone_and_there_is_a_way_back() {
    let watched = single_replica().then(|state| state.watch(0));
    assert!(!watched.shows_table());
    assert_eq!(watched.totals(), [4, 4, 1]);
    let back = watched.then(|state| state.set_shows_table(true));
    assert_eq!(
        (outcome(&back), back.totals()),
        (Some(Outcome::Interrupted), [0; 3])
    );
}

#[test]
fn tried_patch_changes_the_table_and_can_be_undone() {
    let state = single_replica();
    let web = state.current_table().unwrap().rows[0].object.clone();
    let tried = state
        .then(|state| state.table.selected = Some(web))
        .then(NodesState::try_patch);
    assert_eq!(outcome(&tried), Some(Outcome::Safe));
    let tried = tried.then(|state| state.add_requests(vec![json!({ "create": { "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": "later", "namespace": "default" } } })]));
    assert!(tried.tried_patch().is_some());
    assert!(
        tried
            .current_table()
            .unwrap()
            .markdown(&[], Lang::En)
            .contains("your changes")
    );
    assert_eq!(
        outcome(&tried.then(NodesState::undo_patch)),
        Some(Outcome::Interrupted)
    );
}
