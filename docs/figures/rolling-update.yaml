kubeloupe: v1
title: A rolling update stays within its two limits
controllers: [garbagecollector, kubelet, deployment, replicaset]
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop }
    spec:
      replicas: 4
      selector: { matchLabels: { app: web } }
      strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "shop:1.4" }] }
lesson:
  steps:
    - at: 10s
      say: The Deployment runs four Pods.
      options: [{ label: Change the image, kubectl: kubectl set image deploy/web web=shop:1.5 }]
    - at: 10500ms
      say: A sixth Pod would exceed the surge, and only three are available. The controller waits for a new Pod.
    - at: end
      say: All four Pods have the new image.
