use super::focus::focus;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The group's accessible name.
    pub label: AttrValue,
    #[prop_or_default]
    pub class: Classes,
    pub choices: Vec<Segment>,
    /// An index outside `choices` selects none.
    pub chosen: usize,
    pub on_choose: Callback<usize>,
}

#[derive(Clone, PartialEq)]
pub struct Segment {
    pub content: Html,
    /// The tooltip.
    pub about: AttrValue,
}

impl Segment {
    pub fn word(word: impl Into<AttrValue>) -> Self {
        let word: AttrValue = word.into();
        Segment {
            content: html! { {word} },
            about: AttrValue::default(),
        }
    }

    pub fn explained(word: impl Into<AttrValue>, about: impl Into<AttrValue>) -> Self {
        Segment {
            about: about.into(),
            ..Segment::word(word)
        }
    }
}

/// A row of radio buttons with one tab stop.
#[component]
pub fn Segments(props: &Props) -> Html {
    let root = use_node_ref();
    let count = props.choices.len();
    let onkeydown = {
        let (root, chosen, on_choose) = (root.clone(), props.chosen, props.on_choose.clone());
        Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                // Without a selection, the arrow keys start at either end.
                "ArrowRight" | "ArrowDown" => chosen.checked_add(1).map_or(0, |next| next % count),
                "ArrowLeft" | "ArrowUp" => chosen.min(count).checked_sub(1).unwrap_or(count - 1),
                "Home" => 0,
                "End" => count - 1,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            on_choose.emit(next);
            if let Some(button) = root
                .cast::<Element>()
                .and_then(|root| root.children().item(next as u32))
            {
                focus(&button);
            }
        })
    };
    html! {
        <div ref={root} class={classes!("segments", props.class.clone())} role="radiogroup" aria-label={props.label.clone()} {onkeydown}>
            for (index, choice) in props.choices.iter().enumerate() {
                <button
                    type="button"
                    role="radio"
                    key={index}
                    aria-checked={if index == props.chosen { "true" } else { "false" }}
                    tabindex={if index == props.chosen || (index == 0 && props.chosen >= count) { "0" } else { "-1" }}
                    title={choice.about.clone()}
                    onclick={props.on_choose.reform(move |_| index)}
                >{choice.content.clone()}</button>
            }
        </div>
    }
}
