panel_label = 面板
panel_open = 打开面板
panel_close = 关闭面板
panel_steps = 步骤
panel_code = 代码
panel_object = 对象
panel_outcome = 结果
panel_settings = 设置
panel_has_warnings = 有警告
steps_earlier = 之前还有 { $count } 步
steps_end = 运行结束
steps_empty = 选择一个对象并删除它。每一步及其原因都会显示在这里。
operation_add = 将 { $item } 加入 { $queue }
operation_take = 从 { $queue } 取出 { $item }
operation_watch_event = { $item } 的监视事件到达
operation_work_queue = 工作队列
operation_injected = 该响应是注入的故障。
objects_all = 所有对象
queue_empty = 在这一步它是空的。
queue_order = 下一个要处理的条目排在最前面。
findings_summary = { $count } 项发现
caption_more_changes = 随后还有 { $count } 项变更。
invalid_name = 请使用小写字母、数字和中间的连字符。
invalid_finalizer_name = 请使用 example.com/cleanup 这样的名称。
status_drawing_forked = 另一个标签页修改了此集群，因此你的版本现已保存为“{ $title }”。两个版本都在“已保存的集群”中。
open_in_deletion = { $lens ->
    [nodes] “节点”视图需要包含节点和控制器 nodelifecycle 的场景，因此该文件显示在“删除”视图中。
    [expectations] “预期”视图需要包含 ReplicaSet 或 Deployment 以及控制器 replicaset 的场景，因此该文件显示在“删除”视图中。
   *[hash] 该场景没有 Pod 模板，因此显示在“删除”视图中。
    }
source_examples = 示例
source_open_cluster = 已打开的集群
caption_request = { $unlinks ->
    [yes] 工作线程发送 { $request }，修改该对象的属主引用。
   *[no] 工作线程发送 { $request }，收到状态码 { $code }。
    }
nodes_steps_empty = 所有节点都正常。选择一个节点或可用区，让它发生故障。
steps_first_difference = 两次运行首次出现差异
