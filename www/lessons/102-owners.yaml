# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: a1f3 }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: web-1
      namespace: shop
      uid: b27c
      ownerReferences:
        - { apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3 }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-1-a
      namespace: shop
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: b27c }
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: 30
      volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
  - &service
    apiVersion: v1
    kind: Service
    metadata: { name: web, namespace: shop }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data, namespace: shop }

lesson:
  title:
    en: Owners and dependents
    zh: 属主与依赖对象
  question:
    en: You delete one object. How does Kubernetes know what else to delete?
    zh: 删除一个对象时，Kubernetes 怎么知道还要删除什么？
  show: [uids]
  steps:
    - say:
        en: This is a small web app. The two arrows that point up are *owner references*, from a *dependent* to its *owner*. Delete the Deployment.
        zh: 这是一个小型 Web 应用。两个向上的箭头是*属主引用*，从*依赖对象*指向它的*属主*。请删除 Deployment。
      assert: [{ has: [{ ref: "* *", count: 2, without: { metadata: { ownerReferences: [] } } }] }]
      options:
        - label: { en: Delete it, zh: 删除它 }
          on: Deployment shop/web
          kubectl: kubectl delete deployment web
    - at: removed Deployment shop/web
      ask:
        en: The API server removes only the Deployment. A controller called the *garbage collector* deletes objects whose owners are all gone. Which objects will disappear?
        zh: API 服务器只移除了 Deployment。有一个叫做*垃圾收集器*的控制器，专门删除属主全部消失的对象。哪些对象会消失？
      all: removed
      choices:
        - value: ReplicaSet shop/web-1
          why:
            en: The ReplicaSet's only owner was the Deployment.
            zh: ReplicaSet 唯一的属主就是这个 Deployment。
        - value: Pod shop/web-1-a
          why:
            en: The Pod loses its owner when the ReplicaSet is deleted.
            zh: ReplicaSet 被删除后，Pod 也就失去了属主。
        - value: Service shop/web
          why:
            en: The Service shares a name with the Deployment, but it has no owner.
            zh: Service 虽然与 Deployment 同名，但它没有属主。
        - value: PersistentVolumeClaim shop/data
          why:
            en: The Pod uses the claim, but does not own it.
            zh: Pod 只是使用这个 PVC，并不是它的属主。
      why:
        en: Deletion follows owner references, one level at a time, and nothing else.
        zh: 删除只沿着属主引用逐层传播。
    - at: removed ReplicaSet shop/web-1
      say:
        en: The ReplicaSet referred to the owner with UID `a1f3`. That owner is gone, so the reference is *dangling* and the collector deletes the ReplicaSet.
        zh: ReplicaSet 引用的是 UID 为 `a1f3` 的属主。这个属主已经消失，引用因此*悬空*，垃圾收集器便删除了 ReplicaSet。
    - at: terminating Pod shop/web-1-a
      say:
        en: Now the Pod's owner is gone, so the collector deletes the Pod. It is Terminating while its containers stop, for up to 30 seconds.
        zh: 现在 Pod 的属主也消失了，垃圾收集器接着删除 Pod。容器停止期间，它处于 Terminating 状态，最长 30 秒。
      assert: [{ happens: removed Pod shop/web-1-a, at: 30s..31s }]
      options:
        - label: { en: Wait 30 seconds, zh: 等待 30 秒 }
    - at: removed Pod shop/web-1-a
      say:
        en: The Pod is gone. The Service and the claim never had an owner, so they stay. But the deletion was a mistake! Restore the Deployment from a backup.
        zh: Pod 消失了。Service 和 PVC 从来就没有属主，所以保留了下来。可是这次是误删！请从备份中恢复 Deployment。
      options:
        - label: { en: Restore it, zh: 恢复它 }
          command: kubectl create -f backup/deployment.yaml
          after: 1s
          actions:
            - create: { apiVersion: apps/v1, kind: Deployment, metadata: { name: web, namespace: shop } }
    - at: created Deployment shop/web
      say:
        en: It has the same name, but every new object gets a new UID. (Its new ReplicaSet and Pod are not drawn.) The backup also has a Secret that `web` owned.
        zh: 名称没变，但每个新建的对象都会得到新的 UID。（图中省略了它新建的 ReplicaSet 和 Pod。）备份里还有一个 Secret，其属主是 `web`。
      options:
        - label: { en: Restore the Secret, zh: 恢复 Secret }
          command: kubectl create -f backup/secret.yaml
          after: 1s
          actions:
            - create:
                apiVersion: v1
                kind: Secret
                metadata:
                  name: tls
                  namespace: shop
                  ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3 }]
    - at: created Secret shop/tls
      ask:
        en: The Secret's `metadata.ownerReferences` says Deployment `web`, UID `a1f3`. The API server accepts that without checking it. What happens to the Secret?
        zh: Secret 的 `metadata.ownerReferences` 写的是 Deployment `web`，UID 为 `a1f3`。API 服务器不加检查就接受了。这个 Secret 会怎样？
      time: removed Secret shop/tls
      choices:
        - value: 32s
          label: { en: It is deleted at once, zh: 立即被删除 }
        - value: 6m
          label: { en: It is deleted after a few minutes, zh: 几分钟后被删除 }
          why:
            en: The collector does not run on a timer. It reacts as soon as it sees the Secret.
            zh: 垃圾收集器不是定时运行的，它一看到 Secret 就会处理。
        - value: never
          label: { en: "It stays, because `web` exists", zh: "保留，因为 `web` 存在" }
          why:
            en: A Deployment with that name exists, but its UID is not `a1f3`.
            zh: 同名的 Deployment 确实存在，但它的 UID 不是 `a1f3`。
      why:
        en: The name and the UID must both match. The restored Deployment is not this Secret's owner.
        zh: 名称和 UID 必须都相符。恢复出来的 Deployment 并不是这个 Secret 的属主。
    - at: removed Secret shop/tls
      say:
        en: The reference is dangling from the start, so the collector deletes the Secret within a second.
        zh: 这个引用从一开始就是悬空的，所以 Secret 不到一秒就被垃圾收集器删除了。
    - at: end
      say:
        en: Owner references decide what else is deleted. The dependent stores them, and the UID in each one says exactly which object it means.
        zh: 还要删除什么，由属主引用决定。引用保存在依赖对象中，其中的 UID 确切地指明了是哪一个对象。
  challenge:
    task:
      en: Retire this restored app. Change the owner references so that deleting the Deployment removes the Service and keeps the claim. Then delete it.
      zh: 请下线这个恢复出来的应用。先修改属主引用，使删除 Deployment 时 Service 随之消失，而 PVC 得以保留，然后删除它。
    wait: 10s
    set:
      objects:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web, namespace: shop, uid: f58b }
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata:
            name: data
            namespace: shop
            ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: f58b }]
        - *service
    moves:
      - name: copy
        label: { en: Copy its owner reference from the backup, zh: 从备份中复制它的属主引用 }
        on: Service shop/web
        kubectl: kubectl patch service web -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"a1f3"}]}}'
    goals:
      - say: { en: The Deployment and the Service are gone, zh: Deployment 和 Service 都已消失 }
        expect:
          - { ref: Deployment shop/web, fate: deleted }
          - { ref: Service shop/web, fate: deleted }
      - say: { en: The Service stays until you delete the Deployment, zh: 删除 Deployment 之前，Service 一直都在 }
        never: removed Service shop/web
        before: request Deployment shop/web (delete)
        why:
          en: The Service is gone before you have deleted the Deployment. It stays only as long as the owner with the UID in its reference exists.
          zh: 你还没有删除 Deployment，Service 就消失了。只有其引用中的 UID 所指的属主还存在，它才会保留。
      - say: { en: You do not delete the Service yourself, zh: 没有亲手删除 Service }
        never: request Service shop/web (delete)
        why:
          en: Leave that to the garbage collector.
          zh: 这件事应该交给垃圾收集器。
      - say: { en: You leave the Service alone after that, zh: 此后你不再改动 Service }
        never: request Service shop/web
        after: request Deployment shop/web (delete)
        why:
          en: Deleting the Deployment has to be enough. Make all changes to the Service before that.
          zh: 只删除 Deployment 就必须足够。对 Service 的所有修改都要在此之前完成。
      - say: { en: The claim is kept, zh: PVC 得以保留 }
        keeps: [PersistentVolumeClaim shop/data]
        why:
          en: The claim is gone. It survives the Deployment only if it no longer has that owner.
          zh: PVC 已经消失。只有不再以这个 Deployment 为属主，它才能在 Deployment 删除后保留下来。
      - say: { en: The claim has no owner, zh: PVC 没有属主 }
        has: [{ ref: PersistentVolumeClaim shop/data, with: { metadata: { ownerReferences: [] } } }]
    hint:
      en: Select an object to see what you can do with it. One object needs an owner, and another must lose one.
      zh: 选择一个对象，查看可以对它做什么。一个对象需要添加属主，另一个则需要移除属主。
    why:
      en: A UID exists only after its object is created. That is why controllers set owner references, and manifests rarely do.
      zh: UID 要等对象创建之后才有。所以属主引用通常由控制器设置，很少写在清单里。
    right:
      - - &own kubectl patch service web -n shop --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
        - &disown kubectl patch persistentvolumeclaim data -n shop --type=merge -p '{"metadata":{"ownerReferences":[]}}'
        - kubectl delete deployment web
    wrong:
      - do: [copy, *disown, kubectl delete deployment web]
        why:
          en: The backup has the old UID, `a1f3`, so the reference was dangling at once.
          zh: 备份里是旧的 UID `a1f3`，所以这个引用立刻就悬空了。
      - [*own, kubectl delete deployment web]
      - [*disown, kubectl delete deployment web, kubectl delete service web]
