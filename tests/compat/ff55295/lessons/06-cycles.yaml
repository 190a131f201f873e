# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: hen
      namespace: shop
      uid: a1f3
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: egg, uid: b27c, blockOwnerDeletion: true }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: egg
      namespace: shop
      uid: b27c
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: hen, uid: a1f3, blockOwnerDeletion: true }
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: web, namespace: shop, uid: c9d4 }
actions:
  # At 0s, `egg` is still queued from the collector's startup, and its worker misses the cycle.
  - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: hen, propagationPolicy: Foreground } }
  - at: 10s
    create:
      apiVersion: v1
      kind: Secret
      metadata:
        name: copy
        namespace: blog
        ownerReferences:
          - { apiVersion: example.com/v1, kind: App, name: web, uid: c9d4 }
  - at: 10s
    create:
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: reader
        ownerReferences:
          - { apiVersion: example.com/v1, kind: App, name: web, uid: c9d4 }
  - { at: 20s, delete: { kind: App, namespace: shop, name: web, propagationPolicy: Background } }
expect:
  objects:
    - { ref: ConfigMap shop/hen, fate: deleted, at: "< 2s" }
    - { ref: ConfigMap shop/egg, fate: deleted, at: "< 2s" }
    - { ref: Secret blog/copy, fate: deleted, at: "< 11s" }
    - { ref: ClusterRole reader, fate: uncollectable }

lesson:
  title:
    en: Cycles and invalid references
    zh: 循环与无效引用
  question:
    en: What happens when owner references make no sense?
    zh: 属主引用不合常理时，会发生什么？
  steps:
    - say:
        en: '`hen` owns `egg`, and `egg` owns `hen`. The API server does not check for cycles. Each has an owner that exists, so neither is garbage.'
        zh: '`hen` 是 `egg` 的属主，`egg` 又是 `hen` 的属主。API 服务器不检查循环。两者的属主都存在，所以都不是垃圾。'
    - at: terminating ConfigMap shop/hen
      say:
        en: 'You delete `hen` in the foreground, so it waits for `egg`. Both references have `blockOwnerDeletion: true`.'
        zh: '你以前台方式删除 `hen`，于是它等待 `egg`。两个引用都带有 `blockOwnerDeletion: true`。'
    - ask:
        en: Foreground deletion will make `egg` wait for `hen` in turn. How many of the two ConfigMaps disappear?
        zh: 前台删除又会让 `egg` 反过来等待 `hen`。这两个 ConfigMap 最终会消失几个？
      count: removed ConfigMap *
      choices: [0, 1, 2]
      why:
        en: Before it deletes `egg`, the garbage collector notices that a dependent of `egg` is already waiting. It treats that as a cycle and breaks it.
        zh: 删除 `egg` 之前，垃圾收集器发现 `egg` 的一个依赖对象已经在等待了。它把这种情况视为循环并将其打破。
    - at: cycle ConfigMap shop/egg
      say:
        en: 'The collector sets `blockOwnerDeletion: false` on the reference from `egg` to `hen`.'
        zh: '垃圾收集器把 `egg` 对 `hen` 的引用改为 `blockOwnerDeletion: false`。'
    - at: removed ConfigMap shop/hen
      say:
        en: Nothing blocks `hen` now, so it disappears.
        zh: '`hen` 不再被阻塞，于是消失了。'
    - at: removed ConfigMap shop/egg
      say:
        en: '`egg` follows. This has a limit: if you delete both in the foreground before the collector reacts, they wait for each other forever.'
        zh: '`egg` 随之消失。不过这个机制有局限：如果在垃圾收集器反应之前两者都被前台删除，它们就会永远互相等待。'
    - at: created ClusterRole reader
      say:
        en: Next, an operator creates a Secret in namespace `blog` and a cluster-scoped ClusterRole. Both refer to App `web` in `shop`, with the correct name and UID.
        zh: 接着，一个 Operator 在命名空间 `blog` 中创建了 Secret，还创建了集群作用域的 ClusterRole。两者都引用 `shop` 中的 App `web`，名称和 UID 都正确。
    - ask:
        en: Nobody has deleted the App. Which objects does the collector delete, if any?
        zh: 没有人删除 App。垃圾收集器会删除哪些对象（也可能没有）？
      all: removed
      before: request App shop/web
      why:
        en: An owner reference has no namespace field. The collector looks for the Secret's owner in `blog`, and finds nothing.
        zh: 属主引用没有命名空间字段。垃圾收集器到 `blog` 中查找 Secret 的属主，结果没有找到。
    - at: removed Secret blog/copy
      say:
        en: The Secret is deleted right after its creation. To find this mistake, look for a warning Event with the reason `OwnerRefInvalidNamespace`.
        zh: Secret 刚创建就被删除了。要排查这类错误，可以查找原因为 `OwnerRefInvalidNamespace` 的警告事件。
    - ask:
        en: At 20 seconds, you delete the App. When is the ClusterRole deleted?
        zh: 第 20 秒，你删除 App。ClusterRole 何时被删除？
      time: removed ClusterRole reader
      choices: [20s, 50s, never]
      why:
        en: A ClusterRole has no namespace in which to look for an App. The collector cannot confirm that the owner is absent, so it deletes nothing.
        zh: ClusterRole 没有命名空间，也就无处查找 App。垃圾收集器无法确认属主不存在，所以不会删除它。
    - at: removed App shop/web
      say:
        en: The App is gone. The ClusterRole and its invalid reference stay until someone removes them.
        zh: App 消失了。ClusterRole 和它的无效引用会一直留着，直到有人手动清理。
    - at: end
      say:
        en: An owner must be cluster-scoped or in its dependent's namespace. Otherwise, a namespaced dependent is deleted too early, and a cluster-scoped one never.
        zh: 属主必须是集群作用域的，或者与依赖对象位于同一命名空间。否则，命名空间内的依赖对象会被过早删除，集群作用域的则永远不会被删除。
  challenge:
    task:
      en: This App's foreground deletion is stuck. Find the cause and repair it. Other teams still need the ClusterRole.
      zh: 这个 App 的前台删除卡住了。请找出原因并修复。其他团队还需要这个 ClusterRole。
    set:
      objects:
        - apiVersion: example.com/v1
          kind: App
          metadata: { name: web, namespace: shop, uid: c9d4 }
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: settings
            namespace: shop
            ownerReferences:
              - { apiVersion: example.com/v1, kind: App, name: web, uid: c9d4, blockOwnerDeletion: true }
        - apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRole
          metadata:
            name: reader
            ownerReferences:
              - { apiVersion: example.com/v1, kind: App, name: web, uid: c9d4, blockOwnerDeletion: true }
      actions:
        - { at: 1s, delete: { kind: App, namespace: shop, name: web, propagationPolicy: Foreground } }
    goals:
      - say:
          en: The App is gone
          zh: App 已消失
        expect: [{ ref: App shop/web, fate: deleted }]
      - say:
          en: The ClusterRole still exists
          zh: ClusterRole 仍然存在
        keeps: [ClusterRole reader]
      - say:
          en: The invalid reference is removed
          zh: 无效引用已被移除
        happens: referenceRemoved ClusterRole reader
    hint:
      en: The App waits for a dependent that the collector will never delete. Patch that object's `ownerReferences`, or recall which `--cascade` option removes references.
      zh: App 在等待一个垃圾收集器永远不会删除的依赖对象。可以修改那个对象的 `ownerReferences`，或者想想哪个 `--cascade` 选项会移除引用。
    why:
      en: An invalid reference still blocks, because the collector's graph links objects by UID alone. Removing only the App's finalizer would have left the cause in place.
      zh: 无效引用照样会造成阻塞，因为垃圾收集器的图只按 UID 关联对象。如果只移除 App 的 Finalizer，问题的根源仍然存在。
    right:
      - - kubectl patch clusterrole reader --type=merge -p '{"metadata":{"ownerReferences":[]}}'
      - - kubectl delete app web --cascade=orphan
    wrong:
      - - kubectl delete clusterrole reader
      - - kubectl patch app web --type=merge -p '{"metadata":{"finalizers":[]}}'
