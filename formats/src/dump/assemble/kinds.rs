//! Resolves the kind of each parsed object ([`Draft`]), and registers the kinds that are not built in.

use super::Assembly;
use crate::dump::custom_kinds::{CustomKind, group_of, guess_plural, register_crd_kind};
use crate::dump::draft::{Draft, DraftFacts};
use crate::dump::note::{Note, Skipped};
use kubeloupe_core::object::{KindId, KindSource, Kinds, Name, Names, Scope, ServedVersion};

/// Registers the kinds that the CustomResourceDefinitions in `drafts` define. Returns one entry per draft.
pub(super) fn register_crd_kinds(
    names: &mut Names,
    kinds: &mut Kinds,
    drafts: &[Draft],
) -> Vec<Option<KindId>> {
    let group = names.intern("apiextensions.k8s.io");
    drafts
        .iter()
        .map(|draft| match &draft.facts {
            DraftFacts::Crd(crd) if group_of(names, draft.api_version) == group => {
                register_crd_kind(crd, names, kinds)
            }
            _ => None,
        })
        .collect()
}

pub(super) fn crd_short_names(drafts: &[Draft], defined_kinds: &[Option<KindId>]) -> Vec<(Name, KindId)> {
    let mut short_names = Vec::new();
    for (draft, kind) in drafts.iter().zip(defined_kinds) {
        if let (DraftFacts::Crd(crd), Some(kind)) = (&draft.facts, *kind) {
            short_names.extend(crd.short_names.iter().map(|&name| (name, kind)));
        }
    }
    short_names
}

impl Assembly<'_> {
    /// Resolves a draft's kind, and registers it if it is new. Returns `None` and adds a [`Note`] if that is not possible.
    pub(super) fn resolve_kind(&mut self, draft: &Draft) -> Option<KindId> {
        if draft.kind == Name::EMPTY {
            self.accumulator
                .record_skipped_value(draft.origin, Skipped::NoKind);
            return None;
        }
        let cache_key = (draft.api_version, draft.kind);
        let resolved_kind = match self.kind_cache.get(&cache_key) {
            Some(cached) => *cached,
            None => {
                let resolved_kind = if draft.api_version == Name::EMPTY {
                    self.unique_builtin_kind(draft.kind)
                } else {
                    Some(self.find_or_assume_kind(draft))
                };
                self.kind_cache.insert(cache_key, resolved_kind);
                resolved_kind
            }
        };
        match resolved_kind {
            None => self
                .accumulator
                .record_skipped_value(draft.origin, Skipped::NoApiVersion),
            Some(kind) => self.infer_scope(kind, draft),
        }
        resolved_kind
    }

    /// Sets the scope of a kind that is known only from its objects. An object with a namespace shows that the kind is
    /// namespaced, and a stored object without one that it is not. A manifest may omit its namespace, so it is read
    /// into the one that the user has chosen.
    fn infer_scope(&mut self, id: KindId, draft: &Draft) {
        if self.kinds.get(id).known_from != KindSource::Objects {
            return;
        }
        let is_undecided = self.kinds_without_scope.contains(&id);
        let is_known_add_on = ["ClusterIssuer", "ClusterSecretStore"].contains(&self.names.text(draft.kind));
        let scope = &mut self.kinds.get_mut(id).scope;
        if draft.meta.namespace != Name::EMPTY {
            *scope = Scope::Namespaced;
        } else if is_undecided && draft.meta.uid == Name::EMPTY {
            if self.accumulator.default_namespace.is_some() && !is_known_add_on {
                *scope = Scope::Namespaced;
            }
            return;
        } else if is_undecided {
            *scope = Scope::Cluster;
        }
        self.kinds_without_scope.retain(|other| *other != id);
    }

    /// The built-in kind of this name, if only one group has it.
    fn unique_builtin_kind(&self, kind: Name) -> Option<KindId> {
        let mut candidates = self.kinds.ids().filter(|&id| self.kinds.get(id).kind == kind);
        candidates.next().filter(|_| candidates.next().is_none())
    }

    /// Finds a draft's kind. An unknown kind or version is assumed to be served, and is registered with a [`Note`].
    fn find_or_assume_kind(&mut self, draft: &Draft) -> KindId {
        let Draft {
            api_version, kind, ..
        } = *draft;
        let served_version = ServedVersion {
            api_version,
            served: true,
        };
        if let Some(kind_id) = self.kinds.find_by_api_version(api_version, kind) {
            let existing_kind = self.kinds.get_mut(kind_id);
            let version = existing_kind
                .versions
                .iter_mut()
                .find(|version| version.api_version == api_version);
            if let Some(version) = version.filter(|version| !version.served)
                && existing_kind.known_from == KindSource::BuiltIn
            {
                // The object exists, so this version must have been enabled.
                version.served = true;
                self.accumulator.notes.push(Note::VersionAssumed {
                    kind: kind_id,
                    api_version,
                });
            }
            return kind_id;
        }
        let group = group_of(self.names, api_version);
        if let Some(kind_id) = self.kinds.find_by_group(group, kind) {
            let mut extended_kind = self.kinds.get(kind_id).clone();
            extended_kind.versions.push(served_version);
            self.accumulator.notes.push(Note::VersionAssumed {
                kind: kind_id,
                api_version,
            });
            return self.kinds.add(extended_kind);
        }
        let custom_kind = CustomKind {
            group,
            kind,
            resource: self.names.intern(&guess_plural(self.names.text(kind))),
            scope: Scope::Cluster,
            versions: vec![served_version],
            known_from: KindSource::Objects,
        };
        let assumed_kind = self.kinds.add(custom_kind.into_kind());
        self.accumulator.notes.push(Note::KindAssumed(assumed_kind));
        self.kinds_without_scope.push(assumed_kind);
        assumed_kind
    }
}
