use crate::state::Lens;
use crate::store::{
    ForecastState, Stores, Timeline, use_busy, use_cluster, use_forecast, use_lens_requests, use_playback,
    use_shell, use_stores,
};
use js_sys::{Function, JSON, JsString, Object, Reflect};
use kubeloupe_core::object::Time;
use kubeloupe_formats::forecast::impact_json;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// The page around an element: what it hears, and whom it asks to do things.
#[derive(Clone)]
pub struct Listener(Rc<Inner>);

struct Inner {
    /// Called with the name of an event and its detail.
    tell: Function,
    stores: RefCell<Option<Stores>>,
}

impl PartialEq for Listener {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Listener {
    /// Tells events to this function.
    pub fn new(tell: Function) -> Self {
        Listener(Rc::new(Inner {
            tell,
            stores: RefCell::default(),
        }))
    }

    /// Who does things, once the app stands.
    pub fn stores(&self) -> Option<Stores> {
        self.0.stores.borrow().clone()
    }

    /// Ends all work and lets go of everything: the app is taken off its page.
    pub fn close(&self) {
        if let Some(stores) = self.0.stores.take() {
            stores.close();
        }
    }

    fn report_step(&self, timeline: Timeline) {
        let detail = object(&[
            ("step", count(timeline.position)),
            ("steps", count(timeline.length)),
            ("complete", timeline.complete.into()),
            ("seconds", seconds(timeline.time)),
        ]);
        self.tell("step", &detail);
    }

    fn tell(&self, event: &str, detail: &JsValue) {
        // Whatever the page throws is the page's.
        let _ = self.0.tell.call2(&JsValue::NULL, &JsString::from(event), detail);
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub listener: Listener,
}

/// Reports `step`, `verdict` and `error` to the element, and `opened` when there is something new to show.
#[component]
pub fn ElementEvents(Props { listener }: &Props) -> Html {
    let (stores, shell, cluster, forecast) = (use_stores(), use_shell(), use_cluster(), use_forecast());
    let (playback, busy, requests) = (use_playback(), use_busy(), use_lens_requests());
    let [observer, opened, stepped, computed, failed] = [(); 5].map(|()| listener.clone());
    stores
        .lenses
        .observe_timelines(Callback::from(move |timeline| observer.report_step(timeline)));
    listener.0.stores.replace(Some(stores));
    // A link to a preset opens no cluster.
    let is_open = cluster.source.is_some()
        || shell.lesson.is_some()
        || busy.is_none() && requests.iter().any(Option::is_some);
    use_effect_with((is_open, cluster.generation), move |_| {
        if is_open {
            opened.tell("opened", &JsValue::NULL);
        }
    });
    use_effect_with(
        playback.frame.clone().filter(|_| shell.lens == Lens::Deletion),
        move |frame| {
            if let Some(frame) = frame {
                stepped.report_step(Timeline {
                    position: frame.position,
                    length: frame.length,
                    complete: frame.complete,
                    time: frame.time,
                });
            }
        },
    );
    use_effect_with(forecast.planned().cloned(), move |_| {
        tell_verdicts(&computed, &forecast)
    });
    use_effect_with(shell.problem.clone(), move |problem| {
        if let Some(problem) = problem {
            failed.tell(
                "error",
                &object(&[("message", JsString::from(&**problem).into())]),
            );
        }
    });
    Html::default()
}

/// Reports the outcomes of the selected policy, in the format of the engine's `forecast`.
fn tell_verdicts(listener: &Listener, forecast: &ForecastState) {
    let Some(answer) = forecast
        .planned()
        .filter(|_| !forecast.targets.is_empty() || forecast.plays_scenario)
    else {
        return;
    };
    let text = impact_json(&answer.impact);
    if let Ok(detail) = JSON::parse(&text) {
        listener.tell("verdict", detail.as_ref());
    }
}

fn object(members: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in members {
        // A plain object takes any member.
        let _ = Reflect::set(&object, &JsString::from(*name), value);
    }
    object.into()
}

#[expect(clippy::cast_precision_loss, reason = "no history has so many steps")]
fn count(number: usize) -> JsValue {
    JsValue::from_f64(number as f64)
}

#[expect(
    clippy::cast_precision_loss,
    reason = "a year in nanoseconds has 54 bits, and a page shows seconds"
)]
fn seconds(time: Time) -> JsValue {
    JsValue::from_f64(time.0 as f64 / 1e9)
}
