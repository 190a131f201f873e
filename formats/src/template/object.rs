use kubeloupe_core::hash::internal::{Form, HASH_LABEL, Value, form_of};
use kubeloupe_core::hash::{HashError, Template};

pub(super) const CONTROLLER_REVISION: &str = "ControllerRevision";

/// An object with a pod template, or a bare template.
#[derive(Clone, Debug)]
pub struct TemplateObject {
    /// The name of the file that contains it.
    pub source: String,
    /// Empty for a bare template.
    pub kind: String,
    /// Empty if not set.
    pub namespace: String,
    pub name: String,
    /// Empty if not set.
    pub uid: String,
    /// The pod template, or the reason why it is invalid.
    pub template: Result<Template, HashError>,
    /// `Form::Stored` if the API server appears to have applied its defaults already: the object has a UID or a
    /// resourceVersion, or no field needs a default. Otherwise `Form::Manifest`.
    pub form: Form,
    /// `status.collisionCount`.
    pub collision_count: Option<i32>,
    /// The `pod-template-hash` label, if the object is a ReplicaSet.
    pub hash_label: Option<String>,
}

impl TemplateObject {
    /// The template that a controller hashes. A `pod-template-hash` label in a workload's own template is hashed like any
    /// other, while that of a ReplicaSet is added afterwards (upstream: `getNewReplicaSet`).
    pub fn hashed_template(&self) -> Result<Template, HashError> {
        let template = self.template.clone()?;
        Ok(match self.kind.as_str() {
            "Deployment" | "DaemonSet" | "StatefulSet" => template,
            _ => template.without_hash_label(),
        })
    }
}

#[doc(hidden)]
impl TemplateObject {
    /// The `pod-template-hash` label in a Deployment's own template.
    pub(super) fn own_hash_label(&self) -> Option<&str> {
        let template = self
            .template
            .as_ref()
            .ok()
            .filter(|_| self.kind == "Deployment")?;
        template
            .labels()
            .find(|(key, _)| *key == HASH_LABEL)
            .map(|(_, value)| value)
    }

    /// Returns `None` if `object` has no pod template.
    pub(super) fn from_value(object: &Value, source: &str) -> Option<TemplateObject> {
        let kind = object.get("kind").and_then(Value::as_text).unwrap_or_default();
        let template = match kind {
            "Deployment" | "ReplicaSet" | "DaemonSet" | "StatefulSet" | "ReplicationController" | "Job" => {
                object.at(&["spec", "template"])?.clone()
            }
            "CronJob" => object.at(&["spec", "jobTemplate", "spec", "template"])?.clone(),
            CONTROLLER_REVISION => {
                // `data` is a patch that replaces the template.
                let mut template = object.at(&["data", "spec", "template"])?.clone();
                template.get("spec")?;
                template.as_map_mut().remove("$patch");
                template
            }
            "PodTemplate" => object.get("template")?.clone(),
            // A bare template has containers, but no kind or apiVersion.
            "" if object.get("apiVersion").is_none() => {
                object.at(&["spec", "containers"])?;
                let fields = ["metadata", "spec"].map(|name| Some((name.into(), object.get(name)?.clone())));
                Value::from(fields.into_iter().flatten().collect::<Vec<_>>())
            }
            _ => return None,
        };
        let metadata_text = |name: &str| match kind {
            "" => String::new(),
            _ => {
                let text = object.at(&["metadata", name]).and_then(Value::as_text);
                text.unwrap_or_default().to_owned()
            }
        };
        let template = Template::new(template);
        let uid = metadata_text("uid");
        let was_stored = !uid.is_empty() || !metadata_text("resourceVersion").is_empty();
        let form = match &template {
            _ if was_stored => Form::Stored,
            Ok(template) => form_of(template),
            Err(_) => Form::Manifest,
        };
        let hash_label = object
            .at(&["metadata", "labels", HASH_LABEL])
            .and_then(Value::as_text);
        let collision_count = match object.at(&["status", "collisionCount"]) {
            Some(Value::Int(count)) => i32::try_from(*count).ok(),
            _ => None,
        };
        Some(TemplateObject {
            source: source.to_owned(),
            kind: kind.to_owned(),
            namespace: metadata_text("namespace"),
            name: metadata_text("name"),
            uid,
            template,
            form,
            collision_count,
            hash_label: (kind == "ReplicaSet")
                .then_some(hash_label)
                .flatten()
                .map(str::to_owned),
        })
    }

    /// Whether the object records one revision of its controller's template.
    pub(super) fn is_revision(&self) -> bool {
        matches!(self.kind.as_str(), "ReplicaSet" | CONTROLLER_REVISION)
    }

    /// The name of the Deployment that the template belongs to. For a ReplicaSet, this is its name without the hash. A
    /// template without a name gets the placeholder `web`.
    pub fn deployment(&self) -> &str {
        let label = self.hash_label.as_deref().unwrap_or_default();
        let deployment_name = self
            .name
            .strip_suffix(label)
            .and_then(|name| name.strip_suffix('-'));
        match deployment_name.filter(|_| !label.is_empty()) {
            Some(deployment_name) => deployment_name,
            None if self.name.is_empty() => "web",
            None => &self.name,
        }
    }

    /// For example, `Deployment shop/web`. For a bare template, the file name.
    pub fn reference(&self) -> String {
        match (self.kind.as_str(), self.namespace.as_str()) {
            ("", _) => self.source.clone(),
            (kind, "") => format!("{kind} {}", self.name),
            (kind, namespace) => format!("{kind} {namespace}/{}", self.name),
        }
    }
}
