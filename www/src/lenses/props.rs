//! The contract between a lens and the shell.
//!
//! A lens calls [`use_lens_state`] once. The shell then provides Share, links, restoring after a reload, and the
//! routing of scenario files. A lens never touches the address or browser storage.
//!
//! - **Short links.** A preset that the user changed is still `LensSource::Preset`, with the changes in the options.
//!   Give the options `#[serde(default)]`: top-level fields that equal their default are left out of links. Slugs,
//!   field names and the unit of the position are part of the link format.
//! - **Privacy.** Options are stored and shared without a warning. They must hold no pod templates or file contents.
//! - **The open cluster.** For `LensSource::Cluster`, the shell carries the cluster and reopens it before it calls
//!   `open`. `use_cluster` and `ClusterStore::read_again` then return it, with the fields that the node and ReplicaSet
//!   controllers read. Refer to objects by name or UID text, never by interned `Name`.
//! - **The version.** The shell carries the cluster's `minor` and sets it no later than the render in which it calls `open`.
//!   Call the hook after any effect that resets the lens when `minor` or `source` changes.
//! - **Scenario files.** A file that is opened while the lens is shown arrives as `LensSource::Scenario`, with position
//!   0 and default options, if `Lens::applies_to` accepts it. It also becomes the open cluster shortly afterwards.
//!   `ScenarioSource::read` parses it again, for example with another `minor`.

use crate::state::{Lens, LensExports, LensState};
use crate::store::{use_lens_requests, use_observed, use_shell, use_stores};
use crate::ui::{Move, Timeline, use_lang};
use kubeloupe_formats::scenario::Scenario;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::sync::Arc;
use yew::prelude::*;

/// The properties of every lens.
#[derive(Properties, Clone, PartialEq)]
pub struct LensProps {
    /// Another lens is shown, so this one must ignore keys.
    pub hidden: bool,
}

/// Connects a lens to Share, links, reload and scenario files. The closures of the latest render are used.
///
/// - `state` returns the current state. It is called on Share and when the page is hidden or unloaded.
/// - `scenario` returns a scenario file, in YAML or JSON, that includes the user's actions. For the open cluster, leave
///   out `objects` and the shell adds them.
/// - `open` shows a state, paused. It runs in an effect, once per request, and also gets the parsed file of a
///   `LensSource::Scenario`. The state is untrusted: clamp the position, and check slugs, indexes and sizes. To reject
///   it, change nothing and return the cause as a sentence, such as `share_unknown_preset` or `share_invalid_option`.
#[hook]
pub fn use_lens_state<O, S, E, F>(lens: Lens, state: S, scenario: E, open: F)
where
    O: Serialize + DeserializeOwned + Default + 'static,
    S: Fn() -> LensState<O> + 'static,
    E: Fn() -> String + 'static,
    F: FnOnce(LensState<O>, Option<Arc<Scenario>>) -> Result<(), String> + 'static,
{
    let (stores, lang, requests) = (use_stores(), use_lang(), use_lens_requests());
    let state = Box::new(move || {
        let LensState {
            source,
            position,
            options,
        } = state();
        LensState {
            source,
            position,
            options: without_defaults(&options),
        }
    });
    stores.lenses.register(
        lens,
        LensExports {
            state,
            scenario: Box::new(scenario),
        },
    );
    use_effect_with(requests[lens as usize].clone(), move |request| {
        let Some(request) = request else { return };
        let LensState {
            source,
            position,
            options,
        } = request.state.clone();
        let opened = serde_json::from_value::<Option<O>>(options)
            .map_err(|_| tr!(lang, share_invalid_options).to_owned())
            .map(Option::unwrap_or_default)
            .and_then(|options| {
                open(
                    LensState {
                        source,
                        position,
                        options,
                    },
                    request.scenario.clone(),
                )
            });
        if let Err(cause) = opened {
            stores.shell.report(tr!(lang, share_rejected, cause = cause));
        }
    });
}

/// Connects a lens to the timeline controller, and so to the element's methods and `step` event. Returns whether it
/// plays. A [`Dock`](super::Dock) calls this for its lens.
#[hook]
pub(super) fn use_timeline(lens: Lens, timeline: Option<Timeline>, on_move: Callback<Move>) -> bool {
    let (controller, shell, playing) = (
        use_stores().lenses.timeline.clone(),
        use_shell(),
        use_playing(lens),
    );
    controller.register(lens, timeline.unwrap_or_default(), on_move);
    if !shell.shows(lens) {
        controller.set_playing(lens, false);
    }
    use_effect_with(timeline.filter(|_| shell.lens == lens), move |timeline| {
        timeline.inspect(|&timeline| controller.report(timeline));
    });
    playing
}

#[hook]
pub(super) fn use_playing(lens: Lens) -> bool {
    let stores = use_stores();
    *use_observed(&stores.lenses.timeline.playing) == Some(lens)
}

fn without_defaults<O: Serialize + Default>(options: &O) -> Value {
    let [mut options, defaults] =
        [options, &O::default()].map(|one| serde_json::to_value(one).unwrap_or_default());
    if let Some(fields) = options.as_object_mut() {
        fields.retain(|name, value| defaults.get(name) != Some(value));
    }
    options
}
