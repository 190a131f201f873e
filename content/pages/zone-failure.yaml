answer:
  en: A workload keeps the Pods that it has in other zones. By default, a Deployment replaces the rest after about 6 minutes, if another node can take them. A strict spread constraint, a zonal volume or a lack of room can prevent that.
  zh: 工作负载在其他可用区的 Pod 会保留下来。默认情况下，只要有其他节点能够接收，Deployment 会在约 6 分钟后替换其余的 Pod。严格的分布约束、可用区级的卷或资源不足，都可能阻止替换。
figure: 7
check:
  say:
    en: "See on which nodes your Pods run, or whether they are Pending:"
    zh: 查看 Pod 运行在哪些节点上，或者是否处于 Pending：
  command: kubectl get pods -n NAMESPACE -o wide
cases:
  - id: spread
    question:
      en: Why does a topology spread constraint keep the replacements Pending?
      zh: 拓扑分布约束为什么让替代的 Pod 一直 Pending？
    asked:
      en: [topologySpreadConstraints DoNotSchedule during a zone outage, maxSkew counts NotReady nodes, nodeTaintsPolicy Honor]
      zh: [可用区故障后拓扑分布约束导致无法调度, maxSkew 计入故障节点]
    messages:
      # recorded
      - 'node(s) «didn''t match pod topology spread constraints»'
    answer:
      en: "While its Nodes exist, the failed zone still counts, with 0 Pods. With `DoNotSchedule`, no other zone may then exceed `maxSkew` Pods. Set `nodeTaintsPolicy: Honor` on every such constraint, or use `ScheduleAnyway`. If no zone has failed, look for a full zone, too few zones for `minDomains`, or nodes without the `topologyKey` label."
      zh: "只要 Node 还在，故障的可用区就仍被计入，Pod 数为 0。使用 `DoNotSchedule` 时，其他可用区的 Pod 数因此不能超过 `maxSkew`。请为每一条这样的约束设置 `nodeTaintsPolicy: Honor`，或改用 `ScheduleAnyway`。如果没有可用区故障，请检查是否有可用区已满、可用区数少于 `minDomains`，或节点缺少 `topologyKey` 标签。"
    fix: honor-taints
  - id: no-node
    question:
      en: Why does no node in the other zones accept the replacement?
      zh: 其他可用区为什么没有节点接收替代的 Pod？
    asked:
      en: [FailedScheduling after a zone outage, not enough capacity in the remaining zones, required anti-affinity by zone]
      zh: [剩余可用区资源不足, 反亲和性导致无法调度, 主机端口冲突]
    messages:
      # recorded
      - 'node(s) «didn''t match Pod''s node affinity»/selector'
      - 'node(s) «didn''t match pod affinity rules»'
      - 'node(s) «didn''t match pod anti-affinity rules»'
      - 'node(s) «didn''t have free ports» for the requested pod ports'
    answer:
      en: Each remaining node lacks room for the Pod's requests, already uses its host port, or is excluded by a volume's zone, a node selector, or a required affinity or anti-affinity. The scheduler's message says which. Add nodes that fit, or relax the rule.
      zh: 剩下的每个节点，要么容纳不下 Pod 的资源请求，要么主机端口已被占用，要么被卷所在的可用区、节点选择算符、必需的亲和性或反亲和性排除。调度器的消息会指出是哪一种。请添加合适的节点，或放宽规则。
    fix: read-reasons
  - id: one-zone
    question:
      en: My workload was not affected by the outage, so is it safe?
      zh: 我的工作负载没有受到这次故障的影响，它就安全了吗？
    asked:
      en: [all replicas are in the same zone, spread replicas across availability zones, multi-AZ high availability]
      zh: [所有副本都在同一个可用区, 跨可用区部署副本, 多可用区高可用]
    answer:
      en: If all its Pods are in one zone, it was spared only because another zone failed. The scheduler prefers to spread replicas, but does not guarantee it. Run several replicas, and give them a spread constraint.
      zh: 如果它的 Pod 都在同一个可用区，那它只是因为故障发生在别处才得以幸免。调度器倾向于分散副本，但并不保证。请运行多个副本，并为它们设置分布约束。
    fix: spread-replicas
  - id: not-moved-back
    question:
      en: Why does a zone stay empty after it has recovered?
      zh: 可用区恢复之后，为什么一直是空的？
    asked:
      en: [rebalance pods across zones after an outage, uneven zones despite maxSkew]
      zh: [可用区恢复后 Pod 分布不均, 在可用区之间重新平衡]
    answer:
      en: The scheduler places each Pod only once, and checks spread constraints only then. Pending Pods can use the recovered zone, but running replacements stay where they are. Restart the workload to have its Pods placed again.
      zh: 调度器对每个 Pod 只调度一次，也只在那时检查分布约束。Pending 的 Pod 可以使用恢复的可用区，但已在运行的替代 Pod 会留在原处。重启工作负载，才能让它的 Pod 重新调度。
    fix: rebalance
  - id: part-of-zone
    question:
      en: Why can losing part of a zone be worse than losing all of it?
      zh: 为什么可用区部分故障可能比完全故障更糟？
    asked:
      en: [three of four nodes failed, partial zone outage]
      zh: [四个节点坏了三个, 可用区部分故障]
    answer:
      en: If at least 3 nodes and 55% of a zone fail, but not all, Kubernetes suspects the network. In a zone of up to 50 nodes, it stops starting evictions, and a Pod that is not evicted is not replaced.
      zh: 如果可用区中至少 3 个且至少 55% 的节点故障（但不是全部），Kubernetes 会怀疑是网络问题。在不超过 50 个节点的可用区中，它不再发起驱逐，而未被驱逐的 Pod 不会被替换。
    page: zones
  - id: stateful
    question:
      en: Does a StatefulSet fail over to another zone?
      zh: StatefulSet 会转移到其他可用区吗？
    asked:
      en: [database in a failed availability zone]
      zh: [数据库所在的可用区故障]
    answer:
      en: It does not while the old Pod stays Terminating on its failed node, because the replacement needs the same name. Once that Pod is removed, a volume that belongs to the failed zone still keeps the new one Pending.
      zh: 只要旧 Pod 还在故障节点上处于 Terminating，就不会，因为替代的 Pod 需要同一个名称。旧 Pod 被移除之后，如果卷属于故障的可用区，新 Pod 仍会一直 Pending。
    page: dead-node
  - id: managed
    question:
      en: Why did the outage end sooner in my managed cluster?
      zh: 为什么在我的托管集群里，中断结束得更早？
    asked:
      en: [the cloud provider deleted the NotReady nodes, node auto-repair during a zone outage]
      zh: [云服务商删除了 NotReady 的节点, 可用区故障时自动修复节点]
    answer:
      en: Managed clusters often delete the Node of a machine that is gone. Its Pods are removed about a minute later, and an empty zone no longer counts for a spread. That can end an outage after three minutes, but moves no disk to another zone. Delete a Node yourself only if its machine is off, or a StatefulSet's Pod can run twice.
      zh: 托管集群通常会删除机器已不存在的 Node。它的 Pod 约一分钟后被移除，没有 Node 的可用区也不再计入分布。这可能让中断在三分钟后结束，但不会把磁盘转移到其他可用区。只有在机器已关机时才可以自行删除 Node，否则 StatefulSet 的 Pod 可能同时运行两份。
    page: dead-node
fixes:
  - id: read-reasons
    title:
      en: Read the scheduler's reasons
      zh: 查看调度器给出的原因
    say:
      en: The message counts the nodes that were rejected for each reason. The failed nodes have an untolerated taint, so read the other reasons. For insufficient resources or ports, [add nodes](zone-failure#fix-add-room). For a selector or an affinity rule, [relax the rule](zone-failure#fix-relax-rule). A [volume's node affinity](zones#case-volume-zone) needs a node in the volume's zone.
      zh: 这条消息按原因统计被排除的节点。故障节点带有未被容忍的污点，所以请看其他原因。如果是资源或端口不足，请[添加节点](zone-failure#fix-add-room)。如果是选择算符或亲和性规则，请[放宽规则](zone-failure#fix-relax-rule)。[卷的节点亲和性](zones#case-volume-zone)则需要卷所在可用区中的节点。
    commands:
      - kubectl get pods -n NAMESPACE --field-selector status.phase=Pending -o custom-columns='NAME:.metadata.name,REASON:.status.conditions[*].message'
    risk:
      en: It only reads.
      zh: 它只读取信息。
  - id: add-room
    title:
      en: Keep room for the Pods of one zone
      zh: 为一个可用区的 Pod 留出余量
    say:
      en: Add nodes to the healthy zones, and the scheduler tries the Pending Pods again. To be prepared with three equal zones, keep the Pods' requests below two thirds of what the nodes can allocate. Each Pod must also fit on a single node, and Pods with the same host port need a node each.
      zh: 向健康的可用区添加节点后，调度器会重新尝试 Pending 的 Pod。如果有三个同样大小的可用区，请事先让 Pod 的请求总量低于节点可分配量的三分之二。此外，每个 Pod 都必须能放进单个节点，使用相同主机端口的 Pod 则各需一个节点。
    risk:
      en: Spare nodes cost money while they are idle.
      zh: 备用节点闲置时也会产生费用。
  - id: honor-taints
    title:
      en: Leave failed nodes out of the spread
      zh: 计算分布时排除故障节点
    say:
      en: "With `nodeTaintsPolicy: Honor`, a constraint ignores the nodes whose taints the Pod does not tolerate, so a zone that has failed completely no longer counts. Every constraint with `DoNotSchedule` needs this setting. The first patch changes an existing zone constraint. Run the second only if the Deployment also has such a constraint for hostnames. Both work during the outage. They also set `matchLabelKeys`, because a later rollout would otherwise count the old Pods, and could leave a zone empty. If `minDomains` is more than the number of remaining zones, lower it too. Alternatively, remove `minDomains` and set `whenUnsatisfiable: ScheduleAnyway`, which makes the spread only a preference."
      zh: "设置 `nodeTaintsPolicy: Honor` 后，约束会忽略带有 Pod 不能容忍的污点的节点，因此完全故障的可用区不再被计入。每一条 `DoNotSchedule` 约束都需要这项设置。第一个补丁修改已有的可用区约束；只有当 Deployment 还有按主机名分布的此类约束时，才运行第二个。两个补丁在故障期间同样有效。它们还会设置 `matchLabelKeys`，否则之后的上线会计入旧 Pod，可能让某个可用区空着。如果 `minDomains` 大于剩余的可用区数，还需要把它调低。另一种办法是移除 `minDomains` 并设置 `whenUnsatisfiable: ScheduleAnyway`，让分布只是一种偏好。"
    commands:
      - kubectl patch deployment DEPLOYMENT -n NAMESPACE -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","nodeTaintsPolicy":"Honor","matchLabelKeys":["pod-template-hash"]}]}}}}'
      - kubectl patch deployment DEPLOYMENT -n NAMESPACE -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"kubernetes.io/hostname","nodeTaintsPolicy":"Honor","matchLabelKeys":["pod-template-hash"]}]}}}}'
    risk:
      en: Changing the template starts a rollout. With the `Recreate` strategy, that stops the working Pods, and starts no new ones while an old Pod is Terminating on a failed node. The patches replace `matchLabelKeys`, so add any keys that you already use.
      zh: 修改模板会触发上线。如果策略是 `Recreate`，正常工作的 Pod 会被停止，而且只要故障节点上还有处于 Terminating 的旧 Pod，就不会启动新的 Pod。补丁会替换整个 `matchLabelKeys`，所以请加上你已在使用的键。
  - id: spread-replicas
    title:
      en: Run replicas in several zones
      zh: 在多个可用区运行副本
    say:
      en: The command shows each node's zone. If all the Pods of a Deployment are in one, add these fields, with your own Pods' label. `matchLabelKeys` makes a rollout spread the new Pods without counting the old ones. Any other constraint with `DoNotSchedule` [needs the same policy for taints](zone-failure#fix-honor-taints). To have lost Pods replaced sooner, also [shorten their tolerations](heartbeats#fix-shorten-toleration).
      zh: 这条命令显示每个节点所在的可用区。如果 Deployment 的 Pod 都在同一个可用区，请添加这些字段，并换成你自己的 Pod 标签。`matchLabelKeys` 让上线在分散新 Pod 时不计入旧 Pod。其他 `DoNotSchedule` 约束也[需要同样的污点策略](zone-failure#fix-honor-taints)。要让失去的 Pod 更快得到替换，还可以[缩短容忍时间](heartbeats#fix-shorten-toleration)。
    commands:
      - kubectl get nodes -L topology.kubernetes.io/zone
    manifest: |
      spec:
        replicas: 3
        template:
          spec:
            topologySpreadConstraints:
              - topologyKey: topology.kubernetes.io/zone
                maxSkew: 1
                whenUnsatisfiable: DoNotSchedule
                nodeTaintsPolicy: Honor
                labelSelector:
                  matchLabels:
                    app: cart
                matchLabelKeys: [pod-template-hash]
    risk:
      en: The application must be able to run several replicas, and they cannot share a volume that belongs to one zone. A full zone still counts, so Pods can stay Pending although other zones have room. `ScheduleAnyway` avoids that, but does not guarantee the spread. The change starts a rollout, which stops every Pod first if the strategy is `Recreate`.
      zh: 应用必须能运行多个副本，而且这些副本不能共用只属于一个可用区的卷。已满的可用区仍被计入，所以即使其他可用区还有余量，Pod 也可能一直 Pending。`ScheduleAnyway` 可以避免这种情况，但不保证分散。这项修改会触发上线；如果策略是 `Recreate`，所有 Pod 会先被停止。
  - id: rebalance
    title:
      en: Restart the workload when the zone is back
      zh: 可用区恢复后重启工作负载
    say:
      en: When the zone's nodes are Ready, [restart the Deployment](template-hash#fix-restart), and then check where its new Pods run.
      zh: 等可用区的节点就绪后，[重启 Deployment](template-hash#fix-restart)，然后检查新 Pod 运行在哪里。
    risk:
      en: Every Pod is replaced. A zone can still end up empty, unless the Deployment has [a strict spread constraint](zone-failure#fix-spread-replicas) whose `matchLabelKeys` lists `pod-template-hash`. With the `Recreate` strategy, all Pods stop at once.
      zh: 所有 Pod 都会被替换。除非 Deployment 有[严格的分布约束](zone-failure#fix-spread-replicas)，且其 `matchLabelKeys` 包含 `pod-template-hash`，否则仍可能有可用区空着。如果策略是 `Recreate`，所有 Pod 会同时停止。
  - id: relax-rule
    title:
      en: Relax a rule that needs the failed zone
      zh: 放宽依赖故障可用区的规则
    say:
      en: In the Pod template, remove a node selector that only the failed zone matches, or turn a required affinity or anti-affinity into a preferred one. Change an anti-affinity before an outage if you can. The old Pods' required rule also keeps new Pods out of their zones, which can block the rollout.
      zh: 在 Pod 模板中，移除只有故障可用区才满足的节点选择算符，或把必需的亲和性、反亲和性改为首选。反亲和性请尽量在故障之前修改：旧 Pod 的必需规则同样会把新 Pod 挡在它们的可用区之外，从而可能卡住上线。
    risk:
      en: Find out why the rule exists, because the Pods can then run where it forbade them to. The change starts a rollout, which stops every Pod first if the strategy is `Recreate`.
      zh: 请先弄清这条规则的用途，因为之后 Pod 可能运行在它原本禁止的位置。这项修改会触发上线；如果策略是 `Recreate`，所有 Pod 会先被停止。
steps:
  1:
    en: This shop runs in three **zones**, such as three data centres. The Deployment `web` has a Pod in each zone, but `cart` has only one Pod.
    zh: 这个商店运行在三个**可用区**中，比如三个数据中心。Deployment `web` 在每个可用区各有一个 Pod，`cart` 却只有一个 Pod。
  2:
    en: "When `zone-a` fails, **`cart` is down**, because its only Pod was there. `web` stays up, with two of its three Pods. Each bar counts a Deployment's working Pods as time passes."
    zh: "`zone-a` 故障时，**`cart` 中断了**，因为它唯一的 Pod 就在那里。`web` 还在服务，三个 Pod 中有两个正常。每个横条显示一个 Deployment 随时间变化的正常 Pod 数。"
  5: null
  7:
    en: "Another shop runs `api` beside `web`. `api` has a topology spread constraint with `maxSkew: 1` and `DoNotSchedule`, so its Pod counts in the zones may differ by at most 1. A Terminating Pod does not count, but **the failed zone still does**, with 0 Pods. Another Pod in a healthy zone would make the difference 2, so the replacement stays Pending, although there is room."
    zh: "另一个商店同时运行 `web` 和 `api`。`api` 有一条 `maxSkew: 1` 且为 `DoNotSchedule` 的拓扑分布约束，所以它在各可用区的 Pod 数最多相差 1。处于 Terminating 的 Pod 不计入，但**故障的可用区仍被计入**，Pod 数为 0。健康的可用区再多一个 Pod，差值就是 2，所以尽管还有余量，替代的 Pod 仍一直 Pending。"
  9:
    en: When `zone-a` returns, the Pending `api` Pod starts there. But **a running Pod never moves**, so `web` now has two of its three Pods in one zone, and the next failure could take both.
    zh: "`zone-a` 恢复后，处于 Pending 的 `api` Pod 在那里启动。但**运行中的 Pod 从不迁移**，所以 `web` 的三个 Pod 现在有两个在同一个可用区，下一次故障可能把它们一起带走。"
  10: null
related: [zones, heartbeats, dead-node]
gallery: [zone-failure]
incident: mail
