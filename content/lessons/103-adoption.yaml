# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
        en: A ReplicaSet can take over a Pod that you created, and even delete that Pod. The reason is that a ReplicaSet finds its Pods by their *labels*. This ReplicaSet wants one Pod whose labels match its **selector**, `app=web`.
        zh: ReplicaSet 可能接管你创建的 Pod，甚至把它删除。原因在于 ReplicaSet 是按*标签*寻找 Pod 的。这个 ReplicaSet 需要一个标签与其**选择算符** `app=web` 匹配的 Pod。
    - ask:
        en: The word *controller* on the arrow says that the ReplicaSet manages the Pod `web-a`. You change the label of that Pod to `app=debug`. What does the ReplicaSet do?
        zh: 箭头上的*控制器*一词表示 Pod `web-a` 由这个 ReplicaSet 管理。你把这个 Pod 的标签改为 `app=debug`。ReplicaSet 会怎么做？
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
        en: The ReplicaSet wants one Pod with `app=web`, and no Pod has that label any more.
        zh: ReplicaSet 需要一个带有 `app=web` 的 Pod，而现在没有任何 Pod 带有这个标签。
    - heading: { en: A Pod that stops matching is released, zh: 不再匹配的 Pod 会被释放 }
      at: 30s
      say:
        en: "`web-a` no longer matches the selector, so the ReplicaSet has **released** the Pod by removing its owner reference. The Pod keeps running without an owner, and you can debug it undisturbed."
        zh: "`web-a` 不再与选择算符匹配，所以 ReplicaSet 移除了它的属主引用，**释放**了这个 Pod。这个 Pod 没了属主，继续运行，你可以不受打扰地调试它。"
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
            en: The ReplicaSet takes `web-a` back. It now has two Pods, but wants only one.
            zh: ReplicaSet 会收回 `web-a`。这样它就有了两个 Pod，却只需要一个。
        - 1
        - value: 2
          why:
            en: The ReplicaSet still wants one Pod, so it deletes only the extra Pod.
            zh: ReplicaSet 仍然需要一个 Pod，所以只删除多出来的那一个。
      why:
        en: A ReplicaSet *adopts* every matching Pod that has no controller, whoever created it.
        zh: 只要 Pod 匹配又没有控制器，ReplicaSet 就会*收养*它，无论它是谁创建的。
    - heading: { en: An adopted Pod can push out another, zh: 被收养的 Pod 可能挤掉别的 Pod }
      at: terminating Pod *
      say:
        en: The ReplicaSet **adopted** `web-a`, and then had one Pod too many. It deleted the much newer Pod, which now has a *grace period* in which to shut down. An older stray Pod with a matching label can push out one of your real Pods in this way.
        zh: ReplicaSet **收养**了 `web-a`，于是多出了一个 Pod。它删除了明显较新的那个 Pod，后者现在有一段*宽限期*用来关闭。一个较旧的、标签碰巧匹配的 Pod，就可能这样挤掉你正常的 Pod。
      assert: [{ keeps: [Pod shop/web-a] }]
    - at: removed Pod *
      ask:
        en: The ReplicaSet `web` manages `web-a` again. You create a second ReplicaSet, `copy`, that also wants one Pod with `app=web`. What does `copy` do?
        zh: "`web-a` 重新由 ReplicaSet `web` 管理。你再创建一个 ReplicaSet `copy`，它同样需要一个带有 `app=web` 的 Pod。`copy` 会怎么做？"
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
        en: "A Pod can have many owners, but only one owner reference can have `controller: true`. No other ReplicaSet adopts a Pod that has such a reference."
        zh: "一个 Pod 可以有多个属主，但只有一个属主引用能带 `controller: true`。Pod 有了这样的引用，其他 ReplicaSet 就不会收养它。"
    - at: 90s
      say:
        en: Now delete the ReplicaSet `web`. Normally, the garbage collector would delete `web-a` too. If you choose to **orphan** the Pod instead, the Pod stays and only loses its owner reference.
        zh: 现在请删除 ReplicaSet `web`。通常，垃圾收集器会把 `web-a` 一并删除。如果你选择**孤立**这个 Pod，它就会保留，只是失去属主引用。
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
                en: The garbage collector deletes `web-a`. The Pod keeps its owner reference to the end, so `copy` never adopts the Pod.
                zh: 垃圾收集器删除了 `web-a`。这个 Pod 直到最后都带着属主引用，所以 `copy` 不会收养它。
              assert: [{ never: referenceAdded, at: ">= 90s" }]
    - heading: { en: An orphaned Pod can get a new controller, zh: 被孤立的 Pod 可以有新的控制器 }
      at: terminating Pod *
      say:
        en: "`web-a` has lost its controller, so `copy` adopts the Pod at once. Now `copy` has one Pod too many, and deletes the Pod that it had created itself."
        zh: "`web-a` 失去了控制器，于是 `copy` 立即收养了这个 Pod。这样 `copy` 就多出了一个 Pod，它删除了自己先前创建的那一个。"
      assert: [{ has: [{ ref: Pod shop/web-a, with: { metadata: { ownerReferences: [{ name: copy }] } } }] }]
    - say:
        en: Start again, with Pods that you created by hand. `stray-1` and `stray-2` have the label `app=web`, but `debug` does not. Choose how many Pods the new ReplicaSet `copy` asks for.
        zh: 重新开始：这次先有几个你手动创建的 Pod。`stray-1` 和 `stray-2` 带有标签 `app=web`，`debug` 则没有。请选择新的 ReplicaSet `copy` 要求几个 Pod。
      goals:
        - say: { en: No Pod is created or deleted, zh: 没有 Pod 被创建或删除 }
          has: [{ ref: Pod *, count: 3 }]
      slider:
        label: { en: "`replicas` of `copy`", zh: "`copy` 的 `replicas`" }
        default: 3
        values:
          - value: 0
            say:
              en: "`copy` adopts both stray Pods, and then deletes both."
              zh: "`copy` 收养了这两个 Pod，紧接着就把它们删除了。"
            assert: [{ happens: referenceAdded, times: 2 }, { happens: removed Pod shop/stray-*, times: 2 }]
          - value: 1
            say: { en: "`copy` adopts both stray Pods, and deletes one of them.", zh: "`copy` 收养了两个游离的 Pod，并删除其中一个。" }
            assert: [{ happens: removed Pod shop/stray-*, times: 1 }]
          - value: 2
            say: { en: "`copy` adopts both stray Pods, and needs no more.", zh: "`copy` 收养了两个游离的 Pod，不再需要更多。" }
            assert: [{ never: created Pod * }]
          - { value: 3, say: { en: "`copy` adopts both stray Pods, and creates a third.", zh: "`copy` 收养了两个游离的 Pod，并创建第三个。" } }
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
        en: "**Recap.** A ReplicaSet adopts each Pod that matches its selector and has no controller. It releases each of its Pods that stops matching. Then it creates or deletes Pods until it has the number that it wants."
        zh: "**小结。** ReplicaSet 会收养每个与其选择算符匹配、又没有控制器的 Pod，也会释放自己不再匹配的 Pod。然后它创建或删除 Pod，直到数量符合要求。"
  challenge:
    task:
      en: Replace the ReplicaSet `web` with a new ReplicaSet, `next`, which wants one Pod with `app=web`. `next` must take over the running Pod `web-a`. No Pod may be created or deleted.
      zh: 请用新的 ReplicaSet `next` 取代 ReplicaSet `web`。`next` 需要一个带有 `app=web` 的 Pod，并且必须接管正在运行的 Pod `web-a`。不能创建或删除任何 Pod。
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
    allow:
      change: [Pod shop/*, ReplicaSet shop/web]
      delete: [ReplicaSet shop/web]
      owners: [ReplicaSet shop/next]
      # A goal keeps the Pod running, whatever its labels are.
      minReady: { ReplicaSet shop/web: 0 }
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
          en: A ReplicaSet had fewer Pods than it wanted, so it created a Pod.
          zh: 某个 ReplicaSet 拥有的 Pod 少于它需要的数量，于是创建了一个 Pod。
      - say: { en: Both Pods keep running, zh: 两个 Pod 都继续运行 }
        keeps: [Pod shop/web-a, Pod shop/test]
        why:
          en: A Pod is being deleted, either because its owner is gone or because its ReplicaSet has too many Pods.
          zh: 有一个 Pod 正在被删除：要么是它的属主消失了，要么是它的 ReplicaSet 拥有的 Pod 太多。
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
          en: The Pod `test` also matched the selector, and had no controller. `next` adopted both Pods, and deleted one of them.
          zh: Pod `test` 同样与选择算符匹配，也没有控制器。`next` 收养了两个 Pod，然后删掉了其中一个。
      - do: [relabel Pod shop/test, create]
        why:
          en: "`web` still controlled `web-a`, so `next` could not adopt it."
          zh: "`web-a` 仍由 `web` 控制，所以 `next` 无法收养它。"
      - [kubectl delete replicaset web]
