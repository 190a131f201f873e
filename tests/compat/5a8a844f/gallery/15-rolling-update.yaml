lesson:
  title: { en: A rolling update, zh: 滚动更新 }
tree: |
  Deployment/web replicas=3 maxSurge=1 maxUnavailable=0
steps:
  - say:
      en: The Deployment runs three Pods. It allows one more, and none fewer.
      zh: Deployment 运行三个 Pod。它允许多一个，但不允许少。
  - kubectl: kubectl set image deployment/web web=web:2
    at: created Pod *
    say:
      en: A new template gets a new ReplicaSet, which starts one Pod.
      zh: 新的模板得到一个新的 ReplicaSet，它启动一个 Pod。
  - at: terminating Pod *
    say:
      en: An old Pod stops only when a new one is ready.
      zh: 只有新的 Pod 就绪之后，旧的 Pod 才会停止。
  - assert: [{ has: [{ ref: Pod *, count: 3 }] }, { has: [{ ref: ReplicaSet *, count: 2 }] }]
    say:
      en: All Pods are replaced. The old ReplicaSet stays, for a rollback.
      zh: 所有 Pod 都已被替换。旧的 ReplicaSet 保留下来，用于回滚。
