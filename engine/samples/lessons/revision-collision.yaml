kubeloupe: v2
title: A StatefulSet's revision name is taken
kubernetes: "1.37"
objects:
# It has the name that the StatefulSet's template hashes to, but other data.
- apiVersion: apps/v1
  kind: ControllerRevision
  metadata: { name: db-8898b9c84, namespace: shop }
  revision: 1
  data: { spec: { template: { $patch: replace, spec: { containers: [{ name: other, image: other }] } } } }
actions:
- at: 1s
  create:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: db, namespace: shop }
    spec:
      replicas: 1
      selector: { matchLabels: { app: db } }
      template:
        metadata: { labels: { app: db } }
        spec: { containers: [{ name: db, image: "db:v1" }] }
expect:
  objects:
  - { ref: ControllerRevision shop/db-8898b9c84, fate: untouched }
  - { ref: Pod shop/db-0, fate: created }
