//! Draws what stands above the lanes of the workloads: the marks of failures, and the lane of the waits.

use super::draw::Canvas;
use super::workloads::{SMALL_FONT_SIZE, WorkloadLanes};
use crate::picture::symbols::{BAD, BOLD_WIDTH_FACTOR, NEUTRAL, PAUSED, centred_line};
use crate::picture::{Drawing, Ink, Pen, fit, text_width};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::lenses::events::KeyEvent;
use kubeloupe_formats::survival::{Cause, Survival, format_wait};
use kubeloupe_formats::title::ActionTitle;
use std::sync::Arc;

impl WorkloadLanes {
    pub(super) fn draw_heading(
        &self,
        drawing: &mut Drawing,
        canvas: &Canvas,
        (survival, actions): (&Survival, &[Arc<ActionTitle>]),
        now: Time,
    ) {
        let (lang, track) = (canvas.lang, canvas.track);
        let marks = survival.disruptions.iter().map(|disruption| {
            let mut mark = KeyEvent::new(
                disruption.position,
                disruption.time,
                "fault",
                String::new(),
                String::new(),
                |_| String::new(),
            );
            // Actions at one time share a mark.
            let actions = actions.iter().filter(|action| {
                action.time == disruption.time
                    && action.first_position <= disruption.position
                    && ["fail", "recover", "cordon", "uncordon", "drain"].contains(&action.verb())
            });
            let titles = Vec::from_iter(actions.map(|action| action.title(lang)));
            mark.reword(
                |_| match titles.is_empty() {
                    true => disruption.title(lang),
                    false => titles.join(" · "),
                },
                |_| String::new(),
            );
            mark
        });
        let labels_start = canvas.draw_marks(drawing, &Vec::from_iter(marks), None, None);
        let heading_end = 4.0 + text_width(tr!(lang, workloads_heading), SMALL_FONT_SIZE * BOLD_WIDTH_FACTOR);
        if !canvas.is_narrow && heading_end <= labels_start {
            let heading = centred_line(
                tr!(lang, workloads_heading),
                4.0,
                8.0,
                SMALL_FONT_SIZE,
                Ink::Heading,
            );
            drawing
                .group("timeline:heading", self.area.x, self.area.y)
                .text(heading.bold());
        }

        let past = &survival.waits[..survival.waits.partition_point(|wait| wait.0 <= canvas.position)];
        // A gate can close for a moment while the nodes of a zone are noticed one by one.
        let id = |wait: &Option<Cause>| match wait {
            Some(Cause::GateClosed | Cause::AllZonesDown) => Some(Cause::Gate.id()),
            _ => wait.as_ref().map(Cause::id),
        };
        let spells = past.chunk_by(|one, next| id(&one.2) == id(&next.2));
        let starts = Vec::from_iter(spells.map(|spell| (spell[0].1, &spell[spell.len() - 1].2)));
        let mut titles = Vec::new();
        for (bar, (start, wait)) in starts.iter().enumerate() {
            let (Some(wait), end) = (wait, starts.get(bar + 1).map(|next| next.0)) else {
                continue;
            };
            let time = format_wait(lang, end.unwrap_or(now) - *start);
            let title = match wait {
                // A shorter time alone would be read as the toleration's length.
                Cause::Toleration(length)
                    if end.unwrap_or(now) + Duration::from_secs(1) - *start < *length =>
                {
                    let mut earlier = starts[..bar].iter().rev().map_while(|wait| wait.1.as_ref());
                    let is_cut_short = starts.get(bar + 1).is_some_and(|next| next.1.is_none())
                        && !earlier.any(|wait| matches!(wait, Cause::Toleration(_)));
                    let length = format_wait(lang, *length);
                    match is_cut_short {
                        true => tr!(lang, workloads_toleration_unused).to_owned(),
                        false => tr!(lang, workloads_toleration_part, time = &time, length = length),
                    }
                }
                _ => tr!(lang, workloads_wait, wait = wait.id(), time = &time),
            };
            let colours = match wait {
                Cause::Gate => PAUSED,
                Cause::Noticing | Cause::Toleration(_) | Cause::Starting => NEUTRAL,
                _ => BAD,
            };
            if let Some(rect) = canvas.span(*start, end, track.y + 1.0, self.scaled(18.0) + self.bar_growth())
            {
                let short = if colours == BAD { title.clone() } else { time };
                canvas.draw_bar(
                    drawing,
                    &format!("wait:{bar}"),
                    (Some(colours), [title.clone(), short]),
                    rect,
                    self.is_leading() && end.is_none(),
                );
            }
            if *wait == Cause::Noticing {
                titles.clear();
            } else if matches!(wait, Cause::Toleration(_))
                && bar > 0
                && *starts[bar - 1].1 == Some(Cause::Noticing)
            {
                titles.push(tr!(
                    lang,
                    workloads_wait,
                    wait = "gate",
                    time = format_wait(lang, Duration::ZERO)
                ));
            }
            titles.push(title);
        }
        if !titles.is_empty() && !self.is_leading() {
            let text = titles[titles.len().saturating_sub(4)..].join(" → ");
            let group = drawing
                .group("timeline:waits", self.area.x, track.y + 10.0)
                .describe("", &text);
            let (x, y) = if canvas.is_narrow {
                (4.0, 19.0)
            } else {
                (track.right() - self.area.x + 12.0, 0.0)
            };
            let mut shown = text.as_str();
            while let Some((_, later)) = shown.split_once(" → ")
                && text_width(shown, SMALL_FONT_SIZE) > self.area.width - x
            {
                shown = later;
            }
            group.text(centred_line(
                &fit(shown, SMALL_FONT_SIZE, self.area.width - x),
                x,
                y,
                SMALL_FONT_SIZE,
                Ink::Heading,
            ));
            if !canvas.is_narrow {
                group.text(centred_line(
                    tr!(lang, workloads_waits),
                    4.0,
                    0.0,
                    SMALL_FONT_SIZE,
                    Ink::Heading,
                ));
            }
        }
    }
}
