# After grafana/grafana-operator#2870: a stale patch puts foregroundDeletion back, and is refused with 422.
kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - { apiVersion: example.com/v1, kind: App, metadata: { name: web, namespace: shop, finalizers: [example.com/cleanup] } }
puzzle:
  variable: app
  title: The patch that puts a finalizer back
  bucket: exists
  actions: [deleteForeground]
  goal: invalidWrite
  program: |
    app = cache.Get(web)
    if app is missing: return
    if app is Terminating:
      cloud.Delete(bucket)
      api.Patch(app, remove finalizer)
  fixes:
    - |
      app = cache.Get(web)
      if app is missing: return
      if app is Terminating:
        cloud.Delete(bucket)
        api.PatchWithLock(app, remove finalizer)
