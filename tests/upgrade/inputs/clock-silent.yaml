tree: |
  Secret/login
  Pod/web
steps:
  - { kubectl: kubectl delete secret login, say: The Secret goes at once. }
  - { kubectl: kubectl delete pod web, at: 31s, say: The grace period is over and the Pod is gone. }
