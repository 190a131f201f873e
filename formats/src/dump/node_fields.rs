//! Reads the fields of Nodes and pods that the node controllers need, if [`Options::nodes`](super::Options::nodes) is
//! set.

use crate::epoch::Epoch;
use crate::input::{
    Context, Element, Elements, Fields, LenientBool, LenientInteger, LenientText, MapReader, Mapping,
    ReadError, Seed,
};
use crate::limits::Limit;
use kubeloupe_core::object::{
    ConditionStatus, Name, Names, NodeCondition, NodeFacts, PodCondition, PodDetail, Taint, Time, Toleration,
    TolerationOperator,
};
use serde::Deserializer;

/// The `spec` and `status` fields of a Node or pod that the node controllers read. Times are in nanoseconds since 1970.
#[derive(Default)]
pub(crate) struct NodeControllerFields {
    taints: Vec<Taint>,
    unschedulable: bool,
    tolerations: Vec<Toleration>,
    conditions: Vec<Condition>,
}

#[derive(Clone, Copy, Default)]
struct Condition {
    kind: Name,
    status: Name,
    reason: Name,
    message: Name,
    last_heartbeat: Option<i64>,
    last_transition: Option<i64>,
}

impl NodeControllerFields {
    /// Reads a field of `spec`. Returns `false`, without consuming the value, if the field is not needed.
    pub(super) fn read_spec<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<bool, ReadError> {
        match key {
            "taints" => {
                map.read(Elements::lenient(
                    context,
                    &mut Taints(&mut self.taints),
                    Limit::Conditions,
                ))?;
            }
            "tolerations" => {
                let mut tolerations = Tolerations(&mut self.tolerations);
                map.read(Elements::lenient(context, &mut tolerations, Limit::Conditions))?;
            }
            "unschedulable" => self.unschedulable = map.read(LenientBool)?.unwrap_or(false),
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Reads `status.conditions`.
    pub(super) fn read_conditions<'de>(
        &mut self,
        context: &mut Context<'_>,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let mut conditions = Conditions(&mut self.conditions);
        map.read(Elements::lenient(context, &mut conditions, Limit::Conditions))
    }

    pub(crate) fn into_node_facts(self, epoch: Epoch, names: &Names) -> NodeFacts {
        let to_stored_time = |timestamp: i64| epoch.time(timestamp).truncate_to_seconds();
        let taints = self.taints.into_iter().map(|taint| Taint {
            time_added: taint.time_added.map(|timestamp| to_stored_time(timestamp.0)),
            ..taint
        });
        let conditions = self.conditions.iter().map(|condition| NodeCondition {
            kind: condition.kind,
            status: ConditionStatus::parse(names.text(condition.status)),
            reason: condition.reason,
            last_heartbeat: condition.last_heartbeat.map(to_stored_time),
            last_transition: condition.last_transition.map(to_stored_time),
        });
        NodeFacts {
            taints: taints.collect(),
            conditions: conditions.collect(),
            unschedulable: self.unschedulable,
        }
    }

    pub(crate) fn into_pod_detail(self, epoch: Epoch, names: &Names) -> PodDetail {
        let conditions = self.conditions.iter().map(|condition| PodCondition {
            kind: condition.kind,
            status: ConditionStatus::parse(names.text(condition.status)),
            reason: condition.reason,
            message: condition.message,
            last_transition: condition
                .last_transition
                .map(|timestamp| epoch.time(timestamp).truncate_to_seconds()),
            observed_generation: 0,
        });
        PodDetail {
            conditions: conditions.collect(),
            tolerations: self.tolerations.into(),
            ..PodDetail::default()
        }
    }
}

struct Taints<'p>(&'p mut Vec<Taint>);

impl Element for Taints<'_> {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut taint = TaintFields(Taint {
            key: Name::EMPTY,
            value: Name::EMPTY,
            effect: Name::EMPTY,
            time_added: None,
        });
        Mapping::lenient(context, &mut taint).read(input)?;
        if taint.0.key != Name::EMPTY {
            self.0.push(taint.0);
        }
        Ok(())
    }
}

struct TaintFields(Taint);

impl Fields for TaintFields {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "key" => self.0.key = read_name(context, map)?,
            "value" => self.0.value = read_name(context, map)?,
            "effect" => self.0.effect = read_name(context, map)?,
            "timeAdded" => self.0.time_added = read_timestamp(context, map)?.map(Time),
            _ => map.ignore()?,
        }
        Ok(())
    }
}

struct Tolerations<'p>(&'p mut Vec<Toleration>);

impl Element for Tolerations<'_> {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut toleration = TolerationFields(Toleration {
            key: Name::EMPTY,
            operator: TolerationOperator::Equal,
            value: Name::EMPTY,
            effect: Name::EMPTY,
            seconds: None,
        });
        Mapping::lenient(context, &mut toleration).read(input)?;
        self.0.push(toleration.0);
        Ok(())
    }
}

struct TolerationFields(Toleration);

impl Fields for TolerationFields {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "key" => self.0.key = read_name(context, map)?,
            "value" => self.0.value = read_name(context, map)?,
            "effect" => self.0.effect = read_name(context, map)?,
            "operator" => {
                let operator = read_name(context, map)?;
                self.0.operator = TolerationOperator::parse(context.names.text(operator));
            }
            "tolerationSeconds" => self.0.seconds = map.read(LenientInteger)?,
            _ => map.ignore()?,
        }
        Ok(())
    }
}

struct Conditions<'p>(&'p mut Vec<Condition>);

impl Element for Conditions<'_> {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut condition = Condition::default();
        Mapping::lenient(context, &mut condition).read(input)?;
        if condition.kind != Name::EMPTY {
            self.0.push(condition);
        }
        Ok(())
    }
}

impl Fields for Condition {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "type" => self.kind = read_name(context, map)?,
            "status" => self.status = read_name(context, map)?,
            "reason" => self.reason = read_name(context, map)?,
            "message" => self.message = read_name(context, map)?,
            "lastHeartbeatTime" => self.last_heartbeat = read_timestamp(context, map)?,
            "lastTransitionTime" => self.last_transition = read_timestamp(context, map)?,
            _ => map.ignore()?,
        }
        Ok(())
    }
}

fn read_name<'de>(context: &mut Context<'_>, map: &mut impl MapReader<'de>) -> Result<Name, ReadError> {
    Ok(map.read(LenientText::new(context))?.unwrap_or_default())
}

fn read_timestamp<'de>(
    context: &mut Context<'_>,
    map: &mut impl MapReader<'de>,
) -> Result<Option<i64>, ReadError> {
    let text = read_name(context, map)?;
    Ok(crate::epoch::parse_timestamp(context.names.text(text))
        .ok()
        .flatten())
}
