//! The text and size of a box.

use super::grouping::PAGE_SIZE;
use super::{Graph, GroupKey, Node};
use crate::cluster::Source;
use crate::text::{kind_count, shorten};
use kubeloupe_core::object::Name;
use kubeloupe_figures::picture::{Label, Size, text_width};
use kubeloupe_formats::text::Lang;

const MAX_NAME_CHARS: usize = 24;

pub(super) fn label(lang: Lang, source: &Source, graph: &Graph, index: usize) -> Label {
    let (catalog, item) = (&source.catalog, &graph.boxes[index]);
    let group = match item.node {
        Node::Group(group) => group,
        Node::Object(id) => {
            let owner = source.forest.parent(id).map(|owner| catalog.name_of(owner));
            let in_list = item.frame.is_some_and(|frame| {
                matches!(graph.boxes[frame].node, Node::Group(group) if !matches!(group.key, GroupKey::Namespace(_)))
            });
            return Label {
                kind: catalog.kind_of(id).to_owned(),
                name: shorten(&Label::relative_name(catalog.name_of(id), owner), MAX_NAME_CHARS),
                compact: in_list && catalog.get(id).dependents.is_empty(),
            };
        }
    };
    let namespace = |name: Name| match catalog.text(name) {
        "" => tr!(lang, graph_cluster_scoped).to_owned(),
        text => shorten(text, MAX_NAME_CHARS),
    };
    let heading = match (group.key, item.parent.map(|parent| graph.boxes[parent].node)) {
        _ if group.page > 0 => {
            let first = (group.page as usize - 1) * PAGE_SIZE;
            tr!(
                lang,
                graph_group_range,
                first = first + 1,
                last = first + item.count
            )
        }
        (GroupKey::Namespace(name) | GroupKey::Roots { namespace: name, .. }, _) => namespace(name),
        (_, Some(Node::Object(owner))) => shorten(catalog.name_of(owner), MAX_NAME_CHARS),
        _ => String::new(),
    };
    Label {
        kind: heading,
        name: match group.key {
            GroupKey::Namespace(_) => tr!(lang, app_objects, count = item.total),
            key => kind_count(item.count, catalog.text(key.name())),
        },
        compact: false,
    }
}

/// The size of a box, with room for its forecast mark and for any finalizer that it can get.
pub(super) fn box_size(source: &Source, node: Node, label: &Label) -> Size {
    let size = label.size();
    let min_width = match node {
        _ if label.compact => size.width + 20.0,
        Node::Group(_) => text_width(&label.kind, 12.0) + 70.0,
        Node::Object(id) => {
            let object = source.catalog.get(id).object.iter();
            let finalizers = object.flat_map(|object| &object.meta.finalizers);
            let texts = finalizers
                .map(|&name| source.catalog.text(name))
                .chain(["foregroundDeletion"]);
            let widths = texts.map(|text| text_width(text, 12.0) + 17.0);
            widths.fold(text_width(&label.kind, 12.0) + 34.0, f64::max)
        }
    };
    Size {
        width: size.width.max(min_width).clamp(84.0, 280.0).ceil(),
        ..size
    }
}
