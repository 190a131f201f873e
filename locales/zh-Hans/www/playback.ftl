playback_all_steps = 所有步骤
playback_all_steps_about = 在每个改变画面的步骤停下，并指出它遵循的规则

schedule_title = 步骤顺序
schedule_fair = 公平
schedule_random = 随机
schedule_manual = 手动
schedule_fair_about = 依次处理每个控制器队列，然后推进时钟
schedule_random_about = 使用固定的种子随机选择每一步
schedule_manual_about = 在“步骤”中自己选择每一步，或注入故障


timer_watch_event = watch 事件到达
timer_collector = 垃圾收集器重试重新入队的队列项
timer_namespace = 命名空间控制器再次同步命名空间
timer_workloads = 工作负载控制器同步重新入队的对象
timer_agent = kubelet 或控制器执行预定的操作
timer_worker = 工作线程收到 API 响应
timer_start_gate = 垃圾收集器在 informer 尚未全部同步时启动工作线程
timer_discovery = 垃圾收集器刷新 API 发现信息
timer_client = 客户端限流器放行下一次 API 调用
timer_nodes = 执行续租、节点健康检查或驱逐

caption_still_terminating = 另有 { $count } 个对象仍处于 Terminating 状态。

wait_grace_period = { $count ->
    [0] { $pod } 处于宽限期，kubelet 在此期间停止其容器。
   *[other] { $pod } 和另外 { $count } 个 Pod 处于宽限期，kubelet 在此期间停止它们的容器。
}
wait_cleanup = { $object } 在等待其 finalizer { $finalizer } 的控制器完成清理。
wait_pod_gc = Pod 垃圾收集器先等待一段时间，再删除 { $node } 上的 Pod。
wait_reconciler = { $controller } 控制器先等待一段时间，再处理 { $object }。
wait_namespace = Namespace { $namespace } 在等待命名空间控制器的下一轮处理。
wait_toleration = { $pod } 会一直保留，直到其节点带有 NoExecute 污点的时间超过它的容忍时间。
wait_back_off = 垃圾收集器在等待重新入队的条目结束退避。
wait_timer = 时间流逝，直到{ $event }。
wait_action = 时间流逝，直到下一个操作。
wait_remaining_timers = 时间流逝，控制器在执行剩余的定时任务和重试。

metrics_queue = 队列
metrics_depth = 深度
metrics_delayed = 延迟
metrics_adds = 入队
metrics_retries = 重试
metrics_dequeued = 出队
metrics_graph_size = 图的大小
metrics_absent_cache = 缺失属主缓存
metrics_monitors = 监视的资源
metrics_discovery_errors = API 发现同步错误
metrics_throttling = 客户端限流
metrics_nodes = { $count } 个节点，其中 { $unobserved } 个为虚拟节点（尚未观测到的属主）
metrics_cache_counts = { $entries } 个条目，命中 { $hits } 次，未命中 { $misses } 次
metrics_throttled = { $count } 次调用被延迟，共 { $duration }
metrics_graph = 依赖关系图
metrics_graph_about = 启用性能分析后，kube-controller-manager 会在 /debug/controllers/garbage-collector/graph 提供此图。该输出可能重复列出缺失的属主，并将边错误地指向它；修正后的文件没有这些问题。
metrics_save_upstream = 保存为 DOT（Kubernetes 格式）
metrics_save_corrected = 保存为 DOT（已修正错误的边）
metrics_compare = 与集群导出的图比较…

status_exists = 存在
status_orphaned = 存在，有属主引用被移除
status_waits_for_dependents = 正在等待依赖对象被删除
status_orphaning = 正在等待依赖对象被孤立
status_grace_period = 处于终止宽限期
status_finalizer = 被 finalizer 阻塞
status_deleted = 已删除
status_absent = 从未存在
status_not_created = 尚未创建
