//! Says what has become of a step's commands, by comparing the ends of the runs without and with them.

use crate::figure::Story;
use crate::lesson::cursor::Cursor;
use kubeloupe_core::Set;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::field_text;
use kubeloupe_engine::lenses::events::{join_sentences, stored_owner, subject_of};
use kubeloupe_engine::lenses::{Lens, PodSymbol};
use kubeloupe_formats::text::Lang;
use std::collections::{BTreeMap, BTreeSet};

/// The most workloads, and the most objects in one list, that are named.
const MAX_NAMES: usize = 3;

pub(super) fn name(world: &World, object: &Object) -> String {
    let cluster = world.cluster();
    [cluster.kinds.get(object.kind).kind, object.meta.name]
        .map(|name| cluster.names.text(name))
        .join(" ")
}

/// The Pods of each workload, by its name.
fn workloads(world: &World) -> BTreeMap<String, Vec<&Object>> {
    let owner_of = |object: &Object| stored_owner(world, controller_of(object)?, object.meta.namespace);
    let mut workloads = BTreeMap::<_, Vec<_>>::new();
    for pod in world
        .api()
        .objects()
        .filter(|object| matches!(object.facts, Facts::Pod(_)))
    {
        if let Some(owner) = owner_of(pod) {
            let workload = owner_of(owner)
                .filter(|owner| matches!(owner.facts, Facts::Deployment(_)))
                .unwrap_or(owner);
            workloads.entry(name(world, workload)).or_default().push(&**pod);
        }
    }
    workloads
}

/// Counts Pods by their states. It names their images or nodes only if those have changed.
fn describe_pods([earlier, story]: [&Story; 2], [old, new]: [&[&Object]; 2], lang: Lang) -> String {
    let value =
        |story: &Story, pod: &Object, path| field_text(story.world(), story.scenario().epoch, pod, path);
    let values =
        |story, pods: &[&Object], path| BTreeSet::from_iter(pods.iter().map(|pod| value(story, pod, path)));
    let (image, node) = ("spec.containers[0].image", "spec.nodeName");
    let [old_images, images] = [values(earlier, old, image), values(story, new, image)];
    let shows_image =
        old_images.union(&images).count() > 1 && (old_images != images || old.len() != new.len());
    let nodes = values(story, new, node);
    let shows_node =
        !shows_image && !old.is_empty() && nodes.len() == 1 && nodes != values(earlier, old, node);
    let mut counts = BTreeMap::<_, usize>::new();
    for pod in new {
        let state = match PodSymbol::of(pod) {
            Some(PodSymbol::Ready) => "ready",
            Some(PodSymbol::Terminating) => "terminating",
            Some(PodSymbol::Succeeded) => "succeeded",
            Some(PodSymbol::Failed) => "failed",
            Some(PodSymbol::Pending) => "pending",
            _ => "unready",
        };
        let detail = if shows_image || shows_node {
            value(story, pod, if shows_image { image } else { node })
        } else {
            String::new()
        };
        *counts.entry((state != "ready", state, detail)).or_default() += 1;
    }
    let groups = counts.into_iter().map(|((_, state, detail), count)| {
        let pods = tr!(
            lang,
            outcome_pods,
            count = count,
            state = tr!(lang, outcome_state, state = state)
        );
        match detail.rsplit('/').next().unwrap_or_default() {
            "" => pods,
            detail => tr!(
                lang,
                outcome_pods_with,
                pods = pods,
                is_image = shows_image,
                detail = detail
            ),
        }
    });
    list(groups.collect(), lang)
}

pub(super) fn list(mut items: Vec<String>, lang: Lang) -> String {
    if items.len() > MAX_NAMES + 1 {
        let count = items.drain(MAX_NAMES..).len();
        items.push(tr!(lang, outcome_others, count = count));
    }
    match items.pop() {
        Some(last) if !items.is_empty() => {
            tr!(lang, outcome_and, first = items.join(lang.comma()), last = last)
        }
        last => last.unwrap_or_default(),
    }
}

/// Counts the Pods of each workload, if there are a few workloads.
fn count_pods(cursor: &Cursor, world: &World, lang: Lang) -> Option<String> {
    let (story, appearance) = (&*cursor.story, &cursor.draft.appearance);
    let is_shown = |pod: &&Object| !appearance.hides(&subject_of(world.cluster(), pod));
    let workloads = workloads(world)
        .into_iter()
        .filter(|(_, pods)| pods.iter().all(is_shown));
    let clauses = Vec::from_iter(workloads.map(|(workload, pods)| {
        let pods = describe_pods([story; 2], [&pods; 2], lang);
        tr!(lang, outcome_workload, workload = workload, pods = pods)
    }));
    let is_counted = (1..=MAX_NAMES).contains(&clauses.len())
        && matches!(story.lens(), Lens::Deletion | Lens::Nodes)
        && !appearance.conceals_causes;
    is_counted.then(|| list(clauses, lang))
}

pub(super) fn describe_start(cursor: &Cursor, lang: Lang) -> String {
    let scenario = cursor.story.scenario();
    match count_pods(cursor, &scenario.world(scenario.seed), lang) {
        Some(clauses) => tr!(lang, outcome_start, clauses = clauses),
        None => cursor.story.events()[0].caption(lang).to_owned(),
    }
}

pub(super) fn describe_end(cursor: &Cursor, lang: Lang) -> Option<String> {
    count_pods(cursor, cursor.story.world(), lang).map(|clauses| tr!(lang, outcome_end, clauses = clauses))
}

/// `earlier` is the run without the commands. With `lists_objects`, the text also names what is gone, and what remains of
/// those kinds. It is empty if there is nothing to tell.
pub(super) fn describe(earlier: &Story, cursor: &Cursor, lists_objects: bool, lang: Lang) -> String {
    let (story, worlds) = (&*cursor.story, [earlier.world(), cursor.story.world()]);
    let is_shown = |world: &World, object: &Object| {
        !world.cluster().is_bookkeeping(object)
            && !cursor
                .draft
                .appearance
                .hides(&subject_of(world.cluster(), object))
    };
    let ([old, new], mut text) = (worlds.map(workloads), String::new());
    let states = |world: &World, pods: &[&Object]| {
        Vec::from_iter(pods.iter().map(|pod| {
            (
                world.cluster().names.text(pod.meta.uid).to_owned(),
                PodSymbol::of(pod),
            )
        }))
    };
    let changed = new.iter().filter_map(|(workload, pods)| {
        let before = old.get(workload).map_or(&[][..], Vec::as_slice);
        let is_changed = is_shown(worlds[1], pods[0]) && states(worlds[0], before) != states(worlds[1], pods);
        is_changed.then(|| {
            tr!(
                lang,
                outcome_workload,
                workload = workload,
                pods = describe_pods([earlier, story], [before, pods], lang)
            )
        })
    });
    let mut clauses = Vec::from_iter(changed.take(MAX_NAMES));
    let owned = Set::from_iter(
        worlds[0]
            .api()
            .objects()
            .filter(|object| !object.meta.owner_references.is_empty())
            .map(|object| name(worlds[0], object)),
    );
    let unowned = worlds[1]
        .api()
        .objects()
        .filter(|object| object.meta.owner_references.is_empty() && is_shown(worlds[1], object));
    let orphans = Vec::from_iter(
        unowned
            .map(|object| name(worlds[1], object))
            .filter(|name| owned.contains(name)),
    );
    if !orphans.is_empty() {
        clauses.push(tr!(
            lang,
            outcome_orphans,
            count = orphans.len(),
            names = list(orphans.clone(), lang)
        ));
    }
    if lists_objects {
        // The Pods of a workload that remains are already counted.
        let counted = Set::from_iter(
            old.iter()
                .filter(|(workload, _)| new.contains_key(*workload))
                .flat_map(|(_, pods)| pods)
                .map(|pod| name(worlds[0], pod)),
        );
        let [before, after] = worlds.map(|world| {
            Vec::from_iter(
                world
                    .api()
                    .objects()
                    .filter(|object| is_shown(world, object))
                    .map(|object| name(world, object)),
            )
        });
        let gone = Vec::from_iter(
            before
                .iter()
                .filter(|name| !after.contains(name) && !counted.contains(*name))
                .cloned(),
        );
        let is_alike = |name: &&String| {
            !name.starts_with("Pod ")
                && !orphans.contains(name)
                && gone
                    .iter()
                    .any(|other| other.split(' ').next() == name.split(' ').next())
        };
        let kept = Vec::from_iter(after.iter().filter(is_alike).cloned());
        for (names, is_gone) in [(gone, true), (kept, false)]
            .into_iter()
            .filter(|(names, _)| !names.is_empty())
        {
            clauses.push(tr!(
                lang,
                outcome_objects,
                is_gone = is_gone,
                count = names.len(),
                names = list(names.clone(), lang)
            ));
        }
    }
    for (index, clause) in clauses.into_iter().enumerate() {
        text = join_sentences(
            text,
            &tr!(lang, outcome_sentence, is_first = index == 0, clause = clause),
            lang,
        );
    }
    // A StatefulSet waits for a Pod's name to become free.
    let is_held = |pod: &&&Object| {
        pod.meta.is_deleting()
            && matches!(&pod.facts, Facts::Pod(facts) if facts.node != Name::EMPTY && worlds[1].is_kubelet_down(facts.node))
    };
    let held = new
        .iter()
        .filter(|(workload, _)| !text.is_empty() && workload.starts_with("StatefulSet "))
        .find_map(|(_, pods)| pods.iter().find(is_held));
    join_sentences(
        text,
        &held
            .map(|pod| tr!(lang, outcome_held, pod = name(worlds[1], pod)))
            .unwrap_or_default(),
        lang,
    )
}
