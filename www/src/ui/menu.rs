use super::focus::{close_if, close_on_escape, focus, focused, use_borrowed_focus};
use super::{Icon, Shape};
use kubeloupe_figures::picture::Rect;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

const ITEM: &str = "[role^=menuitem]";
/// The distance from the anchor and from the edges of the stage.
const GAP: f64 = 10.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The accessible name.
    pub label: AttrValue,
    /// A place in the stage, beside which the menu opens. Without one, it opens below its parent.
    #[prop_or_default]
    pub anchor: Option<Rect>,
    /// Moves the menu around its anchor so that it covers few of the picture's controls.
    #[prop_or_default]
    pub avoids_controls: bool,
    /// Called on Escape, when the focus leaves, and after an item is chosen.
    pub on_close: Callback<()>,
    /// [`MenuItem`]s, `<hr>` separators and `<p class="menu-heading">` headings.
    pub children: Html,
}

#[component]
pub fn Menu(props: &Props) -> Html {
    let root = use_node_ref();
    let (node, anchor, avoids_controls) = (root.clone(), props.anchor, props.avoids_controls);
    use_effect(move || {
        node.cast::<HtmlElement>()
            .zip(anchor)
            .and_then(|(menu, anchor)| place(&menu, anchor, avoids_controls));
    });
    use_borrowed_focus(&root, ITEM);
    let (node, escape) = (root.clone(), close_on_escape(&props.on_close));
    let onkeydown = move |event: KeyboardEvent| {
        if node
            .cast::<Element>()
            .and_then(|menu| move_focus(&menu, &event.key()))
            .is_some()
        {
            event.prevent_default();
        }
        // The page's shortcuts do not apply in a menu.
        event.stop_propagation();
        escape.emit(event);
    };
    let node = root.clone();
    let onfocusout = close_if(&props.on_close, move |event: FocusEvent| {
        // The button that opens the menu toggles it by itself.
        let area = node
            .cast::<Element>()
            .map(|menu| menu.closest(".menu-button").ok().flatten().unwrap_or(menu))?;
        let target = event
            .related_target()
            .and_then(|target| target.dyn_into::<Node>().ok());
        (!area.contains(target.as_ref())).then_some(())
    });
    let onclick = close_if(&props.on_close, |event: MouseEvent| {
        let item = event.target_dyn_into::<Element>()?.closest(ITEM).ok()??;
        (!item.has_attribute("aria-disabled")).then_some(())
    });
    html! {
        <div ref={root} class={classes!("menu", anchor.is_some().then_some("anchored"))} role="menu" aria-label={&props.label} tabindex="-1" {onkeydown} {onfocusout} {onclick}>
            {props.children.clone()}
        </div>
    }
}

/// Puts the menu to the right of the anchor, or to its left, and keeps it inside the stage.
fn place(menu: &HtmlElement, anchor: Rect, avoids_controls: bool) -> Option<()> {
    let stage = menu.offset_parent()?;
    let (area, own) = (stage.get_bounding_client_rect(), menu.get_bounding_client_rect());
    let (width, height) = (own.width(), own.height());
    let inside = |x: f64, y: f64| {
        let x = x.min(area.width() - width - GAP).max(GAP);
        Rect::new(x, y.min(area.height() - height - GAP).max(0.0), width, height)
    };
    let (left, right) = (anchor.x - GAP - width, anchor.x + anchor.width + GAP);
    let fits_right = right + width + GAP <= area.width();
    let mut best = inside(if fits_right { right } else { left }, anchor.y);
    if avoids_controls {
        let list = stage.query_selector_all("[data-control]").ok()?;
        let controls: Vec<_> = (0..list.length())
            .filter_map(|index| Some(list.get(index)?.dyn_ref::<Element>()?.get_bounding_client_rect()))
            .map(|rect| {
                Rect::new(
                    rect.x() - area.x(),
                    rect.y() - area.y(),
                    rect.width(),
                    rect.height(),
                )
            })
            .collect();
        let cost = |rect: Rect| {
            let covered = controls.iter().filter(|control| control.intersects(&rect));
            (anchor.intersects(&rect), covered.count())
        };
        for y in [anchor.y, anchor.y + anchor.height + GAP] {
            for x in [right, left, anchor.x, anchor.x + anchor.width - width] {
                if cost(inside(x, y)) < cost(best) {
                    best = inside(x, y);
                }
            }
        }
    }
    let style = menu.style();
    style.set_property("--x", &format!("{}px", best.x)).ok()?;
    style.set_property("--y", &format!("{}px", best.y)).ok()
}

fn move_focus(menu: &Element, key: &str) -> Option<()> {
    let list = menu.query_selector_all(ITEM).ok()?;
    let (count, current) = (list.length(), focused(menu));
    let index = (0..count).find(|&index| list.get(index).as_ref() == current.as_deref());
    let next = match key {
        "ArrowDown" => index.map_or(0, |index| index + 1),
        "ArrowUp" => index.unwrap_or(0) + count.checked_sub(1)?,
        "Home" => 0,
        "End" => count.checked_sub(1)?,
        _ => return None,
    };
    focus(list.get(next.checked_rem(count)?)?.dyn_ref()?);
    Some(())
}

#[derive(Properties, PartialEq)]
pub struct ItemProps {
    pub label: AttrValue,
    /// Shown at the right, such as a forecast.
    #[prop_or_default]
    pub note: Html,
    /// A second line, such as the equivalent command.
    #[prop_or_default]
    pub detail: Html,
    /// Makes the item one of several choices.
    #[prop_or_default]
    pub checked: Option<bool>,
    /// Makes a `checked` item independent of the others.
    #[prop_or_default]
    pub is_checkbox: bool,
    #[prop_or_default]
    pub disabled: bool,
    pub on_select: Callback<()>,
}

#[component]
pub fn MenuItem(props: &ItemProps) -> Html {
    let role = match props.checked {
        None => "menuitem",
        Some(_) if props.is_checkbox => "menuitemcheckbox",
        Some(_) => "menuitemradio",
    };
    html! {
        <button type="button" {role} tabindex="-1" aria-checked={props.checked.map(|checked| checked.to_string())} aria-disabled={props.disabled.then_some("true")} onclick={(!props.disabled).then(|| props.on_select.reform(drop))}>
            <span class="menu-label">{&props.label}</span>
            <span class="menu-note">{props.note.clone()}</span>
            <span class="menu-detail">{props.detail.clone()}</span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub struct ButtonProps {
    /// The accessible name of the menu, and by default the button's text.
    pub label: AttrValue,
    /// Replaces the button's text and arrow.
    #[prop_or_default]
    pub face: Option<Html>,
    /// `right` aligns the menu with the button's right edge.
    #[prop_or_default]
    pub class: Classes,
    pub children: Html,
}

/// A button with a drop-down [`Menu`].
#[component]
pub fn MenuButton(props: &ButtonProps) -> Html {
    let open = use_state_eq(|| false);
    let (toggle, close) = (open.clone(), open.setter());
    html! {
        <div class={classes!("menu-button", props.class.clone())}>
            <button type="button" class="ghost" aria-haspopup="menu" aria-expanded={open.to_string()} aria-label={props.face.is_some().then(|| props.label.clone())} onclick={move |_| toggle.set(!*toggle)}>
                if let Some(face) = &props.face {
                    {face.clone()}
                } else {
                    <span>{&props.label}</span><Icon shape={Shape::Down} />
                }
            </button>
            if *open {
                <Menu label={&props.label} on_close={move |()| close.set(false)}>{props.children.clone()}</Menu>
            }
        </div>
    }
}

/// A kubectl command as the detail of an item. Its line does not break inside a flag.
pub fn command_line(command: &str) -> Html {
    html! { <code class="menu-command">for word in command.split(' ') { <span>{word}</span>{" "} }</code> }
}
