lesson:
  title: { en: Background deletion, zh: 后台删除 }
tree: |
  Deployment/web
    ReplicaSet/web-1
      Pod/web-1-a
      Pod/web-1-b
steps:
  - say:
      en: A Deployment owns a ReplicaSet, which owns two Pods. Each arrow is an owner reference.
      zh: Deployment 拥有一个 ReplicaSet，后者又拥有两个 Pod。每个箭头都是一个属主引用。
  - kubectl: kubectl delete deployment web
    say:
      en: The Deployment is removed at once. Its dependents still exist.
      zh: Deployment 立即被移除，它的依赖对象仍然存在。
  - at: removed ReplicaSet *
    say:
      en: The garbage collector deletes the ReplicaSet, because its owner is gone.
      zh: 由于属主已经消失，垃圾收集器删除 ReplicaSet。
  - at: terminating Pod */web-1-b
    say:
      en: The Pods follow. Each has 30 seconds to stop.
      zh: 随后轮到 Pod。每个 Pod 有 30 秒的时间停止。
  - assert: [{ has: [{ ref: Pod *, count: 0 }] }]
    say:
      en: The owner went first, and the Pods last.
      zh: 属主最先消失，Pod 最后消失。
