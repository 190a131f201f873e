//! What surrounds the lenses: the shown lens, the open sheet and progress. The host's script, `web/npm/src/shell`, sets
//! the language and presentation mode, and shows errors.

use super::observable::Observable;
use crate::browser::{has_messages, store_setting, stored_setting};
use crate::host::Host;
use crate::state::{Busy, Lens, ScenarioSource, Sheet};
use crate::ui::PanelState;
use kubeloupe_core::versions::DEFAULT_MINOR;
use kubeloupe_core::versions::internal::COMPARED_MINORS;
use kubeloupe_figures::figure::Framing;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::Callback;

const VERSION_KEY: &str = "kubeloupe.version";

#[derive(Clone, Debug)]
pub struct ShellState {
    pub language: Lang,
    /// Whether the home screen or a lesson hides the workbench, except for its sheets.
    pub covered: bool,
    pub lens: Lens,
    /// The lenses that are mounted. They keep their state while they are hidden.
    pub visited: [bool; Lens::ALL.len()],
    pub presenting: bool,
    /// Whether the presenter has revealed the outcomes.
    pub revealed: bool,
    /// Whether the user has chosen to see what the open lesson hides.
    pub ignores_framing: bool,
    pub sheet: Option<Sheet>,
    /// The panel of the lenses that have a timeline.
    pub panel: PanelState,
}

impl ShellState {
    /// Whether a lens is visible.
    pub fn shows(&self, lens: Lens) -> bool {
        !self.covered && self.lens == lens
    }

    /// What the picture of a scenario omits.
    pub fn framing(&self, file: Option<&ScenarioSource>) -> Framing {
        let framing = file.and_then(|file| file.framing.as_deref());
        framing
            .filter(|_| !self.ignores_framing)
            .cloned()
            .unwrap_or_default()
    }
}

/// A kind of background work. If several run, the progress of the first is shown.
#[derive(Clone, Copy)]
pub enum Activity {
    /// Listing the chosen files, and loading their parser.
    Gathering,
    Loading,
    Playback,
    Forecast,
}

pub struct ShellStore {
    pub host: Host,
    pub state: Observable<ShellState>,
    pub progress: Observable<[Option<Busy>; 4]>,
    /// Receives the name and detail of each event for the host.
    pub on_event: RefCell<Callback<(&'static str, Value)>>,
    /// Whether captions and findings were computed with the Chinese messages.
    pub has_chinese_results: Cell<bool>,
    /// How often the user has cancelled [`Activity::Gathering`].
    cancellations: Cell<u32>,
}

impl ShellStore {
    pub fn new(host: &Host) -> Self {
        let lens = host.lens.unwrap_or_default();
        let state = ShellState {
            language: if has_messages(host.language) {
                host.language
            } else {
                Lang::En
            },
            covered: host.lens.is_none(),
            lens,
            visited: Lens::ALL.map(|one| one == lens),
            presenting: false,
            revealed: false,
            ignores_framing: false,
            // A user who serves the page with `kubectl proxy` wants to read that cluster.
            sheet: host.behind_proxy.then_some(Sheet::LiveCluster),
            panel: PanelState {
                is_open: host.is_page() && has_room_for_panel(),
                ..PanelState::default()
            },
        };
        ShellStore {
            host: host.clone(),
            has_chinese_results: Cell::new(has_messages(Lang::Zh)),
            state: Observable::new(state),
            progress: Observable::default(),
            on_event: RefCell::default(),
            cancellations: Cell::default(),
        }
    }

    /// Shows progress while `work` runs. Returns `None` if the user has cancelled it.
    pub async fn gather<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        let cancellations = self.cancellations.get();
        self.set_progress(Activity::Gathering, Some(Busy::Reading(0, 0)));
        let result = work.await;
        (self.cancellations.get() == cancellations).then_some(())?;
        self.set_progress(Activity::Gathering, None);
        Some(result)
    }

    pub fn cancel_gathering(&self) {
        self.cancellations.set(self.cancellations.get() + 1);
        self.set_progress(Activity::Gathering, None);
    }

    pub fn state(&self) -> Rc<ShellState> {
        self.state.get()
    }

    pub fn language(&self) -> Lang {
        self.state().language
    }

    /// Hides the workbench behind another screen.
    pub fn cover(&self) {
        self.state
            .update(|state| (state.covered, state.sheet) = (true, None));
    }

    /// Shows a lens. A page's script then updates the address.
    pub fn show_lens(&self, lens: Lens) {
        self.mount_lens(lens);
        self.state.update(|state| {
            (state.lens, state.sheet) = (lens, None);
            (state.covered, state.revealed) = (false, false);
        });
        self.notify_host("lens", lens.slug().into());
    }

    /// Shows the workbench if another screen covers it.
    pub fn enter_workbench(&self) {
        if self.state().covered {
            self.show_lens(Lens::Deletion);
        }
    }

    pub fn mount_lens(&self, lens: Lens) {
        self.state.update(|state| state.visited[lens as usize] = true);
    }

    pub fn ignore_framing(&self, ignores: bool) {
        self.state.update(|state| state.ignores_framing = ignores);
    }

    pub fn set_presenting(&self, presenting: bool) {
        self.state.update(|state| {
            state.panel.is_open &= state.presenting || !presenting;
            (state.presenting, state.revealed) = (presenting, false);
        });
    }

    pub fn set_panel(&self, panel: PanelState) {
        self.state.update(|state| state.panel = panel);
    }

    pub fn set_revealed(&self, revealed: bool) {
        self.state.update(|state| state.revealed = revealed);
    }

    pub fn set_sheet(&self, sheet: Option<Sheet>) {
        // An earlier message would cover the sheet's main button.
        if sheet == Some(Sheet::Share) {
            self.clear_problem();
        }
        self.state.update(|state| state.sheet = sheet);
    }

    pub fn toggle_sheet(&self, sheet: Sheet) {
        self.set_sheet((self.state().sheet != Some(sheet)).then_some(sheet));
    }

    pub fn notify_host(&self, event: &'static str, detail: Value) {
        self.on_event.borrow().emit((event, detail));
    }

    /// Shows an error message.
    pub fn report(&self, problem: impl Into<Rc<str>>) {
        self.notify_host("error", json!({ "message": &*problem.into() }));
    }

    /// Shows a message that reports no failure.
    pub fn inform(&self, message: String) {
        self.notify_host("notice", json!({ "message": message }));
    }

    pub fn clear_problem(&self) {
        self.notify_host("dismiss", Value::Null);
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
        if self.host.is_page() {
            store_setting(VERSION_KEY, &format!("1.{minor}"));
        }
    }
}

fn has_room_for_panel() -> bool {
    let query = web_sys::window().and_then(|window| {
        window
            .match_media("(min-width: 1100px) and (min-height: 560px)")
            .ok()?
    });
    query.is_some_and(|query| query.matches())
}
