# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
title: From a missed heartbeat to an eviction
tree: |
  Zone/zone-a
    Node/node-1
    Node/node-2
  Namespace/shop
    ReplicaSet/web
      Pod/web node=node-1 tolerates=node.kubernetes.io/unreachable:300s
    Pod/api node=node-1 tolerates=node.kubernetes.io/unreachable:60s
    Pod/agent node=node-1 tolerates=node.kubernetes.io/unreachable
    Pod/db node=node-2 tolerates=node.kubernetes.io/unreachable:300s
until: 10m
lesson:
  title:
    en: From a missed heartbeat to an eviction
    zh: 从心跳丢失到驱逐
  question:
    en: Why are my Pods not rescheduled from a NotReady node?
    zh: 节点 NotReady 后，Pod 为什么没有迁移？
  view: nodes
  hide: [rateLimiter]
  steps:
    - heading: { en: The controller judges a node by its heartbeats, zh: 控制器根据心跳判断节点状况 }
      at: 10s
      say:
        en: Before Kubernetes can replace the Pods of a failed node, it has to notice the failure. Every 10 seconds, each node's kubelet sends a **heartbeat**, by renewing a small object called a Lease. The *node controller* checks the time since the last heartbeat, which the bars show.
        zh: Kubernetes 必须先发现节点故障，才能替换它上面的 Pod。每个节点的 kubelet 每 10 秒发送一次**心跳**，也就是续约一个叫作 Lease 的小对象。*节点控制器*会检查距上次心跳的时间，也就是进度条显示的时间。
      assert: [{ has: [{ ref: Lease *, count: 2 }] }]
    - ask:
        en: A healthy node has the *Ready condition* True in its status. Now `node-1` loses power. What happens to the node's Ready condition?
        zh: 健康节点的状态中，*Ready 状况*是 True。现在 `node-1` 断电了。这个节点的 Ready 状况会怎样？
      options:
        - label: { en: Cut the power of `node-1`, zh: 切断 `node-1` 的电源 }
          actions: [{ fault: { nodeOutage: { node: node-1 } } }]
          expect:
            - { ref: Pod shop/web, fate: stuck }
            - { ref: Pod shop/db, fate: untouched }
      detail: nodeNotReady Node node-1
      choices:
        - value: "True"
          label: { en: It stays True, zh: 保持为 True }
          why:
            en: The kubelet cannot report its own failure, so the node controller changes the condition.
            zh: kubelet 无法上报自己的故障，因此由节点控制器来修改状况。
        - value: "False"
          label: { en: It becomes False, zh: 变为 False }
          why:
            en: A running kubelet reports False when it finds a problem. Without power, it reports nothing.
            zh: 仍在运行的 kubelet 发现问题时才会上报 False。断电之后，它什么也不会上报。
        - value: Unknown
          label: { en: It becomes Unknown, zh: 变为 Unknown }
      why:
        en: The controller cannot tell whether a silent node is dead or only unreachable. After 50 seconds (40 before Kubernetes 1.32), it sets Unknown, which kubectl prints as NotReady.
        zh: 控制器分不清节点是宕机还是失联。50 秒（Kubernetes 1.32 之前为 40 秒）没有心跳后，它把状况设为 Unknown，kubectl 把它显示为 NotReady。
    - heading: { en: A taint tells the Pods to leave, zh: 污点要求 Pod 离开 }
      at: tainted Node node-1
      pin: { Pod shop/api: "spec.tolerations[0].tolerationSeconds" }
      say:
        en: The controller now gives the node a NoExecute **taint**, a mark that tells its Pods to leave. The node may come back soon, so a Pod can ask to stay for a while, with a **toleration**. When the toleration runs out, the Pod is **evicted**, which here means deleted.
        zh: 控制器现在给节点添加一个 NoExecute **污点**，这种标记要求节点上的 Pod 离开。节点也许很快就会恢复，所以 Pod 可以用**容忍度**要求再停留一段时间。容忍时间一到，Pod 就被**驱逐**，在这里也就是被删除。
    - timeline: { lanes: [Node node-1, Pod shop/api, Pod shop/web, Pod shop/agent], alone: true, until: 12m }
      ask:
        en: "`node-1` is tainted, and has three Pods. `api` tolerates the taint for 60 seconds, `agent` sets no time limit, and `web` uses the default. Which Pod is evicted first?"
        zh: "`node-1` 被添加了污点，它上面有三个 Pod。`api` 可以容忍污点 60 秒，`agent` 没有设置时限，`web` 使用默认值。哪个 Pod 最先被驱逐？"
      assert: [{ has: [{ ref: Pod shop/api, with: { spec: { tolerations: [{ tolerationSeconds: 60 }] } } }] }]
      next: evicted
      choices:
        - value: Pod shop/web
          why:
            en: The default toleration, which the API server adds to a Pod, lasts 300 seconds.
            zh: API 服务器给 Pod 添加的默认容忍度是 300 秒。
        - Pod shop/api
        - value: Pod shop/agent
          why:
            en: A toleration without a time limit never runs out. DaemonSet Pods stay on their nodes in this way.
            zh: 没有时限的容忍度永不到期。DaemonSet 的 Pod 正是这样留在节点上的。
      why:
        en: Every toleration starts counting when the node is tainted, and `api` has the shortest time.
        zh: 每个容忍度都从节点被添加污点时开始计时，而 `api` 的时间最短。
    - ask:
        en: "`api` has been evicted, so it is Terminating, with a grace period of 30 seconds to shut down. If its node stays without power, when is the Pod removed?"
        zh: "`api` 已被驱逐，因此处于 Terminating，有 30 秒的宽限期来退出。如果它的节点一直断电，这个 Pod 何时被移除？"
      at: evicted Pod shop/api
      assert: [{ happens: evicted Pod shop/api, at: 120s..121s }]
      time: removed Pod shop/api
      choices:
        - value: 150s
          label: { en: After the grace period, zh: 宽限期结束后 }
          why:
            en: The kubelet enforces the grace period. The API server does not remove a Pod when that period ends.
            zh: 宽限期由 kubelet 执行。宽限期结束时，API 服务器不会移除 Pod。
        - value: 360s
          label: { en: When `web` is evicted, zh: "`web` 被驱逐时" }
          why:
            en: Each Pod is evicted separately, and an eviction only marks the Pod as Terminating.
            zh: 每个 Pod 都是单独驱逐的，而驱逐只是把它标记为 Terminating。
        - value: never
          label: { en: Never, zh: 永远不会 }
      why:
        en: The kubelet must confirm that the containers have stopped, and it cannot do that without power.
        zh: 必须由 kubelet 确认容器已经停止，而断电之后它做不到。
    - heading: { en: The replacement comes after almost 6 minutes, zh: 将近 6 分钟后才有替代的 Pod }
      at: 10m
      timeline: { lanes: [Node node-1, Pod shop/api, Pod shop/web, Pod shop/web-*, Pod shop/agent], alone: true, until: 12m }
      say:
        en: "`web` was evicted almost **6 minutes** after the failure, and only then did its ReplicaSet start a replacement on `node-2`. `api` has no such owner, so nothing replaces it. Both evicted Pods are still Terminating. What do you do about them?"
        zh: "`web` 在故障发生将近 **6 分钟**后才被驱逐，它的 ReplicaSet 直到那时才在 `node-2` 上启动替代的 Pod。`api` 没有这样的属主，所以不会被替换。两个被驱逐的 Pod 至今仍处于 Terminating。你会怎么处理它们？"
      assert:
        - { happens: nodeDown Node node-1, at: 10s..11s }
        - { happens: evicted Pod shop/web, at: 360s..361s }
        - { has: [{ ref: Pod shop/web-*, count: 1, with: { spec: { nodeName: node-2 } } }] }
        - { never: evicted Pod shop/agent }
        - { never: removed }
      options:
        - label: { en: Restore the power, zh: 恢复供电 }
          on: Node node-1
          actions: [{ fault: { nodeRecovers: { node: node-1 } } }]
          expect: [{ ref: Pod shop/web, fate: deleted, at: ">= 10m" }]
          steps:
            - at: untainted
              say:
                en: The kubelet is back. It confirms that the two evicted Pods have stopped, so they are removed. It also reports the status of the node, which becomes Ready. `agent` was never evicted, and is Ready again too.
                zh: kubelet 恢复了。它确认两个被驱逐的 Pod 已经停止，于是它们被移除。它还上报了节点的状态，节点随之变为 Ready。`agent` 从未被驱逐，也重新就绪了。
              assert: [{ has: [{ ref: Pod shop/agent, with: { status: { conditions: [{ type: Ready, status: "True" }] } } }] }]
        - label: { en: Delete the Node, zh: 删除 Node }
          on: Node node-1
          kubectl: kubectl delete node node-1
          expect: [{ ref: Pod shop/web, fate: deleted }]
          steps:
            - at: 12m
              say:
                en: Once the Node is gone, a controller called PodGC removes its Pods. Delete a Node only if you know that its machine is off.
                zh: Node 消失后，一个叫作 PodGC 的控制器会移除它的 Pod。只有确知机器已经关机，才能删除 Node。
    - timeline: { lanes: [Node node-1, Pod shop/web], until: 10m }
      say:
        en: "**Recap.** A silent node is tainted after about 50 seconds, and by default its Pods tolerate the taint for 300 more. Only then are they evicted and replaced. If the heartbeats return in time, the Pods stay where they are."
        zh: "**小结。** 没有心跳的节点在大约 50 秒后被添加污点，它的 Pod 默认还会再容忍 300 秒，之后才会被驱逐和替换。如果心跳及时恢复，Pod 就会留在原处。"
      assert: [{ happens: tainted Node node-1, at: 60s..61s }]
  challenge:
    task:
      en: Run a failure drill, by switching the nodes' power off and on. `api` must be evicted and removed, and no other Pod may be evicted.
      zh: 通过切断和恢复节点的电源来做一次故障演练。`api` 必须被驱逐并移除，其他 Pod 都不能被驱逐。
    set: { until: 20m }
    wait: 30s
    kubectl: false
    moves:
      - name: cut
        label:
          en: Cut the power
          zh: 切断电源
        on: Node *
        actions: [{ fault: { nodeOutage: { node: $name } } }]
      - name: restore
        label:
          en: Restore the power
          zh: 恢复供电
        on: Node *
        actions: [{ fault: { nodeRecovers: { node: $name } } }]
    allow: { lose: [Pod shop/api], minReady: { ReplicaSet shop/web: 0 } }
    goals:
      - say:
          en: "`api` is evicted"
          zh: "`api` 被驱逐"
        happens: evicted Pod shop/api
        why:
          en: "`api` is evicted only after its node has been tainted for 60 seconds."
          zh: 只有节点带着污点满 60 秒，`api` 才会被驱逐。
      - say:
          en: "`api` is removed"
          zh: "`api` 被移除"
        happens: removed Pod shop/api
        why:
          en: "`api` is removed only after it has been evicted, and its kubelet has confirmed that it stopped."
          zh: "`api` 要先被驱逐，再由 kubelet 确认它已经停止，才会被移除。"
      - say:
          en: "`web` is not evicted"
          zh: "`web` 没有被驱逐"
        never: evicted Pod shop/web
        why:
          en: "`web` was evicted, because its node was tainted for 300 seconds. The power has to return before that."
          zh: 节点带着污点满了 300 秒，所以 `web` 被驱逐了。必须在此之前恢复供电。
      - say:
          en: Both nodes are ready again
          zh: 两个节点都重新就绪
        has: [{ ref: Node *, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 2 }]
        why:
          en: The drill ends only when both nodes have power and are Ready.
          zh: 两个节点都通电并且就绪，演练才算结束。
    hint:
      en: The node is tainted about 50 seconds after the failure, and the Pod's toleration starts then. Only a running kubelet can finish an eviction.
      zh: 故障之后约 50 秒，节点被添加污点，Pod 的容忍时间从那时开始计算。只有运行中的 kubelet 才能完成驱逐。
    why:
      en: The node was tainted for more than 60 seconds, but less than 300, so only `api` was evicted. A Pod's toleration decides how long an outage it survives.
      zh: 节点带着污点的时间超过了 60 秒，但不到 300 秒，所以只有 `api` 被驱逐。Pod 的容忍度决定了它能撑过多久的故障。
    right:
      - [cut Node node-1, wait, wait, wait, wait, restore Node node-1, wait]
    wrong:
      - [cut Node node-1, wait 150s, restore Node node-1, cut Node node-2, wait, cut Node node-1, wait]
      - do: [cut Node node-1, wait, wait, restore Node node-1, wait]
        why:
          en: The node was back before the toleration of `api` ran out, so nothing was evicted.
          zh: "`api` 的容忍度还没到期，节点就恢复了，因此没有发生驱逐。"
      - do: [cut Node node-1, cut Node node-2, wait 2m]
        why:
          en: With every node silent, the controller suspects its own connection and evicts nothing. Keep one node running.
          zh: 所有节点都没有心跳时，控制器会怀疑自己的连接，不做任何驱逐。请保留一个运行中的节点。
