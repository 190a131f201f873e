# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: Database }]
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop }

puzzle:
  title:
    en: Sandbox
    zh: 沙盒
  question:
    en: Write your own reconciler, and see whether any order breaks it.
    zh: 编写你自己的调谐器，看看是否有某种顺序能让它出错。
  story:
    en: Each Database needs a bucket and a Secret, and must leave neither behind. Every line of the language is available.
    zh: 每个 Database 需要一个存储桶和一个 Secret，删除后两者都不能遗留。语言中的每一行都可以使用。
  variable: db
  bucket: missing
  child: { kind: Secret }
  actions: [edit, delete]
  fault: crash
  check: [all, cloudRefusal, finalizerRemoved]
  requireStatus: true
  program: |
    db = cache.Get(orders)
    if db is missing: return
    cloud.Ensure(bucket)
    api.Create(Secret, fixedName, owned)
  fixes:
    # A finalizer for the bucket, and an owner reference for the Secret.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        api.Update(db, remove finalizer)
        return
      api.Update(db, add finalizer)
      cloud.Ensure(bucket)
      api.Create(Secret, fixedName, owned)
  wrongFixes:
    # A merge patch can drop another controller's finalizer.
    - failure: droppedFinalizer
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Patch(db, remove finalizer)
          return
        api.Patch(db, add finalizer)
        cloud.Ensure(bucket)
        api.Create(Secret, fixedName, owned)
