help_program =
    { $program } 模拟 Kubernetes 控制器并解释其行为。

    命令：
    { $commands }

    运行 `{ $program } COMMAND --help` 查看命令的选项，运行 `{ $program } --version` 查看版本。

    { $input }
    退出码：0 表示成功；1 表示发现问题、结果不符合预期或满足 --fail-on 条件；2 表示出错。

help_options = 选项：
help_file_input = 输入为 JSON 或 YAML，可以放在 gzip、tar 或 zip 文件中。用 - 表示标准输入。
help_live_input = 通过 kubectl 读取集群，且只发送 GET 请求。要读取文件，请使用 kubeloupe。
dump_details =
    DUMP 是 kubectl 的 JSON 或 YAML 输出、包含这类文件的目录、tar 或 zip 归档，或 -（标准输入）；支持 gzip。
    跳过的文件会在报告中列出。以下命令涵盖内置控制器所需的资源，请再加上你的定制资源：

      { $command }

    DUMP 也可以是清单，此时它们运行在假定的 Node 上，Node 的名称形如 zone-a-01。
    未指定 -n 时包含所有命名空间。未指定 --kubernetes 时根据转储文件推断版本。
    要直接读取集群，请使用 kubectl loupe。

option_zones_namespace = 只读取此命名空间的工作负载（默认：所有命名空间）
live_zones_details =
    插件不接受 FILE。它读取集群的 Node、工作负载、Pod、存储、Service、预算、自动扩缩器和 Webhook 配置，且只发送 GET 请求。
live_details =
    默认使用当前上下文的命名空间。删除可能影响其他命名空间，因此会读取整个集群，且只发送 GET 请求。
    权限不足时只读取该命名空间，并列出无权读取的资源。

    对于 Secret 只请求元数据。客户端的 kubectl apply 会把 Secret 数据复制到注解中，API 服务器会随元数据
    发送该注解，kubeloupe 收到后将其丢弃。使用 --skip-secrets 可以避免这一传输。

forecast_summary = 预测删除操作会导致哪些对象被删除、重建或卡住。不会实际删除任何对象。
forecast_details =
    删除目标的写法与 kubectl delete 相同，按给出的顺序删除。

      deploy/web svc/web -n shop
      deploy web api -n shop
      deployment.apps/shop/web
      all,pvc -l 'app=web,tier in (cache,db)'
      -f manifest.yaml
      -f release.yaml --helm-uninstall -n shop

    未指定 --cascade 时对比所有级联删除策略。kubectl delete 使用 background；default 表示不带策略的
    DELETE 请求，由 API 服务器按对象类别选择策略。

    每个对象有一种结果：
      ✕ 被删除
      + 由控制器创建
      ◆ 失去全部属主而被孤立，或失去部分属主
      ~ 被修改，例如被收养或释放
      ■ 卡在 Terminating 状态
      ◐ 模拟结束时仍在删除中
      ● 因为还有其他属主而保留
      ▲ 所有属主都无法解析，但不会被收集
      · 不受影响，不会列出

    { $input }

    退出码 1 表示在某个模拟的策略下满足了 --fail-on 条件：
      unsafe         结论不是“未发现危害”；在 CI 中请使用此条件
      data-loss      有卷或外部数据被销毁，或某个 PVC 的数据面临风险
      stuck          有对象卡在 Terminating 状态，或在等待 Operator 移除 Finalizer
      outage         某个 Service、主机名或工作负载停止工作，或某个 Job 失败
      interruption   某个 Service 暂时没有就绪的 Pod；unsafe 不包含此项
      not-simulated  有可能改变结果的内容既未模拟，也未被接受

diagnose_summary = 查找删除卡住、Pod 滞留在故障节点上、上线停滞以及属主引用无效的根本原因。
diagnose_details =
    诊断结果按根本原因分组。每个原因依次列出用于确认的只读命令、修复方法和强制手段。
    修复方法都经过模拟，并列出会连带删除的对象。kubeloupe 不会替你执行任何命令。可能的结果：
      ■ 对象已经或将要处于 Terminating 状态，且没有控制器会移除它
      ✕ 控制器即将删除该对象
      ◐ 删除正在进行
      ▲ 所有属主都无法解析，但对象不会被收集
      ◆ 对象保留，但会失去一个属主
      ● 对象保留在故障节点上、处于停滞的上线中，或带有无效的引用
      ? 无法验证：输入缺少诊断结果中指出的对象

    { $input }

    退出码 1 表示存在“无法验证”以外的诊断结果。输入中没有对象时，退出码为 2。

run_summary = 运行场景文件并检查结果是否符合预期。
run_details =
    每个场景输出一行 JSON，包含各对象的结果及原因、API 调用、事件，以及 `expect` 中各项检查的结果。
    在终端中默认输出摘要，除非指定了 --json。

    对于课程，还会检查讲解、给出预测题的答案，并运行挑战的各个解法。
    对于 Markdown 页面（.md、.mdx 或 .markdown），会检查每个 `kubeloupe` 围栏代码块，并报告页面中的行号。

    指定 --explore 时，会尝试挑战中操作与等待的每一种短序列，或各项设置的每一种组合，并列出不同的解法和死局。
    此时退出码 1 表示没有找到解法。

    对于谜题，只检查其程序能否出错、各个修复是否成立，以及错误的修复是否失败。
    JSON 中的检查结果位于 `puzzle` 下，--trace 会附上每次运行的 API 请求。

    命令行选项会覆盖场景中的设置。指定目录时，运行其中所有 *.scenario.yaml 和 *.scenario.json 文件。

graph_summary = 以 DOT 格式输出转储文件的属主关系图，或将其与运行中的垃圾收集器的图进行对比。
graph_details =
    DUMP 与 `kubeloupe forecast` 的输入相同。输出的是垃圾收集器完成缓存同步后的图。

    GRAPH 是 kube-controller-manager 调试端点的输出：
      kubectl get --raw /api/v1/namespaces/kube-system/pods/https:NAME:10257/proxy/debug/controllers/garbage-collector-controller/graph

    --compare 列出不一致的节点、边和标志。退出码 1 表示存在差异。
    属主缺失时，该端点可能输出错误的边。--compare 会忽略这些边，--form upstream 会重现它们。

hash_summary = 计算 pod-template-hash，并查找哪些 Kubernetes 版本会生成 ReplicaSet 上的标签。
hash_details =
    FILE 是清单、`kubectl get deploy,rs,ds,sts` 的 JSON 或 YAML 输出、包含这类文件的目录、tar 或 zip 归档，或 -（标准输入）。
    清单会先补上 API 服务器的默认值；来自集群的对象按原样计算哈希。

    --kubernetes all 显示 1.8 起各版本的哈希，相同的值归为一组。对于 ReplicaSet，报告会列出能够重现其标签的
    版本和 collisionCount。

    --explain 显示的内容取决于输入：
      转储文件          每个 Deployment 的相邻 ReplicaSet 之间变化的字段
      一个模板          每个字段在哈希输入文本中对应的部分
      两个模板          导致哈希不同的字段
      --kubernetes all  Kubernetes 版本之间的变化
    文本和 JSON 输出会显示环境变量的值，Markdown 会将其隐藏。

    --find-collision 查找镜像不同但哈希相同的模板，并显示两个 ReplicaSet 的名称。
    --encode 和 --decode 不需要文件。

    退出码 1 表示没有版本能重现某个 ReplicaSet 的标签。退出码 2 表示无法计算某个模板的哈希。
    如果 FILE 中的节点表明集群比所有受支持的版本都新，这样的标签会报告为未检查。

versions_summary = 列出各 Kubernetes 版本之间控制器行为的差异。
versions_details =
    不带参数时，按名称列出所有随版本变化的行为。向其他命令传入 --switch NAME=on|off，可以在任意版本中开关某个行为。
    1.38 起新增的行为只由版本决定。

    指定两个版本（如 1.33 1.37）时，列出从前者到后者的变化。影响对象存留的变化排在前面，
    只影响请求、事件或消息的变化排在后面。

explain_summary = 解释规则编号，例如 GC-39。
explain_details =
    输出规则的标题、说明及其在 Kubernetes 源码中的位置。编号不区分大小写。
    未指定编号时列出所有规则。

option_lang = 报告、帮助和错误信息的语言（默认：en）
option_output = 输出格式（默认：text）
option_json = 输出 JSON
option_markdown = 输出 Markdown
option_kubernetes = 要模拟的 Kubernetes 版本
option_switch = 覆盖 `kubeloupe versions` 列出的某个行为；可重复指定
option_feature_gate = 设置特性门控；可重复指定
option_controllers = 要模拟的控制器（默认："*"，即全部）
option_now = 转储的时间，RFC 3339 格式（默认：其中最新的时间戳）
option_context = kubeconfig 上下文
option_kubeconfig = kubeconfig 文件
option_as = 要伪装的用户
option_as_group = 要伪装的用户组；可重复指定
option_skip_secrets = 不读取 Secret
option_delete = 要删除的对象；可重复指定
option_all = 选择指定种类的所有对象
option_passed_to_kubectl = 传递给 kubectl
option_selector = 按标签选择：=、==、!=、in、notin、<、>、KEY、!KEY
option_filename = 清单、清单目录、kubectl apply --prune --dry-run 的输出或 -；可重复指定
option_recursive = 同时搜索 -f 的子目录
option_kustomize = 删除 kubectl kustomize 从该目录构建的对象
option_no_effect = 与 kubectl 一样可以指定，但不影响预测
option_helm_uninstall = 预测 helm uninstall（它会保留部分对象）；-f 为 helm get manifest 的输出
option_ignore_not_found = 跳过不存在的目标
option_namespace = 未指定命名空间的删除目标和对象所用的命名空间
option_all_namespaces = 在所有命名空间中查找目标
option_cascade = 只模拟这一种级联删除策略
option_fail_on = 使退出码为 1 的条件
option_assume_harmless = 你确定删除后无害的自定义类别
option_drain = 预测 kubectl drain 而不是删除；重复使用可依次腾空多个节点
option_diagnose_namespace = 只报告此命名空间及阻塞其中对象的原因
option_diagnose_all_namespaces = 报告所有命名空间
option_events = 列出课程步骤可以引用的事件
option_explore = 列出课程挑战的解法和死局
option_moves = --explore 的序列最多包含的操作数（默认为 3，或最长正确解法的长度）
option_trace = 在 JSON 或 Markdown 中包含每个步骤及其效果
option_seed = --schedule random 使用的随机种子
option_schedule = 按固定（fair）或随机顺序执行并发的控制器步骤
option_any_files = 允许场景读取其所在目录之外的文件
option_form = upstream 保留垃圾收集器输出的错误边（默认：corrected）
option_compare = 垃圾收集器调试端点输出的 DOT 文件
option_graph_json = 以 JSON 输出对比结果
option_hash_kubernetes = kube-controller-manager 的版本（默认：自动推断，否则为 1.37）
option_collision_count = 覆盖 status.collisionCount
option_explain = 显示修订版本之间的变化，或各字段对哈希的影响
option_find_collision = 查找使用此镜像且与第一个模板哈希相同的模板
option_encode = 将 32 位 FNV 值转换为 pod-template-hash
option_decode = 将 pod-template-hash 转换为 32 位 FNV 值
explain_lesson = 课程“{ $lesson }”讲解了这一点。请在应用中打开 #/learn/{ $lesson }。
option_accept = 你确定无害的限制，写法与报告中一致；末尾的 * 匹配任意文本
option_drain_force = 与 --drain 同用：也驱逐没有控制器的 Pod
option_disable_eviction = 与 --drain 同用：不顾干扰预算直接删除 Pod
option_drain_default = 使用 --drain 时默认开启，除非设为 false
option_grace_period = 与 --drain 同用：替换每个 Pod 的宽限期
option_skip_wait = 与 --drain 同用：不等待 deletionTimestamp 早于这一时长的 Pod
option_timeout = 与 --drain 一起使用时，指 kubectl 何时放弃；对删除没有影响
option_pod_selector = 与 --drain 同用：只驱逐带有这些标签的 Pod
zones_summary = 说明可用区故障和节点升级对每个工作负载的影响、原因，以及应该修改什么。
zones_files_details =
    FILE 包含清单或转储，也可以是文件夹、归档，或表示标准输入的 -：

      helm template . | kubeloupe zones -
      kubectl get all,nodes,pvc,pv,sc,pdb -A -o json | kubeloupe zones -
zones_details =
    依次模拟每个可用区的故障，每个工作负载都会得到它的最坏结果。只有当有规则要求它的 Pod 位于多个可用区时，它才算安全。
    然后依次替换并腾空每个节点。只有当预算能保持至少一个 Pod 就绪时，工作负载才算安全。
    清单在假定的 Node 上运行，它们引用却缺少的其他对象也会被假定存在。

    退出码 1 表示有工作负载满足 --fail-on 的某个条件：
      outage         它持续中断
      interruption   它发生过任意时长的中断
      degraded       它发生过任意时长的中断，或一直缺少 Pod
      not-simulated  无法根据输入判断它的结果
      unsafe         它可能中断、结果未知、从未启动、没有规则要求它跨可用区分布、低于其预算，或依赖假定的节点池或 Node 标签
      upgrade        它阻塞节点升级、可能在升级期间中断，或升级的结果未知

    除最后一个条件外，其余条件都只针对可用区。可能包含工作负载却未被读取的输入总是导致失败。
    Job 和 DaemonSet 只有在从未启动，或 DaemonSet 只在一个可用区运行时才计入。输入中没有工作负载时，退出码为 2。

option_zones = 清单中没有 Node 时，可用区的数量，或它们的名称和大小（默认：3）
option_no_assume = 集群中只有可用区和清单包含的内容
option_patches = 为每个不安全的工作负载模拟一项修改，并输出有效的差异和命令
option_baseline = 之前的 --json 报告；--fail-on 此时只针对新的工作负载和新满足的条件
option_assumptions = 列出结果所依据的假定
option_accept_workload = --fail-on 忽略的工作负载；也可以只写名称，末尾的 * 匹配任意文本
