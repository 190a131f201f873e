kubeloupe: v2
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: rs }
    spec:
      replicas: 1
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: nginx }] } }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: shop
      labels: { app: web }
      ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: rs, controller: true }]
    spec: { containers: [{ name: web, image: nginx }] }
actions:
  - delete: { kind: Pod, namespace: shop, name: web-a }
