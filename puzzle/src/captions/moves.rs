//! The caption of each move.

use super::{kind_names, status_text};
use crate::cluster::Cluster;
use crate::format::Action;
use crate::game::Game;
use crate::level::Level;
use crate::program::{Condition, ReadSource, Statement};
use crate::report::{Call, LineResult, MoveEvent, MoveReport};
use crate::state::{State, triggers_reconcile};
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::apiserver::{CauseReason, Field, Reason, Verb};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_formats::text::Lang;

/// The sentences that describe a move. `state` is the state after the move.
pub(crate) fn caption(game: Game<'_>, state: &State, report: &MoveReport, lang: Lang) -> Vec<String> {
    let (cluster, name) = (&game.level.cluster, &game.level.vocabulary.object_name);
    let (kind, child_kind) = kind_names(game.level);
    let error_response = report
        .call
        .as_ref()
        .map(|call| &call.response)
        .filter(|response| !response.is_success());
    let mut causes = error_response
        .and_then(|response| response.as_status())
        .into_iter()
        .flat_map(|status| &status.causes);
    let refusal_reason = causes
        .any(|cause| (cause.reason, cause.field) == (CauseReason::FieldValueForbidden, Field::Finalizers))
        .then(|| tr!(lang, cause_new_finalizer).to_owned());
    match (&report.event, &report.call) {
        (MoveEvent::StartedEmpty, _) => vec![tr!(lang, start_empty, kind = kind)],
        (MoveEvent::Dequeued, _) => vec![tr!(lang, reconcile_starts, name = name)],
        (
            MoveEvent::LineRan {
                line,
                result,
                later_lines,
                exit,
            },
            call,
        ) => {
            let mut sentences =
                Vec::from_iter(line_caption(game, state, *line, *result, call.as_ref(), lang));
            sentences.extend(refusal_reason);
            for &(line, result) in later_lines {
                // The caption of the read has already said whether it found the object.
                let condition = game.program.0[line].statement.condition();
                if !matches!(
                    condition,
                    Some(Condition::ObjectMissing | Condition::ChildExists(_))
                ) {
                    sentences.extend(line_caption(game, state, line, result, None, lang));
                }
            }
            sentences.extend(exit.map(|_| tr!(lang, reconcile_ends, name = name, queued = state.queued)));
            sentences
        }
        (MoveEvent::Delivered(change, snapshot), _) => {
            let object = kind_and_name(cluster, snapshot.object.key());
            let mut sentences = vec![match change {
                Change::Added => tr!(lang, delivered_added, object = object),
                Change::Modified
                    if cluster.is_child(&snapshot.object) && snapshot.object.meta.is_deleting() =>
                {
                    tr!(lang, delivered_marked_for_deletion, object = object)
                }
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
            let status = error_response.map(status_text).unwrap_or_default();
            let mut sentences = vec![tr!(lang, action_rejected, status = status)];
            sentences.extend(refusal_reason);
            sentences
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
            Action::DeleteChild => tr!(lang, action_delete_child, child = child_kind),
            Action::Recreate => tr!(lang, action_recreate, kind = kind),
            Action::AddFinalizer => tr!(lang, action_add_finalizer).to_owned(),
            Action::RemoveFinalizer => tr!(lang, action_remove_finalizer).to_owned(),
            Action::StripFinalizer => tr!(lang, action_strip_finalizer, kind = kind),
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
        _ if result == LineResult::ResponseLost => tr!(lang, line_response_lost, line = line),
        _ if result == LineResult::Error => match call {
            Some(call) if call.response.reason() == Some(Reason::AlreadyExists) => {
                tr!(lang, line_name_taken, line = line, child = child_kind)
            }
            Some(call) => tr!(
                lang,
                line_request_rejected,
                line = line,
                status = status_text(&call.response),
                conflict = call.response.code == 409
            ),
            None if state.cloud_refuses && game.program.0[index].statement != Statement::DeleteBucket => {
                tr!(lang, line_cloud_refuses, line = line)
            }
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
        Statement::If(condition) | Statement::ExitIf(condition, _) => {
            condition_caption(game.level, condition, had_effect, line, lang)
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

/// States what a condition found. `is_true` is its result.
fn condition_caption(level: &Level, condition: Condition, is_true: bool, line: usize, lang: Lang) -> String {
    let variable = &level.vocabulary.variable;
    match condition {
        Condition::ObjectMissing => tr!(
            lang,
            line_if_missing,
            line = line,
            variable = variable,
            missing = is_true
        ),
        Condition::ChildExists(expected) => {
            tr!(
                lang,
                line_if_missing,
                line = line,
                variable = "child",
                missing = is_true != expected
            )
        }
        Condition::Terminating(expected) => {
            tr!(
                lang,
                line_if_terminating,
                line = line,
                variable = variable,
                terminating = is_true == expected
            )
        }
        Condition::HasFinalizer(expected) => {
            tr!(
                lang,
                line_if_finalizer,
                line = line,
                variable = variable,
                present = is_true == expected
            )
        }
        Condition::HasStatusBucket(expected) => {
            tr!(lang, line_if_status, line = line, present = is_true == expected)
        }
        Condition::ExpectationsPending => tr!(lang, line_if_expectations, line = line, pending = is_true),
    }
}

fn kind_and_name(cluster: &Cluster, key: ObjectKey) -> String {
    format!("{} {}", cluster.kind_name(key), cluster.text(key.name))
}
