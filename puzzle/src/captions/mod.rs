//! The captions, labels and other text that a puzzle shows. The crate documentation defines *level*, *move* and
//! *bucket*.

mod moves;

pub(crate) use moves::caption;

use crate::cluster::BACKUP_FINALIZER;
use crate::failure::Failure;
use crate::format::{Action, ChildKind, Fault, Hazard};
use crate::game::{Game, MAX_PENDING_EVENTS};
use crate::hazards::Hazards;
use crate::level::Level;
use crate::moves::Move;
use crate::program::{Exit, ReadSource, Statement, WriteMethod};
use crate::state::State;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::apiserver::Response;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire;

pub(crate) fn join_sentences(sentences: &[String], lang: Lang) -> String {
    sentences.join(if lang == Lang::En { " " } else { "" })
}

/// The kinds of the reconciled object and of its child.
fn kind_names(level: &Level) -> (String, &'static str) {
    (
        level.cluster.kind_name(level.cluster.object_key),
        level.vocabulary.child_kind.map_or("", ChildKind::name),
    )
}

/// The type of a watch event.
pub(crate) fn event_type(change: Change) -> &'static str {
    match change {
        Change::Added => "ADDED",
        Change::Modified => "MODIFIED",
        Change::Deleted => "DELETED",
    }
}

/// A status code with its reason, such as `409 Conflict`.
pub(crate) fn status_text(response: &Response) -> String {
    match response.reason() {
        Some(reason) => format!("{} {}", response.code, wire::reason(reason)),
        None => response.code.to_string(),
    }
}

pub(crate) fn failure_message(level: &Level, failure: Failure, lang: Lang) -> String {
    let (kind, child_kind) = kind_names(level);
    match failure {
        Failure::LeakedBucket => tr!(lang, failure_leaked_bucket, kind = kind),
        Failure::LeakedChild => tr!(lang, failure_leaked_child, kind = kind, child = child_kind),
        Failure::DuplicateBuckets => tr!(lang, failure_duplicate_buckets, kind = kind),
        Failure::DuplicateChildren => tr!(lang, failure_duplicate_children, kind = kind, child = child_kind),
        Failure::RecreatedChild => tr!(lang, failure_recreated_child, kind = kind, child = child_kind),
        Failure::ForeignDeletion => tr!(lang, failure_foreign_deletion, child = child_kind),
        Failure::DroppedFinalizer => tr!(lang, failure_dropped_finalizer).to_owned(),
        Failure::EarlyCleanup => tr!(lang, failure_early_cleanup, kind = kind),
        Failure::InvalidWrite => tr!(lang, failure_invalid_write).to_owned(),
        Failure::InvalidOwner => tr!(lang, failure_invalid_owner, kind = kind, child = child_kind),
        Failure::MissingObject => tr!(lang, failure_missing_object, variable = level.vocabulary.variable),
        Failure::NeverProvisioned if level.spec.child.is_none() => tr!(lang, failure_no_bucket, kind = kind),
        Failure::NeverProvisioned if level.spec.bucket.is_none() => {
            tr!(lang, failure_no_child, kind = kind, child = child_kind)
        }
        Failure::NeverProvisioned => tr!(lang, failure_no_bucket_or_child, kind = kind, child = child_kind),
        Failure::UnrecordedBucket => tr!(lang, failure_unrecorded_bucket, kind = kind),
        Failure::NeverSettles => tr!(lang, failure_never_settles, kind = kind),
        Failure::StuckDeletion => tr!(lang, failure_stuck, kind = kind),
    }
}

/// The caption for a failed state. It gives the cause of the failure if the last move does not make that obvious, and
/// otherwise describes the failure.
pub(crate) fn failure_explanation(
    level: &Level,
    before: &State,
    state: &State,
    failure: Failure,
    lang: Lang,
) -> String {
    let (kind, child_kind) = kind_names(level);
    let stored_uid = |state: &State| Some(state.api.get(&level.cluster.object_key)?.meta.uid);
    let read_uid = || Some(before.reconcile.as_ref()?.object.as_ref()?.object.meta.uid);
    match failure {
        _ if failure == Failure::LeakedChild
            && state
                .api
                .objects()
                .any(|object| state.has_unresolvable_owner(&level.cluster, object)) =>
        {
            tr!(lang, cause_unresolvable_owner, kind = kind, child = child_kind)
        }
        Failure::LeakedBucket | Failure::LeakedChild => {
            tr!(
                lang,
                cause_leak,
                kind = kind,
                cached = state.cached_snapshot(level.cluster.object_key).is_some()
            )
        }
        Failure::EarlyCleanup
            if ![stored_uid(&level.initial_state), read_uid()].contains(&stored_uid(state)) =>
        {
            tr!(lang, cause_recreated, kind = kind)
        }
        Failure::DroppedFinalizer => tr!(lang, cause_dropped_finalizer, finalizer = BACKUP_FINALIZER),
        _ => failure_message(level, failure, lang),
    }
}

/// The caption for a lack of progress. `exit_line` is set if the last move ended a reconcile, and `repeats` unless the
/// operator is idle.
pub(crate) fn progress_explanation(
    level: &Level,
    failure: Failure,
    exit_line: Option<usize>,
    repeats: bool,
    lang: Lang,
) -> String {
    let message = failure_message(level, failure, lang);
    let cause = match exit_line {
        Some(index) => tr!(lang, cause_last_line, line = index + 1, repeats = repeats),
        None if repeats => tr!(lang, cause_cycle_starts).to_owned(),
        None => return message,
    };
    join_sentences(&[cause, message], lang)
}

pub(crate) fn goal_message(level: &Level, goal: Option<Failure>, lang: Lang) -> String {
    match goal {
        Some(goal) => tr!(lang, goal, failure = failure_message(level, goal, lang)),
        None => tr!(lang, goal_any).to_owned(),
    }
}

/// The assumptions that limit a search of this level, as sentences.
pub(crate) fn search_bounds(level: &Level, lang: Lang) -> Vec<String> {
    let actions: Vec<String> = level
        .spec
        .actions
        .iter()
        .map(|&action| action_label(level, action, lang))
        .collect();
    let hazards = Hazards::among(level.hazards.moves());
    let has_separate_watches = level.spec.separate_watches || hazards.contains(&Hazard::SeparateWatches);
    let mut bounds = vec![
        match actions.is_empty() {
            true => tr!(lang, bound_no_actions).to_owned(),
            false => tr!(lang, bound_actions, actions = actions.join(" → ")),
        },
        match level.spec.fault {
            Some(Fault::Crash) => tr!(lang, bound_crash),
            Some(Fault::CloudError) => tr!(lang, bound_cloud_error),
            Some(Fault::LostResponse) => tr!(lang, bound_lost_response),
            None => tr!(lang, bound_no_fault),
        }
        .to_owned(),
    ];
    if !hazards.is_empty() {
        bounds.push(tr!(
            lang,
            bound_hazards,
            hazards = hazard_list(level, &hazards, lang)
        ));
    }
    let single_watch = level.spec.child.is_some() && !has_separate_watches;
    bounds.push(tr!(
        lang,
        bound_watch,
        max = MAX_PENDING_EVENTS,
        single_watch = single_watch
    ));
    bounds.push(tr!(lang, bound_worker).to_owned());
    bounds
}

pub(crate) fn hazard_list(level: &Level, hazards: &[Hazard], lang: Lang) -> String {
    let (kind, child_kind) = kind_names(level);
    let name = |hazard: &Hazard| {
        Some(match hazard {
            Hazard::All => return None,
            Hazard::EmptyStart => tr!(lang, hazard_empty_start, kind = kind),
            Hazard::NameTaken => tr!(lang, hazard_name_taken, child = child_kind),
            Hazard::Crash => tr!(lang, hazard_crash).to_owned(),
            Hazard::CloudError => tr!(lang, hazard_cloud_error).to_owned(),
            Hazard::LostResponse => tr!(lang, hazard_lost_response).to_owned(),
            Hazard::DeleteChild => tr!(lang, hazard_delete_child, child = child_kind),
            Hazard::DeleteForeground => tr!(lang, hazard_delete_foreground).to_owned(),
            Hazard::Recreate => tr!(lang, hazard_recreate, kind = kind),
            Hazard::SecondFinalizer => tr!(lang, hazard_second_finalizer).to_owned(),
            Hazard::SeparateWatches => tr!(lang, hazard_separate_watches).to_owned(),
            Hazard::CloudRefusal => tr!(lang, hazard_cloud_refusal).to_owned(),
            Hazard::FinalizerRemoved => tr!(lang, hazard_finalizer_removed).to_owned(),
        })
    };
    match &Vec::from_iter(hazards.iter().filter_map(name))[..] {
        [first @ .., last] if !first.is_empty() => {
            tr!(lang, hazard_list, first = first.join(lang.comma()), last = last)
        }
        names => names.concat(),
    }
}

fn action_label(level: &Level, action: Action, lang: Lang) -> String {
    let ((kind, child_kind), object_name) = (kind_names(level), &level.vocabulary.object_name);
    let kind = kind.to_lowercase();
    match action {
        Action::Delete => format!("kubectl delete {kind} {object_name}"),
        Action::DeleteForeground => format!("kubectl delete {kind} {object_name} --cascade=foreground"),
        Action::Edit => format!("kubectl edit {kind} {object_name}"),
        Action::ReuseName => tr!(lang, move_reuse_name, child = child_kind),
        Action::DeleteChild => tr!(lang, move_delete_child, child = child_kind),
        Action::Recreate => tr!(lang, move_recreate, name = object_name),
        Action::AddFinalizer => tr!(lang, move_add_finalizer).to_owned(),
        Action::RemoveFinalizer => tr!(lang, move_remove_finalizer).to_owned(),
        Action::StripFinalizer => tr!(lang, move_strip_finalizer).to_owned(),
    }
}

/// The label of a possible move.
pub(crate) fn move_label(game: Game<'_>, state: &State, next_move: Move, lang: Lang) -> String {
    let line = game.next_line(state).unwrap_or_default() + 1;
    let event = |index: Option<usize>| {
        let (change, snapshot) = &state.pending_events[index.unwrap_or(0)];
        (
            game.level.cluster.kind_name(snapshot.object.key()),
            event_type(*change),
        )
    };
    match next_move {
        Move::Dequeue => tr!(lang, move_dequeue).to_owned(),
        Move::Run | Move::RunToCall => match game
            .apply(&mut state.clone(), next_move)
            .and_then(|report| report.lines())
        {
            Some((first, last)) if first != last => tr!(lang, move_run_lines, first = line, last = last + 1),
            _ => tr!(lang, move_run, line = line),
        },
        Move::Deliver => {
            let (kind, change) = event(None);
            tr!(lang, move_deliver, kind = kind, change = change)
        }
        Move::DeliverOutOfOrder => {
            let (kind, change) = event(state.out_of_order_event_index());
            tr!(lang, move_deliver_out_of_order, kind = kind, change = change)
        }
        Move::CollectGarbage => tr!(lang, move_collect_garbage).to_owned(),
        Move::Crash => tr!(lang, move_crash).to_owned(),
        Move::FailCloudCall => tr!(lang, move_fail_cloud_call, line = line),
        Move::RefuseBucket => tr!(lang, move_refuse_bucket, line = line),
        Move::LoseResponse => tr!(lang, move_lose_response, line = line),
        Move::StartEmpty => tr!(lang, move_start_empty).to_owned(),
        Move::TakeName
        | Move::PerformAction
        | Move::DeleteChild
        | Move::DeleteForeground
        | Move::Recreate
        | Move::AddFinalizer
        | Move::RemoveFinalizer
        | Move::StripFinalizer => {
            let action = game.action(state, next_move);
            action
                .map(|action| action_label(game.level, action, lang))
                .unwrap_or_default()
        }
    }
}

/// Describes what a statement of the reconciler does, for the program editor.
pub(crate) fn describe_statement(level: &Level, statement: Statement, lang: Lang) -> String {
    let (kind, child_kind) = kind_names(level);
    match statement {
        Statement::Get(reader) => tr!(
            lang,
            statement_get,
            kind = kind,
            cached = reader == ReadSource::Cache
        ),
        Statement::FindChild(reader) => tr!(
            lang,
            statement_find_child,
            child = child_kind,
            cached = reader == ReadSource::Cache
        ),
        Statement::If(_) => tr!(lang, statement_if).to_owned(),
        Statement::ExitIf(_, exit) => tr!(lang, statement_exit_if, requeue = exit == Exit::Requeue),
        Statement::Exit(exit) => tr!(lang, statement_exit, requeue = exit == Exit::Requeue),
        Statement::AddFinalizer(write_method) | Statement::RemoveFinalizer(write_method) => {
            let change_sentence = tr!(
                lang,
                statement_change_finalizer,
                is_add = statement == Statement::AddFinalizer(write_method)
            );
            let method_sentence = match write_method {
                WriteMethod::Update => tr!(lang, statement_update),
                WriteMethod::Patch => tr!(lang, statement_patch),
                WriteMethod::PatchWithLock => tr!(lang, statement_patch_with_lock),
            };
            join_sentences(&[change_sentence, method_sentence.to_owned()], lang)
        }
        Statement::CreateChild { generate_name, owned } => {
            let create_sentence = tr!(
                lang,
                statement_create_child,
                child = child_kind,
                generate_name = generate_name
            );
            join_sentences(
                &[
                    create_sentence,
                    tr!(lang, statement_owner_reference, kind = kind, owned = owned),
                ],
                lang,
            )
        }
        Statement::DeleteChild { by_uid } => {
            tr!(lang, statement_delete_child, child = child_kind, by_uid = by_uid)
        }
        Statement::UpdateStatus => tr!(lang, statement_update_status).to_owned(),
        Statement::CreateBucket { idempotent } => {
            tr!(
                lang,
                statement_create_bucket,
                kind = kind,
                idempotent = idempotent
            )
        }
        Statement::DeleteBucket => tr!(lang, statement_delete_bucket).to_owned(),
        Statement::ExpectChild => tr!(lang, statement_expect_child, child = child_kind),
    }
}
