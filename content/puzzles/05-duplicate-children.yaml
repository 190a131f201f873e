# yaml-language-server: $schema=../../web/npm/src/puzzle.schema.json
kubeloupe: v2
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: web, namespace: shop }

puzzle:
  title:
    en: One App, two Pods
    zh: 一个 App，两个 Pod
  question:
    en: I check whether the child exists. Why do I still get duplicates?
    zh: 我已经检查了子对象是否存在，为什么还会重复创建？
  story:
    en: This operator creates a Pod with a generated name, unless it finds one. Any change to the App starts another reconcile.
    zh: 这个 Operator 在找不到 Pod 时，会用生成的名称创建一个。App 的任何改动都会触发新的调谐。
  variable: app
  child: { kind: Pod }
  actions: [edit, delete]
  separateWatches: true
  check: [all]
  goal: duplicateChildren
  program: |
    app = cache.Get(web)
    if app is missing: return
    if app is Terminating: return
    child = cache.Find(Pod)
    if child is missing:
      api.Create(Pod, generateName, owned)
  palette:
    - requeue
    - expectations.Add()
    - app = api.Get(web)
    - 'if expectations are pending: return'
  hint:
    en: The cache may not have the Pod that you just created. Either let the API server refuse a second one, or remember that one is on its way.
    zh: 缓存里可能还没有你刚创建的 Pod。要么让 API 服务器拒绝第二个，要么记住已有一个在途中。
  rule:
    en: '**You cannot count on reading your own writes from the cache.** Use a fixed name, so that a second create is refused. If you need generated names, track expectations, as the ReplicaSet controller does. Listing from the API server works too, but costs a request in every reconcile.'
    zh: '**不要指望能从缓存读到自己刚写入的内容。** 使用固定名称，第二次创建就会被拒绝。如果需要生成名称，就像 ReplicaSet 控制器那样记录期望（expectations）。直接向 API 服务器列举也可行，但每次调谐都要多发一个请求。'
  fixes:
    # The API server refuses a second Pod with the same name.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating: return
      child = cache.Find(Pod)
      if child is missing:
        api.Create(Pod, fixedName, owned)
    # Expectations.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating: return
      if expectations are pending: return
      child = cache.Find(Pod)
      if child is missing:
        expectations.Add()
        api.Create(Pod, generateName, owned)
    # Ask the API server.
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating: return
      child = api.Find(Pod)
      if child is missing:
        api.Create(Pod, generateName, owned)
  wrongFixes:
    # The event can arrive between the read and the check.
    - failure: duplicateChildren
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating: return
        child = cache.Find(Pod)
        if expectations are pending: return
        if child is missing:
          expectations.Add()
          api.Create(Pod, generateName, owned)
    # It is the list of Pods that is stale.
    - failure: duplicateChildren
      program: |
        app = api.Get(web)
        if app is missing: return
        if app is Terminating: return
        child = cache.Find(Pod)
        if child is missing:
          api.Create(Pod, generateName, owned)
    # The event can arrive before the expectation, which then stays pending.
    - failure: incomplete
      program: |
        app = cache.Get(web)
        if app is missing: return
        if app is Terminating: return
        if expectations are pending: return
        child = cache.Find(Pod)
        if child is missing:
          api.Create(Pod, generateName, owned)
          expectations.Add()
    # One Pod at a time, but it keeps coming back during a foreground deletion.
    - failure: recreatedChild
      program: |
        app = cache.Get(web)
        if app is missing: return
        api.Create(Pod, fixedName, owned)
