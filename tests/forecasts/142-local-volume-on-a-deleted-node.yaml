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
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: '0'
    creationTimestamp: '2026-12-25T22:00:51Z'
    labels:
      beta.kubernetes.io/os: linux
      kubernetes.io/hostname: w2
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: w2
    resourceVersion: '261'
    uid: d4269bac-eb56-4507-a6ea-48bdfa740fb2
  spec: {}
  status:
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
    creationTimestamp: '2026-12-25T22:00:59Z'
    finalizers:
    - kubernetes.io/pvc-protection
    labels:
      app: db
    name: data-db-0
    namespace: shop
    resourceVersion: '439'
    uid: c966458c-7991-4ab6-80d4-4e794a43d8de
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 10Gi
    storageClassName: local
    volumeMode: Filesystem
    volumeName: ssd-w2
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
      pv.kubernetes.io/bound-by-controller: 'yes'
    creationTimestamp: '2026-12-25T22:00:56Z'
    finalizers:
    - kubernetes.io/pv-protection
    name: ssd-w2
    resourceVersion: '413'
    uid: e682c586-8f8c-4f35-8627-8010c194c226
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data-db-0
      namespace: shop
      resourceVersion: '364'
      uid: c966458c-7991-4ab6-80d4-4e794a43d8de
    local:
      path: /mnt/ssd-w2
    nodeAffinity:
      required:
        nodeSelectorTerms:
        - matchExpressions:
          - key: kubernetes.io/hostname
            operator: In
            values:
            - w2
    persistentVolumeReclaimPolicy: Retain
    storageClassName: local
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T22:01:00Z'
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:01:00Z'
    generateName: db-
    generation: 1
    labels:
      app: db
      apps.kubernetes.io/pod-index: '0'
      controller-revision-hash: db-69565fb549
      statefulset.kubernetes.io/pod-name: db-0
    name: db-0
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: 4827e82e-8573-4054-8842-7cb7821c3640
    resourceVersion: '501'
    uid: a8fb8401-359c-4832-8c76-d4d1b8c3383b
  spec:
    containers:
    - image: example/db:1
      name: main
    hostname: db-0
    nodeName: w2
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
    subdomain: db
    terminationGracePeriodSeconds: 30
    volumes:
    - name: data
      persistentVolumeClaim:
        claimName: data-db-0
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:02Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: example/db:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:02Z'
    phase: Running
    startTime: '2026-12-25T22:01:02Z'
- apiVersion: apps/v1
  data:
    spec:
      template:
        $patch: replace
        metadata:
          labels:
            app: db
        spec:
          containers:
          - image: example/db:1
            name: main
          restartPolicy: Always
          terminationGracePeriodSeconds: 30
  kind: ControllerRevision
  metadata:
    creationTimestamp: '2026-12-25T22:00:59Z'
    labels:
      app: db
      controller.kubernetes.io/hash: 69565fb549
    name: db-69565fb549
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: StatefulSet
      name: db
      uid: 4827e82e-8573-4054-8842-7cb7821c3640
    resourceVersion: '351'
    uid: c6c113b4-ca97-4c2f-98f0-3e0a7f2ca8d1
  revision: 1
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    labels:
      app: db
    name: db
    namespace: shop
    resourceVersion: '503'
    uid: 4827e82e-8573-4054-8842-7cb7821c3640
  spec:
    persistentVolumeClaimRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    podManagementPolicy: OrderedReady
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: db
    serviceName: db
    template:
      metadata:
        labels:
          app: db
      spec:
        containers:
        - image: example/db:1
          name: main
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
        storageClassName: local
        volumeMode: Filesystem
      status:
        phase: Pending
  status:
    availableReplicas: 1
    collisionCount: 0
    currentReplicas: 1
    currentRevision: db-69565fb549
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
    updateRevision: db-69565fb549
    updatedReplicas: 1
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T22:00:55Z'
    name: local
    resourceVersion: '320'
    uid: d6f21705-97e2-4751-bd31-7f8b356a5159
  provisioner: kubernetes.io/no-provisioner
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
