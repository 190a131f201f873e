//! Opens lessons, and moves between them and the workbench.

use super::Stores;
use super::open::ScenarioStart;
use crate::browser::{address, wants_yaml};
use crate::lessons;
use crate::state::{
    LEARN_ROUTE, LESSON_FILE_ROUTE, OpenLesson, ScenarioSource, Screen, checksum, unpack_text,
};
use kubeloupe_engine::lesson::{Lesson, is_lesson};
use kubeloupe_formats::input::Source;

impl Stores {
    /// Shows the home screen, the lesson list or a lesson. Returns `false` if the fragment belongs to the workbench.
    pub fn open_route(&self, fragment: &str) -> bool {
        let route = fragment.trim_end_matches('/');
        let is_open = self
            .shell
            .state()
            .lesson
            .as_ref()
            .is_some_and(|open| open.route == route);
        match Screen::from_fragment(route) {
            Screen::Lesson if !is_open => self.load_lesson(route),
            screen @ Screen::Lesson => self.shell.show_screen(screen),
            screen @ (Screen::Home | Screen::LessonList) if self.host().is_page() => {
                self.shell.show_screen(screen)
            }
            _ => return false,
        }
        true
    }

    fn load_lesson(&self, route: &str) {
        let lang = self.shell.language();
        let id = &route[LEARN_ROUTE.len() + 1..];
        let opened = if let Some(built_in) = lessons::find(id) {
            self.start_lesson(built_in.source(), route, None)
        } else if route == LESSON_FILE_ROUTE {
            Err(tr!(lang, learn_file_not_stored).to_owned())
        } else if let Some(packed) = id.strip_prefix("file/") {
            match unpack_text(packed) {
                Some(text) if wants_yaml([text.as_bytes()]) => {
                    let route = route.to_owned();
                    return self.after_yaml(Box::new(move |stores| {
                        // The user can navigate away while the parser loads.
                        if !stores.host().is_page() || address().starts_with(&route) {
                            stores.load_lesson(&route);
                        }
                    }));
                }
                Some(text) => {
                    let (name, bytes) = ("lesson", text.as_bytes());
                    self.start_lesson(Source { name, bytes }, route, Some(&text))
                }
                None => Err(tr!(lang, link_broken).to_owned()),
            }
        } else {
            Err(tr!(lang, app_unknown_route, route = route))
        };
        if let Err(problem) = opened {
            if self.host().is_page() {
                self.shell.show_screen(Screen::LessonList);
            }
            self.shell.report(problem);
        }
    }

    /// Plays a lesson file, or reports its errors and keeps what is open. Returns `false` for any other scenario.
    pub(super) fn open_lesson_file(&self, file: &ScenarioSource) -> bool {
        let source = Source {
            name: &file.name,
            bytes: file.text.as_bytes(),
        };
        // The first test also finds lessons with syntax errors. The second avoids parsing large scenarios twice.
        let found = file.text.contains("\nlesson:") || file.text.contains("lesson") && is_lesson(source);
        if found && let Err(problem) = self.start_lesson(source, LESSON_FILE_ROUTE, Some(&file.text)) {
            self.shell.report(problem);
        }
        found
    }

    fn start_lesson(&self, source: Source<'_>, route: &str, file: Option<&str>) -> Result<(), String> {
        let lesson = Lesson::read(source).map_err(|error| error.describe(self.shell.language()))?;
        self.shell.show_lesson(OpenLesson {
            lesson: lesson.into(),
            id: file.map_or_else(
                || source.name.to_owned(),
                |text| format!("file-{:08x}", checksum(text)),
            ),
            route: route.to_owned(),
            file: file.map(str::to_owned),
        });
        Ok(())
    }

    /// Plays one of a lesson's scenarios in the lesson's view.
    pub fn open_in_workbench(&self, lesson: &Lesson, scenario: &str) {
        self.shell.show_lens(lesson.view);
        let file = ScenarioSource {
            name: lesson.title.plain(self.shell.language()).into(),
            text: scenario.into(),
            files: [].into(),
            minor: None,
            reconcilers: true,
            random_taint_order: true,
        };
        self.open_scenario(file, ScenarioStart::InLens(None));
    }
}
