//! The JSON that the lesson player in the npm package receives. `web/npm/src/lesson-types.ts` is generated from these
//! types.

use crate::figure::Frame;
use crate::picture::{Clip, Group, Keyframe, is_default};
use kubeloupe_engine::scenario_file::ScenarioFile;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The size of the area for a lesson's picture, in CSS pixels.
#[derive(Clone, Copy, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Layout {
    pub(super) width: f64,
    /// The picture grows to this height, and exceeds it only if its content needs more.
    #[cfg_attr(test, ts(optional))]
    pub(super) height: Option<f64>,
}

/// The sizes at which to draw a lesson.
#[derive(Clone, Copy, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct Layouts {
    #[cfg_attr(test, ts(optional))]
    pub(super) narrow: Option<Layout>,
    #[cfg_attr(test, ts(optional))]
    pub(super) wide: Option<Layout>,
}

/// A frame file that was compiled from a lesson.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct LessonFile {
    /// The version of the frame file format.
    #[cfg_attr(test, ts(type = "1"))]
    pub kubeloupe_figure: u32,
    pub title: String,
    /// The language of the labels in pictures.
    #[cfg_attr(test, ts(type = "'en' | 'zh-Hans'"))]
    pub lang: &'static str,
    /// The view that draws the lesson.
    #[cfg_attr(test, ts(type = "'deletion' | 'nodes' | 'expectations' | 'hash'"))]
    pub lens: &'static str,
    pub source: ScenarioFile,
    /// The top-level steps with plain captions, for viewers that do not support scenes.
    pub frames: Vec<Frame>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) narrow: Option<SceneSheet>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) wide: Option<SceneSheet>,
    pub(super) lesson: Script,
}

/// The pictures of all scenes in one layout.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SceneSheet {
    pub width: f64,
    /// The height of the tallest picture.
    pub height: f64,
    /// Each distinct group, once.
    pub groups: Vec<Group>,
    /// For each frame, indexes into `groups`, from back to front.
    pub frames: Vec<Vec<usize>>,
    /// The number of variants that fit side by side, 16 px apart: all of them, or 1.
    pub columns: usize,
    /// For each scene and variant, the animation from the previous scene. Its last keyframe is the scene's picture.
    pub scenes: Vec<Vec<Vec<Keyframe>>>,
    /// For each scene and variant, the animation that plays when the reader checks the scene's question. It has no
    /// variants if nothing plays.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub results: Vec<Vec<Vec<Keyframe>>>,
    /// Absent if there is no slider, or if the values are in a file of their own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub values: Option<ValueSheet>,
}

/// The runs of all sliders in one layout.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct ValueSheet {
    pub groups: Vec<Group>,
    /// For each scene and value, the animation from the start of the run.
    pub scenes: Vec<Vec<Vec<Keyframe>>>,
}

/// The text and structure of a lesson.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Script {
    /// The lesson's language that best matches the requested one.
    pub lang: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<RichText>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question: Option<RichText>,
    /// Replacements for the player's own strings.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(test, ts(type = "Record<string, string>"))]
    pub strings: BTreeMap<String, String>,
    /// The labels of the variants.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub variants: Vec<RichText>,
    /// The glossary entries that the text mentions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub terms: Vec<Term>,
    /// The lesson starts with the first scene. The scenes of an option's own steps (a side branch) follow the scene
    /// that offers the option.
    pub scenes: Vec<Scene>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub challenge: Option<ChallengeIntro>,
}

/// Text with its language tag.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RichText {
    pub(super) lang: String,
    pub(super) spans: Vec<Span>,
}

/// Characters with one style. Render `text` as text, never as markup.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Span {
    pub text: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub code: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    pub emphasis: bool,
    #[serde(default, skip_serializing_if = "is_default")]
    pub strong: bool,
    /// An index into the lesson's `terms`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub term: Option<usize>,
    /// The key under which the lesson's `strings` can replace this generated text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key: Option<&'static str>,
    /// The time that this generated text states.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seconds: Option<f64>,
}

/// A glossary entry.
#[derive(PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Term {
    pub name: &'static str,
    pub definition: &'static str,
}

/// One page of a lesson. `next` and `back` are indexes into the lesson's `scenes`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Scene {
    /// The caption, the question or the challenge's task.
    pub text: RichText,
    /// The point that the step makes. It can give away the answer to the scene's question.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub heading: Option<RichText>,
    /// The index among the top-level steps. Absent in a side branch.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub step: Option<usize>,
    /// The virtual time.
    pub seconds: f64,
    /// The number of simulation steps so far.
    pub position: usize,
    /// The variant that the scene is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub variant: Option<usize>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub goals: Vec<GoalState>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub question: Option<Question>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slider: Option<Slider>,
    /// A scene with options has no `next`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub options: Vec<SceneOption>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<usize>,
    /// In the last scene of a side branch, the scene whose option led to that branch.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub back: Option<usize>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct GoalState {
    pub text: RichText,
    pub met: bool,
    /// Whether the goal can no longer be met.
    #[serde(default, skip_serializing_if = "is_default")]
    pub failed: bool,
    /// If the state changes during the animation, the simulation step at which it does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<usize>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Question {
    /// Whether the reader selects any number of answers instead of one.
    pub multiple: bool,
    pub answers: Vec<Answer>,
    /// The explanation of the correct answer.
    #[serde(rename = "why")]
    pub explanation: RichText,
    /// The commands that run when the reader checks the answer, one on each line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// The states of the scene's goals after the result has played.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub goals: Vec<GoalState>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct Slider {
    pub label: RichText,
    pub values: Vec<SliderValue>,
    /// The index of the value that the scene's picture shows.
    pub default: usize,
    /// Whether the values are a few alternatives, instead of points on a scale.
    #[serde(rename = "switch", default, skip_serializing_if = "is_default")]
    pub is_switch: bool,
    /// If present, the reader can type any text of up to this many characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub max_length: Option<usize>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plot: Option<Plot>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(super) struct SliderValue {
    /// The value as text.
    pub name: String,
    pub label: RichText,
    /// The explanation of this value's outcome.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub text: Option<RichText>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// Indexes into the scene's `goals`.
    pub met_goals: Vec<usize>,
    /// The height of the plot's bar, as a count or in seconds. Absent if the event never happens.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount: Option<f64>,
    /// The label of the plot's bar.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcome: Option<RichText>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Plot {
    pub label: RichText,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub threshold: Option<Threshold>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Threshold {
    /// The index of the last value below the line.
    pub above: usize,
    pub label: RichText,
}

/// A slider's value that the engine has simulated on demand.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct DrawnValue {
    pub(super) value: SliderValue,
    /// The animation from the start of the run.
    pub clip: Clip,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Answer {
    pub label: RichText,
    pub correct: bool,
    /// The object in the picture, such as `Pod shop/web-1`, that the reader can click to select this answer.
    #[serde(rename = "on", default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// The explanation that is shown if the answer is selected but wrong, or correct but not selected.
    #[serde(rename = "why", default, skip_serializing_if = "Option::is_none")]
    pub explanation: Option<RichText>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SceneOption {
    pub label: RichText,
    /// What the reader clicks in the picture to see this option, such as `Pod shop/web-1`. It might not be drawn.
    #[serde(rename = "on", default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// The commands that the option stands for, one on each line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// The index of the scene that the option leads to.
    pub scene: usize,
    /// Whether the option continues with the next step, instead of starting a side branch.
    #[serde(rename = "main", default, skip_serializing_if = "is_default")]
    pub is_main: bool,
}

/// What can be shown of a challenge without the engine.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct ChallengeIntro {
    /// The scene with the task, the goals and the first picture.
    pub scene: usize,
    pub hint: RichText,
    pub solution: Vec<RichText>,
    /// Whether the reader can type commands.
    pub kubectl: bool,
    /// The namespace of commands without `-n`.
    pub namespace: String,
    /// The virtual seconds that the Wait button skips. Absent if each move runs the cluster until it is idle.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub wait: Option<f64>,
    /// Whether the reader has to find a fault with kubectl.
    #[serde(default, skip_serializing_if = "is_default")]
    pub incident: bool,
    /// The id of the built-in lesson that explains the solution.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub debrief: Option<String>,
    /// The text in which the settings are shown, with `$1` for the first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub manifest: Option<String>,
}

/// The state of a challenge after the reader's input.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) struct Turn {
    /// The animation from the previous picture. It has no keyframes if nothing has changed.
    pub clip: Clip,
    /// The virtual time.
    pub seconds: f64,
    pub(super) goals: Vec<GoalState>,
    pub solved: bool,
    pub can_undo: bool,
    /// The moves that the reader can make, other than Wait.
    pub(super) moves: Vec<Move>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) message: Option<Message>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) output: Option<Output>,
    /// Absent until the search from this state has ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) outlook: Option<Outlook>,
}

/// Whether the reader can still solve a challenge. If that is unknown, `lost` is false and `solution` is absent.
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Outlook {
    /// Whether a goal can no longer be met, or no offered move leads to a solution.
    pub lost: bool,
    /// Reports a dead end in which no goal has failed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<RichText>,
    /// The remaining steps of a solution.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub solution: Option<Vec<RichText>>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Move {
    /// The input that performs this move.
    pub id: String,
    pub label: RichText,
    /// What the reader clicks in the picture to see this move, such as `Pod shop/web-1`.
    #[serde(rename = "on", default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// The heading under which this move is listed, together with similar moves.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<RichText>,
    /// For an option of a setting, whether it is the current one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub selected: Option<bool>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Message {
    #[cfg_attr(test, ts(type = "'neutral' | 'right' | 'wrong'"))]
    pub tone: &'static str,
    pub text: RichText,
}

/// The result of a kubectl command.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Output {
    /// The lines of a block before its last one.
    pub earlier: Vec<kubeloupe_engine::kubectl::internal::LogEntry>,
    #[serde(flatten)]
    pub last: kubeloupe_engine::kubectl::internal::LogEntry,
    /// A text that the reader must edit before the last line runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub editor: Option<kubeloupe_engine::kubectl::internal::Editor>,
}
