kubeloupe: v1
authored: true
objects:
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: report, namespace: default }
    spec:
      backoffLimit: 0
      template:
        metadata:
          annotations: { kubeloupe/run-seconds: "20", kubeloupe/exit-code: "1" }
        spec: { restartPolicy: Never, containers: [{ name: report, image: report }] }
  - apiVersion: v1
    kind: Pod
    metadata: { name: web, namespace: default, annotations: { kubeloupe/missing-image: web } }
    spec: { containers: [{ name: web, image: web }] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: data, namespace: default }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
