# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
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
    en: When a Deployment is gone, are its Pods gone too?
    zh: Deployment 消失时，它的 Pod 也消失了吗？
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
    - say:
        en: Here are three copies of one app, whose Pod takes 30 seconds to stop. Delete each Deployment with a different `--cascade` option.
        zh: 这是同一个应用的三份副本，其中的 Pod 需要 30 秒才能停止。请分别用不同的 `--cascade` 选项删除各个 Deployment。
      assert: [{ in: background, happens: removed Pod shop/web-1-a, at: 30s..31s }]
      options:
        # Each variant's own action is the deletion.
        - label: { en: Delete all three, zh: 三个都删除 }
          command: kubectl delete deployment web --cascade=POLICY
    - at: request Deployment shop/web
      in: background
      say:
        en: Background is kubectl's default. That Deployment is gone at once, while its Pod still runs.
        zh: 后台删除是 kubectl 的默认方式。Deployment 立即消失，而它的 Pod 还在运行。
      assert:
        - { happens: removed Deployment shop/web }
        - { keeps: [Pod shop/web-1-a] }
    - at: finalizerAdded Deployment shop/web
      in: foreground
      ask:
        en: The marker `foregroundDeletion`, a *finalizer*, keeps an owner until its dependents are gone. They are deleted in the same way. Which object disappears first?
        zh: '`foregroundDeletion` 这个标记是一个 *Finalizer*，它把属主保留到依赖对象消失为止。依赖对象也以同样的方式删除。哪个对象最先消失？'
      assert: [{ happens: removed Deployment shop/web, at: ">= 0s", after: removed ReplicaSet shop/web-1 }]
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
    - at: finalizerAdded Deployment shop/web
      in: orphan
      ask:
        en: The `orphan` finalizer keeps an owner until no object refers to it any more. Which objects will lose an owner reference?
        zh: '`orphan` Finalizer 把属主保留到不再有对象引用它为止。哪些对象会失去属主引用？'
      assert: [{ happens: removed Deployment shop/web, at: ">= 0s", after: referenceRemoved }]
      all: referenceRemoved
      choices:
        - value: ReplicaSet shop/web-1
          why:
            en: The ReplicaSet refers to the Deployment, so its reference has to go.
            zh: ReplicaSet 引用了 Deployment，所以这个引用必须移除。
        - value: Pod shop/web-1-a
          why:
            en: The Pod refers to the ReplicaSet, which nobody deleted.
            zh: Pod 引用的是 ReplicaSet，而 ReplicaSet 并没有被删除。
      why:
        en: Orphaning affects only direct dependents.
        zh: 孤立只影响直接的依赖对象。
    - at: removed Deployment shop/web
      in: orphan
      say:
        en: "Orphan: the garbage collector removes the ReplicaSet's reference, and then the finalizer. The Deployment disappears alone."
        zh: 孤立：垃圾收集器先移除 ReplicaSet 的引用，再移除 Finalizer。只有 Deployment 消失了。
      assert:
        - { happens: finalizerRemoved Deployment shop/web, after: referenceRemoved }
        - { keeps: [ReplicaSet shop/web-1, Pod shop/web-1-a] }
    - at: terminating Pod shop/web-1-a
      say:
        en: With background and with foreground deletion, the Pod starts to stop within a second. Neither policy stops it faster.
        zh: 无论后台还是前台删除，Pod 都在一秒内开始停止。哪种策略都不会让它停得更快。
      assert:
        - { in: background, happens: terminating Pod shop/web-1-a, at: "< 1s" }
        - { in: foreground, happens: terminating Pod shop/web-1-a, at: "< 1s" }
    - at: 1s
      in: foreground
      say:
        en: "But the foreground owners are still there. Each waits for the thick arrow below it, a reference with `blockOwnerDeletion: true`."
        zh: "但前台删除的属主都还在。它们各自等待下方的粗箭头，也就是带有 `blockOwnerDeletion: true` 的引用。"
      assert: [{ never: removed }]
      options:
        - label: { en: Wait 30 seconds, zh: 等待 30 秒 }
    - at: removed Pod shop/web-1-a
      say:
        en: Both Pods stop at the same time. In the background, the Pod outlived its Deployment by 30 seconds.
        zh: 两个 Pod 同时停止。在后台删除中，Pod 比它的 Deployment 多存在了 30 秒。
      assert:
        - { in: background, happens: removed Pod shop/web-1-a, at: 30060ms }
        - { in: foreground, happens: removed Pod shop/web-1-a, at: 30060ms }
        - { in: background, happens: removed Deployment shop/web, at: 0s }
    - at: removed ReplicaSet shop/web-1
      in: foreground
      say:
        en: "Foreground: nothing blocks the ReplicaSet now, so the collector removes its finalizer. The Deployment is next."
        zh: 前台：ReplicaSet 不再被阻塞，垃圾收集器移除了它的 Finalizer。接下来轮到 Deployment。
      assert:
        - { happens: finalizerRemoved ReplicaSet shop/web-1 }
        - { never: removed Deployment shop/web }
    - at: end
      in: foreground
      say:
        en: Only foreground deletion kept the Deployment until its Pod was gone. Background deletion removed it first, and cleaned up afterwards.
        zh: 只有前台删除会把 Deployment 保留到它的 Pod 消失为止。后台删除先移除 Deployment，事后再清理。
      assert:
        - { happens: removed Deployment shop/web, after: removed Pod shop/web-1-a }
        - { in: background, happens: removed Deployment shop/web, before: removed Pod shop/web-1-a }
    - in: orphan
      say:
        en: Orphaning deleted nothing but the Deployment. The ReplicaSet and its Pod keep running.
        zh: 孤立删除只删除了 Deployment，ReplicaSet 和它的 Pod 继续运行。
      assert: [{ keeps: [ReplicaSet shop/web-1, Pod shop/web-1-a] }]
  challenge:
    task:
      en: You want to debug this Pod with no controller managing it. Remove the Deployment *and* the ReplicaSet, but keep the Pod. Their controllers are running.
      zh: 你想在没有控制器干预的情况下调试这个 Pod。请把 Deployment 和 ReplicaSet *都*删除，但保留 Pod。注意，它们的控制器正在运行。
    wait: 30s
    set:
      controllers: [garbagecollector, kubelet, deployment, replicaset]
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
        never: created
        why:
          en: An owner that still exists replaces the dependent that it has lost.
          zh: 只要属主还在，它就会为失去的依赖对象创建替代品。
      - say: { en: The Pod has no owner, zh: Pod 没有属主 }
        has: [{ ref: Pod shop/web-1-a, with: { metadata: { ownerReferences: [] } } }]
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
