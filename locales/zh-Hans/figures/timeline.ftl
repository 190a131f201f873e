timeline_state = { $state ->
    [ready] 在 { $detail } 上就绪
    [notReady] 未就绪
    [starts] { $detail } 等待启动
    [tolerates] 容忍污点 { $detail } 秒
    [grace] Terminating，处于宽限期
    [unconfirmed] Terminating，等待 kubelet
    [finalizer] 等待 { $detail }
    [tainted] { $detail }，带有 NoExecute 污点
    [cordoned] { $detail }，已封锁
    [rolledOut] 上线完成
    [exists] 存在
    [removed] 已移除
    [runs] 运行 { $detail }
    [copy] 运行 { $detail } 的两个副本之一
    [off] 已断电
    [unknown] 没有心跳，情况未知
    [idle] 没有运行任何容器
   *[word] { $detail }
    }
timeline_state_short = { $state ->
    [ready] 就绪
    [notReady] 未就绪
    [waiting] 未就绪
    [starts] Pending
    [tolerates] 容忍中
    [grace] Terminating
    [unconfirmed] Terminating
    [finalizer] Finalizer
    [tainted] 有污点
    [cordoned] 已封锁
    [deadline] 已超时
    [rolledOut] 完成
    [exists] 存在
    [removed] 已移除
    [runs] 运行中
    [copy] 两个副本
    [off] 断电
    [unknown] 未知
    [idle] 空闲
   *[word] { $detail }
    }
timeline_pods_change = { $change ->
    [waits] 有 Pod 无法启动
    [ready] 有 Pod 就绪
    [lost] 有 Pod 停止服务
    [created] 创建了新的 Pod
   *[removed] 一个未就绪的 Pod 离开
    }
timeline_limit_unit = { $limit ->
    [surge] Pod
   *[floor] 可用
    }
timeline_deadline = 进度期限
timeline_machine = 实际的机器
timeline_pods = { $name } 的 Pod
timeline_ready = { $count } 个就绪
timeline_empty_range = 时间线将是空的。请让 `until` 晚于 `from`。
timeline_too_many_lanes = 这些条目匹配的对象超过 { $max } 个。请减少对象，或用 `pods` 把一个工作负载的 Pod 放进同一条泳道。
timeline_no_lane = { $kind ->
    [pods] 这次运行中，与 `{ $name }` 匹配的对象都没有 Pod。请指定一个工作负载，例如 `Deployment default/web`。
    [containers] 这次运行中没有与 `{ $name }` 匹配的 Node。请指定一个，例如 `Node node-1`。
   *[object] 这次运行中没有与 `{ $name }` 匹配的对象。请写类别，或 `Kind namespace/name`。
    }
pin_too_many_fields = 这一步固定的字段超过 { $max } 个。请减少对象或路径。
pin_not_found = 这次运行中，与 `{ $name }` 匹配的对象都没有字段 `{ $path }`。请写类别或 `Kind namespace/name`，以及 `kubectl get -o json` 中出现的路径。
code_in_hash_view = hash 视图没有代码清单。请移除 `code`，或选择 `deletion`、`nodes` 或 `expectations` 视图。
picture_of_later_step = 第 { $step } 步不在这一步之前。请填写播放器为某个较早步骤显示的编号。
timeline_history = { $omitted ->
    [0] { $name } 的时间线。
   *[other] { $name } 的时间线，省略了最早的状态。
    }
timeline_state_since = 从 { $time }起：{ $state }。
timeline_mark_at = { $time }：{ $title }
timeline_lane_name = { $name }（{ $note }）
