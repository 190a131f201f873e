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
    name: api-748bfc54b5-79mmv
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-748bfc54b5
      uid: a7b7aac2-7487-4b19-8f4c-53add5e7af7e
    resourceVersion: '419'
    uid: 53c9dffb-b57b-4869-90d0-80a23f3ebe6b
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
    name: api-748bfc54b5-gggrc
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-748bfc54b5
      uid: a7b7aac2-7487-4b19-8f4c-53add5e7af7e
    resourceVersion: '409'
    uid: 8f4625d4-ae5c-41e0-b966-30664136c3d2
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
    name: api-fb46c6786-thrvt
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: api-fb46c6786
      uid: de4436e7-4a3e-4ae5-9b6f-c0641f58f0aa
    resourceVersion: '575'
    uid: 03d03b5c-2d92-4d61-9a04-9ac0669f910a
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
    - lastTransitionTime: '2026-12-25T22:01:16Z'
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
    startTime: '2026-12-25T22:01:16Z'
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
    resourceVersion: '574'
    uid: b25a9d6d-be54-4dba-961e-ac3527dbfc10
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
      uid: b25a9d6d-be54-4dba-961e-ac3527dbfc10
    resourceVersion: '434'
    uid: a7b7aac2-7487-4b19-8f4c-53add5e7af7e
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
      uid: b25a9d6d-be54-4dba-961e-ac3527dbfc10
    resourceVersion: '572'
    uid: de4436e7-4a3e-4ae5-9b6f-c0641f58f0aa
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
