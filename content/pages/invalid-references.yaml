answer:
  en: "If its owner reference names an object in another namespace, the garbage collector finds no owner and deletes it. An owner must be cluster-scoped or in the object's own namespace. Other invalid references have the opposite effect: the object is never collected."
  zh: 如果对象的属主引用指向另一个命名空间中的对象，垃圾收集器就找不到属主，从而删除它。属主必须是集群作用域的，或者与对象位于同一命名空间。另一些无效引用的效果正相反：对象永远不会被回收。
figure: 3
check:
  say:
    en: "Look for warning Events from the collector:"
    zh: 请查找垃圾收集器的警告事件：
  command: kubectl get events -A --field-selector reason=OwnerRefInvalidNamespace
cases:
  - id: other-namespace
    question:
      en: A Secret that I copied to another namespace keeps disappearing
      zh: 复制到另一个命名空间的 Secret 总是消失
    asked:
      en:
        - The garbage collector removes a resource although its owner reference names an owner that exists
        - My object is created and then deleted immediately
        - My operator creates the same object over and over
      zh:
        - 资源创建后立即被删除
        - Operator 反复创建同一个对象
    messages:
      # recorded
      - 'OwnerRefInvalidNamespace   secret/copy   «ownerRef» [example.com/v1/App, namespace: news, name: web, uid: 5a3cffa5-a096-4010-a457-f558b11c1f84] «does not exist in namespace» "news"'
    answer:
      en: The copy has an owner reference, and the collector looks for that owner only in the copy's namespace. Create it without `ownerReferences`.
      zh: 副本带有属主引用，而垃圾收集器只在副本所在的命名空间中查找属主。请去掉 `ownerReferences` 再创建。
    fix: create-without
  - id: disallowed
    question:
      en: Can an owner reference point to another namespace?
      zh: 属主引用可以跨命名空间吗？
    asked:
      en:
        - How does an operator clean up objects in other namespaces?
      zh:
        - Operator 如何清理其他命名空间中的对象？
    messages:
      # pkg/controller/controllerutil/controllerutil.go in controller-runtime
      - '«cross-namespace owner references are disallowed», owner''s namespace shop, obj''s namespace blog'
      # pkg/controller/controllerutil/controllerutil.go in controller-runtime
      - '«cluster-scoped resource must not have a namespace-scoped owner», owner''s namespace shop'
    answer:
      en: A namespaced object can own only objects in its own namespace, so controller-runtime refuses any other reference. Use a cluster-scoped owner, or let your operator delete the objects under a finalizer.
      zh: 命名空间中的对象只能拥有同一命名空间中的对象，所以 controller-runtime 会拒绝其他引用。请使用集群作用域的属主，或者让 Operator 借助 Finalizer 自己删除这些对象。
    section: across-namespaces
  - id: cluster-scoped
    question:
      en: A ClusterRole is left behind after I delete its namespaced owner
      zh: 删除命名空间中的属主后，ClusterRole 还残留着
    asked:
      en:
        - Cluster-scoped objects are not deleted with my custom resource
      zh:
        - 集群级资源没有随自定义资源删除
    messages:
      # recorded
      - 'OwnerRefInvalidNamespace   clusterrole/reader   «ownerRef» [example.com/v1/App, «namespace: , name»: web, uid: 5a3cffa5-a096-4010-a457-f558b11c1f84] «does not exist in namespace» ""'
    answer:
      en: The collector has no namespace in which to look for the owner of a cluster-scoped object, so it never deletes the object. Delete it yourself.
      zh: 对于集群作用域的对象，垃圾收集器没有命名空间可以用来查找属主，所以永远不会删除它。请自己删除。
    fix: delete-leftover
  - id: old-version
    question:
      en: Dependents are no longer deleted after a CRD upgrade
      zh: CRD 升级后，依赖对象不再被删除
    asked:
      en:
        - The ownerReference has an old apiVersion
      zh:
        - ownerReference 中的 apiVersion 已经过时
    answer:
      en: Their references may name an `apiVersion` that is no longer served, so the collector cannot look the owner up. Change the references to a served version.
      zh: 它们的引用中可能写着不再提供的 `apiVersion`，垃圾收集器因此无法查找属主。请把引用改为仍在提供的版本。
    fix: correct-version
  - id: blocked
    question:
      en: A ClusterRole blocks the foreground deletion of my custom resource
      zh: ClusterRole 卡住了自定义资源的前台删除
    answer:
      en: "An invalid reference with `blockOwnerDeletion: true` still blocks its owner, although the collector never deletes the dependent. Remove the reference."
      zh: "带有 `blockOwnerDeletion: true` 的无效引用照样会阻塞属主，而垃圾收集器又永远不会删除这个依赖对象。请移除该引用。"
    fix: remove-reference
  - id: no-event
    question:
      en: My object vanishes at once, and there is no warning Event
      zh: 对象立刻消失，却没有警告事件
    answer:
      en: Look for `ownerReferences` in its manifest. If the owner was deleted, recreated or left in another cluster, its UID no longer exists, and the collector deletes the object without a warning.
      zh: 请查看清单中有没有 `ownerReferences`。如果属主已被删除、重建或者留在另一个集群中，它的 UID 就不存在了，垃圾收集器会删除该对象，而且不发出警告。
    page: owners
fixes:
  - id: create-without
    title:
      en: Create the object without the reference
      zh: 去掉引用后再创建对象
    say:
      en: Delete `metadata.ownerReferences` from the manifest, and create the object again. If an operator writes the reference, the operator must be changed.
      zh: 从清单中删除 `metadata.ownerReferences`，再重新创建对象。如果引用是 Operator 写入的，就必须修改 Operator。
    commands:
      - kubectl create -f FILE -n NAMESPACE
    risk:
      en: The object has no owner, so it will not be cleaned up automatically.
      zh: 对象不再有属主，因此不会被自动清理。
  - id: remove-reference
    title:
      en: Remove the reference from a cluster-scoped object
      zh: 移除集群作用域对象上的引用
    say:
      en: The object stays, and no longer blocks the deletion of its owner.
      zh: 对象会保留，并且不再阻塞属主的删除。
    commands:
      - kubectl patch KIND NAME --type=merge -p '{"metadata":{"ownerReferences":null}}'
    risk:
      en: The patch removes all owners of the object, including valid ones.
      zh: 这个补丁会移除该对象的所有属主，包括合法的属主。
  - id: correct-version
    title:
      en: Correct the reference's API version
      zh: 更正引用的 API 版本
    say:
      en: Compare the reference with the versions that are served, and set `VERSION` to one of them, such as `example.com/v1`. `INDEX` is the position of the reference, counted from 0.
      zh: 把引用与仍在提供的版本对照，并把 `VERSION` 设为其中之一，例如 `example.com/v1`。`INDEX` 是引用的位置，从 0 开始计数。
    commands:
      - kubectl get KIND NAME -n NAMESPACE -o jsonpath='{.metadata.ownerReferences}'
      - kubectl api-versions
      - kubectl patch KIND NAME -n NAMESPACE --type=json -p '[{"op":"replace","path":"/metadata/ownerReferences/INDEX/apiVersion","value":"VERSION"}]'
    risk:
      en: If the owner is already gone or is being deleted in the foreground, the collector deletes the object at its next retry.
      zh: 如果属主已经消失或正在被前台删除，垃圾收集器会在下一次重试时删除该对象。
  - id: delete-leftover
    title:
      en: Delete the cluster-scoped leftover
      zh: 删除残留的集群作用域对象
    say:
      en: Use this when the owner is gone and nothing else needs the object.
      zh: 属主已经消失，而且没有别的地方需要这个对象时，请直接删除它。
    commands:
      - kubectl delete KIND NAME
    risk:
      en: Other namespaces may use it. Deleting a ClusterRole takes its permissions away from everyone who is bound to it. Deleting a Namespace or a CRD deletes all of its objects, and deleting a PersistentVolume can destroy its data.
      zh: 其他命名空间可能还在使用它。删除 ClusterRole 后，所有绑定到它的用户都会失去相应的权限。删除 Namespace 或 CRD 会删除其中的所有对象，删除 PersistentVolume 则可能销毁它的数据。
steps:
  2:
    en: The operator creates a Secret in the namespace `blog`, with that reference. A reference has no namespace field, so the collector looks for the owner in the dependent's namespace.
    zh: Operator 在命名空间 `blog` 中创建了一个带有该引用的 Secret。引用没有命名空间字段，所以垃圾收集器会到依赖对象所在的命名空间中查找属主。
  4:
    en: A ClusterRole with the same reference stays. It is *cluster-scoped*, so there is no namespace in which to look for the App. The collector records a warning Event, and does nothing else.
    zh: 带有同样引用的 ClusterRole 却会保留。它是*集群作用域*的，没有命名空间可以用来查找 App。垃圾收集器只记录一个警告事件，不再做别的。
  6:
    en: When the App is deleted, only `settings` goes with it. The collector deletes an object only after it has confirmed that each owner is absent or being deleted in the foreground. It cannot confirm that for the ClusterRole, or for `legacy`, which has the old version.
    zh: 删除 App 时，只有 `settings` 随之消失。垃圾收集器只有确认了每个属主都不存在或正在被前台删除，才会删除对象。对于 ClusterRole 和写着旧版本的 `legacy`，它都无法确认。
  8:
    en: The operator needs both its ConfigMap in `shop` and its Secret in `blog`. Only a cluster-scoped App can own both.
    zh: Operator 既需要 `shop` 中的 ConfigMap，也需要 `blog` 中的 Secret。只有集群作用域的 App 才能同时拥有两者。
  9: null
sections:
  - id: across-namespaces
    heading:
      en: An operator must clean up other namespaces itself
      zh: 其他命名空间中的对象要由 Operator 自己清理
    say:
      - en: If the owner has to stay namespaced, give its objects elsewhere no owner reference. Label them with the name and namespace of the owner, and put a finalizer on the owner. When the owner is deleted, the operator deletes the labelled objects and then removes the finalizer.
        zh: 如果属主必须留在命名空间中，就不要给它在别处的对象设置属主引用。请用标签记下属主的名称和命名空间，并给属主加上 Finalizer。属主被删除时，Operator 先删除带有这些标签的对象，再移除 Finalizer。
related: [owners, references, finalizers, collector]
gallery: [names-and-uids, finalizer-cleanup]
incident: orders
