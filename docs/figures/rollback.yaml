title: A broken rollout is rolled back
tree: |
  Deployment/web replicas=3
steps:
  - say: The Deployment runs three Pods.
  - kubectl: kubectl set image deployment/web web=web:missing
    say: The new Pod cannot pull its image, so the three old Pods keep running.
  - kubectl: kubectl rollout undo deployment/web
    say: The Deployment returns to its first ReplicaSet, and the broken Pod is deleted.
