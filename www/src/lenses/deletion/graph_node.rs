use crate::graph::{Label, Look, Node, Rect, draw_node};
use crate::ui::svg_shapes;
use yew::prelude::*;

/// One box.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Where it stands.
    pub rect: Rect,
    /// What it stands for.
    pub node: Node,
    /// What is written on it.
    pub label: Label,
    /// What it is like.
    pub look: Look,
    /// Its whole name, where the one shown is cut.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// What it is like, for tests.
    #[prop_or_default]
    pub live: Option<&'static str>,
}

/// A box with the kind and the name of a thing, what it is now, and what will become of it; or with what a group is of.
#[component]
pub fn GraphNode(props: &Props) -> Html {
    let Rect { x, y, width, height } = props.rect;
    let (look, label) = (&props.look, &props.label);
    let class = classes!(
        "node",
        look.node.tone.css_class(),
        look.node.selected.then_some("selected"),
        look.node.target.then_some("questioned"),
        look.node.current.then_some("current"),
        label.compact.then_some("compact"),
    );
    let thing = match props.node {
        Node::Object(thing) => Some(thing.0.to_string()),
        Node::Group(_) => None,
    };
    html! {
        <g {class} data-thing={thing} data-live={props.live} ~style={format!("transform:translate({x:.1}px,{y:.1}px)")}>
            if let Some(title) = &props.title {
                <title>{title.clone()}</title>
            }
            {svg_shapes(|pen| draw_node(label, Rect::new(0.0, 0.0, width, height), look, 1.0, pen))}
        </g>
    }
}
