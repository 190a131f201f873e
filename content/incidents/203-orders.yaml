# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
kinds:
  - { apiVersion: example.com/v1, kind: Database }
  - { apiVersion: backup.example.com/v1alpha1, kind: Schedule, served: false }
objects:
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: orders, namespace: shop, uid: a1f3 }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: orders-0
      namespace: shop
      ownerReferences: &owners
        - { apiVersion: example.com/v1, kind: Database, name: orders, uid: a1f3, controller: true, blockOwnerDeletion: true }
        - { apiVersion: backup.example.com/v1alpha1, kind: Schedule, name: nightly, uid: c3d9 }
    spec: { nodeName: node-1, terminationGracePeriodSeconds: 10, volumes: [{ name: data, persistentVolumeClaim: { claimName: orders-data } }] }
    status: &running { phase: Running }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: orders-data, namespace: shop, finalizers: [kubernetes.io/pvc-protection], ownerReferences: *owners }
    status: { phase: Bound }
  - apiVersion: example.com/v1
    kind: Database
    metadata: { name: users, namespace: shop, uid: b27c }
  - apiVersion: v1
    kind: Pod
    metadata:
      name: users-0
      namespace: shop
      ownerReferences: [{ apiVersion: example.com/v1, kind: Database, name: users, uid: b27c, controller: true, blockOwnerDeletion: true }]
    spec: { nodeName: node-1 }
    status: *running

lesson:
  title:
    en: The orders database
    zh: 订单数据库
  question:
    en: Why is the Database still there?
    zh: Database 为什么还在？
  page:
    seen:
      - kubectl get database orders
      - NAME
      - orders
  challenge:
    incident: true
    debrief: invalid-references
    task:
      en: The upgrade pipeline deleted the Database `orders`, and has waited for it ever since. As soon as the Database is gone, the pipeline starts the new version on the same claim. Get the deletion to finish, and keep the claim. Two servers must never write to that claim.
      zh: 升级流水线删除了 Database `orders`，之后就一直在等它消失。它一消失，流水线就会在同一个 PVC 上启动新版本。请让删除完成，并保留这个 PVC。绝不能有两个服务器同时写入这个 PVC。
    wait: 15s
    startAt: 2m
    set:
      actions: [{ at: 1s, delete: { kind: Database, namespace: shop, name: orders, propagationPolicy: Foreground } }]
    allow:
      change: [PersistentVolumeClaim shop/orders-data, Pod shop/orders-0]
      delete: [Pod shop/orders-0, Database shop/orders]
      # A goal requires that the server stops first, which is all that this finalizer ensures.
      finalizers: [foregroundDeletion]
    goals:
      - say: { en: "`orders` is gone", zh: "`orders` 已消失" }
        expect: [{ ref: Database shop/orders, fate: deleted }]
      - say: { en: Its old server stops first, zh: 它的旧服务器先停止 }
        never: removed Database shop/orders
        before: removed Pod shop/orders-0
        why:
          en: The Database is gone while `orders-0` still runs, so the pipeline would start a second server on the same data.
          zh: Database 消失了，而 `orders-0` 还在运行，流水线会在同一份数据上启动第二个服务器。
      - say: { en: The data is kept, zh: 数据得以保留 }
        keeps: [PersistentVolumeClaim shop/orders-data]
        why:
          en: The claim is being deleted, which cannot be undone. It survives only if it stops being a dependent of the Database.
          zh: PVC 正在被删除，而且无法撤销。只有不再是这个 Database 的依赖对象，它才能保留下来。
    hint:
      en: Read the finalizers in `kubectl describe database orders`. Then compare the metadata of the objects in `kubectl get pods,pvc -o yaml`.
      zh: 先看 `kubectl describe database orders` 中的 Finalizer，再用 `kubectl get pods,pvc -o yaml` 比较各个对象的元数据。
    why:
      en: The foreground deletion waited for the Pod and the claim. Each had a second owner, a Schedule, whose kind was uninstalled with its backup tool. The garbage collector could not check whether that owner exists, so it deleted neither object. Remove a tool's owner references before you uninstall the tool.
      zh: 前台删除在等待 Pod 和 PVC。它们各自还有第二个属主 Schedule，而这个类别已随备份工具一起被卸载。垃圾收集器无法确认这个属主是否存在，所以两个对象都没有删除。卸载一个工具之前，应先移除它留下的属主引用。
    right:
      - - kubectl describe database orders
        - kubectl get pods,pvc -o yaml
        - &disown kubectl patch pvc orders-data -p '{"metadata":{"ownerReferences":null}}'
        - &stop kubectl delete pod orders-0
        - wait
      # Removing a reference does not queue the Pod, so the collector acts only when its back-off ends.
      - [*disown, 'kubectl patch pod orders-0 --type=json -p ''[{"op":"remove","path":"/metadata/ownerReferences/1"}]''', wait 1m]
    wrong:
      - [wait 1m]
      - do: ['kubectl patch database orders --type=merge -p ''{"metadata":{"finalizers":null}}''']
        why:
          en: The finalizer `foregroundDeletion` was waiting for the dependents. `orders-0` still runs, so the pipeline would start a second server on the same data.
          zh: Finalizer `foregroundDeletion` 等待的是依赖对象。`orders-0` 还在运行，流水线会在同一份数据上启动第二个服务器。
      - do: [kubectl delete database orders]
        why:
          en: A second deletion, in the background, replaced the first and removed `foregroundDeletion`. `orders-0` still runs, so the pipeline would start a second server on the same data.
          zh: 第二次删除使用后台方式，它取代了第一次删除，并移除了 `foregroundDeletion`。`orders-0` 还在运行，流水线会在同一份数据上启动第二个服务器。
      - [*stop, wait]
      - [*disown, kubectl delete pod orders-0 --force --grace-period=0]
      - [kubectl delete pvc orders-data, *stop, wait]
      - do: ['kubectl patch pvc orders-data --type=json -p ''[{"op":"remove","path":"/metadata/ownerReferences/1"}]''']
        why:
          en: That reference was all that kept the claim. Its only other owner is being deleted, so the garbage collector deletes the claim too.
          zh: 留住 PVC 的正是这条引用。它仅剩的属主正在被删除，所以垃圾收集器也会删除这个 PVC。
