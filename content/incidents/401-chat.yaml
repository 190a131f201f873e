# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
latency: { podStart: 1m }
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: chat, namespace: shop, uid: a1f3, creationTimestamp: &created "2026-02-12T09:00:00Z" }
    spec:
      replicas: 3
      strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
      selector: { matchLabels: &app { app: chat } }
      template:
        metadata: { labels: *app }
        spec: &pod { terminationGracePeriodSeconds: 5, containers: [{ name: chat, image: "chat:v7" }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata:
      name: chat-748585786c
      namespace: shop
      uid: b27c
      creationTimestamp: *created
      labels: &labels { app: chat, pod-template-hash: 748585786c }
      ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: chat, uid: a1f3, controller: true, blockOwnerDeletion: true }]
    spec: { replicas: 3, selector: { matchLabels: *labels }, template: { metadata: { labels: *labels }, spec: *pod } }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: chat-748585786c-65whp
      namespace: shop
      creationTimestamp: *created
      labels: *labels
      ownerReferences: &owner
        - { apiVersion: apps/v1, kind: ReplicaSet, name: chat-748585786c, uid: b27c, controller: true, blockOwnerDeletion: true }
    spec: &scheduled { nodeName: node-1, terminationGracePeriodSeconds: 5, containers: [{ name: chat, image: "chat:v7" }] }
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True", lastTransitionTime: *created }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: chat-748585786c-n6ll6, namespace: shop, creationTimestamp: *created, labels: *labels, ownerReferences: *owner }
    spec: *scheduled
    status: *ready
  # The youngest Pod is replaced first.
  - apiVersion: v1
    kind: Pod
    metadata: { name: chat-748585786c-769nl, namespace: shop, creationTimestamp: &young "2026-03-04T09:00:00Z", labels: *labels, ownerReferences: *owner }
    spec: *scheduled
    status: { phase: Running, conditions: [{ type: Ready, status: "True", lastTransitionTime: *young }] }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: shop, creationTimestamp: "2026-03-05T09:00:00Z" } }

lesson:
  title:
    en: The support chat
    zh: 客服聊天
  question:
    en: Nothing was released. Why was a Pod replaced?
    zh: 没有发布任何东西，Pod 为什么被替换了？
  page:
    seen:
      - 'kubectl get pods'
      - 'chat-748585786c-n6ll6  1/1  Running  0  21d'
      - 'chat-f99bb587f-c4rt5   1/1  Running  0  80s'
  view: hash
  challenge:
    incident: true
    debrief: template-hash
    task:
      en: A `chat` Pod has just been replaced, and a third of our customers lost their conversations. The image has not changed for weeks. Today people only re-created `settings` and did some bookkeeping, which can wait. Keep the two remaining old Pods running.
      zh: 刚才有一个 `chat` Pod 被替换了，三分之一的客户因此丢失了会话。镜像已经几周没有变过。今天大家只是重建了 `settings`，还做了些不着急的登记工作。请让剩下的两个旧 Pod 继续运行。
    wait: 1m
    startAt: 90s
    set:
      actions:
        - { at: 10s, patch: { kind: Deployment, namespace: shop, name: chat, type: strategic, spec: { template: { metadata: { labels: { team: support } } } } } }
        - { at: 80s, patch: { kind: Deployment, namespace: shop, name: chat, type: strategic, spec: { template: { metadata: { labels: { cost-center: sales } } } } } }
    allow: { change: [Deployment shop/chat], delete: [ReplicaSet shop/chat-*, Pod shop/chat-*] }
    goals:
      - say: { en: The two old Pods keep running, zh: 两个旧 Pod 继续运行 }
        keeps: [Pod shop/chat-748585786c-65whp, Pod shop/chat-748585786c-n6ll6]
        why:
          en: Another old Pod is being deleted, and its customers lose their conversations.
          zh: 又有一个旧 Pod 正在被删除，它的客户会丢失会话。
      - say: { en: "`chat` manages three Pods, all of one version", zh: "`chat` 管理着三个同一版本的 Pod" }
        has:
          - { ref: Pod *, with: { metadata: { deletionTimestamp: null } }, count: 3 }
          - { ref: Pod *, with: { metadata: { deletionTimestamp: null, ownerReferences: [{ uid: b27c, controller: true }] }, status: { phase: Running } }, count: 3 }
          - { ref: ReplicaSet shop/chat-748585786c, with: { metadata: { deletionTimestamp: null, ownerReferences: [{ uid: a1f3, controller: true }] } } }
        why:
          en: "`chat` must end with exactly three running Pods, all of the same version as the two old Pods."
          zh: "`chat` 最终必须正好有三个运行中的 Pod，并且都与两个旧 Pod 属于同一个版本。"
    hint:
      en: Read `kubectl events`, and compare the ReplicaSets with `kubectl get rs --show-labels`. `kubectl rollout history` numbers them.
      zh: 先看 `kubectl events`，再用 `kubectl get rs --show-labels` 比较各个 ReplicaSet。`kubectl rollout history` 会列出它们的修订版本号。
    why:
      en: Two labels were added to the Pod template, one at a time. Each time, no ReplicaSet had an equal template, so a rollout started. Revision 1 matches the old Pods again. Put such labels on the Deployment itself, or add them with the next release.
      zh: 有人先后向 Pod 模板添加了两个标签。每一次都没有哪个 ReplicaSet 的模板与之相同，于是触发了滚动更新。修订版本 1 与旧的 Pod 重新吻合。这类标签应加在 Deployment 自身上，或者随下一次发布一起添加。
    right:
      - [kubectl get rs --show-labels, kubectl rollout history deployment chat, kubectl rollout undo deployment chat --to-revision=1, wait 2m]
      - ['kubectl patch deployment chat -p ''{"spec":{"template":{"metadata":{"labels":{"team":null,"cost-center":null}}}}}''', wait 2m]
    wrong:
      - [wait 3m]
      - do: [kubectl rollout pause deployment chat]
        why:
          en: The pause keeps the old Pods safe for now, but leaves Pods of several versions. The rollout continues as soon as you run `kubectl rollout resume`, so it is safest to correct the template first.
          zh: 暂停让旧 Pod 暂时安全了，但现在仍有多个版本的 Pod。一运行 `kubectl rollout resume`，滚动更新就会继续，所以最稳妥的做法是先改正模板。
      - [kubectl rollout pause deployment chat, kubectl rollout resume deployment chat, wait 3m]
      - do: [kubectl rollout undo deployment chat, wait 2m]
        why:
          en: That went back only one revision, whose template also differs from that of the old Pods. The rollout continued.
          zh: 这只回退了一个修订版本，而它的模板同样与旧 Pod 的不同，所以滚动更新还在继续。
      - do: [kubectl rollout undo deployment chat, kubectl rollout undo deployment chat, wait 2m]
        why:
          en: Each undo returns to the previous template, so the second reversed the first. Use `--to-revision` to go further back.
          zh: 每次撤销都会回到上一个模板，所以第二次撤销抵消了第一次。要回到更早的版本，请使用 `--to-revision`。
      - [kubectl delete deployment chat --cascade=orphan, wait]
