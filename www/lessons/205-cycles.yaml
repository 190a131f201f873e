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

lesson:
  title:
    en: Cycles and invalid references
    zh: 循环与无效引用
  question:
    en: What happens when owner references make no sense?
    zh: 属主引用不合常理时，会发生什么？
  steps:
    - say:
        en: "`hen` owns `egg`, and `egg` owns `hen`. Both arrows are thick: they have `blockOwnerDeletion: true`, so a foreground deletion waits for the dependent."
        zh: "`hen` 是 `egg` 的属主，`egg` 又是 `hen` 的属主。两个箭头都是粗线：它们带有 `blockOwnerDeletion: true`，所以前台删除会等待依赖对象。"
      options:
        # At 0s, `egg` is still queued from the collector's startup, and its worker misses the cycle.
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          on: ConfigMap shop/hen
          after: 1s
          kubectl: kubectl delete configmap hen --cascade=foreground
        - label: { en: Delete both in the foreground, zh: 同时前台删除两者 }
          after: 1s
          kubectl: kubectl delete configmap hen egg --cascade=foreground --wait=false
          steps:
            - at: end
              say:
                en: If both requests arrive before the garbage collector reacts, each object waits for the other forever. Someone must remove a reference or a finalizer.
                zh: 如果两个请求都在垃圾收集器反应之前到达，两个对象就会永远互相等待，必须有人移除一个引用或 Finalizer。
    - at: terminating ConfigMap shop/hen
      say:
        en: "`hen` now waits for `egg`. If the garbage collector simply deleted `egg` in the foreground, `egg` would wait for `hen`, and neither could go."
        zh: 现在 `hen` 在等待 `egg`。如果垃圾收集器直接以前台方式删除 `egg`，`egg` 又会等待 `hen`，结果谁也走不了。
    - at: cycle ConfigMap shop/egg
      ask:
        en: The collector notices that a dependent of `egg` is already waiting. It makes the reference from `egg` to `hen` non-blocking. Which object disappears first?
        zh: 垃圾收集器发现 `egg` 的一个依赖对象已经在等待，于是把 `egg` 对 `hen` 的引用改为非阻塞。哪个对象先消失？
      next: removed
      choices:
        - ConfigMap shop/hen
        - value: ConfigMap shop/egg
          why:
            en: The arrow that points to `egg` is still thick, so `egg` has to wait for `hen`.
            zh: 指向 `egg` 的箭头仍然是粗线，所以 `egg` 必须等待 `hen`。
      why:
        en: The arrow that points to `hen` is thin now, so nothing blocks `hen`.
        zh: 指向 `hen` 的箭头已经变细，所以 `hen` 不再被阻塞。
    - at: removed ConfigMap shop/egg
      say:
        en: "`hen` goes, and `egg` follows. Next, App `web` in namespace `shop` needs a Secret in namespace `blog`. Make the App its owner."
        zh: "`hen` 消失了，`egg` 紧随其后。接下来，命名空间 `shop` 中的 App `web` 需要在命名空间 `blog` 中有一个 Secret。请把 App 设为它的属主。"
      options:
        - label: { en: "Create the Secret in `blog`", zh: "在 `blog` 中创建 Secret" }
          command: kubectl create -n blog -f secret.yaml
          after: 1s
          actions:
            - create:
                apiVersion: v1
                kind: Secret
                metadata:
                  name: copy
                  namespace: blog
                  ownerReferences: &web [{ apiVersion: example.com/v1, kind: App, name: web, uid: c9d4 }]
    - at: created Secret blog/copy
      ask:
        en: The name and UID are right. But a reference has no namespace field, so the collector looks for the owner in the dependent's namespace. What happens to the Secret?
        zh: 名称和 UID 都正确。但引用没有命名空间字段，所以垃圾收集器会到依赖对象所在的命名空间中查找属主。这个 Secret 会怎样？
      count: removed Secret blog/copy
      choices:
        - value: 0
          label: { en: It stays while the App exists, zh: 只要 App 还在就保留 }
          why:
            en: The App exists in `shop`, but the collector looks only in `blog`.
            zh: App 确实存在于 `shop` 中，但垃圾收集器只在 `blog` 中查找。
        - value: 1
          label: { en: It is deleted at once, zh: 立即被删除 }
      why:
        en: There is no App `web` in `blog`, so the reference is dangling.
        zh: "`blog` 中没有 App `web`，所以这个引用是悬空的。"
    - at: removed Secret blog/copy
      say:
        en: The Secret is deleted, and only a warning Event, `OwnerRefInvalidNamespace`, says why. Now give the App a dependent that is in no namespace at all.
        zh: Secret 被删除了，只有一个警告事件 `OwnerRefInvalidNamespace` 说明了原因。现在给 App 添加一个不属于任何命名空间的依赖对象。
      options:
        - label: { en: Create a ClusterRole, zh: 创建 ClusterRole }
          command: kubectl create -f clusterrole.yaml
          after: 1s
          actions:
            - create:
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: { name: reader, ownerReferences: *web }
    - at: invalidReference ClusterRole reader
      say:
        en: The same warning appears. This time the collector has no namespace to look in, so it cannot find out whether the owner exists.
        zh: 同样的警告又出现了。这一次垃圾收集器连可以查找的命名空间都没有，因此无法得知属主是否存在。
      options:
        - label: { en: Delete it, zh: 删除它 }
          on: App shop/web
          after: 1s
          kubectl: kubectl delete app web -n shop
    - at: removed App shop/web
      ask:
        en: The App is gone. What happens to the ClusterRole?
        zh: App 消失了。ClusterRole 会怎样？
      count: removed ClusterRole reader
      choices:
        - value: 0
          label: { en: It stays forever, zh: 永远保留 }
        - value: 1
          label: { en: It is deleted, zh: 被删除 }
          why:
            en: The event queues the ClusterRole for a check, but that check has no namespace in which to look for the App.
            zh: 事件会让 ClusterRole 进入队列等待检查，但这次检查同样没有命名空间可以用来查找 App。
      why:
        en: The collector deletes an object only after it has confirmed that the owners are absent.
        zh: 垃圾收集器只有确认了属主不存在，才会删除对象。
    - at: end
      say:
        en: An owner must be cluster-scoped or in its dependent's namespace. Otherwise, a namespaced dependent is deleted too early, and a cluster-scoped one never.
        zh: 属主必须是集群作用域的，或者与依赖对象位于同一命名空间。否则，命名空间内的依赖对象会被过早删除，集群作用域的则永远不会被删除。
  challenge:
    task:
      en: This App's foreground deletion is stuck. Find the cause and repair it. Other teams still need the ClusterRole.
      zh: 这个 App 的前台删除卡住了。请找出原因并修复。其他团队还需要这个 ClusterRole。
    wait: 10s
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
      - say: { en: The App is gone, zh: App 已消失 }
        expect: [{ ref: App shop/web, fate: deleted }]
      - say: { en: The ClusterRole still exists, zh: ClusterRole 仍然存在 }
        keeps: [ClusterRole reader]
        why:
          en: The other teams have lost their permissions. Only the reference had to go.
          zh: 其他团队失去了权限。需要去掉的只是那个引用。
      - say: { en: The ClusterRole has no invalid reference, zh: ClusterRole 没有无效的引用 }
        has: [{ ref: ClusterRole reader, with: { metadata: { ownerReferences: [] } } }]
        hint:
          en: The App is gone, but the ClusterRole still has an owner reference. It should have none.
          zh: App 已经消失，但 ClusterRole 仍然带有属主引用。它不应该有任何属主引用。
      - say: { en: You do not force the deletion, zh: 你没有强行完成删除 }
        never: request App shop/web (patch)
        why:
          en: Removing the App's finalizer hides the cause. Repair the reference, and the collector removes the finalizer itself.
          zh: 移除 App 的 Finalizer 只会掩盖原因。修好引用，垃圾收集器就会自己移除这个 Finalizer。
    hint:
      en: The App waits for a dependent that the collector will never delete. What makes that object a dependent?
      zh: App 在等待一个垃圾收集器永远不会删除的依赖对象。是什么让那个对象成了依赖对象？
    why:
      en: An invalid reference still blocks, because the collector's graph links objects by UID alone.
      zh: 无效引用照样会造成阻塞，因为垃圾收集器的图只按 UID 关联对象。
    right:
      - - kubectl patch clusterrole reader --type=merge -p '{"metadata":{"ownerReferences":[]}}'
      - - kubectl delete app web --cascade=orphan
    wrong:
      - [kubectl delete clusterrole reader]
      - - &force kubectl patch app web --type=merge -p '{"metadata":{"finalizers":[]}}'
      - - *force
        - kubectl patch clusterrole reader --type=merge -p '{"metadata":{"ownerReferences":[]}}'
