kubeloupe: v2
title: An ignored resource is never collected
garbageCollector:
  ignoredResources: [{ apiVersion: v1, kind: Secret }]
objects:
- { apiVersion: v1, kind: ConfigMap, metadata: { name: parent, namespace: shop, uid: parent } }
- { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
- { apiVersion: v1, kind: Secret, metadata: { name: token, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] } }
actions:
- { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: parent, propagationPolicy: Background } }
expect:
  objects:
  - { ref: ConfigMap shop/settings, fate: deleted }
  - { ref: Secret shop/token, fate: untouched }
