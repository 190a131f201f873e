# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
title: Expectations and slow start
kubernetes: "1.35"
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
  - &lag { at: 0s, fault: { lagEvents: { kind: Pod, by: 5s } } }
  - &recovery { at: 10s, fault: { lagEvents: { kind: Pod, by: 0s } } }
  - &quota { at: 20s, fault: { quota: { namespace: shop, pods: 8 } } }
until: 21s
lesson:
  title:
    en: Expectations and slow start
    zh: 预期与慢启动
  question:
    en: Why is my Deployment or ReplicaSet not creating Pods?
    zh: Deployment 或 ReplicaSet 为什么不创建 Pod？
  view: expectations
  steps:
    - heading: { en: The controller counts Pods in its cache, zh: 控制器在缓存中统计 Pod }
      at: 1s
      say:
        en: A controller's cache always lags a little, and here it lags by 5 seconds. In each **sync**, the ReplicaSet controller counts the Pods in its cache, and creates the missing Pods. To show what could go wrong, we simulate Kubernetes 1.35 without its safeguard, which a real cluster cannot switch off.
        zh: 控制器的缓存总会有些滞后，这里滞后 5 秒。每次**同步**时，ReplicaSet 控制器统计缓存中的 Pod，并创建缺少的 Pod。为了展示可能出现的问题，我们模拟的是去掉了保护机制的 Kubernetes 1.35，而真实集群无法关闭这个机制。
      assert: [{ has: [{ ref: Pod *, count: 0 }] }]
      options:
        - label: { en: Scale `web` to 3, zh: 把 `web` 扩容到 3 }
          on: ReplicaSet shop/web
          actions:
            - fault: { ignoreExpectations: {} }
            - scale: &three { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 }
    - at: batch (2)
      ask:
        en: The controller has created the 3 `web` Pods, but its cache is still empty when the next sync starts. **Without** a safeguard, how many more Pods does the controller create?
        zh: 控制器已经创建了 3 个 `web` Pod，但下一次同步开始时，它的缓存还是空的。**没有**保护机制时，控制器还会再创建几个 Pod？
      assert: [{ happens: created, times: 3 }]
      options: [{ label: { en: Let it sync, zh: 让它同步 } }]
      count: created
      choices:
        - value: 0
          why:
            en: The controller counts only the Pods in its cache, and it has no record of its own requests.
            zh: 控制器只统计缓存中的 Pod，而且不记得自己发出的请求。
        - value: 1
          why:
            en: A sync does not stop after one Pod. It creates all the Pods that seem to be missing.
            zh: 一次同步不会只创建一个 Pod，而是把看起来缺少的 Pod 全部补上。
        - 3
      why:
        en: The sync counts 0 Pods in the cache and wants 3, so it creates them all again.
        zh: 同步时缓存中有 0 个 Pod，而需要的是 3 个，所以它又全部创建了一遍。
    - at: 3s
      say:
        en: You asked for 3 Pods and got **6**, because the watch events for the first Pods had not reached the cache. The real controller avoids this mistake with a safeguard called **expectations**.
        zh: 你要的是 3 个 Pod，却得到了 **6** 个，因为最初那些 Pod 的监视事件还没有到达缓存。真实的控制器用一种叫作**预期**的保护机制来避免这个错误。
      assert: [{ happens: created, times: 6 }]
      options:
        - label: { en: Replay with expectations, zh: 启用预期并重放 }
          set: { actions: null }
          actions: [*lag, { scale: *three }, { <<: *recovery, at: 7s }, { <<: *quota, at: 16s }]
    - heading: { en: Expectations wait for the watch events, zh: 预期会等待监视事件 }
      at: 5s
      reveal: [counters]
      say:
        en: Before it creates the Pods, the real controller notes that it **expects** 3 creations. At the next sync, the cache is just as empty. But the controller has not seen the 3 Pods that it expects, so it waits.
        zh: 创建 Pod 之前，真实的控制器会先记下它**预期**有 3 次创建。下一次同步时，缓存同样是空的。但控制器还没有看到预期的 3 个 Pod，所以它会等待。
      assert: [{ happens: expectsCreations (3) }, { happens: created, times: 3 }, { never: observed }]
    - at: 9s
      say:
        en: Each Pod that reaches the cache lowers the number of expected creations. When that number reaches 0, the controller trusts its cache again, and finds that no Pod is missing.
        zh: 每有一个 Pod 到达缓存，预期的创建数就减一。减到 0 后，控制器重新相信缓存，并发现一个 Pod 也不少。
      assert: [{ happens: observed, times: 3 }, { happens: fulfilled }, { happens: created, times: 3 }]
    - heading: { en: The API server can reject new Pods, zh: API 服务器可能拒绝新的 Pod }
      at: 20s
      reveal: [slowStart]
      ask:
        en: A quota now limits the namespace to 8 Pods, but the controller does not know that. You scale `web` from 3 to 100. How many requests does the API server reject in the first sync?
        zh: 现在有一个配额把命名空间限制为 8 个 Pod，但控制器并不知道。你把 `web` 从 3 扩容到 100。第一次同步中，API 服务器会拒绝多少个请求？
      assert:
        - { happens: fault (quota) }
        - { has: [{ ref: Pod *, count: 3 }] }
      options:
        - label: { en: Scale `web` to 100, zh: 把 `web` 扩容到 100 }
          kubectl: kubectl scale replicaset web --replicas=100
      detail: batchFailed
      choices:
        - value: 0
          label: { en: None, zh: 一个也没有 }
          why:
            en: The controller does not read quotas. It learns of a quota only when a request is rejected.
            zh: 控制器不读取配额，只有被拒绝后才知道它的存在。
        - value: 2
          label: { en: A few, zh: 少数几个 }
        - value: 92
          label: { en: All 92 that do not fit, zh: 放不下的全部 92 个 }
          why:
            en: The controller does not send all of its requests at once.
            zh: 控制器不会一次发出全部请求。
      why:
        en: The controller sends batches of 1, 2, 4 and so on, and stops after the first batch with a failure. This is called **slow start**.
        zh: 控制器按 1、2、4……个一批发送请求，某一批出现失败后就停止。这叫作**慢启动**。
    - heading: { en: Slow start limits failed requests, zh: 慢启动限制了失败的请求数 }
      at: batchFailed
      code: true
      say:
        en: The third batch hit the quota, so 2 requests were rejected, and 90 were never sent. No watch event will come for those 92 Pods, so the controller stops expecting them. It still expects the 5 Pods that it did create.
        zh: 第三批请求撞上了配额：2 个请求被拒绝，另外 90 个根本没有发出。这 92 个 Pod 不会有监视事件，所以控制器不再预期它们。它仍然预期已经创建的那 5 个 Pod。
      assert:
        - { happens: batchFailed (2) }
        - { has: [{ ref: Pod *, count: 8 }] }
        - { happens: expectsCreations (92), at: ">= 0s" }
    - heading: { en: Expectations expire, zh: 预期会过期 }
      say:
        en: In case an event is lost, expectations last only 5 minutes. You scale `web` to 3, and a new label starts another sync at 5 min 30 s. Delay the watch events.
        zh: 为防事件丢失，预期只保留 5 分钟。你把 `web` 扩容到 3，之后在 5 分 30 秒时，一个新标签又触发了一次同步。拖动滑块，推迟监视事件。
      assert: [{ happens: scaled (3) }]
      goals: [{ say: { en: Duplicate Pods are created anyway, zh: 仍然创建出重复的 Pod }, happens: created, times: ">= 4" }]
      slider:
        label: { en: Watch delay, zh: 监视延迟 }
        values:
          - 5s
          - 1m
          - 4m
          - value: 6m
            say: &expired
              en: The expectations expired. Up to Kubernetes 1.35, the next sync then trusts the empty cache. It creates and expects three more Pods.
              zh: 预期已经过期。在 Kubernetes 1.35 及更早版本中，下一次同步就会相信空的缓存，再创建并预期三个 Pod。
            assert: &duplicates [{ happens: expired }, { happens: created, times: ">= 6" }]
          - { value: 8m, say: *expired, assert: *duplicates }
        set: { until: 335s }
        actions:
          - { fault: { lagEvents: { kind: Pod, by: $value } } }
          - { at: 1s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 3 } }
          - { at: 330s, patch: { kind: ReplicaSet, namespace: shop, name: web, type: merge, metadata: { labels: { team: shop } } } }
        plot:
          label: { en: Pods created, zh: 创建的 Pod 数 }
          count: created
          threshold: { above: 4m, label: { en: Expiry, zh: 过期 } }
    - at: batchFailed (1)
      pictureOf: 4
      say:
        en: "**Recap.** If a ReplicaSet does not create its missing Pods, its *expectations* may make it wait to see earlier Pods. Or its requests are rejected, and *slow start* holds back the rest. Since Kubernetes 1.36, the controller also skips syncs until its cache shows the changes that it has made, which prevents the duplicates that you saw."
        zh: "**小结。** 如果 ReplicaSet 不创建缺少的 Pod，可能是*预期*让它等着看到先前的 Pod，也可能是请求被拒绝，而*慢启动*拦下了其余的请求。从 Kubernetes 1.36 起，控制器还会跳过同步，直到缓存反映出它所做的更改，从而避免你在这里看到的重复 Pod。"
      assert:
        - { happens: batchFailed (1) }
        - { never: batch (2), at: ">= 0s", after: batchFailed }
  challenge:
    task:
      en: The watch event for one new Pod was lost, so scaling `web` to 5 has had no effect. Normally, the next update of that Pod would repair this, but these Pods never change. Get `web` to 5 Pods without creating a sixth.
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
    allow: { change: [Pod shop/*, ReplicaSet shop/web], delete: [Pod shop/*] }
    goals:
      - say:
          en: "`web` wants 5 Pods, and has 5"
          zh: "`web` 需要 5 个 Pod，也确实有 5 个"
        has:
          - { ref: ReplicaSet shop/web, with: { spec: { replicas: 5 } } }
          - ref: Pod *
            with: { metadata: { deletionTimestamp: null, ownerReferences: [{ name: web }] } }
            count: 5
        why:
          en: "`web` must want 5 Pods, and own 5 that are not Terminating. The controller creates none while it still expects a Pod."
          zh: "`web` 必须需要 5 个 Pod，并拥有 5 个不处于 Terminating 的 Pod。只要控制器还在预期某个 Pod，它就不会创建新的。"
      - say:
          en: The cache has every Pod
          zh: 缓存中有每一个 Pod
        has: [{ ref: Pod *, cached: false, count: 0 }]
        why:
          en: The controller's cache lacks a Pod, or has an old copy of one, so the controller cannot count correctly.
          zh: 控制器的缓存缺少某个 Pod，或者只有它的旧副本，所以控制器无法正确计数。
      - say:
          en: No sixth Pod is created
          zh: 没有创建第 6 个 Pod
        happens: created
        times: "<= 5"
        why:
          en: A sixth Pod was created. A sync makes up for every Pod that its cache lacks, whether that Pod was deleted or only its event was lost.
          zh: 第六个 Pod 被创建了。缓存中每缺少一个 Pod，同步就补上一个，不管那个 Pod 是被删除了，还是只是事件丢失了。
    hint:
      en: The controller still expects one Pod, which its cache lacks. Find that Pod in the picture. Any update of the Pod sends a new watch event.
      zh: 控制器仍在预期一个 Pod，而缓存中没有它。请在图中找到这个 Pod。对它的任何更新都会发出新的监视事件。
    why:
      en: The missing Pod has reached the cache, so the controller counts correctly again. An update of that Pod is enough. Restarting the controller also works, because it lists all Pods again.
      zh: 缺少的 Pod 已进入缓存，控制器的计数恢复正确。更新那个 Pod 就够了。重启控制器也可以，因为它会重新列出所有 Pod。
    right:
      - [touch Pod shop/web@1]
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
      - do: [touch Pod shop/web@2]
        why:
          en: The cache already had that Pod, so the counter did not change.
          zh: 缓存中本来就有那个 Pod，因此计数没有变化。
      - do: [touch Pod shop/web@3]
        why:
          en: That Pod was observed long ago. Look for the one with no copy in the cache.
          zh: 那个 Pod 早已被观察到。请找在缓存中没有副本的那个。
      - do: [wait, wait, sync]
        why:
          en: With expired expectations, the sync trusted a cache that lacks a Pod. It counted 2 and created 3.
          zh: 预期过期后，同步相信了缺少一个 Pod 的缓存。它数到 2 个，又创建了 3 个。
      - [kubectl scale rs web --replicas=4, wait, wait, kubectl label rs web a=b]
      - do: [kubectl delete pod web@1]
        why:
          en: The controller treats a Terminating Pod as deleted, so it still expects one creation.
          zh: 控制器把 Terminating 状态的 Pod 当作已删除，所以它仍在等待一次创建。
