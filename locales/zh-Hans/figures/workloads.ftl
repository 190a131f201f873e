workloads_heading = 工作中的 Pod
workloads_waits = 等待
workloads_wait = { $wait ->
    [noticing] 发现 { $time }
    [gate] 闸门 { $time }
    [toleration] 容忍 { $time }
    [starting] 启动 { $time }
   *[other] 闸门关闭
    }
workloads_toleration_unused = 容忍提前结束
workloads_toleration_part = 已容忍 { $time }，共 { $length }
workloads_more = { $group ->
    [affected] 同样受到影响：{ $names }。
    [lucky] { $count ->
        [1] { $names } 只是运气好：它的 Pod 全都在另一个可用区。
       *[other] { $names } 只是运气好：它们各自的 Pod 全都在另一个可用区。
        }
   *[other] 未受影响：{ $names }。
    }
workloads_count = { $working }/{ $wanted }
workloads_changing = 反复变化
workloads_shared_lane = { $name } 及另外 { $count } 个
