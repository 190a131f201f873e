//! Tells the author of a scenario without `authored` where its result can differ from a real cluster's.

use super::Scenario;
use crate::dump::Note;
use crate::error::WarningKind;
use crate::manifest::review::{Listing, Remark, needs_authored};
use crate::wire::object_json;
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::nodes::NodeFault;
use kubeloupe_core::object::Facts;
use kubeloupe_core::sim::{Action, Fault};
use serde_json::Value;

/// Examining an object can search all the others.
const MAX_EXAMINED_OBJECTS: usize = 500;

/// The note for the first difference. One is enough, because all have the same remedy.
pub fn long_form_note(scenario: &Scenario) -> Option<Note> {
    let (cluster, config) = (&scenario.cluster, &scenario.config);
    config.is_long_form().then_some(())?;
    let created = scenario.actions.iter().filter_map(|timed| match &timed.action {
        Action::Client(request) if matches!(request.verb, Verb::Create(_)) => {
            request.verb.json()?.text.parse().ok()
        }
        _ => None,
    });
    let listed = scenario
        .objects
        .iter()
        .filter(|object| cluster.contents.manifest(object.meta.uid).is_some());
    let listed = listed.map(|object| object_json(cluster, scenario.epoch, &[], object));
    let all: Vec<Value> = created.chain(listed).take(MAX_EXAMINED_OBJECTS).collect();
    let listing = Listing::new(&all);
    let remark = all
        .iter()
        .find_map(|manifest| Remark::of_long_form(manifest, &needs_authored(manifest, &listing, config)));
    let has_recovery = scenario.actions.iter().any(|timed| {
        matches!(
            timed.action,
            Action::Fault(Fault::Nodes(
                NodeFault::Node { down: false, .. } | NodeFault::Zone { down: false, .. }
            ))
        )
    }) && scenario.objects.iter().any(|object| {
        matches!(
            object.facts,
            Facts::Pod(_) | Facts::ReplicaSet(_) | Facts::Deployment(_) | Facts::RevisedSet(_)
        )
    });
    let warning = remark
        .map(|remark| remark.warning)
        .or(has_recovery.then_some(WarningKind::LongFormRecovery))?;
    Some(Note::Warning(warning.into()))
}
