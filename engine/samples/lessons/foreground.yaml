kubeloupe: v2
title: Foreground deletion waits for blocking dependents
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web, namespace: shop, uid: u-web }
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-6d5f
    namespace: shop
    uid: u-set
    ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: u-web, controller: true, blockOwnerDeletion: true }]
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-6d5f-a
    namespace: shop
    uid: u-a
    ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web-6d5f, uid: u-set, controller: true, blockOwnerDeletion: true }]
  spec: { nodeName: node-1 }
- apiVersion: v1
  kind: ConfigMap
  metadata:
    name: web-notes
    namespace: shop
    uid: u-notes
    ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: u-web }]
actions:
- { at: 0s, delete: { apiVersion: apps/v1, kind: Deployment, namespace: shop, name: web, propagationPolicy: Foreground } }
expect:
  objects:
  - { ref: Deployment shop/web, fate: deleted }
  - { ref: ReplicaSet shop/web-6d5f, fate: deleted }
  - { ref: Pod shop/web-6d5f-a, fate: deleted }
  - { ref: ConfigMap shop/web-notes, fate: deleted }
