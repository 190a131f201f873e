kubeloupe: v1
title: A Pod stays on a failed node
controllers: [kubelet, nodelifecycle, tainteviction]
objects:
  - { apiVersion: v1, kind: Node, metadata: { name: node-1 }, status: &ready { conditions: [{ type: Ready, status: "True" }] } }
  # Nothing is evicted unless one node stays ready.
  - { apiVersion: v1, kind: Node, metadata: { name: node-2 }, status: *ready }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web, namespace: shop }
    spec:
      nodeName: node-1
      # The toleration that admission adds by default.
      tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }]
    status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
actions:
  - { at: 10s, fault: { nodeOutage: { node: node-1, cause: power } } }
until: 7m
expect:
  objects:
    - { ref: Pod shop/web, fate: deleting, waitsFor: kubelet }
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
      assert: [{ keeps: [Pod shop/web] }]
    - at: evicted Pod shop/web
      say: Its toleration ends 300 seconds after the taint, and `web` is evicted.
      assert: [{ happens: evicted Pod shop/web, at: 350s..365s }]
