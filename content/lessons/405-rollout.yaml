# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
latency: { podStart: 10s }
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      replicas: 4
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { terminationGracePeriodSeconds: 1, containers: [{ name: web, image: "web:v1" }] }
actions:
  - at: 2s
    patch: &release
      kind: Deployment
      namespace: shop
      name: web
      type: strategic
      spec:
        template: &broken
          spec: { containers: [{ name: web, image: "web:v2", envFrom: [{ configMapRef: { name: settings } }] }] }

lesson:
  title:
    en: Rolling updates
    zh: 滚动更新
  question:
    en: Why is my Deployment's rollout stuck?
    zh: Deployment 的滚动更新为什么卡住了？
  hide: [legend]
  steps:
    - at: 1s
      heading: { en: A rolling update has two limits, zh: 滚动更新有两个限制 }
      say:
        en: A Deployment replaces its Pods within two limits. `maxSurge` is how many extra Pods it may have, and `maxUnavailable` is how many may be missing. Both default to 25%, which is one of these four Pods.
        zh: Deployment 在两个限制之内替换 Pod。`maxSurge` 是最多可以多出几个 Pod，`maxUnavailable` 是最多可以缺少几个。两者默认都是 25%，即这四个 Pod 中的一个。
      assert: [{ has: [{ ref: Deployment shop/web, with: { status: { availableReplicas: 4 } } }] }]
    - say:
        en: Each new Pod that becomes ready lets an old one go, so a rollout proceeds in rounds. Change `maxSurge`, and watch them.
        zh: 每有一个新 Pod 就绪，就可以删除一个旧 Pod，所以上线是一轮一轮进行的。改变 `maxSurge`，观察这些轮次。
      goals:
        - say: { en: All the new Pods start together, zh: 所有新 Pod 同时启动 }
          happens: created Pod *
          times: 4
          at: < 5s
      slider:
        label: "`maxSurge`"
        default: 1
        actions:
          - patch:
              kind: Deployment
              namespace: shop
              name: web
              type: strategic
              spec:
                strategy: { rollingUpdate: { maxSurge: $value, maxUnavailable: 1 } }
                template: { spec: { containers: [{ name: web, image: "web:v2" }] } }
        values:
          - value: 0
            say:
              en: Without a surge, an old Pod must make room for each new one. That takes four rounds.
              zh: 没有额外名额时，每个新 Pod 都要等一个旧 Pod 腾出位置，一共需要四轮。
            assert: [{ happens: end, at: 40s..43s }]
          - value: 1
            say:
              en: "Two new Pods start at a time: one as the surge, and one in place of an old Pod. That takes two rounds."
              zh: 每次启动两个新 Pod：一个占用额外名额，另一个顶替旧 Pod。一共需要两轮。
            assert: [{ happens: end, at: 20s..23s }]
          - value: 2
            say:
              en: Three new Pods start together, but the last one still needs a second round.
              zh: 三个新 Pod 同时启动，但最后一个仍然需要第二轮。
            assert: [{ happens: created Pod *, times: 3, at: < 5s }, { happens: end, at: 20s..23s }]
          - value: 3
            say:
              en: One round is enough, but the cluster needs room for seven Pods.
              zh: 一轮就够了，但集群需要容纳七个 Pod。
            assert: [{ happens: end, at: 10s..13s }]
        plot:
          label: { en: Time to finish, zh: 完成所需时间 }
          time: end
    - heading: { en: A new Pod that never becomes ready, zh: 始终无法就绪的新 Pod }
      ask:
        en: "This Deployment has 4 replicas, `maxSurge: 1` and `maxUnavailable: 1`. You release `web:v2`, whose Pods need a missing ConfigMap and never become ready. How many new Pods are created?"
        zh: "这个 Deployment 有 4 个副本，并设置了 `maxSurge: 1` 和 `maxUnavailable: 1`。你发布 `web:v2`，但它的 Pod 需要一个不存在的 ConfigMap，始终无法就绪。会创建多少个新 Pod？"
      assert: [{ has: [{ ref: Pod *, count: 4 }] }]
      count: created Pod *
      before: removed Pod *
      choices:
        - value: 1
          why:
            en: That is only the surge. The controller may also delete an old Pod at once, which makes room for another new one.
            zh: 这只算了额外名额。控制器还可以立即删除一个旧 Pod，从而为另一个新 Pod 腾出位置。
        - 2
        - value: 4
          why:
            en: More new Pods would need more old ones to go, and those must stay until a new one is available.
            zh: 要创建更多新 Pod，就得删除更多旧 Pod，而在有新 Pod 可用之前，它们必须保留。
      why:
        en: One new Pod is the surge. The other replaces the old Pod that `maxUnavailable` lets the controller delete without waiting.
        zh: 一个新 Pod 占用额外名额。另一个顶替了旧 Pod，因为 `maxUnavailable` 允许控制器不经等待就删除它。
    - at: 20s
      say:
        en: The Pods of a broken release never become ready, so its rollout stops after two of them. A sixth Pod would exceed `maxSurge`, and deleting another old one would violate `maxUnavailable`. So the controller waits, and three old Pods keep serving.
        zh: 有问题的版本，其 Pod 始终无法就绪，所以上线在创建两个之后就停住了。第六个 Pod 会超出 `maxSurge`，再删除一个旧 Pod 又会违反 `maxUnavailable`。于是控制器等待，三个旧 Pod 继续提供服务。
      assert:
        - &stalled
          has:
            - { ref: Deployment shop/web, with: { status: { replicas: 5, updatedReplicas: 2, availableReplicas: 3 } } }
    - focus: [ReplicaSet shop/web-67c97c59b, Pod shop/web-67c97c59b-*]
      assert:
        - has: [{ ref: Pod *, count: 2, with: { status: { containerStatuses: [{ state: { waiting: { reason: CreateContainerConfigError } } }] } } }]
      say:
        en: Look for the cause in the new Pods. Here, `kubectl get pods` reports `CreateContainerConfigError`, because a ConfigMap is missing. A wrong image name or a failing readiness probe stops a rollout in the same way.
        zh: 要到新 Pod 中查找原因。这里 `kubectl get pods` 报告 `CreateContainerConfigError`，因为缺少一个 ConfigMap。镜像名称写错或就绪探针失败，同样会让上线停下。
    - heading: { en: The progress deadline, zh: 进度期限 }
      pin: &progress
        Deployment shop/web: ['status.conditions[?(@.type=="Progressing")].status', 'status.conditions[?(@.type=="Progressing")].reason']
      ask:
        en: This rollout is stuck, because the two `web:v2` Pods never become ready. `progressDeadlineSeconds` has its default of 10 minutes. What does the controller do with the Pods when that deadline passes?
        zh: 这次上线卡住了，因为两个 `web:v2` Pod 始终无法就绪。`progressDeadlineSeconds` 取默认值，即 10 分钟。超过这个期限后，控制器会如何处理这些 Pod？
      assert: [*stalled]
      count: created Pod *
      choices:
        - value: 0
          label: { en: It leaves them as they are, zh: 保持原样 }
        - value: 1
          label: { en: It rolls back to `web:v1`, zh: 回滚到 `web:v1` }
          why:
            en: A Deployment never rolls back by itself. That takes a person, or a tool that reads its status.
            zh: Deployment 从不自行回滚。这需要由人或者读取其状态的工具来完成。
        - value: 2
          label: { en: It recreates the new Pods, zh: 重新创建新的 Pod }
          why:
            en: The new ReplicaSet has all the Pods that it should have. It does not replace a Pod for being unready.
            zh: 新的 ReplicaSet 已经拥有应有数量的 Pod。它不会因为 Pod 未就绪而替换它。
      why:
        en: The deadline changes only a condition in the Deployment's status.
        zh: 这个期限只会改变 Deployment 状态中的一个状况。
    - at: 11m
      pin: *progress
      say:
        en: After 10 minutes without progress, the `Progressing` condition becomes `False`, with the reason `ProgressDeadlineExceeded`. **Nothing is rolled back**, and the rollout would still continue if the new Pods became ready.
        zh: 连续 10 分钟没有进展后，`Progressing` 状况变为 `False`，原因是 `ProgressDeadlineExceeded`。**不会发生任何回滚**；如果新 Pod 之后就绪了，上线仍会继续。
      assert:
        - *stalled
        - has:
            - ref: Deployment shop/web
              with: { status: { conditions: [{ type: Progressing, status: "False", reason: ProgressDeadlineExceeded }] } }
    - pin: *progress
      focus: [Deployment shop/web]
      say:
        en: "`kubectl rollout status` waits for the rollout, and then fails with `exceeded its progress deadline` and exit code `1`. A pipeline needs this check, because `kubectl apply` succeeds as soon as the change is stored."
        zh: "`kubectl rollout status` 会等待上线完成，此时则会报告 `exceeded its progress deadline`，并以退出码 `1` 结束。流水线需要这项检查，因为只要变更被保存，`kubectl apply` 就算成功。"
    - heading: { en: Rolling back, zh: 回滚 }
      ask:
        en: This rollout is stuck with three ready `web:v1` Pods and two unready `web:v2` Pods. The Deployment has 4 replicas. You run `kubectl rollout undo`. How many Pods are created?
        zh: 这次上线卡住了：三个 `web:v1` Pod 已就绪，两个 `web:v2` Pod 未就绪。Deployment 有 4 个副本。你运行 `kubectl rollout undo`。会创建多少个 Pod？
      assert: [*stalled]
      options:
        - label: { en: Undo the rollout, zh: 撤销这次上线 }
          kubectl: kubectl rollout undo deployment web
      count: created Pod *
      choices:
        - value: 0
          why:
            en: An old Pod was deleted when the rollout began, and it needs a replacement.
            zh: 上线开始时删除了一个旧 Pod，需要补上。
        - 1
        - value: 4
          why:
            en: The old ReplicaSet still matches the restored template, so its Pods keep running.
            zh: 旧的 ReplicaSet 与恢复后的模板仍然一致，所以它的 Pod 会继续运行。
      why:
        en: The old ReplicaSet becomes the current one again, and lacks only one Pod.
        zh: 旧的 ReplicaSet 重新成为当前版本，它只缺一个 Pod。
    - at: 11m20s
      say:
        en: "`kubectl rollout undo` copies the previous Pod template into the Deployment, which starts an ordinary rollout. The broken Pods are deleted at once, because they were not available. Fix your manifest too, or the next `kubectl apply` brings them back."
        zh: "`kubectl rollout undo` 把上一个 Pod 模板复制回 Deployment，从而开始一次普通的上线。有问题的 Pod 本来就不可用，所以会被立即删除。别忘了同时修正清单，否则下一次 `kubectl apply` 又会把它们带回来。"
      assert:
        - has: [{ ref: Deployment shop/web, with: { status: { replicas: 4, updatedReplicas: 4, availableReplicas: 4 } } }]
    - pictureOf: 4
      say:
        en: "**Recap.** A rolling update waits when it has reached both `maxSurge` and `maxUnavailable`, so look at why the new Pods are not ready. The progress deadline only reports the problem. You fix the cause, or roll back."
        zh: "**小结。** 滚动更新同时达到 `maxSurge` 和 `maxUnavailable` 时就会等待，所以要查的是新 Pod 为什么没有就绪。进度期限只报告问题，修复原因或回滚要由你来做。"
  challenge:
    task:
      en: The rollout of `web:v2` is stuck, and its ConfigMap will not be ready today. At minute 3, a pipeline will release it again. Get back to four available `web:v1` Pods, and make sure that this release cannot take any away.
      zh: "`web:v2` 的上线卡住了，而它需要的 ConfigMap 今天还准备不好。第 3 分钟时，流水线会再次发布它。请恢复到四个可用的 `web:v1` Pod，并确保这次发布不会减少它们。"
    startAt: 30s
    wait: 1m
    set:
      actions: [{ at: 2s, patch: *release }, { at: 3m, patch: *release }]
    moves:
      - name: undo
        label: { en: Undo the rollout, zh: 撤销这次上线 }
        on: Deployment shop/web
        kubectl: kubectl rollout undo deployment web
      - name: unavailable
        label: { en: "Set `maxUnavailable: 0`", zh: "设置 `maxUnavailable: 0`" }
        on: Deployment shop/web
        kubectl: kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0}}}}'
      - name: surge
        label: { en: "Set `maxSurge: 0`", zh: "设置 `maxSurge: 0`" }
        on: Deployment shop/web
        kubectl: kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}'
      - name: deadline
        label: { en: "Set `progressDeadlineSeconds: 30`", zh: "设置 `progressDeadlineSeconds: 30`" }
        on: Deployment shop/web
        kubectl: kubectl patch deployment web -p '{"spec":{"progressDeadlineSeconds":30}}'
    allow: { change: [Deployment shop/web] }
    goals:
      - say: { en: Four `web:v1` Pods are available from minute 3 on, zh: 从第 3 分钟起有四个 `web:v1` Pod 可用 }
        has:
          - { ref: Pod shop/web-76dfd547-*, count: 4, with: { metadata: { deletionTimestamp: null }, status: { phase: Running } } }
          - { ref: Deployment shop/web, with: { spec: { replicas: 4 } } }
        by: 3m
        why:
          en: The Deployment must have four replicas, all available on `web:v1`, when the release arrives. A stuck rollout does not restore an old Pod by itself, and `kubectl rollout status` waits for it unless you add `--watch=false`.
          zh: 下一次发布到来时，Deployment 必须有四个副本，且都是可用的 `web:v1`。卡住的上线不会自行补回旧 Pod；除非加上 `--watch=false`，否则 `kubectl rollout status` 会一直等待。
      - say: { en: The next release starts a Pod, zh: 下一次发布启动了 Pod }
        happens: created Pod shop/web-67c97c59b-*
        at: ">= 3m"
      - say: { en: That release deletes no `web:v1` Pod, zh: 那次发布没有删除任何 `web:v1` Pod }
        never: terminating Pod shop/web-76dfd547-*
        at: ">= 3m"
        why:
          en: A `web:v1` Pod is deleted although no new Pod is available.
          zh: 还没有新 Pod 可用，就有一个 `web:v1` Pod 被删除了。
    hint:
      en: You need two changes. One restores the missing Pod, and the other makes the controller wait for a new Pod before it deletes an old one.
      zh: 你需要做两项修改：一项补回缺少的 Pod，另一项让控制器先等新 Pod 可用，再删除旧 Pod。
    why:
      en: "The undo restored the fourth Pod. With `maxUnavailable: 0`, the next broken release stops at its surge, and every old Pod keeps serving."
      zh: "撤销补回了第四个 Pod。设置 `maxUnavailable: 0` 之后，下一次有问题的发布用完额外名额就会停下，所有旧 Pod 都继续提供服务。"
    right:
      - [undo, unavailable, wait 3m]
    wrong:
      - do: [undo, wait 3m]
        why:
          en: The limits are unchanged, so the next release deletes an old Pod again.
          zh: 限制没有改变，所以下一次发布又删除了一个旧 Pod。
      - do: [unavailable, wait 3m]
        why:
          en: "`maxUnavailable` limits further deletions. It does not bring back an old Pod that is already gone."
          zh: "`maxUnavailable` 只限制后续的删除，不会补回已经消失的旧 Pod。"
      - do: [deadline, wait 3m]
        why:
          en: A shorter deadline reports the problem sooner, but rolls nothing back.
          zh: 更短的期限只是更早报告问题，不会回滚任何东西。
      - do: [undo, surge, wait 3m]
        why:
          en: Without a surge, the controller must delete an old Pod before it can create a new one.
          zh: 没有额外名额时，控制器必须先删除一个旧 Pod，才能创建新 Pod。
      - [undo, kubectl scale deployment web --replicas=5, wait 3m]
