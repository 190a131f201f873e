use super::fault_form::number;
use crate::ui::{MenuItem, use_borrowed_focus, use_lang};
use kubeloupe_figures::picture::Rect;
use std::ops::RangeInclusive;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A number that a menu asks for.
#[derive(Clone, PartialEq)]
pub struct Count {
    pub label: String,
    pub value: u32,
    pub range: RangeInclusive<u32>,
    pub on_submit: Callback<u32>,
}

impl Count {
    /// The item that asks for this number. `note` is the present value.
    pub fn menu_item(&self, note: String, on_count: &Callback<Count>) -> Html {
        let count = self.clone();
        html! { <MenuItem label={format!("{}…", self.label)} {note} on_select={on_count.reform(move |()| count.clone())} /> }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub count: Count,
    pub anchor: Rect,
    pub on_close: Callback<()>,
}

/// A field on top of the picture. The browser validates it.
#[component]
pub fn CountForm(
    Props {
        count,
        anchor,
        on_close,
    }: &Props,
) -> Html {
    let (lang, root, input) = (use_lang(), use_node_ref(), use_node_ref());
    use_borrowed_focus(&root, "input");
    use_effect_with(input.clone(), |input| {
        input
            .cast::<HtmlInputElement>()
            .iter()
            .for_each(HtmlInputElement::select)
    });
    let (field, on_submit) = (input.clone(), count.on_submit.clone());
    let onsubmit = on_close.reform(move |event: SubmitEvent| {
        event.prevent_default();
        number(&field).inspect(|&value| on_submit.emit(value as u32));
    });
    let close = on_close.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            close.emit(());
        }
    };
    html! {
        <form ref={root} class="rename" ~style={format!("--x:{}px;--y:{}px", anchor.x, anchor.y + anchor.height)} {onsubmit} {onkeydown}>
            <label>
                {&count.label}
                <input ref={input} type="number" required=true min={count.range.start().to_string()} max={count.range.end().to_string()} ~defaultValue={count.value.to_string()} />
            </label>
            <button type="submit" class="primary">{tr!(lang, nodes_apply)}</button>
        </form>
    }
}
