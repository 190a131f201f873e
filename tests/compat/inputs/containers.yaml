tree: |
  Node/node-1
  Job/succeeds runs=20s
  Job/fails runs=15s exit=1 spec.backoffLimit=0
  Job/continues runs=forever
  Deploy/waits replicas=1 image=missing
steps:
  - say: Three Jobs run, and one image cannot be pulled.
  - kubectl: kubectl create configmap later
    after: 60s
    timeline:
      lanes: [Job, { pods: Deployment default/waits }, { containers: Node node-1 }]
      alone: true
      from: 0s
      until: 2m
    say: One Job has succeeded, and one has failed.
