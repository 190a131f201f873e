kubeloupe: v1
title: From a missed heartbeat to an eviction
kubernetes: "1.37"
controllers: [kubelet, nodelifecycle, tainteviction]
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
actions:
  - { at: 10s, fault: { nodeOutage: { node: node-1 } } }
  - { at: 10m, fault: { nodeRecovers: { node: node-1 } } }
until: 11m
expect:
  objects:
    - { ref: Pod shop/web, fate: deleted, at: ">= 10m" }
    - { ref: Pod shop/db, fate: untouched }
lesson:
  title:
    en: From a missed heartbeat to an eviction
    zh: 从心跳丢失到驱逐
  question:
    en: A node loses power. How long until its pods are evicted?
    zh: 节点断电后，多久才会驱逐它上面的 Pod？
  view: nodes
  steps:
    - say:
        en: Two nodes run four pods. The node controller never contacts a node to check it. It only watches for heartbeats.
        zh: 两个节点上运行着四个 Pod。节点控制器从不主动探测节点，只观察心跳。
    - at: heartbeat Node node-1
      say:
        en: As its heartbeat, each kubelet renews a small Lease object every 10 seconds. The bar shows the time since the last renewal.
        zh: 每个 kubelet 每 10 秒续约一次 Lease 对象，作为心跳。进度条显示距上次续约的时间。
    - at: nodeDown
      say:
        en: At 10 seconds, `node-1` loses power. Nothing reports that, so the API server still shows the node and its pods as Ready.
        zh: 第 10 秒，`node-1` 断电。没有组件上报此事，因此 API 服务器中该节点及其 Pod 仍然是 Ready。
    - at: heartbeatMissed
      ask:
        en: "`node-1` misses its first heartbeat. At about what time does it stop being Ready?"
        zh: "`node-1` 错过了第一次心跳。它大约在什么时刻不再是 Ready？"
      time: nodeNotReady Node node-1
      choices: [20s, 1m, 5m, never]
      why:
        en: One missed heartbeat could be a network glitch. The controller checks every 5 seconds, and waits 50 seconds from the last heartbeat that it saw.
        zh: 一次心跳丢失可能只是网络抖动。控制器每 5 秒检查一次，并从看到的最后一次心跳起等待 50 秒。
    - at: nodeNotReady
      say:
        en: The controller sets Ready to **Unknown**, because it cannot tell a dead node from an unreachable one. It marks the pods not ready, so Services stop using them.
        zh: 控制器无法区分节点是宕机还是失联，因此把 Ready 设为 **Unknown**。它还把 Pod 标记为未就绪，Service 不再向它们转发流量。
    - at: tainted
      say:
        en: The node gets the taint `node.kubernetes.io/unreachable:NoExecute`. A pod can stay only as long as its toleration for that taint allows.
        zh: 节点被添加污点 `node.kubernetes.io/unreachable:NoExecute`。Pod 能留多久，取决于它对该污点的容忍度。
    - ask:
        en: "`web` and `db` tolerate the taint for the default 300 seconds, and `api` for 60. The toleration of `agent` sets no time. If the outage lasts 10 minutes, which pods are evicted?"
        zh: "`web` 和 `db` 默认容忍该污点 300 秒，`api` 容忍 60 秒，`agent` 的容忍度没有设置时间。如果故障持续 10 分钟，哪些 Pod 会被驱逐？"
      all: evicted
      choices: [Pod shop/web, Pod shop/api, Pod shop/agent, Pod shop/db]
      why:
        en: A toleration without `tolerationSeconds` never expires, which is how DaemonSet pods stay. `db` runs on a node without the taint.
        zh: 没有 `tolerationSeconds` 的容忍度永不过期，DaemonSet 的 Pod 正是这样留在节点上的。`db` 所在的节点没有污点。
    - at: evictionScheduled Pod shop/web
      say:
        en: The taint eviction controller starts a timer for `web` and one for `api`. They count from the taint, not from the power failure.
        zh: 污点驱逐控制器为 `web` 和 `api` 各启动一个计时器。计时从添加污点开始，而不是从断电开始。
    - at: evicted Pod shop/api
      say:
        en: After 60 seconds, `api` is evicted. This eviction is a plain DELETE request, so a PodDisruptionBudget cannot stop it.
        zh: 60 秒后，`api` 被驱逐。这种驱逐只是普通的 DELETE 请求，PodDisruptionBudget 无法阻止。
    - at: evicted Pod shop/web
      say:
        en: "`web` follows almost **6 minutes** after the failure. If it belonged to a ReplicaSet, its replacement would be created only now."
        zh: 故障发生将近 **6 分钟**后，`web` 才被驱逐。如果它属于某个 ReplicaSet，替代的 Pod 此时才会创建。
    - ask:
        en: "`web` has 30 seconds to shut down, and the power returns at 10 minutes. At about what time is the Pod object removed?"
        zh: "`web` 有 30 秒的时间来终止，供电在第 10 分钟恢复。这个 Pod 对象大约在什么时刻被移除？"
      time: removed Pod shop/web
      choices: [6m, 6m30s, 10m, never]
      why:
        en: The kubelet must confirm that the containers have stopped. While it is down, the pod stays Terminating.
        zh: 必须由 kubelet 确认容器已经停止。kubelet 宕机期间，Pod 一直处于 Terminating。
    - at: untainted
      say:
        en: "The kubelet is back and finishes the deletions. Remember the sum: about 50 seconds to detect the failure, plus the pod's toleration."
        zh: kubelet 恢复后完成删除。请记住：驱逐前的等待时间，等于约 50 秒的故障检测时间加上 Pod 的容忍时间。
  challenge:
    task:
      en: At 10 seconds, `zone-a-01` starts a 2-minute reboot and `zone-a-02` fails for good. Choose settings that handle both.
      zh: 第 10 秒，`zone-a-01` 开始重启，耗时 2 分钟；`zone-a-02` 则永久故障。请选择能同时应对两者的设置。
    set:
      objects: null
      generate: { nodesPerZone: 3, podsPerNode: 1 }
      actions:
        - { at: 10s, fault: { zoneOutage: { zone: zone-a, count: 2 } } }
        - { at: 130s, fault: { nodeRecovers: { node: zone-a-01 } } }
      until: 4m
    goals:
      - say:
          en: The pod on the rebooting node is not evicted.
          zh: 重启节点上的 Pod 没有被驱逐。
        never: evicted Pod default/zone-a-01-pod-1
      - say:
          en: The pod on the failed node is marked not ready within 90 seconds.
          zh: 故障节点上的 Pod 在 90 秒内被标记为未就绪。
        happens: podNotReady Pod default/zone-a-02-pod-1
        at: "< 100s"
      - say:
          en: That pod is evicted within 4 minutes.
          zh: 该 Pod 在 4 分钟内被驱逐。
        happens: evicted Pod default/zone-a-02-pod-1
    settings:
      - label: "`tolerationSeconds`"
        options:
          - { name: tolerate-300, label: "300", set: { generate: { tolerationSeconds: 300 } } }
          - { name: tolerate-120, label: "120", set: { generate: { tolerationSeconds: 120 } } }
          - { name: tolerate-30, label: "30", set: { generate: { tolerationSeconds: 30 } } }
          - { name: tolerate-0, label: "0", set: { generate: { tolerationSeconds: 0 } } }
      - label: "`--node-monitor-grace-period`"
        options:
          - { name: grace-50s, label: "50s", set: { flags: { node-monitor-grace-period: 50s } } }
          - { name: grace-150s, label: "150s", set: { flags: { node-monitor-grace-period: 150s } } }
    hint:
      en: The two times add up to the eviction, but only one of them delays the pod's readiness change.
      zh: 两段时间相加决定何时驱逐，但只有其中一段会推迟 Pod 变为未就绪。
    why:
      en: The short grace period stops traffic early. The 120-second toleration outlasts the reboot, and removing the taint cancels the timer. A real kubelet would then mark the pod Ready again.
      zh: 较短的宽限期让流量尽早停止。120 秒的容忍时间足以等到重启完成，污点移除后计时器随即取消。真实的 kubelet 随后还会把 Pod 重新标记为就绪。
    right: [[tolerate-120]]
    wrong: [[tolerate-30], [tolerate-30, grace-150s]]
