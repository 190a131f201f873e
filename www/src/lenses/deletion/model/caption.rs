//! The caption of a step. The engine writes those of key steps.

use super::{DeletionSession, Frame};
use crate::text::{Narration, describe_action, rule_of};
use kubeloupe_core::sim::{Action, Effect};
use kubeloupe_formats::text::{Lang, sentence};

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
}

impl Captions {
    pub(super) fn of(run: &DeletionSession) -> Self {
        let (world, position, steps) = (run.world(), run.position(), run.key_steps());
        let closing =
            (run.is_complete() && position == run.length()).then(|| steps.end_event(world, position));
        let action = run
            .last_action()
            .filter(|action| run.effects().is_empty() || matches!(action, Action::Fault(_)));
        Captions {
            key: Lang::ALL.map(|lang| steps.caption(position, &world.cluster().names, lang)),
            closing: closing.map(|event| Lang::ALL.map(|lang| event.caption(lang).to_owned())),
            action: action.map(|action| {
                Lang::ALL.map(|lang| describe_action(lang, world, &|time| run.since_start(time), action))
            }),
        }
    }
}

/// The caption of the step that led to a frame. A key step has a short one, unless `detailed` is set. The last step
/// states the outcome.
pub fn narrate(frame: &Frame, lang: Lang, detailed: bool) -> Narration {
    let Captions { key, closing, action } = &frame.captions;
    let mut narration = describe_effects(frame, lang);
    match (&key[lang as usize], action) {
        (Some(key), _) if !detailed => narration.text.clone_from(key),
        _ if closing.is_some() && !detailed => narration = Narration::default(),
        (_, Some(action)) => narration.text = tr!(lang, app_sentence, text = action[lang as usize]),
        _ => {}
    }
    if let Some(closing) = closing {
        narration.add(&closing[lang as usize]);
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
    for effect in effects.take(MAX_SENTENCES) {
        narration.add(&sentence(effect, names, kinds, lang));
        let rule = rule_of(effect).filter(|rule| !narration.rules.contains(rule));
        narration.rules.extend(rule);
    }
    narration
}
