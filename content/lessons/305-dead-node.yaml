# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
until: 7m
objects:
  - &node1
    apiVersion: v1
    kind: Node
    metadata: { name: node-1 }
    status: &ready { conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: &db { name: db, namespace: shop, uid: a1f3 }
    spec:
      replicas: 1
      selector: &selector { matchLabels: { app: db } }
      template: &template
        metadata: { labels: { app: db } }
        spec: { containers: [{ name: db, image: postgres }] }
  - &node2 { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *ready }

lesson:
  title:
    en: A StatefulSet's Pod on a dead node
    zh: 故障节点上的 StatefulSet Pod
  question:
    en: Why is my StatefulSet's Pod not replaced after a node failure?
    zh: 节点故障后，StatefulSet 的 Pod 为什么没有被替换？
  hide: [legend]
  show: [containers]
  steps:
    - heading: { en: A database must not run twice, zh: 数据库不能同时运行两份 }
      say:
        en: A StatefulSet gives each of its Pods a fixed name. `db-0` is a database, and two copies of it could corrupt its data.
        zh: StatefulSet 给每个 Pod 一个固定的名称。`db-0` 是一个数据库，同时运行两个副本可能会损坏它的数据。
      assert: [{ has: [{ ref: Pod shop/db-0, count: 1, with: { spec: { nodeName: node-1 } } }] }]
      options:
        - label: { en: Disconnect `node-1`, zh: 断开 `node-1` 的网络 }
          on: Node node-1
          after: 1s
          actions: [{ fault: { nodeOutage: { node: node-1, cause: network } } }]
    - at: evictionScheduled Pod shop/db-0
      timeline:
        lanes: &lanes [Node node-1, Pod shop/db-0, { containers: Node * }]
        alone: true
        until: 10m
      say:
        en: "`node-1` loses its network. After 50 seconds without heartbeats, it is NotReady and tainted. `db-0` tolerates that for 300 seconds."
        zh: "`node-1` 的网络中断了。50 秒没有心跳之后，它变为 NotReady 并被添加污点。`db-0` 可以容忍 300 秒。"
      assert:
        - { happens: nodeNotReady Node node-1 (Unknown), at: 50s..51s }
        - { happens: terminating Pod shop/db-0, at: 350s..351s }
    - ask:
        en: The StatefulSet's Pod `db-0` is on an unreachable node. If you do nothing, when does `node-2` get a new `db-0`?
        zh: StatefulSet 的 Pod `db-0` 在一个失联的节点上。如果你什么也不做，`node-2` 上何时会出现新的 `db-0`？
      options: [{ label: { en: Wait, zh: 等待 } }]
      time: created Pod shop/db-0
      choices:
        - value: 350s
          label: { en: When the old one is evicted, zh: 旧的被驱逐时 }
          why:
            en: A ReplicaSet would create a Pod then, under another name. A StatefulSet needs this name, and it is still taken.
            zh: ReplicaSet 会在那时用另一个名称创建 Pod。但 StatefulSet 需要的正是这个名称，而它还被占用着。
        - value: 385s
          label: { en: After its grace period, zh: 它的宽限期结束后 }
          why:
            en: The kubelet enforces the grace period, and it cannot be reached. The API server removes nothing by itself.
            zh: 宽限期由 kubelet 执行，而它已经失联。API 服务器不会自行移除对象。
        - value: never
          label: { en: Not while the node is away, zh: 只要节点不恢复就不会 }
      why:
        en: The old Pod stays Terminating, and keeps its name. Kubernetes cannot know that it has stopped, and prefers no copy to two.
        zh: 旧的 Pod 一直处于 Terminating，占着它的名称。Kubernetes 无法得知它是否已经停止，所以宁可一个也没有，也不要同时有两个。
    - heading: { en: An unreachable node can still run the container, zh: 失联的节点可能仍在运行容器 }
      at: 7m
      say:
        en: "`db-0` was evicted, and its grace period is over. The container still runs, because its kubelet has not heard of the deletion. Kubernetes cannot see or stop it. What do you do?"
        zh: "`db-0` 已被驱逐，宽限期也已过去。容器却还在运行，因为它的 kubelet 根本不知道 Pod 被删除了。Kubernetes 既看不到它，也停不掉它。你会怎么做？"
      options:
        - label: { en: Force its deletion, zh: 强制删除 }
          on: Pod shop/db-0
          kubectl: kubectl delete pod db-0 --force --grace-period=0
          steps:
            - at: 9m
              timeline: &close { lanes: *lanes, alone: true, from: 5m30s, until: 9m }
              say:
                en: The object is removed at once, and a new `db-0` starts on `node-2`. Nothing has stopped the old container, so **two databases now run**.
                zh: 对象立即被移除，新的 `db-0` 在 `node-2` 上启动。旧的容器并没有被停止，于是**现在有两个数据库在运行**。
              assert:
                - { has: [{ ref: Pod shop/db-0, count: 1, with: { spec: { nodeName: node-2 } } }] }
                - { never: poweredOff }
            - timeline: []
              say:
                en: It was this fast only because `db-0` has no volume. A disk that is attached to `node-1` is detached by force after about 6 minutes, and the new Pod waits for that with a Multi-Attach error.
                zh: 之所以这么快，只是因为 `db-0` 没有卷。挂接在 `node-1` 上的磁盘要过大约 6 分钟才会被强制解除挂接，在此之前，新的 Pod 会带着 Multi-Attach 错误一直等待。
              assert:
                - { happens: secondCopy, at: 420s..425s }
                - { has: [{ ref: Pod *, count: 1, with: { spec: { volumes: [] } } }] }
        - label: { en: Delete the Node, zh: 删除 Node }
          on: Node node-1
          kubectl: kubectl delete node node-1
          steps:
            - at: removed Node node-1
              timeline: *close
              say:
                en: The Node object is gone, but the machine still runs. The Node was not the Pod's owner, so the garbage collector does not react.
                zh: Node 对象消失了，但机器还在运行。Node 并不是 Pod 的属主，所以垃圾收集器没有任何反应。
            - at: 9m
              say:
                en: Another controller, PodGC, force-deletes the Pods of a missing Node after about a minute. The old container has not stopped, so **two databases now run**.
                zh: 另一个控制器 PodGC 会在大约一分钟后，强制删除已不存在的 Node 上的 Pod。旧的容器并没有停止，于是**现在有两个数据库在运行**。
              assert:
                - { happens: removed Node node-1, at: 420s..421s }
                - { happens: removed Pod shop/db-0, at: 475s..485s }
        - label: { en: Power off `node-1`, zh: 切断 `node-1` 的电源 }
          on: Node node-1
          actions: [{ fault: { nodeOutage: { node: node-1, cause: power } } }]
    - heading: { en: Only you can confirm that the machine is off, zh: 只有你能确认机器已经关机 }
      at: poweredOff Node node-1
      timeline: *close
      say:
        en: With the machine powered off, the container has stopped. To Kubernetes, the node looks the same as before, so `db-0` stays Terminating. You have to report that the machine is off.
        zh: 机器断电后，容器停止了。但在 Kubernetes 看来，节点和之前没有区别，所以 `db-0` 仍处于 Terminating 状态。你必须告诉它机器已经关机。
    - ask:
        en: "`db-0` is Terminating on `node-1`. You add the `out-of-service` taint, which is your promise that the machine is shut down. Which objects are removed?"
        zh: "`node-1` 上的 `db-0` 处于 Terminating 状态。你添加 `out-of-service` 污点，以此保证这台机器已经关机。哪些对象会被移除？"
      options:
        - label: &outOfService { en: Mark it as out of service, zh: 标记为停止服务 }
          after: 30s
          kubectl: kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
      all: removed
      choices:
        - value: Pod shop/db-0
          why:
            en: The Pod was waiting only for the kubelet's confirmation, which your promise replaces.
            zh: Pod 等的只是 kubelet 的确认，而你的保证取代了它。
        - value: Node node-1
          why:
            en: A taint does not delete a Node. It stays, so that the machine can return after its repair.
            zh: 污点不会删除 Node。Node 会保留下来，机器修好之后还可以回来。
      why:
        en: A controller called PodGC force-deletes the Terminating Pods of a node that is not ready and has this taint. Their volumes are detached at once, and the Node stays.
        zh: 对于未就绪且带有这个污点的节点，名为 PodGC 的控制器会强制删除其上 Terminating 的 Pod。它们的卷会立即解除挂接，Node 则保留。
    - heading: { en: The replacement starts once the name is free, zh: 名称空出后，替代的 Pod 才会启动 }
      at: 9m
      say:
        en: The `out-of-service` taint has freed the name, so a new `db-0` starts on `node-2`. It is the only copy that runs. The taint also keeps new Pods away from `node-1`.
        zh: "`out-of-service` 污点让名称空了出来，新的 `db-0` 在 `node-2` 上启动，它是唯一在运行的副本。这个污点还会阻止新的 Pod 调度到 `node-1`。"
      assert:
        - { has: [{ ref: Pod shop/db-0, count: 1, with: { spec: { nodeName: node-2 } } }] }
        - { never: secondCopy, at: ">= 0s" }
    - timeline: { lanes: *lanes, alone: true, until: 3m }
      say:
        en: Here, you add the taint without checking the machine. Switch what really happened to it.
        zh: 这一次，你没有检查机器就添加了污点。切换一下它实际遇到的情况。
      goals: [{ say: { en: Only one database runs, zh: 只有一个数据库在运行 }, never: secondCopy }]
      slider:
        label: { en: "`node-1` has lost", zh: "`node-1` 失去了" }
        values:
          - value: power
            label: { en: Its power, zh: 电源 }
            say:
              en: Your promise was true, so only the new `db-0` runs.
              zh: 你的保证属实，所以只有新的 `db-0` 在运行。
            assert: [{ happens: created Pod shop/db-0 }, { never: secondCopy }]
          - value: network
            label: { en: Its network, zh: 网络 }
            say:
              en: Kubernetes does exactly the same, because it cannot check your promise. The old container still runs.
              zh: Kubernetes 的做法完全相同，因为它无法核实你的保证。旧的容器还在运行。
            assert: [{ happens: secondCopy Pod shop/db-0 }]
        set: { until: 3m }
        default: network
        actions:
          - { at: 1s, fault: { nodeOutage: { node: node-1, cause: $value } } }
          - at: 90s
            patch:
              kind: Node
              name: node-1
              type: merge
              spec:
                taints:
                  - { key: node.kubernetes.io/unreachable, effect: NoSchedule }
                  - { key: node.kubernetes.io/unreachable, effect: NoExecute }
                  - { key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }
    - say:
        en: "**Recap.** Forced deletion, deleting the Node and this taint all free the name, but none of them stops a container. **Power the machine off first**, then add the taint, and remove it after the repair."
        zh: "**小结。** 强制删除、删除 Node 和这个污点都能空出名称，但都不会停止容器。**先关闭机器的电源**，再添加污点，等节点修好之后把污点移除。"
  challenge:
    task:
      en: Two nodes are unreachable. `node-1` is powered off for repair. `node-2` has only lost its network. Bring both Pods back by minute 4, without risking a second copy.
      zh: 两个节点都失联了。`node-1` 已断电送修，`node-2` 只是网络中断。请在第 4 分钟之前让两个 Pod 都恢复，并且不能冒出现两个副本的风险。
    wait: 1m
    startAt: 90s
    set:
      until: 8m
      objects:
        - *node1
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: *db
          spec: { replicas: 2, selector: *selector, template: *template }
        - *node2
        - { apiVersion: v1, kind: Node, metadata: { name: node-3 }, status: *ready }
      actions:
        - { at: 1s, fault: { nodeOutage: { node: node-1, cause: power } } }
        - { at: 1s, fault: { nodeOutage: { node: node-2, cause: network } } }
    moves:
      - name: taint
        label: *outOfService
        on: Node *
        kubectl: kubectl taint node $name node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
      - name: reconnect
        label: { en: Repair its network, zh: 修复它的网络 }
        on: Node node-2
        actions: [{ fault: { nodeRecovers: { node: node-2 } } }]
    allow: { change: [Node node-1, Node node-2], delete: [Pod shop/db-0] }
    goals:
      - say: { en: "`db-0` is replaced by minute 4", zh: "`db-0` 在第 4 分钟之前被替换" }
        happens: created Pod shop/db-0
        at: "< 4m"
        why:
          en: Minute 4 has passed. Left alone, a Pod on a dead node keeps its name, so nothing replaces it.
          zh: 第 4 分钟已经过去。如果不加干预，故障节点上的 Pod 会一直占用它的名称，因此不会被替换。
      - say: { en: "`node-2` is Ready by minute 4", zh: "`node-2` 在第 4 分钟之前恢复就绪" }
        happens: nodeReady Node node-2
        at: "< 4m"
        why:
          en: Minute 4 has passed without a heartbeat from `node-2`.
          zh: 第 4 分钟已经过去，仍然没有收到 `node-2` 的心跳。
      - say: { en: "`db-1` is never replaced", zh: "`db-1` 始终没有被替换" }
        keeps: [Pod shop/db-1]
        why:
          en: "`db-1` is being deleted, although it needed only its network. Replacing a Pod of an unreachable node can start a second copy."
          zh: "`db-1` 正在被删除，而它其实只需要恢复网络。替换失联节点上的 Pod 可能会产生第二个副本。"
      - say: { en: The StatefulSet runs both Pods, zh: StatefulSet 运行着两个 Pod }
        has:
          - { ref: StatefulSet shop/db, with: { metadata: { deletionTimestamp: null } } }
          - ref: Pod *
            with:
              metadata: { deletionTimestamp: null, labels: { app: db }, ownerReferences: [{ name: db, controller: true }] }
              status: *ready
            count: 2
    hint:
      en: To Kubernetes, the two nodes look the same, but you know that only one of them is off. Make a promise only about that one.
      zh: 在 Kubernetes 看来两个节点是一样的，但你知道其中只有一个关机了。只对那一个做出保证。
    why:
      en: You freed only the Pod that you knew had stopped. The other one kept running, and needed only its network.
      zh: 你只放行了确知已经停止的那个 Pod。另一个一直在运行，需要的只是恢复网络。
    right:
      - [taint Node node-1, reconnect, wait]
      - [kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, reconnect, wait]
      - [kubectl delete pod db-0 --force --grace-period=0, reconnect, wait]
    wrong:
      - do: [taint Node node-1, taint Node node-2, wait]
        why:
          en: The taint promised that `node-2` was off, but `db-1` was still running there.
          zh: 污点保证了 `node-2` 已经关机，可 `db-1` 其实还在那里运行。
      - do: [kubectl delete pod db-0 --wait=false, reconnect, wait]
        why:
          en: An ordinary deletion waits for the kubelet of `node-1`, which is off.
          zh: 普通的删除要等待 `node-1` 的 kubelet，而它已经关机了。
      - [kubectl delete node node-1, reconnect, wait, wait]
      - [kubectl delete node node-3, taint Node node-1, reconnect, wait]
      - [taint Node node-3, taint Node node-1, reconnect, wait]
