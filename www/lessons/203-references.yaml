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

lesson:
  title:
    en: Solid, dangling, waiting
    zh: 有效、悬空与等待中
  question:
    en: An object has two owners. When is it garbage?
    zh: 一个对象有两个属主，它什么时候才算垃圾？
  steps:
    - say:
        en: Two custom resources of kind App own the ConfigMap together. The Secret belongs to `green` alone. Delete `green`.
        zh: 两个 App（一种自定义资源）共同拥有这个 ConfigMap，Secret 则只属于 `green`。请删除 `green`。
      assert:
        - { has: [{ ref: ConfigMap *, with: { metadata: { ownerReferences: [{ name: blue }, { name: green }] } } }] }
      options:
        - label: { en: Delete it, zh: 删除它 }
          on: App shop/green
          after: 1s
          kubectl: kubectl delete app green
    - at: classified ConfigMap shop/shared (dangling)
      ask:
        en: The garbage collector classifies each reference. It is **solid** if the owner exists, and **dangling** if it does not. Which objects will be deleted?
        zh: 垃圾收集器会给每个引用分类：属主存在就是**有效**（solid），不存在就是**悬空**（dangling）。哪些对象会被删除？
      all: removed
      choices:
        - value: ConfigMap shop/shared
          why:
            en: One of its owners is gone, but `blue` still needs the ConfigMap.
            zh: ConfigMap 的一个属主消失了，但 `blue` 仍然需要它。
        - value: Secret shop/token
          why:
            en: The Secret's only owner was `green`.
            zh: Secret 唯一的属主就是 `green`。
      why:
        en: One solid reference keeps an object, however many of its other owners are gone.
        zh: 只要还有一个有效引用，对象就会保留，无论其他属主消失了多少。
    - at: referenceRemoved ConfigMap shop/shared
      say:
        en: The collector keeps the ConfigMap, and patches it to remove the dangling reference.
        zh: 垃圾收集器保留 ConfigMap，并通过补丁移除了悬空的引用。
    - at: removed Secret shop/token
      say:
        en: The Secret's only reference is dangling, so it is deleted. Now delete `blue`. No controller will remove its finalizer.
        zh: Secret 唯一的引用是悬空的，所以它被删除了。现在请删除 `blue`。没有控制器会移除它的 Finalizer。
      options:
        - label: { en: Delete it, zh: 删除它 }
          on: App shop/blue
          after: 1s
          kubectl: kubectl delete app blue --wait=false
    - at: terminating App shop/blue
      ask:
        en: You have deleted both owners, and `blue` stays Terminating. What happens to the ConfigMap?
        zh: 两个属主你都删除过了，而 `blue` 一直处于 Terminating 状态。ConfigMap 会怎样？
      count: removed ConfigMap shop/shared
      before: request App shop/blue (delete)
      choices:
        - value: 0
          label: { en: It stays, zh: 保留 }
        - value: 1
          label: { en: It is deleted, zh: 被删除 }
          why:
            en: Terminating is not the same as gone. The controller that cleans up `blue` might still need the ConfigMap.
            zh: Terminating 不等于消失。负责清理 `blue` 的控制器可能还需要这个 ConfigMap。
      why:
        en: "`blue` still exists, so the reference is still solid."
        zh: "`blue` 仍然存在，所以这个引用仍然有效。"
    - at: end
      say:
        en: Nothing happens. A second delete can still change the policy, except for a Pod in its grace period. Delete `blue` again, in the foreground.
        zh: 什么也没有发生。再次删除仍然可以改变删除策略（处于宽限期的 Pod 除外）。请以前台方式再删除一次 `blue`。
      options:
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          on: App shop/blue
          after: 1s
          kubectl: kubectl delete app blue --cascade=foreground --wait=false
    - at: classified ConfigMap shop/shared (waiting)
      ask:
        en: "The reference is now **waiting**, the third class: its owner has `foregroundDeletion`, and wants its dependents gone first. Which objects will disappear?"
        zh: 引用现在变成了第三类，**等待中**（waiting）：属主带有 `foregroundDeletion`，要求依赖对象先消失。哪些对象会消失？
      all: removed
      choices:
        - value: ConfigMap shop/shared
          why:
            en: A waiting reference is not solid, so nothing keeps the ConfigMap.
            zh: 等待中的引用不算有效，所以没有什么能留住 ConfigMap 了。
        - value: App shop/blue
          why:
            en: "`example.com/hold` still keeps the App."
            zh: "`example.com/hold` 仍然留着这个 App。"
      why:
        en: The collector deletes the dependent, and then removes only its own finalizer from the owner.
        zh: 垃圾收集器先删除依赖对象，然后只从属主上移除它自己的那个 Finalizer。
    - at: removed ConfigMap shop/shared
      say:
        en: No solid reference is left, so the collector deletes the ConfigMap although `blue` still exists.
        zh: 已经没有有效引用了，所以尽管 `blue` 还在，垃圾收集器仍然删除了 ConfigMap。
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
    goals:
      - say: { en: The ConfigMap is gone, zh: ConfigMap 已消失 }
        expect: [{ ref: ConfigMap shop/shared, fate: deleted }]
      - say: { en: The Secret still exists, zh: Secret 仍然存在 }
        keeps: [Secret shop/token]
        why:
          en: The Secret is gone. It survives `green` only if its reference is removed first.
          zh: Secret 已经消失。只有先移除它的引用，它才能在 `green` 删除后保留下来。
      - say: { en: You do not patch or delete the ConfigMap, zh: 没有直接修改或删除 ConfigMap }
        never: request ConfigMap *
        why: &onlyApps
          en: Act only on the Apps, and let the collector do the rest.
          zh: 请只操作 App，其余的交给垃圾收集器。
      - say: { en: You do not patch or delete the Secret, zh: 没有直接修改或删除 Secret }
        never: request Secret *
        why: *onlyApps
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
