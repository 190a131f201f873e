# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
kinds: [{ apiVersion: example.com/v1, kind: App }]
stepByRequest: true
flags: { concurrent-gc-syncs: 1 }
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: blue, namespace: shop, uid: c27c, finalizers: [example.com/hold] }
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: green, namespace: shop, uid: b1f3 }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: token
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: green, uid: b1f3, blockOwnerDeletion: true }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shared
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: blue, uid: c27c, blockOwnerDeletion: true }
        - { apiVersion: example.com/v1, kind: App, name: green, uid: b1f3, blockOwnerDeletion: true }

lesson:
  title:
    en: Solid, dangling, waiting
    zh: 有效、悬空与等待中
  question:
    en: Why is my object still there after I deleted its owner?
    zh: 属主已经删除，为什么对象还在？
  steps:
    - heading: { en: An object can have several owners, zh: 一个对象可以有多个属主 }
      say:
        en: Two custom resources of kind App own the ConfigMap together. The Secret belongs to `green` alone. `blue` has a finalizer that no controller will remove.
        zh: 两个 App（一种自定义资源）共同拥有这个 ConfigMap，Secret 则只属于 `green`。`blue` 带有一个 Finalizer，但没有控制器会移除它。
      assert:
        - { has: [{ ref: ConfigMap *, with: { metadata: { ownerReferences: [{ name: blue }, { name: green }] } } }] }
    - ask:
        en: You delete both Apps. `green` goes at once, and `blue` stays Terminating. Which other objects disappear?
        zh: 你删除这两个 App。`green` 立即消失，`blue` 则停留在 Terminating 状态。还有哪些对象会消失？
      options:
        - label: { en: Delete both Apps, zh: 删除两个 App }
          after: 1s
          kubectl: kubectl delete app blue green --wait=false
      all: removed
      choices:
        - value: ConfigMap shop/shared
          why:
            en: Terminating is not the same as gone. The controller that cleans up `blue` might still need the ConfigMap.
            zh: Terminating 不等于消失。负责清理 `blue` 的控制器可能还需要这个 ConfigMap。
        - value: Secret shop/token
          why:
            en: The Secret's only owner was `green`.
            zh: Secret 唯一的属主就是 `green`。
      why:
        en: One owner is enough to keep an object, even if that owner is Terminating.
        zh: 只要还有一个属主，对象就会保留，哪怕这个属主正处于 Terminating 状态。
    - heading: { en: One solid reference keeps an object, zh: 一个有效的引用就能留住对象 }
      at: classified ConfigMap shop/shared (dangling)
      focus: [App, ConfigMap]
      say:
        en: The garbage collector classifies each reference. It is **solid** if the owner exists, and **dangling** if it does not.
        zh: 垃圾收集器会给每个引用分类：属主存在就是**有效**（solid），不存在就是**悬空**（dangling）。
    - at: referenceRemoved ConfigMap shop/shared
      focus: [App, ConfigMap]
      say:
        en: One reference is solid, so the collector keeps the ConfigMap, and only removes the dangling reference.
        zh: 有一个引用是有效的，所以垃圾收集器保留 ConfigMap，只移除悬空的引用。
      assert: [{ happens: classified ConfigMap shop/shared (solid), after: terminating App shop/blue }]
    - at: end
      ask:
        en: "`blue` is Terminating, but a second request can still change the policy. You delete it again, in the foreground. Which objects disappear?"
        zh: "`blue` 处于 Terminating 状态，但第二次请求仍然可以改变删除策略。你以前台方式再删除它一次。哪些对象会消失？"
      options:
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          after: 1s
          kubectl: kubectl delete app blue --cascade=foreground --wait=false
      all: removed
      choices:
        - value: ConfigMap shop/shared
          why:
            en: Its only owner now wants its dependents gone first, so nothing keeps the ConfigMap.
            zh: 它唯一的属主现在要求依赖对象先消失，所以没有什么能留住 ConfigMap 了。
        - value: App shop/blue
          why:
            en: "`example.com/hold` still keeps the App."
            zh: "`example.com/hold` 仍然留着这个 App。"
      why:
        en: "A reference to an owner in foreground deletion is **waiting**, the third class. It does not keep the dependent."
        zh: 指向正在前台删除的属主的引用属于第三类：**等待中**（waiting）。它留不住依赖对象。
    - heading: { en: A waiting reference keeps nothing, zh: 等待中的引用留不住对象 }
      at: finalizerRemoved App shop/blue (foregroundDeletion)
      say:
        en: The ConfigMap's last reference was **waiting**, so it is gone, and no dependent blocks `blue`. The collector removes `foregroundDeletion`, and leaves the other finalizer alone.
        zh: ConfigMap 的最后一个引用处于**等待中**，所以它消失了，不再有依赖对象阻塞 `blue`。垃圾收集器移除 `foregroundDeletion`，但不会动另一个 Finalizer。
    - say:
        en: Start again with both owners, and delete only `green`. Does the policy matter to the ConfigMap?
        zh: 重新开始，两个属主都在，这次只删除 `green`。删除策略对 ConfigMap 有影响吗？
      goals:
        - say: { en: The Secret survives too, zh: Secret 也保留下来 }
          keeps: [Secret shop/token]
      slider:
        label: { en: "Policy for `green`", zh: "删除 `green` 的策略" }
        after: 1s
        kubectl: kubectl delete app green --cascade=$value
        values:
          - value: background
            label: { en: Background, zh: 后台 }
            say:
              en: The ConfigMap's reference to `green` was dangling, and the collector removed it.
              zh: ConfigMap 对 `green` 的引用悬空了，垃圾收集器把它移除了。
            assert: [{ happens: classified ConfigMap shop/shared (dangling) }, { keeps: [ConfigMap shop/shared] }]
          - value: foreground
            label: { en: Foreground, zh: 前台 }
            say:
              en: That reference was waiting, but `blue` keeps the ConfigMap. The collector removed the reference, so that `green` could go.
              zh: 这个引用处于等待中，但 `blue` 留住了 ConfigMap。垃圾收集器移除了这个引用，好让 `green` 消失。
            assert:
              - { happens: classified ConfigMap shop/shared (waiting) }
              - { happens: removed App shop/green, after: referenceRemoved ConfigMap shop/shared }
          - value: orphan
            label: { en: Orphan, zh: 孤立 }
            say:
              en: Both references to `green` were removed first. The Secret has none left, so it is not garbage.
              zh: 指向 `green` 的两个引用先被移除了。Secret 不再有任何引用，所以不是垃圾。
            assert: [{ happens: referenceRemoved, times: 2, before: removed App shop/green }]
    - pictureOf: 3
      say:
        en: "**Recap.** An object is garbage when it has owner references and none is solid. If one is solid, the collector only removes the dangling and waiting ones."
        zh: "**小结。** 对象有属主引用、却没有一个有效时，它就是垃圾。只要有一个有效，垃圾收集器就只移除悬空和等待中的引用。"
  challenge:
    task:
      en: Neither App has a finalizer now. Make the collector delete the shared ConfigMap but keep the Secret. You may touch only the Apps.
      zh: 现在两个 App 都没有 Finalizer。请让垃圾收集器删除共享的 ConfigMap，同时保留 Secret。你只能操作 App。
    wait: 10s
    set:
      objects:
        - apiVersion: example.com/v1
          kind: App
          metadata: { name: blue, namespace: shop, uid: c27c }
        - apiVersion: example.com/v1
          kind: App
          metadata: { name: green, namespace: shop, uid: b1f3 }
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shared
            namespace: shop
            ownerReferences:
              - { apiVersion: example.com/v1, kind: App, name: blue, uid: c27c }
              - { apiVersion: example.com/v1, kind: App, name: green, uid: b1f3 }
        - apiVersion: v1
          kind: Secret
          metadata:
            name: token
            namespace: shop
            ownerReferences:
              - { apiVersion: example.com/v1, kind: App, name: green, uid: b1f3 }
    allow: { delete: [App shop/*], lose: [ConfigMap shop/shared] }
    goals:
      - say: { en: The ConfigMap is gone, zh: ConfigMap 已消失 }
        expect: [{ ref: ConfigMap shop/shared, fate: deleted }]
      - say: { en: The Secret still exists, zh: Secret 仍然存在 }
        keeps: [Secret shop/token]
        why:
          en: The Secret is gone. It survives `green` only if its reference is removed first.
          zh: Secret 已经消失。只有先移除它的引用，它才能在 `green` 删除后保留下来。
    hint:
      en: An object with no references is never garbage. An orphan deletion removes references, and the order of your two deletions matters.
      zh: 没有引用的对象永远不是垃圾。孤立删除会移除引用，而且两次删除的顺序很重要。
    why:
      en: Orphaning the dependents of `green` left the Secret with no reference and the ConfigMap with one. Deleting `blue` then left the ConfigMap without a solid one.
      zh: 孤立删除 `green` 后，Secret 不再有引用，ConfigMap 还剩一个。再删除 `blue`，ConfigMap 就没有有效引用了。
    right:
      - [kubectl delete app green --cascade=orphan, kubectl delete app blue]
    wrong:
      - do: [kubectl delete app blue, kubectl delete app green --cascade=orphan]
        why:
          en: The collector had already removed the reference to `blue`. Orphaning then removed the last one, so the ConfigMap is nobody's garbage.
          zh: 垃圾收集器已经移除了对 `blue` 的引用，孤立删除又移除了最后一个，于是 ConfigMap 不再是任何对象的垃圾。
      - [kubectl delete app blue green]
      - [kubectl delete configmap shared]
