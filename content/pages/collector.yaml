answer:
  en: The garbage collector never scans for garbage. It watches every kind, and keeps a graph of owner references. When an owner is deleted, its dependents join the queue `attemptToDelete`, where a worker checks each with the API server before deleting it.
  zh: 垃圾收集器从不扫描垃圾。它监视每种资源，并维护一张属主引用图。属主被删除后，它的依赖对象进入队列 `attemptToDelete`，工作线程先向 API 服务器逐个核实，然后才删除。
asked:
  en: [Why is the garbage collector not deleting my objects?]
  zh: [为什么垃圾收集器不删除我的对象？]
figure: 5
check:
  say:
    en: "If an object is not collected, first make sure that it has owners, and that all are gone:"
    zh: 如果对象没有被回收，请先确认它有属主，而且属主都已消失：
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
      - '«conversion webhook for» example.org/v1, Kind=Widget «failed»'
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
    step: 2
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
    en: This Deployment owns a ReplicaSet, which owns three Pods. When you delete the Deployment, the API server removes only that one object.
    zh: 这个 Deployment 拥有一个 ReplicaSet，而 ReplicaSet 拥有三个 Pod。删除 Deployment 时，API 服务器只移除这一个对象。
  2:
    en: The **garbage collector** deletes the rest. It keeps its own **graph** of owners in memory, and learns about each change from a watch event, which waits in `graphChanges`. It reads only metadata, so it works for any kind, but never follows a name in `spec`.
    zh: 其余的对象由**垃圾收集器**删除。它在内存中维护着自己的属主**图**，并通过监视事件得知每次变化，这些事件在 `graphChanges` 中等待。它只读取元数据，因此适用于任何资源类型，但从不理会 `spec` 中的名称。
  3:
    en: The *graph builder* applies the event to the graph, and puts the Deployment's direct dependents into the queue `attemptToDelete`. Here, that is only the ReplicaSet.
    zh: "*图构建器*把事件应用到图上，并把 Deployment 的直接依赖对象放入队列 `attemptToDelete`。在这里，只有 ReplicaSet。"
  7:
    en: "Workers share the queue, so more workers drain it sooner. The flag `--concurrent-gc-syncs` sets their number, which is 20 by default. They also share one limit on requests, so beyond some point, more workers do not help."
    zh: "多个工作线程共用这个队列，所以线程越多，清空得越快。它们的数量由参数 `--concurrent-gc-syncs` 设置，默认是 20。它们还共用同一个请求速率限制，所以超过一定数量后，再增加也没有帮助。"
  8: null
  9:
    en: With `--cascade=orphan`, a finalizer holds the Deployment, which goes through another queue, `attemptToOrphan`. A worker removes the ReplicaSet's owner reference before it removes the finalizer, so the ReplicaSet never points at a missing owner.
    zh: 使用 `--cascade=orphan` 时，Finalizer 会留住 Deployment，它经过另一个队列 `attemptToOrphan`。工作线程先移除 ReplicaSet 的属主引用，再移除 Finalizer，所以 ReplicaSet 不会指向一个不存在的属主。
  10: null
sections:
  - id: virtual-nodes
    heading: { en: An unknown owner gets a virtual node, zh: 未知的属主用虚拟节点表示 }
    say:
      - en: Each kind has its own watch, so the collector can hear about an object before it hears about the object's owner. It cannot tell whether that owner is missing or only late. So the graph builder adds a placeholder, called a *virtual node*, and puts the placeholder into `attemptToDelete`.
        zh: 每种资源各有各的监视，所以垃圾收集器可能先得知一个对象，后得知它的属主。它无法判断这个属主是不存在，还是只是晚到。于是图构建器添加一个称为*虚拟节点*的占位符，并把它放入 `attemptToDelete`。
      - en: A worker then asks the API server for the owner. If the answer is 404, the worker sends the graph builder an event, because only the builder may change the graph. The usual loop then deletes the dependent. The figure "An unknown owner is looked up" in the gallery shows each step.
        zh: 随后，工作线程向 API 服务器查询这个属主。如果结果是 404，工作线程就给图构建器发送一个事件，因为只有图构建器才能修改图。接着，同样的循环会删除依赖对象。图库中的“查询未知的属主”一图展示了每一步。
      - en: A restarted collector builds a new graph, in which every missing owner is virtual. So it also collects the dependents of deletions that it had missed.
        zh: 重启后的垃圾收集器会构建一张新图，其中每个缺失的属主都是虚拟节点。因此，之前错过的删除所留下的依赖对象也会被回收。
related: [owners, invalid-references, references, discovery]
gallery: [virtual-node, background-deletion, names-and-uids]
incident: wiki
