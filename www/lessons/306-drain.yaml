# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
controllers: [kubelet, replicaset, nodelifecycle]
latency: { podStart: 12s }
until: 2m
objects:
  - &node1 { apiVersion: v1, kind: Node, metadata: { name: node-1 }, status: &up { conditions: [{ type: Ready, status: "True" }] } }
  - &node2 { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-3 }, status: *up }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: &web { name: web, namespace: shop, uid: web }
    spec:
      replicas: 3
      selector: &selector { matchLabels: &labels { app: web } }
      template: &template
        metadata: { labels: *labels }
        spec: &spec { terminationGracePeriodSeconds: 5, containers: [{ name: app, image: app }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: mail, namespace: shop, uid: mail }
    spec: { replicas: 1, selector: { matchLabels: &mail { app: mail } }, template: { metadata: { labels: *mail }, spec: *spec } }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: &budget { name: web-budget, namespace: shop }
    spec: { minAvailable: 2, selector: *selector }
  - apiVersion: v1
    kind: Pod
    metadata:
      { name: mail-a, namespace: shop, labels: *mail, ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: mail, uid: mail, controller: true }] }
    spec: &onNode1 { nodeName: node-1, terminationGracePeriodSeconds: 5 }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - &webA
    apiVersion: v1
    kind: Pod
    metadata:
      { name: web-a, namespace: shop, labels: *labels, ownerReferences: &owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true }] }
    spec: *onNode1
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-b, namespace: shop, labels: *labels, ownerReferences: *owner }
    spec: { nodeName: node-2 }
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-c, namespace: shop, labels: *labels, ownerReferences: *owner }
    spec: { nodeName: node-3, terminationGracePeriodSeconds: 5 }
    status: { phase: Running, conditions: [{ type: Ready, status: "False" }] }

lesson:
  title:
    en: Drains and disruption budgets
    zh: 排空与干扰预算
  question:
    en: Why does my drain never end?
    zh: 为什么我的排空操作永远结束不了？
  view: nodes
  steps:
    - ask:
        en: "`node-1` needs a new kernel. A PodDisruptionBudget requires that two `web` Pods stay ready. If you drain the node and then only wait, which Pods are evicted?"
        zh: "`node-1` 需要升级内核。一个 PodDisruptionBudget 要求始终有两个 `web` Pod 就绪。如果你排空这个节点，然后只是等待，哪些 Pod 会被驱逐？"
      assert: [{ has: [{ ref: PodDisruptionBudget shop/web-budget, with: { spec: { minAvailable: 2 } } }] }]
      all: evicted
      choices:
        - value: Pod shop/mail-a
          why:
            en: No budget selects `mail-a`, so nothing holds it.
            zh: 没有预算选中 `mail-a`，因此没有什么能留住它。
        - value: Pod shop/web-a
          why:
            en: There are three `web` Pods, but a budget counts only those that are ready.
            zh: "`web` 有三个 Pod，但预算只统计就绪的那些。"
        - value: Pod shop/web-c
          why:
            en: A drain touches only the Pods of its own node.
            zh: 排空只涉及所在节点上的 Pod。
      why:
        en: Without `web-a`, only one `web` Pod would be ready.
        zh: 没有了 `web-a`，就只剩一个就绪的 `web` Pod。
    - say:
        en: Drain the node, and watch kubectl's requests.
        zh: 排空这个节点，并观察 kubectl 的请求。
      options:
        - label: { en: Drain it, zh: 排空它 }
          on: Node node-1
          after: 1s
          kubectl: kubectl drain node-1
    - at: cordoned Node node-1
      say:
        en: kubectl first cordons the node, so that replacements are scheduled elsewhere.
        zh: kubectl 首先封锁节点，让替代的 Pod 调度到别处。
    - at: evicted Pod shop/mail-a
      say:
        en: Then it asks the API server to evict each Pod. `mail-a` has no budget, so it goes at once, before any replacement is ready.
        zh: 然后它请求 API 服务器驱逐每个 Pod。`mail-a` 没有预算，因此立即离开，此时还没有任何替代的 Pod 就绪。
      assert: [{ never: podReady }]
    - at: evictionRefused Pod shop/web-a
      say:
        en: The API server refuses to evict `web-a`, with status 429. The budget's gate is closed, because it has no ready Pod to spare.
        zh: API 服务器以状态码 429 拒绝驱逐 `web-a`。预算的闸门是关着的，因为它没有富余的就绪 Pod。
      assert: [{ never: evicted Pod shop/web-a }]
    - at: 24s
      say:
        en: kubectl retries every 5 seconds, and by default never gives up. The cause is `web-c`, which hangs on another node. What do you do?
        zh: kubectl 每 5 秒重试一次，默认永不放弃。原因在于另一个节点上卡住的 `web-c`。你会怎么做？
      assert: [{ never: drainEnded, at: ">= 0s" }]
      options:
        - label: { en: Delete it instead, zh: 改为直接删除 }
          on: Pod shop/web-a
          kubectl: kubectl delete pod web-a
          steps:
            - at: budgetViolated
              say:
                en: A deletion consults no budget, and neither does `--disable-eviction`. The drain will end, but **one Pod now serves all traffic**.
                zh: 删除操作不检查预算，`--disable-eviction` 也一样。排空会结束，但**现在只有一个 Pod 承担全部流量**。
              assert: [{ happens: drainEnded (drained), at: ">= 24s" }]
        - label: { en: Replace the hanging Pod, zh: 替换卡住的 Pod }
          on: Pod shop/web-c
          kubectl: kubectl delete pod web-c
    - at: 30s
      ask:
        en: You deleted `web-c` at 24 seconds, and its replacement takes 12 seconds to become ready. When is `web-a` evicted?
        zh: 你在第 24 秒删除了 `web-c`，替代它的 Pod 需要 12 秒才能就绪。`web-a` 何时被驱逐？
      assert: [{ happens: podReady Pod shop/web-*, at: 36s..37s }]
      time: evicted Pod shop/web-a
      choices:
        - value: 31s
          label: { en: At the next retry, zh: 下一次重试时 }
          why:
            en: The new Pod exists, but a budget counts it only once it is ready.
            zh: 新的 Pod 已经存在，但只有就绪之后才会计入预算。
        - value: 41s
          label: { en: At the first retry after it is ready, zh: 它就绪之后的第一次重试时 }
        - value: never
          label: { en: Only if you drain again, zh: 只有再次排空才会 }
          why:
            en: kubectl is still running, and repeats its request.
            zh: kubectl 仍在运行，并会重复它的请求。
      why:
        en: Nothing queues an eviction. It succeeds only if it arrives while the gate is open.
        zh: 驱逐请求不会排队。只有在闸门打开时到达，它才会成功。
    - at: podReady Pod shop/web-*
      say:
        en: Three `web` Pods are ready, and the gate opens for one of them.
        zh: 三个 `web` Pod 都已就绪，闸门为其中一个打开。
      assert: [{ has: [{ ref: Pod shop/web-*, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 3 }] }]
    - at: evicted Pod shop/web-a
      say:
        en: The next retry succeeds. The gate closes behind `web-a` until its replacement is ready, which is how a budget paces a drain.
        zh: 下一次重试成功了。闸门在 `web-a` 身后关闭，直到它的替代者就绪。预算就是这样控制排空节奏的。
    - at: drainEnded
      say:
        en: The node is empty, and stays cordoned until you uncordon it. When a drain hangs, run `kubectl get pdb -A`, and look for 0 allowed disruptions.
        zh: 节点已经清空，并保持封锁，直到你解除封锁。排空卡住时，请运行 `kubectl get pdb -A`，查找允许的干扰数为 0 的预算。
      assert: [{ happens: drainEnded (drained) }, { never: budgetViolated, at: ">= 0s" }]
  challenge:
    task:
      en: Now `web` has one healthy replica, and its budget needs one. Drain `node-1` without a moment of downtime.
      zh: 现在 `web` 只有一个健康的副本，而它的预算需要一个。请排空 `node-1`，并且不能有片刻中断。
    wait: 20s
    set:
      until: 5m
      objects:
        - *node1
        - *node2
        - { apiVersion: apps/v1, kind: ReplicaSet, metadata: *web, spec: { replicas: 1, selector: *selector, template: *template } }
        - { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: *budget, spec: { minAvailable: 1, selector: *selector } }
        - *webA
    moves:
      - { name: drain, label: { en: Drain it, zh: 排空它 }, on: Node node-1, kubectl: kubectl drain node-1 }
      - { name: bypass, label: { en: Drain it without evictions, zh: 不经驱逐直接排空 }, on: Node node-1, kubectl: kubectl drain node-1 --disable-eviction }
      - { name: scale, label: { en: Add a replica, zh: 增加一个副本 }, on: Pod shop/web-a, kubectl: kubectl scale replicaset web --replicas=2 }
      - { name: unprotect, label: { en: Delete its budget, zh: 删除它的预算 }, on: Pod shop/web-a, kubectl: kubectl delete pdb web-budget }
    goals:
      - say: { en: "`node-1` is empty and cordoned", zh: "`node-1` 已清空并被封锁" }
        has:
          - { ref: Node node-1, with: { spec: { unschedulable: true } } }
          - { ref: Pod *, with: { spec: { nodeName: node-1 } }, count: 0 }
          - { ref: Pod *, with: { metadata: { labels: *labels, deletionTimestamp: null }, status: { phase: Running } } }
      - say: { en: A `web` Pod is always ready, zh: 始终有一个 `web` Pod 就绪 }
        never: budgetViolated
        why:
          en: The last ready Pod was deleted. Only an eviction waits for the budget.
          zh: 最后一个就绪的 Pod 被删除了。只有驱逐才会等待预算。
      - say: { en: "`web-a` stays until another Pod is ready", zh: "`web-a` 保留到另一个 Pod 就绪为止" }
        never: removed Pod shop/web-a
        before: podReady
        why:
          en: "`web-a` was gone before another Pod was ready."
          zh: 另一个 Pod 还没有就绪，`web-a` 就消失了。
      - say: { en: The budget is kept, zh: 预算保留 }
        keeps: [PodDisruptionBudget shop/web-budget]
        why:
          en: Without its budget, a drain can take the last ready Pod.
          zh: 没有了预算，排空就可能带走最后一个就绪的 Pod。
    hint:
      en: A budget never starts a Pod. Its gate opens only if something else supplies a ready Pod to spare.
      zh: 预算从不启动 Pod。只有别处提供了富余的就绪 Pod，闸门才会打开。
    why:
      en: A budget that needs every replica blocks every drain. A second replica gives it one to spare.
      zh: 需要全部副本的预算会阻塞每一次排空。第二个副本让它有了富余。
    right:
      - [drain, scale, wait]
      - [scale, wait, drain, wait]
    wrong:
      - do: [drain, wait, wait]
        why:
          en: The replacement is created only after the eviction, and the eviction waits for a spare Pod, so nothing changes.
          zh: 替代的 Pod 要在驱逐之后才会创建，而驱逐又在等待富余的 Pod，所以什么都不会改变。
      - [bypass, wait]
      - [unprotect, drain, wait]
      - [kubectl cordon node-1, kubectl delete pod web-a, wait]
