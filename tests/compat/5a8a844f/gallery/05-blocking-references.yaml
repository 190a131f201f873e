lesson:
  title: { en: Only a blocking reference holds its owner, zh: 只有阻塞引用会拖住属主 }
tree: |
  Database/orders
    Secret/login finalizer=example.com/revoke:20s
    Backup/nightly nonblocking finalizer=example.com/archive:5m
steps:
  - say:
      en: "Only the thick arrow has `blockOwnerDeletion: true`."
      zh: "只有粗箭头设置了 `blockOwnerDeletion: true`。"
  - kubectl: kubectl delete database orders --cascade=foreground
    at: terminating Backup *
    say:
      en: Both dependents are deleted, and each has a finalizer.
      zh: 两个依赖对象都被删除，它们各有一个 finalizer。
  - at: removed Database *
    assert: [{ has: [{ ref: Backup *, count: 1 }] }]
    say:
      en: The Database waited for the Secret, but not for the Backup.
      zh: Database 等待了 Secret，但没有等待 Backup。
  - say:
      en: The Backup finishes on its own, minutes later.
      zh: 几分钟后，Backup 自行完成删除。
