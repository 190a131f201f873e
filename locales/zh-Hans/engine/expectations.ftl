## Key events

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

## Labels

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
