use super::use_opener;
use crate::state::{Lens, Preset};
use crate::store::use_stores;
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub lens: Lens,
    /// What the open cluster lacks, and how to add it.
    pub text: String,
    /// The main button, if one can add what is missing.
    #[prop_or_default]
    pub remedy: Option<Html>,
    #[prop_or_default]
    pub children: Html,
}

/// Takes the place of the picture if the open cluster has nothing that a lens can show.
#[component]
pub fn EmptyLens(props: &Props) -> Html {
    let (lang, stores, open) = (use_lang(), use_stores(), use_opener());
    html! {
        <div class="empty-lens">
            <p role="status">{&props.text}</p>
            {props.children.clone()}
            <div>
                {props.remedy.clone()}
                if let Some(preset) = Preset::of_lens(props.lens).next() {
                    <button type="button" class={if props.remedy.is_some() { "ghost" } else { "primary" }} onclick={open.reform(move |_| preset)}>{tr!(lang, lens_open_example)}</button>
                }
                <button type="button" class="ghost" onclick={move |_| stores.shell.show_lens(Lens::Deletion)}>{tr!(lang, lens_show_objects)}</button>
            </div>
        </div>
    }
}
