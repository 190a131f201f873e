//! Describes the decisions of the garbage collector and the namespace controller.

use super::effect::Formatter;
use super::part::{Part, identifier, owner_part, parts};
use crate::wire;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::sim::Decision;
use kubeloupe_core::sim::internal::NamespaceDecision;

impl Formatter<'_> {
    pub(super) fn decision_parts(&self, item: &Identity, decision: &Decision) -> Vec<Part> {
        let object = self.identity_part(*item);

        match decision {
            Decision::Keep => parts!(self.lang, step_decided_keep, [object = object]),
            Decision::StripReferences { uids } => {
                parts!(
                    self.lang,
                    step_decided_remove_references,
                    [object = object],
                    count = uids.len()
                )
            }
            Decision::Delete(policy) => parts!(
                self.lang,
                step_decided_delete,
                [
                    object = object,
                    policy = [identifier(wire::policy(self.names, *policy))]
                ]
            ),
            Decision::Unblock => parts!(self.lang, step_decided_unblock_owners, [object = object]),
            Decision::RemoveFinalizer(finalizer) => parts!(
                self.lang,
                step_decided_remove_finalizer,
                [
                    object = object,
                    finalizer = [identifier(self.names.text(*finalizer))]
                ]
            ),
            Decision::WaitForDependents { blocking } => {
                parts!(
                    self.lang,
                    step_decided_wait_for_dependents,
                    [object = object],
                    count = blocking
                )
            }
            Decision::NoOwners => parts!(self.lang, step_decided_no_owners, [object = object]),
            Decision::OrphanDependents { dependents } => {
                parts!(
                    self.lang,
                    step_decided_orphan,
                    [object = object],
                    count = dependents
                )
            }
            Decision::UnmappedKind { reference } => {
                let kind = format!(
                    "{} {}",
                    self.names.text(reference.api_version),
                    self.names.text(reference.kind)
                );
                let owner = [owner_part(self.names, reference, item.namespace)];
                parts!(
                    self.lang,
                    step_decided_unmapped_kind,
                    [object = object, kind = [identifier(kind)], owner = owner]
                )
            }
            Decision::ScopeMismatch { reference } => {
                let owner = [owner_part(self.names, reference, item.namespace)];
                parts!(
                    self.lang,
                    step_decided_scope_mismatch,
                    [object = object, owner = owner]
                )
            }
            Decision::Unreadable => parts!(self.lang, step_decided_lookup_failed, [object = object]),
            Decision::RetryWithUidOnly => {
                parts!(self.lang, step_decided_retry_with_uid_only, [object = object])
            }
            Decision::Namespace(decision) => {
                let namespace = Part::Object {
                    text: self.names.text(item.name).to_owned(),
                    identity: *item,
                };
                let namespace = [namespace];
                match decision {
                    NamespaceDecision::PodsFirst { pods } => {
                        parts!(
                            self.lang,
                            step_decided_delete_pods_first,
                            [namespace = namespace],
                            count = pods
                        )
                    }
                    NamespaceDecision::ContentRemains { objects, estimate_s } => parts!(
                        self.lang,
                        step_decided_content_remains,
                        [namespace = namespace],
                        count = objects,
                        seconds = estimate_s
                    ),
                    NamespaceDecision::ContentFails { resources } => {
                        parts!(
                            self.lang,
                            step_decided_content_deletion_failed,
                            [namespace = namespace],
                            count = resources
                        )
                    }
                    NamespaceDecision::DiscoveryIncomplete => {
                        parts!(
                            self.lang,
                            step_decided_discovery_incomplete,
                            [namespace = namespace]
                        )
                    }
                    NamespaceDecision::Finalize => {
                        parts!(self.lang, step_decided_finalize, [namespace = namespace])
                    }
                }
            }
        }
    }
}
