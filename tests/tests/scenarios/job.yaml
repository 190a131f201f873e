kubeloupe: v2
objects:
  - apiVersion: batch/v1
    kind: Job
    metadata: { name: report, namespace: shop }
    spec:
      ttlSecondsAfterFinished: 60
      template:
        spec:
          restartPolicy: Never
          containers: [{ name: report, image: busybox, command: [sleep, "5"] }]
