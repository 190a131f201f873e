//! A reader's work on a challenge.

use super::overrides::ScenarioDraft;
use super::{Challenge, GoalStatus, LessonError};
use crate::figure::Story;
use crate::kubectl::{self, Completion, Context, Outcome};
use kubeloupe_core::apiserver::Policy;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::reference::ObjectRef;
use kubeloupe_formats::scenario::{RunOptions, Scenario, ScenarioRun, Until};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

/// The challenge's scenario with the reader's commands and settings.
///
/// Each change edits the scenario and plays it from the start, so the workbench opens exactly the run that was
/// evaluated.
#[derive(Clone)]
pub struct Attempt {
    challenge: Rc<Challenge>,
    chosen: Vec<usize>,
    draft: ScenarioDraft,
    story: Rc<Story>,
    /// The state that commands see, if they run before the end of the story.
    paused: Option<Rc<World>>,
    namespace: String,
    goals: Vec<GoalStatus>,
}

impl Attempt {
    pub(super) fn new(challenge: Rc<Challenge>, chosen: Vec<usize>) -> Result<Self, LessonError> {
        let draft = challenge.draft(&chosen)?;
        Self::play(challenge, chosen, draft)
    }

    fn play(challenge: Rc<Challenge>, chosen: Vec<usize>, draft: ScenarioDraft) -> Result<Self, LessonError> {
        let story = draft.play(challenge.options)?;
        let scenario: &Scenario = story.scenario();
        let paused = challenge.commands_at.map(|time| {
            let until = Until::Time(time.min(story.world().now()));
            let mut run = ScenarioRun::owned(
                Scenario {
                    until,
                    ..scenario.clone()
                },
                RunOptions::default(),
            );
            run.advance(u64::MAX);
            Rc::new(run.world().clone())
        });
        Ok(Attempt {
            goals: challenge.goals.iter().map(|goal| goal.evaluate(&story)).collect(),
            namespace: kubectl::default_namespace(&scenario.world(scenario.seed)),
            story: story.into(),
            challenge,
            chosen,
            draft,
            paused,
        })
    }

    /// Runs a kubectl command, and then the cluster until nothing changes.
    ///
    /// If the result exceeds a figure's limits, the command fails and the attempt is unchanged.
    pub fn run(&mut self, line: &str, lang: Lang) -> Outcome {
        let outcome = kubectl::run(self.context(lang), line);
        if outcome.actions.is_empty() {
            return outcome;
        }
        let mut draft = self.draft.clone();
        let at = self.challenge.commands_at.unwrap_or_else(|| {
            draft.remove("until");
            // Use the next whole second. An action at the current time would run before the controllers' last steps.
            let seconds = (self.story.world().now() - Time::START).0 / Duration::from_secs(1).0;
            Time::START + Duration::from_secs(seconds + 1)
        });
        for mut action in outcome.actions.iter().cloned() {
            action["at"] = at.to_string().into();
            draft.add_action(String::new(), action);
        }
        match Self::play(self.challenge.clone(), self.chosen.clone(), draft) {
            Ok(attempt) => {
                *self = attempt;
                outcome
            }
            Err(mut error) => {
                error.field.clear();
                let note = tr!(lang, lesson_command_undone, cause = error.describe(lang));
                Outcome {
                    failed: true,
                    notes: vec![note],
                    ..Outcome::default()
                }
            }
        }
    }

    /// Completes the last word of a command.
    pub fn complete(&self, line: &str, lang: Lang) -> Vec<Completion> {
        kubectl::complete(self.context(lang), line)
    }

    /// The commands that a click on a subject in the picture offers: deleting it, and removing each finalizer.
    pub fn commands(&self, subject: &str) -> Vec<String> {
        let (cluster, api) = (self.world().cluster(), self.world().api());
        let object = ObjectRef::parse(subject)
            .and_then(|reference| api.objects().find(|object| reference.matches(cluster, object)));
        let Some(object) = object else { return Vec::new() };
        let mut policies = vec![None];
        let mut references = api.objects().flat_map(|other| other.meta.owner_references.iter());
        if references.any(|reference| reference.uid == object.meta.uid) {
            policies.extend([Some(Policy::Foreground), Some(Policy::Orphan)]);
        }
        let deletions = policies
            .into_iter()
            .map(|policy| kubectl::delete_command(cluster, object.key(), policy));
        let finalizers = object.meta.finalizers.iter();
        deletions
            .chain(finalizers.map(|&finalizer| kubectl::remove_finalizer_command(cluster, object, finalizer)))
            .collect()
    }

    /// Chooses an option of a setting, and plays the scenario with it. Indices that do not exist are ignored.
    pub fn choose(&mut self, setting: usize, option: usize) -> Result<(), LessonError> {
        if self
            .challenge
            .settings
            .get(setting)
            .is_some_and(|setting| option < setting.options.len())
        {
            let mut chosen = self.chosen.clone();
            chosen[setting] = option;
            *self = Self::new(self.challenge.clone(), chosen)?;
        }
        Ok(())
    }

    /// The chosen option of each setting.
    pub fn chosen(&self) -> &[usize] {
        &self.chosen
    }

    /// The run so far.
    pub fn story(&self) -> &Story {
        &self.story
    }

    /// The namespace of commands without `-n`.
    pub fn namespace(&self) -> &str {
        &self.namespace
    }

    /// The goals, in the order of the file.
    pub fn goals(&self) -> &[GoalStatus] {
        &self.goals
    }

    /// Whether every goal is met.
    pub fn is_solved(&self) -> bool {
        self.goals.iter().all(|goal| goal.met)
    }

    /// The scenario as JSON, with the reader's commands as actions.
    pub fn scenario(&self) -> String {
        self.story.file().text.clone()
    }

    fn world(&self) -> &World {
        self.paused.as_deref().unwrap_or(self.story.world())
    }

    fn context(&self, lang: Lang) -> Context<'_> {
        Context {
            world: self.world(),
            epoch: self.story.scenario().epoch,
            namespace: &self.namespace,
            lang,
        }
    }
}
