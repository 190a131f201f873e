# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
title: From a missed heartbeat to an eviction
kubernetes: "1.37"
controllers: [kubelet, nodelifecycle, tainteviction, podgc]
objects:
  - apiVersion: v1
    kind: Node
    metadata: { name: node-1, uid: node-1, labels: { topology.kubernetes.io/zone: zone-a } }
    status: { conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Node
    metadata: { name: node-2, uid: node-2, labels: { topology.kubernetes.io/zone: zone-a } }
    status: { conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      nodeName: node-1
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: api, namespace: shop, uid: api }
    spec:
      nodeName: node-1
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60 }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: agent, namespace: shop, uid: agent }
    spec:
      nodeName: node-1
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: db, namespace: shop, uid: db }
    spec:
      nodeName: node-2
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
until: 12m
lesson:
  title:
    en: From a missed heartbeat to an eviction
    zh: 从心跳丢失到驱逐
  question:
    en: A node loses power. How long until its Pods are evicted?
    zh: 节点断电后，多久才会驱逐它上面的 Pod？
  view: nodes
  hide: [rateLimiter]
  steps:
    - say:
        en: Two nodes run four Pods. The node controller never contacts a node to check it. It only watches for heartbeats.
        zh: 两个节点上运行着四个 Pod。节点控制器从不主动探测节点，只观察心跳。
      assert:
        - { has: [{ ref: Node *, count: 2 }] }
        - { has: [{ ref: Pod *, count: 4 }] }
    - at: 10s
      say:
        en: As its heartbeat, each kubelet renews a Lease every 10 seconds. The bar shows the time since the last renewal.
        zh: 每个 kubelet 每 10 秒续约一次 Lease，作为心跳。进度条显示距上次续约的时间。
      assert: [{ has: [{ ref: Lease *, count: 2, with: { spec: { renewTime: "*:00:0*" } } }] }]
      options:
        - label:
            en: Cut the power of `node-1`
            zh: 切断 `node-1` 的电源
          on: Node node-1
          actions: [{ fault: { nodeOutage: { node: node-1 } } }]
          expect:
            - { ref: Pod shop/web, fate: stuck }
            - { ref: Pod shop/db, fate: untouched }
    - at: 25s
      ask:
        en: Nothing reports the failure, so `node-1` is still Ready while its Lease gets older. At about what time does that change?
        zh: 没有组件上报故障，因此 `node-1` 仍然是 Ready，只是 Lease 越来越旧。大约在什么时刻状态会改变？
      time: nodeNotReady Node node-1
      choices:
        - value: 30s
          why:
            en: A missed heartbeat or two could be a network glitch. The controller waits until the bar is full.
            zh: 丢失一两次心跳可能只是网络抖动。控制器会等到进度条走满。
        - 1m
        - value: 5m
          why:
            en: Five minutes is the default toleration of a Pod. The limit for a node is the 50 seconds beside its bar.
            zh: 5 分钟是 Pod 的默认容忍时间。节点的时限是进度条旁的 50 秒。
        - value: never
          why:
            en: The kubelet cannot report its own failure, so the controller sets the status in its place.
            zh: kubelet 无法上报自己的故障，因此由控制器代为设置状态。
      why:
        en: The controller checks every 5 seconds, and waits 50 seconds from the last heartbeat that it saw.
        zh: 控制器每 5 秒检查一次，并从看到的最后一次心跳起等待 50 秒。
    - at: podNotReady Pod shop/web
      say:
        en: The controller cannot tell a dead node from an unreachable one, so it sets Ready to **Unknown**, which kubectl prints as NotReady. It also marks the Pods not ready.
        zh: 控制器分不清节点是宕机还是失联，所以把 Ready 设为 **Unknown**，kubectl 把它显示为 NotReady。它还会把 Pod 标记为未就绪。
    - at: evictionScheduled Pod shop/web
      say:
        en: "The node gets a NoExecute taint. Each ring counts down a Pod's toleration of it: the default 300 seconds for `web`, and 60 for `api`. The toleration of `agent` sets no time."
        zh: 节点被添加 NoExecute 污点。圆环是各 Pod 对它的容忍度倒计时：`web` 是默认的 300 秒，`api` 是 60 秒。`agent` 的容忍度没有设置时间。
      assert:
        - { happens: tainted Node node-1, at: 60s..61s }
        - { happens: evicted Pod shop/api, at: 120s..121s }
        - { happens: evicted Pod shop/web, at: 360s..361s }
        - { never: evicted Pod shop/agent, at: ">= 0s" }
    - ask:
        en: If the power stays off, which Pods are evicted?
        zh: 如果一直不恢复供电，哪些 Pod 会被驱逐？
      all: evicted
      choices:
        - value: Pod shop/web
          why:
            en: The toleration of `web` is long, but it runs out.
            zh: "`web` 的容忍时间虽长，终究会到期。"
        - value: Pod shop/api
          why:
            en: "`api` has the shortest timer, so it goes first."
            zh: "`api` 的计时最短，因此最先被驱逐。"
        - value: Pod shop/agent
          why:
            en: "`agent` has no timer. A toleration without `tolerationSeconds` never expires, which is how DaemonSet Pods stay."
            zh: "`agent` 没有计时器。没有 `tolerationSeconds` 的容忍度永不过期，DaemonSet 的 Pod 正是这样留下的。"
        - value: Pod shop/db
          why:
            en: "`db` runs on `node-2`, which has no taint."
            zh: "`db` 运行在没有污点的 `node-2` 上。"
      why:
        en: A Pod is evicted when its toleration runs out. The time counts from the taint, not from the failure.
        zh: 容忍度到期时 Pod 被驱逐。计时从添加污点开始，而不是从故障开始。
    - at: 90s
      say:
        en: "`api` has 30 seconds left. The power could still return in time."
        zh: "`api` 还剩 30 秒。现在恢复供电还来得及。"
      assert: [{ happens: evicted Pod shop/api, at: 120s..121s }]
      options:
        - label:
            en: Restore the power
            zh: 恢复供电
          on: Node node-1
          actions: [{ fault: { nodeRecovers: { node: node-1 } } }]
          steps:
            - at: 110s
              say:
                en: The heartbeats are back, so the taint goes and both timers are cancelled. A real kubelet would also mark the Pods Ready again.
                zh: 心跳恢复，污点被移除，两个计时器随之取消。真实的 kubelet 还会把 Pod 重新标记为就绪。
        - label:
            en: Leave it off
            zh: 保持断电
    - at: evicted Pod shop/api
      say:
        en: "`api` is evicted and becomes Terminating. This eviction is an ordinary DELETE request."
        zh: "`api` 被驱逐，进入 Terminating。这种驱逐只是一个普通的 DELETE 请求。"
    - at: evicted Pod shop/web
      ask:
        en: "`web` follows almost **6 minutes** after the failure, while `api` is still there. `web` has 30 seconds to shut down. If the power stays off, when is it removed?"
        zh: 故障发生将近 **6 分钟**后，`web` 才被驱逐，而 `api` 还在那里。`web` 有 30 秒的时间来终止。如果一直断电，它何时被移除？
      assert:
        - { happens: nodeDown Node node-1, at: 10s..11s }
        - { happens: evicted Pod shop/web, at: 360s..361s }
        - { never: removed Pod shop/api }
      time: removed Pod shop/web
      choices:
        - value: 6m
          why:
            en: The DELETE request only marks the Pod as Terminating.
            zh: DELETE 请求只是把 Pod 标记为 Terminating。
        - value: 6m30s
          why:
            en: The end of the grace period removes nothing. That of `api` ended minutes ago.
            zh: 宽限期结束并不会移除任何东西。`api` 的宽限期几分钟前就结束了。
        - never
      why:
        en: The kubelet must confirm that the containers have stopped, and it is down. Until then, a StatefulSet cannot replace its Pod either.
        zh: 必须由 kubelet 确认容器已经停止，而它已宕机。在此之前，StatefulSet 也无法替换它的 Pod。
    - at: 10m
      say:
        en: After 10 minutes, both Pods are still Terminating. Someone has to confirm that they no longer run.
        zh: 10 分钟后，两个 Pod 仍处于 Terminating。必须有人确认它们已不再运行。
      assert:
        - { happens: evicted, times: 2 }
        - { never: removed }
      options:
        - label:
            en: Restore the power
            zh: 恢复供电
          on: Node node-1
          actions: [{ fault: { nodeRecovers: { node: node-1 } } }]
          expect: [{ ref: Pod shop/web, fate: deleted, at: ">= 10m" }]
          steps:
            - at: untainted
              say:
                en: The kubelet is back and finishes both deletions. Its next heartbeat makes the node Ready.
                zh: kubelet 恢复后完成了两次删除。下一次心跳让节点重新变为 Ready。
        - label:
            en: Delete the Node
            zh: 删除 Node
          on: Node node-1
          kubectl: kubectl delete node node-1
          expect: [{ ref: Pod shop/web, fate: deleted }]
          steps:
            - at: 12m
              say:
                en: Without the Node, the PodGC controller removes its Pods. For Terminating Pods, the taint `node.kubernetes.io/out-of-service` does the same. Use either only if the machine is really off.
                zh: Node 不存在后，PodGC 控制器会移除它的 Pod。对于 Terminating 的 Pod，`node.kubernetes.io/out-of-service` 污点也有同样的效果。只有确认机器已关机才能这样做。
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
          en: "`db` is not evicted"
          zh: "`db` 没有被驱逐"
        never: evicted Pod shop/db
        why:
          en: "`db` runs on `node-2`, and `api` does not."
          zh: "`db` 运行在 `node-2` 上，而 `api` 不在那里。"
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
