diagnosis_title = Kubernetes 1.{ $minor } 诊断（对象：{ $object_count }，正在终止：{ $terminating_count }）
diagnosis_no_objects_read = 未能读取任何对象，因此未做任何检查。请确认输入是 kubectl get -o json 或 -o yaml 的输出，并且你有权限列出这些资源。
diagnosis_no_such_namespace = 输入中没有命名空间“{ $namespace }”。请检查名称，或诊断所有命名空间（-A）。
diagnosis_no_problems = 在删除、属主引用、腾空和故障节点上的 Pod 中没有发现问题。未检查其他方面。
diagnosis_no_problems_rollouts_lack_time = 在删除、属主引用、腾空和故障节点上的 Pod 中没有发现问题。部分上线无法检查，因为当前时间未知。未检查其他方面。
diagnosis_no_problems_rollouts_lack_objects = 在删除、属主引用、腾空和故障节点上的 Pod 中没有发现问题。部分上线无法检查，因为输入只包含其工作负载、ReplicaSet 和 Pod 的一部分。未检查其他方面。
diagnosis_no_problems_with_rollouts = 在删除、属主引用、腾空、故障节点上的 Pod 以及已超过期限的上线中没有发现问题。未检查其他方面。
diagnosis_approximated_version = Kubernetes 1.{ $minor } 是按 1.{ $simulated } 模拟的，因此本次诊断无法判断集群是否存在 1.{ $minor } 特有的问题。
diagnosis_no_problems_some_unchecked = { $sentence }部分对象无法检查。
diagnosis_nothing_stuck = 有删除正在进行，且均未被阻塞。
diagnosis_findings_elsewhere = 未显示命名空间 { $namespace } 之外的诊断结果（{ $count } 项）。使用 --all-namespaces 可以查看。
diagnosis_pod_age_unknown = 警告：输入未显示其导出时间，看似刚创建的未就绪 Pod 可能已超过期限。请在输入中包含 Node 和 Lease，或传入 --now。
diagnosis_time_unknown = 警告：输入未显示其导出时间，被阻塞的删除可能显示为正在进行。请在输入中包含 Node 和 Lease，或传入 --now。
diagnosis_future_timestamps = 警告：输入中有晚于给定时间的时间戳，被阻塞的删除可能显示为正在进行。
diagnosis_collector_not_started = 垃圾收集器尚未启动，因为它无法列出 { $resources }（GC-73）。
diagnosis_snapshot_time = 输入反映的是集群在 { $time } 时的状态。
diagnosis_terminating_for = 处于终止状态 { $duration }
diagnosis_expected_in = 预计 { $duration } 内
diagnosis_if_collector_works = 前提是垃圾收集器正常工作
diagnosis_more_in_json = JSON 报告中还有 { $count } 项。
diagnosis_step_confirm = 确认
diagnosis_step_fix = 修复
diagnosis_step_force = 最后手段
diagnosis_step_risk = 风险：{ $risk }

diagnosis_effect_completes_deletion = 这会完成 { $objects } 的删除。
diagnosis_effect_completes_if_admitted = 如果 Webhook 准许，这会完成 { $objects } 的删除。
diagnosis_effect_deletes = 它会删除 { $objects }。
diagnosis_effect_deletes_nothing = 仅此一步不会移除输入中的任何对象。
diagnosis_effect_deletes_later = 一旦没有其他阻塞，这些删除还会删除 { $objects }。
diagnosis_effect_data_loss = 数据丢失：完成这些删除会销毁 { $objects } 中的数据。若要保留，请先将 persistentVolumeReclaimPolicy 设为 Retain。
diagnosis_effect_possible_data_loss = 可能丢失数据：{ $objects } 的回收策略未知。除非为 Retain，否则完成这些删除会销毁数据。
diagnosis_effect_cleanup_data_loss = 数据丢失：{ $owner } 的清理会销毁 { $objects } 背后的数据。{ $advice }
diagnosis_effect_possible_cleanup_data_loss = 可能丢失数据：{ $objects } 的删除策略未知，因此 { $owner } 的清理可能销毁数据。{ $advice }
diagnosis_effect_skips_cleanup = 如果控制器已停止，清理就不会运行，因此这会保留 { $objects } 背后的数据。
diagnosis_effect_keep_workloads = 删除无法取消。如果是误删，仍可保留 { $objects } 及其他依赖对象，除非控制器自身的清理会删除它们。请在执行此步骤之前将它们孤立，并等待其属主引用被移除：{ $commands }
diagnosis_effect_no_uid_check = kubectl delete 无法校验 uid，因此也会删除同名的新对象。
## The answer

diagnosis_stuck = { $count } 个对象本应已经消失，但它们的删除卡住了。
diagnosis_overdue_pods = { $count } 个 Pod 本应已被驱逐，但还没有。
diagnosis_remaining_pods = { $count } 个 Pod 仍留在故障节点上。
diagnosis_refused_pods = 腾空无法结束，因为 { $count } 个 Pod 的驱逐被拒绝。
diagnosis_invalid_references = { $count } 个对象的属主引用无效，或者属主已不存在。
diagnosis_unfinished = { $count } 个对象的删除尚未完成。
diagnosis_next = 请按顺序尝试某个原因下的步骤，每次更改后重新诊断。
diagnosis_stalled_rollouts = { $count } 个工作负载有无法就绪的 Pod。

## What is unfinished at the end of a run

unfinished_rollout = { $object } 的上线尚未完成：{ $desired } 个 Pod 中有 { $updated } 个已更新，旧 Pod 有 { $old } 个，可用 Pod 有 { $available } 个。
unfinished_rollout_blocked = { $reason ->
    [paused] { $sentence }该 Deployment 已暂停。
    [stale-desired-replicas] { $sentence }{ $blocker } 的 desired-replicas 注解已过时，因此控制器把每次同步都视为扩缩容事件。对该 Deployment 扩缩容即可继续。
    [on-delete] { $sentence }使用 OnDelete 策略时，Pod 只有在被删除后才会更新。
    [strategy-disabled] { $sentence }Recreate 策略需要 Kubernetes 1.38 或更高版本。
    [no-kubelet] { $sentence }该场景不启动 Pod，因此没有 Pod 会就绪。
   *[other] { $sentence }
    }
unfinished_pod_pending = { $reason ->
    [claim-gone] { $object } 保持 Pending 状态，因为 { $blocker } 已不存在。
    [claim-terminating] { $object } 保持 Pending 状态，因为 { $blocker } 正在终止。
    [unschedulable] { $object } 保持 Pending 状态，因为它无法被调度。
    [volume-unreachable] { $object } 保持 Pending 状态，因为能运行它的节点都无法访问它的卷。
    [configuration-missing] { $object } 保持 Pending 状态，因为它需要的 ConfigMap 或 Secret 已不存在。
    [node-unresponsive] { $object } 保持 Pending 状态，因为其节点上的 kubelet 没有响应。
    [volume-attached] { $object } 保持 Pending 状态，因为它的卷仍挂接在已宕机的节点上。
    [no-room] { $object } 保持 Pending 状态，因为没有节点能满足它的资源请求。
    [anti-affinity] { $object } 保持 Pending 状态，因为反亲和性使它无法使用任何节点。
   *[other] { $object } 保持 Pending 状态。
    }
unfinished_pod_lacks = { $object } 保持 Pending 状态。{ $cause }
unfinished_pods_refused_because = { $object } 应有 { $desired } 个 Pod，现有 { $current } 个。{ $cause }
unfinished_pods_missing = { $object } 需要 { $desired } 个 Pod，现有 { $current } 个。
unfinished_pods_refused = { $object } 需要 { $desired } 个 Pod，现有 { $current } 个，因为 API 服务器拒绝创建其余的 Pod。
unfinished_stuck = { $object } 停留在 Terminating，{ $description }。
unfinished_pod_stays = { $object } 留在其节点上：{ $description }。
unfinished_more = 还有 { $count } 项未列出。
