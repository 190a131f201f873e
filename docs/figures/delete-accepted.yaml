kubeloupe: v2
title: A finalizer keeps a deleted object
tree: |
  ConfigMap/settings finalizer=example.com/backup:1m
actions:
  - { at: 1s, delete: { kind: ConfigMap, namespace: default, name: settings } }
expect:
  objects:
    - { ref: ConfigMap default/settings, fate: deleted, at: "> 1m" }
lesson:
  steps:
    - say: The ConfigMap `settings` has a finalizer.
    - at: terminating ConfigMap default/settings
      say: The delete request succeeds, but the ConfigMap **still exists**.
      assert: [{ has: [{ ref: ConfigMap default/settings, with: { metadata: { finalizers: [example.com/backup] } } }] }]
    - at: removed ConfigMap default/settings
      say: A minute later, a controller removes the finalizer. Now the ConfigMap is gone.
