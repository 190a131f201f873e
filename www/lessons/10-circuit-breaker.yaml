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
actions:
  - { at: 20s, fault: { cacheStalls: { kind: Lease } } }
  - { at: 110s, fault: { cacheResumes: { kind: Lease } } }
until: 130s
expect:
  objects:
    - { ref: Pod shop/web, fate: untouched }
lesson:
  title:
    en: The Lease circuit breaker
    zh: Lease 断路器
  question:
    en: What if the nodes are healthy, but the controller's cache is stale?
    zh: 如果节点是健康的，而控制器的缓存过期了，会怎样？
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
        en: "The same cluster runs twice: without the Lease circuit breaker, and with it, which is the default since Kubernetes 1.37. No node fails in this lesson."
        zh: 同一个集群运行两次：一次禁用 Lease 断路器，一次启用（Kubernetes 1.37 起的默认设置）。本课中没有节点发生故障。
    - at: heartbeat
      nth: 2
      say:
        en: Kubelets renew their Leases in the API server (upper bar). The node controller reads a cached copy (lower bar), which watch events update a moment later.
        zh: kubelet 在 API 服务器中续约 Lease（上方进度条）。节点控制器读取的是缓存副本（下方进度条），它由监视事件稍后更新。
    - at: cacheBehind
      say:
        en: The watch stalls, as it can on an overloaded control plane. Heartbeats still reach the API server, but the cached Leases only get older.
        zh: 监视停滞了，控制平面过载时就可能如此。心跳仍能到达 API 服务器，但缓存中的 Lease 越来越旧。
    - ask:
        en: The stall lasts 90 seconds. With the breaker **off**, which pods are marked not ready?
        zh: 停滞持续 90 秒。**禁用**断路器时，哪些 Pod 会被标记为未就绪？
      in: disabled
      all: podNotReady
      choices: [Pod shop/web, Pod shop/db]
      why:
        en: To the controller, a stale cache looks exactly like missing heartbeats, and it affects every node.
        zh: 在控制器看来，缓存过期与心跳丢失毫无区别，而且会影响所有节点。
    - ask:
        en: With the breaker **on**, the controller asks the API server before it trusts an expired Lease. How many nodes become Unknown?
        zh: "**启用**断路器时，控制器会先向 API 服务器核实，再认定 Lease 已过期。有几个节点会变为 Unknown？"
      in: enabled
      count: nodeNotReady
      choices: [0, 1, 2]
      why:
        en: The check comes before the first status change, so not even one node is affected.
        zh: 核实发生在第一次修改状态之前，因此没有任何节点受影响。
    - at: nodeNotReady
      in: disabled
      say:
        en: "Breaker off: the cached Leases pass 50 seconds, and both healthy nodes become Unknown. Their pods are marked not ready, so Services stop using them."
        zh: 禁用时：缓存中的 Lease 超过 50 秒，两个健康的节点都变为 Unknown。它们的 Pod 被标记为未就绪，Service 不再向其转发流量。
    - at: breakerOpened
      in: enabled
      say:
        en: "Breaker on: the controller reads an expired Lease from the API server and finds a newer resourceVersion. That proves the cache stale, so it pauses health checks for **all** nodes."
        zh: 启用时：控制器从 API 服务器读取看似过期的 Lease，发现 resourceVersion 更新。这证明缓存已过期，于是暂停**所有**节点的健康检查。
    - at: zoneState (Normal)
      in: disabled
      say:
        en: "Breaker off: the kubelets notice the wrong status and report Ready. In a long stall, this repeats about once a minute. A real kubelet also restores its pods' readiness, which is not simulated."
        zh: 禁用时：kubelet 发现状态有误，重新上报 Ready。如果停滞很久，这种抖动大约每分钟重复一次。真实的 kubelet 还会恢复 Pod 的就绪状态，这里没有模拟。
    - ask:
        en: The pods have the default 300-second toleration. With the breaker off, how many are evicted?
        zh: 这些 Pod 使用默认的 300 秒容忍度。禁用断路器时，有几个会被驱逐？
      in: disabled
      count: evicted
      choices: [0, 1, 2]
      why:
        en: Each node is Ready again within seconds, long before a toleration expires. The harm here is lost traffic.
        zh: 每个节点都在几秒内恢复 Ready，远早于容忍度到期。这里的损害是流量中断。
    - at: cacheResumed
      say:
        en: "The watch recovers. The pause had a cost: if a node had really failed meanwhile, the controller would not have noticed yet."
        zh: 监视恢复了。暂停是有代价的：如果期间真有节点故障，控制器到现在也还没有发现。
    - at: breakerClosed
      in: enabled
      say:
        en: The cache has reached the resourceVersion that the controller read, so health checks resume. With the breaker on, no node or pod ever lost its readiness.
        zh: 缓存已追上控制器读到的 resourceVersion，健康检查恢复。启用断路器时，没有任何节点或 Pod 变为未就绪。
  challenge:
    task:
      en: This cluster survives cache stalls with a 5-minute grace period, so it is slow to detect real failures. The cache stalls for 90 seconds, and `node-2` fails later. Handle both.
      zh: 这个集群靠 5 分钟的宽限期来应对缓存停滞，因此发现真实故障很慢。缓存会停滞 90 秒，之后 `node-2` 发生故障。请同时应对两者。
    set:
      actions:
        - { at: 20s, fault: { cacheStalls: { kind: Lease } } }
        - { at: 110s, fault: { cacheResumes: { kind: Lease } } }
        - { at: 150s, fault: { nodeOutage: { node: node-2 } } }
      until: 220s
    goals:
      - say:
          en: The healthy `node-1` is never marked Unknown.
          zh: 健康的 `node-1` 从未被标记为 Unknown。
        never: nodeNotReady Node node-1
      - say:
          en: "`node-2` is tainted within 70 seconds of its failure."
          zh: "`node-2` 在故障后 70 秒内被添加污点。"
        happens: tainted Node node-2
        at: "> 150s"
    settings:
      - label: "`--node-monitor-grace-period`"
        options:
          - { name: grace-5m, label: "5m", set: { flags: { node-monitor-grace-period: 5m } } }
          - { name: grace-2m, label: "2m", set: { flags: { node-monitor-grace-period: 2m } } }
          - { name: grace-50s, label: "50s", set: { flags: { node-monitor-grace-period: 50s } } }
      - label:
          en: Circuit breaker
          zh: 断路器
        options:
          - name: breaker-off
            label:
              en: Disabled
              zh: 禁用
            set: { featureGates: { NodeControllerLeaseCircuitBreaker: false } }
          - name: breaker-on
            label:
              en: Enabled
              zh: 启用
            set: { featureGates: { NodeControllerLeaseCircuitBreaker: true } }
    hint:
      en: No grace period is both longer than the stall and shorter than 70 seconds.
      zh: 宽限期不可能既长于停滞时间又短于 70 秒。
    why:
      en: A dead node has the same Lease in the cache and in the API server, so the breaker lets the controller mark it Unknown without delay.
      zh: 真正宕机的节点，其 Lease 在缓存和 API 服务器中完全相同，因此断路器不会妨碍控制器及时将它标记为 Unknown。
    right: [[grace-50s, breaker-on]]
    wrong: [[grace-50s], [grace-2m], [breaker-on]]
