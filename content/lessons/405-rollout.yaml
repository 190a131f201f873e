# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
latency: { podStart: 10s }
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: &web { name: web, namespace: shop, uid: web }
    spec: &spec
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
        en: You want to release a new version without downtime, so a Deployment replaces its Pods a few at a time. This Deployment has four replicas. It may add one extra Pod, a limit called `maxSurge`. It may also be one working Pod short, a limit called `maxUnavailable`. Both limits default to 25% of the replicas.
        zh: 你希望发布新版本时服务不中断，所以 Deployment 每次只替换少数几个 Pod。这个 Deployment 有四个副本。它可以多出一个 Pod，这个限制叫作 `maxSurge`；也可以少一个正常工作的 Pod，这个限制叫作 `maxUnavailable`。两个限制默认都是副本数的 25%。
      assert: [{ has: [{ ref: Deployment shop/web, with: { status: { availableReplicas: 4 } } }] }]
    - heading: { en: A healthy rollout proceeds in rounds, zh: 正常的上线是一轮一轮进行的 }
      timeline: { lanes: &pods [{ pods: Deployment shop/web }], alone: true, until: 1m }
      say:
        en: The height counts the Pods. A new Pod starts as a dashed box at the top. When it is ready, it moves down, and the controller can delete another old Pod. Change `maxSurge`, and count the rounds.
        zh: 图的高度表示 Pod 的数量。新 Pod 起初是顶部的虚线框，就绪后移到下方，这时控制器就可以再删除一个旧 Pod。改变 `maxSurge`，数一数需要几轮。
      goals:
        - say: { en: All the new Pods start together, zh: 所有新 Pod 同时启动 }
          happens: created Pod *
          times: 4
          at: < 15s
      slider:
        label: "`maxSurge`"
        default: 1
        set:
          objects:
            - apiVersion: apps/v1
              kind: Deployment
              metadata: *web
              spec: { <<: *spec, strategy: { rollingUpdate: { maxSurge: $value, maxUnavailable: 1 } } }
        actions:
          - at: 10s
            patch:
              kind: Deployment
              namespace: shop
              name: web
              type: strategic
              spec: { template: { spec: { containers: [{ name: web, image: "web:v2" }] } } }
        at: 1m
        values:
          - value: 0
            say:
              en: No extra Pod is allowed, so an old Pod must make room for each new Pod. The rollout takes four rounds.
              zh: 不允许有额外的 Pod，所以每个新 Pod 都要等一个旧 Pod 腾出位置。上线一共需要四轮。
            assert: [{ happens: created Pod *, times: 3, at: < 35s }, { happens: created Pod *, times: 1, at: 40s..43s }]
          - value: 1
            say:
              en: Two new Pods start at a time. One is the extra Pod, and the other replaces an old Pod. The rollout takes two rounds.
              zh: 每次启动两个新 Pod：一个是额外的 Pod，另一个顶替旧 Pod。上线一共需要两轮。
            assert: [{ happens: created Pod *, times: 2, at: < 15s }, { happens: created Pod *, times: 2, at: 20s..23s }]
          - value: 2
            say:
              en: Three new Pods start together, but the fourth Pod still needs a second round.
              zh: 三个新 Pod 同时启动，但第四个 Pod 仍然需要第二轮。
            assert: [{ happens: created Pod *, times: 3, at: < 15s }, { happens: created Pod *, times: 1, at: 20s..23s }]
          - value: 3
            say:
              en: One round is enough, but the cluster needs room for seven Pods.
              zh: 一轮就够了，但集群需要容纳七个 Pod。
            assert: [{ happens: created Pod *, times: 4, at: < 15s }]
    - heading: { en: A new Pod that never becomes ready, zh: 始终无法就绪的新 Pod }
      ask:
        en: "This Deployment has 4 replicas, `maxSurge: 1` and `maxUnavailable: 1`. You release `web:v2`, but it is broken, and its Pods never become ready. How many new Pods does the controller create?"
        zh: "这个 Deployment 有 4 个副本，并设置了 `maxSurge: 1` 和 `maxUnavailable: 1`。你发布了 `web:v2`，但这个版本有问题，它的 Pod 始终无法就绪。控制器会创建多少个新 Pod？"
      assert: [{ has: [{ ref: Pod *, count: 4 }] }]
      count: created Pod *
      before: removed Pod *
      choices:
        - value: 1
          why:
            en: "`maxSurge` allows one extra Pod, but the controller may also delete an old Pod at once."
            zh: "`maxSurge` 允许多出一个 Pod，但控制器还可以立即删除一个旧 Pod。"
        - 2
        - value: 4
          why:
            en: To create more Pods, the controller would have to delete more old Pods, and three must keep working.
            zh: 要创建更多 Pod，控制器就得删除更多旧 Pod，而必须有三个 Pod 继续工作。
      why:
        en: The first new Pod is the extra Pod. The second replaces the old Pod that `maxUnavailable` lets the controller delete. A Terminating Pod no longer counts.
        zh: 第一个新 Pod 是额外的 Pod。第二个顶替了 `maxUnavailable` 允许控制器删除的那个旧 Pod。处于 Terminating 的 Pod 不再计入。
    - heading: { en: The rollout stops at both limits, zh: 上线同时停在两个限制上 }
      at: 20s
      say:
        en: The rollout is now stuck. A sixth Pod would exceed `maxSurge`, and deleting another old Pod would violate `maxUnavailable`. So the controller waits for a new Pod to become ready, while three old Pods keep serving your users.
        zh: 上线现在卡住了。第六个 Pod 会超出 `maxSurge`，再删除一个旧 Pod 又会违反 `maxUnavailable`。于是控制器等待新 Pod 就绪，而三个旧 Pod 继续为用户提供服务。
      assert:
        - &stalled
          has:
            - { ref: Deployment shop/web, with: { status: { replicas: 5, updatedReplicas: 2, availableReplicas: 3 } } }
    - heading: { en: The new Pods report the cause, zh: 新 Pod 会报告原因 }
      timeline: { lanes: *pods, alone: true, from: 10s, until: 20s }
      assert:
        - has: [{ ref: Pod *, count: 2, with: { status: { containerStatuses: [{ state: { waiting: { reason: CreateContainerConfigError } } }] } } }]
      say:
        en: Look for the cause in the new Pods, with `kubectl get pods`. These two report `CreateContainerConfigError`, because `web:v2` needs a ConfigMap that nobody has created. A wrong image name or a failing readiness probe stops a rollout in the same way.
        zh: 用 `kubectl get pods` 到新 Pod 中查找原因。这两个 Pod 报告 `CreateContainerConfigError`，因为 `web:v2` 需要一个还没有人创建的 ConfigMap。镜像名称写错或就绪探针失败，同样会让上线停下。
    - heading: { en: The progress deadline, zh: 进度期限 }
      timeline: { lanes: *pods, alone: true, from: 15s, until: 14m }
      ask:
        en: The two `web:v2` Pods never become ready, and you leave the rollout alone. A Deployment has a time limit, `progressDeadlineSeconds`, which is 10 minutes by default. What does the controller do with the Pods when this deadline passes?
        zh: 两个 `web:v2` Pod 始终无法就绪，而你没有干预。Deployment 有一个时限 `progressDeadlineSeconds`，默认是 10 分钟。超过这个期限后，控制器会如何处理这些 Pod？
      assert: [*stalled]
      count: created Pod *
      choices:
        - value: 0
          label: { en: It leaves them as they are, zh: 保持原样 }
        - value: 1
          label: { en: It rolls back to `web:v1`, zh: 回滚到 `web:v1` }
          why:
            en: A Deployment never rolls back by itself. A person or a deployment tool has to start the rollback.
            zh: Deployment 从不自行回滚。回滚必须由人或部署工具来发起。
        - value: 2
          label: { en: It recreates the new Pods, zh: 重新创建新的 Pod }
          why:
            en: A ReplicaSet replaces only Pods that are gone or have ended. It keeps a Pod that is not ready.
            zh: ReplicaSet 只替换已经消失或结束的 Pod，未就绪的 Pod 会被保留。
      why:
        en: The deadline passes, and the same five Pods remain. The controller only reports the problem.
        zh: 期限过去了，还是原来的五个 Pod。控制器只是报告问题。
    - heading: { en: The deadline only reports the problem, zh: 期限只会报告问题 }
      at: 11m
      timeline: []
      pin:
        Deployment shop/web: ['status.conditions[?(@.type=="Progressing")].status', 'status.conditions[?(@.type=="Progressing")].reason']
      say:
        en: The report is in the Deployment's status, as `ProgressDeadlineExceeded`. **Nothing is rolled back.** Let your pipeline run `kubectl rollout status`, which now fails. `kubectl apply` does not notice the problem, because it succeeds as soon as your change is stored.
        zh: 报告写在 Deployment 的状态中，即 `ProgressDeadlineExceeded`。**不会发生任何回滚。** 请让流水线运行 `kubectl rollout status`，它此时会失败。`kubectl apply` 发现不了这个问题，因为只要变更被保存，它就算成功。
      assert:
        - *stalled
        - has:
            - ref: Deployment shop/web
              with: { status: { conditions: [{ type: Progressing, status: "False", reason: ProgressDeadlineExceeded }] } }
    - heading: { en: Getting the rollout moving again, zh: 让上线继续进行 }
      say:
        en: The deadline has passed, and the rollout is still stuck. Try each of these repairs.
        zh: 期限已过，上线仍然卡着。请逐一尝试这几种修复办法。
      goals:
        - say: { en: The rollout finishes, zh: 上线完成 }
          has: &finished [{ ref: Deployment shop/web, with: { status: { replicas: 4, updatedReplicas: 4, availableReplicas: 4 } } }]
      slider:
        label: { en: Repair, zh: 修复办法 }
        set: { actions: [{ at: 2s, patch: *release }] }
        after: 11m
        at: 12m
        values:
          - value: delete
            label: { en: Delete the new Pods, zh: 删除新 Pod }
            kubectl: kubectl delete pods -l pod-template-hash=67c97c59b
            say:
              en: The replacements come from the same template, so they fail in the same way.
              zh: 替代的 Pod 来自同一个模板，所以会以同样的方式失败。
            assert: [{ happens: created Pod *, times: 4 }, *stalled]
          - value: create
            label: { en: Create the ConfigMap, zh: 创建 ConfigMap }
            kubectl: kubectl create configmap settings
            say:
              en: The new Pods start, and the rollout continues by itself, even after the deadline.
              zh: 新 Pod 启动了。即使期限已过，上线也会自行继续。
            assert: [{ has: *finished }]
    - heading: { en: Rolling back, zh: 回滚 }
      ask:
        en: Suppose that you cannot repair `web:v2` today. The Deployment wants 4 replicas, and has three ready `web:v1` Pods and two broken `web:v2` Pods. You run `kubectl rollout undo`. How many Pods are created?
        zh: 假设你今天修不好 `web:v2`。Deployment 需要 4 个副本，现在有三个就绪的 `web:v1` Pod 和两个有问题的 `web:v2` Pod。你运行 `kubectl rollout undo`。会创建多少个 Pod？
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
            en: The three `web:v1` Pods already have the right version, so they keep running.
            zh: 三个 `web:v1` Pod 的版本本来就是对的，所以会继续运行。
      why:
        en: The controller returns to the `web:v1` ReplicaSet, which lacks only one Pod.
        zh: 控制器重新使用 `web:v1` 的 ReplicaSet，而它只缺一个 Pod。
    - at: 11m20s
      say:
        en: Four `web:v1` Pods are serving again. `kubectl rollout undo` copied the previous Pod template into the Deployment, and the controller deleted the broken Pods. Fix your manifest too, or the next `kubectl apply` releases `web:v2` again.
        zh: 又有四个 `web:v1` Pod 在提供服务了。`kubectl rollout undo` 把上一个 Pod 模板复制回 Deployment，控制器随即删除了有问题的 Pod。别忘了同时修正清单，否则下一次 `kubectl apply` 又会发布 `web:v2`。
      assert:
        - has: *finished
    - pictureOf: 4
      say:
        en: "**Recap.** A rolling update waits when it has reached both `maxSurge` and `maxUnavailable`, so find out why the new Pods are not ready. The progress deadline only reports the problem. You have to fix the cause, or roll back."
        zh: "**小结。** 滚动更新同时达到 `maxSurge` 和 `maxUnavailable` 时就会等待，所以要查的是新 Pod 为什么没有就绪。进度期限只报告问题，修复原因或回滚要由你来做。"
  challenge:
    task:
      en: The rollout of `web:v2` is stuck, and its ConfigMap will not be ready today. At minute 3, a pipeline will release `web:v2` again. Get back to four available `web:v1` Pods, and make sure that the next release cannot delete any of them.
      zh: "`web:v2` 的上线卡住了，而它需要的 ConfigMap 今天还准备不好。第 3 分钟时，流水线会再次发布 `web:v2`。请恢复到四个可用的 `web:v1` Pod，并确保下一次发布不会删除其中任何一个。"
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
    allow: { change: [Deployment shop/web], delete: [ReplicaSet shop/web-67c97c59b, Pod shop/web-67c97c59b-*] }
    goals:
      - say: { en: Four `web:v1` Pods are available from minute 3 on, zh: 从第 3 分钟起有四个 `web:v1` Pod 可用 }
        has:
          - { ref: Pod shop/web-76dfd547-*, count: 4, with: { metadata: { deletionTimestamp: null }, status: { phase: Running } } }
          - { ref: Deployment shop/web, with: { spec: { replicas: 4 } } }
        by: 3m
        why:
          en: From minute 3 on, the Deployment must want four replicas, and its first ReplicaSet must run all four. A stuck rollout does not restore the missing Pod by itself. Note that `kubectl rollout status` uses up time, unless you add `--watch=false`.
          zh: 从第 3 分钟起，Deployment 必须需要四个副本，并且都由它的第一个 ReplicaSet 运行。卡住的上线不会自行补回缺少的 Pod。注意，除非加上 `--watch=false`，否则 `kubectl rollout status` 会耗掉时间。
      - say: { en: The pipeline has released `web:v2` again, zh: 流水线再次发布了 `web:v2` }
        happens: request Deployment shop/web
        at: ">= 3m"
        why:
          en: The pipeline updates the Deployment `web` at minute 3.
          zh: 流水线会在第 3 分钟更新 Deployment `web`。
      - say: { en: That release deletes no `web:v1` Pod, zh: 那次发布没有删除任何 `web:v1` Pod }
        never: terminating Pod shop/web-76dfd547-*
        at: ">= 3m"
        why:
          en: A `web:v1` Pod was deleted after the release arrived. A rollout obeys only the Deployment's own limits, and ignores disruption budgets.
          zh: 发布到来之后，有一个 `web:v1` Pod 被删除了。上线只遵守 Deployment 自己的限制，不考虑干扰预算。
    hint:
      en: You need two changes. First restore the missing Pod. Then make the controller wait for a new Pod before it deletes an old Pod.
      zh: 你需要做两项修改。先补回缺少的 Pod，再让控制器等新 Pod 可用之后才删除旧 Pod。
    why:
      en: "The undo restored the fourth Pod. With `maxUnavailable: 0`, a broken release gets only its extra Pod, and every old Pod keeps serving."
      zh: "撤销补回了第四个 Pod。设置 `maxUnavailable: 0` 之后，有问题的发布只能得到额外的 Pod，所有旧 Pod 都继续提供服务。"
    endings:
      - has: [{ ref: Deployment shop/web, with: { spec: { paused: true } } }]
        say:
          en: "A paused Deployment stores the release, but does not roll it out, so all four Pods keep serving. The pause holds back good releases too, until you run `kubectl rollout resume`. For lasting protection, set `maxUnavailable: 0`."
          zh: "暂停的 Deployment 会保存这次发布，但不会上线，所以四个 Pod 都继续提供服务。在你运行 `kubectl rollout resume` 之前，正常的发布也会被挡住。要获得长期的保护，请设置 `maxUnavailable: 0`。"
    right:
      - [undo, unavailable, wait 3m]
      - [undo, kubectl rollout pause deployment web, wait 3m]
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
          en: With no extra Pod allowed, the controller must delete an old Pod before it can create a new Pod.
          zh: 不允许有额外的 Pod 时，控制器必须先删除一个旧 Pod，才能创建新 Pod。
      - do: [kubectl set image deployment/web web=web:v1]
        why:
          en: The image is back, but the template still needs the missing ConfigMap. Restore the whole template.
          zh: 镜像改回来了，但模板仍然需要那个不存在的 ConfigMap。请恢复整个模板。
