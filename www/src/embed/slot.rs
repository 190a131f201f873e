use crate::app::{App, AppProps, BarSlots};
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub app: Option<AppProps>,
    /// A new value mounts a new app, without the previous one's state.
    pub generation: u32,
    /// The elements that show the [`BarSlots`].
    pub bar: Vec<Element>,
}

/// The root component of a player. Yew never removes the event listeners of a root or a portal, so both are reused.
#[component]
pub fn Slot(Props { app, generation, bar }: &Props) -> Html {
    let contents = use_state(BarSlots::default);
    html! {
        <ContextProvider<UseStateSetter<BarSlots>> context={contents.setter()}>
            if let Some(AppProps { host, request, bridge }) = app.clone() {
                <App key={*generation} {host} {request} {bridge} />
            }
            for (content, element) in contents.iter().zip(bar) {
                {create_portal(content.clone(), element.clone())}
            }
        </ContextProvider<UseStateSetter<BarSlots>>>
    }
}
