# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
    - heading: { en: Operators add finalizers for their cleanup, zh: Operator 为清理工作添加 Finalizer }
      say:
        en: "Some objects need cleanup before they disappear. This Database needs a last backup, and its DNS record must be removed. Each task belongs to an *operator*, a controller that you install yourself. To get time for its task, each operator has put a lock on the Database: a **finalizer**."
        zh: 有些对象在消失之前需要清理。这个 Database 需要做最后一次备份，它的 DNS 记录也必须删除。每项任务由一个 *Operator*（你自行安装的控制器）负责。为了留出完成任务的时间，每个 Operator 都给 Database 加了一把锁：**Finalizer**。
      assert:
        - { has: [{ ref: Database *, with: { metadata: { finalizers: [example.com/backup, example.com/dns] } } }] }
    - pin: &deleted { Database shop/orders: metadata.deletionTimestamp }
      ask:
        en: You delete the Database, which owns the Secret with its password. Both operators need some time for their cleanup. Which objects disappear before either operator has finished?
        zh: 你删除 Database，存放其密码的 Secret 属于它。两个 Operator 的清理工作都需要一些时间。在任何一个 Operator 完成之前，哪些对象会消失？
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
            en: The Secret has no finalizer, but its owner still exists. Only a foreground deletion would remove the Secret first.
            zh: Secret 没有 Finalizer，但它的属主仍然存在。只有前台删除才会先删除 Secret。
      why:
        en: The API server only sets the field `deletionTimestamp`, which makes the Database Terminating. Both operators see the timestamp and start their cleanup, in no fixed order.
        zh: API 服务器只是设置了字段 `deletionTimestamp`，Database 由此进入 Terminating 状态。两个 Operator 看到这个时间戳后各自开始清理，没有固定的先后顺序。
    - heading: { en: A deletion only marks the object, zh: 删除只是标记对象 }
      at: cleanedUp Database shop/orders (example.com/dns)
      pin: *deleted
      say:
        en: The Database stays, marked with a `deletionTimestamp`. The DNS operator has finished, and has removed its own finalizer. While the backup runs, try to stop the deletion or to speed it up.
        zh: Database 还在，只是被标上了 `deletionTimestamp`。DNS Operator 已经完成工作，并移除了自己的 Finalizer。趁备份还在进行，试着阻止这次删除，或者让它快点完成。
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
                en: The Database is gone at once, 14 seconds before **the backup would have ended**. A finalizer is only a name in a list, and nothing checks that the cleanup was done.
                zh: Database 立即消失，而**备份还差 14 秒才能完成**。Finalizer 只是列表中的一个名称，没有谁会检查清理工作是否完成。
              assert:
                - { happens: removed Database *, at: 6s..7s }
                - { never: cleanedUp (example.com/backup), at: ">= 0s" }
    - pin: *deleted
      ask:
        en: The Database is Terminating, and its backup is still running. You delete the Database again, with `--force --grace-period=0`. When does the Database disappear?
        zh: Database 处于 Terminating 状态，它的备份仍在进行。你加上 `--force --grace-period=0` 再删除一次。Database 何时消失？
      options:
        - label: { en: Force the deletion, zh: 强制删除 }
          after: 1s
          kubectl: kubectl delete database orders --force --grace-period=0 --wait=false
      time: removed Database shop/orders
      choices:
        - value: 6s
          label: { en: At once, zh: 立即消失 }
          why:
            en: These flags shorten the time that a Pod gets to shut down. They do not remove an operator's finalizer.
            zh: 这两个参数缩短的是留给 Pod 关闭的时间，不会移除 Operator 的 Finalizer。
        - value: 20s
          label: { en: When the backup ends, zh: 备份结束时 }
        - value: never
          label: { en: Never, zh: 永远不会 }
          why:
            en: A second request does not disturb the backup operator, which still removes its finalizer.
            zh: 第二次请求不会干扰备份 Operator，它照样会移除自己的 Finalizer。
      why:
        en: Forcing changes nothing. The API server removes the Database as soon as the last finalizer is gone, and no sooner.
        zh: 强制删除什么也没有改变。最后一个 Finalizer 一被移除，API 服务器就移除 Database，但不会更早。
    - heading: { en: The object waits for its slowest finalizer, zh: 对象要等待最慢的 Finalizer }
      at: removed Secret shop/password
      say:
        en: The garbage collector deletes the Secret only after the Database is gone, so the backup had its password to the end. A finalizer has no timeout. If its operator has crashed or was uninstalled, the object stays Terminating until someone removes the finalizer.
        zh: Database 消失之后，垃圾收集器才删除 Secret，所以备份自始至终都能用到密码。Finalizer 没有超时。如果它的 Operator 已经崩溃或被卸载，对象就会一直处于 Terminating 状态，直到有人移除这个 Finalizer。
      assert: [{ happens: removed Secret *, after: cleanedUp (example.com/backup) }]
    - pictureOf: 3
      say:
        en: "**Recap.** A deletion has three stages. The API server marks the object, each operator cleans up and removes its finalizer, and then the API server removes the object. There is no timeout and no way back."
        zh: "**小结。** 删除分三个阶段：API 服务器标记对象，各个 Operator 完成清理并移除自己的 Finalizer，然后 API 服务器移除对象。整个过程没有超时，也不能撤销。"
      assert:
        - { happens: cleanedUp, times: 2, after: terminating Database * }
        - { happens: removed Database * }
  challenge:
    task:
      en: The DNS operator was uninstalled, and you have already removed the DNS record yourself. Get rid of the Database and its Secret, without skipping the backup.
      zh: DNS Operator 已被卸载，DNS 记录你也已经手动删掉了。请彻底删除 Database 及其 Secret，但不能跳过备份。
    wait: 10s
    set:
      finalizers: { example.com/dns: null }
    allow:
      change: [Database shop/orders, Secret shop/password (metadata.ownerReferences)]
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
          en: The Database is gone, but no backup has finished. Only the backup operator should remove `example.com/backup`.
          zh: Database 已经消失，备份却没有完成。`example.com/backup` 只应由备份 Operator 来移除。
      - say: { en: The password is available during the backup, zh: 备份期间密码一直可用 }
        never: removed Secret shop/password
        before: cleanedUp Database shop/orders (example.com/backup)
        why:
          en: The Secret was deleted before a backup had finished.
          zh: 备份还没完成，Secret 就被删除了。
    hint:
      en: Only one of the two finalizers has lost its operator. The backup needs 20 seconds, which start when you delete the Database.
      zh: 两个 Finalizer 中只有一个失去了 Operator。备份需要 20 秒，从你删除 Database 时开始计时。
    why:
      en: Removing a finalizer skips the work that it protects. You removed only the DNS finalizer, whose work was done, and waited for the backup.
      zh: 移除 Finalizer 就等于跳过它所保护的工作。你只移除了工作已经完成的 DNS Finalizer，并等待备份完成。
    right:
      - - kubectl patch database orders -n shop --type=merge -p '{"metadata":{"finalizers":["example.com/backup"]}}'
        - kubectl delete database orders --wait=false
        - wait 20s
      - [kubectl delete database orders --wait=false, wait 20s, *clear]
    wrong:
      - do: [kubectl delete database orders --cascade=orphan --wait=false, wait 20s, *clear]
        why:
          en: Orphan deletion left the Secret behind, so you have to delete the Secret yourself.
          zh: 孤立删除把 Secret 留了下来，所以你得自己删除它。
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
          en: Forcing does not remove `example.com/dns`, and no operator is left to remove it.
          zh: 强制删除不会移除 `example.com/dns`，也没有 Operator 会来移除它。
      - do: [kubectl delete database orders --cascade=foreground --wait=false, wait 20s, *clear]
        why:
          en: Foreground deletion removes dependents first, so the backup lost its password.
          zh: 前台删除会先删除依赖对象，备份因此失去了密码。
