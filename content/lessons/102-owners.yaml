# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: a1f3 }
    spec: &spec
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "web:v1" }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: web-1
      namespace: shop
      uid: b27c
      ownerReferences:
        - { apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3, controller: true }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-1-a
      namespace: shop
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: b27c, controller: true }
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: 0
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
    en: Why are objects left behind after I delete a resource?
    zh: 为什么删除资源后，相关对象还残留着？
  show: [uids]
  # The ReplicaSet and the Pod of the restored Deployment.
  hide: ["* shop/web-5669f7dd7f*"]
  steps:
    - heading: { en: A dependent refers to its owner, zh: 依赖对象引用它的属主 }
      say:
        en: This is a small web app. Each arrow that points up is an **owner reference**, from a *dependent* to its *owner*. The Pod also uses a *claim* for storage.
        zh: 这是一个小型 Web 应用。每个向上的箭头都是一个**属主引用**，从*依赖对象*指向它的*属主*。Pod 还使用一个 *PVC* 来存储数据。
      assert: [{ has: [{ ref: "* *", count: 2, without: { metadata: { ownerReferences: [] } } }] }]
    - ask:
        en: You delete the Deployment. Which other objects disappear?
        zh: 你删除 Deployment。还有哪些对象会消失？
      options:
        - label: { en: Delete the Deployment, zh: 删除 Deployment }
          kubectl: kubectl delete deployment web
      all: removed
      choices:
        - value: ReplicaSet shop/web-1
          why:
            en: Its owner is gone.
            zh: 它的属主已经消失。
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
        en: Deletion follows only owner references, one level at a time.
        zh: 删除只沿着属主引用逐层进行。
    - heading: { en: The garbage collector deletes the dependents, zh: 垃圾收集器删除依赖对象 }
      at: removed Pod shop/web-1-a
      say:
        en: Your request removed only the Deployment. A controller, the **garbage collector**, deletes each object whose owner is gone. It took the ReplicaSet first, and then the Pod.
        zh: 你的请求只删除了 Deployment。一个叫作**垃圾收集器**的控制器会删除每个属主已消失的对象：先是 ReplicaSet，然后是 Pod。
      assert:
        - { happens: removed ReplicaSet shop/web-1, after: removed Deployment shop/web }
        - { happens: removed Pod shop/web-1-a, after: removed ReplicaSet shop/web-1 }
    - heading: { en: A backup includes owner references, zh: 备份中包含属主引用 }
      at: 1s
      focus: [Deployment shop/web]
      say:
        en: "Suppose that the deletion was a mistake, and that you restore a backup in a new cluster. Note the old Deployment's identifier, its `uid`, which is `a1f3`."
        zh: "假设这次删除是个失误，你在一个新集群中恢复备份。请留意旧 Deployment 的标识符 `uid: a1f3`。"
      options:
        - label: { en: Restore it, zh: 恢复它 }
          set:
            actions: null
            objects: &restored [{ apiVersion: apps/v1, kind: Deployment, metadata: { name: web, namespace: shop, uid: f58b }, spec: *spec }]
    - at: created Secret shop/tls
      pin: &uids { Secret shop/tls: "metadata.ownerReferences[0].uid", Deployment shop/web: metadata.uid }
      ask:
        en: You deleted the Deployment `web`, and restored it from a backup. (Its new ReplicaSet and Pod are not drawn.) You also restore a Secret that it owned, with its owner reference. What happens to the Secret?
        zh: 你删除了 Deployment `web`，又从备份中恢复了它。（图中省略了它新建的 ReplicaSet 和 Pod。）你再恢复一个原本属于它的 Secret，连同其属主引用。这个 Secret 会怎样？
      after: 2s
      actions:
        - create:
            apiVersion: v1
            kind: Secret
            metadata:
              name: tls
              namespace: shop
              ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3 }]
      time: removed Secret shop/tls
      choices:
        - value: 2s
          label: { en: It is deleted at once, zh: 立即被删除 }
        - value: 6m
          label: { en: It is deleted after a few minutes, zh: 几分钟后被删除 }
          why:
            en: The collector does not run on a timer. It reacts to the Secret's watch event.
            zh: 垃圾收集器不是定时运行的，它一收到 Secret 的监视事件就会处理。
        - value: never
          label: { en: "It stays, because `web` exists", zh: "保留，因为 `web` 存在" }
          why:
            en: A Deployment with that name exists, but it is a new object.
            zh: 同名的 Deployment 确实存在，但它是一个新对象。
      why:
        en: Every new object gets a unique identifier, its *UID*. The reference has the UID of the old Deployment, `a1f3`.
        zh: 每个新建的对象都会得到一个唯一标识符，即 *UID*。这个引用中写的是旧 Deployment 的 UID `a1f3`。
    - heading: { en: A restored owner is a different object, zh: 恢复的属主是另一个对象 }
      at: removed Secret shop/tls
      pin: *uids
      say:
        en: The Secret's reference has the old UID. That owner does not exist, so the reference is *dangling*. The API server accepts it without a check, and the collector deletes the Secret within a second.
        zh: Secret 的引用中写的是旧的 UID。那个属主并不存在，所以引用是*悬空*的。API 服务器不加检查就接受了它，而垃圾收集器不到一秒就删除了 Secret。
      assert: [{ happens: created Secret shop/tls, at: 2s..3s }, { happens: removed Secret shop/tls, at: 2s..3s }]
    - pin: { Secret shop/tls: ["metadata.ownerReferences[0].name", "metadata.ownerReferences[0].uid"], Deployment shop/web: metadata.uid }
      say:
        en: The restored `web` has the UID `f58b`. Edit the Secret's `metadata.ownerReferences`, and restore it again.
        zh: 恢复出来的 `web` 的 UID 是 `f58b`。请修改 Secret 的 `metadata.ownerReferences`，再恢复一次。
      goals:
        - say: { en: The Secret stays and has an owner, zh: Secret 得以保留，并且有属主 }
          has: [{ ref: Secret shop/tls, without: { metadata: { ownerReferences: [] } } }]
      slider:
        label: { en: Name and UID in the reference, zh: 引用中的名称和 UID }
        set:
          objects: *restored
        values:
          - value: old
            label: "`web`, `a1f3`"
            actions:
              - create:
                  apiVersion: v1
                  kind: Secret
                  metadata:
                    name: tls
                    namespace: shop
                    ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3 }]
            say: { en: The name alone is not enough., zh: 光是名称相符还不够。 }
            assert: [{ happens: removed Secret shop/tls }]
          - value: misnamed
            label: "`app`, `f58b`"
            actions:
              - create:
                  apiVersion: v1
                  kind: Secret
                  metadata:
                    name: tls
                    namespace: shop
                    ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: app, uid: f58b }]
            say:
              en: The UID alone is not enough. The collector looks the owner up by name, and then compares the UID.
              zh: 光是 UID 相符也不够。垃圾收集器先按名称查找属主，再比较 UID。
            assert: [{ happens: removed Secret shop/tls }]
          - value: new
            label: "`web`, `f58b`"
            actions:
              - create:
                  apiVersion: v1
                  kind: Secret
                  metadata:
                    name: tls
                    namespace: shop
                    ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: f58b }]
            say:
              en: Both match, so the Secret stays for as long as this Deployment does.
              zh: 两者都相符，所以只要这个 Deployment 还在，Secret 就会保留。
            assert: [{ has: [{ ref: Secret shop/tls }] }]
          - value: none
            label: { en: No reference, zh: 没有引用 }
            actions: [{ create: { apiVersion: v1, kind: Secret, metadata: { name: tls, namespace: shop } } }]
            say:
              en: The collector never deletes an object that has no owner reference.
              zh: 没有属主引用的对象，垃圾收集器永远不会删除。
            assert: [{ has: [{ ref: Secret shop/tls }] }]
    - at: end
      pictureOf: 1
      say:
        en: "**Recap.** Owner references decide what else is deleted. The dependent stores them, and the UID in each one says exactly which object it means."
        zh: "**小结。** 还要删除什么，由属主引用决定。引用保存在依赖对象中，其中的 UID 确切地指明了是哪一个对象。"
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
          spec: *spec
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
    allow:
      change: [Service shop/web, PersistentVolumeClaim shop/data]
      delete: [Deployment shop/web]
      lose: [Service shop/web, ReplicaSet shop/web-*]
      owners: [Deployment shop/web]
      minReady: { Deployment shop/web: 0 }
    goals:
      - say: { en: The Deployment and the Service are gone, zh: Deployment 和 Service 都已消失 }
        expect:
          - { ref: Deployment shop/web, fate: deleted }
          - { ref: Service shop/web, fate: deleted }
      - say: { en: The claim is kept, zh: PVC 得以保留 }
        keeps: [PersistentVolumeClaim shop/data]
        why:
          en: The claim is gone. It survives the Deployment only if it no longer has that owner.
          zh: PVC 已经消失。只有不再以这个 Deployment 为属主，它才能在 Deployment 删除后保留下来。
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
