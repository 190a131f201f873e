### What a node failure or a drain does to each workload.

survival_duration = { $minutes ->
    [0] { $seconds } s
   *[other] { $seconds ->
        [0] { $minutes } min
       *[other] { $minutes } min { $seconds } s
        }
    }
survival_result = { $form ->
    [none-wanted] Needs no Pods any more
    [down-until] Down until { $place } returns
    [stays-down] Stays down
    [down] Down
    [stays-degraded] Stays at { $working } of { $wanted }
    [degraded] At { $working } of { $wanted }
    [unknown] Cannot tell whether it recovers
    [interrupted] Was down for { $time }
    [repeated] Was down { $count } times, for { $time } in total
    [stayed-up] Stayed up, short of Pods for { $time }
    [unready] Was not ready before either
    [lucky] Spared by luck
   *[unaffected] Not affected
    }
survival_result_after_outage = { $result }, after { $time } down
survival_title = { $form ->
    [none-wanted] { $name } needs no Pods any more
    [down-until] { $name } stays down
    [stays-down] { $name } stays down
    [down] { $name } is down
    [stays-degraded] { $name } stays at { $working } of { $wanted }
    [unknown] { $name } may not recover
    [interrupted] { $name } is back after { $time }
    [repeated] { $name } was down { $count } times
    [stayed-up] { $name } recovers
    [unready] { $name } was not ready before
   *[other] { $name } is at { $working } of { $wanted }
    }
survival_cause = { $cause ->
    [one-zone] All its Pods are in { $detail }, which did not fail.
    [none-wanted] It was deleted or scaled to 0, or has finished.
    [replaced] The Pods that it lost were replaced.
    [replaced-after] Kubernetes waited { $detail } before it replaced the Pods.
    [removed] A replacement came only after { $detail } was removed.
    [returned] It was complete only after its nodes returned.
    [not-moved-back] Its replacements do not move back to { $detail }.
    [not-created] Its controller has not created a replacement yet.
    [starting] A Pod is not ready yet.
    [toleration] Its Pods tolerate the taint for { $detail }.
    [gate] Its node waits at the gate for a taint.
    [noticing] Kubernetes has not noticed the failure yet.
    [selector] No available node matches its selector or affinity.
    [volume] No usable node can reach its volume.
    [port] Its host port is taken on every suitable node.
    [room] { $detail ->
        [pods] No suitable node has room for another Pod.
       *[other] No suitable node has enough { $detail } left.
        }
    [spread-label] The nodes lack the label of its spread constraint.
    [spread-domains] Its spread constraint has fewer than minDomains.
    [spread-failed] Its spread constraint still counts { $detail }.
    [spread] Its spread constraint needs a Pod in { $detail } first.
    [affinity] No available node meets its Pod affinity.
    [anti-affinity] Pod anti-affinity rules out every suitable node.
    [taints] Every node for it is cordoned or tainted.
    [configuration] { $detail } is missing.
    [refused-reference] { $detail } is missing, so its Pods are refused.
    [refused-bounds] Its Pods do not fit a LimitRange, and are refused.
    [refused-security] Pod Security refuses its Pods at the level { $detail }.
    [refused-resources] Its Pods lack a request or a limit that { $detail } requires.
    [refused-quota] { $detail } has no room for another Pod.
    [missing-key] The key { $detail } is missing.
    [missing-node] Its nodeName is { $detail }, which does not exist.
    [evicted] A NoExecute taint on { $detail } evicts each replacement before it is ready.
    [in-use] { $detail } uses its disk on another node. One disk needs one replica and the Recreate strategy.
    [probe] Its { $detail } probe fails.
    [missing-storage] { $detail } is missing.
    [missing-volume] No usable volume matches its claim { $detail }.
    [missing-label] No node matches { $detail }.
    [missing-volume-label] No node matches { $detail } for its volume.
    [missing-spread-key] No node has the label { $detail }.
    [missing-affinity-key] No node has the label { $detail }.
    [missing-resource] No node offers { $detail }.
    [claim] Its claim { $detail } is missing or Terminating.
    [attached] Its volume is still attached to a failed node.
    [unbound] A Pod has an unbound claim or a scheduling gate.
    [unready] The containers of a Pod are not ready.
    [daemon] A DaemonSet's Pods stay with their nodes.
    [pinned] Its nodeName sends every replacement to { $detail }.
    [never-evicted] Its Pods tolerate the taint without a time limit.
    [gate-closed] The zone's gate is closed, so evictions stop.
    [all-zones-down] Every zone is down, so no Pod is evicted.
    [terminating] { $detail } stays Terminating, so it is not replaced.
    [job-failed] The Job has failed, so it starts no more Pods.
    [operator] Its operator is not simulated.
    [incomplete] The dump lacks its spec or some of its Pods.
    [no-controller] It has no controller that would replace it.
   *[untouched] It has lost no Pod.
    }
survival_sentence = { $workload }: { $result }. { $cause }
survival_several = { $down ->
    [yes] { $names } stay down
   *[no] { $names } recover
    }
survival_more = { $count ->
    [1] 1 more is affected
   *[other] { $count } more are affected
    }
survival_clauses = { $last ->
    [yes] { $first }, and { $second }
   *[no] { $first }, { $second }
    }
survival_names = { $count ->
    [0] { $names }
   *[other] { $names } and { $count } more
    }
survival_disruption_of_place = { $state ->
    [healthy] { $place } returns
    [cordoned] { $place } is cordoned
    [unfit] { $place } becomes unusable
    [deleted] { $place } is deleted
   *[down] { $place } fails
    }
survival_disruption_of_nodes = { $state ->
    [healthy] { $count } nodes return
    [cordoned] { $count } nodes are cordoned
    [unfit] { $count } nodes become unusable
    [deleted] { $count } nodes are deleted
   *[down] { $count } nodes fail
    }
survival_volume_note = For { $names }, a ReadWriteOnce volume is assumed to stay in the zone of its first Pod, as a cloud disk does.
survival_too_large = The cluster has more than { $max } Pods, so its workloads get no results of their own. To ask about fewer, open the manifests of one application, or dump one namespace: `kubectl get all,pvc,pv,nodes -n NAMESPACE -o json`.
survival_scope = These results count working Pods, and say nothing about traffic or quorum. The real scheduler breaks ties at random, so it may put a Pod in another zone.
survival_gate_race = One failed node usually passes the gate before it closes, and only its Pods are evicted. This is a race, so a real cluster can let another node through, or none.
survival_only_luck = no Pod is lost, but only luck spares { $names }
survival_wait = { $wait ->
    [noticing] Noticing the failure took { $time }.
    [gate] The wait at the gate took { $time }.
    [toleration] The toleration took { $time }.
    [quota] The wait for room in a quota took { $time }.
    [detach] Detaching its disk took { $time }.
   *[start] Starting a replacement took { $time }.
    }
survival_slow_start = { $cause } A replacement then took { $time } to start.
survival_exposure = { $is_only_pod ->
    [yes] Its only Pod was
   *[no] All its Pods were
    } { $is_zone ->
    [yes] in
   *[no] on
    } { $place }. { $cause }
survival_kept_nodes = Failed Nodes are assumed to stay in the cluster. A managed cluster often removes them, which ends some outages after about three minutes, but does not move a disk to another zone.
survival_unknown = Cannot tell for { $object }. { $reason }
survival_unknown_reason = { $reason ->
    [operator] An operator may create Pods for { $count ->
        [1] it.
       *[other] them.
        }
    [operator-pods] An operator controls the Pods, and is not simulated.
    [skipped] { $count ->
        [1] It has a mistake, so it is not simulated.
       *[other] They have mistakes, so they are not simulated.
        }
    [refused] An API server would refuse { $count ->
        [1] it.
       *[other] them.
        }
    [unreadable] A part of the input was not read, and may add or change workloads.
    [incomplete] The dump lacks the spec or some of the Pods.
    [assumed-claim] The files lack the claim { $claim }, whose disk may be in one zone.
    [missing-claim] The dump lacks the claim { $claim }, whose disk may be in one zone.
    [missing-volume] The dump lacks the volume of the claim { $claim }, which may be in one zone.
    [inline-disk] The Pods name a disk without a claim, and it may be in one zone.
   *[no-zone] A Pod is on a Node that has no zone label.
    }
survival_missing_namespace = The Namespace { $name } does not exist, so nothing can be created in it.
survival_duplicate = It has different definitions in { $ignored } and in { $used }. Open one of them at a time.
survival_unsimulated = { $reason ->
    [readiness-gate] Another controller sets the condition of a readiness gate, and is not simulated.
    [preemption] A Pod may preempt one of lower priority, which is not simulated.
    [scheduler] Another scheduler places the Pods, and is not simulated.
    [devices] The Pods claim devices, whose allocation is not simulated.
    [runtime] The scheduling rules and the overhead of a RuntimeClass are not simulated.
    [exclusive] Two Pods share a ReadWriteOncePod claim, which is not simulated.
    [success] The success policy of a Job is not simulated.
    [deadline] The activeDeadlineSeconds of a Pod is not simulated.
    [command] The result of a container's script is not known. State it with the annotations kubeloupe/run-seconds and kubeloupe/exit-code.
    [root] A container has runAsNonRoot and the user 0. A real kubelet refuses to start it, which is not simulated.
    [zone] The schedule of a CronJob is read in UTC, and not in its time zone.
    [unavailable] The maxUnavailable of a StatefulSet is not simulated.
    [policy] An admission policy may refuse the Pods, and its expressions are not evaluated.
    [mutation] A mutating webhook or policy may change the Pods so that they are admitted.
    [security] Whether Pod Security admits the Pods depends on the version of its standard.
   *[scopes] A ResourceQuota has scopes, which are not simulated.
    }
survival_more_unknown = Cannot tell for { $count } more.
survival_about = { $unit ->
    [seconds] about { $count } seconds
   *[minutes] about { $count } minutes
    }
survival_workloads = { $count ->
    [1] 1 workload
   *[other] { $count } workloads
    }
survival_others = { $count }
survival_count = { $result ->
    [down] { $subject } down
    [degraded] { $subject } short of Pods
    [interrupted] { $subject } down for { $time }
    [up-to] { $subject } down for up to { $time }
    [stayed-up] { $subject } stayed up
    [unready] { $subject } not ready before
    [lucky] { $subject } spared only by luck
   *[unknown] cannot tell for { $subject }
    }
