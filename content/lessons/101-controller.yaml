# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
title: What is a controller?
# Later versions also requeue a sync while the cache is behind, which the lesson on expectations explains.
kubernetes: "1.35"
latency: { podStart: 5s }
tree: |
  Namespace/shop
    ReplicaSet/web
      Pod/web-a
      Pod/web-b
      Pod/web-c
actions:
  - { at: 0s, fault: { lagEvents: { kind: Pod, by: 2s } } }
lesson:
  title:
    en: What is a controller?
    zh: 什么是控制器？
  question:
    en: Why does my Pod keep coming back after I delete it?
    zh: 为什么 Pod 删不掉，删除后又自动重建？
  view: expectations
  hide: [expectations]
  steps:
    - heading: { en: A deleted Pod is replaced, zh: 被删除的 Pod 会被替换 }
      at: 1s
      say:
        en: Each circle is a Pod, a running copy of your application. A Deployment keeps its Pods running through a *ReplicaSet*, and this one asks for 3. Delete a Pod, and see what happens.
        zh: 每个圆圈是一个 Pod，即你的应用正在运行的一个副本。Deployment 通过 *ReplicaSet* 来维持它的 Pod，这个 ReplicaSet 要求有 3 个。请删除一个 Pod，看看会发生什么。
      assert: [{ has: [{ ref: Pod *, count: 3 }] }]
      options:
        - label: { en: "Delete `web-c`", zh: "删除 `web-c`" }
          on: Pod shop/web-c
          kubectl: kubectl delete pod web-c
    - at: 9500ms
      say:
        en: "`web-c` is shutting down, but **a new Pod has taken its place**. You did not create it, and the **API server** only stores objects. So who did?"
        zh: "`web-c` 正在关闭，但**一个新的 Pod 已经取代了它**。它不是你创建的，而 **API 服务器**只负责保存对象。那么是谁创建的？"
      assert: [{ happens: created, times: 1 }, { happens: podReady }]
      options:
        - label: { en: Replay it slowly, zh: 慢速重放 }
          set: { until: 40s }
    - heading: { en: A watch reports each change, zh: 监视报告每一次变化 }
      at: 2s
      reveal: [controller, watch]
      say:
        en: It was a **controller**, a program that makes the actual state match the desired state. The API server sends it each change as an *event*, over a **watch**. The purple event says that `web-c` was modified.
        zh: 是**控制器**，一个让实际状态符合期望状态的程序。API 服务器通过**监视**，把每一次变化作为*事件*发给它。紫色的事件表示 `web-c` 被修改了。
    - ask:
        en: The event for `web-c` updates the controller's *cache*, its own copy of the Pods. Then one object joins the **work queue**, the list of things to check. Which one?
        zh: "`web-c` 的事件更新了控制器的*缓存*，即它自己保存的 Pod 副本。随后有一个对象加入**工作队列**，即待检查对象的列表。是哪一个？"
      next: queued
      choices:
        - value: Pod shop/web-c
          label: { en: "The Pod `web-c`", zh: "Pod `web-c`" }
          why:
            en: The Pod changed, but it does not say how many Pods there should be.
            zh: 变化的是 Pod，但它并没有说明应该有多少个 Pod。
        - value: ReplicaSet shop/web
          label: { en: "The ReplicaSet `web`", zh: "ReplicaSet `web`" }
      why:
        en: The queue gets only the ReplicaSet's name. It does not say what happened.
        zh: 进入队列的只有 ReplicaSet 的名称。队列并不记录发生了什么。
    - at: queued
      ask:
        en: A *worker* takes the name `web` from the queue, and counts the Pods in the cache. The deleted Pod, `web-c`, has up to 30 seconds to shut down. When is its replacement created?
        zh: "*工作线程*从队列中取出名称 `web`，并统计缓存中的 Pod。被删除的 `web-c` 最多有 30 秒的时间来关闭。替代它的 Pod 何时被创建？"
      assert: [{ has: [{ ref: Pod shop/web-c, with: { metadata: { deletionGracePeriodSeconds: 30 } } }] }]
      time: created
      choices:
        - value: 3s
          label: { en: At once, zh: 立即 }
        - value: 31s
          label: { en: "When `web-c` is gone", zh: "等 `web-c` 消失之后" }
          why:
            en: A Terminating Pod no longer counts, so a Pod is already missing.
            zh: Terminating 状态的 Pod 不再计入，所以现在就已经少了一个。
        - value: 10s
          label: { en: At the next periodic check, zh: 等到下一次定期检查 }
          why:
            en: The controller does not wait for a timer. The event has already put `web` into the queue.
            zh: 控制器不等定时器。事件已经把 `web` 放进了队列。
      why:
        en: The worker finds fewer Pods than desired, and sends a request (POST) to create one. This pass of comparing and acting is a **sync**.
        zh: 工作线程发现 Pod 比期望的少，于是发出请求（POST）再创建一个。这样一轮比较和行动称为一次**同步**。
    - heading: { en: The kubelet starts the new Pod, zh: kubelet 启动新的 Pod }
      at: podReady
      say:
        en: The worker's *sync* created a replacement, but only as an object. The Pod is assigned to a node, whose agent, the **kubelet**, starts the container and reports that it is ready.
        zh: 工作线程的*同步*创建了替代的 Pod，但它还只是一个对象。Pod 被分配到某个节点，该节点上的代理 **kubelet** 启动容器，并报告它已就绪。
    - ask:
        en: The kubelet has reported that a new Pod is ready, and the cache does not have that change yet. Its event causes a sync. How many Pods does that sync create?
        zh: kubelet 报告一个新的 Pod 已经就绪，而缓存中还没有这次变化。它的事件将引起一次同步。这次同步会创建几个 Pod？
      count: created
      before: removed
      choices:
        - 0
        - value: 1
          why:
            en: An event is not an order. Each sync counts again, and now no Pod is missing.
            zh: 事件不是命令。每次同步都重新计数，而现在一个 Pod 也不少。
      why:
        en: The actual state matches the desired state, so there is nothing to do. An extra sync is harmless.
        zh: 实际状态已符合期望状态，因此无事可做。多同步一次没有坏处。
    - at: 10200ms
      say:
        en: "**Recap.** The API server stores the desired state. A watch keeps the controller's cache up to date, and fills its work queue. A worker compares, and sends requests that close the gap."
        zh: "**小结。** API 服务器保存期望状态。监视使控制器的缓存保持最新，并填充工作队列。工作线程进行比较，并发出请求来消除差距。"
  challenge:
    task:
      en: Traffic has dropped, and 2 Pods are enough. Remove a Pod so that it does not come back.
      zh: 流量下降了，2 个 Pod 就够用。请去掉一个 Pod，并且让它不再回来。
    moves:
      - name: delete
        label: { en: Delete it, zh: 删除它 }
        on: Pod *
        kubectl: kubectl delete pod $name
      - name: scale
        label: { en: "Set `replicas` to 2", zh: "把 `replicas` 设为 2" }
        on: ReplicaSet shop/web
        kubectl: kubectl scale replicaset web --replicas=2
      - name: restart
        label: { en: Restart the controller, zh: 重启控制器 }
        on: controller
        actions: [{ fault: { restartControllers: {} } }]
    allow: { change: [ReplicaSet shop/web], delete: [Pod shop/web-*], minReady: { ReplicaSet shop/web: 2 } }
    goals:
      - say: { en: Exactly 2 Pods exist, zh: 恰好有 2 个 Pod }
        has: [{ ref: Pod *, count: 2 }, { ref: ReplicaSet shop/web, with: { spec: { replicas: 2 } } }]
    hint:
      en: The controller undoes every change to the actual state. Where is the desired state stored?
      zh: 对实际状态的任何改动都会被控制器撤销。期望状态保存在哪里？
    why:
      en: You changed the desired state, and the controller deleted a Pod for you. That is how you work with any controller.
      zh: 你修改了期望状态，控制器就替你删除了一个 Pod。与任何控制器打交道都是这样。
    right:
      - [scale]
    wrong:
      - do: [delete Pod shop/web-a]
        why:
          en: "`web` still asks for 3 Pods, so the controller created another."
          zh: "`web` 仍然要求 3 个 Pod，所以控制器又创建了一个。"
      - do: [restart]
        why:
          en: The controller refilled its cache from the API server, and found the same desired state.
          zh: 控制器从 API 服务器重新填充了缓存，看到的期望状态并没有变。
      - [kubectl delete replicaset web]
