//! Minimal inputs for each kind of finding.

use super::DiagnosedWorld;
use crate::support::notation::build_dump;
use kubeloupe_core::sim::Config;
use std::collections::BTreeSet;

/// Each test vector has a name, its objects in [`crate::support::notation`], and all its expected findings in the
/// format of [`super::summary_line`].
///
/// Among the ids, `circle` is an ownership cycle, `refusal` is a request that the API server rejects, and `grace` is a
/// pod's grace period.
const VECTORS: &[(&str, &str, &[&str])] = &[
    (
        "no problems",
        "
        v1 ConfigMap a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o|bc
        v1 Node n1#n
        v1 ConfigMap a/of-node#m own=v1|Node|n1|n
        autoscaling/v2 HorizontalPodAutoscaler a/h#h
        v1 ConfigMap a/of-older-version#v own=autoscaling/v1|HorizontalPodAutoscaler|h|h
        v1 ConfigMap a/free#f fin=example.com/hold
    ",
        &[],
    ),
    (
        "owner absent",
        "
        v1 ConfigMap a/child#c own=v1|ConfigMap|gone|g
    ",
        &["will be deleted owner-absent ConfigMap a/child"],
    ),
    (
        "one owner absent, another alive",
        "
        v1 ConfigMap a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|gone|g own=v1|ConfigMap|owner|o
    ",
        &["loses reference owner-absent ConfigMap a/child"],
    ),
    (
        "owner in another namespace",
        "
        v1 ConfigMap b/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o
        v1 ConfigMap b/child#d own=v1|ConfigMap|owner|o
    ",
        &["will be deleted owner-in-other-namespace ConfigMap a/child"],
    ),
    (
        "owner recreated",
        "
        v1 ConfigMap a/owner#new age=10
        v1 ConfigMap a/child#c age=100 own=v1|ConfigMap|owner|old
    ",
        &["will be deleted owner-recreated ConfigMap a/child"],
    ),
    (
        "wrong uid",
        "
        v1 ConfigMap a/owner#new age=100
        v1 ConfigMap a/child#c age=10 own=v1|ConfigMap|owner|old
    ",
        &["will be deleted owner-uid-wrong ConfigMap a/child"],
    ),
    (
        "wrong name",
        "
        v1 ConfigMap a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owned|o
    ",
        &["will be deleted owner-name-wrong ConfigMap a/child"],
    ),
    (
        "wrong kind that is served",
        "
        v1 Secret a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o
    ",
        &["will be deleted owner-kind-wrong ConfigMap a/child"],
    ),
    (
        "a resource's name as the kind",
        "
        v1 Pod a/owner#o node=n1
        v1 ConfigMap a/child#c own=v1|pods|owner|o
    ",
        &["uncollectable owner-kind-wrong ConfigMap a/child"],
    ),
    (
        "a version that is no longer served",
        "
        apps/v1 Deployment a/owner#o
        v1 ConfigMap a/child#c own=extensions/v1beta1|Deployment|owner|o
    ",
        &["uncollectable owner-api-version-wrong ConfigMap a/child"],
    ),
    (
        "a version that may be served",
        "
        example.com/v1 Widget a/owner#o
        v1 ConfigMap a/child#c own=example.com/v1beta1|Widget|owner|o
    ",
        &["cannot verify owner-api-version-wrong ConfigMap a/child"],
    ),
    (
        "no uid: the reader resolves the owner by name",
        "
        v1 ConfigMap a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|
    ",
        &[],
    ),
    (
        "a kind that Kubernetes does not have",
        "
        v1 ConfigMap a/child#c own=apps/v1|Deploiment|owner|o
    ",
        &["uncollectable owner-kind-unknown ConfigMap a/child"],
    ),
    (
        "a kind that a CRD may define",
        "
        v1 ConfigMap a/child#c own=example.com/v1|Widget|owner|o
    ",
        &["cannot verify owner-kind-unknown ConfigMap a/child"],
    ),
    (
        "an unknown kind together with an existing owner",
        "
        v1 ConfigMap a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o own=v1|Konfig|x|x
    ",
        &["uncollectable owner-kind-unknown ConfigMap a/child"],
    ),
    (
        "a cluster-scoped child of a namespaced owner",
        "
        v1 ConfigMap a/owner#o
        rbac.authorization.k8s.io/v1 ClusterRole child#c own=v1|ConfigMap|owner|o
    ",
        &["uncollectable namespaced-owner ClusterRole child"],
    ),
    (
        "an owner of a kind that the dump does not contain",
        "
        v1 Pod a/p#p node=n1 own=apps/v1|ReplicaSet|r|r|bc
    ",
        &["cannot verify owner-not-in-dump Pod a/p"],
    ),
    (
        "two controllers",
        "
        v1 ConfigMap a/one#o
        v1 ConfigMap a/two#t
        v1 ConfigMap a/child#c own=v1|ConfigMap|one|o|c own=v1|ConfigMap|two|t|c
    ",
        &["stays two-controllers ConfigMap a/child"],
    ),
    (
        "one uid with two names",
        "
        v1 ConfigMap a/owner#o
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o own=v1|ConfigMap|other|o
    ",
        &["loses reference uid-named-twice ConfigMap a/child"],
    ),
    (
        "a shared uid is an error in the file, which the reader reports",
        "
        v1 ConfigMap a/one#same
        v1 ConfigMap a/two#same
        v1 ConfigMap a/three#t
    ",
        &[],
    ),
    (
        "its own owner",
        "
        v1 ConfigMap a/one#o own=v1|ConfigMap|one|o
    ",
        &["uncollectable circle ConfigMap a/one"],
    ),
    (
        "an isolated cycle",
        "
        v1 ConfigMap a/one#o own=v1|ConfigMap|three|h
        v1 ConfigMap a/two#t own=v1|ConfigMap|one|o
        v1 ConfigMap a/three#h own=v1|ConfigMap|two|t
        v1 ConfigMap a/beside#b own=v1|ConfigMap|one|o
    ",
        &["uncollectable circle ConfigMap a/one"],
    ),
    (
        "an isolated cycle that would deadlock",
        "
        v1 ConfigMap a/one#o own=v1|ConfigMap|two|t|b
        v1 ConfigMap a/two#t own=v1|ConfigMap|one|o|b
    ",
        &["uncollectable blocking-circle ConfigMap a/one"],
    ),
    (
        "a cycle with a live outside owner",
        "
        v1 ConfigMap a/owner#x
        v1 ConfigMap a/one#o own=v1|ConfigMap|two|t own=v1|ConfigMap|owner|x
        v1 ConfigMap a/two#t own=v1|ConfigMap|one|o
    ",
        &["stays circle ConfigMap a/one"],
    ),
    (
        "a grandchild deleted with its owner",
        "
        v1 ConfigMap a/child#c own=v1|ConfigMap|gone|g
        v1 ConfigMap a/grandchild#d own=v1|ConfigMap|child|c
    ",
        &[
            "will be deleted follows-owner ConfigMap a/grandchild",
            "will be deleted owner-absent ConfigMap a/child",
        ],
    ),
    (
        "a child that will be stuck",
        "
        v1 ConfigMap a/child#c own=v1|ConfigMap|gone|g fin=example.com/hold
    ",
        &["stuck owner-absent ConfigMap a/child: ConfigMap a/child finalizer example.com/hold"],
    ),
    (
        "a finalizer",
        "
        v1 ConfigMap a/one#o del=60/0 fin=example.com/hold
    ",
        &["stuck terminating ConfigMap a/one: ConfigMap a/one finalizer example.com/hold"],
    ),
    (
        "a blocking dependent with a finalizer",
        "
        v1 ConfigMap a/owner#o del=60/0 fin=foregroundDeletion
        v1 ConfigMap a/child#c del=60/0 fin=example.com/hold own=v1|ConfigMap|owner|o|b
    ",
        &[
            "stuck terminating ConfigMap a/child: ConfigMap a/child finalizer example.com/hold",
            "stuck terminating ConfigMap a/owner: ConfigMap a/child finalizer example.com/hold",
        ],
    ),
    (
        "objects that wait for each other",
        "
        v1 ConfigMap a/one#o del=60/0 fin=foregroundDeletion own=v1|ConfigMap|two|t|b
        v1 ConfigMap a/two#t del=60/0 fin=foregroundDeletion own=v1|ConfigMap|one|o|b
    ",
        &[
            "stuck terminating ConfigMap a/one: ConfigMap a/two deadlock",
            "stuck terminating ConfigMap a/two: ConfigMap a/one deadlock",
        ],
    ),
    (
        "an object that waits for itself",
        "
        v1 ConfigMap a/one#o del=60/0 fin=foregroundDeletion own=v1|ConfigMap|one|o|b
    ",
        &["stuck terminating ConfigMap a/one: ConfigMap a/one deadlock"],
    ),
    (
        "a blocking dependent that also has an owner of an unknown kind",
        "
        v1 ConfigMap a/owner#o del=60/0 fin=foregroundDeletion
        v1 ConfigMap a/child#c own=v1|Konfig|x|x own=v1|ConfigMap|owner|o|b
    ",
        &[
            "stuck terminating ConfigMap a/owner: ConfigMap a/owner unmapped-kind ConfigMap a/child",
            "uncollectable owner-kind-unknown ConfigMap a/child",
        ],
    ),
    (
        "a blocking dependent that is cluster-scoped",
        "
        v1 ConfigMap a/owner#o del=60/0 fin=foregroundDeletion
        rbac.authorization.k8s.io/v1 ClusterRole child#c own=v1|ConfigMap|owner|o|b
    ",
        &[
            "stuck terminating ConfigMap a/owner: ConfigMap a/owner scope-mismatch ClusterRole child",
            "uncollectable namespaced-owner ClusterRole child",
        ],
    ),
    (
        "a dependent that cannot be orphaned",
        "
        v1 ConfigMap a/owner#o del=60/0 fin=orphan
        v1 ConfigMap a/one#x
        v1 ConfigMap a/two#y
        v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o own=v1|ConfigMap|one|x|c own=v1|ConfigMap|two|y|c
    ",
        &[
            "stays two-controllers ConfigMap a/child",
            "stuck terminating ConfigMap a/owner: ConfigMap a/owner refusal ConfigMap a/child",
        ],
    ),
    (
        "a foreground deletion that the collector has not processed",
        "
        v1 ConfigMap a/one#o del=60/0 fin=foregroundDeletion
    ",
        &["will be deleted terminating ConfigMap a/one: ConfigMap a/one controller foregroundDeletion"],
    ),
    (
        "a pod within its grace period",
        "
        v1 Pod a/p#p node=n1 del=10/30
    ",
        &["slow terminating Pod a/p: Pod a/p grace"],
    ),
    (
        "a pod whose kubelet is about to confirm",
        "
        v1 Pod a/p#p node=n1 del=40/30
    ",
        &["will be deleted terminating Pod a/p: Pod a/p grace"],
    ),
    (
        "a pod whose kubelet has not confirmed for long",
        "
        v1 Pod a/p#p node=n1 del=600/30
    ",
        &["stuck terminating Pod a/p: Pod a/p unconfirmed"],
    ),
    (
        "a pod on no node",
        "
        v1 Pod a/p#p del=600/30
    ",
        &["stuck terminating Pod a/p: Pod a/p no-node"],
    ),
    (
        "a spec finalizer of a namespace",
        "
        v1 Namespace a#n del=60/0 spec=example.com/token
    ",
        &["stuck terminating Namespace a: Namespace a spec-finalizer example.com/token"],
    ),
    (
        "an empty namespace",
        "
        v1 Namespace a#n del=60/0 spec=kubernetes
    ",
        &["will be deleted terminating Namespace a: Namespace a controller kubernetes"],
    ),
    (
        "content of a namespace",
        "
        v1 Namespace a#n del=60/0 spec=kubernetes
        v1 ConfigMap a/free#f
        v1 ConfigMap a/held#h fin=example.com/hold
        v1 Pod a/p#p node=n1
    ",
        &[
            "stuck follows-namespace ConfigMap a/held: ConfigMap a/held finalizer example.com/hold",
            "stuck terminating Namespace a: ConfigMap a/held finalizer example.com/hold",
            "will be deleted follows-namespace ConfigMap a/free",
            "will be deleted follows-namespace Pod a/p",
        ],
    ),
    (
        "terminating without a blocker",
        "
        v1 ConfigMap a/one#o del=60/0
    ",
        &["stuck terminating ConfigMap a/one: ConfigMap a/one nothing"],
    ),
];

#[test]
fn each_vector_has_exactly_its_expected_findings() {
    let mut mismatches = Vec::new();
    let mut fix_count = 0;
    for (name, objects, expected) in VECTORS {
        let diagnosed = DiagnosedWorld::from_bytes(name, &build_dump(objects), Config::default());
        let lines = diagnosed.lines();
        let expected: BTreeSet<String> = expected.iter().map(|line| (*line).to_owned()).collect();
        if lines != expected {
            mismatches.push(format!("{name}: {lines:#?}, expected {expected:#?}"));
        }
        fix_count += diagnosed.check_fixes();
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    assert!(fix_count > 40, "{fix_count}");
}

#[test]
fn namespace_conditions_reveal_content_missing_from_the_dump() {
    let diagnose_namespace = |conditions: serde_json::Value| {
        let list = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": [
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a", "uid": "n",
                "deletionTimestamp": "2026-01-01T00:00:00Z"},
             "spec": {"finalizers": ["kubernetes"]}, "status": {"phase": "Terminating", "conditions": conditions}},
        ]});
        DiagnosedWorld::from_bytes("namespace", list.to_string().as_bytes(), Config::default())
    };
    let content_remaining = serde_json::json!([{"type": "NamespaceContentRemaining", "status": "True", "reason": "SomeResourcesRemain",
        "message": "Some resources are remaining: widgets.example.com has 2 resource instances"}]);
    let diagnosed = diagnose_namespace(content_remaining);
    let finding = &diagnosed.report().findings[0];
    assert_eq!((finding.outcome, finding.at.as_deref()), ("cannot verify", None));
    assert!(
        finding
            .missing
            .as_deref()
            .is_some_and(|missing| missing.contains("widgets.example.com")),
        "{finding:?}"
    );

    let discovery_failure = serde_json::json!([{"type": "NamespaceDeletionDiscoveryFailure", "status": "True",
        "reason": "DiscoveryFailed", "message": "Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: broken.example.com/v1: stale GroupVersion discovery: broken.example.com/v1"}]);
    let diagnosed = diagnose_namespace(discovery_failure);
    assert_eq!(
        diagnosed.lines(),
        BTreeSet::from(["stuck terminating Namespace a: Namespace a discovery".to_owned()])
    );
    assert!(diagnosed.check_fixes() > 0);
}

/// There are two nodes. One of them has a stale Lease, last renewed a minute ago.
#[test]
fn pod_on_node_with_stale_lease_is_stuck() {
    let mut list: serde_json::Value = serde_json::from_slice(&build_dump(
        "v1 Pod a/one#o node=n1 del=10/30
         v1 Pod a/two#t node=n2 del=10/30",
    ))
    .expect("valid JSON");
    for (node, renew_time) in [("n1", "2026-01-01T11:58:59Z"), ("n2", "2026-01-01T11:59:55Z")] {
        let lease = serde_json::json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
            "metadata": {"name": node, "namespace": "kube-node-lease", "uid": node}, "spec": {"renewTime": renew_time}});
        list["items"].as_array_mut().expect("a list").push(lease);
    }
    let diagnosed = DiagnosedWorld::from_bytes("leases", list.to_string().as_bytes(), super::basic_config());
    let expected = [
        "stuck terminating Pod a/one: Pod a/one silent-node",
        "slow terminating Pod a/two: Pod a/two grace",
    ];
    assert_eq!(diagnosed.lines(), expected.map(str::to_owned).into());
}
