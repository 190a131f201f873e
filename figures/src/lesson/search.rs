//! A breadth-first search over the moves and waits of a challenge, which advances by one simulation at a time.

use super::attempt::{Checkpoint, wait_argument};
use super::text::ReaderLanguage;
use super::{Attempt, Challenge};
use kubeloupe_core::Map;
use kubeloupe_formats::scenario::internal::parse_duration;
use serde::Serialize;
use std::collections::VecDeque;

/// Limits a search.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Bounds {
    /// The most moves in a sequence, not counting waits.
    pub moves: usize,
    /// The most waits in a row.
    pub waits: usize,
    /// The most simulations.
    pub runs: usize,
}

/// The moves that a search tries.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    /// Those of the author's right solutions.
    Solutions,
    /// Also those of the wrong solutions, and every move that the player offers.
    Offered,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Open,
    Solved,
    /// A goal can no longer be met, or harm was done.
    Lost,
}

pub(super) struct State {
    pub status: Status,
    /// The state and the input by which the search first got here.
    pub origin: Option<(usize, String)>,
    pub move_count: usize,
    /// The number of waits since the last move.
    wait_count: usize,
    predecessors: Vec<usize>,
    /// Whether a bound kept the search from trying some input here.
    is_cut_off: bool,
}

pub(super) struct Search {
    pub states: Vec<State>,
    pub run_count: usize,
    bounds: Bounds,
    scope: Scope,
    language: ReaderLanguage,
    indexes_by_key: Map<u64, usize>,
    /// The states whose moves are still to be tried. A checkpoint needs far less memory than an attempt.
    queue: VecDeque<(usize, Checkpoint)>,
    /// The state whose moves are being tried, with the remaining ones in reverse order.
    expanding: Option<(usize, Attempt, Vec<String>)>,
    /// The newest state. Waits are tried before any further move, so that states are found in the order of their moves.
    waiting: Option<(usize, Attempt)>,
}

impl Search {
    pub(super) fn new(start: &Attempt, scope: Scope, bounds: Bounds) -> Self {
        let mut search = Search {
            states: Vec::new(),
            run_count: 0,
            bounds,
            scope,
            language: ReaderLanguage::new("en", ""),
            indexes_by_key: Map::default(),
            queue: VecDeque::new(),
            expanding: None,
            waiting: None,
        };
        search.add(None, start);
        search
    }

    /// Whether there is nothing left to try within the bounds.
    pub(super) fn is_finished(&self) -> bool {
        self.unfinished_states().next().is_none() || self.run_count >= self.bounds.runs
    }

    /// Runs at most one simulation. Returns the state that it found, if that is new.
    pub(super) fn step(&mut self) -> Option<(usize, Attempt)> {
        let (from, mut attempt, input) = if let Some((index, attempt)) = self.waiting.take() {
            (index, attempt, "wait".to_owned())
        } else if let Some((index, attempt, mut inputs)) = self.expanding.take() {
            let input = inputs.pop()?;
            self.expanding = Some((index, attempt.clone(), inputs));
            (index, attempt, input)
        } else {
            let (index, checkpoint) = self.queue.pop_front()?;
            match checkpoint.restore() {
                Ok(attempt) => self.expanding = Some((index, attempt.clone(), self.inputs(&attempt))),
                Err(_) => self.states[index].is_cut_off = true,
            }
            return None;
        };
        self.run_count += 1;
        // The reader cannot make a move that fails either.
        let output = attempt.apply_input(&input, self.language.generated_text_lang);
        if output.is_some_and(|reply| reply.outcome.failed) {
            return None;
        }
        Some((self.add(Some((from, input)), &attempt)?, attempt))
    }

    /// The inputs that lead to a state.
    pub(super) fn path(&self, mut index: usize) -> Vec<String> {
        let mut inputs = Vec::new();
        while let Some((previous, input)) = &self.states[index].origin {
            inputs.insert(0, input.clone());
            index = *previous;
        }
        inputs
    }

    /// The number of moves up to which every sequence has been tried.
    pub(super) fn completed_moves(&self) -> usize {
        let unfinished = self
            .unfinished_states()
            .map(|index| self.states[index].move_count);
        let cut_short = self
            .waiting
            .iter()
            .map(|(index, _)| self.states[*index].move_count.saturating_sub(1));
        unfinished.chain(cut_short).min().unwrap_or(self.bounds.moves)
    }

    /// For each state, whether every sequence from it was tried and none solves the challenge.
    pub(super) fn dead_ends(&self) -> Vec<bool> {
        let mut is_dead = vec![true; self.states.len()];
        let hopeful = (self.states.iter().enumerate())
            .filter(|(_, state)| state.status == Status::Solved || state.is_cut_off)
            .map(|(index, _)| index);
        let mut pending = Vec::from_iter(hopeful.chain(self.unfinished_states()));
        while let Some(index) = pending.pop() {
            if std::mem::take(&mut is_dead[index]) {
                pending.extend(&self.states[index].predecessors);
            }
        }
        is_dead
    }

    fn unfinished_states(&self) -> impl Iterator<Item = usize> {
        let expanding = self.expanding.iter().filter(|(.., inputs)| !inputs.is_empty());
        (self.waiting.iter().map(|(index, _)| *index))
            .chain(expanding.map(|(index, ..)| *index))
            .chain(self.queue.iter().map(|(index, _)| *index))
    }

    /// Returns the index of the state, unless an equivalent one is known.
    fn add(&mut self, origin: Option<(usize, String)>, attempt: &Attempt) -> Option<usize> {
        let (index, previous) = (self.states.len(), origin.as_ref().map(|(previous, _)| *previous));
        let known_index = *self.indexes_by_key.entry(attempt.state_key()).or_insert(index);
        if known_index != index {
            self.states[known_index].predecessors.extend(previous);
            return None;
        }
        let (move_count, wait_count) = match origin
            .as_ref()
            .map(|(index, input)| (&self.states[*index], input))
        {
            None => (0, 0),
            Some((previous, input)) if input == "wait" => (previous.move_count, previous.wait_count + 1),
            Some((previous, _)) => (previous.move_count + 1, 0),
        };
        let status = match attempt.is_lost() {
            true => Status::Lost,
            false if attempt.is_solved() => Status::Solved,
            false => Status::Open,
        };
        let mut is_cut_off = false;
        // Other combinations of settings are reached through the ones that solve the challenge.
        if status == Status::Open || !attempt.challenge.settings.is_empty() {
            match move_count < self.bounds.moves {
                true => self.queue.push_back((index, attempt.checkpoint())),
                false => is_cut_off = true,
            }
            match attempt.challenge.wait {
                Some(_) if wait_count < self.bounds.waits => self.waiting = Some((index, attempt.clone())),
                Some(_) => is_cut_off = true,
                None => {}
            }
        }
        self.states.push(State {
            status,
            origin,
            move_count,
            wait_count,
            predecessors: Vec::from_iter(previous),
            is_cut_off,
        });
        Some(index)
    }

    /// The moves to try in a state, in reverse order.
    fn inputs(&self, attempt: &Attempt) -> Vec<String> {
        let challenge = &attempt.challenge;
        if !challenge.settings.is_empty() {
            // Changing the settings from first to last reaches each combination once.
            let last_changed = attempt.chosen_options().iter().rposition(|&option| option > 0);
            let settings = &challenge.settings[last_changed.map_or(0, |index| index + 1)..];
            let options = settings.iter().flat_map(|setting| &setting.options[1..]);
            return options.rev().map(|option| option.name.clone()).collect();
        }
        let offered = Vec::from_iter(
            attempt
                .moves(&self.language, true)
                .into_iter()
                .map(|offered| offered.id),
        );
        let wrong = challenge.wrong.iter().filter(|_| self.scope == Scope::Offered);
        let from_solutions = challenge.right.iter().chain(wrong).flatten().filter(|input| {
            wait_argument(input).is_none()
                && (offered.contains(input) || challenge.find_move(input).is_none())
        });
        let mut inputs = Vec::new();
        for input in (offered.iter().filter(|_| self.scope == Scope::Offered)).chain(from_solutions) {
            if !inputs.contains(input) {
                inputs.insert(0, input.clone());
            }
        }
        inputs
    }
}

impl Challenge {
    /// The most moves, and the most presses of Wait in a row, in a right solution.
    pub(super) fn solution_lengths(&self) -> (usize, usize) {
        let (mut most_moves, mut most_waits) = (0, 0);
        for solution in &self.right {
            let (mut moves, mut waits) = (0, 0);
            for input in solution {
                match wait_argument(input).zip(self.wait) {
                    Some((argument, wait)) => {
                        let time = parse_duration(argument).unwrap_or(wait);
                        waits += time.0.unsigned_abs().div_ceil(wait.0.unsigned_abs().max(1)) as usize;
                    }
                    None => (moves, waits) = (moves + 1, 0),
                }
                (most_moves, most_waits) = (most_moves.max(moves), most_waits.max(waits));
            }
        }
        (most_moves, most_waits)
    }
}
