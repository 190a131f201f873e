//! A breadth-first search over all sequences of a puzzle's moves (see [`Move`]).

use crate::captions;
use crate::failure::Failure;
use crate::failure_detector::FailureDetector;
use crate::format::Hazard;
use crate::game::Game;
use crate::hazards::Hazards;
use crate::level::Level;
use crate::moves::Move;
use crate::order;
use crate::program::Program;
use crate::state::State;
use kubeloupe_core::Map;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use std::collections::VecDeque;
use std::rc::Rc;

pub(crate) const MAX_STATES: usize = 150_000;
/// The number of states that one call of [`Search::advance`] examines.
const STATES_PER_CALL: usize = 24;

/// Finds the shortest sequence of moves that fails. Check then prefers one without faults and with fewer hazards, even
/// if that is longer. To cancel a search, drop it.
pub struct Search {
    level: Rc<Level>,
    program: Program,
    start: State,
    lang: Lang,
    is_check: bool,
    /// The current pass, followed by those that run if it finds nothing.
    passes: VecDeque<Pass>,
    /// Whether a pass has shown that the moves of Break it cannot cause the level's goal.
    is_goal_excluded: bool,
    /// The failure that Check has found. Later passes look for an order that needs fewer faults and hazards.
    found: Option<Finding>,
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
#[derive(Clone, PartialEq)]
struct Pass {
    /// If set, only this failure is reported. A state with another failure is not explored further.
    goal: Option<Failure>,
    /// The hazards that an order may include. Without a list, it has the moves of Break it.
    hazards: Option<Vec<Hazard>>,
    /// Whether an order may include a crash, a cloud error or a lost response.
    allows_faults: bool,
}

struct Finding {
    failure: Failure,
    moves: Vec<Move>,
    /// The hazards that a pass has already left out.
    tried: Vec<Hazard>,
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
    /// The failing sequence of moves, after the moves that the search started from.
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
        let pass = |goal| Pass {
            goal,
            hazards: None,
            allows_faults: true,
        };
        let mut passes = match scope {
            Scope::Offered(goal) => vec![pass(goal)],
            Scope::Check(goal) => {
                let hazards = (!level.hazards.moves().is_empty()).then(|| vec![Hazard::All]);
                vec![
                    pass(goal.or(level.spec.goal)),
                    pass(goal),
                    Pass {
                        hazards,
                        ..pass(goal)
                    },
                ]
            }
        };
        passes.dedup();
        let mut search = Search {
            passes: passes.into(),
            is_check: matches!(scope, Scope::Check(_)),
            is_goal_excluded: false,
            found: None,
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
        let pass = self.passes[0].clone();
        for _ in 0..STATES_PER_CALL {
            let Some((index, state)) = self.frontier.pop_front() else {
                return self.end_pass();
            };
            if let Some(failure) = self.detector.failure(game, &state) {
                if pass.goal.is_some_and(|goal| goal != failure) {
                    continue;
                }
                let moves = self.moves_to(index);
                if !self.is_check {
                    return Some(self.failure_verdict(failure, moves, &[]));
                }
                let is_first = self.found.is_none();
                let tried = self.found.take().map(|found| found.tried).unwrap_or_default();
                let found = Finding {
                    failure,
                    moves,
                    tried,
                };
                // A crash is the fastest way to fill the cache, so the shortest order often has one that is not the cause.
                if is_first && found.moves.iter().any(|next_move| next_move.fault().is_some()) {
                    return self.retry(found, pass.hazards, false);
                }
                return self.simplify(found);
            }
            if self.state_count() > self.max_states {
                let message = tr!(lang, search_limit_reached, max = self.max_states);
                return match self.found {
                    Some(_) => self.end_pass(),
                    None => Some(self.verdict(SearchResult::LimitReached, message)),
                };
            }
            let mut moves = game.possible_moves(&state);
            if let Some(hazards) = &pass.hazards {
                moves.extend(game.hazard_moves(&state));
                let is_listed = |hazard| hazards.contains(&hazard) || hazards.contains(&Hazard::All);
                moves.retain(|next_move| next_move.hazard().is_none_or(is_listed));
            } else {
                self.max_branching = self.max_branching.max(moves.len());
            }
            moves.retain(|next_move| pass.allows_faults || next_move.fault().is_none());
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

    /// Continues after a pass that has found nothing.
    fn end_pass(&mut self) -> Option<Verdict> {
        if let Some(found) = self.found.take() {
            return self.simplify(found);
        }
        if self.passes.len() == 1 {
            let message = tr!(self.lang, search_no_failure, states = self.state_count());
            return Some(self.verdict(SearchResult::NoFailure, message));
        }
        let goal = self.passes.pop_front()?.goal;
        self.is_goal_excluded |= goal.is_some() && goal == self.level.spec.goal;
        self.start_pass();
        None
    }

    /// The shortest order often has hazards that only save a move. This tries to do without one more of them.
    fn simplify(&mut self, mut found: Finding) -> Option<Verdict> {
        let mut hazards = Hazards::among(&found.moves);
        hazards.retain(|_| self.passes[0].hazards.is_some());
        let untried = hazards.iter().rposition(|hazard| !found.tried.contains(hazard));
        let Some(index) = untried.filter(|_| hazards.len() > 1) else {
            if found.failure.is_lack_of_progress() {
                let (level, program) = (&*self.level, &self.program);
                order::play_cycle_once(Game { level, program }, self.start.clone(), &mut found.moves);
            }
            return Some(self.failure_verdict(found.failure, found.moves, &hazards));
        };
        found.tried.push(hazards.remove(index));
        self.retry(found, Some(hazards), true)
    }

    /// Searches for the same failure with fewer moves to choose from.
    fn retry(
        &mut self,
        found: Finding,
        hazards: Option<Vec<Hazard>>,
        allows_faults: bool,
    ) -> Option<Verdict> {
        self.passes[0] = Pass {
            goal: Some(found.failure),
            hazards,
            allows_faults,
        };
        self.found = Some(found);
        self.start_pass();
        None
    }

    fn start_pass(&mut self) {
        let start = self.start.clone();
        self.seen_keys.clear();
        self.predecessors.clear();
        self.frontier.clear();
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

    fn failure_verdict(&self, failure: Failure, moves: Vec<Move>, hazards: &[Hazard]) -> Verdict {
        let (level, lang) = (&self.level, self.lang);
        let mut sentences = vec![captions::failure_message(level, failure, lang)];
        if !hazards.is_empty() {
            let hazards = captions::hazard_list(level, hazards, lang);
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
