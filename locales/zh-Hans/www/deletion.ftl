policy_title = 级联删除策略
policy_background = 后台
policy_foreground = 前台
policy_orphan = 孤立
policy_api_default = API 默认
policy_background_about = Background：先删除属主，再删除其依赖对象。这是 kubectl delete 的默认策略。
policy_foreground_about = Foreground：属主保持 Terminating 状态，直到阻塞它的依赖对象被删除。
policy_orphan_about = Orphan：保留依赖对象，并移除它们对该属主的引用。
policy_api_default_about = 请求不设置 propagationPolicy，API 服务器使用该类型的默认策略。
policy_container_about = 无论采用哪种策略，命名空间或 CRD 都在其内容被删除之后才会移除。策略只影响以它为属主的对象。
policy_target_gone = { $count } 个目标在 { $time }时消失
policy_never_ends = 无法完成
policy_rejected = 被拒绝
policy_outages = 造成 { $count } 处中断
policy_volumes_destroyed = 销毁 { $count } 个卷
policy_deleted_later = 终结后删除 { $count } 个

summary_back = 摘要
objects_title = 对象
objects_cluster_scoped = 集群作用域
objects_no_match = 没有对象符合此过滤条件。

outcome_deleted = 被删除
outcome_orphaned = 失去属主
outcome_kept = 保留
outcome_stuck = 卡住
outcome_will_be_stuck = 将会卡住
outcome_uncollectable = 永不回收
outcome_deleting = 正在终止
outcome_created = 新建
outcome_changed = 有变更
outcome_untouched = 不受影响

forecast_if_finalized = Operator 移除 finalizer 之后

findings_title = 诊断结果
findings_count = { $count } 项诊断结果
findings_omit_failed_nodes = 被你置为故障的节点上的 Pod 不在诊断之列。“节点”视图会显示它们的结局。
findings_after_changes = 模拟更改后的诊断结果：已解决 { $resolved } 项，仍有 { $count } 项。
findings_after_data_loss = 被销毁的卷：{ $count }。
findings_related = { $count } 项相关诊断结果
findings_copy_report = 复制报告（Markdown）
findings_copy_command = 复制命令
findings_simulate_fix = 模拟此修复
