kubeloupe: v1
title: Zones and the eviction rate limiter
kubernetes: "1.37"
controllers: [kubelet, nodelifecycle, tainteviction]
generate: { zones: 2, nodesPerZone: 5, podsPerNode: 1 }
actions:
  - { at: 0s, fault: { zoneOutage: { zone: zone-b, count: 2 } } }
  - { at: 70s, fault: { nodeOutage: { node: zone-b-03 } } }
  - { at: 140s, fault: { nodeOutage: { node: zone-b-04 } } }
  - { at: 140s, fault: { nodeOutage: { node: zone-b-05 } } }
  - { at: 240s, fault: { zoneOutage: { zone: zone-a } } }
until: 10m
lesson:
  title:
    en: Zones and the eviction rate limiter
    zh: 可用区与驱逐限速器
  question:
    en: Why can a bigger outage cause fewer evictions?
    zh: 为什么故障范围越大，驱逐反而可能越少？
  view: nodes
  steps:
    - say:
        en: Each tile is a node, and each circle a pod. The node controller groups nodes by zone, and gives each zone its own taint queue and rate limiter.
        zh: 每个方块是一个节点，每个圆圈是一个 Pod。节点控制器按可用区对节点分组，每个可用区有自己的污点队列和限速器。
    - at: queued
      nth: 2
      say:
        en: Two nodes in `zone-b` fail and become Unknown. They join the taint queue. Their pods are safe from eviction until the NoExecute taint is added.
        zh: "`zone-b` 的两个节点发生故障，变为 Unknown 并进入污点队列。在添加 NoExecute 污点之前，它们的 Pod 不会被驱逐。"
    - at: tainted
      ask:
        en: The first node is tainted at once. The rate is 0.1 nodes per second. At about what time is the second one tainted?
        zh: 第一个节点立即被添加污点。速率为每秒 0.1 个节点。第二个节点大约在什么时刻被添加污点？
      time: tainted
      choices: [51s, 1m, 2m30s, never]
      why:
        en: The rate limiter holds one token, and gets a new one every 10 seconds. It limits nodes, however many pods they run.
        zh: 限速器最多持有一个令牌，每 10 秒补充一个。它限制的是节点数，与节点上有多少 Pod 无关。
    - at: tainted
      say:
        en: Both nodes are tainted, 10 seconds apart, and their pods' 5-minute timers are running. With 2 of 5 nodes down, the zone still counts as Normal.
        zh: 两个节点相隔 10 秒被添加污点，其 Pod 的 5 分钟计时已经开始。5 个节点中有 2 个故障，可用区仍算正常。
    - at: nodeDown
      ask:
        en: A third node fails, which makes 60% of the zone. How many more nodes are tainted while it stays that way?
        zh: 第三个节点故障，故障比例达到 60%。在这种状态下，还会有几个节点被添加污点？
      count: tainted
      before: nodeDown
      choices: [0, 1, 3]
      why:
        en: So many failures suggest a network problem. The pods may still be running, and evicting them could make things worse.
        zh: 这么多节点同时故障，更可能是网络问题。Pod 也许仍在运行，驱逐它们可能让情况更糟。
    - at: zoneState zone-b (PartialDisruption)
      say:
        en: "This is a **partial disruption**: at least 3 nodes, and at least 55% of the zone, are not ready. The rate drops to 0, so the third node stays queued."
        zh: 这就是**部分中断**：至少 3 个节点未就绪，且占可用区的 55% 以上（含）。速率降为 0，第三个节点留在队列中。
    - say:
        en: A zone with more than 50 nodes would slow to 0.01 nodes per second instead. In both cases, existing taints stay and their timers keep running.
        zh: 如果可用区的节点超过 50 个，速率会降为每秒 0.01 个，而不是停止。两种情况下，已有的污点都会保留，计时也会继续。
    - at: zoneState zone-b (FullDisruption)
      say:
        en: "The last two nodes fail: a **full disruption**. `zone-a` is still reachable, so `zone-b` is probably really down. The rate returns to 0.1."
        zh: 最后两个节点也发生故障，即**完全中断**。`zone-a` 仍可访问，说明 `zone-b` 很可能真的宕机了。速率恢复为 0.1。
    - at: tainted
      nth: 3
      say:
        en: The queue drains, one node every 10 seconds, so that workloads can move to the healthy zone. The first eviction is due shortly before 6 minutes.
        zh: 队列每 10 秒处理一个节点，以便工作负载迁往健康的可用区。第一次驱逐将在接近第 6 分钟时发生。
    - at: nodeDown
      nth: 5
      ask:
        en: At 4 minutes, all of `zone-a` stops sending heartbeats too. How many of the 10 pods are evicted in the end?
        zh: 第 4 分钟，`zone-a` 的所有节点也停止发送心跳。10 个 Pod 中最终有几个被驱逐？
      count: evicted
      choices: [0, 2, 5, 10]
      why:
        en: If every node looks dead, the likeliest cause is the control plane's own connection. There would also be nowhere to move the pods.
        zh: 如果所有节点看起来都宕机了，最可能的原因是控制平面自身的连接故障。而且 Pod 也无处可去。
    - at: allZonesDown
      say:
        en: No zone has a ready node. The controller sets every rate to 0 and **removes** its NoExecute taints, which cancels the timers.
        zh: 所有可用区都没有就绪节点。控制器把所有速率设为 0，并**移除**它添加的 NoExecute 污点，计时器随之取消。
    - at: end
      say:
        en: Ten nodes are Unknown, and no pod was evicted. The controller evicts when a few nodes or a whole zone fail, and holds back when it doubts its own view.
        zh: 十个节点都是 Unknown，却没有 Pod 被驱逐。少数节点或整个可用区故障时，控制器会驱逐；怀疑自己的判断时，它会放慢或停止。
  challenge:
    task:
      en: A rack with 3 of the 5 nodes in `zone-b` has failed, and nothing is evicted. Make the controller taint these nodes, but slowly.
      zh: "`zone-b` 的一个机架发生故障，5 个节点中有 3 个宕机，却没有发生驱逐。请让控制器为这些节点添加污点，但要放慢速度。"
    set:
      actions:
        - { at: 0s, fault: { zoneOutage: { zone: zone-b, count: 3 } } }
    goals:
      - say:
          en: All 3 pods are evicted within 10 minutes.
          zh: 3 个 Pod 都在 10 分钟内被驱逐。
        happens: evicted
        times: 3
      - say:
          en: At most 1 node is tainted in the first 2 minutes.
          zh: 前 2 分钟内最多有 1 个节点被添加污点。
        happens: tainted
        times: "<= 1"
        at: "< 2m"
    settings:
      - label: "`--unhealthy-zone-threshold`"
        options:
          - { name: unhealthy-0.55, label: "0.55", set: { flags: { unhealthy-zone-threshold: 0.55 } } }
          - { name: unhealthy-0.8, label: "0.8", set: { flags: { unhealthy-zone-threshold: 0.8 } } }
      - label: "`--secondary-node-eviction-rate`"
        options:
          - { name: secondary-0.01, label: "0.01", set: { flags: { secondary-node-eviction-rate: 0.01 } } }
          - { name: secondary-0.1, label: "0.1", set: { flags: { secondary-node-eviction-rate: 0.1 } } }
      - label: "`--large-cluster-size-threshold`"
        options:
          - { name: large-50, label: "50", set: { flags: { large-cluster-size-threshold: 50 } } }
          - { name: large-8, label: "8", set: { flags: { large-cluster-size-threshold: 8 } } }
          - { name: large-4, label: "4", set: { flags: { large-cluster-size-threshold: 4 } } }
    hint:
      en: The secondary rate applies only to a large zone. Despite its name, the size threshold is compared with the zone, not the cluster.
      zh: 次级速率只适用于大型可用区。虽然参数名中写的是 cluster，但与阈值比较的是可用区的节点数。
    why:
      en: With a threshold of 4, a zone of 5 nodes is large. Its partial disruption now allows one taint every 100 seconds.
      zh: 阈值为 4 时，5 个节点的可用区就算大型可用区，部分中断期间每 100 秒可以添加一个污点。
    right: [[large-4]]
    wrong: [[unhealthy-0.8], [secondary-0.1], [large-8], [large-4, secondary-0.1]]
