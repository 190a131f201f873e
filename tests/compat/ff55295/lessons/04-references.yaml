# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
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
    kind: ConfigMap
    metadata:
      name: shared
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: blue, uid: c27c, blockOwnerDeletion: true }
        - { apiVersion: example.com/v1, kind: App, name: green, uid: b1f3, blockOwnerDeletion: true }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: token
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: green, uid: b1f3, blockOwnerDeletion: true }
actions:
  - { at: 0s, delete: { kind: App, namespace: shop, name: blue, propagationPolicy: Background } }
  - { at: 10s, delete: { kind: App, namespace: shop, name: green, propagationPolicy: Background } }
  - { at: 20s, delete: { kind: App, namespace: shop, name: blue, propagationPolicy: Foreground } }
expect:
  objects:
    - { ref: Secret shop/token, fate: deleted, at: "< 11s" }
    - { ref: ConfigMap shop/shared, fate: deleted, at: ">= 20s" }
    - { ref: App shop/blue, fate: stuck, waitsFor: finalizer example.com/hold }

lesson:
  title:
    en: Solid, dangling, waiting
    zh: 有效、悬空与等待中
  question:
    en: An object has two owners. When is it garbage?
    zh: 一个对象有两个属主，它什么时候才算垃圾？
  steps:
    - say:
        en: Two custom resources of kind App own the ConfigMap together. The Secret belongs to `green` alone.
        zh: 两个 App（一种自定义资源）共同拥有这个 ConfigMap，Secret 则只属于 `green`。
    - at: terminating App shop/blue
      say:
        en: You delete `blue` in the background. Nothing removes its finalizer, so it stays Terminating.
        zh: 你以后台方式删除 `blue`。没有谁来移除它的 Finalizer，所以它一直处于 Terminating 状态。
    - at: removed App shop/green
      say:
        en: You delete `green` too, and it disappears. The garbage collector now examines its dependents, and classifies each owner reference as solid, dangling or waiting.
        zh: 你又删除了 `green`，它立即消失。垃圾收集器开始检查它的依赖对象，把每个属主引用归为有效（solid）、悬空（dangling）或等待中（waiting）。
    - ask:
        en: How does the collector classify the ConfigMap's reference to `blue`, which is Terminating?
        zh: '`blue` 正处于 Terminating 状态。ConfigMap 对它的引用会被归为哪一类？'
      detail: classified ConfigMap shop/shared
      choices: [solid, dangling, waiting]
      why:
        en: '`blue` still exists, and it is waiting for a finalizer, not for its dependents. Terminating alone does not change the class.'
        zh: '`blue` 仍然存在，它等的是 Finalizer，而不是依赖对象。仅仅处于 Terminating 状态不会改变分类。'
    - ask:
        en: You have deleted both Apps. Which dependents does the collector delete now?
        zh: 两个 App 你都删除过了。垃圾收集器现在会删除哪些依赖对象？
      all: removed
      before: request
      choices: [ConfigMap shop/shared, Secret shop/token]
      why:
        en: One solid reference keeps an object, however many of its other owners are gone.
        zh: 只要还有一个有效引用，对象就会保留，无论其他属主消失了多少。
    - at: classified ConfigMap shop/shared (dangling)
      say:
        en: 'The reference to `blue` is **solid**. The reference to `green` is **dangling**: no App with that name and UID exists.'
        zh: 对 `blue` 的引用是**有效**的。对 `green` 的引用是**悬空**的：不存在名称和 UID 都相符的 App。
    - at: referenceRemoved ConfigMap shop/shared
      say:
        en: The collector keeps the ConfigMap, and patches it to remove the dangling reference.
        zh: 垃圾收集器保留 ConfigMap，并通过补丁移除了悬空的引用。
    - at: removed Secret shop/token
      say:
        en: The Secret's only reference is dangling, so the collector deletes the Secret.
        zh: Secret 唯一的引用是悬空的，所以它被删除了。
    - ask:
        en: You delete `blue` again, now with `--cascade=foreground`. Which objects disappear, if any?
        zh: 你再次删除 `blue`，这次加上 `--cascade=foreground`。哪些对象会消失（也可能没有）？
      all: removed
      why:
        en: A second delete can change the policy, so the ConfigMap loses its last solid reference. `example.com/hold` still keeps the App.
        zh: 再次删除可以改变删除策略，ConfigMap 因此失去最后一个有效引用。App 则仍被 `example.com/hold` 留住。
    - at: classified ConfigMap shop/shared (waiting)
      say:
        en: 'The same reference is now **waiting**: its owner is Terminating *and* has the `foregroundDeletion` finalizer.'
        zh: 同一个引用现在变成了**等待中**：属主处于 Terminating 状态，*并且*带有 `foregroundDeletion` Finalizer。
    - at: removed ConfigMap shop/shared
      say:
        en: A waiting owner wants its dependents gone first. The collector deletes the ConfigMap although `blue` still exists.
        zh: 等待中的属主要求依赖对象先消失。所以尽管 `blue` 还在，垃圾收集器仍然删除了 ConfigMap。
    - at: finalizerRemoved App shop/blue (foregroundDeletion)
      say:
        en: No dependent blocks `blue` now. The collector removes `foregroundDeletion`, and leaves the other finalizer alone.
        zh: 已经没有依赖对象阻塞 `blue` 了。垃圾收集器移除 `foregroundDeletion`，但不会动另一个 Finalizer。
    - at: end
      say:
        en: An object is garbage when it has owner references and none is solid. If one is solid, the collector only removes the dangling and waiting ones.
        zh: 对象有属主引用、却没有一个有效时，它就是垃圾。只要有一个有效，垃圾收集器就只移除悬空和等待中的引用。
  challenge:
    task:
      en: Neither App has a finalizer now. Make the collector delete the shared ConfigMap but keep the Secret. You may touch only the Apps.
      zh: 现在两个 App 都没有 Finalizer。请让垃圾收集器删除共享的 ConfigMap，同时保留 Secret。你只能操作 App。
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
    goals:
      - say:
          en: The ConfigMap is gone
          zh: ConfigMap 已消失
        expect: [{ ref: ConfigMap shop/shared, fate: deleted }]
      - say:
          en: The Secret still exists
          zh: Secret 仍然存在
        keeps: [Secret shop/token]
      - say:
          en: You do not patch or delete the ConfigMap
          zh: 没有直接修改或删除 ConfigMap
        never: request ConfigMap *
      - say:
          en: You do not patch or delete the Secret
          zh: 没有直接修改或删除 Secret
        never: request Secret *
    hint:
      en: An object with no references is never garbage. `--cascade=orphan` removes references, and the order of your two commands matters.
      zh: 没有引用的对象永远不是垃圾。`--cascade=orphan` 会移除引用，而且两条命令的顺序很重要。
    why:
      en: Orphaning the dependents of `green` left the Secret with no reference and the ConfigMap with one. Deleting `blue` then left the ConfigMap without a solid one.
      zh: 孤立删除 `green` 后，Secret 不再有引用，ConfigMap 还剩一个。再删除 `blue`，ConfigMap 就没有有效引用了。
    right:
      - [kubectl delete app green --cascade=orphan, kubectl delete app blue]
    wrong:
      - [kubectl delete app blue, kubectl delete app green --cascade=orphan]
      - [kubectl delete app blue green]
      - [kubectl delete configmap shared]
