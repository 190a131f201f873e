menu_delete = 删除
menu_delete_again = 重新开始，并用以下策略删除
menu_add_dependent = 添加依赖对象
menu_add_other_dependent = 添加其他类型的依赖对象…
menu_add_owner = 添加属主…
menu_remove_owner = 移除属主 { $object }
menu_add_finalizer = 添加 finalizer
menu_remove_finalizer = 移除 finalizer { $name }
menu_recreate = 以相同名称重新创建
menu_rename = 重命名
menu_details = 详情和 YAML
menu_erase = 从图中移除

editor_reset = 重新开始
editor_last_request = 上一个请求
editor_other_kind = 其他类型或名称…
editor_dependent_of = { $object } 的新依赖对象
editor_choose_owner = 请选择 { $object } 的属主。
editor_kind_about = 选择集群提供的类型，或者输入自定义类型。
editor_namespace_about = 集群作用域的类型请留空。
editor_edit = 编辑
editor_edit_about = 编辑模拟集群的对象和属主引用
editor_draw = 绘制集群
editor_draw_about = 从空集群开始，逐个添加对象
editor_tools = 编辑器
editor_add = 添加对象
editor_undo = 撤销
editor_redo = 重做
editor_undo_change = 撤销：{ $change }
editor_redo_change = 重做：{ $change }
editor_save = 保存
editor_save_scenario = 场景
editor_save_manifest = kubectl YAML
editor_unsaved = 未保存
editor_saved = 已保存
editor_kept = 关闭此标签页之前，刷新页面会保留编辑内容（不含撤销历史）。不会上传任何内容。
editor_not_kept = 请保存编辑内容，否则刷新页面后会丢失。
editor_limits = 可撤销最近 { $count } 次更改。刷新后最多恢复 { $kilobytes } kB 的集群数据。
editor_at_start = 正在编辑模拟集群的初始状态。
editor_in_playback = 播放期间的更改会作为当前步骤的 API 请求进行模拟。
editor_to_start = 编辑初始状态
editor_empty = 空集群
editor_empty_about = 添加两个对象，然后将依赖对象顶部的连接点拖到其属主上。选择对象即可预览删除结果。
editor_first = 添加第一个对象
editor_kind = 类型
editor_kind_search = 搜索类型，或输入自定义类型
editor_no_kind = 没有匹配的类型。
editor_custom_kind = 自定义类型…
editor_known_kind = 已知类型
editor_resource = 资源（复数）
editor_namespaced = 命名空间作用域
editor_name = 名称
editor_namespace = 命名空间
editor_no_namespace = 无（集群作用域）
editor_make_namespace = 同时创建此命名空间
editor_node = 节点
editor_node_about = 未调度的 Pod 会被立即删除。节点上的 Pod 会先由 kubelet 停止。
editor_owner = 属主
editor_no_owner = 无
editor_submit = 添加
editor_uid_about = 通常由 API 服务器设置。属主引用会同步更新。
editor_labels = 标签
editor_labels_about = 每行一个：key=value
editor_finalizers = Finalizer
editor_finalizers_about = 每行一个
editor_owners = 属主引用
editor_add_owner = 添加属主…
editor_manual_owner = 手动输入引用
editor_apply = 应用
editor_remove_owner = 移除属主引用
editor_duplicate = 创建副本
editor_remove = 移除对象
editor_absent = 此属主被引用但不存在。请添加该对象，或修改属主引用。
editor_immutable = 播放期间无法更改名称、命名空间和 UID。
editor_requests = 模拟 API 请求
editor_requests_about = 这些请求只影响模拟。
editor_delete = 删除
editor_remove_finalizer = 移除 finalizer
editor_recreate = 以同名重新创建
editor_recreate_about = 对象被删除后可用
editor_handle = 拖动到属主以添加属主引用
editor_drop_here = 设为属主
editor_more = 名称、标签、Finalizer
editor_manifest_header =
    由 kubeloupe 生成。请按此顺序应用对象：先属主，后依赖对象。

    标有 (uid) 的对象需要 API 服务器为其属主分配的 UID。应用属主后，请运行该对象上方的命令，
    并将结果填入属主引用的 `uid:` 字段。缺少 UID 时，API 服务器会拒绝该对象；
    UID 错误时，垃圾收集器会删除该对象。

    自定义类型附带接受任意字段的 CustomResourceDefinition。工作负载的副本数为零，Job 已挂起，
    因此控制器不会创建 Pod。正在终止的对象导出时不含 deletionTimestamp，因为创建时无法设置该字段。

undo_add = 添加 { $name }
undo_duplicate = 创建 { $name } 的副本
undo_remove = 移除 { $name }
undo_name = 重命名 { $name }
undo_namespace = 更改 { $name } 的命名空间
undo_uid = 更改 { $name } 的 UID
undo_finalizers = 编辑 { $name } 的 finalizer
undo_labels = 编辑 { $name } 的标签
undo_add_owner = 为 { $name } 添加属主
undo_write_owner = 编辑 { $name } 的属主引用
undo_controller = 更改 { $name } 的 controller 字段
undo_blocks = 更改 { $name } 的 blockOwnerDeletion
undo_remove_owner = 移除 { $name } 的属主

invalid_object_count = 编辑器最多支持 { $limit } 个对象。
invalid_length = 名称、标签或 finalizer 最长为 { $limit } 字节。
invalid_label_count = 编辑器中每个对象最多有 { $limit } 个标签。
invalid_finalizer_count = 编辑器中每个对象最多有 { $limit } 个 finalizer。
invalid_owner_count = 编辑器中每个对象最多有 { $limit } 个属主。
invalid_object = 此对象已不存在。
invalid_during_playback = 此更改不是 API 请求。请先回到起点再更改。
invalid_duplicate_owner = 此对象已引用该属主。
invalid_label = 标签“{ $line }”无效。请使用 key=value 格式。
invalid_uid = UID 不能为空，也不能包含空格。
invalid_duplicate_uid = { $object } 已使用此 UID。UID 必须唯一。
invalid_api_version = 自定义类型的 apiVersion 必须为 group/version 格式，且组名包含点号，例如 example.com/v1。
invalid_kind = 类型必须以大写字母开头，且只包含字母和数字，例如 Database。
invalid_resource = 资源名称必须以字母开头，且只包含小写字母、数字和连字符，例如 databases。
invalid_duplicate_kind = 此 API 组中已存在 { $kind } 或其资源名称。请在“已知类型”中选择。
