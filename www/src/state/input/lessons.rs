//! Recognises lessons, puzzles and courses among the inputs. The workbench passes them to its host, which plays them.

use super::{Input, Inputs, is_scenario};
use kubeloupe_engine::lesson;
use kubeloupe_formats::input::Source;
use kubeloupe_puzzle::is_puzzle;
use serde_json::{Value, json};

impl Inputs {
    /// Each file as `{ name, text, isLesson }`, or `None` if the files are a cluster or a plain scenario.
    /// A puzzle counts as a lesson.
    pub fn lessons(&self) -> Option<Value> {
        let is_played = |file| is_lesson(file) || is_puzzle(text(file)) && is_scenario(file);
        let lessons: Vec<bool> = self.files.iter().map(is_played).collect();
        let files = || self.files.iter().zip(&lessons);
        // A folder of dumps stays a cluster even if it has a lesson, unless the lesson references them all.
        let has_objects = files().any(|(file, &is_lesson)| {
            !is_lesson && (file.blob.is_some() || text(file).contains("apiVersion"))
        });
        let is_playable = self.files.iter().any(is_course_list)
            || lessons.contains(&true) && (!has_objects || self.scenario().is_some());
        let entry = |(file, is_lesson): (&Input, &bool)| json!({ "name": file.name, "text": text(file), "isLesson": is_lesson });
        is_playable.then(|| files().map(entry).collect())
    }
}

/// Whether a file lists the lessons of a course.
pub fn is_course_list(file: &Input) -> bool {
    has_json_key(file, "kubeloupeCourse")
}

/// A scenario with a `lesson` section, or its frame file.
fn is_lesson(file: &Input) -> bool {
    let source = Source {
        name: &file.name,
        bytes: &file.bytes,
    };
    // Searching first avoids parsing large scenarios twice, and also finds lessons with syntax errors.
    let text = text(file);
    text.contains("lesson")
        && (has_json_key(file, "kubeloupeFigure")
            || is_scenario(file) && (text.contains("\nlesson:") || lesson::is_lesson(source)))
}

fn has_json_key(file: &Input, key: &str) -> bool {
    let text = text(file).trim_start_matches('\u{feff}');
    text.contains(key) && serde_json::from_str::<Value>(text).is_ok_and(|json| json.get(key).is_some())
}

fn text(file: &Input) -> &str {
    std::str::from_utf8(&file.bytes).unwrap_or_default()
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
        let files = inputs.lessons()?;
        Some(
            files
                .as_array()?
                .iter()
                .map(|file| file["isLesson"] == true)
                .collect(),
        )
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
    fn puzzles_go_to_the_player() {
        let (yaml, json) = ("kubeloupe: v1\npuzzle: [\n", r#"{"kubeloupe":"v1","puzzle":{}}"#);
        assert_eq!(classify(&[yaml, json, LESSON]), Some(vec![true; 3]));
        assert_eq!(classify(&["kubeloupe: v1\ntitle: A puzzle\n"]), None);
    }

    #[test]
    fn clusters_and_plain_scenarios_stay_in_the_workbench() {
        assert_eq!(classify(&[POD]), None);
        assert_eq!(classify(&["kubeloupe: v1\ntitle: Not a lesson\n"]), None);
        assert_eq!(classify(&[LESSON, LESSON, POD]), None);
    }
}
