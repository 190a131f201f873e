# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: shop, uid: b27c, creationTimestamp: &days "2026-03-02T09:00:00Z" }
    spec:
      replicas: 3
      selector: { matchLabels: &web { app: web } }
      template:
        metadata: { labels: *web }
        spec: &pod { nodeName: node-1, terminationGracePeriodSeconds: 5, containers: [{ name: app, image: shop }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-k8d2p, namespace: shop, labels: *web, creationTimestamp: *days }
    spec: *pod
    status: { phase: Running, conditions: [{ type: Ready, status: "True", lastTransitionTime: *days }] }
  - apiVersion: v1
    kind: Pod
    # The ages differ widely, because a ReplicaSet chooses at random between Pods of about the same age.
    metadata: { name: import-1, namespace: shop, labels: &import { app: web, task: import }, creationTimestamp: &afternoon "2026-03-05T15:00:00Z" }
    spec: *pod
    status: { phase: Running, conditions: [{ type: Ready, status: "True", lastTransitionTime: *afternoon }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: import-2, namespace: shop, labels: *import, creationTimestamp: &morning "2026-03-05T08:00:00Z" }
    spec: *pod
    status: &ready { phase: Running, conditions: [{ type: Ready, status: "True", lastTransitionTime: *morning }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: export, namespace: shop, labels: { task: export }, creationTimestamp: *morning }
    spec: *pod
    status: *ready

lesson:
  title:
    en: The catalogue import
    zh: 商品目录导入
  question:
    en: Who deleted my Pod?
    zh: 是谁删除了我的 Pod？
  page:
    seen:
      - kubectl get pod import-1
      - 'Error from server (NotFound): pods "import-1" not found'
  show: [labels, controller]
  challenge:
    incident: true
    debrief: adoption
    task:
      en: I started three Pods by hand, and each has hours of unsaved work. `import-1` vanished at minute 1, and nobody deleted it. Our evening automation ran then, and runs again at minute 4. Keep the other two alive, and the shop too.
      zh: 我手动启动了三个 Pod，每个都有几个小时尚未保存的工作。`import-1` 在第 1 分钟消失了，可是没有人删除过它。当时我们的晚间自动任务正在运行，它在第 4 分钟还会再运行一次。请保住另外两个 Pod，商店也不能停。
    wait: 1m
    startAt: 130s
    set:
      actions:
        - { at: 1m, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 2 } }
        - { at: 4m, scale: { kind: ReplicaSet, namespace: shop, name: web, replicas: 1 } }
    allow:
      change: [Pod shop/import-2, Pod shop/export (metadata.labels metadata.annotations), ReplicaSet shop/web]
      minReady: { ReplicaSet shop/web: 1 }
    goals:
      - say: { en: The automation has run at minute 4, zh: 自动任务已在第 4 分钟运行 }
        happens: request ReplicaSet shop/web
        at: ">= 4m"
      - say: { en: "`import-2` and `export` keep running", zh: "`import-2` 和 `export` 继续运行" }
        keeps: [Pod shop/import-2, Pod shop/export]
        why:
          en: Another Pod is being deleted, and its work is lost. `kubectl events` shows what controllers have done.
          zh: 又有一个 Pod 正在被删除，它的工作丢失了。`kubectl events` 可以显示控制器做过什么。
      - say: { en: "`web` still serves the shop", zh: "`web` 仍在为商店提供服务" }
        has:
          - ref: Pod shop/web-*
            with: { metadata: { deletionTimestamp: null, ownerReferences: [{ name: web, controller: true }] }, status: { phase: Running } }
    hint:
      en: "`kubectl events` shows what happened at minute 1. Then compare the Pods with `kubectl get pods --show-labels`."
      zh: "`kubectl events` 会显示第 1 分钟发生了什么。然后用 `kubectl get pods --show-labels` 比较这些 Pod。"
    why:
      en: The import Pods had the label `app=web`, so the ReplicaSet adopted them. When the automation scaled the ReplicaSet down, it had one Pod too many, and deleted `import-1`. If you copy a Pod's manifest, remove the labels that its controller selects.
      zh: 导入用的 Pod 带有标签 `app=web`，因此被 ReplicaSet 收养了。自动任务缩容之后，ReplicaSet 多出一个 Pod，于是删除了 `import-1`。复制 Pod 的清单时，应去掉其控制器所选择的标签。
    right:
      - [kubectl events, kubectl describe pod import-2, kubectl label pod import-2 app-, wait 2m]
      - [kubectl label pod import-2 app=import --overwrite, wait 2m]
    wrong:
      - [wait 2m]
      - do: ['kubectl patch pod import-2 -p ''{"metadata":{"ownerReferences":null}}''', wait 2m]
        why:
          en: The Pod still matched the selector, so the ReplicaSet adopted it again at once.
          zh: 这个 Pod 仍然与选择算符匹配，所以 ReplicaSet 立即再次收养了它。
      - do: [kubectl scale replicaset web --replicas=4, wait 2m]
        why:
          en: The automation scaled the ReplicaSet down again, and `import-2` still counted as one of its Pods.
          zh: 自动任务再次缩容了 ReplicaSet，而 `import-2` 仍然算作它的 Pod。
      - do: [kubectl annotate pod import-2 controller.kubernetes.io/pod-deletion-cost=1000, wait 2m]
        why:
          en: The ReplicaSet spared `import-2`, but still counted it as one of its Pods, so it deleted the shop's last Pod instead.
          zh: ReplicaSet 放过了 `import-2`，但仍然把它算作自己的 Pod，于是转而删除了商店的最后一个 Pod。
      - do: [kubectl delete replicaset web]
        why:
          en: The ReplicaSet owned `import-2`, so the garbage collector deletes it together with the shop's Pod.
          zh: ReplicaSet 是 `import-2` 的属主，所以垃圾收集器把它和商店的 Pod 一起删除了。
