kubeloupe: v1
snapshot: true
resume: true
controllers: ["*"]
files: [cordoned-dump.yaml]
actions:
  - { at: 1s, delete: { kind: Pod, namespace: default, name: web-b } }
