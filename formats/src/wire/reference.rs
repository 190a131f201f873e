//! Object references in scenario files and reports: `Kind namespace/name` or `Kind name`, optionally with `#uid`.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{KindId, KindSource, Name, Object, ObjectKey};
use std::fmt;

/// A parsed object reference.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct ObjectRef {
    pub kind: String,
    /// Empty for a cluster-scoped object.
    pub namespace: String,
    pub name: String,
    /// Distinguishes objects that have the same kind, namespace and name.
    pub uid: Option<String>,
}

impl ObjectRef {
    /// Parses `Kind namespace/name` or `Kind name`, optionally followed by `#uid`.
    pub fn parse(text: &str) -> Option<Self> {
        let (text, uid) = match text.split_once('#') {
            Some((text, uid)) => (text, Some(uid)),
            None => (text, None),
        };
        let (kind, path) = text.trim().split_once(' ')?;
        let (namespace, name) = path.trim().split_once('/').unwrap_or(("", path.trim()));
        let has_required_parts = !kind.is_empty() && !name.is_empty() && uid != Some("");
        let has_no_separators = [kind, namespace, name, uid.unwrap_or_default()]
            .iter()
            .all(|part| !part.contains(|c: char| c.is_whitespace() || c == '/' || c == '#'));
        (has_required_parts && has_no_separators && !path.trim().starts_with('/')).then(|| ObjectRef {
            kind: kind.to_owned(),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            uid: uid.map(str::to_owned),
        })
    }

    /// A reference to `object`, without its UID.
    pub fn of(cluster: &Cluster, object: &Object) -> Self {
        Self::of_key(cluster, &object.key())
    }

    /// A reference to the object with this key.
    pub fn of_key(cluster: &Cluster, key: &ObjectKey) -> Self {
        let text = |name: Name| cluster.names.text(name).to_owned();
        ObjectRef {
            kind: text(cluster.kinds.get(key.kind).kind),
            namespace: text(key.namespace),
            name: text(key.name),
            uid: None,
        }
    }

    /// Whether this reference identifies `object`. The UID is compared only if the reference has one.
    pub fn matches(&self, cluster: &Cluster, object: &Object) -> bool {
        let text = |name: Name| cluster.names.text(name);
        text(cluster.kinds.get(object.kind).kind) == self.kind
            && text(object.meta.namespace) == self.namespace
            && text(object.meta.name) == self.name
            && self.uid.as_deref().is_none_or(|uid| uid == text(object.meta.uid))
    }
}

impl fmt::Display for ObjectRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ", self.kind)?;
        if !self.namespace.is_empty() {
            write!(f, "{}/", self.namespace)?;
        }
        f.write_str(&self.name)?;
        match &self.uid {
            Some(uid) => write!(f, "#{uid}"),
            None => Ok(()),
        }
    }
}

/// Formats `Kind namespace/name`.
pub(crate) fn object_display_name(cluster: &Cluster, object: &Object) -> String {
    key_display_name(cluster, object.key())
}

pub(crate) fn key_display_name(cluster: &Cluster, key: ObjectKey) -> String {
    format_display_name(cluster, cluster.kinds.get(key.kind).kind, key.namespace, key.name)
}

/// Like [`object_display_name`], for an object as the garbage collector identifies it. An owner's identity carries
/// its dependent's namespace, which is omitted here if the owner's kind is cluster-scoped.
pub(crate) fn identity_display_name(cluster: &Cluster, identity: &Identity) -> String {
    let kind_id = cluster
        .kinds
        .find_by_api_version(identity.api_version, identity.kind);
    let namespaced = kind_id.is_none_or(|kind| cluster.kinds.get(kind).is_namespaced());
    let namespace = if namespaced {
        identity.namespace
    } else {
        Name::EMPTY
    };
    format_display_name(cluster, identity.kind, namespace, identity.name)
}

fn format_display_name(cluster: &Cluster, kind: Name, namespace: Name, name: Name) -> String {
    let text = |name| cluster.names.text(name);
    if namespace == Name::EMPTY {
        [text(kind), " ", text(name)].concat()
    } else {
        [text(kind), " ", text(namespace), "/", text(name)].concat()
    }
}

/// `NAME.GROUP`, or `NAME` in the core group.
pub fn qualified_name(cluster: &Cluster, name: Name, group: Name) -> String {
    match group {
        Name::EMPTY => cluster.names.text(name).to_owned(),
        _ => format!("{}.{}", cluster.names.text(name), cluster.names.text(group)),
    }
}

/// How kubectl addresses a kind: by its plural if Kubernetes or a CRD defines one, and otherwise by the kind's name.
pub(crate) fn kubectl_resource_name(cluster: &Cluster, kind: KindId) -> String {
    let kind = cluster.kinds.get(kind);
    let has_known_plural = matches!(kind.known_from, KindSource::BuiltIn | KindSource::Crd);
    qualified_name(
        cluster,
        if has_known_plural {
            kind.resource
        } else {
            kind.kind
        },
        kind.group,
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_round_trip() {
        for text in [
            "Pod shop/web-1",
            "ClusterRole admin",
            "Pod shop/web-1#u1",
            "ClusterRole a:b#u",
        ] {
            assert_eq!(ObjectRef::parse(text).unwrap().to_string(), text);
        }
        for text in [
            "",
            "Pod",
            "Pod ",
            "Pod /x",
            "Pod a/",
            "Pod a/b/c",
            "Pod a b",
            "Pod a#",
            " x",
        ] {
            assert_eq!(ObjectRef::parse(text), None, "{text}");
        }
    }
}
