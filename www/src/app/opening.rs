use crate::cluster::Sample;
use crate::hooks::{Desk, address};
use crate::state::{Inputs, LensState, Lesson, Screen, Script, Shared};
use std::rc::Rc;

/// What is opened at first.
#[derive(Clone, PartialEq, Debug)]
pub enum Opening {
    /// What was carried over a new start of the page, or what its address carries, and otherwise a sample.
    Address,
    /// Nothing yet.
    Nothing,
    /// A cluster that comes with the visualizer.
    Sample(Sample),
    /// A scenario that comes with it.
    Lesson(Lesson),
    /// What a link carries: everything of it from `#` on.
    Link(Rc<str>),
    /// What was saved after a failure.
    Rescued(Rc<str>),
    /// A scenario, and the state in which its lens starts.
    Script(Script, Box<LensState>),
    /// A text with this name.
    Text(Rc<str>, Rc<str>),
}

impl Opening {
    /// Opens it.
    pub fn open(&self, desk: &Desk) {
        match self {
            Opening::Address => {
                desk.open_page();
                if desk.view().screen == Screen::Lesson {
                    desk.open_route(&address());
                }
            }
            Opening::Nothing => {}
            Opening::Sample(sample) => {
                desk.enter_workbench();
                desk.open_sample(*sample);
            }
            Opening::Lesson(lesson) => desk.open_lesson(*lesson),
            Opening::Link(link) => {
                if !desk.open_route(link) {
                    desk.open_link(link);
                }
            }
            Opening::Rescued(content) => {
                if let Some(shared) = Shared::of_content(content) {
                    desk.open_shared(shared);
                }
            }
            Opening::Script(script, state) => desk.open_script_in(script.clone(), (**state).clone()),
            Opening::Text(name, text) => {
                desk.open_files(Inputs::one(&**name, text.as_bytes().to_vec()));
            }
        }
    }
}
