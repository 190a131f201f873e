answer:
  en: While all nodes are NotReady, the node controller removes its NoExecute taints, which cancels their evictions. When enough nodes return, it taints the rest one at a time, and their Pods' tolerations start again. In a partly recovered zone of up to 50 nodes, it taints none while at least 3 nodes and 55% are NotReady.
  zh: 所有节点都是 NotReady 时，节点控制器会移除它添加的 NoExecute 污点，相应的驱逐随之取消。足够多的节点恢复后，它再逐个给其余节点添加污点，Pod 的容忍时间也从头计算。在不超过 50 个节点、只恢复了一部分的可用区中，只要仍有至少 3 个且至少 55% 的节点 NotReady，它就不会添加污点。
figure: 2
check:
  say:
    en: "Count the nodes that are still NotReady:"
    zh: 统计仍然 NotReady 的节点：
  command: kubectl get nodes
cases:
  - id: all-not-ready
    question:
      en: Why did all my nodes become NotReady at once?
      zh: 为什么所有节点同时变成了 NotReady？
    asked:
      en: [whole cluster NotReady, master disruption mode, nodes lost connection to the control plane]
      zh: [整个集群节点全部 NotReady, 所有节点与控制平面失联]
    answer:
      en: The likeliest cause is something that they share, such as their connection to the API server. The controller assumes so too, and stops tainting nodes, so repair that connection before you delete anything.
      zh: 最可能的原因是它们共用的某个环节，例如通往 API 服务器的连接。控制器也是这样假设的，因此不再给节点添加污点。请先修复连接，不要急着删除任何东西。
    fix: restore-connection
  - id: burst
    question:
      en: Will all Pods be evicted at once when the cluster comes back?
      zh: 集群恢复时，所有 Pod 会被一起驱逐吗？
    asked:
      en: [mass eviction after a network outage, eviction storm after recovery]
      zh: [网络恢复后大量驱逐, 积压的驱逐会不会爆发]
    answer:
      en: Overdue evictions do not accumulate. Nodes that are still NotReady are tainted one at a time, and their Pods then wait for their full toleration, which is 300 seconds by default. While at least 3 nodes and 55% of a zone are NotReady, but not all, tainting stops there, or slows down if the zone has over 50 nodes.
      zh: 驱逐不会积压。仍然 NotReady 的节点会被逐个添加污点，它们的 Pod 随后还要等完整的容忍时间，默认是 300 秒。只要可用区中至少 3 个且至少 55% 的节点 NotReady（但不是全部），那里就会停止添加污点；超过 50 个节点的可用区则是放慢速度。
    fix: watch-taints
  - id: cancelled
    question:
      en: Why was a Pod's eviction cancelled?
      zh: Pod 的驱逐为什么被取消了？
    asked:
      en: [NoExecute taint disappeared from a NotReady node]
      zh: [故障节点的 NoExecute 污点消失了]
    messages:
      # recorded
      - '«Cancelling deletion of Pod» mail/smtp-57f965bdb9-r48rh'
    answer:
      en: Either the Pod was deleted, or its node lost the `NoExecute` taint before the toleration ran out. A node loses that taint when it recovers, and also when every node becomes NotReady.
      zh: 要么 Pod 已被删除，要么节点的 `NoExecute` 污点在容忍时间到期之前被移除了。节点恢复时，以及所有节点都变为 NotReady 时，这个污点都会被移除。
    step: 2
  - id: taint-remains
    question:
      en: Why does one node keep its NoExecute taint while all nodes are NotReady?
      zh: 所有节点都 NotReady 时，为什么有一个节点仍带着 NoExecute 污点？
    asked:
      en: [pods evicted during a total outage]
      zh: [全面中断期间仍有 Pod 被驱逐]
    answer:
      en: A node that is tainted just as the last nodes fail can keep its taint through the pause. Its Pods' tolerations keep counting down, so bring that node back first.
      zh: 恰好在最后一批节点故障时被添加污点的节点，可能在暂停期间一直带着污点。它的 Pod 仍在倒计时，所以请优先恢复这个节点。
    fix: watch-taints
  - id: some-stay-down
    question:
      en: Some nodes did not come back, so why are their Pods still there?
      zh: 有些节点没有恢复，它们的 Pod 为什么还在？
    asked:
      en: [pods not rescheduled after a cluster power outage]
      zh: [集群断电重启后 Pod 没有迁移]
    answer:
      en: The countdown starts again only when a node gets its `NoExecute` taint. In a zone of up to 50 nodes, that never happens while at least 3 nodes and 55% are NotReady, but not all. Wait if the node has the taint. Otherwise, repair more nodes, or delete the Nodes whose machines are gone.
      zh: 节点被添加 `NoExecute` 污点时，倒计时才重新开始。在不超过 50 个节点的可用区中，只要至少 3 个且至少 55% 的节点 NotReady（但不是全部），就永远不会添加。如果节点已有这个污点，可以等待；否则请修复更多节点，或删除机器已不存在的 Node。
    fix: delete-nodes
fixes:
  - id: restore-connection
    title:
      en: Find where the heartbeats stop
      zh: 找出心跳中断的位置
    say:
      en: Check that the API server is ready, and compare the nodes' last heartbeats. If they all stopped at about the same time, read one kubelet's log to learn why it cannot reach the API server.
      zh: 确认 API 服务器已就绪，并比较各节点最后一次心跳的时间。如果它们几乎同时停止，请查看其中一个 kubelet 的日志，了解它为什么连不上 API 服务器。
    commands:
      - kubectl get --raw /readyz
      - kubectl get leases -n kube-node-lease -o custom-columns='NAME:.metadata.name,RENEWED:.spec.renewTime'
    risk:
      en: These commands only read.
      zh: 这些命令只读取信息。
  - id: watch-taints
    title:
      en: Watch the taints while the nodes return
      zh: 在节点恢复期间观察污点
    say:
      en: The first Ready node ends the pause for the cluster, but a partly recovered zone can [still be held back](zones#case-most-nodes). At any time, a node with a `NoExecute` taint must return within its Pods' tolerations to keep them, so bring those nodes back first.
      zh: 第一个节点就绪后，整个集群的暂停就结束了，但只恢复了一部分的可用区可能[仍然不添加污点](zones#case-most-nodes)。无论何时，带有 `NoExecute` 污点的节点都必须在其 Pod 的容忍时间内恢复，才能保住这些 Pod，所以请优先恢复它们。
    commands:
      - kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key,EFFECTS:.spec.taints[*].effect'
    risk:
      en: It only reads.
      zh: 它只读取信息。
  - id: delete-nodes
    title:
      en: Delete the Nodes that will not return
      zh: 删除不会再恢复的 Node
    say:
      en: List what ran on the node. If its machine is off, [mark the Node as out of service and then delete it](dead-node#fix-delete-node). A deleted Node no longer counts towards its zone's 55%.
      zh: 列出节点上的 Pod。如果机器已经关机，请[把 Node 标记为停止服务，然后删除](dead-node#fix-delete-node)。已删除的 Node 不再计入可用区的 55%。
    commands:
      - kubectl get pods -A -o wide --field-selector spec.nodeName=NODE
    risk:
      en: If a machine still runs, a StatefulSet's Pod can run twice and corrupt its data. If you delete a Node without the `out-of-service` taint, its volumes can wait 6 minutes.
      zh: 如果机器仍在运行，StatefulSet 的 Pod 可能同时运行两份，从而损坏数据。如果没有添加 `out-of-service` 污点就删除 Node，它的卷可能要等待 6 分钟。
steps:
  1:
    en: "`zone-b` has lost power, and its five nodes are tainted. The network of `zone-a` then fails too. When every node looks dead, the likeliest cause is the controller's own connection, and no node is left to run replacements."
    zh: "`zone-b` 断电了，它的五个节点都已带有污点。随后 `zone-a` 的网络也发生故障。所有节点看起来都宕机时，最可能的原因是控制器自身的连接故障，而且也没有节点可以运行替代的 Pod。"
  2:
    en: While no zone has a ready node, the controller removes its taints, and every rate is 0. After almost 7 minutes, all ten nodes wait in the queues, and no Pod has been evicted. There is a race, however, in which a node that is tainted just as the last nodes fail keeps its taint.
    zh: 只要没有任何可用区还有就绪的节点，控制器就会移除它的污点，所有速率都是 0。将近 7 分钟后，十个节点全部在队列中等待，没有一个 Pod 被驱逐。不过这里存在竞争：恰好在最后几个节点故障时被添加污点的节点，可能会保留它的污点。
  4:
    en: When `zone-a` reconnects, there is no burst. A node needs a **token** from its zone's **rate limiter** to be tainted. The rate limiter restarts empty and never holds more than one token, so the nodes of `zone-b` are tainted 10 seconds apart, however long they have waited.
    zh: "`zone-a` 恢复连接时不会出现突发。节点需要从所在可用区的**限速器**拿到**令牌**才会被添加污点。限速器从空的状态重新开始，而且最多只持有一个令牌，所以无论等了多久，`zone-b` 的节点都是每隔 10 秒才有一个被添加污点。"
  6:
    en: The controller manager's flag `--node-eviction-rate` sets the tokens per second, and is 0.1 by default. The figure shows the cluster 22 seconds after `zone-a` reconnects.
    zh: 控制器管理器的参数 `--node-eviction-rate` 决定每秒产生的令牌数，默认是 0.1。图中是 `zone-a` 恢复连接 22 秒后的集群。
  7: null
related: [zones, heartbeats, circuit-breaker]
gallery: [zone-rates]
incident: mail
