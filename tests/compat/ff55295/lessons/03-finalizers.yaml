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
actions:
  - { at: 0s, delete: { kind: Database, namespace: shop, name: orders, propagationPolicy: Background } }
  - at: 8s
    patch: { kind: Database, namespace: shop, name: orders, type: merge, metadata: { finalizers: [example.com/backup, example.com/keep] } }
  - { at: 10s, delete: { kind: Database, namespace: shop, name: orders, propagationPolicy: Background, gracePeriodSeconds: 0 } }
expect:
  objects:
    - { ref: Database shop/orders, fate: deleted, at: ">= 20s" }
    - { ref: Secret shop/password, fate: deleted, at: ">= 20s" }

lesson:
  title:
    en: 'Finalizers: deletion is a protocol'
    zh: Finalizer：删除是一套协议
  question:
    en: kubectl says "deleted". Why is the object still there?
    zh: kubectl 已经显示“deleted”，对象为什么还在？
  steps:
    - say:
        en: This custom resource represents a database outside the cluster. Before it goes, one controller must take a backup, and another must remove a DNS record.
        zh: 这个自定义资源代表集群外的一个数据库。在它消失之前，一个控制器要做备份，另一个要删除 DNS 记录。
    - say:
        en: Each controller has added a finalizer to `metadata.finalizers`. A finalizer is only a string. It contains no code.
        zh: 两个控制器各在 `metadata.finalizers` 中添加了一个 Finalizer。Finalizer 只是一个字符串，不包含任何代码。
    - at: terminating Database shop/orders
      say:
        en: You delete the Database. The API server sets `deletionTimestamp` and reports success. The object is Terminating, which tells the controllers to clean up.
        zh: 你删除了 Database。API 服务器设置 `deletionTimestamp` 并返回成功。对象进入 Terminating 状态，这就是让控制器开始清理的信号。
    - ask:
        en: '`backup` is first in the list, and its work takes 20 seconds. `dns` is second and takes 5. When is the DNS cleanup finished?'
        zh: '`backup` 排在列表第一位，需要 20 秒；`dns` 排在第二位，需要 5 秒。DNS 清理何时完成？'
      time: finalizerRemoved Database shop/orders (example.com/dns)
      choices: [5s, 20s, 25s]
      why:
        en: Kubernetes does not run finalizers in order. Both controllers see the timestamp and start independently.
        zh: Kubernetes 不会按顺序执行 Finalizer。两个控制器看到时间戳后，各自独立开始工作。
    - at: finalizerRemoved Database shop/orders (example.com/dns)
      say:
        en: The DNS controller reports that it is done by removing its own finalizer. The backup is still running.
        zh: DNS 控制器移除自己的 Finalizer，以此表示工作完成。备份仍在进行。
    - at: refused Database shop/orders
      say:
        en: 'A colleague tries to save the Database by adding a finalizer. The API server refuses. Nobody can clear `deletionTimestamp` either: there is no undo.'
        zh: 一位同事想再加一个 Finalizer 来留住 Database，被 API 服务器拒绝了。`deletionTimestamp` 也无法清除：删除不能撤销。
    - ask:
        en: At 10 seconds, you delete it again with `--force --grace-period=0`. When does the Database disappear?
        zh: 第 10 秒，你加上 `--force --grace-period=0` 再删除一次。Database 何时消失？
      time: removed Database shop/orders
      choices: [10s, 20s, 30s, never]
      why:
        en: These flags skip a Pod's grace period. They do not skip a controller's finalizer.
        zh: 这两个参数跳过的是 Pod 的宽限期，不能跳过控制器的 Finalizer。
    - at: request Database shop/orders (delete)
      say:
        en: The forced request succeeds and changes nothing.
        zh: 强制删除请求成功返回，但什么也没有改变。
    - ask:
        en: The Database owns the Secret, which has no finalizer. Which of them disappears first?
        zh: Database 是 Secret 的属主，而 Secret 没有 Finalizer。哪一个先消失？
      next: removed
      why:
        en: Background deletion reaches dependents only after the owner is gone. The backup can use the password until it finishes.
        zh: 后台删除要等属主消失后才会波及依赖对象，所以备份全程都能使用这个密码。
    - at: removed Database shop/orders
      say:
        en: The backup controller removes the last finalizer. The API server removes the object in that same request.
        zh: 备份控制器移除了最后一个 Finalizer。API 服务器在同一个请求中移除了对象。
    - at: removed Secret shop/password
      say:
        en: Only now does the garbage collector delete the Secret.
        zh: 直到这时，垃圾收集器才删除 Secret。
    - at: end
      say:
        en: 'Deletion has three stages: mark, clean up, remove. There is no timeout. If a finalizer''s controller is not running, the object stays Terminating.'
        zh: 删除分三个阶段：标记、清理、移除。整个过程没有超时。如果某个 Finalizer 的控制器没有运行，对象就会一直处于 Terminating 状态。
  challenge:
    task:
      en: The DNS controller was uninstalled, and you have already removed the record yourself. Get rid of the Database without skipping its backup.
      zh: DNS 控制器已被卸载，DNS 记录你也已经手动删掉了。请彻底删除 Database，但不能跳过备份。
    set:
      finalizers: { example.com/dns: null }
    goals:
      - say:
          en: The Database is gone
          zh: Database 已消失
        expect: [{ ref: Database shop/orders, fate: deleted }]
      - say:
          en: The backup gets its 20 seconds
          zh: 备份得到了所需的 20 秒
        happens: finalizerRemoved Database shop/orders (example.com/backup)
        at: ">= 20s"
      - say:
          en: The password is available during the backup
          zh: 备份期间密码一直可用
        never: removed Secret shop/password
        at: "< 20s"
    hint:
      en: '`kubectl patch database orders --type=merge -p ''{"metadata": {"finalizers": []}}''` removes every finalizer. When is that safe?'
      zh: '`kubectl patch database orders --type=merge -p ''{"metadata": {"finalizers": []}}''` 会移除所有 Finalizer。什么时候这样做才安全？'
    why:
      en: Removing a finalizer skips the work that it protects. You removed only the one whose work was already done.
      zh: 移除 Finalizer 就等于跳过它所保护的工作。你只移除了工作已经完成的那一个。
    right:
      - - kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":["example.com/backup"]}}'
        - kubectl delete database orders
      # The simulated cluster finishes the backup between these two commands.
      - - kubectl delete database orders --wait=false
        - kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":[]}}'
    wrong:
      - - kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":[]}}'
        - kubectl delete database orders
      - - kubectl delete database orders --force --grace-period=0
      - - kubectl delete database orders --cascade=foreground --wait=false
        - kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":[]}}'
