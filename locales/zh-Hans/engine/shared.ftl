duration_seconds = { $value } 秒
event_sentences = { $first }{ $second }
reason_pending = { $pod } 无法启动。{ $cause }
event_end_failing = Pod { $name } 一直处于 { $status } 状态，没有就绪。
event_end_controller_disabled = { $blocker } 在等待控制器 { $controller }，而它已被关闭。要运行它，请把它加入 "controllers" 设置。
eviction_node_cordoned = 已封锁
expectations_event_start = ReplicaSet 控制器向 API 服务器写入 Pod，却在自己的缓存中计数。缓存由监视事件更新。
expectations_event_pod_ready = kubelet 报告 { $name } 已就绪。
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
node_step_sentence = { $title }。
node_event_end_eviction_disabled = 控制器 tainteviction 已被关闭，因此没有 Pod 被驱逐。要运行它，请把它加入 "controllers" 设置。
node_pod_not_replaced = Pod { $name } 没有控制器，因此不会被替换。
nodes_name_with_detail = { $name }：{ $detail }
workloads_end = 最终，{ $summary }。
