# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
title: Zones and the eviction rate limiter
kubernetes: "1.37"
controllers: [kubelet, nodelifecycle, tainteviction, podgc]
generate: { zones: 2, nodesPerZone: 5, podsPerNode: 1 }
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
        en: Each tile is a node, and each circle a Pod. The node controller gives each zone its own taint queue and rate limiter.
        zh: 每个方块是一个节点，每个圆圈是一个 Pod。节点控制器为每个可用区设置独立的污点队列和限速器。
      options:
        - label:
            en: Fail two nodes of `zone-b`
            zh: 让 `zone-b` 的两个节点故障
          on: zone-b
          actions: [{ fault: { zoneOutage: { zone: zone-b, count: 2 } } }]
    - at: queued
      nth: 2
      say:
        en: Both nodes become Unknown and join the queue. A node needs the limiter's token to get its NoExecute taint. Until then, its Pods are safe.
        zh: 两个节点变为 Unknown 并进入队列。节点要拿到限速器的令牌才会被添加 NoExecute 污点。在此之前，它的 Pod 是安全的。
    - at: evictionScheduled
      ask:
        en: The first node takes the token, and its Pod's timer starts. The ring refills at 0.1 tokens per second. At about what time is the second node tainted?
        zh: 第一个节点拿走令牌，它的 Pod 开始计时。圆环以每秒 0.1 个令牌的速度补充。第二个节点大约在什么时刻被添加污点？
      time: tainted
      choices:
        - value: 51s
          why:
            en: The limiter holds only one token, and the first node has just taken it.
            zh: 限速器只能持有一个令牌，而第一个节点刚刚把它拿走。
        - 1m
        - value: 5m50s
          why:
            en: That is when the first Pod is evicted. The queue waits for a token, not for evictions.
            zh: 那是第一个 Pod 被驱逐的时刻。队列等待的是令牌，而不是驱逐。
      why:
        en: One token arrives every 10 seconds. It admits one node, however many Pods that node runs.
        zh: 每 10 秒产生一个令牌。一个令牌放行一个节点，与节点上有多少 Pod 无关。
    - at: 70s
      say:
        en: Both nodes are tainted. The bar of `zone-b` shows that 2 of 5 nodes are not ready. That is below the tick at 55%, so the zone is Normal.
        zh: 两个节点都有了污点。`zone-b` 的进度条显示 5 个节点中有 2 个未就绪，低于 55% 的刻度，因此可用区仍算正常。
      options:
        - label:
            en: Let the timers run out
            zh: 等待计时结束
          steps:
            - at: evicted
              nth: 2
              say:
                en: After their 5 minutes, the two Pods are evicted, 10 seconds apart. This is the normal case.
                zh: 5 分钟后，两个 Pod 相隔 10 秒被驱逐。这是正常情况。
        - label:
            en: Fail a third node
            zh: 让第三个节点故障
          on: Node zone-b-03
          actions: [{ fault: { nodeOutage: { node: zone-b-03 } } }]
    - at: zoneState zone-b (PartialDisruption)
      say:
        en: "At least 3 nodes, and at least 55%, are not ready: a **partial disruption**. That suggests a network problem, so the rate drops to 0 and the third node stays queued."
        zh: 至少 3 个节点未就绪，且占比至少 55%：这就是**部分中断**。这更像是网络问题，因此速率降为 0，第三个节点留在队列中。
    - at: 130s
      say:
        en: The stop is a race. The controller queues nodes before it lowers the rate, so on a real cluster one of them often gets a waiting token and is still tainted. A zone with over 50 nodes only slows to 0.01.
        zh: 这次停止存在竞态。控制器先把节点入队，再降低速率，因此在真实集群中，常有一个节点拿到现成的令牌，仍被添加污点。节点超过 50 个的可用区只会减速到 0.01。
    - ask:
        en: Suppose that the last two nodes of `zone-b` fail too, while `zone-a` keeps sending heartbeats. How many more nodes are tainted?
        zh: 假设 `zone-b` 的最后两个节点也发生故障，而 `zone-a` 仍在发送心跳。还会有几个节点被添加污点？
      count: tainted
      choices:
        - value: 0
          why:
            en: The controller holds back when it doubts what it sees. Heartbeats from `zone-a` show that its own connection works.
            zh: 控制器只在怀疑自己的判断时才会暂停。`zone-a` 的心跳说明它自己的连接没有问题。
        - value: 2
          why:
            en: The third node is still in the queue, and goes first.
            zh: 第三个节点还在队列中，而且排在最前面。
        - 3
      why:
        en: If one whole zone is silent and another is not, the zone is probably really down, and its Pods should move.
        zh: 如果整个可用区失联而另一个正常，它很可能真的宕机了，其中的 Pod 应当迁走。
    - say:
        en: Test it. `zone-b` has two working nodes left.
        zh: 来验证一下。`zone-b` 还剩两个正常的节点。
      options:
        - label:
            en: Fail the rest of `zone-b`
            zh: 让 `zone-b` 的其余节点故障
          on: zone-b
          actions: [{ fault: { zoneOutage: { zone: zone-b } } }]
    - at: zoneState zone-b (FullDisruption)
      say:
        en: "No node of `zone-b` is ready: a **full disruption**. The rate returns to 0.1, with three nodes in the queue."
        zh: "`zone-b` 没有就绪的节点：这就是**完全中断**。速率恢复为 0.1，队列中有三个节点。"
    - at: evictionScheduled
      nth: 3
      say:
        en: The queue drains, one node every 10 seconds. Five timers are running, and the first ends shortly before 6 minutes.
        zh: 队列每 10 秒放行一个节点。五个计时器正在运行，第一个将在接近第 6 分钟时到期。
    - ask:
        en: Now suppose that `zone-a` falls silent too, so that the controller hears from no node at all. How many Pods are evicted in the end?
        zh: 再假设 `zone-a` 也失联，控制器收不到任何节点的心跳。最终有几个 Pod 被驱逐？
      count: evicted
      choices:
        - 0
        - value: 5
          why:
            en: The running timers do not survive. The controller takes back the taints that started them.
            zh: 正在运行的计时器不会继续。控制器会撤回启动它们的污点。
        - value: 10
          why:
            en: There would be no node left for any of the Pods, so evicting them could not help.
            zh: 已经没有节点可以接收这些 Pod，驱逐毫无帮助。
      why:
        en: If every node looks dead, the likeliest cause is the control plane's own connection.
        zh: 如果所有节点看起来都宕机了，最可能的原因是控制平面自身的连接故障。
    - say:
        en: "`zone-a` is the last zone that sends heartbeats."
        zh: "`zone-a` 是最后一个还在发送心跳的可用区。"
      options:
        - label:
            en: Fail `zone-a`
            zh: 让 `zone-a` 故障
          on: zone-a
          actions: [{ fault: { zoneOutage: { zone: zone-a } } }]
    - at: 5m
      say:
        en: No zone has a ready node. The controller sets every rate to 0 and **removes** its taints, which cancels the timers. The biggest outage evicts nothing, unless that race takes one node.
        zh: 所有可用区都没有就绪节点。控制器把所有速率设为 0，并**移除**它添加的污点，计时器随之取消。最大的故障反而不驱逐任何 Pod，除非有一个节点遇上前面的竞态。
  challenge:
    task:
      en: A fire has destroyed three nodes of `zone-b`, and nothing is evicted. Get the controller to taint at least two of them, without harming a working node.
      zh: 一场火灾烧毁了 `zone-b` 的三个节点，却没有发生驱逐。请让控制器为其中至少两个添加污点，且不能影响正常的节点。
    set:
      actions: [{ fault: { zoneOutage: { zone: zone-b, count: 3 } } }]
    startAt: 1m
    wait: 30s
    kubectl: false
    moves:
      - name: cut
        label:
          en: Cut the power
          zh: 切断电源
        on: Node *
        actions: [{ fault: { nodeOutage: { node: $name } } }]
      - name: delete
        label:
          en: Delete the Node object
          zh: 删除 Node 对象
        on: Node *
        kubectl: kubectl delete node $name
    goals:
      - say:
          en: Two nodes are tainted
          zh: 两个节点被添加污点
        happens: tainted
        times: ">= 2"
      - say:
          en: Every working node keeps its power
          zh: 正常的节点都没有断电
        never: nodeDown
        at: "> 1s"
        why:
          en: A full disruption would restart the queue, but only by taking down Pods that still work.
          zh: 完全中断确实能让队列恢复，但代价是让仍在工作的 Pod 停机。
      - say:
          en: Every working node stays in the cluster
          zh: 正常的节点都留在集群中
        keeps: [Node zone-b-04, Node zone-b-05, Node zone-a-01, Node zone-a-02, Node zone-a-03, Node zone-a-04, Node zone-a-05]
        why:
          en: That node was working. Without it, the share of failed nodes can only rise.
          zh: 那个节点是正常的。少了它，故障节点的占比只会更高。
    hint:
      en: A partial disruption needs at least 3 nodes that are not ready. The controller counts Node objects, not machines.
      zh: 部分中断需要至少 3 个未就绪的节点。控制器统计的是 Node 对象，而不是机器。
    why:
      en: With one destroyed Node deleted, only 2 of 4 are not ready. The zone is Normal again, and its queue drains.
      zh: 删除一个已烧毁的 Node 后，4 个节点中只有 2 个未就绪。可用区恢复正常，队列继续放行。
    right:
      - [delete Node zone-b-03, wait, wait]
    wrong:
      - do: [wait 3m]
        why:
          en: A partial disruption has no timeout. The rate stays 0 for as long as the count does not change.
          zh: 部分中断没有超时。只要数量不变，速率就一直是 0。
      - do: [cut Node zone-b-04, cut Node zone-b-05, wait 2m]
        why:
          en: The zone is now fully disrupted, so its queue drains, but you took down two working nodes.
          zh: 可用区现在完全中断，队列得以放行，但你关掉了两个正常的节点。
