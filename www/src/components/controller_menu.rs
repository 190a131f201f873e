use crate::store::use_stores;
use crate::ui::{Menu, MenuItem, PanelState, PanelTab, use_lang};
use kubeloupe_figures::picture::Rect;
use serde_json::{Value, json};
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
    let (lang, stores) = (use_lang(), use_stores());
    let on_tab = Callback::from(move |tab| stores.shell.set_panel(PanelState::open(tab)));
    let restart = props
        .on_restart
        .reform(|()| json!({ "fault": { "restartControllers": {} } }));
    html! {
        <Menu label={&props.label} anchor={props.anchor} on_close={&props.on_close}>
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
