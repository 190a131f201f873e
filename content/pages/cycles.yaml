answer:
  en: Delete either object in the background, and the garbage collector deletes the other. It never removes circular owner references on its own. A foreground deletion can deadlock if both objects already have the `foregroundDeletion` finalizer when the collector sees them.
  zh: 以后台方式删除其中任何一个，垃圾收集器就会删除另一个。它不会主动回收循环引用的对象。如果垃圾收集器看到它们时，两个对象都已带有 `foregroundDeletion` Finalizer，前台删除就可能死锁。
figure: 2
check:
  say:
    en: "Repeat this for each owner, and see whether you return to the first object:"
    zh: 对每个属主重复这条命令，看看是否会回到最初的对象：
  command: kubectl get KIND NAME -n NAMESPACE -o jsonpath='{.metadata.ownerReferences}'
cases:
  - id: deadlock
    question:
      en: Two objects that own each other are stuck in foregroundDeletion
      zh: 互为属主的两个对象卡在 foregroundDeletion
    asked:
      en:
        - Circular ownerReferences deadlock a foreground deletion
      zh:
        - ownerReferences 循环引用导致删除死锁
    answer:
      en: "Each waits for the other, because both references have `blockOwnerDeletion: true`. Set it to `false` in one of them, and both objects go."
      zh: "两个引用都带有 `blockOwnerDeletion: true`，所以它们在互相等待。把其中一个改为 `false`，两个对象就都会消失。"
    fix: unblock
  - id: owns-itself
    question:
      en: An object that is its own owner is stuck deleting
      zh: 以自己为属主的对象删不掉
    answer:
      en: "If its reference has `blockOwnerDeletion: true`, a foreground deletion makes it wait for itself. Delete it again in the background."
      zh: "如果它的引用带有 `blockOwnerDeletion: true`，前台删除就会让它等待自己。请以后台方式再删除一次。"
    fix: background
  - id: never-collected
    question:
      en: Are circular owner references garbage collected?
      zh: 循环的属主引用会被垃圾收集吗？
    answer:
      en: Each object in a cycle has an owner that exists, so the collector keeps them all. Delete one of them, and the others follow unless they have another owner.
      zh: 循环中的每个对象都有一个存在的属主，所以垃圾收集器会全部保留。删除其中一个，其余的就会随之删除，除非它们还有别的属主。
    fix: background
  - id: keep-one
    question:
      en: How do I delete one object of a cycle and keep the other?
      zh: 如何只删除循环中的一个对象，保留另一个？
    answer:
      en: Remove the owner reference from the object that must stay, before you delete the other. Otherwise, it loses its owner and is deleted too.
      zh: 删除之前，先移除需要保留的那个对象上的属主引用。否则它会失去属主，同样被删除。
    fix: break-cycle
fixes:
  - id: break-cycle
    title:
      en: Remove the reference from the object that must stay
      zh: 移除需要保留的对象上的引用
    say:
      en: Use this before anything has been deleted. It breaks the cycle, and leaves an ordinary owner and dependent.
      zh: 请在删除任何对象之前使用。它会打破循环，只留下普通的属主和依赖对象。
    commands:
      - kubectl patch KIND NAME -n NAMESPACE --type=merge -p '{"metadata":{"ownerReferences":null}}'
    risk:
      en: The patch removes all owners of the object, and the controller that wrote the reference may add it again.
      zh: 这个补丁会移除该对象的所有属主，而写入引用的控制器可能会把它加回来。
  - id: unblock
    title:
      en: Make one reference non-blocking
      zh: 让一个引用不再阻塞
    say:
      en: Use this when the objects are already deadlocked. The owner that this reference names goes first, and the rest follow. `INDEX` is the position of the reference, counted from 0.
      zh: 适用于已经死锁的情况。这个引用指向的属主最先消失，其余对象随后消失。`INDEX` 是引用的位置，从 0 开始计数。
    commands:
      - kubectl patch KIND NAME -n NAMESPACE --type=json -p '[{"op":"add","path":"/metadata/ownerReferences/INDEX/blockOwnerDeletion","value":false}]'
    risk:
      en: That owner no longer waits for this dependent, but it still waits for its other blocking dependents and finalizers.
      zh: 那个属主不再等待这个依赖对象，但仍会等待其他阻塞它的依赖对象和 Finalizer。
  - id: background
    title:
      en: Delete one object in the background
      zh: 以后台方式删除一个对象
    say:
      en: A background deletion waits for no dependent. It also ends a deadlock, because it removes `foregroundDeletion` from the object.
      zh: 后台删除不等待任何依赖对象。它还会移除对象上的 `foregroundDeletion`，因此也能解除死锁。
    commands:
      - kubectl delete KIND NAME -n NAMESPACE --cascade=background
    risk:
      en: The whole cycle is deleted, with everything that only its objects own.
      zh: 整个循环都会被删除，只属于这些对象的依赖对象也不例外。
steps:
  1:
    en: "`hen` owns `egg`, and `egg` owns `hen`. The API server accepts such a *cycle*. Unlike the garbage collector of Go or Java, that of Kubernetes does not look for unreachable objects."
    zh: "`hen` 是 `egg` 的属主，`egg` 又是 `hen` 的属主。API 服务器允许这样的*循环*。与 Go 或 Java 不同，Kubernetes 的垃圾收集器不会寻找不可达的对象。"
  2:
    en: "Each object has an owner that exists, so the collector keeps both. Both arrows are thick, because they have `blockOwnerDeletion: true`. That matters when `hen` is deleted in the foreground."
    zh: "两个对象各有一个存在的属主，所以垃圾收集器都会保留。两个箭头都是粗线，因为它们带有 `blockOwnerDeletion: true`。以前台方式删除 `hen` 时，这一点就很重要。"
  3:
    en: "`hen` now waits for `egg`, which would in turn wait for `hen`. Before it deletes `egg`, the collector notices that a dependent of `egg` is already waiting, and sets `blockOwnerDeletion: false` in the references of `egg`."
    zh: "现在 `hen` 在等待 `egg`，而 `egg` 又会反过来等待 `hen`。删除 `egg` 之前，垃圾收集器发现它的一个依赖对象已经在等待，于是把 `egg` 的引用改为 `blockOwnerDeletion: false`。"
  6:
    en: Suppose that a script deletes `hen` in the foreground, and `egg` a little later, while the collector's watch is down. If the watch returns only after both deletions, the two objects wait forever.
    zh: 假设在垃圾收集器的监视中断期间，一个脚本以前台方式删除了 `hen`，稍后又同样删除了 `egg`。如果监视在两次删除之后才恢复，两个对象就会永远等待下去。
  7: null
related: [cascade, references, collector]
gallery: [blocking-references, foreground-deletion]
incident: orders
