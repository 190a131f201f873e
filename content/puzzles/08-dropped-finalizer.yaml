# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: Database }]
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop }

puzzle:
  title:
    en: Someone else's finalizer
    zh: 别人的 Finalizer
  question:
    en: I only added my own finalizer. Where did the other controller's go?
    zh: 我只是添加了自己的 Finalizer，另一个控制器的去哪儿了？
  story:
    en: To avoid conflicts, this operator patches the Database. A backup controller adds a finalizer too, so that it can take a last backup.
    zh: 为了避免冲突，这个 Operator 用补丁修改 Database。备份控制器也会添加一个 Finalizer，以便做最后一次备份。
  variable: db
  bucket: missing
  actions: [addFinalizer, delete, removeFinalizer]
  check: [all, cloudRefusal, finalizerRemoved]
  goal: droppedFinalizer
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      cloud.Delete(bucket)
      api.Patch(db, remove finalizer)
      return
    api.Patch(db, add finalizer)
    cloud.Ensure(bucket)
  palette:
    - db = api.Get(orders)
    - 'if db has the finalizer: return'
    - requeue
  hint:
    en: The conflict that the patch avoids was protecting you. Which writes are refused if the copy is stale?
    zh: 补丁避开的那个冲突其实是在保护你。副本过时的时候，哪些写入会被拒绝？
  rule:
    en: '**A merge patch replaces a whole list.** Change finalizers with an update, or with a patch that includes the `resourceVersion`, and retry on a conflict.'
    zh: '**合并补丁会替换整个列表。** 修改 Finalizer 时请使用更新，或带上 `resourceVersion` 的补丁，遇到冲突就重试。'
  fixes:
    # Update.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        api.Update(db, remove finalizer)
        return
      api.Update(db, add finalizer)
      cloud.Ensure(bucket)
    # Patch with an optimistic lock.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        api.PatchWithLock(db, remove finalizer)
        return
      api.PatchWithLock(db, add finalizer)
      cloud.Ensure(bucket)
  wrongFixes:
    # A fresh copy can be stale one line later.
    - failure: droppedFinalizer
      program: |
        db = api.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Patch(db, remove finalizer)
          return
        api.Patch(db, add finalizer)
        cloud.Ensure(bucket)
    # It is the other patch that drops it.
    - failure: droppedFinalizer
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Update(db, remove finalizer)
          return
        api.Patch(db, add finalizer)
        cloud.Ensure(bucket)
    # After a crash, the finalizer exists and the bucket does not.
    - failure: incomplete
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Update(db, remove finalizer)
          return
        if db has the finalizer: return
        api.Update(db, add finalizer)
        cloud.Ensure(bucket)
    # A late patch hits a new Database with the same name.
    - failure: droppedFinalizer
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Patch(db, remove finalizer)
          return
        api.PatchWithLock(db, add finalizer)
        cloud.Ensure(bucket)
