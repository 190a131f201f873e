puzzle_file_too_large = The file is larger than { $max } KiB. Shorten its texts, or list fewer fixes.
puzzle_unused_field = This field has no effect in a puzzle. Remove it; a puzzle has only these fields: { $fields }.
puzzle_one_object = A puzzle needs exactly one object: a namespaced custom resource without owners or a deletion timestamp. Declare its kind under `kinds`, and use `puzzle.child` for a second object.
puzzle_object_refused = The API server refuses to create this object or its child: { $status }. Correct its name, namespace or finalizers.
puzzle_too_many_entries = The list has { $count } entries, and the limit is { $max }. Remove some.
puzzle_bad_variable = Use 1 to 12 lowercase letters, and none of these words: { $reserved }.
puzzle_needs_field = This value requires `{ $other }`. Add that field.
puzzle_reuse_before_deletion = `reuseName` waits until the object is gone. Put `delete` before it.
puzzle_too_many_lines = The program has { $count } lines, and the limit is { $max }. Remove some.
puzzle_misspelled_line = Unknown line `{ $line }`. Did you mean `{ $nearest }`?
puzzle_unknown_line = Unknown line `{ $line }`. Lines about a bucket or a child require `puzzle.bucket` or `puzzle.child`. This puzzle has lines like these: { $examples }
puzzle_bad_indentation =
    { $block ->
        [yes] Blocks do not nest. Use a one-line `if` with `return` or `requeue`, or remove the indentation.
       *[no] This line is indented, but no `if` above it opens a block. Remove the indentation.
    }
check_breaks = The shortest failing order has { $moves } moves. { $failure }
check_does_not_break = No order causes this failure: “{ $failure }”
check_other_failure = The shortest failure is this one: “{ $failure }”
check_fix_fails = { $failure } The order is: { $order }.
check_not_in_palette = The fix holds, but the learner cannot add `{ $line }`. Add that line to `palette`.
check_no_fix = No fix is listed, so the puzzle may have no solution. Add one.
check_too_many_moves = Some states offer { $count } moves, and the limit is { $max }. Remove the fault, or make the deletion the last action.
