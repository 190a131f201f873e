lesson:
  title: { en: A budget that allows nothing, zh: 不允许任何干扰的预算 }
tree: |
  Node/node-1
  Node/node-2
  ReplicaSet/web
    Pod/web-a node=node-1
  PodDisruptionBudget/web minAvailable=1
steps:
  - say:
      en: There is one Pod, and the budget needs one.
      zh: 只有一个 Pod，而预算要求有一个可用。
  - kubectl: kubectl drain node-1
    at: evictionRefused
    say:
      en: Every eviction is refused, so the drain cannot end.
      zh: 每次驱逐都被拒绝，所以腾空无法结束。
  - kubectl: kubectl scale replicaset web --replicas=2
    at: podReady
    say:
      en: A second Pod starts on the other node.
      zh: 第二个 Pod 在另一个节点上启动。
  - assert: [{ happens: drainEnded * (drained) }]
    say:
      en: Now the budget has a Pod to spare, and the drain ends.
      zh: 现在预算有了一个富余的 Pod，腾空得以结束。
