# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
latency: { podStart: 12s }
until: 10m
objects:
  - { apiVersion: v1, kind: Node, metadata: { name: node-1 }, status: &up { conditions: [{ type: Ready, status: "True" }] } }
  - apiVersion: v1
    kind: Node
    metadata: { name: node-2 }
    spec: { taints: [{ key: upgrade, value: last-week, effect: NoSchedule }] }
    status: *up
  - apiVersion: v1
    kind: Node
    metadata: { name: node-3 }
    spec: { taints: [&reserved { key: reserved, value: payments, effect: NoSchedule }] }
    status: *up
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: b27c, creationTimestamp: &created "2026-02-26T09:00:00Z" }
    spec:
      replicas: 3
      selector: &selector { matchLabels: &labels { app: web } }
      template:
        metadata: { labels: *labels }
        spec: { terminationGracePeriodSeconds: 5, containers: &containers [{ name: app, image: app }] }
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: { name: web, namespace: shop, creationTimestamp: "2026-03-05T09:00:00Z" }
    spec: { minAvailable: 2, selector: *selector }
  - apiVersion: v1
    kind: Pod
    metadata:
      { name: web-a, namespace: shop, creationTimestamp: *created, labels: *labels, ownerReferences: &owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: b27c, controller: true }] }
    spec: &onNode1 { nodeName: node-1, terminationGracePeriodSeconds: 5, containers: *containers }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-e1, namespace: shop, creationTimestamp: *created, labels: *labels, ownerReferences: *owner }
    spec: *onNode1
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-e2, namespace: shop, creationTimestamp: *created, labels: *labels, ownerReferences: *owner }
    spec: *onNode1
    status: *ready
  - apiVersion: v1
    kind: Pod
    metadata: { name: payments, namespace: shop, creationTimestamp: *created }
    spec: { nodeName: node-3, tolerations: [*reserved], containers: *containers }
    status: *ready

lesson:
  title:
    en: The kernel upgrade
    zh: 内核升级
  question:
    en: Why are the Pods still on the node?
    zh: 这些 Pod 为什么还在节点上？
  page:
    seen:
      - 'kubectl get node node-1'
      - 'NAME    STATUS                    ROLES'
      - 'node-1  Ready,SchedulingDisabled  <none>'
  view: nodes
  challenge:
    incident: true
    debrief: drain
    task:
      en: "`node-1` is the last node that needs the new kernel. I started `kubectl drain` three minutes ago, and it is still running. Get the node empty. Two `web` Pods must be ready at all times, and `payments` must keep its node to itself."
      zh: "`node-1` 是最后一个需要升级内核的节点。我三分钟前运行了 `kubectl drain`，它到现在还没有结束。请把这个节点清空。任何时候都必须有两个 `web` Pod 就绪，而且 `payments` 必须继续独占它的节点。"
    wait: 30s
    startAt: 3m
    set:
      actions: [{ at: 1s, drain: { node: node-1 } }]
    allow: { change: [Node node-1, Node node-2, ReplicaSet shop/web], delete: [Pod shop/web-*] }
    goals:
      - say: { en: "`node-1` is empty and cordoned", zh: "`node-1` 已清空并被封锁" }
        has:
          - { ref: Node node-1, with: { spec: { unschedulable: true } } }
          - { ref: Pod *, with: { spec: { nodeName: node-1 } }, count: 0 }
          - { ref: Pod shop/web-*, with: { metadata: { deletionTimestamp: null } }, count: ">= 3" }
        why:
          en: "`node-1` must be cordoned and have no Pods, while `web` still has at least three."
          zh: "`node-1` 必须被封锁且没有任何 Pod，同时 `web` 仍要有至少三个 Pod。"
      - say: { en: "`payments` has its node to itself", zh: "`payments` 独占它的节点" }
        has: [{ ref: Pod *, with: { spec: { nodeName: node-3 } }, count: 1 }]
        why:
          en: "`payments` must be the only Pod on `node-3`."
          zh: "`payments` 必须是 `node-3` 上唯一的 Pod。"
    hint:
      en: Start with `kubectl get pdb` and `kubectl get pods -o wide`. Then use `kubectl describe nodes` to see where a new Pod could run.
      zh: 先运行 `kubectl get pdb` 和 `kubectl get pods -o wide`，再用 `kubectl describe nodes` 看看新的 Pod 可以在哪里运行。
    why:
      en: "`node-2` still had a taint from last week's upgrade, so the first replacement stayed Pending. With no ready Pod to spare, the budget refused every further eviction. Before a drain, check that another node can take the Pods."
      zh: "`node-2` 还带着上周升级时留下的污点，所以第一个替代的 Pod 一直处于 Pending 状态。没有富余的就绪 Pod，预算便拒绝了之后的每一次驱逐。腾空之前，应先确认有其他节点可以接收这些 Pod。"
    right:
      - [kubectl get pods -o wide, kubectl describe node node-2, kubectl taint node node-2 upgrade-, wait 1m]
      - [kubectl delete pods --field-selector status.phase=Pending, kubectl taint node node-2 upgrade-, wait 1m]
    wrong:
      - [wait 2m]
      - do: [kubectl drain node-1 --disable-eviction, wait]
        why:
          en: The node is empty, but the replacements have nowhere to run, so the shop is down. The budget was preventing exactly that.
          zh: 节点是清空了，但替代的 Pod 无处运行，商店因此中断。预算要防止的正是这种情况。
      - [kubectl delete pdb web, wait]
      - do: [kubectl taint node node-3 reserved-, wait 1m]
        why:
          en: The Pods have moved, but onto the node that was reserved for `payments`.
          zh: Pod 迁走了，但去的是为 `payments` 保留的节点。
