//! Finds likely mistakes in the scenario of one run.

use super::LessonError;
use super::error::{nearest_name, suggestion};
use super::scenario_draft::ScenarioDraft;
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::{Action, World};
use kubeloupe_engine::lenses::events::{awaited_disabled_controller, subject_of};
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::error::WarningKind;
use kubeloupe_formats::manifest::review::review;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario};
use kubeloupe_formats::text::internal::describe_note;

const METADATA_FIELDS: &str = "name generateName namespace selfLink uid resourceVersion generation creationTimestamp \
    deletionTimestamp deletionGracePeriodSeconds labels annotations ownerReferences finalizers managedFields";
/// In a scenario's `controllers`, the controller of each of these kinds is named by the kind in lowercase.
const WORKLOAD_KINDS: [&str; 6] = [
    "Deployment",
    "ReplicaSet",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "ReplicationController",
];

/// Warns about misspelled names, and about objects that wait for a controller that does not run.
pub(super) fn run_warnings(draft: &ScenarioDraft, scenario: &Scenario) -> Vec<LessonError> {
    let mut run = ScenarioRun::new(scenario, RunOptions::default());
    kubeloupe_engine::budget::advance(&mut run, u64::MAX);
    let (result, world, mut warnings) = (run.finish(), run.world(), misspelled_metadata(draft));
    let initial_subjects = scenario
        .objects
        .iter()
        .map(|object| subject_of(&scenario.cluster, object));
    let known_subjects: Vec<_> = initial_subjects
        .chain(result.objects.iter().map(|object| object.reference.to_string()))
        .collect();
    for rejection in result.refused.iter().filter(|rejection| rejection.code == 404) {
        let name = &rejection.reference;
        if let Some(field) = draft
            .action_path_for(name)
            .filter(|_| !known_subjects.contains(name))
        {
            warnings.push(LessonError::new(field, |lang| {
                tr!(lang, lesson_warning_missing_target, name = name)
                    + &suggestion(name, &known_subjects, lang)
            }));
        }
    }
    warnings.extend(misspelled_finalizer(scenario, world));
    warnings.extend(manifest_warnings(draft, scenario));

    warnings.extend(
        world
            .api()
            .objects()
            .find_map(|object| disabled_controller_warning(world, object)),
    );
    warnings
}

/// The warnings that may explain why an event never happens. If [`run_warnings`] finds none, this function reports a
/// workload whose controller is off. [`run_warnings`] does not report such a workload, because many lessons turn a
/// controller off on purpose.
pub(super) fn possible_causes(draft: &ScenarioDraft, scenario: &Scenario) -> Vec<LessonError> {
    let (mut causes, cluster) = (run_warnings(draft, scenario), &scenario.cluster);
    let idle_workload_warning = scenario.objects.iter().find_map(|object| {
        let kind = cluster.names.text(cluster.kinds.get(object.kind).kind);
        if !WORKLOAD_KINDS.contains(&kind) {
            return None;
        }
        let controller = &kind.to_ascii_lowercase();
        let is_running = ControllerId::from_name(controller).is_some_and(|id| scenario.config.runs(id));
        let mut owners = scenario
            .objects
            .iter()
            .flat_map(|other| other.meta.owner_references.iter());
        (!is_running && owners.all(|owner| owner.uid != object.meta.uid)).then(|| {
            LessonError::new("controllers", |lang| {
                let name = subject_of(cluster, object);
                tr!(
                    lang,
                    lesson_warning_idle_workload,
                    name = name,
                    controller = controller
                )
            })
        })
    });
    if causes.is_empty() {
        causes.extend(idle_workload_warning);
    }
    causes
}

/// Warns about objects that the API server would refuse, and about idle workloads that an action would make act.
pub(super) fn idle_object_warnings(draft: &ScenarioDraft, scenario: &Scenario) -> Vec<LessonError> {
    scenario
        .notes
        .iter()
        .filter_map(|note| idle_object_warning(draft, scenario, note))
        .collect()
}

fn idle_object_warning(draft: &ScenarioDraft, scenario: &Scenario, note: &Note) -> Option<LessonError> {
    // `manifest_warnings` reports these, with the line of their field.
    if let Some(
        WarningKind::InvalidFields { .. }
        | WarningKind::UncoveredFields { .. }
        | WarningKind::RemovedApiVersion { .. },
    ) = note.warning()
    {
        return None;
    }
    let (subject, cluster) = (note.idle_object()?, &scenario.cluster);
    let idle = scenario
        .objects
        .iter()
        .find(|object| subject_of(cluster, object) == subject)?;
    let is_refused = matches!(note.warning(), Some(WarningKind::ObjectRefused { .. }));
    let is_dependent = |key| {
        let mut objects = scenario.objects.iter().filter(|object| object.key() == key);
        objects.any(|object| {
            matches!(object.facts, Facts::Pod(_))
                && controller_of(object).is_some_and(|owner| owner.uid == idle.meta.uid)
        })
    };
    let needs_controller = scenario
        .actions
        .iter()
        .any(|timed_action| match &timed_action.action {
            Action::Command { target, .. } => target.key() == idle.key(),
            Action::Client(request) if matches!(request.verb, Verb::Delete(_)) => {
                is_dependent(request.target.key())
            }
            Action::Client(request) => {
                request.target.key() == idle.key()
                    && !matches!(&request.verb, Verb::Patch(patch) if patch.finalizers.is_some())
            }
            _ => false,
        });
    let is_idle = |object: &serde_json::Value| {
        object["kind"] == cluster.names.text(cluster.kinds.get(idle.kind).kind)
            && object["metadata"]["name"] == cluster.names.text(idle.meta.name)
    };
    let index = draft.objects().iter().position(is_idle);
    let field = index.map_or(String::new(), |index| {
        draft.path_in_file(&format!("objects[{index}]"))
    });
    (is_refused || needs_controller)
        .then(|| LessonError::new(field, |lang| describe_note(note, cluster, lang)))
}

/// Warns about the fields of listed and created objects that the API server would refuse, or that are not simulated.
pub(super) fn manifest_warnings(draft: &ScenarioDraft, scenario: &Scenario) -> Vec<LessonError> {
    let misspelled = misspelled_metadata(draft);
    let (fields, manifests): (Vec<_>, Vec<_>) = draft
        .manifests()
        .filter(|_| !scenario.config.is_snapshot())
        .unzip();
    // Nodes can also be generated.
    let has_node = scenario
        .objects
        .iter()
        .any(|object| matches!(object.facts, Facts::Node(_)));
    // The note about an object from `files` has its file and line.
    let placed = Vec::from_iter(
        scenario
            .notes
            .iter()
            .filter(|note| matches!(note, Note::Warning(warning) if warning.place.line > 0)),
    );
    let warnings = fields.iter().zip(&manifests).filter_map(|(field, manifest)| {
        let remark = review(
            manifest,
            scenario.config.minor,
            scenario.cluster.is_applied(),
            has_node,
        )?;
        let field = draft.path_in_file(&format!("{field}.{}", remark.path));
        let note = placed.iter().find(|note| note.warning() == Some(&remark.warning));
        let describe = |lang| match note {
            Some(note) => describe_note(note, &scenario.cluster, lang),
            None => remark.describe(lang),
        };
        // A command reports its own objects.
        (!field.contains(".kubectl") && misspelled.iter().all(|other| other.field != field))
            .then(|| LessonError::new(field, describe))
    });
    warnings.chain(draft.command_warnings.iter().cloned()).collect()
}

fn misspelled_metadata(draft: &ScenarioDraft) -> Vec<LessonError> {
    let known_fields: Vec<_> = METADATA_FIELDS.split_whitespace().map(str::to_owned).collect();
    let mut warnings = Vec::new();
    for (index, object) in draft.objects().iter().enumerate() {
        for (name, _) in object["metadata"].as_object().into_iter().flatten() {
            if !known_fields.contains(name) && nearest_name(name, &known_fields).is_some() {
                let field = draft.path_in_file(&format!("objects[{index}].metadata.{name}"));
                warnings.push(LessonError::new(field, |lang| {
                    tr!(lang, lesson_warning_unknown_metadata_field, name = name)
                        + &suggestion(name, &known_fields, lang)
                }));
            }
        }
    }
    warnings
}

/// Warns if the scenario's `finalizers` names a finalizer that no object has, while a finalizer with a similar name
/// blocks a deletion.
fn misspelled_finalizer(scenario: &Scenario, world: &World) -> Option<LessonError> {
    let (names, finalizer_controllers) = (&world.cluster().names, &scenario.config.finalizer_controllers);
    let terminating_objects = world.api().objects().filter(|object| object.meta.is_deleting());
    let blocking_finalizers: Vec<_> = terminating_objects
        .flat_map(|object| object.meta.finalizers.iter())
        .filter(|&&finalizer| finalizer_controllers.iter().all(|entry| entry.0 != finalizer))
        .map(|&finalizer| names.text(finalizer).to_owned())
        .collect();
    finalizer_controllers.iter().find_map(|&(finalizer, _)| {
        let name = names.text(finalizer);
        let is_used = scenario
            .objects
            .iter()
            .any(|object| object.meta.finalizers.contains(&finalizer));
        nearest_name(name, &blocking_finalizers).filter(|_| !is_used)?;
        Some(LessonError::new("finalizers", |lang| {
            tr!(lang, lesson_warning_unused_finalizer, name = name)
                + &suggestion(name, &blocking_finalizers, lang)
        }))
    })
}

fn disabled_controller_warning(world: &World, object: &Object) -> Option<LessonError> {
    let field = "controllers";
    if let Facts::Node(node) = &object.facts
        && world.config().runs(ControllerId::NodeLifecycle)
        && !world.config().runs(ControllerId::TaintEviction)
        && node
            .taints
            .iter()
            .any(|taint| world.cluster().names.text(taint.effect) == "NoExecute")
    {
        return Some(LessonError::new(field, |lang| {
            tr!(lang, node_event_end_eviction_disabled).to_owned()
        }));
    }
    let controller = awaited_disabled_controller(world, object)?;
    let blocker = subject_of(world.cluster(), object);
    Some(LessonError::new(field, |lang| {
        tr!(
            lang,
            event_end_controller_disabled,
            blocker = &blocker,
            controller = controller
        )
    }))
}
