# The actors that a figure's steps name.
cast_subject = { $article ->
    [yes] The { $actor }
   *[no] { $actor }
}
cast_line = { $verb ->
    [create] Create { $object }
    [delete] Delete { $object }
    [evict] Evict { $object }
    [own] Set owners of { $object }
    [scale] Scale { $object }
    [cordon] Cordon { $object }
    [drain] Drain { $object }
    [taint] Set taints of { $object }
    [annotate] Annotate { $object }
    [label] Label { $object }
    [status] Set status of { $object }
    [release] Release { $object }
   *[change] Change { $object }
}
cast_review = { $is_refused ->
    [yes] Refused: { $request }
   *[no] Admitted: { $request }
}
cast_refusal_title = { $actor } refuses the request for { $name }
cast_refusal = { $verb ->
    [create] { $actor } refuses the request to create { $object }: “{ $message }”
    [delete] { $actor } refuses the request to delete { $object }: “{ $message }”
    [scale] { $actor } refuses the request to scale { $object }: “{ $message }”
    [cordon] { $actor } refuses the request to cordon { $object }: “{ $message }”
    [drain] { $actor } refuses the request to drain { $object }: “{ $message }”
    [taint] { $actor } refuses the request to change the taints of { $object }: “{ $message }”
    [annotate] { $actor } refuses the request to annotate { $object }: “{ $message }”
    [label] { $actor } refuses the request to label { $object }: “{ $message }”
    [status] { $actor } refuses the request to update the status of { $object }: “{ $message }”
    [release] { $actor } refuses the request to release { $object }: “{ $message }”
   *[change] { $actor } refuses the request to change { $object }: “{ $message }”
}
cast_outcome = { $outcome ->
    [owned] Its owner is { $other }.
    [shared] Its owners are { $other }.
    [unowned] It has no owner.
    [held] The finalizer { $other } keeps it Terminating.
    [stopping] It is Terminating until its containers have stopped.
   *[removed] The { $kind } is removed.
}
cast_holds = Holds { $finalizer }
cast_step_without_request = This field applies to a step's requests. Add `kubectl`, `actions`, `create` or `release` to the step, or remove this field.
cast_too_many_actors = A figure can name up to { $max } actors. Spell each name in the same way in every step.
cast_cycle = These new objects own each other, so none can be created first. Add one of the references in a later step, with kubectl patch.
cast_unknown_object = There is no { $object } at this step. Write Kind/name for an object that still exists.
cast_unknown_finalizer = { $count ->
    [0] { $object } has no finalizer to remove. Add finalizer=NAME to the line that creates it.
   *[other] { $has_mark ->
        [yes] { $object } has these finalizers: { $finalizers }. "{ $mark }" names none of them. Write finalizer=NAME with one of these names.
       *[no] { $object } has these finalizers: { $finalizers }. Say which one to remove, as in "{ $object } finalizer=NAME".
    }
}
