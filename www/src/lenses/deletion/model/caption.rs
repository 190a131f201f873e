//! The caption of a step. The engine writes those of key steps.

use super::{DeletionSession, Frame, IndexedFindings};
use crate::text::{Narration, describe_action, request_line, rule_of};
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::sim::{Action, Actor, Effect};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::sentence;

const MAX_SENTENCES: usize = 3;

/// Texts for one step, in the order of [`Lang::ALL`].
#[derive(Clone, Debug, Default)]
pub(super) struct Captions {
    /// The short caption of a key step.
    key: [Option<String>; 2],
    /// The outcome, at the end of the run.
    closing: Option<[String; 2]>,
    /// The action, if the effects do not describe it.
    action: Option<[String; 2]>,
    /// Whether the step stands for the work of a restored controller, which its effects ascribe to the user.
    is_restored_actor: bool,
    /// Whether `closing` counts the volumes whose data is lost.
    pub(super) states_data_loss: bool,
}

impl Captions {
    pub(super) fn of(run: &DeletionSession, findings: Option<&IndexedFindings>) -> Self {
        let (world, position) = (run.world(), run.position());
        let requester = run.requester(position);
        let action = run
            .last_action()
            .filter(|action| run.effects().is_empty() || matches!(action, Action::Fault(_)));
        let closing = (run.is_complete() && position == run.length()).then(|| closing(run, findings));
        Captions {
            key: Lang::ALL.map(|lang| {
                run.key_steps()
                    .caption_by(requester, position, &world.cluster().names, lang)
            }),
            states_data_loss: closing.as_ref().is_some_and(|closing| closing.1),
            closing: closing.map(|closing| closing.0),
            is_restored_actor: requester != Actor::Client,
            action: action.map(|action| {
                Lang::ALL.map(|lang| match run.titles().at(position) {
                    Some(action) => action.title(lang),
                    None => describe_action(lang, world, &|time| run.since_start(time), action),
                })
            }),
        }
    }
}

/// What blocks the deletion or the objects that a fix was meant to free. If nothing does, what was deleted, and how many
/// unrelated objects remain Terminating. Also returns [`Captions::states_data_loss`].
fn closing(run: &DeletionSession, findings: Option<&IndexedFindings>) -> ([String; 2], bool) {
    let to_free = findings.map_or(Vec::new(), |findings| findings.objects_to_free(run));
    let event = (run.key_steps()).end_event_about(&to_free, run.world(), run.position());
    let objects = run.world().api().objects();
    let count = objects.filter(|object| object.meta.is_deleting()).count();
    let texts = Lang::ALL.map(|lang| {
        let mut narration = Narration::default();
        narration.add(event.caption(lang));
        if event.detail == "done" && count > 0 {
            narration.add(&tr!(lang, caption_still_terminating, count = count));
        }
        narration.text
    });
    (
        texts,
        event.detail == "done" && run.key_steps().destroys_any_volume(),
    )
}

/// The caption of the step that led to a frame. A key step has a short one, unless `detailed` is set. The last step
/// states the outcome.
pub fn narrate(frame: &Frame, lang: Lang, detailed: bool) -> Narration {
    let Captions {
        key,
        closing,
        action,
        is_restored_actor,
        ..
    } = &frame.captions;
    let mut narration = describe_effects(frame, lang);
    match (&key[lang as usize], action) {
        (Some(key), _) if !detailed || *is_restored_actor => narration.text.clone_from(key),
        _ if closing.is_some() && !detailed => narration = Narration::default(),
        (_, Some(action)) => narration.text = tr!(lang, app_sentence, text = action[lang as usize]),
        _ => {}
    }
    if let Some(closing) = closing {
        narration.add(&closing[lang as usize]);
    }
    narration
}

/// The caption of the moment within a frame's step at which `request_count` requests have been sent.
pub fn narrate_request(frame: &Frame, request_count: usize, lang: Lang) -> Narration {
    let (mut narration, mut count) = (Narration::default(), 0);
    for effect in frame.effects.iter() {
        count += usize::from(matches!(effect, Effect::Call(_)));
        match effect {
            _ if count != request_count => {}
            Effect::Call(call) => {
                let unlinks = call.response.is_success()
                    && matches!(&call.request.verb, Verb::Patch(patch) if patch.owner_references.is_some());
                let request = request_line(&frame.cluster, &call.request);
                narration.add(&tr!(
                    lang,
                    caption_request,
                    request = request,
                    code = call.response.code.to_string(),
                    unlinks = unlinks
                ));
            }
            Effect::Dequeued { .. } | Effect::Classified { .. } | Effect::Decided { .. } => {
                narration.add(&sentence(
                    effect,
                    &frame.cluster.names,
                    &frame.cluster.kinds,
                    lang,
                ));
            }
            _ => {}
        }
    }
    narration
}

/// Describes a step by its decisions and writes, or else by its first effects.
fn describe_effects(frame: &Frame, lang: Lang) -> Narration {
    let (names, kinds) = (&frame.cluster.names, &frame.cluster.kinds);
    let mut narration = Narration::default();
    if let Some((controller, key)) = frame.reconciler {
        let object = format!(
            "{} {}",
            names.text(kinds.get(key.kind).kind),
            names.text(key.name)
        );
        let text = tr!(lang, action_sync, controller = controller, object = object);
        narration.add(&tr!(lang, app_sentence, text = text));
    }
    let is_result = |effect: &Effect| matches!(effect, Effect::Decided { .. } | Effect::Written { .. });
    let has_results = frame.effects.iter().any(is_result);
    let effects = frame
        .effects
        .iter()
        .filter(|effect| !has_results || is_result(effect));
    // The last effect completes the step, so it is never left out.
    let effects = Vec::from_iter(effects);
    let omitted = effects.len().saturating_sub(MAX_SENTENCES);
    for (index, effect) in effects.iter().enumerate() {
        if (MAX_SENTENCES - 1..MAX_SENTENCES - 1 + omitted).contains(&index) {
            if index == MAX_SENTENCES - 1 {
                narration.add(&tr!(lang, caption_more_changes, count = omitted));
            }
            continue;
        }
        narration.add(&sentence(effect, names, kinds, lang));
        let rule = rule_of(effect).filter(|rule| !narration.rules.contains(rule));
        narration.rules.extend(rule);
    }
    narration
}
