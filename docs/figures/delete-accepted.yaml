kubeloupe: v1
title: A finalizer keeps a deleted object
finalizers: { example.com/backup: { after: 1m } }
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: shop, finalizers: [example.com/backup] } }
actions:
  - { at: 1s, delete: { kind: ConfigMap, namespace: shop, name: settings } }
expect:
  objects:
    - { ref: ConfigMap shop/settings, fate: deleted, at: "> 1m" }
lesson:
  steps:
    - say: The ConfigMap `settings` has a finalizer.
    - at: terminating ConfigMap shop/settings
      say: The delete request succeeds, but the ConfigMap **still exists**.
      assert: [{ has: [{ ref: ConfigMap shop/settings, with: { metadata: { finalizers: [example.com/backup] } } }] }]
    - at: removed ConfigMap shop/settings
      say: A minute later, a controller removes the finalizer. Now the ConfigMap is gone.
