use crate::store::use_stores;
use crate::ui::{Menu, MenuItem, PanelState, PanelTab, use_lang};
use kubeloupe_figures::picture::Rect;
use serde_json::{Value, json};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The controller's name.
    pub label: AttrValue,
    pub anchor: Rect,
    /// Receives the scenario action that restarts the controller.
    pub on_restart: Callback<Value>,
    pub on_close: Callback<()>,
    /// The items that only this controller has.
    #[prop_or_default]
    pub children: Html,
}

/// The menu on a controller's panel.
#[component]
pub fn ControllerMenu(props: &Props) -> Html {
    let (lang, stores, marker) = (use_lang(), use_stores(), use_node_ref());
    let node = marker.clone();
    let on_tab = Callback::from(move |tab| {
        close_prompt_log(&node);
        stores.shell.set_panel(PanelState::open(tab));
    });
    let restart = props
        .on_restart
        .reform(|()| json!({ "fault": { "restartControllers": {} } }));
    html! {
        <Menu label={&props.label} anchor={props.anchor} on_close={&props.on_close}>
            <span ref={marker} hidden=true></span>
            <MenuItem label={tr!(lang, controller_restart)} detail={html! { {tr!(lang, controller_restart_help)} }} on_select={restart} />
            <MenuItem label={tr!(lang, controller_show_code)} on_select={on_tab.reform(|()| PanelTab::Code)} />
            <MenuItem label={tr!(lang, panel_settings)} on_select={on_tab.reform(|()| PanelTab::Settings)} />
            if props.children != Html::default() {
                <hr />
                {props.children.clone()}
            }
        </Menu>
    }
}

/// In a small window, the prompt's log takes the place of the side panel.
fn close_prompt_log(within: &NodeRef) -> Option<()> {
    let workspace = within.cast::<Element>()?.closest(".workspace").ok()??;
    let button = workspace
        .query_selector(".prompt[data-open] .prompt-close")
        .ok()??;
    button.unchecked_into::<HtmlElement>().click();
    Some(())
}
