kubeloupe: v2
title: A new kind waits for discovery
objects:
- { apiVersion: v1, kind: ConfigMap, metadata: { name: parent, namespace: shop, uid: parent } }
actions:
- at: 1s
  create:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: widgets.example.com }
    spec:
      group: example.com
      scope: Namespaced
      names: { kind: Widget, plural: widgets }
      versions: [{ name: v1, served: true, storage: true }]
- at: 2s
  create:
    apiVersion: example.com/v1
    kind: Widget
    metadata: { name: widget, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: parent, uid: parent }] }
- { at: 3s, delete: { kind: ConfigMap, namespace: shop, name: parent, propagationPolicy: Background } }
expect:
  objects:
  - { ref: Widget shop/widget, fate: deleted, at: ">= 30s" }
