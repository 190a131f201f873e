answer:
  en: "By default, Kubernetes waits almost 6 minutes: about 50 seconds to mark a silent node NotReady, and 300 more in case it returns. It then evicts the Pods, and Deployments replace them on other nodes. A StatefulSet waits until its old Pod is removed."
  zh: 默认情况下，Kubernetes 会等待将近 6 分钟：约 50 秒后把没有心跳的节点标记为 NotReady，再等 300 秒看它能否恢复。之后 Pod 才被驱逐，由 Deployment 在其他节点上重建。StatefulSet 则要等到旧 Pod 被移除。
figure: 6
check:
  say:
    en: "The node's conditions and taints show how far this has progressed:"
    zh: 节点的状况和污点会显示进展到了哪一步：
  command: kubectl describe node NODE
cases:
  - id: still-waiting
    question:
      en: How long before Pods are rescheduled when a node goes down?
      zh: 节点宕机后，Pod 多久才会迁移到其他节点？
    asked:
      en: [pods still show Running on a dead node, pods not moved to another node, node lost power]
      zh: [Pod 为什么不会迁移到别的机器, 节点挂了 Pod 还是 Running, 节点故障后多久重新调度, 节点宕机后 Pod 的驱逐流程]
    messages:
      # pkg/controller/util/node/controller_utils.go
      - '«NodeNotReady»  Node is not ready'
    answer:
      en: It takes almost 6 minutes by default, and until then the Pods still show Running, because only their kubelet would report otherwise. Delete a Deployment's Pod to have it replaced now.
      zh: 默认需要将近 6 分钟。在此之前 Pod 仍显示为 Running，因为只有它的 kubelet 才会上报变化。删除 Deployment 的 Pod 可以让它立即被替换。
    fix: replace-now
  - id: silent-kubelet
    question:
      en: Why is my node NotReady, with the status Unknown?
      zh: 节点为什么是 NotReady，状况为 Unknown？
    asked:
      en: [node unreachable, kubelet not reporting, node not ready]
      zh: [节点失联, kubelet 停止上报状态, 节点一直 NotReady]
    messages:
      # recorded
      - 'NodeStatusUnknown   «Kubelet stopped posting node status».'
    answer:
      en: The control plane has seen no heartbeat for about 50 seconds, and cannot tell why. Check that the machine is on, that its kubelet runs, and that the kubelet can reach the API server.
      zh: 控制平面已有约 50 秒没有收到心跳，但无法得知原因。请检查机器是否开机、kubelet 是否在运行，以及 kubelet 能否连接 API 服务器。
    fix: inspect
  - id: faster-failover
    question:
      en: How do I make failover faster than 5 minutes?
      zh: 如何让故障转移快于 5 分钟？
    asked:
      en: [reduce the pod eviction timeout, reschedule pods faster after node failure, change tolerationSeconds]
      zh: [缩短 Pod 驱逐时间, 加快故障迁移, 修改默认的 300 秒容忍时间]
    answer:
      en: Give the Pod template its own tolerations for the `unreachable` and `not-ready` taints, with a smaller `tolerationSeconds`. With 30 seconds, the Pods are evicted about 80 seconds after the failure.
      zh: 在 Pod 模板中为 `unreachable` 和 `not-ready` 污点设置容忍度，并使用较小的 `tolerationSeconds`。设为 30 秒时，Pod 会在故障约 80 秒后被驱逐。
    fix: shorten-toleration
  - id: eviction-timeout
    question:
      en: Why does `--pod-eviction-timeout` have no effect?
      zh: 为什么 `--pod-eviction-timeout` 不起作用？
    asked:
      en: [pod-eviction-timeout is ignored or not working, kube-controller-manager flag for the eviction timeout]
      zh: [pod-eviction-timeout 设置后不生效, pod-eviction-timeout 参数无效或被忽略, kube-controller-manager 的驱逐超时参数]
    messages:
      # github.com/spf13/pflag, flag.go
      - 'unknown flag: --pod-eviction-timeout'
    answer:
      en: Taint-based evictions never used this flag, and Kubernetes 1.27 removed it, so the controller manager no longer starts with it. Each Pod's `tolerationSeconds` for the `unreachable` and `not-ready` taints decides when it is evicted, and the default is 300.
      zh: 基于污点的驱逐从不使用这个参数，Kubernetes 1.27 已将它移除，因此带着它的控制器管理器将无法启动。Pod 何时被驱逐，取决于它对 `unreachable` 和 `not-ready` 污点的 `tolerationSeconds`，默认值为 300。
    fix: shorten-toleration
  - id: never-evicted
    question:
      en: Why are the Pods still not evicted after 6 minutes?
      zh: 过了 6 分钟，Pod 为什么还没有被驱逐？
    asked:
      en: [pods never leave a NotReady node, DaemonSet pod stays on a dead node]
      zh: [Pod 一直留在故障节点上, DaemonSet 的 Pod 不被驱逐]
    answer:
      en: If the node has a `NoExecute` taint, the Pod tolerates it for longer or forever, as a DaemonSet's Pod does. If it has only `NoSchedule`, the node controller is holding back, usually because many nodes are NotReady.
      zh: 如果节点带有 `NoExecute` 污点，说明 Pod 的容忍时间更长或没有时限，DaemonSet 的 Pod 就是如此。如果只有 `NoSchedule`，说明节点控制器暂缓了驱逐，通常是因为许多节点同时 NotReady。
    fix: inspect
  - id: not-replaced
    question:
      en: The Pod was evicted, so why is there no replacement?
      zh: Pod 已被驱逐，为什么没有替代的 Pod？
    asked:
      en: [evicted from a failed node but not recreated]
      zh: [驱逐后 Pod 没有重建]
    answer:
      en: A StatefulSet needs the old Pod's name, which stays taken until someone confirms that the Pod has stopped. A Pod without a controller is never replaced.
      zh: StatefulSet 需要旧 Pod 的名称，而在有人确认该 Pod 已停止之前，名称一直被占用。没有控制器的 Pod 则永远不会被替换。
    page: dead-node
  - id: move-back
    question:
      en: Why do Pods not move back to a repaired node?
      zh: 节点恢复后，Pod 为什么不迁移回来？
    asked:
      en: [rebalance pods after a node recovers, new node stays empty, redistribute pods across nodes]
      zh: [节点恢复后 Pod 不会自动迁回, 重新平衡 Pod, 新节点上没有 Pod]
    answer:
      en: Kubernetes never moves a running Pod, because the scheduler places each Pod only once. Run `kubectl rollout restart` to create new Pods, which can use the repaired node. With the `Recreate` strategy, that causes an outage.
      zh: Kubernetes 从不移动正在运行的 Pod，因为调度器对每个 Pod 只调度一次。运行 `kubectl rollout restart` 创建新的 Pod，它们就可以使用修好的节点。如果策略是 `Recreate`，这会造成服务中断。
    fix: rebalance
fixes:
  - id: inspect
    title:
      en: Check the node and the tolerations
      zh: 检查节点和容忍度
    say:
      en: List the node's Pods, and read how long each one tolerates the taint. A matching toleration without `tolerationSeconds` never expires. If you bring the kubelet back before that time is over, the eviction is cancelled.
      zh: 列出节点上的 Pod，查看各自能容忍污点多久。匹配的容忍度如果没有 `tolerationSeconds`，就永不过期。只要在到期之前恢复 kubelet，驱逐就会取消。
    commands:
      - kubectl get pods -A -o wide --field-selector spec.nodeName=NODE
      - kubectl get pod POD -n NAMESPACE -o jsonpath='{.spec.tolerations}'
    risk:
      en: These commands only read.
      zh: 这些命令只读取信息。
  - id: rebalance
    title:
      en: Restart the workload after the repair
      zh: 节点修好后重启工作负载
    say:
      en: When the node is Ready again, [restart the Deployment](template-hash#fix-restart). That replaces its Pods, and the scheduler places each new one.
      zh: 节点重新就绪后，请[重启 Deployment](template-hash#fix-restart)。它的 Pod 会被替换，每个新 Pod 都由调度器重新安排。
    risk:
      en: Every Pod of the Deployment is replaced, and an even spread is not guaranteed. With the `Recreate` strategy, they all stop at once, and the application is down.
      zh: Deployment 的所有 Pod 都会被替换，而且不保证分布均匀。如果策略是 `Recreate`，它们会同时停止，应用随之中断。
  - id: shorten-toleration
    title:
      en: Shorten the tolerations
      zh: 缩短容忍时间
    say:
      en: Add these tolerations to the workload's Pod template. They take the place of the default 300 seconds in new Pods. The 50 seconds that detection takes are set for the whole cluster, by the controller manager's `--node-monitor-grace-period`.
      zh: 把这些容忍度加入工作负载的 Pod 模板，它们会在新的 Pod 中取代默认的 300 秒。发现故障所需的 50 秒是整个集群的设置，由控制器管理器的 `--node-monitor-grace-period` 决定。
    manifest: |
      spec:
        template:
          spec:
            tolerations:
              - key: node.kubernetes.io/unreachable
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 30
              - key: node.kubernetes.io/not-ready
                operator: Exists
                effect: NoExecute
                tolerationSeconds: 30
    risk:
      en: Changing the template starts a rollout. Afterwards, a reboot or a short network fault can be enough to evict the Pods. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 修改模板会触发一次上线。此后，一次重启或短暂的网络故障就可能导致 Pod 被驱逐。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: replace-now
    title:
      en: Delete the Pod to replace it now
      zh: 删除 Pod，让它立即被替换
    say:
      en: A Deployment creates a replacement as soon as the old Pod is Terminating, but a StatefulSet does not. `--wait=false` keeps kubectl from waiting for the silent kubelet.
      zh: 旧 Pod 一进入 Terminating，Deployment 就会创建替代的 Pod，但 StatefulSet 不会。`--wait=false` 让 kubectl 不必等待失联的 kubelet。
    commands:
      - kubectl delete pod POD -n NAMESPACE --wait=false
    risk:
      en: Disruption budgets do not limit a deletion. The old container may still run on an unreachable node, and the old Pod stays Terminating. A Pod without a controller is not replaced.
      zh: 干扰预算不限制删除操作。旧容器可能仍在失联的节点上运行，旧 Pod 也会一直处于 Terminating。没有控制器的 Pod 不会被替换。
steps:
  2:
    en: When `node-1` loses power, its kubelet cannot report the failure. After 50 seconds without a heartbeat (40 before Kubernetes 1.32), the controller sets the node's *Ready condition* to Unknown, which kubectl prints as NotReady. It cannot tell a dead node from an unreachable one.
    zh: "`node-1` 断电时，它的 kubelet 无法上报故障。50 秒（Kubernetes 1.32 之前为 40 秒）没有心跳后，控制器把节点的 *Ready 状况*设为 Unknown，kubectl 把它显示为 NotReady。控制器分不清节点是宕机还是失联。"
  4:
    en: Each toleration counts down from the taint. `api` has 60 seconds, so it is evicted first. `web` has the default of 300 seconds, and `agent` has no limit. Heartbeats that return in time remove the taint and cancel the evictions.
    zh: 每个容忍度都从添加污点时开始倒计时。`api` 只有 60 秒，因此最先被驱逐；`web` 是默认的 300 秒；`agent` 则没有时限。如果心跳及时恢复，污点会被移除，驱逐也随之取消。
  6:
    en: "`web` is evicted almost **6 minutes** after the failure, and only then does its ReplicaSet start a replacement on `node-2`. `api` has no such owner, so nothing replaces it. Both evicted Pods stay Terminating beyond their grace periods, because the kubelet must confirm that their containers have stopped. They are removed when the kubelet returns, or when you delete the Node of a machine that is off."
    zh: "`web` 在故障发生将近 **6 分钟**后被驱逐，它的 ReplicaSet 直到那时才在 `node-2` 上启动替代的 Pod。`api` 没有这样的属主，所以不会被替换。即使宽限期已过，两个被驱逐的 Pod 仍处于 Terminating，因为必须由 kubelet 确认容器已经停止。等 kubelet 恢复，或者你在机器关机后删除 Node，它们才会被移除。"
  7: null
related: [dead-node, zones, evictions, drain]
gallery: [node-failure, taint-eviction]
incident: checkout
