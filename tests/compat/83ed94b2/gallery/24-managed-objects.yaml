lesson:
  title: { en: An operator deletes what it manages, zh: Operator 删除它管理的对象 }
tree: |
  Bundle/shop finalizer=example.com/prune manages=ConfigMap/settings manages=Service/shop
  ConfigMap/settings
  Service/shop
steps:
  - say:
      en: The Bundle manages two objects, which have no owner reference.
      zh: Bundle 管理着两个对象，它们没有属主引用。
  - kubectl: kubectl delete bundle shop
    say:
      en: The garbage collector has nothing to delete. The finalizer gives the operator time to do that.
      zh: 垃圾收集器没有可删除的对象。finalizer 为 Operator 留出了删除它们的时间。
  - by: Bundle operator
    kubectl: kubectl delete configmap/settings service/shop
    assert: [{ has: [{ ref: Bundle *, count: 1 }, { ref: Service default/shop, count: 0 }] }]
    say:
      en: The operator deletes each object itself.
      zh: Operator 亲自删除每个对象。
  - by: Bundle operator
    release: Bundle/shop
    assert: [{ has: [{ ref: Bundle *, count: 0 }] }]
    say:
      en: Then it removes its finalizer, and the Bundle is gone.
      zh: 然后它移除自己的 finalizer，Bundle 随之消失。
