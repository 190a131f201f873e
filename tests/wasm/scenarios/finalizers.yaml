kubeloupe: v2
title: A dependent's finalizer holds its owner's foreground deletion for a minute
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: owner, namespace: shop, uid: owner } }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: held
      namespace: shop
      finalizers: [example.com/hold]
      ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: owner, uid: owner, blockOwnerDeletion: true }]
actions:
  - { at: 0s, delete: { kind: ConfigMap, namespace: shop, name: owner, propagationPolicy: Foreground } }
  - { at: 60s, patch: { kind: ConfigMap, namespace: shop, name: held, metadata: { finalizers: [] } } }
