### What was skipped and assumed when manifests were opened.

import_helm = 这些文件含有 Helm chart，其模板必须渲染后才能使用。
import_kustomize = 这些文件含有 Kustomize 的输入，其中的补丁和设置在这里不会生效。
import_template = 这些文件含有模板（例如 Helm chart 的模板），必须渲染后才能使用。
import_unrendered =
    { $is_packed ->
        [yes] { $cause }请解压归档文件，渲染你实际部署的文件夹，并改用它的输出：
       *[no] { $cause }请渲染你实际部署的文件夹，并改用它的输出：
    }
import_too_many_pods = 清单要求的 Pod 超过了 { $max } 个。请一次只打开一个应用，或使用集群的转储。
import_too_large = 清单超过了 { $max } MiB。请一次只打开一个应用，或去掉其中的 CustomResourceDefinition。
import_skipped = { $place }：已跳过 { $object }。{ $cause }
import_refused = { $place }：{ $object } 无效。{ $cause }
import_idle = { $object } 无法按所写的内容运行。{ $cause }
import_unnamed = 一个对象
import_missing = 它没有 { $field }。请添加该字段，或检查它的缩进。
import_not_text = 字段 { $field } 需要文本，却写成了数字或布尔值。请给该值加上引号。
import_not_quantity = 字段 { $field } 中有一个值不是 500m 或 1Gi 这样的数量。请更正该值，或填入其中的变量。
import_not_base64 = 字段 { $field } 没有用 base64 编码。请对该值编码，或把它移到 stringData。
import_invalid = 字段 { $field } 的值类型或格式不对。请检查缩进和引号，并填入其中的变量。
import_too_many_replicas = 它的副本数超过了模拟的上限 { $max }。请调低 spec.replicas。
import_misspelled_kind = Kubernetes 的这个 apiVersion 中没有这种 kind。你是想写 { $meant } 吗？
import_unknown_kind = Kubernetes 的这个 apiVersion 中没有这种 kind。请检查这两个字段的拼写。
import_duplicate = { $object } 被定义了两次。采用的是 { $used } 的定义，{ $ignored } 的定义被忽略。如果它们属于不同的环境，请一次只打开一个。
import_reference =
    { $is_chart ->
        [yes] { $place }：{ $object } 会安装一个 Helm chart，其中的工作负载没有被模拟。请用 `helm template` 渲染该 chart，并改为打开其输出。
       *[no] { $place }：{ $object } 会部署某个仓库中的清单。只有包含在这些文件中的清单才会被模拟。
    }
import_unserved_budget = { $object } 起不到任何保护作用，已被略去。Kubernetes 从 1.25 起不再提供 policy/v1beta1，请改用 policy/v1。
import_dump_nodes =
    { $unused ->
        [0] 清单运行在转储中的 { $nodes } 个就绪节点上，这些节点起初是空的。
       *[other] 清单运行在转储中的 { $nodes } 个就绪节点上，这些节点起初是空的。转储中的其他 { $unused } 个对象没有被使用。要查看它们，请单独打开转储。
    }
import_dump_without_nodes = 这些文件中的转储没有就绪的节点，因此其中的 { $count } 个对象没有被使用。要让清单运行在你的节点上，请把它们和 `kubectl get nodes -o yaml` 的输出一起打开。
import_exported = 有 { $count } 个对象是从集群导出的，其中包括 { $object }。它们会去掉状态，作为清单应用。
import_dump = 输入被当作集群的转储读取，因为 { $file } 中的 { $object } 带有 metadata.{ $field }。要把对象作为清单应用，请删除它们的 uid、resourceVersion 和时间戳。
import_dump_by_uids = 输入被当作集群的转储读取，因为每个对象都带有 metadata.uid。要把对象作为清单应用，请删除该字段。
import_invalid_record = 字段“imported”已损坏。它是 kubeloupe 在打开清单时写入的，请删除它，或重新打开清单。

## Assumptions

assumed_note = 已假设：{ $statement }{ $reason }
assumed_note_off = 不再假设：{ $statement }{ $reason }
assumed_object = { $object } 存在。
assumed_keys = { $object } 存在，并有 { $count } 个键：{ $keys }。
assumed_storage = { $object } 存在，访问模式为 { $mode }。
assumed_namespace_off = 没有它，其中的 { $count } 个对象无法创建，已被略去。
assumed_target_namespace = 没有写命名空间的对象位于 { $name }。
assumed_target_namespace_reason = 这适用于 { $objects }。
assumed_replicas = { $workload } 有 { $count } 个副本。
assumed_replicas_reason = 这是 { $autoscaler } 的最小值。这里不模拟指标，因此它不会再增加副本。
assumed_claim_class = { $claim } 使用它所指定的卷的存储类。
assumed_claim_class_reason = 它没有写存储类，而默认存储类会使它无法绑定。
assumed_hook = { $object } 没有被安装。
assumed_hook_reason = Helm 只为钩子 { $events } 创建它。
assumed_no_hooks_title = 略去的 Helm 钩子
assumed_zone = 集群有可用区 { $name }。
assumed_label = 节点带有标签 { $label }。
assumed_resource = 已调整节点的规格，使其在一个可用区发生故障后仍有足够的 { $name }。
assumed_count = 已增加节点，使其在一个可用区发生故障后仍能容纳这些 Pod。
assumed_count_title = 更多节点
assumed_needed_by = 有 { $count } 个对象需要这一项：{ $objects }。

## Workloads that do not start

unstarted_workload = { $object } 开始时，{ $wanted } 个 Pod 中有 { $ready } 个就绪。{ $cause }
unstarted_pending = { $cause }请修改它的清单，或补上它需要的东西。
import_lack_cause = { $cause }在场景中添加 `assume: true`，即可补上其对象所引用但缺少的内容。
import_lack = { $object } 无法启动。{ $cause }
unstarted_containers = 有 Pod 仍在运行 Init 容器、其容器会退出，或在等待就绪门控。请在命令行中输入 `kubectl describe pods` 查看是哪一种。
unstarted_not_created = 它的控制器还没有创建其余的 Pod。请在命令行中输入 `kubectl get events`，查看它们是否被拒绝。
