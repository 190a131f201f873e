branch_label = 分支
branch_title = 分支
branch_count = { $count } 个分支
branch_about = 在较早的步骤执行操作会创建新的模拟分支，原分支会保留。
branch_hint = 要创建分支，请播放删除过程，后退几步，再执行其他操作。
branch_first = 原始分支
branch_by = { $schedule }：{ $action }
branch_from = 从第 { $step } 步分出，共 { $count } 步
branch_length = { $count } 步
branch_complete = 于 { $time }完成
branch_incomplete = 已模拟到第 { $step } 步（{ $time }）
branch_current = 当前
branch_show = 显示“{ $name }”
branch_rename = 重命名“{ $name }”
branch_name = 分支名称
branch_rename_confirm = 重命名
branch_delete = 删除“{ $name }”
branch_delete_with = { $count ->
    [0] 删除此分支？
   *[other] 删除此分支及其 { $count } 个子分支？
}
branch_delete_yes = 删除
branch_delete_no = 保留
branch_compare = 将当前分支与“{ $name }”比较
branch_limit = 分支已达到 { $limit } 个的上限。请在“分支”中删除一个。
branch_step_limit = 模拟已达到步数上限。仍可播放已模拟的步骤。
branch_no_such_step = 此步骤不存在。
branch_action_rejected = 当前步骤无法执行此操作。

compare_title = 与“{ $name }”的差异
compare_button = 比较
compare_none = 两个分支的结果和时间均相同。
compare_counts = { $count } 个对象结果不同，{ $later } 个仅时间不同，{ $same } 个完全相同
compare_incomplete = 其中一个分支尚未完成，因此比较其最后模拟的步骤。
compare_current = 当前分支
compare_other = 另一分支
compare_later = { $count } 个对象仅时间不同
compare_close = 返回分支列表
compare_never_created = 从未创建
compare_last_written = 最后写入于 { $time }
compare_finalizers = Finalizer：{ $list }
compare_owners = 属主：{ $list }
compare_no_owners = 属主：无
compare_unchanged = 没有变更

status_exists = 存在
status_orphaned = 存在，有属主引用被移除
status_waits_for_dependents = 正在等待依赖对象被删除
status_orphaning = 正在等待依赖对象被孤立
status_grace_period = 处于终止宽限期
status_finalizer = 被 finalizer 阻塞
status_deleted = 已删除
status_absent = 从未存在
status_not_created = 尚未创建
