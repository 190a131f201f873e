//! The fields of node faults, and their part of the digest.

use super::*;

fn with_fault(fault: &str) -> String {
    format!(
        "kubeloupe: v1
controllers: [kubelet, nodelifecycle, tainteviction]
generate: {{zones: 1, nodesPerZone: 2}}
actions: [{{at: 1s, fault: {{{fault}}}}}]
until: 2s"
    )
}

#[test]
fn count_is_refused_unless_it_selects_nodes_of_a_zone() {
    for fault in [
        "nodeOutage: {node: zone-a-01, count: 2}",
        "leaseStops: {node: zone-a-01, zone: zone-a, count: 2}",
        "apiErrors: {verb: get, kind: Node, count: 2}",
    ] {
        let error = read_error(&with_fault(fault)).to_string();
        assert!(
            error.contains("`count` selects some of the nodes of a zone"),
            "{error}"
        );
    }
    assert_eq!(
        read(&with_fault("nodeOutage: {zone: zone-a, count: 1}"))
            .actions
            .len(),
        1
    );
}

#[test]
fn digest_covers_pending_failures_and_stalled_caches() {
    let faults = [
        "apiErrors: {verb: update, kind: Node, times: 1}",
        "apiErrors: {verb: delete, kind: Node, times: 1}",
        "apiErrors: {verb: delete, kind: Pod, times: 1}",
        "apiErrors: {verb: delete, kind: Pod, times: 500}",
        "apiErrors: {verb: delete, kind: Pod, times: 500, name: web}",
        "apiErrors: {verb: delete, kind: Pod, times: 500, reason: Timeout}",
        "cacheStalls: {kind: Node}",
        "cacheStalls: {kind: Pod}",
    ];
    let digests = faults.map(|fault| run(&with_fault(fault)).digest);
    assert_eq!(std::collections::BTreeSet::from(digests).len(), faults.len());
}
