kubeloupe: v2
title: The owner is removed first
tree: |
  ReplicaSet/web
    Pod/web-a
actions:
  - { at: 1s, delete: { kind: ReplicaSet, namespace: default, name: web } }
expect:
  objects:
    - { ref: ReplicaSet default/web, fate: deleted, at: "<= 1s" }
    - { ref: Pod default/web-a, fate: deleted, at: "> 1s" }
lesson:
  steps:
    - say: The ReplicaSet `web` owns a running Pod.
    - at: removed ReplicaSet default/web
      say: You delete the ReplicaSet. It is **already gone**, and its Pod still runs.
      assert: [{ keeps: [Pod default/web-a] }]
    - { at: terminating Pod default/web-a, say: The garbage collector finds that the owner is gone and deletes the Pod. }
    - { at: removed Pod default/web-a, say: The Pod is removed last. }
