//! Extracts the fields of `spec` and `status` that become an object's [`DraftFacts`].

mod nested;

use self::nested::{Conditions, DefinitionNames, ParentRef, Strings, Template, Versions};
use crate::dump::allow_list::{Captured, Filter};
use crate::dump::draft::{DraftDefinition, DraftFacts, DraftNamespace};
use crate::dump::node_parts::NodeParts;
use crate::input::{
    Context, Elements, Fields, LenientInteger, LenientText, MapReader, Mapping, ReadError, SingleValueMap,
};
use crate::limits::Limit;
use kubeloupe_core::object::{Name, Names, PodFacts, PodPhase};
use kubeloupe_core::sorted::sort_by;
use serde_json::Value;

/// Groups kinds by which fields of `spec` and `status` are read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum KindClass {
    /// The kind is not known yet, so the fields of all kinds are read.
    #[default]
    Any,
    /// A kind that has no [`DraftFacts`]. Only its allow-listed fields are read.
    Other,
    Pod,
    Node,
    Namespace,
    /// A CustomResourceDefinition.
    Definition,
    IpAddress,
    Lease,
    ApiService,
    /// A ReplicationController or Job, whose labels default to those of its pod template.
    Template,
    /// A ReplicaSet or Deployment. The workload controllers read all of it.
    Workload,
    /// A StatefulSet, DaemonSet or ControllerRevision. The revision history controllers read all of it, and ignore an
    /// object that is invalid.
    Revisioned,
}

/// The needed fields of `spec` and `status`. A value of an unexpected type is ignored, because a custom resource may
/// have a field with the same name.
#[derive(Default)]
pub(crate) struct Parts {
    pub(super) class: KindClass,
    has_spec: bool,
    node: Name,
    termination_grace_period_s: Option<i64>,
    finalizers: Strings,
    definition: DraftDefinition,
    /// `spec.version` of an APIService, whose group is in `definition`.
    version: Name,
    parent: ParentRef,
    /// `spec.renewTime` of a Lease, which is the newest timestamp in most dumps.
    pub(super) renew_time: Option<i64>,
    template: Template,
    phase: Name,
    conditions: Conditions,
    /// `spec` and `status` as JSON, if the workload controllers run.
    pub(super) full_json: Option<Box<Value>>,
    /// The fields that the node controllers read, if they are kept.
    node_parts: Option<Box<NodeParts>>,
    keeps_nodes: bool,
    /// The allow-list of the object's kind, once group and kind are known.
    pub(super) filter: Option<&'static Filter>,
    /// Allow-listed fields of the object, and of the `spec` or `status` being read.
    pub(super) captured: Captured,
    section: Captured,
}

impl KindClass {
    pub(super) fn from_kind(kind: Name, names: &Names) -> Self {
        Self::from_kind_name(names.text(kind))
    }

    pub(super) fn from_kind_name(kind: &str) -> Self {
        match kind {
            "" => KindClass::Any,
            "Pod" => KindClass::Pod,
            "Node" => KindClass::Node,
            "Namespace" => KindClass::Namespace,
            "CustomResourceDefinition" => KindClass::Definition,
            "IPAddress" => KindClass::IpAddress,
            "Lease" => KindClass::Lease,
            "APIService" => KindClass::ApiService,
            "ReplicationController" | "Job" => KindClass::Template,
            "ReplicaSet" | "Deployment" => KindClass::Workload,
            "StatefulSet" | "DaemonSet" | "ControllerRevision" => KindClass::Revisioned,
            _ => KindClass::Other,
        }
    }

    fn may_be(self, kind: KindClass) -> bool {
        self == kind || self == KindClass::Any
    }
}

impl Parts {
    pub(super) fn new(class: KindClass) -> Self {
        Parts {
            class,
            ..Parts::default()
        }
    }

    /// Reads the next value as `spec`.
    pub(super) fn read_spec<'de>(
        &mut self,
        context: &mut Context<'_>,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        self.has_spec = true;
        if self.keeps_full_json(context) {
            return self.read_full_json(context, "spec", map);
        }
        self.read_section(context, "spec", map)
    }

    /// Reads the next value as `status`.
    pub(super) fn read_status<'de>(
        &mut self,
        context: &mut Context<'_>,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        if self.keeps_full_json(context) {
            return self.read_full_json(context, "status", map);
        }
        self.read_section(context, "status", map)
    }

    fn filter_for(&self, key: &str) -> Option<&'static Filter> {
        self.filter.unwrap_or_else(Filter::any_kind).get(key)
    }

    fn read_section<'de>(
        &mut self,
        context: &mut Context<'_>,
        name: &'static str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let filter = self.filter_for(name);
        if filter.is_none() && self.class == KindClass::Other {
            return map.ignore();
        }
        map.read(Mapping::lenient(
            context,
            &mut Section {
                parts: self,
                name,
                filter,
            },
        ))?;
        self.captured.push(name, self.section.take());
        Ok(())
    }

    /// Reads a top-level field if it is allow-listed.
    pub(super) fn read_other<'de>(
        &mut self,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match self.filter_for(key) {
            Some(filter) => self.captured.read(key, filter, map).map(drop),
            None => map.ignore(),
        }
    }

    /// Reads the next value as `data` or `revision`, which are top-level fields of a ControllerRevision.
    pub(super) fn read_revision_field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        if context.keep_workloads && self.class == KindClass::Revisioned {
            return self.read_full_json(context, key, map);
        }
        self.read_other(key, map)
    }

    pub(super) fn keeps_full_json(&self, context: &Context<'_>) -> bool {
        context.keep_workloads
            && matches!(
                self.class,
                KindClass::Workload | KindClass::Revisioned | KindClass::Pod
            )
    }

    /// Keeps the allow-listed part of a top-level field that is already parsed.
    pub(super) fn capture(&mut self, key: &str, value: &Value) {
        let json = self.filter_for(key).map(|filter| filter.apply(value));
        self.captured
            .push(key, json.filter(|json| json != "{}" && json != "null"));
    }

    /// Stores the next value as JSON. For a pod, this also extracts the node, grace period and phase.
    fn read_full_json<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let value = map.read_json_value()?;
        self.capture(key, &value);
        if self.class == KindClass::Pod {
            let mut intern_field = |key: &str| context.names.intern(value[key].as_str().unwrap_or_default());
            if key == "spec" {
                self.node = intern_field("nodeName");
                self.termination_grace_period_s = value["terminationGracePeriodSeconds"].as_i64();
            } else {
                self.phase = intern_field("phase");
            }
        }
        self.full_json.get_or_insert_default()[key] = value;
        Ok(())
    }

    /// Ensures that a Node becomes a [`DraftFacts::Node`] even if it has no `spec` or `status`.
    pub(super) fn keep_node(&mut self) {
        self.node_parts.get_or_insert_default();
    }

    /// Like [`Self::into_facts`], for an object whose kind became known only after it was read.
    pub(super) fn into_facts_for_kind(self, kind: Name, names: &Names) -> DraftFacts {
        match KindClass::from_kind(kind, names) {
            KindClass::Any => DraftFacts::None,
            class => self.into_facts(class, names),
        }
    }

    /// Selects the fields that apply to `kind`.
    pub(super) fn into_facts(mut self, kind: KindClass, names: &Names) -> DraftFacts {
        match kind {
            KindClass::Pod => DraftFacts::Pod(
                PodFacts {
                    node: self.node,
                    phase: pod_phase(names.text(self.phase)),
                    // The API server's default.
                    termination_grace_period_s: self.termination_grace_period_s.unwrap_or(30),
                    detail: None,
                },
                self.node_parts,
            ),
            KindClass::Node => self.node_parts.map_or(DraftFacts::None, DraftFacts::Node),
            KindClass::Namespace => {
                if !self.has_spec {
                    // The API server adds this finalizer to every new namespace.
                    self.finalizers.0.push(Name::KUBERNETES);
                }
                DraftFacts::Namespace(Box::new(DraftNamespace {
                    spec_finalizers: self.finalizers.0,
                    phase: self.phase,
                    conditions: self.conditions.0,
                }))
            }
            KindClass::Definition => DraftFacts::Definition(Box::new(self.definition)),
            KindClass::IpAddress if self.parent.name != Name::EMPTY => DraftFacts::IpAddress {
                namespace: self.parent.namespace,
                name: self.parent.name,
            },
            KindClass::ApiService => {
                let unavailable = self.conditions.0.iter().find(|condition| {
                    names.text(condition.kind) == "Available" && names.text(condition.status) == "False"
                });
                unavailable.map_or(DraftFacts::None, |condition| DraftFacts::UnavailableApiService {
                    group: self.definition.group,
                    version: self.version,
                    reason: condition.reason,
                })
            }
            KindClass::Template => {
                let mut labels = self.template.0;
                sort_by(&mut labels, |left, right| names.compare(left.0, right.0));
                DraftFacts::Template(labels)
            }
            KindClass::Any => DraftFacts::Undecided(Box::new(self)),
            KindClass::Lease => self
                .renew_time
                .map_or(DraftFacts::None, |renew_time| DraftFacts::Lease {
                    renew_time,
                    keep_facts: self.keeps_nodes,
                }),
            KindClass::Other | KindClass::IpAddress | KindClass::Workload | KindClass::Revisioned => {
                DraftFacts::None
            }
        }
    }
}

fn pod_phase(text: &str) -> PodPhase {
    match text {
        "Running" => PodPhase::Running,
        "Succeeded" => PodPhase::Succeeded,
        "Failed" => PodPhase::Failed,
        "Unknown" => PodPhase::Unknown,
        _ => PodPhase::Pending,
    }
}

/// Reads `spec` or `status`. Each field is copied if it is allow-listed, parsed if [`DraftFacts`] needs it, or both.
struct Section<'p> {
    parts: &'p mut Parts,
    name: &'static str,
    filter: Option<&'static Filter>,
}

impl Section<'_> {
    fn read_facts<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match self.name {
            "spec" => Spec(self.parts).field(context, key, map),
            _ => Status(self.parts).field(context, key, map),
        }
    }
}

impl Fields for Section<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let class = self.parts.class;
        // Where conditions become `DraftFacts`, bypass the allow-list, which keeps fewer of their fields.
        let bypasses_allow_list = key == "conditions"
            && !(class == KindClass::Template
                || matches!(class, KindClass::Pod | KindClass::Node) && !context.keep_nodes);
        let Some(filter) = self
            .filter
            .and_then(|filter| filter.get(key))
            .filter(|_| !bypasses_allow_list)
        else {
            return self.read_facts(context, key, map);
        };
        let json = self.parts.section.read(key, filter, map)?;
        if !(matches!(key, "phase" | "taints" | "unschedulable" | "renewTime")
            || key == "nodeName" && class.may_be(KindClass::Pod)
            || key == "tolerations" && context.keep_nodes
            || key == "template" && class.may_be(KindClass::Template))
        {
            return Ok(());
        }
        let value: Value = serde_json::from_str(json).unwrap_or_default();
        self.read_facts(context, key, &mut SingleValueMap::new(&value))
    }
}

struct Spec<'p>(&'p mut Parts);

impl Fields for Spec<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let parts = &mut *self.0;
        let class = parts.class;
        parts.keeps_nodes = context.keep_nodes;
        if context.keep_nodes
            && (class.may_be(KindClass::Pod) || class.may_be(KindClass::Node))
            && parts
                .node_parts
                .get_or_insert_default()
                .read_spec(context, key, map)?
        {
            return Ok(());
        }
        match key {
            "nodeName" if class.may_be(KindClass::Pod) => {
                parts.node = map.read(LenientText::new(context))?.unwrap_or_default();
            }
            "terminationGracePeriodSeconds" if class.may_be(KindClass::Pod) => {
                parts.termination_grace_period_s = map.read(LenientInteger)?;
            }
            "finalizers" if class.may_be(KindClass::Namespace) => {
                map.read(Elements::lenient(
                    context,
                    &mut parts.finalizers,
                    Limit::Finalizers,
                ))?;
            }
            "group" if class.may_be(KindClass::Definition) || class.may_be(KindClass::ApiService) => {
                parts.definition.group = map.read(LenientText::new(context))?.unwrap_or_default();
            }
            "names" if class.may_be(KindClass::Definition) => {
                map.read(Mapping::lenient(
                    context,
                    &mut DefinitionNames(&mut parts.definition),
                ))?;
            }
            "scope" if class.may_be(KindClass::Definition) => {
                let scope = map.read(LenientText::new(context))?.unwrap_or_default();
                parts.definition.namespaced = context.names.text(scope) == "Namespaced";
            }
            "versions" if class.may_be(KindClass::Definition) => {
                let mut versions = Versions::default();
                map.read(Elements::lenient(context, &mut versions, Limit::Versions))?;
                parts.definition.versions = versions.0;
            }
            "version" if class.may_be(KindClass::ApiService) => {
                parts.version = map.read(LenientText::new(context))?.unwrap_or_default();
            }
            "parentRef" if class.may_be(KindClass::IpAddress) => {
                map.read(Mapping::lenient(context, &mut parts.parent))?;
            }
            "template" if class.may_be(KindClass::Template) => {
                map.read(Mapping::lenient(context, &mut parts.template))?;
            }
            "renewTime" if class.may_be(KindClass::Lease) => {
                let renew_time = map.read(LenientText::new(context))?.unwrap_or_default();
                parts.renew_time = crate::epoch::parse_timestamp(context.names.text(renew_time))
                    .ok()
                    .flatten();
            }
            _ => map.ignore()?,
        }
        Ok(())
    }
}

struct Status<'p>(&'p mut Parts);

impl Fields for Status<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let parts = &mut *self.0;
        let class = parts.class;
        match key {
            "phase" if class.may_be(KindClass::Pod) || class.may_be(KindClass::Namespace) => {
                parts.phase = map.read(LenientText::new(context))?.unwrap_or_default();
            }
            "conditions" if context.keep_nodes && matches!(class, KindClass::Pod | KindClass::Node) => {
                parts
                    .node_parts
                    .get_or_insert_default()
                    .read_conditions(context, map)?;
            }
            "conditions" if class.may_be(KindClass::Namespace) || class.may_be(KindClass::ApiService) => {
                map.read(Elements::lenient(
                    context,
                    &mut parts.conditions,
                    Limit::Conditions,
                ))?;
            }
            _ => map.ignore()?,
        }
        Ok(())
    }
}
