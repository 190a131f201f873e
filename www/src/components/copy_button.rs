use crate::browser::copy;
use crate::store::use_stores;
use crate::ui::use_lang;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long the button reads "Copied".
const CONFIRMATION_MS: u32 = 2_000;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub label: AttrValue,
    /// Creates the text on a click.
    pub text: Callback<(), String>,
}

#[component]
pub fn CopyButton(props: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let copied = use_state_eq(|| false);
    let setter = copied.setter();
    use_effect_with(*copied, move |&copied| {
        let timer = copied.then(|| Timeout::new(CONFIRMATION_MS, move || setter.set(false)));
        move || drop(timer)
    });
    let (text, setter) = (props.text.clone(), copied.setter());
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        let (text, copied, stores) = (text.emit(()), setter.clone(), stores.clone());
        spawn_local(async move {
            if copy(&text).await {
                copied.set(true);
            } else {
                stores.shell.report(tr!(lang, app_copy_failed));
            }
        });
    };
    html! {
        <button type="button" class="ghost copy" {onclick}><span aria-live="polite">{if *copied { tr!(lang, app_copied).into() } else { props.label.clone() }}</span></button>
    }
}
