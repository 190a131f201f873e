kubeloupe: v1
title: The pod template hash names a ReplicaSet
controllers: [deployment, replicaset, kubelet]
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web, namespace: shop, uid: u-web }
  spec:
    replicas: 1
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec: { containers: [{ name: web, image: nginx }] }
