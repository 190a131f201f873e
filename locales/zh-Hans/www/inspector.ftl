verdict_deleted = 将被删除。
verdict_orphaned = 将失去一个属主并保留。
verdict_kept = 将被保留。
verdict_stuck = 删除将会卡住。
verdict_uncollectable = 永远不会被垃圾收集。
verdict_deleting = 模拟结束时仍在终止。
verdict_created = 将被创建。
verdict_changed = 将被修改。
verdict_untouched = 不受影响。
verdict_was_deleted = 已被删除。
verdict_was_orphaned = 已失去一个属主并保留。
verdict_was_kept = 已被保留。
verdict_is_stuck = 删除卡住。
verdict_was_created = 已被创建。
verdict_was_changed = 已被修改。

reason_requested = 此对象是删除请求的目标
reason_owners_absent = 此对象的属主均不存在
reason_owner_waits = 此对象剩余的属主都在进行前台删除
reason_solid_owner = 此对象仍有属主
reason_orphaned_by_owner = 属主以 Orphan 策略被删除，因此属主引用被移除
reason_references_stripped = 只移除了对不存在或正在前台删除的属主的引用，因为此对象还有其他属主
reason_last_finalizer_removed = 最后一个 finalizer 已被移除
reason_waits_for_dependents = 删除操作正在等待阻塞它的依赖对象
reason_held_by_finalizer = finalizer 阻塞了删除
reason_grace_period = Pod 的终止宽限期已开始
reason_grace_over = 宽限期已结束，kubelet 已确认 Pod 停止
reason_namespace_deleted = 此对象所在的命名空间正在被删除
reason_definition_deleted = 此对象的 CustomResourceDefinition 正在被删除
reason_evicted = Pod 不容忍其节点上的污点，或容忍时间已到期
reason_scaled_down = ReplicaSet 的 Pod 数量超过期望值
reason_history_cleaned_up = Deployment 的旧 ReplicaSet 数量超过 revisionHistoryLimit
reason_service_removed = 此对象所属的 Service 已被删除
reason_unmapped_owner = 垃圾收集器会无限重试（间隔最长 16 分 40 秒），因为 API 服务器不提供某个属主的类型
reason_scope_mismatch = 垃圾收集器会跳过此集群作用域的对象，因为它引用了命名空间作用域的属主
reason_cycle_broken = 此对象处于循环属主关系中，因此其属主引用的 blockOwnerDeletion 被设为 false
reason_deadlock = 此对象的删除与其他对象形成死锁
reason_refused = API 服务器拒绝了请求
reason_cycle = 此对象与其属主形成循环属主关系。在其中某个对象被删除之前，垃圾收集器会一直保留它们。
reason_owned_by_cycle = 它的属主链通向一个循环属主关系。在循环中的某个对象被删除之前，垃圾收集器会一直保留该循环。

waits_title = 正在等待
waits_sentence = { $now ->
    [yes] 正在等待：{ $blocker }。
   *[no] 它将等待{ $blocker }。
}
waits_finalizer = finalizer { $finalizer }
waits_dependent = 阻塞删除的依赖对象 { $dependent }
waits_dependents = { $dependent } 及另外 { $count } 个阻塞删除的依赖对象
waits_kubelet = kubelet 确认 Pod 已停止
waits_no_node = kubelet（但 Pod 未分配到节点）
waits_unresponsive_node = 节点 { $node } 上无响应的 kubelet
waits_refusal = { $dependent }（无法移除其属主引用）
waits_content = 命名空间中剩余的对象
waits_content_and_apis = 命名空间中剩余的对象，以及{ $apis }
waits_apis = 不可用的 API { $apis }（共 { $count } 个）
waits_discovery = 失败的 API 发现恢复正常
waits_kind = API 服务器提供 { $kind }

assumes_title = 假设

owner_references = 属主引用
owner_no_references = 此对象没有属主，因此不会被垃圾收集。
owner_dependents = { $count } 个依赖对象
owner_class_solid = 有效
owner_class_dangling = 悬空
owner_class_waiting = 等待
owner_class_unknown = 未知
owner_exists = 属主存在，且未被删除
owner_missing = 属主不存在
owner_other_uid = 存在同名对象，但 UID 不同
owner_waits = 属主正在进行前台删除
owner_deleting = 属主正在终止，但不是前台删除，因此仍视为存在
owner_kind_unknown = API 服务器不提供 { $kind }
owner_elsewhere = 属主位于命名空间 { $namespace }，而属主引用不允许跨命名空间
owner_scope = 集群作用域的对象不能有命名空间作用域的属主
owner_assumed = 未加载该类型的任何对象，因此假设属主存在

finalizer_title = Finalizer
finalizer_foreground = 阻塞删除的依赖对象全部删除后，由垃圾收集器移除
finalizer_orphan = 依赖对象被孤立后，由垃圾收集器移除
finalizer_kubernetes = 命名空间清空后，由命名空间控制器移除
finalizer_crd = 此 CRD 的定制资源全部删除后，由 API 服务器移除
finalizer_protection = 对象不再被使用后，由保护控制器移除
finalizer_custom = 由其所属的控制器移除，该控制器未被模拟

meta_title = 元数据
meta_created = 创建时间
meta_deleting = 删除时间
meta_grace = 宽限期
meta_kind_from = 类型来源
meta_kind_declared = API 发现或场景
meta_kind_inferred = 根据对象推断
meta_node = 节点
