asked:
  en: [namespace stuck terminating, cannot delete a namespace]
  zh: [命名空间一直 Terminating, 命名空间删不掉]
answer:
  en: A namespace goes only after everything in it has gone. It is waiting for its own or an object's finalizer, a Pod or an unavailable APIService. Being stuck does not protect its data, so check its volumes before you free it.
  zh: 命名空间要等其中的对象全部消失后才会消失。它在等待某个对象的 Finalizer、某个 Pod、一个不可用的 APIService，或者它自己的 Finalizer。卡住并不能保护数据，所以放行之前请先检查它的卷。
figure: 5
check:
  say:
    en: "If none of its conditions is `True`, look for a Pod or its own `metadata.finalizers`:"
    zh: 如果它的状况没有一项为 `True`，就去找 Pod 或它自己的 `metadata.finalizers`：
  command: kubectl describe namespace NAMESPACE
cases:
  - id: finalizer
    question:
      en: The namespace won't delete because an object in it has a finalizer
      zh: 命名空间删不掉，因为其中的对象还有 Finalizer
    asked:
      en: [namespace stuck in terminating, kubectl delete namespace hangs, namespace is Terminating but kubectl get all shows nothing]
      zh: [namespace 一直 Terminating, 命名空间无法删除, 删除 ns 卡住]
    messages:
      # recorded
      - '«Some content in the namespace has finalizers remaining»: example.com/vault in 1 resource instances'
      # recorded
      - '«Some resources are remaining»: secrets. has 1 resource instances'
    answer:
      en: An object of the kind that the conditions name is waiting for its finalizer's controller, so repair that controller or, as a last resort, remove the object's finalizer. If they name Pods or `kubernetes.io/pvc-protection`, free the remaining Pods instead.
      zh: 状况中所列类别的某个对象正在等待其 Finalizer 的控制器，请修复该控制器，万不得已时再移除对象的 Finalizer。如果列出的是 Pod 或 `kubernetes.io/pvc-protection`，则应该处理剩余的 Pod。
    fix: find-objects
  - id: pod
    question:
      en: The namespace is stuck, but its conditions report no problem
      zh: 命名空间卡住了，但状况没有报告任何问题
    asked:
      en: [a Terminating Pod blocks namespace deletion, ContentHasNoFinalizers but the namespace is still Terminating]
      zh: [Pod 删不掉导致命名空间卡住]
    answer:
      en: "Look for any remaining Pod, even a `Completed` one: since Kubernetes 1.33, nothing else is deleted while a Pod remains, and the conditions may not mention it. Protect your volumes, and then find out whether the Pod waits for its grace period, its node or a finalizer. If no Pod remains, read the namespace's own `metadata.finalizers`."
      zh: 请查找任何剩余的 Pod，包括显示为 `Completed` 的：从 Kubernetes 1.33 起，只要还有 Pod，其他对象就不会被删除，而状况可能不会提到它。先保护好卷，再查明 Pod 等待的是宽限期、节点还是 Finalizer。如果没有剩余的 Pod，请查看命名空间自己的 `metadata.finalizers`。
    page: pod-termination
  - id: apiservice
    question:
      en: The namespace is empty, but it is still Terminating
      zh: 命名空间已经空了，却仍然是 Terminating 状态
    answer:
      en: If `NamespaceDeletionDiscoveryFailure` is `True`, an APIService is unavailable, so Kubernetes cannot confirm that the namespace is empty. Repair the server behind it, or delete the APIService if you uninstalled that add-on.
      zh: 如果 `NamespaceDeletionDiscoveryFailure` 为 `True`，说明某个 APIService 不可用，Kubernetes 无法确认命名空间已经清空。请修复它背后的服务器；如果该插件已被卸载，就删除这个 APIService。
    page: discovery
  - id: own-finalizer
    question:
      en: No Pod remains and no condition is True, but the namespace stays
      zh: 没有剩余的 Pod，也没有状况为 True，命名空间却还在
    answer:
      en: A controller has probably added a finalizer to the Namespace's own `metadata.finalizers`, which neither the conditions nor `kubectl describe` show. Repair that controller or, if it is gone for good, remove its finalizer.
      zh: 很可能有控制器在 Namespace 自己的 `metadata.finalizers` 中添加了 Finalizer，状况和 `kubectl describe` 都不会显示它。请修复该控制器；如果它不会再回来，就移除它的 Finalizer。
    fix: own-finalizers
  - id: data
    question:
      en: I deleted a namespace by mistake. Is its data still safe?
      zh: 误删了命名空间，里面的数据还安全吗？
    asked:
      en: [does deleting a namespace delete its pvc and pv, recover data from a Terminating namespace, undo namespace deletion]
      zh: [删除命名空间会删除 PVC 和 PV 吗, 误删 namespace 恢复数据]
    answer:
      en: The deletion cannot be cancelled, and the claims go as soon as the Pods are gone, even if the namespace stays stuck. Each volume goes with its claim unless its reclaim policy is `Retain`, so set that now on every volume that is still `Bound`.
      zh: 删除无法取消，而且 Pod 一消失，PVC 就会被删除，即使命名空间仍然卡着。除非回收策略为 `Retain`，卷会随 PVC 一起消失，所以请立即给每个仍为 `Bound` 的卷设置这一策略。
    fix: retain-volumes
  - id: cannot-create
    question:
      en: I can't create anything because the namespace is being terminated
      zh: 命名空间正在终止，无法创建任何对象
    messages:
      # recorded
      - 'configmaps "settings" is forbidden: «unable to create new content in namespace» team because it is being terminated'
    answer:
      en: Someone deleted the namespace, and a Terminating namespace accepts no new objects. Use another namespace, or find what holds this one and create it again after it has gone.
      zh: 这个命名空间已被删除，而 Terminating 的命名空间不接受新对象。请改用别的命名空间，或者找出拖住它的对象，等它消失后再重新创建。
    fix: find-objects
  - id: force
    question:
      en: How do I force delete a namespace?
      zh: 如何强制删除命名空间？
    asked:
      en: [remove the kubernetes finalizer from a namespace, kubectl delete namespace --force does not work]
      zh: [强制删除 namespace 不生效, 清空命名空间的 spec.finalizers]
    answer:
      en: "`--force` and a patch of `spec.finalizers` have no effect, because only the namespace's `finalize` subresource removes its finalizer. Use it as a last resort, since the remaining objects stay stored and reappear in the next namespace of that name."
      zh: "`--force` 和修改 `spec.finalizers` 的补丁都不起作用，因为只有命名空间的 `finalize` 子资源才能移除它的 Finalizer。这只能作为最后的手段：剩余的对象仍会保存着，并在下一个同名的命名空间中再次出现。"
    fix: finalize-namespace
fixes:
  - id: retain-volumes
    title:
      en: Protect the volumes first
      zh: 先保护卷
    say:
      en: Find each volume whose `CLAIM` is in the namespace, and set its reclaim policy to `Retain`. Do this before you free a Pod, because that Pod may be all that keeps the claims. The volume then becomes `Released` and keeps its data. When you have created the namespace again, [bind the volume to a new claim](claims#fix-reuse).
      zh: 找出 `CLAIM` 位于该命名空间的每个卷，把它的回收策略设为 `Retain`。请在放行 Pod 之前完成这一步，因为留住 PVC 的可能只剩这个 Pod。之后卷会进入 `Released` 状态并保留数据。重新创建命名空间之后，再[把卷绑定到新的 PVC](claims#fix-reuse)。
    commands:
      - kubectl get pv
      - kubectl patch pv VOLUME -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    risk:
      en: This does not bring back a volume that was already deleted. You have to delete retained storage yourself later.
      zh: 已被删除的卷无法因此恢复。保留下来的存储以后需要你自己删除。
  - id: find-objects
    title:
      en: Find what remains, and repair its controller
      zh: 找出剩余的对象，并修复它的控制器
    say:
      en: List the Pods, and then each kind that the conditions name. Do not rely on `kubectl get all`, which leaves out kinds such as Secrets. If a finalizer's controller is down or was uninstalled, restore it so that it can finish its cleanup.
      zh: 先列出 Pod，再列出状况中提到的每个类别。不要依赖 `kubectl get all`，它不包含 Secret 等类别。如果某个 Finalizer 的控制器已经宕机或被卸载，请恢复它，让它完成清理。
    commands:
      - kubectl get pods -n NAMESPACE -o wide
      - kubectl get KIND -n NAMESPACE -o custom-columns=OBJECT:.metadata.name,FINALIZERS:.metadata.finalizers
    risk:
      en: The commands only read. A controller that ran in this namespace cannot be installed there again while the namespace is Terminating.
      zh: 这些命令只读取数据。如果控制器原本就运行在这个命名空间中，那么在 Terminating 期间无法把它装回原处。
  - id: own-finalizers
    title:
      en: Read the namespace's own finalizers
      zh: 查看命名空间自己的 Finalizer
    say:
      en: Each name in this list keeps the namespace even when it is empty. [Repair its controller](finalizers#fix-repair-controller), or [remove the finalizer](finalizers#fix-remove-finalizer) with `namespace` as `KIND`.
      zh: 即使命名空间已经清空，这个列表中的每个名称也会留住它。请[修复对应的控制器](finalizers#fix-repair-controller)，或者把 `namespace` 填入 `KIND` 来[移除 Finalizer](finalizers#fix-remove-finalizer)。
    commands:
      - kubectl get namespace NAMESPACE -o jsonpath='{.metadata.finalizers}'
    risk:
      en: The command only reads.
      zh: 这条命令只读取数据。
  - id: remove-finalizer
    title:
      en: Remove the object's finalizer
      zh: 移除对象的 Finalizer
    say:
      en: If the controller will not come back, [remove its finalizer from the object](finalizers#fix-remove-finalizer). The namespace goes at the namespace controller's next pass.
      zh: 如果控制器不会再回来，请[从对象上移除它的 Finalizer](finalizers#fix-remove-finalizer)。命名空间会在命名空间控制器的下一轮处理中消失。
    risk:
      en: The finalizer's cleanup is skipped. If the object is the last Pod, the claims are deleted next, with every volume whose reclaim policy is `Delete`.
      zh: 该 Finalizer 的清理工作会被跳过。如果这个对象是最后一个 Pod，接下来 PVC 就会被删除，回收策略为 `Delete` 的卷也会随之消失。
  - id: finalize-namespace
    title:
      en: Remove the namespace's finalizer as a last resort
      zh: 万不得已时移除命名空间的 Finalizer
    say:
      en: Save this manifest as `namespace.json`, with the name of your namespace, and send it to the `finalize` subresource. The namespace then goes without being emptied.
      zh: 把这份清单保存为 `namespace.json`，填入你的命名空间名称，再把它发送给 `finalize` 子资源。命名空间会在没有清空的情况下消失。
    commands:
      - kubectl replace --raw /api/v1/namespaces/NAMESPACE/finalize -f namespace.json
    manifest: |
      {
        "apiVersion": "v1",
        "kind": "Namespace",
        "metadata": { "name": "NAMESPACE" },
        "spec": { "finalizers": [] }
      }
    risk:
      en: The remaining objects, including Secrets, stay stored. Whoever next creates a namespace with this name inherits them. This manifest also erases the namespace's own `metadata.finalizers`, so their cleanup is skipped.
      zh: 剩余的对象（包括 Secret）仍会保存着。以后谁创建了同名的命名空间，谁就会继承它们。这份清单还会清空命名空间自己的 `metadata.finalizers`，它们的清理工作也会被跳过。
steps:
  1:
    en: Deleting a namespace can get stuck, and can destroy data outside the namespace. This namespace holds a Pod, the Pod's claim and a Secret. The claim's data is on a *volume*, which is in no namespace. The finalizer `kubernetes` keeps every namespace until it is empty. The Secret's finalizer belongs to an operator that was uninstalled.
    zh: 删除命名空间可能卡住，还可能销毁命名空间之外的数据。这个命名空间中有一个 Pod、它的 PVC 和一个 Secret。PVC 的数据存放在一个不属于任何命名空间的*卷*上。Finalizer `kubernetes` 会把每个命名空间保留到清空为止。Secret 的 Finalizer 属于一个已被卸载的 Operator。
  2:
    en: When you delete the namespace, the *namespace controller* starts to empty it.
    zh: 删除命名空间之后，*命名空间控制器*开始清空它。
  3:
    en: Since Kubernetes 1.33, the controller deletes nothing else while a Pod remains, so that no Pod runs without objects such as its NetworkPolicies. During this wait, the namespace's `status.conditions` do not report what remains. Here they say `ContentHasNoFinalizers`, although two objects have one.
    zh: 从 Kubernetes 1.33 起，只要还有 Pod，控制器就不删除其他对象，以免 Pod 在失去 NetworkPolicy 等对象之后继续运行。在等待期间，命名空间的 `status.conditions`（状况）不会报告剩余的内容。这里显示的是 `ContentHasNoFinalizers`，尽管有两个对象带着 Finalizer。
  5:
    en: Once the Pod is gone, the controller deletes everything else. The Secret's finalizer holds the Secret and the namespace, but not the claim. This volume's *reclaim policy*, `Delete`, destroys the volume once its claim is gone. **The data is lost**, and the namespace is still Terminating. Its conditions now name the finalizer that it waits for.
    zh: Pod 消失后，控制器会删除其余所有对象。Secret 的 Finalizer 留住了 Secret 和命名空间，却留不住 PVC。这个卷的*回收策略*是 `Delete`，所以它随 PVC 一起消失。**数据丢失了**，而命名空间仍处于 Terminating 状态。它的状况现在指出了所等待的 Finalizer。
  6:
    en: The operator will not come back, so the remedy is to remove the Secret's finalizer. Removing the namespace's own finalizer instead would leave the Secret stored.
    zh: 这个 Operator 不会再回来，所以解决办法是移除 Secret 的 Finalizer。如果改为移除命名空间自己的 Finalizer，Secret 就会一直保存着。
  8:
    en: The volume's reclaim policy at the moment when its claim goes decides whether the data survives. After you remove the old UID from the `claimRef` of a retained volume, a new claim with the old name and namespace can bind to it.
    zh: 数据能否保留，取决于 PVC 消失那一刻卷的回收策略。从保留下来的卷的 `claimRef` 中移除旧的 UID 之后，名称和命名空间与原来相同的新 PVC 就可以绑定它。
  9: null
related: [discovery, finalizers, pod-termination, claims]
gallery: [namespace-deletion, reclaim-policy, stuck-finalizer]
incident: archive
