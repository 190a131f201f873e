# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
    en: Objects with several owners
    zh: 有多个属主的对象
  question:
    en: Why is my object still there after I deleted its owner?
    zh: 属主已经删除，为什么对象还在？
  hide: [legend]
  steps:
    - heading: { en: An object can have several owners, zh: 一个对象可以有多个属主 }
      say:
        en: An object can outlive its owner, because it can have more than one owner. The Apps `blue` and `green` both own the ConfigMap, but only `green` owns the Secret. `blue` has a finalizer that no operator will remove.
        zh: 对象可能比它的属主存在得更久，因为它可以有不止一个属主。App `blue` 和 `green` 共同拥有这个 ConfigMap，而 Secret 只属于 `green`。`blue` 带有一个 Finalizer，但没有 Operator 会移除它。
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
            en: "`blue` is Terminating, but it still exists. The ConfigMap therefore still has an owner."
            zh: "`blue` 处于 Terminating 状态，但它仍然存在。因此 ConfigMap 仍然有属主。"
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
        en: To decide about the ConfigMap, the garbage collector classifies each reference. The reference to `blue` is **solid**, because that owner exists. The reference to `green` is **dangling**, because that owner is gone.
        zh: 为了决定 ConfigMap 的去留，垃圾收集器会给每个引用分类。指向 `blue` 的引用是**有效**的（solid），因为这个属主存在。指向 `green` 的引用是**悬空**的（dangling），因为这个属主已经消失。
    - at: referenceRemoved ConfigMap shop/shared
      focus: [App, ConfigMap]
      say:
        en: One solid reference is enough, so the garbage collector keeps the ConfigMap. It removes only the dangling reference to `green`.
        zh: 有一个有效的引用就够了，所以垃圾收集器保留 ConfigMap，只移除指向 `green` 的悬空引用。
      assert: [{ happens: classified ConfigMap shop/shared (solid), after: terminating App shop/blue }]
    - at: end
      ask:
        en: "`blue` is Terminating, but a second request can still change its propagation policy. You delete `blue` again, with the foreground policy. Which objects disappear?"
        zh: "`blue` 处于 Terminating 状态，但第二次请求仍然可以改变它的级联策略。你用前台策略再删除一次 `blue`。哪些对象会消失？"
      options:
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          after: 1s
          kubectl: kubectl delete app blue --cascade=foreground --wait=false
      all: removed
      choices:
        - value: ConfigMap shop/shared
          why:
            en: The ConfigMap's only owner now waits for its dependents to go, so nothing keeps the ConfigMap.
            zh: ConfigMap 唯一的属主现在正等着依赖对象先消失，所以没有什么能留住 ConfigMap 了。
        - value: App shop/blue
          why:
            en: The finalizer `example.com/hold` still keeps the App.
            zh: Finalizer `example.com/hold` 仍然留着这个 App。
      why:
        en: There is a third class of reference. If the owner is being deleted in the foreground, the reference is **waiting**, and does not keep the dependent.
        zh: 引用还有第三类。如果属主正在被前台删除，引用就处于**等待中**（waiting），它留不住依赖对象。
    - heading: { en: A waiting reference keeps nothing, zh: 等待中的引用留不住对象 }
      at: finalizerRemoved App shop/blue (foregroundDeletion)
      say:
        en: The ConfigMap had only a **waiting** reference left, so the garbage collector deleted the ConfigMap. That ends the foreground deletion, but `blue` stays Terminating, because it still has its own finalizer.
        zh: ConfigMap 只剩下一个**等待中**的引用，所以垃圾收集器删除了 ConfigMap。前台删除到此结束，但 `blue` 仍处于 Terminating 状态，因为它还有自己的 Finalizer。
    - say:
        en: Start again with both Apps, and delete only `green`. Try each policy, and watch the ConfigMap and the Secret.
        zh: 重新开始，两个 App 都在，这次只删除 `green`。请逐一尝试各种策略，留意 ConfigMap 和 Secret。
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
              en: Both references to `green` were dangling. The Secret is deleted, but `blue` keeps the ConfigMap.
              zh: 指向 `green` 的两个引用都悬空了。Secret 被删除，而 `blue` 留住了 ConfigMap。
            assert: [{ happens: classified ConfigMap shop/shared (dangling) }, { keeps: [ConfigMap shop/shared] }]
          - value: foreground
            label: { en: Foreground, zh: 前台 }
            say:
              en: Both references to `green` were waiting. The Secret is deleted, but `blue` keeps the ConfigMap, which only loses its reference to `green`.
              zh: 指向 `green` 的两个引用都处于等待中。Secret 被删除，而 `blue` 留住了 ConfigMap，它只是失去了指向 `green` 的引用。
            assert:
              - { happens: classified ConfigMap shop/shared (waiting) }
              - { happens: removed App shop/green, after: referenceRemoved ConfigMap shop/shared }
          - value: orphan
            label: { en: Orphan, zh: 孤立 }
            say:
              en: Both references to `green` were removed first. The Secret has no reference left, so the garbage collector leaves the Secret alone.
              zh: 指向 `green` 的两个引用先被移除了。Secret 不再有任何引用，所以垃圾收集器不会动它。
            assert: [{ happens: referenceRemoved, times: 2, before: removed App shop/green }]
    - pictureOf: 3
      say:
        en: "**Recap.** The garbage collector deletes an object that has owner references, if none of them is solid. If one reference is solid, the object stays, and loses only its dangling and waiting references."
        zh: "**小结。** 对象有属主引用、却没有一个有效时，垃圾收集器就会删除它。只要有一个引用有效，对象就会保留，只是失去悬空和等待中的引用。"
  challenge:
    task:
      en: Neither App has a finalizer now. Make the garbage collector delete the shared ConfigMap, but keep the Secret. The only thing that you may do is delete the Apps.
      zh: 现在两个 App 都没有 Finalizer。请让垃圾收集器删除共享的 ConfigMap，同时保留 Secret。你唯一能做的是删除 App。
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
          en: The Secret is gone. To survive `green`, the Secret must first lose its owner reference.
          zh: Secret 已经消失。要在 `green` 删除后保留下来，Secret 必须先去掉属主引用。
    hint:
      en: The garbage collector never deletes an object that has no owner references, and the orphan policy removes references. The order of your two deletions matters.
      zh: 垃圾收集器从不删除没有属主引用的对象，而孤立策略会移除引用。两次删除的顺序很重要。
    why:
      en: Deleting `green` with the orphan policy removed the Secret's only reference. The ConfigMap still referred to `blue`, so deleting `blue` left the ConfigMap without a solid reference.
      zh: 用孤立策略删除 `green`，移除了 Secret 唯一的引用。ConfigMap 仍然引用着 `blue`，所以删除 `blue` 之后，ConfigMap 就没有有效的引用了。
    right:
      - [kubectl delete app green --cascade=orphan, kubectl delete app blue]
    wrong:
      - do: [kubectl delete app blue, kubectl delete app green --cascade=orphan]
        why:
          en: The garbage collector had already removed the ConfigMap's reference to `blue`. The orphan policy then removed the last reference, so nothing will delete the ConfigMap. Undo, and change the order.
          zh: 垃圾收集器已经移除了 ConfigMap 对 `blue` 的引用，孤立策略又移除了最后一个引用，于是再也没有谁会删除 ConfigMap。请撤销，换一个顺序。
      - do: [kubectl delete app green --cascade=orphan, kubectl delete app blue --cascade=orphan]
        why:
          en: The orphan policy removed both of the ConfigMap's references, so nothing will delete the ConfigMap. Undo, and choose another policy for `blue`.
          zh: 孤立策略移除了 ConfigMap 的两个引用，于是再也没有谁会删除 ConfigMap。请撤销，为 `blue` 换一种策略。
      - [kubectl delete app blue green]
      - [kubectl delete configmap shared]
