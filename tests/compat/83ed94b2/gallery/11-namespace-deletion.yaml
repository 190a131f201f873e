lesson:
  title: { en: Deleting a Namespace, zh: 删除 Namespace }
tree: |
  Namespace/shop
    Pod/web
    Service/web
    Secret/login
steps:
  - say:
      en: These objects have no owner. They are only in one namespace.
      zh: 这些对象没有属主，只是位于同一个命名空间中。
  - kubectl: kubectl delete namespace shop
    at: terminating Namespace shop
    say:
      en: The Namespace is Terminating, and accepts no new objects.
      zh: Namespace 处于 Terminating 状态，不再接受新对象。
  - at: terminating Pod *
    assert: [{ has: [{ ref: Secret *, count: 1 }] }]
    say:
      en: The namespace controller deletes the Pods first, and waits for them.
      zh: 命名空间控制器先删除 Pod，并等待它们消失。
  - at: removed Service *
    say:
      en: Then it deletes everything else.
      zh: 然后它删除其余的所有对象。
  - assert: [{ has: [{ ref: Namespace shop, count: 0 }] }]
    say:
      en: The Namespace is removed once it is empty.
      zh: Namespace 清空之后被移除。
