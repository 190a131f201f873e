# After ai-dynamo/dynamo#8204: children are created again during a foreground deletion.
kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - { apiVersion: example.com/v1, kind: App, metadata: { name: web, namespace: shop, finalizers: [example.com/cleanup] } }
puzzle:
  variable: app
  title: Terminating, but without our finalizer
  child: { kind: ConfigMap, start: owned }
  actions: [deleteForeground]
  goal: recreatedChild
  program: |
    app = cache.Get(web)
    if app is missing: return
    # There is no "and", so two blocks stand for "Terminating and has the finalizer".
    if app lacks the finalizer:
      api.Create(ConfigMap, fixedName, owned)
      return
    if app is Terminating:
      api.Update(app, remove finalizer)
      return
    api.Create(ConfigMap, fixedName, owned)
  fixes:
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating:
        api.Update(app, remove finalizer)
        return
      api.Create(ConfigMap, fixedName, owned)
