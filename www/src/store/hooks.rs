//! The hooks that read the stores.

use super::lenses::LensRequests;
use super::observable::use_subscription;
use super::reload::use_reload;
use super::{ClusterState, DrawingState, ForecastState, PlaybackState, PolicyForecasts, ShellState, Stores};
use crate::cluster::ObjectId;
use crate::host::Host;
use crate::state::{Busy, Lens};
use crate::ui::{StepCommand, use_job};
use std::rc::Rc;
use yew::prelude::*;

/// Creates the stores. The root component calls it, and provides the result as a context.
#[hook]
pub fn use_new_stores(host: &Host) -> Stores {
    let stores = Stores::clone(&use_memo((), |()| Stores::new(host)));
    use_subscription(&stores.shell.state.subscribers);
    use_reload(&stores);
    let playback = stores.playback.clone();
    use_effect_with(stores.shell.state().shows(Lens::Deletion), move |&is_shown| {
        if !is_shown {
            playback.command(StepCommand::Play(false));
        }
    });
    stores
}

/// The handle for changing the stores. It never causes a render.
#[hook]
pub fn use_stores() -> Stores {
    use_context().expect("the root component provides the stores")
}

#[hook]
pub fn use_shell() -> Rc<ShellState> {
    let stores = use_stores();
    use_subscription(&stores.shell.state.subscribers);
    stores.shell.state()
}

/// The progress of the most important background work.
#[hook]
pub fn use_busy() -> Option<Busy> {
    let stores = use_stores();
    use_subscription(&stores.shell.progress.subscribers);
    stores.shell.progress.get().iter().find_map(|busy| *busy)
}

#[hook]
pub fn use_cluster() -> Rc<ClusterState> {
    let stores = use_stores();
    use_subscription(&stores.cluster.state.subscribers);
    stores.cluster.state()
}

#[hook]
pub fn use_selection() -> Option<ObjectId> {
    let stores = use_stores();
    use_subscription(&stores.cluster.selection.subscribers);
    stores.cluster.selected()
}

#[hook]
pub fn use_forecast() -> Rc<ForecastState> {
    let stores = use_stores();
    use_subscription(&stores.forecast.state.subscribers);
    stores.forecast.state()
}

#[hook]
pub fn use_playback() -> Rc<PlaybackState> {
    let stores = use_stores();
    use_subscription(&stores.playback.state.subscribers);
    stores.playback.state()
}

#[hook]
pub fn use_drawing() -> Rc<DrawingState> {
    let stores = use_stores();
    use_subscription(&stores.drawing.state.subscribers);
    stores.drawing.state.get()
}

/// The latest request to each lens.
#[hook]
pub fn use_lens_requests() -> Rc<LensRequests> {
    let stores = use_stores();
    use_subscription(&stores.lenses.requests.subscribers);
    stores.lenses.requests.get()
}

/// Forecasts the deletion of `target` at the shown step, with each policy. The results arrive one by one.
#[hook]
pub fn use_policy_forecasts(target: Option<ObjectId>) -> PolicyForecasts {
    let (stores, cluster, forecast, playback) = (use_stores(), use_cluster(), use_forecast(), use_playback());
    let frame = playback.frame.as_ref().filter(|_| !playback.is_editing());
    let is_planned = frame.is_none() && !forecast.cancelled && **forecast.targets == *target.as_slice();
    let inputs = (
        target.filter(|_| !is_planned),
        cluster.source.clone(),
        frame.map(|frame| frame.revision),
    );
    let results = use_state(|| None);
    let setter = results.setter();
    use_job(inputs.clone(), async move |inputs, mut job| {
        let (target, from_position) = (inputs.0?, inputs.2.is_some());
        let publish = |policies| setter.set(Some((inputs.clone(), policies)));
        stores
            .forecast
            .preview(&mut job, target, from_position, &publish)
            .await
    });
    match &*results {
        _ if is_planned && target.is_some() => forecast.policies.clone(),
        Some((computed_for, policies)) if *computed_for == inputs => policies.clone(),
        _ => PolicyForecasts::default(),
    }
}
