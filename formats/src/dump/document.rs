//! Reads each JSON or YAML document as an object, a list of objects or a watch event.

use super::accumulator::{Accumulator, Graph};
use super::allow_list::{Filter, PRUNABLE_KEYS, is_custom_group};
use super::body::{KindClass, ObjectBody};
use super::draft::{Draft, DraftFields};
use super::metadata::Metadata;
use super::note::Skipped;
use super::watch::WatchEvent;
use crate::error::Issue;
use crate::error::{LoadError, Problem};
use crate::input::source::FileSkipReason;
use crate::input::{
    Checkpoint, Context, DocumentSink, Input, MapReader, MappingSeed, ReadError, Seed, Segment, SeqReader,
    SingleValueMap, SourceDiagnostic, Text, TextPrefix, Token,
};
use crate::limits::Limit;
use kubeloupe_core::controllers::HELM_POLICY_ANNOTATION;
use kubeloupe_core::object::Name;

/// Passes whole documents to [`Document`], and those that arrive field by field to [`PartialDocument`].
pub(crate) struct Reader<'c, 'n> {
    context: &'c mut Context<'n>,
    accumulator: &'c mut Accumulator,
}

impl<'c, 'n> Reader<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>, accumulator: &'c mut Accumulator) -> Self {
        Reader { context, accumulator }
    }
}

impl<'n> DocumentSink<'n> for Reader<'_, 'n> {
    fn context(&mut self) -> &mut Context<'n> {
        self.context
    }

    fn document(&mut self, number: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        self.accumulator.begin_document(number);
        Document::new(self.context, self.accumulator).read(input)
    }

    fn report(&mut self, line: u64, diagnostic: SourceDiagnostic) {
        self.accumulator.report(line, diagnostic);
    }

    fn unused_keys(&self, item_text: &str) -> &'static [&'static str] {
        // Parse the whole item if its pod template may be hashed, or if it mentions the annotation
        // `helm.sh/resource-policy`, whose field manager must be looked up in `managedFields`.
        let needs_whole_item = self.context.keep_workload_fields
            || item_text.contains(HELM_POLICY_ANNOTATION)
            || self.accumulator.template_sample.may_belong_in_sample(item_text);
        if needs_whole_item { &[] } else { PRUNABLE_KEYS }
    }

    fn checkpoint(&self) -> Checkpoint {
        self.accumulator.checkpoint()
    }

    fn restore(&mut self, checkpoint: &Checkpoint) {
        self.accumulator.restore(checkpoint);
    }

    fn begin_source(&mut self, name: &str) {
        self.accumulator.begin_source(name);
    }

    fn end_source(&mut self, start: &Checkpoint) -> Result<(), Problem> {
        self.accumulator.end_source(start)
    }

    fn end_archive(&mut self, name: &str, start: &Checkpoint) -> Result<(), LoadError> {
        self.accumulator.end_archive(name, start)
    }

    fn skip_file(&mut self, error: LoadError) {
        self.accumulator.skip_file(error);
    }

    fn note_skipped_file(&mut self, name: String, reason: FileSkipReason) {
        self.accumulator.note_skipped_file(name, reason);
    }

    fn read_graph(&mut self, text: &[u8]) {
        let source = self
            .accumulator
            .place_of_origin(self.accumulator.origin_of_item(0))
            .source;
        let text = text.to_vec();
        self.accumulator.graphs.push(Graph { source, text });
    }

    // Returns `true` to receive the document's fields and elements one at a time.
    fn begin_streamed_document(&mut self, number: u32, is_array: bool) -> bool {
        self.accumulator.begin_document(number);
        self.accumulator.partial_document = Some(PartialDocument::new(
            self.accumulator,
            KindClass::Any,
            0,
            is_array,
        ));
        true
    }

    fn field(&mut self, key: &str, map: &mut SingleValueMap<Input<'_, '_>>) -> Result<(), ReadError> {
        let Some(mut partial) = self.accumulator.partial_document.take() else {
            return map.skip_value();
        };
        let result = partial.read_field(self.context, self.accumulator, key, map);
        self.accumulator.partial_document = Some(partial);
        result
    }

    fn begin_items(&mut self) {
        if let Some(partial) = &mut self.accumulator.partial_document {
            partial.has_items = true;
            partial.assumed_element_class = assumed_element_class(self.context.names.text(partial.kind));
        }
    }

    fn element(&mut self, index: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        let partial = self.accumulator.partial_document.as_ref();
        Document {
            item_number: index.saturating_add(1),
            assumed_class: partial.map_or(KindClass::Any, |partial| partial.assumed_element_class),
            // The elements of a top-level array are parsed on their own, so they start at depth 0.
            depth: partial.map_or(0, |partial| u32::from(!partial.is_array)),
            ..Document::new(self.context, self.accumulator)
        }
        .read(input)
    }

    fn end_streamed_document(&mut self) -> Result<(), ReadError> {
        match self.accumulator.partial_document.take() {
            Some(partial) if partial.is_array => {
                partial.finish_array(self.accumulator, 0);
                Ok(())
            }
            Some(partial) => partial.finish_mapping(self.context, self.accumulator, 0),
            None => Ok(()),
        }
    }

    fn has_notes_without_line(&mut self) -> bool {
        self.accumulator.needs_line_number()
    }

    fn set_missing_note_lines(&mut self, line: u64) {
        self.accumulator.set_line_number(line);
    }
}

/// Reads an object, or a list of objects, into the accumulator.
pub(crate) struct Document<'c, 'n> {
    context: &'c mut Context<'n>,
    accumulator: &'c mut Accumulator,
    /// The position in the enclosing list, from 1; 0 for a top-level document.
    item_number: u32,
    /// The kind class to assume if the document has no `kind`: that of the elements of the enclosing typed list.
    assumed_class: KindClass,
    /// The number of enclosing lists and watch events.
    depth: u32,
}

impl<'c, 'n> Document<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>, accumulator: &'c mut Accumulator) -> Self {
        Document {
            context,
            accumulator,
            item_number: 0,
            assumed_class: KindClass::Any,
            depth: 0,
        }
    }

    /// A reader for the list element at position `item_number`, counted from 1.
    pub(crate) fn for_list_element(
        context: &'c mut Context<'n>,
        accumulator: &'c mut Accumulator,
        item_number: u32,
    ) -> Self {
        Document {
            item_number,
            ..Document::new(context, accumulator)
        }
    }
}

impl Seed for Document<'_, '_> {
    type Value = ();

    fn token(self, token: Token<'_>) -> Result<(), ReadError> {
        if !matches!(token, Token::Null) {
            self.accumulator
                .record_skipped_value(self.accumulator.origin_of_item(self.item_number), Skipped::Scalar);
        }
        Ok(())
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        let Document {
            context,
            accumulator,
            item_number,
            assumed_class,
            depth,
        } = self;
        let mut partial = PartialDocument::new(accumulator, assumed_class, depth, false);
        while let Some(key) = map.key()? {
            if let Err(error) = partial.read_field(context, accumulator, &key, &mut map) {
                context.add_to_path(Segment::Field(key.into()));
                return Err(error);
            }
        }
        partial.finish_mapping(context, accumulator, item_number)
    }

    fn list<'de>(self, list: impl SeqReader<'de>) -> Result<(), ReadError> {
        let Document {
            context,
            accumulator,
            item_number,
            depth,
            ..
        } = self;
        let partial = PartialDocument::new(accumulator, KindClass::Any, depth, true);
        ItemsReader {
            context,
            accumulator: &mut *accumulator,
            assumed_class: KindClass::Any,
            depth,
        }
        .list(list)?;
        partial.finish_array(accumulator, item_number);
        Ok(())
    }
}

/// A partly read document. Whether it is an object or a list is often known only at its end, because kubectl prints
/// `items` before `kind`.
pub(super) struct PartialDocument {
    /// The indexes in the accumulator at which this document's objects ([`Draft`]s) and [`Note`](super::Note)s begin.
    first_draft_index: usize,
    first_note_index: usize,
    api_version: Name,
    kind: Name,
    metadata: Metadata,
    body: ObjectBody,
    has_items: bool,
    /// `type` of a watch event, and whether it has an `object`.
    event_type: Option<WatchEvent>,
    has_object: bool,
    /// `message` of a `Status`.
    status_message: Option<String>,
    depth: u32,
    /// The document is an array instead of a mapping.
    is_array: bool,
    /// The kind class to assume for list elements that have no `kind`.
    assumed_element_class: KindClass,
}

impl PartialDocument {
    fn new(accumulator: &Accumulator, assumed_class: KindClass, depth: u32, is_array: bool) -> Self {
        PartialDocument {
            first_draft_index: accumulator.drafts.len(),
            first_note_index: accumulator.notes.len(),
            api_version: Name::EMPTY,
            kind: Name::EMPTY,
            metadata: Metadata::default(),
            body: ObjectBody::new(assumed_class),
            has_items: false,
            event_type: None,
            has_object: false,
            status_message: None,
            depth,
            is_array,
            assumed_element_class: KindClass::Any,
        }
    }

    fn read_field<'de>(
        &mut self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "apiVersion" => self.api_version = map.read(Text::new(context))?,
            "kind" => {
                self.kind = map.read(Text::new(context))?;
                self.body.class = KindClass::from_kind(self.kind, context.names);
            }
            "metadata" => {
                self.metadata = Metadata::default();
                map.read(MappingSeed::strict(context, &mut self.metadata))?;
            }
            "type" if self.lacks_type_and_name() => {
                self.event_type = WatchEvent::from_type(&map.read(TextPrefix)?)
            }
            "object" if self.lacks_type_and_name() => {
                self.has_object = true;
                let depth = self.depth + 1;
                context.check_limit(Limit::Depth, depth as usize)?;
                map.read(Document {
                    depth,
                    ..Document::new(context, accumulator)
                })?;
            }
            "message" if context.names.text(self.kind) == "Status" => {
                self.status_message = Some(map.read(TextPrefix)?)
            }
            "items" => {
                self.has_items = true;
                let assumed_class = assumed_element_class(context.names.text(self.kind));
                let depth = self.depth + 1;
                context.check_limit(Limit::Depth, depth as usize)?;
                map.read(ItemsReader {
                    context,
                    accumulator,
                    assumed_class,
                    depth,
                })?;
            }
            // Sample ReplicaSet templates to infer the Kubernetes version. `repairs_uids` tells a dump from a scenario:
            // it is set only while a dump is read.
            "spec"
                if self.body.class == KindClass::Workload
                    && accumulator.repairs_uids
                    && !context.keep_workload_fields
                    && let Some(hash_label) = accumulator
                        .template_sample
                        .hash_label_if_sampled(context.names, &self.metadata.meta) =>
            {
                let spec = map.read_json_value()?;
                self.body.capture(key, &spec);
                accumulator
                    .template_sample
                    .add(&self.metadata.meta, hash_label, &spec);
            }
            "spec" => self.body.read_spec(context, map)?,
            "status" if self.is_terminating_custom_resource(context) => {
                self.body.capture_status_with_conditions(&map.read_json_value()?);
            }
            "status" => self.body.read_status(context, map)?,
            "data" | "revision" => {
                // kubectl prints `data` before `kind`. In the apps group, only a ControllerRevision has it.
                if self.kind == Name::EMPTY && context.names.text(self.api_version).starts_with("apps/") {
                    self.body.class = KindClass::RevisionHistory;
                }
                self.body.read_revision_field(context, key, map)?;
            }
            "subjects" => {
                // The names of users and groups identify people, and kept fields can enter a link.
                let mut subjects = map.read_json_value()?;
                for subject in subjects.as_array_mut().into_iter().flatten() {
                    if subject["kind"] != "ServiceAccount" {
                        subject.as_object_mut().and_then(|fields| fields.remove("name"));
                    }
                }
                self.body.capture(key, &subjects);
            }
            _ => self.body.read_other_field(key, map)?,
        }
        // Select the allow-list of fields for this group and kind, unless fields were already copied without it.
        if self.body.filter.is_none()
            && self.body.captured_fields.is_empty()
            && ![self.api_version, self.kind].contains(&Name::EMPTY)
        {
            let (group, _) = context
                .names
                .text(self.api_version)
                .split_once('/')
                .unwrap_or_default();
            self.body.filter = Some(Filter::for_kind(group, context.names.text(self.kind)));
        }
        Ok(())
    }

    fn is_terminating_custom_resource(&self, context: &Context<'_>) -> bool {
        self.metadata.meta.is_deleting()
            && self.body.filter.is_some()
            && context
                .names
                .text(self.api_version)
                .split_once('/')
                .is_some_and(|(group, _)| is_custom_group(group))
    }

    /// Whether no apiVersion, kind or name has been read yet.
    fn lacks_type_and_name(&self) -> bool {
        [self.api_version, self.kind, self.metadata.meta.name] == [Name::EMPTY; 3]
    }

    /// Finishes a document that is an array.
    fn finish_array(self, accumulator: &mut Accumulator, item_number: u32) {
        if accumulator.drafts.len() == self.first_draft_index {
            accumulator.remove_skipped_notes(self.first_note_index);
            accumulator.record_skipped_value(accumulator.origin_of_item(item_number), Skipped::List);
        }
    }

    /// Finishes a document that is a mapping: a watch event, a `Status`, a list or an object.
    fn finish_mapping(
        mut self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
        item_number: u32,
    ) -> Result<(), ReadError> {
        if self.metadata.meta.name == Name::EMPTY && self.metadata.generate_name != Name::EMPTY {
            let name = accumulator
                .name_generator
                .next(context.names.text(self.metadata.generate_name));
            self.metadata.meta.name = context.names.intern(&name);
        }
        let kind = context.names.text(self.kind);
        let has_name = self.metadata.meta.name != Name::EMPTY;
        let object_count = accumulator.drafts.len() - self.first_draft_index;
        if let Some(event_type) = self
            .event_type
            .filter(|_| self.has_object && self.lacks_type_and_name() && object_count <= 1)
        {
            if event_type == WatchEvent::BookmarkOrError {
                accumulator.remove_skipped_notes(self.first_note_index);
            }
            accumulator.record_watch_event((object_count == 1).then_some(self.first_draft_index), event_type);
            return Ok(());
        }
        if let Some(message) = self.status_message.as_ref().filter(|_| !has_name) {
            accumulator.record_status(message);
            return Ok(());
        }
        let is_top_level_list = self.has_items && !has_name && (self.depth, item_number) == (0, 0);
        if context.is_yaml
            && is_top_level_list
            && is_truncated_list(context.names.text(self.api_version), kind)
        {
            // A cut-off list is an error in a dump, and `repairs_uids` is set only while a dump is read. In a file that
            // a scenario lists, it is only a warning, because a hand-written list may omit its kind.
            if accumulator.repairs_uids {
                return Err(context.fail(Issue::ListTruncated.into()));
            }
            accumulator.report(0, SourceDiagnostic::Issue(Issue::ListMayBeTruncated));
        }
        let is_list = !has_name && (kind.ends_with("List") || (kind.is_empty() && self.has_items));
        if is_list {
            accumulator.increment_list_count();
            let Metadata {
                meta,
                has_continue_token,
                remaining_item_count,
                ..
            } = self.metadata;
            accumulator.record_page(
                (kind, meta.resource_version),
                object_count as u64,
                has_continue_token.then_some(remaining_item_count),
            );
            let item_kind = element_kind(kind).map(str::to_owned);
            if let Some(item_kind) = item_kind {
                let item_kind = context.names.intern(&item_kind);
                if object_count == 0 && !has_continue_token {
                    context.names.empty_lists.push((self.api_version, item_kind));
                }
                fill_in_type_meta(accumulator, self.first_draft_index, self.api_version, item_kind);
            }
            return Ok(());
        }
        // This is not a list, so its `items` were not objects, even if they looked like objects.
        accumulator.drop_drafts(self.first_draft_index);
        if self.has_items || self.has_object {
            accumulator.remove_skipped_notes(self.first_note_index);
        }
        let origin = accumulator.origin_of_item(item_number);
        if !has_name {
            let lacks_type = self.kind == Name::EMPTY && self.api_version == Name::EMPTY;
            // Like a list of such manifests, this is Kubernetes data, which the caller can still apply.
            if self.metadata.has_generate_name && !lacks_type {
                accumulator.increment_list_count();
            }
            accumulator.record_skipped_value(
                origin,
                if lacks_type {
                    Skipped::NoKind
                } else {
                    Skipped::NoName
                },
            );
            return Ok(());
        }
        let Metadata {
            meta,
            annotations,
            helm_policy_managed_fields,
            ..
        } = self.metadata;
        let grace_ns = meta
            .deletion_grace_period_s
            .unwrap_or(0)
            .saturating_mul(1_000_000_000);
        let deletion_requested_at = meta
            .deletion_timestamp
            .map(|time| time.0.saturating_sub(grace_ns));
        for timestamp in [
            meta.creation_timestamp.map(|time| time.0),
            deletion_requested_at,
            self.body.renew_time,
        ]
        .into_iter()
        .flatten()
        {
            accumulator.observe_timestamp(timestamp);
        }
        let class = self.body.class;
        let mut body = self.body;
        let allowed_annotations =
            (!annotations.is_empty()).then(|| Filter::annotations().apply(&annotations.clone().into()));
        let managed_fields_json =
            helm_policy_managed_fields.map_or_else(String::new, |json| format!(r#","managedFields":{json}"#));
        body.captured_fields.push(
            "metadata",
            allowed_annotations.map(|json| format!(r#"{{"annotations":{json}{managed_fields_json}}}"#)),
        );
        let fields_json = body.captured_fields.take().map(|json| match body.filter {
            Some(_) => DraftFields::Final(context.names.intern(&json)),
            None => DraftFields::Provisional(json.into()),
        });
        let is_deployment = context.names.text(self.kind) == "Deployment"
            && context.names.text(self.api_version) == "apps/v1";
        // The deletion cost of a pod is read from its JSON, even if it has no spec.
        if class == KindClass::Pod && !annotations.is_empty() && body.keeps_full_json(context) {
            body.full_json.get_or_insert_default();
        }
        let full_json = body.full_json.take().map(|mut full_json| {
            if is_deployment {
                full_json["kind"] = "Deployment".into();
            }
            if !annotations.is_empty() {
                full_json["metadata"]["annotations"] = annotations.into();
            }
            full_json
        });
        if let Some(full_json) = &full_json
            && class != KindClass::RevisionHistory
        {
            let validation = crate::wire::check_workload(context.names, class == KindClass::Pod, full_json);
            validation.map_err(|error| context.fail(Problem::Patch(error.to_string())))?;
        }
        if class == KindClass::Node && context.keep_node_fields {
            accumulator.node_count += 1;
            context.check_limit(Limit::Nodes, accumulator.node_count)?;
            body.ensure_node_fields();
        }
        let facts = body.into_facts(class, context.names);
        let PartialDocument {
            api_version, kind, ..
        } = self;
        accumulator.drafts.push(Draft {
            api_version,
            kind,
            meta,
            facts,
            origin,
            full_json,
            fields_json,
        });
        context.check_limit(Limit::Objects, accumulator.drafts.len())
    }
}

/// Whether a YAML document with `items` lacks the end of its `kind: List`, which kubectl prints after the items.
pub(crate) fn is_truncated_list(api_version: &str, kind: &str) -> bool {
    !api_version.is_empty() && kind != "List" && "List".starts_with(kind)
}

/// The kind class to assume for the elements of a list of kind `list_kind`.
fn assumed_element_class(list_kind: &str) -> KindClass {
    element_kind(list_kind).map_or(KindClass::Any, KindClass::from_kind_name)
}

/// Copies a typed list's apiVersion and element kind to its elements, which omit both.
fn fill_in_type_meta(accumulator: &mut Accumulator, first_draft_index: usize, api_version: Name, kind: Name) {
    for draft in &mut accumulator.drafts[first_draft_index..] {
        if draft.kind == Name::EMPTY {
            draft.kind = kind;
        }
        if draft.api_version == Name::EMPTY {
            draft.api_version = api_version;
        }
    }
}

/// Returns `Pod` for `PodList`, and `None` for `List`, whose elements can be of any kind.
fn element_kind(list_kind: &str) -> Option<&str> {
    list_kind.strip_suffix("List").filter(|kind| !kind.is_empty())
}

/// Reads `items`. A value that is not an array is ignored.
struct ItemsReader<'c, 'n> {
    context: &'c mut Context<'n>,
    accumulator: &'c mut Accumulator,
    assumed_class: KindClass,
    depth: u32,
}

impl Seed for ItemsReader<'_, '_> {
    type Value = ();

    fn token(self, _: Token<'_>) -> Result<(), ReadError> {
        Ok(())
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<(), ReadError> {
        let ItemsReader {
            context,
            accumulator,
            assumed_class,
            depth,
        } = self;
        let mut item_number: u32 = 0;
        loop {
            item_number = item_number.saturating_add(1);
            let element = Document {
                context,
                accumulator,
                item_number,
                assumed_class,
                depth,
            };
            match list.read(element) {
                Ok(Some(())) => {}
                Ok(None) => return Ok(()),
                Err(error) => {
                    context.add_to_path(Segment::Index(item_number as usize - 1));
                    return Err(error);
                }
            }
        }
    }
}
