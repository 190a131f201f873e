# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
zones: 3
# The usual outcome of the race for a zone's last taint.
nodes: { taintDuringPass: true }
until: 10m
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: api }
    spec:
      replicas: 3
      selector: &api { matchLabels: { app: api } }
      template: &apiTemplate
        metadata: { labels: { app: api } }
        spec:
          containers: [{ name: api, image: "api:1" }]
          topologySpreadConstraints:
            - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: *api }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: cart }
    spec:
      replicas: 1
      selector: { matchLabels: { app: cart } }
      template: { metadata: { labels: { app: cart } }, spec: { containers: [{ name: cart, image: "cart:1" }] } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 3
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "web:1" }] } }

lesson:
  title:
    en: Surviving a zone failure
    zh: 经受可用区故障
  question:
    en: Will my application survive a zone failure?
    zh: 我的应用能经受住可用区故障吗？
  view: nodes
  hide: [legend]
  steps:
    - heading: { en: Only the Pods in other zones keep working, zh: 只有其他可用区的 Pod 还能工作 }
      at: 1s
      say:
        en: A **zone** is a group of nodes that can fail together, such as one data centre. The Deployments `web` and `api` have a Pod in each zone, and `cart` has a single Pod.
        zh: "**可用区**是一组可能同时故障的节点，例如一个数据中心。Deployment `web` 和 `api` 在每个可用区各有一个 Pod，`cart` 则只有一个 Pod。"
      options:
        - label: { en: Fail `zone-a`, zh: 让 `zone-a` 故障 }
          on: zone-a
          after: 24s
          actions: [{ fault: { zoneOutage: { zone: zone-a } } }]
    - at: 55s
      say:
        en: "`web` and `api` each lose a Pod at once, but Kubernetes needs about 50 seconds to notice. `cart` is only lucky: if its own zone had failed, it would be down."
        zh: "`web` 和 `api` 立刻各失去一个 Pod，而 Kubernetes 大约要 50 秒才会发现。`cart` 只是运气好：如果故障的是它所在的可用区，它就中断了。"
      assert:
        - { happens: workloadAffected (degraded), times: 2 }
        - { never: workloadAffected Deployment default/cart }
        - { never: nodeNotReady }
        - { happens: nodeNotReady, times: 4, at: 65s..80s }
    - heading: { en: Replacements take about six minutes, zh: 替换大约需要六分钟 }
      at: 85s
      reveal: [rateLimiter]
      say:
        en: The failed nodes pass their zone's **gate** one at a time, and get a mark called a **taint**. By default, a Pod tolerates that for 5 minutes. Only then is it **evicted**, or deleted, so that its Deployment creates a replacement.
        zh: 故障节点逐个通过所在可用区的**闸门**，并得到一个称为**污点**的标记。默认情况下，Pod 可以容忍它 5 分钟，之后才被**驱逐**（即删除），Deployment 这时才会创建替代的 Pod。
      assert:
        - { happens: tainted, times: 4, at: < 3m }
        - { happens: evicted, times: 2, at: 365s..405s }
    - at: 3m
      ask:
        en: "`zone-a` is down. `api` has a strict **spread constraint**: its Pod counts in the zones may differ by at most 1. `web` has none. Which of them get a working replacement?"
        zh: "`zone-a` 宕机了。`api` 有一条严格的**分布约束**：它在各可用区的 Pod 数最多相差 1。`web` 没有约束。哪些能得到正常工作的替代 Pod？"
      assert: [{ has: [{ ref: Pod default/api-*, count: 3, with: { spec: { topologySpreadConstraints: [{ maxSkew: 1 }] } } }] }]
      all: workloadRecovered
      choices:
        - value: Deployment default/web
          label: "`web`"
          why:
            en: The scheduler prefers to spread the Pods of `web`, but accepts any healthy node that has room.
            zh: 调度器倾向于分散 `web` 的 Pod，但任何有余量的健康节点都可以接受。
        - value: Deployment default/api
          label: "`api`"
          why:
            en: The Nodes of `zone-a` still exist, so the constraint still counts that zone.
            zh: "`zone-a` 的 Node 仍然存在，所以约束仍会计入这个可用区。"
      why:
        en: Both Deployments create a Pod, but the scheduler finds a node only for that of `web`.
        zh: 两个 Deployment 都创建了 Pod，但调度器只为 `web` 的 Pod 找到了节点。
    - heading: { en: A strict spread constraint blocks the replacement, zh: 严格的分布约束会挡住替代的 Pod }
      at: 8m
      focus: [Pod default/api-*]
      say:
        en: "**The failed zone still counts**, so `api` has 0, 1 and 1 Pods in the zones. A replacement would make that 0, 2 and 1, which `maxSkew: 1` with `DoNotSchedule` forbids. It stays Pending, although there is room. `nodeTaintsPolicy: Honor` would leave the tainted nodes out."
        zh: "**故障的可用区仍然计入**，所以 `api` 在各可用区的 Pod 数是 0、1、1。替代的 Pod 会让它变成 0、2、1，而 `maxSkew: 1` 加上 `DoNotSchedule` 不允许这样。因此即使还有空间，它也一直处于 Pending。设置 `nodeTaintsPolicy: Honor` 就不会计入带污点的节点。"
      assert:
        - { happens: workloadStuck Deployment default/api (spread-failed) }
        - { has: [{ ref: Pod default/api-*, with: { status: { phase: Pending } }, count: 1 }] }
    - ask:
        en: Since `zone-a` failed, all the working Pods of `web` run in the other zones. Now `zone-a` returns. Does `web` get a Pod there again?
        zh: "`zone-a` 故障后，`web` 正常工作的 Pod 都在其他可用区。现在 `zone-a` 恢复了，`web` 会重新在那里得到一个 Pod 吗？"
      options:
        - label: { en: Recover `zone-a`, zh: 恢复 `zone-a` }
          actions: [{ fault: { zoneRecovers: { zone: zone-a } } }]
      count: created Pod default/web-*
      choices:
        - value: 1
          label: { en: "Yes, to even out the zones", zh: 会，让各可用区重新均衡 }
          why:
            en: The scheduler only places Pods that have no node. It does not rebalance the running ones.
            zh: 调度器只安排还没有节点的 Pod，不会重新平衡正在运行的 Pod。
        - { value: 0, label: { en: "No", zh: 不会 } }
      why:
        en: "`web` has all its replicas, so its Deployment has no reason to create a Pod."
        zh: "`web` 的副本已经齐全，Deployment 没有理由再创建 Pod。"
    - heading: { en: Nothing moves back, zh: Pod 不会迁回 }
      at: 10m
      say:
        en: When `zone-a` returns, the Pending Pod of `api` starts there. But **a running Pod never moves**, so the next zone failure could take two of the three Pods of `web`.
        zh: "`zone-a` 恢复后，`api` 那个 Pending 的 Pod 在那里启动。但**运行中的 Pod 从不迁移**，所以下一次可用区故障可能带走 `web` 三个 Pod 中的两个。"
      assert:
        - { happens: workloadRecovered Deployment default/api, after: nodeUp }
        - { never: created, after: nodeUp }
        - { has: [{ ref: Pod default/web-*, count: 3 }] }
      options:
        - label: { en: Try a smaller failure, zh: 试试更小的故障 }
          set: { actions: null }
    - at: 1s
      ask:
        en: When all of `zone-a` failed, `web` recovered, and a spread constraint blocked `api`. Suppose that only three of its four nodes fail, with the same Pods on them. What happens?
        zh: "`zone-a` 完全故障时，`web` 恢复了，`api` 则被分布约束挡住。假设它的四个节点中只有三个故障，失去的还是那些 Pod，结果会怎样？"
      assert: [{ has: [{ ref: Node zone-a-04 }] }]
      options:
        - label: { en: Fail three nodes, zh: 让三个节点故障 }
          after: 24s
          actions: [{ fault: { zoneOutage: { zone: zone-a, count: 3 } } }]
      detail: workloadStuck
      choices:
        - value: none
          label: { en: Every lost Pod is replaced, zh: 失去的 Pod 都被替换 }
          why:
            en: A Pod is replaced only after its eviction, and for that its node must pass the gate.
            zh: Pod 要先被驱逐才会被替换，而这需要它的节点通过闸门。
        - value: spread-failed
          label: { en: The constraint blocks `api` again, zh: 约束再次挡住 `api` }
          why:
            en: "`zone-a` still has a healthy node, where a replacement would satisfy the constraint."
            zh: "`zone-a` 还有一个健康的节点，替代的 Pod 放在那里就能满足约束。"
        - value: gate-closed
          label: { en: Some lost Pods are never evicted, zh: 有些失去的 Pod 永远不被驱逐 }
      why:
        en: If at least 3 nodes and 55% of a zone fail, but not all, Kubernetes suspects the network. In a zone of up to 50 nodes, it closes the gate.
        zh: 如果可用区中至少 3 个且至少 55% 的节点故障（但不是全部），Kubernetes 会怀疑是网络问题。在不超过 50 个节点的可用区中，它会关闭闸门。
    - heading: { en: Three failed nodes can be worse than four, zh: 三个节点故障可能比四个更糟 }
      at: 8m
      reveal: [threshold]
      race: true
      say:
        en: "For `web`, **three failed nodes are worse than four**: its lost Pod waits at the closed gate, with no timeout. Usually one node passes before the gate closes. That is a race, which the node of `api` won here."
        zh: 对 `web` 来说，**三个节点故障比四个更糟**：它失去的 Pod 等在关闭的闸门前，而且没有超时。通常会有一个节点赶在闸门关闭前通过。这是一场竞态，这次通过的是 `api` 所在的节点。
      assert:
        - { happens: nodeDown, times: 3 }
        - { happens: tainted, times: 1 }
        - { happens: workloadStuck Deployment default/web (gate-closed) }
        - { happens: workloadRecovered Deployment default/api }
    - pictureOf: 5
      say:
        en: "**Recap.** Count only on the Pods that already run in other zones. Replacements take minutes, and a closed gate or a strict spread constraint can block them. Afterwards, nothing moves back."
        zh: "**小结。** 只有已经在其他可用区运行的 Pod 才靠得住。替换需要几分钟，还可能被关闭的闸门或严格的分布约束挡住。事后，Pod 也不会迁回。"
      assert: [{ happens: workloadStuck (gate-closed) }]
  challenge:
    task:
      en: Here, `api` has one replica and the same strict spread constraint. Repair its manifest, so that it stays up when `zone-a` fails, and has all its replicas again within 3 minutes.
      zh: 这里的 `api` 只有一个副本，并带有同样严格的分布约束。请修复它的清单，使它在 `zone-a` 故障时不中断，并在 3 分钟内恢复全部副本。
    set:
      until: 8m
      objects: []
      # The settings patch the Deployment before its controller sees it, so there is no rollout.
      actions:
        - create: { apiVersion: apps/v1, kind: Deployment, metadata: { name: api, namespace: default }, spec: { replicas: 1, selector: *api, template: *apiTemplate } }
        - { at: 25s, fault: { zoneOutage: { zone: zone-a } } }
    settings:
      - label: "`replicas`"
        options:
          - { name: one, label: "1" }
          - name: three
            label: "3"
            set: { actions: [{ scale: { kind: Deployment, namespace: default, name: api, replicas: 3 } }] }
      - label: { en: Spread constraint, zh: 分布约束 }
        options:
          - { name: strict, label: { en: Unchanged, zh: 不修改 } }
          - name: domains
            label: "`minDomains: 2`"
            set:
              actions:
                - patch:
                    kind: Deployment
                    namespace: default
                    name: api
                    type: strategic
                    spec: { template: { spec: { topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, minDomains: 2 }] } } }
          - name: honor
            label: "`nodeTaintsPolicy: Honor`"
            set:
              actions:
                - patch:
                    kind: Deployment
                    namespace: default
                    name: api
                    type: strategic
                    spec: { template: { spec: { topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, nodeTaintsPolicy: Honor }] } } }
          - name: anyway
            label: "`ScheduleAnyway`"
            set:
              actions:
                - patch:
                    kind: Deployment
                    namespace: default
                    name: api
                    type: strategic
                    spec: { template: { spec: { topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway }] } } }
      - label: "`tolerationSeconds`"
        options:
          - { name: patient, label: "300" }
          - name: quick
            label: "30"
            set:
              actions:
                - patch:
                    kind: Deployment
                    namespace: default
                    name: api
                    type: strategic
                    spec: { template: { spec: { tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }] } } }
    allow: { change: [Deployment default/api], minReady: { Deployment default/api: 0 } }
    goals:
      - say: { en: "`api` always has a working Pod", zh: "`api` 始终有正常工作的 Pod" }
        never: workloadAffected Deployment default/api (down)
        why:
          en: The only Pod of `api` was in the failed zone. No constraint can spread a single replica.
          zh: "`api` 唯一的 Pod 就在故障的可用区中。任何约束都无法分散单个副本。"
      - say: { en: No replacement stays Pending, zh: 没有替代的 Pod 一直 Pending }
        never: workloadStuck Deployment default/api (spread*)
        why:
          en: The constraint still counts the tainted nodes of `zone-a`, so no other zone may take another Pod.
          zh: 约束仍然计入 `zone-a` 中带污点的节点，所以其他可用区都不能再接收 Pod。
      - say: { en: All replicas work again within 3 minutes, zh: 全部副本在 3 分钟内恢复工作 }
        happens: workloadRecovered Deployment default/api
        at: "< 205s"
        why:
          en: A replacement is created only when the lost Pod's toleration has run out.
          zh: 要等失去的 Pod 的容忍时间耗尽，才会创建替代的 Pod。
    hint:
      en: "`api` needs a Pod in another zone, an earlier eviction, and a constraint that either leaves out tainted nodes or is only a preference."
      zh: "`api` 需要位于其他可用区的 Pod、更早的驱逐，以及一条排除带污点节点或只作为偏好的约束。"
    why:
      en: The other replicas keep `api` up, and the short toleration brings the eviction forward. `Honor` leaves the tainted nodes out of the count, whereas `ScheduleAnyway` makes the spread a preference. Either lets the replacement start.
      zh: 其他副本让 `api` 不中断，较短的容忍时间让驱逐提前。`Honor` 在计数时排除带污点的节点，`ScheduleAnyway` 则把分布变成偏好。两者都能让替代的 Pod 启动。
    right: [[three, honor, quick], [three, anyway, quick]]
    wrong:
      - [honor, quick]
      - [three, honor]
      - do: [three, domains, quick]
        why:
          en: "`minDomains` can only make a constraint stricter. It does not remove the failed zone from the count."
          zh: "`minDomains` 只会让约束更严格，并不会把故障的可用区从计数中去掉。"
