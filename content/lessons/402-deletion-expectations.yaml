# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
settle: false
stepByRequest: true
latency: { podStart: 2s }
until: 45s
objects:
  - &web
    apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: web, generation: 1 }
    spec:
      replicas: 3
      selector: { matchLabels: &labels { app: web } }
      template:
        metadata: { labels: *labels }
        spec: { containers: [{ name: web, image: nginx }] }
  - &webA
    apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: shop
      creationTimestamp: &old "2026-01-01T00:00:00Z"
      labels: *labels
      ownerReferences: &owner [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true }]
    spec: &spec { nodeName: node-1 }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: &webB { name: web-b, namespace: shop, creationTimestamp: *old, labels: *labels, ownerReferences: *owner }
    spec: *spec
    status: { phase: Running, conditions: [{ type: Ready, status: "False" }] }
  # The kubelet starts this Pod at 2s.
  - apiVersion: v1
    kind: Pod
    metadata: &webC { name: web-c, namespace: shop, creationTimestamp: "2026-01-02T00:00:00Z", labels: *labels, ownerReferences: *owner }
    spec: *spec
    status: { phase: Pending }
actions: [&lag { fault: { lagEvents: { kind: Pod, by: 5s } } }]
lesson:
  title:
    en: Expectations for deletions
    zh: 删除操作的预期
  question:
    en: Which Pod is deleted when I scale down, and can I choose?
    zh: 缩容时会删除哪个 Pod？可以指定吗？
  view: expectations
  variants:
    - name: real
      label: { en: With expectations, zh: 启用预期 }
    - name: naive
      label: { en: Without (hypothetical), zh: 停用预期（假设） }
      set: { actions: [&ignore { fault: { ignoreExpectations: {} } }, *lag] }
  steps:
    - heading: { en: Watch events take time to arrive, zh: 监视事件需要时间才能到达 }
      at: 4s
      say:
        en: "From left to right: `web-a` is ready, `web-b` runs but is not ready, and `web-c` has just become ready. Watch events take 5 seconds, so in the cache it is still Pending."
        zh: "从左到右：`web-a` 已就绪，`web-b` 在运行但未就绪，`web-c` 刚刚就绪。监视事件需要 5 秒才能到达，所以它在缓存中仍是 Pending。"
      assert:
        - { has: [{ ref: Pod shop/web-c, with: { status: *ready }, cached: false }] }
        - { has: [{ ref: Pod *, cached: true, count: 2 }] }
    - ask:
        en: "`web-b` is not ready, and `web-c` has only just become ready. You scale `web` from 3 to 2. Which Pod does the controller delete first?"
        zh: "`web-b` 未就绪，`web-c` 刚刚才就绪。你把 `web` 从 3 缩容到 2。控制器先删除哪个 Pod？"
      assert: [{ has: [{ ref: Pod *, count: 3 }] }]
      options:
        - label: &scale { en: Scale `web` to 2, zh: 把 `web` 缩容到 2 }
          kubectl: kubectl scale replicaset web --replicas=2
      next: terminating
      choices:
        - value: Pod shop/web-a
          why:
            en: "`web-a` serves traffic, so it is the last choice."
            zh: "`web-a` 正在处理流量，是最后的选择。"
        - value: Pod shop/web-b
          why:
            en: That would be the best choice, but the controller does not know yet that `web-c` has started.
            zh: 这本是最好的选择，但控制器还不知道 `web-c` 已经启动。
        - Pod shop/web-c
      why:
        en: The controller ranks the Pods in its cache. Pending Pods go first, then unready ones, then those with the lowest `pod-deletion-cost` annotation.
        zh: 控制器给缓存中的 Pod 排序：Pending 的最先删除，其次是未就绪的，然后是 `pod-deletion-cost` 注解值最低的。
    - heading: { en: The controller records the deletions that it expects, zh: 控制器记下它预期的删除 }
      at: 5s
      reveal: [counters]
      say:
        en: You scale `web` to 2, and the controller deletes `web-c`. Both caches still count 3 Pods, but the real controller has recorded that it expects this deletion.
        zh: 你把 `web` 缩容到 2，控制器删除了 `web-c`。两边的缓存仍然数到 3 个 Pod，但真实的控制器已经记下：它预期这次删除。
      assert:
        - { happens: terminating, times: 1 }
        - { never: observed }
        - { in: real, happens: expectsDeletions (1), times: 1 }
    - in: naive
      ask:
        en: "To scale `web` to 2, the controller deleted `web-c`. An older event reaches its cache first: `web-c` is ready. **Without** expectations, what does the next sync do?"
        zh: 为了把 `web` 缩容到 2，控制器删除了 `web-c`。一个较早的事件先到达缓存：`web-c` 已就绪。**停用**预期时，下一次同步会做什么？
      assert: [{ has: [{ ref: Pod shop/web-c, cached: false }] }]
      count: terminating
      choices:
        - value: 0
          label: { en: It deletes no other Pod, zh: 不再删除别的 Pod }
          why:
            en: The cache does not show the deletion yet, and this controller has no record of it.
            zh: 缓存中还看不到这次删除，而这个控制器也没有任何记录。
        - value: 1
          label: { en: It deletes another Pod, zh: 再删除一个 Pod }
      why:
        en: It still counts 3 Pods, and now `web-b` ranks first.
        zh: 它仍然数到 3 个 Pod，而现在排在最前面的是 `web-b`。
    - heading: { en: Expectations prevent a second deletion, zh: 预期阻止了第二次删除 }
      at: 8s
      in: naive
      say:
        en: Without expectations, only one Pod is left of the 2 that you wanted. The real controller also counts 3, but it deletes nothing while it expects a deletion.
        zh: 停用预期时，你想要 2 个 Pod，却只剩下一个。真实的控制器同样数到 3 个，但只要还在等待一次删除，它就不会再删。
      assert:
        - { in: naive, happens: terminating, times: 2 }
        - { in: real, happens: terminating, times: 1 }
        - { in: real, happens: syncWaits (expectations), at: 7s..8s }
    - in: real
      ask:
        en: The real controller expects the deletion of `web-c`, which needs 30 seconds to shut down. When may the controller scale again?
        zh: 真实的控制器预期 `web-c` 会被删除，而它需要 30 秒才能终止。控制器何时可以再次扩缩容？
      assert: [{ happens: removed Pod shop/web-c, at: 34s..35s }]
      time: fulfilled
      choices:
        - value: 9s
          label: { en: When it sees `web-c` Terminating, zh: 看到 `web-c` 进入 Terminating 时 }
        - value: 39s
          label: { en: When it sees `web-c` removed, zh: 看到 `web-c` 被移除时 }
          why:
            en: Then one slow shutdown would block all scaling. A Terminating Pod is already left out of the count.
            zh: 那样的话，一次缓慢的终止就会阻塞所有扩缩容。Terminating 的 Pod 已经不再计数了。
        - value: 304s
          label: { en: When the expectation expires, zh: 预期过期时 }
          why:
            en: The expiry matters only if an event is lost or very late.
            zh: 只有事件丢失或严重延迟时，过期才会起作用。
      why:
        en: The event that marks the Pod as Terminating already counts as its deletion.
        zh: 把 Pod 标记为 Terminating 的那个事件，就已经算作它的删除。
    - heading: { en: Each deletion is counted once, zh: 每次删除只计数一次 }
      at: 40s
      in: real
      say:
        en: "`web-c` was counted when it became Terminating. Its removal sends a second event, which is not counted again. Creations need only a counter, but deletions are tracked **by name**."
        zh: "`web-c` 进入 Terminating 时就已被计数。它被移除时会发出第二个事件，但不会被重复计数。创建只需要一个计数器，而删除是**按名称**跟踪的。"
      assert:
        - { happens: removed Pod shop/web-c }
        - { happens: observed (deletion), times: 1, at: ">= 0s" }
    - say:
        en: Expectations are off here, and you scale down 2 seconds after `web-c` becomes ready. Drag to change the delay of the watch.
        zh: 这里停用了预期，而你在 `web-c` 就绪 2 秒后缩容。拖动滑块，改变监视的延迟。
      assert: [{ happens: scaled (2), at: 4s..5s }]
      goals: [{ say: { en: One Pod too many is deleted, zh: 多删掉了一个 Pod }, happens: terminating, times: 2 }]
      slider:
        label: { en: Watch delay, zh: 监视延迟 }
        values:
          - { value: 500ms, label: 0.5s }
          - value: 1500ms
            label: 1.5s
            say:
              en: The cache already knows that `web-c` is ready. Every sync picks `web-b`, and deleting it again does no harm.
              zh: 缓存已经知道 `web-c` 就绪了。每次同步选中的都是 `web-b`，重复删除它并没有害处。
            assert: [{ happens: terminating Pod shop/web-b }, { never: terminating Pod shop/web-c, at: ">= 0s" }]
          - value: 3s
            say:
              en: The ranking changes before the first deletion reaches the cache, so two syncs pick different Pods.
              zh: 第一次删除还没到达缓存，排序就变了，于是两次同步选中了不同的 Pod。
            assert: [{ happens: terminating, times: 2 }]
          - 5s
        actions:
          - *ignore
          - { fault: { lagEvents: { kind: Pod, by: $value } } }
          - { at: 4s, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 2 } }
        at: 7500ms
        plot: { label: { en: Pods deleted, zh: 被删除的 Pod 数 }, count: terminating }
    - in: real
      pictureOf: 5
      say:
        en: "**Recap.** The controller deletes Pending Pods first, and then Pods that are not ready. Among the rest, you can choose with the `pod-deletion-cost` annotation. The controller ranks the Pods in its cache, so it can pick the wrong Pod, but expectations keep it from deleting too many."
        zh: "**小结。** 控制器先删除 Pending 的 Pod，其次是未就绪的 Pod。在其余的 Pod 中，你可以用 `pod-deletion-cost` 注解来指定。控制器是给缓存中的 Pod 排序的，所以可能选错，但预期能防止它多删。"
      assert: [{ happens: terminating, times: 1 }]
  challenge:
    task:
      en: All three Pods are ready, but `web-b` leaks memory. Shrink `web` to the other two. Watch events take 10 seconds.
      zh: 三个 Pod 都已就绪，但 `web-b` 有内存泄漏。请把 `web` 缩容到只剩另外两个。监视事件需要 10 秒才能到达。
    set:
      until: 5m
      objects:
        - *web
        - *webA
        - { apiVersion: v1, kind: Pod, metadata: *webB, spec: *spec, status: *ready }
        - { apiVersion: v1, kind: Pod, metadata: *webC, spec: *spec, status: *ready }
      actions: [{ fault: { lagEvents: { kind: Pod, by: 10s } } }]
    wait: 15s
    moves:
      - { name: scale, label: *scale, on: ReplicaSet shop/web, kubectl: kubectl scale replicaset web --replicas=2 }
      - { name: delete, label: { en: Delete it, zh: 删除它 }, on: Pod shop/web-b, kubectl: kubectl delete pod web-b --wait=false }
      - name: cost
        label: { en: Lower its `pod-deletion-cost`, zh: 降低它的 `pod-deletion-cost` }
        on: Pod shop/web-b
        kubectl: kubectl annotate pod web-b controller.kubernetes.io/pod-deletion-cost=-1 --overwrite
    allow: { change: [Pod shop/*, ReplicaSet shop/web], delete: [Pod shop/web-b], minReady: { ReplicaSet shop/web: 2 } }
    goals:
      - say: { en: "`web` wants 2 Pods, and `web-b` is deleted", zh: "`web` 需要 2 个 Pod，且 `web-b` 被删除" }
        has:
          - { ref: ReplicaSet shop/web, with: { metadata: &live { deletionTimestamp: null }, spec: { replicas: 2 } } }
          - { ref: Pod shop/web-b, with: { metadata: *live }, count: 0 }
        why:
          en: "`web` must want 2 Pods, and `web-b` must be Terminating or gone."
          zh: "`web` 必须需要 2 个 Pod，且 `web-b` 必须处于 Terminating 或已经消失。"
      - say: { en: "`web-a` and `web-c` stay", zh: "`web-a` 和 `web-c` 保留" }
        keeps: [Pod shop/web-a, Pod shop/web-c]
        why:
          en: A healthy Pod was deleted. When the controller scales down, it knows only what its cache shows.
          zh: 一个健康的 Pod 被删除了。控制器缩容时，只知道缓存中的内容。
      - say: { en: No Pod is created, zh: 没有创建任何 Pod }
        never: created
        why:
          en: The controller counted fewer Pods than `web` wanted, so it created a replacement.
          zh: 控制器数到的 Pod 少于 `web` 需要的数量，于是创建了替代的 Pod。
    hint:
      en: Let the controller delete `web-b` itself. It ranks the Pods as its cache shows them.
      zh: 让控制器自己去删除 `web-b`。它是按缓存中的样子给 Pod 排序的。
    why:
      en: The lower cost reached the cache before you scaled down, so `web-b` ranked first. One deletion was expected, and one happened.
      zh: 较低的删除开销在你缩容之前就到达了缓存，因此 `web-b` 排在最前面。预期一次删除，也只发生了一次。
    right: [[cost, wait, scale]]
    wrong:
      - do: [scale]
        why:
          en: The controller cannot know about the leak. It prefers a much newer Pod, and picks at random among Pods of about the same age.
          zh: 控制器并不知道内存泄漏。它优先选择明显较新的 Pod；年龄相近时，则随机挑选。
      - do: [delete, scale]
        why:
          en: Expectations do not cover your deletion. The cache still had 3 Pods, so the controller deleted one more.
          zh: 预期不涵盖你发出的删除。缓存中仍有 3 个 Pod，于是控制器又删除了一个。
      - do: [cost, scale]
        why:
          en: The annotation had not reached the cache yet.
          zh: 注解还没有到达缓存。
      - [delete, wait, scale]
