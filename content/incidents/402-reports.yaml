# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
until: 30m
objects:
  - { apiVersion: v1, kind: Node, metadata: { name: node-1 }, status: &up { conditions: [{ type: Ready, status: "True" }] } }
  - { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *up }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: cache, namespace: shop, uid: a1f3, creationTimestamp: &recent "2026-03-05T09:00:00Z" }
    spec:
      replicas: 1
      selector: { matchLabels: &cache { app: cache } }
      template: { metadata: { labels: *cache }, spec: { terminationGracePeriodSeconds: 5, containers: &containers [{ name: app, image: app }] } }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: report, namespace: shop, uid: b27c, creationTimestamp: &started "2026-03-05T03:00:00Z" }
    spec:
      replicas: 2
      selector: { matchLabels: &report { app: report } }
      template:
        metadata: { labels: *report }
        spec: { tolerations: &tolerations [{ operator: Exists, effect: NoExecute, tolerationSeconds: 300 }], containers: *containers }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: cache-h4x9d
      namespace: shop
      creationTimestamp: *recent
      labels: *cache
      ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: cache, uid: a1f3, controller: true }]
    spec: { nodeName: node-1, terminationGracePeriodSeconds: 5 }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: report-5tq8w
      namespace: shop
      creationTimestamp: *started
      labels: *report
      ownerReferences: &owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: report, uid: b27c, controller: true }]
    spec: { nodeName: node-1, tolerations: *tolerations }
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: report-m2v7c, namespace: shop, creationTimestamp: *started, labels: *report, ownerReferences: *owner }
    spec: { nodeName: node-2, tolerations: *tolerations }
    status: *ready

lesson:
  title:
    en: The month-end reports
    zh: 月末报表
  question:
    en: Why did the cache start again, and what is next?
    zh: 缓存为什么重新启动了？下一个会是谁？
  page:
    seen:
      - 'kubectl get pods'
      - 'cache-kbz7m   1/1  Running  0  60s'
      - 'report-5tq8w  1/1  Running  0  6h1m'
      - 'report-m2v7c  1/1  Running  0  6h1m'
  view: nodes
  hide: [rateLimiter]
  challenge:
    incident: true
    debrief: heartbeats
    task:
      en: "`cache` started again a minute ago, with no release and no crash. That is harmless, but the two `report` Pods are six hours into their work, and must not be next. Also, the platform team wants no new Pods on `node-1`, which they retire on Friday."
      zh: "`cache` 一分钟前重新启动了，既没有发布，也没有崩溃。这倒无妨，但两个 `report` Pod 已经算了六个小时，绝不能轮到它们。另外，平台团队周五要让 `node-1` 退役，不希望有新的 Pod 调度到它上面。"
    wait: 2m
    startAt: 70s
    set:
      actions:
        - { at: 10s, patch: { kind: Node, name: node-1, type: merge, spec: { taints: [{ key: retiring, effect: NoExecute }] } } }
    allow: { change: [Node node-1, Pod shop/report-*] }
    goals:
      - say: { en: Both `report` Pods keep running, zh: 两个 `report` Pod 都继续运行 }
        keeps: [Pod shop/report-5tq8w, Pod shop/report-m2v7c]
        why:
          en: A `report` Pod is being deleted, and its replacement starts the six hours again.
          zh: 有一个 `report` Pod 正在被删除，替代它的 Pod 要把六个小时的工作从头再做一遍。
      - say: { en: Nothing threatens them any more, zh: 它们不再受到威胁 }
        happens: evictionCancelled Pod shop/report-5tq8w
        why:
          en: Whatever removed the old `cache` Pod also applies to a `report` Pod, and you have not stopped it.
          zh: 移除旧 `cache` Pod 的原因同样作用于一个 `report` Pod，而你还没有阻止它。
      - say: { en: "`node-1` takes no new Pods", zh: "`node-1` 不接收新的 Pod" }
        has: [{ ref: Node node-1, with: { spec: { taints: [{ effect: NoSchedule }] } } }]
        why:
          en: "`node-1` must be closed to all new Pods, including new `report` Pods."
          zh: "`node-1` 必须拒绝所有新的 Pod，包括新的 `report` Pod。"
        hint:
          en: The reports are safe, but the scheduler can still put new Pods on `node-1`.
          zh: 报表安全了，但调度器仍然可以把新的 Pod 放到 `node-1` 上。
    hint:
      en: "`kubectl events` shows who removed the old `cache` Pod. Then describe the node that it ran on, and the Pod that is still there."
      zh: "`kubectl events` 会显示是谁移除了旧的 `cache` Pod。然后用 `describe` 查看它原来所在的节点，以及仍在那里的 Pod。"
    why:
      en: "`node-1` was tainted with the effect `NoExecute`, which also evicts running Pods. `cache` went at once, and `report` tolerated it for only 300 seconds. To keep only new Pods away, use `NoSchedule` or `kubectl cordon`."
      zh: "`node-1` 被打上了效果为 `NoExecute` 的污点，它连正在运行的 Pod 也会驱逐。`cache` 立即被驱逐，而 `report` 只能容忍 300 秒。如果只想挡住新的 Pod，应使用 `NoSchedule` 或 `kubectl cordon`。"
    right:
      - [kubectl events, kubectl describe node node-1, kubectl cordon node-1, &untaint "kubectl taint node node-1 retiring:NoExecute-"]
      - ["kubectl taint node node-1 retiring:NoSchedule", *untaint]
    wrong:
      - [wait 6m]
      - [*untaint]
      - do: [kubectl cordon node-1, wait 6m]
        why:
          en: A cordon keeps new Pods away, but does not stop what was already under way. The `report` Pod on `node-1` has lost its work.
          zh: 封锁只能挡住新的 Pod，阻止不了已经在进行的事情。`node-1` 上的 `report` Pod 丢失了它的工作。
      - [kubectl delete node node-1]
