puzzle_file_too_large = 文件超过 { $max } KiB。请缩短文字，或减少列出的修复。
puzzle_unused_field = 此字段在谜题中不起作用，请删除。谜题只有这些字段：{ $fields }。
puzzle_needs_one_object = 谜题必须恰好有一个对象：一个没有属主和删除时间戳的命名空间级自定义资源。请在 `kinds` 中声明它的种类，第二个对象请用 `puzzle.child`。
puzzle_object_rejected = API 服务器拒绝此值。名称只能包含小写字母、数字和连字符，Finalizer 的形式如 `example.com/cleanup`。
puzzle_too_many_entries = 列表有 { $count } 项，上限为 { $max } 项。请删除一些。
puzzle_bad_variable = 请使用 1 到 12 个小写字母，且不能是这些词：{ $reserved }。
puzzle_needs_field = 这需要 `{ $required_field }`。请添加该字段。
puzzle_action_before_deletion = `{ $action }` 要等到对象消失。请把 `delete` 放在它前面。
puzzle_too_many_lines = 程序有 { $count } 行，上限为 { $max } 行。请删除一些。
puzzle_unknown_line = 未知的行 `{ $line }`。{ $remedy }
puzzle_did_you_mean = 是否想写 `{ $nearest }`？对象保存在 `{ $variable }` 中，该名称由 `puzzle.variable` 设置。
puzzle_examples = 此谜题可以使用这样的行：{ $examples }
puzzle_needs_block = 冒号后面只能是 `return` 或 `requeue`。请把调用放到下一行并缩进。
puzzle_empty_block = 这个 `if` 不起作用。请缩进属于它的行。
puzzle_program_not_string = 程序是一个字符串。请在此处写 `|`，并把各行写在下面。
puzzle_name_too_long = 名称和命名空间合计超过 { $max } 个字符，标签容纳不下。请缩短。
puzzle_finalizer_never_removed = 没有人会移除 `{ $finalizer }`，删除因此无法完成。其他控制器请只使用 `{ $backup_finalizer }`，并以 `removeFinalizer` 结束。
puzzle_bad_indentation =
    { $opens_block ->
        [yes] 代码块不能嵌套。请使用带 `return` 或 `requeue` 的单行 `if`，或去掉缩进。
       *[no] 此行有缩进，但上方没有开启代码块的 `if`。请去掉缩进。
    }
check_goal_unreachable = 没有任何顺序会导致这种失败：“{ $failure }”
check_other_failure = 最短的失败是：“{ $failure }”
check_not_in_palette = 此修复成立，但学习者无法添加 `{ $line }`。请把该行加入 `palette`。
check_no_fix = 没有列出任何修复，谜题可能无解。请添加一个。
check_too_many_moves = 某些状态提供 { $count } 个可选动作，上限为 { $max } 个。请去掉故障，或把删除作为最后一个操作。
check_no_failure = 也没有其他失败。请检查 `actions` 和 `fault` 是否允许这种竞态。
check_shortest_sequence = { $failure }此顺序的步数：{ $count }。{ $steps }。
check_step_run_lines = 运行程序的第 { $lines } 行
