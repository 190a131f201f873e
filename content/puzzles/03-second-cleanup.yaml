# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: Database }]
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop, finalizers: [example.com/cleanup] }

puzzle:
  title:
    en: The cleanup that ran twice
    zh: 运行了两次的清理
  question:
    en: Why does my cleanup run again after the finalizer is gone?
    zh: 为什么 Finalizer 已经移除，我的清理还会再次运行？
  story:
    en: This operator gives each Database a Secret, which it watches and later deletes. Once both are gone, a colleague creates a Secret with the same name.
    zh: 这个 Operator 为每个 Database 创建一个 Secret，监视它，并在最后删除它。两者都消失后，一位同事会创建一个同名的 Secret。
  variable: db
  child: { kind: Secret, start: unowned }
  actions: [delete, reuseName]
  fault: crash
  check: [all, finalizerRemoved]
  goal: foreignDeletion
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      api.Delete(Secret, byName)
      api.Update(db, remove finalizer)
      return
    api.Update(db, add finalizer)
    api.Create(Secret, fixedName, unowned)
  palette:
    - 'if db lacks the finalizer: return'
    - child = cache.Find(Secret)
    - requeue
    - 'if child exists:'
  hint:
    en: A name can be reused, but a UID cannot. Find the Secret where it cannot be overlooked, and delete exactly that one.
    zh: 名称可以重用，UID 不会。在不会漏看的地方找到 Secret，再只删除那一个。
  rule:
    en: '**Expect every cleanup to run again on a stale copy.** Delete only what you own, and by UID, so that you cannot hit another object with the same name. Look for it on the API server: absent from the cache does not mean gone.'
    zh: '**要假定每次清理都会基于过时的副本再运行一遍。** 只删除属于自己的对象，并按 UID 删除，就不会误伤同名的其他对象。要到 API 服务器上查找它：缓存里没有，不等于已经消失。'
  fixes:
    # Find the Secret on the API server, and delete it with a UID precondition.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        child = api.Find(Secret)
        api.Delete(Secret, byUID)
        api.Update(db, remove finalizer)
        return
      api.Update(db, add finalizer)
      api.Create(Secret, fixedName, unowned)
  wrongFixes:
    # The stale copy still has the finalizer.
    - failure: foreignDeletion
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          if db lacks the finalizer: return
          api.Delete(Secret, byName)
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        api.Create(Secret, fixedName, unowned)
    # The cleanup runs at most once, so a crash can skip it.
    - failure: leakedChild
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          api.Update(db, remove finalizer)
          api.Delete(Secret, byName)
          return
        api.Update(db, add finalizer)
        api.Create(Secret, fixedName, unowned)
    # The cache may not have a Secret that was just created.
    - failure: leakedChild
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          child = cache.Find(Secret)
          api.Delete(Secret, byUID)
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        api.Create(Secret, fixedName, unowned)
    # A fresh Database does not show whose Secret has the name.
    - failure: foreignDeletion
      program: |
        db = api.Get(orders)
        if db is missing: return
        if db is Terminating:
          api.Delete(Secret, byName)
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        api.Create(Secret, fixedName, unowned)
    # The Secret can be replaced between the read and the deletion.
    - failure: foreignDeletion
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is not Terminating:
          api.Update(db, add finalizer)
          api.Create(Secret, fixedName, unowned)
          return
        child = api.Find(Secret)
        if child exists:
          api.Delete(Secret, byName)
        api.Update(db, remove finalizer)
