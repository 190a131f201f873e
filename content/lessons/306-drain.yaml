# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
latency: { podStart: 12s }
until: 2m
objects:
  - &node1 { apiVersion: v1, kind: Node, metadata: { name: node-1 }, status: &up { conditions: [{ type: Ready, status: "True" }] } }
  - &node2 { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-3 }, status: *up }
  - &webSet
    apiVersion: apps/v1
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
    zh: 腾空与干扰预算
  question:
    en: Why is kubectl drain stuck, or refusing to start?
    zh: kubectl drain 为什么卡住或拒绝执行？
  view: nodes
  steps:
    - heading: { en: A drain cordons the node and evicts its Pods, zh: 腾空会封锁节点并驱逐它的 Pod }
      focus: [Node node-1]
      say:
        en: "`node-1` needs a new kernel, so its Pods must leave. `kubectl drain` will **cordon** it, so that it gets no new Pods, and then ask the API server to evict its Pods."
        zh: "`node-1` 需要升级内核，所以它的 Pod 必须离开。`kubectl drain` 会先**封锁**它，使它不再接收新的 Pod，然后请求 API 服务器驱逐它上面的 Pod。"
    - ask:
        en: "`mail-a` is the only replica of `mail`. You drain `node-1`. When is `mail-a` evicted?"
        zh: "`mail-a` 是 `mail` 唯一的副本。你腾空 `node-1`，`mail-a` 何时被驱逐？"
      options:
        - label: { en: Drain `node-1`, zh: 腾空 `node-1` }
          after: 1s
          kubectl: kubectl drain node-1
      time: evicted Pod shop/mail-a
      choices:
        - value: 1s
          label: { en: At once, zh: 立即 }
        - value: 13s
          label: { en: Once a replacement is ready, zh: 替代的 Pod 就绪之后 }
          why:
            en: A drain starts no Pods. The ReplicaSet creates a replacement only after the eviction.
            zh: 腾空不会启动任何 Pod。ReplicaSet 要在驱逐之后才会创建替代的 Pod。
        - value: never
          label: { en: "Never, because it is the last replica", zh: 不会，因为它是最后一个副本 }
          why:
            en: Nothing protects the last replica by default.
            zh: 默认情况下，最后一个副本不受任何保护。
      why:
        en: A drain evicts first, and replacements follow. `mail` is down until its new Pod is ready.
        zh: 腾空是先驱逐，后替换。在新的 Pod 就绪之前，`mail` 无法提供服务。
    - heading: { en: A disruption budget can refuse an eviction, zh: 干扰预算可以拒绝驱逐 }
      at: evictionRefused Pod shop/web-a
      reveal: [budgets, evictions]
      say:
        en: "`web` has a **PodDisruptionBudget**: with `minAvailable: 2`, two of its Pods must stay ready. Only two are, so the budget's gate is closed, and the API server refuses to evict `web-a`."
        zh: "`web` 有一个 **PodDisruptionBudget**（干扰预算）：`minAvailable: 2` 要求始终有两个 Pod 就绪。现在恰好只有两个，所以预算的闸门关着，API 服务器拒绝驱逐 `web-a`。"
      assert:
        - { has: [{ ref: Pod shop/web-*, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 2 }] }
        - { never: evicted Pod shop/web-a }
    - at: 24s
      say:
        en: kubectl keeps retrying, and by default never gives up. The cause is `web-c`, which hangs on another node. What do you do?
        zh: kubectl 不断重试，默认永不放弃。原因在于另一个节点上卡住的 `web-c`。你会怎么做？
      assert: [{ never: drainEnded, at: ">= 0s" }]
      options:
        - label: { en: Delete `web-a`, zh: 删除 `web-a` }
          on: Pod shop/web-a
          after: 1s
          kubectl: kubectl delete pod web-a
          steps:
            - at: budgetViolated
              say:
                en: A deletion consults no budget, and neither does `--disable-eviction`. The drain will end, but **one Pod now serves all traffic**.
                zh: 删除操作不检查预算，`--disable-eviction` 也一样。腾空会结束，但**现在只有一个 Pod 承担全部流量**。
              assert: [{ happens: drainEnded (drained), at: ">= 24s" }]
        - label: { en: Replace `web-c`, zh: 替换 `web-c` }
          on: Pod shop/web-c
          kubectl: kubectl delete pod web-c
    - at: 27s
      ask:
        en: A budget blocks a running drain. You deleted the unready `web-c`, and a new Pod is starting. When is `web-a` evicted?
        zh: 预算挡住了正在进行的腾空。你删除了未就绪的 `web-c`，新的 Pod 正在启动。`web-a` 何时被驱逐？
      time: evicted Pod shop/web-a
      choices:
        - value: 36s
          label: { en: The moment the new Pod is ready, zh: 新的 Pod 就绪的那一刻 }
          why:
            en: The API server does not remember a refused eviction, so kubectl has to ask again.
            zh: API 服务器不会记住被拒绝的驱逐，kubectl 必须再次请求。
        - value: 41s
          label: { en: A few seconds after that, zh: 在那之后几秒 }
        - value: never
          label: { en: Only if you drain again, zh: 只有再次腾空才会 }
          why:
            en: kubectl is still running, and repeats its request.
            zh: kubectl 仍在运行，并会重复它的请求。
      why:
        en: The gate opens when the new Pod is ready, and the next retry passes. Nothing queues an eviction.
        zh: 新的 Pod 就绪时闸门打开，下一次重试便得以通过。驱逐请求不会排队。
    - heading: { en: Evictions wait for ready replacements, zh: 驱逐要等替代的 Pod 就绪 }
      at: evicted Pod shop/web-a
      say:
        en: Once a ready Pod has replaced `web-c`, `web-a` is evicted. The gate closes behind it until its own replacement is ready, which is how a budget paces a drain.
        zh: 就绪的 Pod 替换了 `web-c` 之后，`web-a` 被驱逐。闸门在它身后关闭，直到它自己的替代者就绪。预算就是这样控制腾空节奏的。
    - say:
        en: Here, all three `web` Pods are healthy, and start on `node-1`. Drag to change the budget, and watch the drain.
        zh: 这里三个 `web` Pod 都是健康的，而且起初都在 `node-1` 上。拖动滑块修改预算，观察腾空的过程。
      assert: [{ has: [{ ref: ReplicaSet shop/web, with: { spec: { replicas: 3 } } }] }]
      goals:
        - { say: { en: One Pod is evicted at a time, zh: 每次只驱逐一个 Pod }, happens: drainEnded (drained), at: "> 30s" }
        - { say: { en: The drain hangs, zh: 腾空卡住 }, never: drainEnded }
      slider:
        label: "`minAvailable`"
        values:
          - value: 0
            say:
              en: All Pods go at once. The drain is fast, but `web` is down until a replacement is ready.
              zh: 所有 Pod 同时离开。腾空很快，但在替代的 Pod 就绪之前，`web` 无法提供服务。
            assert: [{ happens: evicted, times: 3, before: podReady }]
          - value: 1
            say:
              en: One Pod keeps serving until the replacements of the others are ready.
              zh: 有一个 Pod 继续提供服务，直到其他 Pod 的替代者就绪。
            assert: [{ happens: evicted, times: 2, before: podReady }]
          - value: 2
            say:
              en: Each eviction waits for the replacement of the previous Pod.
              zh: 每次驱逐都要等上一个 Pod 的替代者就绪。
            assert: [{ happens: evicted, times: 1, before: podReady }]
          - value: 3
            say:
              en: The budget needs every replica, so its gate never opens.
              zh: 预算需要全部副本，所以闸门永远不会打开。
            assert: [{ never: evicted }]
        set:
          until: 1m
          objects:
            - *node1
            - *node2
            - *webSet
            - { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: *budget, spec: { minAvailable: $value, selector: *selector } }
            - *webA
            - { apiVersion: v1, kind: Pod, metadata: { name: web-b, namespace: shop, labels: *labels, ownerReferences: *owner }, spec: *onNode1, status: *ready }
            - { apiVersion: v1, kind: Pod, metadata: { name: web-c, namespace: shop, labels: *labels, ownerReferences: *owner }, spec: *onNode1, status: *ready }
        after: 1s
        kubectl: kubectl drain node-1
        at: drainEnded
        plot: { label: { en: End of the drain, zh: 腾空结束的时刻 }, time: drainEnded }
    - at: drainEnded
      pictureOf: 4
      say:
        en: "**Recap.** A drain evicts Pods only as fast as their budgets allow. When one hangs, run `kubectl get pdb -A`, and look for 0 allowed disruptions."
        zh: "**小结。** 腾空驱逐 Pod 的速度不会超过预算的允许。腾空卡住时，请运行 `kubectl get pdb -A`，查找允许的干扰数为 0 的预算。"
      assert: [{ happens: drainEnded (drained) }, { never: budgetViolated, at: ">= 0s" }]
  challenge:
    task:
      en: Now the ReplicaSet `web` has one healthy replica, and its budget needs one. Drain `node-1` without a moment of downtime.
      zh: 现在 ReplicaSet `web` 只有一个健康的副本，而它的预算需要一个。请腾空 `node-1`，并且不能有片刻中断。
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
      - { name: drain, label: { en: Drain it, zh: 腾空它 }, on: Node node-1, kubectl: kubectl drain node-1 }
      - { name: bypass, label: { en: Drain it without evictions, zh: 不经驱逐直接腾空 }, on: Node node-1, kubectl: kubectl drain node-1 --disable-eviction }
      - { name: scale, label: { en: Add a replica, zh: 增加一个副本 }, on: Pod shop/web-a, kubectl: kubectl scale replicaset web --replicas=2 }
      - { name: unprotect, label: { en: Delete its budget, zh: 删除它的预算 }, on: Pod shop/web-a, kubectl: kubectl delete pdb web-budget }
    allow: { change: [Node node-1, ReplicaSet shop/web], delete: [Pod shop/web-*] }
    goals:
      - say: { en: "`node-1` is empty and cordoned", zh: "`node-1` 已清空并被封锁" }
        has:
          - { ref: Node node-1, with: { spec: { unschedulable: true } } }
          - { ref: Pod *, with: { spec: { nodeName: node-1 } }, count: 0 }
          - { ref: Pod *, with: { metadata: { labels: *labels, deletionTimestamp: null }, status: { phase: Running } } }
    hint:
      en: A budget never starts a Pod. Its gate opens only if something else supplies a ready Pod to spare.
      zh: 预算从不启动 Pod。只有别处提供了富余的就绪 Pod，闸门才会打开。
    why:
      en: A budget that needs every replica blocks every drain. A second replica gives it one to spare.
      zh: 需要全部副本的预算会阻塞每一次腾空。第二个副本让它有了富余。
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
