answer:
  en: A finished Job stays until its `ttlSecondsAfterFinished` or its CronJob's history limit deletes it, together with its Pods and their logs. Without either, Jobs pile up. Old ReplicaSets and Evicted Pods stay too, under limits of their own.
  zh: 已结束的 Job 会一直保留，直到 `ttlSecondsAfterFinished` 或所属 CronJob 的历史上限将它连同 Pod 和日志一起删除。两者都没有时，Job 就会越积越多。旧的 ReplicaSet 和被驱逐的 Pod 也会保留，它们各有自己的上限。
figure: 6
check:
  say:
    en: "A Job with neither a TTL nor an owner stays until you delete it:"
    zh: 既没有 TTL 也没有属主的 Job 会一直保留，直到你删除它：
  command: kubectl get jobs -n NAMESPACE -o 'custom-columns=JOB:.metadata.name,TTL:.spec.ttlSecondsAfterFinished,OWNER:.metadata.ownerReferences[*].kind'
cases:
  - id: jobs-pile-up
    question:
      en: Completed Jobs and their Pods pile up
      zh: 已完成的 Job 和 Pod 越积越多
    asked:
      en: [delete completed jobs automatically, Completed pods are not removed, how to use ttlSecondsAfterFinished, job cleanup]
      zh: [自动清理已完成的 Job, Completed 状态的 Pod 一直不删除]
    answer:
      en: A Job has no default lifetime, and it keeps its Pods so that you can read their logs. Set `ttlSecondsAfterFinished` to have both deleted some time after the Job succeeds or fails.
      zh: Job 没有默认的存活时间，而且会保留自己的 Pod，供你查看日志。设置 `ttlSecondsAfterFinished` 之后，两者都会在 Job 成功或失败一段时间后被删除。
    fix: set-ttl
  - id: job-vanished
    question:
      en: My Job and its Pod disappeared before I could read the logs
      zh: 还没来得及看日志，Job 和 Pod 就消失了
    asked:
      en: [job not found after it finished, CronJob deletes failed jobs, keep the pods of a failed job]
      zh: [Job 执行完被自动删除, CronJob 失败的 Pod 找不到了]
    answer:
      en: "If the Job is gone too, check its TTL and its CronJob, which keeps only three successful Jobs and one failed Job by default. If only the Pod is gone, check for `restartPolicy: OnFailure`, with which a Job deletes its Pod at the backoff limit."
      zh: "如果 Job 也消失了，请检查它的 TTL 和所属的 CronJob，后者默认只保留三个成功的 Job 和一个失败的 Job。如果消失的只有 Pod，请检查是否设置了 `restartPolicy: OnFailure`，这时 Job 达到重试上限就会删除 Pod。"
    fix: keep-jobs
  - id: backoff-limit
    question:
      en: Why did my Job fail with BackoffLimitExceeded?
      zh: Job 为什么因 BackoffLimitExceeded 而失败？
    asked:
      en: [job keeps failing and creates many Error pods, what does backoffLimit mean]
      zh: [Job 一直失败重试, Job 达到重试次数上限]
    messages:
      # recorded
      - 'Job «has reached the specified backoff limit»'
    answer:
      en: The Job's Pods kept failing until they had used up the retries in `backoffLimit`, which is 6 by default. The message does not say why they failed, so read a failed Pod's status and logs, fix the cause, and create the Job again.
      zh: Job 的 Pod 反复失败，用完了 `backoffLimit` 允许的重试次数（默认为 6）。这条消息并不说明失败的原因，所以请查看失败的 Pod 的状态和日志，解决问题后重新创建 Job。
    fix: find-failure
  - id: old-replicasets
    question:
      en: Why do old ReplicaSets remain after an upgrade?
      zh: 升级之后，旧的 ReplicaSet 为什么还在？
    asked:
      en: [previous replica set isn't removed after an upgrade, many ReplicaSets with 0 replicas, can I delete old replicasets]
      zh: [旧的 RS 没有被删除, 很多副本数为 0 的 ReplicaSet, 清理 Deployment 的历史版本]
    answer:
      en: A Deployment keeps its old ReplicaSets, scaled to zero, so that you can roll back. They run no Pods, and `revisionHistoryLimit` sets how many stay, which is 10 by default.
      zh: Deployment 会把旧的 ReplicaSet 缩容到零并保留下来，以便回滚。它们不运行任何 Pod，保留的数量由 `revisionHistoryLimit` 决定，默认为 10。
    fix: limit-revisions
  - id: evicted-pods
    question:
      en: Why are Evicted and Failed Pods not removed automatically?
      zh: Evicted 和 Failed 的 Pod 为什么不会被自动清理？
    asked:
      en: [how to remove evicted pods automatically, delete all failed pods, evicted pods pile up, the number of evicted pods keeps increasing and takes up space in etcd]
      zh: [批量删除 Evicted 的 Pod, 大量被驱逐的 Pod 一直存在]
    answer:
      en: A ReplicaSet replaces a Failed Pod but does not delete it, and by default PodGC deletes finished Pods only when the cluster has more than 12,500. Delete them yourself, or lower the controller manager's `--terminated-pod-gc-threshold`.
      zh: ReplicaSet 会替换 Failed 的 Pod，但不会删除它；默认情况下，集群中已结束的 Pod 超过 12500 个时 PodGC 才会清理。请自己删除它们，或者调低控制器管理器的 `--terminated-pod-gc-threshold`。
    fix: delete-finished
  - id: rejected-pods
    question:
      en: Why does my ReplicaSet have hundreds of Failed Pods?
      zh: ReplicaSet 为什么有成百上千个 Failed 的 Pod？
    asked:
      en: [deployment creates thousands of pods in OutOfcpu or OutOfmemory, pods fail with NodeAffinity or SysctlForbidden]
      zh: [Deployment 不断创建 OutOfcpu 的 Pod, kubelet 拒绝 Pod]
    messages:
      # pkg/kubelet/kubelet.go and pkg/kubelet/lifecycle/predicate.go
      - "«Pod was rejected: Node didn't have enough resource»: cpu, requested: 2000, used: 3100, capacity: 4000"
    answer:
      en: Usually a kubelet rejects each new Pod, and the ReplicaSet replaces it at once without deleting it. A common cause is `nodeName` in the template, which bypasses the scheduler and sends every Pod to the same full node. Fix the cause before you delete the Pods.
      zh: 通常是 kubelet 拒绝了每个新 Pod，而 ReplicaSet 会立即替换它，却不删除它。常见的原因是模板中的 `nodeName`：它绕过调度器，把每个 Pod 都送到同一个已满的节点上。请先消除原因，再删除这些 Pod。
    fix: stop-rejections
fixes:
  - id: find-failure
    title:
      en: Find out why the Job's Pods failed
      zh: 查明 Job 的 Pod 为什么失败
    say:
      en: "List the Job's Pods, and read the exit code and logs of a failed one. If no Pod is left, run the Job again with `restartPolicy: Never`, which keeps each failed Pod. Raising `backoffLimit` does not restart a Job that has already failed."
      zh: "列出 Job 的 Pod，查看其中一个失败的 Pod 的退出码和日志。如果一个 Pod 也没有留下，请改用 `restartPolicy: Never` 重新运行，这样每个失败的 Pod 都会保留。调高 `backoffLimit` 不会让已经失败的 Job 重新运行。"
    commands:
      - kubectl describe job NAME -n NAMESPACE
      - kubectl get pods -n NAMESPACE -l job-name=NAME
    risk:
      en: The commands only read.
      zh: 这些命令只读取数据。
  - id: keep-jobs
    title:
      en: Keep finished Jobs for longer
      zh: 让已结束的 Job 保留更久
    say:
      en: Raise the CronJob's history limit, and remove the TTL of a Job that you want to keep. Either setting is enough to delete a Job, so check both, and change your manifests for future runs. The first command keeps five failed Jobs. For successful ones, set `successfulJobsHistoryLimit`.
      zh: 调高 CronJob 的历史上限，并去掉想保留的 Job 的 TTL。这两项设置中的任何一项都足以删除 Job，所以两项都要检查，并为以后的运行修改清单。第一条命令保留五个失败的 Job。对于成功的 Job，请设置 `successfulJobsHistoryLimit`。
    commands:
      - kubectl patch cronjob NAME -n NAMESPACE -p '{"spec":{"failedJobsHistoryLimit":5}}'
      - kubectl patch job NAME -n NAMESPACE -p '{"spec":{"ttlSecondsAfterFinished":null}}'
    risk:
      en: More objects stay in the cluster. Jobs and logs that were already deleted do not come back.
      zh: 集群中会留下更多对象。已被删除的 Job 和日志不会恢复。
  - id: set-ttl
    title:
      en: Give Jobs a time to live
      zh: 给 Job 设置存活时间
    say:
      en: Add the field to the manifest for new Jobs, and patch the existing ones. This value keeps a Job for a day after it finishes.
      zh: 对于新的 Job，把这个字段加入清单；对于已有的 Job，使用补丁。下面的值会让 Job 在结束后保留一天。
    commands:
      - kubectl patch job NAME -n NAMESPACE -p '{"spec":{"ttlSecondsAfterFinished":86400}}'
    manifest: |
      kind: Job
      spec:
        ttlSecondsAfterFinished: 86400
    risk:
      en: The TTL counts from the end of the Job, so a Job that finished longer ago is deleted at once, with its Pods and logs. If a GitOps tool or a pipeline applies a deleted Job's manifest again, the Job runs again, which can repeat a migration.
      zh: TTL 从 Job 结束时算起，所以结束时间更早的 Job 会连同 Pod 和日志被立即删除。如果 GitOps 工具或流水线再次应用已删除的 Job 的清单，Job 就会重新运行，数据迁移之类的任务可能因此重复执行。
  - id: limit-revisions
    title:
      en: Keep fewer old ReplicaSets
      zh: 减少保留的旧 ReplicaSet
    say:
      en: Lower the limit, and the Deployment controller deletes the oldest ReplicaSets beyond it. The running Pods are not restarted.
      zh: 调低上限之后，Deployment 控制器会删除超出上限的最旧的 ReplicaSet。正在运行的 Pod 不会重启。
    commands:
      - kubectl get replicasets -n NAMESPACE
      - kubectl patch deployment DEPLOYMENT -n NAMESPACE -p '{"spec":{"revisionHistoryLimit":2}}'
    risk:
      en: You can no longer roll back to a revision whose ReplicaSet was deleted.
      zh: ReplicaSet 被删除之后，你就无法再回滚到对应的版本。
  - id: stop-rejections
    title:
      en: Stop creating Pods that the kubelet rejects
      zh: 不再创建会被 kubelet 拒绝的 Pod
    say:
      en: The STATUS column has the kubelet's reason, such as `OutOfcpu` or `SysctlForbidden`. If the template sets `nodeName`, replace it with a `nodeSelector`, so that the scheduler checks the node first. Otherwise, remove the setting that the node refuses, or select nodes that allow it. Then [delete the Failed Pods](cleanup#fix-delete-finished).
      zh: STATUS 列显示 kubelet 给出的原因，例如 `OutOfcpu` 或 `SysctlForbidden`。如果模板设置了 `nodeName`，请改用 `nodeSelector`，让调度器先检查节点。否则，请去掉节点拒绝的设置，或者选择允许该设置的节点。然后[删除 Failed 的 Pod](cleanup#fix-delete-finished)。
    commands:
      - kubectl get pods -n NAMESPACE --field-selector=status.phase=Failed
    risk:
      en: Changing the template starts a rollout, and the new Pods stay Pending if no selected node has room. Until they are available, the old ReplicaSet can keep creating Pods that fail. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 修改模板会触发上线；如果选中的节点都放不下，新的 Pod 会一直 Pending。在它们可用之前，旧的 ReplicaSet 可能继续创建会失败的 Pod。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: delete-finished
    title:
      en: Delete finished Pods and Jobs now
      zh: 立即删除已结束的 Pod 和 Job
    say:
      en: The first two commands list and delete the Failed Pods, which include the Evicted ones. The third deletes the Jobs that have exactly one successful Pod, together with their Pods.
      zh: 前两条命令列出并删除 Failed 的 Pod，其中包括被驱逐的 Pod。第三条命令删除恰好有一个成功 Pod 的 Job，连同它们的 Pod。
    commands:
      - kubectl get pods -n NAMESPACE --field-selector=status.phase=Failed
      - kubectl delete pods -n NAMESPACE --field-selector=status.phase=Failed
      - kubectl delete jobs -n NAMESPACE --field-selector=status.successful=1
    risk:
      en: You lose the logs and the recorded reasons for the failures. The third command also matches an unfinished Job that needs several completions and has one so far. If a GitOps tool or a pipeline applies a deleted Job's manifest again, the Job runs again, which can repeat a migration.
      zh: 日志和记录下来的失败原因都会丢失。如果某个 Job 需要完成多次而目前只完成了一次，第三条命令也会删除它。如果 GitOps 工具或流水线再次应用已删除的 Job 的清单，Job 就会重新运行，数据迁移之类的任务可能因此重复执行。
steps:
  1:
    en: The Job `import` has finished, and its stopped Pod only holds the logs. The garbage collector never deletes this Job, because it looks at neither age nor status. It deletes only objects whose owners are gone or being deleted, and this Job has no owner.
    zh: Job `import` 已经结束，它那个已停止的 Pod 只用来保存日志。垃圾收集器永远不会删除这个 Job，因为它既不看存在时长，也不看状态。它只删除属主已经消失或正在被删除的对象，而这个 Job 没有属主。
  3:
    en: The Job `migrate` has a *time to live* (TTL) of 60 seconds in `ttlSecondsAfterFinished`, which starts when the Job succeeds or fails. When it expires, the TTL controller deletes the Job in the foreground. The garbage collector deletes its Pod, and **the logs go with it**. A TTL of `0` does not turn this off, but deletes the Job as soon as it finishes.
    zh: Job `migrate` 通过 `ttlSecondsAfterFinished` 设置了 60 秒的*存活时间*（TTL），从 Job 成功或失败时开始计时。TTL 到期后，TTL 控制器以前台方式删除 Job。垃圾收集器删除它的 Pod，**日志也随之消失**。TTL 为 `0` 并不是关闭清理，而是 Job 一结束就删除它。
  6:
    en: By default, `successfulJobsHistoryLimit` is 3 and `failedJobsHistoryLimit` is 1. When Wednesday's run fails, the CronJob deletes Tuesday's failed Job, so the logs of the earlier failure are gone. Monday's Job stays, because successful Jobs are counted separately.
    zh: 默认情况下，`successfulJobsHistoryLimit` 为 3，`failedJobsHistoryLimit` 为 1。周三的运行失败后，CronJob 会删除周二失败的 Job，所以较早那次失败的日志没有了。周一的 Job 还在，因为成功的 Job 是单独计数的。
  7:
    en: A Deployment keeps the ReplicaSets of old versions, so that you can roll back. Its `revisionHistoryLimit` counts only the old ones, and is 10 by default. In this example, the limit is 1, and a new image replaces `web-v2`.
    zh: Deployment 会保留旧版本的 ReplicaSet，以便回滚。它的 `revisionHistoryLimit` 只统计旧的 ReplicaSet，默认为 10。在这个例子中，上限为 1，一个新镜像将取代 `web-v2`。
  8:
    en: After the rollout, the Deployment keeps `web-v2` without Pods, and deletes the older `web-v1`. You can no longer roll back to `web-v1`.
    zh: 上线之后，Deployment 保留不带 Pod 的 `web-v2`，并删除更旧的 `web-v1`。你再也无法回滚到 `web-v1` 了。
  9:
    en: When a node runs short of memory, its kubelet stops a Pod such as `api-a`, and marks it as Failed with the reason `Evicted`. The Pod's owner still exists, so the garbage collector keeps the Pod object.
    zh: 节点内存不足时，它的 kubelet 会停止 `api-a` 这样的 Pod，并把它标记为 Failed，原因为 `Evicted`。这个 Pod 的属主仍然存在，所以垃圾收集器会保留 Pod 对象。
  11: null
sections:
  - id: kubelet-cleanup
    heading:
      en: The kubelet cleans up nodes, not objects
      zh: kubelet 清理的是节点，而不是对象
    say:
      - en: The kubelet's garbage collection is another mechanism. It removes unused images and dead containers from a node, but it does not delete finished Jobs or Pods from the API.
        zh: kubelet 的垃圾收集是另一种机制。它清理节点上不再使用的镜像和已终止的容器，但不会从 API 中删除已结束的 Job 或 Pod。
related: [jobs, evictions, rollout]
gallery: [job-ttl]
incident: certificate
