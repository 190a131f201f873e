lesson:
  title: { en: A claim in use is protected, zh: 使用中的卷申领受到保护 }
tree: |
  Pod/db claim=data
  PersistentVolumeClaim/data volume=Delete
steps:
  - say:
      en: A Pod uses a claim, which is bound to a volume.
      zh: 一个 Pod 使用一个卷申领，该申领绑定到一个卷。
  - kubectl: kubectl delete pvc data
    assert: [{ has: [{ ref: PersistentVolumeClaim *, count: 1 }] }]
    say:
      en: A finalizer keeps the claim for as long as a Pod uses it.
      zh: 只要还有 Pod 在使用，finalizer 就会保留这个申领。
  - kubectl: kubectl delete pod db
    say:
      en: The Pod begins to stop.
      zh: Pod 开始停止。
  - assert: [{ has: [{ ref: PersistentVolume *, count: 0 }] }]
    say:
      en: The earlier deletion now finishes, and the volume and **its data** go with the claim.
      zh: 先前的删除现在得以完成，卷及**其数据**随申领一起消失。
