//! The legend for the symbols in the nodes' boxes, shown if the boxes are too small for labels.

use super::scene::{mark_colours, node_states_in_run, omits_heartbeats};
use super::tile;
use super::tile_layout::Detail;
use crate::picture::symbols::{DrawPod, draw_bar};
use crate::picture::{Drawing, Ink, Line, Pen, Point, Rect, Stroke, text_width};
use kubeloupe_engine::lenses::PodSymbol;
use kubeloupe_engine::lenses::nodes::{Mark, NodeHistory};
use kubeloupe_formats::text::Lang;

const ROW_HEIGHT: f64 = 19.0;

pub(super) struct Legend {
    pub origin: Point,
    pub height: f64,
    font_size: f64,
    entries: Vec<(Point, Symbol, &'static str)>,
}

#[derive(Clone, Copy)]
enum Symbol {
    Lease(Ink),
    Pod(PodSymbol),
    /// The symbol of a node state, such as Unknown.
    Mark(Mark),
}

impl Symbol {
    fn width(self) -> f64 {
        if matches!(self, Symbol::Lease(_)) {
            29.0
        } else {
            20.0
        }
    }
}

impl Legend {
    pub(super) fn new(
        history: &NodeHistory,
        lang: Lang,
        detail: Detail,
        (has_leases, has_pods): (bool, bool),
        font_size: f64,
        width: f64,
    ) -> Self {
        let has_leases = has_leases && !history.lease_renewals.is_empty() && !omits_heartbeats(history);
        let pods = if has_pods && !history.is_about_single_pods() {
            &history.pods[..]
        } else {
            &[]
        };
        let lease_and_pod_entries = [
            (has_leases, Symbol::Lease(Ink::Kept), tr!(lang, node_tile_lease)),
            (
                has_leases && history.has_stale_cache(),
                Symbol::Lease(tile::CACHED_LEASE_INK),
                tr!(lang, node_legend_cached),
            ),
            (!pods.is_empty(), Symbol::Pod(PodSymbol::Ready), "Pod"),
        ];
        let marks =
            node_states_in_run(history).filter(|mark| detail == Detail::Small && *mark != Mark::Ready);
        let candidates = lease_and_pod_entries
            .into_iter()
            .chain(marks.map(|mark| (true, Symbol::Mark(mark), mark.label(lang))));
        let (mut entries, mut position) = (Vec::new(), Point::new(0.0, 5.0));
        for (_, symbol, label) in candidates.filter(|entry| entry.0 && detail != Detail::Labelled) {
            let entry_width = (symbol.width() + text_width(label, font_size)).ceil();
            if position.x + entry_width > width - 2.0 {
                position = Point::new(0.0, position.y + ROW_HEIGHT);
            }
            entries.push((position, symbol, label));
            position.x += entry_width + 10.0;
        }
        Legend {
            origin: Point::default(),
            height: if entries.is_empty() {
                0.0
            } else {
                position.y + ROW_HEIGHT - 2.0
            },
            font_size,
            entries,
        }
    }

    pub(super) fn draw(&self, drawing: &mut Drawing) {
        let group = drawing.group("legend", self.origin.x, self.origin.y);
        for &(Point { x, y }, symbol, label) in &self.entries {
            match symbol {
                Symbol::Lease(ink) => {
                    draw_bar(group, Rect::new(x, y + 6.0, 24.0, 5.0), 0.5, (ink, Ink::Line))
                }
                Symbol::Pod(pod) => pod.draw(group, Point::new(x + 8.0, y + 8.5), 7.0),
                Symbol::Mark(mark) => {
                    let (ink, fill) = mark_colours(mark);
                    group.rect(
                        Rect::new(x, y + 1.0, 15.0, 15.0),
                        3.0,
                        Some(fill),
                        Some(Stroke::new(ink, 1.0)),
                    );
                    group.text(
                        Line::new(mark.symbol(), x + 7.5, y + 13.0, ink)
                            .size(self.font_size)
                            .bold()
                            .centred(),
                    );
                }
            }
            group.text(Line::new(label, x + symbol.width(), y + 13.0, Ink::Heading).size(self.font_size));
        }
    }
}
