kubeloupe: v2
settle: false
title: The pod template hash names a ReplicaSet
kubernetes: "1.37"
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "web:v1" }] }
actions:
  - at: 1m
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop, uid: web }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "web:v2" }] }
  - at: 2m
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop, uid: web }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "web:v1" }] }
