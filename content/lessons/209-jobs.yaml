# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: report, namespace: shop, uid: a1f3 }
    spec:
      manualSelector: true
      selector: { matchLabels: { job: report } }
      template:
        metadata: { labels: { job: report } }
        spec: &pod { nodeName: node-1, restartPolicy: Never, containers: [{ name: report, image: busybox }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: report-a
      namespace: shop
      labels: { job: report }
      ownerReferences:
        - { apiVersion: batch/v1, kind: Job, name: report, uid: a1f3, controller: true, blockOwnerDeletion: true }
    spec: *pod
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: upload
      namespace: shop
      ownerReferences: [{ apiVersion: batch/v1, kind: Job, name: report, uid: a1f3 }]
    spec: { nodeName: node-1, terminationGracePeriodSeconds: 60, containers: [{ name: upload, image: busybox }] }
    status: *ready

lesson:
  title:
    en: Deleting a Job from a program
    zh: 在程序中删除 Job
  question:
    en: Why are a Job's Pods still there after I delete the Job?
    zh: 删除 Job 之后，它的 Pod 为什么还在？
  show: [status]
  steps:
    - heading: { en: A Job owns its Pods, zh: Job 是其 Pod 的属主 }
      say:
        en: A *Job* runs Pods until their work is done. This one created `report-a`. A script added `upload`, and made the Job its owner too.
        zh: "*Job* 负责运行 Pod，直到工作完成。这个 Job 创建了 `report-a`。一个脚本又添加了 `upload`，并把它的属主也设为这个 Job。"
    - ask:
        en: Your program deletes the Job with client-go, the Go library for Kubernetes, and sets no options. Which objects disappear?
        zh: 你的程序用 client-go（Kubernetes 的 Go 语言库）删除这个 Job，没有设置任何选项。哪些对象会消失？
      options:
        - label: &library { en: Delete it with client-go, zh: 用 client-go 删除 }
          after: 1s
          command: &call jobs.Delete(ctx, "report", metav1.DeleteOptions{})
          actions: &withoutPolicy [{ delete: { kind: Job, namespace: shop, name: report } }]
      all: removed
      choices:
        - value: Job shop/report
          why:
            en: The Job goes as soon as no Pod refers to it.
            zh: 一旦没有 Pod 再引用这个 Job，它就会消失。
        - value: Pod shop/report-a
          why:
            en: The collector only removes this Pod's reference, although the Job created the Pod.
            zh: 垃圾收集器只会移除这个 Pod 的引用，即使它是由 Job 创建的。
        - value: Pod shop/upload
          why:
            en: "`upload` also loses only its reference."
            zh: "`upload` 同样只是失去引用。"
      why:
        en: The request has no propagation policy, so the API server uses the default for the kind. For a Job, that is `Orphan`.
        zh: 请求中没有级联策略，所以 API 服务器使用该类别的默认策略。Job 的默认策略是 `Orphan`。
    - heading: { en: "By default, a Job's Pods are orphaned", zh: Job 的 Pod 默认会被孤立 }
      at: end
      say:
        en: Both Pods run on without an owner, because the policy was `Orphan`. Jobs and ReplicationControllers keep this old default for compatibility. For other kinds, it is `Background`.
        zh: 删除策略是 `Orphan`，所以两个 Pod 没了属主，继续运行。为了保持兼容，Job 和 ReplicationController 沿用了这个旧的默认值，其他类别的默认值都是 `Background`。
      assert: [{ has: [{ ref: Pod *, count: 2, with: { metadata: { ownerReferences: [], deletionTimestamp: null } } }] }]
    - say:
        en: Start again, and change the `propagationPolicy` of the request. The picture stops when the API server has handled it.
        zh: 重新开始，改变请求中的 `propagationPolicy`。画面停在 API 服务器刚处理完请求的那一刻。
      goals:
        - say: { en: The Job goes at once, zh: Job 立即消失 }
          happens: removed Job shop/report
      slider:
        label: "`propagationPolicy`"
        after: 1s
        at: request Job shop/report
        actions: [{ delete: { kind: Job, namespace: shop, name: report, propagationPolicy: $value } }]
        values:
          - value: none
            label: { en: Not set, zh: 未设置 }
            actions: *withoutPolicy
            say:
              en: The Job gets a finalizer that you did not ask for, `orphan`.
              zh: Job 带上了一个你并没有要求的 Finalizer：`orphan`。
            assert: [{ happens: finalizerAdded Job shop/report (orphan) }]
          - value: Background
            say:
              en: The collector will delete both Pods. kubectl always sends a policy, by default this one, so you never see the problem there.
              zh: 垃圾收集器随后会删除两个 Pod。kubectl 总会发送删除策略，默认就是这一种，所以用它时不会遇到这个问题。
            assert: [{ happens: removed Pod *, times: 2, at: ">= 0s" }]
          - value: Foreground
            say:
              en: The collector will delete both Pods, while `foregroundDeletion` keeps the Job.
              zh: 垃圾收集器随后会删除两个 Pod，在此期间 `foregroundDeletion` 会留住 Job。
            assert: [{ happens: terminating Pod *, times: 2, at: ">= 0s", before: removed Job shop/report }]
    - heading: { en: A program must choose a policy, zh: 程序必须选择删除策略 }
      say:
        en: So always set a policy. Suppose that your program starts the next run as soon as the Job is gone, and that runs must not overlap.
        zh: 所以一定要设置删除策略。假设 Job 一消失，你的程序就开始下一轮，而前后两轮不能重叠。
      options:
        - label: { en: Start again, zh: 重新开始 }
          set: { actions: null }
    - ask:
        en: "`report-a` takes 30 seconds to stop, and `upload` 60. You delete the Job in the foreground. When does it disappear?"
        zh: "`report-a` 需要 30 秒才能停止，`upload` 需要 60 秒。你以前台方式删除 Job。它何时消失？"
      assert:
        - { has: [{ ref: Pod shop/report-a, with: { spec: { terminationGracePeriodSeconds: 30 } } }] }
        - { has: [{ ref: Pod shop/upload, with: { spec: { terminationGracePeriodSeconds: 60 } } }] }
      options:
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          after: 1s
          kubectl: kubectl delete job report --cascade=foreground --wait=false
      time: removed Job shop/report
      choices:
        - value: 1s
          label: { en: At once, zh: 立即消失 }
          why:
            en: A Terminating dependent still blocks. `report-a` has to be gone.
            zh: Terminating 的依赖对象仍然会造成阻塞，必须等 `report-a` 消失。
        - value: 31s
          label: { en: In 30 seconds, zh: 30 秒后 }
        - value: 61s
          label: { en: In 60 seconds, zh: 60 秒后 }
          why:
            en: That is when `upload` stops, but its arrow is thin.
            zh: 那是 `upload` 停止的时间，但它的箭头是细线。
      why:
        en: "The collector deletes every dependent, but an owner waits only for thick arrows, which have `blockOwnerDeletion: true`."
        zh: "垃圾收集器会删除所有依赖对象，但属主只等待粗箭头，也就是带有 `blockOwnerDeletion: true` 的引用。"
    - heading: { en: An owner waits only for blocking references, zh: 属主只等待会造成阻塞的引用 }
      at: removed Job shop/report
      focus: [Pod shop/upload]
      say:
        en: The Job is gone, so the next run would start **while `upload` is still stopping**. The Job controller sets `blockOwnerDeletion` on its own Pods, but the script left it out.
        zh: Job 消失了，下一轮就会开始，**而 `upload` 还没有停下来**。Job 控制器会给自己的 Pod 设置 `blockOwnerDeletion`，脚本却没有写这个字段。
      assert: [{ has: [{ ref: Pod shop/upload }] }]
    - at: end
      pictureOf: 3
      say:
        en: "**Recap.** Set a policy whenever a program deletes a Job. Foreground deletion deletes all dependents, but waits only for the blocking ones."
        zh: "**小结。** 程序删除 Job 时，一定要设置删除策略。前台删除会删除所有依赖对象，但只等待其中会造成阻塞的那些。"
  challenge:
    task:
      en: The next run starts as soon as this Job is gone, and must not overlap with either Pod. Delete only the Job, so that it disappears last.
      zh: 这个 Job 一消失，下一轮就会开始，而且不能与任何一个 Pod 重叠。请只删除 Job，并让它最后消失。
    wait: 30s
    moves:
      - { name: library, label: *library, on: Job shop/report, command: *call, actions: *withoutPolicy }
      - name: block
        label: { en: "Set `blockOwnerDeletion: true`", zh: "设置 `blockOwnerDeletion: true`" }
        on: Pod *
        kubectl: kubectl patch pod $name --type=json -p '[{"op":"add","path":"/metadata/ownerReferences/0/blockOwnerDeletion","value":true}]'
    allow: { change: [Pod shop/*, Job shop/report (spec.suspend)], delete: [Job shop/report], lose: [Pod shop/*], owners: [Job shop/report] }
    goals:
      - say: { en: The Job and both Pods are gone, zh: Job 和两个 Pod 都已消失 }
        expect:
          - { ref: Job shop/report, fate: deleted }
          - { ref: Pod shop/report-a, fate: deleted }
          - { ref: Pod shop/upload, fate: deleted }
      - say: { en: "The Job outlasts `upload`", zh: "Job 比 `upload` 更晚消失" }
        never: removed Job shop/report
        before: removed Pod shop/upload
        why:
          en: The Job is gone while `upload` still exists.
          zh: Job 已经消失，而 `upload` 还在。
      - say: { en: "The Job outlasts `report-a`", zh: "Job 比 `report-a` 更晚消失" }
        never: removed Job shop/report
        before: removed Pod shop/report-a
        why:
          en: The Job is gone while `report-a` still exists.
          zh: Job 已经消失，而 `report-a` 仍然存在。
      - say: { en: No other Pod is created, zh: 没有创建其他 Pod }
        never: created Pod *
        why:
          en: The Job lost its Pod while it was still active, so it started another.
          zh: Job 在仍然活跃时失去了自己的 Pod，于是又启动了一个。
    hint:
      en: It takes both the right policy and the right kind of reference.
      zh: 删除策略和引用的类型都要选对。
    why:
      en: The Job outlasted both Pods. Foreground deletion ensures that for every blocking dependent that the collector has seen. It can miss one that was created just before the deletion.
      zh: Job 比两个 Pod 都更晚消失。对于垃圾收集器已经看到的每个阻塞性依赖对象，前台删除都能保证这一点。删除之前刚刚创建的依赖对象可能会被漏掉。
    right:
      - [block Pod shop/upload, kubectl delete job report --cascade=foreground --wait=false, wait, wait]
    wrong:
      - - kubectl patch job report --type=merge -p '{"metadata":{"finalizers":["example.com/hold"]}}'
        - kubectl delete job report --cascade=foreground
        - wait 2m
        - kubectl patch job report --type=merge -p '{"metadata":{"finalizers":[]}}'
      - do: [kubectl delete job report --cascade=foreground --wait=false, wait]
        why:
          en: The reference of `upload` does not block, so the Job waited only for `report-a`.
          zh: "`upload` 的引用不会造成阻塞，所以 Job 只等待了 `report-a`。"
      - do: [block Pod shop/upload, kubectl delete job report]
        why:
          en: "`blockOwnerDeletion` matters only in a foreground deletion."
          zh: "`blockOwnerDeletion` 只在前台删除时才起作用。"
      - do: [library]
        why:
          en: Without a policy, a Job orphans its Pods.
          zh: 不指定删除策略时，Job 会孤立它的 Pod。
      - - kubectl patch pod upload --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"x","uid":"x"}]}}'
        - wait 2m
        - kubectl delete job report --cascade=foreground
        - wait 2m
