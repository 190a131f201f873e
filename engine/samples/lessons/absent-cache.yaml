kubeloupe: v2
title: The absent-owner cache forgets its oldest entry
garbageCollector: { absentOwnerCacheSize: 2 }
objects:
- { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
- { apiVersion: v1, kind: ConfigMap, metadata: { name: b, namespace: shop, uid: b } }
- { apiVersion: v1, kind: ConfigMap, metadata: { name: c, namespace: shop, uid: c } }
- { apiVersion: v1, kind: Secret, metadata: { name: a-1, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: a, uid: a }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: a-2, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: a, uid: a }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: b-1, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: b, uid: b }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: c-1, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: c, uid: c }] } }
actions:
- { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: a, propagationPolicy: Background } }
- { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: b, propagationPolicy: Background } }
- { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: c, propagationPolicy: Background } }
expect:
  objects:
  - { ref: Secret shop/a-2, fate: deleted }
