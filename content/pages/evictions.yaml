answer:
  en: Evicted means that the kubelet stopped the Pod, usually because its node ran short of memory or disk. OOMKilled means that the kernel killed a container, usually at its memory limit. A drain or a taint deletes the Pod instead.
  zh: Evicted 表示 kubelet 停止了 Pod，通常是因为节点的内存或磁盘不足。OOMKilled 表示内核杀死了某个容器，通常是因为它达到了内存上限。腾空或污点则会直接删除 Pod。
figure: 3
check:
  say:
    en: "Read the Pod's Reason and Message, and each container's Last State:"
    zh: 查看 Pod 的 Reason 和 Message，以及各容器的 Last State：
  command: kubectl describe pod POD -n NAMESPACE
cases:
  - id: node-memory
    question:
      en: Why was my Pod evicted for memory, although it was under its limit?
      zh: Pod 没有超过内存上限，为什么还是被驱逐了？
    asked:
      en: [pod evicted under MemoryPressure, pods keep getting evicted]
      zh: [节点内存不足 Pod 被驱逐, Pod 一直被驱逐]
    messages:
      # pkg/kubelet/eviction/helpers.go
      - 'The node was «low on resource: memory».'
      # pkg/kubelet/eviction/helpers.go
      - 'Container web was using 400Mi, request is 100Mi, «has larger consumption of memory».'
    answer:
      en: The node ran short of memory, and the kubelet starts with Pods that use more than they *request*, whatever their limits are. Raise the memory request to what the Pod really uses.
      zh: 节点的内存不足，而 kubelet 会先驱逐用量超过*请求量*的 Pod，与上限无关。请把内存请求量提高到 Pod 的实际用量。
    fix: raise-request
  - id: node-disk
    question:
      en: Why was my Pod evicted for ephemeral storage?
      zh: Pod 为什么因为临时存储而被驱逐？
    asked:
      en: [pod evicted under DiskPressure, node disk full]
      zh: [磁盘压力导致驱逐, 节点磁盘满了]
    messages:
      # pkg/kubelet/eviction/helpers.go
      - 'The node was «low on resource: ephemeral-storage».'
      # pkg/kubelet/eviction/helpers.go
      - '«Pod ephemeral local storage usage exceeds the total limit» of containers 1Gi.'
      # pkg/kubelet/eviction/helpers.go
      - '«Usage of EmptyDir volume» "cache" «exceeds the limit» "1Gi".'
    answer:
      en: If the message says that the node was low on it, the node's disk is nearly full of logs, `emptyDir` volumes, images or the containers' own files. Free space on the node, and request `ephemeral-storage` for Pods that write a lot. If the message names a limit, the Pod exceeded its own `ephemeral-storage` limit or an `emptyDir`'s `sizeLimit`, so raise that limit or write less.
      zh: 如果消息说节点的临时存储不足，说明节点的磁盘快被日志、`emptyDir` 卷、镜像或容器自己的文件占满了。请清理节点的空间，并为写入量大的 Pod 请求 `ephemeral-storage`。如果消息提到上限，则是 Pod 超过了自己的 `ephemeral-storage` 上限或 `emptyDir` 的 `sizeLimit`，请提高该上限或减少写入。
    fix: request-storage
  - id: oom-killed
    question:
      en: Why is my container OOMKilled, although the node has free memory?
      zh: 节点还有空闲内存，容器为什么被 OOMKilled？
    asked:
      en: [out of memory with exit code 137, container keeps restarting after OOM]
      zh: [容器内存溢出 退出码 137, 容器因 OOM 一直重启]
    messages:
      # pkg/kubelet/kuberuntime/helpers.go
      - 'OOMKilled'
    answer:
      en: The container reached its own memory limit, so the kernel killed it, and it restarts in the same Pod if its restart policy allows. Raise the limit or use less memory; if the container was below its limit, the node itself ran out.
      zh: 容器达到了自己的内存上限，被内核杀死；只要重启策略允许，它就会在同一个 Pod 中重启。请提高上限或减少用量；如果容器并未达到上限，则是节点本身的内存耗尽了。
    fix: raise-limit
  - id: deleted
    question:
      en: My Pod disappeared, so who evicted it?
      zh: Pod 不见了，是谁驱逐了它？
    asked:
      en: [pod deleted without Evicted status, DisruptionTarget condition, why was my pod recreated]
      zh: [Pod 莫名其妙被删除, 查看 Pod 被驱逐的原因]
    messages:
      # recorded
      - 'Eviction API: evicting'
      # recorded
      - 'Taint manager: deleting due to NoExecute taint'
      # recorded
      - '«Marking for deletion Pod» apps/probe'
    answer:
      en: "`EvictionByEvictionAPI` means a drain or another client of the Eviction API. `DeletionByTaintManager` and the event `TaintManagerEviction` mean a `NoExecute` taint, such as that of a failed node."
      zh: "`EvictionByEvictionAPI` 表示腾空或 Eviction API 的其他客户端。`DeletionByTaintManager` 和 `TaintManagerEviction` 事件表示 `NoExecute` 污点，例如故障节点上的污点。"
    fix: find-cause
  - id: budget-ignored
    question:
      en: Why did my PodDisruptionBudget not prevent the eviction?
      zh: PodDisruptionBudget 为什么没能阻止驱逐？
    asked:
      en: [pdb ignored, pod evicted despite a pdb]
      zh: [PDB 不生效, 配置了干扰预算仍被驱逐]
    answer:
      en: A budget stops only clients of the Eviction API, such as a drain. Node pressure, `NoExecute` taints and OOM kills ignore it.
      zh: 预算只能拦住使用 Eviction API 的客户端，例如腾空。节点压力、`NoExecute` 污点和 OOM 都不考虑预算。
    step: 8
  - id: longer-toleration
    question:
      en: Why was my Pod evicted, although I raised its `tolerationSeconds`?
      zh: 已经调大了 `tolerationSeconds`，Pod 为什么还是被驱逐？
    asked:
      en: [increasing or updating tolerationSeconds does not postpone or delay the eviction, a longer toleration is ignored or has no effect, extend the toleration of a running pod]
      zh: [修改 tolerationSeconds 不生效, 延长容忍时间不能推迟驱逐, 增加容忍时间后仍按原来的时间驱逐]
    answer:
      en: An eviction that is already scheduled keeps its deadline, whether you raise or lower `tolerationSeconds`. The new value counts only for a later eviction. To cancel this one, remove the `NoExecute` taint or its cause, or remove `tolerationSeconds` from the Pod's toleration, which then never expires.
      zh: 已经安排好的驱逐会保持原来的截止时间，调大或调小 `tolerationSeconds` 都不会改变它，新的值只对以后的驱逐有效。要取消这次驱逐，请移除 `NoExecute` 污点或消除它的起因，或者从 Pod 的容忍度中删除 `tolerationSeconds`，使它永不过期。
    page: heartbeats
  - id: evicted-remains
    question:
      en: Will an Evicted Pod start again?
      zh: Evicted 状态的 Pod 还会重新启动吗？
    asked:
      en: [Evicted pod does not restart]
      zh: [Evicted 的 Pod 不会恢复]
    answer:
      en: An Evicted Pod has failed for good, and its controller, if it has one, creates another. A ReplicaSet leaves the old object as a record, which you can delete after you have read its message. A StatefulSet or DaemonSet deletes it, so read the Pod's events instead.
      zh: Evicted 的 Pod 已经永久失败；如果它有控制器，控制器会另建一个。ReplicaSet 会把旧对象作为记录保留，看过其中的消息之后就可以删除。StatefulSet 或 DaemonSet 则会删除它，所以请改为查看 Pod 的事件。
    page: cleanup
fixes:
  - id: find-cause
    title:
      en: Find out what removed the Pod
      zh: 查明是谁移除了 Pod
    say:
      en: While the Pod exists, its `DisruptionTarget` condition names the cause. Its events outlast it, by default for an hour.
      zh: 只要 Pod 还存在，它的 `DisruptionTarget` 状况就会注明原因。Pod 消失后事件仍会保留，默认一小时。
    commands:
      - kubectl get pod POD -n NAMESPACE -o jsonpath='{.status.conditions[?(@.type=="DisruptionTarget")]}'
      - kubectl events -n NAMESPACE --for pod/POD
    risk:
      en: These commands only read.
      zh: 这些命令只读取信息。
  - id: raise-request
    title:
      en: Request the memory that the Pod uses
      zh: 按实际用量请求内存
    say:
      en: Set SIZE to the container's usual peak, such as `512Mi`. The scheduler reserves that much, and the kubelet evicts Pods within their requests last.
      zh: 把 SIZE 设为容器通常的峰值，例如 `512Mi`。调度器会预留这么多内存，而 kubelet 最后才驱逐未超过请求量的 Pod。
    commands:
      - kubectl set resources deployment DEPLOYMENT -n NAMESPACE -c CONTAINER --requests=memory=SIZE
    risk:
      en: This starts a rollout, and the new Pods stay Pending if no node has room. A request above the limit is refused. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 这会触发上线；如果没有节点放得下，新的 Pod 会一直 Pending。高于上限的请求量会被拒绝。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: request-storage
    title:
      en: Request the disk space that the Pod uses
      zh: 按实际用量请求磁盘空间
    say:
      en: Set SIZE to what the container writes, such as `2Gi`, so that the scheduler takes it into account. By default, the kubelet on Linux acts when less than 10% of the node's filesystem, or 15% of the image filesystem, is free. A request does not help a Pod that exceeded its own limit. In that case, raise `ephemeral-storage` under the container's `limits`, or the volume's `sizeLimit`.
      zh: 把 SIZE 设为容器的写入量，例如 `2Gi`，调度器就会把它考虑在内。默认情况下，当节点文件系统的可用空间低于 10%，或镜像文件系统低于 15% 时，Linux 上的 kubelet 就会采取行动。如果 Pod 超过的是自己的上限，设置请求量没有用。这时请提高容器 `limits` 中的 `ephemeral-storage`，或者卷的 `sizeLimit`。
    commands:
      - kubectl set resources deployment DEPLOYMENT -n NAMESPACE -c CONTAINER --requests=ephemeral-storage=SIZE
    risk:
      en: This starts a rollout, and the new Pods stay Pending if no node has room. A request frees no space, and does not stop files from growing. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 这会触发上线；如果没有节点放得下，新的 Pod 会一直 Pending。请求量既不会释放空间，也不能阻止文件继续增长。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: raise-limit
    title:
      en: Raise the memory limit
      zh: 提高内存上限
    say:
      en: Use this for a container that is OOMKilled at its limit. Raise the request with it, so that the node reserves the memory.
      zh: 适用于达到上限而被 OOMKilled 的容器。请同时提高请求量，让节点预留这些内存。
    commands:
      - kubectl set resources deployment DEPLOYMENT -n NAMESPACE -c CONTAINER --requests=memory=SIZE --limits=memory=SIZE
    risk:
      en: This starts a rollout, and needs a node with room. If the application leaks memory, it only delays the next kill. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 这会触发上线，并且需要有余量的节点。如果应用存在内存泄漏，这只会推迟下一次被杀。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
steps:
  2:
    en: "`db` grows to 680Mi and `web-a` to 400Mi, which together is more than `node-1` has. The kubelet starts with the Pods that exceed their requests. Among them, it takes the lowest priority, and then the largest excess. `db` uses the most, but stays within its request."
    zh: "`db` 用到了 680Mi，`web-a` 用到了 400Mi，两者之和超过了 `node-1` 的内存。kubelet 先处理超过请求量的 Pod，其中优先级最低的在前，然后是超出最多的。`db` 用得最多，但没有超过自己的请求量。"
  4:
    en: "`web-b` grows to 600Mi, past its limit, on a node with memory to spare. The kubelet evicts Pods only when the node runs short. A limit is enforced by the kernel instead."
    zh: "`web-b` 用到了 600Mi，超过了上限，而它的节点还有富余的内存。kubelet 只在节点内存不足时才驱逐 Pod，上限则由内核执行。"
  5:
    en: The kernel kills the container, and the kubelet **restarts it in the same Pod**. The Pod shows a restart count, and the container's last state has the reason `OOMKilled`. A drain is a third way to lose a container. Here, the budget needs every `web` Pod, so it has to be relaxed before `node-2` can be drained.
    zh: 内核杀死容器，kubelet **在同一个 Pod 中重启它**。Pod 会显示重启次数，容器上一次状态的原因是 `OOMKilled`。腾空是容器消失的第三种方式。这里的预算需要全部 `web` Pod，所以要先放宽它，才能腾空 `node-2`。
  7:
    en: When `node-3` fails, it gets a **NoExecute taint**, which `web-c` tolerates for 30 seconds. The budget has no Pod to spare.
    zh: "`node-3` 故障后会得到一个 **NoExecute 污点**，`web-c` 可以容忍它 30 秒。此时预算没有富余的 Pod。"
  8:
    en: "`web-c` is evicted anyway, because the controller that evicts for taints sends a plain deletion. The Pod's `DisruptionTarget` condition has the reason `DeletionByTaintManager`. On a dead node, the Pod stays Terminating."
    zh: "`web-c` 仍然会被驱逐，因为因污点而驱逐的控制器发送的是普通的删除请求。Pod 的 `DisruptionTarget` 状况的原因是 `DeletionByTaintManager`。在故障节点上，Pod 会一直处于 Terminating。"
  9:
    en: On `node-1`, where `db` uses 680Mi of 1024Mi, the memory that `web-a` uses decides whether it keeps running, is evicted, or has its container restarted.
    zh: 在 `node-1` 上，`db` 用掉了 1024Mi 中的 680Mi。`web-a` 的用量决定了它是继续运行、被驱逐，还是容器被重启。
  10: null
related: [drain, heartbeats, cleanup]
gallery: [taint-eviction, budget-drain]
incident: reports
