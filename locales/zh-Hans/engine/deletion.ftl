## The garbage collector

deletion_queue_reason =
    { $reason ->
        [ownerRemoved] 属主已不存在
        [ownerWaits] 属主在等待
        [waits] 它开始等待
        [orphans] 策略：orphan
        [unblocked] 它不再被阻塞
        [dependentRemoved] 依赖对象已不存在
        [virtual] 它可能不存在
        [mismatch] 有引用不相符
        [reidentified] 它的身份已改变
        [unknownKind] 有类别未知
        [gone] 找不到它
        [failed] 上次尝试失败
       *[other] 它有变化
    }
