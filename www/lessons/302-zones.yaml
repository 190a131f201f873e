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
      assert: [{ happens: tainted, times: 1 }]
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
      assert:
        - { happens: tainted, times: 2 }
        - { happens: nodeNotReady, times: 2 }
        - { has: [{ ref: Node zone-b-*, count: 5 }] }
        - { never: zoneState }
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
              assert:
                - { happens: evicted, at: 350s..351s }
                - { happens: evicted, at: 360s..361s }
        - label:
            en: Fail a third node
            zh: 让第三个节点故障
          on: Node zone-b-03
          actions: [{ fault: { nodeOutage: { node: zone-b-03 } } }]
    - at: zoneState zone-b (PartialDisruption)
      say:
        en: "At least 3 nodes, and at least 55%, are not ready: a **partial disruption**. That suggests a network problem, so the rate drops to 0 and the third node stays queued. A zone with over 50 nodes would only slow down."
        zh: 至少 3 个节点、且至少 55% 的节点未就绪：这是**部分中断**。它更像是网络问题，于是速率降为 0，第三个节点留在队列中。节点超过 50 个的可用区则只会放慢速度。
      assert:
        - { happens: nodeNotReady, times: 3 }
        - { never: tainted Node zone-b-03, at: ">= 0s" }
    - at: 130s
      say:
        en: The stop is a race. The controller queues a node before it lowers the rate, and a token was waiting. In this run, the rate dropped first. On a real cluster, the token often wins.
        zh: 这次停止是一场竞争。控制器先把节点入队，再降低速率，而此时正好有一个令牌在等待。这次运行中是速率先降了下来；在真实集群中，令牌常常抢先。
      assert: [{ happens: tainted, times: 2 }]
      options:
        - label:
            en: Replay with the other order
            zh: 按另一种顺序重放
          set: { nodes: { taintDuringPass: true } }
          steps:
            - at: 130s
              say:
                en: This time the third node takes the token just before the rate drops. It is tainted despite the partial disruption, and its Pod's timer runs.
                zh: 这一次，第三个节点赶在速率下降之前拿到了令牌。尽管处于部分中断，它还是被添加了污点，其 Pod 的计时也开始了。
              assert:
                - { happens: evictionScheduled Pod default/zone-b-03-* }
                - { happens: zoneState zone-b (PartialDisruption) }
    - ask:
        en: Back in the first run, the third node is still queued. Suppose that the last two nodes of `zone-b` fail too, while `zone-a` keeps sending heartbeats. How many more nodes are tainted?
        zh: 回到第一次运行，第三个节点仍在队列中。假设 `zone-b` 的最后两个节点也发生故障，而 `zone-a` 仍在发送心跳。还会有多少个节点被添加污点？
      assert:
        - { never: tainted Node zone-b-03 }
        - { happens: nodeDown, times: 3 }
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
      assert: [{ happens: nodeDown, times: 3 }]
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
      assert:
        - { happens: nodeNotReady, times: 5 }
        - { happens: tainted, times: 2 }
    - at: evictionScheduled
      nth: 3
      say:
        en: The queue drains, one node every 10 seconds. Five timers are running, and the first ends shortly before 6 minutes.
        zh: 队列每 10 秒放行一个节点。五个计时器正在运行，第一个将在接近第 6 分钟时到期。
      assert:
        - { happens: tainted, times: 3, at: 190s..211s }
        - { happens: evictionScheduled, times: 5 }
        - { happens: evicted, at: 350s..351s }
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
        en: No zone has a ready node. The controller sets every rate to 0 and **removes** its taints, which cancels the timers. The biggest outage evicts nothing.
        zh: 没有任何可用区还有就绪的节点。控制器把所有速率设为 0，并**移除**它添加的污点，计时随之取消。最大的故障反而没有驱逐任何 Pod。
      assert:
        - { happens: untainted, times: 5 }
        - { never: evicted, at: ">= 0s" }
  challenge:
    task:
      en: A fire has destroyed three nodes of `zone-b`, but their Pods are never evicted. Get the cluster to give up on those nodes, without harming a working one.
      zh: 一场火灾烧毁了 `zone-b` 的三个节点，但它们的 Pod 始终没有被驱逐。请让集群放弃这些节点，同时不要伤及正常的节点。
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
          en: No destroyed node waits for its taint
          zh: 没有被烧毁的节点还在等待污点
        has:
          - ref: Node *
            with: { status: { conditions: [{ type: Ready, status: Unknown }] } }
            without: { spec: { taints: [{ effect: NoExecute }] } }
            count: 0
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
          en: A working node has left the cluster. That can only raise the share of failed nodes.
          zh: 一个正常的节点离开了集群，这只会提高故障节点的比例。
    hint:
      en: A partial disruption needs at least 3 nodes that are not ready. The controller counts Node objects, not machines.
      zh: 部分中断需要至少 3 个未就绪的节点。控制器统计的是 Node 对象，而不是机器。
    why:
      en: With fewer than 3 Nodes not ready, the zone is Normal again, and its queue drains. Deleting one destroyed Node is enough for that.
      zh: 未就绪的 Node 少于 3 个后，可用区恢复为 Normal，队列随之排空。为此只需删除一个被烧毁的 Node。
    endings:
      - has: [{ ref: Node zone-b-*, count: 2 }]
        say:
          en: All three Nodes are deleted, so PodGC removes their Pods. Deleting one would have been enough. With only 2 nodes not ready, the zone is Normal, and its queue drains.
          zh: 三个 Node 都已删除，PodGC 会移除它们的 Pod。其实删除一个就够了：只有 2 个节点未就绪时，可用区恢复为 Normal，队列随之排空。
    right:
      - [delete Node zone-b-03, wait, wait]
      - [delete Node zone-b-01, delete Node zone-b-02, delete Node zone-b-03]
    wrong:
      - do: [wait 3m]
        why:
          en: A partial disruption has no timeout. The rate stays 0 for as long as the count does not change.
          zh: 部分中断没有超时。只要数量不变，速率就一直是 0。
      - do: [cut Node zone-b-04, cut Node zone-b-05, wait 2m]
        why:
          en: The zone is now fully disrupted, so its queue drains, but you took down two working nodes.
          zh: 可用区现在完全中断，队列得以放行，但你关掉了两个正常的节点。
