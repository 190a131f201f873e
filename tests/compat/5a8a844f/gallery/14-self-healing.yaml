lesson:
  title: { en: A deleted Pod is replaced, zh: 被删除的 Pod 会被替换 }
tree: |
  ReplicaSet/web
    Pod/web-a
    Pod/web-b
steps:
  - say:
      en: The ReplicaSet wants two Pods, and has two.
      zh: ReplicaSet 需要两个 Pod，现在正好有两个。
  - kubectl: kubectl delete pod web-a
    at: created Pod *
    assert: [{ has: [{ ref: Pod *, count: 3 }] }]
    say:
      en: A Terminating Pod does not count, so its replacement is created at once.
      zh: 处于 Terminating 状态的 Pod 不计入数量，所以替代者会立即被创建。
  - assert: [{ has: [{ ref: Pod *, count: 2 }] }]
    say:
      en: The old Pod is gone. The new one has another name.
      zh: 旧的 Pod 已经消失。新的 Pod 有另一个名称。
