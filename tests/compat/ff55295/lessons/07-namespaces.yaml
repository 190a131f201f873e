# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
controllers: [garbagecollector, namespace, kubelet, pvc-protection, pv-protection, persistentvolume-binder]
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
    metadata: { name: disk, finalizers: [kubernetes.io/pv-protection] }
    spec:
      capacity: { storage: 100Gi }
      claimRef: { namespace: team, name: data, uid: a1f3 }
      persistentVolumeReclaimPolicy: Delete
    status: { phase: Bound }
actions:
  - { at: 0s, delete: { kind: Namespace, name: team } }
expect:
  objects:
    - { ref: PersistentVolume disk, fate: deleted }
    - { ref: Secret team/token, fate: stuck, waitsFor: finalizer example.com/vault }
    - { ref: Namespace team, fate: stuck }

lesson:
  title:
    en: Stuck namespaces and lost volumes
    zh: 卡住的命名空间与丢失的卷
  question:
    en: A namespace is stuck in Terminating. Is its data still safe?
    zh: 命名空间卡在 Terminating 状态，里面的数据还安全吗？
  steps:
    - say:
        en: In namespace `team`, a database Pod mounts the claim `data`. Its volume, `disk`, was provisioned with default settings and is outside any namespace.
        zh: 在命名空间 `team` 中，一个数据库 Pod 挂载了 PVC `data`。它的卷 `disk` 按默认设置动态制备，不属于任何命名空间。
    - say:
        en: The Secret has the finalizer of an operator that was uninstalled. No object here has an owner reference.
        zh: Secret 带有一个 Finalizer，但对应的 Operator 已被卸载。这里的对象都没有属主引用。
    - at: terminating Namespace team
      say:
        en: You delete the namespace. Nothing can be created in it any more. After 5 seconds, the namespace controller starts to empty it.
        zh: 你删除了命名空间，从此不能再在其中创建对象。5 秒后，命名空间控制器开始清空它。
    - ask:
        en: Which objects become Terminating in the controller's first pass?
        zh: 控制器的第一轮处理会让哪些对象进入 Terminating 状态？
      all: terminating
      before: removed Pod team/db
      choices: [Pod team/db, PersistentVolumeClaim team/data, Secret team/token]
      why:
        en: Since Kubernetes 1.33, Pods go first, so that they never run without objects such as their NetworkPolicies.
        zh: 从 Kubernetes 1.33 起，Pod 最先被删除，以免它们在失去 NetworkPolicy 等对象之后还在运行。
    - at: terminating Pod team/db
      say:
        en: The Pod gets its grace period of 30 seconds. While any Pod remains, the controller deletes nothing else.
        zh: Pod 得到 30 秒的宽限期。只要还有 Pod 存在，控制器就不会删除其他对象。
    - at: removed Pod team/db
      ask:
        en: The Pod has stopped. Each remaining object has a finalizer. Which of them disappear in the end?
        zh: Pod 已经停止。剩下的每个对象都带有 Finalizer。最终哪些会消失？
      all: removed
      why:
        en: The protection finalizers hold storage only while it is in use, and this volume is set to be deleted with its claim. The Secret blocks only the namespace.
        zh: 保护类 Finalizer 只在存储被使用期间起作用，而这个卷被设置为随 PVC 一起删除。Secret 阻塞的只是命名空间。
    - at: terminating Secret team/token
      say:
        en: In its next pass, the controller deletes everything else in the namespace.
        zh: 在下一轮处理中，控制器删除命名空间内其余的所有对象。
    - at: removed PersistentVolumeClaim team/data
      say:
        en: '`pvc-protection` holds a claim only while a Pod uses it. No Pod does, so the claim disappears.'
        zh: '`pvc-protection` 只在有 Pod 使用 PVC 时才留住它。现在没有 Pod 了，PVC 随即消失。'
    - at: volume PersistentVolume disk (released)
      say:
        en: The volume is Released, and its reclaim policy decides what follows. `Retain` would keep it. This one has `Delete`, the default for dynamically provisioned volumes.
        zh: 卷进入 Released 状态，接下来由回收策略决定。`Retain` 会保留它，但这个卷的策略是 `Delete`，也就是动态制备卷的默认值。
    - at: removed PersistentVolume disk
      say:
        en: The storage driver deletes the disk, and the volume disappears. **The data is lost.**
        zh: 存储驱动删除了磁盘，卷也随之消失。**数据丢失了。**
    - at: end
      say:
        en: The namespace stays until it is empty, and nothing removes the Secret's finalizer. The namespace's `status.conditions` name that finalizer.
        zh: 命名空间要清空之后才会消失，而 Secret 的 Finalizer 无人移除。命名空间的 `status.conditions` 会指出这个 Finalizer。
    - say:
        en: A stuck namespace does not protect its data. Check your volumes before you delete a namespace, and before you unblock one.
        zh: 命名空间卡住并不能保护其中的数据。删除命名空间之前，以及为它解除阻塞之前，都要先检查卷。
  challenge:
    task:
      en: This time the uninstalled operator's finalizer is on the Pod, and the namespace is already stuck. Free the namespace without losing the volume.
      zh: 这一次，已卸载的 Operator 把 Finalizer 留在了 Pod 上，命名空间已经卡住。请让命名空间完成删除，同时不丢失卷。
    set:
      actions:
        - patch: { kind: Secret, namespace: team, name: token, type: merge, metadata: { finalizers: [] } }
        - patch: { kind: Pod, namespace: team, name: db, type: merge, metadata: { finalizers: [example.com/vault] } }
        - delete: { kind: Namespace, name: team }
    goals:
      - say:
          en: The namespace and its content are gone
          zh: 命名空间及其内容都已消失
        expect:
          - { ref: Namespace team, fate: deleted }
          - { ref: Pod team/db, fate: deleted }
          - { ref: PersistentVolumeClaim team/data, fate: deleted }
      - say:
          en: The volume is kept
          zh: 卷得以保留
        keeps: [PersistentVolume disk]
    hint:
      en: Only the stuck Pod keeps the claim alive. Before you remove its finalizer, run `kubectl get pv`, and patch the volume's `spec.persistentVolumeReclaimPolicy`.
      zh: PVC 之所以还在，只是因为 Pod 卡住了。移除它的 Finalizer 之前，先运行 `kubectl get pv`，并修改卷的 `spec.persistentVolumeReclaimPolicy`。
    why:
      en: With `Retain`, the volume is Released and keeps its data. After you clear its `claimRef`, a new claim can bind to it.
      zh: 使用 `Retain` 时，卷进入 Released 状态并保留数据。清除它的 `claimRef` 之后，新的 PVC 就可以绑定它。
    right:
      - - kubectl patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        - kubectl patch pod db --type=merge -p '{"metadata":{"finalizers":[]}}'
    wrong:
      - - kubectl patch pod db --type=merge -p '{"metadata":{"finalizers":[]}}'
      - - kubectl delete pod db --force --grace-period=0
