use super::listener::{Listener, use_listener};
use super::opening::Opening;
use super::workbench::Workbench;
use crate::hooks::{Desk, use_theme, use_view};
use crate::host::Host;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// Where the app is, what it begins with, and who hears of it.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Where everything is drawn.
    pub host: Host,
    /// What is opened at first.
    pub opening: Opening,
    /// Who hears what is shown, and may act.
    pub listener: Option<Listener>,
}

/// The whole page. It only provides what everything else uses.
#[component]
pub fn App(
    Props {
        host,
        opening,
        listener,
    }: &Props,
) -> Html {
    let (view, desk) = use_view(host);
    use_theme(host, view.theme, view.language);
    use_listener(listener.as_ref(), &view, &desk);
    html! {
        <ContextProvider<Desk> context={desk}>
            <ContextProvider<Lang> context={view.language}>
                <Workbench view={view.clone()} opening={opening.clone()} />
            </ContextProvider<Lang>>
        </ContextProvider<Desk>>
    }
}
