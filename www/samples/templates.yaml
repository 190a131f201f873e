kubeloupe: v2
title: Pod template hashes
objects:
# kubectl create deployment nginx --image=nginx
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: nginx
  spec:
    selector:
      matchLabels:
        app: nginx
    template:
      metadata:
        labels:
          app: nginx
      spec:
        containers:
        - name: nginx
          image: nginx
          resources: {}
# Two Deployments with equal templates and different hashes.
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web
    namespace: shop
  spec:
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
          image: registry.example.com/shop/web:1.14.2
          ports:
          - containerPort: 8080
          resources:
            limits:
              cpu: "1"
              memory: 1G
            requests:
              cpu: 250m
              memory: 1G
          readinessProbe:
            httpGet:
              path: /ready
              port: 8080
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: web-1e9
    namespace: shop
  spec:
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
          image: registry.example.com/shop/web:1.14.2
          ports:
          - containerPort: 8080
          resources:
            limits:
              cpu: "1"
              memory: "1e9"
            requests:
              cpu: 250m
              memory: "1e9"
          readinessProbe:
            httpGet:
              path: /ready
              port: 8080
- apiVersion: apps/v1
  kind: StatefulSet
  metadata:
    name: orders
    namespace: data
  spec:
    serviceName: orders
    selector:
      matchLabels:
        app: orders
    template:
      metadata:
        labels:
          app: orders
      spec:
        containers:
        - name: postgres
          image: postgres:17.2
          ports:
          - name: postgres
            containerPort: 5432
          volumeMounts:
          - name: data
            mountPath: /var/lib/postgresql/data
# ReplicaSets from several Kubernetes versions. One follows a collision, and one was edited.
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: nginx-86c57db685
    namespace: default
    uid: 7f0a2c10-0001-4000-8000-000000000001
    creationTimestamp: "2020-03-11T09:12:04Z"
    annotations:
      deployment.kubernetes.io/revision: "1"
    labels:
      app: nginx
      pod-template-hash: 86c57db685
    ownerReferences:
    - apiVersion: apps/v1
      kind: Deployment
      name: nginx
      uid: 0d5c3a51-6c9e-4f39-9b0e-1d6f0a7c1a01
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 0
    selector:
      matchLabels:
        app: nginx
        pod-template-hash: 86c57db685
    template:
      metadata:
        creationTimestamp: null
        labels:
          app: nginx
          pod-template-hash: 86c57db685
      spec:
        containers:
        - image: nginx
          imagePullPolicy: Always
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: nginx-6799fc88d8
    namespace: default
    uid: 7f0a2c10-0002-4000-8000-000000000002
    creationTimestamp: "2021-08-30T14:01:55Z"
    annotations:
      deployment.kubernetes.io/revision: "2"
    labels:
      app: nginx
      pod-template-hash: 6799fc88d8
    ownerReferences:
    - apiVersion: apps/v1
      kind: Deployment
      name: nginx
      uid: 0d5c3a51-6c9e-4f39-9b0e-1d6f0a7c1a01
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 0
    selector:
      matchLabels:
        app: nginx
        pod-template-hash: 6799fc88d8
    template:
      metadata:
        creationTimestamp: null
        labels:
          app: nginx
          pod-template-hash: 6799fc88d8
      spec:
        containers:
        - image: nginx
          imagePullPolicy: Always
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: nginx-5869d7778c
    namespace: default
    uid: 7f0a2c10-0003-4000-8000-000000000003
    creationTimestamp: "2025-02-18T07:44:20Z"
    annotations:
      deployment.kubernetes.io/revision: "3"
    labels:
      app: nginx
      pod-template-hash: 5869d7778c
    ownerReferences:
    - apiVersion: apps/v1
      kind: Deployment
      name: nginx
      uid: 0d5c3a51-6c9e-4f39-9b0e-1d6f0a7c1a01
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 0
    selector:
      matchLabels:
        app: nginx
        pod-template-hash: 5869d7778c
    template:
      metadata:
        creationTimestamp: null
        labels:
          app: nginx
          pod-template-hash: 5869d7778c
      spec:
        containers:
        - image: nginx
          imagePullPolicy: Always
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: nginx-5dbdb99998
    namespace: default
    uid: 7f0a2c10-0004-4000-8000-000000000004
    creationTimestamp: "2025-04-02T16:20:31Z"
    annotations:
      deployment.kubernetes.io/revision: "4"
    labels:
      app: nginx
      pod-template-hash: 5dbdb99998
    ownerReferences:
    - apiVersion: apps/v1
      kind: Deployment
      name: nginx
      uid: 0d5c3a51-6c9e-4f39-9b0e-1d6f0a7c1a01
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 0
    selector:
      matchLabels:
        app: nginx
        pod-template-hash: 5dbdb99998
    template:
      metadata:
        creationTimestamp: null
        labels:
          app: nginx
          pod-template-hash: 5dbdb99998
      spec:
        containers:
        - image: nginx
          imagePullPolicy: Always
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: nginx-7c4b556f5d
    namespace: default
    uid: 7f0a2c10-0005-4000-8000-000000000005
    creationTimestamp: "2025-06-09T10:03:12Z"
    annotations:
      deployment.kubernetes.io/revision: "5"
    labels:
      app: nginx
      pod-template-hash: 7c4b556f5d
    ownerReferences:
    - apiVersion: apps/v1
      kind: Deployment
      name: nginx
      uid: 0d5c3a51-6c9e-4f39-9b0e-1d6f0a7c1a01
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 0
    selector:
      matchLabels:
        app: nginx
        pod-template-hash: 7c4b556f5d
    template:
      metadata:
        creationTimestamp: null
        labels:
          app: nginx
          pod-template-hash: 7c4b556f5d
      spec:
        containers:
        - image: nginx:1.27-patched
          imagePullPolicy: Always
          name: nginx
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
