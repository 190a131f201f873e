# The chapters of the built-in course. The first digit of a file's name in `lessons` or `incidents` is its chapter.
# The puzzles are the last chapter. `symptom` is what a chapter's incidents have in common, and `deeper` lists its
# optional lessons. `docs/course.md` repeats the titles and objectives.
#
# `pictures` chooses what a lesson's card shows: a `step`, cropped to the groups whose key or subject starts with an entry
# of `show`. The default is the top of the picture with which the lesson's article opens.
- title: { en: Controllers, zh: 控制器 }
  symptom: { en: Something vanished., zh: 有对象不见了。 }
  pictures:
    controller: { step: 4, show: ["0:title:controller", "0:cache", "0:work-queue"] }
    owners: { step: 1, show: [Deployment, ReplicaSet] }
    adoption: { step: 5, show: [Pod, label] }
  objectives:
    - en: Follow a change from the API server through a controller's cache and work queue.
      zh: 跟踪一次变更如何从 API 服务器进入控制器的缓存和工作队列。
    - en: Read an owner reference, and predict what is deleted with the owner.
      zh: 读懂属主引用，并预测哪些对象会随属主一起删除。
    - en: Predict when a ReplicaSet adopts or releases a Pod.
      zh: 预测 ReplicaSet 何时收养或释放 Pod。
  recap:
    - en: A controller watches objects, compares the desired state with the current state, and writes to the API server to reduce the difference.
      zh: 控制器监视对象，比较期望状态与当前状态，并通过写入 API 服务器来缩小差距。
    - en: A dependent names its owner by UID. A new object with the same name is not that owner.
      zh: 依赖对象通过 UID 指定属主。同名的新对象并不是原来的属主。
    - en: Labels decide which Pods a ReplicaSet adopts. Owner references decide what is deleted with it.
      zh: 标签决定 ReplicaSet 收养哪些 Pod，属主引用决定哪些对象随它一起删除。

- title: { en: Deletion, zh: 删除 }
  symptom: { en: It will not go away., zh: 它就是删不掉。 }
  deeper: [cycles, invalid-references, discovery, jobs, cleanup, claims]
  pictures:
    cascade: { step: 4, show: [Deployment, ReplicaSet] }
    finalizers: { step: 3, show: [Database] }
    references: { step: 4, show: [App, ConfigMap] }
    collector: { step: 5, show: [attemptToDelete, worker] }
    namespaces: { step: 5, show: [Namespace, Secret] }
    pod-termination: { step: 4, show: [Pod] }
  objectives:
    - en: Choose between background, foreground and orphan deletion.
      zh: 在后台删除、前台删除和孤立删除之间做出选择。
    - en: Find out what a Terminating object or namespace is waiting for.
      zh: 查明处于 Terminating 状态的对象或命名空间在等待什么。
    - en: Predict what the garbage collector deletes, and what it leaves behind.
      zh: 预测垃圾收集器会删除什么、留下什么。
  recap:
    - en: The propagation policy decides whether dependents are deleted after their owner, before it, or not at all.
      zh: 级联策略决定依赖对象是在属主之后删除、在属主之前删除，还是不删除。
    - en: An object stays until its finalizers are removed. Removing one yourself skips the cleanup that it protects.
      zh: 对象会一直保留到其 finalizer 全部被移除。手动移除 finalizer 会跳过它所保护的清理工作。
    - en: The garbage collector reads only metadata. It deletes an object once none of its owners remains.
      zh: 垃圾收集器只读取元数据。对象的属主全部消失后，它才会删除该对象。
    - en: The conditions of a Terminating namespace report what blocks its deletion.
      zh: 处于 Terminating 状态的命名空间会在其状况中报告是什么阻止了删除。

- title: { en: Nodes, zh: 节点 }
  symptom: { en: The Pods are not moving., zh: Pod 没有迁移。 }
  deeper: [recovery, circuit-breaker, evictions]
  pictures:
    heartbeats: { step: 4, show: [Node, Pod shop/web] }
    zones: { step: 5, show: [Node zone-a-06, "limiter:0"] }
    dead-node: { step: 4, show: [Node, "timeline:lane:2"] }
    drain: { step: 3, show: [budget, panel] }
    zone-failure: { step: 4, show: [zone-] }
  # A newcomer who enters the course at one of these lessons goes on to another that needs no earlier chapter.
  shortcuts: { zones: zone-failure }
  # The main button on the last screen of these lessons is "Open your manifests".
  endsAtManifests: [zone-failure]
  objectives:
    - en: Work out the time from a node's last heartbeat to the eviction of its Pods.
      zh: 算出从节点最后一次心跳到其 Pod 被驱逐所需的时间。
    - en: Explain why a larger outage can cause fewer evictions.
      zh: 解释为什么更大的故障反而可能导致更少的驱逐。
    - en: Find out what blocks a drain, or the replacement of a Pod.
      zh: 查明是什么阻止了节点腾空或 Pod 的替换。
    - en: Predict which workloads recover from a zone failure.
      zh: 预测哪些工作负载能从可用区故障中恢复。
  recap:
    - en: A node that misses its heartbeats is tainted. Each Pod is evicted when its toleration expires.
      zh: 心跳中断的节点会被打上污点。每个 Pod 在其容忍时间到期后被驱逐。
    - en: Tainting is rate-limited per zone. It slows down or stops when too many nodes are unhealthy.
      zh: 打污点的速率按可用区限制。不健康的节点过多时，它会放慢或停止。
    - en: A Pod on a dead node stays Terminating, and a StatefulSet does not replace it until it is gone.
      zh: 宕机节点上的 Pod 会停留在 Terminating 状态，在它消失之前 StatefulSet 不会替换它。
    - en: A drain respects disruption budgets. Evictions for taints or node pressure do not.
      zh: 节点腾空遵守干扰预算，而污点或节点压力引起的驱逐不遵守。
    - en: A strict spread constraint can block the replacements for a failed zone. Running Pods do not move back when the zone returns.
      zh: 可用区故障后，严格的分布约束可能挡住替代的 Pod。可用区恢复时，运行中的 Pod 不会迁回。

- title: { en: Workloads, zh: 工作负载 }
  symptom: { en: "Why did it restart?", zh: 它为什么重启了？ }
  deeper: [deletion-expectations, hash-collisions]
  pictures:
    expectations: { step: 7, show: ["0:title:controller", "0:expectations"] }
    template-hash: { step: 4, show: [sum, name] }
    rollout: { step: 4, show: [frame, rollout] }
  objectives:
    - en: Explain how a ReplicaSet keeps the right number of Pods although its cache lags.
      zh: 解释 ReplicaSet 如何在缓存滞后时仍保持正确的 Pod 数量。
    - en: Predict which changes to a Deployment replace its Pods.
      zh: 预测对 Deployment 的哪些修改会替换它的 Pod。
    - en: Predict where a rolling update stops if its new Pods never become ready.
      zh: 预测新 Pod 始终无法就绪时，滚动更新会停在哪里。
  recap:
    - en: The ReplicaSet controller waits to observe its own creations and deletions before it scales again.
      zh: ReplicaSet 控制器要先观察到自己的创建和删除操作，才会再次扩缩。
    - en: Any change to the Pod template starts a rollout. A change to the number of replicas does not.
      zh: 对 Pod 模板的任何修改都会触发上线，修改副本数则不会。
    - en: A rolling update stays within maxSurge and maxUnavailable. The progress deadline reports a stuck one, and does not roll it back.
      zh: 滚动更新不会超出 maxSurge 和 maxUnavailable 的限制。进度期限只报告卡住的更新，不会将其回滚。

- title: { en: Your own controller, zh: 你自己的控制器 }
  # This puzzle takes the place of the incidents on the chapter's card.
  capstone: puzzles/whole-operator
  objectives:
    - en: Find the order of events that breaks a short reconciler.
      zh: 找出能让一段简短的调谐程序出错的事件顺序。
    - en: Use a finalizer so that no external resource is left behind.
      zh: 正确使用 finalizer，不遗留任何外部资源。
    - en: Write a reconciler that survives crashes, failed calls and a stale cache.
      zh: 编写能经受崩溃、调用失败和过期缓存的调谐程序。
  recap:
    - en: Add the finalizer before you create an external resource. Remove it only after the cleanup has succeeded.
      zh: 先添加 finalizer，再创建外部资源。只有清理成功后才移除它。
    - en: Any step can run twice, so make each one idempotent.
      zh: 任何步骤都可能执行两次，因此每一步都应当是幂等的。
    - en: The cache can be stale. Fixed names and conflict checks let the API server refuse a wrong write.
      zh: 缓存可能已经过期。固定的名称和冲突检查能让 API 服务器拒绝错误的写入。
