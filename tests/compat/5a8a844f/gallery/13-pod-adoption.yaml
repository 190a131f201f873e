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
      en: It matches the selector now, so the ReplicaSet adopts it.
      zh: 它现在与选择器匹配，于是被 ReplicaSet 收养。
  - assert: [{ has: [{ ref: Pod *, count: 1 }] }]
    say:
      en: Two Pods are one too many, so the ReplicaSet deletes one of them.
      zh: 两个 Pod 多了一个，于是 ReplicaSet 删除其中之一。
