//! Selects the objects to delete as `kubectl delete` does: by name, by label or by manifest.

use super::manifest::read_manifest;
use super::selector::Selector;
use super::target::known_kinds;
use super::{Forecaster, TargetError, describe_target_error};
use crate::error::message::describe_error;
use crate::text::Lang;
use crate::{LoadError, Source};
use kubeloupe_core::Set;
use kubeloupe_core::object::{KindSource, Name, Object, ObjectKey};
use kubeloupe_core::sorted::sort_by_key;

/// The built-in resources of the category `all`, in discovery order.
const CATEGORY_ALL: &str = "po,rc,svc,ds,deploy,rs,sts,hpa,cj,jobs";

/// The arguments of a deletion.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Selection<'a> {
    /// Objects as [`Forecaster::object`] accepts them. With a selector: kinds, such as `deploy,svc` or `all`.
    pub targets: &'a [String],
    /// The namespace of targets that name none. By default all namespaces are searched.
    pub namespace: Option<&'a str>,
    /// A label selector, such as `app=web,tier in (a,b)`.
    pub selector: Option<&'a str>,
    /// Manifests whose objects are deleted after `targets`.
    pub manifests: &'a [Source<'a>],
    /// Skip named objects that do not exist.
    pub ignore_not_found: bool,
}

/// Why a [`Selection`] cannot be resolved.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum SelectionError {
    /// A target matches no object, or several.
    Target(TargetError),
    /// The label selector is invalid.
    Selector {
        text: String,
        /// The position of the first invalid token, from 1.
        column: usize,
    },
    /// This target names an object, but a selector takes kinds.
    NameWithSelector(String),
    /// A manifest is not valid JSON or YAML.
    Unreadable(Box<LoadError>),
    /// A manifest does not identify one of its objects.
    MissingField {
        /// The manifest's file name.
        source: String,
        /// The document number, from 1.
        document: u32,
        field: &'static str,
    },
    /// An object of a manifest does not exist.
    NotFound {
        /// The manifest's file name.
        source: String,
        object: String,
    },
    /// No object is selected.
    Empty,
}

impl Selection<'_> {
    /// Returns the objects to delete, in order.
    pub fn resolve(&self, forecaster: &Forecaster) -> Result<Vec<ObjectKey>, SelectionError> {
        let parse = |text| {
            Selector::parse(text).map_err(|column| SelectionError::Selector {
                text: text.to_owned(),
                column,
            })
        };
        let selector = self.selector.map(parse).transpose()?;
        let mut keys = Vec::new();
        for target in self.targets {
            if let Some(selector) = &selector {
                self.add_matching(forecaster, target, selector, &mut keys)?;
                continue;
            }
            match forecaster.object(target, self.namespace) {
                Err(TargetError::NotFound { .. }) if self.ignore_not_found => {}
                found => keys.push(found.map_err(SelectionError::Target)?),
            }
        }
        for &manifest in self.manifests {
            self.add_manifest(forecaster, manifest, selector.as_ref(), &mut keys)?;
        }
        if selector.is_some() || !self.manifests.is_empty() {
            let mut seen = Set::default();
            keys.retain(|key| seen.insert(*key));
            if keys.is_empty() && !self.ignore_not_found {
                return Err(SelectionError::Empty);
            }
        }
        Ok(keys)
    }

    fn add_matching(
        &self,
        forecaster: &Forecaster,
        kind_list: &str,
        selector: &Selector<'_>,
        keys: &mut Vec<ObjectKey>,
    ) -> Result<(), SelectionError> {
        if kind_list.contains(['/', ' ']) {
            return Err(SelectionError::NameWithSelector(kind_list.to_owned()));
        }
        let cluster = forecaster.cluster();
        let text = |name| cluster.names.text(name);
        for kind_name in kind_list.split(',') {
            if kind_name == "all" {
                self.add_matching(forecaster, CATEGORY_ALL, selector, keys)?;
                continue;
            }
            let kinds =
                known_kinds(cluster, forecaster.short_names(), kind_name).map_err(SelectionError::Target)?;
            // As in kubectl, a built-in kind takes precedence over custom kinds of the same name.
            let built_in = kinds
                .iter()
                .find(|id| cluster.kinds.get(**id).known_from == KindSource::BuiltIn);
            let kinds = built_in.map_or(&kinds[..], std::slice::from_ref);
            let selected = |object: &&Object| {
                let meta = &object.meta;
                let label = |key: &str| {
                    meta.labels
                        .iter()
                        .find(|(name, _)| text(*name) == key)
                        .map(|(_, value)| text(*value))
                };
                kinds.contains(&object.kind)
                    && (meta.namespace == Name::EMPTY
                        || self
                            .namespace
                            .is_none_or(|namespace| namespace == text(meta.namespace)))
                    && selector.matches(label)
            };
            let mut found: Vec<ObjectKey> = forecaster.objects().filter(selected).map(Object::key).collect();
            sort_by_key(&mut found, |key| (text(key.namespace), text(key.name)));
            keys.extend(found);
        }
        Ok(())
    }

    fn add_manifest(
        &self,
        forecaster: &Forecaster,
        manifest: Source<'_>,
        selector: Option<&Selector<'_>>,
        keys: &mut Vec<ObjectKey>,
    ) -> Result<(), SelectionError> {
        for entry in read_manifest(manifest)? {
            // kubectl applies the selector to the labels in the manifest, not to those in the cluster.
            if selector.is_some_and(|selector| !selector.matches(|key| entry.labels[key].as_str())) {
                continue;
            }
            let namespace = entry.namespace.as_deref().or(self.namespace);
            let target = format!("{}.{}/{}", entry.kind, entry.group, entry.name);
            let cluster = forecaster.cluster();
            match forecaster.object(&target, namespace) {
                // A target may abbreviate its group; a manifest may not.
                Ok(key) if cluster.names.text(cluster.kinds.get(key.kind).group) == entry.group => {
                    keys.push(key)
                }
                Err(error @ TargetError::Ambiguous { .. }) => return Err(SelectionError::Target(error)),
                _ if self.ignore_not_found => {}
                _ => {
                    let prefix = namespace.map_or_else(String::new, |namespace| format!("{namespace}/"));
                    return Err(SelectionError::NotFound {
                        source: manifest.name.to_owned(),
                        object: format!("{} {prefix}{}", entry.kind, entry.name),
                    });
                }
            }
        }
        Ok(())
    }
}

impl SelectionError {
    /// The message for the user.
    pub fn describe(&self, lang: Lang) -> String {
        match self {
            Self::Target(error) => describe_target_error(error, lang),
            Self::Unreadable(error) => describe_error(error, lang),
            Self::Selector { text, column } => tr!(
                lang,
                target_selector_invalid,
                selector = text,
                column = column.to_string()
            ),
            Self::NameWithSelector(target) => tr!(lang, target_selector_with_name, text = target),
            Self::MissingField {
                source,
                document,
                field,
            } => tr!(
                lang,
                target_manifest_missing_field,
                file = source,
                document = document.to_string(),
                field = field
            ),
            Self::NotFound { source, object } => tr!(
                lang,
                target_manifest_object_not_found,
                file = source,
                object = object
            ),
            Self::Empty => tr!(lang, target_selection_empty).to_owned(),
        }
    }
}
