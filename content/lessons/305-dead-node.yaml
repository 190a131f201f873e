# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
        en: "`db-0` is a database. If two copies of it ran at once, they could corrupt its data. The database belongs to a StatefulSet, which gives each of its Pods a fixed name. See what happens when its node becomes unreachable."
        zh: "`db-0` 是一个数据库。如果同时运行两个副本，数据就可能损坏。这个数据库属于一个 StatefulSet，它给每个 Pod 一个固定的名称。看看节点失联时会发生什么。"
      assert: [{ has: [{ ref: Pod shop/db-0, count: 1, with: { spec: { nodeName: node-1 } } }] }]
      options:
        - label: { en: Disconnect `node-1`, zh: 断开 `node-1` 的网络 }
          after: 1s
          actions: [{ fault: { nodeOutage: { node: node-1, cause: network } } }]
    - heading: { en: Kubernetes loses contact with the node, zh: Kubernetes 与节点失去联系 }
      at: evictionScheduled Pod shop/db-0
      timeline:
        lanes: &lanes [Node node-1, Pod shop/db-0, { containers: Node * }]
        alone: true
        until: 10m
      say:
        en: The upper two lanes show what Kubernetes knows, and the lower two show what really runs on each machine. After 50 seconds without heartbeats, `node-1` is NotReady and gets a taint. `db-0` tolerates the taint for 300 seconds.
        zh: 上面两条泳道是 Kubernetes 所知道的情况，下面两条是每台机器上实际运行的东西。50 秒没有心跳之后，`node-1` 变为 NotReady 并被添加污点。`db-0` 可以容忍这个污点 300 秒。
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
          label: { en: When the old Pod is evicted, zh: 旧 Pod 被驱逐时 }
          why:
            en: A ReplicaSet would create a Pod with another name. A StatefulSet needs the name `db-0`, which is still taken.
            zh: ReplicaSet 会用另一个名称创建 Pod。但 StatefulSet 需要的正是 `db-0` 这个名称，而它还被占用着。
        - value: 385s
          label: { en: After the old Pod's grace period, zh: 旧 Pod 的宽限期结束后 }
          why:
            en: Only the kubelet can confirm that the Pod has stopped, and the kubelet is unreachable.
            zh: 只有 kubelet 能确认 Pod 已经停止，而 kubelet 已经失联。
        - value: never
          label: { en: Not while the node is unreachable, zh: 只要节点不恢复就不会 }
      why:
        en: The old Pod stays Terminating, and keeps its name. Kubernetes would rather run no database than risk running two.
        zh: 旧 Pod 一直处于 Terminating，占着它的名称。Kubernetes 宁可一个数据库也不运行，也不愿冒同时运行两个的风险。
    - heading: { en: An unreachable node can still run the container, zh: 失联的节点可能仍在运行容器 }
      at: 7m
      say:
        en: "`db-0` was evicted, and its grace period is over. But the database still runs on `node-1`, because the kubelet there has not heard of the deletion. Kubernetes can neither see nor stop the container. What do you do?"
        zh: "`db-0` 已被驱逐，宽限期也已过去。但数据库还在 `node-1` 上运行，因为那里的 kubelet 根本不知道 Pod 被删除了。Kubernetes 既看不到这个容器，也停不掉它。你会怎么做？"
      options:
        - label: { en: Force-delete the Pod, zh: 强制删除 Pod }
          on: Pod shop/db-0
          kubectl: kubectl delete pod db-0 --force --grace-period=0
          steps:
            - at: 9m
              timeline: &close { lanes: *lanes, alone: true, from: 5m30s, until: 9m }
              say:
                en: The Pod object is removed at once, and a new `db-0` starts on `node-2`. Nothing has stopped the old container, so **two databases now run**.
                zh: Pod 对象立即被移除，新的 `db-0` 在 `node-2` 上启动。旧的容器并没有被停止，于是**现在有两个数据库在运行**。
              assert:
                - { has: [{ ref: Pod shop/db-0, count: 1, with: { spec: { nodeName: node-2 } } }] }
                - { never: poweredOff }
            - timeline: []
              say:
                en: Both copies now write to the same shared storage, which they reach over the network. If `db-0` used a disk attached to `node-1` instead, the new Pod would wait with a Multi-Attach error, until Kubernetes detached the disk by force after about 6 minutes.
                zh: 现在两个副本都通过网络写入同一个共享存储。如果 `db-0` 用的是挂接在 `node-1` 上的磁盘，新 Pod 会带着 Multi-Attach 错误等待，直到大约 6 分钟后 Kubernetes 强制解除挂接。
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
        en: Now that the machine is powered off, the container has stopped. But to Kubernetes, the node looks the same as before, so `db-0` stays Terminating. You have to tell Kubernetes that the machine is off.
        zh: 机器断电后，容器停止了。但在 Kubernetes 看来，节点和之前没有区别，所以 `db-0` 仍处于 Terminating 状态。你必须告诉 Kubernetes 机器已经关机。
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
            en: The Pod was waiting only for the kubelet's confirmation, and your promise takes its place.
            zh: Pod 等的只是 kubelet 的确认，而你的保证取代了它。
        - value: Node node-1
          why:
            en: A taint does not delete a Node. The Node stays, so that the machine can return after its repair.
            zh: 污点不会删除 Node。Node 会保留下来，机器修好之后还可以回来。
      why:
        en: A controller called PodGC force-deletes the Terminating Pods of a NotReady node that has this taint. Kubernetes also detaches their volumes at once.
        zh: 如果 NotReady 的节点带有这个污点，名为 PodGC 的控制器就会强制删除其上 Terminating 的 Pod。Kubernetes 还会立即解除这些 Pod 的卷挂接。
    - heading: { en: The replacement starts once the name is free, zh: 名称空出后，替代的 Pod 才会启动 }
      at: 9m
      say:
        en: With the old Pod removed, the name is free, so the StatefulSet starts a new `db-0` on `node-2`. The old container stopped before the new container started, so the new `db-0` is the only copy that runs.
        zh: 旧 Pod 被移除后，名称空了出来，于是 StatefulSet 在 `node-2` 上启动新的 `db-0`。旧容器在新容器启动之前就已停止，所以新的 `db-0` 是唯一在运行的副本。
      assert:
        - { has: [{ ref: Pod shop/db-0, count: 1, with: { spec: { nodeName: node-2 } } }] }
        - { never: secondCopy, at: ">= 0s" }
    - heading: { en: Kubernetes cannot check your promise, zh: Kubernetes 无法核实你的保证 }
      timeline: { lanes: *lanes, alone: true, until: 3m }
      say:
        en: This time, you add the taint without checking the machine. Did it lose power, or only its network? Try both.
        zh: 这一次，你没有检查机器就添加了污点。它是断电了，还是只是断网？两种情况都试一试。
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
              en: Your promise was false. The old container still runs, and Kubernetes starts a second database beside it.
              zh: 你的保证不属实。旧的容器还在运行，而 Kubernetes 又启动了第二个数据库。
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
        en: "**Recap.** You can free the name by force-deleting the Pod, by deleting the Node, or with the `out-of-service` taint. None of these stops a container, so **power the machine off first**. If you add the taint, remove it after the repair."
        zh: "**小结。** 强制删除 Pod、删除 Node 或添加 `out-of-service` 污点，都能空出名称。但它们都不会停止容器，所以要**先关闭机器的电源**。如果添加了污点，请在节点修好之后把它移除。"
  challenge:
    task:
      en: Two nodes are unreachable. `node-1` is powered off for repair, but `node-2` has only lost its network. Get both database Pods working by minute 4, without risking a second copy of either.
      zh: 两个节点都失联了。`node-1` 已断电送修，而 `node-2` 只是网络中断。请在第 4 分钟之前让两个数据库 Pod 都恢复工作，并且不能冒任何一个出现第二个副本的风险。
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
    allow: { change: [Node node-1, Node node-2], delete: [Pod shop/db-0, Node node-1] }
    goals:
      - say: { en: "`db-0` is replaced by minute 4", zh: "`db-0` 在第 4 分钟之前被替换" }
        happens: created Pod shop/db-0
        at: "< 4m"
        why:
          en: No new `db-0` was created before minute 4. The StatefulSet creates one only after the old Pod has been removed.
          zh: 第 4 分钟之前没有创建新的 `db-0`。只有旧 Pod 被移除之后，StatefulSet 才会创建它。
      - say: { en: "`node-2` is Ready by minute 4", zh: "`node-2` 在第 4 分钟之前恢复就绪" }
        happens: nodeReady Node node-2
        at: "< 4m"
        why:
          en: "`node-2` was not Ready before minute 4. It needs its network to send heartbeats."
          zh: "`node-2` 没有在第 4 分钟之前恢复就绪。它需要网络才能发送心跳。"
      - say: { en: "`db-1` is never deleted", zh: "`db-1` 始终没有被删除" }
        keeps: [Pod shop/db-1]
        why:
          en: "`db-1` has been deleted, although it needed only its network. Replacing a Pod of an unreachable node can start a second copy."
          zh: "`db-1` 已被删除，而它其实只需要恢复网络。替换失联节点上的 Pod 可能会产生第二个副本。"
      - say: { en: The StatefulSet runs both Pods, zh: StatefulSet 运行着两个 Pod }
        has:
          - { ref: StatefulSet shop/db, with: { metadata: { deletionTimestamp: null } } }
          - ref: Pod *
            with:
              metadata: { deletionTimestamp: null, labels: { app: db }, ownerReferences: [{ name: db, controller: true }] }
              status: *ready
            count: 2
        why:
          en: The StatefulSet `db` must own two ready Pods, and neither may be Terminating.
          zh: StatefulSet `db` 必须拥有两个就绪的 Pod，而且都不能处于 Terminating。
    hint:
      en: To Kubernetes, the two nodes look the same, but you know that only `node-1` is off. Make a promise only about `node-1`.
      zh: 在 Kubernetes 看来两个节点是一样的，但你知道只有 `node-1` 关机了。只对 `node-1` 做出保证。
    why:
      en: You had only `db-0` replaced, because you knew that it had stopped. `db-1` kept running, and needed only its network.
      zh: 你只让 `db-0` 被替换，因为你确知它已经停止。`db-1` 一直在运行，需要的只是恢复网络。
    endings:
      - happens: removed Node node-1
        say:
          en: Deleting the Node was safe, because you knew that the machine was off. PodGC removed `db-0` about a minute later. The `out-of-service` taint is quicker, and keeps the Node for the machine's return.
          zh: 删除 Node 是安全的，因为你确知机器已经关机。大约一分钟后，PodGC 移除了 `db-0`。`out-of-service` 污点更快，而且会保留 Node，等待机器修好回来。
    right:
      - [taint Node node-1, reconnect, wait]
      - [kubectl taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, reconnect, wait]
      - [kubectl delete pod db-0 --force --grace-period=0, reconnect, wait]
      - [kubectl delete node node-1, reconnect, wait, wait]
    wrong:
      - do: [taint Node node-1, taint Node node-2, wait]
        why:
          en: The taint promised that `node-2` was off, but `db-1` was still running there.
          zh: 污点保证了 `node-2` 已经关机，可 `db-1` 其实还在那里运行。
      - do: [kubectl delete pod db-0 --wait=false, reconnect, wait]
        why:
          en: An ordinary deletion waits for the kubelet of `node-1`, which is off.
          zh: 普通的删除要等待 `node-1` 的 kubelet，而它已经关机了。
      - [kubectl delete node node-1 node-2, wait, wait]
      - [kubectl delete node node-3, taint Node node-1, reconnect, wait]
      - [taint Node node-3, taint Node node-1, reconnect, wait]
