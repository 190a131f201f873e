//! The table of well-known finalizers in `data/finalizers.json`.

use crate::text::Lang;
use serde::Deserialize;
use std::sync::OnceLock;

const FINALIZERS_JSON: &str = include_str!("../../data/finalizers.json");

/// A description of a finalizer or a family of finalizers.
///
/// Each text consists of complete sentences, in English and Simplified Chinese.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub(crate) struct KnownFinalizer {
    /// The finalizer name. A leading or trailing `*` matches any text.
    #[serde(rename = "match")]
    pub pattern: String,
    /// The project that defines the finalizer.
    pub owner: String,
    /// The component that removes the finalizer.
    #[serde(rename = "by")]
    removed_by: [String; 2],
    /// The condition for removal.
    #[serde(rename = "when")]
    removal_condition: [String; 2],
    /// What can prevent removal. Empty if the project's code shows no obstacle other than the removal condition.
    obstacle: [String; 2],
    /// A URL in the project's repository. Other versions of the project may behave differently.
    pub source: String,
    /// What the cleanup does to data. `None` if that is not known.
    #[serde(default)]
    pub(crate) cleanup: Option<CleanupPolicy>,
}

/// What the cleanup behind a finalizer does to data.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CleanupPolicy {
    /// The only kind that the policy describes, if the project uses the finalizer on others too.
    pub(crate) kind: Option<String>,
    /// The first rule that matches decides.
    #[serde(default)]
    pub(crate) rules: Vec<CleanupRule>,
    pub(crate) otherwise: Cleanup,
    /// How to keep the data. Empty if the cleanup never destroys any.
    #[serde(default)]
    keep: [String; 2],
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct CleanupRule {
    /// A JSON pointer into the object.
    pub(crate) field: String,
    /// The value of the field, or an element of it. Without it, the rule matches if the field is set.
    pub(crate) is: Option<String>,
    pub(crate) then: Cleanup,
}

/// What an operator's cleanup does to the data that an object stands for, such as a cloud database.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Cleanup {
    Destroys,
    Keeps,
    Unknown,
}

impl KnownFinalizer {
    /// The component that removes the finalizer.
    pub(crate) fn removed_by(&self, lang: Lang) -> &str {
        in_language(&self.removed_by, lang)
    }

    /// The condition for removal.
    pub(crate) fn removal_condition(&self, lang: Lang) -> &str {
        in_language(&self.removal_condition, lang)
    }

    /// What can prevent removal. Empty if the project's code shows no obstacle other than the
    /// [removal condition](Self::removal_condition).
    pub(crate) fn obstacle(&self, lang: Lang) -> &str {
        in_language(&self.obstacle, lang)
    }

    /// How to keep the data that the cleanup can destroy. Empty if it is not known to destroy any.
    pub(crate) fn how_to_keep_data(&self, lang: Lang) -> &str {
        self.cleanup
            .as_ref()
            .map_or("", |policy| in_language(&policy.keep, lang))
    }

    fn matches(&self, finalizer: &str) -> bool {
        match (self.pattern.strip_prefix('*'), self.pattern.strip_suffix('*')) {
            (Some(suffix), _) => finalizer.ends_with(suffix),
            (None, Some(prefix)) => finalizer.starts_with(prefix),
            (None, None) => finalizer == self.pattern,
        }
    }
}

fn in_language(texts: &[String; 2], lang: Lang) -> &str {
    match lang {
        Lang::En => &texts[0],
        Lang::Zh => &texts[1],
    }
}

/// All entries of the table.
pub(crate) fn known_finalizers() -> &'static [KnownFinalizer] {
    static ENTRIES: OnceLock<Vec<KnownFinalizer>> = OnceLock::new();
    ENTRIES.get_or_init(|| serde_json::from_str(FINALIZERS_JSON).expect("data/finalizers.json is valid"))
}

/// Returns the first entry that matches `finalizer`.
pub(crate) fn known_finalizer(finalizer: &str) -> Option<&'static KnownFinalizer> {
    known_finalizers().iter().find(|entry| entry.matches(finalizer))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn every_entry_consists_of_complete_sentences() {
        let entries = known_finalizers();
        let patterns: BTreeSet<&str> = entries.iter().map(|entry| entry.pattern.as_str()).collect();
        assert_eq!(patterns.len(), entries.len());
        assert!(entries.len() >= 76, "{}", entries.len());
        for entry in entries {
            let KnownFinalizer {
                pattern,
                owner,
                removed_by,
                removal_condition,
                obstacle,
                source,
                cleanup,
            } = entry;
            let destructive_policy = cleanup.as_ref().filter(|policy| {
                let mut outcomes = policy
                    .rules
                    .iter()
                    .map(|rule| rule.then)
                    .chain([policy.otherwise]);
                outcomes.any(|outcome| outcome == Cleanup::Destroys)
            });
            assert!(source.starts_with("https://"), "{pattern}: {source}");
            assert!(
                !owner.is_empty() && pattern.matches('*').count() <= 1,
                "{pattern}"
            );
            let has_obstacle = obstacle.iter().any(|text| !text.is_empty());
            for [en, zh] in [removed_by, removal_condition]
                .into_iter()
                .chain(has_obstacle.then_some(obstacle))
                .chain(destructive_policy.map(|policy| &policy.keep))
            {
                assert!(
                    en.is_ascii() && en.starts_with(char::is_uppercase),
                    "{pattern}: {en}"
                );
                assert!(en.ends_with('.') && zh.ends_with('。'), "{pattern}");
            }
        }
    }

    #[test]
    fn file_sources_are_pinned_to_a_tag_or_commit() {
        for entry in known_finalizers() {
            let Some((_, path)) = entry.source.split_once("/blob/") else {
                // This entry cites a merged pull request.
                assert_eq!(entry.pattern, "postgres-operator.acid.zalan.do");
                continue;
            };
            let (revision, _) = path.split_once('/').unwrap();
            let is_tag = revision.starts_with('v') && revision.split('.').count() == 3;
            let is_commit = revision.len() >= 12 && revision.chars().all(|c| c.is_ascii_hexdigit());
            assert!(is_tag || is_commit, "{}", entry.source);
        }
    }

    #[test]
    fn no_entry_is_shadowed_by_an_earlier_pattern() {
        for entry in known_finalizers() {
            assert_eq!(
                known_finalizer(&entry.pattern.replace('*', "example")),
                Some(entry)
            );
        }
    }

    #[test]
    fn finished_pods_block_pvc_protection() {
        let entry = known_finalizer("kubernetes.io/pvc-protection").unwrap();
        assert_eq!(
            entry.removal_condition(Lang::En),
            "It is removed when no scheduled pod uses the claim, including pods that have finished."
        );
        assert!(entry.removal_condition(Lang::Zh).contains("包括已结束的 Pod"));
    }

    #[test]
    fn entries_state_their_owner_and_removal_condition() {
        for (finalizer, owner, condition) in [
            (
                "kubernetes.io/pv-controller",
                "Kubernetes",
                "in-tree volume plugin",
            ),
            (
                "resource.kubernetes.io/delete-protection",
                "Kubernetes",
                "status.reservedFor",
            ),
            (
                "networking.k8s.io/service-cidr-finalizer",
                "Kubernetes",
                "Service IP address",
            ),
            (
                "composite.apiextensions.crossplane.io",
                "Crossplane",
                "without waiting",
            ),
            (
                "ceph.rook.io/disaster-protection",
                "Rook",
                "CephCluster is deleted",
            ),
        ] {
            let entry = known_finalizer(finalizer).expect(finalizer);
            assert_eq!(entry.owner, owner, "{finalizer}");
            assert!(
                entry.removal_condition(Lang::En).contains(condition),
                "{finalizer}"
            );
        }
    }

    #[test]
    fn patterns_match_finalizer_families() {
        let owner = |finalizer| known_finalizer(finalizer).map(|entry| entry.owner.as_str());
        for (finalizer, expected) in [
            ("kubernetes.io/pvc-protection", "Kubernetes"),
            ("external-attacher/disk-csi-azure-com", "Kubernetes CSI"),
            (
                "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection",
                "Kubernetes CSI",
            ),
            ("resources-finalizer.argocd.argoproj.io/background", "Argo CD"),
            ("cephblockpool.ceph.rook.io", "Rook"),
            ("controller.cattle.io/namespace-auth", "Rancher"),
            ("machine.cluster.x-k8s.io", "Cluster API"),
            ("subscriptions.messaging.knative.dev", "Knative"),
            ("finalizers.gatekeeper.sh/config", "OPA Gatekeeper"),
            ("kubevirt.io/foregroundDeleteVirtualMachine", "KubeVirt"),
            ("postgres-operator.acid.zalan.do", "Zalando Postgres Operator"),
        ] {
            assert_eq!(owner(finalizer), Some(expected), "{finalizer}");
        }
        for finalizer in [
            "",
            "example.com/hold",
            "pvc-protection",
            "kubernetes.io/pvc-protection2",
            "cnpg.io/cleanupPlugin",
            "machineset.topology.cluster.x-k8s.io",
            "resources-finalizer.argocd.argoproj.io/other",
        ] {
            assert_eq!(owner(finalizer), None, "{finalizer}");
        }
    }
}
