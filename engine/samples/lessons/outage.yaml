kubeloupe: v2
title: A Pod evicted from an unreachable node stays in Terminating
objects:
- { apiVersion: v1, kind: Node, metadata: { name: node-1, uid: u-n1, labels: { topology.kubernetes.io/zone: a } } }
- { apiVersion: v1, kind: Node, metadata: { name: node-2, uid: u-n2, labels: { topology.kubernetes.io/zone: a } } }
- { apiVersion: v1, kind: Node, metadata: { name: node-3, uid: u-n3, labels: { topology.kubernetes.io/zone: a } } }
- apiVersion: v1
  kind: Pod
  metadata: { name: web-a, namespace: shop, uid: u-pod }
  spec:
    nodeName: node-1
    tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 300 }]
actions:
- { at: 30s, fault: { nodeOutage: { node: node-1 } } }
until: 10m
expect:
  objects:
  - { ref: Pod shop/web-a, fate: stuck, waitsFor: kubelet }
