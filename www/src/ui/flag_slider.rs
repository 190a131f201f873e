//! A slider for a flag of kube-controller-manager.

use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The name without `--`.
    pub name: &'static str,
    /// The present value as text.
    pub label: String,
    pub stop: usize,
    pub stop_count: usize,
    pub is_changed: bool,
    pub on_stop: Callback<usize>,
}

#[component]
pub fn FlagSlider(props: &Props) -> Html {
    let oninput = props.on_stop.reform(|event: InputEvent| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        input.value_as_number() as usize
    });
    let name = format!("--{}", props.name);
    html! {
        <label class={classes!("flag", props.is_changed.then_some("changed"))}>
            <code>{&name}</code>
            <b>{&props.label}</b>
            <input type="range" max={(props.stop_count - 1).to_string()} ~value={props.stop.to_string()} aria-label={name.clone()} aria-valuetext={props.label.clone()} {oninput} />
        </label>
    }
}
