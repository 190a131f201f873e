lesson:
  title: { en: An object with two owners, zh: 有两个属主的对象 }
tree: |
  Deployment/web
    ConfigMap/shared owner=Deployment/api
  Deployment/api
steps:
  - say:
      en: Both Deployments own the ConfigMap.
      zh: 两个 Deployment 都是这个 ConfigMap 的属主。
  - kubectl: kubectl delete deployment web
    assert: [{ has: [{ ref: ConfigMap *, count: 1 }] }]
    say:
      en: The reference to `api` is **solid**, which means that this owner exists. So the ConfigMap only loses the other reference.
      zh: 指向 `api` 的引用是**有效**的，也就是这个属主仍然存在。所以 ConfigMap 只是失去了另一个引用。
  - kubectl: kubectl delete deployment api
    assert: [{ has: [{ ref: ConfigMap *, count: 0 }] }]
    say:
      en: An object is garbage once **all** of its owners are gone.
      zh: "**所有**属主都消失之后，对象才成为垃圾。"
