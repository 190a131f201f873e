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
    annotations:
      batch.kubernetes.io/job-completion-index: '0'
      batch.kubernetes.io/job-index-failure-count: '0'
    creationTimestamp: '2026-12-25T22:01:01Z'
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: render-0-
    generation: 1
    labels:
      app: render
      batch.kubernetes.io/controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
      batch.kubernetes.io/job-completion-index: '0'
      batch.kubernetes.io/job-name: render
      controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
      job-name: render
    name: render-0-gsv4f
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: render
      uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
    resourceVersion: '482'
    uid: b1c7f351-6425-42e6-8d41-5ff3c07cf3d8
  spec:
    containers:
    - env:
      - name: JOB_COMPLETION_INDEX
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.labels['batch.kubernetes.io/job-completion-index']
      image: example/render:1
      name: main
    hostname: render-0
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
    - image: example/render:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:01Z'
    phase: Running
    startTime: '2026-12-25T22:01:01Z'
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      batch.kubernetes.io/job-completion-index: '1'
      batch.kubernetes.io/job-index-failure-count: '0'
    creationTimestamp: '2026-12-25T22:01:01Z'
    finalizers:
    - batch.kubernetes.io/job-tracking
    generateName: render-1-
    generation: 1
    labels:
      app: render
      batch.kubernetes.io/controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
      batch.kubernetes.io/job-completion-index: '1'
      batch.kubernetes.io/job-name: render
      controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
      job-name: render
    name: render-1-m46cz
    namespace: shop
    ownerReferences:
    - apiVersion: batch/v1
      blockOwnerDeletion: true
      controller: true
      kind: Job
      name: render
      uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
    resourceVersion: '502'
    uid: 9aa202b9-bc4e-4069-8ada-aeefb2537bae
  spec:
    containers:
    - env:
      - name: JOB_COMPLETION_INDEX
        valueFrom:
          fieldRef:
            apiVersion: v1
            fieldPath: metadata.labels['batch.kubernetes.io/job-completion-index']
      image: example/render:1
      name: main
    hostname: render-1
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Never
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:02Z'
      status: 'True'
      type: Ready
    containerStatuses:
    - image: example/render:1
      name: main
      ready: true
      restartCount: 0
      started: true
      state:
        running:
          startedAt: '2026-12-25T22:01:02Z'
    phase: Running
    startTime: '2026-12-25T22:01:02Z'
- apiVersion: batch/v1
  kind: Job
  metadata:
    creationTimestamp: '2026-12-25T22:01:00Z'
    generation: 1
    labels:
      app: render
      batch.kubernetes.io/controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
      batch.kubernetes.io/job-name: render
      controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
      job-name: render
    name: render
    namespace: shop
    resourceVersion: '516'
    uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
  spec:
    backoffLimit: 2147483647
    backoffLimitPerIndex: 0
    completionMode: Indexed
    completions: 2
    manualSelector: false
    parallelism: 2
    podReplacementPolicy: TerminatingOrFailed
    selector:
      matchLabels:
        batch.kubernetes.io/controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
    suspend: false
    template:
      metadata:
        labels:
          app: render
          batch.kubernetes.io/controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
          batch.kubernetes.io/job-name: render
          controller-uid: 61c09bb3-2c22-49c7-a36e-e93e040aef97
          job-name: render
      spec:
        containers:
        - image: example/render:1
          name: main
        nodeSelector:
          kubernetes.io/hostname: w1
        restartPolicy: Never
        terminationGracePeriodSeconds: 30
  status:
    active: 2
    failedIndexes: ''
    ready: 2
    startTime: '2026-12-25T22:01:00Z'
    terminating: 0
    uncountedTerminatedPods: {}
