## Presets and results

nodes_presets = 预设
nodes_preset_one_node = 单个节点故障
nodes_preset_half_zone = 小型可用区的 60%
nodes_preset_half_large_zone = 大型可用区的 60%
nodes_preset_one_zone = 单个可用区故障
nodes_preset_all_zones = 所有可用区故障
nodes_preset_stale_breaker = Lease 缓存过期，启用断路器
nodes_preset_stale_no_breaker = Lease 缓存过期，禁用断路器
nodes_result = 模拟结果
nodes_peak_not_ready = 未就绪节点（峰值）
nodes_tainted = 已添加的 NoExecute 污点
nodes_evicted = Pod 已驱逐
nodes_created = Pod 已创建
nodes_worst = 最差可用区状态
nodes_first_at = 首次：{ $time }
nodes_compare = 比较不同设置
nodes_side_label = 要显示的模拟
nodes_loading = 正在加载节点…
nodes_simulating = 正在模拟… { $time }
nodes_step_limit = 模拟在 { $time }时达到步数上限。请增大场景文件中的 maxSteps。
nodes_total_time = 共 { $time }
nodes_next_zone_event = 下一个可用区事件

## Faults

nodes_faults = 故障
nodes_no_faults = 没有故障
nodes_add_fault = 添加故障
nodes_remove_fault = 移除 { $time }时的“{ $fault }”
nodes_fault_down = 宕机
nodes_fault_lease = 停止续租
nodes_fault_status = 停止上报状态
nodes_fault_not_ready = kubelet 上报 NotReady
nodes_fault_clock = 时钟回拨 { $time }
nodes_fault_recovers = 恢复
nodes_fault_cache_stalls = Lease 缓存停止更新
nodes_fault_cache_resumes = Lease 缓存恢复更新
nodes_fault_reads = 接下来 { $count } 次 Lease 读取失败
nodes_fault_restart = 控制器重启
nodes_all_zones = 所有可用区
nodes_in_zone = { $zone } 的 { $count } 个节点
nodes_labelled = { $label }：{ $value }
nodes_form_fault = 故障类型
nodes_form_zone = 可用区
nodes_form_nodes = 节点数
nodes_form_nodes_up_to = 节点数（1 至 { $max }）
nodes_form_all = 全部
nodes_form_start = 开始时间（秒）
nodes_form_duration = 持续时间（秒）
nodes_form_never = 不恢复
nodes_form_cancel = 取消
nodes_form_hint = 如果不填开始时间，故障从当前时间（{ $time }）开始。
nodes_inject = 在当前时间添加故障
nodes_selected = 已选择 { $count } 个节点
nodes_clear_selection = 清除选择
nodes_select_hint = 也可以点击节点进行选择。
nodes_selected_zone = 将此可用区选为新故障的目标

## Settings and cluster

nodes_settings = 模拟设置
nodes_reset = 重置
nodes_breaker_about = 此特性门控会在 Lease 缓存过期时暂停节点健康检查，避免将健康节点标记为 Unknown。
nodes_breaker_run = { $enabled ->
    [yes] { $side }：启用断路器。
   *[no] { $side }：禁用断路器。
    }
nodes_breaker_effect = { $enabled ->
    [yes] Lease 缓存过期时暂停健康检查，健康节点保持 Ready。
   *[no] Lease 缓存过期时健康节点看似宕机，被标记为 Unknown。
    }
nodes_cluster = 集群
nodes_zones = 可用区
nodes_per_zone = 每个可用区的节点数
nodes_pods_per_node = 每个节点的 Pod 数
nodes_generate = 生成集群
nodes_use_cluster = 使用已打开的集群
nodes_replaces = 由 ReplicaSet 替换被驱逐的 Pod
nodes_duration = 模拟时长
nodes_size = { $zones } 个可用区，{ $nodes } 个节点，{ $pods } 个 Pod
nodes_none = 此集群没有节点。请打开包含 Node 的转储文件，或选择一个预设。
nodes_too_many_zones = 此视图最多可生成 { $max } 个可用区。请输入更小的数字。
nodes_too_large = 此视图最多支持 { $nodes } 个节点和 { $pods } 个 Pod。请使用更小的集群。
nodes_assumes_running = 假设：生成转储时控制器已在运行。Lease 已过期或 Ready 状况为 Unknown 的节点视为宕机。
nodes_assumes_ready = 假设：所有节点均已就绪，因为转储中没有节点状况。
nodes_assumes_tolerations = 假设：Pod 使用默认的 300 秒容忍度，因为转储中没有容忍度。

## Zones and nodes

nodes_legend = 图例
nodes_no_zone = （无可用区标签）
nodes_state_all_down = 所有可用区中断
nodes_state_paused = 健康检查已暂停
nodes_limiter = 驱逐速率限制
nodes_no_limiter = 节点控制器尚未发现此可用区。
nodes_rate = { $rate } 个节点/秒
nodes_tainting_paused = 已暂停添加污点
nodes_bucket_full = 现在可以为一个节点添加污点
nodes_next_token = { $time }后可添加下一个污点
nodes_limiter_created = 限速器创建于 { $time }
nodes_limiter_changed = { $time }之前为 { $rate } 个节点/秒（变更原因：{ $cause }）
nodes_waiting = 等待添加污点的节点
nodes_queue_empty = 队列为空
nodes_queued = { $time }时入队
nodes_not_before = { $time }时重试
nodes_next_at = 预计 { $time }时添加污点
nodes_more = 还有 { $count } 个
nodes_health_below = { $size } 个节点中有 { $count } 个（{ $share }）未就绪，低于 { $limit } 的阈值。
nodes_health_few = { $size } 个节点中有 { $count } 个未就绪。至少 3 个节点未就绪才算部分中断。
nodes_health_above = { $size } 个节点中有 { $count } 个（{ $share }）未就绪，达到 { $limit } 的阈值。
nodes_note_unchecked = 上一次健康检查未统计此可用区的任何节点，因此该可用区没有状态。
nodes_note_ready = { $size } 个节点中有 { $count } 个就绪。
nodes_note_partial =
    { $large ->
        [yes] 此可用区的节点超过 { $limit } 个，因此使用次级驱逐速率。
       *[no] 此可用区的节点不超过 { $limit } 个，因此不再添加污点。
    }
nodes_note_full = 此可用区没有就绪节点。其他可用区仍有就绪节点，因此使用正常驱逐速率。
nodes_note_all_down = 所有可用区都没有就绪节点，因此暂停驱逐。

## Charts and events

nodes_charts = 可用区指标随时间的变化
nodes_chart_ready = 就绪节点
nodes_chart_state = 可用区状态
nodes_chart_tokens = 限速器令牌数
nodes_chart_threshold = 部分中断时的就绪比例
nodes_values = 以表格显示图表数据
nodes_values_about = 各可用区的指标，每次变化占一行
nodes_column_time = 时间
nodes_events = 事件日志
nodes_event_other = 场景文件中的其他故障
nodes_event_evicted = { $zone } 的 { $count } 个 Pod 被驱逐
nodes_event_all_down =
    { $begins ->
        [yes] 所有可用区中断，暂停驱逐
       *[no] 所有可用区同时中断的状态结束
    }
nodes_event_paused =
    { $begins ->
        [yes] 节点控制器开始跳过健康检查
       *[no] 节点健康检查恢复
    }

## Captions

nodes_caption_ready = { $count } 个节点全部就绪。
nodes_caption_renewal = 健康的 kubelet 每 { $time }续租一次。
nodes_caption_next_fault = 下一次故障或恢复发生在 { $time }。
nodes_caption_silent_zone = { $time }时，{ $zone } 的 { $count } 个节点停止发送心跳。
nodes_caption_silent = 从 { $time }起，共有 { $count } 个节点停止发送心跳。
nodes_caption_grace = 节点控制器在最后一次心跳后等待 { $time }，才会将节点标记为 Unknown。
nodes_caption_stalled = 节点控制器的 Lease 缓存收不到更新。
nodes_caption_stalled_why = kubelet 仍在续租，但缓存中的 Lease 会在 { $time }后显得已过期。
nodes_caption_paused = Lease 缓存已过期，因此健康检查暂停。
nodes_caption_paused_why = 缓存（resourceVersion { $cached }）落后于 API 服务器（{ $live }）。断路器跳过了 { $size } 个节点中的 { $count } 个，避免将健康节点标记为 Unknown。
nodes_caption_skipped = 上一次健康检查跳过了 { $size } 个节点中的 { $count } 个。
nodes_caption_skipped_why = 节点控制器无法核实这些节点的 Lease，或无法更新其状态。
nodes_caption_mistaken = { $count } 个正在运行的节点被视为未就绪。
nodes_caption_mistaken_why = Lease 缓存已过期，而断路器没有暂停健康检查。目前已添加 { $count } 个 NoExecute 污点。
nodes_caption_all_down = 所有可用区都没有就绪节点。
nodes_caption_all_down_why = 节点控制器认为控制平面出现了连接问题，因此停止驱逐，并移除它添加的 NoExecute 污点。
nodes_caption_partial = { $zone } 部分中断。
nodes_caption_full = { $zone } 完全中断。
nodes_caption_normal = { $zone } 有 { $count } 个不健康的节点。
nodes_caption_rate =
    { $paused ->
        [yes] 但此可用区的限速器已停止，因此不会添加污点。
       *[no] 每秒最多为 { $rate } 个节点添加污点。
    }
nodes_caption_pending = 已有 { $count } 个节点带有污点；如果节点没有恢复，将在 { $time }时开始驱逐。
nodes_caption_evicted = 已驱逐 { $count } 个 Pod。
nodes_caption_recovered = 所有节点已恢复就绪。
nodes_caption_still_tainted = 仍有 { $count } 个节点带有 NoExecute 污点。
