//! Shows the engine's clips. The script that plays them is shared with figures: see `web/npm/src/stage`.

use js_sys::{Array, Function, Reflect};
use kubeloupe_core::object::Time;
use kubeloupe_figures::figure::Viewport;
use kubeloupe_figures::picture::{Clip, Point, Rect};
use serde::Deserialize;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// An instance of the `Stage` class.
    type Script;
    #[wasm_bindgen(method)]
    fn load(this: &Script, clip: &str, position: usize, seconds: f64, acting: Vec<String>);
    #[wasm_bindgen(method)]
    fn select(this: &Script, controls: Vec<String>);
    #[wasm_bindgen(method)]
    fn close(this: &Script);
}

thread_local! {
    static CLASS: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Sets the `Stage` class. The host supplies it, because it plays lessons and figures with the same code.
#[wasm_bindgen(js_name = setStageClass)]
pub fn set_stage_class(class: Function) {
    CLASS.set(Some(class));
}

impl Script {
    fn new(host: &Element, listener: &Closure<dyn Fn(String)>) -> Option<Self> {
        let class = CLASS.with_borrow(Clone::clone)?;
        let script = Reflect::construct(&class, &Array::of2(host, listener.as_ref()));
        Some(script.ok()?.unchecked_into())
    }
}

#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum StageEvent {
    Resize {
        width: f64,
        height: f64,
    },
    Activate {
        control: String,
        x: f64,
        y: f64,
        width: f64,
        height: f64,
    },
    Connect {
        from: String,
        to: String,
    },
    Move {
        control: String,
        x: f64,
        y: f64,
    },
    Progress {
        progress: Option<Progress>,
    },
    Dismiss,
}

/// Where the motion is on the timeline.
#[derive(Clone, Copy, PartialEq, Debug, Deserialize)]
pub struct Progress {
    pub position: f64,
    pub seconds: f64,
}

/// A click or key press on a control.
#[derive(Clone, PartialEq, Debug)]
pub struct Activation {
    pub control: String,
    /// The control's place in the stage, to which a [`Menu`](super::Menu) can be anchored.
    pub anchor: Rect,
}

/// Carries the progress of motion from a [`Stage`] to the dock and other listeners, without rendering their parent.
#[derive(Clone, Default)]
pub struct Playhead(pub(super) Rc<RefCell<Vec<Callback<Option<Progress>>>>>);

impl PartialEq for Playhead {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[hook]
pub fn use_playhead() -> Playhead {
    (*use_state(Playhead::default)).clone()
}

#[derive(Properties, Clone)]
pub struct Props {
    /// A new `Rc` starts playing, even if its content is the same.
    pub clip: Option<Rc<Clip>>,
    /// The accessible name.
    pub label: AttrValue,
    /// The position at the end of the clip.
    #[prop_or_default]
    pub position: usize,
    /// The virtual time at the end of the clip.
    #[prop_or_default]
    pub time: Time,
    /// The groups to scroll into view when the position changes, the most important first. Each is a key, or a prefix
    /// and `*` for the groups that the step adds or changes.
    #[prop_or_default]
    pub acting: Vec<String>,
    /// The ids of the controls that have a ring.
    #[prop_or_default]
    pub selected: Vec<String>,
    #[prop_or_default]
    pub playhead: Playhead,
    /// Reports the space for the picture, except while the stage is hidden.
    #[prop_or_default]
    pub on_resize: Callback<Viewport>,
    #[prop_or_default]
    pub on_activate: Callback<Activation>,
    /// Reports a drag from one control to another.
    #[prop_or_default]
    pub on_connect: Callback<(String, String)>,
    /// Reports how far a control was moved, in the drawing's coordinates. It stays there until the next clip.
    #[prop_or_default]
    pub on_move: Callback<(String, Point)>,
    /// Reports a click beside all controls.
    #[prop_or_default]
    pub on_dismiss: Callback<()>,
    /// Menus and notices, which lie over the picture.
    #[prop_or_default]
    pub children: Html,
}

impl PartialEq for Props {
    /// Comparing clips would cost more than rendering this component.
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// The picture. It fills its container, and scrolls if the drawing is taller. Inside `[data-read-only]`, its viewport is
/// not interactive.
#[component]
pub fn Stage(props: &Props) -> Html {
    let (host, script) = (use_node_ref(), use_mut_ref(|| None::<Script>));
    let latest = use_mut_ref(|| props.clone());
    latest.replace(props.clone());
    let slot = script.clone();
    use_effect_with(host.clone(), move |host| {
        let element = host.cast::<Element>();
        let interactive =
            element.is_some_and(|element| matches!(element.closest("[data-read-only]"), Ok(None)));
        let listener = Closure::<dyn Fn(String)>::new(move |json: String| {
            let props = latest.borrow().clone();
            if let Ok(event) = serde_json::from_str(&json) {
                dispatch(&props, event, interactive);
            }
        });
        slot.replace(
            host.cast::<Element>()
                .and_then(|host| Script::new(&host, &listener)),
        );
        move || {
            slot.take().inspect(Script::close);
            drop(listener);
        }
    });
    let (slot, clip, position, time) = (script.clone(), props.clip.clone(), props.position, props.time);
    let acting = props.acting.clone();
    // The cleanup keeps the clip alive, so that a later clip cannot have the same address.
    use_effect_with(clip.as_ref().map(Rc::as_ptr), move |_| {
        if let (Some(script), Some(clip)) = (&*slot.borrow(), &clip) {
            let json = serde_json::to_string(&**clip).unwrap_or_default();
            script.load(&json, position, time.0 as f64 / 1e9, acting);
        }
        move || drop(clip)
    });
    use_effect_with(props.selected.clone(), move |selected| {
        if let Some(script) = &*script.borrow() {
            script.select(selected.clone());
        }
    });
    html! {
        <div class="stage-area">
            <div ref={host} class="stage-picture" role="group" aria-label={&props.label} data-empty={props.clip.is_none().then_some("")}></div>
            {props.children.clone()}
        </div>
    }
}

fn dispatch(props: &Props, event: StageEvent, interactive: bool) {
    match event {
        StageEvent::Resize { width, height } => props.on_resize.emit(Viewport {
            width,
            height: Some(height),
            interactive,
        }),
        StageEvent::Activate {
            control,
            x,
            y,
            width,
            height,
        } => props.on_activate.emit(Activation {
            control,
            anchor: Rect { x, y, width, height },
        }),
        StageEvent::Connect { from, to } => props.on_connect.emit((from, to)),
        StageEvent::Move { control, x, y } => props.on_move.emit((control, Point::new(x, y))),
        StageEvent::Progress { progress } => {
            let listeners = props.playhead.0.borrow().clone();
            listeners.iter().for_each(|listener| listener.emit(progress));
        }
        StageEvent::Dismiss => props.on_dismiss.emit(()),
    }
}
