kubeloupe: v2
title: A dependent is deleted with its owner
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: owner, namespace: shop, uid: a } }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: dependent
      namespace: shop
      uid: b
      ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: owner, uid: a }]
actions:
  - delete: { kind: ConfigMap, namespace: shop, name: owner }
expect:
  objects: [{ ref: Secret shop/dependent, fate: deleted }]
