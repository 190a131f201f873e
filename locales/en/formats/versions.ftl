### Kubernetes versions and their differences.

versions_inferred_from_kubelet = Kubernetes { $version } is inferred from the newest kubelet version; the control plane may be newer.
versions_inferred_from_hash = Kubernetes { $version } is inferred from pod-template-hash labels; the control plane may run another version.
versions_nearest_supported = { $evidence } The nearest supported version, { $version }, is used. Hashes, generated names and other results may differ in your cluster.
versions_override_hint = { $evidence } Use --kubernetes to set the version.
versions_table_heading = Supported versions: Kubernetes 1.{ $oldest } to 1.{ $newest }. Verified against the Kubernetes source: 1.{ $first } to 1.{ $last }.
versions_release_candidate_note = The controllers, feature gates and API defaults of 1.{ $minor } were compared only with the release candidate { $candidate }.
versions_since = Since 1.{ $minor }
versions_until = Up to 1.{ $minor }
versions_off_by_default = Disabled by default in all versions
versions_gate = feature gate { $name }
versions_since_patch_release = from { $version }
versions_not_simulated = not simulated
versions_changes_heading = From Kubernetes 1.{ $from } to 1.{ $to }
versions_no_differences = There are no known differences between Kubernetes 1.{ $from } and 1.{ $to }.
versions_outcome_changes_heading = Changes to which objects are deleted or evicted, and when:
versions_request_changes_heading = Changes to requests, retries, status codes, Events or messages:
