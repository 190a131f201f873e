tree: Deployment/web replicas=3
steps:
  - { kubectl: kubectl delete pod web-57d9664db9-p7wr2, say: You delete Pod web-57d9664db9-p7wr2. }
  - { kubectl: kubectl delete pod web-57d9664db9-p7wr2, say: It is already gone. }
