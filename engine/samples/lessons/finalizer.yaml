kubeloupe: v2
title: A finalizer blocks deletion until it is removed
objects:
- apiVersion: v1
  kind: ConfigMap
  metadata: { name: ledger, namespace: data, uid: u-ledger, finalizers: [example.com/backup] }
- apiVersion: v1
  kind: Secret
  metadata:
    name: ledger-key
    namespace: data
    uid: u-key
    ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: ledger, uid: u-ledger, blockOwnerDeletion: true }]
actions:
- { at: 0s, delete: { kind: ConfigMap, namespace: data, name: ledger, propagationPolicy: Background } }
- { at: 60s, patch: { kind: ConfigMap, namespace: data, name: ledger, metadata: { finalizers: [] } } }
expect:
  objects:
  - { ref: ConfigMap data/ledger, fate: deleted, at: ">= 60s" }
  - { ref: Secret data/ledger-key, fate: deleted, at: ">= 60s" }
