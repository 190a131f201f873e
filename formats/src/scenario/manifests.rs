//! Reads a scenario's objects a second time, as whole manifests. The object reader skips most fields, and must see the
//! others in the order of the file.

use super::action::{DraftAction, DraftVerb};
use super::derive::{ListOf, read_document};
use super::fields::AnyValue;
use crate::input::{Context, MapReader, ReadError, Seed, Source, Token};
use crate::limits::{Limit, Limits};
use crate::manifest::ListedManifest;
use kubeloupe_core::object::Names;
use serde::de::{Deserialize, DeserializeSeed, Deserializer};
use serde_json::Value;

/// Returns the manifests under `objects`, and adds those of `create` and `update` to the file's `actions`.
pub(super) fn read_manifests(
    source: Source<'_>,
    limits: Limits,
    actions: &mut [DraftAction],
) -> Vec<ListedManifest> {
    let (mut names, mut sections) = (Names::default(), Sections::default());
    // The file is valid. If JSON cannot represent one of its values, the objects keep the fields that controllers read.
    _ = read_document(source, &mut Context::new(&mut names, limits), &mut |input| {
        (&mut sections).read(input)
    });
    for (action, json) in actions.iter_mut().zip(sections.actions) {
        action.set_manifest(json);
    }
    sections.objects
}

impl DraftAction {
    /// Takes the manifest of a `create` or `update` from the JSON of the whole action.
    pub(super) fn set_manifest(&mut self, mut json: Value) {
        let (key, manifest) = match &mut self.verb {
            DraftVerb::Create(_, manifest) => ("create", manifest),
            DraftVerb::Update(_, manifest) => ("update", manifest),
            _ => return,
        };
        *manifest = json.get_mut(key).map(Value::take).unwrap_or_default();
    }
}

#[derive(Default)]
struct Sections {
    objects: Vec<ListedManifest>,
    actions: Vec<Value>,
}

impl Seed for &mut Sections {
    type Value = ();

    fn token(self, _: Token<'_>) -> Result<(), ReadError> {
        Ok(())
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        while let Some(key) = map.key()? {
            match &*key {
                "objects" => self
                    .objects
                    .extend(map.read(ListOf(Listed, Limit::Objects))?.into_iter().flatten()),
                "actions" => self.actions.extend(map.read(ListOf(&AnyValue, Limit::Actions))?),
                _ => map.skip_value()?,
            }
        }
        Ok(())
    }
}

/// Converts one entry of `objects` at a time, because a tree of all would be large.
#[derive(Clone, Copy)]
struct Listed;

impl<'de> DeserializeSeed<'de> for Listed {
    type Value = Vec<ListedManifest>;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<Self::Value, D::Error> {
        Value::deserialize(input).map(ListedManifest::all_in)
    }
}
