//! The hash figure: a Deployment's template, its hash and its ReplicaSets.

mod digits;
mod events;
mod layout;
mod painter;
mod pipeline;
mod replica_sets;
mod shapes;
mod steps;

pub use pipeline::HashPipeline;

use super::FigureError;
use super::painter::{FinishedRun, Painter};
use events::{HashEvents, KnownTemplate};
use kubeloupe_core::hash::Template;
use kubeloupe_core::hash::internal::{form_of, prepare};
use kubeloupe_core::object::Facts;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::internal::with_actions;
use kubeloupe_formats::wire::to_hashable_value;
use painter::HashPainter;

/// The objects that a scenario file lists, creates or updates, as a JSON list.
pub fn scenario_objects(source: Source<'_>) -> Option<String> {
    // With no actions to add, this only parses the file into a JSON value.
    let scenario = with_actions(source, Vec::new())?;
    let array_items = |field| scenario[field].as_array().into_iter().flatten();
    let written_objects =
        array_items("actions").filter_map(|action| action.get("create").or(action.get("update")));
    serde_json::to_string(&array_items("objects").chain(written_objects).collect::<Vec<_>>()).ok()
}

/// Replaces the run's events with those of the hash computation, and returns the [`Painter`] that draws them.
pub(super) fn painter(mut finished_run: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    let mut hash_events = HashEvents::default();
    // Patches add templates while the scenario runs, so read them at its end.
    finished_run.run.seek(finished_run.run.length())?;
    let texts = finished_run.run.world().cluster().contents.template_texts();
    hash_events.templates.extend(texts.filter_map(|text| {
        let template = Template::new(to_hashable_value(&serde_json::from_str(text).ok()?)).ok()?;
        // Decode the template as the API server would. `form_of` guesses whether it is a manifest or a stored object.
        let prepared = prepare(&template, form_of(&template), finished_run.scenario.config.minor).ok()?;
        Some(KnownTemplate {
            digest: prepared.content_digest(),
            template,
            prepared,
        })
    }));
    // The figure is about the first Deployment that an action changes, or else the first of all.
    let subjects = Vec::from_iter(
        finished_run
            .run
            .titles()
            .actions()
            .filter_map(|title| title.subject),
    );
    finished_run.run.seek(0)?;
    let api = finished_run.run.world().api();
    hash_events.deployment_key = subjects.into_iter().find(|key| {
        api.get(key)
            .is_some_and(|object| matches!(object.facts, Facts::Deployment(_)))
    });
    hash_events.observe((0, finished_run.run.world()));
    finished_run.replay(|step| hash_events.record(step))?;
    let (events, mut frames): (Vec<_>, Vec<_>) = hash_events.events.into_iter().unzip();
    let first = frames.first().ok_or(FigureError::NothingToShow(Lens::Hash))?;
    frames.insert(0, first.clone());
    finished_run.replace_events(
        |lang| tr!(lang, hash_event_start).into(),
        events.into_iter(),
        |lang| tr!(lang, hash_event_end, count = hash_events.frame.replica_sets.len()),
    );
    frames.push(hash_events.frame);
    Ok(HashPainter { frames })
}
