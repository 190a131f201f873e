# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
generate: { zones: 2, nodesPerZone: 5, podsPerNode: 1 }
actions: [{ fault: { zoneOutage: { zone: zone-b } } }]
until: 13m
lesson:
  title:
    en: Recovery from a total outage
    zh: 从全面中断中恢复
  question:
    en: All my nodes are NotReady. Will their Pods be evicted?
    zh: 所有节点都 NotReady 了，Pod 会被驱逐吗？
  view: nodes
  hide: [legend, leases]
  steps:
    - heading: { en: "In a total outage, no heartbeat arrives", zh: 全面中断时收不到任何心跳 }
      at: 110s
      ask:
        en: "`zone-b` has lost power, and its five nodes are tainted. The network of `zone-a` then fails too, so no heartbeat arrives at all. What happens to the five taints?"
        zh: "`zone-b` 断电了，它的五个节点都已带有污点。随后 `zone-a` 的网络也发生故障，控制器收不到任何心跳。这五个污点会怎样？"
      assert: [{ happens: tainted, times: 5 }]
      options:
        - label: { en: Disconnect `zone-a`, zh: 断开 `zone-a` }
          actions: [{ fault: { zoneOutage: { zone: zone-a } } }]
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
        en: If every node looks dead, the likeliest cause is the controller's own connection. The controller removes the taints, which cancels the evictions.
        zh: 如果所有节点看起来都宕机了，最可能的原因是控制器自身的连接故障。控制器会移除污点，驱逐随之取消。
    - heading: { en: Nothing is evicted while every zone is down, zh: 所有可用区都中断时不会驱逐 }
      at: 419s
      say:
        en: Each zone's gate is a **rate limiter**, which normally gets a **token** every 10 seconds. A node needs a token to pass the gate and be tainted. While no zone has a ready node, the gates are closed. After almost 7 minutes, all ten nodes still wait, and no Pod has been evicted.
        zh: 每个可用区的闸门都是一个**限速器**，通常每 10 秒得到一个**令牌**。节点需要一个令牌才能通过闸门并被添加污点。只要没有任何可用区还有就绪的节点，闸门就都关着。将近 7 分钟后，十个节点仍在等待，没有一个 Pod 被驱逐。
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
            en: A closed gate collects no tokens, so there is no token to take.
            zh: 关闭的闸门不会积攒令牌，因此没有令牌可用。
        - value: 7m10s
          label: { en: After 10 seconds, zh: 10 秒后 }
        - value: 7m50s
          label: { en: After 50 seconds, zh: 50 秒后 }
          why:
            en: These nodes are already Unknown and queued. They wait only for a token.
            zh: 这些节点已经是 Unknown，并且已在队列中，它们只是在等令牌。
      why:
        en: The rate limiter starts again **without a token**, so even the first node has to wait 10 seconds.
        zh: 限速器重新开始时**没有令牌**，所以即使是第一个节点，也要等待 10 秒。
    - heading: { en: The queue still empties one node at a time, zh: 队列仍然逐个放行节点 }
      at: 471s
      say:
        en: The waiting nodes do not all pass at once. The rate limiter never holds more than one token, so the nodes of `zone-b` are tainted 10 seconds apart, however long they have waited. Their countdowns differ by those 10 seconds.
        zh: 等待中的节点不会一下子全部通过。限速器最多只持有一个令牌，所以无论等了多久，`zone-b` 的节点都是每隔 10 秒才有一个被添加污点。它们的倒计时也正好相差这 10 秒。
      assert:
        - { happens: tainted Node zone-b-02, at: 440s..441s }
        - { happens: tainted Node zone-b-05, at: 470s..471s }
        - { has: [{ ref: Pod default/zone-a-*, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 5 }] }
    - timeline: { lanes: [Node zone-b-01, Pod default/zone-b-01-*], alone: true }
      say:
        en: The countdowns start again too. The Pod on `zone-b-01` used part of its toleration during the first taint, but now gets its full 300 seconds. So a node that returns a little late keeps its Pods.
        zh: 倒计时也会重新开始。`zone-b-01` 上的 Pod 在第一次污点期间已经用掉了一部分容忍时间，现在却重新得到完整的 300 秒。稍晚恢复的节点因此能保住它的 Pod。
      assert:
        - { happens: untainted Node zone-b-01, at: 160s..161s }
        - { happens: tainted Node zone-b-01, at: 430s..431s }
        - { happens: evicted Pod default/zone-b-01-pod-1, at: 730s..731s }
    - heading: { en: A flag sets the pace, zh: 速率由一个参数决定 }
      say:
        en: The controller's flag `--node-eviction-rate` sets how many tokens the rate limiter gets per second. Drag the slider to see the cluster 22 seconds after `zone-a` reconnects.
        zh: 控制器的参数 `--node-eviction-rate` 决定限速器每秒得到多少令牌。拖动滑块，查看 `zone-a` 恢复连接 22 秒后的集群。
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
        # At time 0, all heartbeats are in step, so one health check would find every node failed.
        actions:
          - &zoneAFailsEarly { at: 4s, fault: { zoneOutage: { zone: zone-a } } }
          - &zoneBFailsEarly { at: 4s, fault: { zoneOutage: { zone: zone-b } } }
          - &zoneAReturns { at: 2m, fault: { zoneRecovers: { zone: zone-a } } }
        at: 142s
        plot: { label: { en: Tainted nodes in `zone-b`, zh: "`zone-b` 中带污点的节点数" }, count: tainted Node zone-b-* }
    - pictureOf: 4
      say:
        en: "**Recap.** While all nodes are NotReady, Kubernetes normally evicts nothing. Afterwards, the rate limiter starts without a token and lets one node through at a time, and each Pod gets its full toleration again."
        zh: "**小结。** 所有节点都 NotReady 时，Kubernetes 通常不会驱逐任何 Pod。事后，限速器从没有令牌的状态开始，每次只放行一个节点，每个 Pod 也重新获得完整的容忍时间。"
  challenge:
    task:
      en: After a total outage, `zone-b` reconnects a minute later than `zone-a`. At minute 5, two nodes of `zone-a` burn out. Choose settings that suit both cases.
      zh: 一次全面中断之后，`zone-b` 比 `zone-a` 晚一分钟恢复连接。第 5 分钟时，`zone-a` 的两个节点烧毁。请选择对这两种情况都合适的设置。
    set:
      until: 8m
      actions:
        - *zoneAFailsEarly
        - *zoneBFailsEarly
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
      - say: { en: The other burnt node's Pod is evicted within 150 seconds, zh: 另一个烧毁节点的 Pod 在 150 秒内被驱逐 }
        happens: evicted Pod default/zone-a-*
        times: 2
        at: "< 450s"
        why:
          en: The second node has to be detected, and then wait for a token. Its Pod's toleration starts only after that.
          zh: 第二个节点要先被发现，再等到令牌，它的 Pod 的容忍时间才开始计算。
    hint:
      en: Before an ordinary failure, the rate limiter already holds a token. After a total outage, it has none.
      zh: 普通故障发生之前，限速器里已经有一个令牌。而全面中断之后，它一个也没有。
    why:
      en: The first burnt node found a token waiting, so the low rate did not delay it. After the total outage, the wait for the first token gave `zone-b` 50 more seconds.
      zh: 第一个烧毁的节点拿到了现成的令牌，因此较低的速率没有拖慢它。而在全面中断之后，等待第一个令牌为 `zone-b` 多争取了 50 秒。
    right: [[short, slow]]
    wrong: [[short, fast], [short, slowest], [medium, fast]]
