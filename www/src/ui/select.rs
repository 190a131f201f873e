use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    #[prop_or_default]
    pub id: Option<AttrValue>,
    pub value: AttrValue,
    pub on_change: Callback<String>,
    /// The options.
    pub children: Html,
}

/// A drop-down list that always shows `value`. Browsers ignore an option's `selected` attribute once the user has chosen it.
#[component]
pub fn Select(props: &Props) -> Html {
    let node = use_node_ref();
    let (select, value) = (node.clone(), props.value.clone());
    use_effect(move || {
        if let Some(select) = select
            .cast::<HtmlSelectElement>()
            .filter(|select| select.value() != *value)
        {
            select.set_value(&value);
        }
    });
    let onchange = props
        .on_change
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    html! { <select ref={node} id={props.id.clone()} {onchange}>{props.children.clone()}</select> }
}
