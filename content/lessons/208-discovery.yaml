# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
kinds: [{ apiVersion: backups.example.com/v1, kind: Backup }]
objects:
  - &team { apiVersion: v1, kind: Namespace, metadata: { name: team }, spec: { finalizers: [kubernetes] } }
  - { apiVersion: v1, kind: Namespace, metadata: { name: scratch }, spec: { finalizers: [kubernetes] } }
  - &addons { apiVersion: v1, kind: Namespace, metadata: { name: addons }, spec: { finalizers: [kubernetes] } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: team } }
  - &metricsApi
    apiVersion: apiregistration.k8s.io/v1
    kind: APIService
    metadata: { name: v1beta1.metrics.k8s.io }
    spec: { group: metrics.k8s.io, version: v1beta1, service: { name: metrics, namespace: addons } }
  - &metrics { apiVersion: v1, kind: Service, metadata: { name: metrics, namespace: addons }, spec: &https { ports: [{ port: 443 }] } }

lesson:
  title:
    en: Empty namespaces and API discovery
    zh: 空命名空间与 API 发现
  question:
    en: Why is my namespace still Terminating when it is empty?
    zh: 命名空间已经空了，为什么还是删不掉？
  steps:
    - heading: { en: An APIService forwards an API to another server, zh: APIService 把 API 转发给另一个服务器 }
      say:
        en: An *APIService* makes the API server forward one API to another server. This one sends requests for CPU and memory usage to the Service `metrics`. Uninstall that add-on, but forget its APIService.
        zh: "*APIService* 让 API 服务器把某个 API 转发给另一个服务器。这一个把查询资源用量的请求转发给 Service `metrics`。请卸载这个插件，但漏掉它的 APIService。"
      options:
        - label: { en: Delete the Service, zh: 删除 Service }
          on: Service addons/metrics
          after: 1s
          kubectl: kubectl delete service metrics -n addons
    - at: 10s
      reveal: [controller]
      ask:
        en: The APIService for metrics is unavailable. The namespace `team` never used it, and holds only a ConfigMap. You delete `team`. Which objects disappear?
        zh: 指标的 APIService 不可用。命名空间 `team` 从未用过它，里面只有一个 ConfigMap。你删除 `team`，哪些对象会消失？
      options:
        - label: { en: Delete the namespace, zh: 删除命名空间 }
          kubectl: kubectl delete namespace team --wait=false
      all: removed
      choices:
        - value: ConfigMap team/settings
          why:
            en: The namespace controller still deletes every kind that it can reach.
            zh: 凡是能访问到的类别，命名空间控制器照样会删除。
        - value: Namespace team
          why:
            en: The namespace is empty, but its controller cannot confirm that.
            zh: 命名空间确实空了，但它的控制器无法确认这一点。
      why:
        en: To empty a namespace, the controller first asks which kinds each API has. That is called *discovery*, and the metrics API does not answer.
        zh: 要清空命名空间，控制器得先询问每个 API 有哪些类别。这个过程叫做 *API 发现*，而指标 API 没有应答。
    - heading: { en: The conditions report a discovery failure, zh: 状况报告 API 发现失败 }
      at: 30s
      say:
        en: The unavailable API might still hold objects in `team`, so the namespace controller keeps its finalizer and retries. The namespace's conditions say `DiscoveryFailed`, and name the API.
        zh: 不可用的 API 也许还保存着 `team` 中的对象，所以命名空间控制器保留自己的 Finalizer 并不断重试。命名空间的状况会显示 `DiscoveryFailed`，并指出是哪个 API。
      assert:
        - { happens: namespace Namespace team (discoveryFails), times: ">= 2" }
        - { has: [{ ref: Namespace team }, { ref: "* team/*", count: 0 }] }
    - reveal: [Namespace scratch]
      ask:
        en: The metrics API is unavailable. You delete `scratch`, a namespace in which nobody has ever created anything. When does it disappear?
        zh: 指标 API 不可用。你删除命名空间 `scratch`，从来没有人在其中创建过任何对象。它何时消失？
      options:
        - label: { en: "Delete `scratch`", zh: "删除 `scratch`" }
          kubectl: kubectl delete namespace scratch --wait=false
      time: removed Namespace scratch
      choices:
        - value: 35s
          label: { en: Within seconds, zh: 几秒之内 }
          why:
            en: The controller does not know what a namespace has held. It has to ask every API.
            zh: 控制器并不知道命名空间里放过什么，它必须询问每一个 API。
        - value: 6m
          label: { en: After a timeout of some minutes, zh: 几分钟后超时消失 }
          why:
            en: There is no timeout. The controller retries for as long as discovery fails.
            zh: 没有超时。只要 API 发现还在失败，控制器就会一直重试。
        - value: never
          label: { en: "Never, unless you step in", zh: 除非你出手，否则永远不会 }
      why:
        en: One unavailable API blocks the deletion of every namespace in the cluster.
        zh: 一个不可用的 API 会阻塞集群中所有命名空间的删除。
    - heading: { en: One unavailable API blocks every namespace, zh: 一个不可用的 API 阻塞所有命名空间 }
      at: end
      say:
        en: "`kubectl get apiservices` shows which API is unavailable. The metrics add-on is gone for good. How do you free the namespaces?"
        zh: "`kubectl get apiservices` 可以显示哪个 API 不可用。指标插件不会再装回来了。你要怎样让这些命名空间完成删除？"
      options:
        - label: { en: Delete the APIService, zh: 删除 APIService }
          on: APIService v1beta1.metrics.k8s.io
          kubectl: &unregister kubectl delete apiservice v1beta1.metrics.k8s.io
        - label: &force { en: "Remove the finalizer of `team`", zh: "移除 `team` 的 Finalizer" }
          on: Namespace team
          actions: [{ finalize: { name: team, finalizers: [] } }]
          steps:
            - at: removed Namespace team
              say:
                en: "`team` is gone, but `scratch` is still stuck, as the next namespace will be. And if the API did hold objects in `team`, nothing deletes them now."
                zh: "`team` 消失了，但 `scratch` 仍然卡着，下一个命名空间也会如此。而且，如果这个 API 真的保存着 `team` 中的对象，就再也没有谁去删除它们了。"
              assert: [{ never: removed Namespace scratch, at: ">= 0s" }]
    - at: removed Namespace *
      nth: 2
      say:
        en: Without the APIService, discovery succeeds again. At its next retry, the controller finds each namespace empty and removes its finalizer.
        zh: 没有了这个 APIService，API 发现恢复正常。控制器在下一次重试时发现各个命名空间都是空的，于是移除了自己的 Finalizer。
    - heading: { en: The controller retries until the API is back, zh: 控制器不断重试，直到 API 恢复 }
      say:
        en: If you still need the API, repair its server instead. Here, you delete `team` just as an outage begins. Change how long the outage lasts.
        zh: 如果你还需要这个 API，就应该修复它的服务器。这里，你删除 `team` 时故障刚好开始。请改变故障持续的时间。
      goals:
        - say: { en: The outage does not delay the deletion, zh: 故障没有拖慢删除 }
          never: namespace (discoveryFails)
      slider:
        label: { en: Length of the outage, zh: 故障持续时间 }
        default: 20s
        actions:
          - fault: { discoveryFails: { groupVersions: [metrics.k8s.io/v1beta1] } }
          - delete: { kind: Namespace, name: team }
          - { at: $value, fault: { discoveryRecovers: {} } }
        at: removed Namespace team
        values:
          - value: 3s
            say:
              en: The controller's first pass comes after 5 seconds, when the API is back.
              zh: 控制器的第一轮处理在 5 秒后才开始，那时 API 已经恢复了。
            assert: [{ happens: removed Namespace team, at: 5s..6s }]
          - 8s
          - 12s
          - 20s
          - value: 30s
            say: &backOff
              en: The repair does not wake the controller. It waits for its next retry, and that wait doubles after each failure, up to a minute.
              zh: 修复并不会唤醒控制器，它要等到下一次重试。每失败一次，等待时间就加倍，最长一分钟。
            assert: &nextRetry [{ happens: removed Namespace team, at: 45s..47s }]
          - { value: 40s, say: *backOff, assert: *nextRetry }
        plot: { label: { en: The namespace is gone after, zh: 命名空间消失所需的时间 }, time: removed Namespace team }
    - pictureOf: 3
      say:
        en: "**Recap.** A namespace goes only when every API confirms that it is empty. If an empty one is stuck, find the unavailable APIService, and repair or delete it."
        zh: "**小结。** 只有每个 API 都确认命名空间已经清空，它才会消失。空命名空间卡住时，请找出不可用的 APIService，修复它或者删除它。"
  challenge:
    task:
      en: Two APIs are unavailable, and `team` is stuck. The metrics add-on was retired, but other teams still use Backups. Free the namespace, and leave nothing of it behind.
      zh: 两个 API 不可用，`team` 卡住了。指标插件已经停用，但其他团队还在使用 Backup。请让命名空间完成删除，并且不留下它的任何内容。
    wait: 1m
    startAt: 20s
    set:
      objects:
        - *team
        - *addons
        - { apiVersion: backups.example.com/v1, kind: Backup, metadata: { name: nightly, namespace: team } }
        - *metricsApi
        - *metrics
        - apiVersion: apiregistration.k8s.io/v1
          kind: APIService
          metadata: { name: v1.backups.example.com }
          spec: { group: backups.example.com, version: v1, service: { name: backups, namespace: addons } }
        - &backups { apiVersion: v1, kind: Service, metadata: { name: backups, namespace: addons }, spec: *https }
      actions:
        - delete: { kind: Service, namespace: addons, name: metrics }
        - delete: { kind: Service, namespace: addons, name: backups }
        - { at: 1s, delete: { kind: Namespace, name: team } }
    moves:
      - name: restore
        label: { en: Restore its Service, zh: 恢复它的 Service }
        on: APIService v1.backups.example.com
        command: kubectl create -f backups-service.yaml
        actions: [{ create: *backups }]
      - name: force
        label: *force
        on: Namespace team
        kubectl: >-
          echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"team"},"spec":{"finalizers":[]}}' |
          kubectl replace --raw /api/v1/namespaces/team/finalize -f -
    allow: { delete: [APIService v1beta1.metrics.k8s.io, Backup team/nightly] }
    goals:
      - say: { en: The namespace is gone, zh: 命名空间已消失 }
        expect: [{ ref: Namespace team, fate: deleted }]
        hint:
          en: Discovery has to succeed for every API, and then the controller has to retry.
          zh: 每个 API 的发现都必须成功，之后还要等控制器重试。
      - say: { en: Its Backup goes before it does, zh: 其中的 Backup 先于它消失 }
        never: removed Namespace team
        before: removed Backup team/nightly
        why:
          en: The namespace is gone, but its Backup is still stored. A new namespace with the same name would inherit it.
          zh: 命名空间消失了，它的 Backup 却还保存着。以后同名的新命名空间会继承这个对象。
    hint:
      en: Each API needs a different remedy. Afterwards, wait for the controller's next retry.
      zh: 两个 API 需要不同的处理办法。之后请等待控制器的下一次重试。
    why:
      en: Once every registered API answered, the controller found the Backup, deleted it, and removed its own finalizer.
      zh: 所有已注册的 API 都能应答之后，控制器找到并删除了 Backup，然后移除了自己的 Finalizer。
    right:
      - [restore, *unregister, wait]
    wrong:
      - [force]
      - [*unregister, kubectl delete apiservice v1.backups.example.com, wait]
      - do: [restore, wait]
        why:
          en: The Backup is gone, but discovery still fails for the metrics API.
          zh: Backup 已经消失，但指标 API 的发现仍然失败。
      - [restore, wait, force]
