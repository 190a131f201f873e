lesson:
  title: { en: Foreground deletion, zh: 前台删除 }
tree: |
  Deployment/web
    ReplicaSet/web-1
      Pod/web-1-a
      Pod/web-1-b
steps:
  - say:
      en: In a foreground deletion, an owner waits for its dependents.
      zh: 在前台删除中，属主会等待它的依赖对象。
  - kubectl: kubectl delete deployment web --cascade=foreground
    say:
      en: A finalizer keeps the Deployment, which is now Terminating.
      zh: 一个 finalizer 保留了 Deployment，它现在处于 Terminating 状态。
  - at: terminating Pod */web-1-b
    assert: [{ has: [{ ref: ReplicaSet *, count: 1 }] }]
    say:
      en: The deletion reaches the Pods. Both owners wait.
      zh: 删除传递到 Pod。两个属主都在等待。
  - at: removed ReplicaSet *
    assert: [{ has: [{ ref: Pod *, count: 0 }] }, { has: [{ ref: Deployment *, count: 1 }] }]
    say:
      en: The Pods have stopped, so the ReplicaSet is removed.
      zh: Pod 已经停止，于是 ReplicaSet 被移除。
  - say:
      en: The Deployment goes last. Once it is gone, so are its Pods.
      zh: Deployment 最后消失。它消失时，它的 Pod 也都已经消失。
