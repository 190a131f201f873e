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
    creationTimestamp: '2026-12-25T22:01:00Z'
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: import-
    generation: 1
    labels:
      app: import
      batch.kubernetes.io/controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
      batch.kubernetes.io/job-name: import
      controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
      job-name: import
    name: import-ttckt
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: import
      uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
    resourceVersion: '474'
    uid: 3715943a-a4ba-4ef3-8ba5-e36b54709e1a
  spec:
    containers:
    - image: example/import:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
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
    - image: example/import:1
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
      app: import
      batch.kubernetes.io/controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
      batch.kubernetes.io/job-name: import
      controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
      job-name: import
    name: import
    namespace: shop
    resourceVersion: '510'
    uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
    suspend: false
    template:
      metadata:
        labels:
          app: import
          batch.kubernetes.io/controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
          batch.kubernetes.io/job-name: import
          controller-uid: d7ab5e12-9bb2-46b0-a91e-57b74119f3e9
          job-name: import
      spec:
        containers:
        - image: example/import:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Never
        terminationGracePeriodSeconds: 30
    ttlSecondsAfterFinished: 0
  status:
    active: 1
    ready: 1
    startTime: '2026-12-25T22:00:59Z'
    terminating: 0
    uncountedTerminatedPods: {}
