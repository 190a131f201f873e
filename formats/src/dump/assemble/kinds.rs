//! Resolves the kind of each parsed object ([`Draft`]), and registers the kinds that are not built in.

use super::Assembly;
use crate::dump::definition::{CustomKind, define, group_of, plural_of};
use crate::dump::draft::{Draft, DraftFacts};
use crate::dump::note::{Note, Skipped};
use kubeloupe_core::object::{KindId, KindSource, Kinds, Name, Names, Scope, ServedVersion};

/// Registers the kinds that the CustomResourceDefinitions in `drafts` define. Returns one entry per draft.
pub(super) fn define_all(names: &mut Names, kinds: &mut Kinds, drafts: &[Draft]) -> Vec<Option<KindId>> {
    let group = names.intern("apiextensions.k8s.io");
    drafts
        .iter()
        .map(|draft| match &draft.facts {
            DraftFacts::Definition(definition) if group_of(names, draft.api_version) == group => {
                define(definition, names, kinds)
            }
            _ => None,
        })
        .collect()
}

pub(super) fn short_names(drafts: &[Draft], defined: &[Option<KindId>]) -> Vec<(Name, KindId)> {
    let mut short_names = Vec::new();
    for (draft, kind) in drafts.iter().zip(defined) {
        if let (DraftFacts::Definition(definition), Some(kind)) = (&draft.facts, *kind) {
            short_names.extend(definition.short_names.iter().map(|&name| (name, kind)));
        }
    }
    short_names
}

impl Assembly<'_> {
    /// Resolves a draft's kind, and registers it if it is new. Returns `None` and adds a note if that is not possible.
    pub(super) fn resolve_kind(&mut self, draft: &Draft) -> Option<KindId> {
        if draft.kind == Name::EMPTY {
            self.collector.skip(draft.origin, Skipped::NoKind);
            return None;
        }
        let cache_key = (draft.api_version, draft.kind);
        let found = match self.known.get(&cache_key) {
            Some(found) => *found,
            None => {
                let found = if draft.api_version == Name::EMPTY {
                    self.unique_builtin(draft.kind)
                } else {
                    Some(self.find_or_assume(draft))
                };
                self.known.insert(cache_key, found);
                found
            }
        };
        match found {
            None => self.collector.skip(draft.origin, Skipped::NoApiVersion),
            Some(kind) => {
                let namespaced = draft.meta.namespace != Name::EMPTY;
                let kind = self.kinds.get_mut(kind);
                // One object with a namespace shows that the kind is namespaced. An object without one shows nothing,
                // because a manifest may omit its namespace.
                if kind.known_from == KindSource::Objects && namespaced {
                    kind.scope = Scope::Namespaced;
                }
            }
        }
        found
    }

    /// The built-in kind of this name, if only one group has it.
    fn unique_builtin(&self, kind: Name) -> Option<KindId> {
        let mut candidates = self.kinds.ids().filter(|&id| self.kinds.get(id).kind == kind);
        candidates.next().filter(|_| candidates.next().is_none())
    }

    fn find_or_assume(&mut self, draft: &Draft) -> KindId {
        let Draft {
            api_version, kind, ..
        } = *draft;
        let served = ServedVersion {
            api_version,
            served: true,
        };
        if let Some(known) = self.kinds.known(api_version, kind) {
            let found = self.kinds.get_mut(known);
            let version = found
                .versions
                .iter_mut()
                .find(|version| version.api_version == api_version);
            if let Some(version) = version.filter(|version| !version.served)
                && found.known_from == KindSource::BuiltIn
            {
                // The object exists, so this version must have been enabled.
                version.served = true;
                self.collector.notes.push(Note::VersionAssumed {
                    kind: known,
                    api_version,
                });
            }
            return known;
        }
        let group = group_of(self.names, api_version);
        if let Some(known) = self.kinds.find_by_group(group, kind) {
            let mut extended = self.kinds.get(known).clone();
            extended.versions.push(served);
            self.collector.notes.push(Note::VersionAssumed {
                kind: known,
                api_version,
            });
            return self.kinds.add(extended);
        }
        let custom = CustomKind {
            group,
            kind,
            resource: plural_of(self.names, kind),
            scope: Scope::Cluster,
            versions: vec![served],
            known_from: KindSource::Objects,
        };
        let assumed = self.kinds.add(custom.into_kind());
        self.collector.notes.push(Note::KindAssumed(assumed));
        assumed
    }
}
