survival_duration = { $minutes ->
    [0] { $seconds } 秒
   *[other] { $seconds ->
        [0] { $minutes } 分钟
       *[other] { $minutes } 分 { $seconds } 秒
        }
    }
survival_result = { $form ->
    [none-wanted] 不再需要 Pod
    [down-until] 中断，直到 { $place } 恢复
    [stays-down] 持续中断
    [down] 中断
    [stays-degraded] 停留在 { $working }/{ $wanted }
    [degraded] 目前为 { $working }/{ $wanted }
    [unknown] 无法判断能否恢复
    [interrupted] 曾中断 { $time }
    [repeated] 曾中断 { $count } 次，共 { $time }
    [stayed-up] 未中断，Pod 不足持续了 { $time }
    [unready] 此前就未就绪
    [lucky] 侥幸未受影响
   *[unaffected] 未受影响
    }
survival_result_after_outage = { $result }，此前中断了 { $time }
survival_title = { $form ->
    [none-wanted] { $name } 不再需要 Pod
    [down-until] { $name } 持续中断
    [stays-down] { $name } 持续中断
    [down] { $name } 中断
    [stays-degraded] { $name } 停留在 { $working }/{ $wanted }
    [unknown] { $name } 可能无法恢复
    [interrupted] { $name } 在 { $time }后恢复
    [repeated] { $name } 曾中断 { $count } 次
    [stayed-up] { $name } 恢复
    [unready] { $name } 此前就未就绪
   *[other] { $name } 目前为 { $working }/{ $wanted }
    }
survival_cause = { $cause ->
    [one-zone] 它的 Pod 全部位于没有发生故障的 { $detail }。
    [none-wanted] 它已被删除、缩容到 0，或已经结束。
    [replaced] 它损失的 Pod 已被替换。
    [replaced-after] Kubernetes 等待了 { $detail }才替换这些 Pod。
    [removed] 直到 { $detail } 被移除后，替代的 Pod 才出现。
    [returned] 直到节点恢复后，它才恢复完整。
    [not-moved-back] 替代的 Pod 不会迁回 { $detail }。
    [not-created] 它的控制器尚未创建替代的 Pod。
    [starting] 有 Pod 尚未就绪。
    [toleration] 它的 Pod 会容忍该污点 { $detail }。
    [gate] 它的节点正在闸门前等待添加污点。
    [noticing] Kubernetes 尚未发现故障。
    [selector] 没有可用节点符合它的节点选择算符或亲和性。
    [volume] 可用的节点都无法访问它的卷。
    [port] 所有合适节点上的主机端口都已被占用。
    [room] { $detail ->
        [pods] 合适的节点都容纳不下更多的 Pod。
       *[other] 合适的节点都没有足够的 { $detail }。
        }
    [spread-label] 节点缺少其分布约束所需的标签。
    [spread-domains] 其分布约束的拓扑域少于 minDomains。
    [spread-failed] 它的分布约束仍把 { $detail } 计算在内。
    [spread] 它的分布约束要求先在 { $detail } 放置 Pod。
    [affinity] 没有可用节点满足它的 Pod 亲和性。
    [anti-affinity] Pod 反亲和性排除了所有合适的节点。
    [taints] 它能用的节点都已被封锁或带有污点。
    [configuration] { $detail } 不存在。
    [refused-reference] 缺少 { $detail }，因此它的 Pod 被拒绝。
    [refused-bounds] 它的 Pod 不符合 LimitRange，因此被拒绝。
    [refused-security] Pod 安全性准入在 { $detail } 级别拒绝了它的 Pod。
    [refused-resources] 它的 Pod 缺少 { $detail } 要求的资源请求或限制。
    [refused-quota] { $detail } 已容不下更多 Pod。
    [missing-key] 缺少键 { $detail }。
    [missing-node] 它的 nodeName 是 { $detail }，而该节点不存在。
    [evicted] { $detail } 上的 NoExecute 污点在每个替代 Pod 就绪之前就将其驱逐。
    [in-use] { $detail } 正在另一个节点上使用它的磁盘。一块磁盘要求单副本和 Recreate 策略。
    [probe] 它的 { $detail } 探针失败。
    [missing-storage] { $detail } 不存在。
    [missing-volume] 没有可用的卷与它的申领 { $detail } 匹配。
    [missing-label] 没有节点符合 { $detail }。
    [missing-volume-label] 没有节点符合它的卷所需的 { $detail }。
    [missing-spread-key] 没有节点带有标签 { $detail }。
    [missing-affinity-key] 没有节点带有标签 { $detail }。
    [missing-resource] 没有节点提供 { $detail }。
    [claim] 它的申领 { $detail } 不存在或正在终止。
    [attached] 它的卷仍挂接在故障节点上。
    [unbound] 有 Pod 的申领未绑定，或带有调度门控。
    [unready] 有 Pod 的容器未就绪。
    [daemon] DaemonSet 的 Pod 始终留在各自的节点上。
    [pinned] 它的 nodeName 把每个替代 Pod 都送到 { $detail }。
    [never-evicted] 它的 Pod 无限期地容忍该污点。
    [gate-closed] 该可用区的闸门已关闭，因此不再驱逐 Pod。
    [all-zones-down] 所有可用区都已故障，因此不会驱逐 Pod。
    [terminating] { $detail } 一直处于 Terminating，因此不会被替换。
    [job-failed] 该 Job 已失败，因此不再启动 Pod。
    [incomplete] 转储中缺少它的 spec 或部分 Pod。
    [operator] 它的 Operator 没有被模拟。
    [no-controller] 没有控制器会替换它。
   *[untouched] 它没有损失 Pod。
    }
survival_sentence = { $workload }：{ $result }。{ $cause }
survival_several = { $down ->
    [yes] { $names } 持续中断
   *[no] { $names } 恢复
    }
survival_more = 另有 { $count } 个受到影响
survival_clauses = { $last ->
    [yes] { $first }，{ $second }
   *[no] { $first }，{ $second }
    }
survival_names = { $count ->
    [0] { $names }
   *[other] { $names } 及另外 { $count } 个
    }
survival_disruption_of_place = { $state ->
    [healthy] { $place } 恢复
    [cordoned] { $place } 被封锁
    [unfit] { $place } 变为不可用
    [deleted] { $place } 被删除
   *[down] { $place } 故障
    }
survival_disruption_of_nodes = { $state ->
    [healthy] { $count } 个节点恢复
    [cordoned] { $count } 个节点被封锁
    [unfit] { $count } 个节点变为不可用
    [deleted] { $count } 个节点被删除
   *[down] { $count } 个节点故障
    }
survival_volume_note = 对于 { $names }，这里假定 ReadWriteOnce 卷像云盘一样，留在其第一个 Pod 所在的可用区。
survival_too_large = 集群的 Pod 超过 { $max } 个，因此不给出各工作负载的结果。要缩小范围，请打开单个应用的清单，或只转储一个命名空间：`kubectl get all,pvc,pv,nodes -n NAMESPACE -o json`。
survival_scope = 这些结果只统计正常工作的 Pod，不涉及流量或法定人数。真实的调度器在得分相同时随机选择，因此可能把 Pod 放到别的可用区。
survival_gate_race = 通常会有一个故障节点在闸门关闭前通过，只有它上面的 Pod 会被驱逐。这是一场竞态，所以真实集群放行的可能是另一个节点，也可能一个都不放行。
survival_only_luck = 没有损失 Pod，但 { $names } 只是侥幸未受影响
survival_wait = { $wait ->
    [noticing] 发现故障用了 { $time }。
    [gate] 在闸门前等待了 { $time }。
    [toleration] 容忍期用了 { $time }。
    [quota] 等待配额腾出空间用了 { $time }。
    [detach] 分离它的磁盘用了 { $time }。
   *[start] 启动替代的 Pod 用了 { $time }。
    }
survival_slow_start = { $cause }之后，替代的 Pod 启动又用了 { $time }。
survival_exposure = { $is_only_pod ->
    [yes] 它唯一的 Pod 位于
   *[no] 它的 Pod 全部位于
    } { $place }。{ $cause }
survival_kept_nodes = 这里假定故障的 Node 会留在集群中。托管集群通常会移除它们，一些中断因此会在约三分钟后结束，但磁盘不会转移到其他可用区。
survival_unknown = 无法判断 { $object } 的结果。{ $reason }
survival_unknown_reason = { $reason ->
    [operator] Operator 可能会为其创建 Pod。
    [operator-pods] 这些 Pod 由 Operator 控制，而 Operator 没有被模拟。
    [skipped] 其清单有错误，因此没有被模拟。
    [refused] API 服务器会拒绝其清单。
    [unreadable] 部分输入没有被读取，它可能会添加或修改工作负载。
    [incomplete] 转储中缺少 spec 或部分 Pod。
    [assumed-claim] 文件中缺少申领 { $claim }，它的磁盘可能只属于一个可用区。
    [missing-claim] 转储中缺少申领 { $claim }，它的磁盘可能只属于一个可用区。
    [missing-volume] 转储中缺少申领 { $claim } 的卷，它可能只属于一个可用区。
    [inline-disk] Pod 未通过申领而直接使用了磁盘，它可能只属于一个可用区。
   *[no-zone] 有 Pod 位于没有可用区标签的 Node 上。
    }
survival_missing_namespace = 命名空间 { $name } 不存在，因此无法在其中创建任何对象。
survival_duplicate = 它在 { $ignored } 和 { $used } 中的定义不同。请每次只打开其中一个。
survival_unsimulated = { $reason ->
    [readiness-gate] 就绪门控的状况由另一个控制器设置，而它没有被模拟。
    [preemption] 某个 Pod 可能抢占优先级更低的 Pod，而抢占没有被模拟。
    [scheduler] 这些 Pod 由另一个调度器放置，而它没有被模拟。
    [devices] 这些 Pod 申领了设备，而设备分配没有被模拟。
    [runtime] RuntimeClass 的调度规则和开销没有被模拟。
    [exclusive] 两个 Pod 共用一个 ReadWriteOncePod 申领，这一点没有被模拟。
    [success] Job 的成功策略没有被模拟。
    [deadline] Pod 的 activeDeadlineSeconds 没有被模拟。
    [command] 容器脚本的结果未知。请用注解 kubeloupe/run-seconds 和 kubeloupe/exit-code 说明。
    [root] 某个容器同时设置了 runAsNonRoot 和用户 0。真实的 kubelet 会拒绝启动它，而这一点没有被模拟。
    [zone] CronJob 的时间表按 UTC 解读，而不是按它的时区。
    [unavailable] StatefulSet 的 maxUnavailable 没有被模拟。
    [policy] 某个准入策略可能拒绝这些 Pod，而它的表达式不会被求值。
    [mutation] 某个变更型 Webhook 或策略可能修改这些 Pod，使它们被准入。
    [security] Pod 安全性准入是否接受这些 Pod，取决于其标准的版本。
   *[scopes] 某个 ResourceQuota 带有作用域，而作用域没有被模拟。
    }
survival_more_unknown = 另有 { $count } 个无法判断。
survival_about = { $unit ->
    [seconds] 约 { $count } 秒
   *[minutes] 约 { $count } 分钟
    }
survival_workloads = { $count } 个工作负载
survival_others = { $count } 个
survival_count = { $result ->
    [down] { $subject }中断
    [degraded] { $subject }缺少 Pod
    [interrupted] { $subject }中断{ $time }
    [up-to] { $subject }最多中断{ $time }
    [stayed-up] { $subject }未中断
    [unready] { $subject }此前就未就绪
    [lucky] { $subject }只是侥幸未受影响
   *[unknown] { $subject }无法判断
    }
