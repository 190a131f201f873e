# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
# The delay gives the reader time to inspect the Secret before the garbage collector sees it.
latency: { watch: 20s, podStart: 2s }
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: 7c41 }
    spec:
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: web }] } }
  - apiVersion: v1
    kind: Service
    metadata: { name: web, namespace: shop }
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
      namespace: shop
      ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: 7c41 }]

lesson:
  title:
    en: The shop's certificate
    zh: 商店的证书
  question:
    en: Why does the Secret keep disappearing?
    zh: 这个 Secret 为什么总是消失？
  page:
    seen:
      - kubectl get secret tls
      - NAME   TYPE                DATA   AGE
      - tls    kubernetes.io/tls   2      1s
  show: [uids]
  hide: ["* shop/web-*"]
  challenge:
    incident: true
    debrief: owners
    task:
      en: We rebuilt the cluster this morning, and it is still slow. I have just restored the Secret `tls` for the third time. Both earlier copies vanished within a minute, and nobody deleted them. Make it last. The gateway starts at minute 3, and needs it.
      zh: 今天早上我们重建了集群，它现在仍然很慢。我刚刚第三次恢复了 Secret `tls`。前两次它都在一分钟内消失了，可是没有人删除过它。请让它保留下来，网关将在第 3 分钟启动，需要用到它。
    wait: 1m
    startAt: 61s
    set:
      actions:
        - at: 1m
          create: &secret
            apiVersion: v1
            kind: Secret
            metadata:
              name: tls
              namespace: shop
              annotations: &issued { example.com/issued-for: shop.example.com }
              ownerReferences: [{ apiVersion: apps/v1, kind: Deployment, name: web, uid: e90b }]
            type: kubernetes.io/tls
            data: { tls.crt: "", tls.key: "" }
        # The slow cluster takes 22 seconds to start it.
        - at: 158s
          create:
            apiVersion: v1
            kind: Pod
            metadata: { name: gateway, namespace: shop }
            spec:
              containers: [{ name: gateway, image: gateway, volumeMounts: [{ name: tls, mountPath: /etc/tls }] }]
              volumes: [{ name: tls, secret: { secretName: tls } }]
    moves:
      - name: restore
        label: { en: Restore the Secret again, zh: 再次恢复 Secret }
        command: kubectl create -f backup/tls.yaml
        actions: [{ create: *secret }]
    allow: { change: [Secret shop/tls], delete: [Secret shop/tls], owners: [Deployment shop/web] }
    goals:
      - say: { en: The gateway starts and its Secret lasts, zh: 网关已启动，它的 Secret 不再消失 }
        has:
          - { ref: Pod shop/gateway, with: { status: { phase: Running } } }
          - { ref: Secret shop/tls, with: { metadata: { deletionTimestamp: null, annotations: *issued }, type: kubernetes.io/tls } }
        by: 190s
        why:
          en: Minute 3 has passed without a lasting Secret that has the shop's certificate, and the gateway cannot start or restart without it.
          zh: 第 3 分钟已过，存有商店证书的 Secret 却没能保留下来；没有它，网关既无法启动，也无法重启。
    hint:
      en: Run `kubectl get secret tls -o yaml` while the Secret exists. Compare its metadata with that of the objects that stay.
      zh: 趁 Secret 还在，运行 `kubectl get secret tls -o yaml`，把它的元数据与那些没有消失的对象比较一下。
    why:
      en: The backup's owner reference had the UID `e90b`, but the rebuilt Deployment has `7c41`. The garbage collector found no such owner, and deleted each copy. Remove or rewrite owner references before you restore objects.
      zh: 备份中的属主引用写的是 UID `e90b`，而重建后的 Deployment 是 `7c41`。垃圾收集器找不到这个属主，于是每次都把 Secret 删除。恢复对象之前，应先移除或改写属主引用。
    right:
      - - kubectl get secret tls -o yaml
        - kubectl get deployment web -o yaml
        - &disown kubectl patch secret tls -p '{"metadata":{"ownerReferences":null}}'
        - wait 2m
      - - kubectl patch secret tls --type=json -p '[{"op":"replace","path":"/metadata/ownerReferences/0/uid","value":"7c41"}]'
        - wait 2m
      - [wait, restore, *disown, wait]
    wrong:
      - [wait 3m]
      - do: [wait, restore, wait]
        why:
          en: The same backup gives the same result. Look at the Secret before it vanishes.
          zh: 同样的备份只会带来同样的结果。请在 Secret 消失之前查看它。
      - do: ['kubectl patch secret tls -p ''{"metadata":{"finalizers":["example.com/keep"]}}''', wait]
        why:
          en: That only delays the deletion. The Secret is now Terminating, which cannot be undone.
          zh: 这样做只能推迟删除。Secret 现在处于 Terminating 状态，而且无法撤销。
      - [kubectl delete deployment web, wait]
