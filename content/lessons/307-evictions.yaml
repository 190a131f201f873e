# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
latency: { podStart: 4s }
until: 4m
objects:
  - &node1
    apiVersion: v1
    kind: Node
    metadata: { name: node-1 }
    status: &up { allocatable: { memory: 1024Mi }, conditions: [{ type: Ready, status: "True" }] }
  - { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-3 }, status: *up }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      replicas: 3
      selector: &selector { matchLabels: &labels { app: web } }
      template:
        metadata: { labels: *labels }
        spec: { containers: &containers [{ name: web, image: web, resources: { requests: { memory: 100Mi }, limits: { memory: 420Mi } } }] }
  - &budget
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web-budget, namespace: shop }
    spec: { minAvailable: 100%, selector: *selector }
  - &db
    apiVersion: v1
    kind: Pod
    metadata: { name: db, namespace: shop }
    spec: { nodeName: node-1, containers: [{ name: db, image: db, resources: { requests: { memory: 700Mi } } }] }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      { name: web-a, namespace: shop, labels: *labels, ownerReferences: &owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true }] }
    spec: { nodeName: node-1, containers: *containers }
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-b, namespace: shop, labels: *labels, ownerReferences: *owner }
    spec: { nodeName: node-2, containers: *containers, terminationGracePeriodSeconds: 5 }
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-c, namespace: shop, labels: *labels, ownerReferences: *owner }
    spec:
      nodeName: node-3
      containers: *containers
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }]
    status: *ready
actions:
  - useMemory: { namespace: shop, pod: db, quantity: 500Mi }
  - useMemory: { namespace: shop, pod: web-a, quantity: 80Mi }

lesson:
  title:
    en: Four ways to lose a container
    zh: 容器消失的四种方式
  question:
    en: Why was my Pod Evicted or OOMKilled?
    zh: 我的 Pod 为什么被驱逐（Evicted）或 OOMKilled？
  view: nodes
  hide: [rateLimiter, legend, leases]
  steps:
    - heading: { en: A node can run out of memory, zh: 节点的内存可能耗尽 }
      at: 500ms
      say:
        en: A container can vanish in four ways, and each leaves a different trace. Two of them involve memory. A container's **request** is the memory that its node reserves for it, and its **limit** is the most that it may use. The *disruption budget* here asks that every `web` Pod stay up.
        zh: 容器可能以四种方式消失，每一种留下的痕迹都不同，其中两种与内存有关。容器的**请求量**是节点为它预留的内存，**上限**是它最多可以使用的内存。这里的*干扰预算*要求每个 `web` Pod 都保持运行。
      assert:
        - { has: [{ ref: Pod shop/db, with: { spec: { containers: [{ resources: { requests: { memory: 700Mi } } }] } } }] }
        - { has: [{ ref: Pod shop/web-*, count: 3, with: { spec: { containers: [{ resources: { requests: { memory: 100Mi }, limits: { memory: 420Mi } } }] } } }] }
    - ask:
        en: "`db` requests 700Mi and grows to 680Mi. `web-a` requests 100Mi and grows to 400Mi. Together, they use more than `node-1` has. Which Pod does the kubelet evict?"
        zh: "`db` 请求了 700Mi，用到了 680Mi；`web-a` 请求了 100Mi，用到了 400Mi。两者的用量之和超过了 `node-1` 的内存。kubelet 会驱逐哪个 Pod？"
      assert: [{ has: [{ ref: Node node-1, with: { status: { allocatable: { memory: 1024Mi } } } }] }]
      options:
        - label: { en: Fill the memory of `node-1`, zh: 占满 `node-1` 的内存 }
          after: 1s
          actions:
            - &dbGrows { useMemory: { namespace: shop, pod: db, quantity: 680Mi } }
            - useMemory: { namespace: shop, pod: web-a, quantity: 400Mi }
      next: evicted
      choices:
        - value: Pod shop/db
          why:
            en: "`db` uses the most, but it stays within its request."
            zh: "`db` 用得最多，但它没有超过自己的请求量。"
        - Pod shop/web-a
      why:
        en: The kubelet ignores budgets, and starts with the Pods that exceed their requests. Among those Pods, it evicts the lowest priority first, and then the largest excess.
        zh: kubelet 不考虑预算，先处理超过请求量的 Pod，其中优先级最低的在前，然后是超出最多的。
    - heading: { en: The kubelet leaves an evicted Pod behind, zh: kubelet 会留下被驱逐的 Pod }
      at: 20s
      say:
        en: The first way is **memory pressure**. The kubelet has evicted `web-a`, and a replacement runs on `node-2`. The evicted Pod is not deleted. It stays for you to inspect, and kubectl lists it as `Evicted`.
        zh: 第一种方式是**内存压力**。kubelet 驱逐了 `web-a`，替代它的 Pod 在 `node-2` 上运行。被驱逐的 Pod 不会被删除，而是保留下来供你查看，kubectl 把它显示为 `Evicted`。
      assert:
        - { happens: evicted Pod shop/web-a (memory) }
        - { happens: budgetViolated }
        - { has: [{ ref: Pod shop/web-a, with: { status: { phase: Failed, reason: Evicted } } }] }
    - heading: { en: A container can exceed its limit, zh: 容器可能超过自己的上限 }
      actions: [{ useMemory: { namespace: shop, pod: web-b, quantity: 80Mi } }]
      at: memoryUsed Pod shop/web-b
      focus: [Node node-2, evictions]
      ask:
        en: "`web-b` grows to 600Mi, past its memory limit. Its node has memory to spare. What happens to the Pod?"
        zh: "`web-b` 用到了 600Mi，超过了内存上限，而它的节点还有富余的内存。这个 Pod 会怎样？"
      assert: [{ has: [{ ref: Node node-2, with: { status: { allocatable: { memory: 1024Mi } } } }] }]
      options:
        - label: { en: Let `web-b` use 600Mi, zh: 让 `web-b` 使用 600Mi }
          after: 1s
          actions: [{ useMemory: { namespace: shop, pod: web-b, quantity: 600Mi } }]
      count: containerRestarted Pod shop/web-b
      choices:
        - value: 0
          label: { en: It is evicted too, zh: 同样被驱逐 }
          why:
            en: The kubelet evicts when the node runs short. A memory limit is enforced by the kernel, which knows nothing of Pods.
            zh: kubelet 只在节点内存不足时才驱逐。内存上限由内核执行，而内核并不知道 Pod 的存在。
        - value: 1
          label: { en: Its container restarts, zh: 它的容器重启 }
      why:
        en: The kernel kills the container, and the kubelet starts it again in the same Pod.
        zh: 内核杀死容器，kubelet 随后在同一个 Pod 中重新启动它。
    - heading: { en: An OOM kill restarts only the container, zh: OOM 只会让容器重启 }
      at: 30s
      pin: { Pod shop/web-b: "status.containerStatuses[0].lastState.terminated.reason" }
      say:
        en: The second way is **an out-of-memory (OOM) kill**, which is not an eviction. `web-b` stays on its node with 1 restart, and its container's last state has the reason `OOMKilled`. For the third way, drain `node-2`.
        zh: 第二种方式是**因内存不足（OOM）被杀死**，这并不是驱逐。`web-b` 留在原来的节点上，重启了 1 次，其容器上一次状态的原因是 `OOMKilled`。要看第三种方式，请腾空 `node-2`。
      assert: [{ keeps: [Pod shop/web-b] }, { happens: containerRestarted Pod shop/web-b, times: 1 }, { never: evicted Pod shop/web-b }]
      options:
        - label: { en: Drain `node-2`, zh: 腾空 `node-2` }
          kubectl: kubectl drain node-2
          steps:
            - at: evictionRefused Pod shop/web-b
              say:
                en: The budget needs every `web` Pod, so the API server refuses the eviction. The drain waits until the budget has a Pod to spare.
                zh: 预算需要全部 `web` Pod，所以 API 服务器拒绝了驱逐。腾空会一直等到预算有富余的 Pod。
              assert: [{ never: evicted Pod shop/web-b, at: ">= 0s" }]
        - label: { en: "Relax the budget, then drain", zh: 先放宽预算再腾空 }
          kubectl:
            - kubectl patch pdb web-budget --type=merge -p '{"spec":{"minAvailable":2}}'
            - kubectl drain node-2
    - heading: { en: A drain uses the Eviction API, zh: 腾空使用 Eviction API }
      at: 34s
      timeline: { lanes: [Node node-2, Pod shop/web-b], alone: true, from: 27s, until: 40s }
      pin: { Pod shop/web-b: &disruption 'status.conditions[?(@.type=="DisruptionTarget")].reason' }
      say:
        en: If the budget allows it, **a drain** deletes the Pod, which leaves little to inspect. While `web-b` is Terminating, its `DisruptionTarget` condition has the reason `EvictionByEvictionAPI`. Afterwards, the only trace is the cordoned node.
        zh: 如果预算允许，**腾空**会删除 Pod，因此留不下多少可查的东西。`web-b` 处于 Terminating 期间，它的 `DisruptionTarget` 状况的原因是 `EvictionByEvictionAPI`。之后唯一的痕迹就是被封锁的节点。
      assert: [{ has: [{ ref: Pod shop/web-b, with: { status: { conditions: [{ type: DisruptionTarget, reason: EvictionByEvictionAPI }] } } }] }]
    - heading: { en: A node can fail, zh: 节点可能故障 }
      after: 36s
      actions: [{ fault: { nodeOutage: { node: node-3 } } }]
      at: nodeNotReady Node node-3
      timeline: []
      focus: [Node node-3, budgets]
      ask:
        en: "`node-3` has failed, and `web-c` tolerates the node's taint for 30 seconds. The disruption budget has no Pod to spare. Is `web-c` evicted?"
        zh: "`node-3` 发生了故障，`web-c` 可以容忍节点的污点 30 秒。干扰预算已经没有富余的 Pod。`web-c` 会被驱逐吗？"
      assert: [{ has: [{ ref: Pod shop/web-c, with: { spec: { tolerations: [{ tolerationSeconds: 30 }] } } }] }]
      count: evicted Pod shop/web-c
      choices:
        - value: 0
          label: { en: "No", zh: 不会 }
          why:
            en: The controller that evicts for taints sends a plain DELETE, and never reads a budget.
            zh: 因污点而驱逐的控制器发送的是普通的 DELETE 请求，从不读取预算。
        - { value: 1, label: { en: "Yes", zh: 会 } }
      why:
        en: A budget can stop only clients of the Eviction API, such as a drain. The scheduler also weighs it when it *preempts* Pods to make room, but can override it.
        zh: 预算只能拦住使用 Eviction API 的客户端，例如腾空。调度器为腾出空间而*抢占* Pod 时也会考虑预算，但可以不遵守它。
    - heading: { en: A taint evicts regardless of budgets, zh: 污点驱逐不考虑预算 }
      at: 3m
      pin: { Pod shop/web-c: *disruption }
      timeline: { lanes: [Node node-3, Pod shop/web-c], alone: true, from: 1m, until: 4m }
      say:
        en: The fourth way is **a NoExecute taint**. `web-c` has the `DisruptionTarget` condition too, but with the reason `DeletionByTaintManager`. The Pod stays Terminating for as long as its node is down.
        zh: 第四种方式是 **NoExecute 污点**。`web-c` 同样带有 `DisruptionTarget` 状况，但原因是 `DeletionByTaintManager`。只要节点没有恢复，这个 Pod 就一直处于 Terminating。
      assert:
        - { has: [{ ref: Pod shop/web-c, with: { status: { conditions: [{ type: DisruptionTarget, reason: DeletionByTaintManager }] } } }] }
        - { never: removed Pod shop/web-c, at: ">= 0s" }
    - heading: { en: "Evicted or killed?", zh: 被驱逐还是被杀死？ }
      say:
        en: Back on `node-1`, `db` uses 680Mi of the node's 1024Mi. Drag to change how much `web-a` uses.
        zh: 回到 `node-1`：节点共有 1024Mi，`db` 用了 680Mi。拖动滑块，改变 `web-a` 的用量。
      assert: [{ happens: memoryUsed Pod shop/db }]
      goals:
        - { say: { en: "`web-a` is evicted", zh: "`web-a` 被驱逐" }, happens: evicted Pod shop/web-a }
        - { say: { en: Its container restarts, zh: 它的容器重启 }, happens: containerRestarted Pod shop/web-a }
      slider:
        label: { en: Memory used by `web-a`, zh: "`web-a` 的内存用量" }
        values:
          - 100Mi
          - 200Mi
          - value: 300Mi
            say:
              en: A Pod may exceed its request for as long as the node has room.
              zh: 只要节点还有余量，Pod 就可以超过它的请求量。
            assert: [{ never: evicted }]
          - value: 400Mi
            say:
              en: The Pod is within its limit, but the node has run out.
              zh: Pod 没有超过上限，但节点的内存耗尽了。
            assert: [{ happens: evicted Pod shop/web-a (memory) }]
          - value: 600Mi
            say:
              en: A sudden spike hits the limit first. The container restarts, so the Pod stays.
              zh: 用量突增，先撞上了上限。容器随之重启，因此 Pod 保留了下来。
            assert: [{ never: evicted }]
        set: { until: 20s }
        after: 1s
        actions: [*dbGrows, { useMemory: { namespace: shop, pod: web-a, quantity: $value } }]
    - timeline: { lanes: [Pod shop/web-a, Pod shop/web-b, Pod shop/web-c], alone: true, until: 4m }
      pin:
        Pod shop/web-a: status.reason
        Pod shop/web-b: ["status.containerStatuses[0].lastState.terminated.reason", *disruption]
        Pod shop/web-c: *disruption
      assert:
        - { happens: evicted Pod shop/web-a (memory), at: ">= 0s" }
        - { happens: containerRestarted Pod shop/web-b, at: ">= 0s" }
        - { happens: evicted Pod shop/web-b (drain), at: ">= 0s" }
        - { happens: evicted Pod shop/web-c, at: ">= 0s" }
      say:
        en: "**Recap.** Each of the four ways leaves its own reason. Memory pressure leaves `Evicted`, and an exceeded limit leaves `OOMKilled`. A `DisruptionTarget` condition names a drain or a taint, as `EvictionByEvictionAPI` or `DeletionByTaintManager`. A budget stops only the drain."
        zh: "**小结。** 四种方式各自留下不同的原因。内存压力留下 `Evicted`，超过上限留下 `OOMKilled`。`DisruptionTarget` 状况则指明是腾空（`EvictionByEvictionAPI`）还是污点（`DeletionByTaintManager`）。预算只能拦住腾空。"
  challenge:
    task:
      en: Every night, `report` and `web-a` both exceed their requests, and `node-1` runs out of memory. Change `web-a` so that it keeps running.
      zh: 每天夜里，`report` 和 `web-a` 都会超过各自的请求量，`node-1` 的内存随之耗尽。请修改 `web-a`，让它持续运行。
    set:
      until: 30s
      objects:
        - *node1
        - *db
        - &report
          apiVersion: v1
          kind: Pod
          metadata: { name: report, namespace: shop }
          spec: { nodeName: node-1, containers: [{ name: report, image: report, resources: { requests: { memory: 50Mi } } }] }
          status: *ready
        - &webA { apiVersion: v1, kind: Pod, metadata: &name { name: web-a, namespace: shop, labels: *labels }, spec: { nodeName: node-1, containers: *containers }, status: *ready }
      actions:
        - { at: 1s, useMemory: { namespace: shop, pod: db, quantity: 680Mi } }
        - { at: 1s, useMemory: { namespace: shop, pod: report, quantity: 120Mi } }
        - { at: 1s, useMemory: { namespace: shop, pod: web-a, quantity: 260Mi } }
    settings:
      - label: { en: Change, zh: 修改 }
        options:
          - { name: nothing, label: { en: Nothing, zh: 不修改 } }
          - name: budget
            label: { en: Add a budget, zh: 添加预算 }
            set: { objects: [*node1, *db, *report, *webA, { <<: *budget, spec: { minAvailable: 1, selector: *selector } }] }
          - name: limit
            label: { en: Limit it to 200Mi, zh: 把上限设为 200Mi }
            set:
              objects:
                - *node1
                - *db
                - *report
                - { apiVersion: v1, kind: Pod, metadata: *name, status: *ready, spec: { nodeName: node-1, containers: [{ name: web, image: web, resources: { requests: { memory: 100Mi }, limits: { memory: 200Mi } } }] } }
          - name: request
            label: { en: Request 270Mi, zh: 请求 270Mi }
            set:
              objects:
                - *node1
                - *db
                - *report
                - { apiVersion: v1, kind: Pod, metadata: *name, status: *ready, spec: { nodeName: node-1, containers: [{ name: web, image: web, resources: { requests: { memory: 270Mi } } }] } }
    allow: {}
    goals:
      - say: { en: "`web-a` is not evicted", zh: "`web-a` 没有被驱逐" }
        never: evicted Pod shop/web-a
        why:
          en: "`web-a` exceeded its request by more than `report` did. The kubelet consults no budget."
          zh: "`web-a` 超出请求量的部分比 `report` 更多。kubelet 不检查预算。"
      - say: { en: Its container does not restart, zh: 它的容器没有重启 }
        never: containerRestarted Pod shop/web-a
        why:
          en: A limit protects the node, not the Pod. At its limit, the container was killed.
          zh: 上限保护的是节点，而不是 Pod。容器达到上限后被杀死了。
    hint:
      en: Look at what puts a Pod at the top of the kubelet's ranking.
      zh: 看看是什么让一个 Pod 排到了 kubelet 名单的最前面。
    why:
      en: A Pod within its request is evicted last, so the kubelet takes `report` instead.
      zh: 没有超过请求量的 Pod 最后才会被驱逐，所以 kubelet 改为驱逐 `report`。
    right: [[request]]
    wrong:
      - do: [budget]
        why:
          en: The kubelet consults no budget, so it still evicts `web-a`.
          zh: kubelet 不查看任何预算，所以仍然驱逐了 `web-a`。
      - do: [limit]
        why:
          en: "`web-a` needs more than this limit, so its container is killed."
          zh: "`web-a` 需要的内存超过了这个上限，所以它的容器被杀死了。"
