kubeloupe: v1
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop, uid: db }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: shop
      uid: secret
      ownerReferences: [{ apiVersion: example.com/v1, kind: Database, name: orders, uid: db, blockOwnerDeletion: true }]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: orders-0
      namespace: shop
      uid: pod
      ownerReferences: [{ apiVersion: example.com/v1, kind: Database, name: orders, uid: db, blockOwnerDeletion: true }]
    spec: { nodeName: node-1, terminationGracePeriodSeconds: 20 }
lesson:
  lang: de
  title: Eine Datenbank löschen
  question: Was bleibt übrig?
  strings: { next: Weiter, wait: "{time} warten" }
  steps:
    - say: Die Datenbank besitzt ein Secret und einen Pod. Lösche sie.
      goals:
        - { say: Das Secret ist weg, happens: removed Secret shop/password }
      options:
        - label: Verwaisen lassen
          "on": Database shop/orders
          kubectl: kubectl delete database orders --cascade=orphan
          steps:
            - { at: end, say: Secret und Pod bleiben. }
        - label: Löschen
          "on": Database shop/orders
          kubectl: kubectl delete database orders
    - at: removed Database shop/orders
      ask: Die Datenbank ist weg. Was folgt zuerst?
      next: removed
      choices:
        - Secret shop/password
        - { value: Pod shop/orders-0, why: Der Pod hat eine Frist. }
      why: Ein Secret verschwindet sofort.
    - { at: removed Secret shop/password, say: Das Secret ist gelöscht. }
  challenge:
    task: Lösche den Pod, aber behalte das Secret.
    wait: 30s
    goals:
      - { say: Der Pod ist weg, happens: removed Pod shop/orders-0 }
      - { say: Das Secret bleibt, keeps: [Secret shop/password] }
    hint: Lösche nur den Pod.
    right: [[kubectl delete pod orders-0, wait]]
    wrong: [[kubectl delete database orders, wait]]
