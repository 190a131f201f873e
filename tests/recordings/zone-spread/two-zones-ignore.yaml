apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app, namespace: default}
spec:
  replicas: 2
  serviceName: app
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: app}
  template:
    metadata:
      labels: {app: app}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - {key: topology.kubernetes.io/zone, operator: In, values: [zone-b, zone-c]}
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: app}}
        nodeAffinityPolicy: Ignore
      containers:
      - name: main
        image: 'example/app:1'
        resources:
          requests: {cpu: 250m, memory: 128Mi}
