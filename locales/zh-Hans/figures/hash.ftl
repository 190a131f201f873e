## Key events

hash_event_start = Deployment 的每个 Pod 模板版本对应一个 ReplicaSet，其名称来自模板的哈希。
hash_event_end = { $count ->
    [0] 场景结束。该 Deployment 没有 ReplicaSet。
    [1] 场景结束。该 Deployment 有 1 个 ReplicaSet。
   *[other] 该 Deployment 最终有 { $count } 个 ReplicaSet，旧的留作回滚之用。
    }
hash_event_template = { $changed ->
    [yes] Pod 模板发生变化。控制器查找模板与之相等的 ReplicaSet。
   *[no] Deployment 需要为其 Pod 模板准备一个 ReplicaSet。
    }
hash_event_serialized = 控制器把模板的 Go 结构体输出为文本，包括默认值和空字段。
hash_event_hashed = { $has_collision_count ->
    [yes] FNV-1a 根据文本和 collisionCount 算出 32 位校验和：{ $sum }。
   *[no] FNV-1a 根据模板的文本算出 32 位校验和：{ $sum }。
    }
hash_event_named = 校验和的每一位数字映射为一个字符，得到名称 { $name }。
hash_event_created = ReplicaSet { $name } 被创建。该哈希也是它的 pod-template-hash 标签。
hash_event_collision = 名称 { $name } 已被另一个 ReplicaSet 占用。控制器将 collisionCount 设为 { $count } 后重试。
hash_event_reused = { $name } 的模板与之相等，控制器直接复用它，不计算哈希。
hash_event_scaled = Deployment 的副本数调整为 { $count }。副本数不属于模板，因此哈希不变。
hash_event_rolled_out = 现在所有副本都属于 { $name }。

## Figure

hash_figure_template = Pod 模板
hash_figure_text = 哈希输入文本
hash_figure_bytes = { $count } 字节
hash_figure_go_format = 每个字段都会输出，包括空字段。
hash_figure_json_format = 模板被写成 JSON。
hash_figure_sum = 32 位校验和
hash_figure_unset = 未设置
hash_figure_hashes_text = { $function } 对文本计算哈希。
hash_figure_hashes_text_and_count = { $function } 对文本和此计数计算哈希。
hash_figure_retry_hashes_count = 下一次尝试会把此计数一并计入哈希。
hash_figure_hash = 哈希
hash_figure_mapping = 数字映射为字符
hash_figure_name = { $kind } 名称
hash_figure_name_without_kind = 名称
hash_figure_result = 结果
hash_figure_name_taken = 已被占用
hash_figure_current = 模板相等
hash_figure_same_name = 同名
hash_figure_replicas = { $count } 个副本
