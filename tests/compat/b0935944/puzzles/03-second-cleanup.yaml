# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v1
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
    en: This part of the operator deletes the Database's Secret, which it also watches. Once both are gone, a colleague creates a Secret with the same name.
    zh: Operator 的这一部分负责删除 Database 的 Secret，同时也监视它。两者都消失后，一位同事会创建一个同名的 Secret。
  variable: db
  child: { kind: Secret, start: unowned }
  actions: [delete, reuseName]
  fault: crash
  goal: foreignDeletion
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      api.Delete(Secret, byName)
      api.Update(db, remove finalizer)
  palette:
    - child = cache.Find(Secret)
    - 'if db lacks the finalizer: return'
  hint:
    en: A name can be reused, but a UID cannot. Find the Secret, and delete exactly that one.
    zh: 名称可以重用，UID 不会。先找到 Secret，再只删除那一个。
  rule:
    en: '**Expect every cleanup to run again on a stale copy.** Delete by UID, so that a repeat cannot hit a new object with the same name. Reading from the API server avoids this stale copy too, at the cost of a request.'
    zh: '**要假定每次清理都会基于过时的副本再运行一遍。** 按 UID 删除，重复执行就不会误伤同名的新对象。从 API 服务器读取也能避开这个过时副本，代价是多一个请求。'
  fixes:
    # Delete with a UID precondition.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        child = cache.Find(Secret)
        api.Delete(Secret, byUID)
        api.Update(db, remove finalizer)
    # A fresh read sees that the Database is gone.
    - |
      db = api.Get(orders)
      if db is missing: return
      if db is Terminating:
        api.Delete(Secret, byName)
        api.Update(db, remove finalizer)
  wrongFixes:
    # The stale copy still has the finalizer.
    - failure: foreignDeletion
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db lacks the finalizer: return
        if db is Terminating:
          api.Delete(Secret, byName)
          api.Update(db, remove finalizer)
    # The cleanup runs at most once, so a crash can skip it.
    - failure: leakedChild
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          api.Update(db, remove finalizer)
          api.Delete(Secret, byName)
