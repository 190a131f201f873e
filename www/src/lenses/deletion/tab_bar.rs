use crate::hooks::use_desk;
use crate::state::{Panel, Sheet};
use crate::ui::use_lang;
use yew::prelude::*;

/// Which panel is open as a sheet.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is laid over the page.
    pub sheet: Option<Sheet>,
}

/// On narrow screens, the panels that have no place beside the picture.
#[component]
pub fn TabBar(Props { sheet }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let tabs = [
        (Panel::Objects, tr!(lang, objects_title)),
        (Panel::Inspector, tr!(lang, inspector_title)),
        (Panel::Queues, tr!(lang, queue_title)),
    ];
    html! {
        <nav class="tabs" aria-label={tr!(lang, objects_title)}>
            for (panel, name) in tabs {
                {{
                    let desk = desk.clone();
                    let onclick = move |_: MouseEvent| desk.toggle_sheet(Sheet::Panel(panel));
                    html! { <button type="button" aria-expanded={(*sheet == Some(Sheet::Panel(panel))).to_string()} {onclick}>{name}</button> }
                }}
            }
        </nav>
    }
}
