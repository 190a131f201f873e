# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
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
        en: This Pod keeps its data on a *volume* outside the namespace, whose *reclaim policy* is `Delete`. The finalizer `kubernetes` keeps a namespace until it is empty. The Secret's finalizer belongs to an operator that was uninstalled.
        zh: 这个 Pod 的数据保存在命名空间之外的一个*卷*上，其*回收策略*是 `Delete`。Finalizer `kubernetes` 会保留命名空间，直到它被清空。Secret 的 Finalizer 属于一个已被卸载的 Operator。
    - reveal: [controller]
      ask:
        en: You delete the namespace, and the *namespace controller* starts to empty it. What does it delete in its first pass?
        zh: 你删除这个命名空间，*命名空间控制器*随即开始清空它。第一轮处理会删除哪些对象？
      options:
        - label: { en: Delete the namespace, zh: 删除命名空间 }
          kubectl: kubectl delete namespace team --wait=false
      all: terminating * team/*
      before: removed Pod team/db
      choices:
        - value: Pod team/db
          why:
            en: The controller starts with the Pods.
            zh: 控制器先从 Pod 开始删除。
        - value: PersistentVolumeClaim team/data
          why:
            en: The controller comes back to the claim once the Pod is gone.
            zh: 等 Pod 消失后，控制器才会回来处理 PVC。
        - value: Secret team/token
          why:
            en: The Secret's turn comes once the Pod is gone. Its finalizer has nothing to do with that.
            zh: 等 Pod 消失后才轮到 Secret，这与它的 Finalizer 无关。
      why:
        en: Since Kubernetes 1.33, it deletes nothing else while a Pod remains. A Pod must not keep running without objects such as its NetworkPolicies.
        zh: 从 Kubernetes 1.33 起，只要还有 Pod，它就不删除其他对象。不能让 Pod 在失去 NetworkPolicy 等对象之后还继续运行。
    - heading: { en: Pods are deleted first, zh: Pod 最先被删除 }
      at: terminating Pod team/db
      say:
        en: The grey text near the namespace's lock is from its `status.conditions`. While a Pod remains, **these conditions are misleading**. They say `ContentHasNoFinalizers`, although two objects have one.
        zh: 命名空间的锁附近的灰色文字来自它的 `status.conditions`。只要还有 Pod，**这些状况就会误导人**：它们显示 `ContentHasNoFinalizers`，可是有两个对象带有 Finalizer。
      assert: [{ has: [{ ref: "* team/*", count: 2, without: { metadata: { finalizers: [] } } }] }]
    - at: removed Pod team/db
      ask:
        en: The namespace is Terminating and its Pod is gone, so its controller deletes the rest. The operator for the Secret's finalizer was uninstalled. Which objects disappear?
        zh: 命名空间处于 Terminating 状态，其中的 Pod 已经消失，控制器接下来会删除其余对象。负责 Secret 的 Finalizer 的 Operator 已被卸载。哪些对象会消失？
      all: removed
      choices:
        - value: PersistentVolumeClaim team/data
          label: { en: The claim, zh: PVC }
          why:
            en: "`pvc-protection` holds a claim only while a Pod uses it."
            zh: "`pvc-protection` 只在有 Pod 使用 PVC 时才留住它。"
        - value: PersistentVolume disk
          label: { en: The volume, zh: 卷 }
          why:
            en: The volume is outside the namespace, but it is set to follow its claim.
            zh: 卷虽然在命名空间之外，却被设置为跟随它的 PVC。
        - value: Secret team/token
          label: { en: The Secret, zh: Secret }
          why:
            en: No controller is left to remove `example.com/vault`.
            zh: 已经没有控制器会移除 `example.com/vault` 了。
        - value: Namespace team
          label: { en: The namespace, zh: 命名空间 }
          why:
            en: A namespace stays until it is empty, and the Secret is still in it.
            zh: 命名空间要清空之后才会消失，而 Secret 还在里面。
      why:
        en: The Secret blocks only the namespace. The claim goes without it, and this volume's *reclaim policy*, `Delete`, makes it go with its claim.
        zh: Secret 阻塞的只是命名空间。PVC 照样会被删除，而这个卷的*回收策略*是 `Delete`，所以它随 PVC 一起消失。
    - heading: { en: A stuck namespace still loses its data, zh: 卡住的命名空间照样会丢失数据 }
      at: end
      say:
        en: The volume went with its claim. **The data is lost**, and the namespace is still Terminating. Its conditions now name the Secret's finalizer, for which it waits.
        zh: 卷随 PVC 一起消失了。**数据丢失了**，而命名空间仍处于 Terminating 状态。它的状况现在指出了所等待的 Finalizer。
      assert: [{ happens: removed PersistentVolume disk }, { has: [{ ref: Namespace team }] }]
    - focus: [Secret team/token]
      say:
        en: The operator for that finalizer will not come back. How do you free the namespace?
        zh: 负责这个 Finalizer 的 Operator 不会再回来了。你要怎样让命名空间完成删除？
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
                en: The namespace is gone, but **the Secret is still stored**. It will turn up in the next namespace that has this name.
                zh: 命名空间消失了，但 **Secret 仍然保存着**。下一个同名的命名空间里会再次出现它。
              assert: [{ never: removed Secret team/token, at: ">= 0s" }]
    - at: removed Namespace team
      say:
        en: Without its finalizer, the Secret goes. The controller's next pass finds the namespace empty, and it removes its own finalizer.
        zh: 没有了 Finalizer，Secret 随即消失。控制器在下一轮处理中发现命名空间已经清空，于是移除了自己的 Finalizer。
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
        en: "**Recap.** Once its Pods are gone, a stuck namespace does not protect its data, so check your volumes first. Its conditions name what it waits for. If they name nothing, look for Pods."
        zh: "**小结。** Pod 消失之后，命名空间卡住并不能保护数据，所以要先检查卷。它的状况会指出在等待什么；如果什么也没指出，就去找 Pod。"
  challenge:
    task:
      en: This namespace is stuck, and its conditions name no finalizer. Free it without losing the volume.
      zh: 这个命名空间卡住了，而它的状况没有指出任何 Finalizer。请让它完成删除，同时不丢失卷。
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
      - say: { en: Its data is not erased, zh: 其中的数据没有被清除 }
        never: volume PersistentVolume disk
        except: volume (released)
        why:
          en: Every reclaim policy but `Retain` destroys the data once the claim is gone.
          zh: 除了 `Retain`，其他回收策略都会在 PVC 消失后销毁数据。
    hint:
      en: The Pod blocks everything else, including the loss of the data. Change the volume before you free the Pod, and then wait for the controller's next pass.
      zh: Pod 挡住了其余的一切，包括数据丢失。先修改卷，再放行 Pod，然后等待控制器的下一轮处理。
    why:
      en: With `Retain`, the volume is Released and keeps its data. After you remove the UID from its `claimRef`, a new claim with the same namespace and name can bind to it.
      zh: 使用 `Retain` 时，卷进入 Released 状态并保留数据。移除其 `claimRef` 中的 UID 之后，命名空间和名称都相同的新 PVC 就可以绑定它。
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
