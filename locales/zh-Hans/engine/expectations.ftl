## Key events

expectations_event_start = ReplicaSet 控制器向 API 服务器写入 Pod，却在自己的缓存中计数。缓存由监视事件更新。
expectations_event_end = 场景结束。活跃 Pod 有 { $count } 个，期望 { $desired } 个，共创建过 { $created } 个。
expectations_event_fault = { $fault ->
    [loseEvents] 缓存将错过这一变化。
    [relist] 这会纠正它的缓存。
    [ignoreExpectations] 真实的控制器从不忽略预期。
   *[restartControllers] 控制器丢失其预期，并重新列出所有 Pod。
    }
expectations_event_expects_creations = { $count ->
    [1] 同步 { $name } 时，缓存中有 { $cached } 个 Pod，期望 { $desired } 个。控制器先记下预期 1 次创建，再发送请求。
   *[other] 同步 { $name } 时，缓存中有 { $cached } 个 Pod，期望 { $desired } 个。控制器先记下预期 { $count } 次创建，再分批发送请求。
    }
expectations_event_expects_deletions = 缓存中 { $name } 有 { $cached } 个 Pod，期望 { $desired } 个。同步选出 { $count } 个删除，并按名称记下预期。
expectations_event_creates_without_expectations = 同步 { $name } 时，缓存中有 { $cached } 个 Pod，期望 { $desired } 个，于是再请求创建 { $count } 个。
expectations_event_deletes_without_expectations = 缓存中 { $name } 有 { $cached } 个 Pod，期望 { $desired } 个，于是同步删除 { $count } 个。
expectations_event_sync_waits = 同步时缓存中有 { $cached } 个 Pod，期望 { $desired } 个。预期尚未满足，因此不创建也不删除 Pod。
expectations_event_stale_cache = 缓存落后于控制器自身的写入，同步重新入队。
expectations_event_expired = 之前的预期已超过 5 分钟，因此本次同步重新信任缓存。
expectations_event_watch_event_lost = { $name } 的一个监视事件丢失，缓存错过了这次变更。
expectations_event_add_event_lost = 一个监视事件丢失，缓存中缺少 { $name }。如果随后有 MODIFIED 事件，它会把该 Pod 加入缓存，并算作观察到其创建。
expectations_event_observed = { $change ->
    [creation] 监视事件到达，控制器逐个处理。未观察到的创建数降为 { $count }。
   *[deletion] 监视事件到达，控制器逐个处理。未观察到的删除数降为 { $count }。
    }
expectations_event_queued = 一个变化到达缓存，{ $name } 进入工作队列。
expectations_event_dequeued = 工作线程从工作队列中取出 { $name }。
expectations_event_pod_ready = kubelet 报告 { $name } 已就绪。
expectations_event_delivered = 一个监视事件到达缓存。
expectations_event_fulfilled = 控制器观察到最后一个预期的变更，{ $name } 的下一次同步可以再次扩缩容。
expectations_event_scaled = ReplicaSet { $name } 的副本数被设为 { $count }。
expectations_pod_name_or_count = { $count ->
    [1] Pod { $name }
   *[other] { $count } 个 Pod
    }
expectations_event_pod_change = { $change ->
    [created] API 服务器已存储 { $pods }。
    [removed] API 服务器已移除 { $pods }。
    [terminating] API 服务器已将 { $pods } 标记为待删除。终止中的 Pod 不算活跃 Pod。
    [adopted] 选择算符匹配的 ReplicaSet 收养了 { $pods }。
   *[released] ReplicaSet 不再拥有 { $pods }。
    }
expectations_event_batch = { $number ->
    [1] 慢启动先发送 1 个创建请求。每成功一批，下一批的数量就翻倍。
   *[other] 慢启动的第 { $number } 批发送 { $count } 个创建请求。
    }
expectations_event_batch_over_quota = 本批 { $size } 个请求中有 { $count } 个被 API 服务器拒绝，因为 { $quota } 个 Pod 的配额已用完。同步跳过其余 { $skipped } 个，稍后重试。
expectations_event_batch_failed = 本批 { $size } 个请求中有 { $count } 个被 API 服务器拒绝。同步跳过其余 { $skipped } 个，稍后重试。

## Status and outcome

expectations_event_in_comparison_run = { $omitted ->
    [both] 两项保护都停用时：{ $event }
   *[expectations] 停用预期时：{ $event }
    }
expectations_status_absent = 在这一步，该 ReplicaSet 不存在。
expectations_status_waiting = 控制器还需观察到 { $count } 次 Pod 变更才会扩缩容。下一个监视事件将在 { $delay }后到达。
expectations_status_no_pending_event = 控制器还在等待 { $count } 次 Pod 变更，但没有待送达的监视事件。预期将在 { $delay }后过期。
expectations_status_expired = 预期已过期，下一次同步可以扩缩容。过期本身不会触发同步。
expectations_status_mismatch = ReplicaSet 有 { $count } 个活跃 Pod，期望值为 { $desired }。
expectations_status_retry = 同步已失败 { $count } 次，将在 { $delay }后重试。
expectations_status_stale_cache = API 服务器中有 { $count } 个活跃 Pod，而缓存中有 { $cached } 个。
expectations_status_steady = API 服务器和缓存中的 Pod 数都与期望值一致。
expectations_status_idle = 时间流逝。API 服务器和缓存中的活动 Pod 数都与期望一致。
expectations_status_expecting = 再观察到 { $count } 次 Pod 变更之前，控制器不会再次扩缩容。
expectations_outcome = 结果：创建 { $count } 个 Pod，删除 { $deleted } 个，{ $rejected } 个被拒绝
expectations_outcome_compared = { $omitted ->
    [both] 结果：两项保护都启用时创建 { $count } 个 Pod，都停用时 { $count_without_expectations } 个
   *[expectations] 结果：启用预期时创建 { $count } 个 Pod，停用时 { $count_without_expectations } 个
    }
expectations_outcome_runaway = { $omitted ->
    [both] 结果：两项保护都启用时创建 { $count } 个 Pod。都停用时，创建和删除不断重复。
   *[expectations] 结果：启用预期时创建 { $count } 个 Pod。停用时，创建和删除不断重复。
    }
expectations_conclusion = API 服务器共创建了 { $count } 个 Pod，移除了 { $removed } 个。
expectations_conclusion_without = { $omitted ->
    [both] 停用预期和 Kubernetes 1.{ $minor } 的缓存过时检查时
   *[expectations] 停用预期时
    }
expectations_conclusion_check = 要单独观察预期的作用，请在“设置”中关闭该检查。
expectations_conclusion_compared = { $first }{ $without }，它创建了 { $count } 个，移除了 { $removed } 个。
expectations_conclusion_runaway = { $first }{ $without }，控制器先创建过多的 Pod，再删除过多的 Pod。这个循环不断重复，因此运行在新建 { $count } 个 Pod 后被停止。
expectations_conclusion_same = { $first }{ $without }，这些数字相同。
expectations_conclusion_uncounted = StatefulSet、DaemonSet 和 Job 的 Pod 不计在内。
expectations_conclusion_terminating = ReplicaSet { $name } 处于 Terminating 状态，因此它的 Pod 不会被替换。

## Picture

expectations_figure_with_expectations = 启用预期
expectations_figure_version = { $check ->
    [on] 以及 Kubernetes 1.{ $minor } 的缓存过时检查
    [off] Kubernetes 1.{ $minor }，缓存过时检查已关闭
   *[equal] Kubernetes 1.{ $minor }
    }
expectations_figure_without_expectations = 停用预期
expectations_figure_hypothetical = { $omitted ->
    [both] 也停用该检查（假设）
   *[expectations] 假设
    }
expectations_figure_replica_set_summary = ReplicaSet { $name }：期望 { $desired } 个，API 服务器中 { $stored } 个，缓存中 { $cached } 个
expectations_figure_replicas = 副本数：{ $count }
expectations_figure_scale = 将 { $name } 扩缩到 { $count }
expectations_figure_quota = 配额：{ $count }
expectations_figure_active_pods = { $count } 个 Pod
expectations_figure_pods_in_state = { $state ->
    [extra] 多出 { $count } 个
    [terminating] 另有 { $count } 个终止中
   *[unowned] 另有 { $count } 个无属主
    }
expectations_figure_pod = Pod { $name }：{ $state }
expectations_figure_requests = 请求
expectations_figure_rejected = { $count } 个被拒绝
expectations_figure_watch = 监视
expectations_figure_delay = 延迟 { $time }
expectations_figure_arrival = { $event_type } 还有 { $time }
expectations_figure_drops_events = 将丢弃 { $count } 个事件
expectations_figure_drops_add = 将丢弃下一次添加
expectations_figure_drops_deletion = 将丢弃下一次删除
expectations_figure_lost = 丢失
expectations_figure_event = { $name } 的监视事件：{ $event_type }
expectations_figure_controller = ReplicaSet 控制器
expectations_figure_cache = 缓存
expectations_figure_expectations = 预期
expectations_figure_creations = 次创建
expectations_figure_deletions = 次删除
expectations_figure_expiry = 后过期
expectations_figure_work_queue = 工作队列
expectations_figure_worker = 工作线程
expectations_figure_desired = 期望：{ $count }
expectations_figure_actual = 当时缓存中有：{ $count }
expectations_figure_sync = 最近一次同步
expectations_figure_no_sync = 暂无
expectations_figure_retry = { $time }后重试
expectations_figure_check_result = { $verdict ->
    [fulfilled] 开始时预期已满足
    [expired] 预期已过期
    [waiting] 预期未满足
    [ignored] 预期被忽略
    [stale] 缓存已过时
   *[unset] 开始时没有预期
    }
expectations_figure_pod_counts = 缓存中 { $cached } 个，期望 { $desired } 个
expectations_figure_decision = { $decision ->
    [create] 创建 { $count } 个
    [delete] 删除 { $count } 个
    [wait] 等待
    [requeue] 重新入队
   *[nothing] 无需操作
    }
expectations_figure_slow_start = 慢启动
expectations_figure_created = 已创建 { $created } 个，共 { $planned } 个
expectations_figure_delete_requests = 已发送 { $count } 个删除请求
expectations_figure_totals = 已创建 { $created }，被拒绝 { $rejected }，未发送 { $unsent }

## Labels

expectations_label_api_server = API 服务器
expectations_label_watch_events = 监视事件
expectations_label_informer_cache = Informer 缓存
expectations_state = { $state ->
    [pending] 未就绪
    [ready] 就绪
    [terminating] 终止中
    [finished] 已成功或失败
    [extra] 多余
    [unowned] 无属主
    [added] ADDED 事件
    [modified] MODIFIED 事件
    [removed] DELETED 事件
   *[absent] 不存在
    }
expectations_counter_add = 未观察到的创建
expectations_counter_del = 未观察到的删除
expectations_verdict = { $verdict ->
    [fulfilled] 已满足
    [expired] 已过期
    [waiting] 未满足
    [ignored] 已忽略
   *[unset] 未设置
    }
expectations_event_adoption_refused = 缓存中仍有 ReplicaSet { $name }，但收养前的实时读取发现它已不存在。该 Pod 不会被收养。
expectations_comparison_title = { $step ->
    [expectsCreations] { $omitted ->
        [both] 两项保护都停用时，一次同步创建了 Pod
       *[expectations] 停用预期时，一次同步创建了 Pod
        }
    [expectsDeletions] { $omitted ->
        [both] 两项保护都停用时，一次同步删除了 Pod
       *[expectations] 停用预期时，一次同步删除了 Pod
        }
    [repeats] { $omitted ->
        [both] 两项保护都停用时，又有 { $count } 次同步尝试创建或删除 Pod
       *[expectations] 停用预期时，又有 { $count } 次同步尝试创建或删除 Pod
        }
   *[differs] { $omitted ->
        [both] 此刻只有启用两项保护的控制器采取行动
       *[expectations] 此刻只有启用预期的控制器采取行动
        }
    }
expectations_comparison_first = 两次运行首次出现差异。{ $title }
expectations_comparison_repeats = 每次同步都依据缓存行动，而不等待看到先前同步的结果。
expectations_figure_dated_sync = { $part ->
    [worker] 工作线程：{ $time }时的同步
   *[sync] { $time }时的同步
    }
expectations_figure_idle = 等待任务
