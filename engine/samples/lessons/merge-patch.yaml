kubeloupe: v2
title: A custom resource needs a JSON merge patch
kinds: [{ apiVersion: example.com/v1, kind: Widget }]
objects:
- { apiVersion: v1, kind: ConfigMap, metadata: { name: old, namespace: shop, uid: old } }
- { apiVersion: v1, kind: ConfigMap, metadata: { name: new, namespace: shop, uid: new } }
- { apiVersion: v1, kind: Secret, metadata: { name: token, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: old, uid: old }, { apiVersion: v1, kind: ConfigMap, name: new, uid: new }] } }
- { apiVersion: example.com/v1, kind: Widget, metadata: { name: widget, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: old, uid: old }, { apiVersion: v1, kind: ConfigMap, name: new, uid: new }] } }
actions:
- { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: old, propagationPolicy: Background } }
expect:
  objects:
  - { ref: Widget shop/widget, fate: orphaned }
