# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v1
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
  goal: leakedChild
  program: |
    app = cache.Get(web)
    if app is missing: return
    api.Create(ClusterRole, fixedName, owned)
  palette:
    - 'if app is Terminating:'
    - api.Delete(ClusterRole, byName)
    - api.Update(app, remove finalizer)
    - return
    - api.Update(app, add finalizer)
  hint:
    en: 'The garbage collector cannot find a namespaced owner from outside its namespace. Treat the ClusterRole like a bucket: it needs a finalizer and a cleanup block.'
    zh: 垃圾收集器无法从命名空间之外找到命名空间级的属主。把 ClusterRole 当作存储桶：它需要一个 Finalizer 和一段清理代码。
  rule:
    en: '**A cluster-scoped object cannot have a namespaced owner.** The API server accepts the reference, but the garbage collector never acts on it. Leave the reference out, use a finalizer, and delete the object yourself.'
    zh: '**集群级对象不能有命名空间级的属主。** API 服务器会接受这个引用，但垃圾收集器永远不会处理它。请不要设置这个引用，而是使用 Finalizer 并自己删除该对象。'
  fixes:
    # A finalizer instead of the owner reference.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating:
        api.Delete(ClusterRole, byName)
        api.Update(app, remove finalizer)
        return
      api.Update(app, add finalizer)
      api.Create(ClusterRole, fixedName, unowned)
    # The useless reference does not break the fix.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating:
        api.Delete(ClusterRole, byName)
        api.Update(app, remove finalizer)
        return
      api.Update(app, add finalizer)
      api.Create(ClusterRole, fixedName, owned)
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
