# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: v1
    kind: Namespace
    metadata: { name: team }
    spec: { finalizers: [kubernetes] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: db, namespace: team }
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: 30
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
    status: { phase: Running }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data, namespace: team, uid: a1f3, finalizers: [kubernetes.io/pvc-protection] }
    spec: { volumeName: disk }
    status: { phase: Bound }
  - apiVersion: v1
    kind: Secret
    metadata: { name: token, namespace: team, finalizers: [example.com/vault] }
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk }
    spec:
      accessModes: [ReadWriteOnce]
      capacity: { storage: 100Gi }
      claimRef: { namespace: team, name: data, uid: a1f3 }
      persistentVolumeReclaimPolicy: Delete
    status: { phase: Bound }

lesson:
  title:
    en: Stuck namespaces and lost volumes
    zh: 卡住的命名空间与丢失的卷
  question:
    en: Why is my namespace stuck in Terminating?
    zh: 命名空间为什么一直卡在 Terminating 状态？
  show: [status]
  steps:
    - heading: { en: A namespace has its own finalizer, zh: 命名空间有自己的 Finalizer }
      say:
        en: Deleting a namespace can get stuck, and can destroy data outside the namespace. This Pod uses a *claim* (`pvc`), whose data is on a *volume*. Each lock is a finalizer, and `kubernetes` keeps the namespace until it is empty.
        zh: 删除命名空间可能卡住，还可能销毁命名空间之外的数据。这个 Pod 使用一个 *PVC*（`pvc`），其数据存放在一个*卷*上。每把锁都是一个 Finalizer，其中 `kubernetes` 会保留命名空间，直到它被清空。
    - reveal: [controller]
      ask:
        en: You delete the namespace. The *namespace controller* empties it in several passes. Which objects does the first pass delete?
        zh: 你删除这个命名空间。*命名空间控制器*会分几轮把它清空。控制器在第一轮会删除哪些对象？
      options:
        - label: { en: Delete the namespace, zh: 删除命名空间 }
          kubectl: kubectl delete namespace team --wait=false
      all: terminating * team/*
      before: removed Pod team/db
      choices:
        - value: Pod team/db
          label: { en: Pod, zh: Pod }
          why:
            en: The controller starts with the Pods.
            zh: 控制器先从 Pod 开始删除。
        - value: PersistentVolumeClaim team/data
          label: { en: Claim, zh: PVC }
          why:
            en: The controller comes back to the claim once the Pod is gone.
            zh: 等 Pod 消失后，控制器才会回来处理 PVC。
        - value: Secret team/token
          label: { en: Secret, zh: Secret }
          why:
            en: The controller comes back to the Secret once the Pod is gone. The Secret's finalizer is not the reason.
            zh: 等 Pod 消失后，控制器才会回来处理 Secret，这与 Secret 的 Finalizer 无关。
      why:
        en: Since Kubernetes 1.33, the controller deletes nothing else while a Pod remains. Otherwise, a running Pod could lose objects that protect it, such as its network rules.
        zh: 从 Kubernetes 1.33 起，只要还有 Pod，控制器就不删除其他对象。否则，运行中的 Pod 可能失去保护它的对象，例如它的网络规则。
    - heading: { en: The conditions do not mention the Pod, zh: 状况不会提到 Pod }
      at: terminating Pod team/db
      say:
        en: The controller reports its progress in the *conditions* of the namespace. While it waits for a Pod, **these conditions are misleading**. One gives the reason `ContentHasNoFinalizers`, although the claim and the Secret both have a finalizer.
        zh: 控制器把进展写在命名空间的*状况*中。在它等待 Pod 期间，**这些状况会误导人**：其中一项给出的原因是 `ContentHasNoFinalizers`，可是 PVC 和 Secret 都带有 Finalizer。
      assert: [{ has: [{ ref: "* team/*", count: 2, without: { metadata: { finalizers: [] } } }] }]
    - at: removed Pod team/db
      ask:
        en: The Pod is gone, the Secret's operator was uninstalled, and the volume's *reclaim policy* is `Delete`. What disappears next?
        zh: Pod 已经消失，Secret 的 Operator 已被卸载，卷的*回收策略*是 `Delete`。接下来哪些对象会消失？
      all: removed
      choices:
        - value: PersistentVolumeClaim team/data
          label: { en: Claim, zh: PVC }
          why:
            en: The finalizer `pvc-protection` keeps a claim only while a Pod uses the claim.
            zh: Finalizer `pvc-protection` 只在有 Pod 使用 PVC 时才留住它。
        - value: PersistentVolume disk
          label: { en: Volume, zh: 卷 }
          why:
            en: The volume is outside the namespace, but the policy `Delete` deletes a volume once its claim is gone.
            zh: 卷虽然在命名空间之外，但按照 `Delete` 策略，PVC 一消失，卷就会被删除。
        - value: Secret team/token
          label: { en: Secret, zh: Secret }
          why:
            en: No operator is left to remove the finalizer `example.com/vault`.
            zh: 已经没有 Operator 会移除 Finalizer `example.com/vault` 了。
        - value: Namespace team
          label: { en: Namespace, zh: 命名空间 }
          why:
            en: A namespace stays until it is empty, and the Secret is still in it.
            zh: 命名空间要清空之后才会消失，而 Secret 还在里面。
      why:
        en: The Secret blocks only the namespace, so the claim is deleted anyway. The reclaim policy says what then happens to the volume, and `Delete` destroys the volume.
        zh: Secret 阻塞的只是命名空间，所以 PVC 照样会被删除。回收策略决定卷接下来的去留，而 `Delete` 会销毁这个卷。
    - heading: { en: A stuck namespace still loses its data, zh: 卡住的命名空间照样会丢失数据 }
      at: end
      say:
        en: "The volume was deleted with its claim. **The data is lost**, although the namespace is still Terminating. The namespace's conditions now name what it waits for: the Secret's finalizer, `example.com/vault`."
        zh: 卷随 PVC 一起被删除了。**数据丢失了**，而命名空间仍处于 Terminating 状态。命名空间的状况现在指出了它在等什么：Secret 的 Finalizer `example.com/vault`。
      assert: [{ happens: removed PersistentVolume disk }, { has: [{ ref: Namespace team }] }]
    - focus: [Namespace team, Secret team/token]
      say:
        en: The operator for the Secret's finalizer will not come back, so you have to remove a finalizer yourself. Which finalizer do you remove?
        zh: 负责 Secret 的 Finalizer 的 Operator 不会再回来了，所以你得自己移除一个 Finalizer。你要移除哪一个？
      options:
        - label: { en: Remove the Secret's finalizer, zh: 移除 Secret 的 Finalizer }
          on: Secret team/token
          kubectl: kubectl patch secret token -n team --type=merge -p '{"metadata":{"finalizers":[]}}'
        - label: { en: Remove the namespace's finalizer, zh: 移除命名空间的 Finalizer }
          on: Namespace team
          actions: [{ finalize: { name: team, finalizers: [] } }]
          steps:
            - at: removed Namespace team
              say:
                en: The namespace is gone, but **the Secret is still stored**. If someone creates a namespace with this name again, the Secret will turn up in it.
                zh: 命名空间消失了，但 **Secret 仍然保存着**。如果有人再创建同名的命名空间，这个 Secret 就会出现在其中。
              assert: [{ never: removed Secret team/token, at: ">= 0s" }]
    - at: removed Namespace team
      say:
        en: Without its finalizer, the Secret disappears. In its next pass, the controller finds the namespace empty and removes the finalizer `kubernetes`, so the namespace disappears too.
        zh: 没有了 Finalizer，Secret 随即消失。控制器在下一轮发现命名空间已经清空，便移除 Finalizer `kubernetes`，于是命名空间也消失了。
    - heading: { en: The reclaim policy decides what happens to the data, zh: 回收策略决定数据的去留 }
      say:
        en: Start again, and set the volume's reclaim policy before you delete the namespace.
        zh: 重新开始。这次在删除命名空间之前，先设置卷的回收策略。
      goals:
        - say: { en: The data survives, zh: 数据得以保留 }
          keeps: [PersistentVolume disk]
      slider:
        label: { en: Reclaim policy, zh: 回收策略 }
        kubectl:
          - kubectl patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"$value"}}'
          - kubectl delete namespace team --wait=false
        values:
          - value: Delete
            say:
              en: This is the default for volumes that Kubernetes creates for a claim.
              zh: Kubernetes 为 PVC 自动创建的卷，默认使用这种策略。
            assert: [{ happens: removed PersistentVolume disk }]
          - value: Retain
            say:
              en: The claim is gone, but the volume stays, with its data, until someone deletes it.
              zh: PVC 消失了，但卷连同数据会一直保留，直到有人删除它。
            assert: [{ happens: removed PersistentVolumeClaim team/data }, { keeps: [PersistentVolume disk] }]
    - pictureOf: 5
      say:
        en: "**Recap.** A stuck namespace does not protect its data, so check your volumes first. The namespace's conditions name the finalizers that it waits for. If the conditions name no finalizer, look for a Pod that has not gone yet."
        zh: "**小结。** 命名空间卡住并不能保护其中的数据，所以要先检查卷。命名空间的状况会指出它在等待哪些 Finalizer。如果状况没有指出任何 Finalizer，就去找还没有消失的 Pod。"
  challenge:
    task:
      en: This namespace is stuck, although its conditions name no finalizer. The operator for `example.com/vault` is gone for good. Let the deletion finish, without losing the data on the volume.
      zh: 这个命名空间卡住了，而它的状况没有指出任何 Finalizer。负责 `example.com/vault` 的 Operator 不会再回来。请让删除完成，同时不丢失卷上的数据。
    wait: 30s
    startAt: 40s
    set:
      actions:
        - patch: { kind: Secret, namespace: team, name: token, type: merge, metadata: { finalizers: [] } }
        - patch: { kind: Pod, namespace: team, name: db, type: merge, metadata: { finalizers: [example.com/vault] } }
        - delete: { kind: Namespace, name: team, propagationPolicy: Background }
    moves:
      - name: retain
        label: { en: "Set the reclaim policy to `Retain`", zh: "把回收策略设为 `Retain`" }
        on: PersistentVolume disk
        kubectl: kubectl patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    allow: { change: [PersistentVolume disk, Pod team/db], lose: ["* team/*"], finalizers: [example.com/vault] }
    goals:
      - say: { en: The namespace and its content are gone, zh: 命名空间及其内容都已消失 }
        expect:
          - { ref: Namespace team, fate: deleted }
          - { ref: Pod team/db, fate: deleted }
          - { ref: PersistentVolumeClaim team/data, fate: deleted }
      - say: { en: The volume's data is not erased, zh: 卷上的数据没有被清除 }
        never: volume PersistentVolume disk
        except: volume (released)
        why:
          en: Every reclaim policy but `Retain` destroys the data once the claim is gone.
          zh: 除了 `Retain`，其他回收策略都会在 PVC 消失后销毁数据。
    hint:
      en: While the Pod exists, the controller deletes nothing else, so the data is still safe. Change the volume before you free the Pod, and then wait for the controller's next pass.
      zh: 只要 Pod 还在，控制器就不删除其他对象，所以数据暂时是安全的。先修改卷，再放行 Pod，然后等待控制器的下一轮处理。
    why:
      en: With `Retain`, the volume outlives its claim and keeps its data. The volume still names the old claim in `spec.claimRef`. Remove the UID there, and a new claim with the same namespace and name can use the volume.
      zh: 使用 `Retain` 时，卷在 PVC 消失后依然存在，数据也得以保留。卷的 `spec.claimRef` 中仍然写着旧的 PVC。移除其中的 UID 之后，命名空间和名称都相同的新 PVC 就可以使用这个卷。
    right:
      - - retain
        - &free kubectl patch pod db -n team --type=merge -p '{"metadata":{"finalizers":[]}}'
        - wait
    wrong:
      - [*free, wait]
      - do: [kubectl delete pod db --force --grace-period=0]
        why:
          en: Forcing skips the grace period, which has already ended. The Pod's finalizer is what holds it.
          zh: 强制删除跳过的是宽限期，而宽限期早已结束。留住 Pod 的是它的 Finalizer。
      - - kubectl patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"Recycle"}}'
        - *free
        - wait
