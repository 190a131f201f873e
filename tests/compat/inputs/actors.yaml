tree: |
  Cache/sessions finalizer=example.com/flush uses=Secret/token manages=ConfigMap/settings
  Secret/token
  ConfigMap/settings
steps:
  - say: A Cache uses a Secret, and manages a ConfigMap.
  - kubectl: kubectl delete secret token
    refused: { by: Cache webhook, message: A Cache uses this Secret. }
    say: The webhook refuses the request.
  - kubectl: kubectl delete cache sessions
    after: 20s
    pin: { Cache default/sessions: [metadata.deletionTimestamp] }
    timeline: [Cache]
    say: The finalizer holds the Cache.
  - by: Cache operator
    create: Snapshot/last
    timeline: []
    say: The operator takes a Snapshot.
  - by: Cache operator
    release: Cache/sessions finalizer=example.com/flush
    say: The operator removes its finalizer.
  - pictureOf: 1
    say: This is the first picture again.
