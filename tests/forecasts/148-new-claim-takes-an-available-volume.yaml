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
  kind: PersistentVolumeClaim
  metadata:
    annotations:
      pv.kubernetes.io/bind-completed: 'yes'
      pv.kubernetes.io/bound-by-controller: 'yes'
    creationTimestamp: '2026-12-25T22:01:01Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: cache-7759847c89-9nprb-scratch
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Pod
      name: cache-7759847c89-9nprb
      uid: 602e57e4-c212-4648-ac6d-dfb46f3253b8
    resourceVersion: '488'
    uid: 722fc8b5-fa3b-4642-ab72-5b9938596e57
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 10Gi
    storageClassName: nfs
    volumeMode: Filesystem
    volumeName: nfs-1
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
    name: nfs-1
    resourceVersion: '473'
    uid: 6615b5f6-65ea-4c11-86b9-186a6b3efe18
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: cache-7759847c89-9nprb-scratch
      namespace: shop
      resourceVersion: '456'
      uid: 722fc8b5-fa3b-4642-ab72-5b9938596e57
    nfs:
      path: /nfs-1
      server: 127.0.0.1
    persistentVolumeReclaimPolicy: Retain
    storageClassName: nfs
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T22:01:01Z'
    phase: Bound
- apiVersion: v1
  kind: PersistentVolume
  metadata:
    creationTimestamp: '2026-12-25T22:00:56Z'
    finalizers:
    - kubernetes.io/pv-protection
    name: nfs-2
    resourceVersion: '327'
    uid: ea20e569-3b84-44d9-b0cc-f8b9eab0cdcb
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    nfs:
      path: /nfs-2
      server: 127.0.0.1
    persistentVolumeReclaimPolicy: Retain
    storageClassName: nfs
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T22:00:56Z'
    phase: Available
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:01:00Z'
    generateName: cache-7759847c89-
    generation: 1
    labels:
      app: cache
      pod-template-hash: 7759847c89
    name: cache-7759847c89-9nprb
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: cache-7759847c89
      uid: 872c3cfb-f861-45af-985f-a313b5b128cf
    resourceVersion: '513'
    uid: 602e57e4-c212-4648-ac6d-dfb46f3253b8
  spec:
    containers:
    - image: example/cache:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    volumes:
    - ephemeral:
        volumeClaimTemplate:
          metadata: {}
          spec:
            accessModes:
            - ReadWriteOnce
            resources:
              requests:
                storage: 10Gi
            storageClassName: nfs
            volumeMode: Filesystem
      name: scratch
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:03Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: example/cache:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:03Z'
    phase: Running
    startTime: '2026-12-25T22:01:03Z'
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    annotations:
      deployment.kubernetes.io/revision: '1'
    creationTimestamp: '2026-12-25T22:01:00Z'
    generation: 1
    labels:
      app: cache
    name: cache
    namespace: shop
    resourceVersion: '515'
    uid: ba2a9d48-50c6-4017-845b-aec7c57d731c
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: cache
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: cache
      spec:
        containers:
        - image: example/cache:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
        volumes:
        - ephemeral:
            volumeClaimTemplate:
              metadata: {}
              spec:
                accessModes:
                - ReadWriteOnce
                resources:
                  requests:
                    storage: 10Gi
                storageClassName: nfs
                volumeMode: Filesystem
          name: scratch
  status:
    availableReplicas: 1
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:03Z'
      message: Deployment has minimum availability.
      reason: MinimumReplicasAvailable
      status: 'True'
      type: Available
    - lastTransitionTime: '2026-12-25T22:01:00Z'
      message: ReplicaSet "cache-7759847c89" has successfully progressed.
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
      app: cache
      pod-template-hash: 7759847c89
    name: cache-7759847c89
    namespace: shop
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: Deployment
      name: cache
      uid: ba2a9d48-50c6-4017-845b-aec7c57d731c
    resourceVersion: '514'
    uid: 872c3cfb-f861-45af-985f-a313b5b128cf
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: cache
        pod-template-hash: 7759847c89
    template:
      metadata:
        labels:
          app: cache
          pod-template-hash: 7759847c89
      spec:
        containers:
        - image: example/cache:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Always
        terminationGracePeriodSeconds: 30
        volumes:
        - ephemeral:
            volumeClaimTemplate:
              metadata: {}
              spec:
                accessModes:
                - ReadWriteOnce
                resources:
                  requests:
                    storage: 10Gi
                storageClassName: nfs
                volumeMode: Filesystem
          name: scratch
  status:
    availableReplicas: 1
    fullyLabeledReplicas: 1
    observedGeneration: 1
    readyReplicas: 1
    replicas: 1
