# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: v1
    kind: Pod
    metadata: { name: db, namespace: shop }
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: 5
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
    status: { phase: Running }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data, namespace: shop, uid: a1f3, finalizers: [kubernetes.io/pvc-protection] }
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      resources: &size { requests: { storage: 100Gi } }
      volumeName: disk
    status: { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk, finalizers: [kubernetes.io/pv-protection] }
    spec:
      storageClassName: manual
      accessModes: [ReadWriteOnce]
      capacity: { storage: 100Gi }
      claimRef: { namespace: shop, name: data, uid: a1f3 }
      persistentVolumeReclaimPolicy: Delete
    status: { phase: Bound }

lesson:
  title:
    en: Claims, volumes and their data
    zh: PVC、卷与其中的数据
  question:
    en: Why is my claim stuck, and is the data gone?
    zh: PVC 为什么卡住了？数据还在吗？
  hide: [legend]
  steps:
    - heading: { en: The data is on the volume, zh: 数据在卷上 }
      pin: { PersistentVolume disk: spec.persistentVolumeReclaimPolicy }
      say:
        en: This Pod uses a *claim* (PVC), which is bound to a *volume* (PV). The volume holds the data. Its *reclaim policy*, here `Delete`, says what happens to the data once the claim is gone.
        zh: 这个 Pod 使用一个 *PVC*（卷申领），PVC 绑定到一个*卷*（PV），数据就在卷上。卷的*回收策略*决定 PVC 消失后如何处理数据，这里是 `Delete`。
    - ask:
        en: You delete the claim by mistake, while a Pod uses it. Which objects disappear?
        zh: Pod 还在使用 PVC，你却误删了这个 PVC。哪些对象会消失？
      options:
        - label: { en: Delete the claim, zh: 删除 PVC }
          kubectl: kubectl delete pvc data --wait=false
      all: removed
      choices:
        - value: Pod shop/db
          why:
            en: The claim does not own the Pod, so the Pod keeps running.
            zh: PVC 不是 Pod 的属主，所以 Pod 会继续运行。
        - value: PersistentVolumeClaim shop/data
          why:
            en: The finalizer `pvc-protection` keeps a claim while a Pod uses it.
            zh: 只要有 Pod 在使用，Finalizer `pvc-protection` 就会留住 PVC。
        - value: PersistentVolume disk
          why:
            en: The reclaim policy applies only once the claim is gone.
            zh: 回收策略要等 PVC 消失之后才生效。
      why:
        en: Nothing disappears yet. The claim is Terminating, and waits for as long as the Pod exists.
        zh: 暂时什么也不会消失。PVC 进入 Terminating 状态，只要 Pod 还在，它就一直等待。
    - heading: { en: A claim in use stays Terminating, zh: 使用中的 PVC 会停在 Terminating }
      at: end
      say:
        en: The data is still there, but **the deletion cannot be cancelled**. It finishes as soon as the Pod is gone. What do you do first?
        zh: 数据还在，但**删除无法取消**。Pod 一消失，删除就会完成。你首先要做什么？
      options:
        - label: { en: Delete the Pod, zh: 删除 Pod }
          on: Pod shop/db
          kubectl: &stop kubectl delete pod db
          steps:
            - at: end
              say:
                en: The claim follows the Pod, and the policy `Delete` destroys the volume. **The data is lost.**
                zh: PVC 随 Pod 消失，回收策略 `Delete` 随即销毁了卷。**数据丢失了。**
              assert: [{ happens: volume PersistentVolume disk (deleted) }]
        - label: { en: Remove the claim's finalizer, zh: 移除 PVC 的 Finalizer }
          on: PersistentVolumeClaim shop/data
          kubectl: &strip kubectl patch pvc data -n shop --type=merge -p '{"metadata":{"finalizers":[]}}'
          steps:
            - at: end
              say:
                en: The claim is gone at once, and **the volume is deleted** although the Pod still needs it. A real storage driver may first wait until the disk is detached.
                zh: PVC 立即消失，尽管 Pod 还需要这个卷，**卷还是被删除了**。真实的存储驱动可能会先等磁盘解除挂接。
              assert: [{ happens: volume PersistentVolume disk (deleted) }, { keeps: [Pod shop/db] }]
        - label: &retainLabel { en: "Set the reclaim policy to `Retain`", zh: "把回收策略设为 `Retain`" }
          on: PersistentVolume disk
          kubectl: &retain kubectl patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    - heading: { en: What happens when the Pod is gone, zh: Pod 消失之后会发生什么 }
      at: end
      ask:
        en: The claim is Terminating, and its volume now has the policy `Retain`. You delete the Pod. Which objects disappear with it?
        zh: PVC 处于 Terminating 状态，卷的回收策略已改为 `Retain`。你删除 Pod。哪些对象会随它一起消失？
      options:
        - label: { en: Delete the Pod, zh: 删除 Pod }
          kubectl: *stop
      all: removed Persistent*
      choices:
        - value: PersistentVolumeClaim shop/data
          why:
            en: "`Retain` protects only the volume. The deletion of the claim was waiting for the Pod."
            zh: "`Retain` 保护的只是卷。PVC 的删除一直在等这个 Pod。"
        - value: PersistentVolume disk
          why:
            en: The policy that counts is the one that the volume has when its claim is removed.
            zh: 起作用的是 PVC 被移除那一刻卷上的回收策略。
      why:
        en: The deletion of the claim finishes, but the volume stays, with its data.
        zh: PVC 的删除完成了，但卷连同数据都保留了下来。
    - heading: { en: A Released volume remembers its old claim, zh: Released 的卷记着原来的 PVC }
      at: end
      pin: { PersistentVolume disk: [status.phase, spec.claimRef.uid] }
      say:
        en: The volume is *Released*. It keeps its data, and its `claimRef` still holds the UID of the deleted claim. Create the claim again, with the same name.
        zh: 卷进入 *Released* 状态。数据还在，它的 `claimRef` 里仍然是已删除的 PVC 的 UID。请用同样的名称重新创建 PVC。
      assert: [{ has: [{ ref: PersistentVolume disk, with: { status: { phase: Released } } }] }]
      options:
        - label: &createLabel { en: Create the claim again, zh: 重新创建 PVC }
          on: PersistentVolume disk
          command: kubectl create -f claim.yaml
          actions: &create
            - create:
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: { name: data, namespace: shop, finalizers: [kubernetes.io/pvc-protection] }
                spec: { storageClassName: manual, accessModes: [ReadWriteOnce], resources: *size }
                status: { phase: Pending }
    - at: end
      pin: { PersistentVolume disk: spec.claimRef.uid, PersistentVolumeClaim: status.phase }
      say:
        en: The new claim stays Pending. It has the same name, but another UID, so the volume does not accept it. In a cluster that creates volumes on demand, the claim would get a new, empty volume.
        zh: 新的 PVC 一直处于 Pending 状态。它的名称相同，UID 却不同，所以卷不接受它。如果集群能按需创建卷，这个 PVC 会得到一个新的空卷。
      assert: [{ has: [{ ref: PersistentVolumeClaim *, with: { status: { phase: Pending } } }] }]
      options:
        - label: &freeLabel { en: "Remove the UID from `claimRef`", zh: "移除 `claimRef` 中的 UID" }
          on: PersistentVolume disk
          kubectl: &free kubectl patch pv disk -p '{"spec":{"claimRef":{"uid":null}}}'
    - heading: { en: A new claim can use the volume again, zh: 新的 PVC 可以重新使用这个卷 }
      at: end
      say:
        en: Without a UID, `claimRef` reserves the volume for a claim with that name. The new claim is Bound, and **the data is back**. Now see what happens if someone deletes the volume instead.
        zh: 没有了 UID，`claimRef` 就是为同名的 PVC 预留这个卷。新的 PVC 变为 Bound，**数据回来了**。再看看如果有人删除的是卷，会发生什么。
      assert: [{ has: [{ ref: PersistentVolumeClaim *, with: { status: { phase: Bound } } }] }]
      options:
        - label: { en: Delete the volume, zh: 删除卷 }
          on: PersistentVolume disk
          kubectl: kubectl delete pv disk --wait=false
    - heading: { en: A bound volume is protected too, zh: 已绑定的卷同样受到保护 }
      at: end
      say:
        en: The finalizer `pv-protection` keeps a deleted volume for as long as it is bound. The volume is Terminating, and its claim still works. This deletion cannot be cancelled either.
        zh: 只要卷还处于绑定状态，Finalizer `pv-protection` 就会留住被删除的卷。卷处于 Terminating 状态，它的 PVC 仍然可用。这次删除同样无法取消。
      assert: [{ happens: terminating PersistentVolume disk }, { never: removed PersistentVolume disk, at: ">= 0s" }]
    - pictureOf: 3
      say:
        en: "**Recap.** A claim waits for its Pods, and a volume for its claim. **Set `Retain` before the claim goes.** To use a Released volume again, remove the old UID from its `claimRef`."
        zh: "**小结。** PVC 等待它的 Pod，卷等待它的 PVC。**要在 PVC 消失之前设置 `Retain`。** 要重新使用 Released 的卷，请移除 `claimRef` 中旧的 UID。"
  challenge:
    task:
      en: Someone has deleted the claim `data` by mistake. You may stop the database. Get a claim that is not Terminating, with the same data.
      zh: 有人误删了 PVC `data`。你可以停掉数据库。请得到一个不处于 Terminating 状态、数据也不变的 PVC。
    set:
      actions: [{ delete: { kind: PersistentVolumeClaim, namespace: shop, name: data } }]
    moves:
      - { name: retain, label: *retainLabel, on: PersistentVolume disk, kubectl: *retain }
      - { name: free, label: *freeLabel, on: PersistentVolume disk, kubectl: *free }
      - { name: create, label: *createLabel, on: PersistentVolume disk, command: kubectl create -f claim.yaml, actions: *create }
    allow:
      change: [PersistentVolume disk (spec metadata.labels metadata.annotations)]
      delete: [Pod shop/db]
      lose: [PersistentVolumeClaim shop/data, PersistentVolume disk]
    goals:
      - say: { en: The data is not erased, zh: 数据没有被清除 }
        never: volume PersistentVolume disk
        except: volume (released)
        why:
          en: Every reclaim policy but `Retain` destroys the data once the claim is gone.
          zh: 除了 `Retain`，其他回收策略都会在 PVC 消失后销毁数据。
      - say: { en: "You change `claimRef` once the volume is Released", zh: "卷变为 Released 之后，你才修改 `claimRef`" }
        happens: request PersistentVolume disk (patch)
        after: volume PersistentVolume disk (released)
      - say: { en: A new claim is bound to the volume, zh: 新的 PVC 已绑定到这个卷 }
        has:
          - ref: PersistentVolumeClaim shop/data
            with: { metadata: { deletionTimestamp: null }, spec: { volumeName: disk }, status: { phase: Bound } }
          - ref: PersistentVolume disk
            with: { metadata: { deletionTimestamp: null }, status: { phase: Bound } }
    hint:
      en: The old claim has to go before a new one can have its name. Change the volume before you let it go, and once more afterwards.
      zh: 旧的 PVC 消失之后，新的 PVC 才能使用这个名称。放行它之前先修改卷，之后还要再修改一次。
    why:
      en: You could not cancel the deletion, so you made it harmless with `Retain`, let it finish, and gave the volume to a new claim.
      zh: 删除无法取消，所以你先用 `Retain` 让它不再造成损失，等它完成，再把卷交给新的 PVC。
    right:
      - [retain, *stop, free, create]
      - [retain, *stop, create, free]
      - [retain, *stop, "kubectl patch pv disk -p '{\"spec\":{\"claimRef\":null}}'", create]
    wrong:
      - [*stop, create]
      - do: [retain, *stop, create]
        why:
          en: The volume is Released, and its `claimRef` still holds the UID of the old claim.
          zh: 卷处于 Released 状态，它的 `claimRef` 里仍然是旧 PVC 的 UID。
      - [retain, *strip, free, create]
      - do: [retain, free, *stop, create]
        why:
          en: You removed the UID too early. While the old claim exists, a real cluster writes its UID back into `claimRef`.
          zh: UID 移除得太早了。只要旧的 PVC 还在，真实集群就会把它的 UID 重新写回 `claimRef`。
