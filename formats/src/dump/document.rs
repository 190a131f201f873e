//! Reads each JSON or YAML document as an object, a list of objects or a watch event.

use super::allow_list::{Filter, UNREAD_KEYS};
use super::collector::{Collector, Graph};
use super::draft::{Draft, DraftFields};
use super::metadata::Metadata;
use super::note::Skipped;
use super::parts::{KindClass, Parts};
use super::watch::WatchEvent;
use crate::error::Issue;
use crate::error::{LoadError, Problem};
use crate::input::source::FileSkipReason;
use crate::input::{
    Checkpoint, Context, Documents, Excerpt, Failed, Input, MapReader, Mapping, OneValue, Seed, Segment,
    SeqReader, SourceDiagnostic, Text, Token,
};
use crate::limits::Limit;
use kubeloupe_core::controllers::HELM_POLICY;
use kubeloupe_core::object::Name;

/// Passes whole documents to [`Document`], and those that arrive field by field to [`PartialDocument`].
pub(crate) struct Reader<'c, 'n> {
    context: &'c mut Context<'n>,
    collector: &'c mut Collector,
}

impl<'c, 'n> Reader<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>, collector: &'c mut Collector) -> Self {
        Reader { context, collector }
    }
}

impl<'n> Documents<'n> for Reader<'_, 'n> {
    fn context(&mut self) -> &mut Context<'n> {
        self.context
    }

    fn document(&mut self, number: u32, input: Input<'_, '_>) -> Result<(), Failed> {
        self.collector.begin_document(number);
        Document::new(self.context, self.collector).read(input)
    }

    fn report(&mut self, line: u64, diagnostic: SourceDiagnostic) {
        self.collector.report(line, diagnostic);
    }

    fn unread_keys(&self, item: &str) -> &'static [&'static str] {
        // Parse the whole item if its pod template may be hashed, or if it mentions the annotation
        // `helm.sh/resource-policy`, whose field manager must be looked up in `managedFields`.
        let reads_more =
            self.context.workloads || item.contains(HELM_POLICY) || self.collector.templates.may_sample(item);
        if reads_more { &[] } else { UNREAD_KEYS }
    }

    fn checkpoint(&self) -> Checkpoint {
        self.collector.checkpoint()
    }

    fn restore(&mut self, checkpoint: &Checkpoint) {
        self.collector.restore(checkpoint);
    }

    fn begin_source(&mut self, name: &str) {
        self.collector.begin_source(name);
    }

    fn end_source(&mut self, start: &Checkpoint) -> Result<(), Problem> {
        self.collector.end_source(start)
    }

    fn end_archive(&mut self, name: &str, start: &Checkpoint) -> Result<(), LoadError> {
        self.collector.end_archive(name, start)
    }

    fn skip_file(&mut self, error: LoadError) {
        self.collector.skip_file(error);
    }

    fn note_skipped_file(&mut self, name: String, why: FileSkipReason) {
        self.collector.note_skipped_file(name, why);
    }

    fn graph(&mut self, text: &[u8]) {
        let source = self.collector.place(self.collector.origin(0)).source;
        let text = text.to_vec();
        self.collector.graphs.push(Graph { source, text });
    }

    fn begin(&mut self, number: u32, list: bool) -> bool {
        self.collector.begin_document(number);
        self.collector.open = Some(PartialDocument::new(self.collector, KindClass::Any, 0, list));
        true
    }

    fn field(&mut self, key: &str, map: &mut OneValue<Input<'_, '_>>) -> Result<(), Failed> {
        let Some(mut open) = self.collector.open.take() else {
            return map.ignore();
        };
        let outcome = open.field(self.context, self.collector, key, map);
        self.collector.open = Some(open);
        outcome
    }

    fn begin_items(&mut self) {
        if let Some(open) = &mut self.collector.open {
            open.has_items = true;
            open.assumed_kind = assumed_kind(self.context.names.text(open.kind));
        }
    }

    fn element(&mut self, index: u32, input: Input<'_, '_>) -> Result<(), Failed> {
        let open = self.collector.open.as_ref();
        Document {
            item: index.saturating_add(1),
            assumed_kind: open.map_or(KindClass::Any, |open| open.assumed_kind),
            // The elements of a top-level array are parsed on their own, so they start at depth 0.
            depth: open.map_or(0, |open| u32::from(!open.list)),
            ..Document::new(self.context, self.collector)
        }
        .read(input)
    }

    fn end(&mut self) -> Result<(), Failed> {
        match self.collector.open.take() {
            Some(open) if open.list => {
                open.close_list(self.collector, 0);
                Ok(())
            }
            Some(open) => open.close(self.context, self.collector, 0),
            None => Ok(()),
        }
    }

    fn needs_line(&mut self) -> bool {
        self.collector.needs_line()
    }

    fn set_line(&mut self, line: u64) {
        self.collector.set_line(line);
    }
}

/// Reads an object, or a list of objects, into the collector.
pub(crate) struct Document<'c, 'n> {
    context: &'c mut Context<'n>,
    collector: &'c mut Collector,
    /// The position in the enclosing list, from 1; 0 for a top-level document.
    item: u32,
    /// The kind to assume if the document has none: the element kind of the enclosing typed list.
    assumed_kind: KindClass,
    /// The number of enclosing lists and watch events.
    depth: u32,
}

impl<'c, 'n> Document<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>, collector: &'c mut Collector) -> Self {
        Document {
            context,
            collector,
            item: 0,
            assumed_kind: KindClass::Any,
            depth: 0,
        }
    }

    /// A reader for the list element at position `number`, counted from 1.
    pub(crate) fn element(context: &'c mut Context<'n>, collector: &'c mut Collector, number: u32) -> Self {
        Document {
            item: number,
            ..Document::new(context, collector)
        }
    }
}

impl Seed for Document<'_, '_> {
    type Value = ();

    fn token(self, token: Token<'_>) -> Result<(), Failed> {
        if !matches!(token, Token::Null) {
            self.collector
                .skip(self.collector.origin(self.item), Skipped::Scalar);
        }
        Ok(())
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), Failed> {
        let Document {
            context,
            collector,
            item,
            assumed_kind,
            depth,
        } = self;
        let mut open = PartialDocument::new(collector, assumed_kind, depth, false);
        while let Some(key) = map.key()? {
            if let Err(error) = open.field(context, collector, &key, &mut map) {
                context.add_to_path(Segment::Field(key.into()));
                return Err(error);
            }
        }
        open.close(context, collector, item)
    }

    fn list<'de>(self, list: impl SeqReader<'de>) -> Result<(), Failed> {
        let Document {
            context,
            collector,
            item,
            depth,
            ..
        } = self;
        let open = PartialDocument::new(collector, KindClass::Any, depth, true);
        Items {
            context,
            collector: &mut *collector,
            assumed_kind: KindClass::Any,
            depth,
        }
        .list(list)?;
        open.close_list(collector, item);
        Ok(())
    }
}

/// A partly read document. Whether it is an object or a list is often known only at its end, because kubectl prints
/// `items` before `kind`.
pub(super) struct PartialDocument {
    /// The indexes in the collector at which this document's drafts and notes begin.
    first_draft: usize,
    first_note: usize,
    api_version: Name,
    kind: Name,
    metadata: Metadata,
    parts: Parts,
    has_items: bool,
    /// `type` of a watch event, and whether it has an `object`.
    event: Option<WatchEvent>,
    has_object: bool,
    /// `message` of a `Status`.
    message: Option<String>,
    depth: u32,
    /// The document is an array instead of a mapping.
    list: bool,
    /// The kind to assume for elements that have none.
    assumed_kind: KindClass,
}

impl PartialDocument {
    fn new(collector: &Collector, assumed_kind: KindClass, depth: u32, list: bool) -> Self {
        PartialDocument {
            first_draft: collector.drafts.len(),
            first_note: collector.notes.len(),
            api_version: Name::EMPTY,
            kind: Name::EMPTY,
            metadata: Metadata::default(),
            parts: Parts::new(assumed_kind),
            has_items: false,
            event: None,
            has_object: false,
            message: None,
            depth,
            list,
            assumed_kind: KindClass::Any,
        }
    }

    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        collector: &mut Collector,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), Failed> {
        match key {
            "apiVersion" => self.api_version = map.read(Text::new(context))?,
            "kind" => {
                self.kind = map.read(Text::new(context))?;
                self.parts.class = KindClass::of_kind(self.kind, context.names);
            }
            "metadata" => {
                self.metadata = Metadata::default();
                map.read(Mapping::strict(context, &mut self.metadata))?;
            }
            "type" if self.is_untyped() => self.event = WatchEvent::of_type(&map.read(Excerpt)?),
            "object" if self.is_untyped() => {
                self.has_object = true;
                let depth = self.depth + 1;
                context.check(Limit::Depth, depth as usize)?;
                map.read(Document {
                    depth,
                    ..Document::new(context, collector)
                })?;
            }
            "message" if context.names.text(self.kind) == "Status" => self.message = Some(map.read(Excerpt)?),
            "items" => {
                self.has_items = true;
                let assumed_kind = assumed_kind(context.names.text(self.kind));
                let depth = self.depth + 1;
                context.check(Limit::Depth, depth as usize)?;
                map.read(Items {
                    context,
                    collector,
                    assumed_kind,
                    depth,
                })?;
            }
            "spec"
                if self.parts.class == KindClass::Workload
                    && collector.repairs_uids
                    && !context.workloads
                    && let Some(label) = collector
                        .templates
                        .label_to_sample(context.names, &self.metadata.meta) =>
            {
                let spec = map.tree()?;
                self.parts.capture(key, &spec);
                collector.templates.add(&self.metadata.meta, label, &spec);
            }
            "spec" => self.parts.read_spec(context, map)?,
            "status" => self.parts.read_status(context, map)?,
            "data" | "revision" => {
                // kubectl prints `data` before `kind`. In the apps group, only a ControllerRevision has it.
                if self.kind == Name::EMPTY && context.names.text(self.api_version).starts_with("apps/") {
                    self.parts.class = KindClass::Revisioned;
                }
                self.parts.read_revision_field(context, key, map)?;
            }
            _ => self.parts.read_other(key, map)?,
        }
        if self.parts.filter.is_none()
            && self.parts.captured.is_empty()
            && ![self.api_version, self.kind].contains(&Name::EMPTY)
        {
            let (group, _) = context
                .names
                .text(self.api_version)
                .split_once('/')
                .unwrap_or_default();
            self.parts.filter = Some(Filter::of(group, context.names.text(self.kind)));
        }
        Ok(())
    }

    /// Whether no apiVersion, kind or name has been read yet.
    fn is_untyped(&self) -> bool {
        [self.api_version, self.kind, self.metadata.meta.name] == [Name::EMPTY; 3]
    }

    /// Finishes a document that is an array.
    fn close_list(self, collector: &mut Collector, item: u32) {
        if collector.drafts.len() == self.first_draft {
            collector.remove_skipped_notes(self.first_note);
            collector.skip(collector.origin(item), Skipped::List);
        }
    }

    fn close(self, context: &mut Context<'_>, collector: &mut Collector, item: u32) -> Result<(), Failed> {
        let kind = context.names.text(self.kind);
        let named = self.metadata.meta.name != Name::EMPTY;
        let objects = collector.drafts.len() - self.first_draft;
        if let Some(event) = self
            .event
            .filter(|_| self.has_object && self.is_untyped() && objects <= 1)
        {
            if event == WatchEvent::Other {
                collector.remove_skipped_notes(self.first_note);
            }
            collector.watch_event((objects == 1).then_some(self.first_draft), event);
            return Ok(());
        }
        if let Some(message) = self.message.as_ref().filter(|_| !named) {
            collector.status(message);
            return Ok(());
        }
        let is_top_level_list = self.has_items && !named && (self.depth, item) == (0, 0);
        if context.yaml && is_top_level_list && is_cut_off(context.names.text(self.api_version), kind) {
            // A cut-off list is an error in a dump, and `repairs_uids` is set only while a dump is read. In a file that
            // a scenario lists, it is only a warning, because a hand-written list may omit its kind.
            if collector.repairs_uids {
                return Err(context.fail(Issue::ListCutOff.into()));
            }
            collector.report(0, SourceDiagnostic::Issue(Issue::ListMayBeCutOff));
        }
        let is_list = !named && (kind.ends_with("List") || (kind.is_empty() && self.has_items));
        if is_list {
            collector.list_seen();
            let Metadata {
                meta,
                continues,
                remaining,
                ..
            } = self.metadata;
            collector.page(
                (kind, meta.resource_version),
                objects as u64,
                continues.then_some(remaining),
            );
            let element = element_kind(kind).map(str::to_owned);
            if let Some(element) = element {
                let element = context.names.intern(&element);
                fill_in_types(collector, self.first_draft, self.api_version, element);
            }
            return Ok(());
        }
        // This is not a list, so its `items` were not objects, even if they looked like objects.
        collector.drop_drafts(self.first_draft);
        if self.has_items || self.has_object {
            collector.remove_skipped_notes(self.first_note);
        }
        let origin = collector.origin(item);
        if !named {
            let is_untyped = self.kind == Name::EMPTY && self.api_version == Name::EMPTY;
            collector.skip(
                origin,
                if is_untyped {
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
            helm_policy_owners,
            ..
        } = self.metadata;
        let grace_ns = meta
            .deletion_grace_period_s
            .unwrap_or(0)
            .saturating_mul(1_000_000_000);
        let requested_at = meta.deletion_timestamp.map(|at| at.0.saturating_sub(grace_ns));
        for seen in [
            meta.creation_timestamp.map(|at| at.0),
            requested_at,
            self.parts.renewed,
        ]
        .into_iter()
        .flatten()
        {
            collector.observe_timestamp(seen);
        }
        let class = self.parts.class;
        let mut parts = self.parts;
        let allowed =
            (!annotations.is_empty()).then(|| Filter::annotations().apply(&annotations.clone().into()));
        let owners =
            helm_policy_owners.map_or_else(String::new, |json| format!(r#","managedFields":{json}"#));
        parts.captured.push(
            "metadata",
            allowed.map(|json| format!(r#"{{"annotations":{json}{owners}}}"#)),
        );
        let fields = parts.captured.take().map(|json| match parts.filter {
            Some(_) => DraftFields::Final(context.names.intern(&json)),
            None => DraftFields::Provisional(json.into()),
        });
        let is_deployment = context.names.text(self.kind) == "Deployment"
            && context.names.text(self.api_version) == "apps/v1";
        // The deletion cost of a pod is read from its JSON, even if it has no spec.
        if class == KindClass::Pod && !annotations.is_empty() && parts.keeps_whole(context) {
            parts.whole.get_or_insert_default();
        }
        let whole = parts.whole.take().map(|mut whole| {
            if is_deployment {
                whole["kind"] = "Deployment".into();
            }
            if !annotations.is_empty() {
                whole["metadata"]["annotations"] = annotations.into();
            }
            whole
        });
        if let Some(whole) = &whole
            && class != KindClass::Revisioned
        {
            let checked = crate::wire::check_workload(context.names, class == KindClass::Pod, whole);
            checked.map_err(|error| context.fail(Problem::Patch(error.to_string())))?;
        }
        if class == KindClass::Node && context.keep_nodes {
            collector.nodes += 1;
            context.check(Limit::Nodes, collector.nodes)?;
            parts.keep_node();
        }
        let facts = parts.into_facts(class, context.names);
        let PartialDocument {
            api_version, kind, ..
        } = self;
        collector.drafts.push(Draft {
            api_version,
            kind,
            meta,
            facts,
            origin,
            whole,
            fields,
        });
        context.check(Limit::Objects, collector.drafts.len())
    }
}

/// Whether a YAML document with `items` lacks the end of its `kind: List`, which kubectl prints after the items.
pub(crate) fn is_cut_off(api_version: &str, kind: &str) -> bool {
    !api_version.is_empty() && kind != "List" && "List".starts_with(kind)
}

/// The kind to assume for the elements of a list of kind `list`.
fn assumed_kind(list: &str) -> KindClass {
    element_kind(list).map_or(KindClass::Any, KindClass::of_text)
}

/// Copies a typed list's apiVersion and element kind to its elements, which omit both.
fn fill_in_types(collector: &mut Collector, first: usize, api_version: Name, kind: Name) {
    for draft in &mut collector.drafts[first..] {
        if draft.kind == Name::EMPTY {
            draft.kind = kind;
        }
        if draft.api_version == Name::EMPTY {
            draft.api_version = api_version;
        }
    }
}

/// Returns `Pod` for `PodList`, and `None` for `List`, whose elements can be of any kind.
fn element_kind(list: &str) -> Option<&str> {
    list.strip_suffix("List").filter(|kind| !kind.is_empty())
}

/// Reads `items`. A value that is not an array is ignored.
struct Items<'c, 'n> {
    context: &'c mut Context<'n>,
    collector: &'c mut Collector,
    assumed_kind: KindClass,
    depth: u32,
}

impl Seed for Items<'_, '_> {
    type Value = ();

    fn token(self, _: Token<'_>) -> Result<(), Failed> {
        Ok(())
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<(), Failed> {
        let Items {
            context,
            collector,
            assumed_kind,
            depth,
        } = self;
        let mut item: u32 = 0;
        loop {
            item = item.saturating_add(1);
            let element = Document {
                context,
                collector,
                item,
                assumed_kind,
                depth,
            };
            match list.read(element) {
                Ok(Some(())) => {}
                Ok(None) => return Ok(()),
                Err(error) => {
                    context.add_to_path(Segment::Index(item as usize - 1));
                    return Err(error);
                }
            }
        }
    }
}
