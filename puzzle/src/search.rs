//! A breadth-first search over all sequences of a puzzle's moves (see [`Move`]).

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
    seen_keys: Set<Vec<u8>>,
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
    #[serde(rename = "states")]
    pub(crate) state_count: usize,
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
    #[serde(rename = "holds")]
    NoFailure,
    /// At least one sequence of moves fails.
    #[serde(rename = "fails")]
    FailureFound,
    /// The search reached its limit without a result.
    #[serde(rename = "tooLarge")]
    LimitReached,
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
            seen_keys: Set::from_iter([start.canonical_key(&level.cluster)]),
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
    pub fn state_count(&self) -> usize {
        self.seen_keys.len()
    }

    /// Does a few milliseconds of work, and returns the verdict once there is one.
    pub fn advance(&mut self) -> Option<Verdict> {
        let game = Game {
            level: &self.level,
            program: &self.program,
        };
        for _ in 0..STATES_PER_CALL {
            let (lang, state_count) = (self.lang, self.state_count());
            let verdict = |result, moves, message| {
                Some(Verdict {
                    result,
                    state_count,
                    moves,
                    message,
                })
            };
            let Some((index, state)) = self.frontier.pop_front() else {
                return verdict(
                    SearchResult::NoFailure,
                    Vec::new(),
                    tr!(lang, search_no_failure, states = state_count),
                );
            };
            if let Some(failure) = self.detector.failure(game, &state) {
                if self.goal.is_some_and(|goal| goal != failure) {
                    continue;
                }
                let message = captions::failure_message(game.level, failure, lang);
                return verdict(SearchResult::FailureFound, self.moves_to(index), message);
            }
            if state_count > self.max_states {
                let message = tr!(lang, search_limit_reached, max = self.max_states);
                return verdict(SearchResult::LimitReached, Vec::new(), message);
            }
            let moves = game.possible_moves(&state);
            self.max_branching = self.max_branching.max(moves.len());
            for next_move in moves {
                let mut next_state = state.clone();
                game.apply(&mut next_state, next_move);
                if self
                    .seen_keys
                    .insert(next_state.canonical_key(&game.level.cluster))
                {
                    self.predecessors.push((index, next_move));
                    self.frontier.push_back((self.predecessors.len(), next_state));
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
