fix_missing_kind = 请将缺少的对象加入转储：kubectl get { $resource } -A
fix_missing_crds = 请加入 CRD，以确定 API 服务器是否提供该类型：kubectl get crd
fix_missing_group_version = 请修复 { $group } 的 API 发现后重新导出
fix_missing_content = 请补充命名空间状况所述的内容：kubectl get { $resources }
fix_missing_simulation_stopped = 模拟在得出结果之前已停止
fix_goal_complete_deletion = 完成删除
fix_goal_keep_object = 保留对象
fix_goal_repair_references = 更正对象
