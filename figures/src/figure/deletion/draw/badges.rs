//! Chooses the badge of an object from its state and its forecast.

use super::Scene;
use crate::figure::deletion::Forecast;
use crate::figure::deletion::state::{ObjectState, Presence};
use crate::picture::symbols::{Colours, StateLabel};
use crate::picture::{Ink, Tone, text_width};

#[derive(Clone, Copy)]
pub(super) struct Badge {
    pub text: &'static str,
    pub ink: Ink,
    /// A forecast has a background, and a state has none.
    pub fill: Option<Ink>,
    /// The colour of the object's border, if the badge shows a forecast.
    pub border: Option<Ink>,
    /// What replaces the text on a tile, if the badge shows a forecast.
    pub symbol: Option<&'static str>,
    pub is_root_blocker: bool,
}

impl Badge {
    pub(super) fn label(self, text: &str) -> StateLabel<'_> {
        StateLabel::new(text, self.ink, self.fill)
    }

    /// What replaces the text in a box that has no room for it.
    pub(super) fn mark(self, tone: Tone) -> &'static str {
        self.symbol.unwrap_or(match tone {
            Tone::Gone => "×",
            Tone::Virtual => "?",
            _ if self.text == "Terminating" => "…",
            _ => "•",
        })
    }

    /// The colours on a container's border, where text needs a background.
    pub(super) fn pill_colours(self) -> Colours {
        self.fill
            .map_or((Ink::OnAccent, self.ink), |fill| (self.ink, fill))
    }
}

impl Scene<'_> {
    pub(super) fn badge(&self, object: &ObjectState, forecast: Option<Forecast>) -> Option<Badge> {
        let (lang, is_terminating) = (self.lang, object.status == Some("Terminating"));
        let state_badge = |text, ink| Badge {
            text,
            ink,
            fill: None,
            border: None,
            symbol: None,
            is_root_blocker: false,
        };
        let forecast = forecast.filter(|forecast| {
            object.presence == Presence::Stored
                && !(is_terminating && matches!(forecast, Forecast::Terminating | Forecast::NeverCollected))
        });
        let Some(forecast) = forecast else {
            return match object.presence {
                _ if object.is_virtual => Some(state_badge(tr!(lang, figure_virtual), Ink::Virtual)),
                Presence::Absent => Some(state_badge(tr!(lang, figure_absent), Ink::Virtual)),
                Presence::Deleted => Some(state_badge(tr!(lang, figure_deleted), Ink::Virtual)),
                _ if object.status == Some("Cordoned") => Some(state_badge(
                    tr!(lang, eviction_node_cordoned),
                    object.tone.colours().1,
                )),
                _ => Some(state_badge(object.status?, object.tone.colours().1)),
            };
        };
        let (red, grey) = ((Ink::Deleted, Ink::DeletedBg), (Ink::Heading, Ink::Sunk));
        let (amber, purple) = ((Ink::Stuck, Ink::StuckBg), (Ink::Orphaned, Ink::OrphanedBg));
        let blue = (Ink::Waiting, Ink::WaitingBg);
        let (text, symbol, (ink, fill)) = match forecast {
            Forecast::Deleted => (tr!(lang, deletion_will_be_deleted), "×", red),
            Forecast::DeletedRegardless => (tr!(lang, deletion_deleted_regardless), "×", grey),
            Forecast::Replaced => (tr!(lang, deletion_will_be_replaced), "×", blue),
            Forecast::Stuck { .. } if is_terminating => (tr!(lang, deletion_stuck), "!", amber),
            Forecast::Stuck { .. } => (tr!(lang, deletion_will_be_stuck), "!", amber),
            Forecast::NeverCollected => (tr!(lang, deletion_never_collected), "∞", grey),
            Forecast::Terminating => (tr!(lang, deletion_will_terminate), "…", blue),
            Forecast::Orphaned => (tr!(lang, deletion_will_be_orphaned), "−", purple),
            Forecast::Changed => (tr!(lang, deletion_will_change), "~", blue),
            Forecast::LosesOwner => (tr!(lang, deletion_loses_owner), "−", purple),
        };
        let is_root_blocker = forecast
            == Forecast::Stuck {
                is_root_blocker: true,
            };
        Some(Badge {
            text,
            ink: if is_root_blocker { Ink::OnAccent } else { ink },
            fill: Some(if is_root_blocker { ink } else { fill }),
            border: Some(ink),
            symbol: Some(symbol),
            is_root_blocker,
        })
    }

    /// The whole text of a badge.
    pub(super) fn badge_text(&self, badge: Badge) -> String {
        match badge.is_root_blocker {
            true => tr!(self.lang, deletion_root_blocker, state = badge.text),
            false => badge.text.to_owned(),
        }
    }

    /// The texts that a badge can have, from the most complete to the shortest.
    fn badge_texts(&self, badge: Badge) -> impl Iterator<Item = String> + use<> {
        let mut texts = vec![self.badge_text(badge)];
        if badge.is_root_blocker {
            texts.push(tr!(self.lang, deletion_blocker, state = badge.text));
            texts.push(format!("! {}", badge.text));
        }
        texts.into_iter()
    }

    /// The text of a badge beside the kind in the box of an entity, if one fits there.
    pub(super) fn heading_state(&self, entity: usize, badge: Badge) -> Option<String> {
        let (graph, kind) = (&self.layout.graph, &self.model.entities[entity].object_ref.kind);
        let room = graph
            .metrics
            .state_room(kind, graph.placements[entity].rect.width);
        self.badge_texts(badge)
            .find(|text| badge.label(text).width(self.font_size()) <= room)
    }

    /// The most complete text of a badge that fits in `width`, or else its mark.
    pub(super) fn fit_badge_text(&self, badge: Badge, tone: Tone, width: f64) -> String {
        let font_size = self.font_size();
        let text = self
            .badge_texts(badge)
            .find(|text| text_width(text, font_size) <= width);
        text.unwrap_or_else(|| badge.mark(tone).to_owned())
    }
}
