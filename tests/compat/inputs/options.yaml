kubeloupe: v1
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
  - apiVersion: v1
    kind: Secret
    metadata: { name: b, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: a, uid: a }] }
lesson:
  title: { en: Keep the Secret, de: Das Secret behalten }
  strings: { back: Previous }
  steps:
    - say: The ConfigMap owns the Secret.
      goals: [{ say: The Secret remains, keeps: [Secret shop/b] }]
      options:
        - label: Delete both
          on: ConfigMap shop/a
          actions: [{ delete: { kind: ConfigMap, namespace: shop, name: a } }]
          command: kubectl delete cm a
          steps: [{ at: end, say: Both are gone. }]
        - label: Orphan the Secret
          on: ConfigMap shop/a
          after: 1s
          kubectl: kubectl delete cm a --cascade=orphan
          expect: [{ ref: Secret shop/b, fate: orphaned }]
    - { ask: How many are deleted?, count: removed, choices: [1, 2], why: The Secret only loses its owner. }
    - { at: end, say: The Secret remains. }
