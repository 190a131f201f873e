//! A scenario as a value. Its text is parsed once. The migration, the tree, the assumptions and the names of Pods then
//! change that value, and the types are read from the result.
//!
//! These changes leave a field at the path at which it is written, so an error's path finds its position in the text.
//! Only the objects of a tree have no such path, and their lines are recorded instead.

use super::application::{assume, place_in_namespaces, read_whole};
use super::derive::{ListOf, UnknownName, accepted_names, read_document, within_field};
use super::fields::AnyValue;
use super::file::{PackedObject, ScenarioFile, load_files};
use super::schema::ScenarioField;
use super::tree::{self, TreeLines};
use super::value::{has_section, with_position};
use super::{Loader, Scenario, Start, pod_names, v1};
use crate::dump::Note;
use crate::dump::are_manifests;
use crate::error::{Expected, LoadError, Place, Problem, Warning, WarningKind};
use crate::input::{Context, MapReader, ReadError, Seed, Source, Token, source_error};
use crate::limits::{Limit, Limits};
use crate::versions::version_choice::VersionChoice;
use kubeloupe_core::object::Names;
use serde::de::{Deserialize, DeserializeSeed, Deserializer};
use serde_json::{Map, Value};
use std::cell::RefCell;

/// The entries of `objects` beyond this number are [packed](PackedObject).
const MAX_UNPACKED_OBJECTS: usize = 256;

/// A scenario file of version `v2`, whose fields are not checked yet.
pub struct ParsedScenario<'s> {
    source: Source<'s>,
    limits: Limits,
    /// A mapping with the top-level fields.
    pub fields: Value,
    /// The objects that follow those in `fields`.
    packed: Vec<PackedObject>,
    tree_lines: TreeLines,
    /// Whether the file lacks a version line, and the migration has limited its controllers.
    has_implied_controllers: bool,
}

/// The fields of a scenario as `v2`, with the objects of its `tree`, and with its assumptions unless it has `files`.
pub fn read_expanded(source: Source<'_>, limits: Limits) -> Result<Value, LoadError> {
    let mut parsed = ParsedScenario::parse_up_to(usize::MAX, source, limits)?;
    parsed.expand()?;
    Ok(parsed.fields)
}

/// Like [`read_expanded`] for a scenario that has `assume`, with the objects of its files.
pub fn read_with_assumptions(
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
) -> Result<Value, LoadError> {
    let mut parsed = ParsedScenario::parse_up_to(usize::MAX, source, limits)?;
    parsed.check_and_expand(loader)?;
    Ok(parsed.fields)
}

/// For a field of [`read_expanded`] that belongs to an object of `tree`, its path and line in the file.
pub fn locate_in_tree(source: Source<'_>, field: &str) -> Option<(String, u64)> {
    field.strip_prefix("objects[")?;
    let mut parsed = ParsedScenario::parse(source, Limits::default()).ok()?;
    parsed.expand().ok()?;
    parsed.tree_lines.locate(source, &parsed.fields, field)
}

impl<'s> ParsedScenario<'s> {
    pub fn parse(source: Source<'s>, limits: Limits) -> Result<Self, LoadError> {
        Self::parse_up_to(MAX_UNPACKED_OBJECTS, source, limits)
    }

    /// Checks the fields, and returns the entries of `files`.
    pub fn files(&self) -> Result<Vec<String>, LoadError> {
        let file = ScenarioFile::read(self.source, self.limits, &self.fields, &self.packed);
        Ok(file.map_err(|error| self.locate(error))?.0.files)
    }

    /// Checks the fields, and returns them as [`read_expanded`] does.
    pub fn into_expanded(mut self) -> Result<Value, LoadError> {
        self.files()?;
        self.unpack();
        self.expand()?;
        Ok(self.fields)
    }

    /// Loads the scenario and its files. `version` overrides its Kubernetes version, switches and feature gates.
    pub fn load(mut self, loader: Loader<'_>, version: &VersionChoice) -> Result<Scenario, LoadError> {
        if self.needs_expanding() {
            self.check_and_expand(loader)?;
        }
        self.fields.as_object_mut().map(|fields| fields.remove("lesson"));
        let scenario = pod_names::resolve_scenario(&self.fields, false, &mut |fields| {
            let (file, names) = ScenarioFile::read(self.source, self.limits, fields, &self.packed)?;
            file.load(names, self.source, loader, self.limits, version)
        });
        let mut scenario = scenario.map_err(|error| self.locate(error))?;
        if self.has_implied_controllers {
            scenario.notes.push(Note::Warning(Warning {
                place: Place::of_document(self.source.name),
                kind: WarningKind::ImpliedControllers,
            }));
        }
        Ok(scenario)
    }

    fn parse_up_to(max_unpacked: usize, source: Source<'s>, limits: Limits) -> Result<Self, LoadError> {
        let objects = Objects {
            max_unpacked,
            ..Objects::default()
        };
        let objects = RefCell::new(objects);
        let (mut names, mut fields) = (Names::default(), None);
        let context = &mut Context::new(&mut names, limits.for_scenario());
        read_document(source, context, &mut |input| {
            TopLevel(&objects).read(input).map(|read| fields = Some(read))
        })
        .map_err(|error| {
            let is_scenario = has_section(source, "kubeloupe") || tree::has_tree_or_steps(source);
            if !is_scenario && are_manifests(&[source]) {
                source_error(source.name, Problem::Manifests)
            } else if matches!(error.problem, Problem::UnknownField { .. }) {
                with_position(error, source)
            } else {
                error
            }
        })?;
        let mut fields = fields.ok_or_else(|| source_error(source.name, Problem::MissingField("objects")))?;
        let Objects { unpacked, packed, .. } = objects.into_inner();
        if let Some(listed) = fields.get_mut("objects") {
            *listed = unpacked.into();
        }
        let mut parsed = ParsedScenario {
            source,
            limits: limits.for_scenario(),
            fields: fields.into(),
            packed,
            tree_lines: TreeLines::default(),
            has_implied_controllers: false,
        };
        if let Some((field, problem)) = v1::invalid_field(&parsed.fields) {
            return Err(parsed.locate(field_error(source, field, problem)));
        }
        let states_neither = parsed.fields["kubeloupe"].is_null() && parsed.fields["controllers"].is_null();
        v1::migrate(&mut parsed.fields);
        parsed.has_implied_controllers = states_neither && !parsed.fields["controllers"].is_null();
        Ok(parsed)
    }

    fn needs_expanding(&self) -> bool {
        self.fields["assume"] == true || ["tree", "steps"].iter().any(|key| self.fields.get(key).is_some())
    }

    fn unpack(&mut self) {
        if let Some(Value::Array(objects)) = self.fields.get_mut("objects") {
            objects.extend(self.packed.drain(..).map(PackedObject::into_value));
        }
    }

    /// The fields are checked first, because the expansion replaces some invalid values and relies on others.
    fn check_and_expand(&mut self, loader: Loader<'_>) -> Result<(), LoadError> {
        let files = self.files()?;
        if self.fields["assume"] == true {
            let listed = load_files(&files, self.source, loader, self.limits);
            let listed = listed.map_err(|error| self.locate(error))?;
            self.unpack();
            read_whole(&listed, true, self.limits)?.add_to(&mut self.fields);
        }
        self.expand()
    }

    /// Replaces `tree` and `steps` with other fields, and also `assume` unless some objects are still in `files`.
    fn expand(&mut self) -> Result<(), LoadError> {
        if !self.needs_expanding() {
            return Ok(());
        }
        self.unpack();
        let file = &mut self.fields;
        let assumes =
            file["assume"] == true && file["files"][0].is_null() && Start::of(file) == Start::Applied;
        if assumes {
            // The tree would put them in `default`.
            place_in_namespaces(file);
        }
        self.tree_lines = tree::expand(file, self.source)?;
        if assumes {
            assume(file);
        }
        Ok(())
    }

    /// Gives an error in one of the scenario's fields its position.
    fn locate(&self, mut error: LoadError) -> LoadError {
        if error.place.source != self.source.name || error.place.line > 0 {
            return error;
        }
        match self.tree_lines.locate(self.source, &self.fields, &error.field) {
            Some(place) => (error.field, error.place.line) = place,
            None => error = with_position(error, self.source),
        }
        error
    }
}

pub(super) fn field_error(source: Source<'_>, field: &str, problem: Problem) -> LoadError {
    LoadError::for_field(Place::of_document(source.name), field.to_owned(), problem)
}

/// The entries of `objects` that have been parsed.
#[derive(Default)]
struct Objects {
    max_unpacked: usize,
    unpacked: Vec<Value>,
    packed: Vec<PackedObject>,
}

/// Parses the top-level mapping. It stops at an unknown key, so that a dump is not parsed by mistake.
struct TopLevel<'o>(&'o RefCell<Objects>);

impl Seed for TopLevel<'_> {
    type Value = Map<String, Value>;

    fn token(self, token: Token<'_>) -> Result<Self::Value, ReadError> {
        super::derive::empty_if_null(token, Expected::Mapping)
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<Self::Value, ReadError> {
        let (known, mut fields) = (accepted_names(ScenarioField::deserialize), Map::new());
        while let Some(key) = map.key()? {
            let value = within_field(&key, || match &*key {
                "objects" => {
                    map.read(ListOf(OneObject(self.0), Limit::Objects))?;
                    Ok(Value::Null)
                }
                "actions" => map.read(ListOf(&AnyValue, Limit::Actions)).map(Value::from),
                key if known.contains(&key) || v1::FIELDS.contains(&key) => map.read_json_value(),
                key => Err(UnknownName(known).report(key, None)),
            })?;
            // A JSON file can repeat a field to extend it.
            match (fields.get_mut(&*key), value) {
                (Some(Value::Array(items)), Value::Array(more)) if key != "controllers" => items.extend(more),
                (Some(Value::Object(entries)), Value::Object(more)) => entries.extend(more),
                (_, value) => _ = fields.insert(key.into_owned(), value),
            }
        }
        Ok(fields)
    }
}

#[derive(Clone, Copy)]
struct OneObject<'o>(&'o RefCell<Objects>);

impl<'de> DeserializeSeed<'de> for OneObject<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<(), D::Error> {
        let (object, mut objects) = (Value::deserialize(input)?, self.0.borrow_mut());
        // A List can hold a whole dump.
        let is_small =
            objects.unpacked.len() + object["items"].as_array().map_or(0, Vec::len) < objects.max_unpacked;
        if is_small && objects.packed.is_empty() {
            objects.unpacked.push(object);
        } else {
            objects.packed.push(PackedObject::new(object));
        }
        Ok(())
    }
}
