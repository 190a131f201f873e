tree: |
  Namespace/shop
    Cache/sessions finalizer=example.com/flush:20s
      Service/sessions
      ConfigMap/settings nonblocking owner=Secret/token
    Secret/token
steps:
  - say: A Cache owns a Service, and shares a ConfigMap with a Secret.
    focus: [Cache shop/sessions]
  - kubectl: kubectl delete cache sessions -n shop
    after: 5s
    say: The finalizer holds the Cache for 20 seconds. <Markup> & "quotes" survive in an SVG.
  - say: The ConfigMap still has an owner.
    reveal: [Secret]
