kubeloupe: v1
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: b, namespace: shop, uid: b } }
actions:
  - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: a } }
lesson:
  title: Two ConfigMaps
  question: Does one deletion affect the other?
  steps:
    - say: Neither ConfigMap owns the other.
    - { ask: Which is deleted?, all: removed, why: Only one deletion was requested. }
    - { at: end, say: ConfigMap b remains. }
  challenge:
    task: Delete b.
    goals: [{ say: b is gone, happens: removed ConfigMap shop/b }]
    hint: Select it.
    right: [[kubectl delete cm b]]
    wrong: [[kubectl delete cm a]]
