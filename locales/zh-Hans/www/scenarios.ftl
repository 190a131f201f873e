scenario_examples = 示例集群
scenario_try_deletion = 尝试删除
scenario_back = 返回场景
scenario_needs_file = 请同时打开场景及其引用的文件
scenario_checks_passed = { $count } 项检查中 { $passed } 项通过
scenario_passed = ✓ 通过
scenario_failed = ✗ 未通过

example_title = { $slug ->
    [foreground] 前台删除会等待阻塞它的依赖对象
    [finalizer] Finalizer 在被移除前会阻塞删除
    [queue] 三十个 Pod 填满 attemptToDelete
    [recreated] 重新创建的属主具有不同的 UID
    [namespace] 命名空间清空后才会被删除
    [rollout] Deployment 的上线、缩容和删除
    [outage] 从不可达节点驱逐的 Pod 停留在 Terminating 状态
    [workers] 工作线程共用一个请求限额
    [absent-cache] 缺失属主缓存会丢弃最旧的条目
    [new-kind] 新类别要等待 API 发现
    [merge-patch] 自定义资源需要 JSON 合并补丁
    [virtual-identity] 虚拟节点改变身份
    [ignored] 被忽略的资源永远不会被收集
   *[revision-collision] StatefulSet 的修订版本名称已被占用
    }
example_about = { $slug ->
    [foreground] Deployment 等待 ReplicaSet，ReplicaSet 等待 Pod。ConfigMap 会被立即删除，且不阻塞其属主。
    [finalizer] ConfigMap 保持 Terminating 状态，直到一分钟后其 finalizer 被移除。随后它拥有的 Secret 被垃圾收集。
    [queue] 两个工作线程处理队列中的 30 个 Pod，每个请求耗时 100 毫秒。在“设置”中修改参数，可以让它们变快或变慢。
    [recreated] 属主引用按 UID 匹配。被孤立的 Secret 会保留，而恢复后仍引用旧 UID 的 Secret 会被垃圾收集。
    [namespace] 除带有 finalizer 的 Secret 外，命名空间中的对象都被删除。命名空间控制器会不断重试，直到该 Secret 被删除。
    [rollout] 控制器创建一个 ReplicaSet 和三个 Pod。缩容会删除两个 Pod，删除 Deployment 会清除其余对象。
    [outage] 宽限期过后节点被添加污点，300 秒后 Pod 被驱逐。在 kubelet 响应之前，Pod 会一直存在。节点健康状况详见“节点”视图。
    [workers] 两个工作线程删除八个 Secret，但它们的客户端每秒只能发送两个请求，即 --kube-api-qps 的两倍。增加工作线程不会更快。
    [absent-cache] 这里的缓存只容纳 2 个属主，而不是 500 个。三个属主同时被删除，因此工作线程必须逐个重新查询。只有 a-2 在缓存中找到它的属主。
    [new-kind] Widget 的属主在 3 秒时被删除，但收集器要到 30 秒时的下一次 API 发现才开始监视这个新类别。
    [merge-patch] 两个依赖对象都失去一个属主。Secret 只需一次 PATCH。Widget 以状态码 415 拒绝策略性合并补丁，因此需要两次。
    [virtual-identity] 两个 Secret 对同一个属主 UID 给出不同的名称。找不到第一个名称时，虚拟节点改用第二个名称，并被再次查询。
    [ignored] 这个收集器忽略 Secret，正如所有收集器都忽略 Event。Secret 不在它的图中，因此在属主被删除后仍然存在。
   *[revision-collision] 一个数据不同的 ControllerRevision 占用了模板哈希得到的名称。控制器记录一次冲突，然后重新计算哈希。
    }
