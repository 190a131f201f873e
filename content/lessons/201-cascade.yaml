# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: a1f3 }
    spec: &spec
      replicas: 1
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: nginx }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: web-1
      namespace: shop
      uid: b27c
      labels: { app: web }
      ownerReferences:
        - { apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3, controller: true, blockOwnerDeletion: true }
    spec: *spec
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-1-a
      namespace: shop
      labels: { app: web }
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: b27c, controller: true, blockOwnerDeletion: true }
    spec: { nodeName: node-1, terminationGracePeriodSeconds: 30 }
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
actions:
  - delete: { kind: Deployment, namespace: shop, name: web, propagationPolicy: Background }
expect:
  objects:
    - { ref: Deployment shop/web, fate: deleted, at: 0s }
    - { ref: Pod shop/web-1-a, fate: deleted, at: ">= 30s" }

lesson:
  title:
    en: Background, foreground and orphan
    zh: 后台、前台与孤立删除
  question:
    en: How do I delete a Deployment but keep its Pods, or wait for them?
    zh: 删除 Deployment 时，如何保留 Pod 或等它们退出？
  variants:
    - name: background
      label: { en: Background, zh: "后台 `background`" }
    - name: foreground
      label: { en: Foreground, zh: "前台 `foreground`" }
      set:
        actions: [{ delete: { kind: Deployment, namespace: shop, name: web, propagationPolicy: Foreground } }]
    - name: orphan
      label: { en: Orphan, zh: "孤立 `orphan`" }
      set:
        actions: [{ delete: { kind: Deployment, namespace: shop, name: web, propagationPolicy: Orphan } }]
  steps:
    - heading: { en: Every deletion has a propagation policy, zh: 每次删除都有级联策略 }
      say:
        en: Here are three copies of one app, whose Pod takes 30 seconds to stop. You will delete each Deployment with a different *propagation policy*, which kubectl calls `--cascade`.
        zh: 这是同一个应用的三份副本，其中的 Pod 需要 30 秒才能停止。你将用不同的*级联策略*删除各个 Deployment，kubectl 中对应的选项是 `--cascade`。
      assert: [{ in: background, happens: removed Pod shop/web-1-a, at: 30s..31s }]
    - in: background
      ask:
        en: You delete the Deployment in the background, which is kubectl's default. Which object disappears first?
        zh: 你以后台方式删除 Deployment，这是 kubectl 的默认策略。哪个对象最先消失？
      assert: [{ happens: removed Deployment shop/web, at: 0s }]
      options:
        # Each variant's own action is the deletion.
        - label: { en: Delete all three, zh: 三个都删除 }
          command: kubectl delete deployment web --cascade=POLICY
      next: removed
      choices:
        - Deployment shop/web
        - value: ReplicaSet shop/web-1
          why:
            en: The garbage collector deletes the ReplicaSet only once its owner is gone.
            zh: 垃圾收集器要等属主消失之后，才会删除 ReplicaSet。
        - value: Pod shop/web-1-a
          why:
            en: The Pod is the last to be deleted, and it then needs time to stop.
            zh: Pod 是最后被删除的，之后还需要时间停止。
      why:
        en: The Deployment is gone at once, while its Pod still runs. The collector cleans up afterwards.
        zh: Deployment 立即消失，而它的 Pod 还在运行。垃圾收集器事后再清理。
    - at: finalizerAdded Deployment shop/web
      in: foreground
      ask:
        en: You delete the Deployment in the foreground. That adds a *finalizer*, a marker that keeps an object until some work is done. Which object disappears first?
        zh: 你以前台方式删除 Deployment。这会添加一个 *Finalizer*，这个标记把对象保留到某项工作完成为止。哪个对象最先消失？
      assert: [{ never: removed }, { in: orphan, never: removed }]
      next: removed
      choices:
        - value: Deployment shop/web
          why:
            en: The Deployment gets the first request, but it waits for the ReplicaSet.
            zh: Deployment 最先收到请求，但它要等待 ReplicaSet。
        - value: ReplicaSet shop/web-1
          why:
            en: The ReplicaSet is an owner too, so it waits for the Pod.
            zh: ReplicaSet 也是属主，所以它要等待 Pod。
        - Pod shop/web-1-a
      why:
        en: The requests travel down from the owner, and the objects disappear from the bottom up.
        zh: 删除请求从属主向下传递，对象则自下而上地消失。
    - heading: { en: Foreground deletion waits for the dependents, zh: 前台删除会等待依赖对象 }
      at: removed Pod shop/web-1-a
      in: foreground
      say:
        en: "In the foreground, the Pod goes first, but no sooner than in the background. Each owner waited for the thick arrow below it, a reference with `blockOwnerDeletion: true`."
        zh: "前台删除时 Pod 最先消失，但并不比后台删除时更快。属主们各自等待着下方的粗箭头，也就是带有 `blockOwnerDeletion: true` 的引用。"
      assert:
        - { in: background, happens: removed Pod shop/web-1-a, at: 30060ms }
        - { in: foreground, happens: removed Pod shop/web-1-a, at: 30060ms }
        - { in: foreground, never: removed ReplicaSet shop/web-1 }
    - at: end
      in: foreground
      say:
        en: Nothing blocks the ReplicaSet now, so the collector removes its finalizer. The Deployment goes last, so a script that waits for it must allow for the Pod's grace period.
        zh: ReplicaSet 不再被阻塞，垃圾收集器移除了它的 Finalizer。Deployment 最后消失，所以等待它的脚本必须把 Pod 的宽限期考虑在内。
      assert:
        - { happens: finalizerRemoved ReplicaSet shop/web-1, after: removed Pod shop/web-1-a }
        - { happens: removed Deployment shop/web, after: removed ReplicaSet shop/web-1 }
    - heading: { en: Orphan deletion keeps the dependents, zh: 孤立删除会保留依赖对象 }
      at: 31s
      in: orphan
      focus: [ReplicaSet shop/web-1, Pod shop/web-1-a]
      say:
        en: With `orphan`, the collector only removed the ReplicaSet's reference, and then let the Deployment go. That cuts one level, so the Pod still runs, and still belongs to the ReplicaSet.
        zh: 使用 `orphan` 时，垃圾收集器只移除了 ReplicaSet 的引用，然后就让 Deployment 消失。这只切断一层，所以 Pod 仍在运行，也仍然属于 ReplicaSet。
      assert:
        - { happens: finalizerRemoved Deployment shop/web, after: referenceRemoved ReplicaSet shop/web-1 }
        - { has: [{ ref: Pod shop/web-1-a, with: { metadata: { ownerReferences: [{ name: web-1 }] } } }] }
    - pictureOf: 4
      say:
        en: "**Recap.** Background deletion removes the owner first, and foreground deletion removes it last. Orphan deletion removes nothing but the owner."
        zh: "**小结。** 后台删除最先移除属主，前台删除最后移除属主，孤立删除则只移除属主。"
      assert:
        - { in: background, happens: removed Deployment shop/web, before: removed Pod shop/web-1-a }
        - { in: foreground, happens: removed Deployment shop/web, after: removed Pod shop/web-1-a }
        - { in: orphan, keeps: [ReplicaSet shop/web-1, Pod shop/web-1-a] }
  challenge:
    task:
      en: You want to debug this Pod with no controller managing it. Remove the Deployment *and* the ReplicaSet, but keep the Pod.
      zh: 你想在没有控制器干预的情况下调试这个 Pod。请把 Deployment 和 ReplicaSet *都*删除，但保留 Pod。
    wait: 30s
    allow: { change: ["* shop/web*"], delete: [Deployment shop/web, ReplicaSet shop/web-*] }
    goals:
      - say: { en: The Deployment and the ReplicaSet are gone, zh: Deployment 和 ReplicaSet 都已消失 }
        expect:
          - { ref: Deployment shop/web, fate: deleted }
          - { ref: ReplicaSet shop/web-1, fate: deleted }
      - say: { en: The Pod keeps running, zh: Pod 继续运行 }
        keeps: [Pod shop/web-1-a]
        why:
          en: The Pod is being deleted. To keep running, it has to be released from its ReplicaSet first.
          zh: Pod 正在被删除。要让它继续运行，必须先让它脱离 ReplicaSet。
      - say: { en: No replacement is created, zh: 没有创建任何替代对象 }
        never: created * shop/web-*
        why:
          en: An owner that still exists replaces the dependent that it has lost.
          zh: 只要属主还在，它就会为失去的依赖对象创建替代品。
    hint:
      en: "`--cascade=orphan` cuts one level. What does a Deployment do when its ReplicaSet disappears?"
      zh: "`--cascade=orphan` 只断开一层关系。想一想：ReplicaSet 消失后，Deployment 会做什么？"
    why:
      en: The Pod survived because its ReplicaSet orphaned it. The Deployment had to go too, or it would have created a new ReplicaSet.
      zh: Pod 得以保留，是因为它的 ReplicaSet 将它孤立了。Deployment 也必须删除，否则它会创建新的 ReplicaSet。
    right:
      - [kubectl delete deployment web --cascade=orphan, kubectl delete replicaset web-1 --cascade=orphan]
    wrong:
      - - kubectl patch pod web-1-a -p '{"metadata":{"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Typo","name":"x","uid":"x"}]}}'
        - kubectl delete deployment web
      - do: [kubectl delete deployment web --cascade=orphan, kubectl delete replicaset web-1]
        why:
          en: Orphaning the ReplicaSet did not change the Pod. It still belonged to the ReplicaSet.
          zh: 孤立 ReplicaSet 并不会改变 Pod，它仍然属于 ReplicaSet。
      - do: [kubectl delete replicaset web-1 --cascade=orphan]
        why:
          en: The Deployment still wanted a ReplicaSet, so it created one.
          zh: Deployment 仍然需要一个 ReplicaSet，于是又创建了一个。
