note_duplicates = 输入中有重复的 { $objects }，已使用最新的副本。
note_recreated = 输入中的 { $objects } 有多个不同的 uid，已使用最近创建的对象。
note_shared_uid = 这些对象没有各自独有的 UID：{ $objects }。要么是聚合 API 重复使用了 UID，这可能使垃圾收集器无法删除对象；要么是输入已被匿名化，因此无法核实属主。
note_uid_generated = 已为 { $objects } 生成缺失的 uid。
note_owner_without_uid = { $objects } 的属主引用没有 uid，按类型和名称也找不到属主，因此生成了一个 uid。
note_owner_guessed = { $objects } 的属主引用没有 uid，因此按类型和名称匹配了属主。
note_uid_from_references = { $objects } 缺少 uid，已采用其依赖对象的属主引用中的 uid。
note_namespace_assumed = { $objects } 未设置命名空间，因此使用 `{ $namespace }`。
note_namespace_dropped = { $objects } 的类型是集群作用域的，因此忽略其命名空间。
note_api_version_assumed = { $objects } 缺少 apiVersion，已根据其类型推断。
note_kind_assumed = 输入中没有 { $kind } 的 CRD。假定该类型以 { $resource }（{ $scope }）提供。
note_namespaced = 命名空间作用域
note_cluster_scoped = 集群作用域
note_version_assumed = { $version } { $kind } 不是此 Kubernetes 版本的内置类型，假定 API 服务器提供它。
note_duplicate_key = 键 `{ $key }` 重复。与 kubectl 一样，重复的键以最后一个值为准。
note_duplicate_keys_more = 另有 { $count } 个文件含有重复的键。
note_implied_controllers = 这个文件没有版本行，但含有 `snapshot`、`authored` 或 `resume`，因此按 `v1` 读取，只运行垃圾收集器、命名空间控制器和 kubelet。要运行所有控制器，请添加 `kubeloupe: v2`。
note_watch_events = 已重放 watch 事件。每个对象取其最后的状态，已删除的对象不计入。
note_from_graph = { $place }：从垃圾收集器的图中读取了 { $count } 个对象。该图不含 finalizer、标签、宽限期、blockOwnerDeletion（假定为 false），也不含既无属主又无依赖对象的对象。已跳过 { $unobserved } 个垃圾收集器尚未观察到的属主。
note_doubtful_edges = 指向缺失属主的 { $count } 个引用可能有误，因为该图可能混淆该属主与其依赖对象。

note_skipped = 已跳过 { $place }：{ $reason }。
note_skipped_more = 已跳过 { $place } 及该文件中的另外 { $count } 项：{ $reason }。
note_skipped_scalar = 它是标量值，不是对象
note_skipped_list = 列表中没有对象
note_skipped_no_kind = 缺少 kind
note_skipped_no_api_version = 缺少 apiVersion
note_skipped_no_name = 缺少名称
note_more_skipped = 另跳过了 { $count } 项不是 Kubernetes 对象的内容。
note_file_skipped = 已跳过 { $error }
note_files_skipped = 已跳过 { $count } 个文件（包括 { $first }）：{ $reason }。
note_skipped_extension = 扩展名不是 JSON 或 YAML
note_skipped_link = 不跟随链接
note_skipped_special = 只读取普通文件
note_skipped_unreadable = 没有读取权限
note_files_skipped_more = 另跳过了 { $count } 个文件。使用 --json 可查看完整列表。
note_unrecognized_text_skipped = { $place }：跳过了 { $count } 行无法识别的文本。
note_logs_skipped = { $place }：跳过了 { $count } 行 kubectl 消息或日志。

note_assumed_cluster = 输入是清单，因此其集群是假定的：它们单独运行在合适的 Node 上，它们引用的对象都存在，除非清单另有说明，卷的回收策略为 Delete。
note_manifests = 警告：输入是清单，而不是集群的转储，因此缺少控制器会创建的 Pod 和其他对象。{ $advice }
note_manifests_advice = 要把它应用到空集群，请在应用中打开它，或在同一文件夹中编写一个含有 `files: [FILE]` 这一行的场景。用于 `kubeloupe run` 时，请再添加所需的 `actions`。用于 `kubeloupe figure` 时，请再添加一行，例如 `steps: [kubectl: kubectl delete KIND/NAME -n NAMESPACE]`。
note_incomplete_input = 警告：输入不完整。此结果仅涵盖已读取的对象，看似缺失的属主可能实际存在。
note_request_failed = 有请求失败，因此可能缺少对象：{ $message }
note_pages_missing = 缺少此列表的后续分页。请运行 `kubectl get KIND -o json`，它会读取所有分页。
note_objects_missing = 这只是较长列表中的一页，还缺少 { $count } 个对象。请运行 `kubectl get KIND -o json`，它会读取所有分页。
note_archive_end_missing = tar 归档没有结束标记，因此可能缺少文件。请重新复制或下载。
note_logs_end_missing = 文件在容器日志中间结束，因此可能缺少后续对象。请重新导出。
note_incomplete_discovery = { $place }：kubectl 无法列出 { $groups }，因此可能缺少对象，且命名空间无法完成删除。
note_api_service_unavailable = APIService { $name } 不可用（{ $reason }）：API 发现失败，命名空间无法完成删除。
note_discovery_failure_reported = { $namespace } 的状况报告 API 发现失败。请将 APIService 加入输入以便确认。
note_resource_not_listed = 无法列举 { $resource }：{ $reason }。结果不包含这些对象。
note_not_listed_unauthorized = 身份认证失败（401）
note_not_listed_forbidden = 没有访问权限（403）
note_not_listed_not_found = 找不到该资源（404）
note_not_listed_metadata_only_unsupported = 服务器不支持仅获取元数据的请求（406）
note_not_listed_continue_token_expired = continue 令牌已过期（410）
note_not_listed_status = 服务器返回状态码 { $status }
note_not_listed_unreachable = 服务器没有响应
note_not_listed_unreadable = 响应不是对象列表
note_one_namespace_read = 只读取了命名空间 { $namespace }。已跳过其他命名空间和 { $count } 种集群作用域的资源，并假定其中的属主存在。
note_events_not_read = 未读取 Event，因为垃圾收集器会忽略它们。
note_pods_assumed_running = 只读取了 { $count } 个 Pod 的元数据。假定它们正在运行，宽限期为 30 秒。

note_simulated_version_differs = 集群的版本是 { $version }；按 1.{ $minor } 模拟。
note_action_rejected = API 服务器在 { $time } 拒绝了 { $request }（{ $status }，{ $rule }）：{ $message }。
note_result_truncated = 结果已截断，省略了 { $requests } 个请求、{ $events } 个事件、{ $steps } 个跟踪步骤以及 { $changes } 项节点和可用区变更。
note_controller_without_pods = 模拟的 { $name } 控制器只管理 ControllerRevision，不创建 Pod。
note_taint_race = 在 { $time }，节点 { $node } 恰好在驱逐停止之前得到 NoExecute 污点，因为健康检查先把故障节点放入队列，然后才降低速率。这是一场竞态（ND-4）：通常会有一个节点通过，它可以是队列中的任何一个。将 nodes.taintDuringPass 设为 false 可模拟另一种结果。
note_avoided_taint = 在 { $time }，可用区 { $zone } 的驱逐恰好在排队的节点被添加污点之前停止。在真实集群中，通常会有一个节点先得到 NoExecute 污点，其 Pod 随后被驱逐（ND-4）。将 nodes.taintDuringPass 设为 true 可模拟该顺序。
note_flag_without_effect = 参数 { $name } 不起作用，因为未模拟其控制器。
note_older_minor = Kubernetes 1.{ $minor } 早于已验证的版本（1.29 及更高版本）。它按 1.29 模拟，只保留少数自身的行为，因此结果可能不准确。
note_switch_without_effect = 开关 { $name } 不起作用，因为未模拟该行为。
note_gate_without_effect = 特性门控 { $name } 对模拟没有影响。
note_field_not_simulated = 对 { $kind } 的 { $field } 所做的更改已保存，但此模拟中没有控制器对其作出反应。真实集群可能会作出反应。
note_field_ignored = API 服务器会忽略此请求中 { $kind } 的 { $field }。该字段只能通过 { $subresource } 子资源更改。
note_field_outside_status = 对 { $kind } 的 status 子资源执行 patch 时，API 服务器会忽略 { $field }。
note_invalid_fields = API 服务器会拒绝 { $object }：{ $cause }。这里仍会模拟它。请检查拼写和缩进。
note_uncovered_fields = 此模拟不会处理 { $object } 中的 { $fields }。真实集群会处理，因此结果可能不同。
note_object_refused = API 服务器会拒绝 { $object }：{ $cause }。它按你写的样子保留，但在修正之前不会创建任何对象。
note_idle_deployment_with_pods = { $object } 处于闲置状态，既不替换也不添加 Pod。Deployment 不直接拥有 Pod，请在它和它的 Pod 之间加一个 ReplicaSet。
note_idle_several_replica_sets = { $object } 处于闲置状态，不会扩缩它的 ReplicaSet。稳定时，Deployment 只有一个 ReplicaSet 拥有 Pod，请移除其他 ReplicaSet 的 Pod。
note_idle_pod_names = { $object } 处于闲置状态，既不替换也不添加 Pod。请用它的名称加连续的编号为 Pod 命名，例如 db-0 和 db-1。
note_idle_daemon_set = { $object } 处于闲置状态，既不替换也不添加 Pod。DaemonSet 在每个 Node 上运行一个 Pod，请为它的每个 Pod 添加一个 Node。
note_idle_pod_labels = { $object } 处于闲置状态，既不替换也不添加 Pod。它有一个 Pod 的标签不被它选中，请为它的所有 Pod 设置相同的“app”标签。
note_approximated_name = 名称 { $name } 由较早的版本生成，无法确定它对应哪个 Pod。该名称现在表示 { $reference }，其中的数字是该工作负载的 Pod 按创建顺序的编号。在文件中，可以用这种写法自行指定 Pod。
note_preemption = 有 Pod 缺少空间，而优先级更低的 Pod 正在运行。真实的调度器可能会抢占它们，这里不模拟抢占。
note_repeated_evictions = NoExecute 污点会驱逐某个 Pod 的每个替代 Pod，真实集群会不断地替换它。模拟在三轮之后停止驱逐它，直到污点发生变化或你执行操作。
note_removed_api_version = 真实集群会拒绝 { $object }，因为它不再提供 { $version }。请改用 apps/v1，该版本要求有 spec.selector。
note_gap = { $gap ->
    [absent] 转储没有表明存在哪些 { $kind } 对象，因此没有 Pod 会等待它们。在真实集群中，Pod 可能会等待。请把该类别加入转储。
    [command] 转储不保留 Job 的命令，因此它的 Pod 会一直运行。在真实集群中，它们会结束。
    [hash] 转储不保留 ControllerRevision 的模板。其中一个以这个 { $kind } 的模板哈希命名，因此假定它包含该模板。
    [incomplete] 转储中有一个 { $kind } 缺少 spec 或部分 Pod，因此它在这里不会创建 Pod。在真实集群中，它可能会创建。
    [pending] 转储没有表明某个 Pod 为何处于 Pending，因此它保持 Pending。在真实集群中，这次更改可能让它启动。
    [revision] 转储不保留 ControllerRevision 的模板，而且其中没有一个以这个 { $kind } 的模板哈希命名。因此它会得到新的修订版本，并可能替换它收养的 Pod。如果模板相同，真实集群会保留这些 Pod。
    [security] 该命名空间强制执行 Pod 安全标准，而这里只模拟了其中一部分。真实集群可能拒绝更多 Pod。
    [users] 转储可能缺少使用这个 PVC 的 Pod，因此它继续受到保护。如果没有 Pod 使用它，真实集群会将其移除。
   *[policy] 转储中有一个未被完整模拟的 { $kind }。在真实集群中，它可能拒绝或改变这次更改。
    }
note_unselected_controller = { $object } 不会得到 Pod，因为它的控制器没有运行。请把 { $controller } 加入所选的控制器。
