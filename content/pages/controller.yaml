answer:
  en: A controller creates a new Pod, because the workload that owned the old one still asks for it. To get rid of the Pod for good, scale down or delete that workload, which is usually a Deployment.
  zh: 拥有这个 Pod 的工作负载仍然需要它，所以控制器又创建了一个新的。要彻底删除 Pod，请缩容或删除那个工作负载，它通常是一个 Deployment。
figure: 2
check:
  say:
    en: "The line `Controlled By` names the Pod's owner:"
    zh: "`Controlled By` 一行指出了 Pod 的属主："
  command: kubectl describe pod POD -n NAMESPACE
cases:
  - id: comes-back
    question:
      en: I can't get rid of a Pod, because it keeps coming back
      zh: Pod 删不掉，删了又出现
    asked:
      en:
        - Why does a deleted Pod get recreated?
        - Why does my Pod come back after I delete it?
        - My Pod is recreated even after a force delete
        - How do I delete a Pod permanently?
      zh:
        - Pod 删除后一直自动重建
        - 强制删除后 Pod 又起来了
        - 如何彻底删除 Pod？
    answer:
      en: Its owner creates another Pod whenever one is missing, even after `--force`. Scale down or delete the owner, such as the Deployment or StatefulSet. For a StatefulSet, first check that its retention policy keeps its claims.
      zh: 只要少了一个 Pod，它的属主就会再创建一个，用了 `--force` 也一样。请缩容或删除属主，例如 Deployment 或 StatefulSet。如果是 StatefulSet，请先确认它的保留策略会保留 PVC。
    fix: scale-down
  - id: undone
    question:
      en: My ReplicaSet comes back, or my scale-down is undone
      zh: ReplicaSet 删了又回来，或者缩容后副本数又恢复了
    asked:
      en:
        - kubectl scale has no effect
        - My Deployment is recreated after I delete it
      zh:
        - 缩容不生效
        - Deployment 删除后又被自动创建
    answer:
      en: "Something else manages that object: a Deployment restores its ReplicaSet, and a HorizontalPodAutoscaler or an operator can reset a Deployment. Make the change in the object at the top of that chain."
      zh: 这个对象还受别的对象管理：Deployment 会恢复它的 ReplicaSet，HorizontalPodAutoscaler 或 Operator 也可能把 Deployment 改回去。请修改这条链最顶端的对象。
    fix: find-owner
  - id: daemonset
    question:
      en: A DaemonSet's Pod comes back on the same node
      zh: DaemonSet 的 Pod 删除后又出现在同一个节点上
    asked:
      en:
        - How do I scale a DaemonSet to zero?
      zh:
        - DaemonSet 如何缩容到 0？
    answer:
      en: A DaemonSet keeps one Pod on each eligible node, and has no `replicas` to scale down. Delete the DaemonSet to remove its Pods from all nodes.
      zh: DaemonSet 在每个符合条件的节点上保持一个 Pod，没有可以缩容的 `replicas`。删除 DaemonSet 即可移除它在所有节点上的 Pod。
    fix: delete-workload
  - id: job
    question:
      en: A Job or CronJob keeps creating Pods
      zh: Job 或 CronJob 一直创建新的 Pod
    asked:
      en:
        - How do I stop a running Job?
        - How do I pause a CronJob?
      zh:
        - 如何停止正在运行的 Job？
        - 如何暂停 CronJob？
    answer:
      en: An unfinished Job replaces a deleted Pod while it has retries left, and a CronJob starts new Jobs on its schedule. Suspend the Job, and also its CronJob if it has one.
      zh: 未完成的 Job 只要还有重试次数，就会替换被删除的 Pod；CronJob 则会按计划启动新的 Job。请挂起 Job；如果它属于某个 CronJob，也要一并挂起。
    fix: suspend
  - id: static-pod
    question:
      en: A Pod whose name ends in its node's name can't be deleted
      zh: 名称以节点名结尾的 Pod 无法删除
    asked:
      en:
        - How do I delete a static Pod?
      zh:
        - 如何删除静态 Pod？
    answer:
      en: It is probably a static Pod, which the kubelet runs from a file on the node. Leave it alone if it is a part of the control plane, such as etcd or the API server, because stopping it can take the cluster down. Otherwise, move its file out of the kubelet's `staticPodPath` directory.
      zh: 它很可能是静态 Pod，由 kubelet 根据节点上的文件运行。如果它是 etcd、API 服务器等控制平面组件，请不要动它，因为停止它可能使整个集群不可用。否则，请把它的文件移出 kubelet 的 `staticPodPath` 目录。
    section: static-pods
  - id: never-left
    question:
      en: The Pod did not come back, but it never goes away
      zh: Pod 并没有重建，而是一直不消失
    answer:
      en: If the same Pod stays in Terminating, nothing has recreated it. It waits for its grace period, its kubelet or a finalizer.
      zh: 如果同一个 Pod 一直处于 Terminating 状态，那它并不是被重建的。它在等待宽限期、kubelet 或某个 Finalizer。
    page: pod-termination
fixes:
  - id: find-owner
    title:
      en: Find the object at the top
      zh: 找到最顶端的对象
    say:
      en: Describe the Pod's owner, and follow `Controlled By` until an object has none. A ReplicaSet usually leads to a Deployment. Also look for an autoscaler that targets it. If a deployment tool applies that object from a repository, make your change there.
      zh: 查看 Pod 的属主，并沿着 `Controlled By` 一直向上，直到某个对象不再有这一行。ReplicaSet 通常指向一个 Deployment。再看看有没有以它为目标的自动扩缩器。如果该对象由部署工具从代码仓库同步，请在仓库中修改。
    commands:
      - kubectl describe KIND NAME -n NAMESPACE
      - kubectl get hpa -n NAMESPACE
    risk:
      en: It only reads.
      zh: 它只读取，不做任何修改。
  - id: keep-claims
    title:
      en: Make a StatefulSet keep its claims
      zh: 让 StatefulSet 保留它的 PVC
    say:
      en: Read the retention policy before you scale down or delete a StatefulSet. Both of its fields are `Retain` by default. If one is `Delete` and you need the data, apply the patch. The claims are safe only when the last command shows neither the StatefulSet nor a Pod as their owner. If an owner stays, as it can while a Pod is not ready, [remove the claim's references](owners#fix-remove-reference).
      zh: 缩容或删除 StatefulSet 之前，请先查看它的保留策略，其中的两个字段默认都是 `Retain`。如果有一个是 `Delete`，而你还需要数据，请应用补丁。只有最后一条命令显示 PVC 不再以 StatefulSet 或 Pod 为属主时，它们才是安全的。如果属主一直还在（有 Pod 未就绪时就可能如此），请[去掉 PVC 上的引用](owners#fix-remove-reference)。
    commands:
      - kubectl get statefulset NAME -n NAMESPACE -o jsonpath='{.spec.persistentVolumeClaimRetentionPolicy}'
      - kubectl patch statefulset NAME -n NAMESPACE -p '{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenScaled":"Retain","whenDeleted":"Retain"}}}'
      - kubectl get pvc -n NAMESPACE -o 'custom-columns=OBJECT:.metadata.name,OWNER:.metadata.ownerReferences[*].kind'
    risk:
      en: You have to delete unused claims yourself later. If an operator or a deployment tool manages the StatefulSet, it can undo the patch, so make the change there.
      zh: 不再使用的 PVC 以后需要你自己删除。如果 StatefulSet 由 Operator 或部署工具管理，补丁可能被撤销，所以请在那里修改。
  - id: suspend
    title:
      en: Suspend the Job or CronJob
      zh: 挂起 Job 或 CronJob
    say:
      en: A suspended CronJob starts no new Jobs, but its existing Jobs continue. A suspended Job deletes its running Pods and creates no more.
      zh: 挂起的 CronJob 不再启动新的 Job，但已有的 Job 会继续运行。挂起的 Job 会删除正在运行的 Pod，并且不再创建。
    commands:
      - kubectl patch cronjob NAME -n NAMESPACE -p '{"spec":{"suspend":true}}'
      - kubectl patch job NAME -n NAMESPACE -p '{"spec":{"suspend":true}}'
    risk:
      en: Suspending a Job interrupts its work. Nothing runs again until you set `suspend` to `false`. A CronJob can then immediately start a run that it missed.
      zh: 挂起 Job 会中断它的工作。把 `suspend` 改回 `false` 之前，它不会再运行。改回之后，CronJob 可能立即补上一次错过的运行。
  - id: scale-down
    title:
      en: Scale the workload to zero
      zh: 把工作负载缩容到 0
    say:
      en: Use this for a Deployment or StatefulSet that you may need again. Its controller deletes the Pods, and the workload keeps its configuration.
      zh: 适用于以后可能还要用的 Deployment 或 StatefulSet。控制器会删除 Pod，工作负载的配置则保留下来。
    commands:
      - kubectl scale KIND NAME -n NAMESPACE --replicas=0
    risk:
      en: "A StatefulSet with `whenScaled: Delete` deletes its claims, which can destroy their data, so [check its retention policy](controller#fix-keep-claims) before you scale it. The application stops until you scale it up again, so note the current number of replicas first."
      zh: "设置了 `whenScaled: Delete` 的 StatefulSet 会删除它的 PVC，这可能销毁数据，所以缩容之前请[检查它的保留策略](controller#fix-keep-claims)。重新扩容之前，应用会停止服务，所以请先记下当前的副本数。"
  - id: delete-workload
    title:
      en: Delete the workload
      zh: 删除工作负载
    say:
      en: Use this when you no longer need the Deployment, DaemonSet or other workload. The garbage collector then deletes its Pods.
      zh: 不再需要这个 Deployment、DaemonSet 或其他工作负载时，请直接删除它。垃圾收集器随后会删除它的 Pod。
    commands:
      - kubectl delete KIND NAME -n NAMESPACE
    risk:
      en: "A StatefulSet with `whenDeleted: Delete` takes its claims with it, which can destroy their data, so [check its retention policy](controller#fix-keep-claims) first. All of the workload's Pods stop, and a deletion cannot be undone. Keep the manifest if you might need it."
      zh: "设置了 `whenDeleted: Delete` 的 StatefulSet 会连同 PVC 一起被删除，这可能销毁数据，所以请先[检查它的保留策略](controller#fix-keep-claims)。工作负载的所有 Pod 都会停止，而且删除无法撤销。如果以后可能用到，请保留清单。"
steps:
  1:
    en: The **API server** stores every object. Here it stores a ReplicaSet, `web`, that asks for 3 Pods (`replicas`), and those Pods. You delete one of them.
    zh: "**API 服务器**保存所有对象。这里它保存着一个要求有 3 个 Pod（`replicas`）的 ReplicaSet `web`，以及这些 Pod。你删除了其中一个。"
  2:
    en: A new Pod takes the place of `web-c` within seconds, because `web` still asks for 3.
    zh: 几秒之内，一个新的 Pod 就取代了 `web-c`，因为 `web` 仍然要求 3 个。
  3:
    en: A **controller** is a program that makes the actual state match the desired state. It keeps its own copy of the Pods in a *cache*. The API server reports each change to the controller as an *event*, over a connection called a **watch**. The figure repeats the deletion, with a slowed watch.
    zh: "**控制器**是让实际状态符合期望状态的程序。它在*缓存*中保存着自己的一份 Pod 副本。API 服务器通过一条称为**监视**的连接，把每一次变化作为*事件*报告给控制器。图中重放了这次删除，其中的监视被放慢了。"
  4:
    en: The controller's *informer* receives the event, and updates the cache. Then the informer adds the name of the Pod's ReplicaSet to a to-do list, the **work queue**. The queue does not record what happened, so the controller cannot know that you deleted the Pod on purpose.
    zh: 控制器的 *Informer* 接收这个事件，并更新缓存。然后它把 Pod 所属 ReplicaSet 的名称加入一份待办清单，即**工作队列**。队列并不记录发生了什么，所以控制器无从知道你是有意删除的。
  5:
    en: A *worker* takes the name from the queue, and counts the Pods in the cache. A Terminating Pod no longer counts, so the worker creates a replacement at once. One round of comparing and acting is called a **sync**.
    zh: "*工作线程*从队列中取出名称，并统计缓存中的 Pod。Terminating 状态的 Pod 不再计入，所以工作线程立即创建替代的 Pod。这样一轮比较和行动称为一次**同步**。"
  7:
    en: The kubelet's report causes another sync, which finds no Pod missing and creates none. The controller undoes every change to the number of Pods in this way, so only a change to the desired state lasts.
    zh: kubelet 的报告又引起一次同步，这次一个 Pod 也不少，所以不会再创建。Pod 数量的任何变化都会这样被控制器撤销，只有修改期望状态才能持久生效。
  8: null
sections:
  - id: static-pods
    heading:
      en: A static Pod comes from a file on its node
      zh: 静态 Pod 来自节点上的文件
    say:
      - en: The kubelet runs a *static Pod* for each manifest in its `staticPodPath` directory, often `/etc/kubernetes/manifests`. What kubectl shows is only a *mirror Pod*. If you delete that, the containers keep running and the kubelet creates the mirror again.
        zh: kubelet 会为 `staticPodPath` 目录（通常是 `/etc/kubernetes/manifests`）中的每个清单运行一个*静态 Pod*。kubectl 显示的只是它的*镜像 Pod*。删除镜像 Pod 后，容器照常运行，kubelet 还会重新创建镜像 Pod。
      - en: First make sure that the Pod is not a part of the control plane, such as the API server or etcd. To stop it, log in to the node and move its file out of that directory.
        zh: 请先确认这个 Pod 不是 API 服务器、etcd 等控制平面组件。要停止它，请登录节点，把它的文件移出该目录。
related: [owners, adoption, pod-termination]
gallery: [self-healing, operator-recreates]
incident: import
