# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
controllers: [kubelet, replicaset, nodelifecycle, tainteviction]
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
        spec: { containers: &containers [{ name: web, image: web, resources: { requests: { memory: 100Mi }, limits: { memory: 500Mi } } }] }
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

lesson:
  title:
    en: Four ways to lose a container
    zh: 容器消失的四种方式
  question:
    en: Who evicted my Pod?
    zh: 是谁驱逐了我的 Pod？
  view: nodes
  steps:
    - say:
        en: Four different events are all called "eviction", and each leaves its own trace. Start with a memory leak in `web-a`, whose limit is 500Mi.
        zh: 有四种不同的情况都被称为“驱逐”，它们各自留下不同的痕迹。先从 `web-a` 的内存泄漏开始，它的内存上限是 500Mi。
      assert: [{ has: [{ ref: Pod shop/web-a, with: { spec: { containers: [{ resources: { limits: { memory: 500Mi } } }] } } }] }]
      options:
        - label: { en: Let it use 600Mi, zh: 让它使用 600Mi }
          on: Pod shop/web-a
          after: 1s
          actions: [{ useMemory: { namespace: shop, pod: web-a, quantity: 600Mi } }]
    - at: containerRestarted Pod shop/web-a
      say:
        en: "**A container restart** is no eviction. The kernel kills the container, and the Pod stays. The trace is a restart count, and `OOMKilled` as the last state."
        zh: "**容器重启**并不是驱逐。内核杀死容器，Pod 保留不变。痕迹是重启次数，以及上一次状态中的 `OOMKilled`。"
      assert: [{ keeps: [Pod shop/web-a] }, { never: evicted }]
    - ask:
        en: Next, `db` uses 680Mi of the 700Mi that it requests, and `web-a` uses 400Mi, having requested 100Mi. The node has 1024Mi. Which Pod is evicted?
        zh: 接下来，`db` 请求了 700Mi，使用 680Mi；`web-a` 请求了 100Mi，使用 400Mi。节点共有 1024Mi。哪个 Pod 会被驱逐？
      assert:
        - { has: [{ ref: Pod shop/db, with: { spec: { containers: [{ resources: { requests: { memory: 700Mi } } }] } } }] }
        - { has: [{ ref: Node node-1, with: { status: { allocatable: { memory: 1024Mi } } } }] }
      next: evicted
      choices:
        - value: Pod shop/db
          why:
            en: "`db` uses the most and has no budget, but it stays within its request."
            zh: "`db` 用得最多，也没有预算，但它没有超过自己的请求量。"
        - Pod shop/web-a
      why:
        en: The kubelet starts with the Pods that exceed their requests. Among them, it takes the lowest priority, and then the largest excess.
        zh: kubelet 先处理超过请求量的 Pod，其中优先级最低的在前，然后是超出最多的。
    - say:
        en: The budget of `web` allows no disruption at all. See whether that helps.
        zh: "`web` 的预算不允许任何干扰。看看这有没有用。"
      options:
        - label: { en: Fill its memory, zh: 占满它的内存 }
          on: Node node-1
          after: 1s
          actions:
            - useMemory: { namespace: shop, pod: db, quantity: 680Mi }
            - useMemory: { namespace: shop, pod: web-a, quantity: 400Mi }
    - at: memoryUsed Pod shop/web-a
      say:
        en: The kubelet ranks its Pods, and checks the node's memory every 10 seconds.
        zh: kubelet 给它的 Pod 排序，并且每 10 秒检查一次节点的内存。
      assert: [{ happens: evicted (memory), at: 10s..11s }]
    - at: 20s
      say:
        en: "**Memory pressure** ignores the budget. The trace is the Pod itself: it remains as Failed, with the reason `Evicted`, beside its replacement."
        zh: "**内存压力**不考虑预算。痕迹就是 Pod 本身：它以 Failed 状态、`Evicted` 原因保留下来，与替代它的 Pod 并存。"
      assert:
        - { happens: evicted Pod shop/web-a (memory) }
        - { happens: budgetViolated }
        - { has: [{ ref: Pod shop/web-a, with: { status: { phase: Failed, reason: Evicted } } }] }
      options:
        - label: { en: Drain it, zh: 排空它 }
          on: Node node-2
          kubectl: kubectl drain node-2
    - at: evictionRefused Pod shop/web-b
      say:
        en: "**A drain** uses the Eviction API, and is the only one of the four that a budget can stop."
        zh: "**排空**使用 Eviction API，是四种情况中唯一能被预算阻止的。"
      assert: [{ never: evicted Pod shop/web-b }]
      options:
        - label: { en: Allow one disruption, zh: 允许一次干扰 }
          on: Pod shop/web-b
          after: 1s
          kubectl: kubectl patch pdb web-budget --type=merge -p '{"spec":{"minAvailable":2}}'
    - at: evicted Pod shop/web-b
      say:
        en: The Pod is deleted, so its trace is brief. Its `DisruptionTarget` condition says `EvictionByEvictionAPI`. Afterwards, only the cordoned node remains.
        zh: Pod 被删除，所以痕迹很短暂：它的 `DisruptionTarget` 状况写着 `EvictionByEvictionAPI`。之后就只剩下被封锁的节点。
      assert: [{ has: [{ ref: Pod shop/web-b, with: { status: { conditions: [{ type: DisruptionTarget, reason: EvictionByEvictionAPI }] } } }] }]
    - at: 40s
      ask:
        en: Finally, `node-3` fails, and `web-c` tolerates that for 30 seconds. By then, the budget has no Pod to spare. Is `web-c` evicted?
        zh: 最后，`node-3` 发生故障，`web-c` 可以容忍 30 秒。到那时，预算已经没有富余的 Pod。`web-c` 会被驱逐吗？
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
        en: A budget restrains only clients of the Eviction API.
        zh: 预算只约束使用 Eviction API 的客户端。
    - say:
        en: Let the node fail.
        zh: 让这个节点发生故障。
      options:
        - label: { en: Cut its power, zh: 切断它的电源 }
          on: Node node-3
          actions: [{ fault: { nodeOutage: { node: node-3 } } }]
    - at: evicted Pod shop/web-c
      say:
        en: "**A NoExecute taint** makes a controller delete the Pod, whatever the budget says. The condition says `DeletionByTaintManager`, and on a dead node the Pod stays Terminating."
        zh: "**NoExecute 污点**会让控制器删除 Pod，不管预算怎么规定。状况中写着 `DeletionByTaintManager`；在故障节点上，Pod 会一直处于 Terminating 状态。"
      assert:
        - { has: [{ ref: Pod shop/web-c, with: { status: { conditions: [{ type: DisruptionTarget, reason: DeletionByTaintManager }] } } }] }
        - { never: removed Pod shop/web-c, at: ">= 0s" }
    - say:
        en: A restart count points to the container, an Evicted Pod to the kubelet, a cordoned node to a drain, and a tainted node to the control plane.
        zh: 重启次数指向容器，Evicted 状态的 Pod 指向 kubelet，被封锁的节点指向排空，带污点的节点指向控制平面。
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
            set: { objects: [*node1, *db, *report, *webA, *budget] }
          - name: limit
            label: { en: Limit it to 200Mi, zh: 把上限设为 200Mi }
            set:
              objects:
                - *node1
                - *db
                - *report
                - { apiVersion: v1, kind: Pod, metadata: *name, status: *ready, spec: { nodeName: node-1, containers: [{ name: web, resources: { requests: { memory: 100Mi }, limits: { memory: 200Mi } } }] } }
          - name: request
            label: { en: Request 270Mi, zh: 请求 270Mi }
            set:
              objects:
                - *node1
                - *db
                - *report
                - { apiVersion: v1, kind: Pod, metadata: *name, status: *ready, spec: { nodeName: node-1, containers: [{ name: web, resources: { requests: { memory: 270Mi } } }] } }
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
    wrong: [[budget], [limit]]
