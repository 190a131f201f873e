kubeloupe: v2
title: A re-created owner has a different UID
objects:
- apiVersion: v1
  kind: ConfigMap
  metadata: { name: parent, namespace: shop, uid: u-old }
- apiVersion: v1
  kind: Secret
  metadata:
    name: child
    namespace: shop
    uid: u-child
    ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: u-old }]
actions:
- { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: parent, propagationPolicy: Orphan } }
- { at: 10s, create: { apiVersion: v1, kind: ConfigMap, metadata: { name: parent, namespace: shop, uid: u-new } } }
- { at: 20s, create: { apiVersion: v1, kind: Secret, metadata: { name: restored, namespace: shop, uid: u-restored, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: u-old }] } } }
expect:
  objects:
  - { ref: Secret shop/child, fate: orphaned }
  - { ref: Secret shop/restored, fate: deleted }
