kubeloupe: v1
controllers: ["*"]
settle: true
until: 3m
generate: { zones: 1, nodesPerZone: 4, podsPerNode: 1 }
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: web }] } }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web, namespace: shop }
    spec: { minAvailable: 3, selector: { matchLabels: { app: web } } }
  - apiVersion: v1
    kind: Pod
    metadata: { name: cache, namespace: shop }
    spec: { nodeName: zone-a-04, containers: [{ name: cache, image: cache, resources: { limits: { memory: 64Mi } } }] }
    status: { phase: Running }
actions:
  - { at: 1s, cordon: { node: zone-a-03 } }
  - { at: 2s, drain: { node: zone-a-01, ignoreDaemonSets: true, deleteEmptyDirData: true, force: true, timeout: 20s } }
  - { at: 3s, drain: { node: zone-a-02, afterPrevious: true, podSelector: app=web } }
  - { at: 30s, stopDrain: { node: zone-a-02 } }
  - { at: 31s, uncordon: { node: zone-a-03 } }
  - { at: 40s, drain: { node: zone-a-01, force: true, disableEviction: true, gracePeriodSeconds: 3 } }
  - { at: 50s, useMemory: { namespace: shop, pod: cache, quantity: 128Mi } }
  - { at: 60s, patch: { kind: Deployment, namespace: shop, name: web, type: merge, spec: { template: { metadata: { labels: { v: "2" } } } } } }
  - { at: 90s, rollback: { kind: Deployment, namespace: shop, name: web, toRevision: 1 } }
