//! Draws the two limits of a rolling update: the most Pods that may exist, and the fewest that must be available.

use super::Scene;
use crate::figure::deletion::state::State;
use crate::picture::symbols::{DrawPod, centred_line, darken, draw_well};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, fit, text_width};
use kubeloupe_engine::lenses::PodSymbol;

impl Scene<'_> {
    pub(super) fn draw_rollout(&self, state: &State, panel: Rect, drawing: &mut Drawing) {
        let (layout, lang, size) = (&self.layout.actors, self.lang, self.layout.actors.font_size);
        let fields = state.actors.rollout.as_ref().map(|rollout| {
            let replicas = rollout.replicas;
            let surge = rollout.max_total.saturating_sub(replicas);
            let unavailable = replicas.saturating_sub(rollout.min_available);
            match layout.is_wide {
                true => format!("replicas: {replicas}, maxSurge: {surge}, maxUnavailable: {unavailable}"),
                false => format!("replicas: {replicas}"),
            }
        });
        let title = tr!(lang, deletion_deployment_controller);
        self.draw_panel("rollout", [title, &fields.unwrap_or_default()], panel, drawing);
        let Some(rollout) = &state.actors.rollout else {
            return;
        };
        let available_pods = vec![PodSymbol::Ready; rollout.available_count];
        let limits = [
            (
                "surge",
                &rollout.pods,
                rollout.max_total,
                rollout.max_total.saturating_sub(rollout.pods.len()),
            ),
            (
                "floor",
                &available_pods,
                rollout.min_available,
                available_pods.len().saturating_sub(rollout.min_available),
            ),
        ];
        let (width, top) = (
            panel.width - 2.0 * layout.padding,
            layout.line_height + layout.padding / 2.0,
        );
        let pitch = (panel.height - top - layout.padding / 2.0) / 2.0;
        let well = Rect::new(0.0, 0.0, width, pitch - layout.padding / 2.0);
        let (track_x, track_width, text_y, track_y) = match layout.is_wide {
            true => (
                9.5 * size,
                width - 29.0 * size,
                well.height / 2.0,
                well.height / 2.0,
            ),
            false => (
                8.0,
                width - 16.0 - 6.5 * size,
                0.25 * well.height,
                0.68 * well.height,
            ),
        };
        let max_step = if layout.is_wide { 0.76 } else { 0.52 } * well.height;
        let step =
            ((track_width - 12.0) / rollout.max_total.max(rollout.pods.len()).max(1) as f64).min(max_step);
        for (row, (limit, pods, bound, room)) in limits.into_iter().enumerate() {
            let (x, y) = (panel.x + layout.padding, panel.y + top + row as f64 * pitch);
            let title = tr!(lang, deletion_rollout_pods, limit = limit);
            let bound_text = tr!(lang, deletion_rollout_bound, limit = limit, count = bound);
            let verdict = match (limit, rollout.is_in_progress) {
                (_, false) => String::new(),
                ("surge", _) => tr!(lang, deletion_rollout_room, count = room),
                _ => tr!(lang, deletion_rollout_spare, count = room),
            };
            let first = drawing.groups.len();
            let group = drawing.group(format!("rollout:{limit}"), x, y);
            let label = tr!(
                lang,
                deletion_rollout_limit,
                title = &title,
                count = pods.len(),
                bound = &bound_text,
                verdict = &verdict
            );
            draw_well(group.describe("", label.trim_end()), well, false);
            group.text(centred_line(&title, 8.0, text_y, size, Ink::Text).bold());
            let verdict = fit(&verdict, size, width - text_width(&title, 1.1 * size) - 20.0);
            group.text(centred_line(&verdict, width - 8.0, text_y, size, Ink::Heading).right());
            let slot_x =
                |slot: usize| track_x + (slot as f64 + 0.5) * step + if slot < bound { 0.0 } else { 12.0 };
            let gate = Rect::new(
                track_x + bound as f64 * step + 4.5,
                track_y - 0.55 * max_step,
                3.0,
                1.1 * max_step,
            );
            group.rect(gate, 1.5, Some(Ink::Stuck), None);
            let end = slot_x(pods.len().max(bound)) - step / 2.0 + 4.0;
            group.text(centred_line(&bound_text, end, track_y, size, Ink::Stuck).bold());
            for slot in 0..pods.len().max(bound) {
                let group = drawing.group(format!("rollout:{limit}:{slot}"), x + slot_x(slot), y + track_y);
                let pod = pods.get(slot).unwrap_or(&PodSymbol::Removed);
                pod.draw(group, Point::default(), 0.43 * step);
            }
            darken(&mut drawing.groups[first..]);
        }
    }
}
