# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
zones: { zone-a: 2, zone-b: 2, zone-c: 2 }
until: 10m
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: cart }
    spec:
      replicas: 1
      selector: { matchLabels: { app: cart } }
      template: { metadata: { labels: { app: cart } }, spec: { containers: [{ name: cart, image: "cart:1" }] } }
  - &web
    apiVersion: apps/v1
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
  hide: [legend, rateLimiter]
  steps:
    - heading: { en: A whole zone can fail at once, zh: 整个可用区可能同时故障 }
      # At the start of a run, all nodes have the same last heartbeat, which they never do in a cluster.
      at: 25s
      say:
        en: Your shop runs in three **zones**, such as three data centres. The Deployment `web` has a Pod in each zone, but `cart` has only one Pod. What happens to the shop if `zone-a` loses power?
        zh: 你的商店运行在三个**可用区**中，比如三个数据中心。Deployment `web` 在每个可用区各有一个 Pod，`cart` 却只有一个 Pod。如果 `zone-a` 断电，商店会怎样？
      assert: [{ has: [{ ref: Pod default/cart-*, count: 1 }, { ref: Pod default/web-*, count: 3 }] }]
      options:
        - label: { en: Fail `zone-a`, zh: 让 `zone-a` 故障 }
          on: zone-a
          actions: [{ fault: { zoneOutage: { zone: zone-a } } }]
    - heading: { en: Only the Pods in other zones keep working, zh: 只有其他可用区的 Pod 还能工作 }
      at: 65s
      say:
        en: "**`cart` is down**, because its only Pod was in `zone-a`. `web` stays up, with two of its three Pods. Each bar counts a Deployment's working Pods as time passes."
        zh: "**`cart` 中断了**，因为它唯一的 Pod 就在 `zone-a`。`web` 还在服务，三个 Pod 中有两个正常。每个横条显示一个 Deployment 随时间变化的正常 Pod 数。"
      assert:
        - { happens: workloadAffected Deployment default/cart (down) }
        - { happens: workloadAffected Deployment default/web (degraded) }
    - ask:
        en: The other zones have plenty of room. How long after the failure are the lost Pods replaced?
        zh: 其他可用区还有充足的空间。故障发生多久之后，失去的 Pod 才会被替换？
      time: workloadRecovered Deployment default/web
      choices:
        - value: 85s
          label: { en: About a minute, zh: 大约一分钟 }
          why:
            en: After a minute, Kubernetes has only just noticed that the nodes are silent.
            zh: 一分钟后，Kubernetes 才刚刚发现这些节点失联。
        - value: 385s
          label: { en: About six minutes, zh: 大约六分钟 }
        - value: never
          label: { en: Not until the zone returns, zh: 要等可用区恢复 }
          why:
            en: A Deployment does not wait for the zone. It replaces a Pod as soon as that Pod is deleted.
            zh: Deployment 不会等待可用区。Pod 一被删除，它就会创建替代的 Pod。
      why:
        en: Kubernetes waits on purpose, because the nodes might come back.
        zh: Kubernetes 是有意等待的，因为节点也许会恢复。
    - heading: { en: A replacement takes about six minutes, zh: 替换大约需要六分钟 }
      at: 400s
      say:
        en: Kubernetes needs about 50 seconds to notice the silent nodes, and then marks them with a **taint**. By default, a Pod **tolerates** that taint for 5 minutes. Only then is the Pod deleted, so that its Deployment creates a replacement.
        zh: Kubernetes 大约需要 50 秒才发现节点失联，然后给它们加上称为**污点**的标记。默认情况下，Pod 会**容忍**这个污点 5 分钟。之后 Pod 才被删除，Deployment 这时才会创建替代的 Pod。
      assert:
        - { happens: nodeNotReady, times: 2, at: 65s..80s }
        - { happens: evicted, times: 2, at: 365s..405s }
        - { happens: workloadRecovered, times: 2 }
    - heading: { en: Spread Pods keep a workload up, zh: 分散的 Pod 让工作负载不中断 }
      focus: [Pod default/web-*]
      say:
        en: "`web` stayed up because its Pods were spread over the zones. The scheduler only prefers such a spread, so many teams enforce it with a rule. Start again, with a Deployment `api` that has this rule."
        zh: "`web` 没有中断，是因为它的 Pod 分散在各个可用区。调度器只是倾向于这样分散，所以很多团队会用一条规则来强制执行。请重新开始，这次使用带有这条规则的 Deployment `api`。"
      options:
        - label: { en: Fail the zone again, zh: 再次让可用区故障 }
          set:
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
                        - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Ignore, labelSelector: *api }
                      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }]
              - *web
    - at: 3m
      ask:
        en: "`zone-a` is down again. The rule of `api` is a strict **spread constraint**: its Pod counts in the zones may differ by at most 1. `web` has no constraint. Which of them get a working replacement?"
        zh: "`zone-a` 再次宕机了。`api` 的规则是一条严格的**分布约束**：它在各可用区的 Pod 数最多相差 1。`web` 没有约束。哪些能得到正常工作的替代 Pod？"
      assert: [{ has: [{ ref: Pod default/api-*, count: ">= 3", with: { spec: { topologySpreadConstraints: [{ maxSkew: 1 }] } } }] }]
      all: workloadRecovered
      choices:
        - value: Deployment default/web
          label: "`web`"
          why:
            en: The scheduler prefers to spread the `web` Pods, but accepts any healthy node that has room.
            zh: 调度器倾向于分散 `web` 的 Pod，但任何有余量的健康节点都可以接受。
        - value: Deployment default/api
          label: "`api`"
          why:
            en: The Nodes of `zone-a` still exist, so the constraint still counts that zone.
            zh: "`zone-a` 的 Node 仍然存在，所以约束仍会计入这个可用区。"
      why:
        en: Both Deployments create a Pod, but the scheduler can place only the new `web` Pod.
        zh: 两个 Deployment 都创建了 Pod，但调度器只为 `web` 的 Pod 找到了节点。
    - heading: { en: A strict spread constraint blocks the replacement, zh: 严格的分布约束会挡住替代的 Pod }
      at: 8m
      say:
        en: "The new `api` Pod stays Pending. **The failed zone still counts**, but its Terminating Pod does not, so the zones have 0, 1 and 1 `api` Pods. Another Pod in a healthy zone would make that 0, 2 and 1, and a difference of 2 is not allowed."
        zh: "新的 `api` Pod 一直处于 Pending。**故障的可用区仍然计入**，其中处于 Terminating 的 Pod 却不计入，所以各可用区的 `api` Pod 数是 0、1、1。健康的可用区再多一个 Pod，就会变成 0、2、1，而差值不允许达到 2。"
      assert:
        - { happens: workloadStuck Deployment default/api (spread-failed) }
        - { has: [{ ref: Pod default/api-*, with: { status: { phase: Pending } }, count: 1 }] }
    - ask:
        en: Since `zone-a` failed, all the working `web` Pods run in the other zones. Now `zone-a` returns. Does `web` get a Pod there again?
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
        en: The Pending `api` Pod starts in `zone-a`. But **a running Pod never moves**, so `web` now has two of its three Pods in one zone, and the next failure could take both.
        zh: 处于 Pending 的 `api` Pod 在 `zone-a` 启动了。但**运行中的 Pod 从不迁移**，所以 `web` 的三个 Pod 现在有两个在同一个可用区，下一次故障可能把它们一起带走。
      assert:
        - { happens: workloadRecovered Deployment default/api, after: nodeUp }
        - { never: created, after: nodeUp }
        - { has: [{ ref: Pod default/web-*, count: 3 }] }
    - pictureOf: 7
      say:
        en: "**Recap.** Count only on the Pods that already run in other zones. A replacement takes about six minutes, and a strict spread constraint can block it. Afterwards, nothing moves back."
        zh: "**小结。** 只有已经在其他可用区运行的 Pod 才靠得住。替换大约需要六分钟，还可能被严格的分布约束挡住。事后，Pod 也不会迁回。"
      assert: [{ happens: workloadStuck Deployment default/api (spread-failed) }]
  challenge:
    task:
      en: This version of `api` goes down with `zone-a`. Repair its manifest, so that `api` stays up, and has all its replicas again within 3 minutes.
      zh: 这个版本的 `api` 会随 `zone-a` 一起中断。请修复它的清单，使 `api` 不中断，并在 3 分钟内恢复全部副本。
    set:
      until: 8m
      objects: []
      # The settings patch the Deployment before its controller sees it, so there is no rollout.
      actions:
        - create: { apiVersion: apps/v1, kind: Deployment, metadata: { name: api, namespace: default }, spec: { replicas: 1, selector: *api, template: *apiTemplate } }
        - { at: 25s, fault: { zoneOutage: { zone: zone-a } } }
    manifest: |
      kind: Deployment
      metadata:
        name: api
      spec:
        replicas: $1
        template:
          spec:
            topologySpreadConstraints:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: {app: api}
              maxSkew: 1
              whenUnsatisfiable: $2
              nodeTaintsPolicy: $3
            tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: $4
    settings:
      - label: "`replicas`"
        options:
          - { name: one, label: "1" }
          - name: three
            label: "3"
            set: { actions: [{ scale: { kind: Deployment, namespace: default, name: api, replicas: 3 } }] }
      - label: "`whenUnsatisfiable`"
        options:
          - { name: strict, label: DoNotSchedule }
          - name: anyway
            label: "ScheduleAnyway"
            set:
              actions:
                - patch:
                    <<: &patch { kind: Deployment, namespace: default, name: api, type: strategic }
                    spec: { template: { spec: { topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway }] } } }
      - label: "`nodeTaintsPolicy`"
        options:
          - { name: ignore, label: Ignore }
          - name: honor
            label: "Honor"
            set:
              actions:
                - patch:
                    <<: *patch
                    spec: { template: { spec: { topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone, nodeTaintsPolicy: Honor }] } } }
      - label: "`tolerationSeconds`"
        options:
          - { name: patient, label: "300" }
          - name: quick
            label: "30"
            set:
              actions:
                - patch:
                    <<: *patch
                    spec: { template: { spec: { tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }] } } }
    allow: { change: [Deployment default/api], minReady: { Deployment default/api: 0 } }
    goals:
      - say: { en: "`api` always has a working Pod", zh: "`api` 始终有正常工作的 Pod" }
        never: workloadAffected Deployment default/api (down)
        why:
          en: The only `api` Pod was in the failed zone. No constraint can spread a single replica.
          zh: "`api` 唯一的 Pod 就在故障的可用区中。任何约束都无法分散单个副本。"
      - say: { en: No replacement stays Pending, zh: 没有替代的 Pod 一直 Pending }
        never: workloadStuck Deployment default/api (spread*)
        why:
          en: The constraint still counts the tainted nodes of `zone-a`, so no other zone may take another Pod. Leave those nodes out, or make the spread a preference.
          zh: 约束仍然计入 `zone-a` 中带污点的节点，所以其他可用区都不能再接收 Pod。请排除这些节点，或者把分布改为偏好。
      - say: { en: All replicas work again within 3 minutes, zh: 全部副本在 3 分钟内恢复工作 }
        happens: workloadRecovered Deployment default/api
        at: "< 205s"
        why:
          en: A replacement is created only when the lost Pod's toleration has run out, and 300 seconds are too long.
          zh: 要等失去的 Pod 的容忍时间耗尽，才会创建替代的 Pod，而 300 秒太长了。
    hint:
      en: "`api` needs a Pod in another zone, an earlier eviction, and a constraint that either leaves out tainted nodes or is only a preference."
      zh: "`api` 需要位于其他可用区的 Pod、更早的驱逐，以及一条排除带污点节点或只作为偏好的约束。"
    why:
      en: The other replicas keep `api` up, and the short toleration brings the eviction forward. `Honor` leaves the tainted nodes out of the count, whereas `ScheduleAnyway` makes the spread a preference. Either setting lets the replacement start in a healthy zone.
      zh: 其他副本让 `api` 不中断，较短的容忍时间让驱逐提前。`Honor` 在计数时排除带污点的节点，`ScheduleAnyway` 则把分布变成偏好。两者都能让替代的 Pod 在健康的可用区启动。
    right: [[three, honor, quick], [three, anyway, quick]]
    wrong:
      - [honor, quick]
      - [three, honor]
      - [three, quick]
