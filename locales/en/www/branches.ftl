branch_label = Branch
branch_title = Branches
branch_count = { $count ->
    [one] { $count } branch
   *[other] { $count } branches
}
branch_about = An action at an earlier step creates a new branch of the simulation. The original branch is kept.
branch_hint = To create a branch, play a deletion, step back and take a different action.
branch_first = Original run
branch_by = { $schedule }: { $action }
branch_from = { $count ->
    [one] forks at step { $step }, { $count } step
   *[other] forks at step { $step }, { $count } steps
}
branch_length = { $count ->
    [one] { $count } step
   *[other] { $count } steps
}
branch_complete = complete at { $time }
branch_incomplete = simulated up to step { $step }, { $time }
branch_current = current
branch_show = Show “{ $name }”
branch_rename = Rename “{ $name }”
branch_name = Branch name
branch_rename_confirm = Rename
branch_delete = Delete “{ $name }”
branch_delete_with = { $count ->
    [0] Delete this branch?
    [one] Delete this branch and its child branch?
   *[other] Delete this branch and its { $count } child branches?
}
branch_delete_yes = Delete
branch_delete_no = Keep
branch_compare = Compare the current branch with “{ $name }”
branch_limit = The limit of { $limit } branches has been reached. Delete one under Branches.
branch_step_limit = The simulation reached its step limit. You can still play the steps simulated so far.
branch_no_such_step = This step does not exist.
branch_action_rejected = This action is not possible at the current step.

compare_title = Differences from “{ $name }”
compare_button = Compare
compare_none = Both branches have the same outcomes and timing.
compare_counts = { $count ->
    [one] { $count } object differs in outcome, { $later } only in timing, { $same } identical
   *[other] { $count } objects differ in outcome, { $later } only in timing, { $same } identical
}
compare_incomplete = One branch is incomplete, so its last simulated step is compared.
compare_current = Current
compare_other = Other
compare_later = { $count ->
    [one] { $count } object differs only in timing
   *[other] { $count } objects differ only in timing
}
compare_close = Back to branches
compare_never_created = never created
compare_last_written = last written at { $time }
compare_finalizers = finalizers: { $list }
compare_owners = owners: { $list }
compare_no_owners = owners: none
compare_unchanged = unchanged

status_exists = exists
status_orphaned = exists, with an owner reference removed
status_waits_for_dependents = waiting for dependents to be deleted
status_orphaning = waiting for dependents to be orphaned
status_grace_period = in its termination grace period
status_finalizer = blocked by a finalizer
status_deleted = deleted
status_absent = never existed
status_not_created = not created yet
