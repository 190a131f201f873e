event_title = { $event ->
    [volumeReleased] { $name } 变为 Released
    [refused] 请求被拒绝
    [created] { $name } 被创建
    [terminating] { $name } 进入 Terminating
    [removed] { $name } 消失
    [finalizerAdded] { $name } 得到 Finalizer
    [finalizerRemoved] { $name } 少了一个 Finalizer
    [cleanedUp] { $name } 的一项清理结束
    [watched] { $name } 的事件到达
    [queued] { $name } 进入队列
    [dequeued] 工作线程取出 { $name }
    [requeued] { $name } 回到队列
    [classified] 检查 { $name } 的属主
    [kept] { $name } 被保留
    [blocked] { $name } 必须等待
    [virtualNode] 图更新了 { $name }
    [absentOwner] { $name } 被记为不存在
    [referenceAdded] { $name } 有了属主
    [referenceRemoved] { $name } 少了一个属主引用
    [cycle] { $name } 不再阻塞属主
    [invalidReference] { $name } 的引用无效
    [namespace] 控制器检查 { $name }
    [dataLost] { $name } 上的数据被删除
    [monitorStarted] 开始监视
    [status] { $name } 报告 { $detail }
    [heartbeatMissed] { $name } 错过一次心跳
    [nodeNotReady] { $name } 被标记为未就绪
    [nodeReady] { $name } 重新就绪
    [tainted] { $name } 被添加污点
    [untainted] { $name } 的污点被移除
    [evictionScheduled] { $name } 开始倒计时
    [evictionCancelled] { $name } 停止倒计时
    [poweredOff] { $name } 断电
    [secondCopy] 第二个 { $name } 启动
    [podNotReady] { $name } 被标记为未就绪
    [podReady] { $name } 就绪
    [Normal] { $name } 恢复正常
    [PartialDisruption] { $name } 越过阈值
    [FullDisruption] { $name } 全部故障
    [allZonesDown] 所有可用区都故障
    [evicted] { $name } 被驱逐
    [cacheBehind] 缓存已落后
    [breakerOpened] 熔断器打开
    [breakerClosed] 熔断器关闭
    [cordoned] { $name } 被封锁
    [uncordoned] { $name } 解除封锁
    [evictionRefused] 驱逐 { $name } 被拒绝
    [drainEnded] { $name } 的腾空结束
    [containerRestarted] { $name } 的容器重启
    [budgetViolated] 就绪的 Pod 不足
    [scaled] { $name } 被扩缩容
    [expectsCreations] 控制器预期有新的 Pod
    [expectsDeletions] 控制器预期有删除
    [batch] 控制器请求创建 Pod
    [batchFailed] 请求被拒绝
    [observed] 事件到达缓存
    [fulfilled] 预期已满足
    [syncWaits] 同步在等待
    [expired] 预期过期
    [eventLost] 监视事件丢失
    [adopted] { $name } 被收养
    [released] { $name } 被释放
    [adoptionRefused] 收养被拒绝
    [template] 读取模板
    [serialized] 模板变成文本
    [hashed] 计算文本的哈希
    [named] 哈希变成名称
    [collision] 名称已被占用
    [reused] 重用 ReplicaSet
    [rolledOut] 上线完成
   *[heartbeat] { $name } 发送心跳
    }
