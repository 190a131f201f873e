//! Converts a template to the form that the controllers of one version see.

use super::decode::{DecodedTemplate, decode};
use super::defaults::set_defaults;
use super::gates::{drop_gated_fields, has_recordings};
use super::leaf::LocalTimeZone;
use super::normalise::{apply_api_conversion, canonicalise_quantities, drop_empty_collections};
use super::schema::{NEWEST_MINOR, OLDEST_MINOR};
use super::{HashError, Template, Value};
use alloc::string::String;
use alloc::vec::Vec;

/// How much API server processing a template has already had.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    /// A manifest as a user writes it. [`prepare`] defaults, drops and rewrites fields as the API server would.
    Manifest,
    /// A template as the API server stored it. [`prepare`] only makes empty lists and maps nil.
    Stored,
    /// A template that a Go client has decoded but not yet sent. Even empty lists are preserved. No controller sees
    /// this form.
    Decoded,
}

/// Whether a hash was verified against recorded responses of a real API server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Certainty {
    /// The template is not a manifest, or this version's processing of manifests was recorded.
    Certain,
    /// The template is a manifest, and there are no recordings of this version's API server (1.8 to 1.28, 1.31, and
    /// 1.38 or later). Only the hash of the stored form is certain for these versions.
    DefaultsNotRecorded,
}

/// A template decoded into the types of one version, ready to be hashed or printed in go-spew's format.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PreparedTemplate {
    /// The version `1.minor`.
    pub minor: u32,
    /// The form that the input was assumed to have.
    pub form: Form,
    /// Fields that were dropped because this version does not have them.
    pub unknown: Vec<String>,
    /// Fields that the API server drops or rewrites because a feature gate is off.
    pub gated: Vec<String>,
    /// The time zone of the controller manager. It matters only if [`Self::depends_on_time_zone`] is true.
    pub zone: LocalTimeZone,
    pub(super) value: Value,
}

/// Converts a template to the form that the controllers of `1.minor` see.
///
/// # Errors
/// Returns an error if the API server would fail to decode the template, or if the template has an unsupported field.
pub fn prepare(template: &Template, form: Form, minor: u32) -> Result<PreparedTemplate, HashError> {
    let DecodedTemplate {
        mut value,
        unknown_fields: unknown,
    } = decode(template.value(), minor)?;
    let mut gated_fields = Vec::new();
    match form {
        Form::Decoded => {}
        Form::Stored => drop_empty_collections(&mut value, minor),
        Form::Manifest => {
            set_defaults(&mut value, minor);
            canonicalise_quantities(&mut value, minor);
            apply_api_conversion(&mut value);
            gated_fields = drop_gated_fields(&mut value, minor);
            drop_empty_collections(&mut value, minor);
            // The API server decodes, defaults and encodes a stored object again when it serves it.
            set_defaults(&mut value, minor);
            canonicalise_quantities(&mut value, minor);
        }
    }
    Ok(PreparedTemplate {
        minor,
        form,
        unknown,
        gated: gated_fields,
        zone: LocalTimeZone::default(),
        value,
    })
}

/// Guesses the form of a template. Returns [`Form::Stored`] if it has every field that the API server always defaults,
/// even if it is a manifest that sets them all explicitly.
pub fn form_of(template: &Template) -> Form {
    let spec = template.value().get("spec").unwrap_or(&Value::Null);
    let has_all = |value: &Value, names: &[&str]| {
        names
            .iter()
            .all(|name| !matches!(value.get(name), None | Some(Value::Null)))
    };
    let has_all_defaults = has_all(
        spec,
        &[
            "dnsPolicy",
            "restartPolicy",
            "schedulerName",
            "securityContext",
            "terminationGracePeriodSeconds",
        ],
    ) && ["containers", "initContainers"].iter().all(|list| {
        let containers = spec.get(list).map_or(&[][..], Value::elements);
        containers.iter().all(|container| {
            has_all(
                container,
                &[
                    "imagePullPolicy",
                    "terminationMessagePath",
                    "terminationMessagePolicy",
                ],
            )
        })
    });
    if has_all_defaults {
        Form::Stored
    } else {
        Form::Manifest
    }
}

/// Returns the fields that no Kubernetes version has. These are probably misspelt.
///
/// # Errors
/// Returns the same errors as [`prepare`].
pub fn unknown_fields(template: &Template) -> Result<Vec<String>, HashError> {
    let mut unknown = decode(template.value(), NEWEST_MINOR)?.unknown_fields;
    let mut minor = NEWEST_MINOR;
    while minor > OLDEST_MINOR && !unknown.is_empty() {
        minor -= 1;
        // If a version lacks a field's parent, it reports the parent instead of the field, so match ancestors and
        // descendants too.
        let unknown_in_minor = decode(template.value(), minor)?.unknown_fields;
        unknown.retain(|field| {
            unknown_in_minor
                .iter()
                .any(|other| is_inside(field, other) || is_inside(other, field))
        });
    }
    Ok(unknown)
}

fn is_inside(field: &str, ancestor: &str) -> bool {
    field
        .strip_prefix(ancestor)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

impl PreparedTemplate {
    pub fn certainty(&self) -> Certainty {
        if self.form == Form::Manifest && !has_recordings(self.minor) {
            Certainty::DefaultsNotRecorded
        } else {
            Certainty::Certain
        }
    }

    /// Whether the hashed text contains a timestamp, and so depends on [`Self::zone`] (SP-12).
    pub fn depends_on_time_zone(&self) -> bool {
        let metadata = self.value.get("metadata").unwrap_or(&Value::Null);
        let is_set = |name| {
            let time = metadata.get(name).and_then(Value::as_text);
            time.is_some_and(|text| text != super::decode::ZERO_TIME)
        };
        is_set("creationTimestamp") || is_set("deletionTimestamp")
    }

    /// Returns the decoded value, without zero-valued fields.
    pub fn value(&self) -> &Value {
        &self.value
    }
}
