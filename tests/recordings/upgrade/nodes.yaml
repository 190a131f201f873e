apiVersion: v1
kind: Node
metadata:
  name: zone-a-01
  labels: {topology.kubernetes.io/zone: zone-a, kubernetes.io/hostname: zone-a-01}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-a-02
  labels: {topology.kubernetes.io/zone: zone-a, kubernetes.io/hostname: zone-a-02}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-a-03
  labels: {topology.kubernetes.io/zone: zone-a, kubernetes.io/hostname: zone-a-03, pool: batch}
spec:
  taints:
  - {key: pool, value: batch, effect: NoSchedule}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-b-01
  labels: {topology.kubernetes.io/zone: zone-b, kubernetes.io/hostname: zone-b-01}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-b-02
  labels: {topology.kubernetes.io/zone: zone-b, kubernetes.io/hostname: zone-b-02}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-b-03
  labels: {topology.kubernetes.io/zone: zone-b, kubernetes.io/hostname: zone-b-03, pool: batch}
spec:
  taints:
  - {key: pool, value: batch, effect: NoSchedule}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-c-01
  labels: {topology.kubernetes.io/zone: zone-c, kubernetes.io/hostname: zone-c-01}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-c-02
  labels: {topology.kubernetes.io/zone: zone-c, kubernetes.io/hostname: zone-c-02}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
---
apiVersion: v1
kind: Node
metadata:
  name: zone-c-03
  labels: {topology.kubernetes.io/zone: zone-c, kubernetes.io/hostname: zone-c-03, pool: batch}
spec:
  taints:
  - {key: pool, value: batch, effect: NoSchedule}
status:
  capacity: {cpu: '4', memory: 16Gi, pods: '110'}
  allocatable: {cpu: '4', memory: 16Gi, pods: '110'}
