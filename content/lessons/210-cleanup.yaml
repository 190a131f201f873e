# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - &import
    apiVersion: batch/v1
    kind: Job
    metadata: &importMetadata { name: import, namespace: shop, uid: a1f3 }
    spec:
      template: &template
        spec: &pod { nodeName: node-1, restartPolicy: Never, containers: [{ name: main, image: busybox }] }
    status: { succeeded: 1, conditions: [{ type: Complete, status: "True" }] }
  - &importPod
    apiVersion: v1
    kind: Pod
    metadata:
      name: import-a
      namespace: shop
      ownerReferences: [{ apiVersion: batch/v1, kind: Job, name: import, uid: a1f3, controller: true, blockOwnerDeletion: true }]
    spec: *pod
    status: { phase: Succeeded }
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: migrate, namespace: shop, uid: b27c }
    spec: { backoffLimit: 0, ttlSecondsAfterFinished: 60, template: *template }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: migrate-a
      namespace: shop
      finalizers: [batch.kubernetes.io/job-tracking]
      ownerReferences: [{ apiVersion: batch/v1, kind: Job, name: migrate, uid: b27c, controller: true, blockOwnerDeletion: true }]
    spec: *pod
    status: { phase: Running }

lesson:
  title:
    en: What cleans up finished objects
    zh: 谁来清理已结束的对象
  question:
    en: Why do finished Jobs and Pods pile up, or vanish with their logs?
    zh: 已结束的 Job 和 Pod 为什么越积越多，或者连同日志一起消失？
  show: [status]
  hide: [Pod shop/web-*, legend, finalizers]
  steps:
    - heading: { en: What happens to a finished Job, zh: 已结束的 Job 会怎样 }
      ask:
        en: A *Job* runs Pods until their work is done. The Job `import` has finished, and has no owner. Its Pod has stopped, and only holds the logs. When does the garbage collector delete the Job?
        zh: "*Job* 会运行 Pod，直到它们的工作完成。Job `import` 已经结束，也没有属主。它的 Pod 已经停止，只是保存着日志。垃圾收集器何时删除这个 Job？"
      time: removed Job shop/import
      choices:
        - value: 1h
          label: { en: After an hour, zh: 一小时后 }
          why:
            en: A Job has no default lifetime.
            zh: Job 没有默认的存活时间。
        - value: 24h
          label: { en: After a day, zh: 一天后 }
          why:
            en: The collector does not look at an object's age or status.
            zh: 垃圾收集器不看对象的存在时长，也不看它的状态。
        - value: never
          label: { en: Never, zh: 永远不会 }
      why:
        en: Finished is not the same as garbage. The collector deletes only objects whose owners are gone or being deleted, and this Job has no owner.
        zh: 已结束不等于是垃圾。垃圾收集器只删除属主已经消失或正在被删除的对象，而这个 Job 没有属主。
    - at: end
      pin: &ttl { Job shop/migrate: spec.ttlSecondsAfterFinished }
      ask:
        en: "The Job `migrate` has a *time to live* (TTL): `ttlSecondsAfterFinished: 60`. It will fail in 30 seconds. When does it disappear?"
        zh: "Job `migrate` 设置了*存活时间*（TTL）：`ttlSecondsAfterFinished: 60`。它将在 30 秒后失败。它何时消失？"
      assert: [{ has: [{ ref: Job shop/migrate, with: { spec: { ttlSecondsAfterFinished: 60 } } }] }]
      options:
        - label: { en: Let it fail, zh: 让它失败 }
          actions:
            - { at: 30s, patch: { kind: Pod, namespace: shop, name: migrate-a, type: merge, subresource: status, status: { phase: Failed } } }
      time: removed Job shop/migrate
      choices:
        - value: 60s
          label: { en: In 60 seconds, zh: 60 秒后 }
          why:
            en: The TTL starts only when the Job finishes.
            zh: TTL 要等 Job 结束才开始计时。
        - value: 90s
          label: { en: In 90 seconds, zh: 90 秒后 }
        - value: never
          label: { en: "Never, because it failed", zh: 永远不会，因为它失败了 }
          why:
            en: A failed Job has finished too.
            zh: 失败的 Job 同样算是已结束。
      why:
        en: The *TTL controller* deletes a Job that long after it succeeds or fails.
        zh: Job 无论成功还是失败，*TTL 控制器*都会在经过这段时间后删除它。
    - at: removed Job shop/migrate
      pin: *ttl
      timeline: { lanes: [Job shop/import, Job shop/migrate, Pod shop/migrate-a], alone: true }
      say:
        en: A finished Job stays, unless it has a time to live (TTL) in `ttlSecondsAfterFinished`. When that expires, the TTL controller deletes the Job in the foreground. The garbage collector deletes its Pod, and **the logs go with it**. A TTL of `0` does not turn this off, but deletes the Job as soon as it finishes.
        zh: 已结束的 Job 会一直保留，除非它通过 `ttlSecondsAfterFinished` 设置了存活时间（TTL）。TTL 到期后，TTL 控制器以前台方式删除 Job。垃圾收集器删除它的 Pod，**日志也随之消失**。TTL 为 `0` 并不是关闭清理，而是 Job 一结束就删除它。
      assert:
        - { happens: finalizerAdded Job shop/migrate (foregroundDeletion) }
        - { happens: removed Pod shop/migrate-a }
      options:
        - label: { en: Show a CronJob, zh: 查看一个 CronJob }
          set:
            actions: null
            objects:
              - &backup
                apiVersion: batch/v1
                kind: CronJob
                metadata: &backupMetadata { name: backup, namespace: shop, uid: c9d4 }
                spec: { successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 }
              - apiVersion: batch/v1
                kind: Job
                metadata:
                  name: mon
                  namespace: shop
                  uid: d1
                  ownerReferences: &scheduled
                    - { apiVersion: batch/v1, kind: CronJob, name: backup, uid: c9d4, controller: true, blockOwnerDeletion: true }
                spec: &once { backoffLimit: 0, template: *template }
                status: { startTime: "2020-01-06T03:00:00Z", succeeded: 1, conditions: [{ type: Complete, status: "True" }] }
              - apiVersion: v1
                kind: Pod
                metadata:
                  name: mon-a
                  namespace: shop
                  ownerReferences: [{ apiVersion: batch/v1, kind: Job, name: mon, uid: d1, controller: true, blockOwnerDeletion: true }]
                spec: *pod
                status: { phase: Succeeded }
              - &tue
                apiVersion: batch/v1
                kind: Job
                metadata: &tueMetadata { name: tue, namespace: shop, uid: d2, ownerReferences: *scheduled }
                spec: *once
                status: { startTime: "2020-01-07T03:00:00Z", failed: 1, conditions: [{ type: Failed, status: "True" }] }
              - &tuePod
                apiVersion: v1
                kind: Pod
                metadata:
                  name: tue-a
                  namespace: shop
                  ownerReferences: [{ apiVersion: batch/v1, kind: Job, name: tue, uid: d2, controller: true, blockOwnerDeletion: true }]
                spec: *pod
                status: { phase: Failed }
              - &wed
                apiVersion: batch/v1
                kind: Job
                metadata: { name: wed, namespace: shop, uid: d3, ownerReferences: *scheduled }
                spec: *once
                status: { startTime: "2020-01-08T03:00:00Z" }
              - &wedPod
                apiVersion: v1
                kind: Pod
                metadata:
                  name: wed-a
                  namespace: shop
                  finalizers: [batch.kubernetes.io/job-tracking]
                  ownerReferences: [{ apiVersion: batch/v1, kind: Job, name: wed, uid: d3, controller: true, blockOwnerDeletion: true }]
                spec: *pod
                status: { phase: Running }
    - heading: { en: Owners keep a limited history, zh: 属主只保留有限的历史 }
      timeline: []
      say:
        en: Other objects are cleaned up by number instead of by age. A CronJob creates a Job on a schedule, and keeps only some of the finished ones.
        zh: 另一些对象按数量而不是按时间清理。CronJob 按计划创建 Job，已结束的 Job 它只保留一部分。
    - ask:
        en: This CronJob has the default settings, and its Jobs have no TTL. Monday's run succeeded, and Tuesday's failed. Now Wednesday's fails too. Which Jobs disappear?
        zh: 这个 CronJob 使用默认设置，它的 Job 都没有 TTL。周一的运行成功了，周二的失败了。现在周三的也失败了。哪些 Job 会消失？
      options:
        - label: { en: Let it fail, zh: 让它失败 }
          after: 1s
          actions:
            - patch: &wedFails { kind: Pod, namespace: shop, name: wed-a, type: merge, subresource: status, status: { phase: Failed } }
      all: removed Job *
      choices:
        - value: Job shop/mon
          why:
            en: It is the oldest, but successful Jobs are counted separately.
            zh: 它虽然最旧，但成功的 Job 是单独计数的。
        - value: Job shop/tue
          why:
            en: Only the newest failed Job is kept, and that is now `wed`.
            zh: 失败的 Job 只保留最新的一个，而现在最新的是 `wed`。
        - value: Job shop/wed
          why:
            en: The CronJob controller deletes the oldest Jobs first.
            zh: CronJob 控制器先删除最旧的 Job。
      why:
        en: By default, `successfulJobsHistoryLimit` is 3 and `failedJobsHistoryLimit` is 1.
        zh: 默认情况下，`successfulJobsHistoryLimit` 为 3，`failedJobsHistoryLimit` 为 1。
    - at: removed Pod shop/tue-a
      pin: { CronJob shop/backup: [spec.successfulJobsHistoryLimit, spec.failedJobsHistoryLimit] }
      say:
        en: By default, a CronJob keeps only its latest failed Job, so the logs of the earlier failure are gone.
        zh: 默认情况下，CronJob 只保留最近一个失败的 Job，所以较早那次失败的日志没有了。
      options:
        - label: { en: Show a Deployment, zh: 查看一个 Deployment }
          set:
            actions: null
            objects:
              - apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web, namespace: shop, uid: e5 }
                spec:
                  revisionHistoryLimit: 1
                  selector: &selector { matchLabels: &web { app: web } }
                  template: &v2 { metadata: { labels: *web }, spec: { containers: [{ name: web, image: "web:v2" }] } }
              - apiVersion: apps/v1
                kind: ReplicaSet
                metadata:
                  name: web-v1
                  namespace: shop
                  labels: *web
                  annotations: { deployment.kubernetes.io/revision: "1" }
                  ownerReferences: &deployed
                    - { apiVersion: apps/v1, kind: Deployment, name: web, uid: e5, controller: true, blockOwnerDeletion: true }
                spec:
                  replicas: 0
                  selector: *selector
                  template: { metadata: { labels: *web }, spec: { containers: [{ name: web, image: "web:v1" }] } }
              - apiVersion: apps/v1
                kind: ReplicaSet
                metadata:
                  name: web-v2
                  namespace: shop
                  labels: *web
                  annotations: { deployment.kubernetes.io/revision: "2" }
                  ownerReferences: *deployed
                spec: { replicas: 1, selector: *selector, template: *v2 }
    - at: 10s
      pin: &history { Deployment shop/web: spec.revisionHistoryLimit }
      ask:
        en: "A Deployment keeps the ReplicaSets of old versions, so that you can roll back. This one runs `web-v2`, and has `revisionHistoryLimit: 1`. (Its Pods are not drawn.) You roll out a new image. Which ReplicaSets disappear?"
        zh: "Deployment 会保留旧版本的 ReplicaSet，以便回滚。这个 Deployment 正在运行 `web-v2`，并设置了 `revisionHistoryLimit: 1`。（图中省略了它的 Pod。）你发布一个新镜像，哪些 ReplicaSet 会消失？"
      options:
        - label: { en: Roll out a new image, zh: 发布新镜像 }
          kubectl: kubectl set image deployment/web web=web:v3
      all: removed ReplicaSet *
      choices:
        - value: ReplicaSet shop/web-v1
          why:
            en: There are now two old ReplicaSets, and this is the older one.
            zh: 现在有两个旧的 ReplicaSet，而它是较旧的那个。
        - value: ReplicaSet shop/web-v2
          why:
            en: The limit counts only old ReplicaSets, not the current one.
            zh: 这个上限只统计旧的 ReplicaSet，不包括当前的那个。
      why:
        en: The Deployment controller deletes the oldest ReplicaSets beyond the limit, which is 10 by default. You can no longer roll back to `web-v1`.
        zh: Deployment 控制器会删除超出上限的最旧的 ReplicaSet，上限默认为 10。你再也无法回滚到 `web-v1` 了。
    - at: 20s
      pin: *history
      say:
        en: "`revisionHistoryLimit` bounds a Deployment's history. After the rollout, it keeps `web-v2` without Pods, and deletes the older `web-v1`."
        zh: "`revisionHistoryLimit` 限制 Deployment 的历史长度。上线之后，它保留不带 Pod 的 `web-v2`，并删除更旧的 `web-v1`。"
      options:
        - label: { en: Show a ReplicaSet, zh: 查看一个 ReplicaSet }
          set:
            actions: null
            objects:
              - apiVersion: apps/v1
                kind: ReplicaSet
                metadata: { name: api, namespace: shop, uid: f6 }
                spec:
                  replicas: 1
                  selector: { matchLabels: &api { app: api } }
                  template: { metadata: { labels: *api }, spec: { nodeName: node-1, containers: &apiContainers [{ name: api, image: "api:v1" }] } }
              - apiVersion: v1
                kind: Pod
                metadata:
                  name: api-a
                  namespace: shop
                  labels: *api
                  ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: api, uid: f6, controller: true, blockOwnerDeletion: true }]
                spec: { nodeName: node-1, containers: *apiContainers }
                status: { phase: Running }
    - heading: { en: Failed and Evicted Pods, zh: 失败的 Pod 和被驱逐的 Pod }
      pin: &reason { Pod shop/api-a: status.reason }
      ask:
        en: In a small cluster, a node runs short of memory. Its kubelet stops `api-a`, which belongs to a ReplicaSet, and marks it as Failed with the reason `Evicted`. When is the Pod object deleted?
        zh: 在一个小集群中，某个节点内存不足。它的 kubelet 停止了属于某个 ReplicaSet 的 `api-a`，并把它标记为 Failed，原因为 `Evicted`。这个 Pod 对象何时被删除？
      options:
        - label: { en: Let the kubelet evict it, zh: 让 kubelet 驱逐它 }
          after: 1s
          actions:
            - patch: { kind: Pod, namespace: shop, name: api-a, type: merge, subresource: status, status: { phase: Failed, reason: Evicted } }
      time: removed Pod shop/api-a
      choices:
        - value: 2s
          label: { en: When it is replaced, zh: 被替换时 }
          why:
            en: The ReplicaSet controller ignores finished Pods. It neither counts nor deletes them.
            zh: ReplicaSet 控制器会忽略已结束的 Pod，既不统计，也不删除。
        - value: 1h
          label: { en: After an hour, zh: 一小时后 }
          why:
            en: Finished Pods have no time to live.
            zh: 已结束的 Pod 没有存活时间。
        - value: never
          label: { en: It stays indefinitely, zh: 它会一直保留 }
      why:
        en: Its owner still exists, so the garbage collector keeps it too.
        zh: 它的属主仍然存在，所以垃圾收集器也会保留它。
    - pin: *reason
      at: 1h
      timeline: [Pod shop/api-*]
      say:
        en: A ReplicaSet replaces a Failed Pod, but does not delete it. Another controller, *PodGC*, deletes finished Pods only when the cluster has more than `--terminated-pod-gc-threshold`, which is `12500` by default. It deletes just the excess, starting with Evicted Pods and then the oldest.
        zh: ReplicaSet 会替换 Failed 的 Pod，但不会删除它。只有当集群中已结束的 Pod 超过 `--terminated-pod-gc-threshold`（默认为 `12500`）时，另一个控制器 *PodGC* 才会清理它们。它只删除超出的部分，先删被驱逐的，再删最旧的。
      assert:
        - { keeps: [Pod shop/api-a] }
        - { has: [{ ref: Pod shop/api-*, count: 1, with: { status: { phase: Running } } }] }
    - pictureOf: 3
      say:
        en: "**Recap.** A finished object stays until a TTL, its owner's history limit or PodGC deletes it, and the garbage collector then deletes its dependents. The kubelet's garbage collection is another mechanism: it removes unused images and dead containers from a node, not objects from the API."
        zh: "**小结。** 已结束的对象会一直保留，直到 TTL、属主的历史上限或 PodGC 将其删除，随后垃圾收集器删除它的依赖对象。kubelet 的垃圾收集是另一种机制：它清理的是节点上不再使用的镜像和已终止的容器，而不是 API 中的对象。"
  challenge:
    task:
      en: "`wed` will fail in a minute, and you need the logs of both failures. Nobody needs `import` any more. Keep those logs and get rid of `import`, but delete nothing yourself."
      zh: "`wed` 将在一分钟后失败，而两次失败的日志你都需要。`import` 已经没有人需要了。请保留这些日志，并清理掉 `import`，但不要亲手删除任何对象。"
    wait: 1m
    startAt: 1s
    set:
      objects: [*backup, *tue, *tuePod, *wed, *wedPod, *import, *importPod]
      actions: [{ at: 1m, patch: *wedFails }]
    moves:
      - name: limit
        label: { en: "Set `failedJobsHistoryLimit: 3`", zh: "设置 `failedJobsHistoryLimit: 3`" }
        on: CronJob shop/backup
        kubectl: kubectl patch cronjob backup -p '{"spec":{"failedJobsHistoryLimit":3}}'
      - name: extend
        label: { en: Set a TTL of a week, zh: 把 TTL 设为一周 }
        on: Job shop/tue
        kubectl: kubectl patch job tue -p '{"spec":{"ttlSecondsAfterFinished":604800}}'
      - name: expire
        label: { en: Set a TTL of 0, zh: 把 TTL 设为 0 }
        on: Job shop/import
        kubectl: kubectl patch job import -p '{"spec":{"ttlSecondsAfterFinished":0}}'
    allow: { change: [CronJob shop/backup, Job shop/*], lose: [Job shop/import, Pod shop/import-a] }
    goals:
      - say: { en: "`wed` has failed", zh: "`wed` 已经失败" }
        has: [{ ref: Job shop/wed, with: { status: { conditions: [{ type: Failed }] } } }]
      - say: { en: "`tue`, `wed` and their Pods remain", zh: "`tue`、`wed` 及其 Pod 都还在" }
        keeps: [Job shop/tue, Pod shop/tue-a, Job shop/wed, Pod shop/wed-a]
        why:
          en: You lose logs that you need. A Job stays only while neither a history limit nor a TTL deletes it.
          zh: 你需要的日志保不住了。只有历史上限和 TTL 都不删除它，Job 才会保留。
      - say: { en: "`import` and its Pod are gone", zh: "`import` 及其 Pod 都已消失" }
        expect:
          - { ref: Job shop/import, fate: deleted }
          - { ref: Pod shop/import-a, fate: deleted }
    hint:
      en: Which controller would delete `tue`, and which setting does that controller read? `import` has no owner, so no history limit applies to it.
      zh: 哪个控制器会删除 `tue`？它读取的是哪项设置？`import` 没有属主，所以历史上限对它不起作用。
    why:
      en: A TTL and a history limit are independent, and either one is enough to delete a Job. A TTL counts from the end of the Job, so adding one can delete an old Job and its logs at once.
      zh: TTL 和历史上限互不相干，任何一个都足以删除 Job。TTL 从 Job 结束时算起，所以给旧的 Job 加上 TTL，可能会立即删除它和它的日志。
    right:
      - [limit, expire, wait]
    wrong:
      - do: [extend, expire, wait]
        why:
          en: A TTL does not protect a Job. The CronJob controller ignores it, and applied its own limit.
          zh: TTL 并不能保护 Job。CronJob 控制器不理会它，只按自己的上限行事。
      - [limit, kubectl delete job import, wait]
      - [expire, wait]
