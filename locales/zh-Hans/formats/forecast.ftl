forecast_title = 删除 { $objects }（Kubernetes 1.{ $minor }，--cascade={ $cascade }）
forecast_volumes_destroyed = 销毁的卷
forecast_volumes_at_risk = 有风险的卷
forecast_volumes_released = 释放的卷
forecast_objects_deleted = 删除的对象
forecast_objects_created = 重建的对象
forecast_objects_orphaned = 被孤立的对象
forecast_objects_keeping_another_owner = 失去部分属主的对象
forecast_objects_stuck = 卡住的对象
forecast_count_with_names = { $count }（{ $names }）
forecast_count_by_stage = { $initial_count }，Operator 移除 finalizer 后另有 { $additional_count } 个
forecast_stuck_count_by_stage = { $initial_count }，Operator 移除 finalizer 后为 { $final_count } 个
forecast_stuck_without_operator = { $count }；除非它们的 Operator 在被删除之前完成处理，否则它们会一直卡住
forecast_outcome_with_duration = { $outcome }（{ $duration } 后）
forecast_keeps_another_owner = 失去部分属主
forecast_row_with_reason = { $object }：{ $outcome }（{ $reason }）
forecast_row_blockers = 正在等待：{ $blockers }
forecast_tree_title_built_in = 内置控制器的行为
forecast_tree_title_if_finalized = Operator 移除 finalizer 之后
forecast_warnings = 警告
forecast_skipped_input = 已跳过的输入
forecast_lines_omitted = 其余 { $count } 项见 JSON 输出。
forecast_unrelated_objects = 另有 { $count } 个对象本身存在问题或正待删除。运行 diagnose 命令可查看详情。
forecast_no_targets = 没有匹配的对象，因此不会删除任何内容。
forecast_other_policies = 结论会随级联策略而改变：{ $verdicts }。
forecast_policy_verdict = --cascade={ $policy } 的结论是“{ $verdict }”

forecast_simulation_unfinished = 模拟在 { $duration } 后停止时，集群仍在变化。
forecast_deletion_rejected = API 服务器拒绝删除 { $object }。
forecast_already_terminating = { $object } 已在终止中；以 --cascade={ $cascade } 再次删除不起作用。
forecast_operator_removed = 此次删除会移除 { $operator }，而它很可能是负责从 { $object } 移除 finalizer { $finalizer } 的 Operator。请先删除带有该 finalizer 的对象。
forecast_discovery_broken = { $object } 将失去后端，API 发现会因此失败，任何命名空间都无法完成终止。请同时删除该 APIService。
forecast_data_loss_deferred = { $object } 暂时保持终止中。一旦不再有对象占用该申领，其卷中的数据就会被销毁。
forecast_claim_in_stuck_namespace = { $object } 仅在其命名空间卡住期间保留。删除继续进行时，其卷中的数据会被销毁。
forecast_namespace_implied = 输入中没有 { $object }。由于输入包含其中的对象，假设它存在。
forecast_workload_incomplete = 输入缺少 { $object } 的规约或部分依赖对象，因此模拟不会重建其被删除的依赖对象；真实的控制器会重建。
forecast_claim_users_unknown = 输入缺少 Pod 或其规约，因此假设 { $object } 正在使用中。否则它会被删除，其数据可能被销毁。
forecast_retained_claim_users_unknown = 由于输入中缺少 Pod 或其 spec，假定 { $object } 正在被使用。如果没有被使用，它会被删除，而它的卷会保留数据。
forecast_volume_unknown = 输入中缺少 { $object } 或其卷。若回收策略为 Delete，其数据会被销毁。请在输入中加入 pvc,pv。
forecast_namespace_unknown = { $object } 将被删除，但输入中没有它。其中 PVC 的数据可能被销毁。请在输入中包含 ns,pvc,pv。
forecast_volume_forbidden = 列出申领或卷的操作被禁止，因此被删除申领的回收策略未知。若为 Delete，其数据会被销毁。
forecast_inventory_incomplete = { $object } 还可能删除不在输入中或位于其他集群的对象。
forecast_node_controllers_ignored = nodelifecycle 和 tainteviction 控制器仅在运行场景文件时才会被模拟。假设节点的健康状况不变。
forecast_dependents_missing = 输入可能缺少随 { $object } 一起删除的对象，这些对象未计入。
forecast_claims_not_in_input = 输入中没有 PersistentVolumeClaim，因此假设 { $object } 只包含其工作负载所引用的申领。
forecast_volume_not_reclaimed = { $object } 所绑定卷的回收策略会销毁数据。未模拟回收过程：本次模拟未启用 persistentvolume-binder 控制器，或该卷没有 claimRef。
forecast_storage_left_behind = { $object } 先于其申领被删除，且没有其制备器的 finalizer，因此回收策略 Delete 不会执行。其磁盘会在没有 PersistentVolume 的情况下遗留下来，必须手动删除。
forecast_unschedulable = 新的 { $object } 一直处于 Pending：每个节点要么已被封锁，要么带有它不容忍的污点，要么不符合它的选择条件。
