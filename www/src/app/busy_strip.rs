use crate::store::use_busy;
use crate::store::use_stores;
use crate::ui::{Progress, use_lang};
use yew::prelude::*;

/// Says what takes long, and offers to end it. It lies over the page, so that nothing moves when it comes and goes.
#[component]
pub fn BusyStrip() -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let busy = use_busy();
    let cancel = move |_| stores.cancel();
    let share = busy.and_then(|busy| busy.share());
    html! {
        <Progress label={busy.map(|busy| busy.label(lang))} fraction={share} on_cancel={cancel} />
    }
}
