use super::{DeletionSession, Frame};
use crate::text::{Narration, describe_action, rule_of, tell};
use kubeloupe_core::sim::{Action, Effect};
use kubeloupe_formats::text::Lang;

/// More sentences than these are evidence, not narration; the calls and queues show it.
const SENTENCES: usize = 3;
/// More rules than these do not fit beside the sentence.
const RULES: usize = 3;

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
    pub(super) fn of(player: &DeletionSession) -> Self {
        let (world, position, steps) = (player.world(), player.position(), player.key_steps());
        let closing =
            (player.is_complete() && position == player.length()).then(|| steps.closing(world, position));
        let action = player
            .last_action()
            .filter(|action| player.effects().is_empty() || matches!(action, Action::Fault(_)));
        Captions {
            key: Lang::ALL.map(|lang| steps.caption(position, &world.cluster().names, lang)),
            closing: closing.map(|event| Lang::ALL.map(|lang| event.caption(lang).to_owned())),
            action: action.map(|action| {
                Lang::ALL.map(|lang| describe_action(lang, world, &|time| player.since_start(time), action))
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

/// Describes the most significant effects of a step.
fn describe_effects(frame: &Frame, language: Lang) -> Narration {
    let (names, kinds) = (&frame.cluster.names, &frame.cluster.kinds);
    let mut told: Vec<(u8, usize, &Effect)> = frame
        .effects
        .iter()
        .enumerate()
        .filter_map(|(number, effect)| Some((weight(effect)?, number, effect)))
        .collect();
    if told.is_empty() {
        told.extend(
            frame
                .effects
                .iter()
                .enumerate()
                .map(|(number, effect)| (0, number, effect)),
        );
    }
    told.sort_by_key(|&(weight, number, _)| (weight, number));
    told.truncate(SENTENCES);
    // Told in the order in which it happened.
    told.sort_by_key(|&(_, number, _)| number);
    let mut narration = Narration::default();
    if let Some((controller, key)) = frame.reconciler {
        let object = format!(
            "{} {}",
            names.text(kinds.get(key.kind).kind),
            names.text(key.name)
        );
        let text = tr!(language, action_sync, controller = controller, object = object);
        narration.add(&tr!(language, app_sentence, text = text));
    }
    for (_, _, effect) in told {
        narration.add(&tell(effect, names, kinds, language));
        let rule = rule_of(effect).filter(|rule| !narration.rules.contains(rule));
        if narration.rules.len() < RULES {
            narration.rules.extend(rule);
        }
    }
    narration
}

/// How much an effect matters to the story of a step, the weightiest first; `None` for evidence.
fn weight(effect: &Effect) -> Option<u8> {
    match effect {
        Effect::Decided { .. } => Some(0),
        Effect::Written { .. }
        | Effect::EventRecorded(_)
        | Effect::MonitorStarted { .. }
        | Effect::MonitorsStarted { .. }
        | Effect::MonitorStopped { .. }
        | Effect::MonitorBroke { .. }
        | Effect::WorkersStarted { .. } => Some(1),
        Effect::Delivered { .. }
        | Effect::TakenIn { .. }
        | Effect::Dropped { .. }
        | Effect::ClockMoved { .. }
        | Effect::DiscoveryRound { .. }
        | Effect::MapperReset { .. }
        | Effect::Throttled { .. }
        | Effect::Waits { .. } => Some(2),
        Effect::NodeAdded { .. }
        | Effect::VirtualAdded { .. }
        | Effect::NodeObserved { .. }
        | Effect::NodeReidentified { .. }
        | Effect::NodeUpdated { .. }
        | Effect::NodeRemoved { .. } => Some(3),
        Effect::Dequeued { .. } => Some(4),
        Effect::Enqueued { .. } => Some(5),
        Effect::Forgotten { .. } => Some(6),
        _ => None,
    }
}
