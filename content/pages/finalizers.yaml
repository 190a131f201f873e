answer:
  en: The object has a finalizer, so the deletion only marked it as Terminating. It stays until a controller finishes its cleanup and removes the finalizer. There is no timeout and `--force` does not help, so find that controller and repair it.
  zh: 对象带有 Finalizer，所以删除请求只是把它标记为 Terminating。它会一直保留，直到控制器完成清理并移除 Finalizer。这个过程没有超时，`--force` 也无济于事，所以请找到并修复那个控制器。
figure: 3
check:
  say:
    en: "Its `metadata.finalizers` lists what it waits for:"
    zh: 它的 `metadata.finalizers` 列出了它在等待什么：
  command: kubectl get KIND NAME -n NAMESPACE -o yaml
cases:
  - id: custom-resource
    question:
      en: My custom resource won't delete, and kubectl delete hangs
      zh: 自定义资源删不掉，kubectl delete 一直卡住
    asked:
      en: [kubectl says deleted but the object is still there, resource stuck in Terminating after uninstalling the operator, force delete does not work]
      zh: [显示 deleted 但对象还在, 卸载 Operator 后资源无法删除, 强制删除也删不掉]
    answer:
      en: kubectl waits until the object is gone, and the object waits for a finalizer whose controller is down, failing or uninstalled. Repair or reinstall the controller, and it finishes the deletion.
      zh: kubectl 在等待对象消失，而对象在等待一个 Finalizer，负责它的控制器已经宕机、出错或被卸载。修复或重新安装该控制器，它就会完成删除。
    fix: repair-controller
  - id: crd
    question:
      en: My CRD won't delete and is stuck in Terminating
      zh: CRD 无法删除，一直处于 Terminating 状态
    asked:
      en: [kubectl delete crd hangs, cannot delete CustomResourceDefinition]
      zh: [CRD 删不掉, 删除 CRD 卡住]
    messages:
      # recorded
      - 'customresourcecleanup.apiextensions.k8s.io'
      # recorded
      - 'create not allowed while custom resource definition is terminating'
    answer:
      en: Deleting a CustomResourceDefinition (CRD) deletes all of its custom resources, in every namespace, and the CRD stays until they are gone. Find the ones that a finalizer still holds, and free those instead of the CRD.
      zh: 删除 CustomResourceDefinition（CRD）会删除它在所有命名空间中的自定义资源，CRD 要等它们全部消失后才会消失。请找出仍被 Finalizer 留住的资源，处理它们，而不是处理 CRD。
    fix: find-custom-resources
  - id: cancel
    question:
      en: Can I cancel or undo the deletion of an object that is Terminating?
      zh: 对象已经是 Terminating 状态，还能取消或撤销删除吗？
    asked:
      en: [cancel the deletion of a volume that is Terminating, remove deletionTimestamp, deleted a resource by mistake]
      zh: [误删之后如何恢复, 取消删除 Terminating 的卷, 去掉 deletionTimestamp]
    answer:
      en: "A deletion cannot be undone: you can neither clear `deletionTimestamp` nor add a finalizer. For a claim or a volume, first set the volume's reclaim policy to `Retain`. For another object, save its manifest so that you can create it again."
      zh: 删除不能撤销：既不能清除 `deletionTimestamp`，也不能添加 Finalizer。如果是 PVC 或卷，请首先把卷的回收策略设为 `Retain`。如果是其他对象，请保存清单，以便重新创建。
    fix: save-object
  - id: no-new-finalizers
    question:
      en: Why does an update fail with "no new finalizers can be added"?
      zh: 更新为什么会因为 "no new finalizers can be added" 而失败？
    messages:
      # recorded
      - 'metadata.finalizers: Forbidden: «no new finalizers can be added» if the object is being deleted, found new finalizers []string{"example.com/keep"}'
    answer:
      en: The object is being deleted, and the update lists a finalizer that the stored object does not have, either a new one or one from an outdated copy. Read the object again, and only remove finalizers once `deletionTimestamp` is set.
      zh: 对象正在被删除，而这次更新列出了存储的对象上没有的 Finalizer，它可能是新加的，也可能来自过时的副本。请重新读取对象；一旦设置了 `deletionTimestamp`，就只能移除 Finalizer。
    step: 3
  - id: safe-to-remove
    question:
      en: Is it safe to remove a finalizer?
      zh: 手动移除 Finalizer 安全吗？
    asked:
      en: [how to remove a finalizer with kubectl patch, what happens if I set finalizers to null]
      zh: [如何清空 finalizers, 强制删除资源有什么后果]
    answer:
      en: It is safe only if the finalizer's cleanup is done or no longer needed, because removing the finalizer skips it. Do that work yourself first, and remove only the finalizer whose controller will not come back.
      zh: 只有在对应的清理工作已经完成或不再需要时才安全，因为移除 Finalizer 就等于跳过它。请先自己完成这项工作，并且只移除控制器不会再回来的那个 Finalizer。
    fix: remove-finalizer
  - id: patch-refused
    question:
      en: A webhook error stops me from removing the finalizer
      zh: 移除 Finalizer 时报 Webhook 错误
    asked:
      en: [cannot patch finalizers because the webhook service is not found]
      zh: [Webhook 的 Service 不存在，Finalizer 去不掉]
    messages:
      # recorded
      - 'Internal error occurred: «failed calling webhook» "databases.example.com": failed to call webhook: Post "https://webhook.shop.svc:443/?timeout=10s": «service» "webhook" «not found»'
    answer:
      en: An admission webhook is still registered for this kind, but its Service is gone, so the API server refuses the update. Restore the webhook, or delete its configuration if you uninstalled its operator.
      zh: 这个类别仍然注册着准入 Webhook，但它的 Service 已经不存在，所以 API 服务器拒绝更新。请恢复该 Webhook；如果它的 Operator 已被卸载，就删除它的配置。
    fix: delete-webhook
  - id: name-taken
    question:
      en: I can't create the object again because it is being deleted
      zh: 对象正在被删除，无法重新创建
    messages:
      # recorded
      - '«object is being deleted»: databases.example.com "orders" «already exists»'
      # recorded
      - 'Warning: «Detected changes to resource» orders «which is currently being deleted».'
    answer:
      en: The old object keeps its name until its last finalizer is removed, and `kubectl apply` only updates that old object. Let the deletion finish, and then apply the manifest again.
      zh: 在最后一个 Finalizer 被移除之前，旧对象一直占用着这个名称，`kubectl apply` 更新的也只是旧对象。请等删除完成，再重新应用清单。
    fix: repair-controller
fixes:
  - id: save-object
    title:
      en: Save what you still need
      zh: 保存你还需要的内容
    say:
      en: For a claim or a volume, [set the reclaim policy to `Retain`](claims#fix-retain) and follow that page instead. Do that first for any claims that the object owns, too. Save any other object while it still exists, together with dependents such as its Secrets. When they are gone, [restore the copies without their owner references](owners#fix-restore).
      zh: 如果是 PVC 或卷，请改为[把回收策略设为 `Retain`](claims#fix-retain)，并按该页面操作。对象所拥有的 PVC 也要先这样处理。其他对象请趁它还在时保存，Secret 等依赖对象也要一并保存。等它们消失后，再[去掉属主引用并恢复副本](owners#fix-restore)。
    commands:
      - kubectl get KIND NAME -n NAMESPACE -o yaml > FILE
    risk:
      en: A copy stops neither the deletion nor a controller's cleanup, and it has none of the data on a disk or outside the cluster. Restoring a volume from a copy that has the policy `Delete` destroys its data.
      zh: 副本既不能阻止删除，也不能阻止控制器的清理，而且不包含磁盘上或集群之外的数据。用回收策略为 `Delete` 的副本恢复卷，会销毁卷中的数据。
  - id: find-custom-resources
    title:
      en: Find the custom resources that hold a CRD
      zh: 找出拖住 CRD 的自定义资源
    say:
      en: Use the CRD's name as `KIND`, and apply the fixes below to each object that is listed. The CRD goes by itself after the last one.
      zh: 把 CRD 的名称填入 `KIND`，再用下面的办法处理列出的每个对象。最后一个对象消失后，CRD 会自行消失。
    commands:
      - kubectl get KIND -A -o custom-columns=NS:.metadata.namespace,OBJECT:.metadata.name,FINALIZERS:.metadata.finalizers
    risk:
      en: The command only reads.
      zh: 这条命令只读取数据。
  - id: repair-controller
    title:
      en: Repair the finalizer's controller
      zh: 修复负责该 Finalizer 的控制器
    say:
      en: In `managedFields`, the `manager` whose entry lists the finalizer is the program that added it. No entry lists one that the API server adds itself, such as `kubernetes.io/pvc-protection`. Check that the controller is installed and ready, and read its logs to see why the cleanup fails.
      zh: 在 `managedFields` 中，哪个条目列出了这个 Finalizer，它的 `manager` 就是添加该 Finalizer 的程序。API 服务器自己添加的 Finalizer（例如 `kubernetes.io/pvc-protection`）不在任何条目中。请确认控制器仍然安装着并且已经就绪，再从它的日志中查找清理失败的原因。
    commands:
      - kubectl get KIND NAME -n NAMESPACE -o yaml --show-managed-fields
      - kubectl get deployments -A
    risk:
      en: The commands only read. Once the controller works again, it runs its cleanup, which may delete resources outside the cluster.
      zh: 这些命令只读取数据。控制器恢复后会执行清理，这可能会删除集群之外的资源。
  - id: delete-webhook
    title:
      en: Delete the webhook of an uninstalled operator
      zh: 删除已卸载的 Operator 留下的 Webhook
    say:
      en: Do this only if a webhook error refuses your update and the operator is gone for good. For a mutating webhook, delete the `mutatingwebhookconfiguration` instead.
      zh: 只有在更新因 Webhook 错误被拒绝，而且 Operator 不会再装回来时才这样做。如果是变更型 Webhook，请改为删除 `mutatingwebhookconfiguration`。
    commands:
      - kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
      - kubectl delete validatingwebhookconfiguration NAME
    risk:
      en: Every webhook in that configuration stops checking requests, in the whole cluster.
      zh: 该配置中的所有 Webhook 都会在整个集群范围内停止检查请求。
  - id: remove-finalizer
    title:
      en: Remove one finalizer yourself
      zh: 手动移除一个 Finalizer
    say:
      en: If the controller will not come back, do its cleanup yourself and then remove its finalizer. Replace both zeros with the finalizer's position in the list, counted from 0. The patch fails if another finalizer is at that position.
      zh: 如果控制器不会再回来，请自己完成它的清理工作，然后移除它的 Finalizer。把两处 0 换成该 Finalizer 在列表中的位置（从 0 算起）。如果那个位置上是别的 Finalizer，补丁会失败。
    commands:
      - kubectl patch KIND NAME -n NAMESPACE --type=json -p '[{"op":"test","path":"/metadata/finalizers/0","value":"FINALIZER"},{"op":"remove","path":"/metadata/finalizers/0"}]'
    risk:
      en: The cleanup never runs, so a backup may be skipped or an external resource left behind. If this was the last finalizer, the object disappears at once. That can finish the deletion of a claim, if the object is that claim, its owner or a Pod that holds it up, so first [protect the volumes that you need](claims#fix-retain).
      zh: 清理工作不会再执行，因此可能漏掉备份，或者遗留外部资源。如果这是最后一个 Finalizer，对象会立即消失。如果该对象是 PVC、PVC 的属主或拖住 PVC 的 Pod，PVC 就可能随之被删除，所以请先[保护还需要的卷](claims#fix-retain)。
steps:
  1:
    en: Some objects need cleanup before they disappear. This Database needs a last backup, and its DNS record must be removed. Each task belongs to an *operator*, a controller that you install yourself. To get time for its task, each operator has added a *finalizer*, which is a name in the Database's `metadata.finalizers`.
    zh: 有些对象在消失之前需要清理。这个 Database 需要做最后一次备份，它的 DNS 记录也必须删除。每项任务由一个 *Operator*（你自行安装的控制器）负责。为了留出完成任务的时间，每个 Operator 都添加了一个 *Finalizer*，也就是 Database 的 `metadata.finalizers` 中的一个名称。
  2:
    en: When you delete the Database, the API server only sets its `deletionTimestamp`, which makes it Terminating, although kubectl prints "deleted". Both operators see the timestamp and start their cleanup, in no fixed order.
    zh: 删除 Database 时，虽然 kubectl 显示“deleted”，API 服务器其实只是设置了 `deletionTimestamp`，使它进入 Terminating 状态。两个 Operator 看到这个时间戳后各自开始清理，没有固定的先后顺序。
  3:
    en: The DNS operator finishes first, and says so by removing its own finalizer. The Database stays while the backup runs, but its deletion cannot be cancelled. The API server refuses new finalizers on a Terminating object, and nobody can clear `deletionTimestamp`.
    zh: DNS Operator 先完成工作，并通过移除自己的 Finalizer 来表明这一点。备份期间 Database 仍然存在，但删除已经无法取消。API 服务器拒绝给 Terminating 的对象添加新的 Finalizer，`deletionTimestamp` 也无法清除。
  4:
    en: Forcing the deletion changes nothing. The flags `--force --grace-period=0` shorten a Pod's grace period, but they do not remove a controller's finalizer.
    zh: 强制删除不会改变什么。`--force --grace-period=0` 缩短的是 Pod 的宽限期，不会移除控制器的 Finalizer。
  5:
    en: "The API server removes the Database in the request that removes its last finalizer. The garbage collector deletes the Secret only after that, so the backup had its password to the end. A finalizer has no timeout: if its controller has crashed or was uninstalled, it stays until someone removes it. For that reason, delete custom resources before you uninstall their operator."
    zh: 哪个请求移除了最后一个 Finalizer，API 服务器就在那个请求中移除 Database。此后垃圾收集器才删除 Secret，所以备份自始至终都能用到密码。Finalizer 没有超时：如果控制器已经崩溃或被卸载，它就会一直留着，直到有人移除它。因此，请先删除自定义资源，再卸载它们的 Operator。
  6: null
related: [namespaces, pod-termination, claims, cascade]
gallery: [finalizer-cleanup, stuck-finalizer, operator-backup]
incident: archive
