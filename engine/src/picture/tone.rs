use super::Ink;

/// How a box is painted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Tone {
    /// As it is, and nothing will become of it.
    #[default]
    Plain,
    /// It will go.
    Doomed,
    /// It waits for its dependents.
    Waiting,
    /// A pod in its grace period.
    Stopping,
    /// It will not go though it should, or is never collected.
    Stuck,
    /// It lost its owner.
    Orphaned,
    /// It is gone.
    Gone,
    /// Only references know of it.
    Virtual,
    /// Several things, counted.
    Group,
}

impl Tone {
    /// The word for style sheets.
    pub fn word(self) -> &'static str {
        match self {
            Tone::Plain => "plain",
            Tone::Doomed => "doomed",
            Tone::Waiting => "waiting",
            Tone::Stopping => "stopping",
            Tone::Stuck => "stuck",
            Tone::Orphaned => "orphaned",
            Tone::Gone => "gone",
            Tone::Virtual => "virtual",
            Tone::Group => "group",
        }
    }

    /// The fill and the border.
    pub fn colours(self) -> (Option<Ink>, Ink) {
        match self {
            Tone::Plain => (Some(Ink::Panel), Ink::Border),
            Tone::Doomed => (Some(Ink::Panel), Ink::Deleted),
            Tone::Waiting => (Some(Ink::WaitingBg), Ink::Waiting),
            Tone::Stopping => (Some(Ink::DeletedBg), Ink::Deleted),
            Tone::Stuck => (Some(Ink::StuckBg), Ink::Stuck),
            Tone::Orphaned => (Some(Ink::OrphanedBg), Ink::Orphaned),
            Tone::Gone => (None, Ink::Deleted),
            Tone::Virtual => (None, Ink::Virtual),
            Tone::Group => (Some(Ink::Sunk), Ink::Border),
        }
    }
}
