//! While an object is parsed, copies some of its fields into compact JSON: those that the simulated controllers read,
//! which [`fields_read`], [`annotations_read`] and [`CUSTOM_RESOURCE_FIELDS`] list.
//! Everything else is skipped.

use super::custom_references::references_in;
use super::json_buffer::JsonBuffer;
use crate::input::{MapReader, ReadError, Seed, SeqReader, Token};
use kubeloupe_core::controllers::internal::HELM_POLICY_ANNOTATION;
use kubeloupe_core::kept_fields::{CUSTOM_RESOURCE_FIELDS, annotations_read, fields_read};
use std::sync::LazyLock;

/// The keys of large collections. Only a few fields in them are read, in a pod or a pod template.
pub(super) const PRUNABLE_KEYS: &[&str] = &[
    "containers",
    "containerStatuses",
    "images",
    "initContainers",
    "initContainerStatuses",
    "managedFields",
    "openAPIV3Schema",
    "projected",
];

/// The fields that become [`DraftFacts`](super::DraftFacts).
const FACT_FIELDS: &[&str] = &[
    "spec.finalizers",
    "spec.group",
    "spec.names",
    "spec.nodeName",
    "spec.parentRef",
    "spec.renewTime",
    "spec.scope",
    "spec.taints",
    "spec.template.metadata.labels",
    "spec.terminationGracePeriodSeconds",
    "spec.tolerations",
    "spec.unschedulable",
    "spec.version",
    "spec.versions.name",
    "spec.versions.served",
    "status.conditions",
    "status.phase",
];

/// A tree of allowed fields. A node without children allows the whole value.
#[derive(Clone, Default)]
pub(super) struct Filter {
    children: Vec<(&'static str, Filter)>,
    /// Only the presence of the value matters, so it is replaced with `{}`, `[]`, `""` or `null`.
    presence_only: bool,
    /// This field alone does not cause the enclosing array element to be kept.
    incidental: bool,
    /// The field is one of [`PRUNABLE_KEYS`] or lies within one. It is omitted unless it contains an allowed value.
    omit_if_empty: bool,
    /// The whole value is allowed, even if other paths name parts of it.
    allows_whole_value: bool,
    /// The fields that are not among `children` keep their references. Set for the spec of a custom resource.
    pub(super) keeps_references: bool,
    /// Otherwise, a number that is not an integer becomes `null`.
    keeps_floats: bool,
}

struct Filters {
    /// Group, kind and filter.
    by_kind: Vec<(&'static str, &'static str, Filter)>,
    /// Allows the fields of every kind. It is used while an object's kind is not known yet.
    union: Filter,
    /// Allows only annotations. It is used for the built-in kinds that are not in `by_kind`.
    annotations: Filter,
    /// The filter for the custom kinds that are not in `by_kind`.
    custom: Filter,
}

static FILTERS: LazyLock<Filters> = LazyLock::new(|| {
    let new_annotations_filter = || {
        let mut filter = Filter::default();
        for key in annotations_read() {
            filter
                .get_or_insert("metadata")
                .get_or_insert("annotations")
                .get_or_insert(key);
        }
        // Allow all of `managedFields`, because the reader of `metadata` has already dropped every entry except those of
        // the field managers that own the annotation `helm.sh/resource-policy`.
        filter.get_or_insert("metadata").get_or_insert("managedFields");
        filter
    };
    let new_custom_filter = || {
        let mut filter = new_annotations_filter();
        CUSTOM_RESOURCE_FIELDS.iter().for_each(|path| filter.allow(path));
        filter.get_or_insert("spec").keeps_references = true;
        filter
    };
    let mut filters = Filters {
        by_kind: Vec::new(),
        union: new_custom_filter(),
        custom: new_custom_filter(),
        annotations: new_annotations_filter(),
    };
    filters.union.get_or_insert("spec").keeps_references = false;
    for ((group, kind), path) in fields_read() {
        let position = filters
            .by_kind
            .iter()
            .position(|entry| (entry.0, entry.1) == (group, kind))
            .unwrap_or_else(|| {
                let filter = if is_custom_group(group) {
                    new_custom_filter()
                } else {
                    new_annotations_filter()
                };
                filters.by_kind.push((group, kind, filter));
                filters.by_kind.len() - 1
            });
        for root in [&mut filters.by_kind[position].2, &mut filters.union] {
            root.allow(path);
        }
    }
    filters
});

/// Whether an API group is not one of Kubernetes' own. A CRD's group must contain a dot, and all but three of the
/// built-in groups that do have the form `NAME.k8s.io`.
pub(crate) fn is_custom_group(group: &str) -> bool {
    match group.strip_suffix(".k8s.io") {
        Some("flowcontrol.apiserver" | "internal.apiserver" | "rbac.authorization") => false,
        prefix => prefix.unwrap_or(group).contains('.'),
    }
}

impl Filter {
    pub(super) fn for_kind(group: &str, kind: &str) -> &'static Filter {
        let fallback = if is_custom_group(group) {
            &FILTERS.custom
        } else {
            &FILTERS.annotations
        };
        FILTERS
            .by_kind
            .iter()
            .find(|entry| (entry.0, entry.1) == (group, kind))
            .map_or(fallback, |entry| &entry.2)
    }

    /// The filter for an object whose group or kind is not known yet.
    pub(super) fn any_kind() -> &'static Filter {
        &FILTERS.union
    }

    /// Like [`Self::any_kind`], for a copy from which the object's facts are read later.
    pub(super) fn any_kind_with_facts() -> &'static Filter {
        static FILTER: LazyLock<Filter> = LazyLock::new(|| {
            let mut filter = FILTERS.union.clone();
            FACT_FIELDS.iter().for_each(|path| filter.allow(path));
            filter
        });
        &FILTER
    }

    /// The filter for an exact copy.
    pub(super) fn everything() -> &'static Filter {
        static FILTER: LazyLock<Filter> = LazyLock::new(|| Filter {
            keeps_floats: true,
            ..Filter::default()
        });
        &FILTER
    }

    /// The filter for `metadata.managedFields`, which shows who owns the annotation `helm.sh/resource-policy`.
    pub(super) fn managed_fields() -> &'static Filter {
        static FILTER: LazyLock<Filter> = LazyLock::new(|| {
            let mut filter = Filter::default();
            filter.allow("manager");
            let annotation = format!("f:{HELM_POLICY_ANNOTATION}").leak();
            ["fieldsV1", "f:metadata", "f:annotations", annotation]
                .into_iter()
                .fold(&mut filter, Filter::get_or_insert);
            filter
        });
        &FILTER
    }

    /// Whether a built-in kind of this name has a filter of its own.
    pub(super) fn has_built_in_kind(kind: &str) -> bool {
        FILTERS
            .by_kind
            .iter()
            .any(|entry| entry.1 == kind && !is_custom_group(entry.0))
    }

    /// The filter for `metadata.annotations`.
    pub(super) fn annotations() -> &'static Filter {
        &FILTERS.annotations.children[0].1.children[0].1
    }

    #[inline]
    pub(super) fn get(&self, key: &str) -> Option<&Filter> {
        self.children
            .iter()
            .find(|(child_key, _)| *child_key == key)
            .map(|(_, child)| child)
    }

    /// Allows one of the dotted paths that [`fields_read`] returns. The suffix `!` sets `presence_only`, and `?` sets
    /// `incidental`.
    fn allow(&mut self, path: &'static str) {
        let (mut node, mut is_prunable) = (self, false);
        for key in path.trim_end_matches(['!', '?']).split('.') {
            is_prunable |= PRUNABLE_KEYS.contains(&key);
            // A value is present in the copy if any part of it is allowed.
            node.presence_only = false;
            node = node.get_or_insert(key);
            if node.allows_whole_value {
                return;
            }
            // Even if they are empty, a pod's lists show that its spec is known, or that a kubelet has written its status.
            let is_pod_list =
                matches!(key, "containers" | "containerStatuses") && !path.contains(".template.");
            node.omit_if_empty = is_prunable && !is_pod_list;
        }
        if path.ends_with('!') && !node.children.is_empty() {
            return;
        }
        (node.presence_only, node.incidental) = (path.ends_with('!'), path.ends_with('?'));
        node.allows_whole_value = !node.presence_only;
        node.children.clear();
    }

    fn get_or_insert(&mut self, key: &'static str) -> &mut Filter {
        let position = self
            .children
            .iter()
            .position(|(child_key, _)| *child_key == key)
            .unwrap_or_else(|| {
                self.children.push((key, Filter::default()));
                self.children.len() - 1
            });
        &mut self.children[position].1
    }

    /// The allowed part of a parsed value.
    pub(super) fn apply(&self, value: &serde_json::Value) -> String {
        let mut json = JsonBuffer::default();
        FilteredCopy(self, &mut json)
            .read(value)
            .map_or_else(|_| "null".to_owned(), |_| json.as_str().to_owned())
    }
}

/// The fields of a JSON object under construction, without the braces.
#[derive(Default)]
pub(super) struct CapturedFields(JsonBuffer);

impl CapturedFields {
    /// The allowed fields of an object that [`Self::take`] has returned.
    pub(super) fn filtered(json: &str, filter: &Filter) -> Self {
        let (mut object, mut fields) = (JsonBuffer::default(), JsonBuffer::default());
        let mut input = serde_json::Deserializer::from_slice(json.as_bytes());
        if FilteredCopy(filter, &mut object).read(&mut input).is_ok() {
            fields.push_json(&object.as_str()[1..object.len - 1]);
        }
        CapturedFields(fields)
    }

    pub(super) fn shrink_to_fit(&mut self) {
        self.0.shrink_to_fit();
    }

    /// Copies the allowed part of the next value, and returns it.
    pub(super) fn read<'de>(
        &mut self,
        key: &str,
        filter: &Filter,
        map: &mut impl MapReader<'de>,
    ) -> Result<&[u8], ReadError> {
        self.0.push_key(key);
        let start = self.0.len;
        map.read(FilteredCopy(filter, &mut self.0))?;
        Ok(self.0.since(start))
    }

    /// Copies the references in the next value.
    pub(super) fn read_references<'de>(
        &mut self,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let mut json = JsonBuffer::default();
        map.read(FilteredCopy(&Filter::default(), &mut json))?;
        let references = references_in(key, &serde_json::from_slice(json.since(0)).unwrap_or_default());
        self.push(key, references.map(|references| references.to_string()));
        Ok(())
    }

    pub(super) fn push(&mut self, key: &str, json: Option<String>) {
        if let Some(json) = json {
            self.0.push_key(key);
            self.0.push_json(&json);
        }
    }

    pub(super) fn newest_condition_time(&self) -> Option<i64> {
        self.0.newest_condition_time
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.len == 0
    }

    /// Returns the JSON object with its braces and clears `self`. Returns `None` if there are no fields.
    pub(super) fn take(&mut self) -> Option<String> {
        let json = (!self.is_empty()).then(|| ["{", self.0.as_str(), "}"].concat());
        self.0.len = 0;
        json
    }
}

/// Appends the allowed part of a value to a JSON string. Returns whether an enclosing array should keep the value:
/// `false` if the value has no allowed fields or only `incidental` ones.
struct FilteredCopy<'a>(&'a Filter, &'a mut JsonBuffer);

impl Seed for FilteredCopy<'_> {
    type Value = bool;

    fn token(self, token: Token<'_>) -> Result<bool, ReadError> {
        let FilteredCopy(filter, json) = self;
        let allows_all = filter.children.is_empty();
        match token {
            Token::Text(_) | Token::Bool(_) | Token::Signed(_) | Token::Unsigned(_)
                if filter.presence_only =>
            {
                json.push_json("\"\"")
            }
            _ if !allows_all || filter.presence_only => json.push_json("null"),
            Token::Text(text) => json.push_text(text),
            Token::Bool(value) => json.push_json(if value { "true" } else { "false" }),
            Token::Signed(value) => json.push_json(&value.to_string()),
            Token::Unsigned(value) => json.push_json(&value.to_string()),
            Token::Float(value) if filter.keeps_floats => {
                json.push_json(&serde_json::Value::from(value).to_string())
            }
            _ => json.push_json("null"),
        }
        Ok(allows_all)
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<bool, ReadError> {
        let FilteredCopy(filter, json) = self;
        let allows_all = filter.children.is_empty();
        if filter.presence_only {
            json.push_json("{}");
            return map.skip_rest().map(|()| allows_all);
        }
        let mut keep = allows_all;
        json.push(b'{');
        while let Some(key) = map.key()? {
            let key = &*key;
            let Some(child) = (if allows_all { Some(filter) } else { filter.get(key) }) else {
                match key {
                    "lastTransitionTime" | "lastUpdateTime" => {
                        json.newest_condition_time =
                            json.newest_condition_time.max(map.read(LenientTimestamp)?)
                    }
                    _ => map.skip_value()?,
                }
                continue;
            };
            let start = json.len;
            json.push_key(key);
            if map.read(FilteredCopy(child, json))? || !child.omit_if_empty {
                keep |= !child.incidental;
            } else {
                json.len = start;
            }
        }
        json.push(b'}');
        Ok(keep)
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<bool, ReadError> {
        let FilteredCopy(filter, json) = self;
        let allows_all = filter.children.is_empty();
        if filter.presence_only {
            json.push_json("[]");
            return list.skip_rest().map(|()| allows_all);
        }
        let mut keep = allows_all;
        json.push(b'[');
        loop {
            let start = json.len;
            json.push_separator();
            let keep_element = list.read(FilteredCopy(filter, json))?;
            if keep_element == Some(true) {
                keep |= filter.omit_if_empty;
            } else {
                json.len = start;
            }
            if keep_element.is_none() {
                break;
            }
        }
        json.push(b']');
        Ok(keep)
    }
}

/// A timestamp in nanoseconds since 1970, or `None` for any other value.
struct LenientTimestamp;

impl Seed for LenientTimestamp {
    type Value = Option<i64>;

    fn token(self, token: Token<'_>) -> Result<Option<i64>, ReadError> {
        Ok(match token {
            Token::Text(text) => crate::wire::epoch::parse_timestamp(text).ok().flatten(),
            _ => None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn allowed_paths_under_prunable_keys_survive_pruning() {
        for (_, path) in fields_read() {
            // A key that ends with `!` is only tested for presence.
            let keys = path.split('.').map(|key| key.trim_end_matches('?'));
            let mut keys = keys.skip_while(|key| !PRUNABLE_KEYS.contains(key));
            let Some(collection) = keys.next() else { continue };
            let is_template = path.contains(".template.");
            let kept_keys = crate::input::kept_keys(collection, is_template);
            let survives = crate::input::markers(collection, is_template)
                .iter()
                .any(|marker| path.contains(marker))
                || kept_keys.is_some_and(|kept_keys| {
                    keys.next()
                        .is_some_and(|key| kept_keys.contains(&key.trim_end_matches('!')))
                });
            assert!(survives, "{path}");
        }
    }
}
