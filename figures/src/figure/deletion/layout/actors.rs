//! Places the actors' panels in a column beside the objects, or in rows below them.

use super::GraphLayout;
use crate::figure::Viewport;
use crate::figure::deletion::actors::ActorKind;
use crate::figure::deletion::model::{Entity, Model};
use crate::picture::Rect;

/// A narrower area has the panels below the objects.
const MIN_WIDTH_FOR_COLUMN: f64 = 600.0;
/// The width of the state "deleted" at a font size of 1. A longer state can have a row of its own.
const DELETED_WIDTH_EM: f64 = 4.2;
/// The space between the namespace controller and the API server, for the request and its answer.
const TRAFFIC_HEIGHT: f64 = 54.0;

#[derive(Clone, Debug, Default)]
pub(in crate::figure::deletion) struct ActorsLayout {
    pub panels: Vec<(ActorKind, Rect)>,
    pub is_column: bool,
    pub font_size: f64,
    /// The height of a panel's title, and of a line of its checklist.
    pub line_height: f64,
    pub padding: f64,
    /// Whether each limit of a rolling update fits on one line.
    pub is_wide: bool,
}

fn is_named(actor: &ActorKind) -> bool {
    matches!(actor, ActorKind::Named { .. })
}

impl ActorsLayout {
    /// Returns the objects' area and layout, and the layout of the panels. A figure has the panels of its named actors
    /// below the objects if these need more rows or shorter texts beside them.
    pub(super) fn place(
        area: Rect,
        (model, actors): (&Model, &[ActorKind]),
        viewport: Viewport,
        place_graph: &dyn Fn(Rect) -> GraphLayout,
    ) -> (Rect, GraphLayout, Self) {
        let place = |allows_column| {
            let (area, panels) = Self::split_area(area, actors, viewport, allows_column);
            (area, place_graph(area), panels)
        };
        let beside = place(true);
        let can_move = viewport.height.is_none() && beside.2.is_column && actors.iter().any(is_named);
        let below = can_move.then(|| place(false));
        let shortened_count = |graph: &GraphLayout| {
            let boxes = model.entities.iter().zip(&graph.placements);
            let metrics = graph.metrics;
            let needed = |entity: &Entity| {
                let row_width = entity.text_row_width_em * metrics.font_size + 2.0 * metrics.padding();
                let state_width = entity.state_width_em.min(DELETED_WIDTH_EM) * metrics.font_size;
                row_width.max(metrics.width_for(
                    &entity.object_ref.kind,
                    &entity.object_ref.name,
                    state_width,
                ))
            };
            boxes
                .filter(|(entity, at)| at.rect.width < needed(entity))
                .count()
        };
        below
            .filter(|(_, graph, _)| {
                beside.1.wraps && !graph.wraps || shortened_count(graph) < shortened_count(&beside.1)
            })
            .unwrap_or(beside)
    }

    /// Returns the area that remains for the objects, and the layout of the panels.
    fn split_area(
        mut area: Rect,
        actors: &[ActorKind],
        viewport: Viewport,
        allows_column: bool,
    ) -> (Rect, Self) {
        let is_wide = area.width >= MIN_WIDTH_FOR_COLUMN;
        let is_column = allows_column && is_wide && !actors.contains(&ActorKind::DeploymentController);
        let (font_size, line_height, padding) = match viewport.height {
            Some(_) if is_wide && !viewport.interactive => (14.0, 36.0, 12.0),
            Some(_) => (13.0, if is_wide { 28.0 } else { 22.0 }, 6.0),
            None => (12.0, if is_wide && allows_column { 26.0 } else { 21.0 }, 6.0),
        };
        let is_scripted = actors.iter().all(is_named);
        let is_paired = is_scripted && is_wide && !is_column && actors.len() > 1;
        let width = if is_column && is_scripted {
            let needed = actors.iter().map(|actor| match actor {
                ActorKind::Named { width_em, .. } => *width_em as f64 * font_size + 2.0 * padding,
                _ => 0.0,
            });
            needed.fold(220.0, f64::max).min(0.46 * area.width).floor()
        } else if is_column {
            (0.4 * area.width).clamp(270.0, 350.0).floor()
        } else if is_paired {
            ((area.width - padding) / 2.0).floor()
        } else {
            area.width
        };
        let (mut panels, mut y) = (Vec::<(ActorKind, Rect)>::new(), 0.0_f64);
        for actor in actors {
            let lines = match actor {
                ActorKind::NamespaceController => 4.0,
                ActorKind::Discovery(_) if !is_column => continue,
                ActorKind::Discovery(apis) => {
                    y += TRAFFIC_HEIGHT - padding;
                    2.0 + apis.len() as f64
                }
                ActorKind::Named { line_count, .. } => *line_count as f64,
                ActorKind::Operator(_) if is_column => 3.0,
                ActorKind::Operator(_) => 2.0,
                ActorKind::DeploymentController if is_wide => 4.0,
                ActorKind::DeploymentController => 5.6,
            };
            let height = f64::round(lines * line_height + 1.5 * padding);
            let rect = match panels.last() {
                Some((_, left)) if is_paired && panels.len() % 2 == 1 => {
                    Rect::new(area.right() - width, left.y, width, height)
                }
                _ if is_column => Rect::new(area.right() - width, y, width, height),
                _ => Rect::new(area.x, y, width, height),
            };
            panels.push((actor.clone(), rect));
            y = y.max(rect.bottom() + padding);
        }
        let mut layout = ActorsLayout {
            panels,
            is_column,
            font_size,
            line_height,
            padding,
            is_wide,
        };
        if is_column && y > 0.0 {
            area.width -= width + 2.0 * padding + 8.0;
            layout.move_down(area.y + ((area.height - y + padding) / 2.0).max(0.0).floor());
        } else {
            area.height = (area.height - y).max(0.0);
        }
        (area, layout)
    }

    /// Moves the panels below the objects, unless they are beside them. Returns the area that both cover.
    pub(super) fn move_below(&mut self, objects: Rect) -> Rect {
        if !self.is_column {
            self.move_down(objects.bottom() + self.padding);
        }
        self.panels
            .iter()
            .fold(objects, |area, (_, rect)| area.union(rect))
    }

    fn move_down(&mut self, distance: f64) {
        self.panels.iter_mut().for_each(|(_, rect)| rect.y += distance);
    }
}
