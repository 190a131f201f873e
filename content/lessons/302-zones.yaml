# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
title: Zones and the eviction rate limiter
kubernetes: "1.37"
generate: { zones: 2, nodesPerZone: 10, podsPerNode: 1 }
# The usual outcome of the race that the lesson describes.
nodes: { taintDuringPass: true }
until: 10m
lesson:
  title:
    en: Zones and the eviction rate limiter
    zh: 可用区与驱逐限速器
  question:
    en: Why are Pods not evicted when many nodes are NotReady?
    zh: 大量节点 NotReady 时，Pod 为什么没有被驱逐？
  view: nodes
  hide: [zone-b, legend, leases]
  steps:
    - heading: { en: Failed nodes are tainted one at a time, zh: 故障节点逐个被添加污点 }
      at: 1s
      say:
        en: Each tile is a **node**, a machine of your cluster. Each circle is a **Pod**, a running copy of an application. These nodes share a **zone**, such as one data centre, so they can fail together.
        zh: 每个方块是一个**节点**，即集群中的一台机器。每个圆圈是一个 **Pod**，即应用正在运行的一个副本。这些节点同属一个**可用区**（例如一个数据中心），所以可能同时故障。
      options:
        - label: { en: Fail five nodes, zh: 让五个节点故障 }
          after: 24s
          actions: [{ fault: { zoneOutage: { zone: zone-a, count: 5 } } }]
    - at: queued
      reveal: [rateLimiter]
      nth: 5
      say:
        en: A *controller* of Kubernetes notices the silent nodes, and queues them at a gate. A node that passes turns red, and gets a **taint** named NoExecute. A taint is a mark that tells the node's Pods to leave.
        zh: Kubernetes 的一个*控制器*发现了失联的节点，让它们在闸门前排队。通过闸门的节点变成红色，并得到名为 NoExecute 的**污点**。污点是一种标记，要求节点上的 Pod 离开。
    - reveal: [threshold]
      at: 7m
      say:
        en: The gate lets one node through every 10 seconds. Five minutes after its taint, a node's Pods are **evicted**, or deleted, so that they can be replaced elsewhere. The bar counts the failed nodes.
        zh: 闸门每 10 秒放行一个节点。得到污点五分钟后，节点上的 Pod 会被**驱逐**，也就是删除，以便在别处得到替换。进度条统计故障的节点。
      assert:
        - { happens: tainted, times: 5 }
        - { happens: tainted, at: 70s..71s }
        - { happens: tainted, at: 110s..111s }
        - { happens: evicted, times: 5, at: 370s..411s }
        - { never: zoneState }
    - ask:
        en: Five failed nodes of `zone-a` were tainted in turn. Suppose that six of its ten nodes fail instead. What does the controller do with the rate at which it taints them?
        zh: "`zone-a` 的五个故障节点依次被添加了污点。假设它的十个节点中有六个发生故障，控制器会如何调整添加污点的速率？"
      options:
        - label: { en: Replay with six, zh: 以六个节点重放 }
          set: { actions: [{ at: 25s, fault: { zoneOutage: { zone: zone-a, count: 6 } } }] }
      detail: zoneState zone-a
      choices:
        - value: FullDisruption
          label: { en: It raises the rate, zh: 提高速率 }
          why:
            en: The more nodes fall silent, the less the controller trusts that they are really dead.
            zh: 失联的节点越多，控制器就越不相信它们真的宕机了。
        - value: Normal
          label: { en: It keeps the rate, zh: 保持不变 }
          why:
            en: That held for half of the zone. The sixth node crosses the tick on the zone's bar.
            zh: 一半节点故障时的确如此，但第六个节点让进度条越过了刻度。
        - value: PartialDisruption
          label: { en: It lowers the rate, zh: 降低速率 }
      why:
        en: With at least 3 nodes and 55% of a zone not ready, it is in a **partial disruption**, and the gate closes. A zone of over 50 nodes would only slow down.
        zh: 可用区中至少 3 个且至少 55% 的节点未就绪时，就是**部分中断**，闸门随之关闭。节点超过 50 个的可用区则只会放慢速度。
      assert: [{ happens: tainted, times: 5 }, { has: [{ ref: Node zone-a-*, count: 10 }] }]
    - heading: { en: Partial and full disruptions, zh: 部分中断与完全中断 }
      at: 140s
      say:
        en: With six nodes silent, the zone is past the threshold of 55%. **A network fault is now likelier than six dead machines**, and their Pods may still be working. So the controller closes the gate, and the nodes in the queue keep their Pods.
        zh: 六个节点失去心跳，可用区越过了 55% 的阈值。**这时网络故障比六台机器同时宕机更有可能**，它们的 Pod 也许仍在工作。于是控制器关闭闸门，队列中的节点得以保留各自的 Pod。
      assert:
        - { happens: nodeNotReady, times: 6 }
        - { happens: tainted, times: "<= 2" }
        - { happens: zoneState zone-a (PartialDisruption) }
      options:
        - label: { en: "Why did a node get through?", zh: 为什么有节点通过了？ }
          steps:
            - race: true
              timeline: { lanes: [Node zone-a-01, Node zone-a-02, Node zone-a-03, Node zone-a-04, Node zone-a-05, Node zone-a-06], alone: true, from: 60s, until: 90s }
              say:
                en: The controller notices the nodes a few seconds apart, and the first one passes before the gate closes. This is a race, so a real cluster usually taints about one node.
                zh: 控制器是相隔几秒陆续发现这些节点的，第一个节点赶在闸门关闭之前通过了。这是一场竞态，所以真实集群通常会给大约一个节点添加污点。
              assert: [{ happens: tainted, times: 1 }]
        - label: { en: Continue, zh: 继续 }
    - ask:
        en: A partial disruption has stopped the taints in `zone-a`. Its other nodes fail too, while `zone-b` stays healthy. Is `a-10` ever tainted?
        zh: 部分中断使 `zone-a` 停止了添加污点。它的其余节点也发生故障，而 `zone-b` 依然健康。`a-10` 最终会被添加污点吗？
      assert: [{ happens: nodeNotReady, times: 6 }]
      options:
        - label: { en: Fail the rest of `zone-a`, zh: 让 `zone-a` 的其余节点故障 }
          actions: [{ fault: { zoneOutage: { zone: zone-a } } }]
      count: tainted Node zone-a-10
      choices:
        - value: 0
          label: { en: "No, the rate stays 0", zh: 不会，速率仍为 0 }
          why:
            en: The controller holds back when it doubts what it sees. `zone-b` still answers, which shows that its own connection works.
            zh: 控制器只在怀疑自己的判断时才会暂停。`zone-b` 仍有响应，说明它自己的连接没有问题。
        - value: 1
          label: { en: "Yes", zh: 会 }
      why:
        en: "No node of the zone is ready: a **full disruption**. The zone is probably really down, so the normal rate returns."
        zh: 可用区中没有就绪的节点：这是**完全中断**。它很可能真的宕机了，因此恢复正常速率。
    - heading: { en: The share of failed nodes sets the rate, zh: 故障节点的比例决定速率 }
      say:
        en: Drag to choose how many nodes fail at once. Each value that you try adds a bar.
        zh: 拖动滑块，选择有多少节点同时故障。每试一个值，就会多出一根柱子。
      goals:
        - { say: { en: The evictions stop, zh: 驱逐停止 }, happens: zoneState zone-a (PartialDisruption) }
        - { say: { en: They start again, zh: 驱逐重新开始 }, happens: zoneState zone-a (FullDisruption) }
      slider:
        label: { en: Failed nodes in `zone-a`, zh: "`zone-a` 中故障的节点数" }
        values:
          - 1
          - 2
          - 3
          - 4
          - 5
          - value: 6
            say:
              en: The nodes are noticed a few seconds apart, so about one is tainted before the zone crosses the threshold. Then tainting stops.
              zh: 这些节点是相隔几秒陆续被发现的，所以在可用区越过阈值之前，大约有一个节点被添加污点。随后添加污点就停止了。
            assert: [{ happens: tainted }, { happens: tainted, times: "<= 2" }, { happens: zoneState zone-a (PartialDisruption) }]
          - 7
          - 8
          - 9
          - value: 10
            say:
              en: A full disruption, so the queue empties at the normal rate.
              zh: 这是完全中断，因此队列以正常速率清空。
            assert: [{ happens: evicted, times: 10 }]
        default: 2
        set: { until: 9m }
        # At the start of a run, all nodes have the same last heartbeat, which they never do in a cluster.
        after: 25s
        actions: [{ fault: { zoneOutage: { zone: zone-a, count: $value } } }]
        plot: { label: { en: Pods evicted, zh: 被驱逐的 Pod 数 }, count: evicted, threshold: { above: 5, label: 55% } }
    - at: 10m
      pictureOf: 5
      say:
        en: "**Recap.** In each zone, the controller taints one node every 10 seconds. In a partial disruption of a small zone, it stops after about one node. In a full disruption, it continues at the normal rate."
        zh: "**小结。** 在每个可用区中，控制器每 10 秒给一个节点添加污点。小型可用区部分中断时，它在处理大约一个节点后就会停下；完全中断时，它会以正常速率继续。"
      assert: [{ happens: tainted, times: 10 }]
  challenge:
    task:
      en: A fire has destroyed three nodes of `zone-b`, but two of them are never tainted, so their Pods stay. Get the cluster to give up on those nodes, without harming a working one.
      zh: 一场火灾烧毁了 `zone-b` 的三个节点，但其中两个始终没有被添加污点，它们的 Pod 也就一直留着。请让集群放弃这些节点，同时不要伤及正常的节点。
    set:
      generate: { nodesPerZone: 5 }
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
    allow:
      delete: [Node zone-b-01, Node zone-b-02, Node zone-b-03]
      lose: &burnt [Pod default/zone-b-01-*, Pod default/zone-b-02-*, Pod default/zone-b-03-*]
      force: *burnt
    goals:
      - say:
          en: No destroyed node waits for its taint
          zh: 烧毁的节点都不再等待污点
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
    hint:
      en: A partial disruption needs at least 3 nodes that are not ready. The controller counts Node objects, which are the cluster's records of the machines.
      zh: 部分中断需要至少 3 个未就绪的节点。控制器统计的是 Node 对象，也就是集群对各台机器的记录。
    why:
      en: With fewer than 3 Nodes not ready, the zone is Normal again, and its queue empties. Deleting one destroyed Node is enough for that.
      zh: 未就绪的 Node 少于 3 个后，可用区恢复为 Normal，队列随之清空。为此只需删除一个被烧毁的 Node。
    endings:
      - has: [{ ref: Node zone-b-*, count: 2 }]
        say:
          en: All three Nodes are deleted, so PodGC removes their Pods. Deleting one would have been enough. With only 2 nodes not ready, the zone is Normal, and its queue empties.
          zh: 三个 Node 都已删除，PodGC 会移除它们的 Pod。其实删除一个就够了：只有 2 个节点未就绪时，可用区恢复为 Normal，队列随之清空。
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
          en: The zone is now fully disrupted, so its queue empties, but you took down two working nodes.
          zh: 可用区现在完全中断，队列得以放行，但你关掉了两个正常的节点。
