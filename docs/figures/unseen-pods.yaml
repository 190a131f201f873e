kubeloupe: v2
title: A stale cache causes no duplicate Pods
# Later versions have a second guard, which would hide the effect of expectations.
kubernetes: "1.35"
# Pods stay pending, so that their only watch events are creations.
latency: { podStart: 24h }
tree: |
  ReplicaSet/web replicas=0
actions:
  - { fault: { lagEvents: { kind: Pod, by: 5s } } }
  - { at: 1s, scale: { kind: ReplicaSet, namespace: default, name: web, replicas: 3 } }
until: 10s
expect:
  objects:
    - { ref: ReplicaSet default/web, fate: changed }
lesson:
  view: expectations
  steps:
    - at: expectsCreations
      say: You scale `web` to 3. The controller records that it expects 3 new Pods.
      assert: [{ happens: expectsCreations (3) }]
    - at: 3s
      say: The cache shows 0 of 3 Pods. The controller still expects 3, so it **creates no more**.
      assert: [{ has: [{ ref: Pod *, count: 3 }, { ref: Pod *, count: 0, cached: true }] }, { happens: syncWaits }]
    - at: end
      say: The watch events arrive. Exactly 3 Pods were created.
      assert: [{ has: [{ ref: Pod *, count: 3, cached: true }] }, { happens: created, times: 3 }]
