//! The exercise at the end of a lesson.

use super::action::{describe_failure, parse_duration_field};
use super::attempt::wait_argument;
use super::error::{
    check_length, check_unique, invalid_value_error, one_of_error, requires_error, unknown_name_error,
};
use super::format::{Allowed, ChallengeSpec, MistakeSpec, Overrides, SettingSpec, parse_at};
use super::goal::Goal;
use super::moves::AuthoredMove;
use super::scenario_draft::ScenarioDraft;
use super::text::ReaderLanguage;
use super::{Attempt, LessonError, Text};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::text::Lang;

/// The path of the challenge in a lesson file.
pub(super) const CHALLENGE_FIELD: &str = "lesson.challenge";
/// The length limit of each list in a challenge.
const MAX_ENTRIES: usize = 12;
const MAX_EXCEPTIONS: usize = 100;
const MAX_INPUTS: usize = 30;

/// A task that the reader solves with moves (predefined actions on the drawn objects) and kubectl commands, or by
/// choosing settings.
#[derive(Clone)]
pub struct Challenge {
    /// The instructions.
    pub task: Text,
    /// The hint, which is shown when the reader asks for it.
    pub hint: Text,
    /// The explanation that is shown once the challenge is solved.
    pub why: Option<Text>,
    /// The settings to choose from. Empty if the reader uses kubectl.
    pub settings: Vec<Setting>,
    /// The correct solutions, as commands or option names. There is at least one.
    pub right: Vec<Vec<String>>,
    /// Wrong solutions. Each must leave at least one goal unmet.
    pub wrong: Vec<Vec<String>>,
    /// The text in which the settings are shown, with `$1` for the first.
    pub(super) manifest: Option<String>,
    pub(super) goals: Vec<Goal>,
    /// If set, harm fails a solution, with these exceptions, and `kubectl delete` waits.
    pub(super) allowed: Option<Allowed>,
    /// Explanations of particular solutions, each with the check that selects it.
    pub(super) endings: Vec<Goal>,
    /// If set, all commands run at this time, instead of after the scenario's actions.
    pub(super) commands_at: Option<Time>,
    /// The virtual time that the Wait button skips. If `None`, the cluster runs until it is idle after each move.
    pub(super) wait: Option<Duration>,
    /// With `wait`, the time at which the reader starts.
    pub(super) start_at: Option<Time>,
    pub(super) has_kubectl: bool,
    /// Whether the reader has to find a fault with kubectl, without generic moves or causes in the picture.
    pub(super) is_incident: bool,
    /// The id of the built-in lesson that explains the solution.
    pub(super) debrief: Option<String>,
    pub(super) moves: Vec<AuthoredMove>,
    /// For each entry of `wrong`, the author's explanation of why it fails.
    pub(super) failure_reasons: Vec<Option<Text>>,
    /// The scenario before any setting or move is applied.
    base: ScenarioDraft<()>,
}

/// A group of options, of which the reader chooses one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    pub label: Text,
    /// The first option is the default.
    pub options: Vec<SettingOption>,
}

/// One value of a setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SettingOption {
    /// The name by which solutions refer to this option.
    pub name: String,
    pub label: Text,
    overrides: Overrides,
}

impl From<SettingSpec> for Setting {
    fn from(spec: SettingSpec) -> Self {
        let options = spec.options.into_iter().map(|option| SettingOption {
            label: option
                .label
                .unwrap_or_else(|| Text::literal(|_| option.name.clone())),
            name: option.name,
            overrides: option.overrides,
        });
        Setting {
            label: spec.label,
            options: options.collect(),
        }
    }
}

impl Challenge {
    pub(super) fn new(spec: ChallengeSpec, mut base: ScenarioDraft) -> Result<Self, LessonError> {
        base.remove("actions");
        base.remove("expect");
        base.appearance.conceals_causes = spec.is_incident;
        base.apply_overrides(format!("{CHALLENGE_FIELD}.set"), &spec.overrides)?;
        let read_time = |key, text: &Option<String>| {
            text.as_ref()
                .map(|text| parse_duration_field(format!("{CHALLENGE_FIELD}.{key}"), text))
                .transpose()
        };
        let (wait, start_at) = (
            read_time("wait", &spec.wait)?,
            read_time("startAt", &spec.start_at)?,
        );
        let commands_at = read_time("commandsAt", &spec.commands_at)?;
        let has_settings = !spec.settings.is_empty();
        if u8::from(has_settings) + u8::from(wait.is_some()) + u8::from(commands_at.is_some()) > 1 {
            return Err(one_of_error(CHALLENGE_FIELD, "commandsAt, settings, wait"));
        } else if has_settings && !spec.moves.is_empty() {
            return Err(one_of_error(CHALLENGE_FIELD, "moves, settings"));
        } else if start_at.is_some() && wait.is_none() {
            return Err(requires_error(format!("{CHALLENGE_FIELD}.startAt"), "wait"));
        } else if spec.is_incident && (has_settings || spec.kubectl == Some(false)) {
            return Err(requires_error(format!("{CHALLENGE_FIELD}.incident"), "kubectl"));
        }
        check_length(
            &format!("{CHALLENGE_FIELD}.moves"),
            spec.moves.len(),
            0..=MAX_ENTRIES,
        )?;
        let moves = spec.moves.iter().enumerate();
        let moves =
            moves.map(|(index, spec)| AuthoredMove::new(format!("{CHALLENGE_FIELD}.moves[{index}]"), spec));
        let mut challenge = Challenge {
            task: spec.task,
            hint: spec.hint,
            why: spec.explanation,
            settings: spec.settings.into_iter().map(Setting::from).collect(),
            right: spec.correct_solutions,
            wrong: Vec::new(),
            manifest: spec.manifest,
            goals: Vec::new(),
            allowed: spec.allowed,
            endings: Vec::new(),
            commands_at: commands_at.map(|time| Time::START + time),
            wait,
            start_at: start_at.map(|time| Time::START + time),
            has_kubectl: !has_settings && spec.kubectl != Some(false),
            is_incident: spec.is_incident,
            debrief: spec.debrief,
            moves: moves.collect::<Result<_, _>>()?,
            failure_reasons: Vec::new(),
            base: base.convert(),
        };
        for (index, value) in spec.wrong_solutions.iter().enumerate() {
            let field = format!("{CHALLENGE_FIELD}.wrong[{index}]");
            let (inputs, reason) = match value.is_object() {
                true => parse_at(&field, value).map(
                    |MistakeSpec {
                         inputs,
                         explanation: reason,
                     }| (inputs, reason),
                )?,
                false => (parse_at(&field, value)?, None),
            };
            challenge.wrong.push(inputs);
            challenge.failure_reasons.push(reason);
        }
        check_unique(
            &format!("{CHALLENGE_FIELD}.moves"),
            challenge.moves.iter().map(|authored_move| &authored_move.name),
        )?;
        for (key, patterns) in challenge.allowed.iter().flat_map(Allowed::object_lists) {
            let field = format!("{CHALLENGE_FIELD}.allow.{key}");
            check_length(&field, patterns.len(), 0..=MAX_EXCEPTIONS)?;
            let is_valid = |pattern: &str| {
                pattern
                    .split_once(' ')
                    .is_some_and(|(kind, _)| key != "force" || matches!(kind, "Pod" | "*"))
            };
            if let Some(pattern) = patterns.into_iter().find(|pattern| !is_valid(pattern)) {
                return Err(invalid_value_error(field, pattern, "Pod shop/web-1, Pod shop/*"));
            }
        }
        challenge.validate_settings()?;
        challenge.validate_solutions()?;
        let scenario = challenge.draft(&challenge.default_options())?.to_scenario()?;
        challenge.goals = Goal::read_list(CHALLENGE_FIELD, &spec.goals, 1, &scenario)?;
        challenge.endings =
            Goal::read_at(&format!("{CHALLENGE_FIELD}.endings"), &spec.endings, 0, &scenario)?;
        Ok(challenge)
    }

    /// Simulates the challenge's initial state.
    pub fn start(&self) -> Result<Attempt, LessonError> {
        Attempt::new(self.clone().into(), self.default_options())
    }

    /// The first correct solution: commands, or lines of the form `setting: option`.
    pub fn solution(&self, lang: Lang) -> Vec<String> {
        self.solution_for(&ReaderLanguage::new(lang.tag(), ""))
    }

    pub(super) fn solution_for(&self, language: &ReaderLanguage) -> Vec<String> {
        if self.settings.is_empty() {
            return self.right[0].clone();
        }
        let lines = self
            .settings
            .iter()
            .zip(self.options_for_solution(&self.right[0]))
            .map(|(setting, option)| {
                let option = language.plain_text(&setting.options[option].label);
                tr!(
                    language.generated_text_lang,
                    lesson_labelled_value,
                    label = language.plain_text(&setting.label),
                    value = option
                )
            });
        lines.collect()
    }

    /// Simulates a solution. A failed command is an error even in a wrong solution. Otherwise, a wrong solution could
    /// leave a goal unmet only because of a typo, and so pass its check.
    pub(super) fn try_solution(&self, solution: &[String], lang: Lang) -> Result<Attempt, String> {
        let attempt = Attempt::new(self.clone().into(), self.options_for_solution(solution));
        let mut attempt = attempt.map_err(|error| error.describe(lang))?;
        for input in solution.iter().filter(|_| self.settings.is_empty()) {
            if let Some(reply) = attempt
                .apply_input(input, lang)
                .filter(|reply| reply.outcome.failed || reply.editor.is_some())
            {
                return Err(describe_failure(
                    reply.entries.last().map_or(input, |entry| &entry.command),
                    &reply.outcome,
                    lang,
                ));
            }
        }
        Ok(attempt)
    }

    pub(super) fn find_move(&self, input: &str) -> Option<AuthoredMove> {
        self.moves
            .iter()
            .find_map(|authored_move| authored_move.resolve(input))
    }

    /// Whether a later move can change what has already happened.
    pub(super) fn can_change_past(&self) -> bool {
        let has_overrides = self
            .moves
            .iter()
            .any(|authored_move| !authored_move.action.overrides.is_empty());
        has_overrides || self.commands_at.is_some() || !self.settings.is_empty()
    }

    /// For each setting, the option that `solution` names, or the default.
    fn options_for_solution(&self, solution: &[String]) -> Vec<usize> {
        let named_option = |setting: &Setting| {
            setting
                .options
                .iter()
                .position(|option| solution.contains(&option.name))
        };
        self.settings
            .iter()
            .map(|setting| named_option(setting).unwrap_or(0))
            .collect()
    }

    fn default_options(&self) -> Vec<usize> {
        vec![0; self.settings.len()]
    }

    /// The scenario with the chosen option of each setting.
    pub(super) fn draft(&self, chosen_options: &[usize]) -> Result<ScenarioDraft, LessonError> {
        let mut draft: ScenarioDraft = self.base.clone().convert();
        for (index, (setting, &option)) in self.settings.iter().zip(chosen_options).enumerate() {
            draft.apply_overrides(
                format!("{CHALLENGE_FIELD}.settings[{index}].options[{option}].set"),
                &setting.options[option].overrides,
            )?;
        }
        Ok(draft)
    }

    fn option_names(&self) -> impl Iterator<Item = &String> {
        self.settings
            .iter()
            .flat_map(|setting| &setting.options)
            .map(|option| &option.name)
    }

    fn validate_settings(&self) -> Result<(), LessonError> {
        let field = format!("{CHALLENGE_FIELD}.settings");
        check_length(&field, self.settings.len(), 0..=MAX_ENTRIES)?;
        for (index, setting) in self.settings.iter().enumerate() {
            check_length(
                &format!("{field}[{index}].options"),
                setting.options.len(),
                2..=MAX_ENTRIES,
            )?;
        }
        check_unique(&field, self.option_names())?;
        if let Some(manifest) = &self.manifest {
            let places = manifest.split('$').skip(1).filter_map(|rest| {
                rest.split(|character: char| !character.is_ascii_digit())
                    .next()?
                    .parse::<usize>()
                    .ok()
            });
            let (places, count) = (Vec::from_iter(places), self.settings.len());
            if count == 0 {
                return Err(requires_error(format!("{CHALLENGE_FIELD}.manifest"), "settings"));
            } else if places.len() != count || !(1..=count).all(|number| places.contains(&number)) {
                return Err(LessonError::new(format!("{CHALLENGE_FIELD}.manifest"), |lang| {
                    tr!(lang, lesson_manifest_places, count = count)
                }));
            }
        }
        for name in self.option_names() {
            self.draft(&self.options_for_solution(std::slice::from_ref(name)))?
                .to_scenario()?;
        }
        Ok(())
    }

    fn validate_solutions(&self) -> Result<(), LessonError> {
        for (key, solutions, min) in [("right", &self.right, 1), ("wrong", &self.wrong, 0)] {
            check_length(
                &format!("{CHALLENGE_FIELD}.{key}"),
                solutions.len(),
                min..=MAX_ENTRIES,
            )?;
            for (index, solution) in solutions.iter().enumerate() {
                let field = format!("{CHALLENGE_FIELD}.{key}[{index}]");
                check_length(&field, solution.len(), 1..=MAX_INPUTS)?;
                if self.wait.is_none()
                    && self.settings.is_empty()
                    && solution.iter().any(|input| wait_argument(input).is_some())
                {
                    return Err(requires_error(field, "wait"));
                }
                let unknown = solution
                    .iter()
                    .find(|&name| !self.option_names().any(|known| known == name));
                if let Some(name) = unknown.filter(|_| !self.settings.is_empty()) {
                    return Err(unknown_name_error(
                        &field,
                        name,
                        self.option_names().map(String::as_str),
                    ));
                }
            }
        }
        Ok(())
    }
}
