puzzle_phases = 谜题的两个部分
puzzle_break = 1 制造故障
puzzle_fix = 2 修复程序
puzzle_reset = 重置程序
puzzle_go = 查看 Go 代码
puzzle_go_title = 使用 controller-runtime 的 Go 代码
puzzle_go_note = 谜题讲解的是一种模式，并不会测试你自己的代码。

## Break it

puzzle_moves = 已走 { $count } 步
puzzle_shortest = 最少 { $count } 步
puzzle_no_line = 没有可运行的行
puzzle_no_event = 没有待送达的 watch 事件
puzzle_broken = 你成功制造了故障。
puzzle_other = 这个故障不是本题的目标。
puzzle_ended = 运行结束，没有出现故障。请换一种顺序。
puzzle_move_limit = 一次运行最多 { $moves } 步。
puzzle_restart = 重新开始
puzzle_to_fix = 去修复
puzzle_hint_move = 请选择“{ $move }”。算上这一步，距离目标还有 { $count } 步。
puzzle_hint_undo = 从这里已无法达成目标。请撤销上一步。
puzzle_hint_none = 对于这个程序，任何顺序都无法达成目标。
puzzle_hint_done = 你已达成目标。现在请修复程序。

## Fix it

puzzle_fix_goal = 目标：任何顺序都不会导致故障。
puzzle_fix_how = 拖动一行即可移动它，也可以选中后使用按钮。选择带下划线的词可以修改它。
puzzle_fix_start = 请修改程序，然后选择“检查”来尝试所有顺序。
puzzle_line = 第 { $number } 行：{ $text }
puzzle_line_nested = 第 { $number } 行，位于代码块中：{ $text }
puzzle_argument = 第 { $number } 行的参数
puzzle_move_up = 上移此行
puzzle_move_down = 下移此行
puzzle_remove = 删除此行
puzzle_add = 添加一行
puzzle_add_after = 在第 { $number } 行之后添加一行
puzzle_too_long = 程序最多 { $lines } 行。请先删除一行再添加。
puzzle_hint_check = 选择“检查”可以查看导致故障的最简单顺序。
puzzle_checking = 正在尝试所有顺序…
puzzle_states = 已检查 { $count } 个状态
puzzle_cancelled = 检查已取消。
puzzle_replay = 这是导致故障的最简单的顺序。
puzzle_replay_own = 看看你的修复如何应对你之前用来制造故障的顺序。
puzzle_replay_original = 看看你的修复如何应对让原程序出错的顺序。
puzzle_replay_holds = 没有出现任何故障。
puzzle_replay_position = 第 { $number } 步，共 { $count } 步。
puzzle_holds = 修复成功。
puzzle_bounds = 检查所作的假设
puzzle_rule = 请记住这条规则
