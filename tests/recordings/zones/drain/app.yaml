apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: payments}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: payments}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: payments}
spec:
  replicas: 6
  selector:
    matchLabels: {app: payments}
  template:
    metadata:
      labels: {app: payments}
    spec:
      containers:
      - {name: main, image: 'payments:1'}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels: {app: payments}
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: payments}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: consul}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: consul}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: consul}
spec:
  replicas: 3
  serviceName: consul
  selector:
    matchLabels: {app: consul}
  template:
    metadata:
      labels: {app: consul}
    spec:
      containers:
      - {name: main, image: 'consul:1'}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels: {app: consul}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: license}
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: license}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: license}
spec:
  replicas: 1
  selector:
    matchLabels: {app: license}
  template:
    metadata:
      labels: {app: license}
    spec:
      containers:
      - {name: main, image: 'license:1'}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
              - key: kubernetes.io/hostname
                operator: In
                values: [zone-a-02]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: renderer}
spec:
  minAvailable: 80%
  selector:
    matchLabels: {app: renderer}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: renderer}
spec:
  replicas: 8
  selector:
    matchLabels: {app: renderer}
  template:
    metadata:
      labels: {app: renderer}
    spec:
      containers:
      - name: main
        image: renderer:1
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - name: data
        emptyDir: {}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values: [zone-a, zone-b]
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        nodeAffinityPolicy: Honor
        nodeTaintsPolicy: Honor
        labelSelector:
          matchLabels: {app: renderer}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notifier}
spec:
  replicas: 2
  selector:
    matchLabels: {app: notifier}
  template:
    metadata:
      labels: {app: notifier}
    spec:
      containers:
      - {name: main, image: 'notifier:1'}
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: {app: license}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 5
            podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels: {app: renderer}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: log-agent}
spec:
  selector:
    matchLabels: {app: log-agent}
  template:
    metadata:
      labels: {app: log-agent}
    spec:
      containers:
      - {name: main, image: 'log-agent:1'}
