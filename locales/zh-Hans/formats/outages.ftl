outage_title = 哪些会停止工作
outage_headline = 停止工作
outage_refused = { $check ->
    [pod-security] API 服务器会拒绝 { $objects } 的新 Pod，因为它们违反了所在命名空间的 Pod 安全级别。
    [parameter] API 服务器会拒绝 { $objects } 的新 Pod，因为某个准入策略需要它的参数 { $missing_object }。
    [limit-range] API 服务器会拒绝 { $objects } 的新 Pod，因为配额要求设置资源请求或限制，而它们原本由 { $missing_object } 提供。
    [bounds] API 服务器会拒绝 { $objects } 的新 Pod，因为它们的资源请求或限制不符合 LimitRange。
   *[quota] API 服务器会拒绝 { $objects } 的新 Pod，因为它们缺少配额要求的资源请求或限制。
    }
outage_workload_fails = { $reason ->
    [job-fails] { $object } 将失败，因为失去 Pod 会被计为一次失败。
   *[no-ready-pod] { $object } 将没有任何就绪的 Pod。
}
outage_missing_reference = { $objects } 仍引用 { $missing_object }，{ $is_deleted ->
    [yes] 而它将被删除
   *[no] 而输入中没有该对象
}。{ $reason ->
    [pods-refused] API 服务器会拒绝新建的 Pod。
    [pods-unschedulable] 新建的 Pod 将保持 Pending。
    [image-pull] 新建的 Pod 可能无法拉取镜像。
    [no-provisioning] 该类的卷将无法再制备或扩容。
    [no-dns] 这些 Pod 将失去 DNS 名称。
    [pod-cannot-restart] 容器会继续运行，但可能无法再次启动。
    [no-identity] API 服务器将不再接受该 Pod 的令牌。
    [no-backend] 发往该 Service 的请求会失败。
    [no-certificate] 这些主机名会失去证书。
   *[pods-cannot-start] 运行中的 Pod 不受影响，但新建的 Pod 无法启动。
}

outage_created_count_with_unready = { $count }（{ $unready_count } 个 Pod 无法就绪）
outage_node_unresponsive = 新建的 { $object } 将保持 Pending：它被分配到的节点上 kubelet 没有响应。
outage_no_room = 新的 { $object } 保持 Pending：它可用的节点都无法满足其资源请求。
outage_spread = 新的 { $object } 保持 Pending：在每个有空间的节点上，它都会违反自己的拓扑分布约束。
outage_pod_rules = 新的 { $object } 保持 Pending：必需的 Pod 亲和性或主机端口使它无法使用任何有空间的节点。
outage_anti_affinity = 新的 { $object } 保持 Pending：必需的反亲和性使它无法使用任何本可使用的节点。
outage_volume_attached = 新的 { $object } 无法启动：它的 ReadWriteOnce 卷仍挂接在已宕机的节点上。旧 Pod 被移除 6 分钟后卷才会分离；如果该节点被标记为停止服务，则立即分离。
outage_volume_unreachable = 新建的 { $object } 将保持 Pending：剩余的合适节点都不满足其卷的节点亲和性。
outage_configuration_missing = 新建的 { $object } 无法启动：它需要的 ConfigMap 或 Secret 将被删除或不存在。
outage_configuration_assumed = 新建的 Pod 需要 { $object }，而输入中没有该对象。假定它存在；否则该 Pod 无法启动。
outage_template_unready = 同一模板的现有 Pod 均未就绪，因此假设新建的 { $object } 也无法就绪。

outage_volume_on_deleted_node = { $object } 的数据存放在被删除的节点上。除非该节点恢复，否则数据无法访问；若机器被移除，数据将丢失。
outage_volume_may_be_local = 被删除节点上的 Pod 使用了 { $object }，而输入中没有它的卷。若该卷是本地卷，其数据就在该节点上。
outage_operator_may_delete_claim = Operator 可能删除 { $object } 及其数据：某个被删除的对象带有名称涉及申领的 finalizer。
## Services

service_state = { $state ->
    [interrupted] { $service } 约有 { $duration } 没有就绪的 Pod。
    [possibly-down] { $service } 失去最后一个就绪的 Pod，能否得到新的 Pod 不在模拟范围内。
    [deleted] { $service } 被删除，而它的 Pod 仍在运行，因此客户端无法访问这些 Pod。
    [removed-with-pods] { $service } 连同它的 Pod 一起被移除。
    [unrouted] 删除 { $routes } 会切断 { $service } 的入口，而它的 Pod 仍在运行。
   *[down] { $service } 不可用：它不再有就绪的 Pod。
    }
service_with_routes = { $state ->
    [unrouted] { $sentence }
    [interrupted] { $sentence }在此期间，经过 { $routes } 的请求会失败。
   *[other] { $sentence }经过 { $routes } 的请求随后会失败。
    }
service_with_hosts = { $state ->
    [unrouted] { $sentence }发往 { $hosts } 的请求随后会失败。
    [interrupted] { $sentence }在此期间，发往 { $hosts } 的请求会失败。
   *[other] { $sentence }发往 { $hosts } 的请求随后会失败（{ $routes }）。
    }
service_interrupted = 暂时中断
service_removed = 连同 Pod 一起移除
service_assumption = 中断时长取自模拟：新 Pod 在分配到节点 2 秒后就绪。请加上你的 Pod 启动所需的时间。
outage_conditional = 预计 { $source } 会重新创建 { $secret }。否则：{ $outage }
outage_claim_unavailable = 新的 { $object } 一直处于 Pending：它的某个 PVC 已不存在或正在终止。
outage_only_node_cordoned = 新 Pod 一直处于 Pending：唯一的节点已被封锁。
outage_all_nodes_cordoned = 新 Pod 一直处于 Pending：所有节点都已被封锁。
