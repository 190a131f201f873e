# The lines of the listings in engine/src/lenses/code/listings.rs.
code_line =
    { $line ->
        [delete] object = 存储中的对象
        [delete-missing] 如果它不存在：返回 404
        [delete-precondition] 如果前置条件不满足：返回 409
        [delete-container] 如果它是需要先清空的命名空间或 CRD：
        [delete-container-mark] 设置 deletionTimestamp，然后结束
        [delete-pending] 如果已有宽限期且未被缩短：结束
        [delete-grace] grace = 仅限 Pod：请求值优先，否则取自身值
        [delete-policy] policy = 依次取请求、已有 Finalizer、默认值
        [delete-finalizers] finalizers = 按策略增删后的 Finalizer
        [delete-marks] 如果它有宽限期或 Finalizer：
        [delete-mark] 设置 deletionTimestamp 并保存
        [delete-held] 如果它有 Finalizer：保留它，然后结束
        [delete-waits] 如果 grace > 0：保留它，然后结束
        [delete-remove] 把它从存储中移除
        [update] object = 更新后的对象
        [update-finalizers] finalizers = 它现在的 Finalizer
        [update-empty] 如果 finalizers 为空，
        [update-deleting] 且已设置 deletionTimestamp，
        [update-grace] 且宽限期为 0 或未设置，
        [update-namespace] 且没有剩余的 spec.finalizers：
        [update-remove] 把它从存储中移除
        [update-else] 否则：
        [update-store] 保存这次更新
        [graph] event = graphChanges 中的下一项
        [graph-type] type = 对象发生了什么
        [graph-virtual] 如果真实事件遇到虚拟节点：
        [graph-observe] 把节点标记为已观察到
        [graph-exists] 如果 type 是添加或更新：
        [graph-new] 如果图中没有它的节点：
        [graph-insert] 添加一个节点
        [graph-link] 连接属主；未知属主作为虚拟节点入队
        [graph-update] 否则：
        [graph-relink] 重新连接，并把解除阻塞的属主加入队列
        [graph-orphans] 如果它开始孤立依赖对象：
        [graph-queue-orphan] 把它加入 attemptToOrphan
        [graph-waits] 否则，如果它开始等待依赖对象：
        [graph-queue-waiting] 把依赖对象和它加入 attemptToDelete
        [graph-unknown] 否则，如果图中没有它的节点：结束
        [graph-disputed] 否则，如果虚拟删除的身份有争议：
        [graph-queue-matching] 只把匹配的依赖对象加入队列
        [graph-remove] 否则：移除这个节点
        [graph-absent] 如果它有依赖对象：把它缓存为不存在
        [graph-queue-dependents] 把它的依赖对象加入 attemptToDelete
        [graph-queue-owners] 也加入正在等待的属主
        [item] item = attemptToDelete 中的下一项
        [item-stale] 如果它是过时的虚拟节点：结束
        [item-terminating] 如果它正在终止且不在等待：结束
        [item-get] GET item
        [item-gone] 如果它已消失，或 UID 不同：
        [item-virtual-delete] 发送虚拟删除事件，然后结束
        [item-waits] 如果它在等待依赖对象：
        [item-dependents] processDeletingDependentsItem，然后结束
        [item-unowned] 如果它没有属主：结束
        [item-owner] 对每个属主：
        [item-cached] 如果 absentOwnerCache 中有它：悬空
        [item-get-owner] 否则：GET 属主
        [item-dangling] 悬空：已消失，或 UID 不同
        [item-waiting] 等待中：处于前台删除
        [item-solid] 有效：其他属主
        [item-has-solid] 如果有有效属主：
        [item-keep] 保留 item；用 PATCH 移除悬空和等待中的属主
        [item-has-waiting] 否则，如果有属主在等待且 item 有依赖对象：
        [item-unblock] 如果有依赖对象在等待：PATCH item 以解除阻塞
        [item-delete-foreground] 在前台 DELETE item
        [item-delete] 否则：DELETE item
        [item-conflict] 遇到 409：GET；属主未变则重发
        [item-not-found] 如果 DELETE 得到 404：发送虚拟删除事件
        [item-retry] 如果失败或仍是虚拟节点：稍后重试
        [dependents] owner = 正在等待的 item
        [dependents-blockers] blockers = 图中阻塞它的依赖对象
        [dependents-none] 如果没有 blockers：
        [dependents-finalize] GET owner；用 PATCH 移除 foregroundDeletion
        [dependents-each] 否则，对每个自身不在等待的 blocker：
        [dependents-queue] 把它加入 attemptToDelete
        [orphan] owner = attemptToOrphan 中的下一项
        [orphan-dependents] dependents = 图中的依赖对象
        [orphan-each] 对每个依赖对象，并行执行：
        [orphan-patch] 用 PATCH 移除它对 owner 的引用
        [orphan-failed] 如果有请求失败（404 除外）：失败
        [orphan-finalize] GET owner，并用 PATCH 移除 Finalizer orphan
        [orphan-retry] 失败之后：稍后重试
        [monitor] 对每个节点：
        [monitor-behind] 如果 Lease 缓存已落后：跳过它
        [monitor-silence] silence = 距上次看到心跳的时间
        [monitor-silent] 如果 silence > 宽限期：
        [monitor-lease] GET 它的 Lease
        [monitor-stale] 如果与缓存中的不同：跳过它
        [monitor-unknown] 如有变化，PUT Ready=Unknown
        [monitor-count] 如果未被排除：把它计入可用区
        [monitor-current] ready = 本次检查之后的 Ready
        [monitor-observed] ready = 本次检查之前的 Ready
        [monitor-ready] 如果 ready 为 True：
        [monitor-reachable] 移除它的污点，并把它移出队列
        [monitor-opposite] 否则，如果它带有相反的污点：
        [monitor-swap] 立即交换这两个污点
        [monitor-queue] 否则：如果尚无污点，重新加入可用区的队列
        [monitor-lost] 如果本次检查使 Ready 不再是 True：
        [monitor-pods] 把它的 Pod 标记为未就绪
        [zone] zone = 其中被计入的节点
        [zone-ready] ready = Ready=True 的节点数
        [zone-not-ready] notReady = 其他节点数
        [zone-share] share = notReady / 节点总数
        [zone-down] 如果 ready = 0 且 notReady > 0：
        [zone-full] 返回 FullDisruption
        [zone-many] 如果 notReady > 2，
        [zone-threshold] 且 share ≥ 阈值：
        [zone-partial] 返回 PartialDisruption
        [zone-normal] 返回 Normal
        [disruption] 对每个可用区：
        [disruption-state] ComputeZoneState
        [disruption-all] allDown = 所有可用区都没有就绪节点
        [disruption-were] wereDown = 上一轮也是如此
        [disruption-still] 如果 allDown 且 wereDown：结束
        [disruption-enters] 如果 allDown：
        [disruption-untaint] 移除所有节点的污点，并把它们移出队列
        [disruption-stop-all] 把每个可用区的速率设为 0，然后结束
        [disruption-leaves] 如果 wereDown：
        [disruption-restart] 重新开始每个节点的宽限期
        [disruption-zone] 对每个状态有变的可用区（若 wereDown 则为全部）：
        [disruption-partial] 如果它处于部分中断状态：
        [disruption-size] size = 其中被计入的节点数
        [disruption-large] 如果 size > 大型可用区阈值：
        [disruption-slow] rate = 次级速率
        [disruption-stop] 否则：rate = 0
        [disruption-normal] 否则：rate = 正常速率
        [taint] 对每个可用区：
        [taint-waiting] 只要队列中还有节点：
        [taint-no-token] 如果限速器没有令牌：
        [taint-wait] 离开这个可用区，直到有下一个令牌
        [taint-node] 取走一个令牌；node = 队首节点
        [taint-needed] 如果它存在且未就绪：
        [taint-key] key = not-ready 或 unreachable
        [taint-patch] GET 它，并用 PATCH 添加 NoExecute 污点
        [taint-failed] 如果失败：留在队列中；否则：出队
        [sync] set = 队列中的下一项
        [sync-stale] 如果缓存还缺少自己的写入：失败
        [sync-gone] 如果缓存中没有 set：
        [sync-forget] 删除它的预期，然后结束
        [sync-expected] SatisfiedExpectations：
        [sync-unset] 如果 set 没有预期：已满足
        [sync-fulfilled] 否则，如果都已观察到：已满足
        [sync-expired] 否则，如果已超过 5 分钟：已满足
        [sync-waiting] 否则：未满足
        [sync-claim] 按选择算符收养和释放活跃的 Pod
        [sync-pods] pods = 缓存中它的活跃 Pod
        [sync-satisfied] 如果预期已满足，
        [sync-alive] 且 set 不在删除过程中：
        [sync-manage] manageReplicas
        [sync-status] 如有变化，PUT 它的状态
        [sync-retry] 失败之后：稍后重试
        [manage] have = 缓存中的活跃 Pod 数
        [manage-replicas] want = spec.replicas
        [manage-few] 如果 have < want：
        [manage-missing] n = want − have，最多 500
        [manage-expect-add] 预期 n 次创建
        [manage-batch] 按 1、2、4 等大小分批：
        [manage-create] 并行 POST 这一批 Pod
        [manage-failed] 如果有请求失败：跳过其余批次
        [manage-skipped] 不再预期未创建的 Pod
        [manage-many] 否则，如果 have > want：
        [manage-surplus] n = have − want，最多 500
        [manage-choose] 按排序选出 n 个 Pod
        [manage-expect-del] 预期它们被删除
        [manage-delete] 并行 DELETE 它们
        [manage-undeleted] 不再预期失败的删除
       *[other] { $line }
    }
code_about =
    { $function ->
        [Delete] API 服务器对每个 DELETE 请求运行这个函数。
        [Update] API 服务器对每个没有冲突的更新运行此函数。Finalizer 变化时才会显示它。
        [processGraphChanges] 图构建器对 graphChanges 中的每个事件运行这个函数。
        [attemptToDeleteItem] 工作线程对 attemptToDelete 中的每一项运行这个函数。
        [processDeletingDependentsItem] 工作线程对处于前台删除中的属主运行这个函数。
        [attemptToOrphanWorker] 工作线程对 attemptToOrphan 中的每个属主运行这个函数。
        [monitorNodeHealth] 节点生命周期控制器在每轮健康检查中运行这个函数，然后运行 handleDisruption。
        [ComputeZoneState] handleDisruption 对每个可用区运行这个函数。
        [handleDisruption] 每轮健康检查都以这个函数结束。速率是一个可用区每秒可以添加污点的节点数。
        [doNoExecuteTaintingPass] 节点生命周期控制器每 100 毫秒运行一次这个函数。带污点节点上的 Pod 在容忍期结束时由另一个控制器驱逐。
        [syncReplicaSet] 工作线程对控制器队列中的每个 ReplicaSet 运行这个函数。
        [manageReplicas] 如果预期已满足，且 ReplicaSet 不在删除过程中，syncReplicaSet 就运行此函数。
       *[other] { $function }
    }
code_word =
    { $word ->
        [default] 请求中没有
        [none] 无
        [yes] 是
        [no] 否
        [no-request] 无需请求
        [nothing-new] 没有新项
        [added] 添加
        [updated] 更新
        [deleted] 删除
        [virtual] 虚拟删除
        [unknown-kind] 类别未知
        [wrong-scope] 作用域错误：放弃
        [queued] 已加入
        [already-queued] 此前已加入
        [never] 永不：速率为 0
        [ignored] 已忽略
       *[other] { $word }
    }
code_outstanding = 待创建 { $add }，待删除 { $del }
code_answer = { $answer }（{ $value }）
code_rate = 每秒 { $rate }
code_more = { $values }，另有 { $count } 个
code_call = 处理 { $subject } 的 { $function }
code_caption_test = { $call } 检查“{ $line }”，结果为“{ $answer }”。
code_caption_value = { $call } 执行“{ $line }”，得到 { $value }。
code_caption = { $call } 执行“{ $line }”。
code_collector_waits =
    { $state ->
        [event] 一个事件在 graphChanges 中等待，图构建器接下来会取出它。
        [item] { $queue } 中有一项在等待工作线程取出。
        [request] 一个工作线程正在等待发送下一个请求。
        [back-off] { $queue } 中有一项在等待退避时间结束。
       *[idle] 垃圾收集器的队列都是空的。它在等待监视事件。
    }
