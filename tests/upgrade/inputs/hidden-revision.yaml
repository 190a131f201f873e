tree: StatefulSet/db replicas=2
steps:
  - { kubectl: kubectl delete sts db, ask: "How many more objects go?", count: removed, choices: [1, 2, 3], why: Both Pods. }
