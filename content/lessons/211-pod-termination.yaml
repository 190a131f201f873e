# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
until: 4m
tree: |
  Node/node-1
  Node/node-2
  Namespace/shop
    Pod/web node=node-1
    Pod/report node=node-1 finalizer=example.com/logs
    Pod/db node=node-2

lesson:
  title:
    en: What a Terminating Pod waits for
    zh: Terminating 的 Pod 在等什么
  question:
    en: Why is my Pod stuck in Terminating?
    zh: 为什么我的 Pod 一直卡在 Terminating？
  hide: [Namespace, legend, taints]
  steps:
    - heading: { en: A deletion only asks a Pod to stop, zh: 删除只是要求 Pod 停止 }
      say:
        en: A deleted Pod can stay Terminating for seconds, or forever. To see why, compare these three Pods. Each gets 30 seconds to shut down, which is its *grace period*. `report` also has a finalizer, whose operator was uninstalled. Now cut off the node on which `db` runs.
        zh: 被删除的 Pod 可能只在 Terminating 状态停留几秒，也可能永远停留。比较这三个 Pod，就能明白原因。它们各有 30 秒用来关闭，这就是*宽限期*。`report` 还带有一个 Finalizer，负责它的 Operator 已被卸载。现在请断开 `db` 所在节点的网络。
      assert: [{ has: [{ ref: Pod *, count: 3, with: { spec: { terminationGracePeriodSeconds: 30 } } }] }]
      options:
        - label: { en: Disconnect `node-2`, zh: 断开 `node-2` 的网络 }
          on: Node node-2
          after: 1s
          actions: [{ fault: { nodeOutage: { node: node-2, cause: network } } }]
    - at: 60s
      ask:
        en: The `report` Pod has a finalizer whose operator is gone. The `db` Pod runs on a node that has lost its network. You delete all the Pods. Which Pods disappear?
        zh: Pod `report` 的 Finalizer 已经没有 Operator 负责。Pod `db` 所在的节点网络中断了。你删除所有的 Pod。哪些 Pod 会消失？
      options:
        - label: { en: Delete the Pods, zh: 删除这些 Pod }
          kubectl: kubectl delete pod web report db --wait=false
      all: removed
      choices:
        - value: Pod shop/web
          why:
            en: The kubelet on `node-1` stops the container, and then removes the Pod.
            zh: "`node-1` 上的 kubelet 会停止容器，然后移除 Pod。"
        - value: Pod shop/report
          why:
            en: The Pod's container stops, but the API server keeps an object that has a finalizer.
            zh: 这个 Pod 的容器会停止，但 API 服务器会保留带有 Finalizer 的对象。
        - value: Pod shop/db
          why:
            en: The kubelet on `node-2` never hears of the deletion, so it cannot confirm that the container has stopped.
            zh: "`node-2` 上的 kubelet 根本不知道这次删除，也就无法确认容器已经停止。"
      why:
        en: A Pod is removed only when the kubelet has confirmed that the Pod has stopped, and no finalizer is left. Only `web` meets both conditions.
        zh: 只有 kubelet 确认 Pod 已经停止，并且它不再有 Finalizer，Pod 才会被移除。同时满足这两个条件的只有 `web`。
    - heading: { en: The grace period ends by itself, zh: 宽限期会自行结束 }
      at: removed Pod shop/web
      # The axis starts just after the deletions, whose shared dot would name only one of the Pods.
      timeline: { lanes: [Pod shop/web, Pod shop/report, Pod shop/db], alone: true, from: 60200ms, until: 2m }
      say:
        en: Each row shows one Pod over time. The kubelet asks the `web` container to stop, with the signal SIGTERM. If the container still runs after 30 seconds, the kubelet kills it. As soon as the container has stopped, the kubelet removes the Pod.
        zh: 每一行显示一个 Pod 随时间的变化。kubelet 用 SIGTERM 信号要求 `web` 的容器停止。如果 30 秒后容器还在运行，kubelet 就强行终止它。容器一停止，kubelet 就移除 Pod。
      assert:
        - { happens: terminating Pod shop/web, at: 60s..61s }
        - { happens: removed Pod shop/web, at: 90s..91s }
    - heading: { en: A finalizer and a silent kubelet have no timeout, zh: Finalizer 和失联的 kubelet 都没有超时 }
      at: 2m
      say:
        en: "`web` waited only for its **grace period**. `report` still waits for its **finalizer**, and `db` still waits for its **kubelet**. Neither of these waits has a timeout."
        zh: "`web` 等的只是**宽限期**。`report` 还在等它的 **Finalizer**，`db` 还在等它的 **kubelet**，这两种等待都没有超时。"
      assert: [{ has: [{ ref: Pod *, count: 2, without: { metadata: { deletionTimestamp: null } } }] }]
    - pin: { Pod shop/report: &grace metadata.deletionGracePeriodSeconds, Pod shop/db: *grace }
      say:
        en: To tell these waits apart, read the Pod's `deletionGracePeriodSeconds`. The kubelet sets this field to 0 when the containers have stopped, as it has done for `report`. For `db`, the value is still 30, so the kubelet has not confirmed anything.
        zh: 要区分这两种等待，可以查看 Pod 的 `deletionGracePeriodSeconds`。容器停止后，kubelet 会把这个字段设为 0，`report` 就是这样。`db` 的值仍是 30，说明 kubelet 还没有做出任何确认。
      assert:
        - has:
            - { ref: Pod shop/report, with: { metadata: { deletionGracePeriodSeconds: 0 } } }
            - { ref: Pod shop/db, with: { metadata: { deletionGracePeriodSeconds: 30 } } }
    - heading: { en: What a forced deletion skips, zh: 强制删除跳过了什么 }
      timeline: { lanes: [Pod shop/web, Pod shop/report, Pod shop/db], alone: true, from: 60200ms, until: 150s }
      ask:
        en: "`report` waits for its finalizer, and `db` waits for its kubelet. You delete both Pods again, with `--force`. Which Pods disappear?"
        zh: "`report` 在等它的 Finalizer，`db` 在等它的 kubelet。你加上 `--force` 再删除一次这两个 Pod。哪些 Pod 会消失？"
      options:
        - label: { en: Force the deletions, zh: 强制删除 }
          kubectl: kubectl delete pod report db --force --grace-period=0 --wait=false
      all: removed
      choices:
        - value: Pod shop/report
          why:
            en: Forcing only sets the grace period to 0, and the kubelet had already done that. The finalizer stays.
            zh: 强制删除只是把宽限期设为 0，而 kubelet 早已这样做了。Finalizer 依然存在。
        - value: Pod shop/db
          why:
            en: With a grace period of 0, the API server no longer waits for the kubelet.
            zh: 宽限期为 0 时，API 服务器不再等待 kubelet。
      why:
        en: A forced deletion takes the place of the kubelet's confirmation. It has no effect on finalizers.
        zh: 强制删除取代的是 kubelet 的确认，对 Finalizer 没有任何作用。
    - at: 150s
      timeline: { lanes: [Pod shop/report, Pod shop/db, { containers: Node node-2 }], alone: true, from: 60200ms, until: 3m }
      say:
        en: The API server has removed the `db` Pod, but **the container still runs** on the node that lost its network. The `report` container stopped long ago, and only the finalizer keeps that Pod.
        zh: API 服务器已经移除了 Pod `db`，但**容器仍在断网的节点上运行**。`report` 的容器早已停止，留住这个 Pod 的只有 Finalizer。
      assert: [{ happens: removed Pod shop/db }, { has: [{ ref: Pod shop/report }] }, { never: poweredOff }]
      options:
        - label: { en: Remove the finalizer, zh: 移除 Finalizer }
          on: Pod shop/report
          kubectl: kubectl patch pod report -n shop --type=merge -p '{"metadata":{"finalizers":[]}}'
    - heading: { en: Removing a finalizer skips its cleanup, zh: 移除 Finalizer 会跳过它的清理工作 }
      at: 3m
      say:
        en: Without its finalizer, `report` is removed at once. The work that the finalizer stood for, such as saving the logs, is never done.
        zh: 没有了 Finalizer，`report` 立即被移除。这个 Finalizer 所代表的工作（例如保存日志）再也不会有人去做。
      assert: [{ happens: removed Pod shop/report, at: 150s..151s }]
    - pictureOf: 4
      say:
        en: "**Recap.** A Terminating Pod waits for its grace period, its kubelet and its finalizers. Only the grace period ends by itself. `--force` neither stops a container on an unreachable node nor removes a finalizer."
        zh: "**小结。** Terminating 的 Pod 要等待宽限期、kubelet 和 Finalizer，其中只有宽限期会自行结束。`--force` 既不能停止失联节点上的容器，也不会移除 Finalizer。"
  challenge:
    task:
      en: All three Pods are Terminating, and this time `db` has the finalizer. Its operator is gone for good, but you can repair the network of `node-2`. Get rid of the Pods and keep both nodes. Let each container shut down properly.
      zh: 三个 Pod 都处于 Terminating 状态，这次带有 Finalizer 的是 `db`。负责它的 Operator 不会再回来，但 `node-2` 的网络可以修复。请让这些 Pod 全部消失，并保留两个节点。每个容器都必须正常关闭。
    wait: 30s
    startAt: 65s
    set:
      until: 6m
      actions:
        - patch: { kind: Pod, namespace: shop, name: report, type: merge, metadata: { finalizers: [] } }
        - patch: { kind: Pod, namespace: shop, name: db, type: merge, metadata: { finalizers: [example.com/logs] } }
        - { at: 1s, fault: { nodeOutage: { node: node-2, cause: network } } }
        - { at: 60s, delete: { kind: Pod, namespace: shop, name: web } }
        - { at: 60s, delete: { kind: Pod, namespace: shop, name: report } }
        - { at: 60s, delete: { kind: Pod, namespace: shop, name: db } }
    moves:
      - name: reconnect
        label: { en: Repair its network, zh: 修复它的网络 }
        on: Node node-2
        actions: [{ fault: { nodeRecovers: { node: node-2 } } }]
    allow:
      change: [Pod shop/db (metadata.finalizers metadata.labels metadata.annotations), Node node-2 (spec.unschedulable)]
      delete: [Pod shop/db]
      finalizers: [example.com/logs]
    goals:
      - say: { en: "`web` and `report` are gone", zh: "`web` 和 `report` 都已消失" }
        has: [{ ref: Pod shop/web, count: 0 }, { ref: Pod shop/report, count: 0 }]
      - say: { en: "`db` is gone", zh: "`db` 已消失" }
        has: [{ ref: Pod shop/db, count: 0 }]
      - say: { en: No Pod is removed within its 30 seconds, zh: 没有 Pod 在 30 秒内被移除 }
        never: removed Pod *
        at: "< 90s"
        why:
          en: A Pod was removed before its 30 seconds were over, so it may not have finished its work.
          zh: 有 Pod 在 30 秒走完之前就被移除了，它的工作可能还没有完成。
      - say: { en: Both nodes are ready, zh: 两个节点都已就绪 }
        has: [{ ref: Node *, with: { status: { conditions: [{ type: Ready, status: "True" }] } }, count: 2 }]
    hint:
      en: "`web` and `report` need only time. `db` waits for both its kubelet and a finalizer."
      zh: "`web` 和 `report` 只需要时间。`db` 既在等它的 kubelet，也在等一个 Finalizer。"
    why:
      en: You let the grace periods run, brought the kubelet back, and removed only a finalizer that had no operator. No Pod was removed while its container ran.
      zh: 你等宽限期走完，让 kubelet 恢复，并且只移除了没有 Operator 负责的 Finalizer。没有哪个 Pod 是在容器还在运行时被移除的。
    right:
      - - reconnect
        - wait
        - wait
        - &free kubectl patch pod db -n shop --type=merge -p '{"metadata":{"finalizers":[]}}'
      - [*free, reconnect, wait, wait]
    wrong:
      - do: [reconnect, wait, wait]
        why:
          en: The kubelet has stopped `db`, but its finalizer still keeps the Pod.
          zh: kubelet 已经停止了 `db`，但它的 Finalizer 仍然留着这个 Pod。
      - do: [*free, wait, wait]
        why:
          en: The finalizer is gone, but `db` still waits for its kubelet.
          zh: Finalizer 已经移除，但 `db` 还在等它的 kubelet。
      - [*free, kubectl delete pod db --force --grace-period=0, reconnect, wait, wait]
      - [kubectl delete pod db --force --grace-period=0, reconnect, wait, wait, *free]
      - [kubectl delete pod web --force --grace-period=0, *free, reconnect, wait, wait]
      - [kubectl delete pod report --grace-period=1, *free, reconnect, wait, wait]
      - [kubectl delete pod db --grace-period=1, wait, reconnect, wait, *free]
      - [*free, wait, kubectl delete pod db --grace-period=1, reconnect, wait]
