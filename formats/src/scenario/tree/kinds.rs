//! Resolves the kinds that `tree` names, and declares those that Kubernetes does not have.

use super::lines::{Line, LineError, split_object};
use super::manifests::ZONE;
use super::{Expansion, push};
use crate::dump::guess_plural;
use crate::error::Problem;
use crate::kind_lookup::kinds_named;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Kind, KindId, Kinds, ServedVersion};
use serde_json::{Value, json};
use std::sync::Arc;

/// Short names of built-in kinds that are also common names of custom kinds, each with the field of `spec` without
/// which the built-in kind has no use.
const AMBIGUOUS_KINDS: [(&str, &str); 3] = [("IP", "parentRef"), ("Limits", "limits"), ("Quota", "hard")];

impl Expansion {
    /// Replaces each line's kind with its proper name.
    pub(super) fn resolve_kinds(&mut self, lines: &mut [Line<'_>]) -> Result<(), LineError> {
        for (kind, field) in AMBIGUOUS_KINDS {
            let mut own = lines.iter().filter(|line| line.kind == kind);
            let mut marks = own.clone().flat_map(|line| &line.marks);
            let is_built_in = marks.any(|mark| mark.0.starts_with(&format!("spec.{field}")))
                || self.objects.iter().any(|object| !object["spec"][field].is_null());
            if let Some(line) = own.next().filter(|_| !is_built_in) {
                // This declares it.
                self.kind(kind).map_err(|problem| (line.number, problem))?;
            }
        }
        // A custom kind takes its spelling from a line that has a capital letter.
        for is_capitalised in [true, false] {
            for line in lines.iter_mut() {
                if line.kind.starts_with(|c: char| c.is_ascii_uppercase()) == is_capitalised {
                    line.kind = self
                        .resolve_kind(&line.kind)
                        .map_err(|problem| (line.number, problem))?;
                }
            }
        }
        Ok(())
    }

    /// The kind that kubectl would find for a name such as `deploy` or `Certificate.cert-manager.io`.
    pub(super) fn resolve_kind(&mut self, typed: &str) -> Result<String, Problem> {
        let is_declared = self.declared().any(|kind| kind["kind"] == typed);
        if is_declared || typed == ZONE {
            return Ok(typed.into());
        }
        if let Some(&id) = kinds_named(&self.built_in, &[], typed).first() {
            return Ok(self.built_in.names.text(self.built_in.kinds.get(id).kind).into());
        }
        if let Some(kind) = self.custom_kind_named(typed) {
            return Ok(kind);
        }
        if ["zone", "zones"].contains(&typed.to_ascii_lowercase().as_str()) {
            return Ok(ZONE.into());
        }
        let (kind, group) = typed.split_once('.').unwrap_or((typed, ""));
        let is_capitalised = kind.starts_with(|c: char| c.is_ascii_uppercase());
        if group.is_empty() {
            // This reports a misspelling.
            self.kind(kind)?;
        }
        // The group of a custom resource has a dot.
        let is_new_group = group.contains('.') && self.declared().all(|other| other["kind"] != kind);
        if !is_capitalised || !group.is_empty() && !is_new_group {
            return Err(Problem::TreeCustomKind(typed.into()));
        }
        if is_new_group {
            push(
                &mut self.declared_kinds,
                json!({ "apiVersion": format!("{group}/v1"), "kind": kind }),
            );
        }
        Ok(kind.into())
    }

    fn declared(&self) -> impl Iterator<Item = &Value> {
        self.declared_kinds.as_array().into_iter().flatten()
    }

    /// Looks among the declared kinds, and those of listed CustomResourceDefinitions.
    fn custom_kind_named(&self, typed: &str) -> Option<String> {
        let (mut names, mut kinds, mut short_names) = (Default::default(), Kinds::default(), Vec::new());
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let declared = (self.declared()).map(|kind| {
            (
                text(&kind["apiVersion"]),
                &kind["kind"],
                &kind["resource"],
                &Value::Null,
            )
        });
        let specs = self.objects[..self.listed_count]
            .iter()
            .map(|object| &object["spec"]);
        let defined = specs
            .filter(|spec| spec["names"]["kind"].is_string())
            .map(|spec| {
                let api_version = format!("{}/{}", text(&spec["group"]), text(&spec["versions"][0]["name"]));
                (
                    api_version,
                    &spec["names"]["kind"],
                    &spec["names"]["plural"],
                    &spec["names"]["shortNames"],
                )
            });
        for (api_version, kind, plural, aliases) in declared.chain(defined) {
            let names: &mut kubeloupe_core::object::Names = &mut names;
            let kind = names.intern(&text(kind));
            let id = kinds.add(Kind {
                group: names.intern(api_version.split_once('/').unwrap_or_default().0),
                kind,
                resource: match plural.as_str() {
                    Some(plural) => names.intern(plural),
                    None => names.intern(&guess_plural(names.text(kind))),
                },
                versions: vec![ServedVersion {
                    api_version: names.intern(&api_version),
                    served: true,
                }],
                ..self.built_in.kinds.get(KindId(0)).clone()
            });
            let aliases = aliases.as_array().into_iter().flatten();
            short_names.extend(aliases.map(|alias| (names.intern(&text(alias)), id)));
        }
        let cluster = Cluster {
            names: Arc::new(names),
            kinds: Arc::new(kinds),
            ..Cluster::default()
        };
        let id = *kinds_named(&cluster, &short_names, typed).first()?;
        Some(cluster.names.text(cluster.kinds.get(id).kind).into())
    }

    /// Makes a kind that only the lines declare cluster-scoped if it owns a cluster-scoped object, unless it stands
    /// below a Namespace. Otherwise the reference would be invalid.
    pub(super) fn infer_scopes(&mut self, lines: &[Line<'_>]) {
        let is_in_namespace = |line: &Line<'_>| {
            std::iter::successors(line.parent, |&index| lines[index].parent)
                .any(|index| lines[index].kind == "Namespace")
        };
        for line in lines.iter().rev().filter(|line| line.kind != ZONE) {
            if self.kind(&line.kind).is_ok_and(|kind| kind.1) {
                continue;
            }
            let marked = line
                .marks
                .iter()
                .filter(|mark| mark.0 == "owner")
                .filter_map(|mark| split_object(mark.1));
            let marked = Vec::from_iter(marked.filter_map(|(kind, _)| self.resolve_kind(kind).ok()));
            for owner in marked.iter().chain(line.parent.map(|parent| &lines[parent].kind)) {
                if lines
                    .iter()
                    .any(|other| other.kind == *owner && is_in_namespace(other))
                {
                    continue;
                }
                let kinds = self.declared_kinds.as_array_mut().into_iter().flatten();
                if let Some(kind) = kinds
                    .skip(self.listed_kind_count)
                    .find(|kind| kind["kind"] == **owner)
                {
                    kind["namespaced"] = false.into();
                }
            }
        }
    }

    /// The API version of a kind, and whether it is namespaced. An unknown kind is declared, unless it looks misspelled.
    pub(super) fn kind(&mut self, name: &str) -> Result<(Value, bool), Problem> {
        if let Some(declared) = self
            .declared_kinds
            .as_array()
            .into_iter()
            .flatten()
            .find(|kind| kind["kind"] == name)
        {
            return Ok((declared["apiVersion"].clone(), declared["namespaced"] != false));
        }
        let listed = &self.objects[..self.listed_count];
        if let Some(spec) = listed
            .iter()
            .map(|object| &object["spec"])
            .find(|spec| spec["names"]["kind"] == name)
        {
            let [group, version] =
                [&spec["group"], &spec["versions"][0]["name"]].map(|text| text.as_str().unwrap_or_default());
            return Ok((json!(format!("{group}/{version}")), spec["scope"] != "Cluster"));
        }
        let built_in = || {
            self.built_in
                .kinds
                .ids()
                .map(|id| self.built_in.kinds.get(id))
                .filter(|kind| kind.is_served())
        };
        if let Some(kind) = built_in().find(|kind| self.built_in.names.text(kind.kind) == name) {
            return Ok((
                json!(self.built_in.names.text(kind.preferred_api_version())),
                kind.is_namespaced(),
            ));
        }
        let listed = listed.iter().find(|object| object["kind"] == name);
        let is_similar = |other: &str| {
            other.eq_ignore_ascii_case(name) || name.len() > 4 && strsim::osa_distance(name, other) < 2
        };
        if let Some(similar) =
            built_in().find(|kind| listed.is_none() && is_similar(self.built_in.names.text(kind.kind)))
        {
            return Err(Problem::TreeKind(self.built_in.names.text(similar.kind).into()));
        }
        let api_version = listed.map_or(json!("example.com/v1"), |object| object["apiVersion"].clone());
        push(
            &mut self.declared_kinds,
            json!({ "apiVersion": api_version, "kind": name }),
        );
        Ok((api_version, true))
    }
}
