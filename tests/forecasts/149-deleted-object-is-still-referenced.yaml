apiVersion: v1
kind: List
items:
- apiVersion: v1
  data:
    mode: normal
  kind: ConfigMap
  metadata:
    creationTimestamp: '2026-12-25T22:01:00Z'
    name: settings
    namespace: shop
    resourceVersion: '392'
    uid: f11fbfaf-8698-49d4-a232-b75389b7246f
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: '0'
      volumes.kubernetes.io/controller-managed-attach-detach: 'true'
    creationTimestamp: '2026-12-25T22:00:51Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: w1
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: w1
    resourceVersion: '506'
    uid: 26fb7c4c-16b7-4f95-8401-1cea75a03baa
  spec: {}
  status:
    conditions:
    - type: Ready
      status: 'True'
    nodeInfo:
      kubeletVersion: v1.34.3
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:01:01Z'
    generateName: api-cd775f489-
    generation: 1
    labels:
      app: api
      pod-template-hash: cd775f489
    name: api-cd775f489-cvj4q
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-cd775f489
      uid: c88ff4c4-8b5e-4c09-9b15-5d5a78c50f32
    resourceVersion: '486'
    uid: 9e607b36-d547-42ad-a0c1-4692066c5fc4
  spec:
    containers:
    - image: example/api:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 1000
    priorityClassName: high
    restartPolicy: Always
    serviceAccountName: api
    terminationGracePeriodSeconds: 30
    volumes:
    - configMap:
        defaultMode: 420
        name: settings
      name: config
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:01Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: example/api:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:01Z'
    phase: Running
    startTime: '2026-12-25T22:01:01Z'
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: '2026-12-25T22:00:58Z'
    name: api
    namespace: shop
    resourceVersion: '329'
    uid: f7eb4d65-1aaf-48a4-955d-1bdf19756866
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: '2026-12-25T22:00:55Z'
    name: default
    namespace: shop
    resourceVersion: '310'
    uid: 3c603a93-886e-4c77-8b01-5637e91eff21
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T22:01:00Z'
    generation: 1
    labels:
      app: api
    name: api
    namespace: shop
    resourceVersion: '495'
    uid: 91bd5cad-77b7-44c0-9130-59da247e165a
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: api
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: api
      spec:
        containers:
        - image: example/api:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        priorityClassName: high
        restartPolicy: Always
        serviceAccountName: api
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: settings
          name: config
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:02Z'
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2026-12-25T22:01:00Z'
      message: ReplicaSet "api-cd775f489" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: '1'
      deployment.kubernetes.io/max-replicas: '2'
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T22:01:00Z'
    generation: 1
    labels:
      app: api
      pod-template-hash: cd775f489
    name: api-cd775f489
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: api
      uid: 91bd5cad-77b7-44c0-9130-59da247e165a
    resourceVersion: '493'
    uid: c88ff4c4-8b5e-4c09-9b15-5d5a78c50f32
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: api
        pod-template-hash: cd775f489
    template:
      metadata:
        labels:
          app: api
          pod-template-hash: cd775f489
      spec:
        containers:
        - image: example/api:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        priorityClassName: high
        restartPolicy: Always
        serviceAccountName: api
        terminationGracePeriodSeconds: 30
        volumes:
        - configMap:
            defaultMode: 420
            name: settings
          name: config
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata:
    creationTimestamp: '2026-12-25T22:00:56Z'
    generation: 1
    name: high
    resourceVersion: '325'
    uid: f9c8a58d-258f-4df9-a19b-2a385b8a1ebd
  value: 1000
