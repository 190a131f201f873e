deletion_targets = 删除目标
deletion_lead = 如果删除
deletion_another = 添加
deletion_select = 选择要删除的对象
deletion_deselect = 取消选择 { $object }
deletion_play = 播放删除过程
deletion_replay = 重新播放
deletion_exit_playback = 退出播放

policy_title = 级联删除策略
policy_background = 后台
policy_foreground = 前台
policy_orphan = 孤立
policy_api_default = API 默认
policy_background_about = Background：先删除属主，再删除其依赖对象。这是 kubectl delete 的默认策略。
policy_foreground_about = Foreground：属主保持 Terminating 状态，直到阻塞它的依赖对象被删除。
policy_orphan_about = Orphan：保留依赖对象，并移除它们对该属主的引用。
policy_api_default_about = 请求不设置 propagationPolicy，API 服务器使用该类型的默认策略。
policy_same_as = 与{ $policy }相同
policy_target_gone = { $count } 个目标在 { $time }时消失
policy_never_ends = 无法完成
policy_stuck = { $count } 个卡住
policy_rejected = 被拒绝
policy_volumes_destroyed = 销毁 { $count } 个卷
policy_deleted_later = 终结后删除 { $count } 个

objects_title = 对象
objects_filter = 过滤：kind:pod ns:shop fate:stuck
objects_filter_label = 过滤对象
objects_filter_clear = 清除过滤条件
objects_grouping = 分组方式
objects_by_owners = 属主
objects_by_namespace = 命名空间
objects_by_kind = 类型
objects_cluster_scoped = 集群作用域
objects_no_findings = 没有卡住或待处理的删除
objects_show_findings = 显示
objects_matches = { $count } 个对象，共 { $total } 个
objects_no_match = 没有对象符合此过滤条件。
objects_with_created = { $count } 个对象，播放期间还会创建 { $created } 个

outcome_now = 立即
outcome_never = 永不
outcome_deleted = 被删除
outcome_orphaned = 失去属主
outcome_kept = 保留
outcome_stuck = 卡住
outcome_uncollectable = 永不回收
outcome_deleting = 正在终止
outcome_created = 新建
outcome_changed = 有变更
outcome_untouched = 不受影响
outcome_stuck_or_uncollectable = 卡住或永不回收

forecast_summary = 预测摘要
forecast_assumptions = 假设（{ $count }）
forecast_if_finalized = Operator 移除 finalizer 之后
forecast_created = 由控制器创建
forecast_show_all = 显示全部 { $count } 个
forecast_no_changes = 没有变更。
forecast_column_object = 对象
forecast_column_outcome = 结果
forecast_column_time = 时间
forecast_column_reason = 原因

findings_title = 诊断结果
findings_tab = { $count ->
    [0] 诊断结果
   *[other] 诊断结果 { $count }
}
findings_count = { $count } 项诊断结果
findings_after_changes = 模拟更改后的诊断结果：已解决 { $resolved } 项，仍有 { $count } 项。
findings_after_data_loss = 被销毁的卷：{ $count }。
findings_related = { $count } 项相关诊断结果
findings_copy_report = 复制报告（Markdown）
findings_copy_command = 复制命令
findings_commands = 命令
findings_simulate_fix = 模拟此修复
