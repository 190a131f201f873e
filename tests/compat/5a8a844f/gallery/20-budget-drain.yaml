lesson:
  title: { en: A budget paces a drain, zh: 预算控制腾空的节奏 }
tree: |
  Node/node-1
  Node/node-2
  ReplicaSet/web
    Pod/web-a node=node-1
    Pod/web-b node=node-1
  PodDisruptionBudget/web maxUnavailable=1
steps:
  - say:
      en: The budget allows one of the two Pods to be unavailable.
      zh: 预算允许两个 Pod 中有一个不可用。
  - kubectl: kubectl drain node-1
    at: evicted Pod *
    say:
      en: The node is cordoned, and the first eviction is allowed.
      zh: 节点被封锁，第一次驱逐获得允许。
  - at: evictionRefused
    say:
      en: The second is refused with `429`, and kubectl retries.
      zh: 第二次驱逐被拒绝，状态码为 `429`，kubectl 会重试。
  - at: evicted Pod *
    say:
      en: A replacement is ready, so the second eviction is allowed.
      zh: 替代者已经就绪，于是第二次驱逐获得允许。
  - assert: [{ happens: drainEnded * (drained) }]
    say:
      en: The node is empty, and one Pod was ready throughout.
      zh: 节点已经腾空，整个过程中始终有一个 Pod 就绪。
