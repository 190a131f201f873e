//! The app's state, in a few stores.
//!
//! A component reads a store with its hook, such as [`use_shell`], and changes it through [`use_stores`]. Changes take
//! effect at once; the components that read the store render afterwards.
//!
//! Each store uses only those before it: shell, lenses, cluster, forecast, playback, loader, drawing. Operations that
//! involve several of them, such as opening a file or sharing a link, are methods of [`Stores`].

mod actions;
mod cluster;
mod drawing;
mod element;
mod export;
mod forecast;
mod hooks;
mod language;
mod lenses;
mod links;
mod live_cluster;
mod loader;
mod observable;
mod open;
mod playback;
mod reload;
mod shell;

pub use cluster::ClusterState;
pub use drawing::DrawingStorage;
pub use drawing::{DrawingState, SavedDrawing};
pub use forecast::{ForecastState, PolicyForecasts};
pub use hooks::{
    use_busy, use_cluster, use_drawing, use_forecast, use_lens_requests, use_new_stores, use_playback,
    use_policy_forecasts, use_selection, use_shell, use_stores,
};
pub use lenses::Timeline;
pub use playback::PlaybackState;
pub use shell::ShellState;

use crate::host::Host;
use cluster::ClusterStore;
use drawing::DrawingStore;
use forecast::ForecastStore;
use lenses::LensStore;
use loader::Loader;
use playback::PlaybackStore;
use reload::ReloadState;
use shell::ShellStore;
use std::ops::Deref;
use std::rc::Rc;

/// The number of simulation steps between two checks for the end of a time slice.
const BATCH_STEPS: u32 = 64;

/// A shared handle to all stores. It stays equal when their contents change.
#[derive(Clone)]
pub struct Stores(Rc<StoreSet>);

pub struct StoreSet {
    pub shell: Rc<ShellStore>,
    pub lenses: Rc<LensStore>,
    pub cluster: Rc<ClusterStore>,
    pub forecast: Rc<ForecastStore>,
    pub playback: Rc<PlaybackStore>,
    pub drawing: Rc<DrawingStore>,
    loader: Rc<Loader>,
    reload: ReloadState,
}

impl Stores {
    fn new(host: &Host) -> Self {
        let shell = Rc::new(ShellStore::new(host));
        let cluster = Rc::new(ClusterStore::new(shell.preferred_minor()));
        let forecast = Rc::new(ForecastStore::new(&shell, &cluster));
        let playback = Rc::new(PlaybackStore::new(&shell, &cluster, &forecast));
        let loader = Rc::new(Loader::new(&shell, &cluster, &forecast, &playback));
        Stores(Rc::new(StoreSet {
            lenses: Rc::new(LensStore::new(&shell)),
            drawing: Rc::new(DrawingStore::new(&loader)),
            reload: ReloadState::default(),
            shell,
            cluster,
            forecast,
            playback,
            loader,
        }))
    }

    pub fn host(&self) -> &Host {
        &self.shell.host
    }

    /// Cancels the work whose progress is shown. Its results so far are kept.
    pub fn cancel(&self) {
        if self.loader.is_running() {
            self.loader.cancel();
            self.drawing.discard_pending_edits();
        } else if self.playback.is_simulating() {
            self.playback.cancel();
        } else {
            self.forecast.cancel();
        }
    }

    /// Cancels all work and frees the cluster, when an element is removed from its page.
    pub fn close(&self) {
        self.loader.cancel();
        self.playback.reset();
        self.forecast.reset();
        self.drawing.clear();
        self.lenses.clear();
        self.cluster.clear();
    }
}

impl Deref for Stores {
    type Target = StoreSet;

    fn deref(&self) -> &StoreSet {
        &self.0
    }
}

impl PartialEq for Stores {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
