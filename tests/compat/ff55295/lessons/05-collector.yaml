# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: App }]
flags: { concurrent-gc-syncs: 1 }
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: blue, namespace: shop, uid: b1f3 }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
      namespace: shop
      uid: d60a
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: blue, uid: b1f3 }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: token
      namespace: shop
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: page, uid: d60a }
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: green, namespace: shop, uid: c27c }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: theme
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: green, uid: c27c }
actions:
  - { at: 1s, delete: { kind: App, namespace: shop, name: blue, propagationPolicy: Background } }
  - { at: 10s, delete: { kind: App, namespace: shop, name: green, propagationPolicy: Orphan } }
  - at: 20s
    create:
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: stray
        namespace: shop
        ownerReferences:
          - { apiVersion: example.com/v1, kind: App, name: red, uid: f58b }
expect:
  objects:
    - { ref: Secret shop/token, fate: deleted }
    - { ref: ConfigMap shop/theme, fate: orphaned }
    - { ref: ConfigMap shop/stray, fate: deleted }

lesson:
  title:
    en: Inside the garbage collector
    zh: 垃圾收集器的内部
  question:
    en: Owners do not list their dependents. How does the collector find them?
    zh: 属主并不记录自己的依赖对象，垃圾收集器是怎么找到它们的？
  queues: true
  steps:
    - say:
        en: The garbage collector watches the cluster and keeps this graph in memory. For each owner, the graph lists the objects that refer to it.
        zh: 垃圾收集器监视集群，并在内存中维护这张图。图中记录了每个属主被哪些对象引用。
    - at: queued App shop/blue (graphChanges)
      say:
        en: You delete App `blue`. Its watch event arrives in graphChanges. The graph builder reads that queue, updates the graph and passes work to two other queues.
        zh: 你删除了 App `blue`，它的监视事件进入 graphChanges。图构建器读取这个队列、更新图，再把工作交给另外两个队列。
    - ask:
        en: The graph builder handles this one event. Which objects does it add to attemptToDelete?
        zh: 图构建器处理这一个事件时，会把哪些对象加入 attemptToDelete？
      all: queued (attemptToDelete)
      before: dequeued (attemptToDelete)
      choices: [App shop/blue, ConfigMap shop/page, Secret shop/token]
      why:
        en: It queues only direct dependents. The App is already gone, and the Secret's owner still exists.
        zh: 它只把直接的依赖对象加入队列。App 已经消失，而 Secret 的属主还在。
    - at: queued ConfigMap shop/page (attemptToDelete)
      say:
        en: The ConfigMap is queued for a check. The graph builder also records `blue` in the absent-owner cache. A UID is never reused, so that entry stays true.
        zh: ConfigMap 进入队列等待检查。图构建器还把 `blue` 记入缺失属主缓存。UID 不会被重用，所以这条记录不会过时。
    - at: removed ConfigMap shop/page
      say:
        en: The graph can be stale, so a worker reads the ConfigMap from the API server. It finds the owner in the cache, which saves a request, and deletes the ConfigMap.
        zh: 图可能滞后，所以工作线程先从 API 服务器读取 ConfigMap。它在缓存中查到属主已缺失，省去一次请求，随后删除 ConfigMap。
    - at: queued Secret shop/token (attemptToDelete)
      say:
        en: That deletion causes another watch event, which queues the Secret. A cascade is this loop, repeated once for each level.
        zh: 这次删除又产生一个监视事件，使 Secret 进入队列。级联删除就是这个循环，每层重复一次。
    - at: terminating App shop/green
      ask:
        en: Now you delete App `green` with `--cascade=orphan`. Which object goes into attemptToOrphan?
        zh: 现在你用 `--cascade=orphan` 删除 App `green`。哪个对象会进入 attemptToOrphan？
      next: queued (attemptToOrphan)
      why:
        en: This queue holds owners. One worker must patch all the dependents before it can remove the owner's `orphan` finalizer.
        zh: 这个队列存放的是属主。同一个工作线程必须先修改完所有依赖对象，才能移除属主的 `orphan` Finalizer。
    - at: queued App shop/green (attemptToOrphan)
      say:
        en: The graph builder sees a Terminating object with the `orphan` finalizer, and queues it.
        zh: 图构建器发现一个带有 `orphan` Finalizer 的 Terminating 对象，于是把它加入队列。
    - at: removed App shop/green
      say:
        en: A worker finds the dependents in the graph, removes their references and then removes the finalizer.
        zh: 工作线程从图中找出依赖对象，移除它们的引用，然后移除 Finalizer。
    - at: created ConfigMap shop/stray
      ask:
        en: A new ConfigMap refers to App `red`, which the collector has never seen. What goes into attemptToDelete first?
        zh: 一个新的 ConfigMap 引用了 App `red`，而垃圾收集器从未见过它。谁会先进入 attemptToDelete？
      next: queued (attemptToDelete)
      choices: [ConfigMap shop/stray, App shop/red]
      why:
        en: The collector cannot yet know that `red` is absent. Each kind has its own watch, so the App's event might just be late. The collector checks the owner first.
        zh: 垃圾收集器此时还不知道 `red` 不存在。每种资源各有各的监视，App 的事件也许只是晚到了。所以要先核实属主。
    - at: queued App shop/red (attemptToDelete)
      say:
        en: The graph builder adds a virtual node, a placeholder for the unseen owner, and queues it.
        zh: 图构建器添加一个虚拟节点，作为未知属主的占位符，并把它加入队列。
    - at: queued App shop/red (graphChanges)
      say:
        en: A worker asks the API server for `red` and gets 404. Only the graph builder may change the graph, so the worker sends it a delete event.
        zh: 工作线程向 API 服务器查询 `red`，得到 404。只有图构建器才能修改图，所以工作线程给它发送一个删除事件。
    - at: queued ConfigMap shop/stray (attemptToDelete)
      say:
        en: 'From here, it is an ordinary deletion: the owner goes into the cache, and its dependent goes into the queue.'
        zh: 接下来就和普通的删除一样：属主记入缓存，依赖对象进入队列。
    - at: end
      say:
        en: The collector does not scan for garbage. Events update the graph, the graph suggests candidates, and workers verify them with the API server.
        zh: 垃圾收集器并不扫描垃圾。事件更新图，图给出候选对象，工作线程再向 API 服务器核实。
  challenge:
    task:
      en: The collector's watch on Apps is broken, so it missed the deletion of `blue`. You cannot repair the watch today. What makes it collect the leftovers?
      zh: 垃圾收集器对 App 的监视出了故障，因此错过了 `blue` 的删除，而且今天修不好。怎样才能让它清理遗留的对象？
    set:
      actions:
        - { at: 0s, fault: { monitorFails: { apiVersion: example.com/v1, kind: App } } }
        - { at: 1s, delete: { kind: App, namespace: shop, name: blue, propagationPolicy: Background } }
    settings:
      - label: { en: Your action, zh: 你的操作 }
        options:
          - name: nothing
            label: { en: Do nothing, zh: 什么也不做 }
          - name: label
            label:
              en: Label ConfigMap `page` to cause a watch event
              zh: 给 ConfigMap `page` 加标签，触发监视事件
            set:
              actions: [{ at: 10s, patch: { kind: ConfigMap, namespace: shop, name: page, metadata: { labels: { check: again } } } }]
          - name: restart
            label:
              en: Restart the collector, which loses its graph
              zh: 重启垃圾收集器（图会丢失）
            set:
              actions: [{ at: 10s, fault: { restartControllers: {} } }]
          - name: unlink
            label:
              en: Remove the owner reference from `page`
              zh: 移除 `page` 的属主引用
            set:
              actions: [{ at: 10s, patch: { kind: ConfigMap, namespace: shop, name: page, type: merge, metadata: { ownerReferences: [] } } }]
          - name: wait
            label: { en: Wait for an hour, zh: 等待一小时 }
            set: { until: 1h }
    goals:
      - say:
          en: '`page` and `token` are collected'
          zh: '`page` 和 `token` 被清理'
        expect:
          - { ref: ConfigMap shop/page, fate: deleted }
          - { ref: Secret shop/token, fate: deleted }
      - say:
          en: '`green` and `theme` still exist'
          zh: '`green` 和 `theme` 仍然存在'
        keeps: [App shop/green, ConfigMap shop/theme]
    hint:
      en: The graph still contains `blue`. Which kind of node makes a worker ask the API server whether an owner exists?
      zh: 图里仍然有 `blue`。哪种节点会让工作线程向 API 服务器核实属主是否存在？
    why:
      en: 'In the rebuilt graph, both Apps are virtual nodes. After waiting 30 seconds for the watch, the workers look them up: `blue` is absent and `green` exists. Before Kubernetes 1.32, they would wait indefinitely.'
      zh: 在重建的图中，两个 App 都是虚拟节点。工作线程等待监视 30 秒后开始查询：`blue` 不存在，`green` 存在。在 Kubernetes 1.32 之前，工作线程会无限等待下去。
    right: [[restart]]
    wrong: [[label], [unlink], [wait]]
