kubeloupe: v1
authored: true
assume: true
controllers: ["*"]
files: [assumptions.yaml]
actions:
  - { at: 10s, scale: { kind: Deployment, namespace: default, name: mail, replicas: 2 } }
