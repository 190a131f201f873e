use crate::cluster::{Source, ThingId};
use crate::components::ThingPicker;
use crate::hooks::use_desk;
use crate::ui::use_lang;
use std::rc::Rc;
use yew::prelude::*;

/// Where to find things.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
}

/// Finds an object anywhere and chooses it.
#[component]
pub fn FindBox(Props { source }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let on_pick = Callback::from(move |thing: ThingId| desk.find(thing));
    html! {
        <div class="find">
            <ThingPicker id="find" source={source.clone()} label={tr!(lang, app_find_label)} placeholder={tr!(lang, app_find)} {on_pick} />
            <kbd aria-hidden="true">{"/"}</kbd>
        </div>
    }
}
