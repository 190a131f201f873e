step_bar_start = Go to the start
