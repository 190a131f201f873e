tree: |
  ReplicaSet/web
    Pod/web-a
steps:
  - kubectl: kubectl scale rs web --replicas=2
  - kubectl: kubectl scale rs web --replicas=1
    after: 5m
