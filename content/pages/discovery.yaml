answer:
  en: An APIService is probably unavailable, often because metrics-server is down or was uninstalled. Kubernetes must ask every API before it can tell that a namespace is empty, so one such API blocks every namespace's deletion. Repair its server, or delete the APIService.
  zh: 很可能是某个 APIService 不可用，常见的原因是 metrics-server 宕机或已被卸载。Kubernetes 必须询问每个 API 才能确认命名空间已经清空，所以一个不可用的 API 就会阻塞所有命名空间的删除。请修复它的服务器，或者删除这个 APIService。
figure: 3
check:
  say:
    en: "Look for `False` and its reason under `AVAILABLE`:"
    zh: 请在 `AVAILABLE` 列中查找 `False` 及其原因：
  command: kubectl get apiservices
cases:
  - id: discovery-failed
    question:
      en: Every namespace that I delete gets stuck with DiscoveryFailed
      zh: 删除任何命名空间都会卡住，并显示 DiscoveryFailed
    asked:
      en: [empty namespace won't delete, all namespaces stuck in Terminating, metrics-server blocks namespace deletion]
      zh: [空的命名空间删不掉, 所有 namespace 都无法删除, metrics-server 导致命名空间一直 Terminating]
    messages:
      # recorded
      - 'Discovery failed for some groups, 1 failing: «unable to retrieve the complete list of server APIs»: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1'
    answer:
      en: The API that the message names does not answer, which blocks even namespaces that never used it. Repair or delete its APIService, and the namespaces go at the controller's next retry.
      zh: 消息中指出的那个 API 没有应答，连从未用过它的命名空间也会被阻塞。修复或删除它的 APIService 之后，这些命名空间会在控制器下一次重试时消失。
    fix: find-server
  - id: service-not-found
    question:
      en: I uninstalled an add-on, and its APIService says ServiceNotFound
      zh: 卸载插件之后，它的 APIService 显示 ServiceNotFound
    asked:
      en: [leftover apiservice after uninstall, is it safe to delete an apiservice]
      zh: [残留的 APIService 可以删除吗]
    messages:
      # recorded
      - 'False («ServiceNotFound»)'
      # recorded
      - '«service»/metrics in "addons" «is not present»'
    answer:
      en: The add-on's Service is gone, but its APIService belongs to no namespace and was left behind. Delete the APIService if you no longer need that API, or install the add-on again.
      zh: 插件的 Service 已经消失，而它的 APIService 不属于任何命名空间，所以被留了下来。如果不再需要这个 API，就删除 APIService；否则请重新安装插件。
    fix: delete-apiservice
  - id: missing-endpoints
    question:
      en: An APIService is unavailable with MissingEndpoints
      zh: APIService 不可用，原因是 MissingEndpoints
    asked:
      en: [metrics-server is not ready, v1beta1.metrics.k8s.io has no endpoints]
      zh: [metrics-server 一直没有就绪]
    messages:
      # staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go
      - 'False («MissingEndpoints»)'
      # staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go
      - 'endpointslices for service/metrics-server in "kube-system" «have no addresses with port name» "https"'
    answer:
      en: The Service exists, but no ready Pod serves its port. Find out why the add-on's Pods are missing or not ready.
      zh: Service 存在，但没有就绪的 Pod 在它的端口上提供服务。请查明插件的 Pod 为什么不存在或没有就绪。
    fix: find-server
  - id: failed-check
    question:
      en: An APIService is unavailable with FailedDiscoveryCheck
      zh: APIService 不可用，原因是 FailedDiscoveryCheck
    messages:
      # recorded
      - 'False («FailedDiscoveryCheck»)'
      # recorded
      - 'failing or missing response from'
    answer:
      en: The API server sent a request to the add-on and got no successful response. In the APIService's message, `bad status` means that the add-on answered with an error, while a timeout suggests that the control plane cannot reach it.
      zh: API 服务器向插件发送了请求，但没有得到成功的响应。在 APIService 的消息中，`bad status` 表示插件返回了错误，超时则说明控制平面可能无法访问它。
    fix: find-server
  - id: client-error
    question:
      en: kubectl or another client can't get the resource list of an API
      zh: kubectl 或其他客户端无法获取某个 API 的资源列表
    asked:
      en: [client is unable to retrieve the complete list of server APIs, memcache.go error on every kubectl command]
      zh: [每条 kubectl 命令都报 memcache.go 错误]
    messages:
      # staging/src/k8s.io/client-go/discovery/cached/memory/memcache.go
      - "«couldn't get resource list for» metrics.k8s.io/v1beta1: the server is currently unable to handle the request"
    answer:
      en: Clients also ask every API for its kinds, and the one that the message names is unavailable. The other APIs still work, and the error stops when you repair or delete that APIService.
      zh: 客户端同样会向每个 API 询问它有哪些类别，而消息中指出的那个 API 不可用。其他 API 仍然正常；修复或删除该 APIService 之后，这个错误就会消失。
    fix: find-server
  - id: all-available
    question:
      en: Every APIService is available, but the namespace is still stuck
      zh: 所有 APIService 都可用，命名空间却仍然卡着
    answer:
      en: "A repair does not wake the namespace controller, so allow a minute for its next retry. If the namespace stays after that, it is not empty: its conditions name the remaining objects, or a Pod remains."
      zh: 修复并不会唤醒命名空间控制器，请留出一分钟等它重试。如果之后命名空间还在，说明它并没有清空：要么状况会指出剩余的对象，要么还有 Pod。
    page: namespaces
fixes:
  - id: find-server
    title:
      en: Find out why the API does not answer
      zh: 查明 API 为什么没有应答
    say:
      en: The APIService names the Service behind it, and its condition gives the exact error. Check that Service and its Pods in the add-on's namespace, not in the stuck one, and read the Pods' logs.
      zh: APIService 会指出它背后的 Service，它的状况会给出确切的错误。请到插件所在的命名空间（而不是卡住的那个）检查这个 Service 及其 Pod，并查看 Pod 的日志。
    commands:
      - kubectl describe apiservice NAME
      - kubectl get pods,services,endpointslices -n NAMESPACE
    risk:
      en: The commands only read.
      zh: 这些命令只读取数据。
  - id: restore-server
    title:
      en: Restore the add-on
      zh: 恢复插件
    say:
      en: If you still need the API, or if it stores objects, repair the add-on or apply its manifests again. When the APIService is available, the namespaces go at the controller's next retry.
      zh: 如果你还需要这个 API，或者它保存着对象，请修复插件或重新应用它的清单。APIService 恢复可用之后，这些命名空间会在控制器下一次重试时消失。
    commands:
      - kubectl apply -f FILE
      - kubectl get apiservice NAME
    risk:
      en: The controller then deletes this API's objects in every Terminating namespace.
      zh: 控制器随后会删除这个 API 在所有 Terminating 命名空间中的对象。
  - id: delete-apiservice
    title:
      en: Delete the APIService
      zh: 删除 APIService
    say:
      en: If the add-on is gone for good, keep a copy of its APIService and delete it. This frees every namespace that waits only for that API.
      zh: 如果插件不会再装回来，请保存一份它的 APIService，然后删除它。所有只在等待这个 API 的命名空间都会因此完成删除。
    commands:
      - kubectl get apiservice NAME -o yaml > FILE
      - kubectl delete apiservice NAME
    risk:
      en: The API disappears for every client in the cluster. If its server stored objects in the deleted namespaces, nothing deletes them.
      zh: 集群中的所有客户端都将无法再使用这个 API。如果它的服务器保存着已删除命名空间中的对象，就不会再有谁去删除它们。
steps:
  1:
    en: An *APIService* makes the API server forward one API to another server. This one sends requests for CPU and memory usage to the Service `metrics`. If you uninstall that add-on but forget its APIService, the API stays registered and becomes unavailable.
    zh: "*APIService* 让 API 服务器把某个 API 转发给另一个服务器。这一个把查询 CPU 和内存用量的请求转发给 Service `metrics`。如果卸载插件时漏掉了 APIService，这个 API 就仍然注册着，却不再可用。"
  2:
    en: The namespace `team` never used that API, and holds only a ConfigMap. When you delete it, the namespace controller first asks which kinds each API has. That is called *discovery*, and the metrics API does not answer. The controller still deletes every kind that it can reach.
    zh: 命名空间 `team` 从未用过这个 API，里面只有一个 ConfigMap。删除它时，命名空间控制器先询问每个 API 有哪些类别。这个过程叫做 *API 发现*，而指标 API 没有应答。凡是能访问到的类别，控制器照样会删除。
  4:
    en: The controller does not know what a namespace has held, so the same happens to `scratch`, in which nobody has ever created anything.
    zh: 控制器并不知道命名空间里放过什么，所以从来没有人在其中创建过对象的 `scratch` 也会同样卡住。
  5:
    en: Both namespaces are now stuck, and there is no timeout. Removing the finalizer of one namespace would free only that one, and the next would get stuck too. The add-on is gone for good, so the remedy is to delete its APIService.
    zh: 现在两个命名空间都卡住了，而且没有超时。移除某个命名空间的 Finalizer 只能放行它自己，下一个照样会卡住。这个插件不会再装回来，所以解决办法是删除它的 APIService。
  7:
    en: A temporary outage only delays a deletion. Here, `team` is deleted just as the outage begins, and it goes at the controller's first attempt after the API is back.
    zh: 暂时的故障只会推迟删除。这里，删除 `team` 时故障刚好开始；API 恢复之后，它会在控制器的第一次尝试中消失。
  8: null
related: [namespaces, finalizers]
gallery: [namespace-deletion]
incident: staging
