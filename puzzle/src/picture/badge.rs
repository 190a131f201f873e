//! The badge that shows a move's request on its target.

use super::{OPERATOR_MEMORY_KEY, Painter};
use crate::captions;
use crate::program::Statement;
use crate::report::{LineResult, MoveEvent, MoveReport};
use crate::state::State;
use kubeloupe_core::apiserver::Verb;
use kubeloupe_figures::picture::symbols::{Pill, REFUSAL, REQUEST};
use kubeloupe_figures::picture::{Drawing, Rect};

/// A badge that shows a request on its target.
pub(super) struct RequestBadge {
    text: String,
    /// The status code or error.
    result: Option<String>,
    is_error: bool,
    target: Rect,
    /// The key of the group of shapes that represents the sender, if the sender is in the picture.
    sender_key: Option<&'static str>,
}

impl Painter<'_> {
    pub(super) fn request_badge(
        &self,
        before: &State,
        after: &State,
        report: &MoveReport,
    ) -> Option<RequestBadge> {
        let (layout, cluster) = (&self.layout, &self.game.level.cluster);
        let sender_key = matches!(report.event, MoveEvent::LineRan { .. }).then_some(OPERATOR_MEMORY_KEY);
        let is_lost = matches!(
            report.event,
            MoveEvent::LineRan {
                result: LineResult::ResponseLost,
                ..
            }
        );
        let lost_text = is_lost.then(|| tr!(self.lang, badge_response_lost).to_owned());
        let Some(call) = &report.call else {
            let MoveEvent::LineRan { line, result, .. } = report.event else {
                return None;
            };
            let text = match self.game.program.0[line].statement {
                Statement::CreateBucket { idempotent: true } => "Ensure",
                Statement::CreateBucket { idempotent: false } => "Create",
                Statement::DeleteBucket => "Delete",
                Statement::Get(_) => return Some(self.cache_read_badge("Get", 0)),
                Statement::FindChild(_) => return Some(self.cache_read_badge("Find", 1)),
                _ => return None,
            };
            let is_error = result == LineResult::Error;
            let target = layout.bucket_slot(layout.cloud_panel?, after.buckets.len().saturating_sub(1));
            let result = is_error.then(|| tr!(self.lang, badge_cloud_error).to_owned());
            return Some(RequestBadge {
                text: text.to_owned(),
                result: result.or(lost_text),
                is_error: is_error || is_lost,
                target,
                sender_key,
            });
        };
        let method = match call.request.verb {
            Verb::Get | Verb::List => "GET",
            Verb::Create(_) => "POST",
            Verb::Patch(_) => "PATCH",
            Verb::Delete(_) => "DELETE",
            _ => "PUT",
        };
        let slot_index = match call.response.as_object() {
            Some(object) if matches!(call.request.verb, Verb::Create(_)) => {
                self.slot_index(&after.stored_snapshots(cluster), object)
            }
            Some(object) => self.slot_index(&before.stored_snapshots(cluster), object),
            None => usize::from(call.request.target.kind != cluster.object_key.kind),
        };
        Some(RequestBadge {
            text: method.to_owned(),
            result: lost_text.or_else(|| Some(captions::status_text(&call.response))),
            is_error: is_lost || !call.response.is_success(),
            target: layout.slot(layout.api_panel, slot_index),
            sender_key,
        })
    }

    fn cache_read_badge(&self, text: &str, slot: usize) -> RequestBadge {
        RequestBadge {
            text: text.to_owned(),
            result: None,
            is_error: false,
            target: self.layout.slot(self.layout.cache_panel, slot),
            sender_key: Some(OPERATOR_MEMORY_KEY),
        }
    }

    pub(super) fn draw_badge(
        &self,
        drawing: &mut Drawing,
        badge: &RequestBadge,
        show_result: bool,
        move_number: usize,
    ) {
        let text = match badge.result.as_ref().filter(|_| show_result) {
            Some(result) => format!("{} {result}", badge.text),
            None => badge.text.clone(),
        };
        let pill = Pill::new(
            &text,
            13.0,
            if badge.is_error && show_result {
                REFUSAL
            } else {
                REQUEST
            },
        );
        let (width, height) = (
            pill.width(),
            if self.layout.is_narrow {
                17.0
            } else {
                pill.height()
            },
        );
        let x = (badge.target.x + badge.target.width - width - 4.0).max(2.0);
        let group = drawing.group(format!("request-{move_number}"), x, badge.target.y - height + 5.0);
        if let Some(sender_key) = badge.sender_key {
            group.enter_from(sender_key);
        }
        pill.draw_in(group, Rect::new(0.0, 0.0, width, height));
    }
}
