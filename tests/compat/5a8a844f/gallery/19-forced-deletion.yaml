lesson:
  title: { en: Forcing a StatefulSet's Pod, zh: 强制删除 StatefulSet 的 Pod }
  show: [containers]
tree: |
  Node/node-1
  Node/node-2
  StatefulSet/db replicas=1
steps:
  - say:
      en: A StatefulSet promises at most one Pod with each name.
      zh: StatefulSet 保证每个名称最多只有一个 Pod。
  - actions: [{ at: 1s, fault: { nodeOutage: { node: node-1, cause: network } } }]
    assert: [{ happens: terminating Pod */db-0 }]
    say:
      en: The node loses its network. `db-0` is evicted, but stays Terminating, so it is not replaced.
      zh: 节点断网。`db-0` 被驱逐，但一直处于 Terminating 状态，所以不会被替换。
  - kubectl: kubectl delete pod db-0 --force --grace-period=0
    assert: [{ happens: secondCopy }]
    say:
      en: The name is free, and a new `db-0` starts. The old one **still runs** on its node.
      zh: 名称被释放，新的 `db-0` 启动。旧的那个**仍在**它的节点上**运行**。
