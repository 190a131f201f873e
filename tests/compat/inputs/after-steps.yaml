kubeloupe: v1
garbageCollector: { ignoredResources: [{ apiVersion: v1, kind: Secret }], absentOwnerCacheSize: 1 }
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: b, namespace: shop, ownerReferences: &a [{ apiVersion: v1, kind: ConfigMap, name: a, uid: a }] } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: c, namespace: shop, ownerReferences: *a } }
  - { apiVersion: v1, kind: Secret, metadata: { name: ignored, namespace: shop, ownerReferences: *a } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: d, namespace: shop, ownerReferences: *a } }
actions:
  - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: a, propagationPolicy: Foreground } }
  - { at: 1s, afterSteps: 1, patch: { kind: ConfigMap, namespace: shop, name: b, type: json, body: [{ op: remove, path: /metadata/ownerReferences }] } }
  - { at: 1s, afterSteps: all, patch: { kind: ConfigMap, namespace: shop, name: c, type: strategic, body: { data: { a: b } } } }
