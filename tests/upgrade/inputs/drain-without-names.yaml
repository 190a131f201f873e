tree: |
  Node/node-1
  Node/node-2
  ReplicaSet/web replicas=4
  PodDisruptionBudget/web maxUnavailable=1
steps:
  - { kubectl: kubectl drain node-1, at: evictionRefused, say: One Pod must wait. }
  - say: Both Pods have moved.
