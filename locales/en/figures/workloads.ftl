### The lanes and the steps of the workloads in the nodes view.

workloads_heading = Working Pods
workloads_waits = Waits
workloads_wait = { $wait ->
    [noticing] Noticing { $time }
    [gate] Gate { $time }
    [toleration] Toleration { $time }
    [starting] Start { $time }
   *[other] Gate closed
    }
workloads_toleration_unused = Toleration cut short
workloads_toleration_part = Tolerated { $time } of { $length }
workloads_more = { $group ->
    [affected] Also affected: { $names }.
    [lucky] { $count ->
        [one] { $names } was lucky: all its Pods are in another zone.
       *[other] { $names } were lucky: each has all its Pods in another zone.
        }
   *[other] Not affected: { $names }.
    }
workloads_count = { $working } of { $wanted }
workloads_changing = Changes repeatedly
workloads_shared_lane = { $name } and { $count } more
