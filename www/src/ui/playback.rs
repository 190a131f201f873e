use super::{Speed, now_ms};
use gloo_timers::callback::Interval;
use yew::prelude::*;

/// The shortest interval between ticks, in milliseconds.
const TICK_MS: u32 = 16;
/// The interval for continuous time if the user prefers reduced motion.
const REDUCED_MOTION_MS: u32 = 600;
/// How long a tick may take; the rest of the frame is for drawing.
const WORK_MS: f64 = 12.0;

/// While `running`, reports how many positions to move forward.
#[hook]
pub(super) fn use_playback(running: bool, speed: Speed, per_second: Option<u32>, on_tick: Callback<usize>) {
    // A new callback must not restart the timer.
    let latest = use_mut_ref(Callback::noop);
    latest.replace(on_tick);
    use_effect_with((running, speed, per_second), move |_| {
        let tick = move |positions| {
            let on_tick = latest.borrow().clone();
            on_tick.emit(positions);
        };
        let timer = running.then(|| match (speed.steps_per_s(), per_second) {
            (rate, Some(per_second)) => {
                // Moving through samples costs the same for any distance.
                let mut pace = Pace::new(rate.map(|rate| rate * f64::from(per_second)));
                pace.fit = 1e9;
                let interval = if prefers_reduced_motion() {
                    REDUCED_MOTION_MS
                } else {
                    2 * TICK_MS
                };
                Interval::new(interval, move || tick(pace.steps_of_turn(now_ms())))
            }
            (Some(rate), None) if speed.steps_per_frame().is_none() => {
                Interval::new((1000.0 / rate).round() as u32, move || tick(1))
            }
            (rate, None) => {
                let mut pace = Pace::new(rate);
                Interval::new(TICK_MS, move || {
                    let start = now_ms();
                    tick(pace.steps_of_turn(start));
                    pace.took(now_ms() - start);
                })
            }
        });
        move || drop(timer)
    });
}

/// Whether the user has turned animations off.
pub fn prefers_reduced_motion() -> bool {
    let query =
        web_sys::window().and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?);
    query.is_some_and(|query| query.matches())
}

/// Chooses the steps per tick: as many as the speed asks for, but no more than fit into a frame.
struct Pace {
    /// Steps per second, or `None` for as many as fit.
    wanted: Option<f64>,
    fit: f64,
    /// The steps of the last tick. The fraction carries over to the next.
    due: f64,
    last: Option<f64>,
}

impl Pace {
    fn new(wanted: Option<f64>) -> Self {
        Pace {
            wanted,
            fit: 8.0,
            due: 0.0,
            last: None,
        }
    }

    fn steps_of_turn(&mut self, now: f64) -> usize {
        let elapsed = self
            .last
            .replace(now)
            .map_or(f64::from(TICK_MS), |last| now - last);
        self.due = self.wanted.map_or(self.fit, |wanted| {
            (self.due.fract() + wanted * elapsed / 1000.0).min(self.fit)
        });
        self.due as usize
    }

    /// Adapts to the duration of the last tick.
    fn took(&mut self, ms: f64) {
        if ms > WORK_MS {
            self.fit = (self.fit / 2.0).max(1.0);
        } else if ms < WORK_MS / 2.0 && self.due >= self.fit.floor() {
            self.fit *= 2.0;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_turn_takes_what_the_speed_says() {
        let mut pace = Pace::new(Some(100.0));
        let taken: usize = (0..100)
            .map(|turn| pace.steps_of_turn(f64::from(turn) * 16.0))
            .sum();
        assert!((155..=162).contains(&taken), "{taken}");
    }

    #[test]
    fn a_turn_takes_no_more_than_there_is_time_for() {
        let mut pace = Pace::new(None);
        assert_eq!(pace.steps_of_turn(0.0), 8);
        pace.took(1.0);
        assert_eq!(pace.steps_of_turn(16.0), 16);
        pace.took(40.0);
        assert_eq!(pace.steps_of_turn(56.0), 8);
        for turn in 0..20 {
            pace.took(100.0);
            assert!(pace.steps_of_turn(f64::from(turn) * 100.0) >= 1);
        }
        // Where the speed asks for less than fits, what fits is not overrated.
        let mut slow = Pace::new(Some(120.0));
        for turn in 0..50 {
            slow.steps_of_turn(f64::from(turn) * 16.0);
            slow.took(0.1);
        }
        assert!(slow.fit <= 16.0, "{}", slow.fit);
    }
}
