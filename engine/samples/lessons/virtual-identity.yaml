kubeloupe: v2
title: A virtual node changes its identity
actions:
- at: 1s
  create:
    apiVersion: v1
    kind: Secret
    metadata: { name: first, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: old-name, uid: parent }] }
- at: 1s
  create:
    apiVersion: v1
    kind: Secret
    metadata: { name: second, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: new-name, uid: parent }] }
expect:
  objects:
  - { ref: Secret shop/first, fate: deleted }
  - { ref: Secret shop/second, fate: deleted }
