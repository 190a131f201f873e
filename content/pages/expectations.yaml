answer:
  en: Usually the API server rejects the Pods, because of a quota, a missing ServiceAccount or an admission policy. No Pod exists to describe, so the reason is in the ReplicaSet's `FailedCreate` Events. Fix the cause, and the controller tries again.
  zh: 通常是 API 服务器拒绝了这些 Pod，原因可能是配额、缺少 ServiceAccount 或准入策略。此时没有 Pod 可以查看，原因记录在 ReplicaSet 的 `FailedCreate` 事件中。消除原因之后，控制器会再次尝试。
figure: 7
check:
  say:
    en: "The text after `FailedCreate` says which case is yours:"
    zh: "`FailedCreate` 后面的文字说明了你属于哪种情况："
  command: kubectl events -n NAMESPACE --types=Warning
cases:
  - id: exceeded-quota
    question:
      en: Why does creating a Pod fail with "exceeded quota"?
      zh: 创建 Pod 时为什么报 exceeded quota？
    asked:
      en: [deployment won't scale up, fewer pods than replicas, FailedCreate resource quota]
      zh: [超出配额无法创建 Pod, 扩容后副本数一直上不去, Deployment 不创建 Pod]
    messages:
      # recorded
      - 'Error creating: pods "web-5b47b78774-br56f" is forbidden: «exceeded quota»: compute, requested: pods=1, used: pods=2, limited: pods=2'
    answer:
      en: A ResourceQuota refuses the Pod, because the namespace would use more than its limit of the resource that the message names. Raise the quota, or scale down something else in the namespace.
      zh: ResourceQuota 拒绝了这个 Pod，因为消息中指出的那种资源会超出命名空间的限额。请提高配额，或缩容该命名空间中的其他工作负载。
    fix: raise-quota
  - id: must-specify
    question:
      en: Why does the quota say that I must specify limits or requests?
      zh: 配额为什么要求必须指定 limits 或 requests？
    messages:
      # recorded
      - 'Error creating: pods "web-5b47b78774-f9p58" is forbidden: «failed quota»: compute: «must specify» limits.cpu for: main; limits.memory for: main'
    answer:
      en: A ResourceQuota that covers CPU or memory refuses containers that do not set the values that it counts, even if it has room. Add the values that the message lists to the Pod template.
      zh: 涵盖 CPU 或内存的 ResourceQuota 会拒绝没有设置相应数值的容器，即使配额还有余量。请把消息中列出的数值添加到 Pod 模板中。
    fix: set-resources
  - id: missing-account
    question:
      en: Why does creating a Pod fail with "serviceaccount not found"?
      zh: 创建 Pod 时为什么报 serviceaccount not found？
    messages:
      # recorded
      - 'Error creating: pods "web-68c57bbfd8-" is forbidden: «error looking up service account» account/web: serviceaccount "web" not found'
    answer:
      en: The template's `serviceAccountName` names a ServiceAccount that does not exist in the Pod's namespace. Create it there, or correct the name.
      zh: 模板的 `serviceAccountName` 指定的 ServiceAccount 在 Pod 所在的命名空间中不存在。请在那里创建它，或改正名称。
    fix: create-account
  - id: pod-security
    question:
      en: Why is my Pod forbidden with "violates PodSecurity"?
      zh: Pod 为什么因 violates PodSecurity 被拒绝？
    messages:
      # recorded
      - 'Error creating: pods "web-5b47b78774-drq74" is forbidden: «violates PodSecurity» "restricted:latest"'
    answer:
      en: The namespace enforces a Pod Security Standard, which lets you create the Deployment but refuses its Pods. Change the fields that the message lists in the Pod template.
      zh: 命名空间强制执行某个 Pod 安全性标准，它允许创建 Deployment，却会拒绝其 Pod。请在 Pod 模板中修改消息列出的字段。
    fix: set-security-context
  - id: webhook
    question:
      en: Why does creating a Pod fail with "failed calling webhook"?
      zh: 创建 Pod 时为什么报 failed calling webhook？
    messages:
      # recorded
      - '«Error creating: Internal error occurred: failed calling webhook» "policy.example.com": failed to call webhook'
    answer:
      en: The API server cannot get an answer from an admission webhook whose `failurePolicy` is `Fail`, so it refuses the Pod. The rest of the message says why the call failed, and the Pods are created once you repair the webhook.
      zh: API 服务器得不到某个准入 Webhook 的响应，而它的 `failurePolicy` 是 `Fail`，所以 Pod 被拒绝。消息的其余部分说明了调用失败的原因，修复 Webhook 之后 Pod 就能创建。
    fix: restore-webhook
  - id: too-many-pods
    question:
      en: Why has my ReplicaSet created too many Pods?
      zh: ReplicaSet 为什么创建了过多的 Pod？
    asked:
      en: [duplicate pods from a stale cache, more pods than replicas, what are controller expectations]
      zh: [Pod 被重复创建, Pod 数量比副本数多, 缓存过时]
    answer:
      en: First leave out Terminating and finished Pods, which a ReplicaSet does not count, and the extra Pods of a rollout. Up to Kubernetes 1.35, a cache that lags by more than 5 minutes can also cause duplicates, which the controller deletes when it sees them.
      zh: 先排除 ReplicaSet 不计入的 Terminating 和已结束的 Pod，以及上线期间额外的 Pod。在 Kubernetes 1.35 及更早版本中，缓存滞后超过 5 分钟也可能造成重复，控制器看到它们之后会删除多余的 Pod。
    step: 8
fixes:
  - id: restore-webhook
    title:
      en: Restore the webhook
      zh: 恢复 Webhook
    say:
      en: If the message names a webhook, find its configuration, whose `clientConfig` names the Service or URL that the API server calls. Repair that server. Then annotate the ReplicaSet, which makes the controller try again at once.
      zh: 如果消息指出了某个 Webhook，请找到它的配置，其中的 `clientConfig` 给出了 API 服务器调用的 Service 或 URL。修复该服务，然后为 ReplicaSet 添加注解，让控制器立即重试。
    commands:
      - kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations
      - kubectl annotate replicaset NAME -n NAMESPACE example.com/retry=1 --overwrite
    risk:
      en: These commands do no harm. Deleting the configuration instead would admit Pods without the webhook's checks and changes.
      zh: 这些命令没有风险。如果改为删除该配置，Pod 就会在未经 Webhook 检查和修改的情况下被接受。
  - id: create-account
    title:
      en: Create the ServiceAccount
      zh: 创建 ServiceAccount
    say:
      en: If the name in the message is right, create the ServiceAccount. Then annotate the ReplicaSet to make the controller try again at once.
      zh: 如果消息中的名称没有写错，就创建这个 ServiceAccount。然后为 ReplicaSet 添加注解，让控制器立即重试。
    commands:
      - kubectl create serviceaccount ACCOUNT -n NAMESPACE
      - kubectl annotate replicaset NAME -n NAMESPACE example.com/retry=1 --overwrite
    risk:
      en: This creates no role bindings or image pull secrets. If the application needs them, apply its original manifests instead.
      zh: 这不会创建角色绑定或镜像拉取 Secret。如果应用需要它们，请改为应用其原始清单。
  - id: raise-quota
    title:
      en: Raise the quota
      zh: 提高配额
    say:
      en: Find the resource whose Used value leaves too little room below Hard, and raise it. In this example, COUNT is the new limit on Pods. Leave room for the extra Pods of a rollout. The annotation makes the controller try again at once.
      zh: 找出 Used 已接近或达到 Hard 的资源，并提高它的限额。在这个例子中，COUNT 是 Pod 数量的新限额。请为上线期间额外的 Pod 留出余量。添加注解可以让控制器立即重试。
    commands:
      - kubectl describe resourcequota -n NAMESPACE
      - kubectl patch resourcequota QUOTA -n NAMESPACE --type=merge -p '{"spec":{"hard":{"pods":"COUNT"}}}'
      - kubectl annotate replicaset NAME -n NAMESPACE example.com/retry=1 --overwrite
    risk:
      en: The namespace can then take capacity that others need. A quota adds no nodes, so the new Pods may still stay Pending.
      zh: 该命名空间可能因此占用别人需要的容量。配额不会增加节点，所以新 Pod 仍可能一直处于 Pending。
  - id: set-resources
    title:
      en: Set requests and limits
      zh: 设置请求和限制
    say:
      en: If the message says `must specify`, set those values for each container that it names. Replace the amounts in this example with what your application needs.
      zh: 如果消息中有 `must specify`，请为它指出的每个容器设置这些数值。请把例子中的数量换成应用实际需要的值。
    commands:
      - kubectl set resources deployment DEPLOYMENT -n NAMESPACE -c CONTAINER --requests=cpu=100m,memory=128Mi --limits=cpu=500m,memory=256Mi
    risk:
      en: This starts a rollout, and the application can fail if its limits are too low. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 这会触发上线；如果限制过低，应用可能无法正常运行。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: set-security-context
    title:
      en: Meet the Pod Security Standard
      zh: 满足 Pod 安全性标准
    say:
      en: The namespace's `pod-security.kubernetes.io/enforce` label names the standard. This patch sets the four fields that `restricted` requires of a container. If the message lists other fields, change those too.
      zh: 命名空间的 `pod-security.kubernetes.io/enforce` 标签指明了所用的标准。这个补丁设置了 `restricted` 要求容器具备的四个字段。如果消息还列出了其他字段，也要一并修改。
    commands:
      - kubectl get namespace NAMESPACE --show-labels
      - kubectl patch deployment DEPLOYMENT -n NAMESPACE -p '{"spec":{"template":{"spec":{"containers":[{"name":"CONTAINER","securityContext":{"runAsNonRoot":true,"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"seccompProfile":{"type":"RuntimeDefault"}}}]}}}}'
    risk:
      en: This starts a rollout. An image that needs root or one of the dropped capabilities no longer works. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 这会触发上线。需要 root 或被移除的权能的镜像将无法运行。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
steps:
  1:
    en: In each **sync**, the ReplicaSet controller counts the Pods in its cache, and creates the missing ones. Here, the cache is 5 seconds behind. The first figure shows a hypothetical controller without a safeguard against that. All the figures run Kubernetes 1.35.
    zh: 每次**同步**时，ReplicaSet 控制器统计缓存中的 Pod，并创建缺少的部分。这里的缓存落后 5 秒。第一幅图展示的是一个假设的控制器，它对此没有任何保护。所有图中运行的都是 Kubernetes 1.35。
  3:
    en: It creates 3 Pods. Another sync starts before their watch events arrive, trusts the empty cache, and creates 3 more. The real controller avoids this with a safeguard called **expectations**.
    zh: 它创建了 3 个 Pod。它们的监视事件到达之前，又一次同步开始了，它相信了空的缓存，又创建了 3 个。真实的控制器用一种叫作**预期**的保护机制来避免这个错误。
  6:
    en: "The controller does not read quotas, and learns of one only from a rejection. It therefore uses **slow start**: it sends batches of 1, 2, 4 and so on, and stops after the first batch with a failure. Here a quota allows 8 Pods, and `web` is scaled from 3 to 100."
    zh: 控制器不读取配额，只有被拒绝后才知道它的存在。因此它采用**慢启动**：按 1、2、4……个一批发送请求，某一批出现失败后就停止。这里的配额允许 8 个 Pod，而 `web` 从 3 扩容到 100。
  8:
    en: Expectations expire after 5 minutes. Here `web` is scaled to 3, and a change to its labels starts another sync at 5 min 30 s. If the watch is slower than that, the sync creates duplicates. Since Kubernetes 1.36, the controller also skips syncs until its cache shows the changes that it has made.
    zh: 预期会在 5 分钟后过期。这里 `web` 扩容到 3，之后在 5 分 30 秒时，它的标签变化又触发了一次同步。如果监视比这还慢，这次同步就会创建重复的 Pod。从 Kubernetes 1.36 起，控制器还会跳过同步，直到缓存反映出它所做的更改。
  9: null
sections:
  - id: retries
    heading:
      en: The Pods may not appear right after the fix
      zh: 修复之后，Pod 可能不会马上出现
    say:
      - en: The delay between the controller's retries doubles with each failure, up to 1,000 seconds. Changing a quota or creating a ServiceAccount does not start a sync, so the Pods can take almost 17 minutes to appear.
        zh: 每失败一次，控制器的重试间隔就加倍，最长为 1000 秒。修改配额或创建 ServiceAccount 不会触发同步，所以 Pod 可能要将近 17 分钟后才出现。
      - en: Any change to the ReplicaSet starts a sync at once, which is why the fixes add an annotation. Its name has no meaning. To repeat it, use another value.
        zh: ReplicaSet 的任何变化都会立即触发同步，所以上面的修复方法会添加一个注解。注解的名称没有特殊含义。需要再次触发时，请换一个值。
related: [rollout, controller, deletion-expectations]
gallery: [self-healing]
incident: encoders
