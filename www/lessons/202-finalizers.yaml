# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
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
    en: kubectl says "deleted". Why is the object still there?
    zh: kubectl 已经显示“deleted”，对象为什么还在？
  steps:
    - say:
        en: This object stands for a real database. Two controllers have each added a *finalizer* to it, because they must take a backup and remove a DNS record before it goes.
        zh: 这个对象代表一个真实的数据库。两个控制器各给它添加了一个 *Finalizer*，因为在它消失之前，需要先做备份、删除 DNS 记录。
      assert:
        - { has: [{ ref: Database *, with: { metadata: { finalizers: [example.com/backup, example.com/dns] } } }] }
      options:
        - label: { en: Delete it, zh: 删除它 }
          on: Database shop/orders
          kubectl: kubectl delete database orders --wait=false
    - at: terminating Database shop/orders
      say:
        en: The API server only sets `deletionTimestamp`, which makes the object Terminating. Both controllers see that and start their cleanup, in no fixed order.
        zh: API 服务器只是设置了 `deletionTimestamp`，对象由此进入 Terminating 状态。两个控制器看到后各自开始清理，没有固定的先后顺序。
      options:
        - label: { en: Wait 5 seconds, zh: 等待 5 秒 }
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
                metadata: { finalizers: [example.com/backup, example.com/dns, example.com/keep] }
          steps:
            - at: refused Database shop/orders
              say:
                en: "The API server refuses new finalizers on a Terminating object. Nobody can clear `deletionTimestamp` either: a deletion cannot be undone."
                zh: API 服务器拒绝给 Terminating 的对象添加新的 Finalizer。`deletionTimestamp` 也无法清除：删除不能撤销。
    - at: cleanedUp Database shop/orders (example.com/dns)
      say:
        en: The DNS controller is done, and says so by removing its own finalizer. The API server keeps the object for as long as any finalizer is left.
        zh: DNS 控制器完成了工作，并通过移除自己的 Finalizer 来表明这一点。只要还剩下任何 Finalizer，API 服务器就会保留对象。
    - ask:
        en: Suppose that you delete it again now, with `--force --grace-period=0`. When does the Database disappear?
        zh: 假设你现在加上 `--force --grace-period=0` 再删除一次。Database 何时消失？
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
        en: The backup's finalizer is still in the list, and forcing does not change the list.
        zh: 备份的 Finalizer 还在列表中，而强制删除不会改变这个列表。
    - say:
        en: Try it. You can also see what happens if you remove the finalizer yourself.
        zh: 试试看。你也可以看看亲手移除 Finalizer 会怎样。
      options:
        - label: { en: Force the deletion, zh: 强制删除 }
          on: Database shop/orders
          after: 1s
          kubectl: kubectl delete database orders --force --grace-period=0 --wait=false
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
    - at: request Database shop/orders (delete)
      ask:
        en: The forced request succeeds and changes nothing. The backup needs the password in the Secret, which has no finalizer. Which object disappears first?
        zh: 强制删除请求成功返回，但什么也没有改变。备份需要用到 Secret 中的密码，而 Secret 没有 Finalizer。哪个对象先消失？
      next: removed
      choices:
        - Database shop/orders
        - value: Secret shop/password
          why:
            en: A Terminating owner still exists. Only a foreground deletion would remove the Secret first.
            zh: Terminating 的属主仍然存在。只有前台删除才会先删除 Secret。
      why:
        en: Background deletion reaches dependents only after their owner is gone.
        zh: 后台删除要等属主消失之后，才会波及依赖对象。
    - say:
        en: The backup is still running. The only safe way forward is to let it finish.
        zh: 备份仍在进行。唯一安全的做法是等它完成。
      options:
        - label: { en: Wait for the backup, zh: 等待备份完成 }
    - at: removed Database shop/orders
      say:
        en: The backup controller removes the last finalizer. The API server removes the object in that same request.
        zh: 备份控制器移除了最后一个 Finalizer。API 服务器在同一个请求中移除了对象。
    - at: removed Secret shop/password
      say:
        en: "Only now is the Secret collected. Deletion has three stages: mark, clean up, remove. There is no timeout, so a finalizer without a controller stays forever."
        zh: 直到这时，Secret 才被回收。删除分三个阶段：标记、清理、移除。整个过程没有超时，所以没有控制器处理的 Finalizer 会一直留着。
      assert: [{ happens: removed Secret *, after: removed Database * }]
  challenge:
    task:
      en: The DNS controller was uninstalled, and you have already removed the record yourself. Get rid of the Database without skipping its backup.
      zh: DNS 控制器已被卸载，DNS 记录你也已经手动删掉了。请彻底删除 Database，但不能跳过备份。
    wait: 10s
    set:
      finalizers: { example.com/dns: null }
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
          zh: 你移除备份的终结器时，备份还没有完成。它需要 20 秒。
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
