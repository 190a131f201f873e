use crate::cluster::Sample;
use crate::hooks::address;
use crate::state::{ExampleScenario, Inputs, LensState, ScenarioSource, Screen, SharedCluster};
use crate::store::Stores;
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
    Lesson(ExampleScenario),
    /// What a link carries: everything of it from `#` on.
    Link(Rc<str>),
    /// What was saved after a failure.
    Rescued(Rc<str>),
    /// A scenario, and the state in which its lens starts.
    Script(ScenarioSource, Box<LensState>),
    /// A text with this name.
    Text(Rc<str>, Rc<str>),
}

impl Opening {
    /// Opens it.
    pub fn open(&self, stores: &Stores) {
        match self {
            Opening::Address => {
                stores.open_page();
                if stores.shell.state().screen == Screen::Lesson {
                    stores.open_route(&address());
                }
            }
            Opening::Nothing => {}
            Opening::Sample(sample) => {
                stores.shell.enter_workbench();
                stores.open_sample(*sample);
            }
            Opening::Lesson(lesson) => stores.open_example(*lesson),
            Opening::Link(link) => {
                if !stores.open_route(link) {
                    stores.open_link(link);
                }
            }
            Opening::Rescued(content) => {
                if let Some(shared) = SharedCluster::of_content(content) {
                    stores.open_shared(shared);
                }
            }
            Opening::Script(script, state) => stores.open_scenario_in(script.clone(), (**state).clone()),
            Opening::Text(name, text) => {
                stores.open_files(Inputs::one(&**name, text.as_bytes().to_vec()));
            }
        }
    }
}
