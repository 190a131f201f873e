kubeloupe: v2
settle: false
title: Two pod templates have the same hash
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
  # `kubeloupe hash --find-collision web:v3` finds this annotation, which gives the template the hash of web:v1.
  - at: 1m
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop, uid: web }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web }, annotations: { kubeloupe/collides: 06aa07pn } }
          spec: { containers: [{ name: web, image: "web:v3" }] }
expect:
  objects:
    - { ref: ReplicaSet shop/web-5669f7dd7f, fate: created }
    - { ref: ReplicaSet shop/web-7ddc7747f4, fate: created }
