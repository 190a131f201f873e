answer:
  en: A deleted claim (PVC) stays Terminating while a Pod uses it, and its data is still there. You cannot cancel the deletion. Set the volume's reclaim policy to `Retain` before that Pod goes, because `Delete` destroys the data once the claim is gone.
  zh: 只要还有 Pod 在使用，被删除的 PVC 就会停在 Terminating，这时数据还在。删除无法取消。请在这个 Pod 消失之前把卷的回收策略设为 `Retain`，因为 `Delete` 会在 PVC 消失后销毁数据。
figure: 3
check:
  say:
    en: "Find your claim under `CLAIM`, and read the volume's `RECLAIM POLICY` and `STATUS`:"
    zh: 在 `CLAIM` 列中找到你的 PVC，查看卷的 `RECLAIM POLICY` 和 `STATUS`：
  command: kubectl get pv
cases:
  - id: claim-terminating
    question: { en: "Why is my PVC stuck in Terminating?", zh: 为什么 PVC 一直卡在 Terminating？ }
    asked:
      en: [pvc won't delete, kubectl delete pvc hangs, kubernetes.io/pvc-protection finalizer]
      zh: [PVC 删不掉, 存储卷声明无法删除, kubectl delete pvc 卡住]
    messages:
      # recorded
      - '0/2 nodes are available: «persistentvolumeclaim» "data" «is being deleted».'
    answer:
      en: The finalizer `kubernetes.io/pvc-protection` keeps the claim while a scheduled Pod uses it, even a Completed one, and no new Pod that needs it is scheduled. Set `Retain` if you need the data, and then delete the Pods that use the claim.
      zh: 只要有已调度的 Pod 在使用（即使它已经 Completed），Finalizer `kubernetes.io/pvc-protection` 就会留住 PVC，需要它的新 Pod 也无法调度。如果还需要数据，请先设置 `Retain`，再删除使用它的 Pod。
    fix: retain
  - id: cancel
    question: { en: "Can I cancel the deletion of a PVC or PV that is Terminating?", zh: 能取消删除处于 Terminating 的 PVC 或 PV 吗？ }
    asked:
      en: [cancel the deletion of a volume that is Terminating, undo an accidental pvc delete, change a pvc from Terminating back to Bound]
      zh: [误删 PVC 怎么撤销, 取消删除存储卷, PV 从 Terminating 恢复为 Bound]
    answer:
      en: A deletion cannot be undone, and the API server ignores a patch that clears `deletionTimestamp`. You can still keep the data, if you set the volume's reclaim policy to `Retain` before the claim goes.
      zh: 删除不能撤销，清除 `deletionTimestamp` 的补丁会被 API 服务器忽略。不过只要在 PVC 消失之前把卷的回收策略设为 `Retain`，数据仍然可以保住。
    fix: retain
  - id: recover
    question: { en: "I deleted a PVC. Can I recover the data?", zh: PVC 已经删掉了，还能恢复数据吗？ }
    asked:
      en: [restore a deleted pvc, pv disappeared after deleting the pvc, reclaim policy Delete or Retain]
      zh: [误删 PVC 后找回数据, 删除 PVC 后 PV 不见了, 回收策略 Delete 和 Retain 的区别]
    answer:
      en: If the volume is Released and has the policy `Retain`, the data is there, and a new claim can use it. If the policy `Delete` has removed the volume, its disk was deleted too, and you need a backup or a snapshot.
      zh: 如果卷处于 Released 状态且回收策略是 `Retain`，数据就还在，新的 PVC 可以继续使用。如果卷已经被 `Delete` 策略移除，它的磁盘也一并删除了，只能依靠备份或快照。
    fix: reuse
  - id: released
    question: { en: "My PV is Released. Why won't a new PVC bind to it?", zh: PV 处于 Released 状态，为什么新的 PVC 绑定不上？ }
    asked:
      en: [make a Released pv Available again, remove claimRef, reuse a retained volume]
      zh: [PV 从 Released 变回 Available, 删除 claimRef, 重新绑定 PV 时 PVC 一直 Pending]
    messages:
      # recorded
      - 'volume "pvc-15347a6c-d588-4474-b946-cb7a1b29d47a" «already bound to a different claim».'
    answer:
      en: The volume's `claimRef` holds the UID of another claim. If the volume is Released, that claim is gone, so remove the UID. If it is Bound, that claim still exists, and you must leave it alone.
      zh: 卷的 `claimRef` 里是另一个 PVC 的 UID。如果卷是 Released，那个 PVC 已经不存在，移除这个 UID 即可。如果卷是 Bound，那个 PVC 还在，不要改动它。
    fix: reuse
  - id: volume-terminating
    question: { en: "Why is my PV stuck in Terminating?", zh: 为什么 PV 一直卡在 Terminating？ }
    asked:
      en: [pv won't delete, kubernetes.io/pv-protection finalizer, deleted a persistent volume by mistake]
      zh: [PV 删不掉, 持久卷无法删除, 误删了 PV]
    answer:
      en: The finalizer `kubernetes.io/pv-protection` keeps the volume while it is bound to a claim, so it goes only after you delete that claim and the Pods that use it. If you need the data, set `Retain` before anything else. If the claim is already gone, look for another finalizer, such as that of the storage driver.
      zh: 只要卷还绑定着 PVC，Finalizer `kubernetes.io/pv-protection` 就会留住它，所以要先删除这个 PVC 和使用它的 Pod，卷才会消失。如果还需要数据，请首先设置 `Retain`。如果 PVC 已经不在了，请查看是否还有别的 Finalizer，例如存储驱动添加的。
    fix: retain
  - id: leaked-disk
    question: { en: "Why does the disk remain after I deleted the PV and its PVC?", zh: 删除 PV 和 PVC 之后，磁盘为什么还在？ }
    asked:
      en: [pv deleted before the pvc leaks the backing volume, reclaim policy Delete is not honored or not applied, orphaned cloud disk is left behind in the storage backend]
      zh: [先删除 PV 再删除 PVC 导致存储卷泄漏, 回收策略 Delete 没有生效, 后端存储或云盘残留没有被删除]
    answer:
      en: The policy `Retain` always keeps the disk. The policy `Delete` is not applied if you delete the volume before its claim and the volume lacks its provisioner's finalizer, as is usual before Kubernetes 1.31 or with an old CSI provisioner. The disk then stays without a PersistentVolume, and you must remove it by hand. To avoid that, delete only the claim.
      zh: 回收策略 `Retain` 总是会保留磁盘。如果先删除卷再删除 PVC，而卷上又没有制备器的 Finalizer，回收策略 `Delete` 就不会执行；在 Kubernetes 1.31 之前或使用旧版 CSI 制备器时，卷上通常没有这个 Finalizer。此时磁盘会留下来，却没有对应的 PersistentVolume，只能手动删除。要避免这种情况，请只删除 PVC。
    page: finalizers
fixes:
  - id: retain
    title: { en: Set the reclaim policy to Retain, zh: 把回收策略设为 Retain }
    say:
      en: Do this first, before you save a manifest or touch a Pod or a finalizer. The first command lists each volume with its claim. The patch works while the claim or the volume is Terminating, and the disk then outlives the claim. If the volume is Terminating, [save its manifest](claims#fix-save-volume) next. If only the claim is, [delete its Pods](claims#fix-delete-pods), and then [bind the volume to a new claim](claims#fix-reuse).
      zh: 在保存清单、改动任何 Pod 或 Finalizer 之前先做这一步。第一条命令列出每个卷及其 PVC。即使 PVC 或卷已经处于 Terminating，补丁也有效，这样 PVC 消失后，磁盘仍会保留。如果卷处于 Terminating，接下来请[保存它的清单](claims#fix-save-volume)。如果只有 PVC 处于 Terminating，请[删除使用它的 Pod](claims#fix-delete-pods)，再[把卷绑定到新的 PVC](claims#fix-reuse)。
    commands:
      - kubectl get pv
      - kubectl patch pv VOLUME -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    risk:
      en: Kubernetes no longer deletes the disk, so you have to do that when you no longer need it.
      zh: Kubernetes 不会再删除这块磁盘，不再需要时，你得自己删除它。
  - id: save-volume
    title: { en: Save the manifest of a Terminating volume, zh: 保存 Terminating 的卷的清单 }
    say:
      en: "[Set `Retain`](claims#fix-retain) first. That policy keeps only the disk, and a deleted volume still goes once its claim is gone. Save the manifest, whose `spec` identifies the disk. Then follow the next four fixes in order, at a time when the application can stop."
      zh: 请先[设置 `Retain`](claims#fix-retain)。这个策略保留的只有磁盘，被删除的卷仍会在 PVC 消失后消失。请保存它的清单，其中的 `spec` 标识了这块磁盘。然后在应用可以停机时，依次执行下面四项。
    commands:
      - kubectl get pv VOLUME -o yaml > VOLUME.yaml
    risk:
      en: "Check that the file has `persistentVolumeReclaimPolicy: Retain` before you continue. If it has `Delete`, the data is not protected."
      zh: "继续之前，请确认文件中是 `persistentVolumeReclaimPolicy: Retain`。如果是 `Delete`，数据就没有受到保护。"
  - id: delete-pods
    title: { en: Delete the Pods that use the claim, zh: 删除使用这个 PVC 的 Pod }
    say:
      en: "`Used By` lists the Pods. If a Deployment or StatefulSet would replace them, [scale it to zero](controller#fix-scale-down) instead of deleting them. A Terminating claim goes when the last scheduled Pod is gone. Do not remove its finalizer, because that releases the volume while a Pod still uses it."
      zh: "`Used By` 列出了这些 Pod。如果 Deployment 或 StatefulSet 会替换它们，请改为[把它缩容到 0](controller#fix-scale-down)。最后一个已调度的 Pod 消失后，Terminating 的 PVC 就会消失。不要移除它的 Finalizer，那会在 Pod 还在使用时就释放卷。"
    commands:
      - kubectl describe pvc CLAIM -n NAMESPACE
      - kubectl delete pod POD -n NAMESPACE
    risk:
      en: "Unless you have [set `Retain`](claims#fix-retain), this destroys the data of a Terminating claim. A StatefulSet that is not scaled down creates the claim again with an empty volume. Before you scale one down, [check its retention policy](controller#fix-keep-claims), because `whenScaled: Delete` deletes the claims of its other Pods too."
      zh: "除非已经[设置 `Retain`](claims#fix-retain)，否则这会销毁 Terminating 的 PVC 中的数据。没有缩容的 StatefulSet 会重新创建 PVC 并得到一个空卷。缩容之前，请[检查它的保留策略](controller#fix-keep-claims)，因为 `whenScaled: Delete` 会把其他 Pod 的 PVC 也删除。"
  - id: delete-claim
    title:
      en: Delete the claim of a Terminating volume
      zh: 删除 Terminating 的卷所绑定的 PVC
    say:
      en: When no Pod uses the claim, delete it if it still exists, and wait until the volume is gone.
      zh: 没有 Pod 再使用 PVC 之后，如果它还在，就删除它，并等待卷消失。
    commands:
      - kubectl delete pvc CLAIM -n NAMESPACE
      - kubectl wait --for=delete pv/VOLUME --timeout=90s
    risk:
      en: Unless you have [set `Retain`](claims#fix-retain), this destroys the data. Without the [saved manifest](claims#fix-save-volume), you have to find the disk in your storage system.
      zh: 除非已经[设置 `Retain`](claims#fix-retain)，否则这会销毁数据。如果没有[保存清单](claims#fix-save-volume)，你只能到存储系统中去找这块磁盘。
  - id: restore-volume
    title:
      en: Restore a volume from its manifest
      zh: 用清单恢复卷
    say:
      en: This command creates the volume with the policy `Retain` and without owners, whatever the file says. The volume becomes Released, and you can then [bind it to a new claim](claims#fix-reuse).
      zh: 无论文件中写的是什么，这条命令创建的卷都使用 `Retain` 策略，并且没有属主。卷会进入 Released 状态，之后就可以[把它绑定到新的 PVC](claims#fix-reuse)。
    commands:
      - kubectl patch --local -f VOLUME.yaml --type=merge -p '{"metadata":{"ownerReferences":null},"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' -o yaml | kubectl create -f -
    risk:
      en: Do not create or apply the file directly. It names a claim that no longer exists, so if it has the policy `Delete`, Kubernetes deletes the disk at once.
      zh: 不要直接创建或应用这个文件。它指向一个已不存在的 PVC，所以如果其中的策略是 `Delete`，Kubernetes 会立即删除磁盘。
  - id: reuse
    title: { en: Bind a Released volume to a new claim, zh: 把 Released 的卷绑定到新的 PVC }
    say:
      en: Check that the policy is `Retain`, and remove the old UID. The volume becomes Available, but only to a claim with the old name and namespace. Write that claim in `claim.yaml`, with `volumeName`, and with the volume's class, access modes and size. Binding can take half a minute. Start the application when the claim is Bound.
      zh: 确认回收策略是 `Retain`，然后移除旧的 UID。卷会变为 Available，但只留给名称和命名空间都与原来相同的 PVC。请把这个 PVC 写入 `claim.yaml`，设置 `volumeName`，存储类、访问模式和容量要与卷一致。绑定可能需要半分钟。等 PVC 变为 Bound 之后再启动应用。
    commands:
      - kubectl patch pv VOLUME -p '{"spec":{"claimRef":{"uid":null}}}'
      - kubectl create -f claim.yaml
      - kubectl get pvc CLAIM -n NAMESPACE
    manifest: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: CLAIM
        namespace: NAMESPACE
      spec:
        volumeName: VOLUME
        storageClassName: standard
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
    risk:
      en: A claim that is created earlier, without `volumeName`, can get a new, empty volume. If you remove the whole `claimRef`, any matching claim can take the volume and read its data.
      zh: 如果 PVC 提前创建，又没有设置 `volumeName`，它可能会得到一个新的空卷。如果移除整个 `claimRef`，任何匹配的 PVC 都可能占用这个卷并读到其中的数据。
steps:
  2:
    en: Someone deletes the claim by mistake. Nothing disappears yet, because the finalizer `pvc-protection` keeps a claim while a Pod uses it.
    zh: 有人误删了 PVC。暂时什么也不会消失，因为只要有 Pod 在使用，Finalizer `pvc-protection` 就会留住 PVC。
  3:
    en: The data is still there, but **the deletion cannot be cancelled**. It finishes as soon as the Pod is gone, and `Delete` would then destroy the data. The first thing to change is therefore the reclaim policy.
    zh: 数据还在，但**删除无法取消**。Pod 一消失，删除就会完成，`Delete` 随即会销毁数据。所以首先要修改的是回收策略。
  4:
    en: The policy that counts is the one that the volume has when its claim is removed. With `Retain`, deleting the Pod lets the claim go, and the volume stays.
    zh: 起作用的是 PVC 被移除那一刻卷上的回收策略。设为 `Retain` 之后再删除 Pod，PVC 会消失，卷则保留下来。
  5:
    en: The volume is *Released*. It keeps its data, and its `claimRef` still holds the UID of the deleted claim. Creating a claim with the same name is not enough.
    zh: 卷进入 *Released* 状态。数据还在，它的 `claimRef` 里仍然是已删除的 PVC 的 UID。仅仅创建一个同名的 PVC 是不够的。
  6:
    en: The new claim stays Pending, because it has another UID. If its StorageClass could create volumes, it would get a new, empty one. A patch removes the old UID from the volume.
    zh: 新的 PVC 一直处于 Pending，因为它的 UID 不同。如果它的 StorageClass 能够创建卷，它会得到一个新的空卷。下面的补丁会从卷上移除旧的 UID。
  7:
    en: Without a UID, `claimRef` reserves the volume for a claim with that name. The new claim is Bound, and **the data is back**. Suppose that someone now deletes the volume.
    zh: 没有了 UID，`claimRef` 就是为同名的 PVC 预留这个卷。新的 PVC 变为 Bound，**数据回来了**。假设这时有人删除了卷。
  9: null
related: [finalizers, namespaces, pod-termination]
gallery: [claim-protection, reclaim-policy]
incident: archive
