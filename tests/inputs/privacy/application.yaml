# Every private text has the word canary, and no public text has it.
apiVersion: v1
kind: Secret
metadata:
  name: login
  annotations:
    example.com/canary-owner: canary-secret-annotation
type: Opaque
stringData:
  password: canary-secret
  key: canary-secret-key
  config: |
    user: canary-secret-user
    token: canary-secret-token
data:
  name: canarysecret
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  url: postgres://app:canary-url@db/app
  key: canary-key
  image: canary-image
  app.yaml: |
    name: canary-name
    password: canary-password
binaryData:
  blob: canaryblob00
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  annotations:
    example.com/canary-key: canary-annotation
    kubernetes.io/change-cause: deploy with canary-cause
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
      annotations:
        checksum/canary: canary-checksum
    spec:
      tolerations:
        - key: dedicated
          value: web
          effect: NoSchedule
      initContainers:
        - name: wait
          image: busybox
          command:
            - sh
            - -c
            - echo canary-script; sleep 4
      containers:
        - name: web
          image: example/web:1
          workingDir: /srv/canary-folder
          args:
            - --token
            - canary-argument
            - --url=https://canary-flag
          ports:
            - containerPort: 80
          env:
            - name: DB_PASSWORD
              value: canary-env
            - name: SAME_PASSWORD
              value: canary-env
            - {name: API_KEY, value: canary-flow}
            - name: FROM_SECRET
              valueFrom:
                secretKeyRef:
                  name: login
                  key: password
          resources:
            limits:
              memory: 64Mi
          livenessProbe:
            httpGet:
              path: /health?token=canary-path
              port: 80
              httpHeaders:
                - name: X-canary-Header
                  value: canary-header
          lifecycle:
            preStop:
              exec:
                command: [/opt/canary-hook/sleep, "5"]
          volumeMounts:
            - name: share
              mountPath: /mnt/canary-mount
      hostAliases:
        - ip: canary-address
          hostnames: [canary-host]
      volumes:
        - name: share
          csi:
            driver: smb.csi.k8s.io
            volumeAttributes:
              password: canary-attribute
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    helm.sh/hook: pre-install
spec:
  backoffLimit: 1
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: migrate
          image: example/web:1
          command: [/bin/sh, -c]
          args:
            - echo canary-migration && sleep 17 && exit 3
---
apiVersion: v1
kind: Pod
metadata:
  name: smoke-test
  annotations:
    helm.sh/hook: test
spec:
  containers:
    - name: test
      image: busybox
      args: [canary-hook]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 1
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: db
          image: postgres:17
          env:
            - name: POSTGRES_PASSWORD
              value: canary-database
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: smb
provisioner: smb.csi.k8s.io
parameters:
  source: //canary-server/share
mountOptions:
  - password=canary-option
  - canary-bare-option
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  annotations:
    nginx.ingress.kubernetes.io/canary-snippet: proxy_set_header Authorization canary-snippet
spec:
  rules:
    - host: shop.example.com
      http:
        paths:
          - path: /canary-route
            pathType: Prefix
            backend:
              service:
                name: web
                port:
                  number: 80
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: checks
webhooks:
  - name: checks.example.com
    failurePolicy: Ignore
    clientConfig:
      url: https://user:canary-webhook@checks.example.com
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: web
spec:
  rules:
    - filters:
        - requestHeaderModifier:
            set:
              - name: canary-Authorization
                value: Bearer canary-bearer
      backendRefs:
        - name: web
---
apiVersion: example.com/v1
kind: Database
metadata:
  name: orders
plugin: canary-plugin
config:
  name: canary-top-level
  client_secret: [canary-list]
spec:
  replicas: 3
  password: canary-custom
  canary-field: true
  backup:
    secretName: login
    bucket: canary-bucket
status:
  message: canary-status
