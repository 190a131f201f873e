apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
provisioner: disk.csi.example.com
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: local-disk}
spec:
  storageClassName: local
  accessModes: [ReadWriteOnce]
  capacity: {storage: 10Gi}
  local: {path: /mnt/data}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values: [zone-c-01]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: single}
spec:
  replicas: 1
  selector:
    matchLabels: {app: single}
  template:
    metadata:
      labels: {app: single}
    spec:
      containers:
      - {name: main, image: 'single:1'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: single-min-1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: single-min-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: single-min-1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: single-min-1}
  template:
    metadata:
      labels: {app: single-min-1}
    spec:
      containers:
      - {name: main, image: 'single-min-1:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: single-max-1}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: single-max-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: single-max-1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: single-max-1}
  template:
    metadata:
      labels: {app: single-max-1}
    spec:
      containers:
      - {name: main, image: 'single-max-1:1'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: single-max-25-percent}
spec:
  maxUnavailable: 25%
  selector:
    matchLabels: {app: single-max-25-percent}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: single-max-25-percent}
spec:
  replicas: 1
  selector:
    matchLabels: {app: single-max-25-percent}
  template:
    metadata:
      labels: {app: single-max-25-percent}
    spec:
      containers:
      - {name: main, image: 'single-max-25-percent:1'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: single-unmatched-budget}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: nothing}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: single-unmatched-budget}
spec:
  replicas: 1
  selector:
    matchLabels: {app: single-unmatched-budget}
  template:
    metadata:
      labels: {app: single-unmatched-budget}
    spec:
      containers:
      - {name: main, image: 'single-unmatched-budget:1'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two-min-1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: two-min-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: two-min-1}
spec:
  replicas: 2
  selector:
    matchLabels: {app: two-min-1}
  template:
    metadata:
      labels: {app: two-min-1}
    spec:
      containers:
      - {name: main, image: 'two-min-1:1'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two-min-2}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: two-min-2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: two-min-2}
spec:
  replicas: 2
  selector:
    matchLabels: {app: two-min-2}
  template:
    metadata:
      labels: {app: two-min-2}
    spec:
      containers:
      - {name: main, image: 'two-min-2:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: two-min-2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: two-apart}
spec:
  replicas: 2
  selector:
    matchLabels: {app: two-apart}
  template:
    metadata:
      labels: {app: two-apart}
    spec:
      containers:
      - {name: main, image: 'two-apart:1'}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: two-apart}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: two-together}
spec:
  replicas: 2
  selector:
    matchLabels: {app: two-together}
  template:
    metadata:
      labels: {app: two-together}
    spec:
      containers:
      - {name: main, image: 'two-together:1'}
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: two-together}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two-budgets-min}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: two-budgets}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: two-budgets-max}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: two-budgets}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: two-budgets}
spec:
  replicas: 2
  selector:
    matchLabels: {app: two-budgets}
  template:
    metadata:
      labels: {app: two-budgets}
    spec:
      containers:
      - {name: main, image: 'two-budgets:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: three-max-0}
spec:
  maxUnavailable: 0
  selector:
    matchLabels: {app: three-max-0}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: three-max-0}
spec:
  replicas: 3
  selector:
    matchLabels: {app: three-max-0}
  template:
    metadata:
      labels: {app: three-max-0}
    spec:
      containers:
      - {name: main, image: 'three-max-0:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: three-min-67-percent}
spec:
  minAvailable: 67%
  selector:
    matchLabels: {app: three-min-67-percent}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: three-min-67-percent}
spec:
  replicas: 3
  selector:
    matchLabels: {app: three-min-67-percent}
  template:
    metadata:
      labels: {app: three-min-67-percent}
    spec:
      containers:
      - {name: main, image: 'three-min-67-percent:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: three-min-50-percent}
spec:
  minAvailable: 50%
  selector:
    matchLabels: {app: three-min-50-percent}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: three-min-50-percent}
spec:
  replicas: 3
  selector:
    matchLabels: {app: three-min-50-percent}
  template:
    metadata:
      labels: {app: three-min-50-percent}
    spec:
      containers:
      - {name: main, image: 'three-min-50-percent:1'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zone-anti-affinity}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: zone-anti-affinity}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: zone-anti-affinity}
spec:
  replicas: 3
  selector:
    matchLabels: {app: zone-anti-affinity}
  template:
    metadata:
      labels: {app: zone-anti-affinity}
    spec:
      containers:
      - {name: main, image: 'zone-anti-affinity:1'}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels: {app: zone-anti-affinity}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zone-spread}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: zone-spread}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: zone-spread}
spec:
  replicas: 3
  selector:
    matchLabels: {app: zone-spread}
  template:
    metadata:
      labels: {app: zone-spread}
    spec:
      containers:
      - {name: main, image: 'zone-spread:1'}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: zone-spread}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zonal-disks}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: zonal-disks}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zonal-disks}
spec:
  replicas: 3
  serviceName: zonal-disks
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 10Gi}
  selector:
    matchLabels: {app: zonal-disks}
  template:
    metadata:
      labels: {app: zonal-disks}
    spec:
      containers:
      - name: main
        image: zonal-disks:1
        volumeMounts:
        - {name: data, mountPath: /data}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zonal-disk-single}
spec:
  replicas: 1
  serviceName: zonal-disk-single
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 10Gi}
  selector:
    matchLabels: {app: zonal-disk-single}
  template:
    metadata:
      labels: {app: zonal-disk-single}
    spec:
      containers:
      - name: main
        image: zonal-disk-single:1
        volumeMounts:
        - {name: data, mountPath: /data}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: local-disk}
spec:
  replicas: 1
  serviceName: local-disk
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      storageClassName: local
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 10Gi}
  selector:
    matchLabels: {app: local-disk}
  template:
    metadata:
      labels: {app: local-disk}
    spec:
      containers:
      - name: main
        image: local-disk:1
        volumeMounts:
        - {name: data, mountPath: /data}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pinned}
spec:
  replicas: 1
  selector:
    matchLabels: {app: pinned}
  template:
    metadata:
      labels: {app: pinned}
    spec:
      containers:
      - {name: main, image: 'pinned:1'}
      nodeSelector: {kubernetes.io/hostname: zone-a-02}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pinned-min-1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: pinned-min-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pinned-min-1}
spec:
  replicas: 2
  selector:
    matchLabels: {app: pinned-min-1}
  template:
    metadata:
      labels: {app: pinned-min-1}
    spec:
      containers:
      - {name: main, image: 'pinned-min-1:1'}
      nodeSelector: {kubernetes.io/hostname: zone-b-01}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pool-single}
spec:
  replicas: 1
  selector:
    matchLabels: {app: pool-single}
  template:
    metadata:
      labels: {app: pool-single}
    spec:
      containers:
      - {name: main, image: 'pool-single:1'}
      nodeSelector: {pool: batch}
      tolerations:
      - {key: pool, operator: Equal, value: batch, effect: NoSchedule}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: pool-min-1}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: pool-min-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pool-min-1}
spec:
  replicas: 2
  selector:
    matchLabels: {app: pool-min-1}
  template:
    metadata:
      labels: {app: pool-min-1}
    spec:
      containers:
      - {name: main, image: 'pool-min-1:1'}
      nodeSelector: {pool: batch}
      tolerations:
      - {key: pool, operator: Equal, value: batch, effect: NoSchedule}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: second-never-fits}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: second-never-fits}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: second-never-fits}
spec:
  replicas: 2
  selector:
    matchLabels: {app: second-never-fits}
  template:
    metadata:
      labels: {app: second-never-fits}
    spec:
      containers:
      - {name: main, image: 'second-never-fits:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels: {app: second-never-fits}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: third-fits-new-node}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: third-fits-new-node}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: third-fits-new-node}
spec:
  replicas: 3
  selector:
    matchLabels: {app: third-fits-new-node}
  template:
    metadata:
      labels: {app: third-fits-new-node}
    spec:
      containers:
      - {name: main, image: 'third-fits-new-node:1'}
      nodeSelector: {topology.kubernetes.io/zone: zone-a}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: third-fits-new-node}
---
apiVersion: v1
kind: Pod
metadata:
  name: bare-pod
  labels: {app: bare-pod}
spec:
  containers:
  - {name: main, image: 'bare-pod:1'}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daemon}
spec:
  selector:
    matchLabels: {app: daemon}
  template:
    metadata:
      labels: {app: daemon}
    spec:
      containers:
      - {name: main, image: 'daemon:1'}
