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
        en: The garbage collector watches the cluster and keeps this graph in memory, so it can follow each arrow backwards. Delete `blue`, and follow its watch event.
        zh: 垃圾收集器监视集群，并在内存中维护这张图，因此可以逆着箭头查找。请删除 `blue`，然后跟踪它的监视事件。
      options:
        - label: { en: Delete it, zh: 删除它 }
          on: App shop/blue
          after: 1s
          kubectl: kubectl delete app blue
    - at: queued App shop/blue (graphChanges)
      ask:
        en: The event waits in `graphChanges`. The *graph builder* will take it, and put each object that has just lost an owner into `attemptToDelete`. Which are those?
        zh: 事件在 `graphChanges` 中等待。*图构建器*会取出它，把每个刚失去属主的对象放入 `attemptToDelete`。是哪些对象？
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
        en: One event queues only the direct dependents.
        zh: 一个事件只会让直接的依赖对象进入队列。
    - at: queued ConfigMap shop/page (attemptToDelete)
      say:
        en: "`page` is queued for a check. The builder also records `blue` in `absentOwnerCache`. A UID is never reused, so that entry stays true."
        zh: "`page` 进入队列等待检查。图构建器还把 `blue` 记入 `absentOwnerCache`。UID 不会被重用，所以这条记录不会过时。"
    - at: removed ConfigMap shop/page
      say:
        en: The graph can be stale, so a *worker* first reads `page` with a GET. It finds the owner in the cache, which saves a request, and sends the DELETE.
        zh: 图可能已经过时，所以*工作线程*先用 GET 读取 `page`。它在缓存中查到了属主，省去一次请求，随后发出 DELETE。
    - at: removed Secret shop/token
      say:
        en: That deletion caused another event, which led to the Secret. A cascade is this loop, once for each level. Now delete `green`, but orphan its dependent.
        zh: 这次删除又产生一个事件，进而波及 Secret。级联删除就是这个循环，每层一次。现在请删除 `green`，但孤立它的依赖对象。
      options:
        - label: { en: Delete it and orphan, zh: 孤立删除 }
          on: App shop/green
          after: 1s
          kubectl: kubectl delete app green --cascade=orphan
    - at: queued App shop/green (attemptToOrphan)
      ask:
        en: "`green` itself goes into `attemptToOrphan`. Its worker has two things to remove. Which must go first, if `theme` is to survive?"
        zh: 这次是 `green` 自己进入 `attemptToOrphan`。工作线程要移除两样东西。要让 `theme` 保留下来，必须先移除哪一个？
      assert:
        - { happens: referenceRemoved ConfigMap shop/theme, at: ">= 0s" }
        - { happens: finalizerRemoved App shop/green, at: ">= 0s" }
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
        en: The finalizer keeps the owner until every reference to it is removed.
        zh: Finalizer 会把属主保留到所有指向它的引用都被移除为止。
    - at: removed App shop/green
      say:
        en: The worker patches `theme`, and only then `green`. One case is left. What if an object names an owner that the collector has never seen?
        zh: 工作线程先修改 `theme`，然后才修改 `green`。还剩一种情况：如果对象引用了垃圾收集器从未见过的属主呢？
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
    - at: queued App shop/red (attemptToDelete)
      say:
        en: Each kind has its own watch, so the event for `red` might only be late. The builder adds a *virtual* node as a placeholder, and queues it for a check.
        zh: 每种资源各有各的监视，`red` 的事件也许只是晚到了。图构建器添加一个*虚拟*节点作为占位符，并把它加入队列等待核实。
    - at: queued App shop/red (graphChanges)
      say:
        en: The worker's GET for `red` returns 404. Only the builder may change the graph, so the worker sends it an event that says `red` is absent.
        zh: 工作线程对 `red` 的 GET 返回了 404。只有图构建器才能修改图，所以工作线程给它发送一个事件，说明 `red` 不存在。
      assert: [{ happens: virtualNode App shop/red (removed), at: ">= 0s" }]
    - at: removed ConfigMap shop/stray
      say:
        en: The usual loop deletes `stray`. The collector never scans for garbage. Events update the graph, the graph suggests candidates, and workers verify them.
        zh: 同样的循环删除了 `stray`。垃圾收集器从不扫描垃圾：事件更新图，图给出候选对象，工作线程再去核实。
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
    goals:
      - say: { en: "`page` and `token` are gone", zh: "`page` 和 `token` 都已消失" }
        expect:
          - { ref: ConfigMap shop/page, fate: deleted }
          - { ref: Secret shop/token, fate: deleted }
      - say: { en: You delete nothing yourself, zh: 你不亲自删除任何对象 }
        never: request (delete)
        at: "> 2s"
        why:
          en: A real cluster could have thousands of such leftovers. Make the collector find them.
          zh: 真实集群中这样的遗留对象可能成千上万。请让垃圾收集器自己找到它们。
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
