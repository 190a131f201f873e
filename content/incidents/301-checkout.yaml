# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
until: 30m
objects:
  - { apiVersion: v1, kind: Node, metadata: { name: node-1 }, status: &up { conditions: [{ type: Ready, status: "True" }] } }
  - { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *up }
  - { apiVersion: v1, kind: Node, metadata: { name: node-3 }, status: *up }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: &checkout { name: checkout, namespace: shop }
    spec:
      replicas: 3
      selector: &selector { matchLabels: &labels { app: checkout } }
      template:
        metadata: { labels: *labels }
        spec: { terminationGracePeriodSeconds: 5, containers: &containers [{ name: app, image: "shop:v1" }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: search, namespace: shop }
    spec:
      replicas: 3
      selector: { matchLabels: &search { app: search } }
      template:
        metadata: { labels: *search }
        spec: { terminationGracePeriodSeconds: 5, containers: *containers }

lesson:
  title:
    en: The checkout service
    zh: 结账服务
  question:
    en: Why did only some Pods leave the failed node?
    zh: 为什么只有一部分 Pod 离开了故障节点？
  page:
    seen:
      - 'kubectl get deployment checkout'
      - 'NAME      READY  UP-TO-DATE  AVAILABLE'
      - 'checkout  2/3    3           2'
  view: nodes
  hide: [rateLimiter]
  challenge:
    incident: true
    debrief: heartbeats
    task:
      en: "`node-1` lost power ten minutes ago, and will be back next week. `search` recovered by itself, but `checkout` is still a Pod short. Get it back to three working Pods. And I do not want to be paged for this when the next node fails."
      zh: "`node-1` 十分钟前断电了，要到下周才能恢复。`search` 自己恢复了，但 `checkout` 仍然少一个 Pod。请让它恢复到三个正常工作的 Pod。另外，下一个节点出故障时，我不想再因为这件事被叫起来。"
    wait: 30s
    startAt: 11m
    set:
      actions:
        - at: 10s
          update:
            apiVersion: apps/v1
            kind: Deployment
            metadata: *checkout
            spec:
              replicas: 3
              selector: *selector
              template:
                metadata: { labels: *labels }
                spec:
                  terminationGracePeriodSeconds: 5
                  containers: *containers
                  tolerations: [{ operator: Exists }]
        - { at: 1m, fault: { nodeOutage: { node: node-1, cause: power } } }
    allow:
      change:
        - Deployment shop/checkout (metadata spec.paused spec.replicas spec.strategy spec.template.metadata spec.template.spec.tolerations)
        - Node node-1 (metadata spec)
      delete: [Pod shop/checkout-*, Node node-1]
    goals:
      - say: { en: "`checkout` has three working Pods", zh: "`checkout` 有三个正常工作的 Pod" }
        has:
          - ref: Pod shop/checkout-*
            with: { metadata: { deletionTimestamp: null }, status: { conditions: [{ type: Ready, status: "True" }] } }
            count: 3
        why:
          en: "`checkout` must have exactly three ready Pods, not counting Terminating Pods."
          zh: "`checkout` 必须正好有三个就绪的 Pod，不算 Terminating 的 Pod。"
      - say: { en: "`checkout` will recover from the next failure within minutes", zh: "下一次故障时 `checkout` 能在几分钟内自行恢复" }
        has:
          - { ref: Pod shop/checkout-*, count: 0, with: { metadata: &live { deletionTimestamp: null }, spec: { tolerations: [{ key: null, effect: null, tolerationSeconds: null }] } } }
          - { ref: Pod shop/checkout-*, count: 0, with: { metadata: *live, spec: { tolerations: [{ key: null, effect: NoExecute, tolerationSeconds: null }] } } }
          - { ref: Pod shop/checkout-*, count: 0, with: { metadata: *live, spec: { tolerations: [{ key: "*/unreachable", effect: null, tolerationSeconds: null }] } } }
          - { ref: Pod shop/checkout-*, count: 0, with: { metadata: *live, spec: { tolerations: [{ key: "*/unreachable", effect: NoExecute, tolerationSeconds: null }] } } }
          - { ref: Pod shop/checkout-*, count: 0, with: { metadata: *live, spec: { tolerations: [{ key: null, tolerationSeconds: ">= 901" }] } } }
          - { ref: Pod shop/checkout-*, count: 0, with: { metadata: *live, spec: { tolerations: [{ key: "*/unreachable", tolerationSeconds: ">= 901" }] } } }
        why:
          en: At least one `checkout` Pod would stay on a failed node for more than 15 minutes.
          zh: 至少有一个 `checkout` Pod 会在故障节点上停留超过 15 分钟。
        hint:
          en: Some Pods still come from the same template as the one that did not move. `kubectl rollout history` shows whether that has changed.
          zh: 有些 Pod 仍与那个没有迁移的 Pod 来自同一个模板。`kubectl rollout history` 可以显示模板是否改动过。
    hint:
      en: Compare a `checkout` Pod with a `search` Pod in `kubectl describe pods`. `kubectl rollout` can list a Deployment's changes, and undo them.
      zh: 用 `kubectl describe pods` 比较 `checkout` 的 Pod 和 `search` 的 Pod。`kubectl rollout` 可以列出 Deployment 的改动，也可以撤销它们。
    why:
      en: The last change to `checkout` added a toleration without a key or a time limit. It matches the `unreachable` taint too, so the Pod was never evicted. Tolerate only the taints that you mean, by key.
      zh: "`checkout` 的上一次改动添加了一条既没有键、也没有时限的容忍度。它同样匹配 `unreachable` 污点，所以这个 Pod 永远不会被驱逐。应当按键名只容忍确实需要的污点。"
    right:
      - - kubectl describe pods -l app=checkout
        - kubectl rollout history deployment checkout
        - kubectl rollout history deployment checkout --revision=1
        - kubectl rollout undo deployment checkout
        - wait
    wrong:
      - [wait 6m]
      - [kubectl delete node node-1, wait 90s]
      - [kubectl rollout restart deployment checkout, wait]
