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
        - { apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3, controller: true, blockOwnerDeletion: true }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-1-a
      namespace: shop
      labels: { app: web }
      ownerReferences:
        - { apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: b27c, controller: true, blockOwnerDeletion: true }
    spec: { nodeName: node-1, terminationGracePeriodSeconds: 30, volumes: [{ name: settings, configMap: { name: settings } }] }
  - apiVersion: v1
    kind: Service
    metadata: { name: web, namespace: shop }
    spec: { selector: { app: web } }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: settings, namespace: shop }
actions:
  - { at: 0s, delete: { kind: Deployment, namespace: shop, name: web, propagationPolicy: Background } }
  - at: 50s
    create:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop }
  - at: 1m
    create:
      apiVersion: v1
      kind: Secret
      metadata:
        name: tls
        namespace: shop
        ownerReferences:
          - { apiVersion: apps/v1, kind: Deployment, name: web, uid: a1f3 }
expect:
  objects:
    - { ref: Pod shop/web-1-a, fate: deleted, at: ">= 30s" }
    - { ref: Service shop/web, fate: untouched }
    - { ref: ConfigMap shop/settings, fate: untouched }
    - { ref: Secret shop/tls, fate: deleted, at: "< 61s" }

lesson:
  title:
    en: Owners and dependents
    zh: 属主与依赖对象
  question:
    en: You delete one object. How does Kubernetes know what else to delete?
    zh: 删除一个对象时，Kubernetes 怎么知道还要删除什么？
  steps:
    - say:
        en: This is a small web app. The Deployment created the ReplicaSet, and the ReplicaSet created the Pod.
        zh: 这是一个小型 Web 应用。Deployment 创建了 ReplicaSet，ReplicaSet 又创建了 Pod。
    - say:
        en: The Service sends traffic to the Pod, and the Pod mounts the ConfigMap. Nothing else uses either of them.
        zh: Service 把流量转发给 Pod，Pod 挂载了 ConfigMap。除此之外，没有谁在使用这两个对象。
    - ask:
        en: You run `kubectl delete deployment web`. Which other objects will be deleted?
        zh: 你运行 `kubectl delete deployment web`。还有哪些对象会被删除？
      all: removed
      choices: [ReplicaSet shop/web-1, Pod shop/web-1-a, Service shop/web, ConfigMap shop/settings]
      why:
        en: Deletion follows only the arrows in the picture. A shared name, a label selector or a mount does not count.
        zh: 删除只沿着图中的箭头传播。同名、标签选择算符和挂载都不算数。
    - say:
        en: Each arrow is an owner reference. The *dependent* stores it in `metadata.ownerReferences`. The *owner* keeps no list of its dependents.
        zh: 每个箭头都是一个属主引用，保存在*依赖对象*的 `metadata.ownerReferences` 中。*属主*并不记录自己有哪些依赖对象。
    - at: removed Deployment shop/web
      say:
        en: The API server removes the Deployment and nothing else. The ReplicaSet now refers to an owner that does not exist.
        zh: API 服务器只移除了 Deployment。现在，ReplicaSet 引用的属主已经不存在了。
    - at: removed ReplicaSet shop/web-1
      say:
        en: A controller called the garbage collector deletes objects whose owners are all gone. It deletes the ReplicaSet.
        zh: 有一个叫做垃圾收集器的控制器，专门删除属主全部消失的对象。它删除了 ReplicaSet。
    - at: terminating Pod shop/web-1-a
      say:
        en: That leaves the Pod without its owner, so the collector deletes it too. The Pod is Terminating while its containers stop.
        zh: Pod 因此也失去了属主，同样被垃圾收集器删除。在容器停止期间，Pod 处于 Terminating 状态。
    - at: removed Pod shop/web-1-a
      say:
        en: The Pod is gone. The Service and the ConfigMap never had an owner, so the collector leaves them alone.
        zh: Pod 消失了。Service 和 ConfigMap 从来就没有属主，所以垃圾收集器不会处理它们。
    - at: created Deployment shop/web
      say:
        en: The deletion was a mistake, so you restore Deployment `web` from a backup. (The picture omits its new ReplicaSet and Pod.)
        zh: 原来是误删，于是你从备份中恢复了 Deployment `web`。（图中省略了它新建的 ReplicaSet 和 Pod。）
    - ask:
        en: The backup also has a Secret that Deployment `web` owned. You restore it unchanged when the clock shows 1 minute. When is it deleted, if ever?
        zh: 备份里还有一个 Secret，其属主是 Deployment `web`。你在第 1 分钟把它原样恢复。它会被删除吗？何时删除？
      time: removed Secret shop/tls
      choices: [1m, 6m, never]
      why:
        en: An owner reference holds a name *and* a UID. Every new object gets a new UID, so the restored Deployment is not this Secret's owner.
        zh: 属主引用*同时*记录名称和 UID。每个新建的对象都会得到新的 UID，所以恢复出来的 Deployment 并不是这个 Secret 的属主。
    - at: created Secret shop/tls
      say:
        en: The Secret refers to `web` with the old UID, `a1f3`. The API server accepts it without checking that this owner exists.
        zh: Secret 引用的是旧 UID 为 `a1f3` 的 `web`。API 服务器接受了它，并不检查这个属主是否存在。
    - at: removed Secret shop/tls
      say:
        en: The collector looks up `web` and finds another UID. That is a different object, so it deletes the Secret within a second.
        zh: 垃圾收集器查询 `web`，发现 UID 不同。这是另一个对象，于是 Secret 不到一秒就被删除了。
    - at: end
      say:
        en: Owner references decide what else is deleted. The name says where to look for the owner, and the UID says whether it is the same object.
        zh: 还要删除什么，由属主引用决定。名称指明去哪里找属主，UID 则用来确认是不是同一个对象。
  challenge:
    task:
      en: In another cluster, make Deployment `web` the owner of the ConfigMap, so that it is not left behind next time. Start with `kubectl get deployment web -o yaml`.
      zh: 在另一个集群中，把 Deployment `web` 设为 ConfigMap 的属主，免得它下次又被遗留下来。可以先运行 `kubectl get deployment web -o yaml`。
    set:
      objects:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: { name: web, namespace: shop, uid: f58b }
        - apiVersion: apps/v1
          kind: ReplicaSet
          metadata:
            name: web-1
            namespace: shop
            uid: d60a
            ownerReferences:
              - { apiVersion: apps/v1, kind: Deployment, name: web, uid: f58b, controller: true, blockOwnerDeletion: true }
        - apiVersion: v1
          kind: ConfigMap
          metadata: { name: settings, namespace: shop }
    goals:
      - say:
          en: The ConfigMap refers to Deployment `web`
          zh: ConfigMap 引用了 Deployment `web`
        happens: referenceAdded ConfigMap shop/settings (Deployment web)
      - say:
          en: The collector recognizes the owner's API version and kind
          zh: 垃圾收集器能识别属主的 API 版本和类别
        never: invalidReference
      - say:
          en: Both objects still exist
          zh: 两个对象都还在
        keeps: [Deployment shop/web, ConfigMap shop/settings]
    hint:
      en: 'Fill in the UID: `kubectl patch configmap settings -p ''{"metadata": {"ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "…"}]}}''`'
      zh: '填入 UID：`kubectl patch configmap settings -p ''{"metadata": {"ownerReferences": [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "…"}]}}''`'
    why:
      en: The UID exists only after the owner is created. That is why controllers set owner references, and manifests rarely do.
      zh: UID 要等属主创建之后才有。所以属主引用通常由控制器设置，很少写在清单里。
    right:
      - - kubectl get deployment web -o yaml
        - kubectl patch configmap settings -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
    wrong:
      - - kubectl patch configmap settings -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"a1f3"}]}}'
      - - kubectl patch configmap settings -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
      - - kubectl label configmap settings app=web
