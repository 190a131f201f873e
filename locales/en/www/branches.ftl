branch_step_limit = The simulation reached its step limit. You can still play the steps simulated so far.
branch_no_such_step = This step does not exist.
branch_action_rejected = This action is not possible at the current step.

status_exists = exists
status_orphaned = exists, with an owner reference removed
status_waits_for_dependents = waiting for dependents to be deleted
status_orphaning = waiting for dependents to be orphaned
status_grace_period = in its termination grace period
status_finalizer = blocked by a finalizer
status_deleted = deleted
status_absent = never existed
status_not_created = not created yet
