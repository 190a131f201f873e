answer:
  en: The request probably had no `propagationPolicy`. For a Job, the API server then orphans the Pods, and they keep running. Set `Background`, as kubectl does, or `Foreground` to keep the Job until its Pods are gone.
  zh: 很可能是删除请求没有设置 `propagationPolicy`。对于 Job，API 服务器这时会孤立它的 Pod，它们会继续运行。请像 kubectl 那样设置 `Background`，或者设置 `Foreground`，把 Job 保留到它的 Pod 消失为止。
figure: 3
check:
  say:
    en: "A Pod with `<none>` under `OWNER` was orphaned:"
    zh: "`OWNER` 列为 `<none>` 的 Pod 已被孤立："
  command: kubectl get pods -n NAMESPACE -l job-name -o 'custom-columns=OBJECT:.metadata.name,OWNER:.metadata.ownerReferences[*].name'
cases:
  - id: no-policy
    question:
      en: Deleting a Job through the API does not delete its Pods
      zh: 通过 API 删除 Job 之后，Pod 没有被删除
    asked:
      en: [client-go delete job leaves pods running, Python client deletes the job but not the pod, propagationPolicy for jobs]
      zh: [client-go 删除 Job 后 Pod 还在, 程序删除 Job 后 Pod 一直运行]
    messages:
      # recorded
      - '«child pods are preserved by default» when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning'
    answer:
      en: A Job's default propagation policy is `Orphan`, and it applies whenever a request sets none. Set `propagationPolicy` to `Background` or `Foreground` in your program's delete options.
      zh: Job 的默认删除策略是 `Orphan`，只要请求没有指定策略就会使用它。请在程序的删除选项中把 `propagationPolicy` 设为 `Background` 或 `Foreground`。
    fix: set-policy
  - id: orphans
    question:
      en: How do I clean up the Pods of a Job that no longer exists?
      zh: Job 已经不存在了，如何清理它残留的 Pod？
    asked:
      en: [delete orphaned job pods]
      zh: [删除 Job 留下的孤儿 Pod]
    answer:
      en: Orphaned Pods have no owner, so the garbage collector leaves them alone. They keep their `job-name` label, by which you can delete them.
      zh: 被孤立的 Pod 没有属主，所以垃圾收集器不会处理它们。它们仍带有 `job-name` 标签，可以按这个标签删除。
    fix: delete-orphans
  - id: pod-returns
    question:
      en: I delete a Job's Pod, and it keeps coming back
      zh: 删除了 Job 的 Pod，它又被重新创建
    asked:
      en: [how to stop a running job without deleting it]
      zh: [如何停止正在运行的 Job]
    answer:
      en: An unfinished Job replaces a deleted Pod until it reaches its backoff limit. Suspend the Job to stop its Pods, or delete the Job itself.
      zh: 尚未结束的 Job 会替换被删除的 Pod，直到达到重试上限。请挂起 Job 来停止它的 Pod，或者删除 Job 本身。
    fix: suspend-job
  - id: overlap
    question:
      en: The Job is gone, but its Pods are still stopping when the next run starts
      zh: Job 已经消失，但下一轮开始时它的 Pod 还没停止
    asked:
      en: [wait for the pods when deleting a job]
      zh: [删除 Job 时等待 Pod 结束]
    answer:
      en: "A background deletion removes the Job at once, and its Pods afterwards. Delete it in the foreground, which waits for every Pod whose owner reference has `blockOwnerDeletion: true`."
      zh: "后台删除会立即移除 Job，之后才删除它的 Pod。请改用前台删除，它会等待属主引用带有 `blockOwnerDeletion: true` 的每个 Pod。"
    fix: delete-foreground
  - id: stuck
    question:
      en: My Job won't delete and is stuck in Terminating
      zh: Job 删不掉，一直处于 Terminating 状态
    answer:
      en: If the Job has the finalizer `foregroundDeletion`, it is waiting for a blocking dependent, usually a Pod that is still Terminating. Find that Pod and free it, and the Job goes too.
      zh: 如果 Job 带有 Finalizer `foregroundDeletion`，说明它在等待某个造成阻塞的依赖对象，通常是仍处于 Terminating 状态的 Pod。找到并放行这个 Pod，Job 也就会消失。
    fix: find-blockers
  - id: run-again
    question:
      en: How do I run a Job again when it already exists or its template is immutable?
      zh: Job 已经存在或模板不可修改，如何重新运行它？
    asked:
      en: [rerun or restart a job, job spec.template field is immutable]
      zh: [重新执行 Job, 更新 Job 的镜像报 field is immutable]
    messages:
      # recorded
      - '«jobs.batch» "load" «already exists»'
      # recorded, without the template
      - 'The «Job» "load" is invalid: «spec.template: Invalid value»: {…}: «field is immutable»'
    answer:
      en: A finished Job keeps its name, applying it again does not restart it, and its image cannot be changed. Delete it in the foreground and apply the manifest again, or give the new Job another name.
      zh: 已结束的 Job 仍然占用着名称，再次应用不会让它重新运行，它的镜像也不能修改。请以前台方式删除它并重新应用清单，或者给新的 Job 换一个名称。
    fix: delete-foreground
fixes:
  - id: find-blockers
    title:
      en: Find the Pods that a Job waits for
      zh: 找出 Job 在等待的 Pod
    say:
      en: A foreground deletion waits for each Pod that has the Job under `OWNER` and `true` under `BLOCKS`. The last column shows whether a finalizer holds that Pod.
      zh: 前台删除会等待 `OWNER` 列为该 Job 且 `BLOCKS` 列为 `true` 的每个 Pod。最后一列显示该 Pod 是否被 Finalizer 留住。
    commands:
      - kubectl get job NAME -n NAMESPACE -o jsonpath='{.metadata.finalizers}'
      - kubectl get pods -n NAMESPACE -o 'custom-columns=OBJECT:.metadata.name,OWNER:.metadata.ownerReferences[*].name,BLOCKS:.metadata.ownerReferences[*].blockOwnerDeletion,FINALIZERS:.metadata.finalizers'
    risk:
      en: The commands only read.
      zh: 这些命令只读取数据。
  - id: suspend-job
    title:
      en: Suspend the Job
      zh: 挂起 Job
    say:
      en: The Job controller deletes the running Pods, and creates no more until you set `suspend` to `false`.
      zh: Job 控制器会删除正在运行的 Pod，并且在你把 `suspend` 设为 `false` 之前不再创建新的 Pod。
    commands:
      - kubectl patch job NAME -n NAMESPACE -p '{"spec":{"suspend":true}}'
    risk:
      en: The running Pods lose their unsaved work and their logs. A resumed Job starts new Pods.
      zh: 正在运行的 Pod 会丢失尚未保存的工作和日志。Job 恢复后启动的是新的 Pod。
  - id: delete-foreground
    title:
      en: Delete the Job in the foreground before the next run
      zh: 在下一轮开始之前以前台方式删除 Job
    say:
      en: The first command returns when the Job and its blocking Pods are gone, and the second starts the next run. A program sets `propagationPolicy` to `Foreground`, and waits until the Job no longer exists.
      zh: 第一条命令会在 Job 及其造成阻塞的 Pod 都消失后返回，第二条命令开始下一轮。在程序中，请把 `propagationPolicy` 设为 `Foreground`，并等到 Job 不复存在。
    commands:
      - kubectl delete job NAME -n NAMESPACE --cascade=foreground
      - kubectl apply -f FILE
    risk:
      en: "The Pods' logs are lost, and a stuck Pod holds the Job indefinitely. The Job does not wait for a Pod that you added without `blockOwnerDeletion: true`."
      zh: "Pod 的日志会丢失，卡住的 Pod 还会无限期地拖住 Job。对于你自行添加且没有设置 `blockOwnerDeletion: true` 的 Pod，Job 不会等待。"
  - id: set-policy
    title:
      en: Send a propagation policy with every deletion
      zh: 每次删除都指定删除策略
    say:
      en: Make your program send these delete options. The command sends the same policy, which is kubectl's default.
      zh: 让你的程序发送下面的删除选项。这条命令发送的是同样的策略，它也是 kubectl 的默认值。
    commands:
      - kubectl delete job NAME -n NAMESPACE --cascade=background
    manifest: |
      apiVersion: v1
      kind: DeleteOptions
      propagationPolicy: Background
    risk:
      en: The Pods and their logs are deleted too. The Job disappears before its Pods have stopped, so a new run can overlap with them.
      zh: Pod 及其日志也会被删除。Job 会在 Pod 停止之前消失，所以新的一轮可能与它们重叠。
  - id: delete-orphans
    title:
      en: Delete the orphaned Pods
      zh: 删除被孤立的 Pod
    say:
      en: Use the name of the deleted Job as `NAME`. Nothing replaces these Pods.
      zh: 把已删除的 Job 的名称填入 `NAME`。这些 Pod 不会被重新创建。
    commands:
      - kubectl delete pods -n NAMESPACE -l job-name=NAME
    risk:
      en: Running work stops, and the logs are lost. The label also matches the Pods of a newer Job with the same name, so check the owners first.
      zh: 正在进行的工作会停止，日志也会丢失。这个标签还会匹配同名的新 Job 的 Pod，所以请先检查属主。
steps:
  2:
    en: A program deletes the Job with client-go, the Go library for Kubernetes, and sets no options. The request has no propagation policy, so the API server uses the default for the kind.
    zh: 某个程序用 client-go（Kubernetes 的 Go 语言库）删除这个 Job，没有设置任何选项。请求中没有删除策略，所以 API 服务器使用该类别的默认策略。
  3:
    en: For a Job, the default is `Orphan`, so both Pods run on without an owner. Jobs and ReplicationControllers keep this old default for compatibility. For other kinds, it is `Background`.
    zh: Job 的默认策略是 `Orphan`，所以两个 Pod 没了属主，继续运行。为了保持兼容，Job 和 ReplicationController 沿用了这个旧的默认值，其他类别的默认值都是 `Background`。
  4:
    en: The request's `propagationPolicy` decides what happens to the Pods. The figure shows the moment when the API server has handled the request.
    zh: 请求中的 `propagationPolicy` 决定了 Pod 的去留。图中是 API 服务器刚处理完请求的那一刻。
  5:
    en: A program should therefore always set a policy. If it starts the next run as soon as the Job is gone, and runs must not overlap, it needs `Foreground`.
    zh: 因此，程序应当始终指定删除策略。如果它在 Job 消失后立即开始下一轮，而前后两轮不能重叠，就需要使用 `Foreground`。
  6:
    en: "In a foreground deletion, the garbage collector deletes every dependent, but the owner waits only for references with `blockOwnerDeletion: true`, which are drawn as thick arrows. Here, `report-a` takes 30 seconds to stop, and `upload` takes 60."
    zh: "前台删除时，垃圾收集器会删除所有依赖对象，但属主只等待带有 `blockOwnerDeletion: true` 的引用，也就是图中的粗箭头。这里，`report-a` 需要 30 秒才能停止，`upload` 需要 60 秒。"
  7:
    en: The Job is gone after 30 seconds, so the next run would start **while `upload` is still stopping**. The Job controller sets `blockOwnerDeletion` on its own Pods, but the script left it out. Set it on every reference that the Job must wait for.
    zh: Job 在 30 秒后消失，下一轮就会开始，**而 `upload` 还没有停下来**。Job 控制器会给自己的 Pod 设置 `blockOwnerDeletion`，脚本却没有写这个字段。凡是 Job 必须等待的引用，都要设置它。
  8: null
related: [cleanup, cascade, pod-termination]
gallery: [orphan-deletion, foreground-deletion, blocking-references]
incident: orders
