# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: Database }]
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop }

puzzle:
  title:
    en: The code review
    zh: 代码评审
  question:
    en: This operator works in a demo. What will go wrong in production?
    zh: 这个 Operator 在演示中一切正常。到了生产环境会出什么问题？
  story:
    en: Each Database gets a bucket and a ClusterRole. In a quick test, the operator creates both. It still has six bugs.
    zh: 每个 Database 会得到一个存储桶和一个 ClusterRole。简单测试时，这个 Operator 能把两者都创建出来。但它仍有六个缺陷。
  variable: db
  bucket: missing
  child: { kind: ClusterRole }
  actions: [delete]
  fault: crash
  check: [all, cloudRefusal, finalizerRemoved]
  requireStatus: true
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      api.Patch(db, remove finalizer)
      cloud.Delete(bucket)
      api.Delete(ClusterRole, byName)
      return
    if db.status.bucket is empty:
      cloud.Create(bucket)
      api.UpdateStatus(db, bucket)
    api.Patch(db, add finalizer)
    child = cache.Find(ClusterRole)
    if child is missing:
      api.Create(ClusterRole, generateName, unowned)
  hint:
    en: Each bug is one from an earlier puzzle. Select Check, watch the replay, fix that bug, and check again.
    zh: 每个缺陷都在之前的谜题中出现过。选择“检查”，观看回放，修复那个缺陷，然后再检查。
  rule:
    en: '**Any line can be the last to run, and any read can be stale.** Make each step safe to repeat, and change only what you own.'
    zh: '**任何一行都可能是最后运行的一行，任何读取都可能过时。** 让每一步都可以安全地重复，并且只修改属于自己的内容。'
  fixes:
    # All six bugs are fixed.
    - |
      db = cache.Get(orders)
      if db is missing: return
      if db is Terminating:
        cloud.Delete(bucket)
        child = api.Find(ClusterRole)
        api.Delete(ClusterRole, byUID)
        api.Update(db, remove finalizer)
        return
      api.Update(db, add finalizer)
      if db.status.bucket is empty:
        cloud.Ensure(bucket)
        api.UpdateStatus(db, bucket)
      child = cache.Find(ClusterRole)
      if child is missing:
        api.Create(ClusterRole, fixedName, unowned)
  wrongFixes:
    # The finalizer is added after the bucket.
    - failure: leakedBucket
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          child = api.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          api.Update(db, remove finalizer)
          return
        if db.status.bucket is empty:
          cloud.Ensure(bucket)
          api.UpdateStatus(db, bucket)
        api.Update(db, add finalizer)
        child = cache.Find(ClusterRole)
        if child is missing:
          api.Create(ClusterRole, fixedName, unowned)
    # The finalizer is removed before the cleanup.
    - failure: leakedBucket
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          api.Update(db, remove finalizer)
          cloud.Delete(bucket)
          child = api.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          return
        api.Update(db, add finalizer)
        if db.status.bucket is empty:
          cloud.Ensure(bucket)
          api.UpdateStatus(db, bucket)
        child = cache.Find(ClusterRole)
        if child is missing:
          api.Create(ClusterRole, fixedName, unowned)
    # The ClusterRole is deleted by name.
    - failure: foreignDeletion
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          api.Delete(ClusterRole, byName)
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        if db.status.bucket is empty:
          cloud.Ensure(bucket)
          api.UpdateStatus(db, bucket)
        child = cache.Find(ClusterRole)
        if child is missing:
          api.Create(ClusterRole, fixedName, unowned)
    # The ClusterRole has a generated name.
    - failure: duplicateChildren
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          child = api.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        if db.status.bucket is empty:
          cloud.Ensure(bucket)
          api.UpdateStatus(db, bucket)
        child = cache.Find(ClusterRole)
        if child is missing:
          api.Create(ClusterRole, generateName, unowned)
    # The cloud chooses the ID.
    - failure: duplicateBuckets
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          child = api.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          api.Update(db, remove finalizer)
          return
        api.Update(db, add finalizer)
        if db.status.bucket is empty:
          cloud.Create(bucket)
          api.UpdateStatus(db, bucket)
        child = cache.Find(ClusterRole)
        if child is missing:
          api.Create(ClusterRole, fixedName, unowned)
    # The patches have no lock.
    - failure: droppedFinalizer
      program: |
        db = cache.Get(orders)
        if db is missing: return
        if db is Terminating:
          cloud.Delete(bucket)
          child = api.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          api.Patch(db, remove finalizer)
          return
        api.Patch(db, add finalizer)
        if db.status.bucket is empty:
          cloud.Ensure(bucket)
          api.UpdateStatus(db, bucket)
        child = cache.Find(ClusterRole)
        if child is missing:
          api.Create(ClusterRole, fixedName, unowned)
