answer:
  en: A ReplicaSet deletes unscheduled, Pending and unready Pods first. Among ready Pods, the lowest `pod-deletion-cost` goes first, then Pods that share a node with more replicas, and then usually newer ones. To choose a Pod, lower its cost before you scale down.
  zh: ReplicaSet 先删除未调度、Pending 和未就绪的 Pod。在就绪的 Pod 中，`pod-deletion-cost` 最低的最先删除，其次是所在节点上副本较多的，再次通常是较新的。要指定某个 Pod，请在缩容之前降低它的删除开销。
figure: 3
check:
  say:
    en: "Compare the Pods' readiness, nodes and ages:"
    zh: 比较各个 Pod 的就绪状态、节点和年龄：
  command: kubectl get pods -n NAMESPACE -o wide
cases:
  - id: order
    question:
      en: Does a scale-down delete the oldest or the newest Pod?
      zh: 缩容时删除的是最旧的 Pod，还是最新的？
    asked:
      en: [which pod goes in a scale-down, scale in order, which pod does the HPA remove]
      zh: [缩容先删哪个 Pod, 缩容顺序, 缩容优先级]
    answer:
      en: It usually deletes a newer one, but only after it has compared the Pods' readiness, their deletion cost and the number of replicas on their nodes. Among Pods of about the same age, the choice is effectively random.
      zh: 通常删除较新的，但在此之前会先比较就绪状态、删除开销和所在节点上的副本数。年龄相近的 Pod 之间，选择实际上是随机的。
    section: ranking
  - id: specific-pod
    question:
      en: How do I remove a specific Pod when I scale down?
      zh: 缩容时如何删除指定的 Pod？
    asked:
      en: [choose which pod to terminate, keep a busy pod during scale down, scale down without killing active pods]
      zh: [指定 Pod 缩容, 缩容时保留某个 Pod]
    answer:
      en: Give it a lower `controller.kubernetes.io/pod-deletion-cost` annotation than the other Pods, whose default is 0, and then scale down. Do not delete it first, because the ReplicaSet would replace it.
      zh: 把它的 `controller.kubernetes.io/pod-deletion-cost` 注解设得比其他 Pod 低（默认值为 0），然后缩容。不要先删除它，否则 ReplicaSet 会创建替代的 Pod。
    fix: lower-cost
  - id: wrong-pod
    question:
      en: Why was the wrong Pod deleted, despite `pod-deletion-cost`?
      zh: 设置了 `pod-deletion-cost`，为什么还是删错了 Pod？
    asked:
      en: [pod-deletion-cost not working, scale down deleted a healthy pod]
      zh: [删除开销不生效, 缩容删掉了健康的 Pod]
    answer:
      en: Unscheduled, Pending and unready Pods go first whatever their cost, and the cost is compared only within one ReplicaSet. The controller also chooses from its cache, which may not yet show a recent annotation or change of readiness.
      zh: 无论开销是多少，未调度、Pending 和未就绪的 Pod 都会先被删除，而且开销只在同一个 ReplicaSet 内比较。此外，控制器根据缓存做选择，而刚添加的注解或刚变化的就绪状态可能还没有进入缓存。
    step: 3
  - id: statefulset
    question:
      en: Which Pod does a StatefulSet delete when it scales down?
      zh: StatefulSet 缩容时会删除哪个 Pod？
    answer:
      en: It deletes the Pods with the highest ordinals, and ignores `pod-deletion-cost`. If a Pod with a lower ordinal is faulty, delete that Pod to have it replaced.
      zh: 它删除序号最大的 Pod，并且不理会 `pod-deletion-cost`。如果出问题的是序号较小的 Pod，请删除该 Pod，让它被重建。
    fix: replace-pod
  - id: still-listed
    question:
      en: I scaled down, so why are the extra Pods still listed?
      zh: 已经缩容了，多余的 Pod 为什么还在？
    answer:
      en: If they are Terminating, the ReplicaSet has already deleted them and no longer counts them. They wait for their grace period, their kubelet or a finalizer.
      zh: 如果它们处于 Terminating，说明 ReplicaSet 已经删除了它们，不再把它们计算在内。它们在等待宽限期、kubelet 或 Finalizer。
    page: pod-termination
fixes:
  - id: see-choice
    title:
      en: See which Pods the controller deleted
      zh: 查看控制器删除了哪些 Pod
    say:
      en: Each `SuccessfulDelete` Event of the ReplicaSet names a Pod that the controller chose.
      zh: ReplicaSet 的每个 `SuccessfulDelete` 事件都指出一个被控制器选中的 Pod。
    commands:
      - kubectl events -n NAMESPACE --for replicaset/NAME
    risk:
      en: It only reads.
      zh: 这条命令只读取数据。
  - id: lower-cost
    title:
      en: Lower the Pod's deletion cost, and then scale down
      zh: 先降低 Pod 的删除开销，再缩容
    say:
      en: Check that the other Pods are ready and that no rollout is in progress. Annotate the Pod, wait a few seconds for the controller's cache, and set COUNT to one less than the current number of replicas. To keep a Pod instead, give it a positive cost.
      zh: 确认其他 Pod 都已就绪，且没有正在进行的上线。为 Pod 添加注解，等待几秒钟让控制器的缓存更新，再把 COUNT 设为当前副本数减一。如果想保留某个 Pod，就给它设置正的开销。
    commands:
      - kubectl annotate pod POD -n NAMESPACE controller.kubernetes.io/pod-deletion-cost=-1 --overwrite
      - kubectl scale deployment DEPLOYMENT -n NAMESPACE --replicas=COUNT
    risk:
      en: The cost is a preference, not a guarantee. If another Pod becomes unready, that Pod is deleted instead.
      zh: 开销只是一种偏好，并不是保证。如果另一个 Pod 变为未就绪，被删除的就会是那个 Pod。
  - id: replace-pod
    title:
      en: Replace the Pod without scaling down
      zh: 不缩容，只替换这个 Pod
    say:
      en: If one Pod is faulty and you still need as many replicas, delete it. Its controller creates another.
      zh: 如果某个 Pod 有问题，而你仍然需要同样多的副本，就直接删除它。它的控制器会再创建一个。
    commands:
      - kubectl delete pod POD -n NAMESPACE
    risk:
      en: You have one Pod fewer until the replacement is ready. If you also scale down before the controller has seen the deletion, it can delete a healthy Pod too.
      zh: 在替代的 Pod 就绪之前，会少一个 Pod。如果在控制器看到这次删除之前又进行缩容，它可能再删掉一个健康的 Pod。
steps:
  1:
    en: A ReplicaSet has three Pods. `web-a` is ready, `web-b` runs but is not ready, and `web-c` has just become ready. Watch events take 5 seconds here, so `web-c` is still Pending in the controller's cache.
    zh: 一个 ReplicaSet 有三个 Pod：`web-a` 已就绪，`web-b` 在运行但未就绪，`web-c` 刚刚就绪。这里的监视事件需要 5 秒才能到达，所以在控制器的缓存中，`web-c` 仍是 Pending。
  3:
    en: When `web` is scaled to 2, the controller ranks the Pods in its cache, and so deletes `web-c` instead of `web-b`. It records that it **expects** this deletion. The figure compares it with a hypothetical controller that keeps no such record. Both caches still count 3 Pods.
    zh: "`web` 缩容到 2 时，控制器给缓存中的 Pod 排序，于是删除了 `web-c` 而不是 `web-b`。它记下自己**预期**这次删除。图中把它与一个不做这种记录的假设控制器作对比。两边的缓存仍然数到 3 个 Pod。"
  5:
    en: An older event then reaches the cache, and shows `web-c` as ready. Without expectations, the next sync deletes `web-b` too, which leaves only one Pod. The real controller also counts 3, but it deletes nothing while it expects a deletion.
    zh: 随后，一个较早的事件到达缓存，显示 `web-c` 已就绪。没有预期时，下一次同步又删除了 `web-b`，只剩下一个 Pod。真实的控制器同样数到 3 个，但只要还在等待一次删除，它就不会再删。
  7:
    en: The controller can scale again as soon as it sees `web-c` Terminating, so a slow shutdown does not block it. The Pod's removal sends a second event, which is not counted again, because deletions are tracked **by name**.
    zh: 控制器一看到 `web-c` 进入 Terminating，就可以再次扩缩容，所以缓慢的终止不会阻塞它。Pod 被移除时会发出第二个事件，但不会被重复计数，因为删除是**按名称**跟踪的。
  8:
    en: Without expectations, the outcome would depend on the delay of the watch. Here the scale-down comes 2 seconds after `web-c` becomes ready, and any longer delay costs a second Pod.
    zh: 如果没有预期，结果就取决于监视的延迟。这里的缩容发生在 `web-c` 就绪 2 秒之后，延迟只要比这更长，就会多删一个 Pod。
  9: null
sections:
  - id: ranking
    heading:
      en: The order of deletion
      zh: 删除的顺序
    say:
      - en: The first rule that tells two Pods apart decides. A Pod without a node goes before one with a node. Pending goes before Unknown, and Unknown before Running. An unready Pod goes before a ready one. After that, the lower `controller.kubernetes.io/pod-deletion-cost` goes first.
        zh: 第一条能区分两个 Pod 的规则决定结果。没有节点的 Pod 先于已有节点的；Pending 先于 Unknown，Unknown 先于 Running；未就绪的先于就绪的。之后，`controller.kubernetes.io/pod-deletion-cost` 较低的先删除。
      - en: If the costs are equal, the controller prefers a Pod whose node has more replicas, then one that has been ready for a shorter time, then one with more restarts, and then a newer one. It compares times on a logarithmic scale, and orders Pods with similar times by UID.
        zh: 开销相同时，控制器依次优先选择所在节点上副本较多的、就绪时间较短的、重启次数较多的和较新的 Pod。时间按对数尺度比较，时间相近的 Pod 按 UID 排序。
related: [expectations, pod-termination, controller]
gallery: [self-healing]
incident: chat
