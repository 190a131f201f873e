//! Prepares an order of moves for a replay.

use crate::game::Game;
use crate::moves::Move;
use crate::state::State;
use kubeloupe_core::Set;

pub(crate) const MAX_MOVES: usize = 200;

/// Follows `order` as far as the program allows, and skips the other moves. Then lets the cluster run without faults
/// ([`Game::fair_move`]) and performs the level's remaining actions, until a state repeats.
pub(crate) fn adapt(game: Game<'_>, order: &[Move]) -> Vec<Move> {
    let (mut state, mut moves) = (game.level.initial_state.clone(), Vec::new());
    let mut play = |state: &mut State, next_move| {
        let is_played = moves.len() < MAX_MOVES && game.apply(state, next_move).is_some();
        moves.extend(is_played.then_some(next_move));
        is_played
    };
    let is_operator_step =
        |next_move: &Move| matches!(next_move, Move::Run | Move::Dequeue | Move::RunToCall);
    for (index, planned) in order.iter().enumerate() {
        if !is_operator_step(planned) {
            play(&mut state, *planned);
            continue;
        }
        // The cloud call that is to fail can come earlier in this program.
        let mut later_moves = order[index..].iter().skip_while(|later| is_operator_step(later));
        if later_moves.next() == Some(&Move::FailCloudCall) && game.is_possible(&state, Move::FailCloudCall) {
            continue;
        }
        let step = match state.reconcile {
            _ if *planned == Move::Run => Move::Run,
            Some(_) => Move::RunToCall,
            None => Move::Dequeue,
        };
        play(&mut state, step);
    }
    let mut seen_keys = Set::default();
    while seen_keys.insert(state.canonical_key(&game.level.cluster)) {
        let next_move = game.fair_move(&state).unwrap_or(Move::PerformAction);
        play(&mut state, next_move);
    }
    moves
}

/// Adds fair moves to an order that ends in a cycle, until the cycle is complete and a reconcile has just ended. A replay
/// then shows each line that repeats.
pub(crate) fn play_cycle_once(game: Game<'_>, mut state: State, moves: &mut Vec<Move>) {
    for &next_move in &*moves {
        game.apply(&mut state, next_move);
    }
    let first_key = state.canonical_key(&game.level.cluster);
    let mut is_complete = false;
    while let Some(next_move) = game.fair_move(&state).filter(|_| moves.len() < MAX_MOVES) {
        game.apply(&mut state, next_move);
        moves.push(next_move);
        is_complete |= state.canonical_key(&game.level.cluster) == first_key;
        if is_complete && next_move == Move::RunToCall && state.reconcile.is_none() {
            break;
        }
    }
}
