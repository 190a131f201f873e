lesson:
  title: { en: Delete or Retain, zh: Delete 还是 Retain }
tree: |
  PersistentVolumeClaim/cache volume=Delete
  PersistentVolumeClaim/orders volume=Retain
steps:
  - say:
      en: A volume's reclaim policy decides what happens once its claim is gone.
      zh: 卷的回收策略决定了申领消失之后会发生什么。
  - kubectl: kubectl delete pvc cache
    assert: [{ has: [{ ref: PersistentVolume pv-cache, count: 0 }] }]
    say:
      en: With `Delete`, the volume and its data are deleted.
      zh: 策略为 `Delete` 时，卷及其数据被删除。
  - kubectl: kubectl delete pvc orders
    assert: [{ has: [{ ref: PersistentVolume pv-orders, count: 1 }] }]
    say:
      en: With `Retain`, the volume is released, and keeps its data.
      zh: 策略为 `Retain` 时，卷被释放，数据得以保留。
