lesson:
  title: { en: An operator takes a last backup, zh: Operator 做最后一次备份 }
tree: |
  Database/orders finalizer=example.com/backup
steps:
  - say:
      en: You create a Database, and its operator adds a finalizer.
      zh: 你创建了一个 Database，它的 Operator 添加了一个 finalizer。
  - by: Database operator
    create: |
      Database/orders
        StatefulSet/orders replicas=2
    assert: [{ has: [{ ref: Pod *, count: 2 }] }]
    say:
      en: The operator creates a StatefulSet, whose controller creates the Pods.
      zh: Operator 创建一个 StatefulSet，它的控制器再创建 Pod。
  - kubectl: kubectl delete database orders
    say:
      en: The finalizer keeps the Database, so its Pods keep running.
      zh: finalizer 保留了 Database，因此它的 Pod 继续运行。
  - by: Database operator
    create: Backup/orders-final
    say:
      en: The operator takes a last Backup, and gives it no owner.
      zh: Operator 做最后一次 Backup，并且不给它设置属主。
  - by: Database operator
    release: Database/orders
    assert: [{ has: [{ ref: Pod *, count: 0 }, { ref: Backup *, count: 1 }] }]
    say:
      en: It removes its finalizer. Everything that the Database owned is deleted, and the Backup stays.
      zh: 它移除自己的 finalizer。Database 拥有的一切都被删除，而 Backup 保留下来。
