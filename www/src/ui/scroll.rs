use web_sys::Element;
use yew::NodeRef;

/// Scrolls `container` just enough to show one of its elements, with `margin` pixels below it. Unlike `scrollIntoView`,
/// this leaves its ancestors in place.
pub fn reveal(container: &NodeRef, selector: &str, margin: f64) -> Option<()> {
    let container = container.cast::<Element>()?;
    let element = container.query_selector(selector).ok()??;
    let [outer, inner] = [&container, &element].map(Element::get_bounding_client_rect);
    let distance = (inner.bottom() + margin - outer.bottom())
        .max(0.0)
        .min(inner.top() - outer.top());
    container.set_scroll_top(container.scroll_top() + distance as i32);
    Some(())
}
