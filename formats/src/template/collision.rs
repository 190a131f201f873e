//! Constructs a pod template whose hash collides with a given one.

use super::object::TemplateObject;
use super::report::format_version;
use crate::wire::json::to_json;
use kubeloupe_core::hash::analyse::{COLLISION_ANNOTATION, CollisionSearch, SearchState};
use kubeloupe_core::hash::internal::{IntegerFormat, Value, go_json, prepare, truncates_replica_set_names};
use kubeloupe_core::hash::{HashError, Template, replica_set_name};
use serde::Serialize;

/// Two templates with the same hash, and the names that a Deployment gives their ReplicaSets. Later releases may add
/// keys.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct CollisionReport {
    /// The version of the report format.
    pub(super) kubeloupe: &'static str,
    /// The Kubernetes version, such as `1.37`.
    pub(super) kubernetes: String,
    #[serde(rename = "ref")]
    pub(super) reference: String,
    /// The hash of both templates without a collisionCount.
    pub(super) hash: String,
    /// The annotation that makes the second template collide.
    pub(super) annotation: &'static str,
    /// The value of that annotation.
    pub(super) value: String,
    /// The image of the second template's first container.
    pub(super) image: String,
    /// The ReplicaSet name of the first template, which the second would also get.
    pub(super) first: String,
    /// The ReplicaSet name of the second template, with collisionCount 1 (HS-9).
    pub(super) second: String,
    /// The second template.
    pub(super) template: serde_json::Value,
}

impl CollisionReport {
    /// Searches for a template that has `image` in its first container and, in Kubernetes 1.`minor`, the same hash as
    /// `object`'s template. Returns `None` if there is none, which happens in about one search in 10^40.
    ///
    /// # Errors
    /// Fails if the template is invalid.
    pub fn find(
        object: &TemplateObject,
        image: &str,
        minor: u32,
    ) -> Result<Option<CollisionReport>, HashError> {
        let template = object.hashed_template()?;
        let new_template = with_image(&template, image)?;
        // `object.form` says whether the API server has already applied its defaults to the template.
        let mut search = CollisionSearch::new(&template, &new_template, object.form, minor)?;
        let collision = match search.run(u32::MAX)? {
            SearchState::Found(collision) => collision,
            SearchState::Searching { .. } | SearchState::Exhausted => return Ok(None),
        };
        let name_for_hash =
            |hash: &str| replica_set_name(object.deployment(), hash, truncates_replica_set_names(minor));
        let second_hash = prepare(&collision.template, object.form, minor)?.hash(Some(1));
        let json = go_json(collision.template.value(), IntegerFormat::Exact);
        Ok(Some(CollisionReport {
            kubeloupe: "v1",
            kubernetes: format_version(minor),
            reference: object.reference(),
            hash: collision.hash.encoded(),
            annotation: COLLISION_ANNOTATION,
            value: collision.value,
            image: image.to_owned(),
            first: name_for_hash(&collision.hash.encoded()),
            second: name_for_hash(&second_hash.encoded()),
            template: serde_json::from_str(&json).unwrap_or_default(),
        }))
    }

    /// Serializes the report as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

/// Returns the template with the image of its first container replaced.
///
/// # Errors
/// Fails if the result exceeds a size limit.
pub fn with_image(template: &Template, image: &str) -> Result<Template, HashError> {
    template.with_change(|root| {
        let containers = root.get_mut("spec").and_then(|spec| spec.get_mut("containers"));
        if let Some(Value::List(containers)) = containers
            && let Some(first) = containers.first_mut()
        {
            first.as_map_mut().set("image", Value::text(image));
        }
    })
}
