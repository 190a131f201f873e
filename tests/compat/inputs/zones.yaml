zones: { east: 2, west: { nodes: 2, cpu: 8, memory: 32Gi } }
nodes: { zonalVolumes: false }
files: [application.yaml, missing-secret.yaml]
steps:
  - fail: [east]
    say: A zone fails.
  - recover: 1 of east
    say: One of its nodes returns.
