answer:
  en: The garbage collector never scans for garbage. It learns about owners and dependents from a watch on each kind, so it misses objects of a kind that it cannot watch. A new CRD or a failing conversion webhook can cause this.
  zh: 垃圾收集器从不扫描垃圾。它通过监视每种资源来了解属主和依赖对象，所以无法监视的资源类型就会被漏掉。新安装的 CRD 或者出故障的转换 Webhook 都可能造成这种情况。
figure: 3
check:
  say:
    en: "First make sure that the object has owners, and that all are gone:"
    zh: 先确认对象有属主，而且属主都已消失：
  command: kubectl get KIND NAME -n NAMESPACE -o jsonpath='{.metadata.ownerReferences}'
cases:
  - id: stopped
    question:
      en: Garbage collection has stopped in the whole cluster
      zh: 整个集群的垃圾收集都不工作了
    asked:
      en:
        - Cascading deletion does not work
        - ReplicaSets stay after every Deployment that I delete
      zh:
        - 级联删除失效
        - 所有 Deployment 删除后 ReplicaSet 都还在
    answer:
      en: The collector runs in kube-controller-manager, so check that this is running. Before Kubernetes 1.32, one kind that could not be listed could also stop the collector for all kinds.
      zh: 垃圾收集器运行在 kube-controller-manager 中，请确认它在正常运行。在 Kubernetes 1.32 之前，只要有一种资源无法列举，垃圾收集器就可能对所有资源都停止工作。
    fix: test
  - id: one-kind
    question:
      en: Custom resources of one kind are never garbage collected
      zh: 某一种自定义资源一直不被垃圾收集
    asked:
      en:
        - A broken conversion webhook blocks garbage collection
      zh:
        - 转换 Webhook 故障导致垃圾收集卡住
    messages:
      # recorded
      - 'conversion webhook for example.org/v1, Kind=Widget failed'
    answer:
      en: The collector probably cannot list that kind, for example because the conversion webhook of its CRD fails. Repair the webhook, and the collector catches up by itself.
      zh: 垃圾收集器很可能无法列举这种资源，例如其 CRD 的转换 Webhook 出了故障。修复 Webhook 之后，垃圾收集器会自己补上进度。
    fix: repair-webhook
  - id: new-crd
    question:
      en: Custom resources are collected late just after I install their CRD
      zh: 刚安装 CRD 后，这种自定义资源过一会儿才被回收
    asked:
      en:
        - How often does the Kubernetes garbage collector run?
        - How long does garbage collection take?
      zh:
        - 垃圾收集器多久运行一次？
        - 垃圾回收有延迟
    answer:
      en: The collector reacts to watch events instead of running on a timer, but it looks for new kinds only every 30 seconds. Wait until it has found yours.
      zh: 垃圾收集器不是定时运行的，而是响应监视事件，但它每 30 秒才查找一次新的资源类型。请等它发现你的类型。
    fix: wait
  - id: envtest
    question:
      en: Why is there no garbage collection in my envtest tests?
      zh: envtest 测试中为什么没有垃圾收集？
    answer:
      en: envtest starts only etcd and the API server, and the collector runs in kube-controller-manager. Check the owner references in your test, or run it against a whole cluster.
      zh: envtest 只启动 etcd 和 API 服务器，而垃圾收集器运行在 kube-controller-manager 中。请在测试中检查属主引用，或者在完整的集群上运行测试。
    step: 1
  - id: unused
    question:
      en: Does Kubernetes garbage collect unused ConfigMaps and Secrets?
      zh: Kubernetes 会回收没人使用的 ConfigMap 和 Secret 吗？
    answer:
      en: The collector reads only metadata, so it cannot tell whether anything uses an object. An object without owner references stays until someone deletes it.
      zh: 垃圾收集器只读取元数据，无法知道对象是否还在被使用。没有属主引用的对象会一直留着，直到有人删除它。
    page: owners
fixes:
  - id: wait
    title:
      en: Wait for the collector
      zh: 等待垃圾收集器
    say:
      en: After you install a CRD or repair an API, give the collector time to start its watch.
      zh: 安装 CRD 或修复 API 之后，请给垃圾收集器留出启动监视的时间。
    commands:
      - kubectl wait --for=delete KIND/NAME -n NAMESPACE --timeout=90s
    risk:
      en: It only reads.
      zh: 它只读取，不做任何修改。
  - id: test
    title:
      en: Test whether the collector works at all
      zh: 测试垃圾收集器是否在工作
    say:
      en: Create a Deployment without Pods, wait until it has a ReplicaSet, and delete it. If the ReplicaSet stays, read the log of kube-controller-manager for kinds that it fails to list, or ask your provider to.
      zh: 创建一个没有 Pod 的 Deployment，等它有了 ReplicaSet 再删除它。如果 ReplicaSet 一直还在，请在 kube-controller-manager 的日志中查找列举失败的资源类型，或者请云服务商协助。
    commands:
      - kubectl create deployment gc-test -n NAMESPACE --image=nginx --replicas=0
      - kubectl get replicasets -n NAMESPACE -l app=gc-test
      - kubectl delete deployment gc-test -n NAMESPACE
      - kubectl get replicasets -n NAMESPACE -l app=gc-test
    risk:
      en: No Pod starts. If the collector is broken, an empty ReplicaSet stays until it recovers.
      zh: 不会启动任何 Pod。如果垃圾收集器有故障，一个空的 ReplicaSet 会留到它恢复为止。
  - id: repair-webhook
    title:
      en: Find and repair the kind that cannot be listed
      zh: 找出并修复无法列举的资源类型
    say:
      en: List the objects of each CRD whose conversion is `Webhook`. If that fails, bring back the server that the CRD names in `spec.conversion.webhook`.
      zh: 对转换策略为 `Webhook` 的每个 CRD，试着列举它的对象。如果失败，请恢复 CRD 的 `spec.conversion.webhook` 所指向的服务。
    commands:
      - kubectl get crds -o custom-columns='Name:.metadata.name,Conversion:.spec.conversion.strategy'
      - kubectl get KIND -A
    risk:
      en: When the collector recovers, it deletes every object whose owners are gone. First remove the owner references from any that you still need.
      zh: 垃圾收集器恢复后，会删除所有属主已经消失的对象。如果其中有你还需要的，请先移除它们的属主引用。
  - id: delete
    title:
      en: Delete the object yourself
      zh: 自己删除对象
    say:
      en: If you cannot wait for the repair, send the request that the collector would have sent. If a conversion fails, name the stored version in `KIND`, as in `widgets.v1.example.org`.
      zh: 如果等不及修复，可以自己发出垃圾收集器本该发出的请求。如果转换失败，请在 `KIND` 中写明存储版本，例如 `widgets.v1.example.org`。
    commands:
      - kubectl delete KIND NAME -n NAMESPACE
    risk:
      en: A deletion cannot be undone, and it does not repair the collector.
      zh: 删除无法撤销，而且这并不能修复垃圾收集器。
steps:
  1:
    en: The garbage collector is a controller that watches every kind. It keeps this graph of owner references in its own memory, apart from the objects in the API server. In this example, the App `blue` is deleted.
    zh: 垃圾收集器是一个监视所有资源类型的控制器。它在自己的内存中维护这张属主引用图，与 API 服务器中的对象是分开的。在这个例子中，App `blue` 被删除了。
  2:
    en: The watch event waits in the queue `graphChanges`. The *graph builder* takes it, records `blue` in `absentOwnerCache`, and puts the direct dependents of `blue` into the work queue `attemptToDelete`.
    zh: 监视事件在队列 `graphChanges` 中等待。*图构建器*取出它，把 `blue` 记入 `absentOwnerCache`，并把 `blue` 的直接依赖对象放入工作队列 `attemptToDelete`。
  4:
    en: The loop runs again for `token`, whose owner was `page`. `green` stays, although it names `page` in its `spec`. The collector reads **only metadata**, which is why it works for any kind.
    zh: "`token` 的属主是 `page`，所以循环会为它再运行一次。`green` 虽然在 `spec` 中引用了 `page`，却会保留。垃圾收集器**只读取元数据**，因此适用于任何资源类型。"
  5:
    en: An orphan deletion goes through another queue, `attemptToOrphan`. A worker removes the reference of `theme` before the finalizer of `green`, so `theme` never refers to a missing owner.
    zh: 孤立删除经过另一个队列 `attemptToOrphan`。工作线程先移除 `theme` 的引用，再移除 `green` 的 Finalizer，所以 `theme` 不会引用一个不存在的属主。
  6:
    en: A new ConfigMap, `stray`, names an owner `red` that the collector has never seen. Each kind has its own watch, so the event for `red` might only be late. The builder adds a *virtual* node as a placeholder, and queues it.
    zh: 新建的 ConfigMap `stray` 的属主是垃圾收集器从未见过的 `red`。每种资源各有各的监视，`red` 的事件也许只是晚到了。图构建器添加一个*虚拟*节点作为占位符，并把它加入队列。
  8:
    en: "Each level of a cascade waits for its own watch event. The figure shows the collector a few seconds after the deletion of `blue`: the later the events arrive, the less it has deleted."
    zh: 级联删除的每一层都要等自己的监视事件。图中是删除 `blue` 几秒之后的垃圾收集器：事件到得越晚，它删除的对象就越少。
  9: null
related: [owners, invalid-references, references, discovery]
gallery: [background-deletion, names-and-uids]
incident: wiki
