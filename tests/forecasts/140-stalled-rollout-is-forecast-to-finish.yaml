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
    generateName: api-748bfc54b5-
    generation: 1
    labels:
      app: api
      pod-template-hash: 748bfc54b5
    name: api-748bfc54b5-s6jvj
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-748bfc54b5
      uid: a8c90d21-8db8-4817-99d4-d39bb11d92a9
    resourceVersion: '431'
    uid: f922c3d8-8514-4443-a2d0-f10113470323
  spec:
    containers:
    - image: example/api:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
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
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:00:59Z'
    generateName: api-748bfc54b5-
    generation: 1
    labels:
      app: api
      pod-template-hash: 748bfc54b5
    name: api-748bfc54b5-xw5fc
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-748bfc54b5
      uid: a8c90d21-8db8-4817-99d4-d39bb11d92a9
    resourceVersion: '400'
    uid: b14608fd-612b-40f6-9947-8f10f06d124d
  spec:
    containers:
    - image: example/api:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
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
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:01:15Z'
    generateName: api-fb46c6786-
    generation: 1
    labels:
      app: api
      pod-template-hash: fb46c6786
    name: api-fb46c6786-8hpwq
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-fb46c6786
      uid: 7c39dde8-7fa6-48c7-bb8d-a08acdd3350a
    resourceVersion: '560'
    uid: 073f01fc-824a-426b-baa2-1d5f9ff6ce82
  spec:
    containers:
    - image: example/api:missing
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:15Z'
      status: 'False'
      type: Ready
    containerStatuses:
    - image: example/api:missing
      name: main
      ready: false
      restartCount: 0
      started: false
      state:
        waiting:
          reason: ImagePullBackOff
    phase: Pending
    startTime: '2026-12-25T22:01:15Z'
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '2'
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 2
    labels:
      app: api
    name: api
    namespace: shop
    resourceVersion: '559'
    uid: 9ee1afeb-4f27-45d7-8adc-48e0de0919f2
  spec:
    progressDeadlineSeconds: 600
    replicas: 2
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
        - image: example/api:missing
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:01Z'
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2026-12-25T22:00:59Z'
      message: ReplicaSet "api-fb46c6786" is progressing.
      reason: ReplicaSetUpdated
      status: 'True'
      type: Progressing
    observedGeneration: 2
    readyReplicas: 2
    replicas: 3
    unavailableReplicas: 1
    updatedReplicas: 1
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: '2'
      deployment.kubernetes.io/max-replicas: '3'
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    labels:
      app: api
      pod-template-hash: 748bfc54b5
    name: api-748bfc54b5
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: api
      uid: 9ee1afeb-4f27-45d7-8adc-48e0de0919f2
    resourceVersion: '437'
    uid: a8c90d21-8db8-4817-99d4-d39bb11d92a9
  spec:
    replicas: 2
    selector:
      matchLabels:
        app: api
        pod-template-hash: 748bfc54b5
    template:
      metadata:
        labels:
          app: api
          pod-template-hash: 748bfc54b5
      spec:
        containers:
        - image: example/api:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 2
    fullyLabeledReplicas: 2
    observedGeneration: 1
    readyReplicas: 2
    replicas: 2
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    annotations:
      deployment.kubernetes.io/desired-replicas: '2'
      deployment.kubernetes.io/max-replicas: '3'
      deployment.kubernetes.io/revision: '2'
    creationTimestamp: '2026-12-25T22:01:15Z'
    generation: 1
    labels:
      app: api
      pod-template-hash: fb46c6786
    name: api-fb46c6786
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: api
      uid: 9ee1afeb-4f27-45d7-8adc-48e0de0919f2
    resourceVersion: '557'
    uid: 7c39dde8-7fa6-48c7-bb8d-a08acdd3350a
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: api
        pod-template-hash: fb46c6786
    template:
      metadata:
        labels:
          app: api
          pod-template-hash: fb46c6786
      spec:
        containers:
        - image: example/api:missing
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    fullyLabeledReplicas: 1
    observedGeneration: 1
    replicas: 1
