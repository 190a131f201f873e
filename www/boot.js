// Generated from web/npm/src/site by `node web/npm/app-script.mjs`. Do not edit.

// dist/locales/messages.js
var crash_title = (lang, variables) => lang.startsWith("zh") ? "kubeloupe 因内部错误而停止。" : "kubeloupe stopped because of an internal error.";
var crash_recovered = (lang, variables) => lang.startsWith("zh") ? "你的工作内容已保留，可以恢复，也可以保存为场景文件。" : "Your work was recovered. You can restore it, or save it as a scenario file.";
var crash_not_recovered = (lang, variables) => lang.startsWith("zh") ? "无法恢复你的工作内容。你的文件没有被修改。" : "Your work could not be recovered. Your files are unchanged.";
var crash_restore = (lang, variables) => lang.startsWith("zh") ? "重启并恢复" : "Restart and restore";
var crash_restart = (lang, variables) => lang.startsWith("zh") ? "重启" : "Restart";
var crash_save_scenario = (lang, variables) => lang.startsWith("zh") ? "保存场景" : "Save scenario";
var crash_save_report = (lang, variables) => lang.startsWith("zh") ? "保存错误报告" : "Save error report";
var crash_report = (lang, variables) => lang.startsWith("zh") ? "错误报告" : "Error report";
var crash_privacy = (lang, variables) => lang.startsWith("zh") ? "报告记录了错误以及当时打开的内容，不会发送到任何地方。" : "The report describes the error and what was open. It is not sent anywhere.";
var crash_too_large = (lang, variables) => lang.startsWith("zh") ? "场景太大，无法自动恢复。请先保存场景，刷新页面后再打开保存的文件。" : "The scenario is too large to restore automatically. Save it, reload the page, and open the saved file.";
var element_frames_too_large = (lang, variables) => lang.startsWith("zh") ? String(variables.name) + " 超过了 " + String(variables.limit) + " 百万个字符的上限；请使用更小的场景" : String(variables.name) + " exceeds the limit of " + String(variables.limit) + " million characters; use a smaller scenario";
var element_frames_not_json = (lang, variables) => lang.startsWith("zh") ? String(variables.name) + " 不是有效的 JSON（" + String(variables.cause) + "）；请用 `kubeloupe figure` 重新生成" : String(variables.name) + " is not valid JSON (" + String(variables.cause) + "); create it again with `kubeloupe figure`";
var element_frames_newer = (lang, variables) => lang.startsWith("zh") ? String(variables.name) + " 使用第 " + String(variables.version) + " 版帧格式；请升级此站点的 kubeloupe" : String(variables.name) + " uses version " + String(variables.version) + " of the frame format; upgrade kubeloupe on this site";
var element_frames_invalid = (lang, variables) => lang.startsWith("zh") ? String(variables.name) + "：字段 " + String(variables.field) + " 缺失、无效或过大；请用 `kubeloupe figure` 重新生成该文件" : String(variables.name) + ": the field " + String(variables.field) + " is missing, invalid or too large; create the file again with `kubeloupe figure`";
var element_course_invalid = (lang, variables) => lang.startsWith("zh") ? String(variables.name) + "：字段 " + String(variables.field) + ' 缺失或无效；课程列表需要 `"kubeloupeCourse": 1` 以及包含 1 到 100 项的 `lessons` 列表' : String(variables.name) + ": the field " + String(variables.field) + ' is missing or invalid; a course needs `"kubeloupeCourse": 1` and a list of 1 to 100 `lessons`';
var element_unknown_string = (lang, variables) => lang.startsWith("zh") ? '未知字符串 "' + String(variables.name) + '"；可用的键：' + String(variables.names) : 'unknown string "' + String(variables.name) + '"; the keys are: ' + String(variables.names);
var player_back = (lang, variables) => lang.startsWith("zh") ? "上一步" : "Back";
var player_next = (lang, variables) => lang.startsWith("zh") ? "下一步" : "Next";
var player_play = (lang, variables) => lang.startsWith("zh") ? "播放" : "Play";
var player_pause = (lang, variables) => lang.startsWith("zh") ? "暂停" : "Pause";
var player_try = (lang, variables) => lang.startsWith("zh") ? "动手试试" : "Try it yourself";
var player_return = (lang, variables) => lang.startsWith("zh") ? "返回插图" : "Back to the figure";
var player_return_lesson = (lang, variables) => lang.startsWith("zh") ? "返回课程" : "Back to the lesson";
var player_workbench = (lang, variables) => lang.startsWith("zh") ? "在工作台中打开" : "Open in the workbench";
var player_restart = (lang, variables) => lang.startsWith("zh") ? "重新开始本课" : "Restart the lesson";
var player_step = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.step) + " 步，共 " + String(variables.steps) + " 步" : "Step " + String(variables.step) + " of " + String(variables.steps);
var player_picture = (lang, variables) => lang.startsWith("zh") ? "模拟集群" : "The simulated cluster";
var player_variants = (lang, variables) => lang.startsWith("zh") ? "对比方案" : "Variants";
var player_clock = (lang, variables) => lang.startsWith("zh") ? "模拟时间" : "Simulated time";
var player_seconds = (lang, variables) => lang.startsWith("zh") ? String(variables.seconds) + " 秒" : String(variables.seconds) + " s";
var player_minutes = (lang, variables) => lang.startsWith("zh") ? String(variables.minutes) + " 分" : String(variables.minutes) + " min";
var player_hours = (lang, variables) => lang.startsWith("zh") ? String(variables.hours) + " 小时" : String(variables.hours) + " h";
var player_choose = (lang, variables) => lang.startsWith("zh") ? "轮到你了" : "Your move";
var player_tried = (lang, variables) => lang.startsWith("zh") ? "已尝试" : "Tried";
var player_choose_again = (lang, variables) => lang.startsWith("zh") ? "重新选择" : "Choose again";
var player_predict = (lang, variables) => lang.startsWith("zh") ? "预测" : "Predict";
var player_select_one = (lang, variables) => lang.startsWith("zh") ? "请选择一项。" : "Select one.";
var player_select_all = (lang, variables) => lang.startsWith("zh") ? "请选择所有符合的选项，也可以不选。" : "Select all that apply, or none.";
var player_check = (lang, variables) => lang.startsWith("zh") ? "检查" : "Check";
var player_reveal = (lang, variables) => lang.startsWith("zh") ? "显示答案" : "Show answer";
var player_right_answer = (lang, variables) => lang.startsWith("zh") ? "正确答案" : "Answer";
var player_wrong_answer = (lang, variables) => lang.startsWith("zh") ? "不正确" : "Incorrect";
var player_correct = (lang, variables) => lang.startsWith("zh") ? "回答正确" : "Correct";
var player_incorrect = (lang, variables) => lang.startsWith("zh") ? "回答有误" : "Not quite";
var player_explanation = (lang, variables) => lang.startsWith("zh") ? "解析" : "Explanation";
var player_goal_met = (lang, variables) => lang.startsWith("zh") ? "已达成" : "Met";
var player_goal_unmet = (lang, variables) => lang.startsWith("zh") ? "未达成" : "Not met";
var player_goal_failed = (lang, variables) => lang.startsWith("zh") ? "已无法达成" : "Missed";
var player_challenge = (lang, variables) => lang.startsWith("zh") ? "挑战" : "Challenge";
var player_select_object = (lang, variables) => lang.startsWith("zh") ? "在图中选择一个对象来操作。" : "Select something in the picture to act on it.";
var player_wait = (lang, variables) => lang.startsWith("zh") ? "等待 " + String(variables.time) : "Wait " + String(variables.time);
var player_undo = (lang, variables) => lang.startsWith("zh") ? "撤销" : "Undo";
var player_reset = (lang, variables) => lang.startsWith("zh") ? "重置" : "Reset";
var player_hint = (lang, variables) => lang.startsWith("zh") ? "提示" : "Hint";
var player_solution = (lang, variables) => lang.startsWith("zh") ? "显示解法" : "Show a solution";
var player_hide_solution = (lang, variables) => lang.startsWith("zh") ? "隐藏解法" : "Hide the solution";
var player_solved = (lang, variables) => lang.startsWith("zh") ? "挑战成功" : "Solved";
var player_loading = (lang, variables) => lang.startsWith("zh") ? "正在加载模拟器…" : "Loading the simulator…";
var player_retry = (lang, variables) => lang.startsWith("zh") ? "重试" : "Try again";
var player_prompt = (lang, variables) => lang.startsWith("zh") ? "模拟的 kubectl 命令" : "Simulated kubectl command";
var player_prompt_about = (lang, variables) => lang.startsWith("zh") ? "命令只在模拟中运行，不会影响真实集群。默认命名空间为 " + String(variables.namespace) + "。" : "Commands run in the simulation, never in a real cluster. The default namespace is " + String(variables.namespace) + ".";
var player_output = (lang, variables) => lang.startsWith("zh") ? "kubectl 输出" : "kubectl output";
var player_completions = (lang, variables) => lang.startsWith("zh") ? "补全建议" : "Completions";
var player_run = (lang, variables) => lang.startsWith("zh") ? "运行" : "Run";
var player_lesson = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.number) + " 课" : "Lesson " + String(variables.number);
var player_next_lesson = (lang, variables) => lang.startsWith("zh") ? "下一课" : "Next lesson";
var player_puzzle = (lang, variables) => lang.startsWith("zh") ? "谜题 " + String(variables.number) : "Puzzle " + String(variables.number);
var player_next_puzzle = (lang, variables) => lang.startsWith("zh") ? "下一个谜题" : "Next puzzle";
var player_completed = (lang, variables) => lang.startsWith("zh") ? "已完成" : "Completed";
var player_progress = (lang, variables) => lang.startsWith("zh") ? "共 " + String(variables.total) + " 节，已完成 " + String(variables.done) + " 节" : String(variables.done) + " of " + String(variables.total) + " completed";
var player_export = (lang, variables) => lang.startsWith("zh") ? "导出进度" : "Export progress";
var player_import = (lang, variables) => lang.startsWith("zh") ? "导入进度" : "Import progress";
var player_imported = (lang, variables) => lang.startsWith("zh") ? "文件中共有 " + String(variables.total) + " 节课，已导入其中 " + String(variables.count) + " 节的进度。" : "Progress was imported for " + String(variables.count) + " of the " + String(variables.total) + " lessons in the file.";
var player_import_invalid = (lang, variables) => lang.startsWith("zh") ? String(variables.name) + " 不是进度文件。请选择通过“导出进度”保存的文件。" : String(variables.name) + " is not a progress file. Choose a file that was saved with “Export progress”.";
var puzzle_phases = (lang, variables) => lang.startsWith("zh") ? "谜题的两个部分" : "Parts of the puzzle";
var puzzle_break = (lang, variables) => lang.startsWith("zh") ? "1 制造故障" : "1 Break it";
var puzzle_fix = (lang, variables) => lang.startsWith("zh") ? "2 修复程序" : "2 Fix it";
var puzzle_reset = (lang, variables) => lang.startsWith("zh") ? "重置程序" : "Reset the program";
var puzzle_close = (lang, variables) => lang.startsWith("zh") ? "关闭" : "Close";
var puzzle_go = (lang, variables) => lang.startsWith("zh") ? "查看 Go 代码" : "Show as Go";
var puzzle_go_title = (lang, variables) => lang.startsWith("zh") ? "使用 controller-runtime 的 Go 代码" : "The program in Go, with controller-runtime";
var puzzle_go_note = (lang, variables) => lang.startsWith("zh") ? "谜题讲解的是一种模式，并不会测试你自己的代码。" : "A puzzle teaches a pattern. It does not test your own code.";
var puzzle_moves = (lang, variables) => lang.startsWith("zh") ? "已走 " + String(variables.count) + " 步" : "Moves so far: " + String(variables.count);
var puzzle_shortest = (lang, variables) => lang.startsWith("zh") ? "最少 " + String(variables.count) + " 步" : "Shortest: " + String(variables.count);
var puzzle_no_line = (lang, variables) => lang.startsWith("zh") ? "没有可运行的行" : "No line to run";
var puzzle_no_event = (lang, variables) => lang.startsWith("zh") ? "没有待送达的 watch 事件" : "No watch event to deliver";
var puzzle_broken = (lang, variables) => lang.startsWith("zh") ? "你成功制造了故障。" : "You broke it.";
var puzzle_other = (lang, variables) => lang.startsWith("zh") ? "这个故障不是本题的目标。" : "This failure is not the goal.";
var puzzle_ended = (lang, variables) => lang.startsWith("zh") ? "运行结束，没有出现故障。" : "The run ended without a failure.";
var puzzle_move_limit = (lang, variables) => lang.startsWith("zh") ? "一次运行最多 " + String(variables.moves) + " 步。" : "A run can have at most " + String(variables.moves) + " moves.";
var puzzle_restart = (lang, variables) => lang.startsWith("zh") ? "重新开始" : "Start again";
var puzzle_to_fix = (lang, variables) => lang.startsWith("zh") ? "去修复" : "Now fix it";
var puzzle_hint_move = (lang, variables) => lang.startsWith("zh") ? "请选择“" + String(variables.move) + "”。算上这一步，距离目标还有 " + String(variables.count) + " 步。" : "Choose “" + String(variables.move) + "”. Moves left to the goal: " + String(variables.count) + ".";
var puzzle_hint_undo = (lang, variables) => lang.startsWith("zh") ? "从这里已无法达成目标。请撤销上一步。" : "The goal cannot be reached from here. Undo your last move.";
var puzzle_hint_none = (lang, variables) => lang.startsWith("zh") ? "对于这个程序，任何顺序都无法达成目标。" : "No order of moves reaches the goal with this program.";
var puzzle_hint_done = (lang, variables) => lang.startsWith("zh") ? "你已达成目标。现在请修复程序。" : "You have reached the goal. Now fix the program.";
var puzzle_fix_goal = (lang, variables) => lang.startsWith("zh") ? "目标：任何顺序都不会导致故障。" : "Goal: No order of moves causes a failure.";
var puzzle_fix_how = (lang, variables) => lang.startsWith("zh") ? "拖动一行即可移动它，也可以选中后使用按钮。选择带下划线的词可以修改它。" : "Drag a line to move it, or select it and use the buttons. Select an underlined word to change it.";
var puzzle_fix_start = (lang, variables) => lang.startsWith("zh") ? "请修改程序，然后选择“检查”来尝试所有顺序。" : "Edit the program, then select Check to try every order of moves.";
var puzzle_line = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.number) + " 行：" + String(variables.text) : "Line " + String(variables.number) + ": " + String(variables.text);
var puzzle_line_nested = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.number) + " 行，位于代码块中：" + String(variables.text) : "Line " + String(variables.number) + ", in a block: " + String(variables.text);
var puzzle_argument = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.number) + " 行的参数" : "Argument in line " + String(variables.number);
var puzzle_move_up = (lang, variables) => lang.startsWith("zh") ? "上移此行" : "Move the line up";
var puzzle_move_down = (lang, variables) => lang.startsWith("zh") ? "下移此行" : "Move the line down";
var puzzle_remove = (lang, variables) => lang.startsWith("zh") ? "删除此行" : "Remove the line";
var puzzle_add = (lang, variables) => lang.startsWith("zh") ? "添加一行" : "Add a line";
var puzzle_add_after = (lang, variables) => lang.startsWith("zh") ? "在第 " + String(variables.number) + " 行之后添加一行" : "Add a line after line " + String(variables.number);
var puzzle_too_long = (lang, variables) => lang.startsWith("zh") ? "程序最多 " + String(variables.lines) + " 行。请先删除一行再添加。" : "A program can have at most " + String(variables.lines) + " lines. Remove a line before you add another.";
var puzzle_hint_check = (lang, variables) => lang.startsWith("zh") ? "选择“检查”可以查看导致故障的最短顺序。" : "Select Check to see the shortest order that fails.";
var puzzle_checking = (lang, variables) => lang.startsWith("zh") ? "正在尝试所有顺序…" : "Trying every order of moves…";
var puzzle_states = (lang, variables) => lang.startsWith("zh") ? "已检查 " + String(variables.count) + " 个状态" : "States so far: " + String(variables.count);
var puzzle_cancel = (lang, variables) => lang.startsWith("zh") ? "取消" : "Cancel";
var puzzle_cancelled = (lang, variables) => lang.startsWith("zh") ? "检查已取消。" : "The check was cancelled.";
var puzzle_fails = (lang, variables) => lang.startsWith("zh") ? "这个程序仍会出现故障。" : "This program can still fail.";
var puzzle_replay = (lang, variables) => lang.startsWith("zh") ? "这是导致故障的最短顺序。" : "This is the shortest order of moves that fails.";
var puzzle_replay_position = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.number) + " 步，共 " + String(variables.count) + " 步。" : "Move " + String(variables.number) + " of " + String(variables.count) + ".";
var puzzle_holds = (lang, variables) => lang.startsWith("zh") ? "修复成功。" : "Your fix holds.";
var puzzle_holds_next = (lang, variables) => lang.startsWith("zh") ? "谜题已解开。你可以继续修改，尝试另一种修复方法。" : "The puzzle is solved. You can keep editing to try another fix.";
var puzzle_bounds = (lang, variables) => lang.startsWith("zh") ? "检查所作的假设" : "What the check assumes";
var puzzle_rule = (lang, variables) => lang.startsWith("zh") ? "请记住这条规则" : "The rule to remember";
var site_learn = (lang, variables) => lang.startsWith("zh") ? "学习" : "Learn";
var site_workbench = (lang, variables) => lang.startsWith("zh") ? "工作台" : "Workbench";
var site_more_options = (lang, variables) => lang.startsWith("zh") ? "更多选项" : "More options";
var site_present = (lang, variables) => lang.startsWith("zh") ? "演示" : "Present";
var site_present_stop = (lang, variables) => lang.startsWith("zh") ? "退出演示" : "Exit presentation";
var site_help = (lang, variables) => lang.startsWith("zh") ? "术语表和键盘快捷键" : "Glossary and keyboard shortcuts";
var site_other_language = (lang, variables) => lang.startsWith("zh") ? "English" : "中文";
var site_theme = (lang, variables) => lang.startsWith("zh") ? "主题" : "Theme";
var site_theme_system = (lang, variables) => lang.startsWith("zh") ? "跟随系统" : "System";
var site_theme_light = (lang, variables) => lang.startsWith("zh") ? "浅色" : "Light";
var site_theme_dark = (lang, variables) => lang.startsWith("zh") ? "深色" : "Dark";
var site_home_title = (lang, variables) => lang.startsWith("zh") ? "一步一步，看懂 Kubernetes 控制器的工作过程。" : "See what Kubernetes controllers do, one step at a time.";
var site_home_again = (lang, variables) => lang.startsWith("zh") ? "重新开始" : "Start over";
var site_home_ways = (lang, variables) => lang.startsWith("zh") ? "开始使用" : "Get started";
var site_home_learn_about = (lang, variables) => lang.startsWith("zh") ? "简短的课程，以及关于控制器的谜题" : "Short lessons, and puzzles about controllers";
var site_home_open = (lang, variables) => lang.startsWith("zh") ? "打开你的集群" : "Open your cluster";
var site_home_open_about = (lang, variables) => lang.startsWith("zh") ? "预览删除的结果，不上传任何数据" : "Preview a deletion. Nothing is uploaded.";
var site_home_draw = (lang, variables) => lang.startsWith("zh") ? "绘制" : "Draw";
var site_home_draw_about = (lang, variables) => lang.startsWith("zh") ? "连接自己的对象，动手试验" : "Connect your own objects and experiment";
var site_list_title = (lang, variables) => lang.startsWith("zh") ? "学习控制器的工作原理" : "Learn how the controllers work";
var site_list_about = (lang, variables) => lang.startsWith("zh") ? "每节课约五分钟：先动手，再预测，最后在模拟集群中完成挑战。" : "Each lesson takes about five minutes: act, predict, then solve a challenge in a simulated cluster.";
var site_list_progress = (lang, variables) => lang.startsWith("zh") ? "共 " + String(variables.total) + " 节，已完成 " + String(variables.done) + " 节。进度只保存在本设备上。" : String(variables.done) + " of " + String(variables.total) + " completed. Progress stays on this device.";
var site_puzzles_jump = (lang, variables) => lang.startsWith("zh") ? "前往谜题" : "Go to the puzzles";
var site_puzzles_title = (lang, variables) => lang.startsWith("zh") ? "谜题：先让控制器出错，再修复它" : "Puzzles: break a controller, then fix it";
var site_puzzles_about = (lang, variables) => lang.startsWith("zh") ? "每个谜题都是一段有缺陷的简短调谐程序。先选出让它出错的事件顺序，再修改它，直到任何顺序都不会出错。" : "Each puzzle is a short reconciler with a bug. Choose the order of events that makes it fail, then change it until no order does.";
var site_puzzles_progress = (lang, variables) => lang.startsWith("zh") ? "共 " + String(variables.total) + " 个，已完成 " + String(variables.done) + " 个。" : String(variables.done) + " of " + String(variables.total) + " completed.";
var site_list_own = (lang, variables) => lang.startsWith("zh") ? "要打开自己编写的课程或谜题，请把文件拖放到本页面。" : "To play your own lesson, puzzle or course, drop its files on this page.";
var site_list_open = (lang, variables) => lang.startsWith("zh") ? "打开课程或谜题文件" : "Open lesson or puzzle files";
var site_completed = (lang, variables) => lang.startsWith("zh") ? "已完成" : "Completed";
var site_continue = (lang, variables) => lang.startsWith("zh") ? "继续" : "Continue";
var site_start = (lang, variables) => lang.startsWith("zh") ? "开始" : "Start";
var site_course_title = (lang, variables) => lang.startsWith("zh") ? "你的课程" : "Your course";
var site_course_about = (lang, variables) => lang.startsWith("zh") ? "浏览器会保存进度，但不会保存文件。刷新页面后，请重新打开这些文件。" : "The browser keeps your progress, but not the files. After a reload, open them again.";
var site_all_lessons = (lang, variables) => lang.startsWith("zh") ? "全部课程" : "All lessons";
var site_all_puzzles = (lang, variables) => lang.startsWith("zh") ? "全部谜题" : "All puzzles";
var site_copy_link = (lang, variables) => lang.startsWith("zh") ? "复制链接" : "Copy link";
var site_copied = (lang, variables) => lang.startsWith("zh") ? "已复制。" : "Copied.";
var site_copy_failed = (lang, variables) => lang.startsWith("zh") ? "浏览器阻止了对剪贴板的访问。" : "The browser blocked access to the clipboard.";
var site_link_about = (lang, variables) => lang.startsWith("zh") ? "链接包含整个文件，其中包括答案和所有 Secret 数据。" : "The link contains the whole file, including its solutions and any Secret data.";
var site_no_link = (lang, variables) => lang.startsWith("zh") ? "链接容纳不下这个文件。请直接发送文件。" : "This file does not fit into a link. Send the file instead.";
var site_drop_here = (lang, variables) => lang.startsWith("zh") ? "松开以打开文件" : "Drop files to open them";
var site_pasted_name = (lang, variables) => lang.startsWith("zh") ? "粘贴的内容" : "pasted";
var site_cancel = (lang, variables) => lang.startsWith("zh") ? "取消" : "Cancel";
var site_dismiss = (lang, variables) => lang.startsWith("zh") ? "关闭提示" : "Dismiss";
var site_go_home = (lang, variables) => lang.startsWith("zh") ? "前往首页" : "Go to the home page";
var site_warnings = (lang, variables) => lang.startsWith("zh") ? "警告" : "Warnings";
var site_load_failed = (lang, variables) => lang.startsWith("zh") ? "无法加载模拟器。" : "The simulator could not be loaded.";
var site_unknown_route = (lang, variables) => lang.startsWith("zh") ? "找不到页面：" + String(variables.route) : "Page not found: " + String(variables.route);
var site_link_broken = (lang, variables) => lang.startsWith("zh") ? "此链接不完整或已损坏。请向发送者索取完整链接。" : "This link is incomplete or damaged. Ask the sender for the full link.";
var site_state_broken = (lang, variables) => lang.startsWith("zh") ? "此链接中的程序和操作已损坏或与本谜题不符，因此谜题从头开始。请向发送者索取完整链接。" : "The program and moves in this link are damaged or do not fit this puzzle, so it starts from the beginning. Ask the sender for the full link.";
var site_file_not_stored = (lang, variables) => lang.startsWith("zh") ? "浏览器不会保存课程和谜题文件。请重新打开文件以继续，或使用链接。" : "Lesson and puzzle files are not stored in the browser. Open them again to continue, or use a link.";
var site_file_missing = (lang, variables) => lang.startsWith("zh") ? "打开的文件中没有 " + String(variables.name) + "。请同时打开所有文件，或拖放它们所在的文件夹。" : String(variables.name) + " is not among the opened files. Open all the files together, or drop their folder.";
var site_files_unused = (lang, variables) => lang.startsWith("zh") ? "以下文件不属于任何课程或谜题，已跳过：" + String(variables.names) : "These files are not part of any lesson or puzzle, and were skipped: " + String(variables.names);
var site_several_lists = (lang, variables) => lang.startsWith("zh") ? "有多个课程列表：" + String(variables.names) + "。请只打开其中一个及其课程文件。" : "There are several course lists: " + String(variables.names) + ". Open one of them with its lessons.";
var site_too_many_lessons = (lang, variables) => lang.startsWith("zh") ? "一门课程最多包含 " + String(variables.limit) + " 节课。请减少文件数量。" : "A course can have at most " + String(variables.limit) + " lessons. Open fewer files.";
var site_at_line = (lang, variables) => lang.startsWith("zh") ? "第 " + String(variables.line) + " 行：" + String(variables.message) : "Line " + String(variables.line) + ": " + String(variables.message);
var site_lesson_with_files = (lang, variables) => lang.startsWith("zh") ? "课程不能加载其他文件；请把其中的对象写在 `objects` 下" : "a lesson cannot load other files; put their objects under `objects`";

// src/crash.ts
function crashDetails({ lang, rescued: rescued2, error }, again, ...notes) {
  const { content } = rescued2;
  const report2 = `${rescued2.report}
${error instanceof Error ? error.stack ?? error.message : String(error)}
`;
  const actions = document.createElement("p");
  actions.className = "crash-actions";
  const start = button(content === null ? crash_restart(lang) : crash_restore(lang), again);
  start.className = "primary";
  actions.append(start);
  if (content !== null) {
    actions.append(
      button(
        crash_save_scenario(lang),
        () => save("kubeloupe-scenario.json", JSON.stringify(content.scenario, null, 2))
      )
    );
  }
  actions.append(button(crash_save_report(lang), () => save("kubeloupe-report.txt", report2)));
  const text2 = document.createElement("textarea");
  text2.readOnly = true;
  text2.value = report2;
  text2.setAttribute("aria-label", crash_report(lang));
  return [
    paragraph(content === null ? crash_not_recovered(lang) : crash_recovered(lang)),
    actions,
    ...notes.map(paragraph),
    paragraph(crash_privacy(lang)),
    text2
  ];
}
function paragraph(text2) {
  const element = document.createElement("p");
  element.textContent = text2;
  return element;
}
function button(text2, action) {
  const element = document.createElement("button");
  element.type = "button";
  element.className = "ghost";
  element.textContent = text2;
  element.addEventListener("click", action);
  return element;
}
function save(name, text2) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text2], { type: "text/plain" }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

// src/element/dom.ts
function create(tag, attributes, ...children) {
  const element = document.createElement(tag);
  setAttributes(element, attributes);
  element.append(...children);
  return element;
}
function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, String(value));
  }
}
function button2(className, label, onClick) {
  const element = create("button", { type: "button", class: `loupe-button ${className}` }, label);
  element.addEventListener("click", onClick);
  return element;
}
var fit = (wanted, size2, space, margin = 6) => Math.max(margin, Math.min(wanted, space - size2 - margin));
function showBeside(popover, anchor, prefersSide = false) {
  popover.showPopover();
  const [box, { width, height }] = [anchor.getBoundingClientRect(), popover.getBoundingClientRect()];
  const space = document.documentElement.clientWidth;
  const side = [box.right + 12, box.left - width - 12].find((x) => prefersSide && x === fit(x, width, space));
  const stacked = box.bottom + height + 16 < innerHeight ? box.bottom + 8 : box.top - height - 8;
  const [left, top] = side ? [side, box.top] : [fit(box.left, width, space), stacked];
  popover.style.inset = `${fit(top, height, innerHeight) + scrollY}px auto auto ${left + scrollX}px`;
}

// src/site/crash.ts
var CARRIED_KEY = "kubeloupe.carried";
function watchForCrashes(rescue) {
  const watch = (error) => {
    if (isCrash(error) && document.getElementById("crash") === null) show(error, rescued(rescue));
  };
  addEventListener("error", ({ error }) => watch(error));
  addEventListener("unhandledrejection", ({ reason }) => watch(reason));
}
function isCrash(error) {
  const passedThrough = error instanceof Error && error.cause === void 0 && /wasm[-:]/.test(error.stack ?? "");
  return error instanceof WebAssembly.RuntimeError || passedThrough;
}
function rescued(rescue) {
  try {
    return JSON.parse(rescue(0));
  } catch {
    return { report: "", content: null };
  }
}
function show(error, rescued2) {
  const { lang } = document.documentElement;
  const restart = () => {
    try {
      if (rescued2.content !== null) sessionStorage.setItem(CARRIED_KEY, JSON.stringify(rescued2.content));
    } catch {
      notice.append(create("p", {}, crash_too_large(lang)));
      return;
    }
    history.replaceState(null, "", location.pathname + location.search);
    location.reload();
  };
  const notice = create(
    "section",
    { role: "alertdialog", "aria-labelledby": "crash-title", tabindex: "-1" },
    create("h1", { id: "crash-title" }, crash_title(lang)),
    ...crashDetails({ lang, rescued: rescued2, error }, restart)
  );
  for (const child of document.body.children) child.setAttribute("inert", "");
  document.body.append(create("main", { id: "crash" }, notice));
  notice.focus();
}

// src/site/preferences.ts
var THEMES = ["system", "light", "dark"];
var LANGUAGE_KEY = "kubeloupe.language";
var THEME_KEY = "kubeloupe.theme";
var root = document.documentElement;
var language = () => toLanguage(root.lang);
var theme = () => toTheme(root.dataset.theme);
function restorePreferences() {
  root.lang = toLanguage(stored(LANGUAGE_KEY) ?? navigator.language);
  applyTheme(toTheme(stored(THEME_KEY)));
}
function setLanguage(language2) {
  root.lang = language2;
  store(LANGUAGE_KEY, language2);
}
function setTheme(theme2) {
  applyTheme(theme2);
  store(THEME_KEY, theme2);
}
function stored(key2, storage = "localStorage") {
  try {
    return window[storage].getItem(key2);
  } catch {
    return null;
  }
}
function store(key2, value) {
  try {
    localStorage.setItem(key2, value);
  } catch {
  }
}
function applyTheme(theme2) {
  if (theme2 === "system") {
    delete root.dataset.theme;
  } else {
    root.dataset.theme = theme2;
  }
}
var toLanguage = (tag) => /^zh\b/i.test(tag) ? "zh-Hans" : "en";
var toTheme = (name) => THEMES.find((theme2) => theme2 === name) ?? "system";

// src/site/drops.ts
function listenForFiles(onFiles) {
  const hint = create("div", { class: "drop-hint" });
  addEventListener("dragover", (event) => {
    event.preventDefault();
    if (hint.isConnected) return;
    hint.textContent = site_drop_here(language());
    document.body.append(hint);
  });
  addEventListener("dragleave", ({ relatedTarget }) => relatedTarget === null && hint.remove());
  addEventListener("drop", (event) => {
    event.preventDefault();
    hint.remove();
    const [entries2, files2] = [[], []];
    for (const item of Array.from(event.dataTransfer?.items ?? [])) {
      const entry = item.webkitGetAsEntry();
      const file = entry === null ? item.getAsFile() : null;
      if (entry !== null) entries2.push(entry);
      else if (file !== null) files2.push(file);
    }
    if (entries2.length + files2.length > 0) onFiles(entries2, files2);
  });
  addEventListener("paste", (event) => {
    const text2 = event.clipboardData?.getData("text") ?? "";
    if (text2.trim() !== "" && !isInTextField(event)) {
      onFiles([], [new File([text2], site_pasted_name(language()))]);
    }
  });
}
function isInTextField(event) {
  const [target] = event.composedPath();
  return target instanceof Element && target.matches("input, textarea, select");
}

// src/lesson/engine.ts
function withFigure(engine, file, use) {
  const { name, text: text2, files: files2 } = file.source;
  const figure = new engine.FigureHandle(name, text2, "", file.lesson?.lang ?? file.lang, (name2) => files2[name2]);
  try {
    return use(figure);
  } finally {
    figure.free();
  }
}
function scenarioOf(engine, { file, scene: scene2, scenario }) {
  if (!file.lesson) return file.source.text;
  const variant = file.lesson.scenes[scene2]?.variant ?? 0;
  return scenario ?? withFigure(engine, file, (figure) => figure.scenario(scene2, variant));
}

// src/lesson/prompt.ts
var MAX_COMPLETIONS = 8;
var Prompt = class {
  element;
  #log;
  #input;
  #completions;
  #complete;
  #history = [];
  /** How many commands back the input is. 0 is the line that the reader typed. */
  #recalled = 0;
  #typed = "";
  constructor(wording, namespace, run, complete) {
    const about = create("p", { class: "note" }, wording.span("promptAbout", { namespace }));
    const plain2 = { autocomplete: "off", autocapitalize: "off", autocorrect: "off", spellcheck: "false" };
    this.#complete = complete;
    this.#log = create("div", { class: "log", role: "log", tabindex: "0", ...wording.label("output") }, about);
    this.#input = create("input", {
      placeholder: "kubectl …",
      enterkeyhint: "go",
      ...plain2,
      ...wording.label("prompt")
    });
    this.#completions = create("div", { class: "completions", role: "group", ...wording.label("completions") });
    const submit = create("button", { class: "loupe-button" }, wording.span("run"));
    const form = create("form", {}, create("span", { "aria-hidden": "true" }, "$"), this.#input, submit);
    this.element = create(
      "div",
      { class: "prompt" },
      create("div", { class: "terminal" }, this.#log, this.#completions, form)
    );
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      const line = this.#input.value.trim();
      this.#type("");
      if (line) run(line);
    });
    for (const element of [submit, this.#completions]) {
      element.addEventListener("mousedown", (event) => event.preventDefault());
    }
    this.#input.addEventListener("input", () => this.#type(this.#input.value));
    this.#input.addEventListener("keydown", (event) => this.#onKey(event));
    for (const type of ["focusin", "focusout"]) this.element.addEventListener(type, () => this.#scroll());
  }
  /** Adds a command to the log. If it left the picture unchanged, the log grows over the picture while it has the focus. */
  print({ command, text: text2, notes, failed }, hasChanged) {
    const lines = command.split("\n");
    this.#history.push(...lines);
    const output = create("pre", { class: failed ? "failed wraps" : hasChanged ? "wraps" : "" }, text2.trimEnd());
    const remarks = notes.map((note) => create("p", { class: "note" }, note));
    this.#log.append(create("div", {}, ...lines.map((line) => create("code", {}, `$ ${line}`)), output, ...remarks));
    this.element.classList.toggle("open", !hasChanged);
    this.#scroll();
  }
  /** Removes the commands from the log, but not from the history. */
  clear() {
    while (this.#log.children.length > 1) this.#log.lastChild?.remove();
  }
  #scroll() {
    this.#log.scrollTop = this.#log.scrollHeight;
  }
  #type(line) {
    this.#typed = line;
    this.#recall(0);
  }
  #recall(count) {
    this.#recalled = Math.max(0, Math.min(count, this.#history.length));
    const line = this.#history[this.#history.length - this.#recalled] ?? this.#typed;
    if (line !== this.#input.value) {
      this.#input.value = line;
      this.#input.scrollLeft = this.#input.scrollWidth;
    }
    const completions = line ? this.#complete(line).slice(0, MAX_COMPLETIONS) : [];
    const choose = (line2) => () => {
      this.#input.focus();
      this.#type(line2);
    };
    this.#completions.replaceChildren(...completions.map(({ word, line: line2 }) => button2("", word, choose(line2))));
    this.#scroll();
  }
  #onKey(event) {
    const { value, selectionStart } = this.#input;
    if (event.isComposing || event.shiftKey) return;
    if (event.key === "ArrowUp" || event.key === "ArrowDown") {
      this.#recall(this.#recalled + (event.key === "ArrowUp" ? 1 : -1));
    } else if (event.key === "Escape") {
      this.element.classList.remove("open");
      this.#scroll();
    } else if (event.key === "Tab" && selectionStart === value.length && /\S$/.test(value)) {
      const lines = this.#complete(value).map(({ line }) => line);
      let common2 = lines[0] ?? "";
      while (lines.some((line) => !line.startsWith(common2))) common2 = common2.slice(0, -1);
      if (common2.length <= value.length) return;
      this.#type(common2);
    } else {
      return;
    }
    event.preventDefault();
  }
};

// src/lesson/text.ts
var MAX_UNBROKEN_WORD = 32;
var STYLES = [
  ["code", "code"],
  ["emphasis", "em"],
  ["strong", "strong"]
];
function richText({ lang, spans }, terms = []) {
  const element = create("span", { lang });
  for (const span2 of spans) {
    const term = terms[span2.term ?? -1];
    let parent = element;
    for (const [, tag] of STYLES.filter(([style]) => span2[style])) {
      const last = parent.lastChild;
      parent = last instanceof Element && last.localName === tag ? last : parent.appendChild(create(tag, {}));
    }
    parent.append(term ? mention(span2.text, term) : span2.code ? unbrokenWords(span2.text) : span2.text);
  }
  return element;
}
function unbrokenWords(text2) {
  const keep = (part) => /^\S+$/.test(part) && part.length <= MAX_UNBROKEN_WORD;
  const parts = text2.split(/(\s+)/).map((part) => keep(part) ? create("span", { class: "word" }, part) : part);
  return create("span", {}, ...parts);
}
function feedback(result, heading, ...lines) {
  const paragraphs = lines.map((line) => create("p", {}, line));
  return create(
    "div",
    { class: "feedback", "data-result": result },
    heading ? create("b", {}, heading) : "",
    ...paragraphs
  );
}
function mention(text2, { name, definition }) {
  const button4 = create("span", { role: "button", tabindex: "0", class: "term", "aria-expanded": "false" }, text2);
  const region = create("span", { "aria-live": "polite", "aria-atomic": "true" });
  const close = () => {
    button4.ariaExpanded = "false";
    region.replaceChildren();
  };
  button4.addEventListener("blur", close);
  button4.addEventListener("click", () => {
    if (region.firstChild) return close();
    button4.ariaExpanded = "true";
    const popover = create(
      "span",
      { class: "term-definition", popover: "manual" },
      create("b", {}, name),
      " ",
      definition
    );
    region.append(popover);
    showBeside(popover, button4);
  });
  button4.addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") button4.click();
    else if (event.key === "Escape" && region.firstChild) close();
    else return;
    event.preventDefault();
  });
  return create("span", {}, button4, region);
}

// src/lesson/challenge.ts
var Challenge = class {
  /** The verdict and the hint. */
  element;
  prompt;
  solved = false;
  #options;
  #status = create("div", { role: "status" });
  #help = create("div", { role: "status" });
  #buttons;
  #handle;
  #layout = "";
  #state = "idle";
  /** The inputs that were made before the engine arrived. */
  #pending = [];
  /** 1 shows the hint, and 2 also a solution. */
  #helpLevel = 0;
  constructor(options) {
    const { wording, intro } = options;
    this.#options = options;
    this.#buttons = {
      undo: button2("undo", wording.span("undo"), () => this.send("undo")),
      reset: button2("reset", wording.span("reset"), () => this.send("reset")),
      hint: button2("hint", wording.span("hint"), () => this.#showHelp((this.#helpLevel + 1) % 3))
    };
    this.#enable(false);
    this.element = create("div", { class: "challenge" }, this.#status, this.#help);
    const complete = (line) => JSON.parse(this.#handle?.complete(line) ?? "[]");
    if (intro.kubectl) this.prompt = new Prompt(wording, intro.namespace, (play) => this.send({ play }), complete);
  }
  get tools() {
    return Object.values(this.#buttons);
  }
  get isRunning() {
    return this.#handle !== void 0;
  }
  /** The scenario with the reader's moves. */
  get scenario() {
    return this.#handle?.scenario();
  }
  /** Shows the current state in a layout, and starts the engine if needed. */
  show(layout2) {
    this.#layout = JSON.stringify(layout2);
    if (this.#handle) this.#call((handle) => handle.view(this.#layout));
    else void this.#start();
  }
  send(input) {
    if (!this.#handle) {
      this.#pending.push(input);
      return;
    }
    if (input === "reset") this.prompt?.clear();
    this.#call((handle) => apply(handle, input));
    if (this.#handle) this.#options.inputs.push(input);
  }
  close() {
    this.#state = "closed";
    const handle = this.#handle;
    this.#handle = void 0;
    handle?.free();
  }
  async #start() {
    const { engine, file, wording, inputs } = this.#options;
    if (this.#state !== "idle" || !engine) return;
    this.#state = "loading";
    const progress = create("progress", wording.label("loading"));
    this.#status.replaceChildren(create("p", { class: "note loading" }, wording.span("loading"), progress));
    try {
      const loaded = await engine((fraction) => {
        progress.value = fraction;
      });
      if (this.#state !== "loading") return;
      const handle = withFigure(loaded, file, (figure) => figure.challenge(this.#layout));
      for (const input of inputs) apply(handle, input);
      this.#handle = handle;
    } catch (error) {
      return this.#fail(error);
    }
    this.#call((handle) => handle.view(this.#layout));
    for (const input of this.#pending.splice(0)) this.send(input);
  }
  #call(action) {
    let turn2;
    try {
      turn2 = JSON.parse(action(this.#handle));
    } catch (error) {
      this.#fail(error);
      return;
    }
    const hasChanged = turn2.clip.keyframes.length > 0;
    if (turn2.output) this.prompt?.print(turn2.output, hasChanged);
    this.#enable(turn2.canUndo);
    if (!hasChanged) {
      if (turn2.message && !turn2.output) this.#showVerdict(turn2);
      return;
    }
    const { wording } = this.#options;
    const moves = turn2.moves.map((move2) => ({
      ...move2,
      label: wording.translate(move2.label),
      ...move2.group && { group: wording.translate(move2.group) },
      run: () => this.send({ play: move2.id })
    }));
    this.#status.replaceChildren();
    this.#options.onTurn(turn2, moves, () => this.#showVerdict(turn2));
  }
  #showVerdict({ solved, message, moves, canUndo }) {
    const { wording, file, onVerdict } = this.#options;
    const text2 = message ? [richText(wording.translate(message.text), file.lesson?.terms)] : [];
    if (solved) {
      this.#status.replaceChildren(feedback("right", wording.span("solved"), ...text2));
      this.#showHelp(0);
    } else if (message) {
      this.#status.replaceChildren(feedback(message.tone, void 0, ...text2));
    } else if (!canUndo && moves.some(({ on }) => on)) {
      this.#status.replaceChildren(create("p", { class: "note" }, wording.span("selectObject")));
    }
    this.solved = solved;
    this.#buttons.hint.hidden = solved;
    onVerdict();
  }
  #showHelp(level) {
    const { wording, intro, file } = this.#options;
    this.#helpLevel = level;
    this.#buttons.hint.replaceChildren(wording.span(["hint", "solution", "hideSolution"][level] ?? "hint"));
    const box = feedback("neutral", void 0, richText(intro.hint, file.lesson?.terms));
    const steps = intro.solution.map((line) => create("li", {}, richText(wording.translate(line))));
    if (level > 1) box.append(create("ol", { class: "solution" }, ...steps));
    this.#help.replaceChildren(...level > 0 ? [box] : []);
    if (level > 0) box.scrollIntoView({ block: "nearest" });
  }
  #enable(canUndo) {
    for (const name of ["undo", "reset"]) setAttributes(this.#buttons[name], { "aria-disabled": !canUndo });
  }
  #fail(error) {
    if (this.#state === "closed") return;
    this.#state = "idle";
    this.#handle = void 0;
    if (error instanceof WebAssembly.RuntimeError) reportError(error);
    const box = feedback("wrong", void 0, new Text(error instanceof Error ? error.message : String(error)));
    box.append(button2("retry", this.#options.wording.span("retry"), () => this.#start()));
    this.#status.replaceChildren(box);
  }
};
var apply = (handle, input) => typeof input === "string" ? handle[input]() : handle.play(input.play);

// src/lesson/question.ts
var QuestionView = class {
  element;
  #buttons;
  #question;
  #wording;
  constructor(question, wording, onToggle) {
    const instruction = question.multiple ? "selectAll" : "selectOne";
    this.#question = question;
    this.#wording = wording;
    this.#buttons = question.answers.map(
      ({ label }, index2) => button2("", richText(wording.translate(label)), () => onToggle(index2))
    );
    this.element = create(
      "div",
      { class: question.multiple ? "options multiple" : "options", role: "group", ...wording.label(instruction) },
      create("p", { class: "note", "aria-hidden": "true" }, wording.span(instruction)),
      ...this.#buttons
    );
  }
  /** Shows the reader's response. Returns the feedback once it is checked. */
  update({ response: { selected, checked }, isCorrect, script }) {
    const { answers, why, multiple } = this.#question;
    this.#buttons.forEach((element, index2) => {
      const isRight = answers[index2]?.correct;
      setAttributes(element, { "aria-pressed": selected.has(index2), "aria-disabled": checked });
      if (!checked || element.dataset.result || !(isRight || selected.has(index2))) return;
      element.dataset.result = isRight ? "right" : "wrong";
      element.append(create("small", {}, this.#wording.span(isRight ? "rightAnswer" : "wrongAnswer")));
    });
    if (!checked) return void 0;
    const explanation = richText(why, script.terms);
    if (isCorrect) return feedback("right", this.#wording.span("correct"), explanation);
    if (selected.size === 0) return feedback("neutral", this.#wording.span("explanation"), explanation);
    const reasons = answers.flatMap(({ label, correct, why: why2 }, index2) => {
      const isMistake = correct ? multiple && !selected.has(index2) : selected.has(index2);
      if (!isMistake || !why2) return [];
      const reason = richText(why2, script.terms);
      return multiple ? create("span", { class: "reason" }, richText(label), " ", reason) : reason;
    });
    return feedback("wrong", this.#wording.span("incorrect"), ...reasons, explanation);
  }
};

// src/lesson/script.ts
var BLEND_MS = 350;
var plain = (text2) => text2?.spans.map((span2) => span2.text).join("") ?? "";
function scriptOf({ lesson, frames, lang }) {
  const scenes = frames.map(({ caption, position, seconds }, step) => ({
    text: { lang, spans: [{ text: caption }] },
    step,
    position,
    seconds,
    next: step + 1 < frames.length ? step + 1 : void 0
  }));
  return lesson ?? { lang, scenes };
}
function sheetOf(file, width) {
  const sheet2 = file[width];
  if (!sheet2 || file.lesson) return sheet2;
  const still = { width: sheet2.width, height: sheet2.height, millis: BLEND_MS, elapses: false, position: 0, seconds: 0 };
  const scenes = sheet2.frames.map((groups, frame) => {
    const motion = file.motion?.[width][frame - 1];
    return [motion?.length ? motion : [{ ...still, groups }]];
  });
  return { ...sheet2, columns: 1, scenes };
}
var blendTo = (keyframes, millis = BLEND_MS) => keyframes.slice(-1).map((keyframe2) => ({ ...keyframe2, millis, elapses: false }));

// src/lesson/route.ts
var MAX_BUTTON_LABEL = 24;
var Route = class {
  script;
  /** The scenes that led to the current one, which is last. */
  #trail = [0];
  #responses = /* @__PURE__ */ new Map();
  #visited = /* @__PURE__ */ new Set();
  constructor(script) {
    this.script = script;
  }
  /** The index of the current scene. */
  get index() {
    return this.#trail.at(-1) ?? 0;
  }
  get scene() {
    return this.script.scenes[this.index];
  }
  get #mainLine() {
    return this.script.scenes.flatMap(({ step }, index2) => step === void 0 ? [] : index2);
  }
  /** The index in the main line. A side branch has that of its choice. */
  get page() {
    return this.#trail.filter((index2) => this.script.scenes[index2]?.step !== void 0).length - 1;
  }
  get pages() {
    return this.#mainLine.length;
  }
  get response() {
    const response = this.#responses.get(this.index) ?? { selected: /* @__PURE__ */ new Set(), checked: false };
    this.#responses.set(this.index, response);
    return response;
  }
  get isAsking() {
    return this.scene.question !== void 0 && !this.response.checked;
  }
  get isCorrect() {
    const { selected } = this.response;
    return this.scene.question?.answers.every(({ correct }, index2) => !!correct === selected.has(index2)) ?? false;
  }
  get isChallenge() {
    return this.script.challenge?.scene === this.index;
  }
  /** Whether nothing follows. The side branches of a final choice are all endings. */
  get isAtEnd() {
    const { next, options, back } = this.scene;
    const hasMainOption = this.script.scenes[back ?? -1]?.options?.some(({ main }) => main);
    return next === void 0 && !options && !hasMainOption && !this.isAsking && this.page === this.pages - 1;
  }
  /** Where Next leads. At a choice, that is the main line, or else the first branch that the reader has not seen. */
  get following() {
    const { next, options, back } = this.scene;
    const option2 = options?.find(({ main }) => main) ?? options?.find(({ scene: scene2 }) => !this.hasVisited(scene2));
    return (option2 ?? options?.[0])?.scene ?? next ?? (this.isAtEnd ? void 0 : back);
  }
  /** The main option, if it can be the main button: it is short, and belongs to nothing in the picture. */
  get buttonOption() {
    return this.scene.options?.find(({ main, on, label }) => main && !on && plain(label).length <= MAX_BUTTON_LABEL);
  }
  hasVisited(scene2) {
    return this.#visited.has(scene2);
  }
  /** Follows a link. A link to an earlier scene of the trail removes the branch after it. */
  go(scene2) {
    const known = this.#trail.indexOf(scene2);
    this.#trail = known < 0 ? [...this.#trail, scene2] : this.#trail.slice(0, known + 1);
    this.#visited.add(scene2);
  }
  back() {
    if (this.#trail.length > 1) this.#trail.pop();
  }
  seek(page) {
    this.#trail = this.#mainLine.slice(0, Math.max(0, page || 0) + 1);
  }
  toggle(answer2) {
    if (!this.isAsking) return;
    const { selected } = this.response;
    if (selected.delete(answer2)) return;
    if (!this.scene.question?.multiple) selected.clear();
    selected.add(answer2);
  }
};

// src/lesson/scene-view.ts
var MIN_WIDE_SCALE = 0.7;
var LABELS_HEIGHT = 44;
var SceneView = class {
  #options;
  #narrow;
  #wide;
  #sheet;
  #isMoving = false;
  constructor(options) {
    this.#options = options;
    this.#narrow = sheetOf(options.file, "narrow");
    this.#wide = sheetOf(options.file, "wide");
  }
  /** The duration of the motion that leads to the current scene. */
  get motionMs() {
    return this.#sheet?.scenes[this.#options.route.index]?.[0]?.reduce((sum, { millis }) => sum + millis, 0) ?? 0;
  }
  /** Adapts to a new size. */
  refit(challenge2) {
    const { pictures, actions } = this.#options.view;
    if (!pictures.element.isConnected) return;
    if (this.#chooseSheet() !== this.#sheet) this.draw(false, challenge2);
    pictures.fit();
    if (!this.#isMoving) actions.place();
  }
  /** Draws the current scene. A challenge that is running draws its own state instead. */
  draw(animates, challenge2) {
    const { route: route2, view, wording, isPage, heading, onChoose } = this.#options;
    const [{ scene: scene2, script, index: index2 }, sheet2] = [route2, this.#chooseSheet()];
    const motions = sheet2?.scenes[index2];
    this.#sheet = sheet2;
    if (!sheet2 || !motions) return;
    const reserved = sheet2.height + (script.variants?.[1] ? LABELS_HEIGHT : 0);
    view.pictures.element.style.setProperty("--sheet-height", `${reserved}px`);
    if (!challenge2?.isRunning) {
      const clips = motions.map((keyframes) => ({
        groups: sheet2.groups,
        keyframes: animates ? keyframes : blendTo(keyframes)
      }));
      const options = scene2.options?.filter((option2) => !heading || option2 !== route2.buttonOption) ?? [];
      const choices = options.map((option2) => ({
        ...option2,
        tried: !option2.main && route2.hasVisited(option2.scene) ? wording.text("tried") : void 0,
        isOnly: scene2.options?.length === 1,
        run: () => onChoose(option2.scene)
      }));
      view.goals.show(scene2.goals ?? [], wording);
      this.#play(clips, choices, scene2.seconds);
    }
    const { width = 0, height } = motions[0]?.at(-1) ?? {};
    challenge2?.show(isPage ? { width, height } : { width });
  }
  drawTurn({ clip, goals, seconds }, moves, onRest) {
    this.#options.view.goals.show(goals, this.#options.wording);
    this.#play([clip], moves, seconds, onRest);
  }
  #chooseSheet() {
    const [{ view, isPage }, narrow, wide] = [this.#options, this.#narrow, this.#wide];
    if (!view.pictures.element.isConnected) return void 0;
    const width = Number.parseFloat(getComputedStyle(view.pictures.element).width);
    return width < (wide?.width ?? Infinity) * (isPage ? MIN_WIDE_SCALE : 1) ? narrow ?? wide : wide ?? narrow;
  }
  #play(clips, actions, seconds, onRest) {
    const { view, route: route2, wording } = this.#options;
    const { scene: scene2, script, isChallenge } = route2;
    this.#isMoving = true;
    view.actions.show(actions, !isChallenge);
    view.pictures.show(
      {
        clips,
        labels: script.variants,
        sideBySide: (this.#sheet?.columns ?? 1) > 1,
        current: scene2.variant,
        controls: [...actions, ...scene2.question?.answers ?? []].map(({ on }) => on),
        onProgress: (progress) => {
          view.goals.reach(progress?.position ?? Infinity);
          view.showTime(progress?.seconds ?? seconds);
          if (progress) return;
          this.#isMoving = false;
          view.actions.place();
          onRest?.();
        }
      },
      wording
    );
  }
};

// src/lesson/strings.ts
var DEFAULTS = {
  back: player_back,
  next: player_next,
  play: player_play,
  pause: player_pause,
  try: player_try,
  return: player_return,
  returnLesson: player_return_lesson,
  workbench: player_workbench,
  restart: player_restart,
  step: player_step,
  picture: player_picture,
  variants: player_variants,
  clock: player_clock,
  seconds: player_seconds,
  minutes: player_minutes,
  hours: player_hours,
  choose: player_choose,
  tried: player_tried,
  chooseAgain: player_choose_again,
  predict: player_predict,
  selectOne: player_select_one,
  selectAll: player_select_all,
  check: player_check,
  reveal: player_reveal,
  rightAnswer: player_right_answer,
  wrongAnswer: player_wrong_answer,
  correct: player_correct,
  incorrect: player_incorrect,
  explanation: player_explanation,
  goalMet: player_goal_met,
  goalUnmet: player_goal_unmet,
  goalFailed: player_goal_failed,
  challenge: player_challenge,
  selectObject: player_select_object,
  wait: player_wait,
  undo: player_undo,
  reset: player_reset,
  hint: player_hint,
  solution: player_solution,
  hideSolution: player_hide_solution,
  solved: player_solved,
  loading: player_loading,
  retry: player_retry,
  prompt: player_prompt,
  promptAbout: player_prompt_about,
  output: player_output,
  completions: player_completions,
  run: player_run,
  lesson: player_lesson,
  nextLesson: player_next_lesson,
  puzzle: player_puzzle,
  nextPuzzle: player_next_puzzle,
  completed: player_completed,
  progress: player_progress,
  export: player_export,
  import: player_import,
  imported: player_imported,
  importInvalid: player_import_invalid
};
var GENERATED = [
  "delete",
  "deleteForeground",
  "deleteOrphan",
  "deleteForce",
  "removeFinalizer",
  "removeOwner",
  "addOwner",
  "never",
  "allGoalsMet",
  "goalLost",
  "goalsMetForNow",
  "unchanged"
];
var KEYS = [...Object.keys(DEFAULTS), ...GENERATED];
var UNITS = ["hours", "minutes", "seconds"];
var Wording = class {
  #lang;
  #strings;
  #stringsLang;
  /** `lang` selects the built-in strings, and `stringsLang` is the language of the replacements. */
  constructor(lang, strings = {}, stringsLang = lang) {
    this.#lang = /^zh/i.test(lang) ? "zh-Hans" : "en";
    this.#strings = strings;
    this.#stringsLang = stringsLang;
    for (const name of Object.keys(strings).filter((key2) => !KEYS.includes(key2))) {
      const names = KEYS.join(", ");
      console.warn(`kube-loupe: ${element_unknown_string(this.#lang, { name, names })}`);
    }
  }
  text(key2, variables = {}) {
    return this.replacement(key2, variables) ?? DEFAULTS[key2](this.#lang, variables);
  }
  /** The text for a key, if it is replaced. */
  replacement(key2, variables = {}) {
    const text2 = KEYS.includes(key2) ? this.#strings[key2] : void 0;
    return text2?.replace(/\{ *(\w+) *\}/g, (all, name) => String(variables[name] ?? all));
  }
  /** Applies the replacements to the generated parts of a lesson's text. */
  translate(text2) {
    const hasUnits = UNITS.some((unit) => this.#strings[unit] !== void 0);
    const spans = text2.spans.map((span2) => {
      const time = typeof span2.seconds === "number" ? this.duration(span2.seconds) : void 0;
      const replaced = span2.key ? this.replacement(span2.key, { time: time ?? "" }) : hasUnits ? time : void 0;
      return replaced === void 0 ? span2 : { ...span2, text: replaced };
    });
    return spans.some((span2, index2) => span2 !== text2.spans[index2]) ? { lang: this.#stringsLang, spans } : text2;
  }
  /** The text, marked with its language. */
  span(key2, variables) {
    return create("span", { lang: this.#langOf(key2) }, this.text(key2, variables));
  }
  /** The attributes that give an element this text as its accessible name. */
  label(key2, variables) {
    return { "aria-label": this.text(key2, variables), lang: this.#langOf(key2) };
  }
  /** Formats a time such as `0.02 s`, `12.5 s` or `1 min 16 s`. */
  duration(time) {
    const rounded = Number(time.toFixed(time < 1 ? 2 : time < 60 ? 1 : 0));
    const parts = { hours: Math.floor(rounded / 3600), minutes: Math.floor(rounded / 60) % 60, seconds: rounded % 60 };
    const units = UNITS.filter((unit) => parts[unit] > 0);
    return units.map((unit) => this.text(unit, parts)).join(" ") || this.text("seconds", parts);
  }
  #langOf(key2) {
    return this.#strings[key2] === void 0 ? this.#lang : this.#stringsLang;
  }
};

// src/lesson/placement.ts
var GAP = 14;
var overlap = (a, b) => Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) * Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));
function place({ width, height }, anchor, obstacles, space) {
  const [right, bottom] = [anchor.x + anchor.width, anchor.y + anchor.height];
  const columns = [anchor.x + (anchor.width - width) / 2, anchor.x, right - width];
  const rows2 = [anchor.y + (anchor.height - height) / 2, anchor.y, bottom - height];
  const at = (side, x, y) => {
    const isBeside = side === "left" || side === "right";
    const clamped = Math.max(space.x, Math.min(x, space.x + space.width - width));
    const level = Math.max(space.y, Math.min(y, space.y + space.height - height));
    return { side, x: isBeside ? x : clamped, y: isBeside ? level : y, width, height };
  };
  const inside = [
    ...[0.5, 0.38].map((share) => at("inside", anchor.x + (anchor.width - width) * share, anchor.y - height / 3)),
    at("inside", right - width - GAP / 2, bottom - height - GAP / 2)
  ];
  const candidates = [
    ...anchor.width > 1.5 * width && anchor.height > 3 * height ? inside : [],
    ...rows2.flatMap((y) => [at("right", right + GAP, y), at("left", anchor.x - GAP - width, y)]),
    ...columns.flatMap((x) => [at("above", x, anchor.y - GAP - height), at("below", x, bottom + GAP)])
  ];
  const cost = (box) => obstacles.reduce((sum, obstacle) => sum + overlap(box, obstacle), 0);
  return candidates.filter((box) => overlap(box, space) > width * height - 1 && cost(box) < 0.02 * width * height).sort((a, b) => cost(a) - cost(b))[0];
}

// src/lesson/actions.ts
var MAX_BADGES = 40;
var MIN_FRAME_AREA = 3e4;
var Actions = class {
  /** The buttons that are not on the picture. */
  element = create("div", { class: "choices listed" });
  #pictures;
  #actions = [];
  #asCards = false;
  /** The subjects whose card found no place at this width. Listing them can shrink the picture, so they stay listed. */
  #crowded = { width: 0, subjects: /* @__PURE__ */ new Set() };
  #menu;
  constructor(pictures) {
    this.#pictures = pictures;
  }
  /** Sets the actions. Those with a subject appear when `place` is called. */
  show(actions, asCards) {
    this.#actions = actions;
    this.#asCards = asCards;
    this.#crowded.subjects.clear();
    this.#menu?.remove();
    this.#pictures.overlay.replaceChildren();
    this.#list(actions.filter(({ on }) => on === void 0));
  }
  /** Puts a card or a badge at each subject, and lists the actions that find no place. The picture must be at rest. */
  place() {
    const { overlay } = this.#pictures;
    overlay.replaceChildren();
    if (this.#crowded.width !== overlay.clientWidth)
      this.#crowded = { width: overlay.clientWidth, subjects: /* @__PURE__ */ new Set() };
    const subjects = [...new Set(this.#actions.map(({ on }) => on))];
    const placed = subjects.filter((subject) => {
      const control = this.#pictures.control(subject);
      if (!control) return false;
      if (this.#asCards && this.#placeCard(control, subject)) return true;
      if (subjects.length <= MAX_BADGES) {
        const { x, y } = this.#boxOf(control);
        const badge = create("span", { class: "badge", "aria-hidden": "true" });
        badge.style.inset = `${y}px auto auto ${x}px`;
        overlay.append(badge);
      }
      return !this.#asCards;
    });
    this.#list(this.#actions.filter(({ on }) => !placed.includes(on)));
  }
  /** Handles a click on a subject. */
  activate(subject) {
    const actions = this.#actions.filter(({ on }) => on === subject);
    const control = this.#pictures.control(subject);
    const card = [...this.#pictures.overlay.children].find((card2) => card2.ariaLabel === subject);
    if (!control || actions.length === 0) return;
    if (this.#asCards && actions.length === 1) actions[0]?.run();
    else if (card) card.querySelector("button")?.focus();
    else this.#openMenu(control, subject, actions);
  }
  #list(actions) {
    const buttons = () => [...this.element.querySelectorAll("button")];
    const focused = buttons().findIndex((one) => one.matches(":focus"));
    this.element.replaceChildren(...rows(actions));
    buttons()[focused]?.focus({ preventScroll: true });
  }
  #boxOf(element) {
    const [{ x, y, width, height }, origin] = [element, this.#pictures.overlay].map(
      (one) => one.getBoundingClientRect()
    );
    return { x: x - origin.x, y: y - origin.y, width, height };
  }
  #placeCard(control, subject = "") {
    const { overlay, element } = this.#pictures;
    if (this.#crowded.subjects.has(subject)) return false;
    const anchor = this.#boxOf(control);
    const isFrame = (box) => box.width * box.height > MIN_FRAME_AREA;
    const drawn = [...element.querySelectorAll("g:not(.rings) > :is(rect, text, circle), .tabs *, .variant-label *")];
    const obstacles = drawn.map((one) => this.#boxOf(one)).filter((box) => !isFrame(box));
    obstacles.push(...[...overlay.children].map((card2) => this.#boxOf(card2)));
    const actions = this.#actions.filter(({ on }) => on === subject);
    const card = create("div", { class: "choices card", role: "group", "aria-label": subject }, ...rows(actions));
    overlay.append(card);
    const space = { x: 4, y: 0, width: overlay.clientWidth - 8, height: overlay.clientHeight };
    for (const maxWidth of ["", "13em", "9.5em"]) {
      card.style.maxWidth = maxWidth;
      const box = place({ width: card.offsetWidth, height: card.offsetHeight }, anchor, obstacles, space);
      if (!box) continue;
      card.dataset.side = box.side;
      card.style.inset = `${box.y}px auto auto ${box.x}px`;
      card.style.setProperty("--anchor-x", `${anchor.x + anchor.width / 2 - box.x}px`);
      card.style.setProperty("--anchor-y", `${anchor.y + anchor.height / 2 - box.y}px`);
      return true;
    }
    card.remove();
    this.#crowded.subjects.add(subject);
    return false;
  }
  #openMenu(control, subject, actions) {
    this.#menu?.remove();
    const close = () => {
      control.focus({ preventScroll: true });
      menu.remove();
    };
    const closing = actions.map((action) => ({
      ...action,
      run() {
        close();
        action.run();
      }
    }));
    const heading = create("p", { class: "subject", "aria-hidden": "true" }, subject);
    const attributes = { class: "moves", popover: "auto", role: "group", "aria-label": subject };
    const menu = create("div", attributes, heading, ...rows(closing));
    const buttons = [...menu.querySelectorAll("button")];
    menu.addEventListener("keydown", (event) => {
      const at = buttons.indexOf(event.target);
      const target = { ArrowDown: at + 1, ArrowRight: at + 1, ArrowUp: at - 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
      if (target !== void 0) buttons.at(target % buttons.length)?.focus();
      else if (event.key === "Escape" || event.key === "Tab") close();
      else return;
      event.preventDefault();
    });
    this.#menu = menu;
    this.#pictures.element.after(menu);
    showBeside(menu, control, true);
    buttons[0]?.focus({ preventScroll: true });
  }
};
function rows(actions) {
  return actions.flatMap(({ label, command, group: group2, selected, tried, isOnly, run }, index2) => {
    const element = button2(isOnly ? "only" : "", richText(label), run);
    if (command) element.title = command;
    if (selected !== void 0) element.ariaPressed = String(selected);
    if (tried) element.append(create("i", { role: "img", "aria-label": tried }));
    if (group2) element.ariaDescription = plain(group2);
    if (plain(group2) === plain(actions[index2 - 1]?.group)) return element;
    return [create("p", { class: "note" }, group2 ? richText(group2) : ""), element];
  });
}

// src/lesson/goals.ts
var Goals = class {
  element = create("ul", { class: "goals" });
  #rows = [];
  #wording;
  /** Sets the states at the end of the motion that follows. */
  show(goals, wording) {
    const known = wording === this.#wording ? this.#rows : [];
    this.#wording = wording;
    this.#rows = goals.map((goal2, index2) => {
      const row = known[index2];
      if (row && plain(row.goal.text) === plain(goal2.text)) return { ...row, goal: goal2 };
      const mark = create("i", { role: "img", ...wording.label("goalUnmet") });
      const attributes = { "data-met": "false", "aria-live": "polite", "aria-atomic": "true" };
      return { goal: goal2, mark, element: create("li", attributes, mark, richText(goal2.text)) };
    });
    const rows2 = this.#rows.map(({ element }) => element);
    const { children } = this.element;
    if (rows2.length !== children.length || rows2.some((row, index2) => row !== children[index2])) {
      this.element.replaceChildren(...rows2);
    }
  }
  /** Shows the changes up to a position on the timeline. */
  reach(position) {
    for (const { goal: goal2, element, mark } of this.#rows) {
      const label = this.#wording?.label(goal2.met ? "goalMet" : goal2.failed ? "goalFailed" : "goalUnmet") ?? {};
      if ((goal2.position ?? 0) > position || mark.ariaLabel === label["aria-label"]) continue;
      setAttributes(element, { "data-met": !!goal2.met, "data-failed": !!goal2.failed });
      setAttributes(mark, label);
    }
  }
};

// src/lesson/navigation.ts
var Navigation = class {
  element;
  #back;
  #button = button2("next", "", () => this.#main?.run?.());
  #link = create("a", { hidden: "" });
  #count = create("span", { class: "count" });
  #progress = create("progress", {});
  #wording;
  #main;
  /** `before` and `after` are further controls on either side of the position. */
  constructor(wording, onBack, before, after) {
    this.#wording = wording;
    this.#back = button2("back", wording.span("back"), onBack);
    const children = [this.#progress, this.#back, this.#button, this.#link, ...before, this.#count, ...after];
    this.element = create("div", { class: "controls" }, ...children);
  }
  focus() {
    (this.#main?.href ? this.#link : this.#button).focus({ preventScroll: true });
  }
  update(main, page, pages, canGoBack) {
    const [shown, unused] = main.href ? [this.#link, this.#button] : [this.#button, this.#link];
    const hadFocus = unused.matches(":focus");
    this.#main = main;
    shown.className = `loupe-button next ${main.quiet ? "quiet" : ""} ${main.className ?? ""}`;
    shown.replaceChildren(main.label);
    setAttributes(shown, main.href ? { href: main.href } : { "aria-disabled": !main.run });
    shown.hidden = false;
    if (hadFocus) shown.focus({ preventScroll: true });
    unused.hidden = true;
    unused.className = "";
    setAttributes(this.#back, { "aria-disabled": !canGoBack });
    this.#count.textContent = `${page + 1} / ${pages}`;
    const label = this.#wording.label("step", { step: page + 1, steps: pages });
    setAttributes(this.#progress, { max: pages, value: page + 1, ...label });
  }
};

// src/stage/blend.ts
var NUMBER = /-?\d+(?:\.\d+)?/g;
var COUNT = /(?<![\w.-])\d+(?![\w.])/g;
var mix = (from, to, t) => from + (to - from) * t;
var ease = (t) => (1 - Math.cos(Math.PI * t)) / 2;
var atRest = (group2) => ({ group: group2, x: group2.x, y: group2.y, opacity: 1 });
function bounds(group2) {
  const boxes = [
    ...group2.shapes.filter((shape2) => shape2.type === "rect"),
    ...(group2.dials ?? []).map(({ x: x2, y: y2, radius: r }) => ({ x: x2 - r, y: y2 - r, width: 2 * r, height: 2 * r }))
  ];
  if (boxes.length === 0) return { x: 0, y: 0, width: 0, height: 0 };
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const width = Math.max(...boxes.map((box) => box.x + box.width)) - x;
  return { x, y, width, height: Math.max(...boxes.map((box) => box.y + box.height)) - y };
}
function centre(group2) {
  const { x, y, width, height } = bounds(group2);
  return { x: group2.x + x + width / 2, y: group2.y + y + height / 2 };
}
function centredOn(group2, point2) {
  const own = centre(group2);
  return { x: group2.x + point2.x - own.x, y: group2.y + point2.y - own.y };
}
function mixNumbers(from, to, t, pattern, digits) {
  if (from === to || from.replace(pattern, "#") !== to.replace(pattern, "#")) return void 0;
  const starts = from.match(pattern) ?? [];
  return to.replace(pattern, (end) => mix(Number(starts.shift()), Number(end), t).toFixed(digits));
}
function mixShape(from, to, shown, t, elapses) {
  if (from?.type === "rect" && to?.type === "rect" && shown.type === "rect") {
    const [x, y] = [mix(from.x, to.x, t), mix(from.y, to.y, t)];
    return { ...shown, x, y, width: mix(from.width, to.width, t), height: mix(from.height, to.height, t) };
  }
  if (from?.type === "path" && to?.type === "path" && shown.type === "path") {
    return { ...shown, d: mixNumbers(from.d, to.d, t, NUMBER, 1) ?? shown.d };
  }
  if (from?.type === "text" && to?.type === "text" && shown.type === "text" && elapses) {
    return { ...shown, text: mixNumbers(from.text, to.text, t, COUNT, 0) ?? shown.text };
  }
  return shown;
}
function mixGroup(from, to, t, elapses) {
  const shown = elapses ? from : to;
  const mixDial = (dial, index2) => {
    const [start, end] = [from.dials?.[index2] ?? dial, to.dials?.[index2] ?? dial];
    return { ...dial, fraction: mix(start.fraction, end.fraction, t) };
  };
  const shapes = from.shapes.length === to.shapes.length ? shown.shapes.map((shape2, index2) => mixShape(from.shapes[index2], to.shapes[index2], shape2, t, elapses)) : shown.shapes;
  return { ...shown, shapes, dials: shown.dials?.map(mixDial) };
}
function route(start, group2) {
  const isMoved = start.x !== group2.x || start.y !== group2.y;
  if (!group2.via || !isMoved) return (t) => ({ x: mix(start.x, group2.x, t), y: mix(start.y, group2.y, t) });
  const via = centredOn(group2, { x: group2.via[0], y: group2.via[1] });
  const along = (axis, t) => mix(mix(start[axis], via[axis], t), mix(via[axis], group2[axis], t), t);
  return (t) => ({ x: along("x", t), y: along("y", t) });
}
function blend(from, to, elapses) {
  const [before, after] = [from, to].map(({ groups }) => new Map(groups.map((group2) => [group2.key, group2])));
  const placeOn = (group2, key2 = "") => {
    const other = before?.get(key2) ?? after?.get(key2);
    return other && centredOn(group2, centre(other));
  };
  const stay = (old, group2) => {
    if (old === group2 || JSON.stringify(old) === JSON.stringify(group2)) return () => atRest(group2);
    const way = route(old, group2);
    return (t) => ({ group: mixGroup(old, group2, t, elapses), ...way(t), opacity: 1 });
  };
  const enter = (group2) => {
    const start = placeOn(group2, group2.from);
    if (!start) return (t) => ({ ...atRest(group2), opacity: elapses ? 0 : t });
    const way = route(start, group2);
    return (t) => ({ group: group2, ...way(t), opacity: Math.min(1, 12 * t) });
  };
  const leave = (group2) => {
    const end = placeOn(group2, group2.to);
    if (!end) return (t) => ({ ...atRest(group2), opacity: elapses ? 1 : Math.max(0, 1 - 2 * t) });
    return (t) => {
      return { group: group2, x: mix(group2.x, end.x, t), y: mix(group2.y, end.y, t), opacity: Math.min(1, 8 * (1 - t)) };
    };
  };
  const tracks = [
    ...to.groups.map((group2) => {
      const old = before?.get(group2.key);
      return old ? stay(old, group2) : enter(group2);
    }),
    ...from.groups.filter(({ key: key2 }) => !after?.has(key2)).map(leave)
  ];
  return (progress) => tracks.map((track) => track(elapses ? progress : ease(progress)));
}

// src/stage/svg.ts
function createSvg(tag, attributes = {}) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  update(element, attributes);
  return element;
}
function update(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === void 0) element.removeAttribute(name);
    else if (element.getAttribute(name) !== String(value)) element.setAttribute(name, String(value));
  }
}
function shapeMarkup(shape2) {
  const { type: tag, fill, opacity } = shape2;
  if (shape2.type === "text") {
    const styles = ["bold", "mono", "struck"].filter((style) => shape2[style]);
    const font2 = { "font-size": shape2.size, "text-anchor": shape2.anchor, class: styles.join(" ") || void 0 };
    return { tag, fill, text: shape2.text, attributes: { x: shape2.x, y: shape2.y, opacity, ...font2 } };
  }
  const outline = shape2.type === "path" ? { d: shape2.d } : { x: shape2.x, y: shape2.y, width: shape2.width, height: shape2.height, rx: shape2.radius };
  const { ink: ink2, width, dash } = shape2.stroke ?? {};
  return {
    tag,
    fill,
    stroke: ink2,
    attributes: { ...outline, opacity, "stroke-width": width, "stroke-dasharray": dash }
  };
}
function dialMarkup({ x, y, radius, fraction, stroke: stroke2 }) {
  const arc = { "stroke-width": stroke2.width, "stroke-dasharray": `${2 * Math.PI * radius * fraction} 9999` };
  const attributes = { cx: x, cy: y, r: radius, transform: `rotate(-90 ${x} ${y})`, ...arc };
  return { tag: "circle", stroke: stroke2.ink, attributes };
}
var colour = (ink2) => ink2 ? `var(--${ink2})` : "none";
function drawGroup(parent, group2) {
  const children = [...group2.shapes.map(shapeMarkup), ...(group2.dials ?? []).map(dialMarkup)];
  children.forEach(({ tag, attributes, fill, stroke: stroke2, text: text2 }, index2) => {
    let element = parent.children[index2];
    if (element?.tagName !== tag) {
      const created = createSvg(tag);
      if (element) element.replaceWith(created);
      else parent.append(created, " ");
      element = created;
    }
    update(element, attributes);
    element.style.fill = colour(fill);
    element.style.stroke = colour(stroke2);
    if (text2 !== void 0 && element.textContent !== text2) element.textContent = text2;
  });
  while (parent.children.length > children.length) parent.lastChild?.remove();
}

// src/stage/connect.ts
var THRESHOLD = 8;
function listenForConnections(picture, connect) {
  const line = createSvg("path", { class: "connection" });
  let drag2;
  const handleAt = ({ clientX, clientY }) => picture.getRootNode().elementFromPoint(clientX, clientY)?.closest("[data-handle]") ?? void 0;
  const coordinates = ({ clientX, clientY }) => {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(
      picture.getScreenCTM()?.inverse()
    );
    return `${x} ${y}`;
  };
  const end = () => {
    drag2?.target?.classList.remove("drop-target");
    line.remove();
    drag2 = void 0;
  };
  picture.addEventListener("pointerdown", (start) => {
    const source = handleAt(start);
    const canStart = start.button === 0 && (start.pointerType !== "touch" || source?.hasAttribute("aria-pressed"));
    drag2 = source && canStart ? { source, start } : void 0;
  });
  picture.addEventListener("touchmove", (event) => drag2 && event.preventDefault(), { passive: false });
  picture.addEventListener("pointermove", (event) => {
    if (!drag2 || event.buttons === 0) return end();
    if (Math.hypot(event.clientX - drag2.start.clientX, event.clientY - drag2.start.clientY) < THRESHOLD) return;
    picture.setPointerCapture(event.pointerId);
    update(line, { d: `M${coordinates(drag2.start)}L${coordinates(event)}` });
    picture.append(line);
    drag2.target?.classList.remove("drop-target");
    drag2.target = handleAt(event);
    if (drag2.target === drag2.source) drag2.target = void 0;
    drag2.target?.classList.add("drop-target");
  });
  picture.addEventListener("pointerup", () => {
    const [from, to] = [drag2?.source, drag2?.target].map((element) => element?.getAttribute("data-control"));
    end();
    if (from && to) connect(from, to);
  });
  picture.addEventListener("pointercancel", end);
}

// src/stage/picture.ts
var prefersReducedMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;
var drawingOf = (clip, { width, height, groups }) => ({
  width,
  height,
  groups: groups.flatMap((index2) => clip.groups[index2] ?? [])
});
var Picture = class {
  /** It starts without a size, because growing from the default size would count as a layout shift. */
  element = createSvg("svg", { class: "picture", part: "picture", width: 0, height: 0 });
  layers = /* @__PURE__ */ new Map();
  /** The drawing at which the picture rests, or will rest. */
  #drawing;
  #frame = 0;
  /** Jumps to the end of the motion. */
  stop() {
    cancelAnimationFrame(this.#frame);
    this.element.removeAttribute("data-moving");
    if (this.#drawing) this.#render(this.#drawing, this.#drawing.groups.map(atRest));
  }
  /**
   * Plays a clip from the end of the previous one, which is cut short. `start` is where that one ended on the timeline.
   * `onProgress` is called in every frame, and with `undefined` at the end.
   */
  play(clip, start, onProgress = () => {
  }) {
    const [initial, last] = [this.#drawing, clip.keyframes.at(-1)];
    if (!last) return;
    const final = drawingOf(clip, last);
    this.#drawing = final;
    const finish = () => {
      this.stop();
      onProgress(void 0);
    };
    if (initial?.width !== final.width || prefersReducedMotion() || clip.keyframes.every(({ millis }) => millis === 0)) {
      finish();
      return;
    }
    cancelAnimationFrame(this.#frame);
    this.element.setAttribute("data-moving", "");
    let index2 = 0;
    let since = performance.now();
    let sprites;
    const tick = () => {
      const now = performance.now();
      let keyframe2 = clip.keyframes[index2];
      while (keyframe2 && now - since >= keyframe2.millis) {
        since += keyframe2.millis;
        sprites = void 0;
        keyframe2 = clip.keyframes[++index2];
      }
      if (!keyframe2) return finish();
      const previous = clip.keyframes[index2 - 1];
      sprites ??= blend(previous ? drawingOf(clip, previous) : initial, drawingOf(clip, keyframe2), keyframe2.elapses);
      const t = (now - since) / keyframe2.millis;
      this.#render(keyframe2, sprites(t));
      const { position, seconds } = previous ?? start ?? keyframe2;
      onProgress({
        position: position + (keyframe2.position - position) * t,
        seconds: seconds + (keyframe2.seconds - seconds) * t
      });
      this.#frame = requestAnimationFrame(tick);
    };
    tick();
  }
  /** Sets the role and the accessible name of a group's element. */
  describe(element, { label, subject }) {
    update(element, { role: label && "img", "aria-label": label, "data-subject": subject });
  }
  /** Called after the picture has changed. */
  rendered() {
  }
  #render({ width, height }, sprites) {
    update(this.element, { width, height, viewBox: `0 0 ${width} ${height}` });
    const keys = new Set(sprites.map(({ group: group2 }) => group2.key));
    for (const [key2, { element }] of this.layers) {
      if (!keys.has(key2) && this.layers.delete(key2)) element.remove();
    }
    let next = this.element.firstChild;
    for (const sprite of sprites) {
      const { group: group2, x, y, opacity } = sprite;
      const layer = this.layers.get(group2.key) ?? { element: createSvg("g", { "data-key": group2.key }) };
      const { element, sprite: old } = layer;
      if (old?.group !== group2) {
        drawGroup(element, group2);
        this.describe(element, group2);
      }
      if (old?.x !== x || old.y !== y) element.setAttribute("transform", `translate(${x} ${y})`);
      if (old?.opacity !== opacity) update(element, { opacity: opacity < 1 ? opacity : void 0 });
      layer.sprite = sprite;
      this.layers.set(group2.key, layer);
      if (element === next) next = element.nextSibling;
      else this.element.insertBefore(element, next);
    }
    this.rendered();
  }
};

// src/stage/stage.ts
var PROGRESS_MS = 50;
var DIRECTIONS = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1]
};
var Stage = class extends Picture {
  #host;
  #emit;
  #resized;
  #rings = createSvg("g", { class: "rings" });
  #selected = [];
  #tabStop;
  #end;
  #closed = false;
  /** `listener` receives each event as JSON, in a microtask of its own. */
  constructor(host, listener) {
    super();
    this.#host = host;
    this.#emit = (event) => queueMicrotask(() => this.#closed || listener(JSON.stringify(event)));
    this.#resized = new ResizeObserver(() => {
      const [width, height] = [host.offsetWidth, host.offsetHeight];
      this.#updateScrolling();
      if (width > 0) this.#emit({ type: "resize", width, height });
    });
    this.#resized.observe(host);
    host.append(this.element);
    listenForConnections(this.element, (from, to) => this.#emit({ type: "connect", from, to }));
    host.addEventListener("click", ({ target }) => this.#activate(target));
    this.element.addEventListener("keydown", (event) => this.#onKey(event));
    this.element.addEventListener("focusin", ({ target }) => this.#moveTabStop(target));
    for (const type of ["focusin", "focusout"]) this.element.addEventListener(type, () => this.#drawRings());
  }
  /** Plays a clip that is given as JSON. `position` and `seconds` are those of its end. */
  load(json2, position, seconds) {
    let reported = -PROGRESS_MS;
    this.play(JSON.parse(json2), this.#end, (progress) => {
      if (progress && performance.now() - reported < PROGRESS_MS) return;
      reported = performance.now();
      this.#emit({ type: "progress", progress: progress ?? null });
    });
    this.#end = { position, seconds };
    this.#updateScrolling();
  }
  /** Marks the controls with these ids. */
  select(controls) {
    this.#selected = controls;
    for (const { element, sprite } of this.layers.values()) if (sprite) this.describe(element, sprite.group);
    this.#drawRings();
  }
  close() {
    this.#closed = true;
    this.#resized.disconnect();
    this.stop();
    this.element.remove();
  }
  describe(element, group2) {
    const { control, label, subject, handle } = group2;
    const visible = control && subject ? unspokenText(group2) : void 0;
    update(element, {
      role: control ? "button" : label && "img",
      tabindex: control && (element === this.#tabStop ? 0 : -1),
      "aria-label": visible ?? label ?? (control && subject),
      "aria-description": visible && label,
      "aria-hidden": control || label ? void 0 : "true",
      "aria-pressed": control && this.#selected.includes(control) ? "true" : void 0,
      "data-subject": subject,
      "data-control": control,
      "data-handle": handle ? "" : void 0
    });
  }
  rendered() {
    if (!this.#tabStop?.isConnected) this.#moveTabStop(this.element.querySelector("[data-control]") ?? void 0);
    this.#drawRings();
  }
  /** A picture that overflows needs a tab stop, so that it can be scrolled by keyboard. */
  #updateScrolling() {
    update(this.#host, { tabindex: this.#host.scrollHeight > this.#host.clientHeight ? 0 : void 0 });
  }
  #controls() {
    return [...this.layers.values()].flatMap(
      ({ element, sprite }) => sprite?.group.control ? { element, group: { ...sprite.group, x: sprite.x, y: sprite.y } } : []
    );
  }
  #moveTabStop(element) {
    if (this.#tabStop?.hasAttribute("data-control")) this.#tabStop.setAttribute("tabindex", "-1");
    this.#tabStop = element;
    element?.setAttribute("tabindex", "0");
  }
  #drawRings() {
    const focused = this.element.querySelector("[data-control]:focus-visible");
    const rings = [...this.layers.values()].flatMap(({ element, sprite }) => {
      if (!sprite || element !== focused && !this.#selected.includes(sprite.group.control ?? "")) return [];
      const { x, y, width, height } = bounds(sprite.group);
      const box = { x: sprite.x + x - 4, y: sprite.y + y - 4, width: width + 8, height: height + 8, rx: 12 };
      const ring = createSvg("rect", { ...box, class: element === focused ? "focused" : void 0 });
      const handle = createSvg("circle", { cx: box.x + box.width / 2, cy: box.y, r: 5 });
      return sprite.group.handle ? [ring, handle] : [ring];
    });
    this.#rings.replaceChildren(...rings);
    if (this.element.lastChild !== this.#rings) this.element.append(this.#rings);
  }
  #activate(target) {
    const element = target.closest("[data-control]");
    const control = element?.getAttribute("data-control");
    if (!element || !control) {
      this.#emit({ type: "dismiss" });
      return;
    }
    const [box, origin] = [element.getBoundingClientRect(), this.#host.getBoundingClientRect()];
    const [x, y] = [box.x - origin.x, box.y - origin.y];
    this.#emit({ type: "activate", control, x, y, width: box.width, height: box.height });
  }
  #onKey(event) {
    const target = event.target;
    const direction = DIRECTIONS[event.key];
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === "Enter" || event.key === " ") this.#activate(target);
    else if (direction && this.#rings.querySelector(".focused")) this.#nearest(target, direction)?.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
  /** The closest control in a direction. A distance across that direction counts double. */
  #nearest(from, [dx, dy]) {
    const controls = this.#controls().map(({ element, group: group2 }) => ({ element, ...centre(group2) }));
    const origin = controls.find(({ element }) => element === from) ?? { x: 0, y: 0 };
    const candidates = controls.flatMap(({ element, x, y }) => {
      const along = (x - origin.x) * dx + (y - origin.y) * dy;
      const across = Math.abs((x - origin.x) * dy + (y - origin.y) * dx);
      return along > 1 ? { element, distance: along + 2 * across } : [];
    });
    return candidates.sort((one, other) => one.distance - other.distance)[0]?.element;
  }
};
function unspokenText({ shapes, label = "" }) {
  const text2 = shapes.flatMap((shape2) => shape2.type === "text" ? shape2.text : []).join(" ");
  const letters = (words) => words.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
  return letters(label).includes(letters(text2)) ? void 0 : text2;
}

// src/lesson/pictures.ts
var COLUMN_GAP = 16;
var LABEL_HEIGHT = 36;
var MIN_SCALE = 0.7;
var Pictures = class {
  element = create("div", { class: "scene", role: "group" });
  /** Holds what sits on the pictures. Its coordinates are those of `content`. */
  overlay = create("div", { class: "overlay" });
  #tabs = create("div", { class: "tabs", role: "group" });
  #row = create("div", { class: "variants" });
  #content = create("div", { class: "scene-content" }, this.#tabs, this.#row, this.overlay);
  #columns = [];
  #fills;
  #onActivate;
  #showing = { clips: [] };
  #tab = 0;
  #end;
  #selected = [];
  /** Pictures that fill their space are scaled to it. The others keep their size. */
  constructor(fills, onActivate) {
    this.#fills = fills;
    this.#onActivate = onActivate;
    this.element.append(this.#content);
  }
  show(showing, wording) {
    const { clips, labels: labels2 = [], sideBySide, current } = showing;
    this.#showing = showing;
    this.#tab = Math.min(current ?? 0, clips.length - 1);
    const tabs = clips.length > 1 && !sideBySide ? labels2 : [];
    this.#tabs.replaceChildren(...tabs.map((label, tab) => button2("", richText(label), () => this.#showTab(tab))));
    setAttributes(this.#tabs, wording.label("variants"));
    setAttributes(this.element, { "aria-label": wording.text("picture") });
    this.#play(showing.clips, showing.onProgress);
  }
  /** Draws a ring around these subjects. */
  select(subjects) {
    this.#selected = subjects.filter((subject) => subject !== void 0);
    for (const { stage } of this.#columns) stage.select(this.#selected);
  }
  /** The button of a subject, if it is drawn. */
  control(subject) {
    const controls = this.#row.querySelectorAll("[data-control]");
    return [...controls].find(({ dataset }) => dataset.control === subject);
  }
  /** Scales the pictures to their space. */
  fit() {
    const { clips, sideBySide } = this.#showing;
    const keyframes = clips.flatMap(({ keyframes: keyframes2 }) => keyframes2.slice(-1));
    const columns = this.#columns.length;
    const [width, height] = [
      Math.max(...keyframes.map((keyframe2) => keyframe2.width)),
      Math.max(...keyframes.map((keyframe2) => keyframe2.height))
    ];
    if (this.#fills) {
      const across = (this.element.clientWidth - 16 - (columns - 1) * COLUMN_GAP) / columns / width;
      const down = (this.element.clientHeight - 8 - (clips.length > 1 ? LABEL_HEIGHT + (sideBySide ? 0 : 8) : 0)) / height;
      const scale = Math.min(across, Math.max(down, MIN_SCALE));
      this.element.style.setProperty("--scaled-width", `${Math.floor(width * scale)}px`);
    }
    if (this.#fills && this.element.scrollHeight > this.element.clientHeight) this.element.tabIndex = 0;
    else this.element.removeAttribute("tabindex");
  }
  close() {
    for (const { stage } of this.#columns) stage.close();
  }
  #showTab(tab) {
    const { clips, onProgress } = this.#showing;
    this.#tab = tab;
    const stills = clips.map(({ groups, keyframes }) => ({ groups, keyframes: blendTo(keyframes) }));
    this.#play(stills, (progress) => progress || onProgress?.());
  }
  #play(clips, onProgress) {
    const { labels: labels2, sideBySide, current, controls = [] } = this.#showing;
    const shown = sideBySide ? [...clips.keys()] : [this.#tab];
    for (const { element, stage } of this.#columns.splice(shown.length)) {
      stage.close();
      element.remove();
    }
    while (this.#columns.length < shown.length) this.#addColumn();
    for (const [tab, element] of [...this.#tabs.children].entries()) element.ariaPressed = String(tab === this.#tab);
    this.fit();
    const start = this.#end;
    this.#end = clips[this.#tab]?.keyframes.at(-1);
    let moving = shown.length;
    this.#columns.forEach(({ element, label, stage }, column) => {
      const variant = shown[column] ?? 0;
      const name = shown.length > 1 ? labels2?.[variant] : void 0;
      label.replaceChildren(name ? richText(name) : "");
      setAttributes(element, name ? { role: "group", "aria-label": plain(name) } : { role: "none" });
      if (!name) element.removeAttribute("aria-label");
      element.classList.toggle("current", variant === current);
      const clip = withControls(clips[variant], variant === (current ?? 0) ? controls : []);
      stage.play(clip, start, (progress) => {
        if (progress ? variant === this.#tab : --moving === 0) onProgress?.(progress);
      });
      stage.select(this.#selected);
    });
  }
  #addColumn() {
    const [label, host] = [create("p", { class: "variant-label" }), create("div", { class: "variant-picture" })];
    const stage = new Stage(host, (json2) => {
      const { type, control } = JSON.parse(json2);
      if (type === "activate") this.#onActivate(control);
    });
    stage.element.setAttribute("tabindex", "-1");
    const element = create("div", { class: "variant" }, label, host);
    this.#columns.push({ element, label, stage });
    this.#row.append(element);
  }
};
function withControls({ groups, keyframes }, subjects) {
  const area = (group2) => bounds(group2).width * bounds(group2).height;
  const drawn = keyframes.at(-1)?.groups.flatMap((index2) => groups[index2] ?? []) ?? [];
  const candidates = drawn.filter(({ subject }) => subject !== void 0 && subjects.includes(subject));
  const keys = new Map(candidates.sort((a, b) => area(a) - area(b)).map(({ subject, key: key2 }) => [subject, key2]));
  const mark = (group2) => {
    const control = keys.get(group2.subject) === group2.key ? group2.subject : void 0;
    return control || group2.control || group2.handle ? { ...group2, control, handle: false } : group2;
  };
  return { groups: groups.map(mark), keyframes };
}

// src/lesson/view.ts
var View = class {
  titles;
  body;
  pictures;
  actions;
  navigation;
  goals = new Goals();
  /** Holds the prompt of a challenge. */
  below = create("div", { class: "below" });
  /** Holds the answers of a question, or the verdict and hint of a challenge. */
  details = create("div", { class: "details" });
  /** Holds the buttons of a challenge, which stay in place while the text scrolls. */
  tools = create("div", { class: "tools" });
  status = create("div", { role: "status" });
  #kind = create("p", { class: "kind" });
  #caption = create("p", { class: "caption", part: "caption" });
  #command = create("pre", { class: "command" });
  #chosen = create("p", { class: "note chosen" });
  #time = create("span", {});
  #text;
  #play;
  #try;
  #options;
  constructor(options) {
    const { script, wording, isPage, heading, kicker, hasClock, onTry } = options;
    this.#options = options;
    this.pictures = new Pictures(isPage, options.onActivate);
    this.actions = new Actions(this.pictures);
    this.#play = button2("play", wording.span("play"), options.onPlay);
    this.#try = button2("try", wording.span(heading ? "workbench" : "try"), () => onTry?.());
    this.#try.hidden = !onTry;
    const clock = create("span", { class: "clock", role: "timer", ...wording.label("clock") }, this.#time);
    clock.hidden = !hasClock;
    const restart = button2("restart", "", options.onRestart);
    restart.title = restart.ariaLabel = wording.text("restart");
    this.navigation = heading ? new Navigation(wording, options.onBack, [], [restart]) : new Navigation(wording, options.onBack, [this.#play], [clock, this.#try]);
    const [title, question] = script.question ? [script.title, script.question] : [void 0, script.title];
    const titles = create(
      "div",
      { class: "titles" },
      create("p", { class: "note" }, kicker ?? "", kicker && title ? " · " : "", title ? richText(title) : ""),
      question ? create(isPage ? "h1" : "p", { class: "title" }, richText(question)) : ""
    );
    this.titles = heading ? [titles, clock] : [];
    const announced = create(
      "div",
      { "aria-live": "polite", "aria-atomic": "true" },
      this.#chosen,
      this.#kind,
      this.#caption
    );
    const current = create(
      "div",
      { class: "words" },
      announced,
      this.#command,
      this.goals.element,
      this.actions.element,
      this.details,
      this.status,
      heading ? this.#try : ""
    );
    this.#text = create(
      "div",
      isPage ? { class: "captions", tabindex: "0" } : { class: "captions" },
      current,
      ...this.#spacers()
    );
    const panel = create(
      "div",
      { class: "panel" },
      this.#text,
      create("div", { class: "foot" }, this.tools, this.navigation.element)
    );
    this.body = [this.pictures.element, this.below, panel];
  }
  /** `command` is what the reader's choice stood for. */
  showCaption(kind, text2, command = "") {
    const { wording, script, heading } = this.#options;
    this.#kind.replaceChildren(kind && heading ? wording.span(kind) : "");
    this.#caption.replaceChildren(richText(text2, script.terms));
    this.#command.replaceChildren(command && unbrokenWords(command));
    this.#text.scrollTop = 0;
  }
  /** Repeats the label of the option that the reader took. */
  showChosen(label) {
    this.#chosen.replaceChildren(...label ? [this.#options.wording.span("choose"), " · ", richText(label)] : []);
  }
  showTime(seconds) {
    const text2 = this.#options.wording.duration(seconds);
    if (this.#time.textContent !== text2) this.#time.textContent = text2;
  }
  showPlaying(isPlaying) {
    this.#play.replaceChildren(this.#options.wording.span(isPlaying ? "pause" : "play"));
  }
  /** A lesson offers the workbench only at its end. */
  showEnd(isAtEnd) {
    const { heading, onTry } = this.#options;
    this.#try.hidden = !onTry || heading && !isAtEnd;
  }
  /** Invisible copies of the captions share a grid cell with the current one, so that stepping moves no button. */
  #spacers() {
    const { script, heading } = this.#options;
    const commands = new Map(
      script.scenes.flatMap(({ options = [] }) => options.map((one) => [one.scene, one.command]))
    );
    const copy = (name, text2) => text2 ? create("p", { "data-copy": name, "data-text": text2 }) : "";
    const spacer = ({ text: text2, goals = [], options, question }, index2) => question || index2 === script.challenge?.scene ? [] : create(
      "div",
      { class: "spacer" },
      create("div", {}, copy("kind", options && heading ? "." : ""), copy("caption", plain(text2))),
      commands.get(index2) ? create("pre", { "data-copy": "command" }, unbrokenWords(commands.get(index2) ?? "")) : "",
      goals.length > 0 ? create("div", {}, ...goals.map((goal2) => copy("goal", plain(goal2.text)))) : ""
    );
    return script.scenes.flatMap(spacer);
  }
};

// src/lesson/player.ts
var SCENE_MS = 1200;
var CHARACTER_MS = { en: 35, "zh-Hans": 70 };
var LessonPlayer = class {
  element;
  /** The title row. Controls that are appended to it stay there. */
  header = create("div", { class: "head" });
  #options;
  #route;
  #wording;
  #view;
  #scenes;
  #question;
  #challenge;
  #inputs = [];
  #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#onResize()));
  #isComplete = false;
  #isClosed = false;
  #timer;
  constructor(options) {
    this.#options = { heading: options.layout === "page", ...options };
    const { heading, layout: layout2 } = this.#options;
    const attributes = { class: `loupe-player ${heading ? "lesson" : "loupe-figure figure"}`, "data-layout": layout2 };
    this.element = create(heading ? "div" : "figure", {
      ...attributes,
      part: heading ? "lesson" : "figure",
      tabindex: "-1"
    });
    this.element.addEventListener("keydown", (event) => this.handleKey(event));
    this.#route = new Route(scriptOf(options.file));
    this.#route.seek(options.start?.page ?? 0);
    this.#build();
  }
  get position() {
    return { page: this.#route.page };
  }
  /** Appends the player and draws it at once. Otherwise it draws itself after the browser has given it a size. */
  mount(parent) {
    parent.append(this.element);
    this.#onResize();
  }
  /** Replaces the file with the same lesson in another language or layout. */
  setFile(file, lang = this.#options.lang, options = {}) {
    const [script, { page }] = [scriptOf(file), this.#route];
    this.#options = { ...this.#options, ...options, file, lang };
    if (script.scenes.length !== this.#route.script.scenes.length) {
      this.#route = new Route(script);
      this.#route.seek(page);
    }
    this.#route.script = script;
    this.#build();
  }
  play() {
    if (this.#timer !== void 0) return;
    this.#view.showPlaying(true);
    if (this.#route.isAtEnd) this.#move(() => this.#route.seek(0));
    else this.#advance();
    this.#playOn();
  }
  pause() {
    if (this.#timer !== void 0) this.#view.showPlaying(false);
    clearTimeout(this.#timer);
    this.#timer = void 0;
  }
  /** Shows a step of the main line. */
  seek(page) {
    this.pause();
    this.#move(() => this.#route.seek(page));
  }
  step(steps) {
    this.seek(this.#route.page + steps);
  }
  /** Handles the keys that turn the pages. Returns whether the event was one of them. */
  handleKey(event) {
    const keys = {
      ArrowLeft: () => this.#back(),
      ArrowRight: () => this.#forward(),
      Home: () => this.seek(0),
      End: () => this.seek(Infinity)
    };
    const isTyping = event.composedPath()[0].matches?.("input, textarea, select, .log");
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    if (!keys[event.key] || isTyping || isModified || event.defaultPrevented) return false;
    event.preventDefault();
    keys[event.key]?.();
    return true;
  }
  close() {
    this.#isClosed = true;
    this.#release();
    this.element.remove();
  }
  #release() {
    this.pause();
    this.#resized.disconnect();
    this.#view?.pictures.close();
    this.#challenge?.close();
    this.#challenge = void 0;
  }
  #build() {
    const { file, lang, strings, layout: layout2, heading = false, kicker, onTry } = this.#options;
    const { script } = this.#route;
    this.#release();
    for (const element of this.#view?.titles ?? []) element.remove();
    this.#wording = new Wording(lang, { ...strings, ...script.strings }, file.lesson?.lang);
    this.#view = new View({
      script,
      heading,
      kicker,
      wording: this.#wording,
      isPage: layout2 === "page",
      hasClock: !!file.lesson && file.lens !== "hash",
      onActivate: (subject) => this.#activate(subject),
      onBack: () => this.#back(),
      onPlay: () => this.#timer === void 0 ? this.play() : this.pause(),
      onRestart: () => this.#restart(),
      onTry: onTry && (() => onTry({
        file,
        scene: this.#route.index,
        frame: this.#route.page,
        scenario: this.#activeChallenge?.scenario
      }))
    });
    this.#scenes = new SceneView({
      file,
      route: this.#route,
      view: this.#view,
      wording: this.#wording,
      isPage: layout2 === "page",
      heading,
      onChoose: (scene2) => this.#go(scene2)
    });
    this.header.prepend(...this.#view.titles);
    setAttributes(this.element, {
      lang: file.lang,
      ...!heading && { "aria-label": plain(script.title) || file.title }
    });
    this.element.toggleAttribute("data-scripted", !!file.lesson);
    this.#resized.observe(this.#view.pictures.element);
    this.#keepingFocus(() => {
      this.element.replaceChildren(heading ? this.header : "", ...this.#view.body);
      this.#showScene(false);
    });
  }
  get #activeChallenge() {
    return this.#route.isChallenge ? this.#challenge : void 0;
  }
  /** A change can remove the focused control, and the keys must still work afterwards. */
  #keepingFocus(change) {
    const hadFocus = this.element.matches(":focus-within");
    change();
    if (hadFocus && !this.element.matches(":focus-within")) this.#view.navigation.focus();
  }
  #move(change) {
    const { index: index2, scene: scene2 } = this.#route;
    change();
    const now = this.#route.index;
    const follows = scene2.next === now || !!scene2.options?.some((option2) => option2.scene === now);
    if (now !== index2) this.#keepingFocus(() => this.#showScene(follows));
    else this.#emitStep();
  }
  #back() {
    this.pause();
    this.#move(() => this.#route.back());
  }
  #forward() {
    this.pause();
    this.#advance();
  }
  #advance() {
    const route2 = this.#route;
    const { following, scene: scene2 } = route2;
    if (route2.isAsking) {
      route2.response.checked = true;
      this.#showResponse();
      this.#view.status.scrollIntoView({ block: "nearest" });
      const answers = [...route2.response.selected].sort((a, b) => a - b).map((index2) => plain(scene2.question?.answers[index2]?.label));
      this.#emit("answer", { step: route2.page, question: plain(scene2.text), answers, correct: route2.isCorrect });
    } else if (following !== void 0) {
      this.#move(() => route2.go(following));
    }
  }
  #go(scene2) {
    this.pause();
    this.#move(() => this.#route.go(scene2));
  }
  #restart() {
    this.#route = new Route(this.#route.script);
    this.#inputs = [];
    this.#isComplete = false;
    this.#build();
  }
  /** Playback stops where the reader has to act. */
  #playOn() {
    const { scene: scene2, isAtEnd, isAsking } = this.#route;
    const reading = plain(scene2.text).length * CHARACTER_MS[this.#options.file.lang];
    this.#timer = window.setTimeout(() => {
      this.#advance();
      this.#playOn();
    }, SCENE_MS + Math.max(reading, this.#scenes.motionMs));
    if (isAtEnd || isAsking || (scene2.options?.length ?? 0) > 1) this.pause();
  }
  #activate(subject) {
    const answer2 = this.#route.scene.question?.answers.findIndex(({ on }) => on === subject) ?? -1;
    if (answer2 >= 0) this.#toggle(answer2);
    else this.#view.actions.activate(subject);
  }
  #toggle(answer2) {
    if (!this.#route.isAsking) return;
    this.#route.toggle(answer2);
    this.#showResponse();
  }
  #showScene(animates) {
    const [route2, view, wording] = [this.#route, this.#view, this.#wording];
    const { scene: scene2, script, index: index2, page, pages } = route2;
    const { question, options, back } = scene2;
    if (route2.isChallenge && script.challenge) this.#challenge ??= this.#createChallenge(script.challenge);
    const challenge2 = this.#activeChallenge;
    const cause = script.scenes.flatMap(({ options: options2 = [] }) => options2).find((option2) => option2.scene === index2);
    view.showCaption(challenge2 ? "challenge" : question ? "predict" : options && "choose", scene2.text, cause?.command);
    view.showChosen(question && !cause?.command ? cause?.label : void 0);
    this.#question = question && new QuestionView(question, wording, (answer2) => this.#toggle(answer2));
    const offersReturn = back !== void 0 && scene2.next !== void 0 && !!script.scenes[back]?.options?.[1];
    const again = offersReturn ? button2("again", wording.span("chooseAgain"), () => this.#go(back)) : void 0;
    view.details.replaceChildren(...[this.#question?.element, challenge2?.element, again].flatMap((one) => one ?? []));
    view.tools.replaceChildren(...challenge2?.tools ?? []);
    view.below.replaceChildren(challenge2?.prompt?.element ?? "");
    const kind = challenge2 ? "challenge" : question ? "question" : options ? "choice" : "caption";
    setAttributes(this.element, {
      "data-page": page,
      "data-pages": pages,
      "data-frame": page,
      "data-frames": pages,
      "data-scene": index2,
      "data-kind": kind
    });
    this.#showResponse();
    this.#scenes.draw(animates, challenge2);
    this.#emitStep();
  }
  #showResponse() {
    const { scene: scene2, response } = this.#route;
    this.#view.status.replaceChildren(this.#question?.update(this.#route) ?? "");
    const marked = scene2.question?.answers.filter(
      ({ correct }, index2) => response.checked ? correct : response.selected.has(index2)
    );
    this.#view.pictures.select((marked ?? []).map(({ on }) => on));
    this.#showNavigation();
  }
  #showNavigation() {
    const { page, pages, index: index2, isAtEnd, script } = this.#route;
    const isSolved = this.#activeChallenge?.solved ?? false;
    this.element.toggleAttribute("data-solved", isSolved);
    this.#view.navigation.update(this.#mainAction(), page, pages, index2 > 0);
    this.#view.showEnd(isAtEnd);
    if (this.#isComplete || !(script.challenge ? isSolved : isAtEnd)) return;
    this.#isComplete = true;
    this.#emit("complete", { title: plain(script.title) || this.#options.file.title });
  }
  #mainAction() {
    const [{ scene: scene2, script, response, isAsking, isAtEnd }, wording] = [this.#route, this.#wording];
    const [{ onward }, challenge2, wait] = [this.#options, this.#activeChallenge, script.challenge?.wait];
    const { next, back, options } = scene2;
    const run = () => this.#forward();
    if (isAsking) {
      const hasAnswered = response.selected.size > 0;
      return { label: wording.span(hasAnswered ? "check" : "reveal"), run, quiet: !hasAnswered };
    }
    if (challenge2 && wait && !challenge2.solved) {
      const label = wording.span("wait", { time: wording.duration(wait) });
      return {
        label,
        className: "wait",
        run: challenge2.isRunning ? () => challenge2.send({ play: "wait" }) : void 0
      };
    }
    if (isAtEnd && onward) return { ...onward, run: onward.onSelect, quiet: challenge2 && !challenge2.solved };
    if (back !== void 0 && next === void 0)
      return { label: wording.span("chooseAgain"), run: () => this.#go(back) };
    const option2 = this.#options.heading ? this.#route.buttonOption : void 0;
    if (option2) {
      const hasUntried = options?.some((other) => other !== option2 && !this.#route.hasVisited(other.scene));
      return { label: richText(option2.label), run, quiet: hasUntried };
    }
    return { label: wording.span("next"), run: isAtEnd ? void 0 : run, quiet: !!options };
  }
  #createChallenge(intro) {
    const { file, engine, layout: layout2 } = this.#options;
    return new Challenge({
      file,
      intro,
      engine,
      wording: this.#wording,
      inputs: this.#inputs,
      onTurn: (...turn2) => this.#route.isChallenge && this.#keepingFocus(() => this.#scenes.drawTurn(...turn2)),
      onVerdict: () => {
        this.#showNavigation();
        if (layout2 !== "page" && !this.#challenge?.solved) return;
        this.#view.details.querySelector(".feedback")?.scrollIntoView({ block: "nearest" });
      }
    });
  }
  #onResize() {
    if (!this.#isClosed) this.#keepingFocus(() => this.#scenes.refit(this.#activeChallenge));
  }
  #emitStep() {
    const { page, pages, scene: scene2 } = this.#route;
    this.#emit("step", { step: page, steps: pages - 1, complete: true, seconds: scene2.seconds });
  }
  /** Listeners run later, so that they can call the player. */
  #emit(type, detail) {
    queueMicrotask(() => this.#isClosed || this.#options.emit(type, detail));
  }
};

// src/site/compile.ts
var HOME_FIGURE = "home";
var LIST_FILE = "lessons/list.json";
var LESSON_STAGES = { narrow: { width: 366, height: 440 }, wide: { width: 900, height: 560 } };
var HOME_STAGES = { narrow: { width: 356, height: 280 }, wide: { width: 680, height: 360 } };
var fileName = (id, lang, layout2) => `lessons/${id}.${lang}.${layout2}.json`;
function compileBuiltIn(module, id, lang, layout2) {
  const figure = new module.FigureHandle(id, module.lessonSource(id) ?? "", "", lang, () => "");
  try {
    return draw(figure, layout2, id === HOME_FIGURE ? HOME_STAGES : LESSON_STAGES);
  } finally {
    figure.free();
  }
}
function draw(figure, layout2, stages = LESSON_STAGES) {
  return figure.frames(JSON.stringify({ [layout2]: stages[layout2] }));
}

// src/site/controls.ts
var ICONS = {
  more: "M2 5.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zm5 0a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zm5 0a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6z",
  cross: "M3.3 2.2 7 5.9l3.7-3.7 1.1 1.1L8.1 7l3.7 3.7-1.1 1.1L7 8.1l-3.7 3.7-1.1-1.1L5.9 7 2.2 3.3z"
};
function button3(attributes, onClick, ...children) {
  const element = create("button", { type: "button", ...attributes }, ...children);
  element.addEventListener("click", onClick);
  return element;
}
var icon = (name) => drawing(14, ICONS[name], { class: "icon", fill: "currentColor" });
var logo = () => drawing(22, "M9.5 3a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM14.4 14.4 20 20M9.5 6v3.5l2.7 1.7", {
  fill: "none",
  stroke: "currentColor",
  "stroke-width": "1.8",
  "stroke-linecap": "round"
});
function menuItem(label, onSelect, { checked, key: key2 } = {}) {
  const role = checked === void 0 ? { role: "menuitem" } : { role: "menuitemradio", "aria-checked": `${checked}` };
  const item = button3({ tabindex: "-1" }, onSelect, create("span", { class: "menu-label" }, label));
  setAttributes(item, role);
  if (key2) item.append(create("span", { class: "menu-note" }, create("kbd", { "aria-hidden": "true" }, key2)));
  return item;
}
function moreMenu(label, items) {
  const menu = create("div", { class: "menu", role: "menu", "aria-label": label, tabindex: "-1" });
  let isOpen = false;
  const setOpen = (open) => {
    if (open === isOpen) return;
    isOpen = open;
    toggle.ariaExpanded = String(open);
    if (open) {
      menu.replaceChildren(...items());
      area.append(menu);
      menu.querySelector("button")?.focus();
    } else {
      menu.remove();
    }
  };
  const close = () => {
    toggle.focus();
    setOpen(false);
  };
  const attributes = { class: "ghost", "aria-haspopup": "menu", "aria-expanded": "false", "aria-label": label };
  const toggle = button3(attributes, () => setOpen(!isOpen), icon("more"));
  const area = create("div", { class: "menu-button more-menu right" }, toggle);
  menu.addEventListener("click", ({ target }) => target.closest("button") && close(), { capture: true });
  menu.addEventListener("focusout", ({ relatedTarget }) => area.contains(relatedTarget) || setOpen(false));
  menu.addEventListener("keydown", (event) => {
    event.stopPropagation();
    const all = [...menu.querySelectorAll("button")];
    const current = all.indexOf(event.target);
    const next = { ArrowDown: (current + 1) % all.length, ArrowUp: current - 1, Home: 0, End: -1 }[event.key];
    if (next !== void 0) {
      event.preventDefault();
      all.at(next)?.focus();
    } else if (event.key === "Escape") {
      close();
    }
  });
  return area;
}
function drawing(size2, d, attributes) {
  const [svg, path] = ["svg", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag));
  setAttributes(svg, { width: size2, height: size2, viewBox: `0 0 ${size2} ${size2}`, "aria-hidden": true, ...attributes });
  path.setAttribute("d", d);
  svg.append(path);
  return svg;
}

// src/lesson/check.ts
function matching(isValid) {
  return (value) => isValid(value) ? void 0 : "";
}
function optional(check2) {
  return (value) => value === void 0 ? void 0 : check2(value);
}
function list(check2, min = 0, max = Infinity) {
  return (value) => {
    if (!Array.isArray(value) || value.length < min || value.length > max) return "";
    const index2 = value.findIndex((item) => check2(item) !== void 0);
    return index2 < 0 ? void 0 : `[${index2}]${check2(value[index2])}`;
  };
}
function object(fields2) {
  const checks = Object.entries(fields2);
  return (value) => {
    if (!isObject(value)) return "";
    const invalid = checks.find(([name, check2]) => check2(value[name]) !== void 0);
    return invalid && `.${invalid[0]}${invalid[1](value[invalid[0]])}`;
  };
}
var isObject = (value) => typeof value === "object" && value !== null;
var oneOf = (...values) => matching((value) => values.includes(value));
var between = (min, max) => matching((value) => typeof value === "number" && value >= min && value <= max);
var string = matching((value) => typeof value === "string");
var flag = oneOf(void 0, true, false);
var stringMap = matching(
  (value) => isObject(value) && Object.values(value).every((text2) => typeof text2 === "string")
);

// src/lesson/course-file.ts
var fields = {
  kubeloupeCourse: oneOf(1),
  title: optional(string),
  strings: optional(stringMap),
  lessons: list(string, 1, 100)
};
var isPuzzleName = (name) => /^puzzles\/[\w-]+$/.test(name);
function isCourseFile(text2) {
  return /^\s*\{/.test(text2) && /"kubeloupeCourse"\s*:/.test(text2);
}
function parseCourseFile(name, text2, lang) {
  let file;
  try {
    file = JSON.parse(text2);
  } catch (error) {
    throw new Error(`${name}: ${error.message}`);
  }
  const field = object(fields)(file)?.slice(1) ?? Object.keys(file).find((key2) => !Object.hasOwn(fields, key2));
  if (field !== void 0)
    throw new Error(element_course_invalid(lang, { name, field: field || "kubeloupeCourse" }));
  return file;
}

// src/lesson/frame-file.ts
var VERSION = 1;
var MAX_CHARACTERS = 16e6;
var MAX_FRAMES = 120;
var MAX_SCENES = 400;
var MAX_VARIANTS = 3;
var MAX_SHAPES_PER_FRAME = 2e4;
var ROLES = ["accent", "deleted", "stuck", "waiting", "orphaned", "kept"];
var NEUTRALS = ["bg", "panel", "sunk", "line", "line-strong", "ink", "ink-soft", "ink-faint"];
var coordinate = between(-2e4, 2e4);
var length = between(0, 2e4);
var ink = oneOf(...NEUTRALS, "on-accent", "virtual", ...ROLES.flatMap((role) => [role, `${role}-bg`]));
var point = { x: coordinate, y: coordinate };
var size = { width: length, height: length };
var stroke = object({ ink, width: length, dash: optional(between(0.5, 2e4)) });
var paint = {
  fill: optional(ink),
  stroke: optional(stroke),
  opacity: optional(between(0, 1))
};
var font = { size: length, anchor: oneOf(void 0, "middle", "end"), bold: flag, mono: flag, struck: flag };
var pathData = matching((value) => typeof value === "string" && /^[MLCz\d ,.-]*$/.test(value));
var SHAPES = /* @__PURE__ */ new Map([
  ["rect", object({ ...paint, ...point, ...size, radius: length })],
  ["path", object({ ...paint, d: pathData })],
  ["text", object({ ...paint, ...point, ...font, text: string })]
]);
var shape = (value) => isObject(value) ? (SHAPES.get(value.type) ?? (() => ".type"))(value) : "";
var group = object({
  ...point,
  key: string,
  label: optional(string),
  subject: optional(string),
  shapes: list(shape),
  dials: optional(list(object({ ...point, radius: length, fraction: between(0, 1), stroke }))),
  from: optional(string),
  to: optional(string),
  via: optional(list(coordinate, 2, 2))
});
var indexes = list(matching(Number.isInteger));
var moment = { position: between(0, 2 ** 31), seconds: between(0, 1e10) };
var keyframe = object({ ...size, ...moment, groups: indexes, millis: between(0, 1e4), elapses: flag });
var sheet = { ...size, groups: list(group), frames: list(indexes) };
var common = {
  title: string,
  lang: oneOf("en", "zh-Hans"),
  lens: oneOf("deletion", "nodes", "expectations", "hash"),
  source: object({ name: string, text: string, files: stringMap }),
  frames: list(object({ caption: string, ...moment }), 1, MAX_FRAMES)
};
var figureFile = object({
  ...common,
  narrow: object(sheet),
  wide: object(sheet),
  motion: optional(object({ narrow: list(list(keyframe)), wide: list(list(keyframe)) }))
});
var index = matching((value) => Number.isInteger(value) && value >= 0);
var span = object({ text: string, code: flag, emphasis: flag, strong: flag, term: optional(index) });
var text = object({ lang: string, spans: list(span, 0, 2e3) });
var goal = object({ text, met: flag, failed: flag, position: optional(moment.position) });
var answer = object({ label: text, correct: flag, on: optional(string), why: optional(text) });
var option = object({ label: text, on: optional(string), command: optional(string), scene: index, main: flag });
var scene = object({
  ...moment,
  text,
  step: optional(index),
  variant: optional(between(0, MAX_VARIANTS - 1)),
  goals: optional(list(goal, 0, 12)),
  question: optional(object({ multiple: flag, answers: list(answer, 0, 100), why: text })),
  options: optional(list(option, 1, 6)),
  next: optional(index),
  back: optional(index)
});
var challenge = object({
  scene: index,
  hint: text,
  solution: list(text),
  kubectl: flag,
  namespace: string,
  wait: optional(moment.seconds)
});
var sceneSheet = optional(
  object({ ...sheet, columns: oneOf(1, 2, 3), scenes: list(list(list(keyframe, 1), 1, MAX_VARIANTS)) })
);
var lessonFile = object({
  ...common,
  narrow: sceneSheet,
  wide: sceneSheet,
  motion: oneOf(void 0),
  lesson: object({
    lang: string,
    title: optional(text),
    question: optional(text),
    strings: optional(stringMap),
    variants: optional(list(text, 0, MAX_VARIANTS)),
    terms: optional(list(object({ name: string, definition: string }))),
    scenes: list(scene, 1, MAX_SCENES),
    challenge: optional(challenge)
  })
});
function checkDrawings(file, width) {
  const sheet2 = file[width];
  if (!sheet2) return file.narrow || file.wide ? void 0 : `.${width}`;
  const sizes = sheet2.groups.map(({ shapes, dials }) => 1 + shapes.length + (dials?.length ?? 0));
  const fits = (frame) => frame.reduce((sum, index2) => sum + (sizes[index2] ?? Infinity), 0) <= MAX_SHAPES_PER_FRAME;
  if (sheet2.frames.length !== file.frames.length || !sheet2.frames.every(fits)) return `.${width}.frames`;
  if (!file.lesson) {
    return file.motion?.[width].flat().some((keyframe2) => !fits(keyframe2.groups)) ? `.motion.${width}` : void 0;
  }
  const scenes = sheet2.scenes ?? [];
  const isValid = scenes.length === file.lesson.scenes.length && scenes.flat(2).every((keyframe2) => fits(keyframe2.groups));
  return isValid ? void 0 : `.${width}.scenes`;
}
function checkLinks({ scenes, challenge: challenge2 }) {
  const invalid = scenes.findIndex(({ step, next, back, options = [] }, index2) => {
    const links = [...options.map(({ scene: scene2 }) => scene2), ...next === void 0 ? [] : [next]];
    const returns = back === void 0 || back < index2 && scenes[back]?.options;
    return !returns || links.some((link) => link <= index2 || link >= scenes.length) || index2 === 0 && step !== 0;
  });
  if (invalid >= 0) return `.lesson.scenes[${invalid}]`;
  return challenge2 && !scenes[challenge2.scene] ? ".lesson.challenge.scene" : void 0;
}
function check(file) {
  const fields2 = file.lesson === void 0 ? figureFile(file) : lessonFile(file) ?? checkLinks(file.lesson);
  return fields2 ?? checkDrawings(file, "narrow") ?? checkDrawings(file, "wide");
}
function parseFrameFile(name, text2, lang) {
  if (text2.length > MAX_CHARACTERS) {
    throw new Error(element_frames_too_large(lang, { name, limit: MAX_CHARACTERS / 1e6 }));
  }
  let file;
  try {
    file = JSON.parse(text2);
  } catch (error) {
    throw new Error(element_frames_not_json(lang, { name, cause: error.message }));
  }
  const version = file?.kubeloupeFigure;
  if (typeof version === "number" && version > VERSION) {
    throw new Error(element_frames_newer(lang, { name, version }));
  }
  const field = version === VERSION ? check(file) : ".kubeloupeFigure";
  if (field !== void 0) {
    throw new Error(element_frames_invalid(lang, { name, field: field.slice(1) }));
  }
  return file;
}

// src/site/assets.ts
var list2 = document.getElementById("assets");
var entries = new Map(Object.entries(JSON.parse(list2?.textContent ?? "{}")));
var packed = (name) => document.getElementById(`asset-${name}`);
var url = (name) => new URL(entries.get(name)?.[0] ?? name, document.baseURI);
var failedImports = /* @__PURE__ */ new Map();
var worksOffline = list2?.hasAttribute("data-offline") ?? false;
var assetBytes = (name) => entries.get(name)?.[1];
async function fetchAsset(name, options) {
  const element = packed(name);
  if (element !== null) {
    const gzip = Uint8Array.from(atob(element.textContent ?? ""), (byte) => byte.charCodeAt(0));
    const body = new Blob([gzip]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(body, { headers: name.endsWith(".wasm") ? { "Content-Type": "application/wasm" } : {} });
  }
  const response = await fetch(url(name), options);
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  return response;
}
async function importAsset(name) {
  const element = packed(name);
  if (element?.exports !== void 0) return element.exports;
  const [address, failures] = [url(name), failedImports.get(name) ?? 0];
  if (failures > 0) address.search = String(failures);
  try {
    return await import(address.href);
  } catch (error) {
    failedImports.set(name, failures + 1);
    throw error;
  }
}

// src/site/module.ts
var MODULE = "kubeloupe-www_bg.wasm";
var loading;
var yamlLoading;
var received = 0;
var listeners = /* @__PURE__ */ new Set();
async function prepare(lang, onProgress = () => {
}) {
  loading ??= load().catch((error) => {
    [loading, received] = [void 0, 0];
    throw error;
  });
  listeners.add(onProgress);
  onProgress(received);
  const module = await loading.finally(() => listeners.delete(onProgress));
  await module.loadMessages(lang);
  return module;
}
async function prepareFor(texts, lang, onProgress) {
  const module = await prepare(lang, onProgress);
  if (!texts.every(isJson)) module.setYamlParser(await loadYaml());
  return module;
}
function isJson(text2) {
  try {
    JSON.parse(text2);
    return true;
  } catch {
    return false;
  }
}
function loadYaml() {
  yamlLoading ??= Promise.all([importAsset("kubeloupe-yaml.js"), fetchAsset("kubeloupe-yaml_bg.wasm")]).then(([yaml, response]) => yaml.default({ module_or_path: response }).then(() => yaml)).catch((error) => {
    yamlLoading = void 0;
    throw error;
  });
  return yamlLoading;
}
async function load() {
  const [module, response] = await Promise.all([
    importAsset("kubeloupe-www.js"),
    fetchAsset(MODULE, { priority: "low" })
  ]);
  reportProgress(response.clone()).catch(() => {
  });
  await module.default({ module_or_path: response });
  module.setStageClass(Stage);
  module.useYaml(loadYaml);
  module.setTextLoader(async (name) => (await fetchAsset(name)).text());
  watchForCrashes(module.rescue);
  if (worksOffline) navigator.serviceWorker?.register("./offline.js", { scope: "./" }).catch(() => {
  });
  return module;
}
async function reportProgress(response) {
  const total = assetBytes(MODULE) ?? Number(response.headers.get("Content-Length"));
  const write = (chunk) => {
    received = Math.min(1, received + chunk.length / total);
    for (const listener of listeners) listener(received);
  };
  await response.body?.pipeTo(new WritableStream({ write }));
}

// src/site/routes.ts
var HOME = "#/";
var LEARN = "#/learn";
var PUZZLES = `${LEARN}/puzzles`;
var LESSON_FILE = `${LEARN}/file`;
var COURSE = `${LEARN}/course`;
var currentRoute = () => location.hash.replace(/\/+$/, "");
function splitState(link) {
  const [, route2 = link, state] = /^(#\/learn\/(?:puzzles|file)\/[^/]+)\/(.+)$/.exec(link) ?? [];
  return [route2, state];
}
var isHome = (route2) => route2 === "" || route2 === "#";
var isSiteRoute = (route2) => isHome(route2) || `${route2}/`.startsWith(`${LEARN}/`);

// src/site/library.ts
var CACHED_ENGINE_MS = 2e3;
var files = /* @__PURE__ */ new Map();
var isPuzzle = (entry) => "source" in entry;
function sectionOf({ route: route2, lessons }, hasPuzzles) {
  return route2 === LEARN ? lessons.filter((entry) => isPuzzle(entry) === hasPuzzles) : lessons;
}
async function builtInCourse(onProgress) {
  const list3 = JSON.parse(await read(LIST_FILE, (module) => module.lessonList(), onProgress));
  const lessons = list3.map(
    ({ id, title, question }) => ({
      id,
      route: `${LEARN}/${id}`,
      title: (lang) => title[lang],
      question: (lang) => question[lang],
      ...isPuzzleName(id) ? { source: (module) => ({ name: id, text: module.lessonSource(id) ?? "" }) } : { load: (lang, layout2, onProgress2) => loadBuiltIn(id, lang, layout2, onProgress2) }
    })
  );
  return { route: LEARN, title: site_list_title, lessons, warnings: [] };
}
async function loadBuiltIn(id, lang, layout2, onProgress) {
  const compile = (module) => compileBuiltIn(module, id, lang, layout2);
  return parseFrameFile(id, await read(fileName(id, lang, layout2), compile, onProgress), lang);
}
function prefetch(id, lang, layout2) {
  void download(fileName(id, lang, layout2));
}
async function read(name, compute, onProgress) {
  const precomputed = await download(name);
  if (precomputed !== void 0) return precomputed;
  const computed = compute(await prepare(language(), onProgress));
  files.set(name, Promise.resolve(computed));
  return computed;
}
function download(name) {
  if (!files.has(name) && assetBytes(name) !== void 0) {
    const signal = navigator.serviceWorker?.controller ? AbortSignal.timeout(CACHED_ENGINE_MS) : null;
    const text2 = fetchAsset(name, { priority: "high", signal }).then((response) => response.text());
    files.set(
      name,
      text2.catch(() => void files.delete(name))
    );
  }
  return files.get(name);
}

// src/site/notices.ts
var problem;
function report(error) {
  if (isCrash(error)) throw error;
  dismissProblem();
  const label = site_dismiss(language());
  const text2 = create("p", {}, error instanceof Error ? error.message : String(error));
  const dismiss = button3({ class: "square", "aria-label": label }, dismissProblem, icon("cross"));
  problem = create(
    "div",
    { class: "problem-place", role: "alert" },
    create("div", { class: "problem" }, text2, dismiss)
  );
  document.body.append(problem);
}
function dismissProblem() {
  const wasShown = problem !== void 0;
  problem?.remove();
  problem = void 0;
  return wasShown;
}
async function withProgress(parent, download2, ...extra) {
  const notice = create("div", { class: "waiting", role: "status" });
  parent.append(notice);
  for (; ; ) {
    const [lang, label] = [language(), player_loading(language())];
    const bar = create("progress", { "aria-label": label });
    notice.replaceChildren(create("p", {}, label), bar, ...extra);
    try {
      const result = await download2((fraction) => {
        bar.value = fraction;
      });
      notice.remove();
      return result;
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) throw error;
      const cause = create("small", {}, error instanceof Error ? error.message : String(error));
      await new Promise((retry) => {
        const again = button3({ class: "primary" }, retry, player_retry(lang));
        notice.replaceChildren(create("p", {}, site_load_failed(lang), cause), again, ...extra);
      });
    }
  }
}

// src/lesson/controls.css
var controls_default = '/* Buttons, the clock and the kubectl prompt. */\n.loupe-button {\n  display: inline-flex;\n  align-items: center;\n  justify-content: center;\n  box-sizing: border-box;\n  min-width: 62px;\n  min-height: 36px;\n  padding: 0 10px;\n  border: 1px solid var(--line-strong);\n  border-radius: 7px;\n  background: none;\n  color: var(--ink);\n  font: inherit;\n  font-size: 14px;\n  text-decoration: none;\n  white-space: nowrap;\n  cursor: pointer;\n  touch-action: manipulation;\n\n  &:hover {\n    border-color: var(--accent);\n  }\n\n  &:focus-visible {\n    outline: 2px solid var(--accent);\n    outline-offset: 1px;\n  }\n\n  &.next {\n    border-color: var(--accent);\n    background: var(--accent);\n    color: var(--on-accent);\n    font-weight: 600;\n  }\n\n  &.quiet {\n    border-color: var(--line-strong);\n    background: none;\n    color: var(--ink);\n  }\n\n  &.play {\n    min-width: 68px;\n  }\n\n  &[aria-disabled="true"] {\n    border-color: var(--line);\n    background: none;\n    color: var(--ink-faint);\n    cursor: default;\n  }\n\n  &:is(.try, .export, .import, .restart) {\n    border: 0;\n    color: var(--accent);\n  }\n\n  &:is(.try, .export, .import):hover {\n    text-decoration: underline;\n  }\n\n  &.restart {\n    min-width: 2.2em;\n    padding: 0;\n    color: var(--ink-soft);\n  }\n\n  &.restart::before {\n    content: "";\n    width: 1.1em;\n    height: 1.1em;\n    background: currentcolor;\n    clip-path: polygon(10% 10%, 22% 10%, 22% 46%, 85% 10%, 85% 90%, 22% 54%, 22% 90%, 10% 90%);\n    forced-color-adjust: none;\n  }\n}\n\n.loupe-progress {\n  display: flex;\n  flex-wrap: wrap;\n  align-items: center;\n  color: var(--ink-soft);\n  font-size: 13px;\n\n  .loupe-button {\n    font-size: inherit;\n  }\n\n  [role="status"]:not(:empty) {\n    flex-basis: 100%;\n    padding-inline: 10px;\n  }\n}\n\n.loupe-player {\n  .words > .try,\n  .again,\n  .retry {\n    align-self: start;\n    justify-self: start;\n    font-size: 0.93em;\n  }\n\n  .words > .try {\n    padding: 0;\n  }\n\n  .tools {\n    display: flex;\n    flex-wrap: wrap;\n    gap: 6px;\n    padding: 4px 16px 8px;\n\n    .loupe-button {\n      flex: auto;\n      font-size: 0.93em;\n    }\n  }\n\n  .clock {\n    display: inline-flex;\n    flex: none;\n    align-items: center;\n    gap: 0.45em;\n    color: var(--ink-soft);\n    font-size: 0.93em;\n    font-variant-numeric: tabular-nums;\n    white-space: nowrap;\n\n    /* A clock face with two hands. */\n    &::before {\n      content: "";\n      width: 0.9em;\n      height: 0.9em;\n      border: 1.5px solid;\n      border-radius: 50%;\n      background:\n        linear-gradient(currentcolor 0 0) 50% 25% / 1.5px 40% no-repeat,\n        linear-gradient(currentcolor 0 0) 70% 50% / 35% 1.5px no-repeat;\n    }\n  }\n\n  .head .clock {\n    padding: 0.1em 0.7em;\n    border-radius: 1em;\n    background: var(--sunk);\n    font-weight: 600;\n  }\n\n  &:has(.picture[data-moving]) .clock {\n    color: var(--accent);\n  }\n\n  /* The terminal grows upwards over the picture, so that the picture never moves. */\n  .prompt {\n    position: relative;\n    height: 8.2em;\n    margin: 4px 16px 12px;\n    font-size: 0.87em;\n  }\n\n  .terminal {\n    position: absolute;\n    inset: auto 0 0;\n    z-index: 2;\n    display: flex;\n    flex-direction: column;\n    height: 100%;\n    border: 1px solid var(--line-strong);\n    border-radius: var(--radius);\n    background: var(--sunk);\n\n    :is(code, pre, form, .completions button) {\n      padding-block: 0;\n      background: none;\n      font: 1em / 1.45 var(--mono);\n      font-variant-ligatures: none;\n    }\n\n    &:has(input:focus) {\n      border-color: var(--accent);\n      outline: 1px solid var(--accent);\n    }\n  }\n\n  .open .terminal:focus-within,\n  .terminal:has(.log:focus) {\n    height: auto;\n    min-height: 100%;\n    max-height: min(24em, 45vh);\n    box-shadow: var(--shadow-high);\n  }\n\n  .log {\n    flex: 1 1 auto;\n    min-height: 0;\n    padding: 0.5em 12px 0;\n    overflow: auto;\n    outline-offset: -2px;\n\n    /* Fades a line that is cut off. */\n    &:not(:focus-visible) {\n      mask-image: linear-gradient(transparent, black 0.7em);\n    }\n\n    > div {\n      margin-top: 0.6em;\n    }\n\n    .note {\n      font-size: 1em;\n    }\n\n    code {\n      display: block;\n      padding: 0;\n      font-weight: 600;\n    }\n\n    .wraps {\n      white-space: pre-wrap;\n    }\n\n    .failed {\n      color: var(--deleted);\n    }\n  }\n\n  .completions {\n    display: flex;\n    flex: none;\n    gap: 4px;\n    padding: 4px 8px 0;\n    overflow: auto hidden;\n    scrollbar-width: none;\n\n    .loupe-button {\n      flex: none;\n      min-width: 0;\n      min-height: 26px;\n      background: var(--panel);\n    }\n  }\n\n  .terminal:not(:focus-within) .completions {\n    display: none;\n  }\n\n  .terminal form {\n    display: flex;\n    flex: none;\n    align-items: center;\n    gap: 1ch;\n    height: 3em;\n    padding-inline: 12px 5px;\n    color: var(--ink-faint);\n\n    .loupe-button {\n      min-height: 2.2em;\n      font: 1em var(--font);\n    }\n  }\n\n  .terminal input {\n    flex: 1;\n    min-width: 0;\n    height: 100%;\n    padding: 0;\n    border: 0;\n    outline: none;\n    background: none;\n    color: var(--ink);\n    font: inherit;\n\n    &::placeholder {\n      color: var(--ink-faint);\n      opacity: 1;\n    }\n\n    /* Safari on iOS zooms in on an input with smaller text. */\n    @media (pointer: coarse) {\n      font-size: 16px;\n    }\n  }\n\n  /* On a phone, the log appears only while the prompt has the focus. */\n  @media (width < 860px) {\n    &[data-layout="page"] .prompt {\n      height: calc(3em + 2px);\n      margin: 4px 8px 6px;\n    }\n\n    &[data-layout="page"] .terminal:not(:focus-within) .log {\n      display: none;\n    }\n\n    &[data-layout="page"] .prompt:not(.open) .terminal:focus-within {\n      height: 9em;\n    }\n  }\n}\n';

// src/lesson/layout.css
var layout_default = `/* The player's three layouts: embedded in an article, a page with a text column, and a page on a phone. */
.loupe-player {
  display: flex;
  flex-direction: column;
  box-sizing: border-box;
  margin: 0;
  outline: none;
  background: var(--panel);
  color: var(--ink);
  font-size: 15px;
  line-height: 1.4667;
  direction: ltr;
  letter-spacing: normal;
  text-align: start;
  overflow-wrap: anywhere;

  :where(*) {
    box-sizing: border-box;
  }

  :where(p, h1, ul, ol, pre) {
    margin: 0;
    padding: 0;
  }

  [hidden] {
    display: none !important;
  }

  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
    padding: 0 16px 8px;
  }

  .titles {
    display: contents;

    .note {
      flex: 1;
      overflow: hidden;
      text-overflow: ellipsis;
      white-space: nowrap;
    }

    .note:empty {
      display: none;
    }

    .note:empty + .title {
      flex: 1;
      order: 0;
    }
  }

  .title {
    flex-basis: 100%;
    order: 1;
    font-size: 1.15em;
    font-weight: 650;
    letter-spacing: -0.015em;
    line-height: 1.3;
  }

  .captions {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    outline-offset: -2px;
  }

  .captions > * {
    grid-area: 1 / 1;
    display: flex;
    flex-direction: column;
    gap: 0.7em;
  }

  .chosen {
    margin-bottom: 0.5em;
  }

  .spacer {
    visibility: hidden;
  }

  [data-text]::before {
    content: attr(data-text);
  }

  :is(.below, .details, .tools, .command, .chosen, .goals, .listed, .kind, .tabs, .variant-label, .completions):empty {
    display: none;
  }

  /* An empty live region must stay in the accessibility tree. */
  [role="status"]:empty {
    position: absolute;
  }

  .controls {
    position: relative;
    display: flex;
    align-items: center;
    gap: 4px 6px;
  }

  .count {
    flex: 1;
    padding-left: 6px;
    color: var(--ink-soft);
    font-size: 0.87em;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  .controls > progress {
    position: absolute;
    inset: 0 0 auto;
    width: 100%;
    height: 2px;
    border: 0;
    background: var(--line);
    appearance: none;

    &::-webkit-progress-bar {
      background: none;
    }

    &::-webkit-progress-value {
      background: var(--accent);
    }

    &::-moz-progress-bar {
      background: var(--accent);
    }
  }
}

.loupe-player.lesson .controls {
  padding: 12px 16px 10px;

  .count {
    order: -1;
  }

  .restart {
    order: -2;
  }

  .next {
    min-width: 8em;
    line-height: 1.15;
    white-space: normal;
  }

  .loupe-button {
    min-height: 2.8em;
    font-size: 1em;
  }
}

.loupe-player[data-layout="embedded"] {
  position: relative;
  padding-top: 12px;
  border-radius: var(--radius);
  container-type: inline-size;
  break-inside: avoid;

  /* A border would take width from the picture on a 320 px screen. */
  &::after {
    content: "";
    position: absolute;
    inset: 0;
    z-index: 3;
    border: 1px solid var(--line);
    border-radius: inherit;
    pointer-events: none;
  }

  .scene {
    flex: none;
    min-height: var(--sheet-height);
  }

  /* Keeps the caption and Next on screen while a tall picture scrolls behind them. */
  .panel {
    position: sticky;
    bottom: 0;
    z-index: 2;
    display: flex;
    flex: 1;
    flex-direction: column;
    margin-top: 7px;
    border-top: 1px solid var(--line);
    border-radius: 0 0 var(--radius) var(--radius);
    background: inherit;
  }

  .foot {
    border-radius: inherit;
    background: inherit;
  }

  &[data-kind="challenge"] .scene {
    min-height: 0;
  }

  /* A long list of answers scrolls, so that part of the picture stays visible. */
  @media screen {
    &[data-kind="question"] .captions {
      position: relative;
      max-height: 55svh;
      margin-bottom: auto;
      overflow: auto;
      scroll-padding: 12px;
    }
  }

  &[data-kind="challenge"] {
    .panel {
      position: static;
    }

    .foot {
      position: sticky;
      bottom: 0;
      z-index: 2;
    }
  }

  .captions {
    flex: 1;
    min-height: 82px;
    padding: 8px 16px;
  }

  &.lesson .captions {
    padding-block: 12px;
    font-size: 16px;
  }
}

.loupe-player.figure {
  .words {
    justify-content: center;
  }

  .controls {
    flex-wrap: wrap;
    padding: 0 16px 12px;
  }

  progress:not(.loading *) {
    display: none;
  }

  @container (width < 440px) {
    .captions {
      min-height: 116px;
      padding-inline: 10px;
      font-size: 14px;
      line-height: 20px;
    }

    .controls {
      row-gap: 2px;
      padding: 0 10px 8px;
    }

    /* Starts the second row. */
    .controls::after {
      content: "";
      flex-basis: 100%;
      order: 1;
    }

    .count {
      padding-left: 0;
      text-align: end;
    }

    .controls > :is(.clock, .try) {
      order: 2;
    }

    .controls > .try {
      flex: 1;
    }

    .controls:has(.clock:not([hidden])) .count {
      flex: none;
      order: 2;
      margin-right: 6px;
    }
  }
}

.loupe-player[data-layout="page"] {
  flex: 1;
  display: grid;
  grid-template: "head panel" auto "scene panel" minmax(0, 1fr) "below panel" auto / minmax(0, 1fr) max(360px, 30%);
  height: 100%;
  min-height: 0;
  font-size: clamp(15px, 1.15vw, 22px);

  .head {
    grid-area: head;
    padding: 14px 24px 6px;
  }

  .title {
    font-size: 1.35em;
  }

  .scene {
    grid-area: scene;
    overflow: hidden auto;
  }

  .below {
    grid-area: below;
  }

  .panel {
    grid-area: panel;
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-left: 1px solid var(--line);
    background: var(--bg);
  }

  .captions {
    position: relative;
    flex: 1 1 auto;
    grid-template-rows: max-content;
    padding: 16px 24px;
    overflow: auto;
    scroll-padding: 12px;
  }

  @media (width >= 860px) {
    [data-presenting] & {
      font-size: max(19px, 1.5vw);
      line-height: 1.35;
    }

    .titles {
      display: block;
      flex: 1;
      min-width: 0;
    }

    .head .clock {
      min-width: 6.4em;
      padding-block: 0.25em;
      font-size: 1em;
    }

    .spacer {
      display: none;
    }

    .kind {
      display: block;
      min-height: 1.6em;
    }

    .caption {
      font-size: 1.27em;
    }

    &:is([data-kind="question"], [data-kind="challenge"]) .caption {
      font-size: 1.13em;
    }
  }

  @media (width < 860px) {
    grid-template: "head" auto "scene" minmax(25%, 1fr) "below" auto "panel" fit-content(48%) / minmax(0, 1fr);
    font-size: 15px;

    .head {
      padding: 6px 16px 2px;
    }

    .title {
      font-size: 1em;
    }

    /* Leaves more room for the picture. Screen readers still find the heading. */
    &:is([data-kind="question"], [data-kind="challenge"]) .title {
      height: 0;
      overflow: hidden;
    }

    .controls {
      padding-block: 9px 7px;
    }

    .panel {
      border-top: 1px solid var(--line);
      border-left: 0;
    }

    .captions {
      padding: 10px 16px;
    }

    &[data-kind="challenge"] {
      grid-template-rows: auto minmax(25%, 1fr) auto 44%;
    }
  }
}

@media print {
  .loupe-player {
    color-scheme: light;

    :is(.foot, .overlay, .below) {
      display: none !important;
    }
  }
}
`;

// src/lesson/scene.css
var scene_default = `/* The pictures, and what sits on them. */
.loupe-player {
  .scene {
    display: flex;
    flex-direction: column;
    outline-offset: -2px;
  }

  .scene-content {
    position: relative;
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    justify-content: center;
  }

  .variants {
    display: flex;
    justify-content: center;
    gap: 16px;
  }

  .variant {
    min-width: 0;
  }

  .variant-label {
    height: 30px;
    margin-bottom: 6px;
    overflow: hidden;
    border-bottom: 2px solid var(--line);
    color: var(--ink-soft);
    font-weight: 600;
    text-align: center;
  }

  .variant.current > .variant-label {
    border-color: var(--accent);
    color: var(--accent);
  }

  .tabs {
    display: flex;
    align-self: center;
    max-width: calc(100% - 16px);
    margin-bottom: 8px;
    padding: 2px;
    overflow-x: auto;
    border-radius: 9px;
    background: var(--sunk);

    .loupe-button {
      flex: none;
      min-height: 32px;
      border-color: transparent;
      outline-offset: -2px;
    }

    [aria-pressed="true"] {
      border-color: var(--line-strong);
      background: var(--panel);
      font-weight: 600;
    }
  }

  .picture {
    display: block;
    max-width: 100%;
    height: auto;
    overflow: visible;
    font-weight: 400;
    font-variant-numeric: tabular-nums;
    forced-color-adjust: none;

    text {
      white-space: pre;
    }

    .bold {
      font-weight: 600;
    }

    .mono {
      font-family: var(--mono);
    }

    .struck {
      text-decoration: line-through;
    }

    &:has([data-control]) {
      pointer-events: none;
      user-select: none;
    }
  }

  &[data-layout="page"] .picture {
    width: var(--scaled-width);
  }

  /* The player's own clock replaces the drawn one. */
  &[data-scripted] [data-key="clock"] {
    display: none;
  }

  [data-control] {
    outline: none;
    cursor: pointer;
    pointer-events: all;

    &:hover > rect:first-child {
      stroke: var(--accent) !important;
    }
  }

  .rings > * {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2px;
  }

  .rings > .focused {
    stroke: var(--ink);
    stroke-width: 3px;
  }

  .overlay {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }

  /* Three dots on an object that has a menu. */
  .badge {
    position: absolute;
    width: 22px;
    height: 14px;
    border-radius: 7px;
    background:
      radial-gradient(circle, var(--on-accent) 1.3px, transparent 1.8px) center / 5px 5px repeat-x content-box,
      var(--accent);
    padding-inline: 3.5px;
    translate: -5px -6px;
  }

  .choices {
    display: flex;
    flex-direction: column;
    gap: 6px;

    .loupe-button {
      justify-content: space-between;
      gap: 0.6em;
      min-height: 2.6em;
      padding: 0.3em 0.7em;
      border-color: var(--accent);
      background: var(--accent-bg);
      color: var(--accent);
      font-size: 0.93em;
      font-weight: 600;
      line-height: 1.2;
      text-align: start;
      white-space: normal;
      overflow-wrap: break-word;
    }

    .loupe-button:is(:has(i), [aria-pressed="false"]) {
      border-color: var(--line-strong);
      background: var(--panel);
      color: var(--ink);
      font-weight: 400;
    }

    .loupe-button:hover,
    .loupe-button.only:not(:has(i)) {
      background: var(--accent);
      color: var(--on-accent);
    }

    i {
      flex: none;
      width: 0.4em;
      height: 0.75em;
      margin: -0.2em 0.2em 0;
      border: solid;
      border-width: 0 2px 2px 0;
      rotate: 45deg;
    }
  }

  .listed {
    flex-flow: row wrap;

    .note {
      flex-basis: 100%;
    }
  }

  .card {
    position: absolute;
    width: max-content;
    max-width: min(19em, 100% - 8px);
    pointer-events: auto;

    .loupe-button {
      min-height: 2.3em;
      box-shadow: var(--shadow);
    }

    /* A line to the object. */
    &:not([data-side="inside"])::before {
      content: "";
      position: absolute;
      background: var(--accent);
    }

    &:is([data-side="left"], [data-side="right"])::before {
      top: clamp(12px, var(--anchor-y) - 1px, 100% - 12px);
      width: 10px;
      height: 2px;
    }

    &:is([data-side="above"], [data-side="below"])::before {
      left: clamp(12px, var(--anchor-x) - 1px, 100% - 12px);
      width: 2px;
      height: 10px;
    }

    &[data-side="left"]::before {
      left: 100%;
    }

    &[data-side="right"]::before {
      right: 100%;
    }

    &[data-side="above"]::before {
      top: 100%;
    }

    &[data-side="below"]::before {
      bottom: 100%;
    }
  }

  :is(.moves, .term-definition) {
    position: absolute;
    inset: 0 auto auto 0;
    margin: 0;
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    background: var(--panel);
    box-shadow: var(--shadow-high);
    color: var(--ink);
  }

  .moves {
    width: max-content;
    max-width: min(24em, 100vw - 12px);
    max-height: min(26em, 100vh - 12px);
    padding: 6px;

    p {
      padding: 4px 10px;
    }

    .subject {
      color: var(--ink-soft);
      font-size: 0.87em;
      font-weight: 600;
    }

    .loupe-button + .note {
      margin-top: 4px;
      border-top: 1px solid var(--line);
    }

    .note:empty {
      padding: 2px;
    }

    .loupe-button {
      display: flex;
      justify-content: start;
      width: 100%;
      padding-block: 4px;
      border: 0;
      outline-offset: -2px;
      font-size: 0.97em;
      text-align: start;
      white-space: normal;
    }

    .loupe-button:hover {
      background: var(--accent-bg);
    }
  }
}
`;

// src/lesson/text.css
var text_default = '/* Captions, answers, feedback and goals. */\n.loupe-player {\n  em {\n    font-style: italic;\n  }\n\n  strong,\n  em:lang(zh) {\n    font-style: normal;\n    font-weight: 650;\n  }\n\n  .word {\n    white-space: nowrap;\n  }\n\n  code {\n    padding: 0.1em 0.25em;\n    border-radius: 4px;\n    background: color-mix(in srgb, currentcolor 8%, transparent);\n    font: 0.88em / 1.3 var(--mono);\n    font-variant-ligatures: none;\n  }\n\n  .note {\n    color: var(--ink-soft);\n    font-size: 0.87em;\n  }\n\n  .kind,\n  [data-copy="kind"] {\n    color: var(--accent);\n    font-size: 0.87em;\n    font-weight: 650;\n  }\n\n  .command,\n  [data-copy="command"] {\n    padding: 0.4em 0.7em;\n    border-radius: 6px;\n    background: color-mix(in srgb, var(--ink) 6%, transparent);\n    color: var(--ink-soft);\n    font: 0.84em / 1.45 var(--mono);\n    font-variant-ligatures: none;\n    white-space: pre-wrap;\n  }\n\n  .term {\n    text-decoration: underline dotted var(--ink-faint) 1px;\n    text-underline-offset: 0.22em;\n    cursor: help;\n\n    &:is(:hover, [aria-expanded="true"]) {\n      color: var(--accent);\n    }\n  }\n\n  .term-definition {\n    width: min(24em, 100vw - 32px);\n    padding: 8px 12px;\n    font: 400 max(13px, 0.8em) / 1.45 var(--font);\n\n    b {\n      display: block;\n    }\n  }\n\n  .details,\n  .challenge {\n    display: grid;\n    gap: 0.7em;\n  }\n\n  &[data-layout="embedded"] :is(.feedback, [role="status"]) {\n    scroll-margin-bottom: 120px;\n  }\n\n  [data-result="right"] {\n    --result: var(--kept);\n    --result-bg: var(--kept-bg);\n  }\n\n  [data-result="wrong"] {\n    --result: var(--stuck);\n    --result-bg: var(--stuck-bg);\n  }\n\n  .options {\n    display: grid;\n    grid-template-columns: repeat(auto-fit, minmax(min(17em, 100%), 1fr));\n    gap: 6px;\n\n    .note {\n      grid-column: 1 / -1;\n    }\n\n    .loupe-button {\n      justify-content: start;\n      gap: 10px;\n      padding: 6px 12px;\n      background: var(--panel);\n      font-size: 0.95em;\n      line-height: 1.3;\n      text-align: start;\n      white-space: normal;\n    }\n\n    .loupe-button::before {\n      content: "";\n      flex: none;\n      width: 14px;\n      height: 14px;\n      border: 1px solid var(--ink-faint);\n      border-radius: 50%;\n      forced-color-adjust: none;\n    }\n\n    &.multiple .loupe-button::before {\n      border-radius: 3px;\n    }\n\n    .loupe-button:is([aria-pressed="true"], [data-result]) {\n      border-color: var(--result, var(--accent));\n      background: var(--result-bg, var(--accent-bg));\n      color: var(--ink);\n    }\n\n    [aria-pressed="true"]::before {\n      background: var(--result, var(--accent));\n      box-shadow: inset 0 0 0 2px var(--panel);\n    }\n\n    small {\n      flex: none;\n      margin-left: auto;\n      color: var(--result);\n      font-size: 0.85em;\n      font-weight: 600;\n    }\n  }\n\n  .feedback {\n    display: grid;\n    gap: 0.4em;\n    padding: 0.65em 0.8em;\n    border-radius: var(--radius);\n    background: var(--result-bg, var(--accent-bg));\n\n    > b {\n      color: var(--result, var(--accent));\n    }\n  }\n\n  .reason > :first-child {\n    display: block;\n    font-size: 0.87em;\n    font-weight: 600;\n  }\n\n  .solution {\n    padding-left: 1.4em;\n    list-style: decimal;\n\n    li + li {\n      margin-top: 0.3em;\n    }\n  }\n\n  .loading {\n    display: grid;\n    accent-color: var(--accent);\n\n    progress {\n      width: 100%;\n    }\n  }\n\n  .goals li,\n  [data-copy="goal"] {\n    position: relative;\n    padding: 0.15em 0 0.15em 1.8em;\n    list-style: none;\n  }\n\n  .goals i {\n    position: absolute;\n    top: 0.27em;\n    left: 0;\n    display: grid;\n    place-items: center;\n    width: 1.2em;\n    height: 1.2em;\n    border: 1.5px dashed var(--ink-faint);\n    border-radius: 50%;\n    color: var(--on-accent);\n    font-style: normal;\n    line-height: 1;\n    forced-color-adjust: none;\n  }\n\n  [data-met="true"] i {\n    border: 0;\n    background: var(--kept);\n\n    &::after {\n      content: "";\n      width: 0.22em;\n      height: 0.48em;\n      margin-top: -0.12em;\n      border: solid;\n      border-width: 0 2px 2px 0;\n      rotate: 45deg;\n    }\n\n    @media (prefers-reduced-motion: no-preference) {\n      animation: loupe-tick 0.35s ease-out;\n    }\n  }\n\n  [data-failed="true"] i {\n    border: 0;\n    background:\n      linear-gradient(currentcolor 0 0) center / 60% 2px no-repeat,\n      linear-gradient(currentcolor 0 0) center / 2px 60% no-repeat,\n      var(--deleted);\n    rotate: 45deg;\n  }\n}\n\n@keyframes loupe-tick {\n  50% {\n    scale: 1.35;\n  }\n}\n';

// src/lesson/styles.ts
var styles_default = [layout_default, controls_default, scene_default, text_default].join("");

// src/site/player.css
var player_default = '/* How the app adapts the player. */\n.site-lesson,\n.site-home {\n  height: 100%;\n}\n\n.site-lesson {\n  .head:has(.share) {\n    flex-wrap: wrap;\n  }\n\n  .share {\n    display: flex;\n    flex-basis: 100%;\n    align-items: center;\n    gap: 10px;\n    color: var(--ink-soft);\n\n    .loupe-button {\n      flex: none;\n      min-height: 30px;\n      font-size: 13px;\n    }\n\n    small {\n      font-size: 12px;\n      line-height: 1.3;\n    }\n  }\n\n  /* A built-in puzzle needs no warning about its link, so the button fits beside the title. */\n  .share.compact {\n    flex: none;\n    flex-direction: row-reverse;\n\n    small:empty {\n      position: absolute;\n    }\n  }\n\n  &[data-presenting] .share {\n    display: none;\n  }\n}\n\n/* The home page has one button: first the choice on the picture, then Start over. */\n.site-home .loupe-player.figure[data-layout] {\n  height: 100%;\n  border-radius: 16px;\n\n  &::after {\n    content: none;\n  }\n\n  .scene {\n    flex: 1 1 0;\n    min-height: 0;\n  }\n\n  .panel {\n    position: static;\n    display: flex;\n    flex: none;\n    flex-direction: row;\n    align-items: center;\n    height: 84px;\n    margin-inline: 24px;\n    background: none;\n  }\n\n  .captions {\n    flex: 1;\n    min-height: 0;\n    padding: 0;\n    font-size: 16px;\n    line-height: 1.4;\n  }\n\n  .controls {\n    padding: 0 0 0 16px;\n  }\n\n  .next {\n    min-height: 40px;\n    padding-inline: 16px;\n  }\n\n  .controls > :not(.next),\n  .command,\n  [data-copy="command"],\n  &[data-kind="choice"] .controls {\n    display: none;\n  }\n\n  @media (width < 720px) {\n    .panel {\n      flex-direction: column;\n      align-items: stretch;\n      height: 138px;\n      margin-inline: 14px;\n      padding-block: 10px 14px;\n    }\n\n    .captions {\n      font-size: 14px;\n    }\n\n    .words {\n      justify-content: space-between;\n    }\n\n    .controls {\n      padding: 0;\n    }\n\n    .next,\n    .listed button {\n      flex: 1;\n      justify-content: center;\n      min-height: 40px;\n      font-size: 14px;\n    }\n  }\n}\n';

// src/site/player-host.ts
var PLAYER_SHEET = new CSSStyleSheet();
PLAYER_SHEET.replaceSync(styles_default + player_default);
function playerHost(className, styles = "") {
  const [host, content] = [create("div", { class: "player-host" }), create("div", { class: className })];
  const shadow = host.attachShadow({ mode: "open" });
  const sheet2 = new CSSStyleSheet();
  sheet2.replaceSync(styles);
  shadow.adoptedStyleSheets = [PLAYER_SHEET, sheet2];
  shadow.append(content);
  return { host, content };
}

// src/site/home.ts
var HOME_NARROW = matchMedia("(width < 720px)");
var Home = class {
  name = "home";
  #title = create("h1", {});
  #figure = create("div", { class: "home-demo" });
  #ways = create("nav", { class: "home-ways" });
  element = create("main", { class: "home" }, this.#title, this.#figure, this.#ways);
  #place = playerHost("site-home");
  #workbench;
  #player;
  /** The language and layout of the latest update. */
  #version = "";
  constructor(workbench) {
    this.#workbench = workbench;
  }
  async update() {
    const [lang, layout2] = [language(), HOME_NARROW.matches ? "narrow" : "wide"];
    const version = `${lang} ${layout2}`;
    if (version === this.#version) return;
    this.#version = version;
    const entry = (title, about) => [create("b", {}, title), create("span", {}, about)];
    const open = () => this.#workbench.request((page) => page.showOpenSheet());
    const draw2 = () => this.#workbench.request((page) => page.resumeDrawing());
    this.#title.textContent = site_home_title(lang);
    this.#ways.ariaLabel = site_home_ways(lang);
    this.#ways.replaceChildren(
      create("a", { href: LEARN }, ...entry(site_learn(lang), site_home_learn_about(lang))),
      button3({}, open, ...entry(site_home_open(lang), site_home_open_about(lang))),
      button3({}, draw2, ...entry(site_home_draw(lang), site_home_draw_about(lang)))
    );
    const file = await withProgress(this.#figure, (onProgress) => loadBuiltIn(HOME_FIGURE, lang, layout2, onProgress));
    if (version !== this.#version) return;
    const onward = { label: site_home_again(lang), onSelect: () => this.#player?.seek(0) };
    if (this.#player !== void 0) return this.#player.setFile(file, lang, { onward });
    this.#player = new LessonPlayer({ file, layout: "embedded", lang, onward, emit: () => {
    } });
    this.#figure.replaceChildren(this.#place.host);
    this.#player.mount(this.#place.content);
  }
};

// src/site/screen.ts
var NARROW = matchMedia("(width < 680px), (860px <= width < 1000px)");
var layout = () => NARROW.matches ? "narrow" : "wide";
function warningList(summary, warnings) {
  if (warnings.length === 0) return [];
  const list3 = create("ul", { tabindex: "0" }, ...warnings.map((warning) => create("li", {}, warning)));
  return [create("details", { class: "input-notes incomplete", open: "" }, create("summary", {}, summary), list3)];
}

// src/lesson/progress.ts
var FILE_NAME = "kubeloupe-progress.json";
var MAX_FILE_BYTES = 1e6;
var key = (id) => `kubeloupe.lesson.${id}`;
var progressFile = object({
  kubeloupeProgress: oneOf(1),
  lessons: list(object({ id: string, file: optional(string), page: between(0, 1e3), completed: flag }))
});
var unsaved = /* @__PURE__ */ new Map();
function loadProgress(id) {
  try {
    const { page, completed, puzzle } = JSON.parse(unsaved.get(id) ?? localStorage.getItem(key(id)) ?? "{}");
    return { page: Number.isInteger(page) && page > 0 ? page : 0, completed: completed === true, puzzle };
  } catch {
    return { page: 0, completed: false };
  }
}
function saveProgress(id, { page, completed, puzzle }) {
  const record = JSON.stringify({ page, completed: completed || loadProgress(id).completed, puzzle });
  try {
    localStorage.setItem(key(id), record);
    unsaved.delete(id);
  } catch {
    unsaved.set(id, record);
  }
}
function fileId(text2) {
  let crc = -1;
  for (const byte of new TextEncoder().encode(text2)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = crc >>> 1 ^ (crc & 1 ? 3988292384 : 0);
  }
  return `file-${(~crc >>> 0).toString(16).padStart(8, "0")}`;
}
function progressButtons({ lessons, lang, strings, onImport }) {
  const wording = new Wording(lang, strings);
  const status = create("span", { role: "status" });
  const input = create("input", { type: "file", accept: ".json,application/json", hidden: "" });
  const download2 = () => {
    const records = lessons.map(({ id, file, title }) => ({ id, file, title, ...loadProgress(id) }));
    const json2 = JSON.stringify({ kubeloupeProgress: 1, lessons: records }, void 0, 2);
    const href = URL.createObjectURL(new Blob([json2], { type: "application/json" }));
    create("a", { href, download: FILE_NAME }).click();
    setTimeout(() => URL.revokeObjectURL(href), 6e4);
  };
  input.addEventListener("change", async () => {
    const file = input.files?.[0];
    if (!file) return;
    const records = await readRecords(file);
    input.value = "";
    if (!records) return status.replaceChildren(wording.span("importInvalid", { name: file.name }));
    const known = records.flatMap((record) => {
      const lesson = findLesson(lessons, record);
      return lesson ? { ...record, id: lesson.id } : [];
    });
    for (const { id, page, completed, puzzle } of known) {
      const own = loadProgress(id);
      saveProgress(id, { page: Math.max(page, own.page), completed, puzzle: own.puzzle ?? puzzle });
    }
    status.replaceChildren(wording.span("imported", { count: known.length, total: records.length }));
    onImport();
  });
  const buttons = [
    button2("export", wording.span("export"), download2),
    button2("import", wording.span("import"), () => input.click())
  ];
  return create("div", { class: "loupe-progress" }, ...buttons, input, status);
}
function findLesson(lessons, record) {
  const stem = ({ id, file = id }) => (file.startsWith("/") ? decodePath(file) : file).replace(/^.*\/|(\.[a-z]{2}(-\w+)?)?\.(json|ya?ml)$/g, "");
  const isPair = (hosted, opened) => hosted.id.startsWith("/") && opened.file !== void 0;
  const alike = lessons.filter((one) => (isPair(one, record) || isPair(record, one)) && stem(one) === stem(record));
  return lessons.find(({ id }) => id === record.id) ?? (alike.length === 1 ? alike[0] : void 0);
}
function decodePath(url2) {
  try {
    return decodeURIComponent(url2.replace(/\?.*/, ""));
  } catch {
    return url2;
  }
}
async function readRecords(file) {
  try {
    const content = file.size <= MAX_FILE_BYTES && JSON.parse(await file.text());
    return progressFile(content) === void 0 ? content.lessons : void 0;
  } catch {
    return void 0;
  }
}

// src/site/lesson-list.ts
var LessonList = class {
  name = "lessons";
  element = create("main", { class: "lesson-list" });
  #options;
  constructor(options) {
    this.#options = options;
  }
  async update() {
    const course = await withProgress(this.element, this.#options.load);
    const [lang, { ownCourse }] = [language(), this.#options];
    const [first, puzzles] = [create("div", { class: "lessons" }), create("div", { class: "puzzles" })];
    const isBuiltIn = course.route === LEARN;
    const onImport = () => {
      first.replaceChildren(...section(course, sectionOf(course, false)));
      if (isBuiltIn) puzzles.replaceChildren(...section(course, sectionOf(course, true)));
    };
    const heading = create("h2", { tabindex: "-1" }, site_puzzles_title(lang));
    const jump = create("a", { href: PUZZLES }, site_puzzles_jump(lang));
    jump.addEventListener("click", () => heading.scrollIntoView());
    const lessons = course.lessons.map(({ id, file, title }) => ({ id, file, title: title(lang) }));
    onImport();
    this.element.replaceChildren(
      create("h1", {}, course.title(lang)),
      create(
        "p",
        {},
        ...isBuiltIn ? [site_list_about(lang), " ", jump] : [site_course_about(lang)]
      ),
      ...warningList(site_warnings(lang), course.warnings),
      first,
      ...isBuiltIn ? [heading, create("p", {}, site_puzzles_about(lang)), puzzles] : [],
      progressButtons({ lessons, lang, strings: course.strings, onImport }),
      create(
        "p",
        { class: "lesson-own" },
        site_list_own(lang),
        this.#filePicker(),
        ownCourse ? create("a", { href: ownCourse.route }, ownCourse.title(lang)) : ""
      )
    );
    if (this.#options.startsAtPuzzles) heading.scrollIntoView();
  }
  focus() {
    if (this.#options.startsAtPuzzles) this.element.querySelector("h2")?.focus({ preventScroll: true });
  }
  #filePicker() {
    const input = create("input", { type: "file", multiple: "", accept: ".yaml,.yml,.json" });
    input.addEventListener("change", () => {
      this.#options.onFiles([...input.files ?? []]);
      input.value = "";
    });
    return create("label", { class: "file ghost" }, site_list_open(language()), input);
  }
};
function section({ strings }, lessons) {
  const lang = language();
  const wording = new Wording(lang, strings);
  const all = lessons.map((lesson) => ({ lesson, ...loadProgress(lesson.id) }));
  const [done, total] = [all.filter(({ completed }) => completed).length, all.length];
  const suggested = all.findIndex(({ completed }) => !completed);
  const describe = lessons.some(isPuzzle) ? site_puzzles_progress : site_list_progress;
  const summary = create(
    "p",
    { class: "lesson-progress" },
    create("progress", { "aria-hidden": "true", max: String(total), value: String(done) }),
    wording.replacement("progress", { done, total }) ?? describe(lang, { done, total })
  );
  const items = all.map(({ lesson, page, completed, puzzle }, index2) => {
    const unfinished = page > 0 || puzzle ? site_continue(lang) : index2 === suggested ? site_start(lang) : "";
    const marked = { lang: lesson.textLanguage?.(lang) ?? lang };
    const link = create(
      "a",
      { href: lesson.route },
      create("i", { "aria-hidden": "true" }, String(index2 + 1)),
      create("b", marked, lesson.title(lang)),
      create("span", marked, lesson.question(lang)),
      create("small", {}, completed ? wording.replacement("completed") ?? site_completed(lang) : unfinished)
    );
    return create("li", { class: completed ? "completed" : index2 === suggested ? "suggested" : "" }, link);
  });
  return [summary, create("ol", {}, ...items)];
}

// src/site/header.ts
function labels(entry, course) {
  const [lang, entries2] = [language(), course ? sectionOf(course, isPuzzle(entry)) : []];
  const number = entries2.findIndex(({ route: route2 }) => route2 === entry.route) + 1;
  const [next, strings, list3] = [entries2[number], course?.strings, course?.route ?? LEARN];
  const wording = new Wording(lang, strings);
  const back = isPuzzle(entry) && list3 === LEARN ? { label: site_all_puzzles(lang), href: PUZZLES } : { label: site_all_lessons(lang), href: list3 };
  return {
    strings,
    kicker: number > 0 ? wording.text(isPuzzle(entry) ? "puzzle" : "lesson", { number }) : "",
    onward: next ? { label: wording.text(isPuzzle(next) ? "nextPuzzle" : "nextLesson"), href: next.route } : back
  };
}
function shareControls(fragment, about, suffix = () => "") {
  const lang = language();
  if (fragment === null) return [create("small", {}, site_no_link(lang))];
  const note = create("small", { role: "status" }, about);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(location.href.replace(/#.*|$/, fragment + suffix()));
      note.textContent = `${site_copied(lang)} ${about}`;
    } catch {
      report(site_copy_failed(lang));
    }
  };
  return [button3({ class: "loupe-button" }, copy, site_copy_link(lang)), note];
}

// src/site/lesson-screen.ts
var LessonScreen = class {
  name = "lesson";
  element = create("main", { class: "lesson-screen" });
  #lesson;
  #course;
  #workbench;
  #share = create("div", { class: "share" });
  #place = playerHost("site-lesson");
  #player;
  /** The language and layout of the latest update. */
  #version = "";
  constructor(lesson, course, workbench) {
    this.#lesson = lesson;
    this.#course = course;
    this.#workbench = workbench;
  }
  get route() {
    return this.#lesson.route;
  }
  async update() {
    const [lang, stage, { own }] = [language(), layout(), this.#lesson];
    const version = `${lang} ${stage}`;
    if (version === this.#version) return;
    this.#version = version;
    const file = await withProgress(this.element, (onProgress) => this.#lesson.load(lang, stage, onProgress));
    if (version !== this.#version) return;
    if (own) this.#share.replaceChildren(...shareControls(own.link, site_link_about(lang)));
    if (this.#player !== void 0) return this.#player.setFile(file, lang, labels(this.#lesson, this.#course));
    this.#player = this.#createPlayer(file);
    if (own) this.#player.header.append(this.#share);
    this.element.replaceChildren(...warningList(site_warnings(lang), own?.warnings ?? []), this.#place.host);
    this.#player.mount(this.#place.content);
  }
  handleKey(event) {
    return this.#player?.handleKey(event) ?? false;
  }
  focus() {
    this.#player?.element.focus({ preventScroll: true });
  }
  present(isPresenting) {
    this.#place.content.toggleAttribute("data-presenting", isPresenting);
  }
  close() {
    this.#version = "";
    this.#player?.close();
  }
  #createPlayer(file) {
    const { id } = this.#lesson;
    return new LessonPlayer({
      file,
      layout: "page",
      lang: language(),
      start: { page: loadProgress(id).page },
      ...labels(this.#lesson, this.#course),
      engine: (onProgress) => prepareFor([file.source.text], language(), onProgress),
      onTry: (request) => this.#openInWorkbench(request),
      emit: (type) => saveProgress(id, { page: this.#player?.position.page ?? 0, completed: type === "complete" })
    });
  }
  #openInWorkbench(request) {
    const { source, lens } = request.file;
    this.#workbench.request((page) => {
      prepareFor([source.text], language()).then((module) => {
        const file = { ...source, name: this.#lesson.title(language()), text: scenarioOf(module, request) };
        page.openScenario(JSON.stringify(file), lens);
      }).catch(report);
    });
  }
};

// src/puzzle/edits.ts
var INDENT = "  ";
var isNested = (line = "") => line.startsWith(INDENT);
var isSame = (one, other) => one.join("\n") === other.join("\n");
function move(draft, direction) {
  const { program, selected } = draft;
  const [line = "", neighbour] = [program[selected], program[selected + direction]];
  if (opensBlock(line)) return moveBlock(draft, direction);
  const put = (index2, nested) => insert(splice(program, selected, 1), index2, [indented(line, nested)]);
  if (direction > 0 && isNested(line) && !isNested(neighbour)) return put(selected, false);
  if (neighbour === void 0) return void 0;
  if (direction < 0 && !isNested(line) && continuesBlock(neighbour)) return put(selected, true);
  return put(selected + direction, direction < 0 ? isNested(neighbour) : continuesBlock(neighbour));
}
function placements(draft) {
  const all = [draft];
  for (let above = move(draft, -1); above; above = move(above, -1)) all.unshift(above);
  for (let below = move(draft, 1); below; below = move(below, 1)) all.push(below);
  return all;
}
function add({ program, selected }, text2) {
  if (opensBlock(text2) || /^ +(return|requeue)$/.test(program[selected] ?? ""))
    return insert(program, blockEnd(program, selected), [text2]);
  return insert(program, Math.min(selected + 1, program.length), [indented(text2, continuesBlock(program[selected]))]);
}
function remove({ program, selected }) {
  const end = opensBlock(program[selected]) ? blockEnd(program, selected) : selected + 1;
  const kept = program.slice(selected + 1, end).map((line) => indented(line, false));
  const rest = splice(program, selected, end - selected, kept);
  return { program: rest, selected: Math.max(0, Math.min(selected, rest.length - 1)) };
}
function rewrite({ program, selected }, text2) {
  return { program: splice(program, selected, 1, [indented(text2, isNested(program[selected]))]), selected };
}
function moveBlock({ program, selected }, direction) {
  const block = program.slice(selected, blockEnd(program, selected));
  const rest = splice(program, selected, block.length);
  if (selected === (direction < 0 ? 0 : rest.length)) return void 0;
  let index2 = selected + direction;
  while (isNested(rest[index2])) index2 += direction;
  return insert(rest, index2, block);
}
function blockEnd(program, index2) {
  const end = program.findIndex((line, other) => other > index2 && !isNested(line));
  return end < 0 ? program.length : end;
}
var opensBlock = (line = "") => line.endsWith(":");
var continuesBlock = (line = "") => opensBlock(line) || isNested(line);
var indented = (line, nested) => (nested ? INDENT : "") + line.trimStart();
var insert = (program, index2, lines) => ({
  program: splice(program, index2, 0, lines),
  selected: index2
});
var splice = (program, start, count, lines = []) => [
  ...program.slice(0, start),
  ...lines,
  ...program.slice(start + count)
];

// src/puzzle/attempt.ts
var MAX_UNDOS = 200;
var Attempt = class {
  program;
  selected = 0;
  moves;
  #history = [];
  constructor(program, moves) {
    this.program = program;
    this.moves = moves;
  }
  get canUndoEdit() {
    return this.#history.length > 0;
  }
  /** Clears the moves, because they may be impossible in another program. Returns whether the program changed. */
  edit({ program, selected }) {
    if (isSame(program, this.program)) return false;
    this.#history.push({ program: this.program, selected: this.selected, moves: this.moves });
    if (this.#history.length > MAX_UNDOS) this.#history.shift();
    Object.assign(this, { program, selected, moves: [] });
    return true;
  }
  /** Also restores the moves that the edit cleared. */
  undoEdit() {
    Object.assign(this, this.#history.pop());
  }
};

// src/puzzle/break-phase.ts
var SLOTS = { run: 0, deliver: 1, act: 2, collect: 2, overtake: 3, crash: 3, fail: 3 };
var BreakPhase = class {
  #context;
  #onFix;
  #turn;
  #shortest;
  #hinting = new AbortController();
  constructor(context, onFix) {
    const { puzzle, attempt, view, signal } = context;
    this.#context = context;
    this.#onFix = onFix;
    view.listing.show(puzzle.describe(attempt.program));
    this.#show(false);
    void puzzle.search({ program: attempt.program, forGoal: true, signal }).then((verdict) => {
      this.#shortest = verdict;
      if (verdict) this.#showScore();
    });
  }
  async hint() {
    const { lang, puzzle, attempt, view } = this.#context;
    if (this.#turn.outcome === "broken") return view.dock.say(puzzle_hint_done(lang));
    this.#hinting.abort();
    this.#hinting = new AbortController();
    const signal = AbortSignal.any([this.#context.signal, this.#hinting.signal]);
    const { program, moves } = attempt;
    const isOpen = this.#offers.length > 0;
    const verdict = isOpen ? await puzzle.search({ program, moves, forGoal: true, signal }) : void 0;
    if (isOpen && !verdict) return;
    const [move2, label] = this.#offers.find(([offered]) => offered === verdict?.moves[0]) ?? [];
    if (verdict?.result === "tooLarge") return view.dock.say(verdict.message);
    if (label) view.dock.say(puzzle_hint_move(lang, { move: label, count: verdict?.moves.length ?? 0 }));
    else if (moves.length === 0 || this.#shortest?.result === "holds")
      return view.dock.say(puzzle_hint_none(lang));
    else view.dock.say(puzzle_hint_undo(lang));
    this.#offer(move2 ?? "undo");
    view.dock.focus();
  }
  get #offers() {
    const { puzzle, attempt } = this.#context;
    return attempt.moves.length < puzzle.level.maxMoves ? this.#turn.offers : [];
  }
  #play(moves) {
    const { attempt, view, onChange } = this.#context;
    const isForward = moves.length > attempt.moves.length;
    this.#hinting.abort();
    attempt.moves = moves;
    this.#show(isForward);
    if (isForward && moves.length === 1) view.reveal(view.scene.element);
    onChange();
  }
  #show(animates) {
    const { attempt, view } = this.#context;
    const turn2 = view.scene.show(attempt.program, attempt.moves, animates);
    this.#turn = turn2;
    view.element.dataset.outcome = turn2.outcome;
    view.goal.textContent = turn2.goal;
    view.mark(attempt.program, turn2.next, turn2.next);
    const result = this.#result();
    view.dock.say(...result ? [create("b", {}, result), " "] : [], turn2.caption);
    this.#showScore();
    this.#offer();
  }
  #result() {
    const { lang, puzzle } = this.#context;
    return {
      broken: puzzle_broken(lang),
      other: puzzle_other(lang),
      ended: puzzle_ended(lang),
      open: this.#offers.length > 0 ? void 0 : puzzle_move_limit(lang, { moves: puzzle.level.maxMoves })
    }[this.#turn.outcome];
  }
  #showScore() {
    const { lang, attempt, view } = this.#context;
    const shortest = this.#shortest?.result === "fails" ? this.#shortest.moves.length : void 0;
    view.bar.replaceChildren(
      create("span", { class: "count-moves" }, puzzle_moves(lang, { count: attempt.moves.length })),
      shortest === void 0 ? "" : create("span", { class: "par" }, puzzle_shortest(lang, { count: shortest }))
    );
  }
  #offer(hinted) {
    const { lang, attempt, view } = this.#context;
    const [{ moves }, offers, isBroken] = [attempt, this.#offers, this.#turn.outcome === "broken"];
    const slots = [void 0, void 0, void 0, void 0];
    const className = (name) => name === hinted ? `${name} hinted` : name;
    const displaced = [];
    for (const [index2, [move2, label]] of offers.entries()) {
      const run2 = () => this.#play([...moves, move2]);
      const action = { label, run: run2, className: className(move2), quiet: hinted ? move2 !== hinted : index2 > 0 };
      if (slots[SLOTS[move2]]) displaced.push(action);
      else slots[SLOTS[move2]] = action;
    }
    for (const action of displaced) slots[slots.lastIndexOf(void 0)] = action;
    if (isBroken) slots[0] = { label: puzzle_to_fix(lang), run: this.#onFix, className: "to-fix" };
    else {
      slots[0] ??= { label: puzzle_no_line(lang), quiet: true };
      slots[1] ??= { label: puzzle_no_event(lang), quiet: true };
    }
    if (offers.length === 0 && moves.length > 0) {
      slots[3] = { label: puzzle_restart(lang), run: () => this.#play([]), className: "start", quiet: true };
    }
    const run = moves.length > 0 ? () => this.#play(moves.slice(0, -1)) : void 0;
    const isMain = run && (hinted === "undo" || offers.length === 0 && !isBroken);
    view.dock.offer([
      ...slots,
      { label: player_undo(lang), run, className: className("undo"), quiet: !isMain }
    ]);
  }
};

// src/puzzle/dialogs.ts
function showGo(parent, lang, code) {
  const note = create("p", { class: "note" }, puzzle_go_note(lang));
  showDialog(
    parent,
    lang,
    puzzle_go_title(lang),
    note,
    create("pre", { tabindex: "0", translate: "no" }, code)
  );
}
function showPalette(parent, lang, palette, selected, onChoose) {
  const choices = palette.map((line) => {
    const choice = button2("", create("code", { translate: "no" }, line.text), () => {
      dialog.close();
      onChoose(line);
    });
    choice.append(" ", create("span", { class: "note" }, line.about));
    return choice;
  });
  const list3 = create("div", { class: "palette" }, ...choices);
  list3.addEventListener("keydown", (event) => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!step) return;
    event.preventDefault();
    choices[choices.indexOf(event.target) + step]?.focus();
  });
  const dialog = showDialog(parent, lang, puzzle_add_after(lang, { number: selected + 1 }), list3);
  choices[0]?.focus();
}
function showDialog(parent, lang, title, ...content) {
  const close = button2("", puzzle_close(lang), () => dialog.close());
  const head = create("div", { class: "dialog-head" }, create("b", {}, title), close);
  const dialog = create("dialog", { "aria-label": title, closedby: "any" }, head, ...content);
  dialog.addEventListener("close", () => dialog.remove());
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  parent.append(dialog);
  dialog.showModal();
  return dialog;
}

// src/slices.ts
var SLICE_MS = 12;
var MAX_BUDGET = 2048;
async function inSlices(work, { signal, onProgress }, progress) {
  signal?.throwIfAborted();
  let budget = 64;
  for (; ; ) {
    const end = performance.now() + SLICE_MS;
    let done = false;
    let before = performance.now();
    while (!done && before < end) {
      const result = work(budget);
      if (typeof result !== "boolean") {
        await abortable(result, signal);
        before = performance.now();
        continue;
      }
      done = result;
      const now = performance.now();
      const took = Math.max(now - before, 0.01);
      budget = Math.min(Math.max(Math.round(budget * Math.min(Math.max(SLICE_MS / 4 / took, 0.25), 4)), 1), MAX_BUDGET);
      before = now;
    }
    onProgress?.(progress());
    if (done) {
      return;
    }
    await turn();
    signal?.throwIfAborted();
  }
}
function abortable(promise, signal) {
  if (signal === void 0) {
    return promise;
  }
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    signal.addEventListener("abort", abort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
    signal.throwIfAborted();
  });
}
function turn() {
  const { setImmediate } = globalThis;
  return new Promise((resolve) => {
    if (setImmediate !== void 0) {
      setImmediate(resolve);
      return;
    }
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(void 0);
  });
}

// src/puzzle/engine.ts
var json = JSON.stringify;
var Puzzle = class {
  level;
  #handle;
  constructor(engine, { name, text: text2 }, lang) {
    this.#handle = new engine.PuzzleHandle(name, text2, lang);
    this.level = JSON.parse(this.#handle.level());
  }
  describe(program) {
    return JSON.parse(this.#handle.describe(json(program)));
  }
  play(program, moves, layout2) {
    return JSON.parse(this.#handle.play(json(program), json(moves), json(layout2)));
  }
  go(program) {
    return this.#handle.go(json(program));
  }
  /** Searches in slices. The result is `undefined` if the search was cancelled. */
  async search({ program, moves = [], forGoal = false, signal, onProgress }) {
    const search = this.#handle.search(json(program), json(moves), forGoal);
    let verdict;
    const advance = () => {
      verdict = search.advance();
      return verdict !== void 0;
    };
    try {
      await inSlices(advance, { signal, onProgress: () => onProgress?.(search.states()) }, () => ({
        phase: "running"
      }));
    } catch (error) {
      if (!signal.aborted) reportError(error);
    } finally {
      search.free();
    }
    return verdict === void 0 || signal.aborted ? void 0 : JSON.parse(verdict);
  }
  close() {
    this.#handle.free();
  }
};

// src/puzzle/dock.ts
var SLOTS2 = 5;
var LINK_SLOT = 2;
var Dock = class {
  element;
  /** Repeats the marked line where the program can be out of sight. */
  line = create("p", { class: "marked-line", "aria-hidden": "true" });
  #caption = create("p", { class: "caption", part: "caption", "aria-live": "polite", "aria-atomic": "true" });
  #buttons = Array.from({ length: SLOTS2 }, (_, slot) => button2("", "", () => this.activate(slot)));
  #link = create("a", {});
  #actions = [];
  constructor() {
    for (const [slot, element] of this.#buttons.entries()) element.dataset.slot = String(slot);
    this.#link.dataset.slot = String(LINK_SLOT);
    this.#link.addEventListener("click", () => this.activate(LINK_SLOT));
    const controls = create("div", { class: "slots" }, ...this.#buttons);
    this.#buttons[LINK_SLOT]?.after(this.#link);
    this.element = create("div", { class: "dock" }, this.line, this.#caption, controls);
  }
  say(...content) {
    this.#caption.replaceChildren(...content);
  }
  /** An action without `run` or `href` is disabled, and one that is not `quiet` is the main button. */
  offer(actions) {
    const focused = this.element.querySelector(":focus");
    this.#actions = actions;
    this.#link.hidden = true;
    this.#buttons.forEach((slotButton, slot) => {
      const action = actions[slot];
      slotButton.hidden = !action || !!action.href;
      slotButton.className = "";
      if (!action) return;
      const element = action.href ? this.#link : slotButton;
      element.hidden = false;
      element.className = `loupe-button ${action.quiet ? "" : "next"} ${action.className ?? ""}`;
      element.replaceChildren(action.label);
      setAttributes(element, action.href ? { href: action.href } : { "aria-disabled": !action.run });
    });
    if (focused?.hidden) this.focus();
  }
  activate(slot) {
    this.#actions[slot]?.run?.();
  }
  undo() {
    this.activate(SLOTS2 - 1);
  }
  /** Focuses the main button. */
  focus() {
    const find = (selector) => this.element.querySelector(`${selector}:not([hidden])`);
    (find(".next") ?? find("button"))?.focus({ preventScroll: true });
  }
};

// src/puzzle/drag.ts
var SLOP_PX = 5;
var INDENT_PX = 24;
function drag(start, { listing, draft, signal, onPreview, onDrop }) {
  const list3 = listing.element;
  const listY = (clientY) => clientY - list3.getBoundingClientRect().top + list3.scrollTop;
  const [places, tops, startY] = [placements(draft), listing.rows.map((row) => row.offsetTop), listY(start.clientY)];
  const nested = ({ program, selected }) => isNested(program[selected]);
  const ended = new AbortController();
  const options = { signal: AbortSignal.any([signal, ended.signal]) };
  let current;
  const follow = ({ pointerId, clientX, clientY }) => {
    const [dx, dy] = [clientX - start.clientX, listY(clientY) - startY];
    if (pointerId !== start.pointerId || !current && Math.hypot(dx, dy) < SLOP_PX) return;
    list3.setPointerCapture(pointerId);
    list3.classList.add("dragging");
    const top = (tops[draft.selected] ?? 0) + dy;
    const wantsNested = Math.abs(dx) < INDENT_PX ? nested(draft) : dx > 0;
    const cost = (place2) => Math.abs((tops[place2.selected] ?? 0) - top) + Number(nested(place2) !== wantsNested);
    const nearest = places.reduce((best, place2) => cost(place2) < cost(best) ? place2 : best);
    if (nearest !== (current ?? draft)) onPreview(nearest);
    current = nearest;
  };
  const end = ({ pointerId, type }) => {
    if (pointerId !== start.pointerId) return;
    ended.abort();
    list3.classList.remove("dragging");
    if (current) onDrop(type === "pointerup" ? current : draft);
  };
  addEventListener("pointermove", follow, options);
  addEventListener("pointerup", end, options);
  addEventListener("pointercancel", end, options);
}

// src/puzzle/editor.ts
var Editor = class {
  #options;
  /** Each tool with the result of using it. */
  #tools;
  constructor(options) {
    const { lang, view, attempt, signal } = options;
    this.#options = options;
    const tool = (name, label, keys, result) => {
      const element = button2(`icon ${name}`, "", () => this.#apply(result()));
      setAttributes(element, { "aria-label": label, "aria-keyshortcuts": keys, title: `${label} (${keys})` });
      return [element, result];
    };
    this.#tools = [
      tool("up", puzzle_move_up(lang), "Shift+ArrowUp", () => move(attempt, -1)),
      tool("down", puzzle_move_down(lang), "Shift+ArrowDown", () => move(attempt, 1)),
      tool("remove", puzzle_remove(lang), "Delete", () => this.#withoutLine())
    ];
    const adder = button2("add", puzzle_add(lang), () => this.#add());
    adder.hidden = options.puzzle.level.palette.length === 0;
    view.bar.replaceChildren(create("div", { class: "line-tools" }, ...this.#tools.map(([element]) => element), adder));
    const list3 = view.listing.element;
    list3.addEventListener("focusin", ({ target }) => this.#select(view.listing.indexOf(target)), { signal });
    list3.addEventListener("pointerdown", (event) => this.#onPointerDown(event), { signal });
    list3.addEventListener("touchstart", preventFling, { signal, passive: false });
    list3.addEventListener("click", ({ target }) => this.#onClick(target), { signal });
    list3.addEventListener("keydown", (event) => this.#onKey(event), { signal });
    list3.addEventListener("change", ({ target }) => this.#onChange(target), { signal });
  }
  /** Shows the learner's program, or the preview of a drag. */
  show({ program, selected } = this.#options.attempt) {
    const { view, puzzle } = this.#options;
    view.listing.showEditable(puzzle.describe(program), selected);
    this.#enableTools();
  }
  /** What the selected line does. */
  get about() {
    const { puzzle, attempt } = this.#options;
    return puzzle.describe(attempt.program)[attempt.selected]?.about ?? "";
  }
  #apply(draft) {
    if (draft) this.#options.onEdit(draft);
  }
  /** The last line stays, so that there is always a selection. */
  #withoutLine() {
    const { attempt } = this.#options;
    return attempt.program.length > 1 ? remove(attempt) : void 0;
  }
  #enableTools() {
    for (const [element, result] of this.#tools) element.ariaDisabled = String(!result());
  }
  #select(index2) {
    const { view, attempt, onExplain } = this.#options;
    if (index2 < 0 || view.listing.element.classList.contains("dragging")) return;
    attempt.selected = index2;
    view.listing.select(index2);
    this.#enableTools();
    onExplain(this.about);
  }
  #add() {
    const { lang, view, puzzle, attempt, onExplain } = this.#options;
    const { palette, maxLines } = puzzle.level;
    if (attempt.program.length >= maxLines) {
      onExplain(puzzle_too_long(lang, { lines: maxLines }));
      return;
    }
    showPalette(view.element, lang, palette, attempt.selected, ({ text: text2 }) => {
      this.#apply(add(attempt, text2));
      view.listing.focus(attempt.selected);
    });
  }
  #onChange(select) {
    const { view, attempt } = this.#options;
    this.#apply(rewrite({ program: attempt.program, selected: view.listing.indexOf(select) }, select.value));
  }
  #onClick(target) {
    const { listing } = this.#options.view;
    if (!target.closest("select")) listing.focus(listing.indexOf(target));
  }
  #onPointerDown(event) {
    const { view, attempt, signal } = this.#options;
    const [{ listing }, target] = [view, event.target];
    const index2 = listing.indexOf(target);
    if (index2 < 0 || event.button !== 0 || !event.isPrimary || target.closest("select")) return;
    if (event.pointerType === "touch" && !target.matches("button")) return;
    this.#select(index2);
    drag(event, {
      listing,
      signal,
      draft: { program: attempt.program, selected: index2 },
      onPreview: (draft) => this.show(draft),
      onDrop: (draft) => {
        this.#apply(draft);
        listing.focus(attempt.selected);
      }
    });
  }
  #onKey(event) {
    const { view, attempt } = this.#options;
    const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!event.target.matches("button") || event.ctrlKey || event.metaKey) return;
    if (direction && (event.shiftKey || event.altKey)) this.#apply(move(attempt, direction));
    else if (direction) view.listing.focus(attempt.selected + direction);
    else if (event.key === "Delete" || event.key === "Backspace") this.#apply(this.#withoutLine());
    else return;
    event.preventDefault();
  }
};
function preventFling(event) {
  if (event.target.matches("button")) event.preventDefault();
}

// src/puzzle/replay.ts
var MOVE_MS = 600;
var CHARACTER_MS2 = { en: 30, zh: 60 };
var Replay = class {
  #context;
  #moves;
  #onUpdate;
  #played = 0;
  #isPlaying = false;
  #timer;
  /** `onUpdate` is called when `controls` has changed. */
  constructor(context, moves, onUpdate) {
    this.#context = context;
    this.#moves = moves;
    this.#onUpdate = onUpdate;
  }
  /** Back, Play or Pause, and Next. */
  get controls() {
    const { lang } = this.#context;
    const stepper = (direction) => this.#canStep(direction) ? () => this.step(direction) : void 0;
    const toggle = this.#isPlaying ? { label: player_pause(lang), run: () => this.pause() } : { label: player_play(lang), run: () => this.#play() };
    const controls = [
      { label: player_back(lang), run: stepper(-1) },
      toggle,
      { label: player_next(lang), run: stepper(1) }
    ];
    return this.#moves.length > 0 ? controls.map((control) => ({ ...control, quiet: true })) : [];
  }
  start() {
    this.#isPlaying = !prefersReducedMotion();
    this.#seek(0);
  }
  step(direction) {
    this.pause();
    if (this.#canStep(direction)) this.#seek(this.#played + direction);
  }
  pause() {
    this.close();
    this.#onUpdate();
  }
  close() {
    clearTimeout(this.#timer);
    this.#isPlaying = false;
  }
  #canStep(direction) {
    return this.#played !== (direction < 0 ? 0 : this.#moves.length);
  }
  #play() {
    this.#isPlaying = true;
    this.#seek(this.#canStep(1) ? this.#played + 1 : 0);
  }
  #seek(played) {
    const { lang, attempt, view } = this.#context;
    const count = this.#moves.length;
    const turn2 = view.scene.show(attempt.program, this.#moves.slice(0, played), played > this.#played);
    this.#played = played;
    view.mark(attempt.program, turn2.next, turn2.last);
    const caption = played === 0 && count > 0 ? puzzle_replay(lang) : turn2.caption;
    const position = puzzle_replay_position(lang, { number: played, count });
    view.dock.say(...played > 0 ? [create("b", {}, position), " "] : [], caption);
    this.#isPlaying &&= played < count;
    if (this.#isPlaying) {
      const readingMs = caption.length * CHARACTER_MS2[lang === "en" ? "en" : "zh"];
      const motionMs = turn2.clip.keyframes.reduce((sum, { millis }) => sum + millis, 0);
      this.#timer = window.setTimeout(() => this.#seek(played + 1), MOVE_MS + Math.max(readingMs, motionMs));
    }
    this.#onUpdate();
  }
};

// src/puzzle/fix-phase.ts
var FixPhase = class {
  #options;
  #editor;
  #checking;
  #verdict;
  #replay;
  constructor(options) {
    const { lang, attempt, view, signal } = options;
    this.#options = options;
    this.#editor = new Editor({
      ...options,
      onEdit: (draft) => attempt.edit(draft) ? this.#onEdited() : this.#editor.show(),
      onExplain: (text2) => {
        this.#replay?.pause();
        if (!this.#checking) view.dock.say(text2);
      }
    });
    signal.addEventListener("abort", () => this.#stop());
    this.#editor.show();
    this.#showUnchecked(puzzle_fix_start(lang));
  }
  hint() {
    const { lang, puzzle, view } = this.#options;
    const text2 = puzzle.level.hint ? richText(puzzle.level.hint) : new Text(puzzle_hint_check(lang));
    view.hint.replaceChildren(...view.hint.firstChild ? [] : [feedback("neutral", void 0, text2)]);
    view.reveal(view.hint);
  }
  step(direction) {
    this.#replay?.step(direction);
    return this.#replay !== void 0;
  }
  #stop() {
    this.#checking?.abort();
    this.#replay?.close();
    this.#checking = this.#replay = this.#verdict = void 0;
  }
  #onEdited() {
    this.#stop();
    this.#editor.show();
    this.#showUnchecked(this.#editor.about);
    this.#options.onChange();
  }
  /** Until the first edit, the picture keeps the state that the learner reached in Break it. */
  #showUnchecked(...caption) {
    const { attempt, view } = this.#options;
    view.showVerdict(void 0);
    view.scene.show(attempt.program, attempt.moves);
    view.mark(attempt.program, null, null);
    view.dock.say(...caption);
    this.#offer();
  }
  async #check() {
    const { lang, puzzle, attempt, view, onComplete } = this.#options;
    this.#stop();
    this.#checking = new AbortController();
    const count = create("span", { class: "states", "aria-hidden": "true" });
    this.#showUnchecked(puzzle_checking(lang), " ", count);
    const onProgress = (states) => {
      count.textContent = puzzle_states(lang, { count: states.toLocaleString(lang) });
    };
    const verdict = await puzzle.search({ program: attempt.program, signal: this.#checking.signal, onProgress });
    if (!verdict) return;
    [this.#checking, this.#verdict] = [void 0, verdict];
    view.showVerdict(verdict);
    if (verdict.result === "fails") {
      this.#replay = new Replay(this.#options, verdict.moves, () => this.#offer());
      this.#replay.start();
    } else {
      view.dock.say(verdict.result === "holds" ? puzzle_holds_next(lang) : puzzle_fix_start(lang));
      this.#offer();
    }
    view.reveal(verdict.result === "fails" ? view.scene.element : view.verdict);
    if (verdict.result === "holds") onComplete();
  }
  #offer() {
    const { lang, attempt, view, onward } = this.#options;
    const holds = this.#verdict?.result === "holds";
    const cancel = () => {
      this.#stop();
      this.#showUnchecked(puzzle_cancelled(lang));
    };
    const undo = () => {
      attempt.undoEdit();
      this.#onEdited();
    };
    const slots = [
      this.#checking ? { label: puzzle_cancel(lang), run: cancel, quiet: true } : { label: player_check(lang), run: () => void this.#check(), quiet: holds },
      ...this.#replay?.controls ?? []
    ];
    if (holds) slots[LINK_SLOT] = onward;
    slots[4] = { label: player_undo(lang), run: attempt.canUndoEdit ? undo : void 0, quiet: true };
    view.dock.offer(slots);
  }
};

// src/puzzle/scene.ts
var STACKED_WIDTH = 600;
var DEFAULT_LAYOUT = { width: 800, height: 400 };
var BASE_FONT_PX = 15;
var Scene = class {
  element;
  #puzzle;
  #picture = new Picture();
  #resized = new ResizeObserver(() => requestAnimationFrame(() => this.refit()));
  #layout = DEFAULT_LAYOUT;
  #shown;
  constructor(puzzle, label) {
    this.#puzzle = puzzle;
    this.element = create("div", { class: "places", role: "group", "aria-label": label }, this.#picture.element);
    this.#resized.observe(this.element);
  }
  /** Shows the state after `moves`. With `animates`, it plays the motion of the last one. */
  show(program, moves, animates = false) {
    this.#layout = this.#measure();
    this.#shown = [program, moves];
    const turn2 = this.#puzzle.play(program, moves, this.#layout);
    this.#picture.play(animates ? turn2.clip : { ...turn2.clip, keyframes: blendTo(turn2.clip.keyframes) });
    return turn2;
  }
  refit() {
    const { width, height } = this.#measure();
    const fits = width === this.#layout.width && (width < STACKED_WIDTH || height === this.#layout.height);
    if (fits || !this.#shown) return;
    this.show(...this.#shown);
    this.#picture.stop();
  }
  close() {
    this.#shown = void 0;
    this.#resized.disconnect();
    this.#picture.stop();
  }
  #measure() {
    const { clientWidth, clientHeight } = this.element;
    if (clientWidth === 0) return this.#layout;
    const textScale = Number.parseFloat(getComputedStyle(this.element).fontSize) / BASE_FONT_PX;
    const scale = Math.max(1, Math.min(textScale, clientWidth / (STACKED_WIDTH + 1)));
    return { width: Math.floor(clientWidth / scale), height: Math.max(Math.floor(clientHeight / scale), 240) };
  }
};

// src/puzzle/listing.ts
var Listing = class {
  element = create("ol", { class: "listing", translate: "no" });
  #lang;
  constructor(lang, heading) {
    this.#lang = lang;
    this.element.ariaLabel = heading;
  }
  get rows() {
    return [...this.element.children];
  }
  /** The index of the line that holds an element, or -1. */
  indexOf(target) {
    return this.rows.findIndex((row) => row.contains(target));
  }
  show(lines) {
    const row = (line, index2) => this.#row(line, create("span", { class: "number" }, String(index2 + 1)), [line.text]);
    this.element.replaceChildren(...lines.map(row));
    this.element.tabIndex = 0;
  }
  /** Gives each line a handle, and each argument a `select`. The focus follows the selected line. */
  showEditable(lines, selected) {
    const controls = (row2) => [
      ...row2?.querySelectorAll("button, select") ?? []
    ];
    const focused = this.element.querySelector(":focus");
    const place2 = focused ? controls(focused.closest("li")).indexOf(focused) : -1;
    const row = (line, index2) => {
      const name = line.nested ? puzzle_line_nested : puzzle_line;
      const label = name(this.#lang, { number: index2 + 1, text: line.text });
      const handle = create("button", { type: "button", class: "number", "aria-label": label }, String(index2 + 1));
      return this.#row(
        line,
        handle,
        line.parts.map((part) => this.#part(part, index2))
      );
    };
    this.element.replaceChildren(...lines.map(row));
    this.element.removeAttribute("tabindex");
    this.select(selected);
    controls(this.rows[selected])[place2]?.focus({ preventScroll: true });
    this.#reveal(selected);
  }
  /** Only the controls of the selected line are tab stops. */
  select(selected) {
    for (const [index2, row] of this.rows.entries()) {
      row.classList.toggle("selected", index2 === selected);
      row.querySelector("button")?.setAttribute("aria-pressed", String(index2 === selected));
      for (const control of row.querySelectorAll("button, select")) {
        control.tabIndex = index2 === selected ? 0 : -1;
      }
    }
  }
  focus(index2) {
    this.rows[index2]?.querySelector("button")?.focus();
  }
  /** Marks the line that runs next, and highlights a line. */
  mark(next, highlighted) {
    for (const [index2, row] of this.rows.entries()) {
      row.ariaCurrent = index2 === next ? "step" : null;
      row.classList.toggle("highlighted", index2 === highlighted);
    }
    this.#reveal(highlighted ?? -1);
  }
  /** Scrolls the list, but not the page. */
  #reveal(index2) {
    const [list3, row] = [this.element, this.rows[index2]];
    if (!row) return;
    const lowest = row.offsetTop + row.offsetHeight - list3.clientHeight;
    list3.scrollTop = Math.max(lowest, Math.min(list3.scrollTop, row.offsetTop));
  }
  #row({ nested, about }, number, text2) {
    return create(
      "li",
      { class: nested ? "nested" : "", title: about },
      number,
      create("span", { class: "text" }, ...text2)
    );
  }
  /** A transparent `select` covers the text, which gives the argument its width. Its values are whole lines. */
  #part({ text: text2, options }, index2) {
    if (options.length < 2) return text2;
    const label = puzzle_argument(this.#lang, { number: index2 + 1 });
    const choices = options.map(([value, line]) => new Option(value, line, value === text2, value === text2));
    const select = create("select", { "aria-label": label }, ...choices);
    return create("span", { class: "argument" }, create("span", { "aria-hidden": "true" }, text2), select);
  }
};

// src/puzzle/view.ts
var View2 = class {
  element;
  titles;
  listing;
  scene;
  dock = new Dock();
  /** The goal of Break it. */
  goal = create("p", { class: "goal" });
  /** Holds the count of moves, or the tools for the selected line. */
  bar = create("div", { class: "bar" });
  hint = create("div", { role: "status" });
  verdict = create("div", { class: "verdict", role: "status" });
  reset;
  #tabs;
  #lang;
  #level;
  constructor({ lang, puzzle, isPage, kicker, header, onPhase, onHint, onGo, onReset }) {
    const { level } = puzzle;
    this.#lang = lang;
    this.#level = level;
    this.listing = new Listing(lang, level.heading);
    this.scene = new Scene(puzzle, player_picture(lang));
    const title = create(isPage ? "h1" : "p", { class: "title" }, kicker ? `${kicker} · ` : "", richText(level.title));
    this.titles = create("div", { class: "titles" }, title);
    this.reset = button2("", puzzle_reset(lang), onReset);
    this.#tabs = {
      break: button2("", puzzle_break(lang), () => onPhase("break")),
      fix: button2("", puzzle_fix(lang), () => onPhase("fix"))
    };
    const task = (phase, goal2, text2) => create("div", { "data-task": phase }, goal2, create("p", { class: "note" }, text2));
    const side = create(
      "div",
      { class: "side" },
      create(
        "div",
        { class: "phases", role: "group", "aria-label": puzzle_phases(lang) },
        ...Object.values(this.#tabs)
      ),
      create(
        "div",
        { class: "tasks" },
        task("break", this.goal, level.story ? richText(level.story) : ""),
        task("fix", create("p", { class: "goal" }, puzzle_fix_goal(lang)), puzzle_fix_how(lang))
      ),
      create(
        "div",
        { class: "program" },
        create("div", { class: "program-head" }, create("span", { translate: "no" }, level.heading), this.bar),
        this.listing.element
      ),
      create(
        "div",
        { class: "helpers" },
        button2("", player_hint(lang), onHint),
        button2("", puzzle_go(lang), onGo),
        this.reset
      )
    );
    const stage = create("div", { class: "stage" }, this.hint, this.verdict, this.scene.element);
    this.element = create("div", { class: "board" }, header, side, stage, this.dock.element);
  }
  /** Selects a tab, and clears what the other phase showed. */
  showPhase(phase) {
    for (const [name, tab] of Object.entries(this.#tabs)) tab.ariaPressed = String(name === phase);
    this.element.dataset.phase = phase;
    delete this.element.dataset.outcome;
    this.hint.replaceChildren();
    this.showVerdict(void 0);
  }
  mark(program, next, highlighted) {
    this.listing.mark(next, highlighted);
    this.dock.line.textContent = highlighted === null ? "" : `${highlighted + 1}  ${program[highlighted]?.trim()}`;
  }
  showVerdict(verdict) {
    if (this.verdict.matches(":focus-within")) this.dock.focus();
    if (verdict?.result === "holds") this.hint.replaceChildren();
    this.element.dataset.verdict = verdict?.result ?? "";
    this.verdict.replaceChildren(...verdict ? this.#describe(verdict) : []);
  }
  /** Scrolls a part of the stage out from under the dock, in the layouts that stack it below the program. */
  reveal(element) {
    const covered = element.getBoundingClientRect().bottom - this.dock.element.getBoundingClientRect().top;
    element.style.scrollMarginBottom = `${this.dock.element.offsetHeight}px`;
    if (covered > 0) element.scrollIntoView({ block: "nearest" });
  }
  revealProgram() {
    this.#tabs.break.scrollIntoView({ block: "nearest" });
  }
  #describe({ result, message }) {
    const [lang, { rule, bounds: bounds2 }] = [this.#lang, this.#level];
    if (result === "tooLarge") return [feedback("neutral", void 0, new Text(message))];
    if (result === "fails") return [feedback("wrong", new Text(puzzle_fails(lang)), new Text(message))];
    const box = feedback("right", new Text(puzzle_holds(lang)), new Text(message));
    const list3 = create("ul", {}, ...bounds2.map((bound) => create("li", {}, bound)));
    box.append(create("details", {}, create("summary", {}, puzzle_bounds(lang)), list3));
    if (!rule) return [box];
    const heading = create("p", { class: "kind" }, puzzle_rule(lang));
    return [box, create("div", { class: "rule" }, heading, create("p", {}, richText(rule)))];
  }
};

// src/puzzle/player.ts
var PuzzlePlayer = class {
  element;
  /** The title row. Controls that are appended to it stay there. */
  header = create("div", { class: "head" });
  #attempt;
  #options;
  #puzzle;
  #view;
  #phase;
  #phaseName;
  #phaseEnd = new AbortController();
  #isClosed = false;
  /** Throws if the file or `start` is invalid. */
  constructor(options) {
    const { engine, source, lang, layout: layout2, start } = options;
    this.#options = options;
    this.#puzzle = new Puzzle(engine, source, lang);
    this.#attempt = new Attempt(start?.program ?? this.#puzzle.level.program, start?.moves ?? []);
    this.#phaseName = start?.phase === "fix" ? "fix" : "break";
    try {
      this.#puzzle.play(this.#attempt.program, this.#attempt.moves, DEFAULT_LAYOUT);
    } catch (error) {
      this.#puzzle.close();
      throw error;
    }
    this.element = create("div", {
      class: "loupe-player puzzle",
      part: "puzzle",
      "data-layout": layout2,
      tabindex: "-1"
    });
    this.element.addEventListener("keydown", (event) => this.handleKey(event));
    this.#build();
  }
  get state() {
    return { phase: this.#phaseName, program: [...this.#attempt.program], moves: [...this.#attempt.moves] };
  }
  /** Appends the player and draws it at once. Otherwise it draws itself after the browser has given it a size. */
  mount(parent) {
    parent.append(this.element);
    this.#view.scene.refit();
  }
  /** Keeps the program and the moves. */
  setLanguage(lang, labels2 = {}) {
    const puzzle = new Puzzle(this.#options.engine, this.#options.source, lang);
    this.#release();
    this.#options = { ...this.#options, ...labels2, lang };
    this.#puzzle = puzzle;
    this.#keepingFocus(() => this.#build());
  }
  /** Handles Undo and the keys that step through a replay. Returns whether the event was one of them. */
  handleKey(event) {
    const { key: key2, altKey, shiftKey, defaultPrevented } = event;
    const target = event.composedPath()[0];
    const direction = { ArrowLeft: -1, ArrowRight: 1 }[key2];
    if (defaultPrevented || altKey || shiftKey || target.matches?.("input, textarea")) return false;
    if (event.ctrlKey || event.metaKey) {
      if (key2 !== "z") return false;
      this.#view.dock.undo();
    } else if (!direction || target.matches?.("select") || !this.#phase.step?.(direction)) {
      return false;
    }
    event.preventDefault();
    return true;
  }
  close() {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.element.remove();
    this.#release();
  }
  get #lang() {
    return /^zh/i.test(this.#options.lang) ? "zh-Hans" : "en";
  }
  #release() {
    this.#phaseEnd.abort();
    this.#view.scene.close();
    this.#view.titles.remove();
    this.#puzzle.close();
  }
  #build() {
    const [lang, puzzle, attempt] = [this.#lang, this.#puzzle, this.#attempt];
    this.#view = new View2({
      lang,
      puzzle,
      isPage: this.#options.layout === "page",
      kicker: this.#options.kicker,
      header: this.header,
      onPhase: (phase) => phase === this.#phaseName || this.#switchTo(phase),
      onHint: () => this.#phase.hint(),
      onGo: () => showGo(this.#view.element, lang, puzzle.go(attempt.program)),
      onReset: () => {
        attempt.edit({ program: puzzle.level.program, selected: 0 });
        this.#switchTo(this.#phaseName);
      }
    });
    this.header.prepend(this.#view.titles);
    this.element.lang = lang;
    this.element.replaceChildren(this.#view.element);
    this.#startPhase();
  }
  #switchTo(phase) {
    this.#phaseName = phase;
    this.#keepingFocus(() => this.#startPhase());
    this.#view.revealProgram();
    this.#emit("change");
  }
  #startPhase() {
    const [view, puzzle, attempt, { onward }] = [this.#view, this.#puzzle, this.#attempt, this.#options];
    this.#phaseEnd.abort();
    this.#phaseEnd = new AbortController();
    const showReset = () => {
      view.reset.hidden = isSame(attempt.program, puzzle.level.program);
    };
    const onChange = () => {
      this.#keepingFocus(showReset);
      this.#emit("change");
    };
    const context = { lang: this.#lang, puzzle, attempt, view, signal: this.#phaseEnd.signal, onChange };
    view.showPhase(this.#phaseName);
    showReset();
    this.#phase = this.#phaseName === "break" ? new BreakPhase(context, () => this.#switchTo("fix")) : new FixPhase({
      ...context,
      onward: onward && { ...onward, run: onward.onSelect },
      onComplete: () => this.#emit("complete")
    });
  }
  /** A change can remove or hide the focused control, and the keys must still work afterwards. */
  #keepingFocus(change) {
    const hadFocus = this.element.matches(":focus-within");
    change();
    const hasFocus = this.element.matches(":focus") || this.element.querySelector(":focus:not([hidden])");
    if (hadFocus && !hasFocus) this.#view.dock.focus();
  }
  /** Listeners run later, so that they can call the player. */
  #emit(type) {
    queueMicrotask(() => this.#isClosed || this.#options.emit(type, this.state));
  }
};

// src/puzzle-host.ts
function readLevel({ engine, source, lang }) {
  const puzzle = new engine.PuzzleHandle(source.name, source.text, lang);
  const level = JSON.parse(puzzle.level());
  puzzle.free();
  return level;
}
function resumePuzzle({ start, ...options }, onInvalid) {
  try {
    return new PuzzlePlayer({ ...options, start });
  } catch (error) {
    if (start === void 0 || error instanceof WebAssembly.RuntimeError) throw error;
    onInvalid?.();
    return new PuzzlePlayer(options);
  }
}

// src/site/own-lessons.ts
var MAX_LESSONS = 100;
async function unpackLink(route2, onProgress) {
  const text2 = (await prepare(language(), onProgress)).unpackLesson(route2.slice(LESSON_FILE.length + 1));
  return [await prepareFor(text2 === void 0 ? [] : [text2], language()), text2];
}
async function readFiles(module, files2, layout2) {
  const lang = language();
  const lists = files2.filter(({ text: text2 }) => isCourseFile(text2));
  if (lists.length > 1) throw new Error(site_several_lists(lang, { names: namesOf(lists) }));
  const [listFile] = lists;
  const list3 = listFile && parseCourseFile(listFile.name, listFile.text, lang);
  const inOrder = files2.filter(({ isLesson }) => isLesson).map(({ name }) => name);
  const names = list3?.lessons ?? inOrder.sort(new Intl.Collator("en", { numeric: true }).compare);
  if (names.length > MAX_LESSONS) throw new Error(site_too_many_lessons(lang, { limit: MAX_LESSONS }));
  const unused = new Set(files2.filter((file) => file !== listFile));
  const isSingle = list3 === void 0 && names.length === 1;
  const lessons = [];
  for (const [index2, name] of names.entries()) {
    const route2 = isSingle ? LESSON_FILE : `${COURSE}/${index2 + 1}`;
    const file = findFile(files2, name);
    if (file) unused.delete(file);
    const lesson = file ? readEntry(module, file, route2, layout2) : (await builtInCourse()).lessons.find(({ id }) => id === name);
    if (lesson === void 0) throw new Error(site_file_missing(lang, { name }));
    lessons.push({ ...lesson, route: route2 });
    await new Promise((resume) => setTimeout(resume));
  }
  const warnings = unused.size > 0 ? [site_files_unused(lang, { names: namesOf([...unused]) })] : [];
  if (isSingle && lessons[0]) {
    lessons[0].own?.warnings.push(...warnings);
    return lessons[0];
  }
  const title = (lang2) => list3?.title ?? site_course_title(lang2);
  return { route: COURSE, title, lessons, warnings, strings: list3?.strings };
}
function readEntry(module, file, route2, layout2) {
  return module.isPuzzle(file.text) ? readPuzzle(module, file, route2) : readLesson(module, file, route2, layout2);
}
function readPuzzle(module, { name, text: text2 }, route2) {
  const levels = /* @__PURE__ */ new Map();
  const level = (lang) => {
    const level2 = levels.get(lang) ?? readLevel({ engine: module, source: { name, text: text2 }, lang });
    levels.set(lang, level2);
    return level2;
  };
  level(language());
  return {
    id: fileId(text2),
    file: name,
    route: route2,
    title: (lang) => plain(level(lang).title) || name,
    question: (lang) => plain(level(lang).question ?? void 0),
    textLanguage: (lang) => level(lang).title.lang,
    source: () => ({ name, text: text2 }),
    own: { link: module.packLesson(text2) ?? null, warnings: [] }
  };
}
function readLesson(module, { name, text: text2 }, route2, layout2) {
  const precomputed = /^\s*\{/.test(text2) && text2.includes('"kubeloupeFigure"');
  const files2 = /* @__PURE__ */ new Map();
  let warnings;
  const compile = (lang, layout3) => {
    const figure = new module.FigureHandle(name, text2, "", lang, () => {
      throw new Error(site_lesson_with_files(lang));
    });
    try {
      warnings ??= warningsOf(figure);
      return draw(figure, layout3);
    } finally {
      figure.free();
    }
  };
  const fileIn = (lang, layout3) => {
    const key2 = precomputed ? "" : `${lang} ${layout3}`;
    const file = files2.get(key2) ?? parseFrameFile(name, precomputed ? text2 : compile(lang, layout3), lang);
    files2.set(key2, file);
    return file;
  };
  const first = fileIn(language(), layout2);
  const script = (lang) => (files2.get(`${lang} ${layout2}`) ?? first).lesson;
  const source = precomputed ? first.source.text : text2;
  return {
    id: fileId(source),
    file: name,
    route: route2,
    title: (lang) => plain(script(lang)?.title) || first.title || name,
    question: (lang) => plain(script(lang)?.question),
    textLanguage: (lang) => script(lang)?.lang ?? first.lang,
    load: async (lang, layout3, onProgress) => {
      await prepare(lang, onProgress);
      return fileIn(lang, layout3);
    },
    own: { link: module.packLesson(source) ?? null, warnings: warnings ?? [] }
  };
}
function warningsOf(figure) {
  let problems;
  try {
    problems = JSON.parse(figure.warnings());
  } catch (error) {
    if (isCrash(error)) throw error;
    problems = error.cause.problems;
  }
  return problems.map(({ message, line }) => line ? site_at_line(language(), { line, message }) : message);
}
function findFile(files2, name) {
  const path = name.replace(/^(\.\.?\/)+/, "");
  return files2.find((file) => file.name === name) ?? files2.find((file) => `/${file.name}`.endsWith(`/${path}`)) ?? files2.find((file) => path.endsWith(`/${file.name}`));
}
var namesOf = (files2) => files2.map(({ name }) => name).join(", ");

// src/puzzle/layout.css
var layout_default2 = '/* The parts are stacked, and the dock stays in sight. From 1000 px, the program is beside the picture. */\n.loupe-player.puzzle[data-layout] {\n  display: block;\n  container-type: inline-size;\n\n  &[data-layout="page"] {\n    overflow: hidden auto;\n  }\n\n  /* Keeps a focused control out from under the dock. */\n  @container (width < 1000px) {\n    :is(.side button, select, .listing, summary) {\n      scroll-margin-block: 8px 200px;\n    }\n  }\n\n  .board {\n    display: flex;\n    flex-direction: column;\n    min-height: 100%;\n    border-radius: inherit;\n  }\n\n  .head {\n    padding: 8px 16px;\n  }\n\n  .title {\n    flex: 1;\n    order: 0;\n    font-size: 1.07em;\n  }\n\n  .side {\n    display: flex;\n    flex-direction: column;\n    gap: 0.65em;\n    padding: 12px 16px;\n    background: var(--bg);\n  }\n\n  .phases,\n  .helpers {\n    display: flex;\n    flex-wrap: wrap;\n    gap: 8px;\n\n    .loupe-button {\n      min-height: 2.3em;\n      padding-inline: 1em;\n      background: var(--panel);\n      font-size: 0.93em;\n    }\n  }\n\n  .phases .loupe-button {\n    min-width: 7.5em;\n    border-radius: 2em;\n\n    &[aria-pressed="true"] {\n      border-color: var(--accent);\n      background: var(--accent);\n      color: var(--on-accent);\n      font-weight: 600;\n    }\n  }\n\n  /* Both tasks share a cell, so that changing the tab does not move the program. */\n  .tasks {\n    display: grid;\n\n    > * {\n      grid-area: 1 / 1;\n    }\n  }\n\n  [data-phase="break"] [data-task="fix"],\n  [data-phase="fix"] [data-task="break"] {\n    visibility: hidden;\n  }\n\n  .goal {\n    margin-bottom: 0.25em;\n    font-size: 1.13em;\n    font-weight: 650;\n    line-height: 1.3;\n  }\n\n  .stage {\n    position: relative;\n    display: flex;\n    flex: 1;\n    flex-direction: column;\n    gap: 8px;\n    min-width: 0;\n    padding: 12px 16px;\n  }\n\n  .picture {\n    width: 100%;\n  }\n\n  .feedback {\n    gap: 0.1em;\n  }\n\n  [data-verdict="holds"] {\n    .places {\n      display: none;\n    }\n\n    .verdict {\n      display: grid;\n      gap: 1.2em;\n      width: min(38em, 100%);\n      margin: auto;\n    }\n\n    .feedback {\n      gap: 0.4em;\n      padding: 1em 1.2em;\n    }\n\n    .feedback > b,\n    .rule > :last-child {\n      font-size: 1.27em;\n      line-height: 1.4;\n    }\n  }\n\n  summary {\n    color: var(--ink-soft);\n    cursor: pointer;\n  }\n\n  details ul {\n    padding: 0.3em 0 0 1.2em;\n    font-size: 0.87em;\n  }\n\n  .rule {\n    padding: 0.2em 0 0.2em 1em;\n    border-left: 3px solid var(--accent);\n  }\n\n  .dock {\n    position: sticky;\n    bottom: 0;\n    z-index: 2;\n    display: grid;\n    gap: 6px;\n    padding: 8px 16px 10px;\n    border-top: 1px solid var(--line);\n    border-radius: inherit;\n    border-start-start-radius: 0;\n    border-start-end-radius: 0;\n    background: var(--panel);\n  }\n\n  .caption {\n    min-height: 3lh;\n    font-size: 0.93em;\n    line-height: 1.35;\n  }\n\n  [data-outcome="broken"] .caption b {\n    color: var(--kept);\n  }\n\n  :is([data-outcome="other"], [data-outcome="ended"]) .caption b {\n    color: var(--stuck);\n  }\n\n  .states {\n    color: var(--ink-soft);\n    font-variant-numeric: tabular-nums;\n  }\n\n  /* Slots are placed by number, so that an empty one moves no other. */\n  .slots {\n    display: grid;\n    grid-template: "a b b e" 2.9em "c c d d" 2.9em / 2fr 1.2fr 1.3fr 4em;\n    gap: 6px;\n\n    .loupe-button {\n      min-width: 0;\n      padding-inline: 6px;\n      font-size: 0.87em;\n      line-height: 1.1;\n      text-align: center;\n      white-space: normal;\n    }\n\n    .hinted {\n      box-shadow:\n        0 0 0 2px var(--panel),\n        0 0 0 5px var(--stuck);\n    }\n\n    [data-slot="0"] { grid-area: a; }\n    [data-slot="1"] { grid-area: b; }\n    [data-slot="2"] { grid-area: c; }\n    [data-slot="3"] { grid-area: d; }\n    [data-slot="4"] { grid-area: e; }\n  }\n\n  [data-phase="fix"] .slots {\n    grid-template: "a b c d e" 2.9em / 1.3fr 1fr 1fr 1fr 4em;\n  }\n\n  [data-phase="fix"][data-verdict="holds"] .slots [data-slot="2"] {\n    grid-column: b / d;\n    max-width: 16em;\n  }\n\n  @container (width >= 632px) {\n    .places {\n      height: 26em;\n      contain: size;\n    }\n\n    .picture {\n      max-height: 100%;\n    }\n\n    .caption {\n      min-height: 2lh;\n      font-size: 1em;\n    }\n\n    .slots {\n      grid-template: "a b c d e" 2.9em / 0.8fr 1.1fr 1.4fr 1fr 5.4em;\n    }\n\n    [data-phase="fix"] .slots {\n      grid-template-columns: 11em repeat(2, 6em) minmax(6em, 1fr) 5.4em;\n\n      [data-slot="3"] {\n        width: 6.2em;\n      }\n    }\n  }\n\n  @container (700px <= width < 1000px) {\n    .side {\n      display: grid;\n      grid-template: "phases program" auto "tasks program" 1fr "helpers program" auto / 1fr 28em;\n      column-gap: 20px;\n    }\n\n    .program {\n      grid-area: program;\n    }\n  }\n\n  @container (width >= 1000px) {\n    .board {\n      display: grid;\n      grid-template: "side head" auto "side stage" minmax(0, 1fr) "dock dock" auto / min(30.5em, 100% - 642px) minmax(0, 1fr);\n    }\n\n    &[data-layout="page"] .board {\n      height: 100%;\n      min-height: 32em;\n    }\n\n    .head {\n      grid-area: head;\n      padding: 12px 20px 0;\n    }\n\n    .title {\n      font-size: 1.2em;\n    }\n\n    .side {\n      grid-area: side;\n      min-height: 0;\n      padding-inline: 20px;\n    }\n\n    .stage {\n      grid-area: stage;\n      padding: 10px 20px 12px;\n      overflow: auto;\n    }\n\n    .places {\n      flex: 1;\n      height: auto;\n      min-height: 14em;\n    }\n\n    .dock {\n      grid-area: dock;\n      padding: 10px 20px 12px;\n    }\n\n    .marked-line {\n      display: none;\n    }\n\n    .caption {\n      align-content: center;\n      font-size: 1.13em;\n    }\n\n    .slots {\n      column-gap: 10px;\n\n      .loupe-button {\n        padding-inline: 14px;\n        font-size: 0.97em;\n      }\n    }\n  }\n}\n';

// src/puzzle/program.css
var program_default = '/* The program, its editing tools and the dialogs. */\n.loupe-player.puzzle {\n  .program {\n    display: flex;\n    flex-direction: column;\n    min-height: 0;\n  }\n\n  .program-head {\n    display: flex;\n    flex: none;\n    align-items: center;\n    justify-content: space-between;\n    gap: 8px;\n    min-height: 2.75em;\n    color: var(--ink-soft);\n    font-size: 0.87em;\n\n    > span {\n      font: 0.95em var(--mono);\n    }\n  }\n\n  .bar,\n  .line-tools {\n    display: flex;\n    flex: none;\n    gap: 0.9em;\n    font-variant-numeric: tabular-nums;\n  }\n\n  .line-tools {\n    gap: 4px;\n\n    .loupe-button {\n      min-width: 2.5em;\n      min-height: 2.3em;\n      background: var(--panel);\n      font-size: 1em;\n    }\n  }\n\n  .icon::before {\n    content: "";\n    width: 0.95em;\n    height: 0.95em;\n    background: currentcolor;\n    clip-path: polygon(50% 0, 95% 45%, 85% 55%, 57% 28%, 57% 100%, 43% 100%, 43% 28%, 15% 55%, 5% 45%);\n    forced-color-adjust: none;\n  }\n\n  .down::before {\n    rotate: 180deg;\n  }\n\n  .remove::before {\n    clip-path: polygon(15% 5%, 50% 40%, 85% 5%, 95% 15%, 60% 50%, 95% 85%, 85% 95%, 50% 60%, 15% 95%, 5% 85%, 40% 50%, 5% 15%);\n  }\n\n  .listing,\n  .marked-line,\n  dialog :is(pre, code) {\n    font: 0.9em / 1.4 var(--mono);\n    font-variant-ligatures: none;\n  }\n\n  .listing {\n    position: relative;\n    display: flex;\n    flex-direction: column;\n    padding: 4px;\n    overflow: hidden auto;\n    border: 1px solid var(--line);\n    border-radius: var(--radius);\n    background: var(--panel);\n\n    /* Rows give up their spacing before the list scrolls. */\n    li {\n      display: flex;\n      flex: 0 1 auto;\n      align-items: center;\n      height: 2.2em;\n      min-height: min-content;\n      border-radius: 5px;\n    }\n\n    .text {\n      padding-block: 0.1em;\n    }\n\n    .nested .text {\n      margin-left: 0.5ch;\n      padding-left: 1.5ch;\n    }\n\n    .highlighted {\n      background: var(--accent-bg);\n      color: var(--accent);\n      font-weight: 600;\n    }\n\n    .selected {\n      box-shadow: inset 0 0 0 1.5px var(--accent);\n    }\n  }\n\n  .number {\n    position: relative;\n    display: flex;\n    flex: none;\n    align-items: center;\n    align-self: stretch;\n    justify-content: end;\n    width: 3.5em;\n    padding: 0 0.9em 0 0;\n    border: 0;\n    border-radius: 5px;\n    outline-offset: -2px;\n    background: none;\n    color: var(--ink-faint);\n    font: 400 0.87em var(--mono);\n\n    &::before {\n      position: absolute;\n      left: 0.4em;\n      width: 8px;\n      forced-color-adjust: none;\n    }\n  }\n\n  button.number {\n    cursor: grab;\n    touch-action: none;\n\n    /* A grip of six dots. */\n    &::before {\n      content: "";\n      height: 12px;\n      background: radial-gradient(circle, currentcolor 1px, transparent 1.4px) 0 0 / 4px 4px;\n    }\n  }\n\n  [aria-current] .number::before {\n    content: "";\n    height: 9px;\n    background: var(--accent);\n    clip-path: polygon(0 0, 100% 50%, 0 100%);\n  }\n\n  [data-phase="fix"] .listing li {\n    cursor: grab;\n    user-select: none;\n  }\n\n  .dragging {\n    cursor: grabbing;\n\n    .selected {\n      background: var(--accent-bg);\n    }\n  }\n\n  .argument {\n    position: relative;\n    border-radius: 3px;\n    color: var(--accent);\n    text-decoration: underline dashed 1px;\n    text-underline-offset: 0.25em;\n    white-space: nowrap;\n\n    &:hover {\n      background: var(--accent-bg);\n    }\n\n    &:has(:focus-visible) {\n      outline: 2px solid var(--accent);\n    }\n\n    /* Safari on iOS zooms in on a control with smaller text. */\n    select {\n      position: absolute;\n      inset: -3px 0;\n      width: 100%;\n      font-size: 16px;\n      opacity: 0;\n      cursor: pointer;\n    }\n  }\n\n  .marked-line {\n    height: 1lh;\n    overflow: hidden;\n    color: var(--accent);\n    font-size: 0.83em;\n    font-weight: 600;\n    text-overflow: ellipsis;\n    white-space: pre;\n  }\n\n  [data-phase="fix"]:not([data-verdict="fails"]) .marked-line {\n    display: none;\n  }\n\n  dialog {\n    display: flex;\n    flex-direction: column;\n    gap: 10px;\n    width: min(62em, 100vw - 16px);\n    max-width: none;\n    max-height: calc(100dvh - 32px);\n    padding: 12px 16px 16px;\n    border: 1px solid var(--line-strong);\n    border-radius: 12px;\n    background: var(--panel);\n    box-shadow: var(--shadow-high);\n    color: var(--ink);\n\n    &:not([open]) {\n      display: none;\n    }\n\n    &:has(.palette) {\n      width: min(33em, 100vw - 16px);\n    }\n\n    &::backdrop {\n      background: rgb(0 0 0 / 0.25);\n    }\n\n    pre {\n      padding: 12px;\n      overflow: auto;\n      border-radius: var(--radius);\n      background: var(--sunk);\n      tab-size: 4;\n    }\n  }\n\n  .dialog-head {\n    display: flex;\n    align-items: center;\n    justify-content: space-between;\n    gap: 12px;\n  }\n\n  .palette {\n    display: grid;\n    gap: 6px;\n    overflow: auto;\n\n    .loupe-button {\n      display: grid;\n      justify-content: start;\n      gap: 2px;\n      min-height: auto;\n      padding: 7px 12px;\n      outline-offset: -2px;\n      font-size: 1em;\n      text-align: start;\n      white-space: normal;\n    }\n\n    code {\n      padding: 0;\n      background: none;\n      font-weight: 600;\n    }\n  }\n}\n';

// src/puzzle/styles.ts
var styles_default2 = layout_default2 + program_default;

// src/site/puzzle-screen.ts
var PuzzleScreen = class {
  name = "lesson";
  element = create("main", { class: "lesson-screen" });
  /** Ends with the state from a link, until the learner changes it. */
  route;
  #puzzle;
  #course;
  #share = create("div", { class: "share" });
  #place = playerHost("site-lesson", styles_default2);
  #player;
  /** The language of the latest update. */
  #lang = "";
  constructor(puzzle, course, route2) {
    this.#puzzle = puzzle;
    this.#course = course;
    this.route = route2;
    this.#share.classList.toggle("compact", puzzle.own === void 0);
  }
  async update() {
    const [lang, { own }] = [language(), this.#puzzle];
    if (lang === this.#lang) return;
    this.#lang = lang;
    const module = await withProgress(this.element, (onProgress) => prepare(lang, onProgress));
    if (lang !== this.#lang) return;
    this.#offerLink(module);
    if (this.#player !== void 0) return this.#player.setLanguage(lang, labels(this.#puzzle, this.#course));
    this.#player = this.#createPlayer(module);
    this.#player.header.append(this.#share);
    this.element.replaceChildren(...warningList(site_warnings(lang), own?.warnings ?? []), this.#place.host);
    this.#player.mount(this.#place.content);
  }
  handleKey(event) {
    return this.#player?.handleKey(event) ?? false;
  }
  focus() {
    this.#player?.element.focus({ preventScroll: true });
  }
  present(isPresenting) {
    this.#place.content.toggleAttribute("data-presenting", isPresenting);
  }
  close() {
    this.#lang = "";
    this.#player?.close();
  }
  #offerLink(module) {
    const [{ id, own }, hadFocus] = [this.#puzzle, this.#share.matches(":focus-within")];
    const state = () => module.packLesson(JSON.stringify(this.#player?.state))?.slice(LESSON_FILE.length) ?? "";
    const about = own ? site_link_about(language()) : "";
    this.#share.replaceChildren(...shareControls(own ? own.link : `${LEARN}/${id}`, about, state));
    if (hadFocus) this.#share.querySelector("button")?.focus();
  }
  #createPlayer(engine) {
    const [lang, { id, source }, [, packed2]] = [language(), this.#puzzle, splitState(this.route)];
    const reportLink = () => packed2 && report(site_state_broken(lang));
    const start = packed2 === void 0 ? loadProgress(id).puzzle : unpackState(engine, packed2);
    if (!start) reportLink();
    const emit = (type, puzzle) => {
      saveProgress(id, { page: 0, completed: type === "complete", puzzle });
      if (currentRoute() === this.route) history.replaceState(null, "", this.#puzzle.route);
      this.route = this.#puzzle.route;
      this.#offerLink(engine);
    };
    const options = { engine, source: source(engine), lang, start, emit, ...labels(this.#puzzle, this.#course) };
    return resumePuzzle({ ...options, layout: "page" }, reportLink);
  }
};
function unpackState(module, packed2) {
  const json2 = module.unpackLesson(packed2);
  try {
    return JSON.parse(json2 ?? "");
  } catch {
    return void 0;
  }
}

// src/site/router.ts
var Router = class {
  #workbench;
  #home;
  /** The last lesson or puzzle. It keeps its answers and moves behind other screens. */
  #open;
  #file;
  #course;
  constructor(workbench) {
    this.#workbench = workbench;
  }
  /** The screen for a route, unless that takes a download. */
  screenAtHand(route2) {
    const course = this.#course;
    const onFiles = (files2) => this.#workbench.request((page) => page.receive([], files2));
    if (isHome(route2)) {
      this.#home ??= new Home(this.#workbench);
      return this.#home;
    }
    if (route2 === LEARN || route2 === PUZZLES) {
      return new LessonList({ load: builtInCourse, ownCourse: course, startsAtPuzzles: route2 === PUZZLES, onFiles });
    }
    if (route2 === COURSE && course) return new LessonList({ load: async () => course, onFiles });
    return this.#open?.route === route2 ? this.#open : void 0;
  }
  /**
   * The screen of a lesson or puzzle, or `undefined` if the user has left the route meanwhile. `waitingRoom` shows the progress.
   * Throws an error for people if there is no such lesson.
   */
  async findLesson(route2, waitingRoom) {
    const [entry, course] = await this.#lookUp(splitState(route2)[0], waitingRoom);
    if (route2 !== currentRoute()) return void 0;
    this.#closeLesson();
    this.#open = isPuzzle(entry) ? new PuzzleScreen(entry, course, route2) : new LessonScreen(entry, course, this.#workbench);
    return this.#open;
  }
  /** Reads lesson files and returns their route. Throws an error for people, and keeps what is open, if one is invalid. */
  async open(files2) {
    const texts = files2.map(({ text: text2 }) => text2);
    const opened = await readFiles(await prepareFor(texts, language()), files2, layout());
    if (this.#open?.route.startsWith(opened.route)) this.#closeLesson();
    if ("lessons" in opened) {
      this.#course = opened;
    } else {
      this.#file = opened;
    }
    return opened.route;
  }
  async #lookUp(route2, waitingRoom) {
    const lang = language();
    if (route2.startsWith(`${LESSON_FILE}/`)) {
      const [module, text2] = await withProgress(waitingRoom, (onProgress) => unpackLink(route2, onProgress));
      if (text2 === void 0) throw new Error(site_link_broken(lang));
      return [readEntry(module, { name: "lesson", text: text2 }, route2, layout())];
    }
    if (route2 === LESSON_FILE && this.#file) return [this.#file];
    const isOwnCourse = `${route2}/`.startsWith(`${COURSE}/`);
    if (route2 === LESSON_FILE || isOwnCourse && !this.#course) throw new Error(site_file_not_stored(lang));
    prefetch(route2.slice(LEARN.length + 1), lang, layout());
    const course = isOwnCourse && this.#course || await withProgress(waitingRoom, builtInCourse);
    const lesson = course.lessons.find((lesson2) => lesson2.route === route2);
    if (lesson === void 0) throw new Error(site_unknown_route(lang, { route: route2 }));
    return [lesson, course];
  }
  #closeLesson() {
    this.#open?.close();
    this.#open = void 0;
  }
};
function placeholder() {
  return { name: "lesson", element: create("main", { class: "waiting-room" }), update: async () => {
  } };
}

// src/site/top-bar.ts
var THEME_LABELS = {
  system: site_theme_system,
  light: site_theme_light,
  dark: site_theme_dark
};
function topBar(options) {
  const lang = language();
  const start = create(
    "div",
    { class: "top-start" },
    create("p", { class: "brand" }, create("a", { href: HOME }, logo(), "kubeloupe")),
    ...options.screen === "home" ? [] : [create("a", { href: LEARN }, site_learn(lang))],
    create("a", { href: options.workbench }, site_workbench(lang))
  );
  const items = () => [
    ...options.screen === "lesson" ? [menuItem(site_present(lang), () => options.onPresent(true), { key: "P" })] : [],
    menuItem(site_help(lang), options.onHelp),
    menuItem(site_other_language(lang), () => options.onLanguage(lang === "en" ? "zh-Hans" : "en")),
    create("hr", {}),
    create("p", { class: "menu-heading" }, site_theme(lang)),
    ...THEMES.map((one) => menuItem(THEME_LABELS[one](lang), () => options.onTheme(one), { checked: one === theme() }))
  ];
  const end = options.presenting ? button3({ class: "ghost" }, () => options.onPresent(false), site_present_stop(lang)) : moreMenu(site_more_options(lang), items);
  return create("header", { class: "top" }, start, create("div", { class: "top-end" }, end));
}

// src/site/workbench.ts
var Workbench = class {
  /** While another screen is shown, it has only the workbench's sheets and errors. */
  element = create("div", { class: "workbench" });
  #listener;
  #starting;
  #handle;
  #requests = [];
  /** Requests that neither start the workbench nor can be cancelled. */
  #deferred = [];
  #notice;
  constructor(listener) {
    this.#listener = listener;
  }
  /** `undefined` until the workbench runs. */
  get handle() {
    return this.#handle;
  }
  /** The route of the lens that is shown. */
  get shownLens() {
    return this.element.querySelector(".lenses [aria-current]")?.hash;
  }
  get isPresenting() {
    return this.element.querySelector("[data-presenting]") !== null;
  }
  async start(onProgress) {
    const module = await prepare(language(), onProgress);
    this.#starting ??= new Promise((resolve) => {
      const onEvent = (type, detail) => queueMicrotask(() => {
        if (type === "lessons") return this.#listener.onLessons(detail);
        if (type === "shown") return this.#listener.onShown();
        this.#handle = page;
        resolve(page);
        for (const request of this.#deferred.splice(0)) request(page);
        this.#runRequests();
      });
      const page = new module.Page(this.element, onEvent);
    });
    return this.#starting;
  }
  /** Runs a request, after the earlier ones. Until the workbench runs, a notice shows progress and offers Cancel. */
  request(request) {
    this.#requests.push(request);
    if (this.#handle !== void 0) {
      this.#runRequests();
    } else if (this.#notice === void 0) {
      const cancel = button3({ class: "ghost" }, () => this.#takeRequests(), site_cancel(language()));
      this.#notice = create("div", { class: "waiting-place" });
      document.body.append(this.#notice);
      void withProgress(this.#notice, (onProgress) => this.start(onProgress), cancel);
    }
  }
  /** Runs a request now, or whenever the workbench starts. */
  whenRunning(request) {
    if (this.#handle === void 0) this.#deferred.push(request);
    else request(this.#handle);
  }
  #runRequests() {
    for (const request of this.#takeRequests()) request(this.#handle);
  }
  #takeRequests() {
    this.#notice?.remove();
    this.#notice = void 0;
    return this.#requests.splice(0);
  }
};

// src/site/site.ts
var REMOTE_KEYS = { PageDown: "ArrowRight", PageUp: "ArrowLeft" };
var Site = class {
  workbench = new Workbench({
    onLessons: (files2) => this.#openLessons(files2).catch(report),
    onShown: () => this.#showWorkbench()
  });
  #router = new Router(this.workbench);
  #frame = create("div", { class: "app" });
  /** Covers the page while the workbench loads. */
  #splash;
  /** `undefined` while the address belongs to the workbench. */
  #screen;
  #lens = "#/deletion";
  #isPresenting = false;
  constructor() {
    document.body.append(this.workbench.element);
  }
  /** Shows the screen of the current address. */
  async navigate() {
    dismissProblem();
    const route2 = currentRoute();
    if (!isSiteRoute(route2)) return this.#showWorkbench();
    let screen = this.#router.screenAtHand(route2);
    if (screen === void 0) {
      const waiting = placeholder();
      this.#show(waiting);
      try {
        screen = await this.#router.findLesson(route2, waiting.element);
      } catch (error) {
        if (this.#screen !== waiting) return;
        report(error);
        screen = this.#router.screenAtHand(LEARN);
      }
      if (this.#screen !== waiting || screen === void 0) return;
    }
    this.#show(screen);
    await screen.update();
    if (document.activeElement === document.body) screen.focus?.();
    requestAnimationFrame(() => setTimeout(() => prepare(language()).catch(() => {
    })));
  }
  /** Shows the screen again, after the language or the window's width has changed. */
  update() {
    void this.#screen?.update();
  }
  handleKey(event) {
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Escape" && dismissProblem()) {
      event.preventDefault();
      return;
    }
    const [screen, arrow] = [this.#screen, this.#isPresenting ? REMOTE_KEYS[event.key] : void 0];
    if (screen === void 0 || arrow === void 0 && event.key !== "Escape" && isInTextField(event)) return;
    const key2 = event.key.toLowerCase();
    if (arrow !== void 0) {
      dispatchEvent(new KeyboardEvent("keydown", { key: arrow }));
    } else if (key2 === "o") {
      this.workbench.request((page) => page.showOpenSheet());
    } else if (this.#isPresenting ? key2 === "p" || key2 === "escape" : key2 === "p" && screen.name === "lesson") {
      this.#present(!this.#isPresenting);
    } else if (!screen.handleKey?.(event)) {
      return;
    }
    event.preventDefault();
  }
  #show(screen) {
    if (this.#screen === void 0 && this.workbench.handle) {
      this.#lens = this.workbench.shownLens ?? this.#lens;
      this.#isPresenting = this.workbench.isPresenting;
    }
    this.#splash?.remove();
    this.#splash = void 0;
    this.#screen = screen;
    this.#frame.dataset.screen = screen.name;
    this.#frame.replaceChildren(this.#topBar(screen), screen.element);
    if (!this.#frame.isConnected) this.workbench.element.before(this.#frame);
  }
  async #showWorkbench() {
    const wasCovered = this.#screen !== void 0;
    this.#screen = void 0;
    this.#frame.remove();
    if (this.#splash !== void 0) return;
    let page = this.workbench.handle;
    if (page === void 0) {
      const splash = create("main", { class: "waiting-room" }, create("h1", {}, logo(), "kubeloupe"));
      this.#splash = splash;
      this.workbench.element.before(splash);
      const home = create("a", { href: HOME }, site_go_home(language()));
      page = await withProgress(splash, (onProgress) => this.workbench.start(onProgress), home);
      splash.remove();
      if (this.#splash !== splash) return;
      this.#splash = void 0;
    }
    if (wasCovered) page.setPresenting(this.#isPresenting);
  }
  async #openLessons(files2) {
    const route2 = await this.#router.open(files2);
    if (route2 === currentRoute()) return this.navigate();
    location.hash = route2;
  }
  #present(isPresenting) {
    this.#isPresenting = isPresenting;
    this.#replaceTopBar();
  }
  /** Keeps the focus in the bar, whose last button is the one that was used. */
  #replaceTopBar() {
    const old = this.#frame.firstElementChild;
    if (old === null || this.#screen === void 0) return;
    const [bar, hadFocus] = [this.#topBar(this.#screen), old.contains(document.activeElement)];
    old.replaceWith(bar);
    if (hadFocus) bar.querySelector("button")?.focus();
  }
  #topBar(screen) {
    this.#frame.toggleAttribute("data-presenting", this.#isPresenting);
    screen.present?.(this.#isPresenting);
    return topBar({
      screen: screen.name,
      workbench: this.#lens,
      presenting: this.#isPresenting,
      onPresent: (isPresenting) => this.#present(isPresenting),
      onHelp: () => this.workbench.request((page) => page.showHelpSheet()),
      onLanguage: (lang) => {
        setLanguage(lang);
        this.workbench.whenRunning((page) => prepare(lang).then(() => page.setLanguage(lang), report));
        this.#replaceTopBar();
        this.update();
      },
      onTheme: (chosen) => {
        setTheme(chosen);
        this.workbench.whenRunning((page) => page.setTheme(chosen));
      }
    });
  }
};

// src/site/main.ts
var WORK_KEYS = ["kubeloupe.open-drawing", "kubeloupe.drawing", CARRIED_KEY];
document.adoptedStyleSheets = [PLAYER_SHEET];
restorePreferences();
var isBehindProxy = /^(localhost$|\[::1\]$|127\.)/.test(location.hostname) && location.pathname.startsWith("/static/");
if (location.hash === "" && (isBehindProxy || WORK_KEYS.some((key2) => stored(key2, "sessionStorage") !== null))) {
  history.replaceState(null, "", "#/deletion");
}
var site = new Site();
addEventListener("hashchange", () => site.navigate());
addEventListener("keydown", (event) => site.handleKey(event));
for (const query of [NARROW, HOME_NARROW]) query.addEventListener("change", () => site.update());
listenForFiles((entries2, files2) => site.workbench.request((page) => page.receive(entries2, files2)));
void site.navigate();
