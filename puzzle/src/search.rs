//! A breadth-first search over all orders of moves.

use crate::captions;
use crate::failure::Failure;
use crate::judge::Judge;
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
const SLICE: usize = 24;

/// Finds the shortest order that fails. Dropping it cancels it.
pub struct Search {
    level: Rc<Level>,
    program: Program,
    /// If set, only this failure is reported. A state with another failure is not explored further.
    wanted: Option<Failure>,
    lang: Lang,
    judge: Judge,
    seen: Set<Vec<u8>>,
    /// For each state but the first, the index of its predecessor and the move from there.
    steps: Vec<(usize, Move)>,
    /// The states to examine, with their indexes.
    frontier: VecDeque<(usize, State)>,
    pub(crate) max_states: usize,
    /// The most moves that one state offered.
    pub(crate) most_moves: usize,
}

/// The result of a search.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Verdict {
    pub(crate) result: SearchResult,
    pub(crate) states: usize,
    /// The shortest failing order, after the moves that the search started from.
    pub(crate) moves: Vec<Move>,
    /// The failure, or the result with the number of states, as sentences.
    pub(crate) message: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) enum SearchResult {
    /// No order fails.
    Holds,
    Fails,
    /// The search reached its limit without a result.
    TooLarge,
}

impl Search {
    pub(crate) fn new(
        level: Rc<Level>,
        program: Program,
        start: State,
        wanted: Option<Failure>,
        lang: Lang,
    ) -> Self {
        Search {
            seen: Set::from_iter([start.key(&level.cluster)]),
            frontier: [(0, start)].into(),
            judge: Judge::default(),
            steps: Vec::new(),
            max_states: MAX_STATES,
            most_moves: 0,
            level,
            program,
            wanted,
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
        for _ in 0..SLICE {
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
            if let Some(failure) = self.judge.failure(game, &state) {
                if self.wanted.is_some_and(|wanted| wanted != failure) {
                    continue;
                }
                let message = captions::failure(game.level, failure, lang);
                return verdict(SearchResult::Fails, self.order_to(index), message);
            }
            if states > self.max_states {
                let message = tr!(lang, puzzle_too_many_states, max = self.max_states);
                return verdict(SearchResult::TooLarge, Vec::new(), message);
            }
            let moves = game.moves(&state);
            self.most_moves = self.most_moves.max(moves.len());
            for one in moves {
                let mut next = state.clone();
                game.apply(&mut next, one);
                if self.seen.insert(next.key(&game.level.cluster)) {
                    self.steps.push((index, one));
                    self.frontier.push_back((self.steps.len(), next));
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

    fn order_to(&self, mut index: usize) -> Vec<Move> {
        let mut moves = Vec::new();
        while index > 0 {
            let (previous, one) = self.steps[index - 1];
            moves.push(one);
            index = previous;
        }
        moves.reverse();
        moves
    }
}
