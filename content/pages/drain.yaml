answer:
  en: A drain that keeps retrying is usually blocked by a PodDisruptionBudget that allows no disruptions. A drain that fails at once has found a DaemonSet's Pod, local storage or a Pod without a controller, and names the flag that it needs.
  zh: 不断重试的腾空，通常是被不允许任何干扰的 PodDisruptionBudget 挡住了。立即报错的腾空，则是遇到了 DaemonSet 的 Pod、本地存储或没有控制器的 Pod，错误消息会指出所需的参数。
figure: 3
check:
  say:
    en: "If it keeps retrying, look for 0 allowed disruptions:"
    zh: 如果它不断重试，请查找允许的干扰数为 0 的预算：
  command: kubectl get pdb -A
cases:
  - id: budget
    question:
      en: Why does the drain keep retrying because of a disruption budget?
      zh: 腾空为什么因为干扰预算而一直重试？
    asked:
      en: [drain hangs on a pdb with 0 allowed disruptions, node upgrade stuck, relax a PodDisruptionBudget]
      zh: [下线节点的命令一直不结束, PDB 导致 drain 卡住, 放宽干扰预算]
    messages:
      # recorded
      - 'error when evicting pods/"web-77fc7794c9-4dftr" -n "store" (will retry after 5s): «Cannot evict pod as it would violate the pod''s disruption budget».'
    answer:
      en: The Pod's budget has no ready Pod to spare, because other replicas are not ready or because it requires all of them. Repair those Pods, add a replica, or relax the budget.
      zh: 这个 Pod 的预算没有富余的就绪 Pod：要么其他副本未就绪，要么预算要求全部副本都可用。请修复那些 Pod、增加一个副本，或者放宽预算。
    fix: spare-pod
  - id: daemonsets
    question:
      en: Why does the drain refuse to delete DaemonSet Pods?
      zh: 腾空为什么拒绝删除 DaemonSet 的 Pod？
    asked:
      en: [unable to drain node with a daemonset, is --ignore-daemonsets safe]
      zh: [drain 报错 DaemonSet, 忽略 DaemonSet 是否安全]
    messages:
      # recorded
      - '«cannot delete DaemonSet-managed Pods» (use --ignore-daemonsets to ignore)'
    answer:
      en: A DaemonSet would create its Pod again even on a cordoned node, so kubectl does not evict it. Add `--ignore-daemonsets`, which leaves those Pods running and drains the rest.
      zh: 即使节点已被封锁，DaemonSet 也会在上面重建 Pod，所以 kubectl 不驱逐它们。加上 `--ignore-daemonsets`，这些 Pod 会继续运行，其余的照常腾空。
    fix: ignore-daemonsets
  - id: local-storage
    question:
      en: Why does the drain refuse Pods with local storage?
      zh: 腾空为什么拒绝带有本地存储的 Pod？
    asked:
      en: [unable to drain node with emptyDir, does --delete-emptydir-data lose data]
      zh: [drain 报错本地存储, emptyDir 数据会不会丢]
    messages:
      # recorded
      - '«cannot delete Pods with local storage» (use --delete-emptydir-data to override)'
    answer:
      en: The listed Pods have an `emptyDir` volume, whose data is deleted with the Pod, so kubectl refuses to start. Copy what you need, and then add `--delete-emptydir-data`.
      zh: 列出的 Pod 带有 `emptyDir` 卷，其中的数据会随 Pod 一起删除，所以 kubectl 拒绝开始。请先复制需要的数据，再加上 `--delete-emptydir-data`。
    fix: accept-loss
  - id: no-controller
    question:
      en: Why does the drain refuse Pods that declare no controller?
      zh: 腾空为什么拒绝没有控制器的 Pod？
    asked:
      en: [drain a node with a bare pod, what does drain --force do]
      zh: [裸 Pod 无法驱逐, drain --force 的作用]
    messages:
      # recorded
      - '«cannot delete Pods that declare no controller» (use --force to override)'
    answer:
      en: Nothing would create the listed Pods again, so kubectl refuses to start. Save their manifests if you need them, and then add `--force`, which does not override a budget.
      zh: 列出的 Pod 被删除后不会有任何东西重建它们，所以 kubectl 拒绝开始。如有需要请先保存它们的清单，再加上 `--force`；这个参数不会绕过预算。
    fix: evict-unmanaged
  - id: evicted-but-stays
    question:
      en: Why does the drain hang after "evicting pod", without an error?
      zh: 腾空为什么在 "evicting pod" 之后卡住，却没有报错？
    asked:
      en: [drain waits for a Terminating pod, drain hangs on a NotReady node]
      zh: [下线节点一直不结束也不报错, drain 等待 Terminating 的 Pod]
    messages:
      # recorded
      - '«error when waiting for pod» "held-86ccb7c959-vh8q6" in namespace "store" «to terminate»: context deadline exceeded'
    answer:
      en: The eviction was accepted, and kubectl is waiting for the Pod to be removed. The Pod is held by its grace period, a finalizer or a kubelet that does not answer.
      zh: 驱逐已被接受，kubectl 正在等待 Pod 被移除。拖住这个 Pod 的是宽限期、终结器，或者没有响应的 kubelet。
    page: pod-termination
  - id: outage
    question:
      en: Why did a drain cause an outage, although there is a budget?
      zh: 明明有干扰预算，腾空为什么还是导致了服务中断？
    asked:
      en: [downtime during a node upgrade despite a pdb, drain evicts the pod before its replacement is ready]
      zh: [配置了 PDB 升级节点时仍然停机, drain 不等新 Pod 就绪]
    answer:
      en: "A drain evicts a Pod before its replacement exists, so `maxUnavailable: 1` lets a single replica go down. A budget also counts only the Pods that its selector matches, and trusts their readiness, so a Pod without a readiness probe counts before it can serve."
      zh: "腾空会在替代者出现之前就驱逐 Pod，所以 `maxUnavailable: 1` 允许唯一的副本停止。此外，预算只统计选择算符匹配的 Pod，并以就绪状态为准，所以没有就绪探针的 Pod 还不能提供服务就会被计入。"
    fix: keep-serving
  - id: still-cordoned
    question:
      en: Why is the node still SchedulingDisabled after a drain?
      zh: 腾空之后，节点为什么一直是 SchedulingDisabled？
    asked:
      en: [undo or cancel a drain, uncordon a node, no pods are scheduled after maintenance]
      zh: [取消 drain, 恢复节点调度, 解除封锁 uncordon]
    messages:
      # recorded
      - 'Ready,«SchedulingDisabled»'
    answer:
      en: A drain cordons the node first, and leaves it cordoned even if it fails. Run `kubectl uncordon` to let the node accept Pods again.
      zh: 腾空会先封锁节点，即使腾空失败，封锁也不会解除。运行 `kubectl uncordon`，节点就能重新接收 Pod。
    fix: uncordon
fixes:
  - id: uncordon
    title:
      en: Uncordon the node
      zh: 解除节点的封锁
    say:
      en: Do this after the maintenance, or after you have stopped a drain that you want to abandon.
      zh: 维护结束后，或者中止了不想继续的腾空之后，执行这条命令。
    commands:
      - kubectl uncordon NODE
    risk:
      en: New Pods can start on the node at once. Evicted Pods do not move back.
      zh: 新的 Pod 可能立即在该节点上启动。已被驱逐的 Pod 不会迁回。
  - id: ignore-daemonsets
    title:
      en: Leave the DaemonSet Pods running
      zh: 让 DaemonSet 的 Pod 继续运行
    say:
      en: This is the usual form of the command. It evicts the other Pods as their budgets allow.
      zh: 这是该命令的常用形式。它会在预算允许的范围内驱逐其余的 Pod。
    commands:
      - kubectl drain NODE --ignore-daemonsets
    risk:
      en: A workload with one replica and no budget is down until its replacement is ready.
      zh: 只有一个副本且没有预算的工作负载会中断，直到替代的 Pod 就绪。
  - id: spare-pod
    title:
      en: Give the budget a Pod to spare
      zh: 让预算有一个富余的 Pod
    say:
      en: Look for replicas that are Pending or not ready, on any node, and repair them. If all are ready and the budget sets `minAvailable` to their number, set COUNT to one more. A running drain continues by itself. If you can do neither, [allow the eviction of unready Pods](drain#fix-evict-unready) or [relax the budget](drain#fix-relax-budget).
      zh: 查找处于 Pending 或未就绪的副本（可能在任何节点上）并修复它们。如果副本全部就绪，而预算的 `minAvailable` 恰好等于副本数，请把 COUNT 设为副本数加一。正在进行的腾空会自行继续。如果两者都做不到，请[允许驱逐未就绪的 Pod](drain#fix-evict-unready)，或者[放宽预算](drain#fix-relax-budget)。
    commands:
      - kubectl get pods -n NAMESPACE -o wide
      - kubectl scale deployment DEPLOYMENT -n NAMESPACE --replicas=COUNT
    risk:
      en: "The application must be able to run another replica, and another node must have room for it. More replicas do not help with `maxUnavailable: 0` or `minAvailable: 100%`."
      zh: "应用必须能多运行一个副本，其他节点也必须有余量。对于 `maxUnavailable: 0` 或 `minAvailable: 100%`，增加副本没有用。"
  - id: keep-serving
    title:
      en: Keep a replica serving during the next drain
      zh: 让下一次腾空期间始终有副本提供服务
    say:
      en: "Run at least two replicas with a readiness probe, and check that the budget's selector matches them. The budget must allow fewer disruptions than there are replicas. Percentages are rounded up, so even `maxUnavailable: 10%` allows the eviction of a single replica. Do not drain with `--disable-eviction`, which bypasses budgets."
      zh: "至少运行两个带就绪探针的副本，并确认预算的选择算符能匹配它们。预算允许的干扰数必须小于副本数。百分比会向上取整，所以即使是 `maxUnavailable: 10%`，也允许驱逐唯一的副本。腾空时不要使用 `--disable-eviction`，它会绕过预算。"
    commands:
      - kubectl get pdb -A
    risk:
      en: The application must be able to run two replicas, and the drain waits if a replacement has no room or never becomes ready. Adding a probe starts a rollout. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 应用必须能同时运行两个副本；如果替代的 Pod 无处可放或始终不就绪，腾空就会一直等待。添加探针会触发上线。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: evict-unready
    title:
      en: Allow the eviction of unready Pods
      zh: 允许驱逐未就绪的 Pod
    say:
      en: "By default, a budget that has too few ready Pods also protects the running Pods that are not ready. If such a Pod blocks the drain, set `unhealthyPodEvictionPolicy: AlwaysAllow`. The budget still protects the ready Pods."
      zh: "默认情况下，就绪 Pod 不足的预算也会保护正在运行但未就绪的 Pod。如果挡住腾空的是这样的 Pod，请设置 `unhealthyPodEvictionPolicy: AlwaysAllow`。就绪的 Pod 仍受预算保护。"
    commands:
      - kubectl patch pdb BUDGET -n NAMESPACE --type=merge -p '{"spec":{"unhealthyPodEvictionPolicy":"AlwaysAllow"}}'
    risk:
      en: A Pod that is still starting or recovering can be evicted, and its replacement has to start from the beginning.
      zh: 仍在启动或恢复中的 Pod 也可能被驱逐，替代它的 Pod 只能从头开始。
  - id: relax-budget
    title:
      en: Relax the budget
      zh: 放宽预算
    say:
      en: This lets one Pod be unavailable at a time, so it does not help if another replica is already unready. A budget cannot have both fields, so the patch also removes `minAvailable`. `maxUnavailable` needs an owner with a `scale` subresource, such as a Deployment or StatefulSet. For other Pods, it allows no evictions, so [lower `minAvailable`](drain#fix-lower-minimum) instead.
      zh: 这样每次可以有一个 Pod 不可用，所以如果已有另一个副本未就绪，它就不起作用。预算不能同时带有这两个字段，所以补丁还会移除 `minAvailable`。`maxUnavailable` 要求属主有 `scale` 子资源，例如 Deployment 或 StatefulSet。对于其他 Pod，它不允许任何驱逐，请改为[调低 `minAvailable`](drain#fix-lower-minimum)。
    commands:
      - kubectl patch pdb BUDGET -n NAMESPACE --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
    risk:
      en: A workload with one replica is down until its replacement is ready. Note the old value, so that you can restore it.
      zh: 只有一个副本的工作负载会中断，直到替代的 Pod 就绪。请记下原来的值，以便恢复。
  - id: lower-minimum
    title:
      en: Lower the budget's minimum
      zh: 调低预算的下限
    say:
      en: Set COUNT to one less than the number of the budget's ready Pods. A whole number works whatever owns the Pods, including a custom resource without a `scale` subresource.
      zh: 把 COUNT 设为预算中就绪 Pod 的数量减一。无论 Pod 的属主是什么，整数都有效，包括没有 `scale` 子资源的自定义资源。
    commands:
      - kubectl patch pdb BUDGET -n NAMESPACE --type=merge -p '{"spec":{"maxUnavailable":null,"minAvailable":COUNT}}'
    risk:
      en: The application may lose its quorum with so few Pods, and with 0 it can stop altogether. Note the old value, so that you can restore it.
      zh: Pod 这么少时，应用可能达不到法定人数；设为 0 时，应用可能完全停止。请记下原来的值，以便恢复。
  - id: accept-loss
    title:
      en: Accept the loss of local data
      zh: 接受本地数据的丢失
    say:
      en: Use this if the error names local storage, after you have copied the data that you need. Budgets still apply.
      zh: 如果错误消息指出的是本地存储，请先复制需要的数据，再使用这条命令。预算仍然有效。
    commands:
      - kubectl drain NODE --ignore-daemonsets --delete-emptydir-data
    risk:
      en: The data in `emptyDir` volumes is deleted for good.
      zh: "`emptyDir` 卷中的数据会被永久删除。"
  - id: evict-unmanaged
    title:
      en: Accept the loss of Pods without a controller
      zh: 接受无控制器 Pod 的丢失
    say:
      en: Use this if the error names Pods that declare no controller. Add the flag of the previous fix only if kubectl also names local storage. Budgets still apply.
      zh: 如果错误消息指出的是没有控制器的 Pod，请使用这条命令。只有 kubectl 还指出了本地存储时，才加上前一项中的参数。预算仍然有效。
    commands:
      - kubectl drain NODE --ignore-daemonsets --force
    risk:
      en: Nothing creates these Pods again, so [save the ones that you need](finalizers#fix-save-object). Remove `spec.nodeName` from each copy, or the restored Pod returns to the drained node.
      zh: 这些 Pod 不会被重建，所以请[保存还需要的 Pod](finalizers#fix-save-object)。请从每份副本中去掉 `spec.nodeName`，否则恢复的 Pod 会回到已腾空的节点上。
steps:
  2:
    en: A drain evicts first, and replacements follow. `mail-a` is the only replica of `mail` and has no budget, so it is evicted at once, and `mail` is down until its new Pod is ready. This small cluster has no DaemonSets, so the command needs no flags.
    zh: 腾空是先驱逐，后替换。`mail-a` 是 `mail` 唯一的副本，又没有预算，因此立即被驱逐；在新的 Pod 就绪之前，`mail` 无法提供服务。这个小集群没有 DaemonSet，所以命令不需要任何参数。
  4:
    en: kubectl retries every 5 seconds, and by default never gives up. The cause is `web-c`, which hangs on another node. Deleting that unready Pod makes the ReplicaSet start a new one.
    zh: kubectl 每 5 秒重试一次，默认永不放弃。原因在于另一个节点上卡住的 `web-c`。删除这个未就绪的 Pod，ReplicaSet 就会启动一个新的。
  6:
    en: Once a ready Pod has replaced `web-c`, the next retry evicts `web-a`. The budget then allows no further eviction until the replacement for `web-a` is ready. In this way, a budget sets the pace of a drain.
    zh: 就绪的 Pod 替换了 `web-c` 之后，下一次重试就驱逐了 `web-a`。在 `web-a` 的替代者就绪之前，预算不再允许任何驱逐。预算就是这样控制腾空节奏的。
  7:
    en: With three healthy `web` Pods that all start on `node-1`, `minAvailable` decides how many leave at once. A budget that needs all three blocks the drain forever.
    zh: 当三个健康的 `web` Pod 起初都在 `node-1` 上时，`minAvailable` 决定一次能离开几个。需要全部三个副本的预算会永远挡住腾空。
  8:
    en: If the node runs a Pod that belongs to no controller, such as `debug`, nothing would replace that Pod. Without `--force`, kubectl cordons the node, but evicts nothing. It also refuses if a Pod belongs to a DaemonSet or has an `emptyDir` volume.
    zh: 如果节点上有不属于任何控制器的 Pod（例如 `debug`），就没有谁会替换它。不带 `--force` 时，kubectl 会封锁节点，但不驱逐任何 Pod。如果有 Pod 属于 DaemonSet 或带有 `emptyDir` 卷，它同样会拒绝。
  9: null
sections:
  - id: other-limits
    heading:
      en: Overlapping budgets, and bypassing a budget
      zh: 重叠的预算，以及绕过预算
    say:
      - en: If two budgets select the same running Pod, the API server refuses its eviction with `This pod has more than one PodDisruptionBudget`, whatever they allow. Change their selectors so that only one matches.
        zh: 如果两个预算选中了同一个运行中的 Pod，无论它们允许多少干扰，API 服务器都会以 `This pod has more than one PodDisruptionBudget` 为由拒绝驱逐它。请修改选择算符，使得只有一个预算匹配。
      - en: A deletion consults no budget, and the drain's `--disable-eviction` flag deletes Pods instead of evicting them. The drain then ends, but it can take down every replica on the node at once.
        zh: 删除操作不检查预算，而腾空的 `--disable-eviction` 参数正是用删除代替驱逐。这样腾空能够结束，但节点上的所有副本可能同时停止。
related: [evictions, pod-termination, heartbeats]
gallery: [budget-drain, budget-deadlock]
incident: kernel
