lesson:
  title: { en: A ReplicaSet adopts by label, zh: ReplicaSet 按标签收养 Pod }
  show: [labels]
tree: |
  ReplicaSet/web
    Pod/web-a
  Pod/debug app=debug
steps:
  - say:
      en: The ReplicaSet wants one Pod with `app=web`. The Pod `debug` has no owner.
      zh: ReplicaSet 需要一个带有 `app=web` 的 Pod。Pod `debug` 没有属主。
  - kubectl: kubectl label pod debug app=web --overwrite
    at: referenceAdded Pod */debug
    say:
      en: It matches the selector now, so the ReplicaSet adopts it. Two Pods are one too many, so it also deletes `web-a`.
      zh: 它现在与选择器匹配，于是被 ReplicaSet 收养。两个 Pod 多了一个，所以 ReplicaSet 同时删除 `web-a`。
  - assert: [{ has: [{ ref: Pod *, count: 1 }] }]
    say:
      en: The adopted Pod has replaced the one that the ReplicaSet started with.
      zh: 被收养的 Pod 取代了 ReplicaSet 原有的那个 Pod。
