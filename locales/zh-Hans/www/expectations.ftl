## Toolbar and captions

expectations_charts_label = 预期和 Pod 数随模拟时间的变化。空闲时段已压缩。
expectations_picture = ReplicaSet 控制器与 API 服务器
expectations_preset_title = { $slug ->
    [behind] 缓存过时
    [lost-add] 新增事件丢失
    [expiry] 预期过期
    [quota] 配额与慢启动
    [scale-down] 缩容
    [lost-deletion] 删除事件丢失
    [same-name] 以相同名称重建 Pod
    [two-sets] 选择算符重叠
    [label-away] Pod 不再匹配选择算符
    [adoption] 收养前的实时读取
    [restart] 控制器重启
   *[burst] 一次扩容 600 个 Pod
    }
expectations_preset_summary = { $slug ->
    [behind] ReplicaSet 需要 3 个 Pod，目前一个也没有。每次同步都会统计 Informer 缓存中的 Pod；该缓存是由监视事件更新的本地副本。在这里，事件会迟到 5 秒。
    [lost-add] 一个新 Pod 的监视事件丢失。该 Pod 之后的任何更新都能修复缓存，但这里没有后续更新。预期在 5 分钟后过期，下一次同步会多创建一个 Pod。重新列举后缓存恢复正确。
    [expiry] 监视事件延迟 6 分钟，而预期 5 分钟后过期，之后的同步会重复创建 Pod。过期本身不会触发同步。
    [quota] ReplicaSet 需要 100 个 Pod，但前 20 秒配额只允许 10 个。Pod 分批创建，每批数量翻倍，直到有请求失败。
    [scale-down] ReplicaSet 从 6 个副本缩容到 3 个。每次删除产生两个监视事件，控制器按名称跟踪 Pod，确保只计数一次。
    [lost-deletion] 一个被删除 Pod 的监视事件丢失。控制器等待期间另一个 Pod 被删除，近 5 分钟内都没有被替换。
    [same-name] 一个 Pod 在其监视事件到达前被删除并以相同名称重建。控制器仍然只对这次删除计数一次。
    [two-sets] 两个 ReplicaSet 的选择算符相同。它们会忽略对方的 Pod；没有属主的 Pod 由先发出 PATCH 的一方收养。
    [label-away] Pod 的标签被修改，不再匹配选择算符。ReplicaSet 释放并替换该 Pod，原 Pod 继续运行。
    [adoption] 收养 Pod 之前，控制器会从 API 服务器读取 ReplicaSet。第一个 Pod 被收养。第二个不会，因为那时 ReplicaSet 只存在于缓存中。
    [restart] 预期保存在内存中，重启后即被清除。控制器会先重新列举所有 Pod，因此不会多创建 Pod。
   *[burst] 一次同步最多创建 500 个 Pod，每批依次为 1、2、4、8 个，以此类推。
    }
expectations_cluster_summary = 此 ReplicaSet 处于稳定状态。选择它、某个 Pod 或 watch 事件即可进行操作。
expectations_step_limit = 模拟已达到 { $count } 步的上限并停止。
expectations_sets_in = { $name } 中的 ReplicaSet
expectations_more = 另有 { $count } 项
expectations_failed = 模拟因内部错误而停止。请选择一个示例重新开始。
expectations_no_replica_set = 此集群没有带选择器和 Pod 模板的 ReplicaSet。请打开包含其 spec 的转储。
expectations_none = 此集群没有 ReplicaSet。请在“删除”视图中添加 Deployment 或 ReplicaSet。
expectations_too_many_actions = 一次模拟最多包含 { $count } 个手动操作。请点击“重新开始”重新开始。

## Menus in the picture

expectations_quota = Pod 配额
expectations_no_quota = 无配额
expectations_quota_of = 最多 { $count } 个 Pod
expectations_create_pod = 创建匹配的 Pod
expectations_create_pod_help = 它匹配选择算符，且没有属主
expectations_copy = 添加第二个 ReplicaSet
expectations_copy_help = 它的选择算符相同
expectations_api_server = API 服务器
expectations_annotate = 触发同步
expectations_wait = 等待 5 分钟
expectations_wait_help = 推进时钟，直到当前预期过期
expectations_controller = ReplicaSet 控制器
expectations_scale = 将 { $name } 的副本数调整为 { $count }
expectations_delete_all = 删除所有 Pod
expectations_delete_all_help = 以 0 秒宽限期删除它的活跃 Pod
expectations_delete = 删除 Pod
expectations_recreate = 重建 Pod
expectations_recreate_help = 删除该 Pod，再创建一个同名且没有属主的 Pod
expectations_unlabel = 移除标签
expectations_lose_next = 丢弃下一个事件
expectations_lose_named = 丢弃下一个事件：{ $name } 的 { $kind }
expectations_lose_next_help = 最先到达的 Pod 事件将丢失，即使它已在途中
expectations_lose_add = 丢弃下一个 ADDED 事件
expectations_lose_deletion = 丢弃下一次删除的事件
expectations_lose_deletion_help = deletionTimestamp 更新和 DELETED 事件都将丢失
expectations_relist = 重新列举 Pod
expectations_relist_help = 丢弃途中的事件，并重新列举所有 Pod
expectations_watch = 监视事件
expectations_delay = 此后发出的 { $kind } 事件的延迟
expectations_no_delay = 无延迟

## Settings

expectations_compare = 与停用预期对比
expectations_compare_help = 同时用忽略预期且没有缓存过时检查的控制器运行此场景
expectations_all_steps = 所有步骤
expectations_all_steps_help = “上一步”和“下一步”在每个改变画面的步骤停下，而不只是关键步骤
expectations_steps_empty = 只要缓存是最新的，控制器就无需等待。按“下一步”，看看缓存滞后时期望起什么作用。
expectations_by_request = 按 API 请求步进
expectations_by_request_help = 每一步执行一个 API 请求，而不是整次同步
expectations_consistency = 缓存过时检查（1.36+）
expectations_consistency_help = 从 1.36 起，还有第二项保护：缓存落后于控制器自身的写入时，同步会重新入队。像示例那样关闭它之后，两次运行就只在预期上有区别。
expectations_choose_set = 选择 ReplicaSet
expectations_cancel = 取消：{ $action }
expectations_upcoming = 即将执行的操作

## Charts and sync log

expectations_desired = 期望副本
expectations_stored = API 服务器中
expectations_cached = 缓存中
expectations_chart_without = { $omitted ->
    [both] 两项保护都停用时
   *[expectations] 停用预期时
    }
expectations_counters = 预期
expectations_chart_pods = Pod
expectations_sync_time = 时间
expectations_sync_pods = 缓存 / 期望
expectations_sync_result = 结果
expectations_syncs = 同步记录
expectations_earlier = 更早的 { $count } 条记录
expectations_sync_created = 已创建 { $done } 个 Pod，共需 { $count } 个。
expectations_sync_deleted = 已删除 { $done } 个 Pod，共需 { $count } 个。
expectations_sync_claimed = 收养或释放了 { $count } 个 Pod。
expectations_sync_status = 已更新状态。
expectations_sync_failed = 失败，已重新入队。
expectations_sync_stale = 缓存过时，已重新入队。
expectations_sync_nothing = 没有变更。
expectations_step_title = { $event ->
    [request] 腾空继续进行
    [created] Pod 被创建
    [terminating] Pod 进入 Terminating
    [removed] Pod 被移除
    [queued] ReplicaSet 入队
    [dequeued] 同步开始
    [podReady] Pod 就绪
    [scaled] ReplicaSet 被扩缩
    [expectsCreations] 预期将有创建
    [expectsDeletions] 预期将有删除
    [batch] 发送一批请求
    [batchFailed] 一批请求失败
    [observed] 监视事件到达
    [fulfilled] 预期已满足
    [syncWaits] 同步等待
    [expired] 预期过期
    [eventLost] 监视事件丢失
    [adopted] Pod 被收养
    [adoptionRefused] Pod 未被收养
   *[released] Pod 被释放
    }
expectations_step_caption = { $title }。{ $cause }
expectations_suggestion = { $control ->
    [next] 按“下一步”将 watch 事件延迟 { $delay }，并将 { $name } 扩容到 { $count } 个副本。控制器随后必须统计它尚未看到的 Pod。
   *[button] 将 watch 事件延迟 { $delay }，并将 { $name } 扩容到 { $count } 个副本。
    }
expectations_show_difference = 演示差异
expectations_counts_with = { $omitted ->
    [both] 两项保护都启用
   *[expectations] 启用预期
    }
expectations_counts_without = { $omitted ->
    [both] 两项保护都停用
   *[expectations] 停用预期
    }
expectations_counts_pods = { $count } 个 Pod
expectations_counts_surplus = 多出 { $count } 个
expectations_outcome_stopped = { $outcome }。后者在 { $count } 步后被停止。
