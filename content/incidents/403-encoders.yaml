# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: encoder, namespace: video, uid: a1f3, creationTimestamp: &created "2026-03-05T02:00:00Z" }
    spec:
      replicas: 2
      selector: { matchLabels: &app { app: encoder } }
      template:
        metadata: { labels: *app }
        spec: &pod { terminationGracePeriodSeconds: 5, containers: &containers [{ name: encoder, image: "encoder:v3" }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: encoder-8fd4f55cf
      namespace: video
      uid: b27c
      creationTimestamp: *created
      labels: &labels { app: encoder, pod-template-hash: 8fd4f55cf }
      ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: encoder, uid: a1f3, controller: true, blockOwnerDeletion: true }]
    spec: { replicas: 2, selector: { matchLabels: *labels }, template: { metadata: { labels: *labels }, spec: *pod } }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: encoder-8fd4f55cf-769nl
      namespace: video
      creationTimestamp: *created
      labels: *labels
      ownerReferences: &owner
        - { apiVersion: apps/v1, kind: ReplicaSet, name: encoder-8fd4f55cf, uid: b27c, controller: true, blockOwnerDeletion: true }
    spec: &scheduled { nodeName: node-1, terminationGracePeriodSeconds: 5, containers: *containers }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True", lastTransitionTime: *created }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: encoder-8fd4f55cf-p7wr2, namespace: video, creationTimestamp: *created, labels: *labels, ownerReferences: *owner }
    spec: *scheduled
    status: *ready
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: presets, namespace: video, creationTimestamp: "2026-03-05T09:00:00Z" } }

lesson:
  title:
    en: The video encoders
    zh: 视频编码器
  question:
    en: Why did the work start again from the beginning?
    zh: 工作为什么从头开始了？
  page:
    seen:
      - 'kubectl get pods'
      - 'encoder-8fd4f55cf-769nl  1/1  Running  0  7h2m'
      - 'encoder-8fd4f55cf-p7wr2  1/1  Running  0  7h2m'
      - 'encoder-b4bd665d-mm94l   1/1  Running  0  2m'
  show: [controller]
  challenge:
    incident: true
    debrief: hash-collisions
    task:
      en: Both encoders logged a fresh start two minutes ago, although nobody touched the Deployment. The two original Pods are somehow still running too, seven hours into the film. We have licences for only two. Get back to just those, under their Deployment.
      zh: 两分钟前，两个编码器都记录了一次全新的启动，可是没有人动过 Deployment。原来的两个 Pod 不知为何也还在运行，它们已经把这部电影编码了七个小时。我们只有两份许可证。请恢复到只剩原来的两个 Pod，并且仍由它们的 Deployment 管理。
    wait: 10s
    startAt: 130s
    set:
      actions:
        - { at: 10s, patch: { kind: ReplicaSet, namespace: video, name: encoder-8fd4f55cf, type: merge, metadata: { labels: { app: video-encoder } } } }
    allow:
      change: [Deployment video/encoder, ReplicaSet video/encoder-*]
      delete: [ReplicaSet video/encoder-*, Pod video/encoder-*]
      owners: [Deployment video/encoder]
    goals:
      - say: { en: Only two Pods run, zh: 只有两个 Pod 在运行 }
        has: [{ ref: Pod *, count: 2 }]
        why:
          en: There are licences for two Pods, so exactly two must exist.
          zh: 许可证只够两个 Pod 使用，所以必须正好有两个 Pod。
      - say: { en: The original Pods keep running, zh: 原来的 Pod 继续运行 }
        keeps: [Pod video/encoder-8fd4f55cf-769nl, Pod video/encoder-8fd4f55cf-p7wr2]
        why:
          en: An original Pod is being deleted, and seven hours of work with it.
          zh: 原来的一个 Pod 正在被删除，七个小时的工作也随之丢失。
      - say: { en: The Deployment manages them, zh: 它们由 Deployment 管理 }
        has:
          - { ref: ReplicaSet video/encoder-8fd4f55cf, with: { metadata: { labels: *app, ownerReferences: [{ uid: a1f3, controller: true }] } } }
          - { ref: Pod *, with: { metadata: { ownerReferences: [{ uid: b27c, controller: true }] } }, count: 2 }
        why:
          en: The two original Pods must belong to their ReplicaSet, and that ReplicaSet to the Deployment `encoder`.
          zh: 原来的两个 Pod 必须属于它们的 ReplicaSet，而这个 ReplicaSet 必须属于 Deployment `encoder`。
    hint:
      en: Compare the two ReplicaSets with `kubectl get rs -o yaml`, and then with the Deployment's `spec` and `status`.
      zh: 用 `kubectl get rs -o yaml` 比较两个 ReplicaSet，再把它们与 Deployment 的 `spec` 和 `status` 对照。
    why:
      en: Someone changed the ReplicaSet's `app` label, so the Deployment released it and needed another. The name was taken, so `collisionCount` rose, and the same template got a new hash. Now it has both again, and prefers the older. Leave a Deployment's ReplicaSets to it.
      zh: 有人修改了 ReplicaSet 的 `app` 标签，于是 Deployment 释放了它，并需要另建一个。原来的名称已被占用，所以 `collisionCount` 增加，同一个模板得到了新的哈希。现在两个 ReplicaSet 都归它管理，它会选用较旧的那个。不要直接修改 Deployment 的 ReplicaSet。
    right:
      - - kubectl get rs --show-labels
        - kubectl describe deployment encoder
        - kubectl label rs encoder-8fd4f55cf app=encoder --overwrite
        - wait
    wrong:
      - [wait 1m]
      - do: [kubectl rollout pause deployment encoder, kubectl label rs encoder-8fd4f55cf app=encoder --overwrite]
        why:
          en: A paused Deployment does not choose between its ReplicaSets, but it still scales them. It had too many Pods, so it deleted one, and that was an original Pod.
          zh: 暂停的 Deployment 不会在各个 ReplicaSet 之间做选择，但仍会对它们扩缩容。它的 Pod 太多了，于是删除了一个，而那正是原来的 Pod。
      - [kubectl delete rs encoder-8fd4f55cf, wait]
      - do: [kubectl delete rs -l app=encoder, wait]
        why:
          en: The Deployment had no ReplicaSet for its template, so it created one again.
          zh: Deployment 没有了与其模板对应的 ReplicaSet，于是又创建了一个。
      - do: [kubectl scale deployment encoder --replicas=0, wait]
        why:
          en: Two Pods remain, although the Deployment wants none. It does not manage them.
          zh: Deployment 已不需要任何 Pod，却仍有两个在运行，可见它并没有管理它们。
