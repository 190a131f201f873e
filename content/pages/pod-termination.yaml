asked:
  en: [pod stuck terminating, cannot delete a pod]
  zh: [Pod 一直 Terminating, Pod 删不掉]
answer:
  en: A deleted Pod waits for its grace period, for its kubelet to confirm that it has stopped, and for its finalizers. Only the grace period ends by itself. If the Pod stays longer, check its node and its finalizers.
  zh: 被删除的 Pod 要等宽限期结束，等 kubelet 确认它已经停止，还要等它的 Finalizer 被移除。其中只有宽限期会自行结束。如果过了宽限期 Pod 还在，请检查它的节点和 Finalizer。
figure: 4
check:
  say:
    en: "Read `deletionTimestamp`, `deletionGracePeriodSeconds` and `finalizers`:"
    zh: 查看 `deletionTimestamp`、`deletionGracePeriodSeconds` 和 `finalizers`：
  command: kubectl get pod POD -n NAMESPACE -o yaml
cases:
  - id: grace-period
    question: { en: "Why does deleting a Pod take 30 seconds or longer?", zh: 为什么删除 Pod 要等 30 秒甚至更久？ }
    asked:
      en: [kubectl delete pod is slow, container ignores SIGTERM, terminationGracePeriodSeconds]
      zh: [删除 Pod 很慢, 容器收不到 SIGTERM, Pod 优雅终止时间]
    answer:
      en: If `deletionTimestamp` is in the future, the Pod is in its grace period, which is 30 seconds by default. Wait until its containers exit, or until the kubelet kills them at that time.
      zh: 如果 `deletionTimestamp` 还没到，Pod 就处于宽限期内，默认是 30 秒。请等待容器退出，或者等 kubelet 到时强行终止它们。
    fix: wait
  - id: silent-kubelet
    question: { en: "My Pod is Terminating forever, and its node is NotReady", zh: Pod 一直处于 Terminating，节点是 NotReady }
    asked:
      en: [pod won't delete while the node is down, kubectl delete pod hangs, the old pod stays Terminating after it moved to a new node]
      zh: [节点宕机后 Pod 删不掉, kubectl delete pod 卡住]
    answer:
      en: The kubelet must confirm that the containers have stopped, and it cannot be reached. Bring the node back, or make sure that the machine is off and then force the deletion.
      zh: 必须由 kubelet 确认容器已经停止，而它失联了。请恢复节点，或者确认机器已经关机后再强制删除。
    fix: repair-node
  - id: cannot-stop
    question: { en: "My Pod is stuck in Terminating, although its node is Ready", zh: 节点是 Ready 的，Pod 却卡在 Terminating }
    asked:
      en: [kubelet cannot kill the container, pod terminating because a volume won't unmount]
      zh: [kubelet 无法停止容器, 卷卸载不掉导致 Pod 无法删除]
    messages:
      # pkg/kubelet/kubelet.go and pkg/kubelet/events/event.go
      - 'FailedKillPod  «error killing pod»'
    answer:
      en: If `deletionTimestamp` has passed and `deletionGracePeriodSeconds` is not 0, the kubelet has not finished stopping the containers or unmounting the volumes. Look for the error in the Pod's events and the kubelet's log.
      zh: 如果 `deletionTimestamp` 已过，而 `deletionGracePeriodSeconds` 不是 0，说明 kubelet 还没能停止容器或卸载卷。请在 Pod 的事件和 kubelet 的日志中查找错误。
    fix: repair-node
  - id: finalizer
    question: { en: "Why won't my Pod go away, even with --force?", zh: 为什么加了 --force，Pod 还是删不掉？ }
    asked:
      en: [force delete pod does not work, deleted pod stays Completed or Error, pod has a finalizer]
      zh: [强制删除 Pod 无效, 删除后 Pod 一直显示 Completed 或 Error, Pod 带有 Finalizer 无法删除]
    answer:
      en: The Pod has a finalizer, which `--force` does not remove. Repair the controller that the finalizer belongs to, or remove the finalizer if that controller is gone for good.
      zh: Pod 带有 Finalizer，而 `--force` 不会移除它。请修复负责这个 Finalizer 的控制器；如果该控制器不会再回来，就移除这个 Finalizer。
    fix: remove-finalizer
  - id: lost-requests
    question: { en: "Why are requests lost while a Pod shuts down?", zh: 为什么 Pod 关闭时会丢请求？ }
    asked:
      en: [502 or connection refused during a rolling update, terminating pod still receives traffic, graceful shutdown with preStop sleep]
      zh: [滚动更新时出现 502 或连接被拒绝, Terminating 的 Pod 仍然收到流量, 用 preStop 实现优雅下线]
    answer:
      en: The kubelet starts to stop the Pod at the same time as its endpoint is marked as not ready, so requests can still arrive after SIGTERM. Delay the signal with a `preStop` hook, and finish open requests before you exit.
      zh: kubelet 开始停止 Pod 与端点被标记为未就绪是同时进行的，所以 SIGTERM 之后仍可能有请求到达。请用 `preStop` 回调推迟这个信号，并在退出前处理完已有的请求。
    section: endpoints
  - id: statefulset
    question: { en: "Is it safe to force delete a StatefulSet's Pod?", zh: 强制删除 StatefulSet 的 Pod 安全吗？ }
    answer:
      en: It is safe only if you know that the container has stopped. Forcing frees the Pod's name, so a second copy can start while the first still runs.
      zh: 只有确知容器已经停止才安全。强制删除会空出 Pod 的名称，于是第一个副本还在运行时，第二个就可能启动。
    page: dead-node
fixes:
  - id: wait
    title: { en: Wait for the grace period, zh: 等待宽限期结束 }
    say:
      en: "`deletionTimestamp` is the time at which the grace period ends, not the time of the request. If it is still ahead, nothing is stuck."
      zh: "`deletionTimestamp` 是宽限期结束的时间，而不是发出请求的时间。如果这个时间还没到，就没有什么被卡住。"
    commands:
      - kubectl wait --for=delete pod POD -n NAMESPACE --timeout=5m
    risk: { en: It only reads., zh: 这条命令只读取数据。 }
  - id: repair-node
    title: { en: Let the kubelet finish, zh: 让 kubelet 完成删除 }
    say:
      en: Find the Pod's node. If it is NotReady, restore its power, its network or its kubelet. If it is Ready, read the Pod's events and the kubelet's log, and repair what they report. The kubelet then finishes the deletion by itself.
      zh: 找到 Pod 所在的节点。如果它是 NotReady，请恢复它的电源、网络或 kubelet。如果它是 Ready，请查看 Pod 的事件和 kubelet 的日志，并修复其中报告的问题。之后 kubelet 会自行完成删除。
    commands:
      - kubectl get pod POD -n NAMESPACE -o wide
      - kubectl get node NODE
      - kubectl events -n NAMESPACE --for pod/POD
    risk:
      en: The commands only read. If you restart the kubelet or the container runtime, the grace period starts again. If the Pod's claim or namespace is Terminating, the data can go with the Pod, so first [protect the volumes](claims#fix-retain).
      zh: 这些命令只读取数据。如果重启 kubelet 或容器运行时，宽限期会重新开始计算。如果 Pod 的 PVC 或命名空间处于 Terminating，数据可能随 Pod 一起消失，所以请先[保护卷](claims#fix-retain)。
  - id: remove-finalizer
    title: { en: Remove the Pod's finalizer, zh: 移除 Pod 的 Finalizer }
    say:
      en: If `deletionGracePeriodSeconds` is 0, only finalizers keep the Pod. List them, and check whether their controllers run. If one is gone for good, [remove only its finalizer](finalizers#fix-remove-finalizer).
      zh: 如果 `deletionGracePeriodSeconds` 是 0，留住 Pod 的就只有 Finalizer。请列出它们，并检查对应的控制器是否在运行。如果某个控制器不会再回来，就[只移除它的 Finalizer](finalizers#fix-remove-finalizer)。
    commands:
      - kubectl get pod POD -n NAMESPACE -o jsonpath='{.metadata.finalizers}'
    risk:
      en: The cleanup that the finalizer stands for is skipped, so you have to do it yourself. If the Pod's claim or namespace is Terminating, the data can go with the Pod, so first [protect the volumes](claims#fix-retain).
      zh: 这个 Finalizer 所代表的清理工作会被跳过，需要你自己完成。如果 Pod 的 PVC 或命名空间处于 Terminating，数据可能随 Pod 一起消失，所以请先[保护卷](claims#fix-retain)。
  - id: force
    title: { en: Force the deletion, zh: 强制删除 }
    say:
      en: Use this when the kubelet will not return, and you know that the machine is off. The API server then does not wait for the kubelet's confirmation. This does not detach the Pod's volumes, so if it has any, [mark the node as out of service](dead-node#fix-out-of-service) instead.
      zh: 只有在 kubelet 不会再恢复，并且你确知机器已经关机时才这样做。此后 API 服务器不再等待 kubelet 的确认。这不会解除卷的挂接，所以如果 Pod 带有卷，请改为[把节点标记为停止服务](dead-node#fix-out-of-service)。
    commands:
      - kubectl delete pod POD -n NAMESPACE --force --grace-period=0
    risk:
      en: On an unreachable node, the containers can keep running. A StatefulSet then starts a second copy, which can corrupt the data. If the Pod's claim or namespace is Terminating, the data can go with the Pod, so first [protect the volumes](claims#fix-retain).
      zh: 在失联的节点上，容器可能继续运行。StatefulSet 随后会启动第二个副本，这可能损坏数据。如果 Pod 的 PVC 或命名空间处于 Terminating，数据可能随 Pod 一起消失，所以请先[保护卷](claims#fix-retain)。
steps:
  1:
    en: A deleted Pod can stay Terminating for seconds, or forever. Each of these Pods gets 30 seconds to shut down, which is its *grace period*. `report` also has a finalizer, whose operator was uninstalled. `db` runs on `node-2`, which loses its network.
    zh: 被删除的 Pod 可能只在 Terminating 状态停留几秒，也可能永远停留。这些 Pod 各有 30 秒用来关闭，这就是*宽限期*。`report` 还带有一个 Finalizer，负责它的 Operator 已被卸载。`db` 运行在 `node-2` 上，这个节点的网络随后中断。
  2:
    en: A Pod is removed once its kubelet has confirmed that it stopped, and it has no finalizer left. After a minute, all three Pods are deleted, and become Terminating.
    zh: 只有 kubelet 确认 Pod 已经停止，并且它不再有 Finalizer，Pod 才会被移除。一分钟后，三个 Pod 都被删除，进入 Terminating 状态。
  5:
    en: To tell these waits apart, read the Pod's `deletionGracePeriodSeconds`. The kubelet sets this field to 0 when the containers have stopped, as it has done for `report`. kubectl lists such a Pod as `Completed` or `Error`. For `db`, the value is still 30, so the kubelet has not confirmed anything.
    zh: 要区分这两种等待，可以查看 Pod 的 `deletionGracePeriodSeconds`。容器停止后，kubelet 会把这个字段设为 0，`report` 就是这样。kubectl 会把这样的 Pod 显示为 `Completed` 或 `Error`。`db` 的值仍是 30，说明 kubelet 还没有做出任何确认。
  6:
    en: A forced deletion sets the grace period to 0, and so takes the place of the kubelet's confirmation. It has no effect on finalizers.
    zh: 强制删除把宽限期设为 0，从而取代了 kubelet 的确认。它对 Finalizer 没有任何作用。
  9: null
sections:
  - id: signals
    heading: { en: "The kubelet runs preStop, then sends SIGTERM, then SIGKILL", zh: kubelet 先执行 preStop，再发送 SIGTERM，最后是 SIGKILL }
    say:
      - en: When the kubelet sees the deletion, it runs the container's `preStop` hook, if there is one. After the hook, the container runtime sends SIGTERM to process 1 of the container, unless the image names another `STOPSIGNAL`. Whatever still runs at the end of the grace period gets SIGKILL.
        zh: kubelet 看到删除后，会先执行容器的 `preStop` 回调（如果有的话）。回调结束后，容器运行时向容器的 1 号进程发送 SIGTERM，除非镜像通过 `STOPSIGNAL` 指定了别的信号。宽限期结束时仍在运行的进程会收到 SIGKILL。
      - en: The hook and the shutdown share one grace period. A hook that is still running at its end gets only 2 more seconds. If a Pod always takes its whole grace period, check that process 1 handles the signal, or passes it on to your application.
        zh: 回调和关闭过程共用同一个宽限期。宽限期结束时如果回调还在运行，只会再多得到 2 秒。如果某个 Pod 总是用完整个宽限期，请检查 1 号进程是否处理了这个信号，或者把它转发给了你的应用。
      - en: Sidecar containers, which are init containers with the restart policy `Always`, get SIGTERM only after the main containers have exited. The other containers get it in no fixed order.
        zh: 边车容器（重启策略为 `Always` 的 Init 容器）要等主容器全部退出后才会收到 SIGTERM。其他容器收到信号的顺序是不固定的。
  - id: endpoints
    heading: { en: Requests can arrive after SIGTERM, zh: SIGTERM 之后仍可能有请求到达 }
    say:
      - en: "While the kubelet starts the shutdown, the control plane updates the EndpointSlices of the Pod's Services. The Pod's endpoint is not removed at once. It gets `terminating: true` and `ready: false`, which tells proxies and load balancers to send new requests elsewhere."
        zh: "kubelet 开始关闭 Pod 的同时，控制平面会更新相关 Service 的 EndpointSlice。Pod 的端点不会立即被移除，而是被标上 `terminating: true` 和 `ready: false`，以此通知代理和负载均衡器把新请求发往别处。"
      - en: The kubelet does not wait for them to react. If the application stops listening as soon as it gets SIGTERM, the requests that they still send to it fail. Requests in progress are lost too if it exits without finishing them.
        zh: kubelet 不会等它们做出反应。如果应用一收到 SIGTERM 就停止监听，它们仍然发来的请求就会失败。如果应用没处理完手头的请求就退出，这些请求同样会丢失。
      - en: A `preStop` hook that sleeps keeps the application serving while the change spreads. Make the sleep longer than your load balancer needs, and the grace period longer than the sleep and the shutdown together. The `sleep` action is enabled by default since Kubernetes 1.30.
        zh: 让 `preStop` 回调休眠一段时间，应用就能在这个变更传播期间继续提供服务。休眠时间应长于负载均衡器所需的时间，宽限期则应长于休眠与关闭时间之和。`sleep` 动作从 Kubernetes 1.30 起默认启用。
    manifest: |
      spec:
        terminationGracePeriodSeconds: 45
        containers:
          - name: main
            lifecycle:
              preStop:
                sleep:
                  seconds: 10
related: [finalizers, dead-node, heartbeats, claims]
gallery: [forced-deletion, stuck-finalizer]
incident: checkout
