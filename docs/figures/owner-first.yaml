kubeloupe: v1
title: The owner is removed first
objects:
  - { apiVersion: apps/v1, kind: ReplicaSet, metadata: { name: web, namespace: shop, uid: web } }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: shop
      ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, blockOwnerDeletion: true }]
    spec: { nodeName: node-1 }
    status: { phase: Running }
actions:
  - { at: 1s, delete: { kind: ReplicaSet, namespace: shop, name: web } }
expect:
  objects:
    - { ref: ReplicaSet shop/web, fate: deleted, at: "<= 1s" }
    - { ref: Pod shop/web-a, fate: deleted, at: "> 1s" }
lesson:
  steps:
    - say: The ReplicaSet `web` owns a running Pod.
    - at: removed ReplicaSet shop/web
      say: You delete the ReplicaSet. It is **already gone**, and its Pod still runs.
      assert: [{ keeps: [Pod shop/web-a] }]
    - { at: terminating Pod shop/web-a, say: The garbage collector finds that the owner is gone and deletes the Pod. }
    - { at: removed Pod shop/web-a, say: The Pod is removed last. }
