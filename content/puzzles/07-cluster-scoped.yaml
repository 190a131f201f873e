# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: web, namespace: shop }

puzzle:
  title:
    en: The ClusterRole that outlived its owner
    zh: 比属主活得更久的 ClusterRole
  question:
    en: The child has an owner reference. Why is it not garbage-collected?
    zh: 子对象有属主引用，为什么没有被垃圾收集？
  story:
    en: This operator gives each App a ClusterRole, and leaves the cleanup to the garbage collector. The App is in a namespace, and the ClusterRole is not.
    zh: 这个 Operator 为每个 App 创建一个 ClusterRole，并把清理交给垃圾收集器。App 属于某个命名空间，ClusterRole 则不属于。
  variable: app
  child: { kind: ClusterRole }
  actions: [delete]
  fault: crash
  check: [all, finalizerRemoved]
  goal: leakedChild
  program: |
    app = cache.Get(web)
    if app is missing: return
    api.Create(ClusterRole, fixedName, owned)
  palette:
    - api.Update(app, add finalizer)
    - requeue
    - api.Delete(ClusterRole, byName)
    - return
    - 'if app lacks the finalizer: return'
    - child = cache.Find(ClusterRole)
    - api.Update(app, remove finalizer)
    - 'if app is Terminating:'
  hint:
    en: 'The garbage collector cannot find a namespaced owner from outside its namespace. Treat the ClusterRole like a bucket: it needs a finalizer and a cleanup block that deletes only your own.'
    zh: 垃圾收集器无法从命名空间之外找到命名空间级的属主。把 ClusterRole 当作存储桶：它需要一个 Finalizer，以及一段只删除自己对象的清理代码。
  rule:
    en: '**A cluster-scoped object cannot have a namespaced owner.** The API server accepts the reference, but the garbage collector never acts on it. Leave the reference out, put the namespace in the name, and use a finalizer to delete the object yourself, by UID.'
    zh: '**集群级对象不能有命名空间级的属主。** API 服务器会接受这个引用，但垃圾收集器永远不会处理它。请不要设置这个引用，把命名空间写进名称，并借助 Finalizer 自己按 UID 删除该对象。'
  fixes:
    # A finalizer instead of the owner reference.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating:
        child = api.Find(ClusterRole)
        api.Delete(ClusterRole, byUID)
        api.Update(app, remove finalizer)
        return
      api.Update(app, add finalizer)
      api.Create(ClusterRole, fixedName, unowned)
  wrongFixes:
    # Without a finalizer, the App is never Terminating.
    - failure: leakedChild
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating:
          api.Delete(ClusterRole, byName)
          return
        api.Create(ClusterRole, fixedName, owned)
    # The finalizer comes too late.
    - failure: leakedChild
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating:
          api.Delete(ClusterRole, byName)
          api.Update(app, remove finalizer)
          return
        api.Create(ClusterRole, fixedName, unowned)
        api.Update(app, add finalizer)
    # The name can belong to someone else's ClusterRole.
    - failure: foreignDeletion
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating:
          api.Delete(ClusterRole, byName)
          api.Update(app, remove finalizer)
          return
        api.Update(app, add finalizer)
        api.Create(ClusterRole, fixedName, unowned)
    # The cache may not have a ClusterRole that was just created.
    - failure: leakedChild
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating:
          child = cache.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          api.Update(app, remove finalizer)
          return
        api.Update(app, add finalizer)
        api.Create(ClusterRole, fixedName, unowned)
    # The cleanup works, but the invalid reference remains.
    - failure: invalidOwner
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating:
          child = api.Find(ClusterRole)
          api.Delete(ClusterRole, byUID)
          api.Update(app, remove finalizer)
          return
        api.Update(app, add finalizer)
        api.Create(ClusterRole, fixedName, owned)
