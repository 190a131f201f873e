# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: hen
      namespace: shop
      uid: a1f3
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: egg, uid: b27c, blockOwnerDeletion: true }
  - &egg
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: egg
      namespace: shop
      uid: b27c
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: hen, uid: a1f3, blockOwnerDeletion: true }

lesson:
  title:
    en: Ownership cycles
    zh: 属主循环
  question:
    en: How do I delete objects that own each other?
    zh: 互为属主的对象删不掉，怎么办？
  steps:
    - heading: { en: Objects can own each other, zh: 对象可以互为属主 }
      ask:
        en: "`hen` owns `egg`, and `egg` owns `hen`. The API server accepts such a *cycle*. Nothing else refers to them. What does the garbage collector do?"
        zh: "`hen` 是 `egg` 的属主，`egg` 又是 `hen` 的属主。API 服务器允许这样的*循环*。没有其他对象引用它们。垃圾收集器会怎么做？"
      options: [{ label: { en: Wait, zh: 等待 } }]
      count: removed
      choices:
        - value: 0
          label: { en: It keeps both, zh: 两个都保留 }
        - value: 2
          label: { en: It deletes both as garbage, zh: 把两个都当作垃圾删除 }
          why:
            en: Unlike the garbage collector of Go or Java, it does not look for unreachable objects.
            zh: 与 Go 或 Java 的垃圾收集器不同，它不会寻找不可达的对象。
      why:
        en: Each has an owner that exists, so each reference is solid.
        zh: 它们各自都有一个存在的属主，所以两个引用都是有效的。
    - heading: { en: A cycle stays until you delete one of its objects, zh: 循环会一直存在，直到你删除其中的对象 }
      at: end
      say:
        en: "The collector keeps both, so you delete `hen` yourself. Both arrows are thick: they have `blockOwnerDeletion: true`. Choose a policy."
        zh: "垃圾收集器把两个都保留了，那就由你来删除 `hen`。两个箭头都是粗线：它们带有 `blockOwnerDeletion: true`。请选择一种删除策略。"
      options:
        # At 0s, `egg` is still queued from the collector's startup, and its worker misses the cycle.
        - label: { en: Delete it in the foreground, zh: 前台删除 }
          on: ConfigMap shop/hen
          after: 1s
          kubectl: kubectl delete configmap hen --cascade=foreground
        - label: { en: Delete it in the background, zh: 后台删除 }
          on: ConfigMap shop/hen
          after: 1s
          kubectl: kubectl delete configmap hen
          steps:
            - at: removed ConfigMap shop/egg
              say:
                en: "`hen` goes at once, which leaves `egg` without an owner. Background deletion waits for nothing, so a cycle cannot block it."
                zh: "`hen` 立即消失，`egg` 随之失去了属主。后台删除不等待任何对象，所以循环挡不住它。"
              assert: [{ happens: removed ConfigMap shop/egg, after: removed ConfigMap shop/hen }]
    - at: terminating ConfigMap shop/hen
      ask:
        en: You have deleted `hen` in the foreground, so it waits for `egg`. If `egg` is deleted in the foreground too, it will wait for `hen`. What does the collector do?
        zh: 你以前台方式删除了 `hen`，所以它在等待 `egg`。如果 `egg` 也以前台方式删除，它又会等待 `hen`。垃圾收集器会怎么做？
      time: cycle
      choices:
        - value: never
          label: { en: It lets them wait forever, zh: 任由它们永远等下去 }
          why:
            en: The collector checks for this deadlock before it deletes `egg`.
            zh: 删除 `egg` 之前，垃圾收集器会先检查是否存在这种死锁。
        - value: 1s
          label: { en: It edits a reference, zh: 修改其中一个引用 }
      why:
        en: "A dependent of `egg` is already waiting, which suggests a cycle. The collector sets `blockOwnerDeletion: false` in the references of `egg`."
        zh: "`egg` 的一个依赖对象已经在等待，这说明可能存在循环。垃圾收集器于是把 `egg` 的引用改为 `blockOwnerDeletion: false`。"
    - at: cycle ConfigMap shop/egg
      ask:
        en: "`hen` is being deleted in the foreground. The collector has edited a reference in the cycle, and deletes `egg` in the foreground too. Which object disappears first?"
        zh: "`hen` 正在被前台删除。垃圾收集器修改了循环中的一个引用，并同样以前台方式删除 `egg`。哪个对象先消失？"
      next: removed
      choices:
        - ConfigMap shop/hen
        - value: ConfigMap shop/egg
          why:
            en: The arrow that points to `egg` is still thick, so `egg` has to wait for `hen`.
            zh: 指向 `egg` 的箭头仍然是粗线，所以 `egg` 必须等待 `hen`。
      why:
        en: The arrow that points to `hen` is thin now, so nothing blocks `hen`.
        zh: 指向 `hen` 的箭头已经变细，所以 `hen` 不再被阻塞。
    - heading: { en: The collector breaks the cycle, zh: 垃圾收集器打破循环 }
      at: removed ConfigMap shop/egg
      say:
        en: The edited reference no longer blocks, so `hen` goes and `egg` follows. But the collector looks for a cycle only when it is about to delete an object itself.
        zh: 修改后的引用不再造成阻塞，于是 `hen` 消失，`egg` 紧随其后。不过，垃圾收集器只有在准备亲自删除某个对象时，才会检查循环。
    - heading: { en: The collector can miss a cycle, zh: 垃圾收集器可能漏掉循环 }
      say:
        en: A script deletes `hen` in the foreground, and `egg` a little later. Meanwhile, the collector's watch is down. Change how long that lasts.
        zh: 一个脚本以前台方式删除 `hen`，稍后又同样删除 `egg`。与此同时，垃圾收集器的监视中断了。请改变中断的时长。
      goals:
        - say: { en: Both objects wait forever, zh: 两个对象永远等待下去 }
          expect: [{ ref: ConfigMap shop/hen, fate: stuck }, { ref: ConfigMap shop/egg, fate: stuck }]
      slider:
        label: { en: The watch is down for, zh: 监视中断的时长 }
        after: 1s
        actions:
          - fault: { monitorFails: &watch { apiVersion: v1, kind: ConfigMap } }
          - delete: { kind: ConfigMap, namespace: shop, name: hen, propagationPolicy: Foreground }
          - { at: 10s, delete: { kind: ConfigMap, namespace: shop, name: egg, propagationPolicy: Foreground } }
          - { at: $value, fault: { monitorRecovers: *watch } }
        values:
          - value: 1s
            say: &early
              en: The collector reaches `egg` before the script does, and breaks the cycle.
              zh: 垃圾收集器比脚本先处理到 `egg`，打破了循环。
            assert: &broken [{ happens: cycle }, { happens: removed, times: 2 }]
          - { value: 4s, say: *early, assert: *broken }
          - { value: 8s, say: *early, assert: *broken }
          - value: 12s
            say: &late
              en: When the collector catches up, both objects are already waiting. It has nothing to delete, so it never looks for a cycle.
              zh: 等垃圾收集器追上进度，两个对象都已经在等待了。它没有对象需要删除，也就不会去检查循环。
            assert: &stuck [{ never: cycle }, { never: removed }]
          - { value: 20s, say: *late, assert: *stuck }
        plot:
          label: { en: Objects that disappear, zh: 消失的对象数 }
          count: removed
          threshold: { above: 8s, label: { en: Second request, zh: 第二个请求 } }
    - pictureOf: 4
      say:
        en: "**Recap.** A cycle stays until you delete one of its objects. In a foreground deletion, the collector breaks the cycle, unless all of its objects are already waiting."
        zh: "**小结。** 循环会一直存在，直到你删除其中的某个对象。前台删除时，垃圾收集器会打破循环，除非其中的对象全都已经在等待。"
  challenge:
    task:
      en: "`hen` owns `egg`, which owns `chick`. A wrong reference closes the cycle, and all three are stuck. Make them disappear from the bottom up, without touching `chick`."
      zh: "`hen` 是 `egg` 的属主，`egg` 是 `chick` 的属主。一个错误的引用构成了循环，三个对象都卡住了。请让它们自下而上依次消失，但不能动 `chick`。"
    wait: 10s
    set:
      objects:
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: hen
            namespace: shop
            uid: a1f3
            ownerReferences:
              - { apiVersion: v1, kind: ConfigMap, name: chick, uid: c9d4, blockOwnerDeletion: true }
        - *egg
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: chick
            namespace: shop
            uid: c9d4
            ownerReferences:
              - { apiVersion: v1, kind: ConfigMap, name: egg, uid: b27c, blockOwnerDeletion: true }
      actions:
        - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: hen, propagationPolicy: Foreground } }
        - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: egg, propagationPolicy: Foreground } }
        - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: chick, propagationPolicy: Foreground } }
    moves:
      - name: unblock
        label: { en: "Set `blockOwnerDeletion: false`", zh: "设置 `blockOwnerDeletion: false`" }
        on: ConfigMap *
        kubectl: kubectl patch configmap $name --type=json -p '[{"op":"add","path":"/metadata/ownerReferences/0/blockOwnerDeletion","value":false}]'
    allow: { change: [ConfigMap shop/hen, ConfigMap shop/egg] }
    goals:
      - say: { en: All three are gone, zh: 三个对象都已消失 }
        has: [{ ref: ConfigMap *, count: 0 }]
      - say: { en: "`egg` outlasts `chick`", zh: "`egg` 比 `chick` 更晚消失" }
        never: removed ConfigMap shop/egg
        before: removed ConfigMap shop/chick
        why:
          en: "`egg` went before `chick`. The first object to go is the one that you stop from waiting."
          zh: "`egg` 比 `chick` 先消失了。你让哪个对象不再等待，哪个对象就最先消失。"
      - say: { en: "`hen` outlasts `egg`", zh: "`hen` 比 `egg` 更晚消失" }
        never: removed ConfigMap shop/hen
        before: removed ConfigMap shop/egg
        why:
          en: "`hen` went before `egg`. The first object to go is the one that you stop from waiting."
          zh: "`hen` 比 `egg` 先消失了。你让哪个对象不再等待，哪个对象就最先消失。"
    hint:
      en: "`chick` must go first. Which reference makes it wait, and which object stores that reference?"
      zh: "`chick` 必须最先消失。是哪个引用让它等待？这个引用又保存在哪个对象中？"
    why:
      en: A blocking reference is stored in the dependent, but it delays the owner. Once `hen` no longer blocked `chick`, the rest was an ordinary foreground deletion.
      zh: 阻塞性的引用保存在依赖对象中，拖住的却是属主。`hen` 不再阻塞 `chick` 之后，剩下的就是一次普通的前台删除。
    right:
      - [unblock ConfigMap shop/hen]
      - - kubectl patch configmap hen --type=merge -p '{"metadata":{"ownerReferences":[]}}'
    wrong:
      - do: [unblock ConfigMap shop/egg]
        why:
          en: That reference blocked `hen`, so `hen` went first.
          zh: 这个引用阻塞的是 `hen`，所以 `hen` 最先消失了。
      - [unblock ConfigMap shop/chick]
      - - kubectl patch configmap hen --type=merge -p '{"metadata":{"finalizers":[]}}'
