//! The commands, actions and overrides that are applied to the scenario when the reader picks an option of a lesson
//! step, or makes a move in a challenge.

use super::LessonError;
use super::error::{check_length, invalid_value_error};
use super::format::{OptionSpec, Overrides};
use super::outages::Outages;
use super::scenario_draft::ScenarioDraft;
use super::scripted::Scripted;
use kubeloupe_core::object::internal::Suffix;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl::internal::{Environment, Input, ManifestFile, Reply, Venue};
use kubeloupe_engine::kubectl::{Context, Outcome};
use kubeloupe_formats::error::WarningKind;
use kubeloupe_formats::manifest::review::Remark;
use kubeloupe_formats::scenario::internal::parse_duration;
use kubeloupe_formats::scenario::pod_names::CreatedPod;
use kubeloupe_formats::text::Lang;
use serde_json::{Map, Value};

/// The delay between the displayed time and the user's action. Without it, the action would run before the
/// simulation steps that are already displayed.
pub(super) const ACTION_DELAY: Duration = Duration::from_millis(1);
const MAX_ENTRIES: usize = 12;

#[derive(Clone)]
pub(super) struct UserAction {
    /// The path of the option or move in the file.
    pub field: String,
    pub overrides: Overrides,
    kubectl: Vec<String>,
    actions: Vec<Value>,
    command: Option<String>,
    /// How long after the reader's choice the commands and actions run.
    pub delay: Duration,
    pub scripted: Scripted,
    pub outages: Outages,
}

impl UserAction {
    pub(super) fn new(field: String, spec: &OptionSpec) -> Result<Self, LessonError> {
        Ok(UserAction {
            overrides: spec.overrides.clone(),
            command: spec.command.clone(),
            ..Self::of_commands(field, &spec.kubectl, &spec.actions, spec.delay.as_deref())?
        })
    }

    pub(super) fn of_commands(
        field: String,
        kubectl: &[String],
        actions: &[Map<String, Value>],
        delay: Option<&str>,
    ) -> Result<Self, LessonError> {
        check_length(&format!("{field}.kubectl"), kubectl.len(), 0..=MAX_ENTRIES)?;
        check_length(&format!("{field}.actions"), actions.len(), 0..=MAX_ENTRIES)?;
        let delay = delay.map(|text| parse_duration_field(format!("{field}.after"), text));
        Ok(UserAction {
            field,
            overrides: Overrides::default(),
            kubectl: kubectl.to_vec(),
            actions: actions.iter().cloned().map(Value::Object).collect(),
            command: None,
            scripted: Scripted::default(),
            outages: Outages::default(),
            delay: delay.transpose()?.unwrap_or(Duration(0)),
        })
    }

    /// Whether the action leaves the scenario unchanged.
    pub(super) fn is_empty(&self) -> bool {
        self.kubectl.is_empty()
            && self.actions.is_empty()
            && self.overrides.is_empty()
            && self.outages.is_empty()
            && !self.scripted.has_requests()
    }

    /// Whether the action can change the run in a way that no object shows.
    pub(super) fn has_hidden_effect(&self) -> bool {
        !self.overrides.is_empty()
            || !self.outages.is_empty()
            || self.actions.iter().any(|action| !action["fault"].is_null())
    }

    /// The text to display: `command`, or else the kubectl commands, one per line.
    pub(super) fn command(&self) -> Option<String> {
        (self.command.clone()).or_else(|| (!self.kubectl.is_empty()).then(|| self.kubectl.join("\n")))
    }

    /// The file in the displayed command, so that the reader can type that command too.
    pub(super) fn file(&self) -> Option<ManifestFile> {
        ManifestFile::of_command(self.command.as_ref()?, &self.actions)
    }

    /// Replaces `$name` with the object's name in `subject`, which has the form `Kind namespace/name`.
    pub(super) fn for_subject(&self, subject: &str) -> Self {
        let name = short_name(subject);
        let mut action = self.clone();
        for line in action.kubectl.iter_mut().chain(&mut action.command) {
            *line = line.replace("$name", name);
        }
        action
            .actions
            .iter_mut()
            .for_each(|action| replace_name(action, name));
        action
    }

    /// Adds the action to a scenario. If a kubectl command fails, skips the rest and returns the output so far. Also
    /// returns how long the commands have blocked.
    pub(super) fn apply(
        &self,
        draft: &mut ScenarioDraft,
        at: Time,
        environment: Environment<'_>,
        lang: Lang,
    ) -> Result<(Outcome, Duration), LessonError> {
        let (field, start, mut combined_outcome) = (&self.field, at + self.delay, Outcome::default());
        let mut at = start;
        if !self.overrides.is_empty() {
            draft.apply_overrides(format!("{field}.set"), &self.overrides)?;
        }
        self.scripted.claim_outages(draft, at);
        self.outages.apply(draft, field, at)?;
        self.scripted.create(draft, field, at)?;
        for (index, action) in self.actions.iter().enumerate() {
            let field = format!("{field}.actions[{index}]");
            let delay = match &action["at"] {
                Value::Null => Duration(0),
                Value::String(text) => parse_duration_field(format!("{field}.at"), text)?,
                seconds => parse_duration_field(format!("{field}.at"), &format!("{seconds}s"))?,
            };
            self.scripted.send(draft, field, action.clone(), at + delay)?;
        }
        for line in &self.kubectl {
            let scenario = draft.to_scenario()?;
            let context = Context {
                world: &draft.world_at(at)?,
                epoch: scenario.epoch,
                namespace: &draft.default_namespace()?,
                lang,
            };
            let environment = Environment {
                scenario: Some(&scenario),
                venue: Venue::Figure,
                ..environment
            };
            let Reply {
                outcome,
                waited,
                remarks,
                requests,
                ..
            } = self.run_block(draft, context, environment, line);
            let is_refusal = |remark: &Remark| matches!(remark.warning, WarningKind::InvalidFields { .. });
            // A real cluster does not act on a field that it refuses.
            let is_refused = |path: &str| {
                remarks
                    .iter()
                    .any(|other| is_refusal(other) && other.path == path)
            };
            for remark in remarks
                .iter()
                .filter(|remark| is_refusal(remark) || !is_refused(&remark.path))
            {
                draft
                    .command_warnings
                    .push(LessonError::new(format!("{field}.kubectl"), |lang| {
                        remark.describe(lang)
                    }));
            }
            for (delay, actions) in requests {
                for action in actions {
                    self.scripted
                        .send(draft, format!("{field}.kubectl"), action, at + delay)?;
                }
            }
            at = at + waited;
            combined_outcome.output = format!("{}\n{}", combined_outcome.output, outcome.output)
                .trim()
                .to_owned();
            combined_outcome.notes.extend(outcome.notes);
            if outcome.failed {
                combined_outcome.failed = true;
                break;
            }
        }
        if !combined_outcome.failed {
            self.scripted.release(draft, field, at)?;
        }
        if at > start || self.delay > Duration::ZERO {
            draft.include_firings(at)?;
        }
        Ok((combined_outcome, at - start))
    }

    /// Runs one entry of `kubectl`. A released figure can have a command that works only if nothing in it is expanded.
    fn run_block(
        &self,
        draft: &mut ScenarioDraft,
        context: Context<'_>,
        environment: Environment<'_>,
        text: &str,
    ) -> Reply {
        let reply = draft
            .shell
            .run(context, environment, Input::Typed(text))
            .without_question(context.lang);
        let literal = reply
            .outcome
            .failed
            .then(|| draft.shell.run_literally(context, environment, text));
        let Some(literal) = literal
            .flatten()
            .filter(|reply| !reply.outcome.failed && reply.editor.is_none())
        else {
            return reply;
        };
        let warning = LessonError::new(format!("{}.kubectl", self.field), |lang| {
            tr!(lang, shell_taken_literally).to_owned()
        });
        draft.command_warnings.push(warning);
        literal
    }
}

/// The references of the generated Pods that exist, if the command seems to name another one.
pub(super) fn pods_instead_of(command: &str, world: &World) -> Option<Vec<String>> {
    let exists = |name: &str| {
        world
            .api()
            .objects()
            .any(|object| world.cluster().names.text(object.meta.name) == name)
    };
    let mut words = command.split([' ', '/', '\n']).filter(|word| !word.contains('='));
    words.find(|word| word.contains('@') || Suffix::split(word).is_some() && !exists(word))?;
    let pods = CreatedPod::all_in(world)
        .into_iter()
        .filter(|pod| exists(&pod.shown_name));
    Some(Vec::from_iter(pods.map(|pod| pod.reference).take(MAX_ENTRIES))).filter(|pods| !pods.is_empty())
}

/// The last part of `Kind namespace/name`.
pub(super) fn short_name(subject: &str) -> &str {
    subject.rsplit([' ', '/']).next().unwrap_or(subject)
}

pub(super) fn parse_duration_field(field: String, text: &str) -> Result<Duration, LessonError> {
    let is_valid = |duration: &Duration| (0..=Duration::from_secs(365 * 86_400).0).contains(&duration.0);
    (parse_duration(text).filter(is_valid)).ok_or_else(|| invalid_value_error(field, text, "1s, 2m"))
}

pub(super) fn describe_failure(command: &str, outcome: &Outcome, lang: Lang) -> String {
    let output = format!("{} {}", outcome.output, outcome.notes.join(" "));
    tr!(
        lang,
        lesson_check_command_failed,
        command = command,
        output = output.trim()
    )
}

fn replace_name(value: &mut Value, name: &str) {
    match value {
        Value::String(text) => *text = text.replace("$name", name),
        Value::Array(items) => items.iter_mut().for_each(|item| replace_name(item, name)),
        Value::Object(fields) => fields.values_mut().for_each(|item| replace_name(item, name)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
