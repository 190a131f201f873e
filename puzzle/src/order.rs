//! Plays an order of moves on another program than the one for which it was found.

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
