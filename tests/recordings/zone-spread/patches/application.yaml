# One replica without rules.
apiVersion: apps/v1
kind: Deployment
metadata: {name: single, namespace: default}
spec:
  replicas: 1
  selector:
    matchLabels: {app: single}
  template:
    metadata:
      labels: {app: single}
    spec:
      containers:
      - name: main
        image: 'example/single:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
# One replica that already has a required zone anti-affinity.
apiVersion: apps/v1
kind: Deployment
metadata: {name: anti-affinity, namespace: default}
spec:
  replicas: 1
  selector:
    matchLabels: {app: anti-affinity}
  template:
    metadata:
      labels: {app: anti-affinity}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: topology.kubernetes.io/zone
            labelSelector: {matchLabels: {app: anti-affinity}}
      containers:
      - name: main
        image: 'example/anti-affinity:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
# Preferred spreads over zones and hostnames.
apiVersion: apps/v1
kind: Deployment
metadata: {name: preferred, namespace: default}
spec:
  replicas: 3
  selector:
    matchLabels: {app: preferred}
  template:
    metadata:
      labels: {app: preferred}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: preferred}}
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: preferred}}
      containers:
      - name: main
        image: 'example/preferred:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
# A strict zone spread without nodeTaintsPolicy.
apiVersion: apps/v1
kind: Deployment
metadata: {name: strict, namespace: default}
spec:
  replicas: 3
  selector:
    matchLabels: {app: strict}
  template:
    metadata:
      labels: {app: strict}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: strict}}
      containers:
      - name: main
        image: 'example/strict:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
# Strict spreads over hostnames and over at least three zones.
apiVersion: apps/v1
kind: Deployment
metadata: {name: min-domains, namespace: default}
spec:
  replicas: 6
  selector:
    matchLabels: {app: min-domains}
  template:
    metadata:
      labels: {app: min-domains}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: min-domains}}
        minDomains: 3
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: min-domains}}
      containers:
      - name: main
        image: 'example/min-domains:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
# One replica with a HorizontalPodAutoscaler.
apiVersion: apps/v1
kind: Deployment
metadata: {name: autoscaled, namespace: default}
spec:
  replicas: 1
  selector:
    matchLabels: {app: autoscaled}
  template:
    metadata:
      labels: {app: autoscaled}
    spec:
      containers:
      - name: main
        image: 'example/autoscaled:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: autoscaled, namespace: default}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: autoscaled}
  minReplicas: 1
  maxReplicas: 5
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 80}
