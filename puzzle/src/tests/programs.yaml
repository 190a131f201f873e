# Programs for the built-in puzzles. One with a `cause` must fail, and the last caption of its replay must contain that.
programs:
# Ensure comes before the cleanup.
- puzzle: 2
  cause: The cloud refuses the new bucket of line 6
  program: |
    db = api.Get(orders)
    if db is missing: return
    if db is not Terminating:
      api.Update(db, add finalizer)
    if db lacks the finalizer: return
    cloud.Ensure(bucket)
    if db is Terminating:
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
# A missing finalizer is taken for a new object.
- puzzle: 1
  cause: Line 8 deletes the bucket. The operator cleans up although
  program: |
    db = api.Get(orders)
    if db is missing: return
    if db is Terminating:
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    if db lacks the finalizer:
      cloud.Delete(bucket)
      api.Update(db, add finalizer)
    cloud.Ensure(bucket)
# The status is written before the ID exists.
- puzzle: 6
  cause: the status of the Database never gets it
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    api.Update(db, add finalizer)
    if db.status.bucket is empty:
      api.UpdateStatus(db, bucket)
      cloud.Ensure(bucket)
# The collector deletes the Secret only after the finalizer is gone, so line 5 waits forever.
- puzzle: 10
  cause: ends at line 5 each time
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      child = cache.Find(Secret)
      if child exists: requeue
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    api.Update(db, add finalizer)
    cloud.Ensure(bucket)
    api.Create(Secret, fixedName, owned)
# Line 6 fails while the name is taken, so the cleanup is never reached.
- puzzle: 3
  cause: has that name, so line 6 returns an error
  program: |
    db = api.Get(orders)
    if db is missing: return
    if db is not Terminating:
      api.Update(db, add finalizer)
    if db lacks the finalizer: return
    api.Create(Secret, fixedName, unowned)
    if db is Terminating:
      child = api.Find(Secret)
      api.Delete(Secret, byUID)
      api.Update(db, remove finalizer)
# The finalizer is added to a Terminating object.
- puzzle: 1
  cause: 422 Invalid. A Terminating object takes no new finalizers.
  program: |
    db = cache.Get(orders)
    if db is missing: return
    api.Update(db, add finalizer)
    if db is Terminating:
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    cloud.Ensure(bucket)
# Without a finalizer, the App can be created again during its cleanup.
- puzzle: 7
  cause: Only a finalizer keeps the old App
  program: |
    app = api.Get(web)
    child = api.Find(ClusterRole)
    if app is missing:
      api.Delete(ClusterRole, byUID)
      return
    if app is Terminating: return
    api.Create(ClusterRole, fixedName, unowned)
# The Kubebuilder book's shape.
- puzzle: 1
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is not Terminating:
      api.Update(db, add finalizer)
    if db is Terminating:
      if db lacks the finalizer: return
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    cloud.Ensure(bucket)
# It requeues after adding the finalizer, and waits until the child is gone.
- puzzle: 3
  program: |
    db = cache.Get(orders)
    if db is missing: return
    if db is Terminating:
      child = api.Find(Secret)
      api.Delete(Secret, byUID)
      if child exists: requeue
      api.Update(db, remove finalizer)
      return
    if db lacks the finalizer:
      api.Update(db, add finalizer)
      requeue
    api.Create(Secret, fixedName, unowned)
# The longest program, with expectations. Its search has more than 100,000 states.
- puzzle: 10
  program: |
    db = api.Get(orders)
    if db is missing: return
    if db is Terminating:
      if db lacks the finalizer: return
      cloud.Delete(bucket)
      api.Update(db, remove finalizer)
      return
    api.Update(db, add finalizer)
    if db.status.bucket is empty:
      cloud.Ensure(bucket)
      api.UpdateStatus(db, bucket)
    if expectations are pending: return
    child = cache.Find(Secret)
    if child is missing:
      expectations.Add()
      api.Create(Secret, generateName, owned)
