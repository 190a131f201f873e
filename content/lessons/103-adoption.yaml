# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: b27c }
    spec: &spec
      replicas: 1
      selector: { matchLabels: { app: web } }
      template: &template
        metadata: { labels: { app: web } }
        spec: &pod { nodeName: node-1, containers: [{ name: web, image: nginx }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: shop
      labels: { app: web }
      ownerReferences: &owned
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: b27c, controller: true, blockOwnerDeletion: true }
    spec: *pod
    status: &ready
      phase: Running
      conditions: [{ type: Ready, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z" }]

lesson:
  title:
    en: Controllers, adoption and release
    zh: 控制器、收养与释放
  question:
    en: Why did a ReplicaSet take over or delete my Pod?
    zh: 为什么我的 Pod 被 ReplicaSet 接管或删除了？
  show: [labels, controller]
  hide: [legend]
  steps:
    - heading: { en: A ReplicaSet selects Pods by label, zh: ReplicaSet 按标签选择 Pod }
      say:
        en: This ReplicaSet wants one Pod with the label in its **selector**, `app=web`. The word *controller* on the arrow marks it as the owner that manages `web-a`.
        zh: 这个 ReplicaSet 需要一个带有其**选择算符**中的标签 `app=web` 的 Pod。箭头上的*控制器*一词表明它是负责管理 `web-a` 的属主。
    - ask:
        en: You change the label of `web-a` to `app=debug`. What does the ReplicaSet do?
        zh: 你把 `web-a` 的标签改为 `app=debug`。ReplicaSet 会怎么做？
      options:
        - label: { en: "Label it `app=debug`", zh: "把标签改为 `app=debug`" }
          after: 1s
          kubectl: kubectl label pod web-a app=debug --overwrite
      count: created Pod *
      choices:
        - value: 0
          label: { en: "Nothing, because it still owns `web-a`", zh: "什么也不做，因为 `web-a` 仍然属于它" }
          why:
            en: A ReplicaSet gives up a Pod that does not match its selector.
            zh: 与选择算符不匹配的 Pod，ReplicaSet 会放弃。
        - value: 1
          label: { en: It creates another Pod, zh: 再创建一个 Pod }
      why:
        en: It wants one Pod with `app=web`, and has none.
        zh: 它需要一个带有 `app=web` 的 Pod，却一个也没有。
    - heading: { en: A Pod that stops matching is released, zh: 不再匹配的 Pod 会被释放 }
      at: 30s
      say:
        en: "`web-a` no longer matches, so the ReplicaSet has **released** it. The Pod runs on without an owner, and you can debug it undisturbed."
        zh: "`web-a` 不再匹配，所以 ReplicaSet **释放**了它。这个 Pod 没了属主，继续运行，你可以不受打扰地调试它。"
      assert: [{ has: [{ ref: Pod shop/web-a, with: { metadata: { ownerReferences: [], deletionTimestamp: null } } }] }]
    - ask:
        en: The ReplicaSet has released `web-a` and created a replacement. You label `web-a` with `app=web` again. How many Pods does the ReplicaSet delete?
        zh: ReplicaSet 已经释放了 `web-a`，并创建了替代的 Pod。你把 `web-a` 的标签改回 `app=web`。ReplicaSet 会删除几个 Pod？
      options:
        - label: { en: "Label it `app=web`", zh: "把标签改回 `app=web`" }
          kubectl: kubectl label pod web-a app=web --overwrite
      count: terminating Pod *
      choices:
        - value: 0
          why:
            en: The ReplicaSet takes `web-a` back, and two Pods are one more than `replicas`.
            zh: ReplicaSet 会收回 `web-a`，而两个 Pod 比 `replicas` 多了一个。
        - 1
        - value: 2
          why:
            en: It deletes only the surplus, and it still wants one Pod.
            zh: 它只删除多余的部分，仍然需要保留一个 Pod。
      why:
        en: A ReplicaSet *adopts* every matching Pod that has no controller, whoever created it.
        zh: 只要 Pod 匹配又没有控制器，ReplicaSet 就会*收养*它，无论它是谁创建的。
    - heading: { en: An adopted Pod can push out another, zh: 被收养的 Pod 可能挤掉别的 Pod }
      at: terminating Pod *
      say:
        en: The ReplicaSet **adopted** `web-a`, and deleted the much newer Pod. Any stray Pod with a matching label can push out a real one in this way.
        zh: ReplicaSet **收养**了 `web-a`，并删除了明显较新的那个 Pod。任何标签碰巧匹配的 Pod，都可能这样挤掉正常的 Pod。
      assert: [{ keeps: [Pod shop/web-a] }]
    - at: removed Pod *
      ask:
        en: You create a second ReplicaSet, `copy`, that also wants one Pod with `app=web`. What does `copy` do?
        zh: 你再创建一个 ReplicaSet `copy`，它同样需要一个带有 `app=web` 的 Pod。`copy` 会怎么做？
      options:
        - label: { en: "Create `copy`", zh: "创建 `copy`" }
          command: kubectl create -f copy.yaml
          after: 1s
          actions:
            - create: { apiVersion: apps/v1, kind: ReplicaSet, metadata: { name: copy, namespace: shop }, spec: *spec }
      count: created Pod *
      choices:
        - value: 0
          label: { en: "It adopts `web-a`", zh: "收养 `web-a`" }
          why:
            en: "`web-a` already has a controller. A matching label is not enough."
            zh: "`web-a` 已经有控制器了，光是标签匹配还不够。"
        - value: 1
          label: { en: It creates its own Pod, zh: 创建自己的 Pod }
      why:
        en: "An object can have many owners, but only one with `controller: true`. Other controllers leave it alone."
        zh: "一个对象可以有多个属主，但只有一个能带 `controller: true`。其他控制器不会去动它。"
    - at: 90s
      say:
        en: Now delete `web`. If you **orphan** its Pod, the Pod stays and only loses its owner.
        zh: 现在请删除 `web`。如果**孤立**它的 Pod，这个 Pod 就会保留，只是失去属主。
      options:
        - label: { en: Delete it and orphan its Pod, zh: 删除它并孤立其 Pod }
          on: ReplicaSet shop/web
          kubectl: kubectl delete replicaset web --cascade=orphan
        - label: { en: Delete it with its Pod, zh: 连同 Pod 一起删除 }
          on: ReplicaSet shop/web
          kubectl: kubectl delete replicaset web
          steps:
            - at: terminating Pod shop/web-a
              say:
                en: The collector deletes `web-a`. The Pod keeps its controller reference to the end, so `copy` never adopts it.
                zh: 垃圾收集器删除了 `web-a`。这个 Pod 直到最后都带着控制器引用，所以 `copy` 不会收养它。
              assert: [{ never: referenceAdded, at: ">= 90s" }]
    - heading: { en: An orphaned Pod can get a new controller, zh: 被孤立的 Pod 可以有新的控制器 }
      at: terminating Pod *
      say:
        en: "`web-a` has lost its controller, so `copy` adopts it at once, and deletes its surplus Pod."
        zh: "`web-a` 失去了控制器，于是 `copy` 立即收养了它，并删除了多余的 Pod。"
      assert: [{ has: [{ ref: Pod shop/web-a, with: { metadata: { ownerReferences: [{ name: copy }] } } }] }]
    - say:
        en: Start again with Pods that you created by hand. `stray-1` and `stray-2` have `app=web`. Create `copy` with different numbers of replicas.
        zh: 重新开始：这次先有几个你手动创建的 Pod，其中 `stray-1` 和 `stray-2` 带有 `app=web`。请用不同的副本数创建 `copy`。
      goals:
        - say: { en: No Pod is created or deleted, zh: 没有 Pod 被创建或删除 }
          has: [{ ref: Pod *, count: 3 }]
      slider:
        label: { en: "`replicas` of `copy`", zh: "`copy` 的 `replicas`" }
        default: 3
        values:
          - value: 0
            say:
              en: "`copy` adopts the strays only to delete them."
              zh: "`copy` 收养了这两个 Pod，紧接着就把它们删除了。"
            assert: [{ happens: referenceAdded, times: 2 }, { happens: removed Pod shop/stray-*, times: 2 }]
          - value: 1
            say: { en: "`copy` adopts both strays, and deletes one.", zh: "`copy` 收养了两个游离的 Pod，并删除其中一个。" }
            assert: [{ happens: removed Pod shop/stray-*, times: 1 }]
          - value: 2
            say: { en: The strays are all that `copy` needs., zh: 游离的 Pod 正好满足 `copy` 的需要。 }
            assert: [{ never: created Pod * }]
          - { value: 3, say: &rest { en: "`copy` adopts both strays, and creates the rest.", zh: "`copy` 收养了两个游离的 Pod，并创建其余的。" } }
          - { value: 4, say: *rest }
        set:
          objects:
            - apiVersion: v1
              kind: Pod
              metadata: { name: stray-1, namespace: shop, labels: { app: web } }
              spec: *pod
              status: *ready
            - apiVersion: v1
              kind: Pod
              metadata:
                name: stray-2
                namespace: shop
                labels: { app: web }
                # A ReplicaSet chooses at random between Pods of about the same age.
                annotations: { controller.kubernetes.io/pod-deletion-cost: "-1" }
              spec: *pod
              status: *ready
            - apiVersion: v1
              kind: Pod
              metadata: { name: debug, namespace: shop, labels: { app: debug } }
              spec: *pod
              status: *ready
        after: 1s
        actions:
          - create:
              apiVersion: apps/v1
              kind: ReplicaSet
              metadata: { name: copy, namespace: shop }
              spec: { replicas: $value, selector: { matchLabels: { app: web } }, template: *template }
        plot: { label: { en: Pods created, zh: 新建的 Pod 数 }, count: created Pod * }
    - pictureOf: 7
      say:
        en: "**Recap.** The selector says which Pods a controller may have, and `controller: true` says which it does have. It adopts and releases Pods to make them agree."
        zh: "**小结。** 选择算符决定控制器可以拥有哪些 Pod，`controller: true` 则表明它实际拥有哪些。控制器通过收养和释放，让两者保持一致。"
  challenge:
    task:
      en: Replace ReplicaSet `web` with `next`, which wants one Pod with `app=web`. It must take over `web-a`. No Pod may be created or deleted.
      zh: 请用 ReplicaSet `next` 取代 `web`。`next` 需要一个带有 `app=web` 的 Pod，它必须接管 `web-a`。不能创建或删除任何 Pod。
    wait: 30s
    set:
      objects:
        - apiVersion: apps/v1
          kind: ReplicaSet
          metadata: { name: web, namespace: shop, uid: b27c }
          spec:
            replicas: 1
            selector: { matchLabels: &stable { app: web, track: stable } }
            template: { metadata: { labels: *stable }, spec: *pod }
        - apiVersion: v1
          kind: Pod
          metadata: { name: web-a, namespace: shop, labels: *stable, ownerReferences: *owned }
          spec: *pod
          status: *ready
        - apiVersion: v1
          kind: Pod
          metadata:
            name: test
            namespace: shop
            labels: { app: web }
            # A ReplicaSet chooses at random between Pods of about the same age.
            annotations: { controller.kubernetes.io/pod-deletion-cost: "-1" }
          spec: *pod
          status: *ready
    moves:
      - name: create
        label: { en: "Create ReplicaSet `next`", zh: "创建 ReplicaSet `next`" }
        command: kubectl create -f next.yaml
        actions:
          - create: { apiVersion: apps/v1, kind: ReplicaSet, metadata: { name: next, namespace: shop }, spec: *spec }
      - name: relabel
        label: { en: "Label it `app=debug`", zh: "把标签改为 `app=debug`" }
        on: Pod *
        kubectl: kubectl label pod $name app=debug --overwrite
    allow: { change: [Pod shop/*, ReplicaSet shop/web], delete: [ReplicaSet shop/web], owners: [ReplicaSet shop/next] }
    goals:
      - say: { en: "`web` is gone", zh: "`web` 已消失" }
        expect: [{ ref: ReplicaSet shop/web, fate: deleted }]
      - say: { en: "`next` adopts `web-a`", zh: "`next` 收养了 `web-a`" }
        has:
          - { ref: Pod shop/web-a, with: { metadata: { ownerReferences: [{ name: next, controller: true }] } } }
          - { ref: ReplicaSet shop/next, with: { metadata: { deletionTimestamp: null }, spec: { replicas: 1 } } }
      - say: { en: No Pod is created, zh: 没有创建 Pod }
        never: created Pod *
        why:
          en: A ReplicaSet controlled fewer Pods than it wanted, so it created one.
          zh: 某个 ReplicaSet 控制的 Pod 少于它需要的数量，于是创建了一个。
      - say: { en: Both Pods keep running, zh: 两个 Pod 都继续运行 }
        keeps: [Pod shop/web-a, Pod shop/test]
        why:
          en: A Pod is being deleted, either with its owner or as a ReplicaSet's surplus.
          zh: 有一个 Pod 正在被删除：要么是随属主一起删除，要么是 ReplicaSet 认为它多余。
    hint:
      en: When `next` appears, exactly one Pod must match its selector, and that Pod must have no controller.
      zh: "`next` 出现时，必须恰好有一个 Pod 与它的选择算符匹配，而且这个 Pod 不能有控制器。"
    why:
      en: This is how you replace a controller without restarting its Pods, for example to change a selector, which cannot be edited.
      zh: 这就是不重启 Pod 而替换控制器的方法，比如用来更换无法直接修改的选择算符。
    right:
      - [relabel Pod shop/test, kubectl delete replicaset web --cascade=orphan, create]
    wrong:
      - - relabel Pod shop/test
        - kubectl delete replicaset web --cascade=orphan
        - create
        - kubectl patch replicaset next --type=merge -p '{"metadata":{"finalizers":["example.com/hold"]}}'
        - kubectl delete replicaset next
      - do: [kubectl delete replicaset web --cascade=orphan, create]
        why:
          en: "`test` also matched and had no controller. `next` adopted both Pods, and deleted one."
          zh: "`test` 同样匹配，也没有控制器。`next` 收养了两个 Pod，然后删掉了一个。"
      - do: [relabel Pod shop/test, create]
        why:
          en: "`web` still controlled `web-a`, so `next` could not adopt it."
          zh: "`web-a` 仍由 `web` 控制，所以 `next` 无法收养它。"
      - [kubectl delete replicaset web]
