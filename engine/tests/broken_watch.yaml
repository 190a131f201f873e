# The collector misses two deletions, because its watch on Apps is broken.
kubeloupe: v1
authored: true
kinds: [{ apiVersion: example.com/v1, kind: App }]
flags: { concurrent-gc-syncs: 1 }
objects:
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: blue, namespace: shop, uid: b1f3 }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: page
      namespace: shop
      uid: d60a
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: blue, uid: b1f3 }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: token
      namespace: shop
      ownerReferences:
        - { apiVersion: v1, kind: ConfigMap, name: page, uid: d60a }
  - apiVersion: example.com/v1
    kind: App
    metadata: { name: green, namespace: shop, uid: c27c }
    spec: { configMapName: page }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: theme
      namespace: shop
      ownerReferences:
        - { apiVersion: example.com/v1, kind: App, name: green, uid: c27c }

lesson:
  queues: true
  challenge:
    task:
      en: The collector's watch on Apps is broken, so it missed two deletions. Make it collect `page` and `token`. You still need `theme`.
    wait: 30s
    set:
      actions:
        - { at: 1s, fault: { monitorFails: { apiVersion: example.com/v1, kind: App } } }
        - { at: 2s, delete: { kind: App, namespace: shop, name: blue, propagationPolicy: Background } }
        - { at: 2s, delete: { kind: App, namespace: shop, name: green, propagationPolicy: Background } }
    moves:
      - name: touch
        label: { en: Add a label }
        on: ConfigMap *
        kubectl: kubectl label configmap $name check=again --overwrite
      - name: recreate
        label: { en: "Create `blue` again" }
        command: kubectl create -f blue.yaml
        actions: [{ create: { apiVersion: example.com/v1, kind: App, metadata: { name: blue, namespace: shop } } }]
      - name: restart
        label: { en: Restart the collector }
        actions: [{ fault: { restartControllers: {} } }]
    allow:
      change: [ConfigMap shop/*, Secret shop/*]
      lose: [ConfigMap shop/page, Secret shop/token]
      owners: [App shop/*]
    goals:
      - say: { en: "`page` and `token` are gone" }
        expect:
          - { ref: ConfigMap shop/page, fate: deleted }
          - { ref: Secret shop/token, fate: deleted }
      - say: { en: "`theme` still exists" }
        keeps: [ConfigMap shop/theme]
        why:
          en: "`theme` is gone. It also refers to a deleted App, so it is safe only without that reference."
    hint:
      en: A worker asks the API server about an owner whose node is virtual. When would both Apps be virtual? Protect `theme` before that, and be patient afterwards.
    why:
      en: The collector checks an object when an event gives it a reason to, and then asks the API server about the owners. It never scans for garbage.
    endings:
      - happens: virtualNode App shop/blue (removed)
        after: fault (restartControllers)
        say:
          en: In the rebuilt graph, `blue` is virtual. The workers give the broken watch 30 seconds, and then look it up. Before Kubernetes 1.32, they would wait indefinitely.
    right:
      - - kubectl patch configmap theme -n shop --type=merge -p '{"metadata":{"ownerReferences":[]}}'
        - restart
        - wait
    wrong:
      - [restart, wait]
      - do: [touch ConfigMap shop/page]
        why:
          en: The builder handles that event, but no reference has changed, so it queues nothing.
      - do: [recreate]
        why:
          en: The new App has another UID, and the broken watch does not report it either.
      - do: [wait]
        why:
          en: The collector never scans for garbage, so time alone changes nothing.
      - do: ["kubectl patch configmap page --type=merge -p '{\"metadata\":{\"ownerReferences\":[]}}'"]
        why:
          en: An object without owner references is never collected.
