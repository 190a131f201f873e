//! Finds out whether the reader can still solve a challenge, and how.

use super::Attempt;
use super::search::{Bounds, Scope, Search};

/// Moves and waits beyond those of the right solutions, with which the reader can repair a detour.
const SPARE_INPUTS: usize = 2;
const MAX_SOLUTION_RUNS: usize = 150;
const MAX_OFFERED_RUNS: usize = 600;

#[derive(Clone)]
pub(super) enum Prospect {
    /// These inputs solve the challenge.
    Solvable(Vec<String>),
    /// Everything that the reader can do was tried, and nothing solves the challenge.
    DeadEnd,
    /// The search reached a bound, or the reader can type a command that the search does not try.
    Unknown,
}

/// Tries the moves of the right solutions first, which is enough for most states, and then all offered moves.
pub(super) struct ProspectSearch {
    search: Search,
    scope: Scope,
}

impl ProspectSearch {
    pub(super) fn new(start: &Attempt) -> Self {
        Self::with_scope(start, Scope::Solutions, MAX_SOLUTION_RUNS)
    }

    fn with_scope(start: &Attempt, scope: Scope, runs: usize) -> Self {
        let (moves, waits) = start.challenge.solution_lengths();
        let bounds = Bounds {
            moves: moves + SPARE_INPUTS,
            waits: waits + SPARE_INPUTS,
            runs,
        };
        let search = Search::new(start, scope, bounds);
        ProspectSearch { search, scope }
    }

    /// Runs at most one simulation. `start` is the state that `new` received.
    pub(super) fn step(&mut self, start: &Attempt) -> Option<Prospect> {
        if !self.search.is_finished() {
            let (index, attempt) = self.search.step()?;
            return attempt
                .is_solved()
                .then(|| Prospect::Solvable(self.search.path(index)));
        }
        match self.scope {
            Scope::Solutions => {
                *self = Self::with_scope(start, Scope::Offered, MAX_OFFERED_RUNS);
                None
            }
            Scope::Offered if !start.challenge.has_kubectl && self.search.dead_ends()[0] => {
                Some(Prospect::DeadEnd)
            }
            Scope::Offered => Some(Prospect::Unknown),
        }
    }
}
