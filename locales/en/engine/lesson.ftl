## Errors in lesson files

lesson_file_too_large = The file is larger than { $max } KiB. Use fewer objects, or `generate`.
lesson_no_files = A lesson cannot load other files. Put their content under `objects`.
lesson_invalid_field = { $detail }.
lesson_unquoted = { $detail }. Put the value in quotes.
lesson_invalid_value = Invalid value `{ $value }`. Examples: { $examples }.
lesson_list_length = Expected { $min } to { $max } entries, found { $count }.
lesson_duplicate = `{ $name }` appears twice. Rename or remove one.
lesson_one_of = Set exactly one of: { $fields }.
lesson_requires = This field requires `{ $other }`.
lesson_unknown_name = Unknown name `{ $name }`. Use one of: { $known }.
lesson_no_such_object = `{ $name }` is not among the challenge's objects. Write `Kind namespace/name`, or `Kind name` if it is cluster-scoped.
lesson_event_missing = The event `{ $event }` never happens.
lesson_event_passed = The event `{ $event }` has already happened. Move this step up, or omit `at` to keep the picture.
lesson_event_too_rare = The event `{ $event }` does not happen that often. Set `nth` to at most { $count }.
lesson_later_events =
    { $count ->
        [0] No events follow. `kubeloupe run --events FILE` lists all events.
       *[other] These events follow (`kubeloupe run --events FILE` lists all):
    }
lesson_answer_missing = The simulation's answer is `{ $answer }`. Add it to the choices.

## Predictions and challenges

lesson_choice_never = Never
lesson_reason_event = At { $time }: { $caption }
lesson_reason_answer = The simulation's answer: { $answer }.
lesson_reason_unaffected = This does not happen to { $subject }.
lesson_setting_value = { $setting }: { $option }
lesson_command_undone = The command was not applied. { $cause }

## kubeloupe run

lesson_check_captions =
    { $count ->
        [one] 1 caption is attached to the run.
       *[other] { $count } captions are attached to the run.
    }
lesson_check_answer =
    { $count ->
        [0] { $question } Answer: none of the choices
       *[other] { $question } Answer: { $answer }
    }
lesson_check_goals =
    { $count ->
        [0] Meets every goal.
       *[other] Does not meet: { $goals }
    }
lesson_check_already_solved = Every goal is met before the reader does anything. Add a goal that requires a change.
lesson_check_command_failed = `{ $command }` failed: { $output }
