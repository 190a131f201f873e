answer:
  en: The node controller reads heartbeats from a cache. If that cache is stale, healthy nodes look silent, and their Pods can be evicted. Since Kubernetes 1.37, the controller first checks the Lease in the API server, and pauses until its cache catches up.
  zh: 节点控制器从缓存中读取心跳。缓存过时的时候，健康的节点看起来就像没有心跳，它们的 Pod 可能被驱逐。从 Kubernetes 1.37 起，控制器会先向 API 服务器核对 Lease，并暂停检查，直到缓存追上为止。
figure: 3
check:
  say:
    en: "Compare the Lease's `RenewTime` with the Ready condition:"
    zh: 对比 Lease 的 `RenewTime` 和 Ready 状况：
  command: kubectl describe node NODE
cases:
  - id: fresh-lease
    question:
      en: Why is a node NotReady although its Lease is being renewed?
      zh: Lease 一直在续约，节点为什么还是 NotReady？
    asked:
      en: [node NotReady but kubelet is running, stale lease cache]
      zh: [kubelet 正常但节点 NotReady, Lease 缓存过时]
    answer:
      en: If Ready is Unknown and the Lease is only seconds old, either the kubelet has just returned and has not posted its status, or the controller's cache is stale. If Ready is False, the kubelet itself reports a problem, which the condition's message names.
      zh: 如果 Ready 为 Unknown 而 Lease 几秒前刚续约，要么是 kubelet 刚恢复、尚未上报状态，要么是控制器的缓存过时了。如果 Ready 为 False，则是 kubelet 自己上报了问题，状况的消息中会写明原因。
    fix: check-control-plane
  - id: flapping
    question:
      en: Why do many nodes flap between Ready and NotReady together?
      zh: 为什么许多节点同时在 Ready 和 NotReady 之间反复切换？
    asked:
      en: [nodes briefly NotReady at the same time, node status flapping]
      zh: [节点状态抖动, 多个节点短暂 NotReady 又恢复]
    answer:
      en: Nodes that fail together and recover within seconds point to the control plane or to the network in front of it. Check whether their Leases were renewed during the episode.
      zh: 多个节点同时故障又在几秒内恢复，问题多半出在控制平面或通往它的网络上。请检查它们的 Lease 在此期间是否仍在续约。
    fix: check-control-plane
  - id: false-eviction
    question:
      en: Why was a Pod evicted from a node that never failed?
      zh: 节点从未故障，Pod 为什么被驱逐了？
    asked:
      en: [short tolerationSeconds causes false evictions]
      zh: [健康节点上的 Pod 被误驱逐]
    answer:
      en: A node that is wrongly marked NotReady is tainted until its kubelet corrects the status. A toleration of a few seconds can run out in that time, so make it longer.
      zh: 被误标为 NotReady 的节点会带有污点，直到它的 kubelet 纠正状态。只有几秒的容忍时间可能在此期间到期，所以请把它延长。
    fix: lengthen-toleration
  - id: late-detection
    question:
      en: Why is a dead node still shown as Ready?
      zh: 节点已经宕机，为什么仍显示为 Ready？
    asked:
      en: [node failure detected late, NodeControllerLeaseCircuitBreaker]
      zh: [节点故障很久才被发现, Lease 断路器]
    answer:
      en: Detection normally takes about 50 seconds. If it takes much longer, check that the controller manager runs; since Kubernetes 1.37, a stale Lease cache also pauses the checks of all nodes, without a timeout.
      zh: 发现故障通常需要约 50 秒。如果远不止这么久，请确认控制器管理器在运行；从 Kubernetes 1.37 起，过时的 Lease 缓存也会使所有节点的检查暂停，而且没有超时。
    step: 5
fixes:
  - id: check-control-plane
    title:
      en: Compare the heartbeats with the events
      zh: 对比心跳与事件
    say:
      en: The events show which nodes became NotReady together. If their Leases stay current meanwhile, the kubelets are reaching the API server, so examine the controller manager and the API server.
      zh: 事件会显示哪些节点同时变为 NotReady。如果它们的 Lease 在此期间一直是最新的，说明 kubelet 能连上 API 服务器，应当排查控制器管理器和 API 服务器。
    commands:
      - kubectl get events -A --field-selector reason=NodeNotReady
      - kubectl get leases -n kube-node-lease -o custom-columns='NAME:.metadata.name,RENEWED:.spec.renewTime'
      - kubectl get --raw /readyz
    risk:
      en: These commands only read.
      zh: 这些命令只读取信息。
  - id: lengthen-toleration
    title:
      en: Lengthen very short tolerations
      zh: 延长过短的容忍时间
    say:
      en: Raise `tolerationSeconds` in the Pod template, or remove the toleration to get the default of 300 seconds.
      zh: 调大 Pod 模板中的 `tolerationSeconds`，或者删掉这个容忍度，使用默认的 300 秒。
    manifest: |
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 300
    risk:
      en: Changing the template starts a rollout, and the Pods will leave a node that has really failed later. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 修改模板会触发一次上线，而且节点真正故障时，Pod 会更晚离开。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: upgrade
    title:
      en: Run a control plane that has the breaker
      zh: 使用带有断路器的控制平面
    say:
      en: Check the server's version. The feature gate `NodeControllerLeaseCircuitBreaker` is on by default from Kubernetes 1.37, so an older control plane needs an upgrade.
      zh: 查看服务器的版本。特性门控 `NodeControllerLeaseCircuitBreaker` 从 Kubernetes 1.37 起默认启用，更早的控制平面需要升级。
    commands:
      - kubectl version
    risk:
      en: "The command only reads. With the breaker, a real failure goes unnoticed for as long as the cache is stale. Kubernetes 1.37.2 also has a bug: if the breaker has skipped a node's first check, the controller manager can panic when the cluster recovers from a total outage."
      zh: 这条命令只读取信息。有了断路器，只要缓存一直过时，真正的故障就不会被发现。Kubernetes 1.37.2 还有一个缺陷：如果断路器跳过了某个节点的首次检查，控制器管理器可能在集群从全面中断中恢复时崩溃（panic）。
steps:
  2:
    en: "The watch on Leases stalls for 90 seconds, while both nodes stay healthy. Without the breaker, this looks like missing heartbeats, and **`api`, which tolerates the taint for only 5 seconds, is evicted from a healthy node**. That depends on timing: if all Leases expire in the same check, the controller suspects its own connection and stops."
    zh: 对 Lease 的监视停滞 90 秒，两个节点则始终健康。没有断路器时，这看起来就是心跳丢失，于是**只能容忍污点 5 秒的 `api` 从健康的节点上被驱逐**。这取决于时机：如果所有 Lease 在同一次检查中过期，控制器就会怀疑自己的连接并停下来。
  4:
    en: If `node-1` really fails while the breaker is open, the controller does not notice. When the stall ends, the breaker closes, and the node's last renewal reaches the cache. The 50 seconds start only then.
    zh: 如果 `node-1` 在断路器打开期间真的发生故障，控制器不会察觉。停滞结束时，断路器闭合，该节点的最后一次续约才进入缓存。50 秒从那时才开始计算。
  6:
    en: With the breaker on, the length of the stall decides when a node that fails during it is tainted.
    zh: 启用断路器时，在停滞期间故障的节点何时被添加污点，取决于停滞的时长。
  7: null
related: [heartbeats, recovery, expectations]
gallery: [node-failure]
incident: reports
