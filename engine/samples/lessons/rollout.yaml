kubeloupe: v2
settle: false
title: A Deployment is rolled out, scaled down and deleted
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web, namespace: shop, uid: u-web }
  spec:
    replicas: 3
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec: { containers: [{ name: web, image: nginx }] }
actions:
- { at: 60s, scale: { apiVersion: apps/v1, kind: Deployment, namespace: shop, name: web, replicas: 1 } }
- { at: 120s, delete: { apiVersion: apps/v1, kind: Deployment, namespace: shop, name: web, propagationPolicy: Background } }
expect:
  objects:
  - { ref: Deployment shop/web, fate: deleted, at: ">= 120s" }
