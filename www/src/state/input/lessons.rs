//! Recognises lessons, puzzles, courses and progress files among the inputs. The workbench passes them to its host.

use super::detect::is_scenario_text;
use super::{Input, Inputs};
use kubeloupe_figures::lesson;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::scenario::internal::has_tree_or_steps;
use kubeloupe_puzzle::is_puzzle;
use serde::Serialize;
use serde_json::Value;
use std::borrow::Cow;

const COURSE_KEY: &str = "kubeloupeCourse";

/// A file with its classification. The host relies on it, and does not examine the text again.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OpenedFile<'a> {
    name: &'a str,
    text: Cow<'a, str>,
    /// Whether it is UTF-8 or UTF-16. If not, `text` has lost characters.
    is_text: bool,
    format: Format,
    /// Whether it is a puzzle, a scenario with a `lesson` section, or the frame file of one.
    is_lesson: bool,
}

#[derive(Serialize, Clone, Copy, PartialEq, Debug)]
#[serde(rename_all = "lowercase")]
enum Format {
    Course,
    Frames,
    Progress,
    Puzzle,
    Other,
}

impl Inputs {
    /// The classified files, or `None` if they are a cluster or a plain scenario.
    pub fn lessons(&self) -> Option<Vec<OpenedFile<'_>>> {
        let files = Vec::from_iter(self.files.iter().map(classify));
        // A folder of dumps stays a cluster even if it has a lesson, unless the lesson references them all.
        let has_objects = self.files.iter().zip(&files).any(|(input, file)| {
            !file.is_lesson
                && file.format != Format::Progress
                && (input.blob.is_some() || file.text.contains("apiVersion"))
        });
        let is_playable = files.iter().any(|file| file.format == Format::Course)
            || files.iter().any(|file| file.is_lesson) && (!has_objects || self.scenario().is_some());
        let is_class = !has_objects && files.iter().any(|file| file.format == Format::Progress);
        (is_playable || is_class).then_some(files)
    }
}

pub fn classify(file: &Input) -> OpenedFile<'_> {
    let (name, (text, is_text)) = (file.name.as_str(), text(file));
    // Searching first avoids parsing large scenarios twice, and also finds lessons with syntax errors.
    let mentions_lesson = text.contains("lesson");
    let (format, is_lesson) = if has_json_key(&text, COURSE_KEY) {
        (Format::Course, false)
    } else if has_json_key(&text, "kubeloupeFigure") {
        (Format::Frames, mentions_lesson)
    } else if has_json_key(&text, "kubeloupeProgress") {
        (Format::Progress, false)
    } else if is_puzzle(&text) {
        (Format::Puzzle, is_scenario_text(name, &text))
    } else {
        let source = Source {
            name,
            bytes: text.as_bytes(),
        };
        let has_section = || text.contains("\nlesson:") || lesson::is_lesson(source);
        (
            Format::Other,
            is_scenario_text(name, &text) && (mentions_lesson && has_section() || has_tree_or_steps(source)),
        )
    };
    OpenedFile {
        name,
        text,
        is_text,
        format,
        is_lesson,
    }
}

/// Whether a file lists the lessons of a course.
pub fn is_course_list(file: &Input) -> bool {
    has_json_key(&text(file).0, COURSE_KEY)
}

/// Whether a JSON object has a top-level key. A damaged one may have it anywhere, so that its reader reports the error.
fn has_json_key(text: &str, key: &str) -> bool {
    let text = text.trim_start();
    let first_value = || {
        serde_json::Deserializer::from_str(text)
            .into_iter::<Value>()
            .next()
    };
    // JSON has no comments, but people write them.
    text.starts_with(['{', '/'])
        && text.contains(&format!("\"{key}\""))
        && first_value().is_some_and(|json| json.map_or(true, |json| json.get(key).is_some()))
}

/// A file's text, and whether its bytes could be decoded. If not, the rest of it still tells what the file was meant to be.
fn text(file: &Input) -> (Cow<'_, str>, bool) {
    /// A larger file that is not text can only be a compressed dump.
    const MAX_DAMAGED_BYTES: usize = 4 << 20;
    match str::from_utf8(&file.bytes) {
        Ok(text) => (text.into(), true),
        Err(_) if file.bytes.len() > MAX_DAMAGED_BYTES => (Cow::default(), false),
        Err(_) => (String::from_utf8_lossy(&file.bytes), false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSON: &str = "kubeloupe: v1\nlesson: {steps: [{say: a}]}\n";
    const POD: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: lesson}\n";

    /// Whether each file is a lesson, if the files go to the player.
    fn classify(texts: &[&str]) -> Option<Vec<bool>> {
        let file =
            |(index, text): (usize, &&str)| Input::new(format!("{index}.yaml"), text.as_bytes().to_vec());
        let inputs = Inputs {
            files: texts.iter().enumerate().map(file).collect(),
            ..Inputs::default()
        };
        Some(inputs.lessons()?.iter().map(|file| file.is_lesson).collect())
    }

    #[test]
    fn lessons_and_course_lists_go_to_the_player() {
        let list = r#"{ "kubeloupeCourse": 1, "lessons": ["1.yaml"] }"#;
        let frames = r#"{ "kubeloupeFigure": 1, "lesson": {} }"#;
        assert_eq!(classify(&[LESSON]), Some(vec![true]));
        assert_eq!(classify(&["kubeloupe: v1\nlesson: [\n"]), Some(vec![true]));
        assert_eq!(
            classify(&[LESSON, frames, "notes"]),
            Some(vec![true, true, false])
        );
        assert_eq!(classify(&[list, LESSON, POD]), Some(vec![false, true, false]));
        assert_eq!(classify(&[list]), Some(vec![false]));
        let with_file = format!("{LESSON}files: [1.yaml]\n");
        assert_eq!(classify(&[&with_file, POD]), Some(vec![true, false]));
    }

    #[test]
    fn format_depends_on_top_level_keys_even_in_a_damaged_file() {
        for (text, format) in [
            (r#"{ "kubeloupeCourse": 1, "lessons": [] }"#, Format::Course),
            (r#"{ "kubeloupeCourse": 1, "lessons": ["#, Format::Course),
            (r#"{ "kubeloupeFigure": 1 }"#, Format::Frames),
            ("kubeloupe: v1\npuzzle: [\n", Format::Puzzle),
            (
                r#"{ "kind": "ConfigMap", "data": { "kubeloupeCourse": "1" } } {}"#,
                Format::Other,
            ),
            (LESSON, Format::Other),
        ] {
            let file = Input::new("file", text.as_bytes());
            assert_eq!(super::classify(&file).format, format, "{text}");
        }
    }

    #[test]
    fn puzzles_go_to_the_player() {
        let (yaml, json) = ("kubeloupe: v1\npuzzle: [\n", r#"{"kubeloupe":"v1","puzzle":{}}"#);
        assert_eq!(classify(&[yaml, json, LESSON]), Some(vec![true; 3]));
        assert_eq!(classify(&["kubeloupe: v1\ntitle: A puzzle\n"]), None);
    }

    #[test]
    fn progress_files_go_to_the_host_unless_they_are_among_dumps() {
        let progress = r#"{ "kubeloupeProgress": 1, "lessons": [{ "title": "The apiVersion" }] }"#;
        assert_eq!(classify(&[progress, "notes"]), Some(vec![false; 2]));
        assert_eq!(classify(&[progress, POD]), None);
    }

    #[test]
    fn clusters_and_plain_scenarios_stay_in_the_workbench() {
        assert_eq!(classify(&[POD]), None);
        assert_eq!(classify(&["kubeloupe: v1\ntitle: Not a lesson\n"]), None);
        assert_eq!(classify(&[LESSON, LESSON, POD]), None);
    }
}
