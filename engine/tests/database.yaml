kubeloupe: v2
title: Deleting a Database
start: listed
settle: true
finalizers: { db.acme.io/backup: { after: 20s } }
kinds: [{ apiVersion: db.acme.io/v1, kind: Database }]
objects:
  - apiVersion: db.acme.io/v1
    kind: Database
    metadata: { name: orders, namespace: prod, uid: db, finalizers: [db.acme.io/backup] }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: orders-credentials
      namespace: prod
      ownerReferences: &db [{ apiVersion: db.acme.io/v1, kind: Database, name: orders, uid: db }]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: orders, namespace: prod, ownerReferences: *db }
    spec:
      replicas: 2
      selector: { matchLabels: { app: orders } }
      template: { metadata: { labels: { app: orders } }, spec: { containers: [{ name: db, image: postgres }] } }
      volumeClaimTemplates: [{ metadata: { name: data } }]
      persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
lesson:
  hide: [ControllerRevision]
  steps:
    - say: The operator created a StatefulSet and a Secret for the Database `orders`.
      options: [{ label: Delete it, on: Database prod/orders, kubectl: kubectl delete database orders }]
    - { at: terminating Database *, say: Our finalizer keeps it while the operator takes a **final backup**. }
    - { at: removed Database *, say: The backup is done. The operator removes its finalizer. }
    - { at: removed StatefulSet *, say: Kubernetes deletes the Secret and the StatefulSet. }
    - { at: end, say: The Pods and their claims are gone. Only the backup remains. }
