use super::Ink;

/// The state of an object, which selects the colours of its box.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Tone {
    /// The object is unaffected.
    #[default]
    Plain,
    /// The object will be deleted.
    Doomed,
    /// The object is waiting for its dependents.
    Waiting,
    /// A Pod in its termination grace period.
    Stopping,
    /// The object's deletion cannot finish, or the garbage collector will never collect it.
    Stuck,
    /// The object was orphaned.
    Orphaned,
    /// The object was deleted.
    Gone,
    /// An owner that is known only from owner references.
    Virtual,
    /// A box that represents several objects.
    Group,
}

impl Tone {
    /// Returns the fill and border colours.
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
