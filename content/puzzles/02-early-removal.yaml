# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: Database }]
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop, finalizers: [example.com/cleanup] }

puzzle:
  title:
    en: One failed call
    zh: 一次失败的调用
  question:
    en: Why did my cleanup never run again after it failed?
    zh: 为什么我的清理失败之后再也没有重试？
  story:
    en: The Database has its bucket and its finalizer. Cloud calls can fail, but a failed line ends the reconcile and queues another.
    zh: Database 已有存储桶和 Finalizer。对云的调用可能失败，不过失败的行会结束本次调谐并安排下一次。
  variable: db
  bucket: exists
  actions: [delete]
  fault: cloudError
  check: [all, cloudRefusal, finalizerRemoved]
  goal: leakedBucket
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      api.Update(db, remove finalizer)
      cloud.Delete(bucket)
      return
    api.Update(db, add finalizer)
    cloud.Ensure(bucket)
  palette:
    - requeue
    - 'if db is missing:'
    - cloud.Delete(bucket)
    - 'if db lacks the finalizer: return'
    - return
  hint:
    en: The retry does happen. What must still exist for it to get past line 2?
    zh: 重试确实发生了。要让它越过第 2 行，什么必须仍然存在？
  rule:
    en: '**Remove the finalizer last, after the cleanup has succeeded.** The Terminating object is the only record that work is left.'
    zh: '**最后才移除 Finalizer，在清理成功之后。** 处于 Terminating 状态的对象是“还有工作未完成”的唯一记录。'
  fixes:
    # Clean up first.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        api.Update(db, remove finalizer)
        return
      api.Update(db, add finalizer)
      cloud.Ensure(bucket)
  wrongFixes:
    # The failed call already requeues.
    - failure: leakedBucket
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          api.Update(db, remove finalizer)
          cloud.Delete(bucket)
          requeue
        api.Update(db, add finalizer)
        cloud.Ensure(bucket)
    # Nothing leaks, but nothing ends either.
    - failure: stuck
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          return
        api.Update(db, add finalizer)
        cloud.Ensure(bucket)
    # A retry cleans up, but a crash forgets the retry.
    - failure: leakedBucket
      program: |
        db = cache.Get(orders)
        if db is missing:
          cloud.Delete(bucket)
          return
        if db is Terminating:
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        cloud.Ensure(bucket)
    # Without `return`, the cleanup is followed by an attempt to add the finalizer again.
    - failure: invalidWrite
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Update(db, remove finalizer)
        api.Update(db, add finalizer)
        cloud.Ensure(bucket)
    # A new Database needs its bucket too.
    - failure: incomplete
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Update(db, remove finalizer)
