# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
generate: { zones: 2, nodesPerZone: 5, podsPerNode: 1 }
actions: [&zoneBFails { fault: { zoneOutage: { zone: zone-b } } }]
until: 13m
lesson:
  title:
    en: Recovery from a total outage
    zh: 从全面中断中恢复
  question:
    en: All my nodes are NotReady. Will their Pods be evicted?
    zh: 所有节点都 NotReady 了，Pod 会被驱逐吗？
  view: nodes
  steps:
    - heading: { en: "In a total outage, no heartbeat arrives", zh: 全面中断时收不到任何心跳 }
      at: 110s
      ask:
        en: "`zone-b` has lost power, and its five nodes are tainted. The network of `zone-a` then fails too, so no heartbeat arrives at all. What happens to the five taints?"
        zh: "`zone-b` 断电了，它的五个节点都已带有污点。随后 `zone-a` 的网络也发生故障，控制器收不到任何心跳。这五个污点会怎样？"
      assert: [{ happens: tainted, times: 5 }]
      options:
        - label: { en: Disconnect `zone-a`, zh: 断开 `zone-a` }
          actions: [&zoneAFails { fault: { zoneOutage: { zone: zone-a } } }]
      count: evictionCancelled Pod default/zone-b-*
      choices:
        - value: 0
          label: { en: "They stay, and the Pods are evicted", zh: 保留，Pod 随后被驱逐 }
          why:
            en: No node is left to run the Pods, so evicting them could not help.
            zh: 已经没有节点可以运行这些 Pod，驱逐毫无帮助。
        - value: 5
          label: { en: They are removed, zh: 被移除 }
      why:
        en: If every node looks dead, the likeliest cause is the controller's own connection. It removes its taints, which cancels the timers.
        zh: 如果所有节点看起来都宕机了，最可能的原因是控制器自身的连接故障。它会移除自己添加的污点，计时随之取消。
    - heading: { en: Nothing is evicted while every zone is down, zh: 所有可用区都中断时不会驱逐 }
      at: 419s
      say:
        en: While no zone has a ready node, the controller removes its taints, and every rate is 0. After almost 7 minutes, all ten nodes wait in the queues, and no Pod has been evicted.
        zh: 只要没有任何可用区还有就绪的节点，控制器就会移除它的污点，所有速率都是 0。将近 7 分钟后，十个节点全部在队列中等待，没有一个 Pod 被驱逐。
      assert:
        - { happens: nodeNotReady, times: 10 }
        - { has: [{ ref: Node *, with: { spec: { taints: [{ effect: NoExecute }] } }, count: 0 }] }
        - { never: evicted }
    - ask:
        en: After a total outage, `zone-a` reconnects, but `zone-b` still has no power. Its nodes have been queued for over four minutes. When is the first of them tainted?
        zh: 全面中断之后，`zone-a` 恢复了连接，但 `zone-b` 仍然断电，它的节点已经排队四分多钟。其中第一个节点何时被添加污点？
      assert: [{ happens: allZonesDown, at: 160s..161s }]
      options:
        - label: { en: Reconnect `zone-a`, zh: 恢复 `zone-a` 的连接 }
          actions: [{ fault: { zoneRecovers: { zone: zone-a } } }]
      time: tainted
      choices:
        - value: 7m
          label: { en: At once, zh: 立即 }
          why:
            en: A stopped limiter earns no tokens, so there is none to take.
            zh: 停止的限速器不会产生令牌，因此没有令牌可用。
        - value: 7m10s
          label: { en: After 10 seconds, zh: 10 秒后 }
        - value: 7m50s
          label: { en: After 50 seconds, zh: 50 秒后 }
          why:
            en: These nodes are already Unknown and queued. They wait only for a token.
            zh: 这些节点已经是 Unknown，并且已在队列中，它们只是在等令牌。
      why:
        en: After a stop, the limiter starts **empty**. Even the first node waits for a new token.
        zh: 停止之后，限速器从**空**的状态开始。即使是第一个节点，也要等待新的令牌。
    - heading: { en: The queue restarts without a burst, zh: 队列恢复时没有突发 }
      at: 471s
      focus: [rateLimiter]
      say:
        en: When `zone-a` reconnects, there is no burst. The limiter never holds more than one token, so the nodes of `zone-b` are tainted 10 seconds apart, however long they have waited.
        zh: "`zone-a` 恢复连接时没有出现突发。限速器最多只持有一个令牌，所以无论等了多久，`zone-b` 的节点都是每隔 10 秒才有一个被添加污点。"
      assert:
        - { happens: tainted Node zone-b-02, at: 440s..441s }
        - { happens: tainted Node zone-b-05, at: 470s..471s }
        - { has: [{ ref: Pod default/zone-a-*, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 5 }] }
    - timeline: [Node zone-b-01, Pod default/zone-b-01-*]
      say:
        en: The timers start again too. The Pod on `b-01` had used part of its toleration before, but now gets its full 300 seconds. A node that returns a little late keeps its Pods.
        zh: 计时也会重新开始。`b-01` 上的 Pod 之前已经用掉了一部分容忍时间，现在却重新得到完整的 300 秒。稍晚恢复的节点因此能保住它的 Pod。
      assert:
        - { happens: untainted Node zone-b-01, at: 160s..161s }
        - { happens: tainted Node zone-b-01, at: 430s..431s }
        - { happens: evicted Pod default/zone-b-01-pod-1, at: 730s..731s }
    - heading: { en: A flag sets the pace, zh: 速率由一个参数决定 }
      say:
        en: The flag `--node-eviction-rate` sets the tokens per second. Drag it to see the cluster 22 seconds after `zone-a` reconnects.
        zh: 参数 `--node-eviction-rate` 决定每秒产生的令牌数。拖动滑块，查看 `zone-a` 恢复连接 22 秒后的集群。
      assert: [{ happens: nodeUp, times: 5, at: 120s..121s }]
      goals:
        - say: { en: No node is tainted yet, zh: 还没有节点被添加污点 }
          has: [{ ref: Node *, with: { spec: { taints: [{ effect: NoExecute }] } }, count: 0 }]
        - say: { en: All of `zone-b` is tainted, zh: "`zone-b` 的节点全部带有污点" }
          has: [{ ref: Node zone-b-*, with: { spec: { taints: [{ effect: NoExecute }] } }, count: 5 }]
      slider:
        label: { en: Tokens per second, zh: 每秒令牌数 }
        values:
          - value: 0.02
            say:
              en: The first token takes 50 seconds. A low rate gives slow nodes more time to return.
              zh: 第一个令牌需要 50 秒。较低的速率让恢复较慢的节点有更多时间。
            assert: [{ never: tainted, at: 120s..169s }, { happens: tainted Node zone-b-*, at: 170s..176s }]
          - 0.05
          - 0.1
          - 0.2
          - value: 0.5
            say:
              en: Even at this rate, the nodes pass one at a time, 2 seconds apart.
              zh: 即使是这个速率，节点也是逐个通过的，彼此相隔 2 秒。
            assert: [{ happens: tainted Node zone-b-*, times: 5, at: 122s..136s }]
        default: 0.1
        set: { flags: { node-eviction-rate: $value }, until: 3m }
        actions: [*zoneAFails, *zoneBFails, &zoneAReturns { at: 2m, fault: { zoneRecovers: { zone: zone-a } } }]
        at: 142s
        plot: { label: { en: Tainted nodes in `zone-b`, zh: "`zone-b` 中带污点的节点数" }, count: tainted Node zone-b-* }
    - pictureOf: 4
      say:
        en: "**Recap.** A total outage normally evicts nothing, and leaves no burst behind. The limiter restarts empty and admits one node at a time, and each Pod gets its full toleration again."
        zh: "**小结。** 全面中断通常不会驱逐任何 Pod，事后也不会出现突发。限速器从空的状态重新开始，每次只放行一个节点，每个 Pod 也重新获得完整的容忍时间。"
  challenge:
    task:
      en: After a total outage, `zone-b` reconnects a minute later than `zone-a`. At minute 5, two nodes of `zone-a` burn out. Choose settings that suit both cases.
      zh: 一次全面中断之后，`zone-b` 比 `zone-a` 晚一分钟恢复连接。第 5 分钟时，`zone-a` 的两个节点烧毁。请选择对这两种情况都合适的设置。
    set:
      until: 8m
      actions:
        - *zoneAFails
        - *zoneBFails
        - *zoneAReturns
        - { at: 3m, fault: { zoneRecovers: { zone: zone-b } } }
        - { at: 5m, fault: { zoneOutage: { zone: zone-a, count: 2 } } }
    settings:
      - label: { en: Toleration of the Pods, zh: Pod 的容忍时间 }
        options:
          - { name: long, label: { en: 300 seconds, zh: 300 秒 } }
          - { name: medium, label: { en: 90 seconds, zh: 90 秒 }, set: { generate: { tolerationSeconds: 90 } } }
          - { name: short, label: { en: 30 seconds, zh: 30 秒 }, set: { generate: { tolerationSeconds: 30 } } }
      - label: { en: Rate limiter, zh: 限速器 }
        options:
          - { name: fast, label: { en: A node every 10 seconds, zh: 每 10 秒一个节点 } }
          - { name: slow, label: { en: Every 50 seconds, zh: 每 50 秒一个 }, set: { flags: { node-eviction-rate: 0.02 } } }
          - { name: slowest, label: { en: Every 100 seconds, zh: 每 100 秒一个 }, set: { flags: { node-eviction-rate: 0.01 } } }
    allow: { lose: [Pod default/zone-a-01-*, Pod default/zone-a-02-*] }
    goals:
      - say: { en: "`zone-b` keeps its Pods", zh: "`zone-b` 的 Pod 全部保留" }
        never: evicted Pod default/zone-b-*
        why:
          en: The wait for the first token plus the toleration was less than the minute that `zone-b` needed.
          zh: 等待第一个令牌的时间加上容忍时间，还不到 `zone-b` 所需的一分钟。
      - say: { en: One burnt node's Pod is evicted within 90 seconds, zh: 一个烧毁节点的 Pod 在 90 秒内被驱逐 }
        happens: evicted Pod default/zone-a-*
        at: "< 390s"
        why:
          en: Detection takes about 50 seconds, and the toleration starts only then.
          zh: 发现故障需要大约 50 秒，容忍时间从那之后才开始计算。
      - say: { en: The other's is evicted within 150 seconds, zh: 另一个的 Pod 在 150 秒内被驱逐 }
        happens: evicted Pod default/zone-a-*
        times: 2
        at: "< 450s"
        why:
          en: The second node also has to wait for a token before its Pod's toleration starts.
          zh: 第二个节点还得先等到令牌，它的 Pod 的容忍时间才开始计算。
    hint:
      en: An ordinary failure finds a token waiting. After a total outage, the limiter is empty.
      zh: 普通故障发生时，已经有一个令牌在等着。而全面中断之后，限速器是空的。
    why:
      en: The first burnt node found a token waiting, so the low rate did not delay it. After the outage, the empty limiter gave `zone-b` 50 more seconds.
      zh: 第一个烧毁的节点拿到了现成的令牌，因此较低的速率没有拖慢它。而在中断之后，空的限速器为 `zone-b` 多争取了 50 秒。
    right: [[short, slow]]
    wrong: [[short, fast], [short, slowest], [medium, fast]]
