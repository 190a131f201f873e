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
      volume.beta.kubernetes.io/storage-provisioner: san.csi.example.com
      volume.kubernetes.io/storage-provisioner: san.csi.example.com
    creationTimestamp: '2026-12-25T22:00:59Z'
    finalizers:
    - kubernetes.io/pvc-protection
    name: data
    namespace: shop
    resourceVersion: '397'
    uid: c7386dd0-60f2-4dd8-acf2-b5cb0bea9727
  spec:
    accessModes:
    - ReadWriteOnce
    resources:
      requests:
        storage: 10Gi
    storageClassName: san
    volumeMode: Filesystem
    volumeName: pvc-c7386dd0-60f2-4dd8-acf2-b5cb0bea9727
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
      pv.kubernetes.io/provisioned-by: san.csi.example.com
    creationTimestamp: '2026-12-25T22:00:59Z'
    finalizers:
    - external-attacher/san-csi-example-com
    - external-provisioner.volume.kubernetes.io/finalizer
    - kubernetes.io/pv-protection
    name: pvc-c7386dd0-60f2-4dd8-acf2-b5cb0bea9727
    resourceVersion: '491'
    uid: 0fc5e240-8370-49d5-bfa8-e742f03f92db
  spec:
    accessModes:
    - ReadWriteOnce
    capacity:
      storage: 10Gi
    claimRef:
      apiVersion: v1
      kind: PersistentVolumeClaim
      name: data
      namespace: shop
      resourceVersion: '346'
      uid: c7386dd0-60f2-4dd8-acf2-b5cb0bea9727
    csi:
      driver: san.csi.example.com
      volumeHandle: vol-c7386dd0
    persistentVolumeReclaimPolicy: Delete
    storageClassName: san
    volumeMode: Filesystem
  status:
    lastPhaseTransitionTime: '2026-12-25T22:01:00Z'
    phase: Bound
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: '2026-12-25T22:00:59Z'
    generation: 1
    labels:
      app: db
    name: db
    namespace: shop
    resourceVersion: '457'
    uid: 77f790ce-22c8-4f6b-8d37-3e7df7893c10
  spec:
    containers:
    - image: example/db:1
      name: main
    nodeName: w1
    nodeSelector:
      kubernetes.io/hostname: w1
    priority: 0
    restartPolicy: Always
    serviceAccountName: default
    terminationGracePeriodSeconds: 30
    volumes:
    - name: files
      persistentVolumeClaim:
        claimName: data
  status:
    conditions:
    - lastTransitionTime: '2026-12-25T22:01:01Z'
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
          startedAt: '2026-12-25T22:01:01Z'
    phase: Running
    startTime: '2026-12-25T22:01:01Z'
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    creationTimestamp: '2026-12-25T22:00:55Z'
    name: san
    resourceVersion: '317'
    uid: eba8b98a-a946-4e0e-92bc-fd0226c23401
  provisioner: san.csi.example.com
  reclaimPolicy: Delete
  volumeBindingMode: Immediate
- apiVersion: storage.k8s.io/v1
  kind: VolumeAttachment
  metadata:
    creationTimestamp: '2026-12-25T22:01:01Z'
    finalizers:
    - external-attacher/san-csi-example-com
    name: csi-a1f67f56e478a8987bb6cc033b3d82635e5e97309c0500480edc318cb829a3d1
    resourceVersion: '494'
    uid: 10f25ccf-4052-4092-b2dc-6234301f64e9
  spec:
    attacher: san.csi.example.com
    nodeName: w1
    source:
      persistentVolumeName: pvc-c7386dd0-60f2-4dd8-acf2-b5cb0bea9727
  status:
    attached: true
