# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: web, namespace: shop, uid: c9d4 }
  - &settings
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
      namespace: shop
      ownerReferences: &web [{ apiVersion: example.com/v1, kind: App, name: web, uid: c9d4 }]
  - { apiVersion: v1, kind: Namespace, metadata: { name: blog } }

lesson:
  title:
    en: Invalid owner references
    zh: 无效的属主引用
  question:
    en: Why does my object disappear right after it is created?
    zh: 为什么对象刚创建就消失了？
  hide: [Namespace]
  steps:
    - heading: { en: An operator reuses one owner reference, zh: Operator 重复使用同一个属主引用 }
      say:
        en: The App `web` and its ConfigMap are in the namespace `shop`. The App's operator puts the same owner reference on every object that it creates.
        zh: App `web` 和它的 ConfigMap 都在命名空间 `shop` 中。这个 App 的 Operator 会给自己创建的每个对象加上同样的属主引用。
    - ask:
        en: An operator creates a Secret in the namespace `blog`, with an owner reference to the App `web` in `shop`. What happens to the Secret?
        zh: Operator 在命名空间 `blog` 中创建一个 Secret，其属主引用指向 `shop` 中的 App `web`。这个 Secret 会怎样？
      options:
        - label: { en: "Create the Secret in `blog`", zh: "在 `blog` 中创建 Secret" }
          command: kubectl create -n blog -f secret.yaml
          after: 1s
          actions:
            - create: &copy
                apiVersion: v1
                kind: Secret
                metadata: { name: copy, namespace: blog, ownerReferences: *web }
      count: removed Secret blog/copy
      choices:
        - value: 0
          label: { en: It stays while the App exists, zh: 只要 App 还在就保留 }
          why:
            en: The App exists in `shop`, but the garbage collector looks only in `blog`.
            zh: App 确实存在于 `shop` 中，但垃圾收集器只在 `blog` 中查找。
        - value: 1
          label: { en: It is deleted at once, zh: 立即被删除 }
      why:
        en: A reference has no namespace field, so the collector looks for the owner in the dependent's namespace.
        zh: 引用没有命名空间字段，所以垃圾收集器会到依赖对象所在的命名空间中查找属主。
    - heading: { en: An owner in another namespace counts as absent, zh: 其他命名空间中的属主被当作不存在 }
      at: removed Secret blog/copy
      say:
        en: There is no App `web` in `blog`, so the reference was dangling. The Secret is gone, and only a warning Event in `kubectl events`, `OwnerRefInvalidNamespace`, says why.
        zh: "`blog` 中没有 App `web`，所以引用是悬空的。Secret 消失了，只有 `kubectl events` 中的一条警告事件 `OwnerRefInvalidNamespace` 说明了原因。"
      assert: [{ happens: classified Secret blog/copy (dangling) }]
    - ask:
        en: An operator creates a ClusterRole with an owner reference to the App `web` in `shop`. A ClusterRole is *cluster-scoped*, so it is in no namespace. What happens to it?
        zh: Operator 创建一个 ClusterRole，其属主引用指向 `shop` 中的 App `web`。ClusterRole 是*集群作用域*的，不属于任何命名空间。它会怎样？
      options:
        - label: { en: Create the ClusterRole, zh: 创建 ClusterRole }
          command: kubectl create -f clusterrole.yaml
          after: 1s
          actions:
            - create:
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: { name: reader, ownerReferences: *web }
      count: removed ClusterRole reader
      choices:
        - value: 0
          label: { en: It stays, zh: 保留 }
        - value: 1
          label: { en: It is deleted at once, zh: 立即被删除 }
          why:
            en: That happens when a lookup finds no owner. Here, there is no namespace to look in.
            zh: 查找的结果是属主不存在时才会这样。而这里连可以查找的命名空间都没有。
      why:
        en: The collector records a warning Event, but it cannot look the App up, so it does nothing else.
        zh: 垃圾收集器会记录一个警告事件，但它无法查找这个 App，所以不再做别的。
    - heading: { en: A reference also names an API version, zh: 引用中还写着 API 版本 }
      at: end
      say:
        en: A reference also names its owner's `apiVersion`. An old copy of the operator still writes `example.com/v1beta1`, which the API server no longer serves.
        zh: 引用中还写着属主的 `apiVersion`。一个旧版的 Operator 仍然写入 `example.com/v1beta1`，而 API 服务器已经不再提供这个版本。
      options:
        - label: { en: Create a ConfigMap with that reference, zh: 创建带有这种引用的 ConfigMap }
          command: kubectl create -f legacy.yaml
          after: 1s
          actions:
            - create:
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: legacy
                  namespace: shop
                  ownerReferences: [{ apiVersion: example.com/v1beta1, kind: App, name: web, uid: c9d4 }]
    - at: 10s
      ask:
        en: You delete the App `web`. `legacy` refers to it by an API version that is no longer served. Which of the App's dependents disappear?
        zh: 你删除 App `web`。`legacy` 引用它时用的是一个不再提供的 API 版本。这个 App 的哪些依赖对象会消失？
      options:
        - label: { en: Delete the App, zh: 删除 App }
          kubectl: kubectl delete app web -n shop
      all: removed
      choices:
        - value: ConfigMap shop/settings
          why:
            en: Its reference is valid, and its owner is gone.
            zh: 它的引用是合法的，而属主已经消失。
        - value: ConfigMap shop/legacy
          why:
            en: The collector cannot ask for an App in a version that is not served. It only retries.
            zh: 垃圾收集器无法用一个不再提供的版本去查询 App，只能不断重试。
        - value: ClusterRole reader
          why:
            en: The collector checks it again, but still has no namespace in which to look for the App.
            zh: 垃圾收集器会再次检查它，但仍然没有命名空间可以用来查找 App。
      why:
        en: The collector deletes an object only after it has confirmed that each owner is absent or being deleted in the foreground. These leftovers stay until someone repairs or deletes them.
        zh: 垃圾收集器只有确认了每个属主都不存在或正在被前台删除，才会删除对象。这些遗留对象会一直留着，直到有人修复或删除它们。
    - heading: { en: Unresolvable references leave objects behind, zh: 无法解析的引用会留下对象 }
      at: removed ConfigMap shop/settings
      say:
        en: The App is gone, but it leaves a ConfigMap and a ClusterRole behind. Their references are *unresolvable*.
        zh: App 消失了，却留下了一个 ConfigMap 和一个 ClusterRole。它们的引用是*无法解析*的。
      assert: [{ never: removed ConfigMap shop/legacy, at: ">= 0s" }, { never: removed ClusterRole reader, at: ">= 0s" }]
    - say:
        en: The operator needs both its ConfigMap in `shop` and its Secret in `blog`. Change where their owner is.
        zh: Operator 既需要 `shop` 中的 ConfigMap，也需要 `blog` 中的 Secret。请改变它们的属主所在的位置。
      goals:
        - say: { en: Both dependents stay, zh: 两个依赖对象都保留下来 }
          has: [{ ref: ConfigMap shop/settings }, { ref: Secret blog/copy }]
      slider:
        label: { en: Where the App is, zh: App 的位置 }
        actions: [{ at: 1s, create: *copy }]
        values:
          - value: shop
            label: { en: "In `shop`", zh: "在 `shop` 中" }
            say:
              en: An owner in another namespace counts as absent.
              zh: 位于其他命名空间的属主会被当作不存在。
            assert: [{ happens: removed Secret blog/copy }]
          - value: blog
            label: { en: "In `blog`", zh: "在 `blog` 中" }
            set:
              objects:
                - { apiVersion: example.com/v1, kind: App, metadata: { name: web, namespace: blog, uid: c9d4 } }
                - *settings
            say:
              en: Now the Secret's reference is valid, but the ConfigMap's is not.
              zh: 现在 Secret 的引用合法了，ConfigMap 的却不合法了。
            assert: [{ has: [{ ref: Secret blog/copy }] }, { happens: removed ConfigMap shop/settings }]
          - value: cluster
            label: { en: Cluster-scoped, zh: 集群作用域 }
            set:
              kinds: [{ apiVersion: example.com/v1, kind: App, namespaced: false }]
              objects:
                - { apiVersion: example.com/v1, kind: App, metadata: { name: web, uid: c9d4 } }
                - *settings
            say:
              en: A cluster-scoped owner can have dependents in any namespace, and cluster-scoped ones too.
              zh: 集群作用域的属主可以拥有任何命名空间中的依赖对象，也可以拥有集群作用域的依赖对象。
            assert: [{ never: removed }]
    - pictureOf: 7
      say:
        en: "**Recap.** An owner must be cluster-scoped or in its dependent's namespace. If the collector looks in the wrong place, it deletes too early. If it cannot look at all, it never deletes."
        zh: "**小结。** 属主必须是集群作用域的，或者与依赖对象位于同一命名空间。垃圾收集器找错了地方，就会过早删除；根本无法查找，就永远不会删除。"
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
    allow: { change: [ClusterRole reader], finalizers: [foregroundDeletion] }
    goals:
      - say: { en: The App is gone, zh: App 已消失 }
        expect: [{ ref: App shop/web, fate: deleted }]
      - say: { en: The ClusterRole still exists, zh: ClusterRole 仍然存在 }
        keeps: [ClusterRole reader]
        why:
          en: The other teams have lost their permissions. Only the reference had to go.
          zh: 其他团队失去了权限。需要去掉的只是那个引用。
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
