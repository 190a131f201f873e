zones: 3
assume: true
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
  spec:
    replicas: 1
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - name: web
          image: example.com/web:1
          envFrom:
          - secretRef:
              name: web-login
steps:
- fail: zone-a
