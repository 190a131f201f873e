//! The app's screens and their routes.

use kubeloupe_engine::lesson::Lesson;
use std::fmt;
use std::rc::Rc;

/// The route of the lesson list, and the prefix of every lesson's route.
pub const LEARN_ROUTE: &str = "#/learn";

/// The route of a lesson file. A link appends a slash and the packed text.
pub const LESSON_FILE_ROUTE: &str = "#/learn/file";

/// What fills the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Screen {
    Home,
    LessonList,
    Lesson,
    Workbench,
}

impl Screen {
    /// The screen for a URL fragment. The workbench handles links and reports unknown routes.
    pub fn from_fragment(fragment: &str) -> Self {
        let route = fragment.trim_end_matches('/');
        match route.strip_prefix(LEARN_ROUTE) {
            Some("") => Screen::LessonList,
            Some(rest) if rest.starts_with('/') => Screen::Lesson,
            None if matches!(route, "" | "#") => Screen::Home,
            _ => Screen::Workbench,
        }
    }

    /// The value of `data-screen`, for style sheets.
    pub fn name(self) -> &'static str {
        match self {
            Screen::Home => "home",
            Screen::LessonList => "lessons",
            Screen::Lesson => "lesson",
            Screen::Workbench => "workbench",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// Follows the operating system.
    #[default]
    System,
    Light,
    Dark,
}

/// A dialog over the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sheet {
    Open,
    LiveCluster,
    Drawings,
    Scenarios,
    Share,
    Help,
    /// The simulated version and controllers.
    Version,
    /// What was skipped or assumed while reading the input.
    Notes,
    /// The text of the rule with this id.
    Rule(&'static str),
}

/// A lesson that is ready to play.
pub struct OpenLesson {
    pub lesson: Rc<Lesson>,
    /// Identifies the stored progress: the id of a built-in lesson, or a file's checksum.
    pub id: String,
    /// The URL fragment while the lesson is shown.
    pub route: String,
    /// The file's text, unless the lesson is built in.
    pub file: Option<String>,
}

impl PartialEq for OpenLesson {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lesson, &other.lesson)
    }
}

impl fmt::Debug for OpenLesson {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.id)
    }
}
