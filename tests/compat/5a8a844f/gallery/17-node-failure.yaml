lesson:
  title: { en: A node stops responding, zh: 节点停止响应 }
tree: |
  Node/node-1
  Node/node-2
  ReplicaSet/web
    Pod/web-a node=node-1
steps:
  - say:
      en: Each node's kubelet sends a heartbeat every 10 seconds.
      zh: 每个节点的 kubelet 每 10 秒发送一次心跳。
  - actions: [{ at: 1s, fault: { nodeOutage: { node: node-1 } } }]
    at: tainted Node node-1
    say:
      en: "`node-1` fails. After 50 seconds without a heartbeat, it is tainted."
      zh: "`node-1` 发生故障。50 秒没有心跳之后，它被添加污点。"
  - at: terminating Pod */web-a
    say:
      en: The Pod tolerates that for five minutes, and is then evicted.
      zh: Pod 可以容忍五分钟，然后被驱逐。
  - assert: [{ has: [{ ref: Pod *, count: 2 }] }]
    say:
      en: A replacement runs on `node-2`. The old Pod stays Terminating, because no kubelet confirms that it has stopped.
      zh: 替代者在 `node-2` 上运行。旧的 Pod 一直处于 Terminating 状态，因为没有 kubelet 确认它已经停止。
