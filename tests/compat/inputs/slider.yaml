kubeloupe: v1
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
  - apiVersion: v1
    kind: Secret
    metadata: { name: b, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: a, uid: a }] }
lesson:
  steps:
    - say: The ConfigMap owns the Secret.
    - say: A policy decides what a deletion does to it.
    - say: Which policy keeps the Secret?
      goals: [{ say: The Secret remains, keeps: [Secret shop/b] }]
      slider:
        label: Policy
        values: [background, foreground, { value: orphan, label: Orphan, say: The Secret loses its owner. }]
        default: foreground
        kubectl: kubectl delete cm a --cascade=$value
        plot: { label: Objects removed, count: removed, threshold: { above: foreground, label: Kept } }
