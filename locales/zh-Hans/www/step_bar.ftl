step_bar_play = 播放
step_bar_pause = 暂停
step_bar_position = 步骤
step_bar_count = 第 { $position } 步，共 { $length } 步
dock_back = 上一步
dock_next = 下一步
dock_label = 播放控制
dock_start_over = 重新开始
