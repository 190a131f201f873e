kubeloupe: v2
title: Two deletions pass through the garbage collector's queues
tree: |
  ReplicaSet/web
    Pod/web-a
    Pod/web-b
  ReplicaSet/api
    Pod/api-a
actions:
  - { at: 1s, delete: { kind: ReplicaSet, namespace: default, name: web } }
  - { at: 40s, delete: { kind: ReplicaSet, namespace: default, name: api, propagationPolicy: Orphan } }
expect:
  objects:
    - { ref: Pod default/web-a, fate: deleted }
    - { ref: Pod default/api-a, fate: orphaned }
lesson:
  queues: true
  hide: [legend]
  steps:
    - at: queued Pod default/web-b (attemptToDelete)
      code: true
      say: You have deleted the ReplicaSet `web`. The garbage collector adds its Pods to `attemptToDelete`.
    - at: terminating Pod default/web-a
      code: true
      say: A worker takes `web-a` from the queue, finds that its owner is gone, and deletes it.
    - at: terminating Pod default/web-b
      code: true
      say: The same happens to `web-b`, and the queue is empty.
    - at: queued ReplicaSet default/api (attemptToOrphan)
      code: true
      say: You delete `api` with `--cascade=orphan`. This time, the owner itself waits in `attemptToOrphan`.
    - at: removed ReplicaSet default/api
      code: true
      say: A worker removes the owner reference from `api-a`. The ReplicaSet disappears, and its Pod keeps running.
