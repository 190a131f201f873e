answer:
  en: Kubernetes deletes an object together with another only if it names that object in `metadata.ownerReferences`. A Secret, Service or claim without such a reference stays. An object that has references is deleted as soon as all of its owners are gone.
  zh: 只有在 `metadata.ownerReferences` 中指明了属主的对象，才会随属主一起删除。没有这种引用的 Secret、Service 或 PVC 都会留下。带有引用的对象，则会在属主全部消失后立即被删除。
figure: 3
check:
  say:
    en: "If this prints nothing, the object has no owner:"
    zh: 如果这条命令没有输出，对象就没有属主：
  command: kubectl get KIND NAME -n NAMESPACE -o jsonpath='{.metadata.ownerReferences}'
cases:
  - id: left-behind
    question:
      en: Secrets are left behind after I delete my custom resource
      zh: 删除自定义资源后，Secret 还残留着
    asked:
      en:
        - My operator does not clean up its child objects
        - ConfigMaps are not deleted with the CR
        - How do I find orphaned resources?
      zh:
        - 删除 CR 后子资源没有被清理
        - Operator 创建的资源没有级联删除
        - 如何查找残留资源？
    answer:
      en: Only objects with an owner reference are deleted with their owner, and an operator has to set that reference itself. Delete the leftovers by hand, and give such objects a reference in future.
      zh: 只有带属主引用的对象才会随属主删除，而这个引用需要 Operator 自己设置。请手动删除残留的对象，今后再为这类对象加上引用。
    fix: delete-leftovers
  - id: service-stays
    question:
      en: Does deleting a Deployment delete its Service, ConfigMap or PVC?
      zh: 删除 Deployment 会同时删除 Service、ConfigMap 或 PVC 吗？
    answer:
      en: They stay, unless someone gave them an owner reference to the Deployment. Sharing a name, selecting a Pod or being mounted by a Pod does not make an object a dependent.
      zh: 它们会保留，除非有人给它们加上了指向 Deployment 的属主引用。同名、选中某个 Pod 或者被 Pod 挂载，都不会让对象成为依赖对象。
    step: 2
  - id: vanished
    question:
      en: My Secret or ConfigMap vanished, and nobody deleted it
      zh: Secret 或 ConfigMap 莫名消失，没有人删除过它
    asked:
      en:
        - Objects disappear unexpectedly
        - Deleting a CRD deleted my Secrets
        - Who deleted my object?
      zh:
        - 资源莫名其妙被自动删除
        - 删除 CRD 后 Secret 不见了
        - 是谁删除了我的资源？
    answer:
      en: If it had an owner that was deleted, the garbage collector deleted it too, without an Event. Deleting a CRD does this for all of its custom resources, so first remove the owner references from objects that must stay.
      zh: 如果它的属主被删除了，垃圾收集器就会把它一并删除，而且不记录事件。删除 CRD 会让该类型的所有自定义资源都发生这种情况，所以请先去掉需要保留的对象上的属主引用。
    fix: remove-reference
  - id: restored
    question:
      en: An object disappears right after I restore it from a backup
      zh: 从备份恢复的对象马上又消失了
    asked:
      en:
        - kubectl says created, but the object is not found
        - Objects are deleted after a migration to another cluster
      zh:
        - 显示创建成功却查不到对象
        - 迁移到新集群后资源被删除
    answer:
      en: Its owner reference has the UID of the old owner, and a restored owner gets a new UID. Remove `ownerReferences` from the file, and create the object again.
      zh: 它的属主引用中写的是旧属主的 UID，而恢复出来的属主有新的 UID。请从文件中去掉 `ownerReferences`，再重新创建对象。
    fix: restore
  - id: uid-required
    question:
      en: Can I set an owner reference without the UID?
      zh: 设置属主引用时可以不写 UID 吗？
    asked:
      en:
        - How do I add ownerReferences in YAML?
      zh:
        - 如何在 YAML 中添加 ownerReferences？
    messages:
      # recorded
      - '«metadata.ownerReferences.uid»: Invalid value: "": must not be empty'
    answer:
      en: The API server requires the UID, and assigns it only when the owner is created. Create the owner first, read its UID, and then set the reference.
      zh: API 服务器要求引用中必须有 UID，而 UID 要到属主创建时才会分配。请先创建属主，读出它的 UID，再设置引用。
    fix: set-reference
  - id: has-reference
    question:
      en: The leftover object has an owner reference, but it still stays
      zh: 残留的对象有属主引用，却仍然没被删除
    answer:
      en: Another of its owners may still exist. Otherwise, check for a reference that the collector cannot resolve, such as a namespaced owner of a cluster-scoped object.
      zh: 它可能还有别的属主。如果没有，请检查引用是否无法解析，例如集群作用域的对象引用了命名空间中的属主。
    page: invalid-references
fixes:
  - id: restore
    title:
      en: Restore the object without its old reference
      zh: 去掉旧引用后再恢复对象
    say:
      en: Delete `metadata.ownerReferences` from the saved manifest, and create the object from it.
      zh: 从保存的清单中删除 `metadata.ownerReferences`，再用它创建对象。
    commands:
      - kubectl create -f FILE
    risk:
      en: The object has no owner, so it will not be cleaned up automatically. Do not use this command for a PersistentVolume, because a copy with the reclaim policy `Delete` destroys its disk. [Restore a volume and its claim with `Retain`](claims#fix-restore-volume) instead.
      zh: 对象不再有属主，因此不会被自动清理。不要对 PersistentVolume 使用这条命令，因为回收策略为 `Delete` 的副本会销毁它的磁盘。请改为[用 `Retain` 恢复卷和它的 PVC](claims#fix-restore-volume)。
  - id: remove-reference
    title:
      en: Remove the references from an object that must stay
      zh: 去掉需要保留的对象上的引用
    say:
      en: Do this before you delete the owner or its CRD. The collector never deletes an object without owner references.
      zh: 请在删除属主或其 CRD 之前操作。没有属主引用的对象，垃圾收集器永远不会删除。
    commands:
      - kubectl patch KIND NAME -n NAMESPACE --type=merge -p '{"metadata":{"ownerReferences":null}}'
    risk:
      en: A running operator may add the reference again, or delete the object itself, so [save a copy](finalizers#fix-save-object) first. A StatefulSet adds its reference to a claim again, unless you have [changed its retention policy](controller#fix-keep-claims).
      zh: 正在运行的 Operator 可能重新加上引用，也可能自己删除该对象，所以请先[保存一份副本](finalizers#fix-save-object)。StatefulSet 会给 PVC 重新加上引用，除非你已经[修改了它的保留策略](controller#fix-keep-claims)。
  - id: set-reference
    title:
      en: Give the object an owner
      zh: 为对象设置属主
    say:
      en: Read the owner's UID, and write the reference into the dependent. `VERSION` and `TYPE` are the owner's `apiVersion` and `kind`. The owner must be in the same namespace, or be cluster-scoped.
      zh: 读出属主的 UID，再把引用写入依赖对象。`VERSION` 和 `TYPE` 分别是属主的 `apiVersion` 和 `kind`。属主必须位于同一命名空间，或者是集群作用域的。
    commands:
      - kubectl get KIND OWNER -n NAMESPACE -o jsonpath='{.metadata.uid}'
      - kubectl patch KIND NAME -n NAMESPACE --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"VERSION","kind":"TYPE","name":"OWNER","uid":"UID"}]}}'
    risk:
      en: The patch replaces all existing references. If the name or the UID is wrong, the collector deletes the object at once.
      zh: 这个补丁会替换所有已有的引用。如果名称或 UID 写错，垃圾收集器会立即删除该对象。
  - id: delete-leftovers
    title:
      en: Find and delete the leftovers
      zh: 找出并删除残留对象
    say:
      en: List the likely kinds with their owners. An object with `<none>` stays until someone deletes it.
      zh: 列出可能残留的资源类型及其属主。显示 `<none>` 的对象会一直留着，直到有人删除它。
    commands:
      - kubectl get secrets,configmaps,services,pvc -n NAMESPACE -o custom-columns='Kind:.kind,Name:.metadata.name,Owners:.metadata.ownerReferences[*].name'
      - kubectl delete KIND NAME -n NAMESPACE
    risk:
      en: An object without an owner may still be in use, and some operators keep credentials on purpose. Deleting a claim can delete its data, unless you [set `Retain`](claims#fix-retain) first.
      zh: 没有属主的对象也可能仍在使用，有些 Operator 还会有意保留凭据。除非先[设置 `Retain`](claims#fix-retain)，否则删除 PVC 可能连数据一起删除。
steps:
  2:
    en: Deleting the Deployment also removes its Secret, its ReplicaSet and the Pod, because a deletion spreads along owner references. The Service only has the same name as the Deployment, and the Pod only uses the claim, so the Service and the claim stay.
    zh: 删除 Deployment 时，它的 Secret、ReplicaSet 和 Pod 也会消失，因为删除沿着属主引用传播。Service 只是与 Deployment 同名，PVC 也只是被 Pod 使用，所以两者都会留下。
  4:
    en: Every object has a unique identifier, its **UID**, and an owner reference holds the owner's name and UID. Suppose that the deletion was a mistake, and that you restore the Deployment and its Secret from a backup in a new cluster.
    zh: 每个对象都有一个唯一标识符，即 **UID**，属主引用中写着属主的名称和 UID。假设这次删除是个失误，你在一个新集群中从备份恢复 Deployment 和它的 Secret。
  5:
    en: The restored Deployment has the same name, but a new UID. (Its new ReplicaSet and Pod are not drawn.) The restored Secret's owner reference still has the old UID, `a1f3`.
    zh: 恢复出来的 Deployment 名称相同，UID 却是新的。（图中省略了它新建的 ReplicaSet 和 Pod。）恢复出来的 Secret 的属主引用里仍是旧的 UID `a1f3`。
  7:
    en: A reference must match both the name and the UID of its owner. The restored `web` has the UID `f58b`, so the Secret stays only with that UID or with no reference.
    zh: 引用必须与属主的名称和 UID 都相符。恢复出来的 `web` 的 UID 是 `f58b`，所以恢复的 Secret 只有写上这个 UID 或者不带引用，才能保留下来。
  8: null
related: [cascade, references, invalid-references, claims]
gallery: [background-deletion, names-and-uids]
incident: certificate
