answer:
  en: The old Pod stays Terminating and keeps its name and volume, because its kubelet cannot confirm that it has stopped. Power the machine off, and then add the `out-of-service` taint, which frees both. Nothing in Kubernetes can stop a container on an unreachable node.
  zh: 旧 Pod 的 kubelet 无法确认它已停止，所以它一直处于 Terminating，占着名称和卷。请先关闭机器的电源，再添加 `out-of-service` 污点，两者就都会被释放。Kubernetes 无法停止失联节点上的容器。
figure: 4
check:
  say:
    en: "Find the old Pod's status and node:"
    zh: 查看旧 Pod 的状态和所在节点：
  command: kubectl get pods -n NAMESPACE -o wide
cases:
  - id: terminating
    question:
      en: My StatefulSet's Pod is Terminating forever after a node failure
      zh: 节点故障后，StatefulSet 的 Pod 一直卡在 Terminating
    asked:
      en: [statefulset pod not rescheduled, database failover when a node dies, non-graceful node shutdown]
      zh: [StatefulSet 的 Pod 不迁移, 节点宕机后数据库 Pod 删不掉, 有状态服务故障转移]
    answer:
      en: The replacement needs the same name, which stays taken while the kubelet is silent. Bring the node back, or power it off and add the `out-of-service` taint.
      zh: 替代的 Pod 需要同一个名称，而只要 kubelet 失联，名称就一直被占用。请恢复节点，或者关闭它的电源并添加 `out-of-service` 污点。
    fix: out-of-service
  - id: volume-in-use
    question:
      en: Why does my new Pod have a Multi-Attach error that names another Pod?
      zh: 新 Pod 为什么报 Multi-Attach 错误，说卷正被另一个 Pod 使用？
    asked:
      en: [Multi-Attach error during a rolling update, ReadWriteOnce pvc with a Deployment, new pod stuck in ContainerCreating]
      zh: [滚动更新时 Multi-Attach 错误, pvc 被其他 Pod 占用, 新 Pod 一直 ContainerCreating]
    messages:
      # recorded
      - '«Multi-Attach error for volume» "uploads" «Volume is already used by pod(s)» wiki-68f668dd45-7x5x9'
      # pkg/controller/volume/attachdetach/reconciler/reconciler.go
      - '«Waiting for detach for volume» "data" «Volume is already used by pod(s)» wiki'
    answer:
      en: The named Pod holds a ReadWriteOnce volume on another node, so check that node. If it is Ready, nothing has failed, and a rolling update or a second replica needs the same volume; only if it is NotReady should you treat it as a dead node.
      zh: 消息中的 Pod 在另一个节点上占用着 ReadWriteOnce 卷，请检查那个节点。如果它是 Ready，就没有发生故障，只是滚动更新或第二个副本需要同一个卷；只有它是 NotReady 时，才应当按故障节点处理。
    fix: find-holder
  - id: rolling-update
    question:
      en: Why does every rollout of my Deployment wait for its volume?
      zh: Deployment 每次滚动更新为什么都卡在等待卷？
    asked:
      en: [deployment with a RWO volume hangs on update, Recreate strategy for a pvc]
      zh: [带 pvc 的 Deployment 更新卡住, RWO 卷改用 Recreate 策略]
    answer:
      en: A rolling update of one replica keeps the old Pod until the new one is ready, but on another node the new Pod cannot get a ReadWriteOnce volume until the old one has gone. Use the `Recreate` strategy, and leave the nodes alone.
      zh: 单副本的滚动更新会保留旧 Pod，直到新 Pod 就绪；而新 Pod 如果在另一个节点上，就要等旧 Pod 消失才能得到 ReadWriteOnce 卷。请改用 `Recreate` 策略，不要动节点。
    fix: recreate
  - id: volume-attached
    question:
      en: The old Pod is gone, so why is there still a Multi-Attach error?
      zh: 旧 Pod 已经不在了，为什么还有 Multi-Attach 错误？
    asked:
      en: [volume still attached to a dead node, FailedAttachVolume for 6 minutes, VolumeAttachment stuck]
      zh: [卷仍挂接在故障节点上, 卷无法卸载, 等待 6 分钟才能挂载]
    messages:
      # recorded
      - 'Multi-Attach error for volume "ledger" «Volume is already exclusively attached to one node and» can''t be attached to another'
      # pkg/controller/volume/attachdetach/reconciler/reconciler.go
      - 'Waiting for detach for volume "data" «Volume is already exclusively attached to one node, waiting on detach» before it can be attached to another node'
    answer:
      en: The volume is still attached to the old node. A Ready node releases it after unmounting it; on a NotReady node, Kubernetes by default waits 6 minutes, unless you power the machine off and add the `out-of-service` taint.
      zh: 卷仍挂接在旧节点上。Ready 的节点卸载完成后就会释放它；对于 NotReady 的节点，Kubernetes 默认要等 6 分钟，除非你关闭机器并添加 `out-of-service` 污点。
    fix: find-holder
  - id: force-is-unsafe
    question:
      en: Is it safe to force delete a StatefulSet's Pod?
      zh: 强制删除 StatefulSet 的 Pod 安全吗？
    asked:
      en: [force delete a pod on a dead node, split brain after --force --grace-period=0]
      zh: [强制删除故障节点上的 Pod, 强制删除导致脑裂]
    messages:
      # recorded
      - 'Warning: «Immediate deletion does not wait for confirmation» that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.'
    answer:
      en: It is safe only if you know that the container has stopped. A forced deletion removes the object without stopping anything, so a node that has only lost its network keeps running a second copy.
      zh: 只有确知容器已经停止时才安全。强制删除只移除对象，不会停止任何东西，所以只是断网的节点会继续运行第二个副本。
    fix: force-delete
  - id: repaired
    question:
      en: Why does the repaired node get no Pods?
      zh: 修好的节点上为什么没有 Pod？
    asked:
      en: [remove the out-of-service taint]
      zh: [移除 out-of-service 污点]
    answer:
      en: Kubernetes does not remove the `out-of-service` taint when the node returns. Remove it yourself, once the Pods have moved and the node is healthy.
      zh: 节点恢复时，Kubernetes 不会移除 `out-of-service` 污点。等 Pod 迁移完毕、节点恢复健康之后，请自行移除它。
    fix: remove-taint
fixes:
  - id: find-holder
    title:
      en: Find the node that holds the volume
      zh: 找出占用卷的节点
    say:
      en: The new Pod's events name the volume, and its VolumeAttachment names the node. If that node is Ready, use the `Recreate` strategy for a rollout, or give each replica its own claim. If it is NotReady, repair it or mark it as out of service.
      zh: 新 Pod 的事件会给出卷的名称，卷的 VolumeAttachment 会给出节点。如果该节点是 Ready，滚动更新请改用 `Recreate` 策略，多个副本则应各用各的申领。如果它是 NotReady，请修复它，或把它标记为停止服务。
    commands:
      - kubectl events -n NAMESPACE --for pod/POD
      - kubectl get volumeattachments
      - kubectl get node NODE
    risk:
      en: These commands only read.
      zh: 这些命令只读取信息。
  - id: recreate
    title:
      en: On healthy nodes, stop the old Pod first
      zh: 节点健康时，先停止旧 Pod
    say:
      en: With the `Recreate` strategy, a Deployment removes its old Pod before it creates a new one. The change also frees a rollout that is already stuck.
      zh: 使用 `Recreate` 策略时，Deployment 会先移除旧 Pod，再创建新 Pod。这项修改也能让已经卡住的滚动更新继续。
    commands:
      - kubectl patch deployment DEPLOYMENT -n NAMESPACE -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
    risk:
      en: The application is down during each update or restart, until the volume has moved and the new Pod is ready.
      zh: 每次更新或重启期间应用都会中断，直到卷迁移完毕、新 Pod 就绪。
  - id: out-of-service
    title:
      en: Power the machine off, and mark it as out of service
      zh: 关闭机器，并把它标记为停止服务
    say:
      en: First confirm, at the machine or in your provider's console, that it is off and not restarting. The taint then removes the Pods that do not tolerate it, and detaches their volumes without the wait of 6 minutes.
      zh: 先在机器旁或云服务商的控制台中确认它已关机，而不是正在重启。随后，这个污点会移除不容忍它的 Pod，并解除其卷的挂接，不必等待 6 分钟。
    commands:
      - kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
    risk:
      en: Kubernetes cannot check that the machine is off. If it still runs, two copies can run at once and corrupt the data.
      zh: Kubernetes 无法核实机器是否已关机。如果它仍在运行，就可能有两个副本同时运行，损坏数据。
  - id: remove-taint
    title:
      en: Remove the taint after the repair
      zh: 修好之后移除污点
    say:
      en: The final dash removes the taint, so that the node accepts Pods again.
      zh: 末尾的短横线表示移除污点，节点随后可以重新接收 Pod。
    commands:
      - kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute-
    risk:
      en: If you remove it before the Pods and volumes have moved, they wait for the node again.
      zh: 如果在 Pod 和卷迁移完毕之前就移除，它们又会继续等待这个节点。
  - id: force-delete
    title:
      en: Force the deletion of one Pod
      zh: 强制删除单个 Pod
    say:
      en: If you know that the container has stopped, [force the deletion](pod-termination#fix-force), which frees the name at once. It does not detach a volume, so the new Pod can still wait about 6 minutes.
      zh: 如果确知容器已经停止，[强制删除](pod-termination#fix-force)可以立即空出名称。它不会解除卷的挂接，所以新 Pod 可能仍要等待约 6 分钟。
    risk:
      en: If the old container still runs, two Pods have the same identity, which can corrupt the data.
      zh: 如果旧容器仍在运行，就会有两个身份相同的 Pod，可能损坏数据。
  - id: delete-node
    title:
      en: Delete a Node that will not return
      zh: 删除不会再恢复的 Node
    say:
      en: First [power the machine off and mark it as out of service](dead-node#fix-out-of-service). Delete the Node when no VolumeAttachment names it any more. Its remaining Pods are removed about a minute later.
      zh: 请先[关闭机器，并把它标记为停止服务](dead-node#fix-out-of-service)。等到没有 VolumeAttachment 再指向它，再删除 Node。它剩余的 Pod 约一分钟后被移除。
    commands:
      - kubectl get volumeattachments
      - kubectl delete node NODE
    risk:
      en: Deleting a Node does not stop its machine. If the machine still runs, a StatefulSet's Pod can run twice and corrupt its data. A deleted Node cannot get the taint, so a volume that is still attached can wait 6 minutes.
      zh: 删除 Node 不会关闭机器。如果机器仍在运行，StatefulSet 的 Pod 可能同时运行两份，从而损坏数据。已删除的 Node 无法再添加污点，所以仍然挂接着的卷可能要等待 6 分钟。
steps:
  1:
    en: "`db-0` is a database, and two copies of it could corrupt its data. It belongs to a StatefulSet, which gives each of its Pods a fixed name. In this example, `node-1` loses its network."
    zh: "`db-0` 是一个数据库，同时运行两个副本可能会损坏它的数据。它属于一个 StatefulSet，后者给每个 Pod 一个固定的名称。在这个例子中，`node-1` 的网络中断了。"
  3:
    en: When the toleration expires, `db-0` is evicted, but it stays Terminating and keeps its name. A ReplicaSet would now create a Pod under another name. A StatefulSet needs this name, and would rather run no database than risk running two.
    zh: 容忍时间到期后，`db-0` 被驱逐，但它一直处于 Terminating，占着自己的名称。ReplicaSet 这时会用另一个名称创建 Pod；StatefulSet 需要的却正是这个名称，它宁可一个副本也没有，也不要同时有两个。
  4:
    en: The grace period is over, but the container still runs, because its kubelet has not heard of the deletion. Forcing the deletion or deleting the Node would free the name without stopping the container, so **two databases would run**.
    zh: 宽限期已过，容器却还在运行，因为它的 kubelet 根本不知道 Pod 被删除了。强制删除 Pod 或删除 Node 都能空出名称，但不会停止容器，结果就是**两个数据库同时运行**。
  6:
    en: The `out-of-service` taint is your promise that the machine is shut down. A controller called PodGC force-deletes the Terminating Pods of a node that is not ready and has this taint. Their volumes are detached at once, and the Node stays.
    zh: "`out-of-service` 污点是你对机器已经关机的保证。对于未就绪且带有这个污点的节点，一个叫作 PodGC 的控制器会强制删除其上 Terminating 的 Pod。它们的卷会立即解除挂接，Node 则保留。"
  8:
    en: The taint has the same effect whether the machine has lost its power or only its network. In the second case, the old container keeps running beside the new one.
    zh: 无论机器是断电还是仅仅断网，污点的效果都一样。在后一种情况下，旧容器会与新容器同时运行。
  9: null
related: [heartbeats, pod-termination, claims, rollout]
gallery: [forced-deletion, node-failure]
incident: checkout
