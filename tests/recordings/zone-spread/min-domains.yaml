apiVersion: apps/v1
kind: Deployment
metadata: {name: other, namespace: default}
spec:
  replicas: 2
  selector:
    matchLabels: {app: other}
  template:
    metadata:
      labels: {app: other, tier: web}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector: {matchLabels: {app: other}}
      containers:
      - name: main
        image: 'example/other:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: default}
spec:
  replicas: 3
  selector:
    matchLabels: {app: app}
  template:
    metadata:
      labels: {app: app, tier: web}
    spec:
      topologySpreadConstraints:
      - maxSkew: 2
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {tier: web}}
        minDomains: 4
      containers:
      - name: main
        image: 'example/app:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
