//! A breadth-first search over all sequences of a puzzle's moves (see [`Move`]).

use crate::captions;
use crate::failure::Failure;
use crate::failure_detector::FailureDetector;
use crate::hazards::Hazards;
use crate::level::Level;
use crate::moves::{Game, Move};
use crate::program::Program;
use crate::state::State;
use kubeloupe_core::Map;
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
    start: State,
    lang: Lang,
    /// The current pass, followed by those that run if it finds nothing.
    passes: VecDeque<Pass>,
    /// Whether a pass has shown that the moves of Break it cannot cause the level's goal.
    is_goal_excluded: bool,
    detector: FailureDetector,
    /// For each key, the lowest `hazard_count` with which it was reached before and after the level's fault.
    seen_keys: Map<Vec<u8>, [u8; 2]>,
    /// For each state but the first, the index of its predecessor and the move from there.
    predecessors: Vec<(usize, Move)>,
    /// The states to examine, with their indexes.
    frontier: VecDeque<(usize, State)>,
    pub(crate) max_states: usize,
    /// The largest number of moves that Break it offers in any state of a pass without hazards.
    pub(crate) max_branching: usize,
}

/// One traversal of the states.
#[derive(Clone, Copy, PartialEq)]
struct Pass {
    /// If set, only this failure is reported. A state with another failure is not explored further.
    goal: Option<Failure>,
    has_hazards: bool,
}

/// What a search looks for. Without a failure, any counts.
#[derive(Clone, Copy)]
pub(crate) enum Scope {
    /// A failure that the moves of Break it cause.
    Offered(Option<Failure>),
    /// A failure that those moves or the level's hazards cause. The level's goal is reported before others.
    Check(Option<Failure>),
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
    /// How a failure relates to the puzzle's bug, as a sentence. It is empty for other results.
    pub(crate) heading: String,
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
    pub(crate) fn new(level: Rc<Level>, program: Program, start: State, scope: Scope, lang: Lang) -> Self {
        let pass = |goal, has_hazards| Pass { goal, has_hazards };
        let mut passes = match scope {
            Scope::Offered(goal) => vec![pass(goal, false)],
            Scope::Check(goal) => vec![
                pass(goal.or(level.spec.goal), false),
                pass(goal, false),
                pass(goal, !level.hazards.moves().is_empty()),
            ],
        };
        passes.dedup();
        let mut search = Search {
            passes: passes.into(),
            is_goal_excluded: false,
            seen_keys: Map::default(),
            frontier: VecDeque::new(),
            detector: FailureDetector::default(),
            predecessors: Vec::new(),
            max_states: MAX_STATES,
            max_branching: 0,
            level,
            program,
            start,
            lang,
        };
        search.start_pass();
        search
    }

    /// The number of states that the current pass has found so far.
    pub fn state_count(&self) -> usize {
        self.predecessors.len() + 1
    }

    /// Does a few milliseconds of work, and returns the verdict once there is one.
    pub fn advance(&mut self) -> Option<Verdict> {
        let (level, program, lang) = (self.level.clone(), self.program.clone(), self.lang);
        let game = Game {
            level: &level,
            program: &program,
        };
        for _ in 0..STATES_PER_CALL {
            let pass = self.passes[0];
            let Some((index, state)) = self.frontier.pop_front() else {
                if self.passes.len() == 1 {
                    let message = tr!(lang, search_no_failure, states = self.state_count());
                    return Some(self.verdict(SearchResult::NoFailure, message));
                }
                self.is_goal_excluded |= pass.goal.is_some() && pass.goal == level.spec.goal;
                self.passes.pop_front();
                self.start_pass();
                continue;
            };
            if let Some(failure) = self.detector.failure(game, &state) {
                if pass.goal.is_some_and(|goal| goal != failure) {
                    continue;
                }
                return Some(self.failure_verdict(failure, index));
            }
            if self.state_count() > self.max_states {
                let message = tr!(lang, search_limit_reached, max = self.max_states);
                return Some(self.verdict(SearchResult::LimitReached, message));
            }
            let mut moves = game.possible_moves(&state);
            if pass.has_hazards {
                moves.extend(game.hazard_moves(&state));
            } else {
                self.max_branching = self.max_branching.max(moves.len());
            }
            for next_move in moves {
                let mut next_state = state.clone();
                game.apply(&mut next_state, next_move);
                if self.record(&next_state) {
                    self.predecessors.push((index, next_move));
                    self.frontier.push_back((self.predecessors.len(), next_state));
                }
            }
        }
        None
    }

    fn start_pass(&mut self) {
        let start = self.start.clone();
        self.seen_keys.clear();
        self.predecessors.clear();
        self.record(&start);
        self.frontier.push_back((0, start));
    }

    /// Returns whether the state is new. It is not if an equal state was reached with no more faults and hazards, because
    /// that one allows all of its moves.
    fn record(&mut self, state: &State) -> bool {
        let key = state.canonical_key(&self.level.cluster);
        let counts = self.seen_keys.entry(key).or_insert([u8::MAX; 2]);
        let index = usize::from(state.fault_injected);
        let is_new = counts[..=index].iter().all(|&count| state.hazard_count < count);
        counts[index] = counts[index].min(state.hazard_count);
        is_new
    }

    fn verdict(&self, result: SearchResult, message: String) -> Verdict {
        Verdict {
            result,
            state_count: self.state_count(),
            moves: Vec::new(),
            heading: String::new(),
            message,
        }
    }

    fn failure_verdict(&self, failure: Failure, index: usize) -> Verdict {
        let (level, lang, moves) = (&self.level, self.lang, self.moves_to(index));
        let mut sentences = vec![captions::failure_message(level, failure, lang)];
        if self.passes[0].has_hazards {
            let hazards = captions::hazard_list(level, &Hazards::among(&moves), lang);
            sentences.push(tr!(lang, search_hazards, hazards = hazards));
        }
        let heading = match failure {
            // A program that stops at a missing object has cured nothing.
            _ if !self.is_goal_excluded || failure == Failure::MissingObject => tr!(lang, search_still_fails),
            _ if Some(failure) == level.spec.goal => tr!(lang, search_same_failure),
            _ => tr!(lang, search_other_bug),
        };
        Verdict {
            moves,
            heading: heading.to_owned(),
            ..self.verdict(
                SearchResult::FailureFound,
                captions::join_sentences(&sentences, lang),
            )
        }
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
