# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
title: The Lease circuit breaker
kubernetes: "1.37"
tree: |
  Zone/zone-a
    Node/node-1
    Node/node-2
  Namespace/shop
    Pod/web node=node-1 tolerates=node.kubernetes.io/unreachable:300s
    Pod/api node=node-2 tolerates=node.kubernetes.io/unreachable:5s
until: 4m
lesson:
  title:
    en: The Lease circuit breaker
    zh: Lease 断路器
  question:
    en: Why are healthy nodes marked NotReady?
    zh: 健康的节点为什么被标记为 NotReady？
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
    - heading: { en: The controller reads heartbeats from a cache, zh: 控制器从缓存中读取心跳 }
      at: 17400ms
      say:
        en: Kubelets renew their Leases in the API server (upper bar), but the node controller reads its cache (lower bar). The cluster runs twice, without and with a safeguard called the **circuit breaker**.
        zh: kubelet 在 API 服务器中续约 Lease（上方进度条），而节点控制器读取的是它的缓存（下方进度条）。集群运行两次，分别禁用和启用一种叫作**断路器**的保护机制。
      assert: [{ never: cacheBehind }]
    - in: disabled
      race: true
      ask:
        en: The watch on Leases stalls for 90 seconds, while both nodes stay healthy. `web` tolerates a taint for 300 seconds, and `api` for 5. With the breaker **off**, which Pods are evicted?
        zh: 对 Lease 的监视停滞 90 秒，两个节点则始终健康。`web` 可以容忍污点 300 秒，`api` 只能容忍 5 秒。**禁用**断路器时，哪些 Pod 会被驱逐？
      assert:
        - { never: nodeDown }
        - { has: [{ ref: Pod shop/api, with: { spec: { tolerations: [{ tolerationSeconds: 5 }] } } }] }
      options:
        - label: { en: Stall the watch for 90 seconds, zh: 让监视停滞 90 秒 }
          # The stall starts between the renewals of the two Leases, so their cached copies expire in different checks.
          after: 100ms
          actions:
            - &stall { fault: { cacheStalls: { kind: Lease } } }
            - { at: 90s, fault: { cacheResumes: { kind: Lease } } }
      all: evicted
      choices:
        - value: Pod shop/web
          why:
            en: "`node-1` gets a taint only briefly. Its kubelet corrects the status long before 300 seconds have passed."
            zh: "`node-1` 只会短暂地带有污点。远不到 300 秒，它的 kubelet 就会纠正状态。"
        - value: Pod shop/api
          why:
            en: The controller sees only the lower bar of `node-2`. The kubelet corrects the status with its next status update, which is too late for `api`.
            zh: 控制器只看得到 `node-2` 下方的进度条。kubelet 要到下一次上报状态时才纠正它，对 `api` 来说已经太晚。
      why:
        en: "To the controller, a stale cache looks exactly like missing heartbeats. **`api` is evicted from a healthy node.** That depends on timing: if all Leases expire in the same check, the controller suspects its own connection and stops."
        zh: 在控制器看来，过期的缓存和心跳丢失完全一样。**`api` 从一个健康的节点上被驱逐了。** 这取决于时机：如果所有 Lease 在同一次检查中过期，控制器就会怀疑自己的连接并停下来。
    - heading: { en: The breaker confirms an expired Lease, zh: 断路器会核实过期的 Lease }
      at: 66s
      in: enabled
      say:
        en: When the watch stalls, cached Leases expire. With the breaker, the controller first reads such a Lease from the API server. That copy is newer, so the breaker **opens**, which pauses the health checks of all nodes.
        zh: 监视停滞时，缓存中的 Lease 会过期。有断路器时，控制器先从 API 服务器读取这个 Lease。那里的副本更新，于是断路器**打开**，暂停对所有节点的健康检查。
      assert:
        - { happens: breakerOpened, at: 60s..61s }
        - { never: nodeNotReady }
    - in: enabled
      ask:
        en: The watch on Leases stays stalled for about 40 more seconds, and `node-1` really fails. With the breaker **on**, when does `node-1` become Unknown?
        zh: 对 Lease 的监视还要停滞大约 40 秒，而 `node-1` 真的发生了故障。**启用**断路器时，`node-1` 何时变为 Unknown？
      assert: [{ happens: cacheResumed, at: 105s..110s }]
      options:
        - label: { en: Cut the power of `node-1`, zh: 切断 `node-1` 的电源 }
          actions: [{ fault: { nodeOutage: { node: node-1 } } }]
      time: nodeNotReady Node node-1
      choices:
        - value: 1m50s
          label: { en: 50 seconds after its last heartbeat, zh: 最后一次心跳的 50 秒后 }
          why:
            en: The controller counts from when it **sees** a renewal, and the stall delays that.
            zh: 控制器是从**看到**续约的时刻起算的，而停滞推迟了这一刻。
        - value: 2m40s
          label: { en: 50 seconds after the stall, zh: 停滞结束的 50 秒后 }
        - value: never
          label: { en: Never, zh: 永远不会 }
          why:
            en: The breaker closes once the cache has caught up, and health checks resume.
            zh: 缓存追上之后断路器就会闭合，健康检查随之恢复。
      why:
        en: When the stall ends, the breaker closes, and the last renewal of `node-1` reaches the cache. The 50 seconds start only then.
        zh: 停滞结束时，断路器闭合，`node-1` 的最后一次续约也才进入缓存。50 秒从那时才开始计算。
    - heading: { en: A real failure is detected later, zh: 真正的故障会更晚被发现 }
      at: 170s
      race: true
      in: enabled
      say:
        en: "`node-1` failed during the stall. With the breaker, it is tainted **90 seconds later** than without, so `web` waits longer for its eviction. The delay depends on when the stall ends, and is the price of keeping `api` on its healthy node."
        zh: "`node-1` 在停滞期间发生了故障。有了断路器，它被添加污点的时间**晚了 90 秒**，`web` 也要等更久才被驱逐。延迟的长短取决于停滞何时结束，这就是把 `api` 留在健康节点上的代价。"
      assert:
        - { in: disabled, happens: tainted Node node-1, at: 70s..71s }
        - { happens: tainted Node node-1, at: 160s..161s }
        - { never: evicted Pod shop/api, at: ">= 0s" }
    - say:
        en: The breaker is on, and `node-1` fails shortly after the watch stalls. Drag to change how long the stall lasts.
        zh: 断路器已启用，`node-1` 在监视停滞后不久发生故障。拖动滑块，改变停滞的时长。
      assert: [{ happens: nodeDown Node node-1, after: cacheStalled, before: cacheResumed }]
      goals: [{ say: { en: The breaker opens, zh: 断路器打开 }, happens: breakerOpened }]
      slider:
        label: { en: Length of the stall, zh: 停滞时长 }
        values:
          - 15s
          - value: 30s
            say:
              en: No cached Lease expires during so short a stall, so the breaker stays closed.
              zh: 停滞这么短，缓存中没有 Lease 过期，因此断路器保持闭合。
            assert: [{ never: breakerOpened }]
          - 60s
          - 90s
          - value: 120s
            say:
              en: The breaker has no timeout. The failure stays hidden for as long as the cache is stale.
              zh: 断路器没有超时。只要缓存一直过时，故障就一直不会被发现。
            assert: [{ happens: breakerOpened, times: 1 }, { never: nodeNotReady, before: breakerClosed }]
        after: 17500ms
        actions:
          - *stall
          - { at: 10s, fault: { nodeOutage: { node: node-1 } } }
          - { at: $value, fault: { cacheResumes: { kind: Lease } } }
        at: tainted Node node-1
        plot: { label: { en: Time of the taint, zh: 添加污点的时刻 }, time: tainted Node node-1 }
    - in: enabled
      pictureOf: 3
      say:
        en: "**Recap.** The breaker, on by default since Kubernetes 1.37, confirms an expired Lease with the API server. It protects healthy nodes from a stale cache, and detects real failures later."
        zh: "**小结。** 断路器从 Kubernetes 1.37 起默认启用，它会向 API 服务器确认过期的 Lease。它保护健康的节点不受过时缓存的影响，代价是更晚发现真正的故障。"
      assert: [{ happens: breakerOpened }, { never: evicted }]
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
    allow: { lose: [Pod shop/api] }
    goals:
      - say:
          en: "`node-2` fails in the first 90 seconds"
          zh: "`node-2` 在前 90 秒内故障"
        happens: nodeDown Node node-2
        at: "< 90s"
        why:
          en: "`node-2` did not lose power in the first 90 seconds."
          zh: "`node-2` 没有在前 90 秒内断电。"
      - say:
          en: No node is Unknown before 3 minutes
          zh: 第 3 分钟之前没有节点变为 Unknown
        never: nodeNotReady
        at: "< 3m"
        why:
          en: The breaker was closed when a Lease expired. It opens only for a Lease that was renewed after the watch stalled, so the stall has to come first.
          zh: 某个 Lease 过期时，断路器是关闭的。只有在监视停滞之后续约过的 Lease 才会让它打开，所以必须先让监视停滞。
      - say:
          en: "`node-2` is tainted in the end"
          zh: "`node-2` 最终被添加污点"
        happens: tainted Node node-2
        why:
          en: "`node-2` is tainted only if it has failed, the health checks are running, and another node is Ready."
          zh: 只有 `node-2` 已经故障、健康检查正在进行，并且还有别的节点就绪时，它才会被添加污点。
        hint:
          en: The controller taints `node-2` only when its checks have resumed, and only if another node is Ready.
          zh: 只有恢复检查之后，并且还有别的节点处于就绪状态，控制器才会给 `node-2` 添加污点。
    hint:
      en: An open breaker pauses the checks of all nodes. It opens when an expired cached Lease has a newer copy in the API server.
      zh: 断路器打开后会暂停对所有节点的检查。当缓存中已过期的 Lease 在 API 服务器中有更新的版本时，它就会打开。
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
