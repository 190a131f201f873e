step_bar_start = 回到开头
