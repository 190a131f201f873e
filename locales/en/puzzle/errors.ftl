puzzle_file_too_large = The file is larger than { $max } KiB. Shorten its texts, or list fewer fixes.
puzzle_unused_field = This field has no effect in a puzzle. Remove it; a puzzle has only these fields: { $fields }.
puzzle_needs_one_object = A puzzle needs exactly one object: a namespaced custom resource without owners or a deletion timestamp. Declare its kind under `kinds`, and use `puzzle.child` for a second object.
puzzle_object_rejected = The API server refuses this value. A name has lowercase letters, digits and hyphens, and a finalizer looks like `example.com/cleanup`.
puzzle_too_many_entries = The list has { $count } entries, and the limit is { $max }. Remove some.
puzzle_bad_variable = Use 1 to 12 lowercase letters, and none of these words: { $reserved }.
puzzle_needs_field = This requires `{ $required_field }`. Add that field.
puzzle_action_before_deletion = `{ $action }` waits until the object is gone. Put `delete` before it.
puzzle_too_many_lines = The program has { $count } lines, and the limit is { $max }. Remove some.
puzzle_unknown_line = Unknown line `{ $line }`. { $remedy }
puzzle_did_you_mean = Did you mean `{ $nearest }`? The object is in `{ $variable }`; `puzzle.variable` sets that name.
puzzle_examples = This puzzle has lines like these: { $examples }
puzzle_needs_block = Only `return` or `requeue` can follow the colon. Put the call on the next line, and indent it.
puzzle_empty_block = This `if` has no effect. Indent the lines that belong to it.
puzzle_program_not_string = A program is one string. Write `|` here, and its lines below.
puzzle_name_too_long = The name and the namespace have more than { $max } characters together, which a label cannot hold. Shorten them.
puzzle_finalizer_never_removed = Nobody removes `{ $finalizer }`, so the deletion cannot finish. Use only `{ $backup_finalizer }` for another controller, and end with `removeFinalizer`.
puzzle_bad_indentation =
    { $opens_block ->
        [yes] Blocks do not nest. Use a one-line `if` with `return` or `requeue`, or remove the indentation.
       *[no] This line is indented, but no `if` above it opens a block. Remove the indentation.
    }
check_goal_unreachable = No order causes this failure: “{ $failure }”
check_other_failure = The shortest failure is this one: “{ $failure }”
check_not_in_palette = The fix holds, but the learner cannot add `{ $line }`. Add that line to `palette`.
check_no_fix = No fix is listed, so the puzzle may have no solution. Add one.
check_too_many_moves = Some states offer { $count } moves, and the limit is { $max }. Remove the fault, or make the deletion the last action.
check_no_failure = Nothing else fails either. Check that `actions` and `fault` allow the race.
check_shortest_sequence = { $failure } Moves in this order: { $count }. { $steps }.
check_step_run_lines = Run program lines { $lines }
