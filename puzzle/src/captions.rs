//! The captions, labels and other text that a puzzle shows. The crate documentation defines *level*, *move* and
//! *bucket*.

use crate::cluster::{BACKUP_FINALIZER, Cluster};
use crate::failure::Failure;
use crate::format::{Action, ChildKind, Fault};
use crate::level::Level;
use crate::moves::{Game, MAX_PENDING_EVENTS, Move};
use crate::program::{Exit, ReadSource, Statement, WriteMethod};
use crate::report::{Call, LineResult, MoveEvent, MoveReport};
use crate::state::{State, triggers_reconcile};
use kubeloupe_core::apiserver::{Response, Verb};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_core::sim::Change;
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

fn kind_and_name(cluster: &Cluster, key: ObjectKey) -> String {
    format!("{} {}", cluster.kind_name(key), cluster.text(key.name))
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
        Failure::MissingObject => tr!(lang, failure_missing_object, variable = level.vocabulary.variable),
        Failure::NeverProvisioned if level.spec.child.is_none() => tr!(lang, failure_no_bucket, kind = kind),
        Failure::NeverProvisioned if level.spec.bucket.is_none() => {
            tr!(lang, failure_no_child, kind = kind, child = child_kind)
        }
        Failure::NeverProvisioned => tr!(lang, failure_no_bucket_or_child, kind = kind, child = child_kind),
        Failure::NeverSettles => tr!(lang, failure_never_settles, kind = kind),
        Failure::StuckDeletion => tr!(lang, failure_stuck, kind = kind),
    }
}

/// The caption for a failed state. It gives the cause of the failure if the last move does not make that obvious, and
/// otherwise describes the failure.
pub(crate) fn failure_explanation(level: &Level, state: &State, failure: Failure, lang: Lang) -> String {
    let (kind, child_kind) = kind_names(level);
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
        Failure::DroppedFinalizer => tr!(lang, cause_dropped_finalizer, finalizer = BACKUP_FINALIZER),
        _ => failure_message(level, failure, lang),
    }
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
    vec![
        match actions.is_empty() {
            true => tr!(lang, bound_no_actions).to_owned(),
            false => tr!(lang, bound_actions, actions = actions.join(" → ")),
        },
        match level.spec.fault {
            Some(Fault::Crash) => tr!(lang, bound_crash),
            Some(Fault::CloudError) => tr!(lang, bound_cloud_error),
            None => tr!(lang, bound_no_fault),
        }
        .to_owned(),
        tr!(
            lang,
            bound_watch,
            max = MAX_PENDING_EVENTS,
            single_watch = level.spec.child.is_some() && !level.spec.separate_watches
        ),
        tr!(lang, bound_worker).to_owned(),
    ]
}

fn action_label(level: &Level, action: Action, lang: Lang) -> String {
    let ((kind, child_kind), object_name) = (kind_names(level), &level.vocabulary.object_name);
    let kind = kind.to_lowercase();
    match action {
        Action::Delete => format!("kubectl delete {kind} {object_name}"),
        Action::DeleteForeground => format!("kubectl delete {kind} {object_name} --cascade=foreground"),
        Action::Edit => format!("kubectl edit {kind} {object_name}"),
        Action::ReuseName => tr!(lang, move_reuse_name, child = child_kind, name = object_name),
        Action::AddFinalizer => tr!(lang, move_add_finalizer).to_owned(),
        Action::RemoveFinalizer => tr!(lang, move_remove_finalizer).to_owned(),
    }
}

/// The label of a possible move.
pub(crate) fn move_label(game: Game<'_>, state: &State, next_move: Move, lang: Lang) -> String {
    let line = game.next_line(state).unwrap_or_default() + 1;
    match next_move {
        Move::Run => tr!(lang, move_run, line = line),
        Move::Deliver => tr!(lang, move_deliver).to_owned(),
        Move::DeliverOutOfOrder => {
            let (_, event) = &state.pending_events[state.out_of_order_event_index().unwrap_or_default()];
            tr!(
                lang,
                move_deliver_out_of_order,
                kind = game.level.cluster.kind_name(event.object.key())
            )
        }
        Move::CollectGarbage => tr!(lang, move_collect_garbage).to_owned(),
        Move::PerformAction => action_label(game.level, game.level.spec.actions[state.actions_done], lang),
        Move::Crash => tr!(lang, move_crash).to_owned(),
        Move::FailCloudCall => tr!(lang, move_fail_cloud_call, line = line),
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

/// The sentences that describe a move. `state` is the state after the move.
pub(crate) fn caption(game: Game<'_>, state: &State, report: &MoveReport, lang: Lang) -> Vec<String> {
    let (cluster, name) = (&game.level.cluster, &game.level.vocabulary.object_name);
    let (kind, child_kind) = kind_names(game.level);
    let error_response = report
        .call
        .as_ref()
        .map(|call| &call.response)
        .filter(|response| !response.is_success());
    match (&report.event, &report.call) {
        (&MoveEvent::LineRan { line, result, exit }, call) => {
            let end_sentence = exit.map(|_| tr!(lang, reconcile_ends, name = name, queued = state.queued));
            let line_sentence = line_caption(game, state, line, result, call.as_ref(), lang);
            line_sentence.into_iter().chain(end_sentence).collect()
        }
        (MoveEvent::Delivered(change, snapshot), _) => {
            let object = kind_and_name(cluster, snapshot.object.key());
            let mut sentences = vec![match change {
                Change::Added => tr!(lang, delivered_added, object = object),
                Change::Modified => tr!(lang, delivered_modified, object = object),
                Change::Deleted => tr!(lang, delivered_deleted, object = object),
            }];
            sentences.extend(
                triggers_reconcile(cluster, &snapshot.object)
                    .then(|| tr!(lang, delivered_queues_reconcile, name = name)),
            );
            sentences
        }
        (MoveEvent::CollectorWrote, call) => vec![match call.as_ref().map(|call| &call.request) {
            Some(request) if matches!(request.verb, Verb::Delete(_)) => {
                tr!(
                    lang,
                    collector_deletes_child,
                    object = kind_and_name(cluster, request.target.key())
                )
            }
            _ => tr!(lang, collector_removes_finalizer, kind = kind),
        }],
        (MoveEvent::ActionPerformed(_), _) if error_response.is_some() => {
            vec![tr!(
                lang,
                action_rejected,
                status = error_response.map(status_text).unwrap_or_default()
            )]
        }
        (MoveEvent::ActionPerformed(action), _) => vec![match action {
            Action::Delete => tr!(
                lang,
                action_delete,
                kind = kind,
                still_exists = state.api.get(&cluster.object_key).is_some()
            ),
            Action::DeleteForeground => tr!(lang, action_delete_foreground, kind = kind),
            Action::Edit => tr!(lang, action_edit, kind = kind),
            Action::ReuseName => tr!(lang, action_reuse_name, child = child_kind),
            Action::AddFinalizer => tr!(lang, action_add_finalizer).to_owned(),
            Action::RemoveFinalizer => tr!(lang, action_remove_finalizer).to_owned(),
        }],
        (MoveEvent::Crashed, _) => vec![tr!(lang, operator_crashed, name = name, queued = state.queued)],
    }
}

fn line_caption(
    game: Game<'_>,
    state: &State,
    index: usize,
    result: LineResult,
    call: Option<&Call>,
    lang: Lang,
) -> Option<String> {
    let ((kind, child_kind), line, had_effect) =
        (kind_names(game.level), index + 1, result == LineResult::Done);
    let read_caption = |reader, kind: &str, is_stale: bool| match (reader, had_effect) {
        (ReadSource::Cache, true) => tr!(lang, line_read_cache, line = line, kind = kind, stale = is_stale),
        (ReadSource::Api, true) => tr!(lang, line_read_api, line = line, kind = kind),
        (_, false) => tr!(
            lang,
            line_read_not_found,
            line = line,
            kind = kind,
            cached = reader == ReadSource::Cache
        ),
    };
    let cluster = &game.level.cluster;
    let is_terminating = || {
        state
            .api
            .get(&cluster.object_key)
            .is_some_and(|object| object.meta.is_deleting())
    };
    Some(match game.program.0[index].statement {
        _ if result == LineResult::NoObject => return None,
        _ if result == LineResult::Error => match call {
            Some(call) => tr!(
                lang,
                line_request_rejected,
                line = line,
                status = status_text(&call.response),
                conflict = call.response.code == 409
            ),
            None => tr!(lang, line_cloud_error, line = line),
        },
        Statement::Get(reader) => read_caption(
            reader,
            &kind,
            state
                .cached_snapshot(cluster.object_key)
                .is_some_and(|cached| state.is_stale(cached)),
        ),
        Statement::FindChild(reader) => {
            let cached = state.cache.iter().find(|cached| cluster.is_child(&cached.object));
            read_caption(
                reader,
                child_kind,
                cached.is_some_and(|cached| state.is_stale(cached)),
            )
        }
        Statement::If(_) | Statement::ExitIf(..) => {
            tr!(lang, line_condition, line = line, is_true = had_effect)
        }
        Statement::Exit(_) => return None,
        Statement::AddFinalizer(_) => tr!(lang, line_add_finalizer, line = line, had_effect = had_effect),
        Statement::RemoveFinalizer(_) if had_effect && state.api.get(&cluster.object_key).is_none() => {
            tr!(lang, line_remove_last_finalizer, line = line, kind = kind)
        }
        Statement::RemoveFinalizer(_) => {
            tr!(lang, line_remove_finalizer, line = line, had_effect = had_effect)
        }
        Statement::CreateChild { .. }
            if had_effect && state.children_created_while_terminating == 1 && is_terminating() =>
        {
            tr!(
                lang,
                line_create_child_while_terminating,
                line = line,
                child = child_kind,
                kind = kind
            )
        }
        Statement::DeleteChild { .. } if call.is_none() => {
            tr!(lang, line_delete_child_without_uid, line = line)
        }
        Statement::CreateChild { .. } => {
            tr!(
                lang,
                line_create_child,
                line = line,
                child = child_kind,
                had_effect = had_effect
            )
        }
        Statement::DeleteChild { .. } => {
            tr!(
                lang,
                line_delete_child,
                line = line,
                child = child_kind,
                had_effect = had_effect
            )
        }
        Statement::UpdateStatus => tr!(lang, line_update_status, line = line, had_effect = had_effect),
        Statement::CreateBucket { .. } => tr!(lang, line_create_bucket, line = line, had_effect = had_effect),
        Statement::DeleteBucket => tr!(lang, line_delete_bucket, line = line, had_effect = had_effect),
        Statement::ExpectChild => tr!(lang, line_expect_child, line = line, child = child_kind),
    })
}
