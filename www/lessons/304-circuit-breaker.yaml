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
    metadata: { name: api, namespace: shop, uid: api }
    spec:
      nodeName: node-2
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5 }]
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
  hide: [rateLimiter]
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
      assert: [{ has: [{ ref: Node *, count: 2 }] }]
    - at: 17s
      say:
        en: Kubelets renew their Leases in the API server (upper bar). The node controller reads a cached copy (lower bar), which watch events keep current.
        zh: kubelet 在 API 服务器中续约 Lease（上方进度条）。节点控制器读取的是缓存副本（下方进度条），它由监视事件保持更新。
      assert: [{ never: cacheBehind }]
      options:
        - label:
            en: Stall the watch for 90 seconds
            zh: 让监视停滞 90 秒
          on: cache
          # The stall starts between the renewals of the two Leases, so their cached copies expire in different checks.
          after: 500ms
          actions:
            - { fault: { cacheStalls: { kind: Lease } } }
            - { at: 90s, fault: { cacheResumes: { kind: Lease } } }
    - at: 50s
      in: disabled
      ask:
        en: Both nodes are healthy, but their cached Leases only get older. `web` tolerates an unreachable node for 300 seconds, and `api` for 5. With the breaker **off**, which Pods are evicted?
        zh: 两个节点都是健康的，但缓存中的 Lease 越来越旧。`web` 可以容忍节点不可达 300 秒，`api` 只能容忍 5 秒。**禁用**断路器时，哪些 Pod 会被驱逐？
      assert:
        - { never: nodeDown }
        - { happens: cacheBehind }
      all: evicted
      choices:
        - value: Pod shop/web
          why:
            en: "`node-1` is tainted too, but its kubelet corrects the status long before 300 seconds have passed."
            zh: "`node-1` 也会被添加污点，但远不到 300 秒，它的 kubelet 就会纠正状态。"
        - value: Pod shop/api
          why:
            en: The controller sees only the lower bar of `node-2`. The kubelet corrects the status with its next heartbeat, which is too late for `api`.
            zh: 控制器只看得到 `node-2` 下方的进度条。kubelet 要到下一次心跳才纠正状态，对 `api` 来说已经太晚。
      why:
        en: To the controller, a stale cache looks exactly like missing heartbeats.
        zh: 在控制器看来，缓存过时与心跳丢失毫无区别。
    - at: evictionScheduled Pod shop/api
      in: disabled
      say:
        en: "Breaker off: the cached Lease of `node-2` expires. The healthy node becomes Unknown and is tainted, so the timer of `api` starts."
        zh: 禁用时：`node-2` 在缓存中的 Lease 过期。这个健康的节点变为 Unknown 并被添加污点，`api` 的计时随之开始。
      assert:
        - { happens: tainted Node node-2 }
        - { never: nodeDown }
    - in: enabled
      say:
        en: "Breaker on: in the same check, the controller first reads that Lease from the API server. The upper bar is newer than the lower, so the breaker opens and pauses health checks for **all** nodes."
        zh: 启用时：在同一次检查中，控制器先从 API 服务器读取这个 Lease。上方进度条比下方的新，于是断路器打开，暂停**所有**节点的健康检查。
      assert:
        - { happens: breakerOpened Node node-2, at: 60s..61s }
        - { never: nodeNotReady }
    - at: 66s
      in: disabled
      say:
        en: Without the breaker, **`api` is evicted from a healthy node**. With it, both Pods are still Ready.
        zh: 没有断路器时，**健康节点上的 `api` 被驱逐了**。有断路器时，两个 Pod 都仍然就绪。
      assert:
        - { happens: evicted Pod shop/api }
        - { in: enabled, never: podNotReady }
    - in: enabled
      ask:
        en: Suppose that `node-1` really fails now. The cache catches up at about 1 min 50 s. With the breaker **on**, at about what time does `node-1` become Unknown?
        zh: 假设 `node-1` 此刻真的发生故障。缓存将在大约 1 分 50 秒追上。**启用**断路器时，`node-1` 大约在什么时刻变为 Unknown？
      assert: [{ happens: cacheResumed, at: 105s..110s }]
      time: nodeNotReady Node node-1
      choices:
        - value: 1m50s
          why:
            en: That is about 50 seconds after its last heartbeat. But the controller counts from when it **sees** a renewal, and the stall delays that.
            zh: 那大约是它最后一次心跳之后的 50 秒。但控制器是从**看到**续约的时刻起算的，而停滞推迟了这一刻。
        - 2m40s
        - value: never
          why:
            en: The breaker closes once the cache has caught up, and health checks resume.
            zh: 缓存追上之后断路器就会闭合，健康检查随之恢复。
      why:
        en: The last renewal of `node-1` reaches the cache when the stall ends. The 50 seconds start only then.
        zh: "`node-1` 的最后一次续约要到停滞结束才进入缓存，50 秒从那时才开始计算。"
    - in: enabled
      say:
        en: The breaker is still open, so nobody is checking the nodes.
        zh: 断路器仍处于打开状态，因此没有人在检查节点。
      assert:
        - { happens: breakerOpened }
        - { never: breakerClosed }
      options:
        - label:
            en: Cut the power of `node-1`
            zh: 切断 `node-1` 的电源
          on: Node node-1
          actions: [{ fault: { nodeOutage: { node: node-1 } } }]
    - at: 100s
      in: disabled
      say:
        en: "Breaker off: the controller has suspected each node in turn. `node-2` reported Ready again, and the dead `node-1` stays tainted. With the breaker on, `node-1` is still Ready."
        zh: 禁用时：控制器先后怀疑了每个节点。`node-2` 重新上报了 Ready，而已经宕机的 `node-1` 一直带着污点。启用时，`node-1` 仍是 Ready。
      assert:
        - { happens: nodeReady Node node-2 }
        - { happens: tainted Node node-1 }
        - { never: untainted Node node-1 }
        - { in: enabled, never: nodeNotReady }
    - at: breakerClosed
      in: enabled
      say:
        en: The cache catches up, and the breaker closes. The controller has only now seen the last renewal of `node-1`, so it starts to count from here.
        zh: 缓存追上了，断路器闭合。缓存刚刚才收到 `node-1` 的最后一次续约，因此控制器从现在才开始计时。
      assert:
        - { happens: cacheResumed }
        - { never: nodeNotReady }
    - at: 170s
      in: enabled
      say:
        en: With the breaker, `node-1` is tainted **90 seconds later**, so `web` waits that much longer for its eviction. That is the price of keeping `api`.
        zh: 有断路器时，`node-1` **晚了 90 秒**才被添加污点，`web` 的驱逐也就要多等这么久。这就是保住 `api` 的代价。
      assert:
        - { in: disabled, happens: tainted Node node-1, at: 70s..71s }
        - { happens: tainted Node node-1, at: 160s..161s }
        - { never: evicted Pod shop/api, at: ">= 0s" }
  challenge:
    task:
      en: "The breaker is on. Find its blind spot: make `node-2` fail, keep that unnoticed until 3 minutes, and then let the controller find it."
      zh: 断路器已启用。请找出它的盲区：让 `node-2` 故障，并且到第 3 分钟都不被发现，然后再让控制器发现它。
    set: { until: 15m }
    # `node-2` renews its Lease at 8s, between the reader's first and second move.
    startAt: 7500ms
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
          en: The breaker was closed when a Lease expired. It opens only for a Lease that was renewed after the watch stalled, so the stall has to come first.
          zh: 某个 Lease 过期时，熔断器是关闭的。只有在监视停滞之后续约过的 Lease 才会让它打开，所以必须先让监视停滞。
      - say:
          en: "`node-2` is tainted in the end"
          zh: "`node-2` 最终被添加污点"
        happens: tainted Node node-2
        hint:
          en: The controller taints `node-2` only when its checks have resumed, and only if another node is Ready.
          zh: 只有恢复检查之后，并且还有别的节点处于就绪状态，控制器才会给 `node-2` 添加污点。
    hint:
      en: An open breaker pauses the checks of all nodes. It opens when an expired cached Lease has a newer copy in the API server.
      zh: 熔断器打开后会暂停对所有节点的检查。当缓存中已过期的 Lease 在 API 服务器中有更新的版本时，它就会打开。
    why:
      en: For as long as the cache is stale, a real failure goes unnoticed. The breaker trades late detection for fewer false alarms.
      zh: 只要缓存一直过时，真实的故障就不会被发现。断路器用更晚的发现换取更少的误报。
    right:
      - [stall, cut Node node-2, wait, wait, wait, resume, wait]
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
