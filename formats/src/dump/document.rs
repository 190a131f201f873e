//! Reads each JSON or YAML document as an object, a list of objects or a watch event.

use super::accumulator::{Accumulator, Graph};
use super::allow_list::{CapturedFields, Filter, PRUNABLE_KEYS, is_custom_group};
use super::body::{KindClass, ObjectBody};
use super::draft::{Draft, DraftFacts, DraftFields, Origin, TypeMeta};
use super::metadata::Metadata;
use super::note::Skipped;
use super::watch::WatchEvent;
use crate::error::WarningKind;
use crate::error::{LoadError, Problem};
use crate::input::source::FileSkipReason;
use crate::input::{
    Checkpoint, Context, DocumentSink, FieldVisitor, Input, MapReader, MappingSeed, ReadError, Seed, Segment,
    SeqReader, SingleValueMap, SourceDiagnostic, Text, TextPrefix, Token,
};
use crate::limits::Limit;
use kubeloupe_core::controllers::internal::HELM_POLICY_ANNOTATION;
use kubeloupe_core::object::{Name, Names};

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
        let kinds = &self.accumulator.bundle_kinds;
        self.accumulator.source_type =
            super::bundle::type_from_path(name, self.context.names, kinds).unwrap_or_default();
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
        self.accumulator.partial_document = Some(PartialDocument::new(self.accumulator, None, 0, is_array));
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
            partial.begin_items(self.context.names, self.accumulator.source_type);
        }
    }

    fn element(&mut self, index: u32, input: Input<'_, '_>) -> Result<(), ReadError> {
        let partial = self.accumulator.partial_document.as_ref();
        Document {
            item_number: index.saturating_add(1),
            list_type: partial.map(|partial| partial.element_type),
            // The elements of a top-level array are parsed on their own, so they start at depth 0.
            depth: partial.map_or(0, |partial| u32::from(!partial.is_array)),
            ..Document::new(self.context, self.accumulator)
        }
        .read(input)
    }

    fn end_streamed_document(&mut self) -> Result<(), ReadError> {
        match self.accumulator.partial_document.take() {
            Some(partial) if partial.is_array => partial.finish_array(self.context, self.accumulator, 0),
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
    /// What the enclosing list, if there is one, has said so far about the type of its elements.
    list_type: Option<TypeMeta>,
    /// The number of enclosing lists and watch events.
    depth: u32,
}

impl<'c, 'n> Document<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>, accumulator: &'c mut Accumulator) -> Self {
        Document {
            context,
            accumulator,
            item_number: 0,
            list_type: None,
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
            list_type,
            depth,
        } = self;
        let mut partial = PartialDocument::new(accumulator, list_type, depth, false);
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
        let partial = PartialDocument::new(accumulator, None, depth, true);
        ItemsReader {
            context,
            accumulator: &mut *accumulator,
            element_type: partial.element_type,
            depth,
        }
        .list(list)?;
        partial.finish_array(context, accumulator, item_number)
    }
}

/// A partly read document. Whether it is an object or a list is often known only at its end, because kubectl prints
/// `items` before `kind`.
pub(crate) struct PartialDocument {
    /// The indexes in the accumulator at which this document's objects ([`Draft`]s) and [`Note`](super::Note)s begin.
    first_draft_index: usize,
    first_note_index: usize,
    api_version: Name,
    kind: Name,
    metadata: Metadata,
    has_metadata: bool,
    has_snake_case_version: bool,
    body: ObjectBody,
    /// The fields that came before the type or the metadata, which decide how they are read.
    deferred_fields: CapturedFields,
    /// The pod template was already offered to the sample that indicates the version.
    is_sampled: bool,
    /// See [`Document::list_type`].
    list_type: Option<TypeMeta>,
    has_items: bool,
    /// `type` of a watch event, and whether it has an `object`.
    event_type: Option<WatchEvent>,
    has_object: bool,
    /// `message` of a `Status`.
    status_message: Option<String>,
    depth: u32,
    /// The document is an array instead of a mapping.
    is_array: bool,
    /// The type to assume for list elements that have none.
    element_type: TypeMeta,
}

impl PartialDocument {
    fn new(accumulator: &Accumulator, list_type: Option<TypeMeta>, depth: u32, is_array: bool) -> Self {
        PartialDocument {
            first_draft_index: accumulator.drafts.len(),
            first_note_index: accumulator.notes.len(),
            api_version: Name::EMPTY,
            kind: Name::EMPTY,
            metadata: Metadata::default(),
            has_metadata: false,
            has_snake_case_version: false,
            body: ObjectBody::default(),
            deferred_fields: CapturedFields::default(),
            is_sampled: false,
            list_type,
            has_items: false,
            event_type: None,
            has_object: false,
            status_message: None,
            depth,
            is_array,
            element_type: accumulator.source_type,
        }
    }

    /// The document's own type, completed with that of the enclosing list unless their kinds differ.
    fn type_meta(&self) -> TypeMeta {
        let list_type = self
            .list_type
            .filter(|list| [Name::EMPTY, list.kind].contains(&self.kind));
        TypeMeta {
            api_version: self.api_version,
            kind: self.kind,
        }
        .or(list_type.unwrap_or_default())
    }

    /// The type of the elements, as far as it is known: `Pod` for a `PodList`, and none for a `List`.
    fn declared_element_type(&self, names: &mut Names) -> TypeMeta {
        match names.text(self.kind).strip_suffix("List").map(str::to_owned) {
            Some(kind) if !kind.is_empty() => TypeMeta {
                api_version: self.api_version,
                kind: names.intern(&kind),
            },
            _ => TypeMeta::default(),
        }
    }

    fn begin_items(&mut self, names: &mut Names, source_type: TypeMeta) {
        self.has_items = true;
        self.element_type = self.declared_element_type(names).or(source_type);
        if self.kind == Name::EMPTY && self.element_type.kind == Name::EMPTY {
            self.element_type.api_version = self.api_version;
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
            "api_version" => {
                self.has_snake_case_version = true;
                map.skip_value()?;
            }
            "kind" => self.kind = map.read(Text::new(context))?,
            "metadata" => {
                self.has_metadata = true;
                self.metadata = Metadata::default();
                map.read(MappingSeed::strict(context, &mut self.metadata))?;
            }
            "type" if self.lacks_type_and_name() => {
                let text = map.read(TextPrefix)?;
                self.event_type = WatchEvent::from_type(&text);
                // A Secret has a type too.
                self.body.capture(key, &text.into());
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
            "message" if matches!(context.names.text(self.kind), "" | "Status") => {
                self.status_message = Some(map.read(TextPrefix)?)
            }
            "items" => {
                self.begin_items(context.names, accumulator.source_type);
                let depth = self.depth + 1;
                context.check_limit(Limit::Depth, depth as usize)?;
                map.read(ItemsReader {
                    context,
                    accumulator,
                    element_type: self.element_type,
                    depth,
                })?;
            }
            // Only the workload controllers read these in full, and only in a ControllerRevision.
            "data" | "revision"
                if !context.keep_workload_fields || context.names.text(self.api_version) == "v1" =>
            {
                self.body.read_other_field(key, map)?
            }
            "spec" | "status" | "data" | "revision" => {
                if self.has_metadata && self.type_meta().is_complete() {
                    self.read_deferred_fields(context, accumulator)?;
                    self.read_body_field(context, accumulator, key, map)?;
                } else {
                    self.deferred_fields.read(key, Filter::everything(), map)?;
                }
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
        if matches!(key, "apiVersion" | "kind") && self.body.captured_fields.is_empty() {
            self.body.filter = self.type_meta().filter(context.names);
        }
        Ok(())
    }

    /// Reads a field whose meaning depends on the object's type or metadata.
    fn read_body_field<'de>(
        &mut self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        if self.body.filter.is_none()
            && matches!(key, "spec" | "status")
            && let Some(filter) = self.type_meta().filter(context.names)
        {
            self.body.set_filter(filter);
        }
        match key {
            "spec"
                if self.body.class == KindClass::Workload
                    && let Some(hash_label) = self.hash_label_if_sampled(context, accumulator) =>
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
            _ => self.body.read_revision_field(context, key, map)?,
        }
        Ok(())
    }

    /// Classifies the object by the kind that is known now, and reads the fields that had to wait for it.
    fn read_deferred_fields(
        &mut self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
    ) -> Result<(), ReadError> {
        self.body.class = KindClass::from_kind(self.type_meta().kind, context.names);
        let Some(json) = self.deferred_fields.take() else {
            return Ok(());
        };
        MappingSeed::strict(context, &mut DeferredFieldReader(self, accumulator))
            .read(&mut serde_json::Deserializer::from_slice(json.as_bytes()))
    }

    /// Reduces the deferred fields of an element that waits for the end of its list to those that some kind needs.
    fn shrink_deferred_fields(&mut self, context: &Context<'_>, accumulator: &mut Accumulator) {
        let type_meta = self.type_meta();
        // Any field of a custom resource can hold a reference.
        let is_built_in = match type_meta.api_version {
            Name::EMPTY => Filter::has_built_in_kind(context.names.text(type_meta.kind)),
            _ => !is_custom_group(type_meta.group(context.names)),
        };
        if is_built_in
            && !context.keep_workload_fields
            && let Some(json) = self.deferred_fields.take()
        {
            if let Some(hash_label) = self.hash_label_if_sampled(context, accumulator)
                && json.contains(r#""template":"#)
                && let Ok(fields) = serde_json::from_str::<serde_json::Value>(&json)
            {
                accumulator
                    .template_sample
                    .add(&self.metadata.meta, hash_label, &fields["spec"]);
            }
            self.is_sampled = true;
            self.deferred_fields = CapturedFields::filtered(&json, Filter::any_kind_with_facts());
        }
        self.deferred_fields.shrink_to_fit();
    }

    /// ReplicaSet templates are sampled to infer the Kubernetes version of a dump, for which `repairs_uids` is set.
    fn hash_label_if_sampled(&self, context: &Context<'_>, accumulator: &Accumulator) -> Option<Name> {
        if self.is_sampled || !accumulator.repairs_uids || context.keep_workload_fields {
            return None;
        }
        accumulator
            .template_sample
            .hash_label_if_sampled(context.names, &self.metadata.meta)
    }

    fn is_terminating_custom_resource(&self, context: &Context<'_>) -> bool {
        self.metadata.meta.is_deleting()
            && self.body.filter.is_some()
            && is_custom_group(self.type_meta().group(context.names))
    }

    /// Whether no apiVersion, kind or name has been read yet.
    fn lacks_type_and_name(&self) -> bool {
        [self.api_version, self.kind, self.metadata.meta.name] == [Name::EMPTY; 3]
    }

    /// Finishes a document that is an array.
    fn finish_array(
        self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
        item_number: u32,
    ) -> Result<(), ReadError> {
        if accumulator.drafts.len() == self.first_draft_index {
            accumulator.remove_skipped_notes(self.first_note_index);
            accumulator.record_skipped_value(accumulator.origin_of_item(item_number), Skipped::List);
        }
        self.finish_elements(context, accumulator)
    }

    /// Gives the elements of a list the type that they omit, and finishes those that have waited for it.
    fn finish_elements(
        &self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
    ) -> Result<(), ReadError> {
        let declared_type = self.declared_element_type(context.names);
        for index in self.first_draft_index..accumulator.drafts.len() {
            let draft = &mut accumulator.drafts[index];
            let own_type = TypeMeta {
                api_version: draft.api_version,
                kind: draft.kind,
            };
            let TypeMeta { api_version, kind } =
                own_type.or(declared_type).or_if_kindless(accumulator.source_type);
            (draft.api_version, draft.kind) = (api_version, kind);
            match std::mem::take(&mut draft.facts) {
                DraftFacts::Deferred(mut element) => {
                    let origin = draft.origin;
                    (element.api_version, element.kind) = (api_version, kind);
                    accumulator.drafts[index] = element.into_draft(context, accumulator, origin)?;
                }
                facts => draft.facts = facts,
            }
        }
        Ok(())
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
        if let Some(message) = self
            .status_message
            .as_ref()
            .filter(|_| !has_name && kind == "Status")
        {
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
                return Err(context.fail(Problem::ListTruncated));
            }
            accumulator.report(0, SourceDiagnostic::Warning(WarningKind::ListMayBeTruncated));
        }
        let is_list = !has_name && (kind.ends_with("List") || (kind.is_empty() && self.has_items));
        if is_list {
            accumulator.increment_list_count();
            let Metadata {
                ref meta,
                has_continue_token,
                remaining_item_count,
                ..
            } = self.metadata;
            accumulator.record_page(
                (kind, meta.resource_version),
                object_count as u64,
                has_continue_token.then_some(remaining_item_count),
            );
            let item_kind = self.declared_element_type(context.names).kind;
            if item_kind != Name::EMPTY && object_count == 0 && !has_continue_token {
                accumulator.empty_lists.push((self.api_version, item_kind));
            }
            return self.finish_elements(context, accumulator);
        }
        // This is not a list, so its `items` were not objects, even if they looked like objects.
        accumulator.drop_drafts(self.first_draft_index);
        if self.has_items || self.has_object {
            accumulator.remove_skipped_notes(self.first_note_index);
        }
        let origin = accumulator.origin_of_item(item_number);
        if has_name || self.metadata.has_generate_name {
            let meta = &self.metadata.meta;
            accumulator.observe_metadata(kind, meta, context.names);
        }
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
        // In a scenario, a stray key of an object that has an apiVersion is only an unknown field.
        let is_snake_case = match self.api_version {
            Name::EMPTY => self.has_snake_case_version || self.metadata.has_snake_case_key,
            _ => accumulator.repairs_uids && self.metadata.has_snake_case_key,
        };
        if is_snake_case {
            return Err(context.fail(Problem::SnakeCaseKeys));
        }
        if self.list_type.is_none() {
            TypeMeta {
                api_version: self.api_version,
                kind: self.kind,
            } = self.type_meta().or_if_kindless(accumulator.source_type);
        }
        let draft = if self.list_type.is_none() || self.type_meta().is_complete() {
            self.into_draft(context, accumulator, origin)?
        } else {
            self.shrink_deferred_fields(context, accumulator);
            Draft {
                api_version: self.api_version,
                kind: self.kind,
                origin,
                facts: DraftFacts::Deferred(Box::new(self)),
                ..Draft::default()
            }
        };
        accumulator.drafts.push(draft);
        context.check_limit(Limit::Objects, accumulator.drafts.len())
    }

    fn into_draft(
        mut self,
        context: &mut Context<'_>,
        accumulator: &mut Accumulator,
        origin: Origin,
    ) -> Result<Draft, ReadError> {
        self.read_deferred_fields(context, accumulator)?;
        let type_meta = self.type_meta();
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
            // Conditions date a dump, but do not move the clock of a scenario.
            self.body
                .captured_section
                .newest_condition_time()
                .filter(|_| accumulator.repairs_uids),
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
        let managed_fields_json = helm_policy_managed_fields
            .filter(|_| annotations.contains_key(HELM_POLICY_ANNOTATION))
            .map_or_else(String::new, |json| format!(r#","managedFields":{json}"#));
        body.captured_fields.push(
            "metadata",
            allowed_annotations.map(|json| format!(r#"{{"annotations":{json}{managed_fields_json}}}"#)),
        );
        let fields_json = body.captured_fields.take().map(|json| match body.filter {
            Some(_) => DraftFields::Final(context.names.intern(&json)),
            None => DraftFields::Provisional(json.into()),
        });
        let is_deployment = context.names.text(type_meta.kind) == "Deployment"
            && context.names.text(type_meta.api_version) == "apps/v1";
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
        Ok(Draft {
            api_version,
            kind,
            meta,
            facts,
            origin,
            full_json,
            fields_json,
        })
    }
}

struct DeferredFieldReader<'a>(&'a mut PartialDocument, &'a mut Accumulator);

impl FieldVisitor for DeferredFieldReader<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        self.0.read_body_field(context, self.1, key, map)
    }
}

/// Whether a YAML document with `items` lacks the end of its `kind: List`, which kubectl prints after the items.
pub(crate) fn is_truncated_list(api_version: &str, kind: &str) -> bool {
    !api_version.is_empty() && kind != "List" && "List".starts_with(kind)
}

/// Reads `items`. A value that is not an array is ignored.
struct ItemsReader<'c, 'n> {
    context: &'c mut Context<'n>,
    accumulator: &'c mut Accumulator,
    element_type: TypeMeta,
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
            element_type,
            depth,
        } = self;
        let mut item_number: u32 = 0;
        loop {
            item_number = item_number.saturating_add(1);
            let element = Document {
                context,
                accumulator,
                item_number,
                list_type: Some(element_type),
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
