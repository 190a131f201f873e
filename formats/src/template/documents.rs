//! Finds the objects with pod templates in documents.

use super::collection::Templates;
use super::values::{PathSeed, ValueSeed};
use crate::dump::{
    Accumulator, FileSkipReason, SNAKE_CASE_KEYS, WatchEvent, is_truncated_list, resource_from_bundle_path,
};
use crate::error::{LoadError, Problem};
use crate::input::{
    Checkpoint, Context, DocumentSink, Input, MapReader, ReadError, Seed, Segment, SeqReader, SingleValueMap,
    SourceDiagnostic, Token,
};
use crate::limits::Limit;
use kubeloupe_core::hash::internal::Value;

/// The top-level fields that are read: those that can hold a template, its owner or its `pod-template-hash` label, and
/// those of watch events and `Status` errors. All others are skipped, including the contents of Secrets, except for the
/// template in a ControllerRevision's `data`.
const READ_FIELDS: [&str; 9] = [
    "apiVersion",
    "kind",
    "metadata",
    "spec",
    "status",
    "template",
    "revision",
    "type",
    "message",
];

/// The kinds that are recognised from the file paths of a support bundle (an archive of cluster resources).
const BUNDLE_KINDS: [&str; 8] = [
    "Deployment",
    "ReplicaSet",
    "DaemonSet",
    "StatefulSet",
    "Job",
    "CronJob",
    "Node",
    "Pod",
];

type Fields = Vec<(Box<str>, Value)>;

/// The results of reading up to the current position.
#[derive(Default)]
pub(super) struct ReaderState {
    pub(super) templates: Templates,
    /// The dump reader's accumulator, used here only for its [`Note`](crate::dump::Note)s and watch events.
    pub(super) accumulator: Accumulator,
    /// The document that is being streamed field by field.
    partial_document: Option<PartialDocument>,
    /// Items without a kind, in a list whose own kind may follow them.
    kindless_items: Vec<Fields>,
}

/// Receives the documents of the input.
pub(super) struct TemplateSink<'c, 'n> {
    pub(super) context: &'c mut Context<'n>,
    pub(super) state: &'c mut ReaderState,
}

impl<'n> DocumentSink<'n> for TemplateSink<'_, 'n> {
    fn context(&mut self) -> &mut Context<'n> {
        self.context
    }

    fn document(&mut self, number: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        self.state.accumulator.begin_document(number);
        DocumentSeed::new(self.context, self.state, None).read(input)
    }

    fn begin_streamed_document(&mut self, number: u32, _: bool) -> bool {
        self.state.accumulator.begin_document(number);
        self.state.partial_document = Some(PartialDocument::new(self.context, self.state));
        true
    }

    fn field(&mut self, key: &str, map: &mut SingleValueMap<Input<'_, '_>>) -> Result<(), ReadError> {
        let Some(mut document) = self.state.partial_document.take() else {
            return map.skip_value();
        };
        let result = document.read_field(self.context, self.state, key, map);
        self.state.partial_document = Some(document);
        result
    }

    fn element(&mut self, index: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        let assumed_kind = self.state.partial_document.as_mut().map(|document| {
            document.item_count = Some(u64::from(index) + 1);
            document.item_kind().to_owned()
        });
        DocumentSeed::new(self.context, self.state, assumed_kind).read(input)
    }

    fn end_streamed_document(&mut self) -> Result<(), ReadError> {
        match self.state.partial_document.take() {
            Some(document) => document.finish(self.context, self.state, None),
            None => Ok(()),
        }
    }

    fn report(&mut self, line: u64, diagnostic: SourceDiagnostic) {
        self.state.accumulator.report(line, diagnostic);
    }

    fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            objects: self.state.templates.objects().len(),
            kindless_objects: self.state.kindless_items.len(),
            ..self.state.accumulator.checkpoint()
        }
    }

    fn restore(&mut self, checkpoint: &Checkpoint) {
        self.state.accumulator.restore(checkpoint);
        self.state.templates.truncate(checkpoint.objects);
        self.state.kindless_items.truncate(checkpoint.kindless_objects);
    }

    fn begin_source(&mut self, name: &str) {
        self.state.accumulator.begin_source(name);
    }

    fn end_source(&mut self, start: &Checkpoint) -> Result<(), Problem> {
        self.state.accumulator.end_source(start)
    }

    fn end_archive(&mut self, name: &str, start: &Checkpoint) -> Result<(), LoadError> {
        self.state.accumulator.end_archive(name, start)
    }

    fn skip_file(&mut self, error: LoadError) {
        self.state.accumulator.skip_file(error);
    }

    fn note_skipped_file(&mut self, name: String, reason: FileSkipReason) {
        self.state.accumulator.note_skipped_file(name, reason);
    }
}

/// An object or a list that has not been read to its end.
struct PartialDocument {
    fields: Fields,
    /// The remaining budget under [`Limit::TemplateValues`].
    value_budget: u64,
    /// The number of items, if this is a list.
    item_count: Option<u64>,
    /// Whether it has an `object` field, as a watch event does.
    has_object: bool,
    /// The number of templates that had been found when this document began.
    templates_start: usize,
    /// The length of `ReaderState::kindless_items` when this document began.
    kindless_items_start: usize,
}

impl PartialDocument {
    fn new(context: &Context<'_>, state: &ReaderState) -> Self {
        PartialDocument {
            fields: Vec::new(),
            value_budget: context.limits.get(Limit::TemplateValues),
            item_count: None,
            has_object: false,
            templates_start: state.templates.objects().len(),
            kindless_items_start: state.kindless_items.len(),
        }
    }

    fn get(&self, name: &str) -> Option<&Value> {
        let field = self.fields.iter().rfind(|(key, _)| &**key == name);
        field.map(|(_, value)| value)
    }

    fn text_field(&self, name: &str) -> &str {
        self.get(name).and_then(Value::as_text).unwrap_or_default()
    }

    /// The kind to assume for list items without a `kind` field, such as `Deployment` in a `DeploymentList`.
    fn item_kind(&self) -> &str {
        self.text_field("kind").strip_suffix("List").unwrap_or_default()
    }

    fn read_field<'de>(
        &mut self,
        context: &mut Context<'_>,
        state: &mut ReaderState,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        if key == "items" {
            let kind = self.item_kind().to_owned();
            self.item_count = Some(map.read(ItemsSeed(DocumentSeed::new(context, state, Some(kind))))?);
        } else if key == "object" && self.get("apiVersion").is_none() {
            self.has_object = true;
            map.read(DocumentSeed::new(context, state, None))?;
        } else if key == "data" && self.text_field("apiVersion") != "v1" {
            let value = ValueSeed {
                context,
                value_budget: &mut self.value_budget,
            };
            let path = &["spec", "template"];
            self.fields
                .push((key.into(), map.read(PathSeed { path, value })?));
        } else if READ_FIELDS.contains(&key) || key == "api_version" {
            let value_budget = &mut self.value_budget;
            self.fields.push((
                key.into(),
                map.read(ValueSeed {
                    context,
                    value_budget,
                })?,
            ));
        } else {
            map.skip_value()?;
        }
        Ok(())
    }

    /// Finishes the document. `assumed_kind` is as in [`DocumentSeed`].
    fn finish(
        mut self,
        context: &mut Context<'_>,
        state: &mut ReaderState,
        assumed_kind: Option<String>,
    ) -> Result<(), ReadError> {
        if let Some(event) = WatchEvent::from_type(self.text_field("type")).filter(|_| self.has_object) {
            let has_template = state.templates.objects().len() == self.templates_start + 1;
            state
                .accumulator
                .record_watch_event(has_template.then_some(self.templates_start), event);
            return Ok(());
        }
        let (api_version, kind) = (self.text_field("apiVersion"), self.text_field("kind"));
        let has_metadata_key = |key| {
            self.get("metadata")
                .and_then(|metadata| metadata.get(key))
                .is_some()
        };
        if has_metadata_key("name")
            && (api_version.is_empty() && self.get("api_version").is_some()
                || SNAKE_CASE_KEYS.into_iter().any(has_metadata_key))
        {
            return Err(context.fail(Problem::SnakeCaseKeys));
        }
        if let Some(item_count) = self.item_count {
            if context.is_yaml && assumed_kind.is_none() && is_truncated_list(api_version, kind) {
                return Err(context.fail(Problem::ListTruncated));
            }
            self.finish_list(state, item_count);
        } else if kind == "Status" && self.text_field("status") == "Failure" {
            state.accumulator.record_status(self.text_field("message"));
            return Ok(());
        }
        match assumed_kind.filter(|_| self.get("kind").is_none()) {
            Some(kind) if kind.is_empty() => state.kindless_items.push(self.fields),
            Some(kind) => {
                self.fields.push(("kind".into(), Value::text(&kind)));
                state.add(self.fields);
            }
            None => state.add(self.fields),
        }
        context.check_limit(
            Limit::Objects,
            state.templates.objects().len() + state.kindless_items.len(),
        )
    }

    fn finish_list(&self, state: &mut ReaderState, item_count: u64) {
        let metadata_field = |name| self.get("metadata").and_then(|metadata| metadata.get(name));
        let metadata_text = |name| metadata_field(name).and_then(Value::as_text).unwrap_or_default();
        let remaining_item_count = match metadata_field("remainingItemCount") {
            Some(Value::Int(count)) => count.unsigned_abs(),
            _ => 0,
        };
        let list_key = (
            self.text_field("kind"),
            metadata_text("resourceVersion").parse().unwrap_or(0),
        );
        state.accumulator.record_page(
            list_key,
            item_count,
            (!metadata_text("continue").is_empty()).then_some(remaining_item_count),
        );
        state.assign_kind(self.kindless_items_start, self.item_kind());
    }
}

impl ReaderState {
    fn add(&mut self, fields: Fields) {
        let object = Value::from(fields);
        let previous_count = self.templates.objects().len();
        self.templates.add(&object, self.accumulator.source_name());
        if self.templates.objects().len() > previous_count || object.get("kind").is_some() {
            // Count the object as a list, so that the source is not reported as containing no Kubernetes data.
            self.accumulator.increment_list_count();
        }
    }

    /// Assigns `kind` to the `kindless_items` from index `start` on, and adds them. If `kind` is empty, it is inferred
    /// from the file's path in a support bundle.
    fn assign_kind(&mut self, start: usize, kind: &str) {
        let resource = resource_from_bundle_path(self.accumulator.source_name()).unwrap_or_default();
        let singular = resource.strip_suffix('s').unwrap_or_default();
        let kind_from_path = BUNDLE_KINDS
            .into_iter()
            .find(|kind| kind.eq_ignore_ascii_case(singular));
        let kind = Some(kind).filter(|kind| !kind.is_empty()).or(kind_from_path);
        for mut fields in self.kindless_items.split_off(start) {
            fields.extend(kind.map(|kind| ("kind".into(), Value::text(kind))));
            self.add(fields);
        }
    }
}

/// Deserializes an object or a list of objects.
struct DocumentSeed<'c, 'n> {
    context: &'c mut Context<'n>,
    state: &'c mut ReaderState,
    /// `Some` for an item of a list: the kind to assume if the item has none, or empty if that is unknown.
    assumed_kind: Option<String>,
}

impl<'c, 'n> DocumentSeed<'c, 'n> {
    fn new(context: &'c mut Context<'n>, state: &'c mut ReaderState, assumed_kind: Option<String>) -> Self {
        DocumentSeed {
            context,
            state,
            assumed_kind,
        }
    }
}

impl Seed for DocumentSeed<'_, '_> {
    type Value = ();

    fn token(self, _: Token<'_>) -> Result<(), ReadError> {
        Ok(())
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        let mut document = PartialDocument::new(self.context, self.state);
        while let Some(key) = map.key()? {
            if let Err(error) = document.read_field(self.context, self.state, &key, &mut map) {
                self.context.add_to_path(Segment::Field(key.into()));
                return Err(error);
            }
        }
        document.finish(self.context, self.state, self.assumed_kind)
    }

    fn list<'de>(self, list: impl SeqReader<'de>) -> Result<(), ReadError> {
        let start = self.state.kindless_items.len();
        let kind = self.assumed_kind.unwrap_or_default();
        ItemsSeed(DocumentSeed::new(self.context, self.state, Some(kind))).list(list)?;
        self.state.assign_kind(start, "");
        Ok(())
    }
}

/// Deserializes each item of a list with the given seed, and returns the number of items.
struct ItemsSeed<'c, 'n>(DocumentSeed<'c, 'n>);

impl Seed for ItemsSeed<'_, '_> {
    type Value = u64;

    fn token(self, _: Token<'_>) -> Result<u64, ReadError> {
        Ok(0)
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<u64, ReadError> {
        let ItemsSeed(item_seed) = self;
        let mut index = 0;
        loop {
            match list.read(DocumentSeed::new(
                item_seed.context,
                item_seed.state,
                item_seed.assumed_kind.clone(),
            )) {
                Ok(Some(())) => index += 1,
                Ok(None) => return Ok(index as u64),
                Err(error) => {
                    item_seed.context.add_to_path(Segment::Index(index));
                    return Err(error);
                }
            }
        }
    }
}
