kubeloupe: v1
title: Expectations and slow start
kubernetes: "1.35"
controllers: [replicaset, kubelet]
stepByRequest: true
# Pods stay pending, so that their only watch events are creations and deletions.
latency: { podStart: 24h }
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: web, generation: 1 }
    spec:
      replicas: 0
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: nginx }] }
actions:
  - { at: 0s, fault: { lagEvents: { kind: Pod, by: 5s } } }
  - { at: 1s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 } }
  - { at: 2s, fault: { lagEvents: { kind: Pod, by: 0s } } }
  - { at: 60s, fault: { quota: { namespace: shop, pods: 8 } } }
  - { at: 60s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 100 } }
until: 61s
lesson:
  title:
    en: Expectations and slow start
    zh: 预期与慢启动
  question:
    en: Why doesn't a stale cache cause duplicate Pods?
    zh: 缓存过时，为什么不会导致 Pod 被重复创建？
  view: expectations
  variants:
    - name: real
      label:
        en: With expectations
        zh: 启用预期
    - name: naive
      label:
        en: Without (hypothetical)
        zh: 停用预期（假设）
      set:
        actions:
          - { at: 0s, fault: { ignoreExpectations: {} } }
          - { at: 0s, fault: { lagEvents: { kind: Pod, by: 5s } } }
          - { at: 1s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 } }
          - { at: 2s, fault: { lagEvents: { kind: Pod, by: 0s } } }
          - { at: 60s, fault: { quota: { namespace: shop, pods: 8 } } }
          - { at: 60s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 100 } }
  steps:
    - at: fault (lagEvents)
      say:
        en: The ReplicaSet controller creates Pods in the API server, but counts them in its informer cache. Here, watch events take 5 seconds to get there.
        zh: ReplicaSet 控制器在 API 服务器中创建 Pod，却在 Informer 缓存中计数。这里的监视事件需要 5 秒才能到达缓存。
    - at: expectsCreations
      say:
        en: "You scale `web` to 3. Before it sends any request, the real controller records its **expectations**: 3 creations that it has not observed yet."
        zh: 你把 `web` 扩容到 3。真实的控制器在发送请求之前先记下**预期**：有 3 次创建尚未观察到。
    - at: batch (2)
      say:
        en: All 3 Pods exist, but the cache is still empty. The controller now updates the ReplicaSet's status, and that update triggers another sync.
        zh: 3 个 Pod 都已存在，但缓存仍然是空的。控制器接着更新 ReplicaSet 的状态，而这次更新又会触发一次同步。
    - ask:
        en: "**Without** expectations, how many more Pods are created before the first watch event arrives?"
        zh: "**停用**预期时，在第一个监视事件到达之前，还会创建几个 Pod？"
      in: naive
      count: created
      before: observed
      choices: [0, 1, 3]
      why:
        en: The sync counts 0 Pods in the cache and wants 3. It has no record of the requests that it just sent.
        zh: 同步时缓存中有 0 个 Pod，而期望是 3 个。控制器并不记得自己刚发出的请求。
    - at: batch (2)
      in: naive
      say:
        en: That makes 6 Pods. The real controller also counts 0 of 3, but its expectations are not satisfied, so it creates nothing.
        zh: 这样就有了 6 个 Pod。真实的控制器同样数到 0 个，但预期尚未满足，因此不会创建。
    - at: fulfilled
      in: real
      say:
        en: Each Pod that reaches the cache lowers the counter. At 0, the controller can scale again. If an event is lost, the expectations expire after 5 minutes.
        zh: 每有一个 Pod 到达缓存，计数就减一。减到 0 后，控制器可以再次扩缩容。如果事件丢失，预期会在 5 分钟后过期。
    - at: terminating
      nth: 3
      in: naive
      say:
        en: The other controller discovers its extra Pods and has to delete them. This is Kubernetes 1.35; since 1.36, a sync also waits until the cache has reached its last write.
        zh: 另一个控制器发现了多余的 Pod，只好删除它们。这里模拟的是 Kubernetes 1.35；从 1.36 起，同步还会等待缓存追上自己的最后一次写入。
    - at: expectsCreations (97)
      say:
        en: Later, you scale to 100, but a quota allows only 8 Pods. The controller does not know that. It needs 97 more.
        zh: 之后你扩容到 100，但配额只允许 8 个 Pod。控制器并不知道这一点，它还需要 97 个。
    - at: batch (2)
      say:
        en: It does not send 97 requests at once. With **slow start**, it sends 1, then 2, and doubles the batch as long as every request succeeds.
        zh: 它不会一次发出 97 个请求，而是采用**慢启动**：先发 1 个，再发 2 个，只要全部成功，下一批就翻倍。
    - ask:
        en: There are 6 Pods, and the quota is 8. How many requests does the API server reject in this sync?
        zh: 现在有 6 个 Pod，配额是 8。本次同步中，API 服务器会拒绝几个请求？
      detail: batchFailed
      choices: ["1", "2", "4", "92"]
      why:
        en: The next batch has 4 requests, and 2 of them fit the quota. A batch with a failure is the last one.
        zh: 下一批有 4 个请求，其中 2 个在配额之内。某一批出现失败后，就不再发送后续批次。
    - at: batchFailed
      say:
        en: 90 requests are never sent. The controller subtracts them and the 2 failures from its expectations, because no watch event will come for them.
        zh: 有 90 个请求根本没有发出。控制器从预期中减去它们和 2 次失败，因为它们不会产生监视事件。
    - at: batchFailed (1)
      say:
        en: Each retry starts with a batch of 1, so it costs one rejected request instead of 92. Expectations prevent duplicates, and slow start keeps failures cheap.
        zh: 每次重试都从 1 个请求开始，因此只有 1 个请求被拒绝，而不是 92 个。预期防止重复创建，慢启动降低失败的代价。
  challenge:
    task:
      en: The watch event for one of 3 new Pods was lost. You then scaled `web` to 5, and nothing happens. Get it to 5 Pods without creating an extra one.
      zh: 3 个新 Pod 中，有一个的监视事件丢失了。随后你把 `web` 扩容到 5，却毫无反应。请让它达到 5 个 Pod，且不多创建。
    set:
      actions:
        - { at: 0s, fault: { loseNextAdd: { kind: Pod } } }
        - { at: 1s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 } }
        - { at: 30s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 5 } }
      until: 7m
    goals:
      - say:
          en: The missing Pods are created.
          zh: 缺少的 Pod 被创建。
        happens: created
        times: ">= 5"
      - say:
          en: No more than 5 Pods are ever created.
          zh: 总共创建的 Pod 不超过 5 个。
        happens: created
        times: "<= 5"
    settings:
      - label:
          en: Your action
          zh: 你的操作
        options:
          - name: wait
            label:
              en: Wait for the expectations to expire
              zh: 等待预期过期
            set: {}
          - name: sync-now
            label:
              en: Trigger a sync after 1 minute
              zh: 1 分钟后触发同步
            set:
              actions:
                - { at: 1m, patch: { kind: ReplicaSet, namespace: shop, name: web, metadata: { annotations: { example.com/sync: now } } } }
          - name: restart
            label:
              en: Restart the controller manager
              zh: 重启控制器管理器
            set:
              actions:
                - { at: 1m, fault: { restartControllers: {} } }
          - name: sync-later
            label:
              en: Trigger a sync after 6 minutes
              zh: 6 分钟后触发同步
            set:
              actions:
                - { at: 6m, patch: { kind: ReplicaSet, namespace: shop, name: web, metadata: { annotations: { example.com/sync: now } } } }
    hint:
      en: Both the counter and the cache are wrong. Expiry does not repair the cache, and it does not trigger a sync.
      zh: 计数和缓存都不对。预期过期既不会修复缓存，也不会触发同步。
    why:
      en: Expectations exist only in memory, and a restarted controller lists all Pods before its first sync. It counts 3 and creates 2.
      zh: 预期只保存在内存中，而重启后的控制器会在第一次同步前列举所有 Pod。它数到 3 个，于是再创建 2 个。
    right: [[restart]]
    wrong: [[sync-now], [sync-later]]
