//! Draws the objects.

use super::badges::Badge;
use super::{Scene, at_origin, baseline, draw_badge, fit_kind};
use crate::figure::deletion::layout::{BADGE_OVERHANG, Form};
use crate::figure::deletion::state::{Countdown, Presence, Row, State};
use crate::picture::{Drawing, Group, Ink, Label, Line, Pen, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_core::object::Time;

/// The appearance of an object in one drawing.
pub(super) struct ObjectBox {
    pub rect: Rect,
    /// Whether it is drawn as a small cell with only its name.
    pub is_tile: bool,
    /// The badge on the top border.
    pub badge: Option<Badge>,
    /// The object's state, which selects the colours of its box.
    pub tone: Tone,
    /// The text rows below the object's name.
    pub rows: Vec<Row>,
    /// The rows that fit in the box.
    visible_rows: Vec<Row>,
}

impl ObjectBox {
    /// The rectangle that covers the box and its badge.
    pub(super) fn outline(&self) -> Rect {
        let overhang = if self.badge.is_some() && !self.is_tile {
            BADGE_OVERHANG
        } else {
            0.0
        };
        Rect {
            y: self.rect.y - overhang,
            height: self.rect.height + overhang,
            ..self.rect
        }
    }
}

/// Keeps the most important rows, in their order. If finalizers are dropped, the last remaining one gets a suffix such
/// as `+2`.
pub(super) fn limit_rows(rows: &[Row], limit: usize) -> Vec<Row> {
    let is_finalizer = |row: &Row| matches!(row, Row::Finalizer(_));
    let (mut retained_rows, mut dropped_finalizers) = (rows.to_vec(), 0);
    while retained_rows.len() > limit {
        let first_finalizer = retained_rows.iter().position(is_finalizer);
        let first_countdown = retained_rows
            .iter()
            .position(|row| matches!(row, Row::Countdown(_)));
        let least_important = (0..retained_rows.len()).max_by_key(|&index| match retained_rows[index] {
            Row::DataLoss | Row::DataKept | Row::Warning(_) | Row::Condition(_) | Row::Container { .. } => 0,
            Row::Countdown(_) if first_countdown == Some(index) => 1,
            Row::Finalizer(_) if first_finalizer == Some(index) => 2,
            Row::Note(_) => 3,
            Row::Finalizer(_) => 4,
            Row::Countdown(_) => 5,
        });
        dropped_finalizers += usize::from(is_finalizer(&retained_rows.remove(least_important.unwrap_or(0))));
    }
    if let Some(Row::Finalizer(name)) = retained_rows
        .iter_mut()
        .rfind(|row| is_finalizer(row))
        .filter(|_| dropped_finalizers > 0)
    {
        *name += &format!(" +{dropped_finalizers}");
    }
    retained_rows
}

impl Scene<'_> {
    /// The box of each object in the model; `None` for one that does not exist yet.
    pub(super) fn object_boxes(&self, state: &State) -> Vec<Option<ObjectBox>> {
        (0..state.objects.len())
            .map(|index| self.object_box(state, index))
            .collect()
    }

    fn object_box(&self, state: &State, index: usize) -> Option<ObjectBox> {
        let (object, uid) = (&state.objects[index], self.model.entities[index].uid);
        if object.presence == Presence::Future {
            return None;
        }
        let badge = self.badge(object, self.overlays.forecast.and_then(|forecast| forecast(uid)));
        let mut rows = object.rows.clone();
        if !rows.contains(&Row::DataLoss) && self.overlays.destroys_data.is_some_and(|destroys| destroys(uid))
        {
            rows.push(Row::DataLoss);
        }
        let placement = self.layout.graph.placements[index];
        let visible_rows = limit_rows(&rows, placement.max_text_rows.unwrap_or(0));
        let mut rect = placement.rect;
        if placement.max_text_rows.is_some() {
            rect.height = self.layout.graph.metrics.box_height(visible_rows.len());
        }
        Some(ObjectBox {
            rect,
            is_tile: placement.max_text_rows.is_none(),
            badge,
            tone: object.tone,
            rows,
            visible_rows,
        })
    }

    pub(super) fn draw_objects(&self, state: &State, boxes: &[Option<ObjectBox>], drawing: &mut Drawing) {
        for (index, (entity, object)) in self.model.entities.iter().zip(boxes).enumerate() {
            let Some(object) = object else { continue };
            let group = drawing.group(&entity.id, object.rect.x, object.rect.y);
            let subject = entity.object_ref.to_string();
            group.describe(
                &subject,
                self.accessible_description(&subject, state.objects[index].status, object),
            );
            if self.layout.viewport.interactive {
                group.make_button(&entity.id);
                if state.objects[index].presence == Presence::Stored && !object.is_tile {
                    group.add_drag_handle();
                }
                if self.layout.is_movable {
                    group.make_movable();
                }
            }
            let (fill, ink) = object.tone.colours();
            let ink = object.badge.and_then(|badge| badge.border).unwrap_or(ink);
            let stroke = match object.tone {
                Tone::Gone | Tone::Virtual => Stroke::new(ink, 1.2).dashed(4.0),
                _ => Stroke::new(ink, 1.2),
            };
            let stroke = match state.activity.highlighted_entities.contains(&index) {
                true if object.tone == Tone::Plain => Stroke::new(Ink::Accent, 2.4),
                true => Stroke { width: 2.4, ..stroke },
                false => stroke,
            };
            let radius = if object.is_tile {
                5.0
            } else {
                self.layout.graph.metrics.padding()
            };
            // Fill even a deleted object's box, so that a Namespace's border does not show through it.
            group.rect(
                at_origin(object.rect),
                radius,
                fill.or(Some(Ink::Panel)),
                Some(stroke),
            );
            if self.layout.graph.form == Form::Outline {
                self.draw_outline_line(index, object, state.time, group);
            } else if object.is_tile {
                self.draw_tile(index, object, state.time, group);
            } else {
                self.draw_box(index, object, state.time, group);
            }
        }
    }

    fn accessible_description(&self, subject: &str, status: Option<&str>, object: &ObjectBox) -> String {
        let deleted_label = (object.tone == Tone::Gone).then(|| tr!(self.lang, figure_deleted));
        let badge = object
            .badge
            .filter(|badge| Some(badge.text) != status)
            .map(|badge| self.badge_text(badge));
        let labels = [Some(subject), deleted_label, status, badge.as_deref()]
            .into_iter()
            .flatten()
            .map(str::to_owned);
        let rows = object.rows.iter().filter_map(|row| match row {
            Row::Note(text) | Row::Condition(text) => Some(text.clone()),
            Row::Finalizer(name) => Some(format!("finalizer {name}")),
            Row::DataLoss => Some(self.data_loss_label(object).to_owned()),
            Row::DataKept => Some(tr!(self.lang, deletion_data_kept).to_owned()),
            Row::Warning(warning) => Some(tr!(self.lang, deletion_warning, warning = *warning)),
            Row::Container { pod, .. } => Some(tr!(self.lang, deletion_container, pod = pod)),
            Row::Countdown(_) => None,
        });
        labels.chain(rows).collect::<Vec<_>>().join(self.lang.comma())
    }

    pub(super) fn data_loss_label(&self, object: &ObjectBox) -> &'static str {
        match object.tone {
            Tone::Gone => tr!(self.lang, deletion_data_lost),
            _ => tr!(self.lang, deletion_data_at_risk),
        }
    }

    /// Shortens an object's name to `width`. A prefix that repeats the owner's name is dropped first.
    pub(super) fn fit_name(&self, index: usize, font_size: f64, width: f64) -> String {
        let name = &self.model.entities[index].object_ref.name;
        if text_width(name, font_size) <= width + 0.01 {
            return name.clone();
        }
        // Keep the prefix in the list layout, which does not show the owner next to the object.
        let owner = self
            .model
            .first_owner(index)
            .filter(|_| self.layout.graph.form != Form::List);
        let owner = owner.map(|owner| self.model.entities[owner].object_ref.name.as_str());
        fit(&Label::relative_name(name, owner), font_size, width)
    }

    fn draw_box(&self, index: usize, object: &ObjectBox, now: Time, group: &mut Group) {
        let metrics = self.layout.graph.metrics;
        let (font_size, padding) = (metrics.font_size, metrics.padding());
        let (width, header_height) = (object.rect.width - 2.0 * padding, metrics.box_height(0));
        let kind = fit_kind(&self.model.entities[index].object_ref.kind, font_size, width);
        group.text(Line::new(&kind, padding, (0.42 * header_height).round(), Ink::Kind).size(font_size));
        let name = self.fit_name(index, metrics.name_font_size * 1.1, width);
        let is_struck_through = object.tone == Tone::Gone;
        let ink = if matches!(object.tone, Tone::Gone | Tone::Virtual) {
            Ink::Kind
        } else {
            Ink::Text
        };
        group.text(Line {
            struck: is_struck_through,
            bold: !is_struck_through,
            ..Line::new(&name, padding, (0.79 * header_height).round(), ink).size(metrics.name_font_size)
        });
        for (row_index, row) in object.visible_rows.iter().enumerate() {
            let y = metrics.box_height(row_index) - 4.0;
            let rect = Rect::new(padding - 4.0, y, width + 8.0, metrics.row_height() - 3.0);
            self.draw_row(row, object, now, rect, group);
        }
        if let Some(badge) = object.badge {
            let text = self.fit_badge_text(badge, object.rect.width);
            let width = (text_width(&text, font_size) + 8.0).ceil();
            let x = (object.rect.width - width - 6.0).max((object.rect.width - width) / 2.0);
            draw_badge(
                group,
                Rect::new(x, -BADGE_OVERHANG, width, font_size + 5.0),
                &text,
                font_size,
                badge.ink,
                badge.fill,
            );
        }
    }

    pub(super) fn draw_row(&self, row: &Row, object: &ObjectBox, now: Time, rect: Rect, group: &mut Group) {
        let (font_size, width) = (self.font_size(), rect.width - 8.0);
        match row {
            Row::Note(text) | Row::Condition(text) => {
                let text = match text.split_once(": ") {
                    Some((_, value)) if text_width(text, font_size) > width + 0.01 => value,
                    _ => text,
                };
                let y = baseline(rect.centre().y, font_size);
                group.text(
                    Line::new(&fit(text, font_size, width), rect.x + 4.0, y, Ink::Heading).size(font_size),
                );
            }
            Row::Finalizer(name) => {
                let text = match name.split_once('/') {
                    Some((_, rest)) if text_width(name, font_size) > width + 0.01 => format!("…/{rest}"),
                    _ => name.clone(),
                };
                draw_badge(
                    group,
                    rect,
                    &fit(&text, font_size, width),
                    font_size,
                    Ink::OnAccent,
                    Ink::Heading,
                );
            }
            Row::DataLoss => {
                let text = fit(self.data_loss_label(object), font_size, rect.width);
                draw_badge(group, rect, &text, font_size, Ink::OnAccent, Ink::Deleted);
            }
            Row::DataKept => {
                draw_badge(
                    group,
                    rect,
                    tr!(self.lang, deletion_data_kept),
                    font_size,
                    Ink::Kept,
                    Ink::KeptBg,
                );
            }
            Row::Warning(warning) => {
                let mut text = tr!(self.lang, deletion_warning, warning = *warning);
                if *warning == "reference" && text_width(&text, font_size) > rect.width {
                    text = tr!(self.lang, deletion_warning, warning = "event");
                }
                draw_badge(
                    group,
                    rect,
                    &fit(&text, font_size, rect.width),
                    font_size,
                    Ink::OnAccent,
                    if *warning == "running" {
                        Ink::Deleted
                    } else {
                        Ink::Stuck
                    },
                );
            }
            Row::Container { pod, has_object } => {
                let text = fit(
                    &tr!(self.lang, deletion_container, pod = pod),
                    font_size,
                    rect.width,
                );
                let fill = if *has_object { Ink::Kept } else { Ink::Deleted };
                draw_badge(group, rect, &text, font_size, Ink::OnAccent, fill);
            }
            Row::Countdown(countdown) => self.draw_countdown(countdown, now, rect, object.tone, group),
        }
    }

    /// Draws a bar that shrinks as time passes, labelled with the remaining seconds.
    fn draw_countdown(&self, countdown: &Countdown, now: Time, rect: Rect, tone: Tone, group: &mut Group) {
        let (font_size, lang) = (self.font_size(), self.lang);
        group.rect(rect, 5.0, Some(Ink::Panel), None);
        if let Some(fraction) = countdown.fraction_left(now) {
            group.opacity(0.28);
            let width = rect.width * fraction;
            group.rect(Rect { width, ..rect }, 5.0, Some(tone.colours().1), None);
            group.opacity(1.0);
        }
        let label =
            |purpose: &str, seconds: i64| tr!(lang, deletion_countdown, purpose = purpose, seconds = seconds);
        // Measure the text with a fixed number of seconds. Otherwise the label (such as "grace period") could start to
        // fit, and so appear, partway through the countdown.
        let purpose_fits = text_width(&label(countdown.purpose, 30), font_size) <= rect.width;
        let text = label(
            if purpose_fits { countdown.purpose } else { "" },
            Countdown::seconds_left(countdown.end, now),
        );
        let centre = rect.centre();
        group.text(
            Line::new(&text, centre.x, baseline(centre.y, font_size), Ink::Text)
                .size(font_size)
                .centred(),
        );
    }
}
