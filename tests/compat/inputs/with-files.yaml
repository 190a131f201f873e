assume: true
files: [private-values.yaml]
steps:
  - say: The Deployment comes from a file.
  - kubectl: kubectl delete deployment pay --cascade=orphan
    heading: The ReplicaSet stays
    say: Only the Deployment is removed.
