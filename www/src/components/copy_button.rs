use crate::hooks::copy;
use crate::store::use_stores;
use crate::ui::use_lang;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What can be copied.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What the button says.
    pub label: AttrValue,
    /// Makes the text, when it is wanted.
    pub text: Callback<(), String>,
}

/// How long it says that it has copied, in milliseconds.
const SAID_MS: u32 = 2_000;

/// Copies a text, and says for a moment that it did.
#[component]
pub fn CopyButton(props: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let done = use_state_eq(|| false);
    {
        let setter = done.setter();
        use_effect_with(*done, move |&done| {
            let timer = done.then(|| Timeout::new(SAID_MS, move || setter.set(false)));
            move || drop(timer)
        });
    }
    let onclick = {
        let (text, done) = (props.text.clone(), done.setter());
        move |event: MouseEvent| {
            event.stop_propagation();
            let (text, done, stores) = (text.emit(()), done.clone(), stores.clone());
            spawn_local(async move {
                if copy(&text).await {
                    done.set(true);
                } else {
                    stores.shell.report(tr!(lang, app_copy_failed));
                }
            });
        }
    };
    html! {
        <button type="button" class="ghost copy" {onclick}><span aria-live="polite">{if *done { tr!(lang, app_copied).into() } else { props.label.clone() }}</span></button>
    }
}
