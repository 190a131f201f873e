//! Readers for the mappings and lists inside `spec` and `status`.

use crate::dump::draft::DraftCrd;
use crate::input::{
    Context, ElementVisitor, FieldVisitor, LenientBool, LenientText, ListSeed, MapReader, MappingSeed,
    ReadError, Seed,
};
use crate::limits::Limit;
use kubeloupe_core::object::internal::ConditionMessage;
use kubeloupe_core::object::{Name, NamespaceCondition, Time};
use serde::Deserializer;

/// The `spec.parentRef` of an IPAddress.
#[derive(Default)]
pub(super) struct ParentRef {
    pub(super) namespace: Name,
    pub(super) name: Name,
}

/// Reads `spec.template`, and keeps only `metadata.labels`.
#[derive(Default)]
pub(super) struct Template(pub(super) Vec<(Name, Name)>);

struct TemplateMetadata<'p>(&'p mut Template);

struct TemplateLabels<'p>(&'p mut Template);

/// Reads a list of strings, and interns them.
#[derive(Default)]
pub(super) struct Strings(pub(super) Vec<Name>);

/// The `spec.versions` of a CRD: each name, and whether it is served.
#[derive(Default)]
pub(super) struct Versions(pub(super) Vec<(Name, bool)>);

#[derive(Default)]
pub(super) struct Conditions(pub(super) Vec<NamespaceCondition>);

/// Reads the `spec.names` of a CRD.
pub(super) struct CrdNames<'p>(pub(super) &'p mut DraftCrd);

impl FieldVisitor for CrdNames<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "kind" => self.0.kind = map.read(LenientText::new(context))?.unwrap_or_default(),
            "plural" => self.0.plural = map.read(LenientText::new(context))?.unwrap_or_default(),
            "shortNames" => {
                let mut short_names = Strings::default();
                map.read(ListSeed::lenient(context, &mut short_names, Limit::Versions))?;
                self.0.short_names = short_names.0;
            }
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

impl FieldVisitor for ParentRef {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "namespace" => self.namespace = map.read(LenientText::new(context))?.unwrap_or_default(),
            "name" => self.name = map.read(LenientText::new(context))?.unwrap_or_default(),
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

impl FieldVisitor for Template {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "metadata" => map.read(MappingSeed::lenient(context, &mut TemplateMetadata(self))),
            _ => map.skip_value(),
        }
    }
}

impl FieldVisitor for TemplateMetadata<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "labels" => map.read(MappingSeed::lenient(context, &mut TemplateLabels(self.0))),
            _ => map.skip_value(),
        }
    }
}

impl FieldVisitor for TemplateLabels<'_> {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        context.check_limit(Limit::NameBytes, key.len())?;
        let key = context.names.intern(key);
        let value = map.read(LenientText::new(context))?;
        let labels = &mut self.0.0;
        labels.extend(value.map(|value| (key, value)));
        context.check_limit(Limit::Labels, labels.len())
    }
}

impl ElementVisitor for Strings {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        self.0.extend(LenientText::new(context).read(input)?);
        Ok(())
    }
}

impl ElementVisitor for Versions {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut version = Version {
            name: Name::EMPTY,
            served: true,
        };
        MappingSeed::lenient(context, &mut version).read(input)?;
        if version.name != Name::EMPTY {
            self.0.push((version.name, version.served));
        }
        Ok(())
    }
}

struct Version {
    name: Name,
    served: bool,
}

impl FieldVisitor for Version {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        match key {
            "name" => self.name = map.read(LenientText::new(context))?.unwrap_or_default(),
            "served" => self.served = map.read(LenientBool)?.unwrap_or(true),
            _ => map.skip_value()?,
        }
        Ok(())
    }
}

impl ElementVisitor for Conditions {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError> {
        let mut condition = Condition::default();
        MappingSeed::lenient(context, &mut condition).read(input)?;
        if condition.kind != Name::EMPTY {
            self.0.push(NamespaceCondition {
                kind: condition.kind,
                status: condition.status,
                reason: condition.reason,
                message: ConditionMessage::Text(condition.message),
                last_transition: condition.last_transition.map(Time),
            });
        }
        Ok(())
    }
}

#[derive(Default)]
struct Condition {
    kind: Name,
    status: Name,
    reason: Name,
    message: Name,
    last_transition: Option<i64>,
}

impl FieldVisitor for Condition {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError> {
        let target = match key {
            "type" => &mut self.kind,
            "status" => &mut self.status,
            "reason" => &mut self.reason,
            "message" => {
                let text_reader = LenientText {
                    context,
                    limit: Limit::MessageBytes,
                };
                self.message = map.read(text_reader)?.unwrap_or_default();
                return Ok(());
            }
            "lastTransitionTime" => {
                let text = map.read(LenientText::new(context))?.unwrap_or_default();
                self.last_transition = crate::wire::epoch::parse_timestamp(context.names.text(text))
                    .ok()
                    .flatten();
                return Ok(());
            }
            _ => return map.skip_value(),
        };
        *target = map.read(LenientText::new(context))?.unwrap_or_default();
        Ok(())
    }
}
