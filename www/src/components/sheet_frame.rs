use crate::store::use_stores;
use crate::ui::Drawer;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub title: AttrValue,
    /// `right` opens the sheet on that side.
    #[prop_or_default]
    pub class: Classes,
    pub children: Html,
}

/// The drawer of the shell's open [`Sheet`](crate::state::Sheet).
#[component]
pub fn SheetFrame(props: &Props) -> Html {
    let stores = use_stores();
    html! {
        <Drawer title={&props.title} class={classes!("sheet", props.class.clone())} on_close={move |()| stores.shell.set_sheet(None)}>
            {props.children.clone()}
        </Drawer>
    }
}
