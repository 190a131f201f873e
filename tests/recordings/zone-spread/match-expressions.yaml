apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app, namespace: default}
spec:
  replicas: 3
  serviceName: app
  selector:
    matchLabels: {app: app}
  template:
    metadata:
      labels: {app: app}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchExpressions: [{key: app, operator: In, values: [app, canary]}, {key: track, operator: DoesNotExist}]}
      containers:
      - name: main
        image: 'example/app:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
