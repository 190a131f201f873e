//! Reads the fields of Nodes and pods that the node controllers need, if [`Options::nodes`](super::Options::nodes) is
//! set.

use crate::input::{
    Context, ElementVisitor, FieldVisitor, LenientBool, LenientInteger, LenientText, ListSeed, MapReader,
    MappingSeed, ReadError, Seed,
};
use crate::limits::Limit;
use crate::wire::epoch::Epoch;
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
    condition_type: Name,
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
                map.read(ListSeed::lenient(
                    context,
                    &mut Taints(&mut self.taints),
                    Limit::Conditions,
                ))?;
            }
            "tolerations" => {
                let mut tolerations = Tolerations(&mut self.tolerations);
                map.read(ListSeed::lenient(context, &mut tolerations, Limit::Conditions))?;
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
        map.read(ListSeed::lenient(context, &mut conditions, Limit::Conditions))
    }

    pub(crate) fn into_node_facts(self, epoch: Epoch, names: &Names) -> NodeFacts {
        let to_simulated_time = |timestamp: i64| epoch.time(timestamp).truncate_to_seconds();
        let taints = self.taints.into_iter().map(|taint| Taint {
            time_added: taint.time_added.map(|timestamp| to_simulated_time(timestamp.0)),
            ..taint
        });
        let conditions = self.conditions.iter().map(|condition| NodeCondition {
            kind: condition.condition_type,
            status: ConditionStatus::parse(names.text(condition.status)),
            reason: condition.reason,
            last_heartbeat: condition.last_heartbeat.map(to_simulated_time),
            last_transition: condition.last_transition.map(to_simulated_time),
        });
        NodeFacts {
            taints: taints.collect(),
            conditions: conditions.collect(),
            unschedulable: self.unschedulable,
        }
    }

    pub(crate) fn into_pod_detail(self, epoch: Epoch, names: &Names) -> PodDetail {
        let conditions = self.conditions.iter().map(|condition| PodCondition {
            kind: condition.condition_type,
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

impl ElementVisitor for Taints<'_> {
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
        MappingSeed::lenient(context, &mut taint).read(input)?;
        if taint.0.key != Name::EMPTY {
            self.0.push(taint.0);
        }
        Ok(())
    }
}

struct TaintFields(Taint);

impl FieldVisitor for TaintFields {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "key" => self.0.key = read_interned_string(context, map)?,
            "value" => self.0.value = read_interned_string(context, map)?,
            "effect" => self.0.effect = read_interned_string(context, map)?,
            "timeAdded" => self.0.time_added = read_timestamp(context, map)?.map(Time),
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

struct Tolerations<'p>(&'p mut Vec<Toleration>);

impl ElementVisitor for Tolerations<'_> {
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
        MappingSeed::lenient(context, &mut toleration).read(input)?;
        self.0.push(toleration.0);
        Ok(())
    }
}

struct TolerationFields(Toleration);

impl FieldVisitor for TolerationFields {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "key" => self.0.key = read_interned_string(context, map)?,
            "value" => self.0.value = read_interned_string(context, map)?,
            "effect" => self.0.effect = read_interned_string(context, map)?,
            "operator" => {
                let operator = read_interned_string(context, map)?;
                self.0.operator = TolerationOperator::parse(context.names.text(operator));
            }
            "tolerationSeconds" => self.0.seconds = map.read(LenientInteger)?,
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

struct Conditions<'p>(&'p mut Vec<Condition>);

impl ElementVisitor for Conditions<'_> {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut condition = Condition::default();
        MappingSeed::lenient(context, &mut condition).read(input)?;
        if condition.condition_type != Name::EMPTY {
            self.0.push(condition);
        }
        Ok(())
    }
}

impl FieldVisitor for Condition {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "type" => self.condition_type = read_interned_string(context, map)?,
            "status" => self.status = read_interned_string(context, map)?,
            "reason" => self.reason = read_interned_string(context, map)?,
            "message" => self.message = read_interned_string(context, map)?,
            "lastHeartbeatTime" => self.last_heartbeat = read_timestamp(context, map)?,
            "lastTransitionTime" => self.last_transition = read_timestamp(context, map)?,
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

fn read_interned_string<'de>(
    context: &mut Context<'_>,
    map: &mut impl MapReader<'de>,
) -> Result<Name, ReadError> {
    Ok(map.read(LenientText::new(context))?.unwrap_or_default())
}

fn read_timestamp<'de>(
    context: &mut Context<'_>,
    map: &mut impl MapReader<'de>,
) -> Result<Option<i64>, ReadError> {
    let text = read_interned_string(context, map)?;
    Ok(crate::wire::epoch::parse_timestamp(context.names.text(text))
        .ok()
        .flatten())
}
