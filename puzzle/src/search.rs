//! A breadth-first search over all sequences of moves.

use crate::captions;
use crate::failure::Failure;
use crate::failure_detector::FailureDetector;
use crate::level::Level;
use crate::moves::{Game, Move};
use crate::program::Program;
use crate::state::State;
use kubeloupe_core::Set;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use std::collections::VecDeque;
use std::rc::Rc;

pub(crate) const MAX_STATES: usize = 100_000;
/// The number of states that one call of [`Search::advance`] examines.
const STATES_PER_CALL: usize = 24;

/// Finds the shortest sequence of moves that fails. To cancel a search, drop it.
pub struct Search {
    level: Rc<Level>,
    program: Program,
    /// If set, only this failure is reported. A state with another failure is not explored further.
    goal: Option<Failure>,
    lang: Lang,
    detector: FailureDetector,
    seen: Set<Vec<u8>>,
    /// For each state but the first, the index of its predecessor and the move from there.
    predecessors: Vec<(usize, Move)>,
    /// The states to examine, with their indexes.
    frontier: VecDeque<(usize, State)>,
    pub(crate) max_states: usize,
    /// The largest number of possible moves in any examined state.
    pub(crate) max_branching: usize,
}

/// The result of a search.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Verdict {
    pub(crate) result: SearchResult,
    pub(crate) states: usize,
    /// The shortest failing sequence of moves, after the moves that the search started from.
    pub(crate) moves: Vec<Move>,
    /// The failure, or the result with the number of states, as sentences.
    pub(crate) message: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) enum SearchResult {
    /// No sequence of moves fails.
    Holds,
    /// At least one sequence of moves fails.
    Fails,
    /// The search reached its limit without a result.
    TooLarge,
}

impl Search {
    pub(crate) fn new(
        level: Rc<Level>,
        program: Program,
        start: State,
        goal: Option<Failure>,
        lang: Lang,
    ) -> Self {
        Search {
            seen: Set::from_iter([start.key(&level.cluster)]),
            frontier: [(0, start)].into(),
            detector: FailureDetector::default(),
            predecessors: Vec::new(),
            max_states: MAX_STATES,
            max_branching: 0,
            level,
            program,
            goal,
            lang,
        }
    }

    /// The number of distinct states found so far.
    pub fn states(&self) -> usize {
        self.seen.len()
    }

    /// Does a few milliseconds of work, and returns the verdict once there is one.
    pub fn advance(&mut self) -> Option<Verdict> {
        let game = Game {
            level: &self.level,
            program: &self.program,
        };
        for _ in 0..STATES_PER_CALL {
            let (lang, states) = (self.lang, self.states());
            let verdict = |result, moves, message| {
                Some(Verdict {
                    result,
                    states,
                    moves,
                    message,
                })
            };
            let Some((index, state)) = self.frontier.pop_front() else {
                return verdict(
                    SearchResult::Holds,
                    Vec::new(),
                    tr!(lang, puzzle_holds, states = states),
                );
            };
            if let Some(failure) = self.detector.failure(game, &state) {
                if self.goal.is_some_and(|goal| goal != failure) {
                    continue;
                }
                let message = captions::failure_message(game.level, failure, lang);
                return verdict(SearchResult::Fails, self.moves_to(index), message);
            }
            if states > self.max_states {
                let message = tr!(lang, puzzle_too_many_states, max = self.max_states);
                return verdict(SearchResult::TooLarge, Vec::new(), message);
            }
            let moves = game.moves(&state);
            self.max_branching = self.max_branching.max(moves.len());
            for next_move in moves {
                let mut next = state.clone();
                game.apply(&mut next, next_move);
                if self.seen.insert(next.key(&game.level.cluster)) {
                    self.predecessors.push((index, next_move));
                    self.frontier.push_back((self.predecessors.len(), next));
                }
            }
        }
        None
    }

    pub(crate) fn finish(&mut self) -> Verdict {
        loop {
            if let Some(verdict) = self.advance() {
                return verdict;
            }
        }
    }

    fn moves_to(&self, mut index: usize) -> Vec<Move> {
        let mut moves = Vec::new();
        while index > 0 {
            let (previous, last_move) = self.predecessors[index - 1];
            moves.push(last_move);
            index = previous;
        }
        moves.reverse();
        moves
    }
}
