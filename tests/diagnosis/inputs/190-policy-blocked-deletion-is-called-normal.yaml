apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: '2026-12-26T19:45:49Z'
    labels:
      kubernetes.io/metadata.name: attic
    name: attic
    resourceVersion: '294'
    uid: 26fb083b-09f9-4128-bab2-46726dbffc3e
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
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
      volume.beta.kubernetes.io/storage-provisioner: disk.csi.example.com
      volume.kubernetes.io/storage-provisioner: disk.csi.example.com
    creationTimestamp: '2026-12-26T19:45:59Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: trunk
      example.com/keep: 'yes'
    name: data-trunk-0
    namespace: attic
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: trunk
      uid: ab6212ae-98bb-4f2d-869a-c36f4f7a095a
    resourceVersion: '550'
    uid: 10f982a3-129d-4789-9aac-beec7090017c
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 10Gi
    storageClassName: disk
    volumeMode: Filesystem
    volumeName: pvc-10f982a3-129d-4789-9aac-beec7090017c
  status:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    annotations:
      pv.kubernetes.io/provisioned-by: disk.csi.example.com
    creationTimestamp: '2026-12-26T19:46:01Z'
    finalizers:
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-10f982a3-129d-4789-9aac-beec7090017c
    resourceVersion: '509'
    uid: 8ce8d64f-0c24-45df-86d4-33ed12174f92
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-trunk-0
      namespace: attic
      resourceVersion: '494'
      uid: 10f982a3-129d-4789-9aac-beec7090017c
    csi:
      driver: disk.csi.example.com
      volumeHandle: vol-10f982a3
    persistentVolumeReclaimPolicy: Delete
    storageClassName: disk
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-26T19:46:01Z'
    phase: Bound
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata:
    creationTimestamp: '2026-12-26T19:45:50Z'
    generation: 1
    name: keep-claims
    resourceVersion: '312'
    uid: 9d864aeb-6065-4a18-8f35-6e9671d850b4
  spec:
    failurePolicy: Fail
    matchConstraints:
      matchPolicy: Equivalent
      namespaceSelector: {}
      objectSelector: {}
      resourceRules:
      - apiGroups:
        - ''
        apiVersions:
        - '*'
        operations:
        - DELETE
        resources:
        - persistentvolumeclaims
        scope: '*'
    validations:
    - expression: 'false'
      message: this claim must be kept
  status:
    observedGeneration: 1
    typeChecking: {}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata:
    creationTimestamp: '2026-12-26T19:45:50Z'
    generation: 1
    name: keep-claims
    resourceVersion: '311'
    uid: 75bd7754-439c-4d3d-aac7-b6e25d4da2f5
  spec:
    matchResources:
      matchPolicy: Equivalent
      namespaceSelector: {}
      objectSelector:
        matchLabels:
          example.com/keep: 'yes'
    policyName: keep-claims
    validationActions:
    - Deny
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-26T19:45:58Z'
    deletionGracePeriodSeconds: 0
    deletionTimestamp: '2026-12-26T19:46:40Z'
    finalizers:
    - foregroundDeletion
    generation: 2
    labels:
      app: trunk
    name: trunk
    namespace: attic
    resourceVersion: '656'
    uid: ab6212ae-98bb-4f2d-869a-c36f4f7a095a
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Delete
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: trunk
    serviceName: trunk
    template:
      metadata:
        labels:
          app: trunk
      spec:
        containers:
        - image: example/trunk:1
          name: main
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
    updateStrategy:
      rollingUpdate:
        partition: 0
      type: RollingUpdate
    volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
        storageClassName: disk
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 0
    collisionCount: 0
    currentRevision: trunk-6c99d8648f
    observedGeneration: 2
    replicas: 0
    updateRevision: trunk-6c99d8648f
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-26T19:45:49Z'
    name: disk
    resourceVersion: '303'
    uid: d7435234-cb03-4235-9cd5-1f804af7354a
  provisioner: disk.csi.example.com
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: '2026-12-26T19:45:48Z'
    labels:
      kubernetes.io/metadata.name: kiln
    name: kiln
    resourceVersion: '275'
    uid: 0e5526ab-8c9a-4dd7-82f3-775cee369208
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-26T19:45:58Z'
    generateName: oven-ff65679c4-
    generation: 1
    labels:
      app: oven
      pod-template-hash: ff65679c4
    name: oven-ff65679c4-mvfcs
    namespace: kiln
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: oven-ff65679c4
      uid: 606c85fe-fae4-4fcc-9315-ff108eb627d7
    resourceVersion: '397'
    uid: 119d7ed7-0485-4ed6-baed-be16ee6396e3
  spec:
    containers:
    - image: example/oven:1
      name: main
      resources:
        requests:
          cpu: 100m
          memory: 128Mi
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-26T19:45:58Z'
      status: 'True'
      type: Ready
    phase: Running
    qosClass: Burstable
    startTime: '2026-12-26T19:45:58Z'
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-26T19:45:57Z'
    generation: 1
    labels:
      app: oven
    name: oven
    namespace: kiln
    resourceVersion: '447'
    uid: fafe8826-f3aa-467a-b1cd-b7bfd8d80ea2
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: oven
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: oven
      spec:
        containers:
        - image: example/oven:1
          name: main
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: '2026-12-26T19:45:59Z'
      lastUpdateTime: '2026-12-26T19:45:59Z'
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2026-12-26T19:45:57Z'
      lastUpdateTime: '2026-12-26T19:45:59Z'
      message: ReplicaSet "oven-ff65679c4" has successfully progressed.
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
    creationTimestamp: '2026-12-26T19:45:57Z'
    generation: 1
    labels:
      app: oven
      pod-template-hash: ff65679c4
    name: oven-ff65679c4
    namespace: kiln
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: oven
      uid: fafe8826-f3aa-467a-b1cd-b7bfd8d80ea2
    resourceVersion: '428'
    uid: 606c85fe-fae4-4fcc-9315-ff108eb627d7
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: oven
        pod-template-hash: ff65679c4
    template:
      metadata:
        labels:
          app: oven
          pod-template-hash: ff65679c4
      spec:
        containers:
        - image: example/oven:1
          name: main
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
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
    resourceVersion: '798'
    uid: 30931d17-2bf7-4036-a1fb-5f8c5e0564e0
  spec:
    holderIdentity: n1
    leaseDurationSeconds: 40
    renewTime: '2026-12-26T19:48:55.000000Z'
