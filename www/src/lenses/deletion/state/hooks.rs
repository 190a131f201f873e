//! The hooks that read the lens's stores.

use super::{DeletionStores, DrawingState, ForecastState, PlaybackState, PolicyForecasts};
use crate::cluster::ObjectId;
use crate::store::{use_cluster, use_observed};
use crate::ui::use_job;
use kubeloupe_figures::figure::Positions;
use std::rc::Rc;
use yew::prelude::*;

/// The handle for changing the stores. It never causes a render.
#[hook]
pub fn use_deletion() -> DeletionStores {
    use_context().expect("the root component provides the stores")
}

#[hook]
pub fn use_selection() -> Option<ObjectId> {
    let stores = use_deletion();
    *use_observed(&stores.workspace.selection)
}

#[hook]
pub fn use_positions() -> Rc<Positions> {
    let stores = use_deletion();
    use_observed(&stores.workspace.positions)
}

#[hook]
pub fn use_forecast() -> Rc<ForecastState> {
    let stores = use_deletion();
    use_observed(&stores.forecast.state)
}

#[hook]
pub fn use_playback() -> Rc<PlaybackState> {
    let stores = use_deletion();
    use_observed(&stores.playback.state)
}

#[hook]
pub fn use_drawing() -> Rc<DrawingState> {
    let stores = use_deletion();
    use_observed(&stores.drawing.state)
}

/// Forecasts the deletion of `target` at the shown step, with each policy. The results arrive one by one.
#[hook]
pub fn use_policy_forecasts(target: Option<ObjectId>) -> PolicyForecasts {
    let (stores, cluster, forecast, playback) =
        (use_deletion(), use_cluster(), use_forecast(), use_playback());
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
