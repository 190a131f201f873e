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
      en: One owner remains, so the ConfigMap only loses a reference.
      zh: 还剩一个属主，所以 ConfigMap 只是失去了一个引用。
  - kubectl: kubectl delete deployment api
    assert: [{ has: [{ ref: ConfigMap *, count: 0 }] }]
    say:
      en: An object is garbage once **all** of its owners are gone.
      zh: "**所有**属主都消失之后，对象才成为垃圾。"
