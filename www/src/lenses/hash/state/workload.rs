use super::manifest::manifest;
use kubeloupe_core::hash::internal::{Form, prepare, unknown_fields};
use kubeloupe_core::hash::schema::NEWEST_MINOR;
use kubeloupe_core::hash::{HashError, Template};
use kubeloupe_engine::yaml;
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::template::internal::{Lineage, describe_hash_error};
use kubeloupe_formats::template::{TemplateObject, read_templates};
use kubeloupe_formats::text::{Lang, describe_error};
use std::rc::Rc;

/// A longer manifest cannot be edited.
pub const MAX_EDITED_BYTES: usize = 64 << 10;
/// Values per object. A Pod with 100 containers has about 10,000. Explaining more would block the page.
const MAX_VALUES: u64 = 20_000;
/// Nodes that the aliases of one YAML document expand to. A document cannot be read in slices.
const MAX_ALIAS_NODES: u64 = 5_000;

pub(super) fn limits() -> Limits {
    Limits::default()
        .with(Limit::TemplateValues, MAX_VALUES)
        .with(Limit::AliasExpansion, MAX_ALIAS_NODES)
}

/// An object with a valid pod template, or a bare template. It is immutable, and compared by address.
#[derive(Clone, Debug)]
pub struct Workload {
    pub object: TemplateObject,
    /// The template without its `pod-template-hash` label.
    pub template: Template,
    /// The manifest for the editor, unless it is too long.
    pub text: Option<Rc<str>>,
    /// Whether this is an edited copy of the workload before it in the list.
    pub is_edited: bool,
    /// Its position in a revision history. An edited copy has none.
    pub lineage: Lineage,
    /// The minor version of its cluster, if that is newer than every supported one.
    pub newer_cluster: Option<u32>,
}

impl PartialEq for Workload {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Workload {
    /// Fails if the template is invalid, or has a field that no Kubernetes version knows.
    pub(super) fn new(object: TemplateObject, text: Option<Rc<str>>, lang: Lang) -> Result<Self, String> {
        let describe = |error| format!("{}: {}", object.reference(), describe_hash_error(&error, lang));
        let template = object.hashed_template().map_err(describe)?;
        let unknown = unknown_fields(&template).map_err(describe)?;
        if !unknown.is_empty() {
            return Err(describe(HashError::UnknownFields(unknown)));
        }
        prepare(&template, object.form, NEWEST_MINOR).map_err(describe)?;
        Ok(Workload {
            text: text.or_else(|| editable_yaml(&object, &template)),
            object,
            template,
            is_edited: false,
            newer_cluster: None,
            lineage: Lineage::default(),
        })
    }

    /// For example, `Deployment shop/web`.
    pub fn title(&self) -> String {
        self.object.reference()
    }

    /// The title, marked if this is an edited copy.
    pub fn label(&self, lang: Lang) -> String {
        if self.is_edited {
            tr!(lang, hash_edited, title = self.title())
        } else {
            self.title()
        }
    }

    /// Whether the ControllerRevision's data is hashed instead of the template (HS-17, HS-18). A DaemonSet's revisions
    /// are named by the hash of its template.
    pub fn hashes_revision_data(&self) -> bool {
        self.object.kind == "StatefulSet"
    }

    /// A text field of the template's first container.
    pub(super) fn first_container(&self, field: &str) -> Option<&str> {
        let containers = self.template.value().at(&["spec", "containers"])?;
        containers.elements().first()?.get(field)?.as_text()
    }

    /// The kind of object that the hash names.
    pub fn named_kind(&self) -> &'static str {
        if self.object.kind == "Deployment" {
            "ReplicaSet"
        } else {
            "ControllerRevision"
        }
    }

    #[must_use]
    pub fn with_form(&self, form: Form) -> Workload {
        let mut copy = self.clone();
        copy.object.form = form;
        copy
    }

    /// An edited copy with another template.
    #[must_use]
    pub fn with_template(&self, template: Template) -> Workload {
        let object = TemplateObject {
            template: Ok(template.clone()),
            ..self.object.clone()
        };
        Workload {
            text: editable_yaml(&object, &template),
            object,
            template,
            is_edited: true,
            newer_cluster: None,
            lineage: Lineage::default(),
        }
    }

    /// An edited copy, read from the editor's text. It keeps the form.
    pub fn with_text(&self, text: &str, lang: Lang) -> Result<Workload, String> {
        let title = self.title();
        let source = Source {
            name: if self.object.kind.is_empty() {
                &self.object.source
            } else {
                &title
            },
            bytes: text.as_bytes(),
        };
        let objects = read_templates(&[source], limits()).map_err(|error| describe_error(&error, lang))?;
        // The reader fails if there is no template.
        let mut object = objects.into_iter().next().ok_or_else(String::new)?;
        object.form = self.object.form;
        object.source = self.object.source.clone();
        Ok(Workload {
            is_edited: true,
            ..Workload::new(object, Some(text.into()), lang)?
        })
    }
}

fn editable_yaml(object: &TemplateObject, template: &Template) -> Option<Rc<str>> {
    let text = yaml::to_yaml(&manifest(object, template));
    (text.len() <= MAX_EDITED_BYTES).then(|| text.into())
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;

    #[test]
    fn samples_survive_a_round_trip_through_the_editor() {
        let workloads = sample_workloads();
        assert!(workloads.len() >= 8);
        for workload in &workloads {
            let generated = editable_yaml(&workload.object, &workload.template);
            for text in [&workload.text, &generated].map(|text| text.as_deref().expect("samples are short")) {
                let copy = workload.with_text(text, Lang::En).expect(text);
                assert_eq!(copy.template, workload.template, "{text}");
                assert_eq!(copy.object.hash_label, workload.object.hash_label);
                assert_eq!(copy.object.collision_count, workload.object.collision_count);
            }
        }
    }
}
