//! Runs the commands of a script with the timing of the recorder.

use super::recording::{Script, comparable, difference};
use crate::lenses::tests::SCRIPTS;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Agent, Effect, Fault, Schedule, World};
use kubeloupe_engine::kubectl::internal::{self as prompt, Environment, Files, Input, Pace, Venue};
use kubeloupe_engine::kubectl::{Context, Outcome, run};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::internal::{parse_duration, resolve_action};
use kubeloupe_formats::text::Lang;

/// The recorder waits for this long without a write after each change.
const QUIET_TIME: Duration = Duration::from_secs(4);

#[derive(Clone)]
pub struct Shell {
    scenario: Scenario,
    world: World,
    files: Files,
}

impl Shell {
    pub fn new(scenario: Scenario, world: World) -> Self {
        let mut shell = Shell {
            scenario,
            world,
            files: Files::default(),
        };
        shell.wait_until_quiet();
        shell
    }

    pub fn start(scenario: &Scenario) -> Self {
        Shell::new(scenario.clone(), scenario.world(1))
    }

    fn context(&self) -> Context<'_> {
        Context {
            world: &self.world,
            epoch: self.scenario.epoch,
            namespace: "default",
            lang: Lang::En,
        }
    }

    /// Returns the time of the last write that is not a heartbeat.
    pub fn pass(&mut self, time: Duration) -> Option<Time> {
        let (world, mut last_write) = (&mut self.world, None);
        let end = world.now() + time;
        loop {
            let action = world.next(Schedule::Fair).unwrap_or(Action::Advance);
            if action == Action::Advance && world.next_due().is_none_or(|due| due > end) {
                world.apply(&Action::Fault(Fault::Sleep(end))).unwrap();
                return last_write;
            }
            let is_change = |effect: &Effect, world: &World| matches!(effect, Effect::Written { after, .. } if !world.cluster().is_kind(after.kind, ("coordination.k8s.io", "Lease")));
            if world
                .apply(&action)
                .unwrap()
                .effects
                .iter()
                .any(|effect| is_change(effect, world))
            {
                last_write = Some(world.now());
            }
        }
    }

    /// A simulated Pod uses its whole grace period, whereas a recorded one stops at once.
    fn wait_until_quiet(&mut self) {
        let mut since = self.world.now();
        while self.world.now() < since + QUIET_TIME
            || self
                .world
                .agents()
                .iter()
                .any(|(_, agent)| matches!(agent, Agent::Kubelet(_)))
        {
            since = self.pass(Duration::from_secs(1)).unwrap_or(since);
        }
    }

    /// Runs a command, and lets as much time pass as the recorder does.
    pub fn replay(&mut self, command: &str) -> Outcome {
        if let Some(seconds) = command.strip_prefix("sleep ") {
            self.pass(Duration::from_secs(seconds.parse().unwrap()));
            return Outcome::default();
        }
        let is_about_clock = |note: &String| note.contains("clock");
        let (mut prompt, mut environment) = (prompt::Shell::default(), Environment::default());
        if command.contains("replace --force") {
            // Only a prompt with a clock can wait between the two requests.
            (environment.venue, environment.pace) = (Venue::Figure, Pace::OneSecond);
        }
        prompt.files = self.files.clone();
        let reply = prompt.run(self.context(), environment, Input::Typed(command));
        let (mut outcome, start) = (reply.outcome, self.world.now());
        self.files = prompt.files;
        for (delay, entries) in &reply.requests {
            if *delay > Duration::ZERO {
                self.pass(start + *delay - self.world.now());
            }
            for entry in entries {
                for timed in self.scenario.read_entry(entry, &mut self.world).unwrap() {
                    self.world
                        .apply(&resolve_action(&self.world, &timed.action))
                        .unwrap();
                }
            }
        }
        let blocks = |shell: &Shell| match command.strip_prefix("kubectl delete") {
            // With `--wait=false`, this `get` fails.
            Some(rest) => run(shell.context(), &format!("get{rest}"))
                .output
                .contains("Terminating"),
            None if command.starts_with("kubectl drain") => {
                shell.world.drains().iter().any(|drain| drain.end.is_none())
            }
            None => {
                outcome.actions.is_empty() && run(shell.context(), command).notes.iter().any(is_about_clock)
            }
        };
        let timeout = command
            .split_once("--timeout=")
            .and_then(|(_, time)| parse_duration(time));
        let end = self.world.now() + timeout.unwrap_or(Duration::from_secs(300));
        while self.world.now() < end && blocks(self) {
            self.pass(Duration::from_secs(2));
        }
        if !command.starts_with("kubectl get") {
            self.wait_until_quiet();
        }
        outcome.notes.retain(|note| !is_about_clock(note));
        outcome
    }

    /// The objects that the recorder lists at the end.
    pub fn objects(&self) -> Vec<String> {
        let command = std::fs::read_to_string(format!("{SCRIPTS}/final-objects.sh")).unwrap();
        let mut objects = comparable(&run(self.context(), command.trim()).output);
        objects.retain(|line| {
            !line
                .split_once(' ')
                .is_some_and(|(_, name)| name.starts_with("kube-"))
        });
        objects
    }

    /// How the objects differ from the final ones of a script, apart from those that the `empty` cluster has.
    pub fn final_difference(&self, script: &Script, empty: &[String]) -> Option<String> {
        assert!(empty.contains(&"Node /node-1".to_owned()), "{empty:?}");
        let mut objects = self.objects();
        objects.retain(|object| !empty.contains(object));
        difference(&script.final_objects, &objects)
    }

    /// The class of the result of a script's commands after its `dump`, if it has one, and the note or the difference.
    pub fn judge(mut self, script: &Script, empty: &[String]) -> (&'static str, String) {
        let (mut notes, mut omissions, mut found) = (Vec::new(), Vec::new(), String::new());
        for (command, real) in script.commands.rsplit(|entry| entry.0 == "dump").next().unwrap() {
            let outcome = self.replay(command);
            if outcome.failed && outcome.output.is_empty() {
                if found.is_empty() {
                    return ("refused", outcome.notes.join(" "));
                }
                break;
            }
            let output = outcome.output + if outcome.failed { "\n[exit 1]" } else { "" };
            let differs = difference(&comparable(real), &comparable(&output));
            // A note about what a command shows covers only that command. Any other must not come after the difference.
            let (about_output, others): (Vec<_>, Vec<_>) = outcome
                .notes
                .into_iter()
                .partition(|note| note.contains("can show more"));
            notes.extend(
                others
                    .into_iter()
                    .filter(|note| found.is_empty() && note.contains("real cluster")),
            );
            match differs {
                Some(text) if about_output.is_empty() => {
                    found += &format!("\n {}{text}", command.lines().next().unwrap())
                }
                Some(_) => omissions.extend(about_output),
                None => {}
            }
        }
        found.extend(self.final_difference(script, empty));
        notes.dedup();
        match (found.is_empty(), notes.is_empty()) {
            (true, _) if !omissions.is_empty() => ("noted", omissions.remove(0)),
            (true, _) => ("equal", notes.join(" ")),
            (false, false) => ("noted", notes.join(" ")),
            (false, true) => ("silently different", found),
        }
    }
}
