# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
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
  - { at: 2s, fault: { lagEvents: { kind: Pod, by: 0s } } }
  - { at: 20s, fault: { quota: { namespace: shop, pods: 8 } } }
until: 21s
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
          - { at: 2s, fault: { lagEvents: { kind: Pod, by: 0s } } }
          - { at: 20s, fault: { quota: { namespace: shop, pods: 8 } } }
  steps:
    - at: 1s
      say:
        en: In each **sync**, the ReplicaSet controller counts the Pods in its cache, and creates the missing ones in the API server. Here, watch events take 5 seconds to reach the cache.
        zh: 每次**同步**时，ReplicaSet 控制器统计缓存中的 Pod，并在 API 服务器中创建缺少的部分。这里的监视事件需要 5 秒才能到达缓存。
      assert: [{ has: [{ ref: Pod *, count: 0 }] }]
      options:
        - label:
            en: Scale `web` to 3
            zh: 把 `web` 扩容到 3
          on: ReplicaSet shop/web
          kubectl: kubectl scale replicaset web --replicas=3
    - at: expectsCreations
      say:
        en: "Before it sends any request, the real controller records its **expectations**: 3 creations that it has not observed yet."
        zh: 真实的控制器在发送请求之前先记下**预期**：有 3 次创建尚未观察到。
      assert: [{ in: real, happens: expectsCreations (3) }]
    - at: batch (2)
      say:
        en: Both controllers have created 3 Pods. The ADD events are still on their way, so both caches are empty.
        zh: 两个控制器都创建了 3 个 Pod。ADD 事件还在路上，因此两边的缓存都是空的。
      assert:
        - { happens: created, times: 3 }
        - { never: observed }
    - in: naive
      ask:
        en: Another sync starts at once. **Without** expectations, how many more Pods are created before the first event arrives?
        zh: 下一次同步马上开始。**停用**预期时，在第一个事件到达之前还会创建几个 Pod？
      assert: [{ happens: created, times: 3 }]
      count: created
      before: observed
      choices:
        - value: 0
          why:
            en: The controller never counts in the API server, and this one has no record of its own requests.
            zh: 控制器从不在 API 服务器中计数，而这个控制器也不记得自己发出的请求。
        - value: 1
          why:
            en: A sync does not stop after one Pod. It creates the whole difference.
            zh: 一次同步不会只创建一个 Pod，而是补足全部差额。
        - 3
      why:
        en: The sync counts 0 Pods in the cache and wants 3.
        zh: 同步时缓存中有 0 个 Pod，而期望是 3 个。
    - at: 1500ms
      say:
        en: Without expectations, that makes 6 Pods. The real controller also counts 0 of 3, but it still expects 3 events, so it creates nothing.
        zh: 停用预期时，这样就有了 6 个 Pod。真实的控制器同样数到 0 个，但它还在等 3 个事件，因此不会创建。
      assert:
        - { in: naive, has: [{ ref: Pod *, count: 6 }] }
        - { in: real, has: [{ ref: Pod *, count: 3 }] }
        - { has: [{ ref: Pod *, count: 0, cached: true }] }
    - at: fulfilled
      in: real
      say:
        en: Each Pod that reaches the cache lowers the counter, whichever event brings it there. At 0, the controller can scale again. Expectations that are 5 minutes old no longer count.
        zh: 每有一个 Pod 到达缓存，计数就减一，无论是哪种事件带来的。减到 0 后，控制器可以再次扩缩容。超过 5 分钟的预期不再生效。
      assert: [{ happens: observed, times: 3 }]
    - at: terminating
      nth: 3
      in: naive
      say:
        en: The other controller now counts 6 Pods, and has to delete 3 of them.
        zh: 另一个控制器现在数到 6 个 Pod，只好删除其中 3 个。
      assert:
        - { happens: created, times: 6 }
        - { happens: terminating, times: 3 }
    - in: naive
      say:
        en: These runs use Kubernetes 1.35. Since 1.36, the controller has a second guard. It also waits until its cache has its own writes, which alone would prevent these duplicates.
        zh: 这两次运行使用的是 Kubernetes 1.35。从 1.36 起，控制器有了第二道防线：它还会等到缓存中出现自己的写入之后再同步，仅凭这一点就能避免这些重复的 Pod。
      assert: [{ happens: created, times: 6 }]
      options:
        - label:
            en: Replay on 1.36
            zh: 在 1.36 上重放
          set: { kubernetes: "1.36" }
          steps:
            - at: 10s
              say:
                en: On 1.36, both controllers create only 3 Pods. The one without expectations skips its syncs until its cache has caught up.
                zh: 在 1.36 上，两个控制器都只创建了 3 个 Pod。没有期望的那个会跳过同步，直到缓存追上为止。
              assert:
                - { happens: created, times: 3 }
                - { in: naive, happens: syncWaits (staleCache) }
    - at: 20s
      say:
        en: Back on 1.35, a quota now limits the namespace to 8 Pods. The controller does not know about it.
        zh: 回到 1.35。现在有一个配额把命名空间限制为 8 个 Pod，而控制器并不知道。
      assert:
        - { happens: fault (quota) }
        - { has: [{ ref: Pod *, count: 3 }] }
      options:
        - label:
            en: Scale `web` to 100
            zh: 把 `web` 扩容到 100
          on: ReplicaSet shop/web
          kubectl: kubectl scale replicaset web --replicas=100
    - at: batch (2)
      say:
        en: Each sync needs 97 Pods, but does not send 97 requests at once. With **slow start**, it sends 1, then 2, and doubles each batch until one has a failure.
        zh: 两边的同步都需要 97 个 Pod，但不会一次发出 97 个请求。通过**慢启动**，它先发 1 个，再发 2 个，每批翻倍，直到某一批出现失败。
      assert:
        - { in: real, happens: expectsCreations (97) }
        - { happens: created, times: 5, at: 20s..21s }
        - { has: [{ ref: Pod *, count: 6 }] }
    - in: real
      ask:
        en: There are 6 Pods, and the quota is 8. How many requests does the API server reject in this sync?
        zh: 现在有 6 个 Pod，配额是 8。本次同步中，API 服务器会拒绝几个请求？
      assert: [{ has: [{ ref: Pod *, count: 6 }] }]
      detail: batchFailed
      choices:
        - value: 1
          why:
            en: The requests of a batch are sent together, so the first rejection cannot stop the others.
            zh: 同一批请求是一起发出的，第一个被拒绝并不能拦住其余的。
        - 2
        - value: 4
          why:
            en: The next batch has 4 requests, but the quota still has room for 2.
            zh: 下一批有 4 个请求，但配额还容得下 2 个。
        - value: 92
          why:
            en: 92 Pods do not fit, but the controller stops after the first batch with a failure.
            zh: 有 92 个 Pod 放不下，但控制器在第一个出现失败的批次之后就停止了。
      why:
        en: The next batch has 4 requests, and 2 of them fit the quota. A batch with a failure is the last one.
        zh: 下一批有 4 个请求，其中 2 个在配额之内。某一批出现失败后，就不再发送后续批次。
    - at: batchFailed
      say:
        en: 2 requests fail, and 90 are never sent. The real controller subtracts all 92 from its expectations, because no watch event will come for them.
        zh: 2 个请求失败，另外 90 个根本没有发出。真实的控制器把这 92 个全部从期望中减去，因为它们不会有监视事件。
      assert:
        - { happens: batchFailed (2) }
        - { has: [{ ref: Pod *, count: 8 }] }
        - { in: real, happens: expectsCreations (92), at: ">= 0s" }
    - at: batchFailed (1)
      in: real
      say:
        en: Each retry starts with a batch of 1, so it costs one rejected request instead of 92. Expectations prevent duplicates, and slow start keeps failures cheap.
        zh: 每次重试都从 1 个请求开始，因此只有 1 个请求被拒绝，而不是 92 个。预期防止重复创建，慢启动降低失败的代价。
      assert:
        - { happens: batchFailed (1) }
        - { never: batch (2), at: ">= 0s", after: batchFailed }
  challenge:
    task:
      en: The watch event of one new Pod was lost, so scaling `web` to 5 does nothing. Normally that Pod's next update repairs this, but these Pods never change. Get to 5 Pods without creating a sixth.
      zh: 一个新 Pod 的监视事件丢失了，因此把 `web` 扩容到 5 后毫无反应。通常该 Pod 的下一次更新就能修复，但这里的 Pod 从不变化。请达到 5 个 Pod，且不能创建第 6 个。
    set:
      actions:
        - { at: 0s, fault: { loseNextAdd: { kind: Pod } } }
        - { at: 1s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 } }
        - { at: 30s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 5 } }
      until: 30m
    wait: 3m
    moves:
      - name: touch
        label:
          en: Add a label
          zh: 添加一个标签
        on: Pod *
        kubectl: kubectl label pod $name touched=true --overwrite
      - name: sync
        label:
          en: Add a label, which triggers a sync
          zh: 添加一个标签以触发同步
        on: ReplicaSet shop/web
        kubectl: kubectl label replicaset web touched=true --overwrite
      - name: restart
        label:
          en: Restart the controller manager
          zh: 重启控制器管理器
        on: controller
        actions: [{ fault: { restartControllers: {} } }]
    goals:
      - say:
          en: "`web` wants 5 Pods, and has 5"
          zh: "`web` 需要 5 个 Pod，也确实有 5 个"
        has:
          - { ref: ReplicaSet shop/web, with: { spec: { replicas: 5 } } }
          - ref: Pod *
            with: { metadata: { deletionTimestamp: null, ownerReferences: [{ name: web }] } }
            count: 5
      - say:
          en: The cache has every Pod
          zh: 缓存中有每一个 Pod
        has: [{ ref: Pod *, cached: false, count: 0 }]
      - say:
          en: No sixth Pod is created
          zh: 没有创建第 6 个 Pod
        happens: created
        times: "<= 5"
        why:
          en: A sixth Pod was created. A sync makes up for every Pod that its cache lacks, whether that Pod was deleted or only its event was lost.
          zh: 第六个 Pod 被创建了。缓存中每缺少一个 Pod，同步就补上一个，不管那个 Pod 是被删除了，还是只是事件丢失了。
    hint:
      en: Both the counter and the cache are wrong. Find the Pod that the cache lacks. An update of that Pod would repair both, but its deletion would not count as a creation.
      zh: 计数器和缓存都不对。请找出缓存中缺少的 Pod。更新这个 Pod 可以同时修复两者，而删除它不会被算作一次创建。
    why:
      en: The missing Pod has reached the cache, so the controller counts correctly again. An update of that Pod is enough. A restart also works, because it lists all Pods again.
      zh: 缺少的 Pod 已进入缓存，控制器的计数恢复正确。更新那个 Pod 就够了。重启也可以，因为它会重新列出所有 Pod。
    right:
      - [touch Pod shop/web-87lvh]
      - [restart]
    wrong:
      - do: [sync]
        why:
          en: The sync ran, but it still expects one creation, so it created nothing.
          zh: 同步运行了，但它还在等待一次创建，因此什么也没有创建。
      - do: [wait, wait]
        why:
          en: The expectations have expired, but that neither starts a sync nor repairs the cache.
          zh: 预期已经过期，但这既不会触发同步，也不会修复缓存。
      - do: [touch Pod shop/web-p7wr2]
        why:
          en: The cache already had that Pod, so the counter did not change.
          zh: 缓存中本来就有那个 Pod，因此计数没有变化。
      - do: [touch Pod shop/web-769nl]
        why:
          en: That Pod was observed long ago. Look for the one with no copy in the cache.
          zh: 那个 Pod 早已被观察到。请找在缓存中没有副本的那个。
      - do: [wait, wait, sync]
        why:
          en: With expired expectations, the sync trusted a cache that lacks a Pod. It counted 2 and created 3.
          zh: 预期过期后，同步相信了缺少一个 Pod 的缓存。它数到 2 个，又创建了 3 个。
      - [kubectl scale rs web --replicas=4, wait, wait, kubectl label rs web a=b]
      - do: [kubectl delete pod web-87lvh]
        why:
          en: The controller treats a Terminating Pod as deleted, so it still expects one creation.
          zh: 控制器把正在终止的 Pod 当作已删除，所以它仍在等待一次创建。
