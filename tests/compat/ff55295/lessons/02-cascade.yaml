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
      label: { en: Background, zh: 后台 }
    - name: foreground
      label: { en: Foreground, zh: 前台 }
      set:
        actions: [{ delete: { kind: Deployment, namespace: shop, name: web, propagationPolicy: Foreground } }]
    - name: orphan
      label: { en: Orphan, zh: 孤立 }
      set:
        actions: [{ delete: { kind: Deployment, namespace: shop, name: web, propagationPolicy: Orphan } }]
  steps:
    - say:
        en: Here are three copies of one app, whose Pod takes 30 seconds to stop. You delete each Deployment with a different `--cascade` option.
        zh: 这是同一个应用的三份副本，其中的 Pod 需要 30 秒才能停止。你分别用不同的 `--cascade` 选项删除各个 Deployment。
    - at: request Deployment shop/web
      say:
        en: Background is kubectl's default. That Deployment is gone at once, while its Pod still runs.
        zh: 后台删除是 kubectl 的默认方式。Deployment 立即消失，而它的 Pod 还在运行。
    - in: foreground
      say:
        en: The other two Deployments are Terminating. Each has a finalizer, a marker that keeps it until the garbage collector has done some work.
        zh: 另外两个 Deployment 处于 Terminating 状态。它们各带有一个 Finalizer：在垃圾收集器完成工作之前，这个标记会让对象保留下来。
    - in: foreground
      ask:
        en: With foreground deletion, which object disappears first?
        zh: 前台删除时，哪个对象最先消失？
      next: removed
      why:
        en: Each owner waits for its dependents. The delete requests travel from the owner to the Pod, and the objects disappear in the opposite order.
        zh: 每个属主都要等待自己的依赖对象。删除请求从属主一路传到 Pod，对象则按相反的顺序消失。
    - in: orphan
      ask:
        en: With orphan deletion, which objects lose an owner reference?
        zh: 孤立删除时，哪些对象会失去属主引用？
      all: referenceRemoved
      why:
        en: Orphaning affects only direct dependents. The Pod's owner is the ReplicaSet, which nobody deleted.
        zh: 孤立只影响直接的依赖对象。Pod 的属主是 ReplicaSet，而 ReplicaSet 并没有被删除。
    - at: removed ReplicaSet shop/web-1
      in: background
      say:
        en: 'Background: the ReplicaSet''s owner is gone, so the collector deletes the ReplicaSet.'
        zh: 后台：ReplicaSet 的属主已经消失，所以垃圾收集器删除了它。
    - at: terminating ReplicaSet shop/web-1
      in: foreground
      say:
        en: 'Foreground: the collector passes the policy on. The ReplicaSet gets its own `foregroundDeletion` finalizer.'
        zh: 前台：垃圾收集器把删除策略传递下去，ReplicaSet 也得到了 `foregroundDeletion` Finalizer。
    - at: removed Deployment shop/web
      in: orphan
      say:
        en: 'Orphan: the collector removes the ReplicaSet''s owner reference, then the `orphan` finalizer. The Deployment disappears alone.'
        zh: 孤立：垃圾收集器先移除 ReplicaSet 的属主引用，再移除 `orphan` Finalizer。只有 Deployment 消失了。
    - at: terminating Pod shop/web-1-a
      say:
        en: With both background and foreground deletion, the Pod starts to stop within the first second. Neither policy stops it faster.
        zh: 无论后台还是前台删除，Pod 都在第一秒内开始停止。哪种策略都不会让它停得更快。
    - in: foreground
      say:
        en: 'A foreground owner waits only for references with `blockOwnerDeletion: true`. The Deployment and ReplicaSet controllers set that for you.'
        zh: '前台删除的属主只等待带有 `blockOwnerDeletion: true` 的引用。Deployment 和 ReplicaSet 控制器会自动设置该字段。'
    - at: removed Pod shop/web-1-a
      say:
        en: Both Pods have stopped. With background deletion, the Pod outlived its Deployment by 30 seconds.
        zh: 两个 Pod 都停止了。在后台删除中，Pod 比它的 Deployment 多存在了 30 秒。
    - at: removed ReplicaSet shop/web-1
      in: foreground
      say:
        en: 'Foreground: nothing blocks the ReplicaSet now, so the collector removes its finalizer. The Deployment is next.'
        zh: 前台：ReplicaSet 不再被阻塞，垃圾收集器移除了它的 Finalizer。接下来轮到 Deployment。
    - at: end
      say:
        en: Only foreground deletion keeps the Deployment until its Pods are gone. Background cleans up afterwards, and orphan leaves them running.
        zh: 只有前台删除会把 Deployment 保留到 Pod 消失之后。后台删除是事后清理，孤立删除则让 Pod 继续运行。
  challenge:
    task:
      en: You want to debug this Pod with no controller managing it. Remove the Deployment *and* the ReplicaSet, but keep the Pod. Their controllers are running.
      zh: 你想在没有控制器干预的情况下调试这个 Pod。请把 Deployment 和 ReplicaSet *都*删除，但保留 Pod。注意，它们的控制器正在运行。
    set:
      controllers: [garbagecollector, kubelet, deployment, replicaset]
    goals:
      - say:
          en: The Deployment and the ReplicaSet are gone
          zh: Deployment 和 ReplicaSet 都已消失
        expect:
          - { ref: Deployment shop/web, fate: deleted }
          - { ref: ReplicaSet shop/web-1, fate: deleted }
      - say:
          en: The Pod keeps running
          zh: Pod 继续运行
        keeps: [Pod shop/web-1-a]
      - say:
          en: No replacement is created
          zh: 没有创建任何替代对象
        never: created
    hint:
      en: '`--cascade=orphan` cuts one level. What does a Deployment do when its ReplicaSet disappears?'
      zh: '`--cascade=orphan` 只断开一层关系。想一想：ReplicaSet 消失后，Deployment 会做什么？'
    why:
      en: You orphaned one level at a time, starting with the Deployment. In the other order, it would have created a new ReplicaSet.
      zh: 你从 Deployment 开始逐层孤立。如果顺序相反，Deployment 会创建新的 ReplicaSet。
    right:
      - [kubectl delete deployment web --cascade=orphan, kubectl delete replicaset web-1 --cascade=orphan]
    wrong:
      - [kubectl delete deployment web --cascade=orphan, kubectl delete replicaset web-1]
      - [kubectl delete replicaset web-1 --cascade=orphan, kubectl delete deployment web --cascade=orphan]
