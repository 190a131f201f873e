puzzle_file_too_large = 文件超过 { $max } KiB。请缩短文字，或减少列出的修复。
puzzle_unused_field = 此字段在谜题中不起作用，请删除。谜题只有这些字段：{ $fields }。
puzzle_one_object = 谜题必须恰好有一个对象：一个没有属主和删除时间戳的命名空间级自定义资源。请在 `kinds` 中声明它的种类，第二个对象请用 `puzzle.child`。
puzzle_object_refused = API 服务器拒绝创建此对象或其子对象：{ $status }。请更正名称、命名空间或 Finalizer。
puzzle_too_many_entries = 列表有 { $count } 项，上限为 { $max } 项。请删除一些。
puzzle_bad_variable = 请使用 1 到 12 个小写字母，且不能是这些词：{ $reserved }。
puzzle_needs_field = 此值需要 `{ $other }`。请添加该字段。
puzzle_reuse_before_deletion = `reuseName` 要等到对象消失。请把 `delete` 放在它前面。
puzzle_too_many_lines = 程序有 { $count } 行，上限为 { $max } 行。请删除一些。
puzzle_misspelled_line = 未知的行 `{ $line }`。是否想写 `{ $nearest }`？
puzzle_unknown_line = 未知的行 `{ $line }`。涉及存储桶或子对象的行需要 `puzzle.bucket` 或 `puzzle.child`。此谜题可以使用这样的行：{ $examples }
puzzle_bad_indentation =
    { $block ->
        [yes] 代码块不能嵌套。请使用带 `return` 或 `requeue` 的单行 `if`，或去掉缩进。
       *[no] 此行有缩进，但上方没有开启代码块的 `if`。请去掉缩进。
    }
check_breaks = 最短的失败顺序有 { $moves } 步。{ $failure }
check_does_not_break = 没有任何顺序会导致这种失败：“{ $failure }”
check_other_failure = 最短的失败是：“{ $failure }”
check_fix_fails = { $failure }顺序是：{ $order }。
check_not_in_palette = 此修复成立，但学习者无法添加 `{ $line }`。请把该行加入 `palette`。
check_no_fix = 没有列出任何修复，谜题可能无解。请添加一个。
check_too_many_moves = 某些状态提供 { $count } 个可选动作，上限为 { $max } 个。请去掉故障，或把删除作为最后一个操作。
