cli_unknown_command = 未知命令 { $name }。
cli_list_commands = 可用命令：{ $commands }。运行 `{ $program } --help` 查看详情。
cli_did_you_mean = 你是想输入 { $name } 吗？{ $remedy }
cli_unknown_option = { $command } 没有 { $option } 选项。
cli_see_help = 运行 `{ $program } { $command } --help` 查看用法。
cli_unexpected_value = { $option } 不接受参数值。
cli_missing_value = { $option } 需要参数值：{ $option } { $value }。
cli_invalid_value = { $option } 的值 "{ $value }" 无效。
cli_use_choice = 有效值：{ $choices }。
cli_use_integer = 请使用 0 到 { $max } 之间的整数。
cli_use_hash = pod-template-hash 最多有 10 个字符，取自 4 5 6 7 8 9 b c d f。
cli_example = 示例：{ $command }
cli_two_formats = 不能同时输出 { $first } 和 { $second }。
cli_use_one_format = -o、--json 和 --markdown 只能使用一个。
cli_puzzle_option = { $name } 是谜题，--{ $option } 对它不适用。请去掉该选项。
cli_explore_conflict = --explore 不能与 --{ $option } 同时使用。
cli_moves_without_explore = --moves 只适用于 --explore。请加上 --explore。
cli_events_conflict = --events 不能与 --{ $option } 同时使用。
cli_markdown_conflict = --markdown 不能与 --json 同时使用。
cli_json_needs_compare = --json 必须与 --compare GRAPH 一起使用。
cli_missing_dump = { $command } 需要集群对象的转储文件。
cli_create_dump = 请使用 `kubectl loupe { $command }`，或生成转储文件：{ $kubectl } > dump.json
cli_missing_scenario = run 需要场景文件。
cli_missing_template = hash 需要包含 Pod 模板的文件。
cli_missing_target = forecast 需要指定要删除的对象。
cli_add_target = 请添加 KIND/NAME、KIND -l SELECTOR 或 -f FILE。如果目标与某个本地路径同名，请使用 --delete KIND/NAME。
cli_all_with_selector = 不能同时使用 --all 和 --selector
cli_remove_all_or_selector = 请去掉其中一个。
cli_stdin_twice = 转储文件和清单不能都来自标准输入。
cli_save_input = 请将转储内容或清单保存为文件。
cli_kustomize_conflict = -k 不能与 -f 或 -R 同时使用
cli_use_kustomize_or_filename = 请只传入 kustomization 目录或清单中的一种。
cli_uninstall_with_targets = --helm-uninstall 只从 -f 获取目标。
cli_pass_helm_manifest = 请移除其他目标，并将 `helm get manifest RELEASE` 的输出传给 -f。
cli_fail_on = 满足 --fail-on { $condition } 条件。
cli_fail_on_policy = 仅在 --cascade={ $policies } 时满足 --fail-on { $condition } 条件。若只检查 kubectl 的默认策略，请添加 --cascade background。
cli_version_count = versions 需要两个版本号，或者不带参数。
cli_rule_count = explain 最多接受一个规则编号。
cli_unknown_rule = 未知的规则编号 "{ $id }"。
cli_list_rules = 运行 `kubeloupe explain` 列出所有规则。
cli_unexpected_argument = 多余的参数 { $argument }。
cli_use_kubeloupe = 要读取文件，请使用 `kubeloupe { $command } FILE`。
file_is_scenario = { $name } 似乎是场景文件，请尝试 `kubeloupe run { $path }`。
file_is_dump = { $name } 似乎是转储文件，请尝试 `kubeloupe forecast { $path } --delete KIND/NAMESPACE/NAME`。
file_not_found = 找不到文件 { $path }。
file_check_path = 路径相对于当前目录。用 `-` 表示标准输入。
file_denied = 无法读取 { $path }：权限不足。
file_check_permissions = 请检查文件的所有者和权限。
file_unreadable = 无法读取 { $path }：{ $cause }
file_stdout_failed = 无法写入标准输出：{ $cause }
file_too_large = { $path } 超过了 { $max } GiB。
file_reduce_input = 请减少命名空间或资源类型的数量。
file_zip_too_large = zip 归档 { $path } 超过了 { $max } MiB 的上限。
file_extract_archive = 请先解压，再使用解压后的文件夹。
file_empty_folder = { $path } 中没有受支持的文件。
file_name_pattern = 文件名必须匹配 { $pattern }。
file_dump_names = 目录中只读取 .json、.jsonl、.ndjson、.yaml、.yml 和 .dot 文件（可带 .gz）。归档文件请直接指定。
file_too_deep = { $path } 的目录层级超过了 { $max } 层。
file_too_many = 目录中的文件超过了 { $max } 个。
file_use_subfolder = 请只指定包含转储文件的目录。
file_no_manifests = { $path } 中没有清单。
file_use_manifests = 请指定包含 .yaml、.yml 或 .json 文件的目录。
file_outside_folder = 场景引用的 { $name } 不在场景所在的目录中。
file_allow_outside = 请将文件移到场景所在的目录；如果信任该场景，也可以添加 --any-files。
kubectl_timeout = 请求超时
kubectl_get_failed = GET { $path } 失败：{ $cause }。
kubectl_list_failed = 无法列出 { $resource }：API 服务器返回了状态码 { $status }。
kubectl_check_zones_access = 该表格需要 Node 和 Pod。如果你只能列出一个命名空间中的 Pod，请用 -n 指定它。
kubectl_check_connection = 请用 `kubectl cluster-info` 检查连接。
kubectl_not_started = 无法启动 kubectl：{ $cause }。
kubectl_install = 请安装 kubectl 并将其加入 PATH。
kubectl_exited = kubectl { $command } 已退出，退出码为 { $code }。
kubectl_killed = kubectl { $command } 被信号 { $signal } 终止。
kubectl_check_context = 请用 `kubectl config get-contexts` 检查 --context 和 --kubeconfig。
kubectl_check_kustomization = 请检查 kubectl kustomize 能否构建该目录。
progress_discovery = 正在发现 API 资源
progress_listing = 正在读取：{ $done }/{ $total } 种资源，{ $objects } 个对象
progress_reading = 正在读取：{ $percent }%
progress_reading_stream = 正在读取：{ $megabytes } MB
progress_preparing = 正在同步控制器：{ $objects } 个对象，{ $steps } 步
progress_running = 正在模拟：{ $steps } 步
progress_running_at = 正在模拟：{ $steps } 步，{ $time }

## run --explore

explore_sequences =
    { $waits ->
        [0] 已尝试所提供操作的每一种序列，长度最多为 { $moves }。
       *[other] 已尝试所提供操作的每一种序列，长度最多为 { $moves }，每个操作前后最多等待 { $waits } 次。
    }
explore_settings = 已尝试最多更改 { $moves } 项设置的每一种组合。
explore_stopped = 搜索在 { $runs } 次模拟后停止，长度为 { $moves } 的序列尚未试完。
explore_counts = 模拟次数：{ $runs }。不同的状态：{ $states }。在此范围内无法判定：{ $undecided }。
explore_typed_commands = 对于需要输入的命令，只尝试了所列解法中出现的那些。
explore_wins = 解法：{ $count }
explore_dead_ends = 死局：{ $count }
explore_harmful = 插入正确解法中的有害命令：{ $tried }。其中不妨碍通关的命令：{ $count }
explore_columns = 输入 | 结果
explore_start = （起点）
explore_lost = 已无法达成的目标：{ $goals }。
explore_unmet = 未达成：{ $goals }。
explore_removed = 已移除：{ $names }。
explore_terminating = 正在终止：{ $names }。
explore_created = 已创建：{ $names }。
explore_similar = 类似的状态：{ $count }。

## Markdown pages

cli_page_without_blocks = { $name } 中没有 `kubeloupe` 围栏代码块。
cli_page_add_block = 请以 ```kubeloupe 开始一个代码块，或改为指定场景文件。
cli_drain_option = --{ $option } 只适用于腾空。请加上 --drain NODE，或去掉该参数。
cli_missing_manifests = zones 需要清单或转储。
cli_pipe_manifests = 请指定文件或文件夹，或用 - 表示标准输入，例如：helm template . | kubeloupe zones -
cli_use_zones = 请给出一个数量，或给出名称及可选的 Node 数，例如 eu-west-1a=6,eu-west-1b=2。
cli_baseline_alone = 没有 --fail-on 时，--baseline 不起作用。
cli_add_fail_on = 请加上条件，例如 --fail-on unsafe,upgrade。
progress_simulating = 正在模拟：{ $percent }%
cli_not_text = { $name } 已压缩，或者既不是 UTF-8 文本，也不是带字节顺序标记的 UTF-16 文本。请另存为未压缩的 UTF-8。
