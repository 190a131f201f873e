use crate::app::{App, AppProps};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq, Default)]
pub struct Props {
    #[prop_or_default]
    pub app: Option<AppProps>,
    /// A new value mounts a new app, without the previous one's state.
    #[prop_or_default]
    pub generation: u32,
}

/// The root component of a player. Yew never removes a root's event listeners, so roots are reused.
#[component]
pub fn Slot(Props { app, generation }: &Props) -> Html {
    html! {
        if let Some(AppProps { host, request, bridge }) = app.clone() {
            <App key={*generation} {host} {request} {bridge} />
        }
    }
}
