answer:
  en: Use `--cascade=orphan` to delete an owner and leave its dependents running. Use `--cascade=foreground` to keep the owner until its Pods are gone. With the default, `background`, the Deployment disappears at once while its Pods are still stopping.
  zh: 用 `--cascade=orphan` 可以只删除属主，让依赖对象继续运行。用 `--cascade=foreground` 则会把属主保留到 Pod 消失为止。默认的 `background` 会让 Deployment 立即消失，而此时 Pod 还在停止。
figure: 4
check:
  say:
    en: "See which of the three levels still exist:"
    zh: 先看看这三层对象还剩下哪些：
  command: kubectl get deployments,replicasets,pods -n NAMESPACE
cases:
  - id: keep-pods
    question:
      en: How do I delete a Deployment but keep its Pods running?
      zh: 如何删除 Deployment 但让 Pod 继续运行？
    asked:
      en:
        - Delete an owner without deleting its dependents
        - Delete a StatefulSet or custom resource without its children
        - What replaces --cascade=false?
      zh:
        - 只删除属主，不删除依赖对象
        - 删除 StatefulSet 但保留 Pod
        - 如何进行非级联删除？
    messages:
      # recorded
      - '«--cascade=false is deprecated» (boolean value) and can be replaced with --cascade=orphan.'
    answer:
      en: Delete it with `--cascade=orphan`, which replaces `--cascade=false`. The collector removes the owner references of its direct dependents, and deletes none of them.
      zh: 请用 `--cascade=orphan` 删除，它取代了 `--cascade=false`。垃圾收集器会移除直接依赖对象上的属主引用，不会删除其中任何一个。
    fix: orphan
  - id: pods-remain
    question:
      en: I deleted the Deployment, but its Pods are still running
      zh: Deployment 已经删除，Pod 却还在运行
    asked:
      en:
        - The ReplicaSet is still there after I delete the Deployment
      zh:
        - 删除 Deployment 后 ReplicaSet 还在
    answer:
      en: Pods that are Terminating are only stopping. If they stay Running and their ReplicaSet has no owner, it was orphaned, and you must delete it yourself.
      zh: 处于 Terminating 状态的 Pod 只是还在停止。如果它们一直是 Running，而且 ReplicaSet 没有属主，说明它被孤立了，需要你自己删除。
    fix: delete-replicaset
  - id: wait
    question:
      en: How do I make kubectl delete wait until the Pods are gone?
      zh: 如何让 kubectl delete 等到 Pod 全部消失？
    asked:
      en:
        - What is the difference between foreground and background deletion?
        - What does propagationPolicy do?
      zh:
        - 前台删除和后台删除有什么区别？
        - propagationPolicy 有什么作用？
    answer:
      en: Use `--cascade=foreground`. kubectl waits only for the object that you named, and this policy keeps that object until its blocking dependents are gone.
      zh: 请使用 `--cascade=foreground`。kubectl 只等待你指定的对象，而这个策略会把该对象保留到阻塞它的依赖对象消失为止。
    fix: foreground
  - id: stuck
    question:
      en: My Deployment is stuck with the foregroundDeletion finalizer
      zh: Deployment 带着 foregroundDeletion Finalizer 卡住，删不掉
    asked:
      en:
        - kubectl delete --cascade=foreground hangs
      zh:
        - 前台删除一直不结束
    answer:
      en: "It waits for a dependent with `blockOwnerDeletion: true`, such as a ReplicaSet whose Pod cannot finish. Repair that Pod, or delete the Deployment again in the background to stop waiting."
      zh: "它在等待带有 `blockOwnerDeletion: true` 的依赖对象，例如 Pod 迟迟无法结束的 ReplicaSet。请修复那个 Pod，或者以后台方式再删除一次 Deployment，不再等待。"
    fix: stop-waiting
  - id: forbidden
    question:
      en: I am forbidden to set blockOwnerDeletion on my operator's child
      zh: Operator 创建子对象时被禁止设置 blockOwnerDeletion
    asked:
      en:
        - Which RBAC permission does blockOwnerDeletion need?
        - OwnerReferencesPermissionEnforcement refuses my object
      zh:
        - 设置 blockOwnerDeletion 需要什么权限？
        - 设置 ownerReference 时报 forbidden
    messages:
      # recorded
      - '«cannot set blockOwnerDeletion» if an ownerReference refers to a resource you can''t set finalizers on'
    answer:
      en: The admission plugin `OwnerReferencesPermissionEnforcement` is enabled. The client needs permission to update the `finalizers` subresource of the **owner**, not of the dependent.
      zh: 集群启用了准入插件 `OwnerReferencesPermissionEnforcement`。客户端需要有权更新**属主**的 `finalizers` 子资源，而不是依赖对象的。
    fix: grant
  - id: cannot-delete
    question:
      en: I am forbidden to change the ownerReferences of an existing object
      zh: 修改已有对象的 ownerReferences 时被拒绝
    messages:
      # recorded
      - '«cannot set an ownerRef» on a resource you can''t delete'
    answer:
      en: With the admission plugin `OwnerReferencesPermissionEnforcement`, changing the owners of an object requires permission to delete that object. Grant the client `delete` on the kind of the **dependent**.
      zh: 启用准入插件 `OwnerReferencesPermissionEnforcement` 后，修改对象的属主需要有权删除该对象。请授予客户端对**依赖对象**所属类型的 `delete` 权限。
    section: permissions
fixes:
  - id: grant
    title:
      en: Allow the operator to update the owner's finalizers
      zh: 允许 Operator 更新属主的 finalizers
    say:
      en: "`RESOURCE` is the owner's plural name with its group, such as `apps.example.com`, and `ACCOUNT` is the operator's service account in the namespace `HOME`. For a cluster-scoped owner, use a ClusterRole and a ClusterRoleBinding."
      zh: "`RESOURCE` 是属主的复数名称加上 API 组，例如 `apps.example.com`；`ACCOUNT` 是 Operator 的服务账号，位于命名空间 `HOME`。如果属主是集群作用域的，请改用 ClusterRole 和 ClusterRoleBinding。"
    commands:
      - kubectl create role owner-finalizers -n NAMESPACE --verb=update --resource=RESOURCE/finalizers
      - kubectl create rolebinding owner-finalizers -n NAMESPACE --role=owner-finalizers --serviceaccount=HOME:ACCOUNT
    risk:
      en: The account can then delay the foreground deletion of any object of that kind in the namespace.
      zh: 此后，这个账号可以拖延该命名空间中任何此类对象的前台删除。
  - id: orphan
    title:
      en: Delete only the owner
      zh: 只删除属主
    say:
      en: The ReplicaSet stays and keeps managing the Pods, and a new Deployment with a matching selector adopts it. To leave the Pods with no controller at all, run the second command too.
      zh: ReplicaSet 会留下并继续管理 Pod，选择算符匹配的新 Deployment 还会收养它。如果想让 Pod 完全没有控制器，请再运行第二条命令。
    commands:
      - kubectl delete KIND NAME -n NAMESPACE --cascade=orphan
      - kubectl delete replicaset REPLICASET -n NAMESPACE --cascade=orphan
    risk:
      en: Nothing replaces a Pod that has no controller. The policy binds only the garbage collector, so an operator may still delete the objects of its custom resource.
      zh: 没有控制器的 Pod 不会被替换。这个策略只约束垃圾收集器，Operator 仍可能自己删除其自定义资源的对象。
  - id: foreground
    title:
      en: Delete the owner and wait for its Pods
      zh: 删除属主并等待 Pod 消失
    say:
      en: The command returns when the Pods, the ReplicaSets and the Deployment are gone.
      zh: Pod、ReplicaSet 和 Deployment 全部消失后，命令才会返回。
    commands:
      - kubectl delete deployment NAME -n NAMESPACE --cascade=foreground
    risk:
      en: The application stops. One Pod that cannot finish keeps the Deployment, and the command, waiting.
      zh: 应用会停止。只要有一个 Pod 无法结束，Deployment 和这条命令就会一直等待。
  - id: delete-replicaset
    title:
      en: Delete an orphaned ReplicaSet
      zh: 删除被孤立的 ReplicaSet
    say:
      en: The Pods still belong to the ReplicaSet, which would replace them. Delete it, and the collector deletes the Pods.
      zh: Pod 仍然属于 ReplicaSet，单独删除会被替换。删除 ReplicaSet 之后，垃圾收集器就会删除 Pod。
    commands:
      - kubectl delete replicaset REPLICASET -n NAMESPACE
    risk:
      en: Its Pods stop, and they may still be serving traffic.
      zh: 它的 Pod 会停止，而这些 Pod 可能仍在处理流量。
  - id: stop-waiting
    title:
      en: Find what blocks the deletion, or stop waiting
      zh: 找出阻塞删除的对象，或者不再等待
    say:
      en: The first command shows what remains, with its finalizers. Start with the Pods. If you cannot repair them, the second command removes `foregroundDeletion` from the Deployment.
      zh: 第一条命令显示剩下的对象及其 Finalizer，请从 Pod 查起。如果无法修复，第二条命令会移除 Deployment 上的 `foregroundDeletion`。
    commands:
      - kubectl get deployments,replicasets,pods -n NAMESPACE -o custom-columns='Name:.metadata.name,Deleted:.metadata.deletionTimestamp,Finalizers:.metadata.finalizers'
      - kubectl delete deployment NAME -n NAMESPACE --cascade=background
    risk:
      en: The Deployment goes, but the stuck Pod stays. Whatever waited for the deletion continues while that Pod may still be running.
      zh: Deployment 会消失，但卡住的 Pod 还在。等待这次删除的流程会继续执行，而那个 Pod 可能仍在运行。
steps:
  1:
    en: This app's Pod takes 30 seconds to stop. Its Deployment is deleted once with each of the three *propagation policies*, which you choose with kubectl's `--cascade`.
    zh: 这个应用的 Pod 需要 30 秒才能停止。它的 Deployment 会分别用三种*级联策略*各删除一次，kubectl 中对应的选项是 `--cascade`。
  2:
    en: With the background policy, which is kubectl's default, the Deployment is gone at once. The garbage collector then deletes the ReplicaSet, and finally the Pod.
    zh: 后台删除是 kubectl 的默认策略，Deployment 会立即消失。随后垃圾收集器先删除 ReplicaSet，再删除 Pod。
  3:
    en: With the foreground policy, the Deployment gets a *finalizer*, a lock that keeps an object until some work is done. The garbage collector marks the ReplicaSet as Terminating, and then the Pod. Each owner waits for its dependent, so the objects disappear from the bottom up.
    zh: 采用前台策略时，Deployment 会得到一个 *Finalizer*，这把锁把对象保留到某项工作完成为止。垃圾收集器先把 ReplicaSet 标记为 Terminating，再标记 Pod。每个属主都要等待自己的依赖对象，所以对象自下而上地消失。
  6:
    en: With the orphan policy, a finalizer keeps the Deployment only until the garbage collector has removed the ReplicaSet's owner reference. The Pod's owner reference is unchanged, so the Pod still belongs to the ReplicaSet.
    zh: 采用孤立策略时，Finalizer 只把 Deployment 保留到垃圾收集器移除 ReplicaSet 的属主引用为止。Pod 的属主引用没有变，所以 Pod 仍然属于 ReplicaSet。
  7: null
sections:
  - id: permissions
    heading:
      en: Some clusters restrict who may set owner references
      zh: 有些集群会限制谁能设置属主引用
    say:
      - en: "An owner reference can get an object deleted, and a blocking reference can delay the foreground deletion of its owner. The admission plugin `OwnerReferencesPermissionEnforcement` therefore asks for the matching permissions: `delete` on the dependent to change its references, and `update` on the owner's `finalizers` to set `blockOwnerDeletion: true`."
        zh: "属主引用可能导致对象被删除，阻塞性的引用还会拖延属主的前台删除。因此，准入插件 `OwnerReferencesPermissionEnforcement` 会要求相应的权限：修改引用需要依赖对象的 `delete` 权限，设置 `blockOwnerDeletion: true` 则需要属主 `finalizers` 的 `update` 权限。"
      - en: The plugin is not enabled by default, so an operator can work in one cluster and be refused in another. These rules let an operator make an App the owner of its ConfigMaps.
        zh: 这个插件默认不启用，所以同一个 Operator 可能在一个集群中正常工作，在另一个集群中却被拒绝。下面的规则允许 Operator 把 App 设为其 ConfigMap 的属主。
    manifest: |
      rules:
        - apiGroups: [example.com]
          resources: [apps/finalizers]
          verbs: [update]
        - apiGroups: [""]
          resources: [configmaps]
          verbs: [create, update, patch, delete]
related: [owners, finalizers, pod-termination, jobs]
gallery: [background-deletion, foreground-deletion, orphan-deletion, blocking-references]
incident: orders
