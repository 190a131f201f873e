# After operator-framework/helm-operator-plugins#218: the finalizer is added after the installation.
kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: App }]
objects:
  - { apiVersion: example.com/v1, kind: App, metadata: { name: web, namespace: shop } }
puzzle:
  variable: app
  title: The finalizer comes after the install
  child: { kind: ClusterRole }
  actions: [delete]
  check: [all]
  goal: leakedChild
  program: |
    app = cache.Get(web)
    if app is missing: return
    if app is Terminating:
      api.Delete(ClusterRole, byName)
      api.Update(app, remove finalizer)
      return
    api.Create(ClusterRole, fixedName, unowned)
    api.Update(app, add finalizer)
  fixes:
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
