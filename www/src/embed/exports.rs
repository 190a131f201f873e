use super::openings;
use super::slot::{Props as SlotProps, Slot};
use crate::app::{App, AppProps, Listener, Opening};
use crate::cluster::Sample;
use crate::host::{Controls, ElementOptions, Host};
use crate::lessons;
use crate::state::{ExampleScenario, LEARN_ROUTE, Lens, LensSource, Theme};
use crate::store::Stores;
use crate::ui::StepCommand;
use js_sys::Function;
use kubeloupe_engine::examples::Example;
use kubeloupe_formats::text::Lang;
use std::cell::Cell;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::Element;
use yew::AppHandle;

/// Begins the page of its own.
#[wasm_bindgen(js_name = startPage)]
pub fn start_page() {
    yew::Renderer::<App>::with_props(AppProps {
        host: Host::page(),
        opening: Opening::Address,
        listener: None,
    })
    .render();
}

/// The names of the clusters and scenarios that come with the visualizer.
#[wasm_bindgen(js_name = sampleNames)]
pub fn sample_names() -> Vec<String> {
    let clusters = Sample::ALL.iter().map(|sample| sample.slug);
    let scenarios = Example::ALL.iter().map(|example| example.name);
    clusters.chain(scenarios).map(str::to_owned).collect()
}

/// The ids of the built-in lessons.
#[wasm_bindgen(js_name = lessonNames)]
pub fn lesson_names() -> Vec<String> {
    lessons::BUILT_IN
        .iter()
        .map(|lesson| lesson.id.to_owned())
        .collect()
}

/// How an author wants a player to be: words as they stand in the element's attributes. What is empty or not understood
/// is as the visualizer has it by default.
#[wasm_bindgen]
#[derive(Clone, Debug, Default)]
pub struct PlayerWishes {
    wishes: ElementOptions,
}

#[wasm_bindgen]
impl PlayerWishes {
    /// Reads the words of the attributes `lang`, `theme`, `lens` and `controls`.
    #[wasm_bindgen(constructor)]
    pub fn new(lang: &str, theme: &str, lens: &str, controls: &str) -> PlayerWishes {
        PlayerWishes {
            wishes: ElementOptions {
                language: (!lang.is_empty()).then(|| Lang::of_tag(lang)),
                theme: theme_of(theme),
                lens: Lens::from_slug(lens).unwrap_or_default(),
                controls: Controls::of_word(controls).unwrap_or_default(),
            },
        }
    }
}

/// A place for a visualizer in an element of a shadow root. It may be empty, and another visualizer may stand in it later.
#[wasm_bindgen]
pub struct Player {
    slot: AppHandle<Slot>,
    root: Element,
    /// What tells this place from all others, from 1 on.
    place: u32,
    /// The how manieth app stands in it.
    number: u32,
    app: Option<(Host, Listener)>,
}

thread_local! {
    /// How many places there are.
    static PLACES: Cell<u32> = const { Cell::new(0) };
}

#[wasm_bindgen]
impl Player {
    /// What `rescue` calls it.
    #[wasm_bindgen(getter)]
    pub fn place(&self) -> u32 {
        self.place
    }

    /// Makes an element a place. It stays one for ever: whoever needs places again and again keeps them.
    #[wasm_bindgen(constructor)]
    pub fn new(root: Element) -> Player {
        let slot = yew::Renderer::<Slot>::with_root_and_props(root.clone(), SlotProps::default());
        Player {
            slot: slot.render(),
            root,
            place: PLACES.with(|places| {
                places.set(places.get() + 1);
                places.get()
            }),
            number: 0,
            app: None,
        }
    }

    /// Puts a visualizer there. `tell` is called with `step`, `verdict` or `error` and an object that says more. It is
    /// empty until something is opened.
    pub fn begin(&mut self, wishes: &PlayerWishes, tell: Function) {
        self.end();
        self.number = self.number.wrapping_add(1);
        let host = Host::element(self.root.clone(), self.place, wishes.wishes.clone());
        self.app = Some((host, Listener::new(tell)));
        self.open(Opening::Nothing);
    }

    /// Takes the visualizer away with everything that was open in it.
    pub fn end(&mut self) {
        if let Some((_, listener)) = self.app.take() {
            listener.close();
        }
        self.slot.update(SlotProps::default());
    }

    /// Opens one of `sampleNames`. Returns whether there is one of that name.
    #[wasm_bindgen(js_name = openSample)]
    pub fn open_sample(&mut self, name: &str) -> bool {
        let sample = Sample::of_slug(name).map(Opening::Sample);
        let opening = sample.or_else(|| ExampleScenario::of_slug(name).map(Opening::Lesson));
        let opening = opening.or_else(|| Some(openings::example(Example::find(name)?, self.lens())));
        let is_known = opening.is_some();
        opening.into_iter().for_each(|opening| self.open(opening));
        is_known
    }

    /// Opens one of `lessonNames`. Returns whether it exists.
    #[wasm_bindgen(js_name = openLesson)]
    pub fn open_lesson(&mut self, id: &str) -> bool {
        let exists = lessons::find(id).is_some();
        if exists {
            self.open_link(&format!("{LEARN_ROUTE}/{id}"));
        }
        exists
    }

    /// Opens a text: objects as kubectl prints them, or a scenario.
    #[wasm_bindgen(js_name = openText)]
    pub fn open_text(&mut self, name: &str, text: &str) {
        self.open(Opening::Text(name.into(), text.into()));
    }

    /// Opens the `source` of a frame file at one of its `frames`, both given as JSON. Returns whether they are valid.
    #[wasm_bindgen(js_name = openFigure)]
    pub fn open_figure(&mut self, source: &str, frame: &str) -> bool {
        let [source, frame] = [source, frame].map(|json| serde_json::from_str(json).unwrap_or_default());
        let opening = openings::figure(&source, &frame, self.lens());
        opening.map(|opening| self.open(opening)).is_some()
    }

    /// If the text that was just opened is a dump, shows it in place of the lens's preset. Returns whether it did.
    #[wasm_bindgen(js_name = showDumpInLens)]
    pub fn show_dump_in_lens(&self, name: &str, text: &str) -> bool {
        let source = match self.lens() {
            Lens::Deletion => return false,
            Lens::Nodes | Lens::Expectations => LensSource::Cluster,
            Lens::Hash => LensSource::Scenario(openings::script(name, text)),
        };
        let stores = self
            .stores()
            .filter(|stores| stores.forecast.state().scenario.is_none());
        stores
            .map(|stores| stores.lenses.show_source(self.lens(), source))
            .is_some()
    }

    /// Opens what `rescue` gave as `content`, as JSON.
    #[wasm_bindgen(js_name = openRescued)]
    pub fn open_rescued(&mut self, content: &str) {
        self.open(Opening::Rescued(content.into()));
    }

    /// Opens what a link carries, from its `#` on.
    #[wasm_bindgen(js_name = openLink)]
    pub fn open_link(&mut self, link: &str) {
        self.open(Opening::Link(link.into()));
    }

    fn open(&mut self, opening: Opening) {
        if let Some((host, listener)) = self.app.clone() {
            let app = AppProps {
                host,
                opening,
                listener: Some(listener),
            };
            self.slot.update(SlotProps {
                app: Some(app),
                number: self.number,
            });
        }
    }

    fn stores(&self) -> Option<Stores> {
        self.app.as_ref().and_then(|(_, listener)| listener.stores())
    }

    /// The lens that is shown, or will be once the app has rendered.
    fn lens(&self) -> Lens {
        let initial = || Some(self.app.as_ref()?.0.options()?.lens);
        self.stores()
            .map(|stores| stores.shell.state().lens)
            .or_else(initial)
            .unwrap_or_default()
    }

    /// Speaks another language.
    #[wasm_bindgen(js_name = setLanguage)]
    pub fn set_language(&self, tag: &str) {
        self.stores()
            .inspect(|stores| stores.shell.set_language(Lang::of_tag(tag)));
    }

    /// Takes another theme: `light`, `dark`, and anything else for the system's.
    #[wasm_bindgen(js_name = setTheme)]
    pub fn set_theme(&self, theme: &str) {
        self.stores()
            .inspect(|stores| stores.shell.set_theme(theme_of(theme)));
    }

    /// Looks through another lens. Returns whether there is one of that name.
    #[wasm_bindgen(js_name = setLens)]
    pub fn set_lens(&self, slug: &str) -> bool {
        let lens = Lens::from_slug(slug);
        if let Some((lens, stores)) = lens.zip(self.stores()) {
            stores.offer_scenario(lens);
            stores.shell.show_lens(lens);
        }
        lens.is_some()
    }

    /// Starts or resumes playback.
    pub fn play(&self) {
        self.stores()
            .inspect(|stores| stores.command(|_| StepCommand::Play(true)));
    }

    pub fn pause(&self) {
        self.stores()
            .inspect(|stores| stores.command(|_| StepCommand::Play(false)));
    }

    /// Shows the state after this many steps.
    pub fn seek(&self, step: u32) {
        self.stores()
            .inspect(|stores| stores.command(|_| StepCommand::Seek(step as usize)));
    }

    /// Starts the run, and shows the state after this many steps once it has been simulated.
    #[wasm_bindgen(js_name = openStep)]
    pub fn open_step(&self, step: u32) {
        self.stores().inspect(|stores| stores.open_step(step as usize));
    }

    /// Like `openStep`, for the `position` of a deletion figure's frame.
    #[wasm_bindgen(js_name = openFramePosition)]
    pub fn open_frame_position(&self, position: u32) {
        self.stores()
            .inspect(|stores| stores.open_frame_position(position as usize));
    }

    /// Moves forward or back by this many steps.
    #[wasm_bindgen(js_name = stepBy)]
    pub fn step_by(&self, steps: i32) {
        if let Some(stores) = self.stores() {
            stores.command(|at| StepCommand::Seek(at.position.saturating_add_signed(steps as isize)));
        }
    }
}

fn theme_of(word: &str) -> Theme {
    match word {
        "light" => Theme::Light,
        "dark" => Theme::Dark,
        _ => Theme::System,
    }
}
