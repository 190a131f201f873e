//! The exercise at the end of a lesson.

use super::error::{check_length, check_unique, invalid_value, one_of, unknown_name};
use super::format::{ChallengeSpec, Overrides, SettingSpec};
use super::goal::Goal;
use super::overrides::ScenarioDraft;
use super::{Attempt, LessonError, Text};
use crate::figure::StoryOptions;
use kubeloupe_core::object::Time;
use kubeloupe_formats::scenario::parse_duration;
use kubeloupe_formats::text::Lang;

pub(super) const FIELD: &str = "lesson.challenge";
/// The length limit of each list in a challenge.
const MAX_ENTRIES: usize = 12;

/// A task that the reader solves with kubectl commands, or by choosing settings.
#[derive(Clone)]
pub struct Challenge {
    /// The instructions.
    pub task: Text,
    /// Shown on request.
    pub hint: Text,
    /// The explanation that is shown once the challenge is solved.
    pub why: Option<Text>,
    /// The settings to choose from. Empty if the reader uses kubectl.
    pub settings: Vec<Setting>,
    /// At least one solution, as commands or option names.
    pub right: Vec<Vec<String>>,
    /// Attempts that must miss a goal.
    pub wrong: Vec<Vec<String>>,
    pub(super) goals: Vec<Goal>,
    pub(super) commands_at: Option<Time>,
    pub(super) options: StoryOptions,
    base: ScenarioDraft,
}

/// A group of options, of which the reader chooses one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    pub label: Text,
    /// The first is the default.
    pub options: Vec<SettingOption>,
}

/// One value of a setting.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SettingOption {
    /// The name by which solutions refer to this option.
    pub name: String,
    pub label: Text,
    set: Overrides,
}

impl From<SettingSpec> for Setting {
    fn from(spec: SettingSpec) -> Self {
        let options = spec.options.into_iter().map(|option| SettingOption {
            label: option
                .label
                .unwrap_or_else(|| Text::literal(|_| option.name.clone())),
            name: option.name,
            set: option.set,
        });
        Setting {
            label: spec.label,
            options: options.collect(),
        }
    }
}

impl Challenge {
    pub(super) fn new(
        spec: ChallengeSpec,
        mut base: ScenarioDraft,
        options: StoryOptions,
    ) -> Result<Self, LessonError> {
        base.remove("actions");
        base.remove("expect");
        base.apply(format!("{FIELD}.set"), &spec.set)?;
        let commands_at = spec.commands_at.map(|text| match parse_duration(&text) {
            _ if !spec.settings.is_empty() => Err(one_of(FIELD, "commandsAt, settings")),
            Some(duration) if duration.0 >= 0 => Ok(Time::START + duration),
            _ => Err(invalid_value(format!("{FIELD}.commandsAt"), &text, "1s, 2m")),
        });
        let mut challenge = Challenge {
            task: spec.task,
            hint: spec.hint,
            why: spec.why,
            settings: spec.settings.into_iter().map(Setting::from).collect(),
            right: spec.right,
            wrong: spec.wrong,
            goals: Vec::new(),
            commands_at: commands_at.transpose()?,
            options,
            base,
        };
        challenge.validate_settings()?;
        challenge.validate_solutions()?;
        check_length(&format!("{FIELD}.goals"), spec.goals.len(), 1..=MAX_ENTRIES)?;
        let scenario = challenge.draft(&challenge.defaults())?.read()?;
        for (index, goal) in spec.goals.into_iter().enumerate() {
            challenge
                .goals
                .push(Goal::new(&format!("{FIELD}.goals[{index}]"), goal, &scenario)?);
        }
        Ok(challenge)
    }

    /// Simulates the challenge's initial state.
    pub fn start(&self) -> Result<Attempt, LessonError> {
        Attempt::new(self.clone().into(), self.defaults())
    }

    /// The first right solution: commands, or lines of the form `setting: option`.
    pub fn solution(&self, lang: Lang) -> Vec<String> {
        if self.settings.is_empty() {
            return self.right[0].clone();
        }
        let lines = self
            .settings
            .iter()
            .zip(self.chosen_by(&self.right[0]))
            .map(|(setting, option)| {
                let option = setting.options[option].label.plain(lang);
                tr!(
                    lang,
                    lesson_setting_value,
                    setting = setting.label.plain(lang),
                    option = option
                )
            });
        lines.collect()
    }

    /// For each setting, the option that `solution` names, or the default.
    pub(super) fn chosen_by(&self, solution: &[String]) -> Vec<usize> {
        let named = |setting: &Setting| {
            setting
                .options
                .iter()
                .position(|option| solution.contains(&option.name))
        };
        self.settings
            .iter()
            .map(|setting| named(setting).unwrap_or(0))
            .collect()
    }

    fn defaults(&self) -> Vec<usize> {
        vec![0; self.settings.len()]
    }

    /// The scenario with the chosen option of each setting.
    pub(super) fn draft(&self, chosen: &[usize]) -> Result<ScenarioDraft, LessonError> {
        let mut draft = self.base.clone();
        for (index, (setting, &option)) in self.settings.iter().zip(chosen).enumerate() {
            draft.apply(
                format!("{FIELD}.settings[{index}].options[{option}].set"),
                &setting.options[option].set,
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
        let field = format!("{FIELD}.settings");
        check_length(&field, self.settings.len(), 0..=MAX_ENTRIES)?;
        for (index, setting) in self.settings.iter().enumerate() {
            check_length(
                &format!("{field}[{index}].options"),
                setting.options.len(),
                2..=MAX_ENTRIES,
            )?;
        }
        check_unique(&field, self.option_names())?;
        for name in self.option_names() {
            self.draft(&self.chosen_by(std::slice::from_ref(name)))?.read()?;
        }
        Ok(())
    }

    fn validate_solutions(&self) -> Result<(), LessonError> {
        for (key, solutions, min) in [("right", &self.right, 1), ("wrong", &self.wrong, 0)] {
            check_length(&format!("{FIELD}.{key}"), solutions.len(), min..=MAX_ENTRIES)?;
            for (index, solution) in solutions.iter().enumerate() {
                let field = format!("{FIELD}.{key}[{index}]");
                check_length(&field, solution.len(), 1..=MAX_ENTRIES)?;
                let unknown = solution
                    .iter()
                    .find(|&name| !self.option_names().any(|known| known == name));
                if let Some(name) = unknown.filter(|_| !self.settings.is_empty()) {
                    return Err(unknown_name(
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
