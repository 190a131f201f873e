lesson:
  title: { en: Orphan deletion, zh: 孤立删除 }
tree: |
  Deployment/web
    ReplicaSet/web-1
      Pod/web-1-a
      Pod/web-1-b
steps:
  - say:
      en: With the orphan policy, the dependents outlive their owner.
      zh: 使用孤立策略时，依赖对象会比属主存在得更久。
  - kubectl: kubectl delete deployment web --cascade=orphan
    say:
      en: The `orphan` finalizer keeps the Deployment for a moment.
      zh: "`orphan` finalizer 会暂时保留 Deployment。"
  - assert: [{ has: [{ ref: Pod *, count: 2 }] }, { has: [{ ref: Deployment *, count: 0 }] }]
    say:
      en: The garbage collector removes the ReplicaSet's owner reference, and then the finalizer. The Pods keep running.
      zh: 垃圾收集器先移除 ReplicaSet 的属主引用，再移除 finalizer。Pod 继续运行。
