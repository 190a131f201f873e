# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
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
    spec: { configMapName: page }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: theme
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: green, uid: c27c }

lesson:
  title:
    en: Inside the garbage collector
    zh: 垃圾收集器的内部
  question:
    en: Why is the garbage collector not deleting my objects?
    zh: 为什么垃圾收集器不删除我的对象？
  queues: true
  links: [{ from: App shop/green, to: ConfigMap shop/page }]
  steps:
    - heading: { en: The collector keeps a graph of owner references, zh: 垃圾收集器维护一张属主引用图 }
      at: 1s
      say:
        en: Like any controller, the garbage collector has a cache, work queues and workers. It keeps this graph of owners in its **memory**, and whatever it deletes passes through the queue `attemptToDelete`.
        zh: 和其他控制器一样，垃圾收集器也有缓存、工作队列和工作线程。它在**内存**中维护这张属主图，它删除的每个对象都要经过队列 `attemptToDelete`。
      options:
        - label: { en: "Delete `blue`", zh: "删除 `blue`" }
          kubectl: kubectl delete app blue
    - at: queued App shop/blue (graphChanges)
      ask:
        en: You have deleted `blue`. Its watch event waits in `graphChanges`, the collector's inbox. Which objects does this event put into `attemptToDelete`?
        zh: 你删除了 `blue`。它的监视事件正在垃圾收集器的收件箱 `graphChanges` 中等待。这个事件会把哪些对象放入 `attemptToDelete`？
      all: queued (attemptToDelete)
      before: dequeued (attemptToDelete)
      choices:
        - value: App shop/blue
          why:
            en: The App is already gone, so there is nothing to delete.
            zh: App 已经消失，没有什么可删除的了。
        - value: ConfigMap shop/page
          why:
            en: "`page` refers to `blue`, so it needs a check."
            zh: "`page` 引用了 `blue`，所以需要检查。"
        - value: Secret shop/token
          why:
            en: The Secret's owner is `page`, which still exists.
            zh: Secret 的属主是 `page`，而它还在。
      why:
        en: The *graph builder* applies the event to the graph, and queues only the direct dependents.
        zh: "*图构建器*把事件应用到图上，并且只把直接的依赖对象加入队列。"
    - heading: { en: A worker checks before it deletes, zh: 工作线程先核实再删除 }
      at: removed ConfigMap shop/page
      say:
        en: A **worker** takes the ConfigMap (`cm`) `page`, and first reads it from the API server. Its owner is in `absentOwnerCache`, the list of owners known to be gone, so the worker deletes it.
        zh: "**工作线程**取出 ConfigMap（`cm`）`page`，先从 API 服务器读取它。它的属主在 `absentOwnerCache`（已知消失的属主列表）中，于是工作线程删除它。"
    - ask:
        en: The collector has deleted `page`. `token` names it in `metadata.ownerReferences`, and `green` names it in `spec.configMapName`. Which of them are deleted?
        zh: 垃圾收集器删除了 `page`。`token` 在 `metadata.ownerReferences` 中引用了它，`green` 则在 `spec.configMapName` 中引用了它。哪些会被删除？
      assert: [{ has: [{ ref: App shop/green, with: { spec: { configMapName: page } } }] }]
      all: removed
      choices:
        - value: Secret shop/token
          why:
            en: Its only owner is gone, so the loop runs once more.
            zh: 它唯一的属主已经消失，所以循环会再运行一次。
        - value: App shop/green
          why:
            en: The graph has no arrow for a name in `spec`.
            zh: "`spec` 中的名称在图里没有对应的箭头。"
      why:
        en: The collector reads **only metadata**. It never sees `spec`, and so works for any kind, even a custom one like App.
        zh: 垃圾收集器**只读取元数据**。它从不查看 `spec`，因此适用于任何资源类型，包括 App 这样的自定义类型。
    - actions: [{ delete: { kind: App, namespace: shop, name: green, propagationPolicy: Orphan } }]
      after: 2s
      at: queued App shop/green (attemptToOrphan)
      ask:
        en: You delete `green` with the orphan policy, which adds a finalizer. A worker must remove that, and a reference. Which goes first, if `theme` is to survive?
        zh: 你用孤立策略删除 `green`，这会添加一个 Finalizer。工作线程要移除它，还要移除一个引用。要让 `theme` 保留下来，必须先移除哪一个？
      count: referenceRemoved ConfigMap shop/theme
      before: finalizerRemoved App shop/green
      choices:
        - value: 0
          label: { en: "The finalizer of `green`", zh: "`green` 的 Finalizer" }
          why:
            en: Then `green` would be gone while `theme` still referred to it, and `theme` would be garbage.
            zh: 那样 `green` 消失时 `theme` 还引用着它，`theme` 就成了垃圾。
        - value: 1
          label: { en: "The reference of `theme`", zh: "`theme` 的引用" }
      why:
        en: "`green` goes through `attemptToOrphan`. Its finalizer keeps it until every reference to it is removed."
        zh: "`green` 经过 `attemptToOrphan`。它的 Finalizer 会把它保留到所有指向它的引用都被移除为止。"
    - at: 4s
      ask:
        en: You create `stray`, whose owner is an App `red` that the collector has never seen. Which object does a worker check first?
        zh: 你创建了 `stray`，它的属主是垃圾收集器从未见过的 App `red`。工作线程会先检查哪个对象？
      options:
        - label: { en: "Create a ConfigMap owned by `red`", zh: "创建属主为 `red` 的 ConfigMap" }
          command: kubectl create -f stray.yaml
          after: 1s
          actions:
            - create:
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: stray
                  namespace: shop
                  ownerReferences: [{ apiVersion: example.com/v1, kind: App, name: red, uid: f58b }]
      assert: [{ keeps: [ConfigMap shop/theme] }]
      next: queued (attemptToDelete)
      choices:
        - value: ConfigMap shop/stray
          why:
            en: The graph cannot tell yet whether `red` is missing or only late.
            zh: 仅凭图还无法判断 `red` 是不存在，还是只是晚到。
        - App shop/red
      why:
        en: Each kind has its own watch, so the event for `red` might only be late. The builder adds a *virtual* node as a placeholder, and queues it.
        zh: 每种资源各有各的监视，`red` 的事件也许只是晚到了。图构建器添加一个*虚拟*节点作为占位符，并把它加入队列。
    - heading: { en: An unknown owner gets a virtual node, zh: 未知的属主用虚拟节点表示 }
      at: queued App shop/red (graphChanges)
      say:
        en: "`red` is only a *virtual* node in the graph, and the worker's GET for it returns 404. Only the builder may change the graph, so the worker sends it an event. The usual loop then deletes `stray`."
        zh: "`red` 只是图中的一个*虚拟*节点，工作线程对它的 GET 返回了 404。只有图构建器才能修改图，所以工作线程给它发送一个事件。随后，同样的循环会删除 `stray`。"
      assert:
        - { happens: virtualNode App shop/red (removed), at: ">= 0s" }
        - { happens: removed ConfigMap shop/stray, at: ">= 0s" }
    - heading: { en: The graph lags behind the API server, zh: 图落后于 API 服务器 }
      say:
        en: Back to the deletion of `blue`, a few seconds later. Delay the watch events, and compare the collector's memory with the API server.
        zh: 回到删除 `blue` 之后的几秒。请延迟监视事件，并比较垃圾收集器的内存与 API 服务器。
      goals:
        - say: { en: "The graph still has `blue`", zh: "图中仍然有 `blue`" }
          never: queued ConfigMap shop/page (attemptToDelete)
          after: removed App shop/blue
      slider:
        label: { en: Delay of watch events, zh: 监视事件的延迟 }
        values:
          - 20ms
          - 1s
          - value: 3s
            say:
              en: Each level waits for its own event. `page` is gone, but the graph still has it, so nothing has queued `token`.
              zh: 每一层都要等自己的事件。`page` 已经消失，但图中还有它，所以 `token` 尚未进入队列。
            assert: [{ has: [{ ref: ConfigMap shop/page, count: 0 }, { ref: Secret shop/token }] }]
          - value: 10s
            say:
              en: "`blue` is gone, but the graph still has it. Until the event arrives, nothing queues `page`."
              zh: "`blue` 已经消失，但图中还有它。在事件到达之前，`page` 不会进入队列。"
            assert: [{ has: [{ ref: App shop/blue, count: 0 }, { ref: ConfigMap shop/page }] }]
        set: { latency: { watch: $value } }
        after: 1s
        kubectl: kubectl delete app blue
        at: 6s
        plot: { label: { en: Objects deleted, zh: 已删除的对象 }, count: removed }
    - at: end
      pictureOf: 3
      say:
        en: "**Recap.** The collector never scans for garbage, and reads only metadata. Watch events update its graph, the graph suggests candidates, and workers verify them with the API server."
        zh: "**小结。** 垃圾收集器从不扫描垃圾，而且只读取元数据。监视事件更新图，图给出候选对象，工作线程再向 API 服务器核实。"
  challenge:
    task:
      en: The collector's watch on Apps is broken, so it missed two deletions. Make it collect `page` and `token`. You still need `theme`.
      zh: 垃圾收集器对 App 的监视中断了，因此错过了两次删除。请让它回收 `page` 和 `token`。`theme` 你还要用。
    wait: 30s
    set:
      actions:
        - { at: 1s, fault: { monitorFails: { apiVersion: example.com/v1, kind: App } } }
        - { at: 2s, delete: { kind: App, namespace: shop, name: blue, propagationPolicy: Background } }
        - { at: 2s, delete: { kind: App, namespace: shop, name: green, propagationPolicy: Background } }
    moves:
      - name: touch
        label: { en: Add a label, zh: 添加标签 }
        on: ConfigMap *
        kubectl: kubectl label configmap $name check=again --overwrite
      - name: recreate
        label: { en: "Create `blue` again", zh: "重新创建 `blue`" }
        command: kubectl create -f blue.yaml
        actions: [{ create: { apiVersion: example.com/v1, kind: App, metadata: { name: blue, namespace: shop } } }]
      - name: restart
        label: { en: Restart the collector, zh: 重启垃圾收集器 }
        actions: [{ fault: { restartControllers: {} } }]
    allow:
      change: [ConfigMap shop/*, Secret shop/*]
      lose: [ConfigMap shop/page, Secret shop/token]
      owners: [App shop/*]
    goals:
      - say: { en: "`page` and `token` are gone", zh: "`page` 和 `token` 都已消失" }
        expect:
          - { ref: ConfigMap shop/page, fate: deleted }
          - { ref: Secret shop/token, fate: deleted }
      - say: { en: "`theme` still exists", zh: "`theme` 仍然存在" }
        keeps: [ConfigMap shop/theme]
        why:
          en: "`theme` is gone. It also refers to a deleted App, so it is safe only without that reference."
          zh: "`theme` 已经消失。它同样引用了一个已删除的 App，所以只有去掉那个引用才安全。"
    hint:
      en: A worker asks the API server about an owner whose node is virtual. When would both Apps be virtual? Protect `theme` before that, and be patient afterwards.
      zh: 属主的节点是虚拟节点时，工作线程会向 API 服务器核实。什么时候两个 App 都会变成虚拟节点？在那之前先保护好 `theme`，之后还要耐心等待。
    why:
      en: The collector checks an object when an event gives it a reason to, and then asks the API server about the owners. It never scans for garbage.
      zh: 只有事件给出了理由，垃圾收集器才会检查一个对象，并向 API 服务器查询它的属主。它从不扫描垃圾。
    endings:
      - happens: virtualNode App shop/blue (removed)
        after: fault (restartControllers)
        say:
          en: In the rebuilt graph, `blue` is virtual. The workers give the broken watch 30 seconds, and then look it up. Before Kubernetes 1.32, they would wait indefinitely.
          zh: 在重建的图中，`blue` 是虚拟节点。工作线程等待中断的监视 30 秒，然后开始查询。在 Kubernetes 1.32 之前，它们会无限等待下去。
    right:
      - - kubectl patch configmap theme -n shop --type=merge -p '{"metadata":{"ownerReferences":[]}}'
        - restart
        - wait
    wrong:
      - [restart, wait]
      - do: [touch ConfigMap shop/page]
        why:
          en: The builder handles that event, but no reference has changed, so it queues nothing.
          zh: 图构建器处理了这个事件，但引用没有变化，所以没有对象进入队列。
      - do: [recreate]
        why:
          en: The new App has another UID, and the broken watch does not report it either.
          zh: 新的 App 有不同的 UID，而且中断的监视同样不会报告它。
      - do: [wait]
        why:
          en: The collector never scans for garbage, so time alone changes nothing.
          zh: 垃圾收集器从不扫描垃圾，所以光靠等待不会有任何变化。
      - do: ["kubectl patch configmap page --type=merge -p '{\"metadata\":{\"ownerReferences\":[]}}'"]
        why:
          en: An object without owner references is never collected.
          zh: 没有属主引用的对象永远不会被回收。
