# After openkruise/agents#392: the expectation is recorded after the creation.
kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - { apiVersion: example.com/v1, kind: App, metadata: { name: web, namespace: shop } }
puzzle:
  variable: app
  title: The expectation comes after the create
  child: { kind: Pod }
  actions: [deleteChild]
  check: [all]
  goal: incomplete
  program: |
    app = cache.Get(web)
    if app is missing: return
    if expectations are pending: return
    child = cache.Find(Pod)
    if child is missing:
      api.Create(Pod, generateName, owned)
      expectations.Add()
  fixes:
    - |
      app = cache.Get(web)
      if app is missing: return
      if expectations are pending: return
      child = cache.Find(Pod)
      if child is missing:
        expectations.Add()
        api.Create(Pod, generateName, owned)
