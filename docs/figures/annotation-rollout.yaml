kubeloupe: v2
title: An annotation starts a rollout
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "web:v1" }] } }
actions:
  - at: 15s
    patch:
      kind: Deployment
      namespace: shop
      name: web
      type: merge
      spec: { template: { metadata: { annotations: { team: checkout } } } }
expect:
  objects:
    - { ref: ReplicaSet shop/web-6fb6f5fddc, fate: created, at: ">= 15s" }
lesson:
  view: hash
  steps:
    - at: 10s
      say: The Deployment has one ReplicaSet, named after the hash of its Pod template.
      assert: [{ has: [{ ref: ReplicaSet *, count: 1 }] }]
    - { at: named, say: "You add an annotation to the template. The image is the same, but the hash changes." }
    - at: rolledOut
      say: The template has the same image and one new annotation. **Every Pod is replaced.**
      assert:
        - { has: [{ ref: ReplicaSet *, count: 2 }, { ref: ReplicaSet shop/web-5669f7dd7f, with: { spec: { replicas: 0 } } }] }
        - { has: [{ ref: Pod *, count: 2, with: { metadata: { deletionTimestamp: null, labels: { pod-template-hash: 6fb6f5fddc } } } }] }
