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
    creationTimestamp: '2026-12-25T22:01:07Z'
    generateName: sync-1-
    generation: 1
    labels:
      app: sync
      batch.kubernetes.io/controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
      batch.kubernetes.io/job-name: sync-1
      controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
      job-name: sync-1
    name: sync-1-t2qcp
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: sync-1
      uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
    resourceVersion: '531'
    uid: 90dad979-41f1-40c0-9a25-5c2595409022
  spec:
    containers:
    - image: example/sync:1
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
    - lastTransitionTime: '2026-12-25T22:01:11Z'
      status: 'False'
      type: Ready
    containerStatuses:
    - image: example/sync:1
      name: main
      ready: false
      restartCount: 0
      started: false
      state:
        terminated:
          exitCode: 1
          finishedAt: '2026-12-25T22:01:11Z'
          reason: Error
          startedAt: '2026-12-25T22:01:07Z'
    phase: Failed
    startTime: '2026-12-25T22:01:07Z'
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:01:14Z'
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: sync-2-
    generation: 1
    labels:
      app: sync
      batch.kubernetes.io/controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
      batch.kubernetes.io/job-name: sync-2
      controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
      job-name: sync-2
    name: sync-2-hgq8q
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: sync-2
      uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
    resourceVersion: '547'
    uid: 9f0f8a74-825e-4e44-90ab-ba203624b511
  spec:
    containers:
    - image: example/sync:1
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
    - lastTransitionTime: '2026-12-25T22:01:14Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: example/sync:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:14Z'
    phase: Running
    startTime: '2026-12-25T22:01:14Z'
- apiVersion: batch/v1
  kind: CronJob
  metadata:
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    name: sync
    namespace: shop
    resourceVersion: '368'
    uid: 4b36036a-631f-4cfc-8fff-bdca1688973b
  spec:
    concurrencyPolicy: Allow
    failedJobsHistoryLimit: 1
    jobTemplate:
      metadata: {}
      spec:
        backoffLimit: 0
        template:
          metadata:
            labels:
              app: sync
          spec:
            containers:
            - image: example/sync:1
              name: main
            nodeSelector:
              kubernetes.io/hostname: w1
            restartPolicy: Never
            terminationGracePeriodSeconds: 30
    schedule: 0 0 1 6 *
    successfulJobsHistoryLimit: 3
    suspend: false
  status: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      cronjob.kubernetes.io/instantiate: manual
    creationTimestamp: '2026-12-25T22:01:07Z'
    generation: 1
    labels:
      app: sync
      batch.kubernetes.io/controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
      batch.kubernetes.io/job-name: sync-1
      controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
      job-name: sync-1
    name: sync-1
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      controller: true
      kind: CronJob
      name: sync
      uid: 4b36036a-631f-4cfc-8fff-bdca1688973b
    resourceVersion: '532'
    uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
    suspend: false
    template:
      metadata:
        labels:
          app: sync
          batch.kubernetes.io/controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
          batch.kubernetes.io/job-name: sync-1
          controller-uid: c4601f7d-8948-45ea-92ec-fbbd6cc8911c
          job-name: sync-1
      spec:
        containers:
        - image: example/sync:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Never
        terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:12Z'
      message: Job has reached the specified backoff limit
      reason: BackoffLimitExceeded
      status: 'True'
      type: FailureTarget
    - lastTransitionTime: '2026-12-25T22:01:12Z'
      message: Job has reached the specified backoff limit
      reason: BackoffLimitExceeded
      status: 'True'
      type: Failed
    failed: 1
    ready: 0
    startTime: '2026-12-25T22:01:07Z'
    terminating: 0
    uncountedTerminatedPods: {}
- apiVersion: batch/v1
  kind: Job
  metadata:
    annotations:
      cronjob.kubernetes.io/instantiate: manual
    creationTimestamp: '2026-12-25T22:01:14Z'
    generation: 1
    labels:
      app: sync
      batch.kubernetes.io/controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
      batch.kubernetes.io/job-name: sync-2
      controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
      job-name: sync-2
    name: sync-2
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      controller: true
      kind: CronJob
      name: sync
      uid: 4b36036a-631f-4cfc-8fff-bdca1688973b
    resourceVersion: '561'
    uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
  spec:
    backoffLimit: 0
    completionMode: NonIndexed
    completions: 1
    manualSelector: false
    parallelism: 1
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
    suspend: false
    template:
      metadata:
        labels:
          app: sync
          batch.kubernetes.io/controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
          batch.kubernetes.io/job-name: sync-2
          controller-uid: f77d0fff-01f4-4211-abce-b8cc7454f29b
          job-name: sync-2
      spec:
        containers:
        - image: example/sync:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Never
        terminationGracePeriodSeconds: 30
  status:
    active: 1
    ready: 1
    startTime: '2026-12-25T22:01:14Z'
    terminating: 0
    uncountedTerminatedPods: {}
