//! Describes the current step of the run with expectations.

use super::state::{Comparison, MAX_STEPS, Sample, SetView};
use crate::text::{Narration, call_verb, describe_action, format_duration, tell};
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::controllers::kinds::POD;
use kubeloupe_core::informer::EventLoss;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, ActionKind, Effect, ExtendedAction, Fault, World};
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_core::workloads::{Verdict, WorkloadWhat};
use kubeloupe_formats::text::Lang;

const MAX_EFFECTS: usize = 2;

pub fn caption(comparison: &Comparison, lang: Lang) -> Narration {
    let (session, view) = (&comparison.session, &comparison.views[0]);
    let (run, mut caption) = (session.primary(), Narration::default());
    let cluster = run.world().cluster();
    let previous = session.run_position(0, session.position().saturating_sub(1));
    if comparison
        .views
        .iter()
        .any(|view| view.position as u64 >= MAX_STEPS)
    {
        caption.add(&tr!(lang, ex_step_limit, count = MAX_STEPS));
    }
    let other_event = key_caption(comparison, 1, lang).filter(|_| key_caption(comparison, 0, lang).is_none());
    let done = run.actions_done(previous);
    if view.position == 0 {
        return Narration::plain(tr!(lang, ex_start));
    } else if run.actions_done(view.position) > done {
        // The performed request has the Pod's real name, but only the scheduled one is recognizable as scaling.
        let scheduled = &comparison.scenario().actions[done].action;
        let performed = run.last_action().filter(
            |action| matches!(action, Action::Client(request) if cluster.is_kind(request.target.kind, POD)),
        );
        caption.add(&tr!(
            lang,
            ex_performed,
            action = action_label(run.world(), performed.unwrap_or(scheduled), lang)
        ));
    } else if let Some(text) = key_caption(comparison, 0, lang) {
        caption.add(&text);
    } else if view.position > previous && other_event.is_none() {
        let mut ranked: Vec<_> = view
            .effects
            .iter()
            .enumerate()
            .filter_map(|(index, effect)| Some((rank(effect)?, index)))
            .collect();
        sort_by_key(&mut ranked, |entry| entry.0);
        ranked.truncate(MAX_EFFECTS);
        sort_by_key(&mut ranked, |entry| entry.1);
        for (_, index) in ranked {
            caption.add(&tell(&view.effects[index], &cluster.names, &cluster.kinds, lang));
            if let Effect::Workload(effect) = &view.effects[index] {
                caption.rules.push(effect.rule.0);
            }
        }
    }
    if let Some(set) = view.sets.first() {
        let (text, rules) = status(comparison, set, lang);
        caption.add(&text);
        caption.rules.retain(|rule| !rules.contains(rule));
        caption.rules.extend(rules);
        let other = comparison.sample(comparison.views.len() - 1, session.position());
        if let Some(event) = other_event {
            caption.add(&tr!(lang, ex_other_event, event = event));
        }
        if other.surplus() > set.counts.surplus() {
            caption.add(&tr!(
                lang,
                ex_other_surplus,
                count = other.stored,
                desired = other.desired
            ));
        }
    } else {
        caption.add(tr!(lang, ex_absent));
    }
    caption.rules.dedup();
    caption
}

/// The caption of a key event that this run has just reached.
fn key_caption(Comparison { session, views, .. }: &Comparison, run: usize, lang: Lang) -> Option<String> {
    let position = views.get(run)?.position;
    let has_moved = position > session.run_position(run, session.position().saturating_sub(1));
    has_moved.then(|| session.runs()[run].recorder.timeline.caption(position, lang))?
}

/// A short imperative label for one of a scenario's actions.
pub fn action_label(world: &World, action: &Action, lang: Lang) -> String {
    let cluster = world.cluster();
    let kind_name = |kind| cluster.names.text(cluster.kinds.get(kind).kind);
    match action.kind(&cluster.names) {
        ActionKind::Extended {
            action: ExtendedAction::Scale(count),
            target,
            ..
        } => {
            return tr!(
                lang,
                ex_scale,
                name = cluster.names.text(target.name),
                count = count
            );
        }
        ActionKind::LoseNext {
            loss: EventLoss::Add, ..
        } => return tr!(lang, ex_lose_add).into(),
        ActionKind::LoseNext { .. } => return tr!(lang, ex_lose_deletion).into(),
        _ => {}
    }
    match action {
        Action::Client(request) => {
            let name = cluster.names.text(match &request.verb {
                Verb::Create(create) => create.object.meta.name,
                _ => request.target.name,
            });
            tr!(
                lang,
                ex_request,
                verb = call_verb(&request.verb),
                kind = kind_name(request.target.kind),
                name = name
            )
        }
        &Action::Fault(Fault::Lag { kind, by }) => tr!(
            lang,
            ex_lag,
            kind = kind_name(kind),
            delay = format_duration(lang, by)
        ),
        Action::Fault(Fault::Quota { pods: Some(pods), .. }) => tr!(lang, ex_set_quota, count = pods),
        Action::Fault(Fault::Quota { .. }) => tr!(lang, ex_remove_quota).into(),
        _ => describe_action(lang, world, &|time| time, action),
    }
}

/// What the ReplicaSet is waiting for, and the rules that explain it.
fn status(comparison: &Comparison, set: &SetView, lang: Lang) -> (String, &'static [&'static str]) {
    let view = &comparison.views[0];
    let Sample {
        desired,
        stored,
        cached,
        add,
        del,
    } = set.counts;
    let until = |time: Time| format_duration(lang, time - view.time);
    let mut syncs = comparison.session.primary().recorder.syncs.iter();
    let sync = syncs.rfind(|sync| sync.key == set.key && sync.start <= view.position);
    let count = add.max(0) + del.max(0);
    match (set.verdict, set.expected) {
        _ if sync.is_some_and(|sync| !sync.has_ended(view.position)) => (tr!(lang, ex_syncing).into(), &[]),
        (Some(Verdict::Waiting), Some(expected)) => match view.events().min() {
            Some(next) => (
                tr!(lang, ex_waiting, count = count, delay = until(next)),
                &["EX-5", "RS-11"],
            ),
            None => (
                tr!(
                    lang,
                    ex_stalled,
                    count = count,
                    delay = until(expected.holds_until())
                ),
                &["EX-6", "EX-7"],
            ),
        },
        (Some(Verdict::Expired), _) => (tr!(lang, ex_now_expired).into(), &["EX-6"]),
        _ if let Some((time, count)) = set.retry => (
            tr!(lang, ex_retry, count = count, delay = until(time)),
            &["RS-10"],
        ),
        _ if stored != desired => (
            tr!(lang, ex_mismatch, count = stored, desired = desired),
            &["RS-14"],
        ),
        _ if stored != cached => (tr!(lang, ex_stale, count = stored, cached = cached), &["RS-8"]),
        _ => (tr!(lang, ex_steady).into(), &[]),
    }
}

/// The priority of an effect in a caption, 0 being the highest. `None` omits it.
fn rank(effect: &Effect) -> Option<u8> {
    Some(match effect {
        Effect::Dropped { .. } => 0,
        Effect::Workload(effect) => match effect.what {
            WorkloadWhat::Gate { .. } => 0,
            WorkloadWhat::ExpectsCreations(_)
            | WorkloadWhat::ExpectsDeletions(_)
            | WorkloadWhat::CreationObserved { .. }
            | WorkloadWhat::DeletionObserved { .. }
            | WorkloadWhat::ExpectationsDeleted => 1,
            WorkloadWhat::Skipped { .. } | WorkloadWhat::DeletionFailed { .. } => 2,
            WorkloadWhat::Failed(_) => 3,
            WorkloadWhat::Batch { .. } => 4,
            WorkloadWhat::Pods { .. } => 5,
            _ => return None,
        },
        Effect::Call(_) => 6,
        Effect::Delivered { .. } => 7,
        Effect::ClockMoved { .. } => 8,
        _ => return None,
    })
}
