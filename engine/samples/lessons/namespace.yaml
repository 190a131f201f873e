kubeloupe: v2
title: A namespace is deleted only when it is empty
objects:
- apiVersion: v1
  kind: Namespace
  metadata: { name: team, uid: u-team }
  spec: { finalizers: [kubernetes] }
- apiVersion: v1
  kind: ConfigMap
  metadata: { name: settings, namespace: team, uid: u-settings }
- apiVersion: v1
  kind: Secret
  metadata: { name: locked, namespace: team, uid: u-locked, finalizers: [example.com/vault] }
actions:
- { at: 0s, delete: { kind: Namespace, name: team } }
- { at: 45s, patch: { kind: Secret, namespace: team, name: locked, metadata: { finalizers: [] } } }
expect:
  objects:
  - { ref: ConfigMap team/settings, fate: deleted }
  - { ref: Secret team/locked, fate: deleted, at: ">= 45s" }
  - { ref: Namespace team, fate: deleted, at: ">= 45s" }
