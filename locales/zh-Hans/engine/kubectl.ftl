kubectl_supported_commands = 模拟支持以下命令：
kubectl_unsupported = 此处不支持 { $feature }。
kubectl_command_too_long = 命令最多只能有 { $limit } 字节。
kubectl_unclosed_quote = 命令中有未闭合的引号，或以反斜杠结尾。
kubectl_unsupported_shell_syntax = 此提示符不是 shell。请只输入一条命令，不要使用管道或重定向。
kubectl_invalid_selector = 选择算符的第 { $column } 列无效。示例：app=web、'tier in (a,b)'。
kubectl_truncated = 共 { $count } 个对象，仅显示前 { $limit } 个。请用 -n、-l 或名称缩小范围。
kubectl_too_many_objects = 一条命令最多更改 { $limit } 个对象，而此命令选中了 { $count } 个。请用 -l 或名称缩小范围。
kubectl_only_simulated_fields = 仅显示模拟所保留的字段。
kubectl_delete_does_not_wait = 删除已开始。真实的 kubectl 会在此等待删除完成。
kubectl_patch_invalid_json = 补丁必须是用单引号括起的 JSON：{ $detail }。
kubectl_patch_unsupported_field = 未模拟对 { $field } 的更改，因此未应用此补丁。此对象可修改的字段：{ $supported_fields }。
kubectl_patch_wrong_value_type = { $field } 的值类型有误，因此未应用此补丁。
kubectl_namespace_finalizers_ignored = API 服务器会忽略补丁中的此字段：Namespace 的 spec.finalizers 只能通过 finalize 子资源更改。
kubectl_not_scalable = 未模拟 { $object } 的扩缩。它必须是 Deployment、ReplicaSet 或 StatefulSet，其控制器正在运行，且输入中包含它的 spec 和 Pod。
kubectl_max_replicas = 此提示符最多可扩容到 { $limit } 个副本。
kubectl_simulation_stopped = 模拟已停止，不再接受请求。请重新开始。
kubectl_patch_too_many_copies = 一个补丁最多只能有 { $limit } 个 copy 操作。
