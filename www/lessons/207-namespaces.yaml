# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
controllers: [garbagecollector, namespace, kubelet, pvc-protection, persistentvolume-binder]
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
      capacity: { storage: 100Gi }
      claimRef: { namespace: team, name: data, uid: a1f3 }
      persistentVolumeReclaimPolicy: Delete
    status: { phase: Bound }

lesson:
  title:
    en: Stuck namespaces and lost volumes
    zh: 卡住的命名空间与丢失的卷
  question:
    en: A namespace is stuck in Terminating. Is its data still safe?
    zh: 命名空间卡在 Terminating 状态，里面的数据还安全吗？
  show: [status]
  steps:
    - say:
        en: A database Pod uses a claim, which is bound to a volume outside the namespace. The Secret has the finalizer of an operator that was uninstalled.
        zh: 一个数据库 Pod 使用着 PVC，PVC 绑定了命名空间之外的一个卷。Secret 带有一个 Finalizer，但对应的 Operator 已被卸载。
      options:
        - label: { en: Delete the namespace, zh: 删除命名空间 }
          on: Namespace team
          kubectl: kubectl delete namespace team --wait=false
    - at: terminating Pod team/db
      ask:
        en: After 5 seconds, the namespace controller starts with the Pods. Since Kubernetes 1.33, it deletes nothing else while one remains. When does it delete the Secret?
        zh: 5 秒后，命名空间控制器先从 Pod 开始删除。从 Kubernetes 1.33 起，只要还有 Pod，它就不删除其他对象。它何时删除 Secret？
      assert:
        - { happens: terminating Pod team/db, at: 5s..6s }
        - { never: terminating, at: ">= 0s", after: terminating Pod team/db, before: removed Pod team/db }
      time: terminating Secret team/token
      choices:
        - value: 5s
          label: { en: Now, zh: 现在 }
          why:
            en: A Terminating Pod still counts. It must not keep running without objects such as its NetworkPolicies.
            zh: Terminating 的 Pod 也算数。不能让它在失去 NetworkPolicy 等对象之后还继续运行。
        - value: 36s
          label: { en: In about 30 seconds, zh: 大约 30 秒后 }
        - value: never
          label: { en: "Never, because of its finalizer", zh: 永远不会，因为它有 Finalizer }
          why:
            en: A finalizer does not stop the DELETE request. It keeps the object Terminating afterwards.
            zh: Finalizer 挡不住 DELETE 请求，它只是让对象在那之后停留在 Terminating 状态。
      why:
        en: The controller comes back to the rest after the Pod's grace period.
        zh: Pod 的宽限期结束后，控制器才会回来处理其余对象。
    - say:
        en: The namespace's `status.conditions` say `ContentHasNoFinalizers`, although two objects in it have one. While a Pod remains, the conditions report nothing.
        zh: 命名空间的 `status.conditions` 显示 `ContentHasNoFinalizers`，可里面明明有两个对象带着 Finalizer。只要还有 Pod，这些状况就不会报告任何内容。
      assert: [{ has: [{ ref: "* team/*", count: 2, without: { metadata: { finalizers: [] } } }] }]
      options:
        - label: { en: Wait for the Pod, zh: 等待 Pod 停止 }
    - at: removed Pod team/db
      ask:
        en: "`pvc-protection` holds a claim only while a Pod uses it. A volume with the reclaim policy `Delete` goes when its claim does. Which objects will disappear?"
        zh: "`pvc-protection` 只在有 Pod 使用 PVC 时才留住它。回收策略为 `Delete` 的卷会随 PVC 一起删除。哪些对象会消失？"
      all: removed
      choices:
        - value: PersistentVolumeClaim team/data
          why:
            en: No Pod uses the claim any more, and it does not wait for the Secret.
            zh: 已经没有 Pod 使用这个 PVC 了，它也不会等待 Secret。
        - value: PersistentVolume disk
          why:
            en: The volume is outside the namespace, but it follows its claim.
            zh: 卷虽然在命名空间之外，却会跟随它的 PVC。
        - value: Secret team/token
          why:
            en: No controller is left to remove `example.com/vault`.
            zh: 已经没有控制器会移除 `example.com/vault` 了。
        - value: Namespace team
          why:
            en: A namespace stays until it is empty, and the Secret is still in it.
            zh: 命名空间要清空之后才会消失，而 Secret 还在里面。
      why:
        en: The Secret blocks only the namespace. Everything else is deleted without it.
        zh: Secret 阻塞的只是命名空间，其他对象照样会被删除。
    - at: terminating Secret team/token
      say:
        en: In its next pass, the controller deletes everything else in the namespace.
        zh: 在下一轮处理中，控制器删除命名空间内其余的所有对象。
    - at: volume PersistentVolume disk (released)
      say:
        en: The claim is gone, so the volume is Released. `Retain` would keep its data, but `Delete` is the default for dynamically provisioned volumes.
        zh: PVC 消失了，卷进入 Released 状态。`Retain` 可以保留数据，但动态制备的卷默认使用 `Delete`。
    - at: end
      say:
        en: "**The data is lost**, and the namespace is still Terminating. Its conditions now name the finalizer that it waits for."
        zh: "**数据丢失了**，而命名空间仍处于 Terminating 状态。它的状况现在指出了所等待的 Finalizer。"
      options:
        - label: { en: Remove the finalizer, zh: 移除 Finalizer }
          on: Secret team/token
          kubectl: kubectl patch secret token -n team --type=merge -p '{"metadata":{"finalizers":[]}}'
    - at: removed Namespace team
      say:
        en: The next pass finds the namespace empty. A stuck namespace does not protect its data, so check your volumes first. If its conditions name nothing, look for Pods.
        zh: 下一轮处理发现命名空间已经清空。命名空间卡住并不能保护数据，所以要先检查卷。如果它的状况没有指出任何原因，就去找 Pod。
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
    goals:
      - say: { en: The namespace and its content are gone, zh: 命名空间及其内容都已消失 }
        expect:
          - { ref: Namespace team, fate: deleted }
          - { ref: Pod team/db, fate: deleted }
          - { ref: PersistentVolumeClaim team/data, fate: deleted }
      - say: { en: The volume is kept, zh: 卷得以保留 }
        keeps: [PersistentVolume disk]
        why:
          en: The volume is being deleted. It survives only if it has the reclaim policy `Retain`, and nobody deletes it.
          zh: 卷正在被删除。只有回收策略为 `Retain` 且没有人删除它，它才能保留下来。
      - say: { en: Its data is not erased, zh: 其中的数据没有被清除 }
        never: volume PersistentVolume disk
        except: volume (released)
        why:
          en: Every reclaim policy but `Retain` destroys the data once the claim is gone.
          zh: 除了 `Retain`，其他回收策略都会在 PVC 消失后销毁数据。
      - say: { en: The claim keeps its protection, zh: PVC 始终受到保护 }
        never: request PersistentVolumeClaim team/data (patch)
        why:
          en: The claim's finalizer protects a Pod that uses it. Its controller removes it once the Pod is gone.
          zh: PVC 的 Finalizer 保护着正在使用它的 Pod。Pod 消失后，它的控制器会移除它。
    hint:
      en: The Pod blocks everything else, including the loss of the data. Change the volume before you free the Pod, and then wait for the controller's next pass.
      zh: Pod 挡住了其余的一切，包括数据丢失。先修改卷，再放行 Pod，然后等待控制器的下一轮处理。
    why:
      en: With `Retain`, the volume is Released and keeps its data. After you clear its `claimRef`, a new claim can bind to it.
      zh: 使用 `Retain` 时，卷进入 Released 状态并保留数据。清除它的 `claimRef` 之后，新的 PVC 就可以绑定它。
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
