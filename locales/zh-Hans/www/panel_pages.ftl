total_number = { $count }
total_list = { $first }，{ $second }
total_outcome = 结果：{ $totals }
total_deleted = { $count } 个被删除
total_lose_owner = { $count } 个失去属主
total_created = { $count } 个新建
total_changed = { $count } 个有变更
total_terminating = { $count } 个正在终止
total_stuck = { $count } 个卡住
total_will_be_stuck = { $count } 个将会卡住
total_never_collected = { $count } 个永不回收
total_stuck_elsewhere = 别处有 { $count } 个卡住

forecast_targets = 如果删除
forecast_remove_target = 不删除 { $object }
forecast_empty = 删除一个对象即可查看预测。
forecast_revised = 计入你在运行期间的操作后
forecast_revised_verdict = 在你进行更多操作后，只检查这次运行是否造成数据丢失或服务中断。两者均未发现，但仍可能有其他危害。
forecast_of_scenario = 运行结束时
forecast_scope = 计数仅涵盖删除目标及受其影响的对象。
forecast_unrelated = 另有 { $count } 个对象即使不执行删除也会被删除、变更或卡住，未计入其中。
forecast_list_objects = 列出受影响的对象
forecast_released = 这些卷失去申领，但数据会保留。
data_loss_named = { $count }（{ $names }）
data_loss_abbreviated = { $count }（{ $names } 及另外 { $more } 个）
data_loss_later = { $now }，Operator 移除 finalizer 后另有 { $later } 个
forecast_warnings = 警告

objects_search = 搜索或过滤：kind:pod ns:shop fate:stuck
objects_search_label = 按名称、类型、命名空间或 UID 搜索对象
objects_found = { $count } 个匹配项
objects_truncated = 共 { $total } 个对象，仅显示前 { $count } 个。请搜索其余对象。
objects_outcome_later = 终结后{ $outcome }
objects_reason_unrelated = 与此次删除无关。{ $reason }

findings_affected = 受影响的对象
findings_remedies = 处理方法

details_title = 详情
details_overview = 概览
details_history = 历史记录
details_absent = 此对象出现在属主引用中，但不在已加载的对象中。
details_created = 此对象在运行期间创建。
details_implied_namespace = 转储中没有此命名空间。由于其中包含对象，假定它存在。
details_unaffected = 此对象不受影响。
details_unrelated = 即使不删除任何对象，也会出现此结果。
details_reasons = 原因和假设
details_now = { $terminating ->
    [yes] 当前状态：Terminating，{ $state }。
   *[no] 当前状态：{ $state }。
}
details_preview = 预览删除
details_add_target = 加入删除目标
details_compare_policies = 比较策略
details_delete = 删除（{ $policy }）
details_recreate = 以同名重新创建
details_add_owner = 按名称添加属主…
details_manual_owner = 手动输入引用
details_add_reference = 添加引用
details_remove_owner = 移除对 { $owner } 的引用
details_add_finalizer = 添加 finalizer，例如 example.com/hold…
details_remove_finalizer = 移除 finalizer { $finalizer }
details_labels = 标签
details_labels_about = 每行一个：key=value
details_uid_about = 通常由 API 服务器设置。属主引用会同步更新。
details_duplicate = 创建副本
details_erase = 从初始状态中移除
details_history_empty = 此次运行中没有步骤影响此对象。
details_history_hint = 播放删除过程即可查看影响此对象的步骤。

scenario_expected_outcome = 预期：{ $outcome }
scenario_actual_outcome = 实际：{ $outcome }

collector_backlog = 在这次运行中，attemptToDelete 最多积压 { $count } 项，工作线程处理它们需要 { $time }。
collector_no_limit = 不限
collector_flags_about = 所有工作线程共用一个限额：在最初的突发请求之后，收集器每秒最多发送 --kube-api-qps 两倍数量的请求。每个附属对象需要两个请求。
advanced_collector = 收集器指标

summary_title = 集群摘要
summary_question = 删除一个对象会带走什么？
summary_suggestions = 选择一个对象，查看它的关系图和预测。删除仅在模拟中进行。
summary_no_suggestions = 搜索一个对象，查看它的关系图和预测。删除仅在模拟中进行。
summary_search = 查找其他对象
summary_whole_cluster = 显示整个集群
summary_read = { $count ->
    [0] { $objects }
   *[other] { $objects }，分布在 { $count } 个命名空间中
}
summary_more_kinds = 另有 { $count } 种类型
summary_open_findings = 查看原因和修复方法
suggestion_namespace = 包含 { $count } 个对象
suggestion_namespace_claims = 包含 { $objects }，其中有 { $count } 个卷申领
suggestion_claims = 拥有 { $count } 个卷申领
suggestion_dependents = 有 { $count } 个直接或间接依赖对象
suggestion_crd = 定义了 { $count } 个自定义资源
