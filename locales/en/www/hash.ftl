hash_workload = Workload
hash_invalid_count = collisionCount must be an integer from 0 to 2147483647. The last valid value is still in use.
hash_count_unset = unset
hash_compare_with = Compare with
hash_compare_default = The previous revision or Kubernetes version
hash_compared_with = compared with { $hash }
hash_another_version = Another version
hash_another_template = Another template
hash_edited = { $title } (edited)
hash_names = Kubernetes { $version } names the { $kind } of { $workload } { $name }.
hash_value = In Kubernetes { $version }, the pod template of { $workload } has the hash { $hash }.
hash_uses_count = The hash is computed with collisionCount { $count }.
hash_distinct = { $count ->
        [one] The same hash from Kubernetes 1.8 to 1.{ $newest }
       *[other] { $count } different hashes from Kubernetes 1.8 to 1.{ $newest }
    }
hash_defaults_unverified = The simulated API defaults are not verified for this Kubernetes version. For an exact hash, use the output of kubectl get.
hash_time_zone = The template's metadata has a timestamp, so the hash depends on the time zone of kube-controller-manager. This result assumes that its container has no time zone data.
hash_same = { $first } and { $second } have the same hash, { $hash }, and their pod templates are equal.
hash_collision = { $first } and { $second } have the same hash, { $hash }, but differ in { $count ->
        [one] 1 field
       *[other] { $count } fields
    }. The controller resolves this collision with collisionCount.
hash_equivalent = { $first } ({ $hash }) and { $second } ({ $other }) format { $count ->
        [one] 1 field
       *[other] { $count } fields
    } differently. The templates are semantically equal, so this change triggers no rollout.
hash_different = { $first } ({ $hash }) and { $second } ({ $other }) differ in { $count ->
        [one] 1 field
       *[other] { $count } fields
    }. Changing one pod template to the other triggers a rollout.
hash_versions_agree = Kubernetes { $first } and { $second } compute the same hash, { $hash }.
hash_versions_differ = Kubernetes { $first } computes { $hash } and { $second } computes { $other }, because the hash input differs in { $count ->
        [one] 1 field
       *[other] { $count } fields
    }. An upgrade triggers no rollout: the controller finds ReplicaSets by their templates.
hash_labels_matched = Kubernetes { $versions } produces the pod-template-hash of { $count } of { $total ->
        [one] 1 ReplicaSet
       *[other] { $total } ReplicaSets
    }.
hash_labels_unmatched = { $count ->
        [one] 1 pod-template-hash label matches
       *[other] { $count } pod-template-hash labels match
    } no hash computed for a supported Kubernetes version. If the cluster is newer, its labels cannot be checked. Otherwise the template was edited, or another controller created the ReplicaSet.
hash_labels_unchecked = The cluster runs Kubernetes 1.{ $minor }, which is newer than every supported version, so the labels that it wrote cannot be checked.
hash_no_labels = No open ReplicaSet has a pod-template-hash label. Enter a label value to see which Kubernetes versions produce it.
hash_search_intro = The hash has only 32 bits, so different pod templates can share one. Find a template that collides with { $workload } in Kubernetes { $version }.
hash_searching = Searching for an annotation value that gives the same hash…
hash_found = Two different pod templates have the hash { $hash } in Kubernetes { $version }. The controller increments collisionCount to give the second ReplicaSet a unique name.
hash_encoding = The checksum { $sum } is encoded as { $hash }. The encoding has no vowels, so names cannot spell words.
hash_template_title = Template
hash_form = Treat as
hash_manifest = Manifest
hash_manifest_about = Apply the API server's defaults and normalization before hashing
hash_stored = Stored
hash_stored_about = Hash the template unchanged, as kubectl get returns it
hash_samples = Samples
hash_no_cluster_templates = The pod templates of this cluster were not kept, because they can contain secrets. Drop or paste the output of “kubectl get deploy,rs,ds,sts -A -o yaml” here.
hash_no_workloads = No object in the open cluster has a pod template.
hash_drawn = Workloads added in the editor have no pod template: { $names }.
hash_revert = Discard edits
hash_edit_label = Manifest with the pod template. Edit it to see how the hash changes.
hash_edit_hint = Change the image, and the hash changes. Fields outside the template, such as replicas, have no effect.
hash_too_long = This object is too large to edit here. You can still inspect and compare its hash.
hash_last_valid = The results are for the last valid manifest.
hash_reading = Reading files: { $done } of { $total } kB
hash_matching = Matching hashes to versions: { $done } of { $total } ReplicaSets
hash_skipped = Some input was skipped. { $cause }
hash_open_failed = No pod templates were opened. { $cause }
hash_versions = Versions
hash_version = Kubernetes version
hash_versions_lead = Kubernetes versions with the same hash share a row. Expand a row to see which fields changed.
hash_computing = Computing…
hash_unverified_versions = Simulated API defaults are not verified for { $versions }
hash_label_value = Label value: { $label }
hash_fields_changed = { $count ->
        [one] 1 field changed
       *[other] { $count } fields changed
    }
hash_more = { $count } more
hash_unknown_fields = Fields that this Kubernetes version lacks: { $fields }
hash_dropped_fields = Dropped or changed by the API server: { $fields }
hash_field_added = added
hash_field_removed = removed
hash_field_changed = changed
hash_tools = Tools
hash_picture = How the template becomes a name
hash_purpose = { $kind ->
    [StatefulSet] A StatefulSet stores each version of its pod template in a ControllerRevision. A hash of the template gives each revision its own name.
    [DaemonSet] A DaemonSet stores each version of its pod template in a ControllerRevision. A hash of the template gives each revision its own name.
   *[other] A Deployment has one ReplicaSet for each version of its pod template. The hash gives each one its own name and pod-template-hash label.
    }
hash_input = Hash input
hash_compare = Compare
hash_identify = Identify version
hash_collision_title = Collision
hash_encoding_title = Encoding
hash_fields_title = Fields
hash_all_fields = All
hash_set_fields = Non-empty
hash_which_fields = Fields to list
hash_more_fields = { $count ->
        [one] 1 more field appears
       *[other] { $count } more fields appear
    } only in the hash input.
hash_input_title = Hash input, { $bytes } bytes
hash_revision_title = ControllerRevision data, { $bytes } bytes
hash_layout = Layout
hash_by_field = By field
hash_by_field_about = Show one field per line. The added line breaks are not hashed.
hash_raw = Raw
hash_raw_about = Show the exact bytes that are hashed
hash_origin_given = specified
hash_origin_given_about = The manifest sets this value.
hash_origin_rewritten = normalized
hash_origin_rewritten_about = The API server converted this value to its canonical form.
hash_origin_default = default
hash_origin_default_about = The API server set this default value.
hash_origin_zero = unset
hash_origin_zero_about = The field is not set, but its name and Go type are still hashed.
hash_differs = differs
hash_bytes = bytes { $start } to { $end }
hash_truncated = { $bytes } more bytes are not shown. Copy the hash input to see all of it.
hash_field = Field
hash_absent = absent
hash_no_difference = The two hash inputs are identical.
hash_show_in_text = Show { $field } in the hash input
hash_matching_versions = Matching Kubernetes versions
hash_no_match = No Kubernetes version produces this hash with a collisionCount of up to { $limit }.
hash_enter_label = Check a pod-template-hash against { $workload }
hash_label_format = A pod-template-hash has 1 to 10 characters from 456789bcdf. Up to Kubernetes 1.11, it is a decimal number.
hash_image_label = Image for the first container of the colliding template
hash_find = Find a collision
hash_tried = Tried { $tried } of about { $expected } values
hash_colliding_template = The second template uses the new image and has the annotation { $annotation }.
hash_sync_first = The Deployment starts with the first template, and the controller creates ReplicaSet { $name }.
hash_sync_conflict = The Deployment changes to the second template. Creating { $name } fails with AlreadyExists. The existing ReplicaSet has a different template, so the controller writes collisionCount { $count } to the status and requeues the Deployment.
hash_sync_retry = The controller retries. With collisionCount { $count } the hash is different, and it creates ReplicaSet { $name }.
hash_sync_rollback = After a rollback to the first template, the controller finds { $name } by comparing templates. collisionCount does not change.
hash_collides_in = The templates collide only in Kubernetes { $versions }. Other versions serialize them differently.
hash_compare_both = Compare both
hash_search_method = The hash function, FNV-1a, is reversible byte by byte. The search hashes 262,144 prefixes of an annotation value, then works backwards from the target hash through suffixes until one matches a prefix.
hash_checksum = Checksum
hash_encoded = Encoded hash
hash_digit = Digit
hash_character = Character
hash_invalid_checksum = The checksum must be an integer from 0 to 4294967295.
hash_invalid_encoded = This is not a valid hash. Use up to 10 characters from 456789bcdf, and do not start with 4.
hash_encoding_method = Kubernetes uses each digit's ASCII code, modulo 27, as an index into bcdfghjklmnpqrstvwxz2456789. The ten digits map to ten different characters, so the encoding is reversible.
hash_tab_template = Template
hash_tab_input = Input
hash_tab_more = More
hash_suggestion = Press Next to set the image to { $image } in the cluster.
hash_suggestion_trial = Press Next to try the image { $image }.
hash_would_name = Kubernetes { $version } would name a new { $kind } of { $workload } { $name }.
hash_trial = This edit is only a trial. It does not change the cluster, and your next action replaces it.
hash_trial_same = Your edit leaves the hash unchanged, so it would not start a rollout. It is only a trial, and does not change the cluster.
hash_trial_older = An older ReplicaSet already has this name, so no new one would be created. This edit is only a trial, and does not change the cluster.
hash_outdated = This template is read from the dump, and may lack a change that you have made since.
hash_other_name = Its newest ReplicaSet here is named { $name }. A Deployment matches ReplicaSets by template, not by name.
hash_filtered_name = The other lenses keep only a part of a dump's template, so they name this ReplicaSet { $name }.
hash_replaces = This ReplicaSet replaces { $name }. The other lenses show the rollout.
hash_none_read = No pod templates are open.
hash_show_samples = Show the samples
