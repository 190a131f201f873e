//! The state of a lesson's challenge after the reader's commands, moves and waits.

use super::action::{ACTION_DELAY, parse_duration_field};
use super::compiled::{GoalState, RichText};
use super::cursor::Cursor;
use super::goal::{Goal, Progress, Verdict};
use super::harm::Harm;
use super::harm_monitor::find_harm;
use super::scenario_draft::ScenarioDraft;
use super::text::ReaderLanguage;
use super::{Challenge, GoalStatus, LessonError, Text};
use crate::figure::{Moment, Story};
use kubeloupe_core::apiserver::Policy;
use kubeloupe_core::object::{Duration, Object, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl;
use kubeloupe_engine::kubectl::internal::{
    Completion, Environment, Input, LogEntry, ManifestFile, Pace, Reply, Shell, Venue,
};
use kubeloupe_engine::kubectl::{Context, Outcome};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use std::rc::Rc;

/// The virtual time that a move takes in a challenge that sets `wait`. The clock of such a challenge is stopped
/// between the reader's inputs.
pub(super) const MOVE_TIME: Duration = Duration::from_secs(1);

/// The challenge's scenario with the reader's commands and settings.
///
/// Each change edits the scenario and simulates it from the start, so opening that scenario in the app gives exactly
/// the run against which the goals were evaluated.
#[derive(Clone)]
pub struct Attempt {
    pub(super) challenge: Rc<Challenge>,
    /// Holds two moments: the one that is displayed, and the one at which the animation of the latest change starts.
    pub(super) cursor: Cursor,
    /// The virtual time since the reader last changed something.
    pub(super) time_waited: Duration,
    /// The reader's moves whose effect need not show in any object, such as faults. A repeated move is listed once, at
    /// its last position.
    pub(super) hidden_changes: Vec<String>,
    pub(super) goal_progress: Vec<Progress>,
    /// The harm up to the displayed moment, with the number of steps after which it was done.
    pub(super) harm: Option<(Harm, usize)>,
    origin: Origin,
    /// The cluster state that kubectl commands read.
    world: Rc<World>,
    namespace: String,
    shell: Shell,
    goals: Vec<GoalStatus>,
    /// Whether every goal is met at the end of the run.
    meets_goals_at_end: bool,
}

/// What the reader started from.
#[derive(Clone)]
struct Origin {
    /// The index of the chosen option of each setting.
    chosen_options: Vec<usize>,
    /// The number of the scenario's own actions.
    action_count: usize,
    /// The reader has no influence on what happens up to this time.
    time: Time,
}

/// What is needed to simulate an [`Attempt`] again.
pub(super) struct Checkpoint {
    challenge: Rc<Challenge>,
    origin: Origin,
    hidden_changes: Vec<String>,
    draft: ScenarioDraft,
    displayed_time: Option<Time>,
}

impl Checkpoint {
    pub(super) fn restore(self) -> Result<Attempt, LessonError> {
        let cursor = Cursor::start(self.draft)?;
        Ok(Attempt {
            hidden_changes: self.hidden_changes,
            ..Attempt::evaluate(self.challenge, self.origin, cursor, self.displayed_time)?
        })
    }
}

impl Attempt {
    pub(super) fn new(challenge: Rc<Challenge>, chosen_options: Vec<usize>) -> Result<Self, LessonError> {
        let cursor = Cursor::start(challenge.draft(&chosen_options)?)?;
        let scenario = cursor.story.scenario();
        let default_start_time = scenario
            .actions
            .last()
            .map_or(Time::START, |last_action| last_action.at + MOVE_TIME);
        let displayed_time = challenge
            .wait
            .map(|_| challenge.start_at.unwrap_or(default_start_time));
        let time = match displayed_time {
            Some(time) => time,
            None if challenge.can_change_past() => {
                Time(challenge.commands_at.unwrap_or(Time::START).0 - 1).max(Time::START)
            }
            None => cursor.story.world().now(),
        };
        let origin = Origin {
            chosen_options,
            action_count: cursor.draft.actions().len(),
            time,
        };
        Self::evaluate(challenge, origin, cursor, displayed_time)
    }

    /// Moves the picture to `displayed_time`, or to the end of the run, and evaluates the goals there.
    fn evaluate(
        challenge: Rc<Challenge>,
        origin: Origin,
        mut cursor: Cursor,
        displayed_time: Option<Time>,
    ) -> Result<Self, LessonError> {
        match displayed_time {
            Some(time) => cursor.wait_until(time)?,
            None => cursor.moment = cursor.story.last_moment(),
        }
        let (story, scenario) = (&cursor.story, cursor.story.scenario());
        let world = match displayed_time.or(challenge.commands_at) {
            Some(time) => cursor.draft.world_at(time.min(story.world().now()))?,
            None => story.world().clone(),
        };
        let known_world = challenge.commands_at.is_none().then_some(&world);
        let goals = challenge.goals.iter();
        let goal_progress = Vec::from_iter(
            goals
                .clone()
                .map(|goal| goal.progress(story, cursor.moment, known_world)),
        );
        let goals = goals.zip(&goal_progress).map(|(goal, progress)| GoalStatus {
            text: goal.text.clone(),
            met: progress.verdict == Verdict::Met,
        });
        let goals: Vec<_> = goals.collect();
        let all_met_at_end = || {
            challenge
                .goals
                .iter()
                .all(|goal| goal.is_met(story, story.last_moment()))
        };
        let all_met = goals.iter().all(|goal| goal.met);
        let allowed = challenge.allowed.as_ref();
        let finding = allowed.and_then(|allowed| {
            find_harm(allowed, &cursor.draft, scenario, origin.action_count, origin.time)
        });
        // A reference that was invalid from the start can be the fault that the reader has to find.
        let is_shown = |(harm, _, time): &(Harm, usize, Time)| match harm {
            Harm::InvalidOwner { .. } => all_met,
            _ => displayed_time.is_none_or(|now| *time <= now),
        };
        Ok(Attempt {
            meets_goals_at_end: all_met
                && finding.is_none()
                && (displayed_time.is_none() || all_met_at_end()),
            harm: finding
                .filter(is_shown)
                .map(|(harm, position, _)| (harm, position)),
            namespace: kubectl::internal::default_namespace(&scenario.world(scenario.seed)),
            world: world.into(),
            shell: cursor.draft.shell.clone(),
            time_waited: Duration(0),
            hidden_changes: Vec::new(),
            goal_progress,
            goals,
            challenge,
            origin,
            cursor,
        })
    }

    /// Replaces the run and the displayed time.
    fn advance(&mut self, cursor: Cursor, displayed_time: Option<Time>) -> Result<(), LessonError> {
        let next = Self::evaluate(
            self.challenge.clone(),
            self.origin.clone(),
            cursor,
            displayed_time,
        )?;
        *self = Attempt {
            hidden_changes: std::mem::take(&mut self.hidden_changes),
            shell: std::mem::take(&mut self.shell),
            ..next
        };
        Ok(())
    }

    pub(super) fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            challenge: self.challenge.clone(),
            origin: self.origin.clone(),
            hidden_changes: self.hidden_changes.clone(),
            draft: self.cursor.draft.without_run(),
            displayed_time: self.challenge.wait.map(|_| self.now()),
        }
    }

    /// Runs a kubectl command, and then advances the simulation: if the challenge has `wait`, by a second and for as long
    /// as the command blocks, and otherwise until nothing changes.
    ///
    /// If the run then has too many objects or steps to draw, the command fails and the attempt is unchanged.
    pub fn run(&mut self, line: &str, lang: Lang) -> Outcome {
        self.reply(Input::Typed(line), lang).outcome
    }

    fn reply(&mut self, input: Input<'_>, lang: Lang) -> Reply {
        let files = Vec::from_iter(
            self.challenge
                .moves
                .iter()
                .filter_map(|offered| offered.action.file()),
        );
        let mut shell = self.shell.clone();
        let reply = shell.run(self.context(lang), self.environment(&files), input);
        let result = if !reply.outcome.actions.is_empty() {
            let (mut draft, at) = self.prepare_change();
            for (delay, actions) in &reply.requests {
                for action in actions {
                    draft.add_user_action(String::new(), action.clone(), at + *delay);
                }
            }
            self.resimulate(draft, false, reply.waited)
        } else if reply.waited > Duration::ZERO && self.challenge.wait.is_some() {
            self.wait(reply.waited)
        } else {
            Ok(())
        };
        let Err(error) = result else {
            self.shell = shell;
            return reply;
        };
        let mut failure = failed_reply(error, &reply.entries[0].command, lang);
        if let Input::Saved(text) = input {
            failure.editor = Some(kubectl::internal::Editor {
                text: text.to_owned(),
                line: None,
            });
        }
        failure
    }

    fn environment<'a>(&'a self, files: &'a [ManifestFile]) -> Environment<'a> {
        Environment {
            files,
            scenario: Some(self.story().scenario()),
            waits_for_deletion: self.challenge.allowed.is_some(),
            watch_time: self.challenge.wait,
            venue: Venue::Challenge,
            pace: match (self.challenge.wait, self.challenge.commands_at) {
                (Some(_), _) => Pace::OneSecond,
                (None, Some(_)) => Pace::Stopped,
                (None, None) => Pace::UntilQuiet,
            },
            ..Environment::default()
        }
    }

    /// Applies one input of the reader or of a solution: `wait`, the name of a move or of a setting's option, or a
    /// kubectl command. If the input ran a command, returns its reply.
    pub(super) fn apply_input(&mut self, input: &str, lang: Lang) -> Option<Reply> {
        // An empty text after the command is still a text.
        let (challenge, full_input) = (self.challenge.clone(), Input::decode(input.trim_start()));
        let input = match full_input {
            Input::Typed(text) | Input::Pasted(text) => text.trim(),
            _ => input,
        };
        let named_option = challenge
            .settings
            .iter()
            .enumerate()
            .find_map(|(index, setting)| {
                Some((
                    index,
                    setting.options.iter().position(|option| option.name == input)?,
                ))
            });
        let result = if let Some((setting, option)) = named_option {
            self.choose(setting, option).map(|()| None)
        } else if let Some(authored_move) = challenge.find_move(input) {
            let (mut draft, at) = self.prepare_change();
            let environment = Environment {
                accepts_invalid_fields: true,
                ..self.environment(&[])
            };
            authored_move
                .action
                .apply(&mut draft, at, environment, lang)
                .and_then(|(outcome, waited)| {
                    if !outcome.failed {
                        self.resimulate(draft, !authored_move.action.overrides.is_empty(), waited)?;
                        if authored_move.action.has_hidden_effect() {
                            self.hidden_changes.retain(|name| name != input);
                            self.hidden_changes.push(input.to_owned());
                        }
                    }
                    Ok(authored_move
                        .action
                        .command()
                        .map(|command| Reply::of_entries(vec![LogEntry::of(&command, &outcome)])))
                })
        } else if let Some((argument, default_wait)) = wait_argument(input).zip(challenge.wait) {
            let wait_time = if argument.is_empty() {
                Ok(default_wait)
            } else {
                parse_duration_field(String::new(), argument)
            };
            wait_time
                .and_then(|wait_time| self.wait(wait_time))
                .map(|()| None)
        } else if challenge.has_kubectl {
            Ok(Some(self.reply(full_input, lang)))
        } else {
            Err(LessonError::new("", |lang| {
                tr!(lang, lesson_no_such_move).to_owned()
            }))
        };
        result.unwrap_or_else(|error| Some(failed_reply(error, input, lang)))
    }

    fn wait(&mut self, duration: Duration) -> Result<(), LessonError> {
        let (mut cursor, time_waited) = (self.cursor.clone(), Duration(self.time_waited.0 + duration.0));
        cursor.reset_animation();
        self.advance(cursor, Some(self.now() + duration))?;
        self.time_waited = time_waited;
        Ok(())
    }

    /// The scenario to add the reader's next change to, and the time of that change.
    fn prepare_change(&self) -> (ScenarioDraft, Time) {
        let mut draft = ScenarioDraft::clone(&self.cursor.draft);
        if self.challenge.wait.is_some() {
            return (draft, self.now() + ACTION_DELAY);
        }
        let at = self.challenge.commands_at.unwrap_or_else(|| {
            draft.remove("until");
            // Use the next whole second. An action at the current time would run before the controllers' last steps.
            let seconds = (self.story().world().now() - Time::START).0 / MOVE_TIME.0;
            Time::START + Duration::from_secs(seconds + 1)
        });
        (draft, at)
    }

    /// Simulates a changed scenario. The animation starts at the displayed moment, unless the change affects
    /// earlier events (`changes_past`). Its commands have blocked for `waited`.
    fn resimulate(
        &mut self,
        draft: ScenarioDraft,
        changes_past: bool,
        waited: Duration,
    ) -> Result<(), LessonError> {
        let (mut cursor, now) = (Cursor::start(draft)?, self.now());
        cursor.starts_with_jump = changes_past || self.challenge.commands_at.is_some();
        if !cursor.starts_with_jump {
            cursor.animation_start = cursor.story.moment_at(now);
        }
        // Whole seconds keep the times of later inputs tidy.
        let waited = Duration(waited.0 - waited.0 % MOVE_TIME.0);
        self.advance(cursor, self.challenge.wait.map(|_| now + waited + MOVE_TIME))?;
        self.time_waited = waited;
        Ok(())
    }

    /// Completes the last word of a command.
    pub fn complete(&self, line: &str, lang: Lang) -> Vec<Completion> {
        kubectl::internal::complete(self.context(lang), line)
    }

    /// The commands that delete the object `subject` (`Kind namespace/name`), and that remove each of its finalizers.
    pub fn commands(&self, subject: &str) -> Vec<String> {
        let (cluster, api) = (self.world.cluster(), self.world.api());
        let Some(object) = self.object(subject) else {
            return Vec::new();
        };
        let mut policies = vec![None];
        let mut references = api.objects().flat_map(|other| other.meta.owner_references.iter());
        if references.any(|reference| reference.uid == object.meta.uid) {
            policies.extend([Some(Policy::Foreground), Some(Policy::Orphan)]);
        }
        let deletions = policies
            .into_iter()
            .map(|policy| kubectl::internal::delete_command(cluster, object.key(), policy));
        let finalizers = object.meta.finalizers.iter();
        deletions
            .chain(
                finalizers.map(|&finalizer| {
                    kubectl::internal::remove_finalizer_command(cluster, object, finalizer)
                }),
            )
            .collect()
    }

    /// Chooses an option of a setting, and simulates the scenario with it. Indices that do not exist are ignored.
    pub fn choose(&mut self, setting: usize, option: usize) -> Result<(), LessonError> {
        if self
            .challenge
            .settings
            .get(setting)
            .is_some_and(|setting| option < setting.options.len())
        {
            let mut chosen_options = self.chosen_options().to_vec();
            chosen_options[setting] = option;
            *self = Self::new(self.challenge.clone(), chosen_options)?;
            self.cursor.starts_with_jump = true;
        }
        Ok(())
    }

    /// The chosen option of each setting.
    pub(crate) fn chosen_options(&self) -> &[usize] {
        &self.origin.chosen_options
    }

    /// The run with the reader's changes so far. If the challenge has `wait`, the run can extend past the displayed
    /// time.
    pub fn story(&self) -> &Story {
        &self.cursor.story
    }

    /// The namespace of commands without `-n`.
    pub fn namespace(&self) -> &str {
        &self.namespace
    }

    /// The goals, in the order of the file.
    pub fn goals(&self) -> &[GoalStatus] {
        &self.goals
    }

    /// Whether every goal is met without harm, and that stays so if the reader does nothing more.
    pub fn is_solved(&self) -> bool {
        self.meets_goals_at_end
    }

    /// The scenario as JSON, with the reader's commands as actions.
    pub fn scenario(&self) -> String {
        self.story().file().text.clone()
    }

    /// The goal states that the page displays. With `from`, a state that has changed since that moment includes the
    /// simulation step at which it changed.
    pub(super) fn goal_states(&self, from: Option<Moment>, language: &ReaderLanguage) -> Vec<GoalState> {
        let cursor = Cursor {
            animation_start: from.unwrap_or(self.cursor.moment),
            ..self.cursor.clone()
        };
        let states = self
            .challenge
            .goals
            .iter()
            .map(|goal| goal.state(&cursor, language));
        let is_failure_final = !self.challenge.can_change_past();
        let states = states.map(|state| GoalState {
            failed: state.failed && is_failure_final,
            ..state
        });
        let guard = self.harm.iter().map(|(harm, position)| GoalState {
            text: self.harm_text(&harm.guard(), language),
            met: false,
            failed: harm.is_final() && is_failure_final,
            position: from.map(|_| *position),
        });
        states.chain(guard).collect()
    }

    /// A generated text about harm. In a third language, it is the text for a lost goal, which an author can replace.
    pub(super) fn harm_text(&self, text: &Text, language: &ReaderLanguage) -> RichText {
        match language.is_built_in_language(&self.challenge.task) {
            true => language.rich_text(text),
            false => language.replaceable_text(
                tr!(language.generated_text_lang, lesson_feedback_goal_failed),
                Some("goalLost"),
                None,
            ),
        }
    }

    /// Whether no later move can solve the challenge, because of a lost goal or of harm.
    pub(super) fn is_lost(&self) -> bool {
        let has_final_harm = self.harm.as_ref().is_some_and(|(harm, _)| harm.is_final());
        self.lost_goal().is_some() || has_final_harm && !self.challenge.can_change_past()
    }

    /// The texts of the unmet goals, and of the guard that is broken.
    pub(super) fn unmet_goals(&self) -> impl Iterator<Item = Text> {
        let goals = self
            .goals
            .iter()
            .filter(|goal| !goal.met)
            .map(|goal| goal.text.clone());
        goals.chain(self.harm.iter().map(|(harm, _)| harm.guard()))
    }

    /// The first goal that this run can no longer meet.
    pub(super) fn failed_goal(&self) -> Option<&Goal> {
        let mut goals = self.challenge.goals.iter().zip(&self.goal_progress);
        let (goal, _) = goals.find(|(_, progress)| progress.verdict == Verdict::Failed)?;
        Some(goal)
    }

    /// The first goal that no later move can meet.
    pub(super) fn lost_goal(&self) -> Option<&Goal> {
        self.failed_goal().filter(|_| !self.challenge.can_change_past())
    }

    pub(super) fn now(&self) -> Time {
        self.cursor.event().time
    }

    pub(super) fn world(&self) -> &World {
        &self.world
    }

    pub(super) fn object(&self, subject: &str) -> Option<&Object> {
        let (reference, mut objects) = (ObjectRef::parse(subject)?, self.world.api().objects());
        Some(objects.find(|object| reference.matches(self.world.cluster(), object))?)
    }

    fn context(&self, lang: Lang) -> Context<'_> {
        Context {
            world: &self.world,
            epoch: self.story().scenario().epoch,
            namespace: self.shell.namespace().unwrap_or(&self.namespace),
            lang,
        }
    }
}

/// The text after `wait`: `30s` for `wait 30s`, and empty for `wait` alone. `None` for any other input.
pub(super) fn wait_argument(input: &str) -> Option<&str> {
    let (word, rest) = input.split_once(' ').unwrap_or((input, ""));
    (word == "wait").then(|| rest.trim())
}

fn failed_reply(mut error: LessonError, input: &str, lang: Lang) -> Reply {
    error.field.clear();
    Reply::note(
        input,
        &tr!(lang, lesson_command_not_applied, cause = error.describe(lang)),
        true,
    )
}
