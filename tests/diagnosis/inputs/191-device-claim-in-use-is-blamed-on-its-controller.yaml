apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: '2026-12-26T19:45:49Z'
    labels:
      kubernetes.io/metadata.name: lathe
    name: lathe
    resourceVersion: '285'
    uid: b0f6afa5-f40a-494b-a7c9-17193eb20964
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: '0'
    creationTimestamp: '2026-12-26T19:45:42Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: n1
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: z1
    name: n1
    resourceVersion: '257'
    uid: d3ff6cd1-0fcf-485b-b371-cfaf1ff0750e
  spec: {}
  status:
    allocatable:
      cpu: '8'
      memory: 32Gi
      pods: '110'
    conditions:
    - type: Ready
      status: 'True'
    nodeInfo:
      kubeletVersion: v1.34.3
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-26T20:00:59Z'
    generateName: turner-54675dd949-
    generation: 1
    labels:
      app: turner
      pod-template-hash: 54675dd949
    name: turner-54675dd949-jxxv6
    namespace: lathe
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: turner-54675dd949
      uid: 999b5e18-1393-4d2d-9ed9-4e316b9d6fa7
    resourceVersion: '636'
    uid: a50fac95-993a-4369-883b-b73931ca9b6d
  spec:
    containers:
    - image: example/turner:1
      name: main
      resources:
        requests:
          cpu: 100m
          memory: 128Mi
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    resourceClaims:
    - name: card
      resourceClaimTemplateName: card
    restartPolicy: Always
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-26T20:00:59Z'
      status: 'True'
      type: Ready
    phase: Running
    qosClass: Burstable
    resourceClaimStatuses:
    - name: card
      resourceClaimName: turner-54675dd949-jxxv6-card-znjrs
    startTime: '2026-12-26T20:00:59Z'
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-26T19:45:57Z'
    generation: 1
    labels:
      app: turner
    name: turner
    namespace: lathe
    resourceVersion: '640'
    uid: 3dd27f0b-3f1a-45b9-94d5-aa7b408e1074
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: turner
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: turner
      spec:
        containers:
        - image: example/turner:1
          name: main
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
        resourceClaims:
        - name: card
          resourceClaimTemplateName: card
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: '2026-12-26T19:45:58Z'
      lastUpdateTime: '2026-12-26T19:46:00Z'
      message: ReplicaSet "turner-54675dd949" has successfully progressed.
      reason: NewReplicaSetAvailable
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2026-12-26T20:00:59Z'
      lastUpdateTime: '2026-12-26T20:00:59Z'
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: 'True'
      type: Available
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
    creationTimestamp: '2026-12-26T19:45:57Z'
    generation: 1
    labels:
      app: turner
      pod-template-hash: 54675dd949
    name: turner-54675dd949
    namespace: lathe
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: turner
      uid: 3dd27f0b-3f1a-45b9-94d5-aa7b408e1074
    resourceVersion: '637'
    uid: 999b5e18-1393-4d2d-9ed9-4e316b9d6fa7
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: turner
        pod-template-hash: 54675dd949
    template:
      metadata:
        labels:
          app: turner
          pod-template-hash: 54675dd949
      spec:
        containers:
        - image: example/turner:1
          name: main
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
        resourceClaims:
        - name: card
          resourceClaimTemplateName: card
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
- apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata:
    creationTimestamp: '2026-12-26T19:45:50Z'
    generation: 1
    name: fpga
    resourceVersion: '322'
    uid: 3461612a-0809-4968-aeb0-8a7fa4a8caf9
  spec: {}
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata:
    annotations:
      resource.kubernetes.io/pod-claim-name: card
    creationTimestamp: '2026-12-26T20:00:59Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-26T20:03:18Z'
    finalizers:
    - resource.kubernetes.io/delete-protection
    generateName: turner-54675dd949-jxxv6-card-
    name: turner-54675dd949-jxxv6-card-znjrs
    namespace: lathe
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Pod
      name: turner-54675dd949-jxxv6
      uid: a50fac95-993a-4369-883b-b73931ca9b6d
    resourceVersion: '797'
    uid: 5add291e-d01c-4b1d-8c3d-73a5a6054bce
  spec:
    devices:
      requests:
      - exactly:
          allocationMode: ExactCount
          count: 1
          deviceClassName: fpga
        name: card
  status:
    allocation:
      devices:
        results:
        - device: card-1
          driver: fpga.example.com
          pool: n1
          request: card
      nodeSelector:
        nodeSelectorTerms:
        - matchFields:
          - key: metadata.name
            operator: In
            values:
            - n1
    reservedFor:
    - name: turner-54675dd949-jxxv6
      resource: pods
      uid: a50fac95-993a-4369-883b-b73931ca9b6d
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata:
    creationTimestamp: '2026-12-26T19:45:50Z'
    name: card
    namespace: lathe
    resourceVersion: '324'
    uid: b78f4ce6-f67d-4a4b-b2f9-b81e178f01ca
  spec:
    metadata: {}
    spec:
      devices:
        requests:
        - exactly:
            allocationMode: ExactCount
            count: 1
            deviceClassName: fpga
          name: card
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata:
    creationTimestamp: '2026-12-26T19:45:50Z'
    generation: 1
    name: n1-fpga
    resourceVersion: '323'
    uid: 7d731e6a-4e16-4ba5-b982-8ca662e44952
  spec:
    devices:
    - name: card-0
    - name: card-1
    driver: fpga.example.com
    nodeName: n1
    pool:
      generation: 1
      name: n1
      resourceSliceCount: 1
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata:
    creationTimestamp: '2026-12-26T19:45:44Z'
    name: n1
    namespace: kube-node-lease
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n1
      uid: d3ff6cd1-0fcf-485b-b371-cfaf1ff0750e
    resourceVersion: '814'
    uid: 30931d17-2bf7-4036-a1fb-5f8c5e0564e0
  spec:
    holderIdentity: n1
    leaseDurationSeconds: 40
    renewTime: '2026-12-26T20:04:13.000000Z'
