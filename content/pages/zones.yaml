answer:
  en: If at least 3 nodes and 55% of a zone are NotReady, but not all, the node controller suspects the network. It stops starting evictions there, or slows down in a zone of over 50 nodes. Otherwise, it taints one node every 10 seconds.
  zh: 如果一个可用区中至少 3 个且至少 55% 的节点 NotReady（但不是全部），节点控制器会怀疑是网络问题，不再在那里发起驱逐；超过 50 个节点的可用区则是放慢速度。其他情况下，它每 10 秒给一个节点添加污点。
figure: 5
check:
  say:
    en: "Count the NotReady nodes of each zone:"
    zh: 统计每个可用区中 NotReady 的节点：
  command: kubectl get nodes -L topology.kubernetes.io/zone
cases:
  - id: most-nodes
    question:
      en: More than half of my nodes are down, and their Pods stay
      zh: 超过一半的节点宕机，Pod 却一直不迁移
    asked:
      en: [pods not evicted when many nodes are NotReady, PartialDisruption, unhealthy-zone-threshold]
      zh: [多个节点同时故障 Pod 不驱逐, 部分中断, 大量节点宕机后 Pod 卡住]
    answer:
      en: With at least 3 nodes and 55% of a zone down, but not all, tainting stops in a zone of up to 50 nodes, and has no timeout. Repair nodes, or delete the Nodes whose machines are gone, until the zone is below either threshold.
      zh: 可用区中至少 3 个且至少 55% 的节点故障（但不是全部）时，不超过 50 个节点的可用区会停止添加污点，而且没有超时。请修复节点，或删除机器已不存在的 Node，直到低于任一阈值。
    fix: delete-nodes
  - id: no-noexecute
    question:
      en: Why does a NotReady node have NoSchedule but no NoExecute taint?
      zh: NotReady 节点为什么只有 NoSchedule 污点，没有 NoExecute？
    asked:
      en: [unreachable NoExecute taint is missing, only one failed node was tainted]
      zh: [节点没有 NoExecute 污点, 只有一个故障节点被添加污点]
    answer:
      en: Only the `NoExecute` taint is rate limited, so the node is waiting in its zone's queue. If the queue does not move, too much of the zone or the whole cluster is NotReady.
      zh: 只有 `NoExecute` 污点受到限速，所以该节点正在可用区的队列中等待。如果队列一直不动，说明该可用区中 NotReady 的节点太多，或者整个集群都是 NotReady。
    fix: find-waiting
  - id: whole-zone
    question:
      en: How fast do Pods fail over when a whole zone goes down?
      zh: 整个可用区宕机时，Pod 多快能完成故障转移？
    asked:
      en: [availability zone outage failover, node-eviction-rate, FullDisruption]
      zh: [可用区故障 Pod 迁移慢, 机房断电, 节点驱逐速率]
    answer:
      en: If another zone has a Ready node, one failed node is tainted every 10 seconds by default, and only then do its Pods start their 300 seconds. With 30 nodes, the last Pods are evicted after about 11 minutes, unless you delete them first.
      zh: 只要其他可用区还有就绪的节点，默认每 10 秒就有一个故障节点被添加污点，它的 Pod 从那时才开始 300 秒的倒计时。如果有 30 个节点，最后的 Pod 约 11 分钟后才被驱逐，除非你先删除它们。
    fix: replace-pods
  - id: volume-zone
    question:
      en: Why is the replacement Pod Pending after a zone outage?
      zh: 可用区故障后，替代的 Pod 为什么一直 Pending？
    asked:
      en: [volume node affinity conflict, pvc is in another zone]
      zh: [卷在另一个可用区, 存储卷节点亲和性冲突]
    messages:
      # recorded
      - 'node(s) «didn''t match PersistentVolume''s node affinity»'
    answer:
      en: If its events mention the volume's node affinity, the volume can be used only on certain nodes, such as those of the failed zone. Bring back a node there, or restore the data to a volume in another zone.
      zh: 如果它的事件提到卷的节点亲和性，说明这个卷只能在特定的节点上使用，例如故障可用区中的节点。请恢复那里的节点，或把数据恢复到其他可用区的卷中。
    fix: pending-replacement
fixes:
  - id: find-waiting
    title:
      en: Find the nodes that wait for a taint
      zh: 找出仍在等待污点的节点
    say:
      en: On an unreachable node with `NoSchedule` but no `NoExecute`, no countdown has started. Check the network between such nodes and the control plane first, because their Pods may still be working.
      zh: 只有 `NoSchedule` 而没有 `NoExecute` 的失联节点还没有开始倒计时。请先检查这些节点与控制平面之间的网络，因为它们的 Pod 也许仍在工作。
    commands:
      - kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key,EFFECTS:.spec.taints[*].effect'
    risk:
      en: It only reads.
      zh: 它只读取信息。
  - id: pending-replacement
    title:
      en: Read why a replacement is Pending
      zh: 查看替代的 Pod 为什么 Pending
    say:
      en: The scheduler's `FailedScheduling` event counts the nodes that it rejected for each reason, such as a taint or a volume's node affinity.
      zh: 调度器的 `FailedScheduling` 事件会按原因统计被排除的节点，例如污点或卷的节点亲和性。
    commands:
      - kubectl events -n NAMESPACE --for pod/POD
    risk:
      en: It only reads.
      zh: 它只读取信息。
  - id: replace-pods
    title:
      en: Delete the Pods that you need elsewhere
      zh: 删除急需迁移的 Pod
    say:
      en: The rate limiter does not apply to your own deletions. A Deployment replaces a deleted Pod at once, on a healthy node that has room.
      zh: 限速器不限制你自己的删除操作。Deployment 会立即在有余量的健康节点上替换被删除的 Pod。
    commands:
      - kubectl delete pod POD -n NAMESPACE --wait=false
    risk:
      en: Disruption budgets do not limit a deletion. The old container may still run on an unreachable node, and the old Pod stays Terminating. A Pod without a controller is not replaced.
      zh: 干扰预算不限制删除操作。旧容器可能仍在失联的节点上运行，旧 Pod 也会一直处于 Terminating。没有控制器的 Pod 不会被替换。
  - id: delete-nodes
    title:
      en: Delete the Nodes whose machines are gone
      zh: 删除机器已不存在的 Node
    say:
      en: The controller counts Node objects, not machines. When fewer than 3 of a zone's Nodes, or less than 55%, are NotReady, tainting resumes. For each machine that is gone, [mark its Node as out of service and then delete it](dead-node#fix-delete-node).
      zh: 控制器统计的是 Node 对象，而不是机器。当可用区中 NotReady 的 Node 少于 3 个或低于 55% 时，就会恢复添加污点。对于每台已不存在的机器，请[把它的 Node 标记为停止服务，然后删除](dead-node#fix-delete-node)。
    risk:
      en: If a machine still runs, a StatefulSet's Pod can run twice and corrupt its data. If you delete a Node without the `out-of-service` taint, its volumes can wait 6 minutes.
      zh: 如果机器仍在运行，StatefulSet 的 Pod 可能同时运行两份，从而损坏数据。如果没有添加 `out-of-service` 污点就删除 Node，它的卷可能要等待 6 分钟。
steps:
  1:
    en: A **zone** is a group of nodes that can fail together, such as one data centre. Each tile is a node, and each circle a Pod. In this example, five of the ten nodes of `zone-a` fail.
    zh: "**可用区**是一组可能同时故障的节点，例如一个数据中心。每个方块是一个节点，每个圆圈是一个 Pod。在这个例子中，`zone-a` 的十个节点中有五个发生故障。"
  2:
    en: Nodes that fail become Unknown, and join their zone's queue. To get its NoExecute taint, a node needs a **token** from the zone's **rate limiter**, which is drawn as a gate. Until then, its Pods get no traffic, but are not evicted.
    zh: 发生故障的节点变为 Unknown，进入所在可用区的队列。节点必须从可用区的**限速器**（图中的闸门）拿到**令牌**，才会被添加 NoExecute 污点。在此之前，它的 Pod 不再接收流量，但不会被驱逐。
  3:
    en: The rate limiter gets one token every 10 seconds. Five minutes after a node is tainted, its Pods are **evicted**, or deleted, so that they can be replaced elsewhere. The bar at the top counts the failed nodes.
    zh: 限速器每 10 秒得到一个令牌。节点被添加污点五分钟后，它的 Pod 会被**驱逐**，也就是删除，以便在别处得到替换。顶部的进度条统计故障的节点。
  5:
    en: If six nodes fail instead, at least 3 nodes and 55% of the zone are not ready, which is a **partial disruption**. A network fault is now likelier than six dead machines, so the rate drops to 0, and the queued nodes keep their Pods. A zone of over 50 nodes slows to one node every 100 seconds instead. Timers that already run continue.
    zh: 如果故障的是六个节点，就有至少 3 个且至少 55% 的节点未就绪，这称为**部分中断**。这时网络故障比六台机器同时宕机更有可能，于是速率降为 0，队列中的节点得以保留各自的 Pod。超过 50 个节点的可用区则放慢到每 100 秒一个节点。已经开始的计时不受影响。
  6:
    en: If the rest of `zone-a` fails too, the zone is in a **full disruption**. Heartbeats from `zone-b` show that the controller's own connection works, so the zone is probably really down, and the normal rate returns.
    zh: 如果 `zone-a` 的其余节点也发生故障，可用区就进入**完全中断**。`zone-b` 的心跳说明控制器自己的连接没有问题，可用区很可能真的宕机了，因此恢复正常速率。
  7:
    en: In this zone of ten nodes, every Pod is evicted if up to five nodes fail, or all ten. In between, only about one node is tainted before the controller stops.
    zh: 在这个有十个节点的可用区中，故障节点不超过五个或十个全部故障时，它们的 Pod 都会被驱逐。介于两者之间时，只有大约一个节点被添加污点，随后控制器就会停下。
  8: null
related: [zone-failure, heartbeats, recovery, dead-node]
gallery: [zone-rates]
incident: mail
