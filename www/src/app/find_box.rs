use crate::cluster::{ObjectId, Source};
use crate::components::ObjectPicker;
use crate::store::use_stores;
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
    let (lang, stores) = (use_lang(), use_stores());
    let on_pick = Callback::from(move |thing: ObjectId| stores.cluster.select(Some(thing)));
    html! {
        <div class="find">
            <ObjectPicker id="find" source={source.clone()} label={tr!(lang, app_find_label)} placeholder={tr!(lang, app_find)} {on_pick} />
            <kbd aria-hidden="true">{"/"}</kbd>
        </div>
    }
}
