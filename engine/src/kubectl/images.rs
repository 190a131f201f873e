//! Offers to make a changed image fail. Nothing in a cluster tells whether an image exists.

use super::client::Client;
use super::manifest::array_items;
use super::reply::Offer;
use super::template::CONTAINER_LISTS;
use super::{Context, LogEntry, Outcome, Reply, Venue};
use kubeloupe_core::kubelet::program::MISSING_IMAGE_ANNOTATION;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

#[derive(Clone, PartialEq, Debug)]
pub(super) struct ImageChange {
    image: String,
    /// The request that has set the image.
    pub(super) request: Value,
    /// The fields that name the object in a request.
    target: Value,
    /// The images that the object had already marked as missing.
    marked: String,
}

fn images(manifest: &Value) -> Vec<&str> {
    let paths = [
        "/spec/jobTemplate/spec/template/spec",
        "/spec/template/spec",
        "/spec",
    ];
    let spec = paths
        .iter()
        .find_map(|path| manifest.pointer(path))
        .unwrap_or(manifest);
    let containers = CONTAINER_LISTS.iter().flat_map(|list| array_items(&spec[list]));
    containers
        .filter_map(|container| container["image"].as_str())
        .collect()
}

/// Records the images that the last request has given to an existing object.
pub(super) fn record_changes(client: &mut Client<'_>, before: &Value, after: &Value) {
    let is_built_in = matches!(after["apiVersion"].as_str(), Some("v1" | "apps/v1" | "batch/v1"));
    if before.is_null() || !is_built_in || client.environment.venue != Venue::Workbench {
        return;
    }
    let (metadata, mut known) = (&after["metadata"], images(before));
    let marked = metadata["annotations"][MISSING_IMAGE_ANNOTATION]
        .as_str()
        .unwrap_or_default();
    known.extend(marked.split(','));
    for image in images(after) {
        if !known.contains(&image) && !image.ends_with(":missing") {
            known.push(image);
            client.image_changes.push(ImageChange {
                image: image.to_owned(),
                request: client.last_request(),
                target: json!({
                    "apiVersion": after["apiVersion"], "kind": after["kind"],
                    "namespace": metadata["namespace"], "name": metadata["name"],
                }),
                marked: marked.to_owned(),
            });
        }
    }
}

/// Adds a button for each change of a command to its log entry. Only the first of `all` changes gets an explanation.
pub(super) fn offer(
    mut changes: Vec<ImageChange>,
    outcome: &Outcome,
    all: &mut Vec<ImageChange>,
    entry: &mut LogEntry,
    lang: Lang,
) {
    changes.retain(|change| outcome.actions.contains(&change.request));
    for change in changes {
        if all.is_empty() {
            entry.notes.push(tr!(lang, kubectl_image_assumed).into());
        }
        entry.offers.push(Offer {
            id: all.len(),
            label: tr!(lang, kubectl_image_offer, image = &change.image),
        });
        all.push(change);
    }
}

impl ImageChange {
    pub(super) fn reply(&self, context: Context<'_>) -> Reply {
        Reply {
            broken_image: Some(self.clone()),
            ..Reply::note(
                "",
                &tr!(context.lang, kubectl_image_fails, image = &self.image),
                false,
            )
        }
    }

    /// Adds the request that marks the image to those that were sent with the change. The annotation is not in the Pod
    /// template, so the template's hash stays the same.
    pub(super) fn mark_after(&self, requests: &mut Vec<Value>) {
        let mut patches = requests
            .iter()
            .rev()
            .map(|request| &request["patch"])
            .filter(|patch| patch["name"] == self.target["name"]);
        let marked =
            patches.find_map(|patch| patch["metadata"]["annotations"][MISSING_IMAGE_ANNOTATION].as_str());
        let (images, mut patch) = (
            format!("{},{}", marked.unwrap_or(&self.marked), self.image),
            self.target.clone(),
        );
        patch["metadata"]["annotations"][MISSING_IMAGE_ANNOTATION] = images.trim_start_matches(',').into();
        requests.push(json!({ "patch": patch }));
    }
}
