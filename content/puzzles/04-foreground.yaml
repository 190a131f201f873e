# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: web, namespace: shop }

puzzle:
  title:
    en: The Pod that keeps coming back
    zh: 不断回来的 Pod
  question:
    en: Why does my operator re-create children while their owner is being deleted?
    zh: 为什么属主正在删除，我的 Operator 却还在重建子对象？
  story:
    en: This operator keeps one Pod running for each App. In a foreground deletion, the App stays until the garbage collector has deleted that Pod.
    zh: 这个 Operator 为每个 App 保持一个 Pod 运行。前台删除时，App 会一直保留到垃圾收集器删除该 Pod 之后。
  variable: app
  child: { kind: Pod, start: owned }
  actions: [deleteForeground]
  check: [all]
  goal: recreatedChild
  program: |
    app = cache.Get(web)
    if app is missing: return
    child = cache.Find(Pod)
    if child is missing:
      api.Create(Pod, fixedName, owned)
  palette:
    - app = api.Get(web)
    - api.Update(app, add finalizer)
    - 'if app is Terminating: return'
    - requeue
    - return
  hint:
    en: The App still exists while its Pod is deleted. How can the reconciler tell that the Pod is no longer wanted?
    zh: Pod 被删除时 App 仍然存在。调谐器怎样才能知道已经不需要这个 Pod 了？
  rule:
    en: '**Check `deletionTimestamp` before you create anything, even if you have no finalizer.** Late children can still slip through while the cache lags, and the garbage collector deletes them.'
    zh: '**创建任何对象之前先检查 `deletionTimestamp`，即使你没有 Finalizer。** 缓存滞后时仍可能有迟到的子对象漏过去，垃圾收集器会删除它们。'
  fixes:
    # Stop once the owner is Terminating.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating: return
      child = cache.Find(Pod)
      if child is missing:
        api.Create(Pod, fixedName, owned)
    # The same, as a block.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is not Terminating:
        api.Create(Pod, fixedName, owned)
  wrongFixes:
    # The App is not missing yet, even on the API server.
    - failure: recreatedChild
      program: |
        app = api.Get(web)
        if app is missing: return
        child = cache.Find(Pod)
        if child is missing:
          api.Create(Pod, fixedName, owned)
    # Nothing collects a Pod without an owner.
    - failure: leakedChild
      program: |
        app = cache.Get(web)
        if app is missing: return
        child = cache.Find(Pod)
        if child is missing:
          api.Create(Pod, fixedName, unowned)
    # Nothing comes back, but a new App gets no Pod.
    - failure: incomplete
      program: |
        return
