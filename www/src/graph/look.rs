use crate::cluster::{Live, Mark};
use kubeloupe_engine::picture::{EdgeStyle, NodeStyle, Tone};

/// The tone for an object's state and its forecast. During playback, `mark` is [`Mark::Untouched`].
pub fn tone(live: Live, mark: Mark) -> Tone {
    match (live, mark) {
        (Live::Absent | Live::NotYet, _) => Tone::Virtual,
        (Live::Gone, _) => Tone::Gone,
        (Live::Stopping { .. }, _) => Tone::Stopping,
        (Live::WaitsForDependents | Live::Orphaning, Mark::Stuck) | (Live::Held, _) => Tone::Stuck,
        (Live::WaitsForDependents | Live::Orphaning, _) => Tone::Waiting,
        (Live::Freed, _) => Tone::Orphaned,
        (Live::Here, Mark::Stuck) => Tone::Stuck,
        (Live::Here, Mark::Deleted | Mark::Waiting) => Tone::Doomed,
        (Live::Here, Mark::Orphaned) => Tone::Orphaned,
        (Live::Here, Mark::Kept | Mark::Created | Mark::Changed | Mark::Untouched) => Tone::Plain,
    }
}

/// The appearance of a picture's edges.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct EdgeLooks {
    /// One for each edge of the picture.
    pub known: Vec<EdgeStyle>,
    /// References that were added during playback, with the boxes of the owner and the dependent.
    pub added: Vec<((usize, usize), EdgeStyle)>,
}

/// What a box is like at the moment.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Look {
    /// The box itself.
    pub node: NodeStyle,
    /// What it is like now, where it is a thing.
    pub live: Option<Live>,
    /// What will become of it.
    pub mark: Option<Mark>,
    /// What is known of the things in a group.
    pub tally: Option<Tally>,
}

/// How many of the things in a group have which fate, and how many are gone.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// How many there are.
    pub all: u32,
    /// By what will become of them, in the order of [`Tally::SHOWN`].
    pub marks: [u32; 4],
    /// How many are gone already.
    pub gone: u32,
}

impl Tally {
    /// The fates that are counted.
    pub const SHOWN: [Mark; 4] = [Mark::Deleted, Mark::Stuck, Mark::Orphaned, Mark::Waiting];

    /// Counts one more.
    pub fn count(&mut self, mark: Mark) {
        if let Some(place) = Tally::SHOWN.iter().position(|&shown| shown == mark) {
            self.marks[place] += 1;
        }
    }

    /// The fate that most of those have that have one.
    pub fn largest(&self) -> Option<(Mark, u32)> {
        self.shown().max_by_key(|(_, count)| *count)
    }

    /// The fates that there are, each with how many have it.
    pub fn shown(&self) -> impl Iterator<Item = (Mark, u32)> + use<> {
        let marks = self.marks;
        Tally::SHOWN
            .into_iter()
            .zip(marks)
            .filter(|(_, count)| *count > 0)
    }
}

#[cfg(test)]
mod tests {
    use super::{Live, Mark, Tally, Tone, tone};

    #[test]
    fn what_is_so_now_comes_before_what_will_be() {
        assert_eq!(tone(Live::Here, Mark::Deleted), Tone::Doomed);
        assert_eq!(tone(Live::Here, Mark::Untouched), Tone::Plain);
        assert_eq!(tone(Live::Gone, Mark::Deleted), Tone::Gone);
        assert_eq!(tone(Live::Here, Mark::Stuck), Tone::Stuck);
    }

    #[test]
    fn a_tally_has_the_fates_that_there_are() {
        let mut tally = Tally::default();
        for mark in [Mark::Deleted, Mark::Stuck, Mark::Deleted, Mark::Untouched] {
            tally.count(mark);
        }
        let shown: Vec<(Mark, u32)> = tally.shown().collect();
        assert_eq!(shown, [(Mark::Deleted, 2), (Mark::Stuck, 1)]);
    }
}
