code_source = Go 源码（{ $version }）
code_hint = 这是一份概要。选择一行可以查看它的规则。
code_first_run = 这些值来自启用预期的那次运行。
code_previous_line = 上一行
code_next_line = 下一行
code_calls = 这一步调用的函数
code_nodes_idle = 节点生命周期控制器此刻没有改变任何东西。{ $reason }
code_replica_sets_idle = ReplicaSet 控制器在这一步没有执行同步。{ $reason }

controller_collector = 垃圾收集器
controller_nodes = 节点生命周期控制器
controller_restart = 重启
controller_restart_help = 所有控制器共用一个进程，所以都会丢失缓存和队列。
controller_show_code = 显示它的代码
controller_show_graph = 显示它的图
controller_show_graph_help = 垃圾收集器所知的属主和依赖对象，包括虚拟节点。
