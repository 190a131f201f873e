kubectl_supported_commands = 模拟支持以下命令：
kubectl_unsupported = 此处不支持 { $feature }。
kubectl_command_too_long = 命令最多只能有 { $limit } 字节。
kubectl_unclosed_quote = 命令中有未闭合的引号，或以反斜杠结尾。
kubectl_unsupported_shell_syntax = 此提示符不是 shell。请只输入一条命令，不要使用管道或重定向。
kubectl_invalid_selector = 选择算符的第 { $column } 列无效。示例：app=web、'tier in (a,b)'。
kubectl_truncated = 共 { $count } 个对象，仅显示前 { $limit } 个。请用 -n、-l 或名称缩小范围。
kubectl_too_many_objects = 一条命令最多更改 { $limit } 个对象，而此命令选中了 { $count } 个。请用 -l 或名称缩小范围。
kubectl_only_simulated_fields = 仅显示模拟所保留的字段。
kubectl_description_incomplete = 此描述省略了部分字段。要查看全部字段，请使用 get -o yaml。
kubectl_delete_does_not_wait = 删除已开始。真实的 kubectl 会在此等待删除完成。
kubectl_patch_invalid_json = 补丁必须是用单引号括起的 JSON：{ $detail }。
kubectl_patch_wrong_value_type = { $field } 的值类型有误，因此未应用此补丁。
kubectl_max_replicas = 此提示符最多可扩容到 { $limit } 个副本。
kubectl_simulation_stopped = 模拟已停止，不再接受请求。请重新开始。
kubectl_rollout_not_simulated = 未模拟对 { $object } 执行 kubectl { $command }。它必须是 Deployment，其控制器正在运行，且输入中包含它的 spec、ReplicaSet 和 Pod。
kubectl_template_not_kept = 转储中的 Pod 模板不会被保留。因此不会检查容器名称，真实集群也会给新的 ReplicaSet 取另一个名称。
kubectl_events_dropped = 仅保留最新的事件，更早的 { $count } 个已被丢弃。
kubectl_input_events = 输入中的事件只保留了元数据。
kubectl_sort_field_missing = 在模拟所保留的字段中，所选对象的 { $path } 都不是字符串或整数。请使用 .metadata.name 这样以点分隔的路径。
kubectl_no_files = 此提示符没有文件。只有课程的挑战才能提供文件。
kubectl_available_files = 可以使用这些文件：{ $files }。
kubectl_drain_waits = kubectl 仍在等待。消除原因后，排空会继续。
kubectl_drain_retries_omitted = 后续的重试没有显示。
kubectl_jsonpath_unsupported = JSONPath 模板在第 { $column } 列无效或不受支持。请将模板放在单引号中。花括号内可以使用 .field、表示名称中句点的 \.、[0]、[*]、[?(@.a=="b")]（也可以使用 != 或只写路径）、带引号的文本、range 和 end。
kubectl_jsonpath_not_a_list = JSONPath 模板对不是列表的值使用了索引或过滤器。请用 -o json 检查路径。
kubectl_jsonpath_output_too_long = 模板的输出超过 { $limit } 字节。请减少所选的对象或字段。
