lesson:
  title: { en: Stuck in Terminating, zh: 卡在 Terminating 状态 }
tree: |
  Database/orders finalizer=example.com/backup
    Secret/login
steps:
  - say:
      en: The operator that would remove this finalizer is not running.
      zh: 本应移除这个 finalizer 的 Operator 没有在运行。
  - kubectl: kubectl delete database orders
    assert: [{ has: [{ ref: Secret *, count: 1 }] }]
    say:
      en: The Database stays Terminating. It still exists, so its Secret stays too.
      zh: Database 一直处于 Terminating 状态。它仍然存在，所以它的 Secret 也还在。
  - kubectl: kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":null}}'
    assert: [{ has: [{ ref: Database *, count: 0 }] }]
    say:
      en: Removing the finalizer by hand ends the deletion, but the backup was never made.
      zh: 手动移除 finalizer 可以结束删除，但备份从未完成。
