tree: |
  Service/web
  ReplicaSet/web
    Pod/web-a
    Pod/web-b
steps:
  - { kubectl: kubectl delete pod web-a, at: created Pod */web-n6ll6, say: The replacement has a new name. }
