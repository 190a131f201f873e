# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
title: From a missed heartbeat to an eviction
kubernetes: "1.37"
tree: |
  Zone/zone-a
    Node/node-1
    Node/node-2
  Namespace/shop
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
        en: The *node controller* checks the health of the nodes in each group, or *zone*, from their **heartbeats** alone. Every 10 seconds, each kubelet renews a small object called a Lease. The bar shows the time since then.
        zh: "*节点控制器*只通过**心跳**来检查每组节点（即每个*可用区*）的健康状况：每个 kubelet 每 10 秒续约一个叫作 Lease 的小对象。进度条显示距上次续约的时间。"
      assert: [{ has: [{ ref: Lease *, count: 2 }] }]
    - ask:
        en: "`node-1` loses power. Until then, its health, the *Ready condition* in its status, was True. What does it become?"
        zh: "`node-1` 断电了。在此之前，它的健康状况，即状态中的 *Ready 状况*，是 True。之后会变成什么？"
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
            en: The kubelet cannot report its own failure, so the controller sets the status in its place.
            zh: kubelet 无法上报自己的故障，因此由控制器代为设置状态。
        - value: "False"
          why:
            en: False is what a running kubelet reports about a problem. This one reports nothing.
            zh: False 是仍在运行的 kubelet 发现问题时上报的，而这个 kubelet 什么也不会上报。
        - Unknown
      why:
        en: The controller cannot tell a dead node from an unreachable one. After 50 seconds without a heartbeat (40 before Kubernetes 1.32), it sets Unknown, which kubectl prints as NotReady.
        zh: 控制器分不清节点是宕机还是失联。50 秒（Kubernetes 1.32 之前为 40 秒）没有心跳后，它把状况设为 Unknown，kubectl 把它显示为 NotReady。
    - heading: { en: A taint starts the countdown, zh: 污点启动倒计时 }
      at: tainted Node node-1
      pin: { Pod shop/api: "spec.tolerations[0].tolerationSeconds" }
      say:
        en: The silent node gets a NoExecute **taint**, a mark that tells its Pods to leave. Each Pod's **toleration** says how long it may stay. After that time, the Pod is **evicted**, which here means deleted.
        zh: 失联的节点得到一个 NoExecute **污点**，这种标记要求它的 Pod 离开。每个 Pod 的**容忍度**规定它还能停留多久。时间一到，Pod 就被**驱逐**，在这里也就是被删除。
    - timeline: { lanes: [Node node-1, Pod shop/api, Pod shop/web, Pod shop/agent], alone: true, until: 12m }
      ask:
        en: "`node-1` is tainted. `api` has a toleration of 60 seconds, `agent` one without a time, and `web` the API server's default. Which is evicted first?"
        zh: "`node-1` 被添加了污点。`api` 的容忍度是 60 秒，`agent` 的容忍度没有写时间，而 `web` 用的是 API 服务器添加的默认容忍度。哪个 Pod 最先被驱逐？"
      assert: [{ has: [{ ref: Pod shop/api, with: { spec: { tolerations: [{ tolerationSeconds: 60 }] } } }] }]
      next: evicted
      choices:
        - value: Pod shop/web
          why:
            en: The API server gives a Pod without this toleration a default one, of 300 seconds.
            zh: 对于没有这个容忍度的 Pod，API 服务器会添加一个 300 秒的默认容忍度。
        - Pod shop/api
        - value: Pod shop/agent
          why:
            en: A toleration without `tolerationSeconds` never expires, which is how DaemonSet Pods stay.
            zh: 没有 `tolerationSeconds` 的容忍度永不过期，DaemonSet 的 Pod 正是这样留下的。
      why:
        en: Each toleration counts down from the taint. `api` had 60 seconds, `web` got the default of 300, and `agent` has no limit.
        zh: 每个容忍度都从添加污点时开始倒计时：`api` 有 60 秒，`web` 得到默认的 300 秒，`agent` 则没有时限。
    - ask:
        en: "`api` was evicted from a node without power, and has a grace period of 30 seconds. If the power stays off, when is it removed?"
        zh: "`api` 从一个断电的节点上被驱逐，宽限期是 30 秒。如果一直断电，它何时被移除？"
      at: evicted Pod shop/api
      assert: [{ happens: evicted Pod shop/api, at: 120s..121s }]
      time: removed Pod shop/api
      choices:
        - value: 150s
          label: { en: After the grace period, zh: 宽限期结束后 }
          why:
            en: The kubelet enforces the grace period. The API server removes nothing when it ends.
            zh: 宽限期由 kubelet 执行。它结束时，API 服务器不会移除任何东西。
        - value: 360s
          label: { en: When `web` is evicted, zh: "`web` 被驱逐时" }
          why:
            en: Each Pod is evicted separately, and an eviction only marks it as Terminating.
            zh: 每个 Pod 都是单独驱逐的，而驱逐只是把它标记为 Terminating。
        - value: never
          label: { en: Never, zh: 永远不会 }
      why:
        en: The kubelet must confirm that the containers have stopped, and it is down.
        zh: 必须由 kubelet 确认容器已经停止，而它已宕机。
    - heading: { en: An eviction does not finish on a dead node, zh: 故障节点上的驱逐无法完成 }
      at: 10m
      say:
        en: With the default toleration, `web` was evicted almost **6 minutes** after the failure. It and `api` are still Terminating, because someone has to confirm that they no longer run.
        zh: 使用默认容忍度的 `web` 在故障发生将近 **6 分钟**后才被驱逐。它和 `api` 至今仍处于 Terminating，因为必须有人确认它们已不再运行。
      assert:
        - { happens: nodeDown Node node-1, at: 10s..11s }
        - { happens: evicted Pod shop/web, at: 360s..361s }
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
                en: The kubelet is back and finishes both deletions. It also posts its status, which makes the node Ready; a renewed Lease alone would not. `agent` was never evicted, and is Ready again too.
                zh: kubelet 恢复后完成了两次删除。它还上报了自己的状态，使节点重新变为 Ready；仅靠续约 Lease 做不到这一点。`agent` 从未被驱逐，也重新就绪了。
              assert: [{ has: [{ ref: Pod shop/agent, with: { status: { conditions: [{ type: Ready, status: "True" }] } } }] }]
        - label: { en: Delete the Node, zh: 删除 Node }
          on: Node node-1
          kubectl: kubectl delete node node-1
          expect: [{ ref: Pod shop/web, fate: deleted }]
          steps:
            - at: 12m
              say:
                en: A controller called PodGC removes the Pods of a missing Node. Do this only if the machine is really off.
                zh: 一个叫作 PodGC 的控制器会移除已不存在的 Node 上的 Pod。只有确认机器已关机才能这样做。
    - timeline: { lanes: [Node node-1, Pod shop/web], until: 10m }
      say:
        en: "**Recap.** A silent node is tainted after about 50 seconds, and only then do tolerations count down. Heartbeats that return in time remove the taint and cancel the evictions. Evicted Pods stay Terminating until someone confirms that they have stopped."
        zh: "**小结。** 没有心跳的节点在大约 50 秒后被添加污点，容忍时间从这时才开始计算。如果心跳及时恢复，污点会被移除，驱逐也随之取消。在有人确认被驱逐的 Pod 已经停止之前，它们会一直处于 Terminating。"
      assert: [{ happens: tainted Node node-1, at: 60s..61s }]
  challenge:
    task:
      en: Run a failure drill with the power switches. `api` must be evicted and removed, and no other Pod may be evicted.
      zh: 用电源开关做一次故障演练：`api` 必须被驱逐并移除，其他 Pod 都不能被驱逐。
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
    allow: { lose: [Pod shop/api] }
    goals:
      - say:
          en: "`api` is evicted"
          zh: "`api` 被驱逐"
        happens: evicted Pod shop/api
      - say:
          en: "`api` is removed"
          zh: "`api` 被移除"
        happens: removed Pod shop/api
      - say:
          en: "`web` is not evicted"
          zh: "`web` 没有被驱逐"
        never: evicted Pod shop/web
        why:
          en: The toleration of `web` ran out 300 seconds after the taint. The power has to return before that.
          zh: "`web` 的容忍度在添加污点 300 秒后到期。必须在此之前恢复供电。"
      - say:
          en: Both nodes are ready again
          zh: 两个节点都重新就绪
        has: [{ ref: Node *, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 2 }]
    hint:
      en: An eviction comes about 50 seconds plus the Pod's toleration after the failure. Only a running kubelet finishes it.
      zh: 驱逐发生在故障之后约 50 秒再加上 Pod 的容忍时间。只有运行中的 kubelet 才能完成它。
    why:
      en: The outage was longer than the detection plus 60 seconds, and shorter than the detection plus 300. A toleration decides how long an outage a Pod sits out.
      zh: 故障时长超过了检测时间加 60 秒，又不到检测时间加 300 秒。容忍度决定了 Pod 能撑过多久的故障。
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
