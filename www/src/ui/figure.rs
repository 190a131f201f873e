//! Renders the engine's drawings as SVG elements.

use kubeloupe_engine::picture::{Drawing, Group, Ink, Pen, Shape};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::VTag;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub drawing: Rc<Drawing>,
    /// The accessible name.
    pub label: AttrValue,
    /// The subjects that are toggle buttons.
    #[prop_or_default]
    pub selectable: Vec<String>,
    #[prop_or_default]
    pub selected: Vec<String>,
    /// Called with a subject on a click, Enter or Space.
    #[prop_or_default]
    pub onselect: Callback<String>,
}

/// Shows a drawing. Groups that keep their key move smoothly to their new place.
#[component]
pub fn Figure(props: &Props) -> Html {
    let Drawing {
        width,
        height,
        groups,
    } = &*props.drawing;
    let mut seen = BTreeSet::new();
    let groups = groups
        .iter()
        .map(|group| render_group(props, group, seen.insert(&group.subject)));
    html! {
        <svg class="figure" role="group" aria-label={&props.label} width={width.to_string()} height={height.to_string()} viewBox={format!("0 0 {width} {height}")}>
            {for groups}
        </svg>
    }
}

/// Only the first group of a subject is a tab stop; the others, such as its queue items, can still be clicked.
fn render_group(props: &Props, group: &Group, is_first: bool) -> Html {
    let subject = group
        .subject
        .clone()
        .filter(|subject| props.selectable.contains(subject));
    let is_selected = group
        .subject
        .as_ref()
        .is_some_and(|subject| props.selected.contains(subject));
    let is_button = subject.is_some() && is_first;
    let label = group.label.clone().or(subject.clone().filter(|_| is_button));
    let outline = group
        .bounds()
        .filter(|_| subject.is_some() || is_selected)
        .map(|rect| rect.expanded(1.0));
    let select = subject.map(|subject| props.onselect.reform(move |()| subject.clone()));
    let onclick = select.as_ref().map(|select| select.reform(|_: MouseEvent| ()));
    let onkeydown = select.clone().map(|select| {
        Callback::from(move |event: KeyboardEvent| {
            if matches!(&*event.key(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                select.emit(());
            }
        })
    });
    html! {
        <g
            key={&*group.key}
            class={classes!(select.is_some().then_some("selectable"), is_selected.then_some("selected"))}
            data-subject={group.subject.clone()}
            role={(label.is_some() && !is_button).then_some("img")}
            aria-hidden={label.is_none().then_some("true")}
            aria-label={label.clone().filter(|_| !is_button)}
            ~style={format!("transform:translate({}px,{}px)", group.x, group.y)}
            {onclick} {onkeydown}
        >
            <g aria-hidden="true">{for group.shapes.iter().map(element)}</g>
            if let Some(rect) = outline {
                <rect class="selection" x={rect.x.to_string()} y={rect.y.to_string()} width={rect.width.to_string()} height={rect.height.to_string()} rx="8"
                    role={is_button.then_some("button")}
                    tabindex={is_button.then_some("0")}
                    aria-pressed={is_button.then(|| is_selected.to_string())}
                    aria-label={label.clone().filter(|_| is_button)}
                />
            }
        </g>
    }
}

/// The SVG elements for what `draw` draws.
pub fn svg_shapes(draw: impl FnOnce(&mut dyn Pen)) -> Html {
    let mut group = Group::default();
    draw(&mut group);
    group.shapes.iter().map(element).collect()
}

fn element(shape: &Shape) -> Html {
    let (name, text) = shape.element();
    let mut tag = VTag::new(name);
    for (name, value) in shape.attributes(&Ink::css) {
        tag.add_attribute(name, value);
    }
    if !text.is_empty() {
        tag.add_child(text.into());
    }
    tag.into()
}
