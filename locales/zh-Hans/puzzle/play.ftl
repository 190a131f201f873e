goal = 目标：{ $failure }
goal_any = 目标：找出任何一种让这个调谐器出错的顺序。
failure_leaked_bucket = { $kind } 已消失，它的存储桶却永远留了下来。
failure_leaked_child = { $kind } 已消失，它的 { $child } 却永远留了下来。
failure_duplicate_buckets = 一个 { $kind } 有了两个存储桶。
failure_duplicate_children = 一个 { $kind } 有了两个 { $child }。
failure_recreated_child = { $kind } 处于 Terminating 状态期间，Operator 两次创建了 { $child }。
failure_foreign_deletion = Operator 删除了属于别人的 { $child }。
failure_dropped_finalizer = Operator 移除了另一个控制器的 Finalizer。
failure_early_cleanup = { $kind } 并未被删除，Operator 却执行了清理。
failure_invalid_write = API 服务器以请求无效为由拒绝了 Operator 的写入。
failure_invalid_owner = { $kind } 属于某个命名空间，所以 { $child } 上的属主引用仍然是无效的。
failure_missing_object = 某一行使用了 { $variable }，但它不存在或尚未读取。
failure_no_bucket = { $kind } 永远得不到它的存储桶。
failure_no_child = { $kind } 永远得不到它的 { $child }。
failure_no_bucket_or_child = { $kind } 永远无法同时拥有存储桶和 { $child }。
failure_unrecorded_bucket = 程序中有一行用于记录存储桶的 ID，但 { $kind } 的状态永远得不到它。
failure_stuck = { $kind } 的删除永远无法完成。
failure_never_settles = Operator 永远停不下来：它不断做出改动，或在 { $kind } 消失后仍不断调谐。
search_no_failure = 在搜索范围内，没有任何顺序能让这个调谐器出错。已搜索的状态数：{ $states }。
search_limit_reached = 搜索达到 { $max } 个状态的上限，未得出结果。请删除重复做事的行。
search_still_fails = 这个程序仍会出现故障。
search_other_bug = 本题的故障在“制造故障”中不再出现，但这个程序还有另一个缺陷。
search_same_failure = 它经得住“制造故障”中的所有顺序，但同样的故障还有别的成因。
search_hazards = 这个顺序包含：{ $hazards }。
hazard_list = { $first }，以及{ $last }
hazard_empty_start = 一个还什么都没有的新 { $kind }
hazard_name_taken = 别人的同名 { $child }
hazard_crash = 一次崩溃
hazard_cloud_error = 一次云端错误
hazard_lost_response = 一次响应丢失
hazard_delete_child = 用户删除了 Operator 的 { $child }
hazard_delete_foreground = 前台删除
hazard_recreate = { $kind } 被重建
hazard_second_finalizer = 第二个 Finalizer
hazard_separate_watches = 事件超越了另一种类对象的事件
hazard_cloud_refusal = 云持续拒绝创建存储桶
hazard_finalizer_removed = 用户移除了 Operator 的 Finalizer
bound_no_actions = 在“制造故障”中，没有其他人修改这些对象。
bound_actions = 在“制造故障”中，其他人只按此顺序做这些操作，快慢任意：{ $actions }。
bound_crash = 在“制造故障”中，Operator 最多崩溃一次，调用不会随机失败。
bound_cloud_error = 在“制造故障”中，对云的调用最多失败一次，Operator 不会崩溃。
bound_lost_response = 在“制造故障”中，最多丢失一次响应，Operator 不会崩溃。
bound_no_fault = 在“制造故障”中，Operator 不会崩溃，调用不会随机失败。
bound_hazards = “检查”还会尝试：{ $hazards }。它在每种顺序中最多额外加入一次崩溃、错误、拒绝、删除或 Finalizer 变更。
bound_watch =
    { $single_watch ->
        [yes] 在途的 Watch 事件最多 { $max } 个，并按写入顺序到达。在真实集群中，不同种类对象的事件可能互相超越。
       *[no] 在途的 Watch 事件最多 { $max } 个。同一种类对象的事件按写入顺序到达。
    }
bound_worker = 同一时间只运行一次调谐，垃圾收集器的缓存总是最新的。
move_run = 运行第 { $line } 行
move_run_lines = 运行第 { $first } 至 { $last } 行
move_dequeue = 开始一次调谐
move_deliver = 投递 { $kind } { $change }
move_collect_garbage = 让垃圾收集器工作
move_crash = 让 Operator 崩溃
move_fail_cloud_call = 让第 { $line } 行失败
move_reuse_name = 重用 { $child } 的名称
move_add_finalizer = 添加备份 Finalizer
move_remove_finalizer = 完成备份
move_strip_finalizer = 移除 Operator 的 Finalizer
move_refuse_bucket = 从第 { $line } 行起拒绝创建存储桶
move_deliver_out_of_order = 先投递 { $kind } { $change }
move_lose_response = 让第 { $line } 行的响应丢失
move_delete_child = 删除 { $child }
move_recreate = 重新创建 { $name }
move_start_empty = 从空白状态开始
start_empty = 本次运行从一个新的 { $kind } 开始，Operator 还没有为它做任何事。
turn_start = Operator 已启动，{ $name } 在它的工作队列中。接下来发生什么由你决定。
turn_too_many_moves = 一种顺序最多有 { $max } 步。请尝试更短的顺序。
turn_impossible_move = 在此程序下无法执行第 { $number } 步。请重新开始谜题。
turn_pending_event_limit = 缓存最多落后 { $max } 个事件，所以下一个事件现在必须到达。
turn_leak_not_certain = 这还不算出错：只要不出意外，清理仍会进行。
reconcile_starts = Operator 从工作队列中取出 { $name }。从现在起，任何事件都会让它再次入队。
reconcile_ends =
    { $queued ->
        [yes] 本次调谐结束，{ $name } 再次进入队列。
       *[no] 本次调谐结束。
    }
delivered_added = 缓存得知 { $object } 已存在。
delivered_modified = 缓存收到了 { $object } 的下一个版本。
delivered_marked_for_deletion = API 服务器在移除 { $object } 之前先把它标记为 Terminating，所以这个事件之后还有 DELETED。
delivered_deleted = 缓存得知 { $object } 已消失。
delivered_queues_reconcile = 该事件把 { $name } 放入工作队列。
collector_deletes_child = 垃圾收集器删除了 { $object }，因为它的属主正在删除或已消失。
collector_removes_finalizer = 没有依赖对象阻塞 { $kind }，于是垃圾收集器移除了 foregroundDeletion。
action_rejected = API 服务器以 { $status } 拒绝了请求。
action_delete =
    { $still_exists ->
        [yes] 用户删除了 { $kind }。它有 Finalizer，因此进入 Terminating 状态。缓存还不知道。
       *[no] 用户删除了 { $kind }。它没有 Finalizer，因此立即消失。
    }
action_edit = 用户编辑了 { $kind }。对应的 Watch 事件已在途中。
action_reuse_name = 用户创建了一个无关的 { $child }，名称与 Operator 所用的相同。
action_delete_child = 用户删除了 { $child }。缓存还不知道。
action_recreate = 用户重新创建了 { $kind }。名称没变，但 UID 是新的。
action_add_finalizer = 备份控制器添加了自己的 Finalizer。缓存还不知道。
action_remove_finalizer = 备份控制器完成工作，移除了自己的 Finalizer。
action_strip_finalizer = 用户移除了 Operator 的 Finalizer，kubectl replace 就可能造成这种情况。{ $kind } 并未被删除。
action_delete_foreground = 用户以前台方式删除 { $kind }。API 服务器添加了 Finalizer foregroundDeletion，它进入 Terminating 状态。
operator_crashed =
    { $queued ->
        [yes] Operator 重启并重建缓存。它丢失了变量，并再次把 { $name } 入队。
       *[no] Operator 重启并重建缓存。缓存中没有 { $name }，所以没有任何对象入队。
    }
line_read_cache =
    { $stale ->
        [yes] 第 { $line } 行从缓存读取 { $kind }，而缓存中的副本已过时。
       *[no] 第 { $line } 行从缓存读取 { $kind }。
    }
line_read_api = 第 { $line } 行从 API 服务器读取 { $kind }。
line_read_not_found =
    { $cached ->
        [yes] 第 { $line } 行在缓存中没有找到 { $kind }。
       *[no] 第 { $line } 行在 API 服务器上没有找到 { $kind }。
    }
line_request_rejected =
    { $conflict ->
        [yes] API 服务器以 { $status } 拒绝了第 { $line } 行，因为它的副本已过时。
       *[no] API 服务器以 { $status } 拒绝了第 { $line } 行。
    }
line_cloud_error = 云向第 { $line } 行返回了错误。
line_cloud_refuses = 云拒绝为第 { $line } 行创建存储桶，就像配额用尽时那样。重试也不会成功。
line_response_lost = 第 { $line } 行的调用已送达，但响应丢失了，所以 Operator 看到的是错误。
line_name_taken = 别人的 { $child } 占用了这个名称，所以第 { $line } 行返回错误。
line_if_missing =
    { $missing ->
        [yes] 第 { $line } 行发现 { $variable } 不存在。
       *[no] 第 { $line } 行发现 { $variable } 存在。
    }
line_if_terminating =
    { $terminating ->
        [yes] 第 { $line } 行发现 { $variable } 处于 Terminating 状态。
       *[no] 第 { $line } 行发现 { $variable } 未处于 Terminating 状态。
    }
line_if_finalizer =
    { $present ->
        [yes] 第 { $line } 行发现 { $variable } 有该 Finalizer。
       *[no] 第 { $line } 行发现 { $variable } 没有该 Finalizer。
    }
line_if_status =
    { $present ->
        [yes] 第 { $line } 行发现状态中记录了存储桶。
       *[no] 第 { $line } 行发现状态中没有存储桶。
    }
line_if_expectations =
    { $pending ->
        [yes] 第 { $line } 行发现期望尚未满足。
       *[no] 第 { $line } 行发现没有待满足的期望。
    }
line_add_finalizer =
    { $had_effect ->
        [yes] 第 { $line } 行添加了 Finalizer。
       *[no] 第 { $line } 行没有发送请求，因为它的副本已有该 Finalizer。
    }
line_remove_finalizer =
    { $had_effect ->
        [yes] 第 { $line } 行移除了 Finalizer。
       *[no] 第 { $line } 行没有发送请求，因为它的副本没有该 Finalizer。
    }
line_remove_last_finalizer = 第 { $line } 行移除了最后一个 Finalizer，{ $kind } 随之消失。
line_create_child =
    { $had_effect ->
        [yes] 第 { $line } 行创建了一个 { $child }。
       *[no] { $child } 已存在。第 { $line } 行忽略了这个错误。
    }
line_delete_child =
    { $had_effect ->
        [yes] 第 { $line } 行删除了 { $child }。
       *[no] 第 { $line } 行没有可删除的 { $child }。
    }
line_update_status =
    { $had_effect ->
        [yes] 第 { $line } 行把存储桶的 ID 记入状态。
       *[no] 第 { $line } 行没有发送请求，因为本次调谐没有存储桶 ID。
    }
line_create_bucket =
    { $had_effect ->
        [yes] 第 { $line } 行创建了一个存储桶。
       *[no] 第 { $line } 行发现存储桶已存在。
    }
line_delete_bucket =
    { $had_effect ->
        [yes] 第 { $line } 行删除了存储桶。
       *[no] 第 { $line } 行不知道有哪个存储桶可删。
    }
line_expect_child = 第 { $line } 行记下：正在等待新 { $child } 的 Watch 事件。
line_create_child_while_terminating = 尽管 { $kind } 处于 Terminating 状态，第 { $line } 行仍创建了一个 { $child }。这是第一次。
line_delete_child_without_uid = 第 { $line } 行没有发送请求：变量 child 为空，所以没有 UID。Find 行会为它赋值。
statement_get =
    { $cached ->
        [yes] 从 Operator 的缓存读取 { $kind }，缓存可能滞后。
       *[no] 从 API 服务器读取 { $kind } 的当前状态。
    }
statement_find_child =
    { $cached ->
        [yes] 在缓存中查找本 Operator 的 { $child }，缓存可能滞后。
       *[no] 在 API 服务器上查找本 Operator 的 { $child }。
    }
statement_if = 仅当条件成立时，才运行下方缩进的行。
statement_exit_if =
    { $requeue ->
        [yes] 如果条件成立，结束本次调谐并安排下一次。
       *[no] 如果条件成立，结束本次调谐。
    }
statement_exit =
    { $requeue ->
        [yes] 结束本次调谐，并安排下一次。
       *[no] 结束本次调谐。下一次要等 Watch 事件触发。
    }
statement_change_finalizer =
    { $is_add ->
        [yes] 添加 Operator 的 Finalizer。
       *[no] 移除 Operator 的 Finalizer。
    }
statement_update = 基于过时副本的更新会被拒绝，调谐随后重新入队。
statement_patch = 合并补丁用副本中的列表替换整个列表，即使副本已过时。
statement_patch_with_lock = 补丁带有 resourceVersion，因此基于过时副本的补丁会被拒绝，调谐随后重新入队。
statement_create_child =
    { $generate_name ->
        [yes] 每次都用新名称创建一个 { $child }。
       *[no] 用固定名称创建 { $child }，已存在则跳过。如果该名称被别人的对象占用，这一行会失败。
    }
statement_owner_reference =
    { $owned ->
        [yes] 它带有指向 { $kind } 的属主引用。
       *[no] 它没有属主引用。
    }
statement_delete_child =
    { $by_uid ->
        [yes] 删除变量 child 中的 { $child }，并以其 UID 为前置条件。
       *[no] 删除具有该固定名称的 { $child }，不管它是哪一个。
    }
statement_update_status = 记录云在本次调谐中返回的 ID。基于过时副本的更新会被拒绝，调谐随后重新入队。
statement_create_bucket =
    { $idempotent ->
        [yes] 创建以 { $kind } 的命名空间和名称命名的存储桶，已存在则跳过。
       *[no] 每次都用新 ID 创建一个存储桶。
    }
statement_delete_bucket = 删除状态中记录的存储桶；若没有记录，则删除 Ensure 创建的那个。
statement_expect_child = 让期望保持待满足，直到缓存看到新的 { $child } 或其创建失败。
cause_unresolvable_owner = 垃圾收集器跳过了 { $child }：它没有命名空间，所以它对命名空间级 { $kind } 的引用无效。
cause_leak =
    { $cached ->
        [yes] 重试也无法完成清理：对 { $kind } 的写入现在都会失败，缓存很快也会丢弃它。
       *[no] 再也无法清理了，因为 Operator 找不到 { $kind }。
    }
cause_dropped_finalizer = 补丁用过时副本中的列表替换了整个列表，{ $finalizer } 因此丢失。
cause_new_finalizer = 处于 Terminating 状态的对象不能再添加新的 Finalizer。
cause_recreated = Operator 读取之后，{ $kind } 被重新创建了，所以这次清理删除了新对象所需的资源。只有 Finalizer 才能把旧的 { $kind } 保留到清理完成。
cause_cycle_starts = 从这里开始，同样的步骤会永远重复。
cause_last_line =
    { $repeats ->
        [yes] 这次调谐会永远重复，每次都在第 { $line } 行结束。
       *[no] Operator 停在第 { $line } 行，之后不会再有调谐入队。
    }
