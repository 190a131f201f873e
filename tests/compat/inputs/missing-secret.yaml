# The Pod mounts a Secret that does not exist.
apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
      containers: [{ name: api, image: "api:1", volumeMounts: [{ name: login, mountPath: /login }] }]
      volumes: [{ name: login, secret: { secretName: login } }]
