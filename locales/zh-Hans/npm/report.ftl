run_passed = 通过    { $title }
run_failed = 失败    { $title }
run_quiescent = { $time } 后达到稳定状态，共 { $steps } 步
run_stopped = 模拟在 { $time } 停止，共 { $steps } 步
run_checks = { $total } 项检查中有 { $passed } 项通过
run_mismatch = { $ref }：预期为 { $expected }，实际为 { $actual }
run_keeps_an_owner = 失去属主但仍有其他属主
run_zone_stopped = 可用区 { $zone } 自 { $time } 起处于 { $state } 状态，{ $size } 个节点中有 { $notReady } 个未就绪。其驱逐速率为 0，因此没有 NoExecute 污点的节点上的 Pod 不会被驱逐。
run_zone_rate = 可用区 { $zone } 自 { $time } 起处于 { $state } 状态，{ $size } 个节点中有 { $notReady } 个未就绪。其驱逐速率为每秒 { $rate } 个节点。
run_evicted = { $ref } 在 { $time } 被驱逐。
run_peak = Pod 数量在 { $time } 达到峰值 { $count }。其中包括终止中的 Pod。
run_peak_surge = Pod 数量在 { $time } 达到峰值 { $count }。其中包括终止中的 Pod，它们不计入 Deployment 的 maxSurge。
run_more = 其余 { $count } 项见 JSON 输出。
run_outcome = { $fate ->
        [deleted] 被删除
        [orphaned] 被孤立
        [kept] 保留
        [stuck] 卡住
        [uncollectable] 无法回收
        [deleting] 删除中
        [created] 新建
        [changed] 有变化
       *[untouched] 未受影响
    }
run_lesson_columns = 通过 | 行 | 字段 | 结果
run_check_heading = 预期结果
run_check_columns = 通过 | 对象 | 预期 | 实际
run_zone_heading = 可用区
run_zone_columns = 时间 | 可用区 | 状态 | 未就绪节点 | 每秒添加污点的节点数
run_object_heading = 对象
run_object_columns = 对象 | 结果 | 时间 | 原因 | 阻塞项
run_rejected_heading = 被拒绝的请求
run_rejected_columns = 时间 | 请求 | 状态码 | 消息 | 规则
run_notes_heading = 说明
hash_heading = 模板哈希
hash_columns = 对象 | Kubernetes | 哈希 | ReplicaSet
hash_label_matches = 标签 { $label } 与 { $versions } 计算出的哈希一致。
hash_label_unexplained = collisionCount 不超过 { $max } 时，没有受支持的 Kubernetes 版本会由此模板生成标签 { $label }。更新版本集群的标签无法检查。
hash_label_newer_cluster = 无法检查标签 { $label }，因为集群运行的是 Kubernetes { $version }，比所有受支持的版本都新。
hash_version_with_count = Kubernetes { $version }（collisionCount 为 { $count }）
hash_comparison = { $first } 与 { $second } 对比
hash_comparison_columns = 字段 | 第一个模板 | 第二个模板
hash_hidden = （已隐藏）
revision_heading = { $ref } 的修订版本
revision_numbered = { $name }（修订版本 { $revision }）
revision_unmatched = { $kind } { $name }（没有匹配的 { $revisionKind }）
revision_columns = 字段 | 变更 | 变更前 | 变更后
revision_change = { $change ->
        [added] 新增
        [removed] 移除
        [reordered] 重排
       *[changed] 修改
    }
revision_equal = 两个模板相同。
revision_not_compared = 无法对比：模板含有无效或未知的字段。
revision_no_earlier = { $refs } 在输入中没有更早的修订版本可供对比。
run_unchecked = { $title }
run_trace_heading = 跟踪
run_and_more = { $names } 及另外 { $count } 个
run_action = 在 { $time }，{ $title }。
run_controller_request = { $verb ->
    [conflict] 在 { $time }，由于收集器做出决定之后对象有了变化，API 服务器以状态码 409 拒绝了垃圾收集器对 { $objects } 的删除。
    [evict] 在 { $time }，腾空驱逐了 { $objects }。
    [create] 在 { $time }，{ $by } 控制器创建了 { $objects }。
   *[delete] 在 { $time }，{ $by } 控制器删除了 { $objects }。
    }
run_removed = 在 { $time }，{ $objects } 的删除完成。
run_repeated = { $sentence }另有 { $count } 个 Pod 也是如此，最后一次在 { $time }。
run_owner_change = { $cause ->
    [added-controller] 在 { $time }，{ $owner } 收养了 { $objects }。
    [removed-controller] 在 { $time }，{ $owner } 释放了 { $objects }。
    [removed-garbagecollector] 在 { $time }，垃圾收集器移除了 { $objects } 对 { $owner } 的引用。
    [removed-client] 在 { $time }，你的请求没有包含 { $objects } 对 { $owner } 的引用，该引用因此被移除。
   *[added-client] 在 { $time }，你的请求使 { $owner } 成为 { $objects } 的属主。
    }
run_warning = 在 { $time }，为 { $objects } 记录了警告 { $reason }：{ $message }
run_evictions_refused = API 服务器拒绝了 { $count } 次对 { $ref } 的驱逐。
