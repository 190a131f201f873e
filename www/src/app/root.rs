use super::listener::{ElementEvents, Listener};
use super::opening::Opening;
use super::workbench::Workbench;
use crate::hooks::use_theme;
use crate::host::Host;
use crate::store::{Stores, use_new_stores};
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
    let stores = use_new_stores(host);
    let shell = stores.shell.state();
    use_theme(host, shell.theme, shell.language);
    html! {
        <ContextProvider<Stores> context={stores}>
            <ContextProvider<Lang> context={shell.language}>
                if let Some(listener) = listener.clone() {
                    <ElementEvents {listener} />
                }
                <Workbench opening={opening.clone()} />
            </ContextProvider<Lang>>
        </ContextProvider<Stores>>
    }
}
