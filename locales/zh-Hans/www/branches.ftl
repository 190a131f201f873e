branch_step_limit = 模拟已达到步数上限。仍可播放已模拟的步骤。
branch_no_such_step = 此步骤不存在。
branch_action_rejected = 当前步骤无法执行此操作。

status_exists = 存在
status_orphaned = 存在，有属主引用被移除
status_waits_for_dependents = 正在等待依赖对象被删除
status_orphaning = 正在等待依赖对象被孤立
status_grace_period = 处于终止宽限期
status_finalizer = 被 finalizer 阻塞
status_deleted = 已删除
status_absent = 从未存在
status_not_created = 尚未创建
