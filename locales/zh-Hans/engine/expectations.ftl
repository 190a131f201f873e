## Key events

ex_event_start = ReplicaSet 控制器向 API 服务器写入 Pod，却在自己的缓存中计数。缓存由监视事件更新。
ex_event_end = 场景结束。活跃 Pod 有 { $count } 个，期望 { $desired } 个，共创建过 { $created } 个。
ex_event_lag = { $kind } 的监视事件现在延迟 { $time }到达缓存。
ex_event_quota = 配额将该命名空间的 Pod 数限制为 { $count }。
ex_event_fault = { $fault ->
    [lagEvents] 新的 { $kind } 监视事件不再延迟。
    [loseEvents] 注入故障：Informer 将错过 { $kind } 的变更。
    [relist] Informer 重新列举所有 { $kind }，以修正缓存。
    [quota] Pod 配额被取消。
    [heedExpectations] 控制器开始检查预期。
    [ignoreExpectations] 控制器开始忽略预期。真实的控制器不会这样做。
   *[restartControllers] 控制器重启，丢失预期，并重新列举所有 Pod。
    }
ex_event_creates = { $count ->
    [1] 同步 { $name } 时，缓存中有 { $cached } 个 Pod，期望 { $desired } 个。控制器先记下预期 1 次创建，再发送请求。
   *[other] 同步 { $name } 时，缓存中有 { $cached } 个 Pod，期望 { $desired } 个。控制器先记下预期 { $count } 次创建，再分批发送请求。
    }
ex_event_deletes = 缓存中 { $name } 有 { $cached } 个 Pod，期望 { $desired } 个。同步选出 { $count } 个删除，并按名称记下预期。
ex_event_waits = 同步时缓存中有 { $cached } 个 Pod，期望 { $desired } 个。预期尚未满足，因此不创建也不删除 Pod。
ex_event_stale = 缓存落后于控制器自身的写入，同步重新入队。
ex_event_expired = 之前的预期已超过 5 分钟，因此本次同步重新信任缓存。
ex_event_lost = { $name } 的一个监视事件丢失，缓存错过了这次变更。
ex_event_observed = { $change ->
    [creation] 监视事件到达，控制器逐个处理。未观察到的创建数降为 { $count }。
   *[deletion] 监视事件到达，控制器逐个处理。未观察到的删除数降为 { $count }。
    }
ex_event_fulfilled = 控制器观察到最后一个预期的变更，{ $name } 的下一次同步可以再次扩缩容。
ex_event_scaled = ReplicaSet { $name } 的副本数被设为 { $count }。
ex_event_request = { $verb ->
    [create] 用户创建 { $object }。
    [delete] 用户删除 { $object }。
   *[update] 用户更新 { $object }。
    }
ex_event_pods = { $count ->
    [1] Pod { $name }
   *[other] { $count } 个 Pod
    }
ex_event_pod = { $change ->
    [created] API 服务器已存储 { $pods }。
    [removed] API 服务器已移除 { $pods }。
    [terminating] API 服务器已将 { $pods } 标记为待删除。终止中的 Pod 不算活跃 Pod。
    [adopted] 选择算符匹配的 ReplicaSet 收养了 { $pods }。
   *[released] ReplicaSet 不再拥有 { $pods }。
    }
ex_event_batch = { $count ->
    [1] 慢启动的第 { $number } 批发送 1 个创建请求。
   *[other] 慢启动的第 { $number } 批发送 { $count } 个创建请求。
    }
ex_event_batch_failed = 本批 { $size } 个请求中有 { $count } 个被 API 服务器拒绝。同步跳过其余 { $skipped } 个，稍后重试。

## Figure

ex_figure_desired = { $name }：期望 { $count } 个
ex_figure_active = { $count } 个活跃
ex_figure_in_flight = { $count } 个待送达
ex_figure_expectations = 预期
ex_figure_batches = 慢启动批次
ex_figure_no_batches = 暂无
ex_figure_requests = 已创建 { $created }，被拒绝 { $rejected }，未发送 { $unsent }

## Labels

ex_lane_api = API 服务器
ex_lane_watch = 监视事件
ex_lane_cache = Informer 缓存
ex_state = { $state ->
    [pending] 未就绪
    [ready] 就绪
    [terminating] 终止中
    [finished] 已成功或失败
    [added] ADDED 事件
    [modified] MODIFIED 事件
    [removed] DELETED 事件
   *[absent] 不存在
    }
ex_counter_add = 未观察到的创建
ex_counter_del = 未观察到的删除
ex_verdict = { $verdict ->
    [fulfilled] 已满足
    [expired] 已过期
    [waiting] 未满足
    [ignored] 已忽略
   *[unset] 未设置
    }
