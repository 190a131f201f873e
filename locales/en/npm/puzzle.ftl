puzzle_phases = Parts of the puzzle
puzzle_break = 1 Break it
puzzle_fix = 2 Fix it
puzzle_reset = Reset the program
puzzle_go = Show as Go
puzzle_go_title = The program in Go, with controller-runtime
puzzle_go_note = A puzzle teaches a pattern. It does not test your own code.

## Break it

puzzle_moves = Moves so far: { $count }
puzzle_shortest = Shortest: { $count }
puzzle_no_line = No line to run
puzzle_no_event = No watch event to deliver
puzzle_broken = You broke it.
puzzle_other = This failure is not the goal.
puzzle_ended = The run ended without a failure. Try another order.
puzzle_move_limit = A run can have at most { $moves } moves.
puzzle_restart = Start again
puzzle_to_fix = Now fix it
puzzle_hint_move = Choose “{ $move }”. Moves left to the goal: { $count }.
puzzle_hint_undo = The goal cannot be reached from here. Undo your last move.
puzzle_hint_none = No order of moves reaches the goal with this program.
puzzle_hint_done = You have reached the goal. Now fix the program.

## Fix it

puzzle_fix_goal = Goal: No order of moves causes a failure.
puzzle_fix_how = Drag a line to move it, or select it and use the buttons. Select an underlined word to change it.
puzzle_fix_start = Edit the program, then select Check to try every order of moves.
puzzle_line = Line { $number }: { $text }
puzzle_line_nested = Line { $number }, in a block: { $text }
puzzle_argument = Argument in line { $number }
puzzle_move_up = Move the line up
puzzle_move_down = Move the line down
puzzle_remove = Remove the line
puzzle_add = Add a line
puzzle_add_after = Add a line after line { $number }
puzzle_too_long = A program can have at most { $lines } lines. Remove a line before you add another.
puzzle_hint_check = Select Check to see the simplest order that fails.
puzzle_checking = Trying every order of moves…
puzzle_states = States so far: { $count }
puzzle_cancelled = The check was cancelled.
puzzle_replay = This is the simplest order of moves that fails.
puzzle_replay_own = This replay runs your fix in the order with which you broke the program.
puzzle_replay_original = This replay runs your fix in the order that breaks the original program.
puzzle_replay_holds = Nothing failed.
puzzle_replay_position = Move { $number } of { $count }.
puzzle_holds = Your fix holds.
puzzle_bounds = What the check assumes
puzzle_rule = The rule to remember
