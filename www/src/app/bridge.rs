//! Connects the app to its host: the page's script, or a `<kube-loupe>` element.

use super::workbench::{Workbench, use_workbench};
use crate::lenses::deletion::state::use_forecast;
use crate::store::{use_busy, use_cluster, use_hash_request};
use crate::ui::Timeline;
use js_sys::{Function, JSON};
use kubeloupe_formats::forecast::internal::impact_json;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Sends events to the host, and gives its methods access to the stores.
#[derive(Clone)]
pub struct Bridge(Rc<Inner>);

struct Inner {
    /// Called with an event's name and detail.
    on_event: Function,
    stores: RefCell<Option<Workbench>>,
}

impl PartialEq for Bridge {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Bridge {
    pub fn new(on_event: Function) -> Self {
        Bridge(Rc::new(Inner {
            on_event,
            stores: RefCell::default(),
        }))
    }

    /// Makes the stores available, and passes their events on.
    pub(super) fn connect(&self, stores: &Workbench) {
        // Use a separate `Bridge` that does not hold the stores, to avoid a reference cycle.
        let sender = Bridge::new(self.0.on_event.clone());
        let on_event = move |(name, detail): (&str, Value)| sender.emit(name, &detail.to_string());
        stores.shell.on_event.replace(on_event.into());
        self.0.stores.replace(Some(stores.clone()));
    }

    /// `None` until the app has rendered.
    pub fn stores(&self) -> Option<Workbench> {
        self.0.stores.borrow().clone()
    }

    /// Cancels all work and frees the stores.
    pub fn close(&self) {
        if let Some(stores) = self.0.stores.take() {
            stores.close();
        }
    }

    fn emit_step(&self, timeline: Timeline) {
        let detail = json!({
            "step": timeline.position,
            "steps": timeline.length,
            "complete": timeline.complete,
            "seconds": timeline.time.0 as f64 / 1e9,
        });
        self.emit("step", &detail.to_string());
    }

    /// `detail` is JSON.
    fn emit(&self, event: &str, detail: &str) {
        if let Ok(detail) = JSON::parse(detail) {
            // An exception in the page's handler must not stop the app.
            let _ = self.0.on_event.call2(&JsValue::NULL, &event.into(), &detail);
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub bridge: Bridge,
}

/// Reports `step` and `verdict` to the element, and `opened` when there is something new to show.
#[component]
pub fn ElementEvents(Props { bridge }: &Props) -> Html {
    let (stores, cluster, forecast) = (use_workbench(), use_cluster(), use_forecast());
    let (busy, request) = (use_busy(), use_hash_request());
    let [observer, opened, computed] = [(); 3].map(|()| bridge.clone());
    stores
        .lenses
        .timeline
        .on_step
        .replace(Callback::from(move |timeline| observer.emit_step(timeline)));
    // A link to the Hash lens opens no cluster.
    let is_open = cluster.source.is_some() || busy.is_none() && request.is_some();
    use_effect_with((is_open, cluster.generation), move |_| {
        if is_open {
            opened.emit("opened", "null");
        }
    });
    use_effect_with(forecast.planned().cloned(), move |outcomes| {
        if let Some(outcomes) = outcomes
            && (!forecast.targets.is_empty() || forecast.plays_scenario)
        {
            computed.emit("verdict", &impact_json(&outcomes.impact));
        }
    });
    Html::default()
}
