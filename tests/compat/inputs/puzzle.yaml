kubeloupe: v1
kinds: [{ apiVersion: example.com/v1, kind: Site }]
objects:
  - { apiVersion: example.com/v1, kind: Site, metadata: { name: blog, namespace: shop } }
puzzle:
  title: A ConfigMap and a bucket
  lang: en
  variable: site
  bucket: missing
  child: { kind: ConfigMap, start: missing }
  actions: [edit]
  fault: cloudError
  separateWatches: true
  goal: duplicateBuckets
  program: |
    site = cache.Get(blog)
    if site is missing: return
    api.Create(ConfigMap, fixedName, owned)
    cloud.Create(bucket)
  fixes:
    - |
      site = cache.Get(blog)
      if site is missing: return
      api.Create(ConfigMap, fixedName, owned)
      cloud.Ensure(bucket)
