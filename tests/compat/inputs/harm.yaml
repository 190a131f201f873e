kubeloupe: v1
tree: |
  ReplicaSet/web
    Pod/web-a
    Pod/web-b
  App/old finalizer=example.com/hold
    ConfigMap/settings
  Secret/token
lesson:
  title: Remove the old App
  question: What may a solution change?
  page:
    answer: Only what the challenge allows.
    seen: ['app.example.com "old" deleted']
    check: { kubectl get apps: Look for an App that remains. }
    incident: staging
  steps:
    - { say: A finalizer holds the App., heading: The start, race: true }
  challenge:
    task: Remove the App.
    hint: Its operator is gone.
    goals: [{ say: The App is gone, has: [{ ref: App default/old, count: 0 }], by: 10m }]
    allow:
      change: [App default/old]
      delete: [App default/old, Pod default/web-*]
      finalizers: [example.com/hold]
      lose: [ConfigMap default/settings]
      force: [Pod default/web-a]
      minReady: { ReplicaSet default/web: 1 }
      owners: [ReplicaSet default/web]
    right:
      - [&unblock "kubectl patch app old --type merge -p '{\"metadata\":{\"finalizers\":null}}'", &remove kubectl delete app old]
      - [*unblock, *remove, kubectl delete pod web-a --force --grace-period=0]
    wrong:
      - [*unblock, *remove, kubectl delete secret token]
      - [*unblock, *remove, kubectl delete pod web-a web-b]
