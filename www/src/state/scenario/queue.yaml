kubeloupe: v2
title: Thirty Pods fill attemptToDelete
flags: { concurrent-gc-syncs: 2 }
latency: { api: 100ms }
tree: |
  Deployment/web replicas=30
actions:
- { at: 1s, delete: { kind: Deployment, name: web, propagationPolicy: Background } }
expect:
  objects:
  - { ref: Deployment default/web, fate: deleted }
