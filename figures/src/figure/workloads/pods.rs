//! The Pods in the API server and in the cache: one column for each, or totals if the columns do not fit.

use super::canvas::Canvas;
use crate::picture::symbols::{DrawPod, Pill, centred_line, darken, draw_circle};
use crate::picture::{Group, Ink, PathSegment, Pen, Point, Rect, Stroke, text_width};
use kubeloupe_engine::lenses::PodSymbol;
use kubeloupe_engine::lenses::expectations::{PodCopy, PodState, Scene, ScenePod};
use kubeloupe_formats::text::Lang;

/// The keys of row 0 (the API server) and row 1 (the cache), in the order of [`ScenePod::copies`].
const ROW_KEYS: [&str; 2] = ["stored", "cached"];
/// The length of the random suffix of a Pod's name, which labels its column.
const NAME_SUFFIX_LENGTH: usize = 5;

#[derive(Clone, Copy, PartialEq, Eq)]
enum PodStyle {
    Ready,
    Pending,
    /// An active Pod that is surplus to its ReplicaSet's desired replicas.
    Surplus,
    Terminating,
    Finished,
    Unowned,
}

/// The width of a column, or `None` if there are too many Pods.
pub(super) fn column_width(canvas: &Canvas<'_>) -> Option<f64> {
    let width = canvas.layout.watch.width;
    let min_width = if canvas.interactive { 25.0 } else { 19.0 };
    // Choose from a few fixed column widths, so that adding a Pod rarely moves the other Pods.
    let count = canvas.scene.pods.len() as f64;
    let column_count = [6.0, 8.0, 12.0, 16.0, 24.0]
        .into_iter()
        .find(|&columns| count <= columns);
    let column_width = (width / column_count.unwrap_or(count))
        .clamp(min_width, 116.0)
        .floor();
    (count * column_width <= width).then_some(column_width)
}

/// The `x` of a column's middle.
pub(super) fn column_x(canvas: &Canvas<'_>, column_width: f64, column: usize) -> f64 {
    canvas.layout.watch.x + (column as f64 + 0.5) * column_width
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (scene, column_width) = (canvas.scene, column_width(canvas));
    let is_surplus = surplus_pods(scene);
    let pod_style = |column: usize, row: usize| {
        let copy = scene.pods[column].copies[row]?;
        Some(PodStyle::for_pod(copy, row == 0 && is_surplus[column]))
    };
    for row in 0..2 {
        let pod_styles: Vec<_> = (0..scene.pods.len())
            .filter_map(|column| pod_style(column, row))
            .collect();
        draw_summary(canvas, row, &pod_styles);
        if column_width.is_none() {
            draw_totals(canvas, row, &pod_styles);
        }
    }
    let Some(column_width) = column_width else { return };
    for (column, pod) in scene.pods.iter().enumerate() {
        draw_column(
            canvas,
            pod,
            column_x(canvas, column_width, column),
            column_width,
            [0, 1].map(|row| pod_style(column, row)),
        );
    }
}

/// For each Pod, whether it is surplus to its ReplicaSet's desired replicas. The Pods chosen for deletion count as
/// surplus first, and then the newest Pods.
fn surplus_pods(scene: &Scene) -> Vec<bool> {
    let mut is_surplus = vec![false; scene.pods.len()];
    for (index, replica_set) in scene.replica_sets.iter().enumerate() {
        let is_owned = |pod: &ScenePod| {
            pod.copies[0].is_some_and(|copy| copy.is_active() && copy.owner_index == Some(index))
        };
        let owned_columns = (0..is_surplus.len())
            .rev()
            .filter(|&column| is_owned(&scene.pods[column]));
        // `tracked` lists the Pods whose deletion the controller expects.
        let (to_delete, others): (Vec<_>, Vec<_>) =
            owned_columns.partition(|&column| replica_set.tracked.contains(&scene.pods[column].name));
        let surplus_count =
            (to_delete.len() + others.len()).saturating_sub(replica_set.counts.desired.max(0) as usize);
        for column in to_delete.into_iter().chain(others).take(surplus_count) {
            is_surplus[column] = true;
        }
    }
    is_surplus
}

fn draw_column(
    canvas: &mut Canvas<'_>,
    pod: &ScenePod,
    x: f64,
    column_width: f64,
    pod_styles: [Option<PodStyle>; 2],
) {
    let (layout, lang, inlet_key) = (canvas.layout, canvas.lang, canvas.key("inlet"));
    let radius = (0.4 * column_width)
        .min(layout.pod_rows[0].height.min(layout.pod_rows[1].height) / 2.0 - 1.0)
        .floor();
    let group = canvas.group(&format!("column:{}", pod.uid), x, 0.0);
    let endpoints = [layout.watch.y + 4.0, layout.column_end_y()].map(|y| Point::new(0.0, y));
    let dotted_stroke = Stroke::new(Ink::Border, 1.5).dashed(3.0);
    group.path(
        &[PathSegment::Move(endpoints[0]), PathSegment::Line(endpoints[1])],
        None,
        Some(dotted_stroke),
    );
    // Without a gap, the names would read as one.
    if column_width >= 3.0 * layout.small_font_size + 2.0 {
        let suffix = String::from_iter(
            pod.name
                .chars()
                .skip(pod.name.chars().count().saturating_sub(NAME_SUFFIX_LENGTH)),
        );
        // A name that someone chose is cut only between its parts.
        let suffix = match suffix.split_once('-') {
            Some((_, parts)) if suffix != pod.name => format!("…{parts}"),
            _ => suffix,
        };
        let y = layout.pod_rows[0].centre().y - radius - 0.5 * layout.small_font_size - 4.0;
        let mut line = centred_line(&suffix, 0.0, y, layout.small_font_size, Ink::Kind)
            .mono()
            .centred();
        line.struck = pod_styles[0].is_none();
        canvas.group(&format!("name:{}", pod.uid), x, 0.0).text(line);
    }
    for row in 0..2 {
        let y = layout.pod_rows[row].centre().y;
        let slot_group = canvas.group(&format!("slot:{row}:{}", pod.uid), x, y);
        let Some((pod_style, copy)) = pod_styles[row].zip(pod.copies[row]) else {
            slot_group.is_dark = row == 1;
            PodSymbol::Removed.draw(slot_group, Point::default(), radius);
            continue;
        };
        let subject = format!("Pod {}/{}", canvas.scene.namespace, pod.name);
        let id = pod.index.filter(|_| row == 0).map(|index| format!("pod:{index}"));
        let group = canvas.add_control(&format!("{}:{}", ROW_KEYS[row], pod.uid), id.as_deref(), x, y);
        group.is_dark = row == 1;
        pod_style.draw(group, copy.symbol, 0.0, radius, copy.owner_index == Some(1));
        if row == 0 {
            group.describe(
                subject,
                tr!(
                    lang,
                    expectations_figure_pod,
                    name = pod.name,
                    state = pod_style.label(lang)
                ),
            );
        }
        if row == 0 && copy.owner_index.is_some() {
            group.enter_from(&inlet_key);
        }
    }
    if canvas.scene.started_pod.as_ref() == Some(&pod.name) {
        let pill = Pill::new("kubelet", layout.small_font_size, (Ink::Text, Ink::Sunk));
        let width = pill.width();
        let left = (x + radius + 3.0).min(layout.api_server.right() - width - 2.0);
        let group = canvas.group("kubelet", left + width / 2.0, layout.pod_rows[0].centre().y);
        group.describe("", tr!(lang, expectations_event_pod_ready, name = pod.name));
        darken(std::slice::from_mut(group));
        pill.draw(group, Point::default());
    }
}

/// Draws the number of active Pods in a row and, for the API server, a count of surplus, terminating or unowned Pods.
fn draw_summary(canvas: &mut Canvas<'_>, row: usize, pod_styles: &[PodStyle]) {
    let (layout, lang) = (canvas.layout, canvas.lang);
    let count = |style: PodStyle| pod_styles.iter().filter(|pod_style| **pod_style == style).count();
    let active_count = count(PodStyle::Ready) + count(PodStyle::Pending) + count(PodStyle::Surplus);
    let text = tr!(lang, expectations_figure_active_pods, count = active_count);
    let name = format!("{}-count", ROW_KEYS[row]);
    if row == 1 {
        let (cache, size) = (layout.cache, layout.font_size);
        let line = match layout.is_wide {
            true => centred_line(
                &text,
                cache.right() - 12.0,
                cache.bottom() - size,
                size,
                Ink::Text,
            )
            .right(),
            false => centred_line(
                &text,
                cache.x + 8.0,
                cache.centre().y + 0.7 * size,
                size,
                Ink::Text,
            ),
        };
        let label = format!("{}: {text}", tr!(lang, expectations_label_informer_cache));
        let group = canvas.group(&name, 0.0, 0.0);
        group.is_dark = true;
        return group.describe("", label).text(line);
    }
    let (area, has_quota) = (layout.pod_rows[0], canvas.scene.quota.is_some());
    let group = canvas.group(
        &name,
        area.x + 4.0,
        layout.api_server.y + layout.header_height / 2.0 + 1.0,
    );
    group.text(centred_line(&text, 0.0, 0.0, layout.font_size, Ink::Text));
    let mut label = format!("{}: {text}", tr!(lang, expectations_label_api_server));
    let mut notable_styles = [PodStyle::Surplus, PodStyle::Terminating, PodStyle::Unowned].into_iter();
    // In a narrow panel, omit this note if there is a quota, which is drawn in the same place.
    if let Some(pod_style) = notable_styles
        .find(|pod_style| count(*pod_style) > 0)
        .filter(|_| layout.is_wide || !has_quota)
    {
        let note = tr!(
            lang,
            expectations_figure_pods_in_state,
            state = pod_style.id(),
            count = count(pod_style)
        );
        if text_width(&text, layout.font_size) + text_width(&note, layout.font_size) < area.width + 12.0 {
            group.text(
                centred_line(&note, area.width, 0.0, layout.font_size, pod_style.ink())
                    .bold()
                    .right(),
            );
        }
        label = format!("{label}, {note}");
    }
    group.describe("", label);
}

/// Draws a symbol and a count for each [`PodStyle`], above a stacked bar. The bar's full length stands for the desired
/// replicas or for all Pods, whichever is more.
fn draw_totals(canvas: &mut Canvas<'_>, row: usize, pod_styles: &[PodStyle]) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let mut area = layout.pod_rows[row];
    if layout.is_wide && row == 0 {
        (area.y, area.height) = (area.y - 10.0, area.height + 10.0);
    }
    let counts = PodStyle::ALL.map(|pod_style| {
        (
            pod_style,
            pod_styles.iter().filter(|style| **style == pod_style).count(),
        )
    });
    let desired: i64 = scene
        .replica_sets
        .iter()
        .map(|replica_set| replica_set.counts.desired)
        .sum();
    let width_per_pod = area.width / (scene.pods.len() as f64).max(desired as f64);
    let id = (row == 0 && scene.pods.iter().any(|pod| pod.index.is_some())).then_some("pod:0");
    let nonzero_counts: Vec<_> = counts.into_iter().filter(|(_, count)| *count > 0).collect();
    let label_parts = Vec::from_iter(
        nonzero_counts
            .iter()
            .map(|(pod_style, count)| format!("{} ×{count}", pod_style.label(lang))),
    );
    let control = canvas.add_control(&format!("{}-row", ROW_KEYS[row]), id, 0.0, 0.0);
    control
        .describe("", label_parts.join(", "))
        .rect(area, 8.0, None, None);
    let group = canvas.group(ROW_KEYS[row], area.x, area.y + area.height / 2.0 - 5.0);
    group.is_dark = row == 1;
    let (radius, mut x) = ((area.height / 2.0 - 7.0).min(13.0).floor(), 0.0);
    let bar = |x, width| Rect::new(x, radius + 5.0, width, 6.0);
    group.rect(bar(0.0, area.width), 3.0, Some(Ink::Border), None);
    for (pod_style, count) in counts {
        group.rect(
            bar(x, width_per_pod * count as f64),
            3.0,
            Some(pod_style.ink()),
            None,
        );
        x += width_per_pod * count as f64;
    }
    let spacing = (area.width / nonzero_counts.len() as f64).min(96.0);

    for (index, (pod_style, count)) in nonzero_counts.into_iter().enumerate() {
        let (x, text) = (index as f64 * spacing + radius + 1.0, format!("×{count}"));
        pod_style.draw(group, pod_style.usual_symbol(), x, radius, false);
        group.text(centred_line(
            &text,
            x + radius + 4.0,
            0.0,
            layout.font_size,
            Ink::Text,
        ));
    }
}

impl PodStyle {
    const ALL: [Self; 6] = [
        Self::Ready,
        Self::Pending,
        Self::Surplus,
        Self::Terminating,
        Self::Finished,
        Self::Unowned,
    ];

    fn for_pod(copy: PodCopy, is_surplus: bool) -> Self {
        match copy.state {
            PodState::Terminating => Self::Terminating,
            PodState::Finished => Self::Finished,
            _ if copy.owner_index.is_none() => Self::Unowned,
            _ if is_surplus => Self::Surplus,
            PodState::Ready => Self::Ready,
            _ => Self::Pending,
        }
    }

    fn id(self) -> &'static str {
        ["ready", "pending", "extra", "terminating", "finished", "unowned"][self as usize]
    }

    fn label(self, lang: Lang) -> String {
        tr!(lang, expectations_state, state = self.id())
    }

    /// The symbol that stands for all Pods of this style in a total.
    fn usual_symbol(self) -> PodSymbol {
        match self {
            Self::Ready | Self::Surplus | Self::Unowned => PodSymbol::Ready,
            Self::Pending => PodSymbol::Pending,
            Self::Terminating => PodSymbol::Terminating,
            Self::Finished => PodSymbol::Succeeded,
        }
    }

    fn ink(self) -> Ink {
        match self {
            Self::Surplus => Ink::Stuck,
            Self::Unowned => Ink::Kind,
            _ => self.usual_symbol().ink(),
        }
    }

    /// Draws a Pod. A surplus or ownerless one gets a mark, and one of the second ReplicaSet an outer ring.
    fn draw(self, group: &mut Group, symbol: PodSymbol, x: f64, radius: f64, in_second_replica_set: bool) {
        let centre = Point::new(x, 0.0);
        symbol.draw(
            group,
            centre,
            radius - if in_second_replica_set { 2.0 } else { 0.0 },
        );
        if in_second_replica_set {
            draw_circle(
                group,
                centre,
                radius + 1.0,
                None,
                Some(Stroke::new(Ink::Orphaned, 1.5)),
            );
        }
        let mark = match self {
            Self::Surplus => "+",
            Self::Unowned => "?",
            _ => return,
        };
        let corner = Point::new(x + 0.7 * radius, 0.7 * radius);
        draw_circle(
            group,
            corner,
            7.0,
            Some(self.ink()),
            Some(Stroke::new(Ink::Panel, 1.0)),
        );
        group.text(
            centred_line(mark, corner.x, corner.y, 13.0, Ink::OnAccent)
                .bold()
                .centred(),
        );
    }
}
