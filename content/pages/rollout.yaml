answer:
  en: A rollout gets stuck when its new Pods do not become ready, because `maxSurge` allows no more Pods and `maxUnavailable` allows no fewer. Kubernetes never rolls back by itself. Fix the new Pods, or run `kubectl rollout undo`.
  zh: 新 Pod 无法就绪时，上线就会卡住，因为 `maxSurge` 不允许再增加 Pod，`maxUnavailable` 也不允许再减少。Kubernetes 从不自行回滚。请修复新 Pod，或者运行 `kubectl rollout undo`。
figure: 4
check:
  say:
    en: "The status of the newest Pods says what they are waiting for:"
    zh: 最新那些 Pod 的状态说明了它们在等什么：
  command: kubectl get pods -n NAMESPACE
cases:
  - id: halfway
    question:
      en: Why has my rollout stopped halfway?
      zh: 滚动更新为什么停在了半路？
    asked:
      en: [kubectl rollout status hangs, old and new pods are both running, new pods in ImagePullBackOff or CrashLoopBackOff]
      zh: [滚动更新卡住, 发布一直不结束, 新旧 Pod 同时存在]
    messages:
      # recorded
      - 'Waiting for deployment "web" rollout to finish: 2 out of 4 «new replicas have been updated»...'
    answer:
      en: The controller waits for new Pods to become available before it replaces more old ones, so describe a new Pod to see why it is not ready. If there is no new Pod, look for a `FailedCreate` Event or a paused Deployment.
      zh: 控制器要等新 Pod 可用之后，才会继续替换旧 Pod，所以请查看一个新 Pod 的详情，找出它未就绪的原因。如果没有新 Pod，请检查是否有 `FailedCreate` 事件，或 Deployment 是否已暂停。
    fix: repair-pods
  - id: pending-termination
    question:
      en: Why does it keep saying "old replicas are pending termination"?
      zh: 为什么一直提示 old replicas are pending termination？
    asked:
      en: [old pod won't terminate after a deploy, single replica deployment does not update]
      zh: [更新后旧 Pod 一直不删除, 旧副本等待终止]
    messages:
      # recorded
      - 'Waiting for deployment "web" rollout to finish: 1 «old replicas are pending termination»...'
    answer:
      en: The old Pod has not been deleted yet, usually because a new Pod is not available, so look at the new Pod. Terminating Pods do not count in this message, and force deleting the old Pod only removes one that still serves.
      zh: 旧 Pod 还没有被删除，通常是因为某个新 Pod 尚不可用，所以要查的是新 Pod。这条消息不计入 Terminating 的 Pod，强制删除旧 Pod 只会去掉一个仍在提供服务的 Pod。
    fix: repair-pods
  - id: deadline
    question:
      en: What does "exceeded its progress deadline" mean?
      zh: exceeded its progress deadline 是什么意思？
    asked:
      en: [deployment timed out, does kubernetes roll back automatically, increase progressDeadlineSeconds, automatic rollback of a failed deployment]
      zh: [部署超时, 发布失败会自动回滚吗, 超过进度期限]
    messages:
      # recorded
      - 'error: deployment "web" «exceeded its progress deadline»'
      # recorded
      - ProgressDeadlineExceeded
      # recorded
      - 'ReplicaSet "web-67c7ffb8d5" «has timed out progressing».'
    answer:
      en: The rollout has made no progress for `progressDeadlineSeconds`, which is 10 minutes by default, and Kubernetes neither stops it nor rolls it back. Find out why the new Pods are missing or not ready, and raise the deadline only if they are merely slow.
      zh: 上线在 `progressDeadlineSeconds`（默认 10 分钟）内没有任何进展，但它既没有被中止，也没有回滚。请查明新 Pod 为什么没有创建或没有就绪；只有当它们确实只是启动慢时，才应延长期限。
    fix: repair-pods
  - id: rollback
    question:
      en: How do I roll back a Deployment or cancel a rollout?
      zh: 如何回滚 Deployment，或取消一次上线？
    asked:
      en: [undo a bad deploy, revert to the previous version, abort a rolling update]
      zh: [回退到上一个版本, 撤销发布, 回滚到指定版本]
    answer:
      en: Run `kubectl rollout undo`, which also works during a stuck rollout. It restores only the previous Pod template, so fix your manifest too.
      zh: 运行 `kubectl rollout undo`，上线卡住时也可以使用。它只恢复上一个 Pod 模板，所以还要修正你的清单。
    fix: undo
  - id: no-room
    question:
      en: Why does the new Pod stay Pending while the old one runs?
      zh: 旧 Pod 还在运行，新 Pod 为什么一直 Pending？
    asked:
      en: [insufficient cpu during a rolling update, no room for the surge pod]
      zh: [滚动更新时资源不足]
    answer:
      en: "If its `FailedScheduling` Event reports insufficient resources, the new Pod may need the room that the old one holds. Add capacity, or set `maxSurge: 0` and `maxUnavailable: 1`, so that an old Pod goes first."
      zh: "如果它的 `FailedScheduling` 事件报告资源不足，新 Pod 需要的可能正是旧 Pod 占用的资源。请增加容量，或设置 `maxSurge: 0` 和 `maxUnavailable: 1`，让旧 Pod 先被删除。"
    fix: delete-first
  - id: wait-for-old
    question:
      en: How do I make a rollout wait until the old Pod has gone?
      zh: 如何让上线等到旧 Pod 消失之后再启动新 Pod？
    asked:
      en: [new pod starts while the old one is still terminating, never run two versions at once, Recreate vs RollingUpdate]
      zh: [旧 Pod 还没退出新 Pod 就启动了, 先停后启, Recreate 和滚动更新的区别]
    answer:
      en: "Use the `Recreate` strategy, which creates new Pods only after all old ones have stopped, so the application is down in between. A rolling update does not wait for Terminating Pods, even with `maxSurge: 0`."
      zh: "请使用 `Recreate` 策略：所有旧 Pod 都停止之后，它才创建新 Pod，所以应用在此期间会中断。滚动更新不会等待 Terminating 的 Pod，即使设置了 `maxSurge: 0` 也是如此。"
    fix: stop-first
  - id: limits
    question:
      en: What is the difference between `maxSurge` and `maxUnavailable`?
      zh: "`maxSurge` 和 `maxUnavailable` 有什么区别？"
    asked:
      en: [maxSurge vs maxUnavailable, more pods than maxSurge allows, rolling update without losing capacity]
      zh: [滚动更新策略, Pod 数量超过 maxSurge]
    answer:
      en: "`maxSurge` is how many Pods a rollout may have above `replicas`, and `maxUnavailable` is how far the available Pods may fall below it. Terminating Pods do not count, so you can see more Pods than `maxSurge` suggests."
      zh: "`maxSurge` 是上线期间 Pod 总数最多可以比 `replicas` 多几个，`maxUnavailable` 是可用的 Pod 最多可以比它少几个。Terminating 的 Pod 不计入其中，所以你看到的 Pod 可能比 `maxSurge` 允许的更多。"
    step: 1
fixes:
  - id: repair-pods
    title:
      en: Find out why the new Pods are not ready
      zh: 查明新 Pod 为什么没有就绪
    say:
      en: Describe a new Pod, and read its containers' states and its Events. `ImagePullBackOff` means that the image cannot be pulled, and `CrashLoopBackOff` that a container keeps exiting, so read its logs. If there is no new Pod, look for `FailedCreate` among the warnings. The rollout continues once you fix the cause, even after the deadline.
      zh: 查看一个新 Pod 的详情，阅读容器状态和事件。`ImagePullBackOff` 表示镜像无法拉取；`CrashLoopBackOff` 表示容器反复退出，需要查看它的日志。如果没有新 Pod，请在警告事件中查找 `FailedCreate`。消除原因之后，即使已超过期限，上线也会继续。
    commands:
      - kubectl describe pod POD -n NAMESPACE
      - kubectl events -n NAMESPACE --types=Warning
      - kubectl rollout status deployment NAME -n NAMESPACE --watch=false
    risk:
      en: These commands only read.
      zh: 这些命令只读取数据。
  - id: raise-deadline
    title:
      en: Give slow Pods more time
      zh: 给启动慢的 Pod 更多时间
    say:
      en: If healthy Pods need longer than the deadline to become ready, raise it for the next rollout. This example allows 20 minutes, and replaces no Pods.
      zh: 如果健康的 Pod 就绪所需的时间比期限还长，请为下一次上线延长期限。这个例子允许 20 分钟，且不会替换任何 Pod。
    commands:
      - kubectl patch deployment NAME -n NAMESPACE -p '{"spec":{"progressDeadlineSeconds":1200}}'
    risk:
      en: A broken release is reported later. This does not clear a deadline that has already been exceeded.
      zh: 有问题的发布会更晚才被报告。这也不会清除已经超过期限的状态。
  - id: keep-capacity
    title:
      en: Keep full capacity during the next rollout
      zh: 让下一次上线不损失容量
    say:
      en: "With `maxUnavailable: 0`, the controller deletes an available old Pod only after a new one is available. It does not bring back an old Pod that is already gone."
      zh: "设置 `maxUnavailable: 0` 后，只有新 Pod 可用了，控制器才会删除一个可用的旧 Pod。它不会补回已经消失的旧 Pod。"
    commands:
      - kubectl patch deployment NAME -n NAMESPACE -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
    risk:
      en: The rollout gets stuck if the nodes or the quota have no room for an extra Pod.
      zh: 如果节点或配额容纳不下额外的 Pod，上线就会卡住。
  - id: undo
    title:
      en: Roll back
      zh: 回滚
    say:
      en: This restores the previous Pod template, and old Pods that still run are kept. If the previous revision was broken too, add `--to-revision` with a number from the history.
      zh: 这会恢复上一个 Pod 模板，仍在运行的旧 Pod 会被保留。如果上一个修订版本也有问题，请加上 `--to-revision`，并指定历史中的某个编号。
    commands:
      - kubectl rollout history deployment NAME -n NAMESPACE
      - kubectl rollout undo deployment NAME -n NAMESPACE
      - kubectl rollout status deployment NAME -n NAMESPACE
    risk:
      en: ConfigMaps, Secrets and data are not restored. A second undo returns to the broken version, and so does applying the uncorrected manifest. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: ConfigMap、Secret 和数据不会被恢复。再撤销一次会回到有问题的版本，应用未修正的清单也是如此。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: delete-first
    title:
      en: Let an old Pod go first
      zh: 先删除一个旧 Pod
    say:
      en: Use this if a new Pod cannot start until an old one frees its resources, and you cannot add capacity.
      zh: 如果新 Pod 必须等旧 Pod 释放资源才能启动，而你又无法增加容量，可以使用这种方法。
    commands:
      - kubectl patch deployment NAME -n NAMESPACE -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}'
    risk:
      en: An old Pod is deleted before its replacement is known to work. With one replica, the application is down until the new Pod is ready.
      zh: 旧 Pod 会在确认替代者能正常工作之前就被删除。如果只有一个副本，应用会中断，直到新 Pod 就绪。
  - id: stop-first
    title:
      en: Stop all old Pods before new ones start
      zh: 先停止所有旧 Pod，再启动新 Pod
    say:
      en: If two versions must not run together, [change the strategy to `Recreate`](dead-node#fix-recreate). This affects only rollouts, so a Pod that you delete or drain is still replaced while it terminates. A StatefulSet waits in that case too.
      zh: 如果两个版本不能同时运行，请[把策略改为 `Recreate`](dead-node#fix-recreate)。这只影响上线，所以被删除或被腾空的 Pod 仍会在终止期间就被替换。StatefulSet 在这种情况下也会等待。
    risk:
      en: The application is down during every rollout or restart, including one that is already in progress. It stays down if the new version is broken, or if an old Pod is stuck in Terminating on a dead node.
      zh: 每次上线或重启期间应用都会中断，已经在进行的上线也不例外。如果新版本有问题，或者某个旧 Pod 在故障节点上卡在 Terminating，中断就会一直持续。
steps:
  1:
    en: A Deployment replaces its Pods gradually, within two limits. `maxSurge` is how many Pods it may have above `replicas`, not counting Terminating ones, and `maxUnavailable` is how far the available Pods may fall below it. Both default to 25%, which is one of these four Pods.
    zh: Deployment 在两个限制之内逐步替换 Pod。`maxSurge` 是 Pod 总数（不含 Terminating 的 Pod）最多可以比 `replicas` 多几个，`maxUnavailable` 是可用的 Pod 最多可以比它少几个。两者默认都是 25%，即这四个 Pod 中的一个。
  2:
    en: A new Pod counts as available once it is ready, which lets the controller delete another old one. A healthy rollout therefore proceeds in rounds, and a larger `maxSurge` can reduce their number.
    zh: 新 Pod 就绪后才算可用，这时控制器才能再删除一个旧 Pod。因此，正常的上线是一轮一轮进行的，增大 `maxSurge` 可以减少轮数。
  3:
    en: Suppose that `web:v2` is broken, and its Pods never become ready. The controller creates two new Pods. The first is the extra Pod, and the second replaces the old Pod that `maxUnavailable` lets the controller delete without waiting.
    zh: 假设 `web:v2` 有问题，它的 Pod 始终无法就绪。控制器会创建两个新 Pod：第一个是额外的 Pod，第二个顶替 `maxUnavailable` 允许控制器不经等待就删除的旧 Pod。
  4:
    en: The rollout then stops. A sixth Pod would exceed `maxSurge`, and deleting another old Pod would violate `maxUnavailable`. The controller waits, and three old Pods keep serving.
    zh: 随后上线就停住了。第六个 Pod 会超出 `maxSurge`，再删除一个旧 Pod 又会违反 `maxUnavailable`。控制器只能等待，三个旧 Pod 继续提供服务。
  6:
    en: "`progressDeadlineSeconds` is how long a rollout may go without progress before the controller reports it. The default is 10 minutes."
    zh: "`progressDeadlineSeconds` 是上线可以多久没有进展，超过之后控制器就会报告。默认值是 10 分钟。"
  7:
    en: After the deadline, the Deployment's `Progressing` condition is `False`, with the reason `ProgressDeadlineExceeded`. **Nothing is rolled back.** `kubectl rollout status` then fails with `exceeded its progress deadline` and exit code `1`. A pipeline needs this check, because `kubectl apply` succeeds as soon as the change is stored.
    zh: 超过期限后，Deployment 的 `Progressing` 状况变为 `False`，原因是 `ProgressDeadlineExceeded`。**不会发生任何回滚。** `kubectl rollout status` 此时会报告 `exceeded its progress deadline`，并以退出码 `1` 结束。流水线需要这项检查，因为只要变更被保存，`kubectl apply` 就算成功。
  8:
    en: Deleting the new Pods does not help, because their replacements come from the same template. Once you create the missing ConfigMap, the new Pods start, and the rollout continues by itself, even after the deadline.
    zh: 删除新 Pod 没有用，因为替代的 Pod 来自同一个模板。创建缺少的 ConfigMap 之后，新 Pod 就会启动；即使期限已过，上线也会自行继续。
  9:
    en: In a rollback, the old ReplicaSet becomes the current one again. Its three Pods keep running, so it lacks only one.
    zh: 回滚时，旧的 ReplicaSet 重新成为当前版本。它的三个 Pod 继续运行，所以只缺一个。
  11: null
related: [expectations, template-hash, pod-termination, cleanup]
gallery: [rolling-update]
incident: chat
