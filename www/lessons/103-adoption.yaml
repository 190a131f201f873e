# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
controllers: [garbagecollector, kubelet, replicaset]
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: b27c }
    spec: &spec
      replicas: 1
      selector: { matchLabels: { app: web } }
      template:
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
    en: Which Pods belong to a ReplicaSet?
    zh: 哪些 Pod 属于一个 ReplicaSet？
  show: [labels, controller]
  steps:
    - say:
        en: "This ReplicaSet wants one Pod that matches its selector. `controller: true` on the reference marks it as the owner that manages `web-a`. Change the Pod's label."
        zh: "这个 ReplicaSet 需要一个与其选择算符匹配的 Pod。引用上的 `controller: true` 表明它是负责管理 `web-a` 的属主。请修改这个 Pod 的标签。"
      options:
        - label: { en: "Label it `app=debug`", zh: "把标签改为 `app=debug`" }
          on: Pod shop/web-a
          after: 1s
          kubectl: kubectl label pod web-a app=debug --overwrite
    - at: request Pod shop/web-a
      ask:
        en: "`web-a` no longer matches, so the ReplicaSet will *release* it by removing its reference. What does the ReplicaSet do next?"
        zh: "`web-a` 不再匹配，所以 ReplicaSet 会移除自己的引用，*释放*这个 Pod。接下来 ReplicaSet 会做什么？"
      count: created Pod *
      choices:
        - value: 0
          label: { en: "Nothing, because `web-a` still runs", zh: "什么也不做，因为 `web-a` 还在运行" }
          why:
            en: A ReplicaSet counts only the Pods that it controls, and now it has none.
            zh: ReplicaSet 只统计由它控制的 Pod，而现在一个也没有了。
        - value: 1
          label: { en: It creates a Pod, zh: 创建一个 Pod }
      why:
        en: It wants one Pod and has none.
        zh: 它需要一个 Pod，却一个也没有。
    - at: created Pod *
      say:
        en: The ReplicaSet releases `web-a` with a PATCH. That leaves it a Pod short, so it creates another with a POST.
        zh: ReplicaSet 用一个 PATCH 请求释放 `web-a`。这样它就少了一个 Pod，于是再用 POST 创建一个。
    - at: 30s
      say:
        en: "`web-a` has no owner, so you can debug it undisturbed. Now give it its old label back."
        zh: "`web-a` 没有属主，你可以不受打扰地调试它。现在把它的标签改回去。"
      options:
        - label: { en: "Label it `app=web`", zh: "把标签改回 `app=web`" }
          on: Pod shop/web-a
          kubectl: kubectl label pod web-a app=web --overwrite
    - at: request Pod shop/web-a
      ask:
        en: A ReplicaSet *adopts* every Pod that matches its selector and has no controller, regardless of who created it. How many Pods will it then delete?
        zh: 只要 Pod 与选择算符匹配、又没有控制器，ReplicaSet 就会*收养*它，无论它是谁创建的。之后 ReplicaSet 会删除几个 Pod？
      count: terminating Pod *
      choices:
        - value: 0
          why:
            en: An adopted Pod counts like any other. Two Pods are one more than `replicas`.
            zh: 被收养的 Pod 和其他 Pod 一样计数。两个 Pod 比 `replicas` 多了一个。
        - 1
        - value: 2
          why:
            en: It deletes only the surplus, and it still wants one Pod.
            zh: 它只删除多余的部分，仍然需要保留一个 Pod。
      why:
        en: It now controls two Pods, and wants one.
        zh: 它现在控制着两个 Pod，而只需要一个。
    - at: terminating Pod *
      say:
        en: It adopts `web-a` and deletes the newer Pod. A stray Pod with the wrong label can push out a real one in this way.
        zh: 它收养了 `web-a`，并删除了较新的那个 Pod。一个误打了标签的 Pod 就可能这样挤掉正常的 Pod。
      options:
        - label: { en: Wait 30 seconds, zh: 等待 30 秒 }
    - at: removed Pod *
      say:
        en: Labels alone would be ambiguous if two selectors overlapped. Create a second ReplicaSet with the same selector.
        zh: 如果两个选择算符有重叠，光靠标签就分不清归属了。请再创建一个选择算符相同的 ReplicaSet。
      assert: [{ has: [{ ref: ReplicaSet *, count: 1 }] }]
      options:
        - label: { en: "Create `copy`", zh: "创建 `copy`" }
          command: kubectl create -f copy.yaml
          after: 1s
          actions:
            - create: { apiVersion: apps/v1, kind: ReplicaSet, metadata: { name: copy, namespace: shop }, spec: *spec }
    - at: created ReplicaSet shop/copy
      ask:
        en: "`copy` wants one Pod with `app=web`, and `web-a` has that label. What does `copy` do?"
        zh: "`copy` 需要一个带有 `app=web` 的 Pod，而 `web-a` 正好有这个标签。`copy` 会做什么？"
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
        en: Each ReplicaSet controls one Pod, and they do not fight. Only the controller reference keeps them apart. Take it away by deleting `web` and orphaning its Pod.
        zh: 两个 ReplicaSet 各控制一个 Pod，互不争抢。把它们区分开的只是控制器引用。请以孤立方式删除 `web`，去掉这个引用。
      options:
        - label: { en: Delete it and orphan, zh: 孤立删除 }
          on: ReplicaSet shop/web
          kubectl: kubectl delete replicaset web --cascade=orphan
    - at: terminating Pod *
      say:
        en: "`copy` adopts `web-a` at once, and deletes its surplus Pod. The selector says which Pods a controller may have. `controller: true` says which it does have."
        zh: "`copy` 立即收养了 `web-a`，并删除了多余的 Pod。选择算符决定控制器可以拥有哪些 Pod，`controller: true` 则表明它实际拥有哪些。"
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
