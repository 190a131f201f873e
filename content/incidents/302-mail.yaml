# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
until: 30m
objects:
  - apiVersion: v1
    kind: Node
    metadata: { name: node-0, labels: &retired { topology.kubernetes.io/zone: zone-a, hardware: scrapped } }
    status: &up { conditions: [{ type: Ready, status: "True" }] }
  - { apiVersion: v1, kind: Node, metadata: { name: node-1, labels: *retired }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-2, labels: *retired }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-3, labels: &current { topology.kubernetes.io/zone: zone-a, hardware: in-use } }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-4, labels: *current }, status: *up }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: mail, namespace: shop }
    spec:
      replicas: 6
      selector: { matchLabels: &labels { app: mail } }
      template:
        metadata: { labels: *labels }
        spec: { nodeSelector: { hardware: in-use }, containers: [{ name: app, image: mail }] }

lesson:
  title:
    en: The mail workers
    zh: 邮件工作进程
  question:
    en: The five minutes are over. Why has nothing moved?
    zh: 五分钟已经过去了，为什么什么都没有迁移？
  page:
    seen:
      - 'kubectl get replicaset mail'
      - 'NAME  DESIRED  CURRENT  READY'
      - 'mail  6        6        3'
  view: nodes
  hide: [rateLimiter]
  challenge:
    incident: true
    debrief: zones
    task:
      en: "`node-3` crashed ten minutes ago, and is away for repair. Its `mail` Pods should have been replaced after five minutes, as they were in last year's drill. Find out what has changed, and get the cluster to move them by itself."
      zh: "`node-3` 十分钟前宕机了，现在已经送修。它上面的 `mail` Pod 本该在五分钟后被替换，去年演练时就是这样。请查明有什么不同了，并让集群自己把它们迁走。"
    wait: 3m
    startAt: 12m
    set:
      actions:
        - { at: 1s, fault: { nodeOutage: { node: node-0, cause: power } } }
        - { at: 1s, fault: { nodeOutage: { node: node-1, cause: power } } }
        - { at: 1s, fault: { nodeOutage: { node: node-2, cause: power } } }
        - { at: 2m, fault: { nodeOutage: { node: node-3, cause: power } } }
    allow:
      change: [Node node-0 (metadata spec), Node node-1 (metadata spec), Node node-2 (metadata spec), Node node-3 (metadata spec)]
      delete: [Node node-0, Node node-1, Node node-2, Node node-3, Pod shop/mail-*]
    goals:
      - say: { en: "`mail` has six Pods, all on working nodes", zh: "`mail` 有六个 Pod，都在正常的节点上" }
        has:
          - { ref: Pod shop/mail-*, with: { metadata: { deletionTimestamp: null }, status: { conditions: [{ type: Ready, status: "True" }] } }, count: 6 }
          - { ref: Pod shop/mail-*, with: { metadata: { deletionTimestamp: null }, spec: { nodeName: node-3 } }, count: 0 }
        why:
          en: "`mail` must have exactly six ready Pods, and any Pod on `node-3` must be Terminating or gone."
          zh: "`mail` 必须正好有六个就绪的 Pod，而 `node-3` 上的 Pod 必须处于 Terminating 或已经消失。"
      - say: { en: The cluster handles the failure by itself, zh: 集群自行处理这次故障 }
        happens: zoneState * (Normal)
        after: zoneState * (PartialDisruption)
        why:
          en: Whatever stopped the cluster from moving the Pods is still there.
          zh: 阻止集群迁移 Pod 的原因仍然存在。
        hint:
          en: You moved these Pods yourself, but whatever stopped the cluster is still there. Look at all the nodes.
          zh: 这些 Pod 是你亲手迁走的，但阻止集群行动的原因仍然存在。请查看所有节点。
    hint:
      en: Compare the taints of the nodes that are not ready, with `kubectl describe nodes`. Their labels say what became of the machines.
      zh: 用 `kubectl describe nodes` 比较那些未就绪节点的污点。它们的标签说明了这些机器的去向。
    why:
      en: Three scrapped machines still had Node objects, so 3 of 5 nodes were not ready. That is a partial disruption, and tainting had stopped long before `node-3` failed. Delete a Node when you retire its machine.
      zh: 三台已报废的机器仍然留有 Node 对象，于是 5 个节点中有 3 个未就绪。这构成部分中断，早在 `node-3` 故障之前，添加污点就已停止。机器退役时，应同时删除它的 Node。
    right:
      - [kubectl describe node node-3, kubectl get nodes --show-labels, kubectl delete node -l hardware=scrapped, wait 6m]
    wrong:
      - [wait 6m]
      - [kubectl delete node node-3, wait]
      - [kubectl delete pods --all --force --grace-period=0, wait]
      - [kubectl taint node node-3 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, wait]
