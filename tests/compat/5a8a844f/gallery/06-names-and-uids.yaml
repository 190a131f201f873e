lesson:
  title: { en: "An owner is a UID, not a name", zh: 属主由 UID 而不是名称确定 }
  show: [uids]
tree: |
  ConfigMap/parent
    Secret/child
steps:
  - say:
      en: The Secret's owner reference has the ConfigMap's name and its UID.
      zh: Secret 的属主引用包含 ConfigMap 的名称和 UID。
  - kubectl: [kubectl delete cm parent, kubectl create cm parent]
    at: created ConfigMap *
    say:
      en: The new ConfigMap has the same name, but another UID.
      zh: 新的 ConfigMap 名称相同，但 UID 不同。
  - assert: [{ has: [{ ref: Secret *, count: 0 }] }, { has: [{ ref: ConfigMap *, count: 1 }] }]
    say:
      en: The owner with the old UID is gone, so the Secret is deleted.
      zh: 带有旧 UID 的属主已经消失，所以 Secret 被删除。
