step_bar_play = Play
step_bar_pause = Pause
step_bar_position = Step
step_bar_count = step { $position } of { $length }
dock_back = Back
dock_next = Next
dock_label = Playback
dock_start_over = Start over
