//! A position in a run, and the commands that change it.

use kubeloupe_core::object::Time;

/// The state of a timeline, as the element's `step` event reports it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Timeline {
    pub position: usize,
    /// The last known position.
    pub length: usize,
    /// Whether it has been simulated to its end.
    pub complete: bool,
    pub time: Time,
}

/// A request from a button, a key, the slider, the element or the playback timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepCommand {
    Back,
    Next,
    End,
    Seek(usize),
    /// Playback is ready for the next key step.
    Tick,
    /// Starts or stops playback.
    Play(bool),
}

/// Where a lens is to move.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Move {
    /// To the previous key step.
    Back,
    /// To the next key step, with motion.
    Next,
    End,
    To(usize),
}

impl StepCommand {
    /// The command of a key.
    pub fn of_key(key: &str, playing: bool) -> Option<Self> {
        Some(match key {
            " " => StepCommand::Play(!playing),
            "ArrowRight" => StepCommand::Next,
            "ArrowLeft" => StepCommand::Back,
            "Home" => StepCommand::Seek(0),
            "End" => StepCommand::End,
            _ => return None,
        })
    }

    /// Returns whether playback runs after this command, and the move to make.
    pub fn interpret(self, timeline: Timeline, playing: bool) -> (bool, Option<Move>) {
        let has_ended = timeline.complete && timeline.position >= timeline.length;
        match self {
            StepCommand::Back => (false, Some(Move::Back)),
            StepCommand::Next => (false, Some(Move::Next)),
            StepCommand::End => (false, Some(Move::End)),
            StepCommand::Seek(position) => (false, Some(Move::To(position))),
            StepCommand::Tick if playing && !has_ended => (true, Some(Move::Next)),
            StepCommand::Tick | StepCommand::Play(false) => (false, None),
            StepCommand::Play(true) => (true, has_ended.then_some(Move::To(0))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(position: usize, complete: bool) -> Timeline {
        Timeline {
            position,
            length: 3,
            complete,
            time: Time::START,
        }
    }

    #[test]
    fn every_move_by_the_user_pauses() {
        for command in [
            StepCommand::Back,
            StepCommand::Next,
            StepCommand::End,
            StepCommand::Seek(2),
        ] {
            let (playing, next) = command.interpret(at(1, true), true);
            assert!(!playing && next.is_some(), "{command:?}");
        }
    }

    #[test]
    fn playback_stops_at_the_end_but_waits_for_the_simulation() {
        assert_eq!(
            StepCommand::Tick.interpret(at(1, true), true),
            (true, Some(Move::Next))
        );
        assert_eq!(
            StepCommand::Tick.interpret(at(3, false), true),
            (true, Some(Move::Next))
        );
        assert_eq!(StepCommand::Tick.interpret(at(3, true), true), (false, None));
        assert_eq!(StepCommand::Tick.interpret(at(1, true), false), (false, None));
    }

    #[test]
    fn play_at_the_end_replays_from_the_start() {
        assert_eq!(
            StepCommand::Play(true).interpret(at(3, true), false),
            (true, Some(Move::To(0)))
        );
        assert_eq!(
            StepCommand::Play(true).interpret(at(1, true), false),
            (true, None)
        );
    }
}
