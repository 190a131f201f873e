# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
objects:
  - { apiVersion: v1, kind: Namespace, metadata: { name: staging }, spec: &namespace { finalizers: [kubernetes] } }
  - { apiVersion: v1, kind: Namespace, metadata: { name: monitoring }, spec: *namespace }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: staging } }
  - { apiVersion: v1, kind: Secret, metadata: { name: token, namespace: staging } }
  - { apiVersion: v1, kind: Service, metadata: { name: web, namespace: staging } }
  - { apiVersion: v1, kind: ServiceAccount, metadata: { name: tests, namespace: staging } }
  - apiVersion: apiregistration.k8s.io/v1
    kind: APIService
    metadata: { name: v1beta1.metrics.k8s.io }
    spec: { group: metrics.k8s.io, version: v1beta1, service: { namespace: monitoring, name: collector } }
    status: { conditions: [{ type: Available, status: "True" }] }
  - apiVersion: v1
    kind: Service
    metadata: { name: collector, namespace: monitoring }
    spec: { selector: &collector { app: collector } }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: collector, namespace: monitoring }
    spec:
      replicas: 1
      selector: { matchLabels: *collector }
      template:
        metadata: { labels: *collector }
        spec: &pod { terminationGracePeriodSeconds: 5, containers: [{ name: app, image: app }] }
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: { name: dashboard, namespace: monitoring }
    spec: { replicas: 1, selector: { matchLabels: &dashboard { app: dashboard } }, template: { metadata: { labels: *dashboard }, spec: *pod } }

lesson:
  title:
    en: The staging environment
    zh: 预发布环境
  question:
    en: Why is the namespace still Terminating?
    zh: 命名空间为什么还处于 Terminating 状态？
  page:
    seen:
      - kubectl get namespace staging
      - NAME      STATUS
      - staging   Terminating
  hide: [APIService, "* monitoring/*"]
  challenge:
    incident: true
    debrief: discovery
    task:
      en: I deleted the namespace `staging`, and it is still Terminating, although I cannot find anything in it. The test pipeline needs the name back. Get the deletion to finish, and take nothing away from the other teams.
      zh: 我删除了命名空间 `staging`，它却一直处于 Terminating 状态，可我在里面什么也找不到。测试流水线需要重新使用这个名称。请让删除完成，并且不要让其他团队失去任何东西。
    wait: 1m
    startAt: 3m
    set:
      actions:
        - { at: 10s, scale: { kind: ReplicaSet, namespace: monitoring, name: collector, replicas: 0 } }
        - { at: 30s, delete: { kind: Namespace, name: staging, propagationPolicy: Background } }
    allow: { change: [ReplicaSet monitoring/collector] }
    goals:
      - say: { en: "`staging` is gone", zh: "`staging` 已消失" }
        expect: [{ ref: Namespace staging, fate: deleted }]
    hint:
      en: The namespace controller reports in the Namespace's conditions. Read them with `kubectl describe namespace staging`, and follow what they name.
      zh: 命名空间控制器会把情况写在 Namespace 的状况里。用 `kubectl describe namespace staging` 查看，再顺着其中提到的对象往下查。
    why:
      en: To confirm that a namespace is empty, its controller asks every API which kinds it has. That is called *discovery*, and it failed for the metrics API, whose server `collector` had been scaled to 0. Such an API is registered by an *APIService*, so alert on APIServices that are not Available.
      zh: 为了确认命名空间已经清空，命名空间控制器要询问每个 API 有哪些类别，这称为 *API 发现*。指标 API 的发现失败了，因为它的服务端 `collector` 被缩容到了 0。这类 API 通过 *APIService* 注册，所以应为不可用的 APIService 设置告警。
    right:
      - - kubectl describe namespace staging
        - kubectl get apiservices
        - kubectl scale replicaset collector -n monitoring --replicas=1
        - wait 2m
    wrong:
      - [wait 3m]
      - do: [kubectl delete apiservice v1beta1.metrics.k8s.io]
        why:
          en: The namespace controller no longer waits for the metrics API, but the cluster has lost that API, which `kubectl top` and the autoscalers need. Delete an APIService only if its server is gone for good.
          zh: 命名空间控制器不再等待指标 API，但集群也失去了这个 API，而 `kubectl top` 和自动扩缩器都需要它。只有在服务端永久下线时，才应删除 APIService。
      - [kubectl delete namespace staging --force --grace-period=0, wait]
