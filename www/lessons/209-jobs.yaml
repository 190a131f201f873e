# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
controllers: [garbagecollector, kubelet, job]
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
    en: The Pods that a Job leaves behind
    zh: Job 遗留的 Pod
  question:
    en: My program deleted a Job. Why are its Pods still there?
    zh: 我的程序删除了 Job，它的 Pod 为什么还在？
  show: [status]
  steps:
    - say:
        en: The Job created `report-a`. A script added `upload`, and made the Job its owner too. First, delete the Job with kubectl.
        zh: Job 创建了 `report-a`。一个脚本又添加了 `upload`，并把它的属主也设为这个 Job。先用 kubectl 删除 Job。
      options:
        - label: { en: Delete it with kubectl, zh: 用 kubectl 删除 }
          on: Job shop/report
          after: 1s
          kubectl: kubectl delete job report
          steps:
            - at: terminating Pod shop/upload
              say:
                en: "The Job is gone, and the collector deletes both Pods. kubectl asked for that: it always sends a `propagationPolicy`, by default `Background`."
                zh: Job 消失了，垃圾收集器删除了两个 Pod。这是 kubectl 要求的：它总会发送 `propagationPolicy`，默认值为 `Background`。
    - say:
        en: Here is the same Job again. The Go library client-go sends no policy unless you set one, so the API server uses the default for the kind. Delete it that way.
        zh: 还是同一个 Job。Go 语言的 client-go 库只有在你设置了策略时才会发送它，否则 API 服务器使用该类别的默认策略。请用这种方式删除它。
      options:
        - label: &library { en: Delete it with client-go, zh: 用 client-go 删除 }
          on: Job shop/report
          after: 1s
          command: &call jobs.Delete(ctx, "report", metav1.DeleteOptions{})
          actions: &withoutPolicy [{ delete: { kind: Job, namespace: shop, name: report } }]
          steps:
            - at: terminating Job shop/report
              ask:
                en: This time the Job is Terminating, with a finalizer that you did not ask for. Which objects will disappear?
                zh: 这一次 Job 处于 Terminating 状态，还带上了一个你并没有要求的 Finalizer。哪些对象会消失？
              all: removed
              choices:
                - value: Job shop/report
                  why:
                    en: The collector removes the `orphan` finalizer as soon as no Pod refers to the Job.
                    zh: 一旦没有 Pod 再引用这个 Job，垃圾收集器就会移除 `orphan` Finalizer。
                - value: Pod shop/report-a
                  why:
                    en: "`orphan` makes the collector remove this Pod's reference, although the Job created the Pod."
                    zh: "`orphan` 会让垃圾收集器移除这个 Pod 的引用，即使它是由 Job 创建的。"
                - value: Pod shop/upload
                  why:
                    en: Orphaning applies to every dependent, so `upload` also loses only its reference.
                    zh: 孤立作用于所有依赖对象，所以 `upload` 同样只是失去引用。
              why:
                en: The default policy for a Job is `Orphan`.
                zh: Job 的默认删除策略是 `Orphan`。
            - at: end
              say:
                en: Both Pods run on without an owner. Jobs and ReplicationControllers keep this old default for compatibility. For other kinds, it is `Background`.
                zh: 两个 Pod 没了属主，继续运行。为了保持兼容，Job 和 ReplicationController 沿用了这个旧的默认值，其他类别的默认值都是 `Background`。
    - say:
        en: So always set a policy. Suppose that your program must also know when the Pods have stopped. Start again, and ask for `Foreground`.
        zh: 所以一定要设置删除策略。假设你的程序还需要知道 Pod 何时停止。请重新开始，这次指定 `Foreground`。
      options:
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          on: Job shop/report
          after: 1s
          kubectl: kubectl delete job report --cascade=foreground --wait=false
    - at: terminating Pod shop/upload
      ask:
        en: "The collector deletes both Pods. An owner waits only for thick arrows, which have `blockOwnerDeletion: true`. When does the Job disappear?"
        zh: "垃圾收集器删除了两个 Pod。属主只等待粗箭头，也就是带有 `blockOwnerDeletion: true` 的引用。Job 何时消失？"
      time: removed Job shop/report
      choices:
        - value: 1s
          label: { en: Now, zh: 现在 }
          why:
            en: A Terminating dependent still blocks. `report-a` has to be gone.
            zh: Terminating 的依赖对象仍然会造成阻塞，必须等 `report-a` 消失。
        - value: 31s
          label: { en: In 30 seconds, zh: 30 秒后 }
        - value: 61s
          label: { en: In 60 seconds, zh: 60 秒后 }
          why:
            en: That is when `upload` stops. The class *waiting* gets a dependent deleted, but only a thick arrow makes the owner wait.
            zh: 那是 `upload` 停止的时间。*等待中*这个分类只会让依赖对象被删除，只有粗箭头才会让属主等待。
      why:
        en: Only `report-a` blocks the Job.
        zh: 只有 `report-a` 会阻塞 Job。
    - say:
        en: The Job controller sets `blockOwnerDeletion` on its own Pods. The script left the field out, and its default is `false`.
        zh: Job 控制器会给自己的 Pod 设置 `blockOwnerDeletion`。脚本没有写这个字段，而它的默认值是 `false`。
      options:
        - label: { en: Wait 30 seconds, zh: 等待 30 秒 }
    - at: removed Job shop/report
      say:
        en: "`report-a` has stopped, and the Job is gone. Your program would now start the next run, **while `upload` is still stopping**."
        zh: "`report-a` 已经停止，Job 也消失了。你的程序此时会开始下一轮，**而 `upload` 还没有停下来**。"
      options:
        - label: { en: Wait 30 seconds, zh: 等待 30 秒 }
    - at: end
      say:
        en: Set a policy whenever a program deletes a Job. Foreground deletion deletes all dependents, but waits only for the blocking ones.
        zh: 程序删除 Job 时，一定要设置删除策略。前台删除会删除所有依赖对象，但只等待其中会造成阻塞的那些。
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
      - say: { en: Both Pods run until you delete the Job, zh: 在你删除 Job 之前，两个 Pod 一直运行 }
        never: terminating Pod *
        before: request Job shop/report (delete)
        why:
          en: Your program knows only the Job. Its deletion has to remove the Pods.
          zh: 你的程序只知道这个 Job，必须由它的删除来移除 Pod。
      - say: { en: No other Pod is created, zh: 没有创建其他 Pod }
        never: created Pod *
        why:
          en: The Job lost its Pod while it was still active, so it started another.
          zh: Job 在仍然活跃时失去了自己的 Pod，于是又启动了一个。
      - say: { en: You delete no Pod yourself, zh: 没有亲手删除 Pod }
        never: request Pod * (delete)
        why:
          en: Your program knows only the Job. Let the collector find the Pods.
          zh: 你的程序只知道 Job。请让垃圾收集器去找 Pod。
      - say: { en: You do not edit the Job, zh: 你没有修改 Job }
        never: request Job shop/report (patch)
        why:
          en: Your program would have to watch the Pods to know when to remove a finalizer. The collector can do that.
          zh: 要知道何时移除 Finalizer，你的程序就得自己监视这些 Pod。垃圾收集器可以代劳。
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
