lesson:
  title: Enough replicas
  challenge:
    task: Ask for two Pods.
    manifest: |
      kind: ReplicaSet
      spec:
        replicas: $1
    settings:
      - label: "`replicas`"
        options:
          - { name: one, label: "1" }
          - name: two
            label: "2"
            set: { actions: [{ scale: { kind: ReplicaSet, namespace: default, name: web, replicas: 2 } }] }
    goals: [{ say: A second Pod is created., happens: created Pod default/* }]
    hint: Change the number.
    right: [[two]]
    wrong: [[one]]
tree: |
  ReplicaSet/web
    Pod/web-a
steps:
  - { heading: One replica, say: The ReplicaSet has one Pod. }
