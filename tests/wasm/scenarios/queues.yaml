kubeloupe: v2
title: One owner is deleted in the background, and another orphans its dependent
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: owner, namespace: shop, uid: owner } }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: collected, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: owner, uid: owner }] }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: parent, namespace: shop, uid: parent } }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: orphan, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] }
actions:
  - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: owner, propagationPolicy: Background } }
  - { at: 2s, delete: { kind: ConfigMap, namespace: shop, name: parent, propagationPolicy: Orphan } }
