# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
kinds: [{ apiVersion: example.com/v1, kind: Database }]
finalizers:
  example.com/backup: { after: 20s }
  example.com/dns: { after: 5s }
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata:
      name: orders
      namespace: shop
      uid: a1f3
      finalizers: [example.com/backup, example.com/dns]
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: Database, name: orders, uid: a1f3 }

lesson:
  title:
    en: 'Finalizers: deletion is a protocol'
    zh: Finalizer：删除是一套协议
  question:
    en: Why won't my resource delete, even with --force?
    zh: 资源为什么删不掉，加了 --force 也没用？
  steps:
    - heading: { en: Controllers add finalizers for their cleanup, zh: 控制器为清理工作添加 Finalizer }
      say:
        en: This Database is a *custom resource*, managed by *operators*, which are controllers that you install. Before the Database is removed, one operator must take a backup, and another must remove a DNS record. Each has added a lock, called a **finalizer**.
        zh: 这个 Database 是*自定义资源*，由 *Operator*（你自行安装的控制器）管理。在 Database 被移除之前，一个 Operator 要做备份，另一个要删除 DNS 记录。它们各加了一把锁，称为 **Finalizer**。
      assert:
        - { has: [{ ref: Database *, with: { metadata: { finalizers: [example.com/backup, example.com/dns] } } }] }
    - pin: &deleted { Database shop/orders: metadata.deletionTimestamp }
      ask:
        en: You delete the Database. The cleanups for both of its finalizers take a while. Which objects disappear before either has finished?
        zh: 你删除 Database。它的两个 Finalizer 对应的清理工作都需要一些时间。在其中任何一项完成之前，哪些对象会消失？
      options:
        - label: { en: Delete the Database, zh: 删除 Database }
          kubectl: kubectl delete database orders --wait=false
      all: removed
      before: finalizerRemoved
      choices:
        - value: Database shop/orders
          why:
            en: The API server keeps an object for as long as it has a finalizer.
            zh: 只要对象还有 Finalizer，API 服务器就会保留它。
        - value: Secret shop/password
          why:
            en: The Secret has no finalizer, but its owner still exists. Only a foreground deletion would remove it first.
            zh: Secret 没有 Finalizer，但它的属主仍然存在。只有前台删除才会先删除它。
      why:
        en: The API server only sets `deletionTimestamp`, which makes the Database Terminating. Both controllers see that and start their cleanup, in no fixed order.
        zh: API 服务器只是设置了 `deletionTimestamp`，Database 由此进入 Terminating 状态。两个控制器看到后各自开始清理，没有固定的先后顺序。
    - heading: { en: A deletion only marks the object, zh: 删除只是标记对象 }
      at: cleanedUp Database shop/orders (example.com/dns)
      pin: *deleted
      say:
        en: The Database stays, marked with a `deletionTimestamp`. The DNS controller is done, and says so by removing its own finalizer. While the backup runs, try to stop the deletion or to speed it up.
        zh: Database 还在，只是被标上了 `deletionTimestamp`。DNS 控制器完成了工作，并通过移除自己的 Finalizer 来表明这一点。趁备份还在进行，试着阻止这次删除，或者让它快点完成。
      options:
        - label: { en: Add a finalizer to save it, zh: 添加 Finalizer 来留住它 }
          on: Database shop/orders
          command: kubectl patch database orders --type=json -p '[{"op":"add","path":"/metadata/finalizers/-","value":"example.com/keep"}]'
          after: 1s
          actions:
            - patch:
                kind: Database
                namespace: shop
                name: orders
                type: merge
                metadata: { finalizers: [example.com/backup, example.com/keep] }
          steps:
            - at: refused Database shop/orders
              pin: *deleted
              say:
                en: "The API server refuses new finalizers on a Terminating object. Nobody can clear `deletionTimestamp` either: a deletion cannot be undone."
                zh: API 服务器拒绝给 Terminating 的对象添加新的 Finalizer。`deletionTimestamp` 也无法清除：删除不能撤销。
        - label: { en: Remove the finalizer, zh: 移除 Finalizer }
          on: Database shop/orders
          after: 1s
          kubectl: &clear kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":[]}}'
          steps:
            - at: removed Database shop/orders
              say:
                en: The Database is gone at once, 14 seconds before **the backup would have ended**. A finalizer is only a name in a list, and nothing checks its work.
                zh: Database 立即消失，而**备份还差 14 秒才能完成**。Finalizer 只是列表中的一个名称，没有谁会检查它的工作是否完成。
              assert:
                - { happens: removed Database *, at: 6s..7s }
                - { never: cleanedUp (example.com/backup), at: ">= 0s" }
    - pin: *deleted
      ask:
        en: The Database is Terminating, and the backup for its last finalizer is still running. You delete it again, with `--force --grace-period=0`. When does it disappear?
        zh: Database 处于 Terminating 状态，最后一个 Finalizer 对应的备份仍在进行。你加上 `--force --grace-period=0` 再删除一次。它何时消失？
      options:
        - label: { en: Force the deletion, zh: 强制删除 }
          after: 1s
          kubectl: kubectl delete database orders --force --grace-period=0 --wait=false
      time: removed Database shop/orders
      choices:
        - value: 6s
          label: { en: At once, zh: 立即消失 }
          why:
            en: These flags shorten a Pod's grace period. They do not remove a controller's finalizer.
            zh: 这两个参数缩短的是 Pod 的宽限期，不会移除控制器的 Finalizer。
        - value: 20s
          label: { en: When the backup ends, zh: 备份结束时 }
        - value: never
          label: { en: Never, zh: 永远不会 }
          why:
            en: A second request does not disturb the backup controller. It still removes its finalizer.
            zh: 第二次请求不会干扰备份控制器，它照样会移除自己的 Finalizer。
      why:
        en: Forcing changes nothing. The API server removes the object in the request that removes its last finalizer.
        zh: 强制删除什么也没有改变。哪个请求移除了最后一个 Finalizer，API 服务器就在那个请求中移除对象。
    - heading: { en: The object waits for its slowest finalizer, zh: 对象要等待最慢的 Finalizer }
      at: removed Secret shop/password
      say:
        en: "The garbage collector deletes the Secret only after the Database, so the backup had its password to the end. A finalizer has no timeout: if its controller has crashed or was uninstalled, it stays until someone removes it."
        zh: Database 消失之后，垃圾收集器才删除 Secret，所以备份自始至终都能用到密码。Finalizer 没有超时：如果控制器已经崩溃或被卸载，它就会一直留着，直到有人移除它。
      assert: [{ happens: removed Secret *, after: cleanedUp (example.com/backup) }]
    - pictureOf: 3
      say:
        en: "**Recap.** Deletion has three stages: the API server marks the object, controllers clean up and remove their finalizers, and the API server removes it. There is no timeout and no way back."
        zh: "**小结。** 删除分三个阶段：API 服务器标记对象，各控制器完成清理并移除自己的 Finalizer，API 服务器移除对象。整个过程没有超时，也不能撤销。"
      assert:
        - { happens: cleanedUp, times: 2, after: terminating Database * }
        - { happens: removed Database * }
  challenge:
    task:
      en: The DNS controller was uninstalled, and you have already removed the record yourself. Get rid of the Database without skipping its backup.
      zh: DNS 控制器已被卸载，DNS 记录你也已经手动删掉了。请彻底删除 Database，但不能跳过备份。
    wait: 10s
    set:
      finalizers: { example.com/dns: null }
    allow:
      change: [Database shop/orders]
      delete: [Database shop/orders, Secret shop/password]
      finalizers: [example.com/dns]
    goals:
      - say: { en: The Database and its Secret are gone, zh: Database 及其 Secret 都已消失 }
        expect:
          - { ref: Database shop/orders, fate: deleted }
          - { ref: Secret shop/password, fate: deleted }
      - say: { en: The backup finishes, zh: 备份已完成 }
        happens: cleanedUp Database shop/orders (example.com/backup)
        before: removed Database shop/orders
        why:
          en: The Database is gone, but no backup has finished. Only its controller may remove `example.com/backup`.
          zh: Database 已经消失，备份却没有完成。`example.com/backup` 只能由它自己的控制器来移除。
      - say: { en: The password is available during the backup, zh: 备份期间密码一直可用 }
        never: removed Secret shop/password
        before: cleanedUp Database shop/orders (example.com/backup)
        why:
          en: The Secret was deleted before a backup had finished.
          zh: 备份还没完成，Secret 就被删除了。
    hint:
      en: Only one of the two finalizers has no controller. The other one needs 20 seconds, which start when you delete the Database.
      zh: 两个 Finalizer 中只有一个没有控制器。另一个需要 20 秒，从你删除 Database 时开始计时。
    why:
      en: Removing a finalizer skips the work that it protects. You removed only the one whose work was done, and waited for the other.
      zh: 移除 Finalizer 就等于跳过它所保护的工作。你只移除了工作已经完成的那一个，并等待另一个完成。
    right:
      - - kubectl patch database orders -n shop --type=merge -p '{"metadata":{"finalizers":["example.com/backup"]}}'
        - kubectl delete database orders --wait=false
        - wait 20s
      - [kubectl delete database orders --wait=false, wait 20s, *clear]
    wrong:
      - do: [kubectl delete database orders --cascade=orphan --wait=false, wait 20s, *clear]
        why:
          en: Orphan deletion left the Secret behind, and nothing will delete it.
          zh: 孤立删除把 Secret 留了下来，不会再有谁删除它。
      - do: [kubectl delete database orders --wait=false, *clear]
        why:
          en: The backup had not finished when you removed its finalizer. It needs 20 seconds.
          zh: 你移除备份的 Finalizer 时，备份还没有完成。它需要 20 秒。
      - [wait 30s, kubectl delete database orders --wait=false, *clear]
      - do: [*clear, kubectl delete database orders]
        why:
          en: Without its finalizer, the Database was removed before a backup could start.
          zh: 没有了 Finalizer，备份还来不及开始，Database 就被移除了。
      - do: [kubectl delete database orders --force --grace-period=0, wait 20s]
        why:
          en: Forcing does not remove `example.com/dns`, and no controller will.
          zh: 强制删除不会移除 `example.com/dns`，也没有控制器会来移除它。
      - do: [kubectl delete database orders --cascade=foreground --wait=false, wait 20s, *clear]
        why:
          en: Foreground deletion removes dependents first, so the backup lost its password.
          zh: 前台删除会先删除依赖对象，备份因此失去了密码。
