use crate::store::{use_shell, use_stores};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Says what the lesson's framing hides in this lens. It is empty if that is nothing.
    pub text: String,
}

/// Reports what the picture hides because a lesson does, with a button that shows it.
#[component]
pub fn FramingNote(Props { text }: &Props) -> Html {
    let (stores, shell) = (use_stores(), use_shell());
    let (lang, shows_all) = (shell.language, shell.ignores_framing);
    if text.is_empty() {
        return html! { <div hidden=true></div> };
    }
    html! {
        <p class="framing-note">
            <span>{if shows_all { tr!(lang, framing_nothing_hidden).to_owned() } else { text.clone() }}</span>
            <button type="button" class="ghost" onclick={move |_| stores.shell.ignore_framing(!shows_all)}>
                {if shows_all { tr!(lang, framing_hide_again) } else { tr!(lang, framing_show_all) }}
            </button>
        </p>
    }
}
