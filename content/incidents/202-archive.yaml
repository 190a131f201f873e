# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: v1
    kind: Pod
    metadata: { name: photos, namespace: media }
    spec: { nodeName: node-1, volumes: [{ name: data, persistentVolumeClaim: { claimName: large } }] }
    status: &running { phase: Running }
  - apiVersion: v1
    kind: Pod
    metadata: { name: resizer, namespace: media }
    spec: { nodeName: node-1, volumes: [{ name: data, persistentVolumeClaim: { claimName: large } }] }
    status: *running
  - apiVersion: v1
    kind: Pod
    metadata: { name: toolbox, namespace: media }
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: 5
      volumes:
        - { name: to, persistentVolumeClaim: { claimName: large } }
        - { name: from, persistentVolumeClaim: { claimName: small } }
    status: *running
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: small, namespace: media, uid: a1f3, finalizers: &protection [kubernetes.io/pvc-protection] }
    spec: { volumeName: disk-1 }
    status: &bound { phase: Bound }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: large, namespace: media, uid: b27c, finalizers: *protection }
    spec: { volumeName: disk-2 }
    status: *bound
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk-1 }
    spec: { accessModes: [ReadWriteOnce], capacity: { storage: 100Gi }, claimRef: { namespace: media, name: small, uid: a1f3 }, persistentVolumeReclaimPolicy: Delete }
    status: *bound
  - apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk-2 }
    spec: { accessModes: [ReadWriteOnce], capacity: { storage: 500Gi }, claimRef: { namespace: media, name: large, uid: b27c }, persistentVolumeReclaimPolicy: Retain }
    status: *bound

lesson:
  title:
    en: The photo archive
    zh: 照片归档
  question:
    en: Why is the old claim still Terminating?
    zh: 旧的 PVC 为什么还处于 Terminating 状态？
  page:
    seen:
      - kubectl get pvc small
      - NAME    STATUS        VOLUME
      - small   Terminating   disk-1
  show: [status]
  challenge:
    incident: true
    debrief: namespaces
    task:
      en: Last week we copied the photos to the claim `large`, which the service now uses. I deleted the claim `small`, but it will not go away. Finish that, please. We have not verified the copy yet, so the old disk must keep its data.
      zh: 上周我们把照片复制到了 PVC `large`，服务现在用的就是它。我删除了 PVC `small`，可它就是不消失。请把这件事做完。复制的结果还没有校验，所以旧磁盘上的数据必须保留。
    wait: 10s
    startAt: 5m
    set:
      actions: [{ delete: { kind: PersistentVolumeClaim, namespace: media, name: small } }]
    allow: { change: [PersistentVolume disk-1], delete: [Pod media/toolbox] }
    goals:
      - say: { en: "`small` is gone", zh: "`small` 已消失" }
        expect: [{ ref: PersistentVolumeClaim media/small, fate: deleted }]
      - say: { en: The old disk keeps its data, zh: 旧磁盘上的数据保留 }
        never: volume PersistentVolume disk-1
        except: volume (released)
        why:
          en: The old photos are destroyed. Once its claim is gone, a volume keeps its data only with the reclaim policy `Retain`.
          zh: 旧的照片被销毁了。PVC 消失后，只有回收策略为 `Retain` 的卷才会保留数据。
    hint:
      en: "`kubectl describe pvc small` shows what it waits for. Before you act, read `kubectl get pv` to see what happens next."
      zh: "`kubectl describe pvc small` 会显示它在等待什么。动手之前，先看看 `kubectl get pv`，弄清接下来会发生什么。"
    why:
      en: "`toolbox`, which made the copy, still mounted the claim, so the finalizer `kubernetes.io/pvc-protection` held it. Only that had saved the disk from its reclaim policy, `Delete`. Set `Retain` before you delete a claim whose data you need."
      zh: 用来复制数据的 `toolbox` 仍然挂载着这个 PVC，所以 Finalizer `kubernetes.io/pvc-protection` 留住了它。也正因为如此，磁盘才没有被回收策略 `Delete` 销毁。如果还需要数据，删除 PVC 之前应先把回收策略设为 `Retain`。
    right:
      - - kubectl describe pvc small
        - kubectl get pv
        - &retain kubectl patch pv disk-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        - &stop kubectl delete pod toolbox
        - wait
    wrong:
      - [wait 1m]
      - [*stop, wait]
      - do: [&force 'kubectl patch pvc small -p ''{"metadata":{"finalizers":null}}''']
        why:
          en: The claim is gone while a Pod still mounts its volume, and the reclaim policy is `Delete`. A real cluster destroys the old photos once `toolbox` stops; the simulation does not wait for that.
          zh: PVC 消失了，可还有一个 Pod 挂载着它的卷，而且回收策略是 `Delete`。真实集群会在 `toolbox` 停止后销毁旧的照片；模拟则不会等到那时。
      - [*retain, *force]
      - [*retain, kubectl delete pod toolbox --force --grace-period=0]
      - [*retain, kubectl delete pods --all, wait 40s]
