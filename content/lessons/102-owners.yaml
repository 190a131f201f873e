# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
  - apiVersion: v1
    kind: Secret
    metadata:
      name: tls
      namespace: shop
      ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3 }]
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
  # The pattern matches the ReplicaSet and the Pod of the restored Deployment.
  hide: [finalizers, "* shop/web-5669f7dd7f*"]
  steps:
    - heading: { en: A dependent refers to its owner, zh: 依赖对象引用它的属主 }
      say:
        en: "When you delete one object, others can disappear with it. This is a small web app, whose *Deployment* owns a ReplicaSet. The tool that installed the app made the Deployment the Secret's owner too. Each arrow that points up is an **owner reference**: the lower object, the *dependent*, names the upper object as its *owner*."
        zh: 删除一个对象时，其他对象可能随之消失。在这个小型 Web 应用中，一个 *Deployment* 拥有一个 ReplicaSet。安装这个应用的工具还把 Deployment 设为了 Secret 的属主。每个向上的箭头都是一个**属主引用**：下方的对象（*依赖对象*）把上方的对象指定为自己的*属主*。
      assert: [{ has: [{ ref: "* *", count: 3, without: { metadata: { ownerReferences: [] } } }] }]
    - ask:
        en: The Service sends traffic to the Pod, and the Pod stores its data in the *claim* `data`. You delete the Deployment. Which of these objects disappear too?
        zh: Service 把流量发给 Pod，Pod 把数据存放在 *PVC* `data` 中。你删除 Deployment。下列哪些对象也会消失？
      options:
        - label: { en: Delete the Deployment, zh: 删除 Deployment }
          kubectl: kubectl delete deployment web
      all: removed
      choices:
        - value: ReplicaSet shop/web-1
          label: { en: The ReplicaSet, zh: ReplicaSet }
          why:
            en: The ReplicaSet's owner is the Deployment, which is gone.
            zh: ReplicaSet 的属主是 Deployment，而它已经消失。
        - value: Pod shop/web-1-a
          label: { en: The Pod, zh: Pod }
          why:
            en: The Pod loses its owner when the ReplicaSet is deleted.
            zh: ReplicaSet 被删除后，Pod 也就失去了属主。
        - value: Service shop/web
          label: { en: The Service, zh: Service }
          why:
            en: The Service has the same name as the Deployment, but has no owner reference.
            zh: Service 虽然与 Deployment 同名，但它没有属主引用。
        - value: PersistentVolumeClaim shop/data
          label: { en: The claim, zh: PVC }
          why:
            en: The Pod uses the claim, but does not own it.
            zh: Pod 只是使用这个 PVC，并不是它的属主。
      why:
        en: A deletion spreads only along owner references, one level at a time. An object without an owner reference is left behind.
        zh: 删除只沿着属主引用逐层传播。没有属主引用的对象会被留下。
    - heading: { en: The garbage collector deletes the dependents, zh: 垃圾收集器删除依赖对象 }
      at: removed Pod shop/web-1-a
      say:
        en: "Your request removed only the Deployment. A reference whose owner is gone is *dangling*. A controller, the **garbage collector**, follows such references: it deleted the ReplicaSet and the Secret, and then the Pod. The Service and the claim have no owner."
        zh: 你的请求只删除了 Deployment。属主已经消失的引用称为*悬空*引用。一个叫作**垃圾收集器**的控制器会处理这样的引用：它先删除了 ReplicaSet 和 Secret，然后删除了 Pod。Service 和 PVC 没有属主。
      assert:
        - { happens: removed ReplicaSet shop/web-1, after: removed Deployment shop/web }
        - { happens: removed Secret shop/tls, after: removed Deployment shop/web }
        - { happens: removed Pod shop/web-1-a, after: removed ReplicaSet shop/web-1 }
    - heading: { en: A backup includes owner references, zh: 备份中包含属主引用 }
      at: 1s
      focus: [Deployment shop/web, Secret shop/tls]
      pin: &uids { Secret shop/tls: "metadata.ownerReferences[0].uid", Deployment shop/web: metadata.uid }
      say:
        en: Suppose that the deletion was a mistake, and that you have a backup. Every object has a unique identifier, its **UID**. The Secret's owner reference held the Deployment's name and its UID, `a1f3`. Restore both objects in a new cluster.
        zh: 假设这次删除是个失误，而你有一份备份。每个对象都有一个唯一标识符，即 **UID**。Secret 的属主引用中写着 Deployment 的名称和它的 UID `a1f3`。请在一个新集群中恢复这两个对象。
      options:
        - label: { en: Restore them, zh: 恢复它们 }
          set:
            actions: null
            objects: &restored [{ apiVersion: apps/v1, kind: Deployment, metadata: { name: web, namespace: shop, uid: f58b }, spec: *spec }]
    - at: created Secret shop/tls
      pin: *uids
      ask:
        en: You have restored the Deployment `web` from a backup. (Its new ReplicaSet and Pod are not drawn.) Now you restore the Secret, with its old owner reference to `web`. What happens to the Secret?
        zh: 你从备份中恢复了 Deployment `web`。（图中省略了它新建的 ReplicaSet 和 Pod。）现在你恢复 Secret，它带着原来那个指向 `web` 的属主引用。这个 Secret 会怎样？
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
            en: The garbage collector does not run on a timer. A watch tells it about the new Secret at once.
            zh: 垃圾收集器不是定时运行的。监视会立即把新的 Secret 告诉它。
        - value: never
          label: { en: "It stays, because `web` exists", zh: "保留，因为 `web` 存在" }
          why:
            en: A Deployment with that name exists, but it is a new object.
            zh: 同名的 Deployment 确实存在，但它是一个新对象。
      why:
        en: A restored object is a new object, so the Deployment got a new UID, `f58b`. The Secret still refers to the old Deployment, `a1f3`.
        zh: 恢复出来的对象是一个新对象，所以 Deployment 得到了新的 UID `f58b`。Secret 引用的仍然是旧的 Deployment `a1f3`。
    - heading: { en: A restored owner is a different object, zh: 恢复的属主是另一个对象 }
      at: removed Secret shop/tls
      pin: *uids
      say:
        en: The Secret's reference has the old UID. No such owner exists in this cluster, so the reference is dangling. The API server stores the Secret without a warning, and the garbage collector deletes the Secret within a second.
        zh: Secret 的引用中写的是旧的 UID。这个集群中没有这样的属主，所以引用是悬空的。API 服务器保存 Secret 时不会发出警告，而垃圾收集器不到一秒就把它删除了。
      assert: [{ happens: created Secret shop/tls, at: 2s..3s }, { happens: removed Secret shop/tls, at: 2s..3s }]
    - pin: { Secret shop/tls: ["metadata.ownerReferences[0].name", "metadata.ownerReferences[0].uid"], Deployment shop/web: metadata.uid }
      say:
        en: The restored Deployment has the name `web` and the UID `f58b`. Choose what the Secret's owner reference says, and restore the Secret again.
        zh: 恢复出来的 Deployment 名为 `web`，UID 是 `f58b`。请选择 Secret 的属主引用中写什么，再恢复一次 Secret。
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
            say: { en: "The name matches, but the UID does not, so the Secret is deleted.", zh: 名称相符，但 UID 不符，所以 Secret 被删除了。 }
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
              en: The UID alone is not enough. The garbage collector looks the owner up by name, and then compares the UID.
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
              en: The name and the UID both match, so the Secret stays for as long as this Deployment exists.
              zh: 名称和 UID 都相符，所以只要这个 Deployment 还在，Secret 就会保留。
            assert: [{ has: [{ ref: Secret shop/tls }] }]
          - value: none
            label: { en: No reference, zh: 没有引用 }
            actions: [{ create: { apiVersion: v1, kind: Secret, metadata: { name: tls, namespace: shop } } }]
            say:
              en: The garbage collector never deletes an object that has no owner reference.
              zh: 没有属主引用的对象，垃圾收集器永远不会删除。
            assert: [{ has: [{ ref: Secret shop/tls }] }]
    - at: end
      pictureOf: 1
      say:
        en: "**Recap.** When an owner is gone, the garbage collector deletes its dependents. An object without an owner reference is left behind. A reference identifies its owner by name and UID, so a new object with the same name is not that owner."
        zh: "**小结。** 属主消失后，垃圾收集器会删除它的依赖对象。没有属主引用的对象会被留下。引用通过名称和 UID 指定属主，所以同名的新对象并不是原来的属主。"
  challenge:
    task:
      en: You are retiring this app, but still need its data. Change the owner references so that the Service disappears with the Deployment, and the claim stays. Then delete the Deployment, and nothing else.
      zh: 你要下线这个应用，但还需要它的数据。请修改属主引用，使 Service 随 Deployment 一起消失，而 PVC 得以保留。然后删除 Deployment，不要删除其他对象。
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
      change: [Service shop/web, PersistentVolumeClaim shop/data, Deployment shop/web (spec.replicas)]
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
          en: The claim has been deleted. To survive the Deployment, the claim must first lose its owner reference to the Deployment.
          zh: PVC 已被删除。要在 Deployment 删除后保留下来，PVC 必须先去掉指向它的属主引用。
    hint:
      en: Select an object to see what you can do with it. The Service needs an owner, and the claim must lose its owner.
      zh: 选择一个对象，查看可以对它做什么。Service 需要添加属主，PVC 则需要移除属主。
    why:
      en: The Service followed its new owner, and the claim had no owner to follow. Controllers usually set owner references for you, because a UID exists only after the owner is created.
      zh: Service 随它的新属主一起消失，而 PVC 已经没有属主。属主引用通常由控制器替你设置，因为 UID 要等属主创建之后才有。
    right:
      - - &own kubectl patch service web -n shop --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
        - &disown kubectl patch persistentvolumeclaim data -n shop --type=merge -p '{"metadata":{"ownerReferences":[]}}'
        - kubectl delete deployment web
    wrong:
      - do: [copy]
        why: &stale
          en: The backup's reference has the Deployment's old UID, `a1f3`, so the reference was dangling at once. The Service was deleted while the app still needed it.
          zh: 备份中的引用写的是 Deployment 旧的 UID `a1f3`，所以这个引用立刻就悬空了。应用还需要 Service，它却已经被删除了。
      - { do: [*disown, copy], why: *stale }
      - { do: [copy, *disown], why: *stale }
      - { do: [copy, *disown, kubectl delete deployment web], why: *stale }
      - [*own, kubectl delete deployment web]
      - [*disown, kubectl delete deployment web, kubectl delete service web]
