use crate::hooks::use_desk;
use crate::state::Busy;
use crate::ui::{Progress, use_lang};
use yew::prelude::*;

/// Long work.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is under way.
    pub busy: Option<Busy>,
}

/// Says what takes long, and offers to end it. It lies over the page, so that nothing moves when it comes and goes.
#[component]
pub fn BusyStrip(Props { busy }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let cancel = move |_| desk.cancel();
    let share = busy.and_then(|busy| busy.share());
    html! {
        <Progress label={busy.map(|busy| busy.label(lang))} fraction={share} on_cancel={cancel} />
    }
}
