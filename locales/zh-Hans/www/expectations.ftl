## Source and options

ex_scenario = 场景
ex_presets = 示例
ex_open_cluster = { $name } 中的 ReplicaSet
ex_preset_title = { $slug ->
    [behind] 缓存过时
    [lost-add] 新增事件丢失
    [expiry] 预期过期
    [quota] 配额与慢启动
    [scale-down] 缩容
    [lost-deletion] 删除事件丢失
    [same-name] 以相同名称重建 Pod
    [two-sets] 选择算符重叠
    [label-away] Pod 不再匹配选择算符
    [restart] 控制器重启
   *[burst] 一次扩容 600 个 Pod
    }
ex_preset_summary = { $slug ->
    [behind] 控制器创建了 3 个 Pod，但缓存 5 秒后才看到它们。预期（Expectations）记录尚未观察到的 Pod 数，因此下一次同步不会重复创建。
    [lost-add] 一个新 Pod 的监视事件丢失。预期在 5 分钟后过期，下一次同步会多创建一个 Pod。重新列举后缓存恢复正确。
    [expiry] 监视事件延迟 6 分钟，而预期 5 分钟后过期，之后的同步会重复创建 Pod。过期本身不会触发同步。
    [quota] ReplicaSet 需要 100 个 Pod，但前 20 秒配额只允许 10 个。Pod 分批创建，每批数量翻倍，直到有请求失败。
    [scale-down] ReplicaSet 从 6 个副本缩容到 3 个。每次删除产生两个监视事件，控制器按名称跟踪 Pod，确保只计数一次。
    [lost-deletion] 一个被删除 Pod 的监视事件丢失。控制器等待期间另一个 Pod 被删除，近 5 分钟内都没有被替换。
    [same-name] 一个 Pod 在其监视事件到达前被删除并以相同名称重建。控制器仍然只对这次删除计数一次。
    [two-sets] 两个 ReplicaSet 的选择算符相同。它们会忽略对方的 Pod；没有属主的 Pod 由先发出 PATCH 的一方收养。
    [label-away] Pod 的标签被修改，不再匹配选择算符。ReplicaSet 释放并替换该 Pod，原 Pod 继续运行。
    [restart] 预期保存在内存中，重启后即被清除。控制器会先重新列举所有 Pod，因此不会多创建 Pod。
   *[burst] 一次同步最多创建 500 个 Pod，每批依次为 1、2、4、8 个，以此类推。
    }
ex_cluster_summary = 单独模拟此 ReplicaSet 及其 Pod，不包含 Deployment。可以先为 Pod 设置监视延迟，再扩容。
ex_file_summary = 分别在启用和停用 ReplicaSet 预期的情况下播放场景文件。
ex_no_replica_set = 当前集群中没有带选择算符和 Pod 模板的 ReplicaSet { $name }。请打开包含其 spec 的转储文件。
ex_too_many_actions = 一次模拟最多包含 { $count } 个手动操作。请点击“重置”重新开始。
ex_reset = 重置
ex_reset_help = 放弃手动操作并重新开始场景
ex_compare = 与停用预期对比
ex_compare_help = 同时用忽略预期的控制器运行此场景
ex_consistency = 缓存过时检查（1.36+）
ex_consistency_help = 从 1.36 起，缓存落后于控制器自身的写入时，同步会重新入队。示例中关闭了此检查，以便单独观察预期的作用。
ex_by_request = 按 API 请求步进
ex_by_request_help = 每一步执行一个 API 请求，而不是整次同步

## Actions

ex_actions = 模拟操作
ex_replicas = 副本数
ex_replicas_of = { $name } 的副本数
ex_scale = 将 { $name } 的副本数调整为 { $count }
ex_watch_delay = 额外监视延迟
ex_none = 无
ex_lag = 将 { $kind } 的监视延迟设为 { $delay }
ex_quota = Pod 配额
ex_set_quota = 将 Pod 配额设为 { $count }
ex_remove_quota = 取消 Pod 配额
ex_lose_add = 丢弃下一个新增事件
ex_lose_add_help = Informer 将收不到下一个 Pod 的 ADDED 监视事件
ex_lose_add_pending = 下一个新增事件将被丢弃。
ex_lose_deletion = 丢弃下一次删除的事件
ex_lose_deletion_help = 对于下一个被删除的 Pod，Informer 将收不到 deletionTimestamp 更新和 DELETED 事件
ex_lose_deletion_pending = 下一次删除的事件将被丢弃。
ex_annotate = 触发同步
ex_annotate_help = 为 ReplicaSet 添加注解，使控制器同步它
ex_wait = 等待 5 分钟
ex_wait_help = 推进时钟，直到当前预期过期
ex_relist = 重新列举 Pod
ex_relist_help = Informer 丢弃待送达的监视事件，并重新列举所有 Pod
ex_restart = 重启控制器
ex_restart_help = 清除控制器的缓存、工作队列和预期
ex_create_pod = 创建匹配的 Pod
ex_create_pod_help = 创建一个匹配选择算符且没有属主的 Pod
ex_copy = 添加第二个 ReplicaSet
ex_copy_help = 创建另一个选择算符相同的 ReplicaSet
ex_target = 操作对象：Pod { $name }
ex_target_oldest = 操作对象：最早创建的 Pod。点击其他 Pod 可更改。
ex_delete = 删除 Pod
ex_delete_all = 删除所有 Pod
ex_delete_help = 以 0 秒宽限期删除
ex_recreate = 重建 Pod
ex_recreate_help = 删除该 Pod，再创建一个同名且没有属主的 Pod
ex_unlabel = 移除标签
ex_unlabel_help = 从 Pod 上移除模板中的标签，使其不再匹配选择算符
ex_request = { $verb ->
    [POST] 创建 { $kind } { $name }
    [DELETE] 删除 { $kind } { $name }
   *[other] 更新 { $kind } { $name }
    }
ex_upcoming = 即将执行的操作
ex_cancel = 取消：{ $action }
ex_more = 另有 { $count } 项

## Runs

ex_with = 启用预期
ex_with_help = Kubernetes 的实际行为
ex_without = 停用预期
ex_without_help = 假设情形
ex_desired = 期望副本
ex_stored = API 服务器中
ex_cached = 缓存中
ex_desired_cached = （缓存值：{ $count }）
ex_surplus = 多出 { $count } 个 Pod
ex_lanes = API 服务器、待送达的监视事件和 Informer 缓存中的 Pod
ex_active = { $count } 个活跃
ex_active_terminating = { $count } 个活跃，{ $terminating } 个终止中
ex_events = { $count } 个待送达，下一个在 { $delay }后
ex_no_pods = 没有 Pod
ex_legend = 图例
ex_tracked = 预期将被删除
ex_no_owner = 没有属主

## Counters and batches

ex_counters = 预期
ex_change_set = 发送请求前设置
ex_change_reset_add = 设置删除预期时清零
ex_change_reset_del = 设置创建预期时清零
ex_change_added = 观察到新 Pod
ex_change_skipped = 创建失败或被跳过
ex_change_deleted = 观察到 { $pod } 被删除
ex_change_untracked = { $pod } 已计数或不在预期中
ex_change_failed = 删除 { $pod } 失败
ex_change_cleared = 预期已清除
ex_earlier = 更早的 { $count } 条记录
ex_tracked_pods = 预期删除的 Pod：
ex_expires = 预期将在 { $delay }后（{ $time }）过期
ex_expired = 预期已于 { $time }过期
ex_verdict_help = { $verdict ->
    [fulfilled] 控制器已观察到自己发起的所有创建和删除，同步可以创建或删除 Pod。
    [expired] 预期已设置超过 5 分钟，同步不再等待。
    [waiting] 同步会更新状态，但不会创建或删除 Pod。
    [ignored] 此控制器创建和删除 Pod 时不检查预期。
   *[unset] 此 ReplicaSet 没有预期，同步可以创建或删除 Pod。
    }
ex_batches = 慢启动批次
ex_no_batches = 控制器尚未创建 Pod。
ex_batches_of = { $time }时需创建 { $count } 个 Pod
ex_batch = 第 { $number } 批：已创建 { $created } 个，被拒绝 { $rejected } 个，尚未发送 { $unsent } 个
ex_skipped = 跳过 { $count } 个
ex_batch_count = 已开始 { $started } 批，共 { $planned } 批（N 个 Pod 需要 1 + ⌊log₂ N⌋ 批）
ex_rejected = 本批 { $size } 个请求中有 { $count } 个被拒绝，同步随即结束。如果没有慢启动，将有 { $all } 个请求被拒绝。

## Sync log and charts

ex_syncs = 同步记录
ex_no_syncs = 控制器尚未同步。
ex_sync_time = 时间
ex_sync_pods = 缓存 / 期望
ex_sync_result = 结果
ex_sync_created = 已创建 { $done } 个 Pod，共需 { $count } 个。
ex_sync_deleted = 已删除 { $done } 个 Pod，共需 { $count } 个。
ex_sync_claimed = 收养或释放了 { $count } 个 Pod。
ex_sync_status = 已更新状态。
ex_sync_nothing = 没有变更。
ex_sync_failed = 失败，已重新入队。
ex_sync_stale = 缓存过时，已重新入队。
ex_charts = 预期和 Pod 数随模拟时间的变化。空闲时段已压缩。
ex_chart_pods = Pod
ex_chart_without = 停用预期
ex_timeline = 时间线

## Captions

ex_step_limit = 模拟已达到 { $count } 步的上限并停止。
ex_start = 场景开始。前进一步以运行控制器。
ex_absent = 在这一步，该 ReplicaSet 不存在。
ex_failed = 模拟因内部错误而停止。请点击“重置”重新开始。
ex_performed = 操作：{ $action }。
ex_every_step = 逐步显示
ex_other_event = 在停用预期的模拟中：{ $event }
ex_syncing = 同步正在进行。
ex_waiting = 控制器还需观察到 { $count } 次 Pod 变更才会扩缩容。下一个监视事件将在 { $delay }后到达。
ex_stalled = 控制器还在等待 { $count } 次 Pod 变更，但没有待送达的监视事件。预期将在 { $delay }后过期。
ex_now_expired = 预期已过期，下一次同步可以扩缩容。过期本身不会触发同步。
ex_mismatch = ReplicaSet 有 { $count } 个活跃 Pod，期望值为 { $desired }。
ex_retry = 同步已失败 { $count } 次，将在 { $delay }后重试。
ex_stale = API 服务器中有 { $count } 个活跃 Pod，而缓存中有 { $cached } 个。
ex_steady = API 服务器和缓存中的 Pod 数都与期望值一致。
ex_other_surplus = 停用预期时，ReplicaSet 有 { $count } 个 Pod，而期望值为 { $desired }。
