# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
title: What is a controller?
# Later versions requeue a sync while the cache is behind, which would fill the work queue with retries.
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
    - heading: { en: A ReplicaSet asks for three Pods, zh: ReplicaSet 要求有三个 Pod }
      at: 1s
      say:
        en: "Some Pods come back however often you delete them. Here, each circle is a *Pod*, a running copy of your application. The *ReplicaSet* `web` says how many copies you want: `replicas: 3`. Delete a Pod, and see what happens."
        zh: "有些 Pod 无论删除多少次都会回来。图中每个圆圈是一个 *Pod*，即你的应用正在运行的一个副本。*ReplicaSet* `web` 写明了你想要几个副本：`replicas: 3`。请删除一个 Pod，看看会发生什么。"
      assert: [{ has: [{ ref: Pod *, count: 3 }] }]
      options:
        - label: { en: "Delete `web-c`", zh: "删除 `web-c`" }
          on: Pod shop/web-c
          kubectl: kubectl delete pod web-c
    - at: 9500ms
      say:
        en: "The red Pod, `web-c`, is *Terminating*: it is shutting down. But **a new Pod has already taken its place**. You did not create that Pod, and the **API server** only stores objects. So who created it?"
        zh: 红色的 Pod `web-c` 处于 *Terminating* 状态，也就是正在关闭。但**一个新的 Pod 已经取代了它**。这个 Pod 不是你创建的，而 **API 服务器**只负责保存对象。那么是谁创建的？
      assert: [{ happens: created, times: 1 }, { happens: podReady }]
      options:
        - label: { en: Replay it slowly, zh: 慢速重放 }
          set: { until: 40s }
    - heading: { en: A watch reports each change, zh: 监视报告每一次变化 }
      at: 2s
      reveal: [controller, watch, cache]
      say:
        en: A program called a **controller** created the Pod. It keeps a copy of all Pods in its *cache*, and hears of each change over a connection called a **watch**. The purple *event*, slowed down here, says that `web-c` was modified.
        zh: 创建这个 Pod 的是一个称为**控制器**的程序。它在*缓存*中保存着所有 Pod 的副本，并通过一条称为**监视**的连接得知每一次变化。紫色的*事件*（这里被放慢了）表示 `web-c` 被修改了。
    - reveal: [queues]
      ask:
        en: The controller keeps a to-do list, called the **work queue**. An event is about to tell the controller that the Pod `web-c` is Terminating. Which object does the controller add to the list?
        zh: 控制器有一份待办清单，称为**工作队列**。一个事件即将告诉控制器：Pod `web-c` 正处于 Terminating 状态。控制器会把哪个对象加入这份清单？
      next: queued
      choices:
        - value: Pod shop/web-c
          label: { en: "The Pod `web-c`", zh: "Pod `web-c`" }
          why:
            en: The Pod has changed, but only the ReplicaSet says how many Pods there should be.
            zh: 变化的是 Pod，但只有 ReplicaSet 才写明了应该有多少个 Pod。
        - value: ReplicaSet shop/web
          label: { en: "The ReplicaSet `web`", zh: "ReplicaSet `web`" }
      why:
        en: The controller adds only the ReplicaSet's name, as a reminder to check that ReplicaSet. The queue does not record what happened.
        zh: 控制器只把 ReplicaSet 的名称加入队列，提醒自己去检查这个 ReplicaSet。队列并不记录发生了什么。
    - at: queued
      reveal: [worker]
      ask:
        en: A *worker* in the controller takes the name `web` from the queue, and counts the Pods in the cache. The deleted Pod, `web-c`, has up to 30 seconds to shut down. When does the worker create a replacement?
        zh: 控制器中的*工作线程*从队列中取出名称 `web`，并统计缓存中的 Pod。被删除的 `web-c` 最多有 30 秒的时间来关闭。工作线程何时创建替代的 Pod？
      assert: [{ has: [{ ref: Pod shop/web-c, with: { metadata: { deletionGracePeriodSeconds: 30 } } }] }]
      time: created
      choices:
        - value: 3s
          label: { en: At once, zh: 立即 }
        - value: 31s
          label: { en: "When `web-c` is gone", zh: "等 `web-c` 消失之后" }
          why:
            en: The worker does not wait for `web-c` to shut down.
            zh: 工作线程不会等待 `web-c` 关闭。
        - value: 10s
          label: { en: At the next periodic check, zh: 等到下一次定期检查 }
          why:
            en: No timer is needed, because `web` is queued.
            zh: 不需要定时器，因为 `web` 已经在队列中。
      why:
        en: A Terminating Pod is not counted, so the worker finds 2 Pods where the ReplicaSet asks for 3. It sends a request (POST) to create a Pod. One round of comparing and acting is called a **sync**.
        zh: Terminating 状态的 Pod 不计入总数，所以工作线程只数到 2 个，而 ReplicaSet 要求 3 个。于是它发出请求（POST）再创建一个。这样一轮比较和行动称为一次**同步**。
    - heading: { en: The kubelet starts the new Pod, zh: kubelet 启动新的 Pod }
      at: podReady
      say:
        en: At first, the new Pod is only an object in the API server. Kubernetes assigns the Pod to a machine, called a *node*. A program on that node, the **kubelet**, starts your application and reports that the Pod is ready.
        zh: 起初，新的 Pod 只是 API 服务器中的一个对象。Kubernetes 把它分配到一台机器上，这样的机器称为*节点*。节点上的程序 **kubelet** 启动你的应用，并报告 Pod 已经就绪。
    - ask:
        en: The kubelet has reported that the new Pod is ready. That report is a change too, so its event will cause another sync. How many Pods does that sync create?
        zh: kubelet 报告新的 Pod 已经就绪。这份报告同样是一次变化，所以它的事件会再引起一次同步。这次同步会创建几个 Pod？
      count: created
      before: removed
      choices:
        - 0
        - value: 1
          why:
            en: An event does not tell the controller what to do. Each sync counts the Pods again, and now no Pod is missing.
            zh: 事件并不告诉控制器该做什么。每次同步都重新统计 Pod，而现在一个 Pod 也不少。
      why:
        en: The Pods that exist, the *actual state*, match what the ReplicaSet asks for, the *desired state*. The sync has nothing to do, so an extra sync is harmless.
        zh: 现有的 Pod（*实际状态*）已经符合 ReplicaSet 的要求（*期望状态*）。这次同步无事可做，所以多同步一次没有坏处。
    - at: 10200ms
      say:
        en: "**Recap.** A watch keeps the controller's cache up to date, and fills the work queue. A worker compares the actual state with the desired state, and corrects the difference. This lesson runs Kubernetes 1.35."
        zh: "**小结。** 监视使控制器的缓存保持最新，并填充工作队列。工作线程比较实际状态与期望状态，并纠正两者的差异。本课运行的是 Kubernetes 1.35。"
      assert: [{ happens: created, times: 1 }]
  challenge:
    task:
      en: Traffic has dropped, and 2 Pods are enough. Keep the ReplicaSet, but get rid of one Pod in such a way that no Pod replaces it.
      zh: 流量下降了，2 个 Pod 就够用。请保留 ReplicaSet，去掉一个 Pod，并且不让新的 Pod 来替代它。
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
    allow:
      change: [ReplicaSet shop/web, Pod shop/web-* (metadata.labels metadata.annotations)]
      delete: [Pod shop/web-*]
      minReady: { ReplicaSet shop/web: 2 }
    goals:
      - say: { en: "Exactly 2 Pods exist, for good", zh: 恰好有 2 个 Pod，并且保持下去 }
        has: [{ ref: Pod *, count: 2 }, { ref: ReplicaSet shop/web, with: { spec: { replicas: 2 } } }]
    hint:
      en: If you change only the Pods, the controller undoes your change. Which object says how many Pods there should be?
      zh: 如果只改动 Pod，控制器就会撤销你的改动。哪个对象写明了应该有多少个 Pod？
    why:
      en: You changed the desired state, and the controller made the Pods match it. That is how you work with any controller.
      zh: 你修改了期望状态，控制器就让 Pod 与之相符。与任何控制器打交道都是这样。
    right:
      - [scale]
    wrong:
      - do: [delete Pod shop/web-a]
        why:
          en: The ReplicaSet still asks for 3 Pods, so the controller created another Pod.
          zh: ReplicaSet 仍然要求 3 个 Pod，所以控制器又创建了一个 Pod。
      - do: [restart]
        why:
          en: The controller refilled its cache from the API server, and found the same desired state.
          zh: 控制器从 API 服务器重新填充了缓存，看到的期望状态并没有变。
      - [kubectl delete replicaset web]
