apiVersion: v1
kind: List
items:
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
    creationTimestamp: '2026-12-25T22:00:59Z'
    generateName: api-6779f7f687-
    generation: 1
    labels:
      app: api
      pod-template-hash: 6779f7f687
    name: api-6779f7f687-9ftmj
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-6779f7f687
      uid: 1b527abf-9ede-4380-b0eb-655224002990
    resourceVersion: '436'
    uid: dba04e05-e25e-49ca-a2ad-6a5b3ed65304
  spec:
    containers:
    - image: example/api:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Always
    serviceAccountName: api
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:00Z'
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
          startedAt: '2026-12-25T22:01:00Z'
    phase: Running
    startTime: '2026-12-25T22:01:00Z'
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: '2026-12-25T22:00:58Z'
    name: api
    namespace: shop
    resourceVersion: '328'
    uid: e71f6e8b-d91a-4f14-a2ee-19d2c3aeadcc
- apiVersion: v1
  kind: ServiceAccount
  metadata:
    creationTimestamp: '2026-12-25T22:00:55Z'
    name: default
    namespace: shop
    resourceVersion: '289'
    uid: 57328575-813e-4660-b061-0feb3c41081e
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    labels:
      app: api
    name: api
    namespace: shop
    resourceVersion: '466'
    uid: fcf23fd8-1294-4a01-b3e4-0aef88bba153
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
        restartPolicy: Always
        serviceAccountName: api
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:01Z'
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2026-12-25T22:00:59Z'
      message: ReplicaSet "api-6779f7f687" has successfully progressed.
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
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    labels:
      app: api
      pod-template-hash: 6779f7f687
    name: api-6779f7f687
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: api
      uid: fcf23fd8-1294-4a01-b3e4-0aef88bba153
    resourceVersion: '445'
    uid: 1b527abf-9ede-4380-b0eb-655224002990
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: api
        pod-template-hash: 6779f7f687
    template:
      metadata:
        labels:
          app: api
          pod-template-hash: 6779f7f687
      spec:
        containers:
        - image: example/api:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Always
        serviceAccountName: api
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
