# Each Pod of `web` needs a zone of its own, and the Node of the second is cordoned. The scheduler's rules therefore
# leave its replacement Pending, whereas a forecast would assign it to a Node.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata: { name: node-a, uid: node-a, resourceVersion: "1", labels: { topology.kubernetes.io/zone: zone-a } }
    status: &ready { conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Node
    metadata: { name: node-b, uid: node-b, resourceVersion: "2", labels: { topology.kubernetes.io/zone: zone-b } }
    spec: { unschedulable: true, taints: [{ key: node.kubernetes.io/unschedulable, effect: NoSchedule }] }
    status: *ready
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: web, namespace: default, uid: web, resourceVersion: "3" }
    spec:
      replicas: 2
      selector: { matchLabels: &labels { app: web } }
      template:
        metadata: { labels: *labels }
        spec: &spec
          containers: [{ name: web, image: "web:1" }]
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector: { matchLabels: *labels }
    status: { replicas: 2, readyReplicas: 2, availableReplicas: 2 }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: default
      uid: web-a
      resourceVersion: "4"
      labels: *labels
      ownerReferences: &owners [{ apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true }]
    spec: { <<: *spec, nodeName: node-a }
    status: &running { phase: Running, conditions: [{ type: Ready, status: "True" }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web-b, namespace: default, uid: web-b, resourceVersion: "5", labels: *labels, ownerReferences: *owners }
    spec: { <<: *spec, nodeName: node-b }
    status: *running
