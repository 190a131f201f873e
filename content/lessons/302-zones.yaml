# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
title: Zones and the eviction rate limiter
generate: { zones: 2, nodesPerZone: 10, podsPerNode: 1 }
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
    - heading: { en: When several nodes fail at once, zh: 多个节点同时故障时 }
      at: 1s
      say:
        en: What does Kubernetes do when many machines fail at once? Each tile here is a machine, or **node**, and the circle in it is a **Pod**, a running copy of an application. These ten nodes share a **zone**, such as one data centre, so they can fail together.
        zh: 许多机器同时故障时，Kubernetes 会怎么做？这里的每个方块是一台机器，即**节点**；其中的圆圈是一个 **Pod**，即应用正在运行的一个副本。这十个节点同属一个**可用区**（例如一个数据中心），所以可能同时故障。
      assert: [{ has: [{ ref: Node zone-a-*, count: 10 }] }]
      options:
        - label: { en: Fail five nodes, zh: 让五个节点故障 }
          after: 24s
          actions: [{ fault: { zoneOutage: { zone: zone-a, count: 5 } } }]
    - at: queued
      reveal: [rateLimiter]
      nth: 5
      say:
        en: Kubernetes' *node controller* notices that the nodes have gone silent, and queues them at a gate. A node that passes the gate turns red, and gets a NoExecute **taint**. This taint is a mark that tells the node's Pods to leave.
        zh: Kubernetes 的*节点控制器*发现这些节点失联了，让它们在闸门前排队。通过闸门的节点变成红色，并得到 NoExecute **污点**。这个污点是一种标记，要求节点上的 Pod 离开。
    - reveal: [threshold]
      at: 7m
      say:
        en: "The gate is a **rate limiter**: it gets one **token** every 10 seconds, and each node needs a token to pass. Five minutes after a node is tainted, its Pods are **evicted**, or deleted, so that they can be replaced elsewhere. The bar at the top counts the failed nodes."
        zh: 闸门是一个**限速器**：它每 10 秒得到一个**令牌**，每个节点都需要一个令牌才能通过。节点被添加污点五分钟后，它的 Pod 会被**驱逐**，也就是删除，以便在别处得到替换。顶部的进度条统计故障的节点。
      assert:
        - { happens: tainted, times: 5 }
        - { happens: tainted, at: 70s..71s }
        - { happens: tainted, at: 110s..111s }
        - { happens: evicted, times: 5, at: 370s..411s }
        - { never: zoneState }
    - ask:
        en: When five nodes of `zone-a` failed, the controller tainted them one after another. Suppose that six of the ten nodes fail instead. Does the controller speed up, carry on, or stop?
        zh: "`zone-a` 的五个节点故障时，控制器依次给它们添加了污点。假设十个节点中有六个发生故障，控制器会加快、照常继续，还是停下？"
      options:
        - label: { en: Replay with six, zh: 以六个节点重放 }
          set: { actions: [{ at: 25s, fault: { zoneOutage: { zone: zone-a, count: 6 } } }] }
      detail: zoneState zone-a
      choices:
        - value: FullDisruption
          label: { en: It speeds up, zh: 加快 }
          why:
            en: The more nodes fall silent, the less the controller trusts that they are really dead.
            zh: 失联的节点越多，控制器就越不相信它们真的宕机了。
        - value: Normal
          label: { en: It carries on, zh: 照常继续 }
          why:
            en: It carried on when half of the zone failed. The sixth node takes the bar past its mark at 55%.
            zh: 一半节点故障时它的确照常继续，但第六个节点让进度条越过了 55% 的刻度。
        - value: PartialDisruption
          label: { en: It stops, zh: 停下 }
      why:
        en: At least 3 nodes and 55% of the zone are not ready. This is a **partial disruption**, and the gate closes. In a zone of over 50 nodes, it would only slow down.
        zh: 至少 3 个节点、且至少 55% 的节点未就绪。这就是**部分中断**，闸门随之关闭。在超过 50 个节点的可用区中，它只会放慢速度。
      assert: [{ happens: tainted, times: 5 }, { has: [{ ref: Node zone-a-*, count: 10 }] }]
    - heading: { en: Too many failures close the gate, zh: 故障太多时闸门会关闭 }
      at: 140s
      code: true
      say:
        en: Why stop? **A network fault is likelier than six machines dying at once**, so the Pods on these nodes may still be working. The controller does not want to evict working Pods. The gate stays closed, and the nodes in the queue keep their Pods.
        zh: 为什么要停下？**网络故障比六台机器同时宕机更有可能**，所以这些节点上的 Pod 也许仍在工作，而控制器不想驱逐仍在工作的 Pod。闸门保持关闭，队列中的节点得以保留各自的 Pod。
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
    - heading: { en: When the whole zone fails, zh: 整个可用区都故障时 }
      ask:
        en: A partial disruption has closed the gate of `zone-a`. Now the remaining nodes of `zone-a` fail too, while `zone-b` stays healthy. Is the node `a-10` ever tainted?
        zh: 部分中断使 `zone-a` 的闸门关闭了。现在 `zone-a` 的其余节点也发生故障，而 `zone-b` 依然健康。节点 `a-10` 最终会被添加污点吗？
      assert: [{ happens: nodeNotReady, times: 6 }]
      options:
        - label: { en: Fail the rest of `zone-a`, zh: 让 `zone-a` 的其余节点故障 }
          actions: [{ fault: { zoneOutage: { zone: zone-a } } }]
      count: tainted Node zone-a-10
      choices:
        - value: 0
          label: { en: "No, the gate stays closed", zh: 不会，闸门保持关闭 }
          why:
            en: The controller stops when it doubts what it sees. But `zone-b` still answers, so the controller's own connection works.
            zh: 控制器只在怀疑自己的判断时才会暂停。`zone-b` 仍有响应，说明它自己的连接没有问题。
        - value: 1
          label: { en: "Yes, the gate opens again", zh: 会，闸门重新打开 }
      why:
        en: A zone with no ready node is in a **full disruption**. It is probably really down, so the gate opens at the normal rate.
        zh: 没有任何就绪节点的可用区处于**完全中断**。它很可能真的宕机了，因此闸门以正常速率放行。
    - heading: { en: The share of failed nodes sets the rate, zh: 故障节点的比例决定速率 }
      say:
        en: Drag the slider to choose how many nodes fail at once. The chart shows how many Pods are evicted for each number that you try.
        zh: 拖动滑块，选择有多少节点同时故障。图表会显示你试过的每个数量下有多少 Pod 被驱逐。
      goals:
        - { say: { en: The evictions stop, zh: 驱逐停止 }, happens: zoneState zone-a (PartialDisruption) }
        - { say: { en: The evictions start again, zh: 驱逐重新开始 }, happens: zoneState zone-a (FullDisruption) }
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
              en: The controller notices the nodes a few seconds apart, so about one node is tainted before the gate closes.
              zh: 控制器是相隔几秒陆续发现这些节点的，所以在闸门关闭之前，大约有一个节点被添加污点。
            assert: [{ happens: tainted }, { happens: tainted, times: "<= 2" }, { happens: zoneState zone-a (PartialDisruption) }]
          - 7
          - 8
          - 9
          - value: 10
            say:
              en: This is a full disruption, so the queue empties at the normal rate.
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
        en: "**Recap.** In each zone, the controller taints one failed node every 10 seconds. If most nodes of a small zone fail, it stops after about one node, and the other nodes keep their Pods. If the whole zone fails, it continues at the normal rate."
        zh: "**小结。** 在每个可用区中，控制器每 10 秒给一个故障节点添加污点。如果小型可用区的大部分节点故障，它处理大约一个节点后就会停下，其他节点的 Pod 得以保留。如果整个可用区都故障，它会以正常速率继续。"
      assert: [{ happens: tainted, times: 10 }]
  challenge:
    task:
      en: A fire has destroyed three nodes of `zone-b`. Two of them wait at the closed gate, so their Pods are never evicted. Get the cluster to give up on the destroyed nodes, without harming a working node.
      zh: 一场火灾烧毁了 `zone-b` 的三个节点。其中两个在关闭的闸门前等待，它们的 Pod 也就永远不会被驱逐。请让集群放弃被烧毁的节点，同时不要伤及正常的节点。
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
        why:
          en: A node that is not ready still has no taint. It gets one only by passing the gate.
          zh: 仍有未就绪的节点没有污点。它只有通过闸门才会得到污点。
      - say:
          en: Every working node keeps its power
          zh: 正常的节点都没有断电
        never: nodeDown
        at: "> 1s"
        why:
          en: You cut the power of a node. A full disruption would open the gate, but only by taking down Pods that still work.
          zh: 你切断了一个节点的电源。完全中断确实能打开闸门，但代价是让仍在工作的 Pod 停机。
    hint:
      en: A partial disruption needs at least 3 nodes that are not ready. The controller counts Node objects, which are the cluster's records of the machines.
      zh: 部分中断需要至少 3 个未就绪的节点。控制器统计的是 Node 对象，也就是集群对各台机器的记录。
    why:
      en: With fewer than 3 Nodes not ready, the zone is Normal again, and its gate opens. Deleting one destroyed Node is enough.
      zh: 未就绪的 Node 少于 3 个后，可用区恢复为 Normal，闸门随之打开。为此只需删除一个被烧毁的 Node。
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
          en: A partial disruption has no timeout. The gate stays closed until the number of failed nodes changes.
          zh: 部分中断没有超时。只要故障节点的数量不变，闸门就一直关着。
      - do: [cut Node zone-b-04, cut Node zone-b-05, wait 2m]
        why:
          en: The zone is now fully disrupted, so its queue empties, but you took down two working nodes.
          zh: 可用区现在完全中断，队列得以放行，但你关掉了两个正常的节点。
