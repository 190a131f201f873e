kubeloupe: v2
title: Workers share one request limit
flags: { concurrent-gc-syncs: 2, kube-api-qps: 1, kube-api-burst: 1 }
objects:
- { apiVersion: v1, kind: ConfigMap, metadata: { name: parent, namespace: shop, uid: parent } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-1, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-2, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-3, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-4, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-5, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-6, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-7, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: key-8, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
actions:
- { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: parent, propagationPolicy: Background } }
expect:
  objects:
  - { ref: Secret shop/key-8, fate: deleted, at: "> 7s" }
