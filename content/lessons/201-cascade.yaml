# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
  hide: [legend]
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
        en: When you delete a Deployment, you may want to wait for its Pods, or to keep them. You choose with a *propagation policy*, which kubectl calls `--cascade`. You will delete the same app with each of the three policies. The app's Pod takes 30 seconds to stop.
        zh: 删除 Deployment 时，你可能想等它的 Pod 退出，也可能想保留它们。这由*级联策略*决定，kubectl 中对应的选项是 `--cascade`。你将分别用三种策略删除同一个应用。应用的 Pod 需要 30 秒才能停止。
      assert: [{ in: background, happens: removed Pod shop/web-1-a, at: 30s..31s }]
    - in: background
      ask:
        en: You delete the Deployment with the *background* policy, which is kubectl's default. Which object disappears first?
        zh: 你用*后台*策略删除 Deployment，这是 kubectl 的默认策略。哪个对象最先消失？
      assert: [{ happens: removed Deployment shop/web, at: 0s }]
      options:
        # Each variant's own action is the deletion.
        - label: { en: Delete the Deployment, zh: 删除 Deployment }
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
        en: The Deployment is gone at once, while its Pod still runs. The garbage collector deletes the ReplicaSet and the Pod afterwards.
        zh: Deployment 立即消失，而它的 Pod 还在运行。垃圾收集器随后才删除 ReplicaSet 和 Pod。
    - at: finalizerAdded Deployment shop/web
      in: foreground
      ask:
        en: You delete the Deployment with the *foreground* policy. The Deployment gets a lock, called a *finalizer*, which keeps an object until some work is done. Which object disappears first?
        zh: 你用*前台*策略删除 Deployment。Deployment 会得到一把锁，称为 *Finalizer*，它把对象保留到某项工作完成为止。哪个对象最先消失？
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
        en: The garbage collector marks the ReplicaSet as Terminating, and then the Pod. Each owner waits for its dependent, so the objects disappear from the bottom up.
        zh: 垃圾收集器先把 ReplicaSet 标记为 Terminating，再标记 Pod。每个属主都要等待自己的依赖对象，所以对象自下而上地消失。
    - heading: { en: Foreground deletion waits for the dependents, zh: 前台删除会等待依赖对象 }
      at: removed Pod shop/web-1-a
      in: foreground
      say:
        en: "The Pod takes 30 seconds to stop with both the background and the foreground policy. In the foreground, its owners wait for it. A dependent *blocks* its owner like this if its owner reference has `blockOwnerDeletion: true`, as both references here do."
        zh: "无论采用后台还是前台策略，Pod 都需要 30 秒才能停止。采用前台策略时，它的属主会等待它。如果属主引用带有 `blockOwnerDeletion: true`，依赖对象就会这样*阻塞*属主，这里的两个引用都是如此。"
      assert:
        - { in: background, happens: removed Pod shop/web-1-a, at: 30060ms }
        - { in: foreground, happens: removed Pod shop/web-1-a, at: 30060ms }
        - { in: foreground, never: removed ReplicaSet shop/web-1 }
    - at: end
      in: foreground
      say:
        en: Once the Pod is gone, the garbage collector removes the ReplicaSet's finalizer, and then the Deployment's finalizer. The Deployment disappears last, so a script that waits for the Deployment also waits for the Pod to stop.
        zh: Pod 消失后，垃圾收集器先移除 ReplicaSet 的 Finalizer，再移除 Deployment 的 Finalizer。Deployment 最后消失，所以等待 Deployment 的脚本也就等到了 Pod 停止。
      assert:
        - { happens: finalizerRemoved ReplicaSet shop/web-1, after: removed Pod shop/web-1-a }
        - { happens: removed Deployment shop/web, after: removed ReplicaSet shop/web-1 }
    - heading: { en: Orphan deletion keeps the dependents, zh: 孤立删除会保留依赖对象 }
      at: 31s
      in: orphan
      pin: { Pod shop/web-1-a: "metadata.ownerReferences[0].name" }
      say:
        en: With the *orphan* policy, the garbage collector only removed the ReplicaSet's owner reference, and then let the Deployment go. The Pod's owner reference is unchanged, so the Pod still runs, and still belongs to the ReplicaSet.
        zh: 采用*孤立*策略时，垃圾收集器只移除了 ReplicaSet 的属主引用，然后就让 Deployment 消失。Pod 的属主引用没有变，所以 Pod 仍在运行，也仍然属于 ReplicaSet。
      assert:
        - { happens: finalizerRemoved Deployment shop/web, after: referenceRemoved ReplicaSet shop/web-1 }
        - { has: [{ ref: Pod shop/web-1-a, with: { metadata: { ownerReferences: [{ name: web-1 }] } } }] }
    - pictureOf: 4
      in: foreground
      say:
        en: "**Recap.** Background deletion removes the owner first, and foreground deletion removes it last. Orphan deletion removes nothing but the owner."
        zh: "**小结。** 后台删除最先移除属主，前台删除最后移除属主，孤立删除则只移除属主。"
      assert:
        - { in: background, happens: removed Deployment shop/web, before: removed Pod shop/web-1-a }
        - { in: foreground, happens: removed Deployment shop/web, after: removed Pod shop/web-1-a }
        - { in: orphan, keeps: [ReplicaSet shop/web-1, Pod shop/web-1-a] }
  challenge:
    task:
      en: You want to debug this Pod while no controller manages it. Delete the Deployment *and* the ReplicaSet, but keep the Pod. Nothing may be created to replace them.
      zh: 你想在没有控制器干预的情况下调试这个 Pod。请把 Deployment 和 ReplicaSet *都*删除，但保留 Pod。不能有新对象被创建出来替代它们。
    wait: 30s
    allow:
      change: ["* shop/web*"]
      delete: [Deployment shop/web, ReplicaSet shop/web-*]
      # A goal keeps the Pod running, whatever its labels are.
      minReady: { Deployment shop/web: 0 }
    goals:
      - say: { en: The Deployment and the ReplicaSet are gone, zh: Deployment 和 ReplicaSet 都已消失 }
        expect:
          - { ref: Deployment shop/web, fate: deleted }
          - { ref: ReplicaSet shop/web-1, fate: deleted }
      - say: { en: The Pod keeps running, zh: Pod 继续运行 }
        keeps: [Pod shop/web-1-a]
        why:
          en: The Pod is being deleted. To keep running, the Pod must lose its owner reference before the ReplicaSet is gone.
          zh: Pod 正在被删除。要继续运行，Pod 必须在 ReplicaSet 消失之前去掉属主引用。
      - say: { en: No replacement is created, zh: 没有创建任何替代对象 }
        never: created * shop/web-*
        why:
          en: A Deployment or ReplicaSet lost its dependent while it still existed, so it created a replacement.
          zh: Deployment 或 ReplicaSet 还存在时就失去了依赖对象，于是它创建了一个替代对象。
    hint:
      en: "`--cascade=orphan` frees only an object's direct dependents. The order matters too: what does a Deployment do when its ReplicaSet disappears?"
      zh: "`--cascade=orphan` 只放开对象的直接依赖对象。顺序也很重要：ReplicaSet 消失后，Deployment 会做什么？"
    why:
      en: The Pod survived because it lost its owner reference. The Deployment had to go too, or it would have created a new ReplicaSet.
      zh: Pod 得以保留，是因为它去掉了属主引用。Deployment 也必须删除，否则它会创建新的 ReplicaSet。
    right:
      - [kubectl delete deployment web --cascade=orphan, kubectl delete replicaset web-1 --cascade=orphan]
    wrong:
      - - kubectl patch pod web-1-a -p '{"metadata":{"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Typo","name":"x","uid":"x"}]}}'
        - kubectl delete deployment web
      - do: [kubectl delete deployment web --cascade=orphan, kubectl delete replicaset web-1]
        why:
          en: Orphaning the ReplicaSet did not change the Pod. The Pod still belonged to the ReplicaSet, and is deleted with it.
          zh: 孤立 ReplicaSet 并不会改变 Pod。Pod 仍然属于 ReplicaSet，所以随它一起被删除。
      - do: [kubectl delete replicaset web-1 --cascade=orphan]
        why:
          en: The Deployment still wanted a ReplicaSet, so it created one.
          zh: Deployment 仍然需要一个 ReplicaSet，于是又创建了一个。
