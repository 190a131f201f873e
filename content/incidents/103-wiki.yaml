# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: wiki, namespace: docs, uid: b27c }
    spec:
      replicas: 1
      selector: { matchLabels: &labels { app: wiki } }
      template:
        metadata: { labels: *labels }
        spec: &pod { nodeName: node-1, terminationGracePeriodSeconds: 5, containers: [{ name: wiki, image: wiki }] }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: wiki-x7k2p
      namespace: docs
      uid: 5d0e
      labels: *labels
      ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: wiki, uid: b27c, controller: true }]
    spec: *pod
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: theme
      namespace: docs
      ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: wiki, uid: b27c }]
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: state
      namespace: docs
      uid: 91aa
      ownerReferences: [{ apiVersion: v1, kind: Pod, name: wiki-x7k2p, uid: 5d0e }]
  - apiVersion: v1
    kind: Secret
    metadata:
      name: page-key
      namespace: docs
      ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: state, uid: 91aa }]

lesson:
  title:
    en: The team wiki
    zh: 团队维基
  question:
    en: Where did the encryption key go?
    zh: 加密密钥到哪里去了？
  page:
    seen:
      - kubectl get secret page-key
      - NAME
      - page-key
  challenge:
    incident: true
    debrief: owners
    task:
      en: After last month's maintenance, the wiki could not decrypt its pages. The Secret `page-key` had vanished, although nobody deleted it, and we started again with an empty wiki. Today the wiki needs a fresh Pod again. Replace its Pod, and lose nothing this time.
      zh: 上个月维护之后，维基无法解密它的页面了。Secret `page-key` 消失了，可是没有人删除过它，我们只好从一个空的维基重新开始。今天维基又需要一个新的 Pod。请替换它的 Pod，这次不能丢失任何东西。
    wait: 10s
    allow:
      change: [ConfigMap docs/state, Secret docs/page-key, ReplicaSet docs/wiki, Pod docs/wiki-* (metadata.labels)]
      delete: [Pod docs/wiki-*]
      owners: [ReplicaSet docs/wiki, ConfigMap docs/*]
      minReady: { ReplicaSet docs/wiki: 0 }
    goals:
      - say: { en: A new Pod has replaced the old one, zh: 新的 Pod 已取代旧的 Pod }
        has:
          - { ref: Pod docs/wiki-x7k2p, count: 0 }
          - { ref: Pod docs/wiki-*, with: { metadata: { deletionTimestamp: null, labels: *labels }, status: { phase: Running } } }
      - say: { en: The key is kept, zh: 密钥得以保留 }
        keeps: [Secret docs/page-key]
        why:
          en: The key is lost, and with it every page. An object is deleted when its last owner is gone, and that owner can have an owner too.
          zh: 密钥丢失了，所有页面也随之无法读取。一个对象的最后一个属主消失后，它就会被删除，而那个属主也可能有自己的属主。
    hint:
      en: Start with `kubectl get secret page-key -o yaml`, and then read each object that its metadata leads to.
      zh: 先运行 `kubectl get secret page-key -o yaml`，再顺着它的元数据逐个查看相关的对象。
    why:
      en: The Secret belonged to the ConfigMap `state`, which belonged to the Pod. Deleting the Pod made the garbage collector delete both. Pods are replaced routinely, so nothing that has to last should depend on one.
      zh: Secret 的属主是 ConfigMap `state`，而后者的属主是 Pod。删除 Pod 会让垃圾收集器把两者都删除。Pod 经常被替换，所以需要长期保留的对象都不应依赖于它。
    right:
      - - kubectl get secret page-key -o yaml
        - kubectl get configmap state -o yaml
        - kubectl patch configmap state -p '{"metadata":{"ownerReferences":null}}'
        - &replace kubectl delete pod wiki-x7k2p
        - wait
      - [kubectl delete pod wiki-x7k2p --cascade=orphan, wait]
    wrong:
      - [*replace, wait]
      - do: [kubectl delete pod wiki-x7k2p --force --grace-period=0]
        why:
          en: Forcing only skips the grace period. The Pod is gone, and the garbage collector has deleted what depended on it.
          zh: 强制删除只是跳过了宽限期。Pod 消失后，垃圾收集器删除了依赖于它的对象。
      - do: ['kubectl patch secret page-key -p ''{"metadata":{"ownerReferences":null}}''', *replace, wait]
        why:
          en: The key is safe, but `state` is gone. It had an owner too.
          zh: 密钥保住了，但 `state` 消失了。它同样有属主。
