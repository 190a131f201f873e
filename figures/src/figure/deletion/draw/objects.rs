//! Draws the objects.

use super::badges::Badge;
use super::scale::SCALE_WIDTH;
use super::{Scene, baseline};
use crate::figure::deletion::layout::Form;
use crate::figure::deletion::state::{Countdown, Presence, RECLAIM_POLICY_LABEL, Row, State, condition_text};
use crate::picture::symbols::{
    BAD, BOLD_WIDTH_FACTOR, DrawPod, GOOD, ObjectSymbol, centred_line, draw_finalizer, draw_tag,
};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Tone, fit, fit_among, text_width};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::PodSymbol;

/// The appearance of an object in one drawing.
pub(super) struct ObjectBox {
    pub rect: Rect,
    /// Whether it is drawn as a small cell with only its name.
    pub is_tile: bool,
    /// The state or the forecast.
    pub badge: Option<Badge>,
    /// The object's state, which selects the colours of its box.
    pub tone: Tone,
    pub is_silent: bool,
    /// The text rows below the object's name.
    pub rows: Vec<Row>,
    /// The rows that fit in the box.
    pub visible_rows: Vec<Row>,
    /// The number between the buttons that scale it, if they fit.
    pub replicas: Option<i64>,
}

impl ObjectBox {
    /// The share of its grace period or toleration that remains.
    pub(super) fn fraction_left(&self, now: Time) -> Option<f64> {
        self.rows.iter().find_map(|row| match row {
            Row::Countdown(countdown) => countdown.fraction_left(now),
            _ => None,
        })
    }
}

/// Keeps the most important rows, in their order. If finalizers are dropped, the last remaining one gets a suffix such
/// as `+2`.
pub(super) fn limit_rows(rows: &[Row], limit: usize) -> Vec<Row> {
    let is_finalizer = |row: &Row| matches!(row, Row::Finalizer(_));
    let (mut retained_rows, mut dropped_finalizers) = (rows.to_vec(), 0);
    while retained_rows.len() > limit {
        // The garbage collector's finalizers drive a deletion, so they are the last to go.
        let is_collectors = |row: &Row| matches!(row, Row::Finalizer(name) if name == "foregroundDeletion" || name == "orphan");
        let first_finalizer =
            (retained_rows.iter().position(is_collectors)).or(retained_rows.iter().position(is_finalizer));
        let first_countdown = retained_rows
            .iter()
            .position(|row| matches!(row, Row::Countdown(_)));
        let least_important = (0..retained_rows.len()).max_by_key(|&index| match retained_rows[index] {
            Row::State
            | Row::Pinned(_)
            | Row::DataLoss
            | Row::DataKept
            | Row::Warning(_)
            | Row::Condition(_)
            | Row::NamespaceCondition { .. }
            | Row::Container { .. } => 0,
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

/// Draws a row of plain text. A text that does not fit loses its label first.
fn draw_note(group: &mut Group, rect: Rect, text: &str, size: f64) {
    let width = rect.width - 4.0;
    let fits = |text: &str| text_width(text, size) <= width + 0.01;
    let text = match text.split_once(": ") {
        _ if fits(text) => text.to_owned(),
        _ if text.contains(RECLAIM_POLICY_LABEL) => Some(text.replace(RECLAIM_POLICY_LABEL, "policy: "))
            .filter(|text| fits(text))
            .unwrap_or_else(|| text.replace(RECLAIM_POLICY_LABEL, "")),
        Some((_, value)) => value.to_owned(),
        None => text.to_owned(),
    };
    let text = fit(&text, size, width);
    group.text(centred_line(
        &text,
        rect.x + 2.0,
        rect.centre().y,
        size,
        Ink::Heading,
    ));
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
        if placement
            .place
            .is_some_and(|place| !self.layout.graph.places[place].is_node)
        {
            rows.retain(|row| !matches!(row, Row::Note(note) if note.starts_with("ns: ")));
        }
        // The name of a deleted object is struck through, so it needs no word.
        let needs_state_row = object.tone != Tone::Gone
            && !placement.is_heading
            && badge.is_some_and(|badge| self.heading_state(index, badge).is_none());
        let (entity, mut limit) = (&self.model.entities[index], placement.max_text_rows.unwrap_or(0));
        if needs_state_row && entity.has_status && limit > entity.pinned_row_count {
            limit -= 1;
        }
        let mut visible_rows = limit_rows(&rows, limit);
        let has_room = match self.layout.graph.form {
            Form::Boxes => placement.max_text_rows > Some(visible_rows.len()),
            Form::Outline => {
                badge.is_none_or(|badge| badge.border.is_none()) && placement.rect.width >= 3.0 * SCALE_WIDTH
            }
        };
        let replicas = object
            .replicas
            .filter(|_| self.layout.viewport.interactive && has_room);
        let has_spare_row =
            placement.max_text_rows > Some(visible_rows.len() + usize::from(replicas.is_some()));
        if has_spare_row && needs_state_row {
            visible_rows.push(Row::State);
        }
        let mut rect = placement
            .waiting_rect
            .filter(|_| object.is_unbound)
            .unwrap_or(placement.rect);
        if placement.max_text_rows.is_some() && !placement.is_heading {
            rect.height = self
                .layout
                .graph
                .metrics
                .box_height(visible_rows.len() + usize::from(replicas.is_some()));
        }
        Some(ObjectBox {
            rect,
            is_tile: placement.max_text_rows.is_none(),
            badge,
            tone: object.tone,
            is_silent: object.is_silent,
            rows,
            visible_rows,
            replicas,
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
            let (metrics, placement) = (self.layout.graph.metrics, self.layout.graph.placements[index]);
            let mut symbol = ObjectSymbol {
                pod: state.objects[index].pod,
                border: object.badge.and_then(|badge| badge.border),
                is_marked: state.activity.highlighted_entities.contains(&index)
                    || state.activity.requests.is_empty()
                        && self
                            .model
                            .cast
                            .is_latest_target(&entity.object_ref, state.position),
                ..ObjectSymbol::new(&entity.object_ref.kind, &entity.object_ref.name, object.tone)
            };
            if let Some(place) = placement.place.filter(|_| placement.is_heading) {
                self.draw_heading(
                    &self.layout.graph.places[place],
                    (&symbol, object),
                    state.time,
                    group,
                );
            } else if self.layout.graph.form == Form::Outline {
                self.draw_outline_line(index, (&symbol, object), state.time, group);
            } else if object.is_tile {
                self.draw_tile(index, (&symbol, object), state.time, group);
            } else {
                let rect = object.rect.at_origin();
                let name = self.fit_name(
                    index,
                    metrics.name_font_size * BOLD_WIDTH_FACTOR,
                    metrics.name_width(rect.width),
                );
                let badge = object
                    .badge
                    .filter(|_| !object.visible_rows.contains(&Row::State));
                let text = badge.and_then(|badge| {
                    let has_room = object.tone != Tone::Gone
                        || metrics.state_room(symbol.kind, rect.width) >= metrics.font_size;
                    let mark = has_room.then(|| badge.mark(object.tone).to_owned());
                    // A status matters more than the kind, which the icon also shows.
                    let replaces_kind = badge.symbol.is_none()
                        && !matches!(object.tone, Tone::Gone | Tone::Virtual)
                        && badge.label(badge.text).width(metrics.font_size)
                            <= metrics.state_room("", rect.width);
                    let status = replaces_kind.then(|| badge.text.to_owned());
                    self.heading_state(index, badge).or(status).or(mark)
                });
                (symbol.name, symbol.state) = (
                    &name,
                    badge.zip(text.as_ref()).map(|(badge, text)| badge.label(text)),
                );
                symbol.draw(group, rect, metrics);
                if let Some(fraction) = object.fraction_left(state.time) {
                    symbol.draw_timer(group, rect, metrics, fraction);
                }
                for (row_index, row) in object.visible_rows.iter().enumerate() {
                    self.draw_row(row, object, state.time, metrics.row(rect, row_index), group);
                }
            }
            self.draw_scale_buttons(entity, object, drawing);
        }
    }

    fn accessible_description(&self, subject: &str, status: Option<&str>, object: &ObjectBox) -> String {
        let deleted_label = (object.tone == Tone::Gone).then(|| tr!(self.lang, figure_deleted));
        let badge = object
            .badge
            .filter(|badge| ![status, deleted_label].contains(&Some(badge.text)))
            .map(|badge| self.badge_text(badge));
        let labels = [Some(subject), deleted_label, status, badge.as_deref()]
            .into_iter()
            .flatten()
            .map(str::to_owned);
        let rows = object.rows.iter().filter_map(|row| match row {
            Row::Note(text) | Row::Condition(text) | Row::Pinned(text) => Some(text.clone()),
            Row::NamespaceCondition { reason, detail } => Some(condition_text(reason, detail, self.lang)),
            Row::Finalizer(name) => Some(format!("finalizer {name}")),
            Row::DataLoss => Some(self.data_loss_label(object).to_owned()),
            Row::DataKept => Some(tr!(self.lang, deletion_data_kept).to_owned()),
            Row::Warning(warning) => Some(tr!(self.lang, deletion_warning, warning = *warning)),
            Row::Container { pod, .. } => Some(tr!(self.lang, deletion_container, pod = pod)),
            Row::Countdown(_) | Row::State => None,
        });
        labels.chain(rows).collect::<Vec<_>>().join(self.lang.comma())
    }

    pub(super) fn data_loss_label(&self, object: &ObjectBox) -> &'static str {
        match object.tone {
            Tone::Gone => tr!(self.lang, deletion_data_lost),
            _ => tr!(self.lang, deletion_data_at_risk),
        }
    }

    pub(super) fn fit_name(&self, index: usize, font_size: f64, width: f64) -> String {
        self.fit_object_name(&self.model.entities[index].object_ref.name, font_size, width)
    }

    /// Shortens a name so that it still differs from those of the drawn objects.
    pub(super) fn fit_object_name(&self, name: &str, font_size: f64, width: f64) -> String {
        let others = self.model.entities.iter().map(|entity| &*entity.object_ref.name);
        fit_among(name, others, font_size, width)
    }

    pub(super) fn draw_row(&self, row: &Row, object: &ObjectBox, now: Time, rect: Rect, group: &mut Group) {
        let (size, lang, y) = (self.font_size(), self.lang, rect.centre().y);
        let (text, colours) = match row {
            Row::Note(text) | Row::Condition(text) => return draw_note(group, rect, text, size),
            Row::NamespaceCondition { reason, detail } => {
                return draw_note(group, rect, &condition_text(reason, detail, lang), size);
            }
            Row::State => {
                let Some(badge) = object.badge else { return };
                let text = self.fit_badge_text(badge, object.tone, rect.width);
                // A whole word matters more than its weight.
                if text_width(&text, size * BOLD_WIDTH_FACTOR) > rect.width - 4.0 {
                    group.text(
                        centred_line(&text, rect.right(), y, size, badge.border.unwrap_or(Ink::Heading))
                            .right(),
                    );
                    return;
                }
                return badge
                    .label(&text)
                    .draw(group, Point::new(rect.right() - 2.0, y), size);
            }
            Row::Pinned(text) => {
                group.rect(rect, 4.0, Some(Ink::AccentBg), None);
                // The key of an annotation or a label loses its domain first.
                let text = match text.split_once('/') {
                    Some((domain, rest))
                        if !domain.contains(' ')
                            && rest.contains(':')
                            && text_width(text, size) > rect.width - 4.0 =>
                    {
                        &format!("…/{rest}")
                    }
                    _ => text,
                };
                return group.text(centred_line(
                    &fit(text, size, rect.width - 4.0),
                    rect.x + 4.0,
                    y,
                    size,
                    Ink::Accent,
                ));
            }
            Row::Finalizer(name) => return draw_finalizer(group, rect, name, size),
            Row::Countdown(countdown) => {
                return self.draw_countdown(countdown, now, rect, object.tone, group);
            }
            Row::Container { pod, has_object } => {
                let text = fit(
                    &tr!(lang, deletion_container, pod = pod),
                    size,
                    rect.width - size - 4.0,
                );
                let (symbol, ink) = if *has_object {
                    (PodSymbol::Ready, GOOD.0)
                } else {
                    (PodSymbol::NotReady, BAD.0)
                };
                symbol.draw(group, Point::new(rect.x + size / 2.0, y), size / 2.0);
                return group.text(centred_line(&text, rect.x + size + 4.0, y, size, ink));
            }
            Row::DataLoss => (
                self.data_loss_label(object).to_owned(),
                (Ink::OnAccent, Ink::Deleted),
            ),
            Row::DataKept => (tr!(lang, deletion_data_kept).to_owned(), GOOD),
            Row::Warning(warning) => {
                let text = tr!(lang, deletion_warning, warning = *warning);
                let text = match *warning {
                    _ if text_width(&text, size) <= rect.width => text,
                    "reference" => tr!(lang, deletion_warning, warning = "event"),
                    "unconfirmed" => tr!(lang, deletion_warning, warning = "unconfirmed-short"),
                    _ => text,
                };
                (
                    text,
                    (
                        Ink::OnAccent,
                        if *warning == "running" {
                            Ink::Deleted
                        } else {
                            Ink::Stuck
                        },
                    ),
                )
            }
        };
        draw_tag(group, rect, &fit(&text, size, rect.width), size, colours);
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
        let seconds = Countdown::seconds_left(countdown.end, now);
        let purpose = match countdown.purpose {
            _ if !purpose_fits => "",
            // "0 s" would read as the value of `deletionGracePeriodSeconds`.
            "grace" if seconds == 0 => "grace-over",
            purpose => purpose,
        };
        let text = label(purpose, seconds);
        let centre = rect.centre();
        group.text(
            Line::new(&text, centre.x, baseline(centre.y, font_size), Ink::Text)
                .size(font_size)
                .centred(),
        );
    }
}
