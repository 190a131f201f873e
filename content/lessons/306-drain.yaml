# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
      say:
        en: "`node-1` needs a new kernel, so its Pods must leave, and your users should not notice. `kubectl drain` first **cordons** the node, so that it gets no new Pods. Then it asks the API server to evict each of the node's Pods."
        zh: "`node-1` 需要升级内核，所以它的 Pod 必须离开，而且不能让用户察觉。`kubectl drain` 会先**封锁**节点，使它不再接收新的 Pod，然后请求 API 服务器逐个驱逐节点上的 Pod。"
    - ask:
        en: "`mail-a` is the only Pod of the ReplicaSet `mail`. You drain `node-1`. When is `mail-a` evicted?"
        zh: "`mail-a` 是 ReplicaSet `mail` 唯一的 Pod。你腾空 `node-1`，`mail-a` 何时被驱逐？"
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
        en: "The `web` Pods are protected by a **PodDisruptionBudget**. Its `minAvailable: 2` says that two of them must stay ready. Only two are ready now, so the budget has no Pod to spare, and the API server refuses to evict `web-a`."
        zh: "`web` 的 Pod 受 **PodDisruptionBudget**（干扰预算）保护。它的 `minAvailable: 2` 要求始终有两个 Pod 就绪。现在恰好只有两个就绪，预算没有富余的 Pod，所以 API 服务器拒绝驱逐 `web-a`。"
      assert:
        - { has: [{ ref: Pod shop/web-*, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 2 }] }
        - { never: evicted Pod shop/web-a }
    - at: 24s
      say:
        en: "kubectl keeps retrying, and by default it never gives up. The real cause is on another node: `web-c` hangs, and never becomes ready. What do you do?"
        zh: kubectl 不断重试，默认永不放弃。真正的原因在另一个节点上：`web-c` 卡住了，始终无法就绪。你会怎么做？
      assert: [{ never: drainEnded, at: ">= 0s" }]
      options:
        - label: { en: Delete `web-a`, zh: 删除 `web-a` }
          on: Pod shop/web-a
          after: 1s
          kubectl: kubectl delete pod web-a
          steps:
            - at: drainEnded
              say:
                en: Deleting a Pod bypasses its budget, and so does a drain with `--disable-eviction`. The drain has ended, but the replacement for `web-a` is still starting, so **one Pod now serves all traffic**.
                zh: 删除 Pod 会绕过它的预算，带 `--disable-eviction` 的腾空也一样。腾空已经结束，但替代 `web-a` 的 Pod 还在启动，所以**现在只有一个 Pod 承担全部流量**。
              assert:
                - { happens: drainEnded (drained) }
                - { happens: budgetViolated }
                - { has: [{ ref: Pod shop/web-*, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 1 }] }
        - label: { en: Replace `web-c`, zh: 替换 `web-c` }
          on: Pod shop/web-c
          kubectl: kubectl delete pod web-c
    - at: 27s
      ask:
        en: The budget is still blocking the drain. You have deleted `web-c`, which was not ready, and its replacement is starting. When is `web-a` evicted?
        zh: 预算仍然挡着腾空。你删除了未就绪的 `web-c`，替代它的 Pod 正在启动。`web-a` 何时被驱逐？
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
        en: When the new Pod became ready, the budget allowed one eviction. kubectl's next retry used it to evict `web-a`, so the budget is back at 0.
        zh: 新的 Pod 就绪时，预算允许了一次驱逐。kubectl 的下一次重试用它驱逐了 `web-a`，所以预算又回到了 0。
    - heading: { en: Evictions wait for ready replacements, zh: 驱逐要等替代的 Pod 就绪 }
      at: 44s
      assert: [{ has: [{ ref: PodDisruptionBudget shop/web-budget, with: { spec: { minAvailable: 2 } } }] }, { never: budgetViolated }]
      say:
        en: While `web-a` shuts down, its replacement is starting, so only two `web` Pods are ready. The budget allows no further eviction until that replacement is ready too. In this way, a budget sets the pace of a drain.
        zh: "`web-a` 正在退出，替代它的 Pod 还在启动，所以只有两个 `web` Pod 就绪。在这个替代者也就绪之前，预算不再允许任何驱逐。预算就是这样控制腾空节奏的。"
    - say:
        en: This time, all three `web` Pods are healthy, and all run on `node-1`. Drag the slider to change the budget, and watch the drain.
        zh: 这一次，三个 `web` Pod 都是健康的，而且都在 `node-1` 上。拖动滑块修改预算，观察腾空的过程。
      assert: [{ has: [{ ref: ReplicaSet shop/web, with: { spec: { replicas: 3 } } }] }]
      goals:
        - { say: { en: One Pod is evicted at a time, zh: 每次只驱逐一个 Pod }, happens: drainEnded (drained), at: "> 30s" }
        - { say: { en: The drain hangs, zh: 腾空卡住 }, never: drainEnded }
      slider:
        label: "`minAvailable`"
        values:
          - value: 0
            say:
              en: All three Pods are evicted at once. The drain is fast, but `web` is down until a replacement is ready.
              zh: 三个 Pod 同时被驱逐。腾空很快，但在替代的 Pod 就绪之前，`web` 无法提供服务。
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
              en: The budget needs every replica, so it never allows an eviction.
              zh: 预算需要全部副本，所以永远不会允许驱逐。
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
    - heading: { en: A drain can refuse to start, zh: 腾空可能拒绝开始 }
      say:
        en: Here, `node-1` also runs `debug`, a Pod that belongs to no controller. Nothing would replace this Pod, so kubectl wants your consent before it evicts anything. Try the drain with and without `--force`.
        zh: 这里 `node-1` 上还运行着 `debug`，一个不属于任何控制器的 Pod。没有谁会替换它，所以 kubectl 要先得到你的同意，才会开始驱逐。分别试试带和不带 `--force` 的腾空。
      goals: [{ say: { en: The node is drained, zh: 节点被腾空 }, happens: drainEnded (drained) }]
      slider:
        label: "`kubectl drain`"
        values:
          - value: false
            label: { en: Without flags, zh: 不带参数 }
            say:
              en: kubectl cordons the node, but evicts nothing. It also refuses if a Pod belongs to a DaemonSet or has an `emptyDir` volume, and its error names the flag that you need.
              zh: kubectl 封锁了节点，但没有驱逐任何 Pod。如果有 Pod 属于 DaemonSet 或带有 `emptyDir` 卷，它同样会拒绝，错误信息会指出你需要的参数。
            assert: [{ never: evicted }]
          - value: true
            label: "`--force`"
            say:
              en: Both Pods are evicted. `web-a` is replaced, but `debug` is gone for good.
              zh: 两个 Pod 都被驱逐了。`web-a` 得到了替换，而 `debug` 永远消失了。
            assert: [{ happens: evicted, times: 2 }]
        set:
          until: 20s
          objects:
            - *node1
            - *node2
            - { apiVersion: apps/v1, kind: ReplicaSet, metadata: *web, spec: { replicas: 1, selector: *selector, template: *template } }
            - *webA
            - { apiVersion: v1, kind: Pod, metadata: { name: debug, namespace: shop }, spec: *onNode1, status: *ready }
        actions: [{ at: 1s, drain: { node: node-1, force: $value } }]
    - at: drainEnded
      pictureOf: 4
      say:
        en: "**Recap.** A drain evicts Pods only as fast as their budgets allow. When a drain hangs, run `kubectl get pdb -A`, and look for a budget with 0 allowed disruptions. When it refuses to start, its error names the Pods that need your consent."
        zh: "**小结。** 腾空驱逐 Pod 的速度不会超过预算的允许。腾空卡住时，请运行 `kubectl get pdb -A`，查找允许的干扰数为 0 的预算。腾空拒绝开始时，错误信息会指出哪些 Pod 需要你的同意。"
      assert: [{ happens: drainEnded (drained) }, { never: budgetViolated, at: ">= 0s" }]
  challenge:
    task:
      en: The ReplicaSet `web` now has only one Pod, and its budget needs one ready Pod. Drain `node-1` without a moment of downtime, and keep the budget.
      zh: 现在 ReplicaSet `web` 只有一个 Pod，而它的预算需要一个就绪的 Pod。请腾空 `node-1`，不能有片刻中断，并且要保留预算。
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
    allow:
      change: [Node node-1, ReplicaSet shop/web, PodDisruptionBudget shop/web-budget (spec.minAvailable spec.maxUnavailable)]
      delete: [Pod shop/web-*]
    goals:
      - say: { en: "`node-1` is drained, and `web` runs elsewhere", zh: "`node-1` 已排空，`web` 在别处运行" }
        has:
          - { ref: Node node-1, with: { spec: { unschedulable: true } } }
          - { ref: Pod *, with: { spec: { nodeName: node-1 } }, count: 0 }
          - { ref: Pod *, with: { metadata: { labels: *labels, deletionTimestamp: null }, status: { phase: Running } } }
        why:
          en: "`node-1` must be cordoned and have no Pods, while a `web` Pod runs on another node."
          zh: "`node-1` 必须被封锁且没有任何 Pod，同时要有一个 `web` Pod 在别的节点上运行。"
    hint:
      en: A budget never starts a Pod. It allows an eviction only when `web` has more ready Pods than the budget needs.
      zh: 预算从不启动 Pod。只有 `web` 就绪的 Pod 多于预算的要求时，它才允许驱逐。
    why:
      en: A budget that needs every replica blocks every drain. With a second replica, the budget has a Pod to spare.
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
