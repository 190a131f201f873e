//! Opens lessons, and moves between them and the workbench.

use super::Desk;
use super::desk::Next;
use super::reload::{address, checksum};
use super::yaml::wants_yaml;
use crate::lessons;
use crate::state::{Act, LEARN_ROUTE, LESSON_FILE_ROUTE, Lens, OpenLesson, Screen, Script, unpack_text};
use kubeloupe_engine::lesson::{Lesson, is_lesson};
use kubeloupe_formats::input::Source;
use std::rc::Rc;

impl Desk {
    /// Shows the home screen, the lesson list or a lesson. Returns `false` if the fragment belongs to the workbench.
    pub fn open_route(&self, fragment: &str) -> bool {
        let route = fragment.trim_end_matches('/');
        let is_open = self
            .view()
            .lesson
            .as_ref()
            .is_some_and(|open| open.route == route);
        match Screen::from_fragment(route) {
            Screen::Lesson if !is_open => self.load_route(route),
            screen @ Screen::Lesson => self.act(Act::Show(screen)),
            screen @ (Screen::Home | Screen::LessonList) if self.host().is_page() => {
                self.act(Act::Show(screen))
            }
            _ => return false,
        }
        true
    }

    fn load_route(&self, route: &str) {
        let lang = self.view().language;
        let id = &route[LEARN_ROUTE.len() + 1..];
        let opened = if let Some(built_in) = lessons::find(id) {
            self.start_lesson(built_in.source(), route, None)
        } else if route == LESSON_FILE_ROUTE {
            Err(tr!(lang, learn_file_not_stored).to_owned())
        } else if let Some(packed) = id.strip_prefix("file/") {
            match unpack_text(packed) {
                Some(text) if wants_yaml([text.as_bytes()]) => {
                    let route = route.to_owned();
                    return self.once_yaml_is_there(move |desk| {
                        // The user can navigate away while the parser loads.
                        if !desk.host().is_page() || address().starts_with(&route) {
                            desk.load_route(&route);
                        }
                    });
                }
                Some(text) => self.start_lesson(
                    Source {
                        name: "lesson",
                        bytes: text.as_bytes(),
                    },
                    route,
                    Some(&text),
                ),
                None => Err(tr!(lang, link_broken).to_owned()),
            }
        } else {
            Err(tr!(lang, app_unknown_route, route = route))
        };
        if let Err(problem) = opened {
            if self.host().is_page() {
                self.act(Act::Show(Screen::LessonList));
            }
            self.act(Act::Problem(Some(problem.into())));
        }
    }

    /// Plays a lesson file, or reports its errors and keeps what is open. Returns `false` for any other scenario.
    pub(super) fn open_lesson_file(&self, script: &Script) -> bool {
        let source = Source {
            name: &script.name,
            bytes: script.text.as_bytes(),
        };
        // The first test also finds lessons with syntax errors. The second avoids parsing large scenarios twice.
        let found = script.text.contains("\nlesson:") || script.text.contains("lesson") && is_lesson(source);
        if found && let Err(problem) = self.start_lesson(source, LESSON_FILE_ROUTE, Some(&script.text)) {
            self.act(Act::Problem(Some(problem.into())));
        }
        found
    }

    fn start_lesson(&self, source: Source<'_>, route: &str, file: Option<&str>) -> Result<(), String> {
        let lesson = Lesson::read(source).map_err(|error| error.describe(self.view().language))?;
        self.act(Act::Problem(None));
        self.act(Act::StartLesson(Rc::new(OpenLesson {
            lesson: lesson.into(),
            id: file.map_or_else(
                || source.name.to_owned(),
                |text| format!("file-{:08x}", checksum(text)),
            ),
            route: route.to_owned(),
            file: file.map(str::to_owned),
        })));
        Ok(())
    }

    /// Shows the workbench if another screen covers it.
    pub fn enter_workbench(&self) {
        if self.view().screen != Screen::Workbench {
            self.act(Act::Look(
                self.host().wishes().map_or(Lens::Deletion, |wishes| wishes.lens),
            ));
        }
    }

    /// Plays one of a lesson's scenarios in the lesson's view.
    pub fn open_in_workbench(&self, lesson: &Lesson, scenario: &str) {
        self.act(Act::Look(lesson.view));
        let script = Script {
            name: lesson.title.plain(self.view().language).into(),
            text: scenario.into(),
            files: [].into(),
            minor: None,
            reconcilers: true,
        };
        self.open_script(script, Next::Plays(None));
    }
}
