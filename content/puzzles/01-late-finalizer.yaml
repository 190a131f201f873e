# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: Database }]
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop }

puzzle:
  title:
    en: The bucket that nobody deleted
    zh: 没人删除的存储桶
  question:
    en: My operator has a finalizer. Why did it leave an external resource behind?
    zh: 我的 Operator 有 Finalizer，为什么还是遗留了外部资源？
  story:
    en: This operator gives each Database a cloud bucket. Its finalizer makes a deletion wait until the bucket is deleted.
    zh: 这个 Operator 为每个 Database 创建一个云存储桶。它的 Finalizer 会让删除等到存储桶被删掉之后。
  variable: db
  bucket: missing
  actions: [delete]
  fault: crash
  check: [all, cloudRefusal, finalizerRemoved]
  goal: leakedBucket
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    cloud.Ensure(bucket)
    api.Update(db, add finalizer)
  palette:
    - cloud.Delete(bucket)
    - 'if db lacks the finalizer: return'
    - requeue
    - 'if db is missing:'
    - db = api.Get(orders)
    - return
  hint:
    en: For a moment, the bucket exists and the finalizer does not. Can the order of two lines close that gap?
    zh: 有那么一刻，存储桶已经存在而 Finalizer 还没有。调换两行的顺序能否消除这个空档？
  rule:
    en: '**Add the finalizer before you create anything outside the cluster.** Without it, the object can disappear before your operator sees the deletion.'
    zh: '**先添加 Finalizer，再创建集群之外的任何资源。** 没有它，对象可能在 Operator 看到删除之前就消失了。'
  fixes:
    # Add the finalizer first.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        api.Update(db, remove finalizer)
        return
      api.Update(db, add finalizer)
      cloud.Ensure(bucket)
    # Add it in a reconcile of its own. Its watch event starts the next one.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        api.Update(db, remove finalizer)
        return
      if db lacks the finalizer:
        api.Update(db, add finalizer)
        return
      cloud.Ensure(bucket)
  wrongFixes:
    # A fresh read does not delay the deletion.
    - failure: leakedBucket
      program: |
        db = api.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Update(db, remove finalizer)
          return
        cloud.Ensure(bucket)
        api.Update(db, add finalizer)
    # After a crash, nothing queues an object that is gone.
    - failure: leakedBucket
      program: |
        db = cache.Get(orders)
        if db is missing:
          cloud.Delete(bucket)
          return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Update(db, remove finalizer)
          return
        cloud.Ensure(bucket)
        api.Update(db, add finalizer)
