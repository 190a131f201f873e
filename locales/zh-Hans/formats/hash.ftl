hash_current_replica_set = 当前的 ReplicaSet 是 { $name }。
hash_form_manifest = 清单
hash_form_stored = 已存储的对象
hash_heading = { $object }（{ $form }）
hash_heading_with_count = { $object }（{ $form }，collisionCount { $count }）
hash_input_heading = { $version } 中的哈希输入：{ $bytes } 字节。不是零值或 nil 的字段：
hash_origin_given = 给定
hash_origin_rewritten = 改写
hash_origin_default = 默认
hash_label_unmatched = 标签 { $label }：在 { $oldest } 至 { $newest } 的所有版本中都与此模板不匹配（已尝试不超过 { $max } 的 collisionCount）。如果集群版本高于 { $newest }，则无法检查此标签；否则是模板已被修改，或该 ReplicaSet 不是由 Deployment 控制器创建的。
hash_label_unchecked = 标签 { $label }：无法检查，因为集群运行的是 Kubernetes { $version }，而支持的最新版本是 { $newest }
hash_label_matched = 标签 { $label }：与 Kubernetes { $versions } 匹配，未设置 collisionCount
hash_label_matched_with_count = 标签 { $label }：与 Kubernetes { $versions } 匹配，collisionCount 为 { $count }
hash_pair_heading = { $first } 与 { $second }
hash_pair_equal = { $first } 与 { $second }：模板等价，哈希相同
hash_pair_collision = { $first } 与 { $second }：模板不同但哈希相同（哈希冲突）
hash_pair_equivalent = { $first } 与 { $second }：哈希不同，但模板在语义上等价，因此不会创建新的 ReplicaSet
hash_pair_different = { $first } 与 { $second }：模板不同，哈希也不同
hash_collision =
    { $object } 在 { $version } 中的哈希为 { $hash }，与使用镜像 { $image } 和注解 { $annotation }: { $value } 的模板冲突
    { "  " }第一个 ReplicaSet  { $first }
    { "  " }第二个 ReplicaSet  { $second }（{ $first } 已被占用，因此 collisionCount 变为 1）

hash_unverified = { $object } 按清单处理。{ $versions } 的 API 服务器默认值未经验证，请使用已存储的对象以获得可靠的哈希。
hash_depends_on_time_zone = { $object } 的模板元数据中有时间戳，因此其哈希取决于 kube-controller-manager 的时区。此处假定没有时区数据。
hash_ignored_fields = { $object }：Kubernetes { $version } 不支持 { $fields }，因此不计入哈希。
hash_dropped_fields = { $object }：{ $version } 的 API 服务器会丢弃或改写 { $fields }，因为相应的特性门控默认禁用。

hash_unsupported_version = 不支持 Kubernetes 1.{ $minor }。请使用 { $oldest } 至 { $newest } 的版本。
hash_too_many_values = 模板超出 { $max } 个值的上限。
hash_too_many_bytes = 模板超出 { $max } 字节文本的上限。
hash_too_deep = 模板超出 { $max } 层嵌套的上限。
hash_quantity_too_large = 数量 `{ $text }` 展开后超过 { $max } 位，会使 Kubernetes 的解析器停滞。
hash_quantity_too_long = 数量 `{ $text }` 的长度超过 { $max } 字节。
hash_quantity_invalid_suffix = 数量 `{ $text }` 的后缀无效。
hash_quantity_invalid = `{ $text }` 不是有效的数量。
hash_managed_fields_unsupported = { $field }：managedFields 的哈希因 Kubernetes 构建而异。请从模板中移除该字段。
hash_unknown_fields = Kubernetes { $oldest } 至 { $newest } 的所有版本都没有 { $fields }。请检查拼写。如果集群版本高于 { $newest }，则无法检查它的哈希和标签。
hash_use_number = 请使用不带引号的数字，例如 8080。
hash_use_range = 请使用 { $min } 到 { $max } 之间的整数。
hash_use_boolean = 请使用不带引号的 true 或 false。
hash_use_quotes = 请为该值加上引号。
hash_use_quantity = 请使用 500m、2 或 1Gi 这样的值。
hash_use_list = 请在每个列表项前加上短横线。
hash_type_int32 = 整数（32 位）
hash_type_int64 = 整数（64 位）
hash_type_quantity = 数量
hash_type_int_or_string = 整数或字符串
