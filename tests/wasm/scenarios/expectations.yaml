kubeloupe: v2
title: A ReplicaSet grows to three Pods while its controller learns of them late
# Later versions also skip a sync while the cache is stale.
kubernetes: "1.34"
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop }
    spec:
      replicas: 0
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "web:1" }] }
actions:
  - { at: 0s, fault: { lagEvents: { kind: Pod, by: 10s } } }
  - { at: 1s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 } }
  - { at: 2s, patch: { kind: ReplicaSet, namespace: shop, name: web, metadata: { labels: { synced: again } } } }
