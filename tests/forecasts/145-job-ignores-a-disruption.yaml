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
      kubernetes.io/hostname: w3
      kubernetes.io/os: linux
      topology.kubernetes.io/zone: a
    name: w3
    resourceVersion: '260'
    uid: 2eff03e4-50e4-4d23-b188-ff9d121a93b6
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
    creationTimestamp: '2026-12-25T22:01:00Z'
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: train-
    generation: 1
    labels:
      app: train
      batch.kubernetes.io/controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
      batch.kubernetes.io/job-name: train
      controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
      job-name: train
    name: train-8v2lz
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: train
      uid: 78081818-cc19-4227-b46e-7de5590ee35c
    resourceVersion: '471'
    uid: c1ef2012-2483-4556-a626-20c8c3fdad7d
  spec:
    affinity:
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - preference:
            matchExpressions:
            - key: kubernetes.io/hostname
              operator: In
              values:
              - w3
          weight: 100
    containers:
    - image: example/train:1
      name: main
    nodeName: w3
    priority: 0
    restartPolicy: Never
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:01Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: example/train:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:01Z'
    phase: Running
    startTime: '2026-12-25T22:01:01Z'
- apiVersion: batch/v1
  kind: Job
  metadata:
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    labels:
      app: train
      batch.kubernetes.io/controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
      batch.kubernetes.io/job-name: train
      controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
      job-name: train
    name: train
    namespace: shop
    resourceVersion: '480'
    uid: 78081818-cc19-4227-b46e-7de5590ee35c
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podFailurePolicy:
      rules:
      - action: Ignore
        onPodConditions:
        - status: 'True'
          type: DisruptionTarget
    podReplacementPolicy: Failed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
    suspend: false
    template:
      metadata:
        labels:
          app: train
          batch.kubernetes.io/controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
          batch.kubernetes.io/job-name: train
          controller-uid: 78081818-cc19-4227-b46e-7de5590ee35c
          job-name: train
      spec:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - preference:
                matchExpressions:
                - key: kubernetes.io/hostname
                  operator: In
                  values:
                  - w3
              weight: 100
        containers:
        - image: example/train:1
          name: main
        restartPolicy: Never
        terminationGracePeriodSeconds: 30
  status:
    active: 1
    ready: 1
    startTime: '2026-12-25T22:00:59Z'
    terminating: 0
    uncountedTerminatedPods: {}
