//! Draws each budget as a row of its Pods with a gate. The Pods that must stay ready stand before the gate, which is
//! open while a ready Pod stands beyond it.

use super::Scene;
use crate::nodes::history::PodSample;
use crate::picture::symbols::{BAD, GOOD, ObjectSymbol, PodSymbol};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Tone};

/// A narrower row has its sentence on a second line.
const ONE_LINE_WIDTH: f64 = 680.0;
const MAX_ROWS: usize = 6;
/// `minAvailable` can be any number.
const MAX_SLOTS: usize = 72;

fn row_height(width: f64, font_size: f64) -> f64 {
    if width < ONE_LINE_WIDTH {
        58.0
    } else {
        11.0 * font_size - 96.0
    }
}

pub(super) fn height(budget_count: usize, width: f64, font_size: f64) -> f64 {
    match budget_count.min(MAX_ROWS) {
        0 => 0.0,
        count => 2.4 * font_size + count as f64 * row_height(width, font_size) + 4.0,
    }
}

pub(super) fn draw(scene: &Scene<'_>, drawing: &mut Drawing) {
    let (area, size, lang) = (scene.picture.budgets, scene.picture.font_size, scene.lang);
    if area.height == 0.0 {
        return;
    }
    let group = drawing.group("budgets", area.x, area.y);
    let symbol = ObjectSymbol::new("PodDisruptionBudget", "", Tone::Plain);
    symbol.draw_outline(group, area.at_origin(), 12.0);
    let (shown_count, count) = (
        scene.sample.budgets.len().min(MAX_ROWS),
        scene.sample.budgets.len(),
    );
    let title = tr!(lang, eviction_budgets, hidden = count - shown_count);
    symbol.draw_icon(group, Point::new(19.0, 1.35 * size), size + 2.0);
    group.text(scene.line(&title, 32.0, 1.7 * size, Ink::Text).bold());

    let is_narrow = area.width < ONE_LINE_WIDTH;
    let name_width = if is_narrow { 0.34 * area.width } else { 10.0 * size };
    for (row, (name, budget)) in scene.sample.budgets[..shown_count].iter().enumerate() {
        let (status, pitch) = (budget.status, row_height(area.width, size));
        let y = area.y + 2.4 * size + row as f64 * pitch + if is_narrow { 16.0 } else { pitch / 2.0 };
        let slot_count = (budget.healthy_pods.len() + budget.unready_pods.len()).max(status.desired_healthy);
        let track_width = if is_narrow {
            area.width - name_width - 96.0
        } else {
            0.22 * area.width
        };
        let step = ((track_width - 10.0) / slot_count.max(1) as f64).min(2.3 * size);
        let slot_x = |slot: usize| {
            area.x
                + name_width
                + (slot as f64 + 0.5) * step
                + if slot < status.desired_healthy { 0.0 } else { 10.0 }
        };

        let mut text = tr!(
            lang,
            eviction_budget_counts,
            healthy = status.healthy,
            desired = status.desired_healthy
        );
        if let Some(&pod) = budget
            .unready_pods
            .first()
            .filter(|_| status.allowed == 0 && status.healthy == status.desired_healthy)
        {
            text = tr!(lang, eviction_budget_opens, counts = text, pod = scene.pod(pod).1);
        }
        let (allowed, colours) = (
            tr!(lang, eviction_budget_allowed, count = status.allowed),
            if status.allowed > 0 { GOOD } else { BAD },
        );
        let group = drawing.group(format!("budget:{name}:{row}"), area.x, y);
        group.describe("", format!("PodDisruptionBudget {name}: {text}; {allowed}"));
        group.text(
            scene
                .line(
                    &scene.fit(name, (name_width - 14.0) / 1.1),
                    12.0,
                    0.36 * size,
                    Ink::Text,
                )
                .bold(),
        );
        let right = area.width - 10.0;
        let pill_width = scene.pill(&allowed, colours).draw_until(group, right, 0.0);
        let (x, text_y, end) = match is_narrow {
            true => (12.0, 34.0, right),
            false => (
                name_width + track_width + 8.0,
                0.36 * size,
                right - pill_width - 6.0,
            ),
        };
        group.text(scene.line(&scene.fit(&text, end - x), x, text_y, Ink::Heading));

        let (gate_x, reach) = (
            area.x + name_width + status.desired_healthy as f64 * step + 3.0,
            1.4 * size,
        );
        let length = if status.allowed > 0 { 0.45 * reach } else { reach };
        let group = drawing.group(format!("budget-gate:{row}"), gate_x, y);
        for top in [-reach, reach - length] {
            group.rect(Rect::new(0.0, top, 4.0, length), 1.0, Some(colours.0), None);
        }

        let (radius, mut pods) = (
            0.42 * step,
            budget.healthy_pods.iter().chain(&budget.unready_pods),
        );
        for slot in 0..slot_count.min(MAX_SLOTS) {
            let index = pods.next().map(|&pod| scene.pod(pod).0);
            let state = index.and_then(|index| {
                scene
                    .picture
                    .history
                    .pods
                    .get(index)?
                    .samples
                    .at(scene.moment.position)
            });
            let group = drawing.group(
                format!(
                    "slot:{row}:{}",
                    index.map_or(format!("empty-{slot}"), |index| index.to_string())
                ),
                slot_x(slot),
                y,
            );
            let symbol = match state {
                _ if slot < budget.healthy_pods.len() => PodSymbol::Ready,
                Some(PodSample::Pending) => PodSymbol::Pending,
                Some(PodSample::Terminating) => PodSymbol::Terminating,
                Some(PodSample::Failed) => PodSymbol::Failed,
                Some(_) => PodSymbol::NotReady,
                None => PodSymbol::Removed,
            };
            symbol.draw(group, Point::default(), radius);
        }
    }
}
