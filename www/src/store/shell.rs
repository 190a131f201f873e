//! What surrounds the lenses: language, theme, navigation, the open sheet, problems and progress.

use super::observable::Observable;
use crate::browser::{
    address, addressed_lens, behind_proxy, has_messages, load_messages, store_setting, stored_setting,
};
use crate::host::Host;
use crate::state::{Busy, Lens, Sheet, Theme, is_site_route};
use kubeloupe_core::versions::{COMPARED_MINORS, DEFAULT_MINOR};
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::Callback;

// Each setting has its own key and is written only when it changes, so that other tabs do not reset it.
const THEME_KEY: &str = "kubeloupe.theme";
const LANGUAGE_KEY: &str = "kubeloupe.language";
const VERSION_KEY: &str = "kubeloupe.version";

const THEME_NAMES: [(Theme, &str); 3] = [
    (Theme::System, "system"),
    (Theme::Light, "light"),
    (Theme::Dark, "dark"),
];

#[derive(Clone, Debug)]
pub struct ShellState {
    pub language: Lang,
    pub theme: Theme,
    /// Whether the home screen or a lesson hides the workbench, except for its sheets and errors.
    pub covered: bool,
    pub lens: Lens,
    /// The lenses that are mounted. They keep their state while they are hidden.
    pub visited: [bool; Lens::ALL.len()],
    pub presenting: bool,
    /// Whether the presenter has revealed the outcomes.
    pub revealed: bool,
    /// The latest error message, until it is dismissed.
    pub problem: Option<Rc<str>>,
    pub sheet: Option<Sheet>,
}

impl ShellState {
    /// Whether a lens is visible.
    pub fn shows(&self, lens: Lens) -> bool {
        !self.covered && self.lens == lens
    }
}

/// A kind of background work. If several run, the progress of the first is shown.
#[derive(Clone, Copy)]
pub enum Activity {
    Loading,
    Playback,
    Forecast,
}

pub struct ShellStore {
    pub host: Host,
    pub state: Observable<ShellState>,
    pub progress: Observable<[Option<Busy>; 3]>,
    /// Receives the name and detail of each event for the host.
    pub on_event: RefCell<Callback<(&'static str, Value)>>,
    /// The language to switch to once its messages are loaded.
    pub requested_language: Cell<Lang>,
    /// Whether captions and findings were computed with the Chinese messages.
    pub has_chinese_results: Cell<bool>,
}

impl ShellStore {
    /// A page starts with the stored settings and its address. An element uses only its attributes.
    pub fn new(host: &Host) -> Self {
        let (language, theme, lens) = match host.options() {
            Some(options) => (options.language, options.theme, options.lens),
            None => (
                stored_setting(LANGUAGE_KEY).map(|tag| Lang::of_tag(&tag)),
                stored_theme().unwrap_or_default(),
                addressed_lens().unwrap_or_default(),
            ),
        };
        let state = ShellState {
            language: language.unwrap_or_else(browser_language),
            theme,
            covered: host.is_page() && is_site_route(&address()),
            lens,
            visited: Lens::ALL.map(|one| one == lens),
            presenting: false,
            revealed: false,
            problem: None,
            // A user who serves the page with `kubectl proxy` wants to read that cluster.
            sheet: (host.is_page() && behind_proxy()).then_some(Sheet::LiveCluster),
        };
        ShellStore {
            host: host.clone(),
            requested_language: Cell::new(state.language),
            has_chinese_results: Cell::new(state.language == Lang::Zh || has_messages(Lang::Zh)),
            state: Observable::new(state),
            progress: Observable::default(),
            on_event: RefCell::default(),
        }
    }

    pub fn state(&self) -> Rc<ShellState> {
        self.state.get()
    }

    pub fn language(&self) -> Lang {
        self.state().language
    }

    pub fn set_language(&self, language: Lang) {
        self.state.update(|state| state.language = language);
        self.remember(LANGUAGE_KEY, language.tag());
    }

    /// Loads the messages of the first language, or falls back to English.
    pub async fn load_first_language(&self) {
        if let Err(problem) = load_messages(self.language()).await {
            self.has_chinese_results.set(false);
            self.state.update(|state| state.language = Lang::En);
            self.report(problem);
        }
    }

    pub fn set_theme(&self, theme: Theme) {
        self.state.update(|state| state.theme = theme);
        self.remember(THEME_KEY, THEME_NAMES[theme as usize].1);
    }

    pub fn set_covered(&self, covered: bool) {
        // Notify the host now. The URL changes later, and until then both screens would be in the page.
        if self.state().covered && !covered {
            self.notify_host("shown", Value::Null);
        }
        self.state.update(|state| {
            state.problem.take_if(|_| covered != state.covered);
            (state.covered, state.sheet) = (covered, None);
        });
    }

    pub fn show_lens(&self, lens: Lens) {
        self.mount_lens(lens);
        self.state
            .update(|state| (state.lens, state.revealed) = (lens, false));
        self.set_covered(false);
    }

    /// Shows the workbench if another screen covers it.
    pub fn enter_workbench(&self) {
        if self.state().covered {
            self.show_lens(self.host.options().map_or(Lens::Deletion, |options| options.lens));
        }
    }

    pub fn mount_lens(&self, lens: Lens) {
        self.state.update(|state| state.visited[lens as usize] = true);
    }

    pub fn set_presenting(&self, presenting: bool) {
        self.state
            .update(|state| (state.presenting, state.revealed) = (presenting, false));
    }

    pub fn set_revealed(&self, revealed: bool) {
        self.state.update(|state| state.revealed = revealed);
    }

    pub fn set_sheet(&self, sheet: Option<Sheet>) {
        self.state.update(|state| state.sheet = sheet);
    }

    pub fn toggle_sheet(&self, sheet: Sheet) {
        self.set_sheet(Some(sheet).filter(|_| self.state().sheet != Some(sheet)));
    }

    pub fn notify_host(&self, event: &'static str, detail: Value) {
        self.on_event.borrow().emit((event, detail));
    }

    /// Shows an error message.
    pub fn report(&self, problem: impl Into<Rc<str>>) {
        self.set_problem(Some(problem.into()));
    }

    pub fn clear_problem(&self) {
        self.set_problem(None);
    }

    fn set_problem(&self, problem: Option<Rc<str>>) {
        if self.state().problem != problem {
            self.state.update(|state| state.problem = problem);
        }
    }

    pub fn set_progress(&self, activity: Activity, busy: Option<Busy>) {
        let mut progress = *self.progress.get();
        progress[activity as usize] = busy;
        self.progress.set(progress);
    }

    /// The version that the user last chose on the page, otherwise the default.
    pub fn preferred_minor(&self) -> u32 {
        stored_setting(VERSION_KEY)
            .and_then(|text| text.strip_prefix("1.")?.parse().ok())
            .filter(|minor| self.host.is_page() && COMPARED_MINORS.contains(minor))
            .unwrap_or(DEFAULT_MINOR)
    }

    pub fn set_preferred_minor(&self, minor: u32) {
        self.remember(VERSION_KEY, &format!("1.{minor}"));
    }

    fn remember(&self, key: &str, value: &str) {
        if self.host.is_page() {
            store_setting(key, value);
        }
    }
}

fn stored_theme() -> Option<Theme> {
    let stored = stored_setting(THEME_KEY)?;
    THEME_NAMES
        .into_iter()
        .find_map(|(theme, name)| (name == stored).then_some(theme))
}

fn browser_language() -> Lang {
    let tag = web_sys::window().and_then(|window| window.navigator().language());
    Lang::of_tag(&tag.unwrap_or_default())
}
