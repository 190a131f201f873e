kubeloupe: v2
title: A Pod stays on a failed node
# Nothing is evicted unless one node stays ready.
tree: |
  Node/node-1
    Pod/web
  Node/node-2
actions:
  - { at: 10s, fault: { nodeOutage: { node: node-1, cause: power } } }
until: 7m
expect:
  objects:
    - { ref: Pod default/web, fate: deleting, waitsFor: kubelet }
lesson:
  view: nodes
  hide: [rateLimiter]
  steps:
    - { at: nodeDown Node node-1, say: "`node-1` loses power. Its status is still Ready." }
    - at: tainted Node node-1
      say: After 50 seconds without a heartbeat, the node is tainted.
      assert: [{ happens: tainted Node node-1, at: 50s..65s }]
    - at: 250s
      say: Four minutes after the failure, `web` is **still assigned** to `node-1`.
      assert: [{ keeps: [Pod default/web] }]
    - at: evicted Pod default/web
      say: Its toleration ends 300 seconds after the taint, and `web` is evicted.
      assert: [{ happens: evicted Pod default/web, at: 350s..365s }]
