# The actors that a figure's steps name.
cast_subject = { $actor }
cast_line = { $verb ->
    [create] 创建 { $object }
    [delete] 删除 { $object }
    [evict] 驱逐 { $object }
    [own] 修改 { $object } 的属主
    [scale] 扩缩 { $object }
    [cordon] 封锁 { $object }
    [drain] 腾空 { $object }
    [taint] 修改 { $object } 的污点
    [annotate] 修改 { $object } 的注解
    [label] 修改 { $object } 的标签
    [status] 更新 { $object } 的状态
    [release] 释放 { $object }
   *[change] 修改 { $object }
}
cast_review = { $is_refused ->
    [yes] 已拒绝：{ $request }
   *[no] 已放行：{ $request }
}
cast_refusal_title = { $actor } 拒绝针对 { $name } 的请求
cast_refusal = { $verb ->
    [create] { $actor } 拒绝了创建 { $object } 的请求：“{ $message }”
    [delete] { $actor } 拒绝了删除 { $object } 的请求：“{ $message }”
    [scale] { $actor } 拒绝了扩缩 { $object } 的请求：“{ $message }”
    [cordon] { $actor } 拒绝了封锁 { $object } 的请求：“{ $message }”
    [drain] { $actor } 拒绝了腾空 { $object } 的请求：“{ $message }”
    [taint] { $actor } 拒绝了修改 { $object } 的污点的请求：“{ $message }”
    [annotate] { $actor } 拒绝了修改 { $object } 的注解的请求：“{ $message }”
    [label] { $actor } 拒绝了修改 { $object } 的标签的请求：“{ $message }”
    [status] { $actor } 拒绝了更新 { $object } 的状态的请求：“{ $message }”
    [release] { $actor } 拒绝了释放 { $object } 的请求：“{ $message }”
   *[change] { $actor } 拒绝了修改 { $object } 的请求：“{ $message }”
}
cast_outcome = { $outcome ->
    [owned] 它的属主是 { $other }。
    [shared] 它的属主是 { $other }。
    [unowned] 它没有属主。
    [held] Finalizer { $other } 使它保持 Terminating 状态。
    [stopping] 在容器停止之前，它处于 Terminating 状态。
   *[removed] 该 { $kind } 被移除。
}
cast_holds = 持有 { $finalizer }
cast_step_without_request = 此字段作用于步骤的请求。请在这一步中加上 `kubectl`、`actions`、`create` 或 `release`，或者删除此字段。
cast_too_many_actors = 一张图最多可以有 { $max } 个具名角色。请在每一步中用相同的写法书写每个名称。
cast_cycle = 这些新对象互为属主，因此哪一个都无法先创建。请在后面的步骤中用 kubectl patch 添加其中一个引用。
cast_unknown_object = 在这一步没有 { $object }。请用 Kind/name 写出一个仍然存在的对象。
cast_unknown_finalizer = { $count ->
    [0] { $object } 没有可移除的 Finalizer。请在创建它的那一行加上 finalizer=NAME。
   *[other] { $has_mark ->
        [yes] { $object } 有这些 Finalizer：{ $finalizers }。“{ $mark }”不是其中任何一个。请用其中一个名称写成 finalizer=NAME。
       *[no] { $object } 有这些 Finalizer：{ $finalizers }。请指明要移除哪一个，例如“{ $object } finalizer=NAME”。
    }
}
