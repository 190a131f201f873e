use super::{Common, Group, Label, Node, PART, Picture, Size};
use crate::cluster::{ObjectId, Source};
use crate::text::{kind_count, shorten};
use kubeloupe_engine::picture::text_width;
use kubeloupe_formats::text::Lang;

/// The longest name that a box shows whole.
const NAME: usize = 24;

/// What is written on the box at `at`.
pub fn label(lang: Lang, source: &Source, picture: &Picture, at: usize) -> Label {
    let catalog = &source.catalog;
    match picture.nodes[at] {
        Node::Object(thing) => Label {
            kind: catalog.kind_of(thing).to_owned(),
            name: node_name(source, thing),
            compact: picture.inside[at].is_some_and(|outer| {
                let leaf = catalog.get(thing).dependents.is_empty();
                let alike = |of| matches!(of, Common::Kin { .. } | Common::Dependents { .. });
                leaf && matches!(picture.nodes[outer], Node::Group(group) if alike(group.of))
            }),
        },
        Node::Group(group) => of_group(lang, source, group, (picture.counts[at], picture.weights[at])),
    }
}

fn of_group(lang: Lang, source: &Source, group: Group, (count, weight): (u32, u32)) -> Label {
    let catalog = &source.catalog;
    let text = |name| catalog.text(name);
    let (count, weight) = (count as usize, weight as usize);
    if group.part > 0 {
        let first = (group.part as usize - 1) * PART;
        return Label {
            kind: tr!(lang, graph_group_range, first = first + 1, last = first + count),
            name: kind_count(count, kind_of(source, group)),
            compact: false,
        };
    }
    let (kind, name) = match group.of {
        Common::Namespace(name) if text(name).is_empty() => (
            tr!(lang, objects_cluster_scoped).to_owned(),
            tr!(lang, app_objects, count = weight),
        ),
        Common::Namespace(name) => (shorten(text(name), NAME), tr!(lang, app_objects, count = weight)),
        Common::Kind(kind) => (text(kind).to_owned(), tr!(lang, app_objects, count = weight)),
        Common::Kin { kind, namespace } => {
            let named = if text(namespace).is_empty() {
                tr!(lang, objects_cluster_scoped).to_owned()
            } else {
                shorten(text(namespace), NAME)
            };
            (named, kind_count(count, text(kind)))
        }
        Common::Dependents { owner, kind } => (
            shorten(catalog.name_of(owner), NAME),
            kind_count(count, text(kind)),
        ),
    };
    Label {
        kind,
        name,
        compact: false,
    }
}

fn kind_of(source: &Source, group: Group) -> &str {
    match group.of {
        Common::Namespace(name) | Common::Kind(name) => source.catalog.text(name),
        Common::Kin { kind, .. } | Common::Dependents { kind, .. } => source.catalog.text(kind),
    }
}

/// The name of a thing, without the part that it has from the owner above it: that is what pods differ by.
fn node_name(source: &Source, thing: ObjectId) -> String {
    let name = source.catalog.name_of(thing);
    let parent = source
        .forest
        .parent(thing)
        .map(|parent| source.catalog.name_of(parent));
    shorten(&Label::relative_name(name, parent), NAME)
}

/// The size of a box, with room for its mark, its edit handle and the badges that it can get.
pub fn box_size(source: &Source, node: Node, label: &Label) -> Size {
    let size = label.size();
    let least = match node {
        _ if label.compact => size.width + 20.0,
        Node::Group(_) => text_width(&label.kind, 12.0) + 70.0,
        Node::Object(thing) => {
            let object = source.catalog.get(thing).object.iter();
            let finalizers = object.flat_map(|object| &object.meta.finalizers);
            let names = finalizers.map(|&name| source.catalog.text(name));
            let texts = names
                .chain(["foregroundDeletion"])
                .map(|text| text_width(text, 12.0) + 17.0);
            texts.fold(text_width(&label.kind, 12.0) + 34.0, f64::max)
        }
    };
    Size {
        width: size.width.max(least).clamp(84.0, 280.0).ceil(),
        ..size
    }
}
