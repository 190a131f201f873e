//! The objects that a manifest names, as `kubectl delete --filename` reads them.

use super::SelectionError;
use crate::input::{Context, DocumentSink, Input, ReadError, Source, read_source};
use crate::limits::Limits;
use kubeloupe_core::object::Names;
use serde::Deserialize;
use serde_json::Value;

/// The identity, labels and annotations of one object in a manifest.
#[derive(Default)]
pub(super) struct ManifestEntry {
    pub(super) group: String,
    pub(super) kind: String,
    pub(super) namespace: Option<String>,
    pub(super) name: String,
    pub(super) labels: Value,
    pub(super) annotations: Value,
}

/// Returns the objects of `source` in file order.
pub(super) fn read_manifest(source: Source<'_>) -> Result<Vec<ManifestEntry>, SelectionError> {
    let mut names = Names::default();
    let mut reader = ManifestReader {
        context: Context::new(&mut names, Limits::default()),
        entries: Vec::new(),
        first_missing_field: None,
    };
    read_source(source, &mut reader).map_err(|error| SelectionError::Unreadable(Box::new(error)))?;
    match reader.first_missing_field {
        Some((document, field)) => Err(SelectionError::MissingField {
            source: source.name.to_owned(),
            document,
            field,
        }),
        None => Ok(reader.entries),
    }
}

struct ManifestReader<'n> {
    context: Context<'n>,
    entries: Vec<ManifestEntry>,
    /// The first document that lacks a required field, and that field.
    first_missing_field: Option<(u32, &'static str)>,
}

impl ManifestReader<'_> {
    fn add(&mut self, object: &Value) -> Result<(), &'static str> {
        if object.is_null() {
            return Ok(());
        }
        let non_empty_string =
            |value: &Value| value.as_str().filter(|text| !text.is_empty()).map(str::to_owned);
        let kind = non_empty_string(&object["kind"]).ok_or("kind")?;
        if let Some(items) = object["items"].as_array().filter(|_| kind.ends_with("List")) {
            return items.iter().try_for_each(|item| self.add(item));
        }
        let api_version = non_empty_string(&object["apiVersion"]).ok_or("apiVersion")?;
        self.entries.push(ManifestEntry {
            group: api_version.split_once('/').unwrap_or_default().0.to_owned(),
            kind,
            namespace: non_empty_string(&object["metadata"]["namespace"]),
            name: non_empty_string(&object["metadata"]["name"]).ok_or("metadata.name")?,
            labels: object["metadata"]["labels"].clone(),
            annotations: object["metadata"]["annotations"].clone(),
        });
        Ok(())
    }
}

impl<'n> DocumentSink<'n> for ManifestReader<'n> {
    fn context(&mut self) -> &mut Context<'n> {
        &mut self.context
    }

    fn document(&mut self, number: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        if let Err(field) = self.add(&Value::deserialize(input)?) {
            self.first_missing_field.get_or_insert((number, field));
        }
        Ok(())
    }
}
