event_title = { $event ->
    [volumeReleased] { $name } is Released
    [refused] The request is refused
    [created] { $name } is created
    [terminating] { $name } becomes Terminating
    [removed] { $name } is gone
    [finalizerAdded] { $name } gets a finalizer
    [finalizerRemoved] { $name } loses a finalizer
    [cleanedUp] A cleanup for { $name } ends
    [watched] An event about { $name } arrives
    [queued] { $name } joins the queue
    [dequeued] A worker takes { $name }
    [requeued] { $name } returns to the queue
    [classified] The owner of { $name } is checked
    [kept] { $name } is kept
    [blocked] { $name } has to wait
    [virtualNode] The graph updates { $name }
    [absentOwner] { $name } is noted as absent
    [referenceAdded] { $name } gets an owner
    [referenceRemoved] { $name } loses an owner reference
    [cycle] { $name } stops blocking its owners
    [invalidReference] { $name } has an invalid reference
    [namespace] The controller checks { $name }
    [dataLost] The data on { $name } is deleted
    [monitorStarted] A watch starts
    [status] { $name } reports { $detail }
    [heartbeatMissed] { $name } misses a heartbeat
    [nodeNotReady] { $name } is marked not ready
    [nodeReady] { $name } is Ready again
    [tainted] { $name } is tainted
    [untainted] { $name } loses its taint
    [evictionScheduled] The countdown of { $name } starts
    [evictionCancelled] The countdown of { $name } stops
    [poweredOff] { $name } loses power
    [secondCopy] A second { $name } starts
    [podNotReady] { $name } is marked not ready
    [podReady] { $name } becomes ready
    [Normal] { $name } is back to normal
    [PartialDisruption] { $name } crosses the threshold
    [FullDisruption] All of { $name } is down
    [allZonesDown] Every zone is down
    [evicted] { $name } is evicted
    [cacheBehind] The cache is behind
    [breakerOpened] The circuit breaker opens
    [breakerClosed] The circuit breaker closes
    [cordoned] { $name } is cordoned
    [uncordoned] { $name } is uncordoned
    [evictionRefused] Evicting { $name } is refused
    [drainEnded] The drain of { $name } ends
    [containerRestarted] The container of { $name } restarts
    [budgetViolated] Too few Pods are ready
    [scaled] { $name } is scaled
    [expectsCreations] The controller expects new Pods
    [expectsDeletions] The controller expects deletions
    [batch] The controller requests Pods
    [batchFailed] Requests are rejected
    [observed] An event reaches the cache
    [fulfilled] The expectations are met
    [syncWaits] The sync waits
    [expired] The expectations expire
    [eventLost] A watch event is lost
    [adopted] { $name } is adopted
    [released] { $name } is released
    [adoptionRefused] The adoption is refused
    [template] The template is read
    [serialized] The template becomes text
    [hashed] The text is hashed
    [named] The hash becomes a name
    [collision] The name is taken
    [reused] A ReplicaSet is reused
    [rolledOut] The rollout is complete
   *[heartbeat] { $name } sends a heartbeat
    }
