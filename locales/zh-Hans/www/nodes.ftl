## Toolbar

nodes_preset_title = { $slug ->
    [one-node] 单个节点故障
    [half-zone] 小型可用区的 60%
    [half-large-zone] 大型可用区的 60%
    [one-zone] 单个可用区故障
    [all-zones] 所有可用区故障
    [stale-breaker] Lease 缓存过期，启用断路器
    [stale-no-breaker] Lease 缓存过期，禁用断路器
    [drain] 受预算节制的腾空
    [blocked-drain] 被阻塞的腾空
    [memory-pressure] 节点内存耗尽
   *[other] 三个可用区
}
nodes_dump_end = 共有 { $count } 个 Pod 被驱逐。{ $replaces ->
    [yes] 此视图不运行转储中的其他工作负载控制器，因此只有 ReplicaSet 会替换 Pod。
   *[no] 此视图不运行转储中的工作负载控制器，因此 Pod 不会被替换。可在“设置”中启用 ReplicaSet。
    }
nodes_side_label = 要显示的模拟
nodes_side = 设置 { $side }
nodes_side_breaker = { $enabled ->
    [yes] { $side }：启用断路器
   *[no] { $side }：禁用断路器
    }
nodes_outcome_none = { $count ->
    [0] 结果：所有节点始终就绪
   *[other] 结果：最多 { $count } 个节点未就绪，没有 Pod 被驱逐
    }
nodes_outcome_evicted = 结果：{ $zones } 有 { $count } 个 Pod 被驱逐
nodes_outcome_mixed = 结果：{ $zones } 有 { $count } 个 Pod 被驱逐，{ $others } 没有
nodes_outcome_pending = { $outcome }。运行结束后还会有更多驱逐。
nodes_two_zones = { $first } 和 { $second }
nodes_zone_count = { $count } 个可用区
nodes_simulating = 正在模拟… { $time }
nodes_step_limit = 模拟在 { $time }时达到步数上限。请增大场景文件中的 maxSteps。

## Picture and menus

nodes_picture = 可用区及其节点
nodes_loading = 正在加载节点…
nodes_menu_heading = { $name }（{ $time }时）
nodes_menu_fail = { $is_zone ->
    [yes] 让可用区故障
   *[no] 让节点故障
    }
nodes_menu_recover = 恢复
nodes_menu_drain = 腾空
nodes_menu_stop_drain = 中止腾空
nodes_menu_cordon = 封锁
nodes_menu_uncordon = 解除封锁
nodes_drain_is_forecast = 对已打开集群的腾空以预测的形式显示，并假定使用 --ignore-daemonsets 和 --delete-emptydir-data。
drain_forecast = 预测腾空
drain_forecast_totals = 影响
nodes_detail_state = 状态
nodes_detail_lease = Lease 于 { $time }前续约

## Faults

nodes_faults = 故障
nodes_rare_faults = 少见的故障和顺序
nodes_no_faults = 没有故障
nodes_new_fault = 在任意时间添加故障
nodes_add_fault = 添加故障
nodes_remove_fault = 移除 { $time }时的“{ $fault }”
nodes_fault_down = 宕机
nodes_fault_lease = 停止续约
nodes_fault_status = 停止上报状态
nodes_fault_not_ready = kubelet 上报 NotReady
nodes_fault_clock = 时钟回拨 { $time }
nodes_fault_recovers = 恢复
nodes_fault_cache_stalls = Lease 缓存停止更新
nodes_fault_cache_resumes = Lease 缓存恢复更新
nodes_fault_reads = 接下来 { $count } 次 Lease 读取失败
nodes_fault_restart = 控制器重启
nodes_fault_other = 场景文件中的其他故障
nodes_all_zones = 所有可用区
nodes_in_zone = { $zone } 的 { $count } 个节点
nodes_labelled = { $label }：{ $value }
nodes_form_fault = 故障类型
nodes_form_zone = 可用区
nodes_form_nodes = 节点数
nodes_form_all = 全部
nodes_form_start = 开始时间（秒）
nodes_form_duration = 持续时间（秒）
nodes_form_never = 不恢复

## Flags and cluster

nodes_reset = 重置
nodes_breaker_about = 此特性门控会在 Lease 缓存过期时暂停节点健康检查，避免将健康节点标记为 Unknown。
nodes_taint_during_pass = 在驱逐停止前给一个节点添加污点
nodes_taint_during_pass_about = 污点循环与停止可用区驱逐的那次健康检查存在竞争。在真实集群中，通常是污点循环先完成。
nodes_compare = 比较两组设置
nodes_cluster = 集群
nodes_pods_per_node = 每个节点的 Pod 数
nodes_replaces = 由 ReplicaSet 替换被驱逐的 Pod
nodes_duration = 模拟时长
nodes_size = { $zones } 个可用区，{ $nodes } 个节点，{ $pods } 个 Pod
nodes_none_in_dump = 这份转储没有节点。下面的命令会把节点包含进来，请运行它并打开它的输出。
nodes_none = 此集群没有 Node。请打开包含 Node 的文件，例如带有 Node 的转储。
nodes_too_many_zones = 此视图最多可生成 { $max } 个可用区。请输入更小的数字。
nodes_too_large = 此视图最多支持 { $nodes } 个节点和 { $pods } 个 Pod。请使用更小的集群。
nodes_assumes_running = 假设：生成转储时控制器已在运行。Lease 已过期或 Ready 状况为 Unknown 的节点视为宕机。
nodes_assumes_ready = 假设：所有节点均已就绪，因为转储中没有节点状况。
nodes_assumes_tolerations = 假设：Pod 使用默认的 300 秒容忍度，因为转储中没有容忍度。

## Charts and events

nodes_charts_about = 可用区指标随时间的变化
nodes_chart_ready = 就绪节点
nodes_chart_state = 可用区状态
nodes_chart_queued = 等待添加污点的节点
nodes_chart_tainted = 已添加的 NoExecute 污点
nodes_chart_evicted = Pod 已驱逐
nodes_chart_threshold = 部分中断时的就绪比例
nodes_add_zone = 可用区
nodes_add_node = { $zone } 中的节点
nodes_add_pod = 添加一个 Pod
nodes_remove_pod = 移除一个 Pod
nodes_remove_node = 移除该节点
nodes_remove_zone = 移除该可用区
nodes_budget_allow = 允许一次驱逐
nodes_budget_delete = 删除这个预算
nodes_workload_budget = { $exists ->
    [yes] 中断预算…
   *[no] 添加中断预算…
}
nodes_remove_budget = 移除该预算
nodes_zone_size = 节点数量
nodes_budget = 预算 { $app }：{ $count } 个不可用
nodes_budget_about = 它限制腾空节点时的驱逐，但不限制故障后的驱逐。
nodes_menu_fail_some = 使部分节点故障…
nodes_fail_count = 故障节点数（共 { $total } 个）
nodes_apply = 应用
nodes_last_node = 集群至少需要一个节点。请先添加另一个节点，再移除这一个。
nodes_plan_too_large = 自建集群最多可以有 { $nodes } 个节点和 { $pods } 个 Pod。如需更大的集群，请打开带有“generate”的场景文件。
nodes_select_hint = 选择一个节点以查看其 Lease 和 Pod。
nodes_detail_taint = 污点：{ $taint }
nodes_offer_zones = 此集群没有 Node。它可以运行在三个可用区上，每个可用区有四个节点，每个节点有 4 个 CPU 和 16Gi 内存。
nodes_add_zones = 添加三个可用区
nodes_node_size = { $is_one ->
    [yes] 每个节点有 1 个 CPU 和 { $memory } 内存。
   *[no] 每个节点有 { $cpu } 个 CPU 和 { $memory } 内存。
    }
nodes_suggestion = { $first }{ $pods ->
    [some] 按“下一步”让 { $zone } 故障，看看哪些工作负载能幸存；也可以选择一个节点或可用区。
    [removed] 已经没有 Pod 了。按“下一步”重新开始，并让 { $zone } 故障。
   *[none] 请添加工作负载，或按“下一步”让 { $zone } 故障。
    }
nodes_cpus = 每个节点的 CPU 数
nodes_memory = 每个节点的内存（Gi）
nodes_deployment_about = 它有三个副本。
nodes_stateful_set_about = 它有三个副本，每个副本有一个卷。
nodes_too_many_nodes = 通过菜单最多可以为集群设置 { $max } 个节点。请输入更小的数字，或打开使用“generate”的场景文件。
nodes_not_last = 无法移除 { $name }，因为其可用区的节点是连续编号的。请改为减少该可用区的节点数。
nodes_zonal_volumes = 卷属于单个可用区
nodes_zonal_volumes_about = 与云硬盘一样，动态制备的 ReadWriteOnce 卷只能在其第一个 Pod 所在的可用区使用。
nodes_replicas = 副本数
nodes_edit_manifest = 编辑清单…
nodes_manifest_about = 集群会使用此清单重新启动，并重复你的操作。
nodes_manifest_identity = 文本必须是 { $workload } 的单个清单。请恢复其类别、命名空间和名称，并删除其他对象。
nodes_manifest_refused = API 服务器拒绝了 { $cause }。请修正清单后再次应用。
nodes_workload_gone = 集群中已没有 { $workload }。请通过撤销或重做恢复它，然后再次应用清单。
nodes_outcome_workloads = { $undrained ->
    [0] 结果：{ $summary }
   *[other] 结果：{ $undrained } 个节点未腾空，{ $summary }
    }
nodes_drain_not_alone = 集群没有被更改。对已打开集群的腾空以预测的形式显示，预测不能包含其他命令或第二个节点。请单独运行每个 drain 命令。
