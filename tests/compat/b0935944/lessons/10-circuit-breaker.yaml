# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
title: The Lease circuit breaker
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
    metadata: { name: db, namespace: shop, uid: db }
    spec:
      nodeName: node-2
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
until: 4m
lesson:
  title:
    en: The Lease circuit breaker
    zh: Lease 断路器
  question:
    en: What if the nodes are healthy, but the cache is stale?
    zh: 如果节点是健康的，而控制器的缓存过时了，会怎样？
  view: nodes
  variants:
    - name: disabled
      label:
        en: Circuit breaker off
        zh: 禁用断路器
      set: { featureGates: { NodeControllerLeaseCircuitBreaker: false } }
    - name: enabled
      label:
        en: Circuit breaker on
        zh: 启用断路器
  steps:
    - say:
        en: "The same cluster runs twice: without the Lease circuit breaker, and with it, which is the default since Kubernetes 1.37."
        zh: 同一个集群运行两次：一次禁用 Lease 断路器，一次启用（Kubernetes 1.37 起的默认设置）。
    - at: 20s
      say:
        en: Kubelets renew their Leases in the API server (upper bar). The node controller reads a cached copy (lower bar), which watch events keep current.
        zh: kubelet 在 API 服务器中续约 Lease（上方进度条）。节点控制器读取的是缓存副本（下方进度条），它由监视事件保持更新。
      options:
        - label:
            en: Stall the watch for 90 seconds
            zh: 让监视停滞 90 秒
          on: cache
          actions:
            - { fault: { cacheStalls: { kind: Lease } } }
            - { at: 90s, fault: { cacheResumes: { kind: Lease } } }
    - at: 55s
      in: disabled
      ask:
        en: Heartbeats still reach the API server, but the cached Leases only get older. With the breaker **off**, which Pods are marked not ready?
        zh: 心跳仍能到达 API 服务器，但缓存中的 Lease 越来越旧。**禁用**断路器时，哪些 Pod 会被标记为未就绪？
      all: podNotReady
      choices:
        - value: Pod shop/web
          why:
            en: "`node-1` is healthy, but the controller sees only its lower bar, which is about to be full."
            zh: "`node-1` 是健康的，但控制器只看得到它下方的进度条，而那条即将走满。"
        - value: Pod shop/db
          why:
            en: The cache holds the Leases of all nodes, so `node-2` looks just as silent.
            zh: 缓存保存着所有节点的 Lease，因此 `node-2` 看起来同样没有心跳。
      why:
        en: To the controller, a stale cache looks exactly like missing heartbeats, on every node at once.
        zh: 在控制器看来，缓存过时与心跳丢失毫无区别，而且同时发生在所有节点上。
    - at: podNotReady Pod shop/db
      in: disabled
      say:
        en: "Breaker off: the cached Leases expire. Both healthy nodes become Unknown, and both Pods are marked not ready, which stops their traffic."
        zh: 禁用时：缓存中的 Lease 过期，两个健康的节点都变为 Unknown，两个 Pod 都被标记为未就绪，流量随之中断。
    - at: breakerOpened
      in: enabled
      say:
        en: "Breaker on: before it acts, the controller reads the expired Lease from the API server. The upper bar is newer than the lower, so the breaker opens and pauses health checks for **all** nodes."
        zh: 启用时：控制器在行动之前，先从 API 服务器读取这个过期的 Lease。上方进度条比下方的新，于是断路器打开，暂停**所有**节点的健康检查。
    - at: 85s
      in: disabled
      say:
        en: "Breaker off: the kubelets notice the wrong status and report Ready. In a long stall, this repeats about once a minute. A real kubelet also restores its Pods' readiness."
        zh: 禁用时：kubelet 发现状态有误，重新上报 Ready。如果停滞很久，这种抖动大约每分钟重复一次。真实的 kubelet 还会恢复 Pod 的就绪状态。
    - in: enabled
      ask:
        en: Suppose that `node-2` really fails now. The cache catches up at 1 min 50 s. With the breaker **on**, at about what time does `node-2` become Unknown?
        zh: 假设 `node-2` 此刻真的发生故障。缓存将在 1 分 50 秒追上。**启用**断路器时，`node-2` 大约在什么时刻变为 Unknown？
      time: nodeNotReady Node node-2
      choices:
        - value: 2m10s
          why:
            en: That is 50 seconds after its last heartbeat. But the controller counts from when it **sees** a renewal, and the stall delays that.
            zh: 那是它最后一次心跳之后的 50 秒。但控制器是从**看到**续约的时刻起算的，而停滞推迟了这一刻。
        - 2m45s
        - value: never
          why:
            en: The breaker closes once the cache has caught up, and health checks resume.
            zh: 缓存追上之后断路器就会闭合，健康检查随之恢复。
      why:
        en: The last renewal of `node-2` reaches the cache when the stall ends. The 50 seconds start only then.
        zh: "`node-2` 的最后一次续约要到停滞结束才进入缓存，50 秒从那时才开始计算。"
    - in: enabled
      say:
        en: The breaker is still open, so nobody is checking the nodes.
        zh: 断路器仍处于打开状态，因此没有人在检查节点。
      options:
        - label:
            en: Cut the power of `node-2`
            zh: 切断 `node-2` 的电源
          on: Node node-2
          actions: [{ fault: { nodeOutage: { node: node-2 } } }]
    - at: breakerClosed
      in: enabled
      say:
        en: The cache catches up, and the breaker closes. `node-2` is dead, but its cached Lease has just changed, so it still counts as Ready.
        zh: 缓存追上了，断路器闭合。`node-2` 已经宕机，但它在缓存中的 Lease 刚刚变化过，因此仍算 Ready。
    - at: 3m
      in: enabled
      say:
        en: This time the Lease of `node-2` has expired in the API server too, so the controller marks it Unknown and taints it. `web` never lost its readiness. The price was a late detection.
        zh: 这次 `node-2` 的 Lease 在 API 服务器中也已过期，于是控制器把它标记为 Unknown 并添加污点。`web` 始终保持就绪，代价是故障发现得更晚。
  challenge:
    task:
      en: "The breaker is on. Find its blind spot: make `node-2` fail, keep that unnoticed until 3 minutes, and then let the controller find it."
      zh: 断路器已启用。请找出它的盲区：让 `node-2` 故障，并且到第 3 分钟都不被发现，然后再让控制器发现它。
    set: { until: 15m }
    wait: 1m
    kubectl: false
    moves:
      - name: cut
        label:
          en: Cut the power
          zh: 切断电源
        on: Node *
        actions: [{ fault: { nodeOutage: { node: $name } } }]
      - name: stall
        label:
          en: Stall the Lease watch
          zh: 让 Lease 监视停滞
        actions: [{ fault: { cacheStalls: { kind: Lease } } }]
      - name: resume
        label:
          en: Resume the watch
          zh: 恢复监视
        actions: [{ fault: { cacheResumes: { kind: Lease } } }]
    goals:
      - say:
          en: "`node-2` fails in the first 90 seconds"
          zh: "`node-2` 在前 90 秒内故障"
        happens: nodeDown Node node-2
        at: "< 90s"
        why:
          en: The first 90 seconds are over, and `node-2` is still running.
          zh: 前 90 秒已经过去，而 `node-2` 仍在运行。
      - say:
          en: No node is Unknown before 3 minutes
          zh: 第 3 分钟之前没有节点变为 Unknown
        never: nodeNotReady
        at: "< 3m"
        why:
          en: The breaker was closed when the Lease expired. It is open only while the API server has a newer Lease than the cache.
          zh: Lease 过期时断路器是闭合的。只有 API 服务器中的 Lease 比缓存新，它才会打开。
      - say:
          en: "`node-2` is tainted in the end"
          zh: "`node-2` 最终被添加污点"
        happens: tainted Node node-2
    hint:
      en: An open breaker pauses the checks of all nodes, and one healthy node with a stale cached Lease opens it.
      zh: 断路器打开后会暂停所有节点的检查，而只要一个健康节点在缓存中的 Lease 过时，它就会打开。
    why:
      en: For as long as the cache is stale, a real failure goes unnoticed. The breaker trades late detection for fewer false alarms.
      zh: 只要缓存一直过时，真实的故障就不会被发现。断路器用更晚的发现换取更少的误报。
    right:
      - [stall, wait, cut Node node-2, wait, wait, resume, wait]
    wrong:
      - do: [cut Node node-2, wait]
        why:
          en: The cache was current, so the API server had the same expired Lease. The breaker does not delay such a failure.
          zh: 缓存是最新的，API 服务器中的 Lease 同样已过期。断路器不会推迟这样的故障。
      - do: [stall, wait, cut Node node-2, wait 4m]
        why:
          en: The failure is hidden, and stays hidden until the cache catches up.
          zh: 故障被隐藏了，而且在缓存追上之前会一直如此。
