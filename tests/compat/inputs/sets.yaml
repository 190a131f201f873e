kubeloupe: v1
title: StatefulSet and DaemonSet revisions
controllers: [garbagecollector, namespace, kubelet, statefulset, daemonset]
objects:
- { apiVersion: v1, kind: Node, metadata: { name: node-1, uid: u-node } }
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: db, namespace: shop, uid: u-db }
  spec:
    replicas: 2
    serviceName: db
    selector: { matchLabels: { app: db } }
    template:
      metadata: { labels: { app: db } }
      spec: { containers: [{ name: db, image: redis }] }
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: agent, namespace: shop, uid: u-agent }
  spec:
    selector: { matchLabels: { app: agent } }
    template:
      metadata: { labels: { app: agent } }
      spec: { containers: [{ name: agent, image: busybox }] }
actions:
- { at: 20s, delete: { kind: StatefulSet, namespace: shop, name: db, propagationPolicy: Foreground } }
- { at: 30s, delete: { kind: DaemonSet, namespace: shop, name: agent, propagationPolicy: Orphan } }
expect:
  objects:
  - { ref: StatefulSet shop/db, fate: deleted }
