apiVersion: apps/v1
kind: Deployment
metadata: {name: memcache}
spec:
  replicas: 6
  selector:
    matchLabels: {app: memcache}
  template:
    metadata:
      labels: {app: memcache}
    spec:
      containers:
      - name: main
        image: memcache:1
        resources:
          requests: {cpu: 100m, memory: 9Gi}
      tolerations:
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: transcoder}
spec:
  replicas: 9
  selector:
    matchLabels: {app: transcoder}
  template:
    metadata:
      labels: {app: transcoder}
    spec:
      containers:
      - name: main
        image: transcoder:1
        resources:
          requests: {cpu: 1500m, memory: 512Mi}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        labelSelector:
          matchLabels: {app: transcoder}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ingress}
spec:
  replicas: 6
  selector:
    matchLabels: {app: ingress}
  template:
    metadata:
      labels: {app: ingress}
    spec:
      containers:
      - name: main
        image: ingress:1
        ports:
        - {containerPort: 443, hostPort: 443}
---
apiVersion: v1
kind: Pod
metadata:
  name: old-exporter
  labels: {app: old-exporter}
spec:
  containers:
  - name: main
    image: old-exporter:1
    ports:
    - {containerPort: 9100, hostPort: 9100}
  nodeSelector: {topology.kubernetes.io/zone: zone-b}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: node-exporter}
spec:
  selector:
    matchLabels: {app: node-exporter}
  template:
    metadata:
      labels: {app: node-exporter}
    spec:
      containers:
      - name: main
        image: node-exporter:1
        ports:
        - {containerPort: 9100, hostPort: 9100}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: profiler}
spec:
  selector:
    matchLabels: {app: profiler}
  template:
    metadata:
      labels: {app: profiler}
    spec:
      containers:
      - name: main
        image: profiler:1
        resources:
          limits: {cpu: 200m, memory: 8Gi}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values: [zone-b, zone-c]
