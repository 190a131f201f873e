### Pod template hashes and revisions.

hash_current_replica_set = The current ReplicaSet is { $name }.
hash_form_manifest = manifest
hash_form_stored = stored object
hash_heading = { $object } ({ $form })
hash_heading_with_count = { $object } ({ $form }, collisionCount { $count })
hash_input_heading = Hash input in { $version }: { $bytes } bytes. Fields that are not zero or nil:
hash_origin_given = given
hash_origin_rewritten = rewritten
hash_origin_default = default
hash_label_unmatched = label { $label }: does not match this template in any version from { $oldest } to { $newest }, with any collisionCount up to { $max }. If the cluster is newer than { $newest }, the label cannot be checked. Otherwise the template was changed, or the Deployment controller did not create this ReplicaSet.
hash_label_unchecked = label { $label }: cannot be checked, because the cluster runs Kubernetes { $version } and the newest supported version is { $newest }
hash_label_matched = label { $label }: matches Kubernetes { $versions }, without a collisionCount
hash_label_matched_with_count = label { $label }: matches Kubernetes { $versions }, with collisionCount { $count }
hash_pair_heading = { $first } and { $second }
hash_pair_equal = { $first } and { $second }: equal templates with the same hash
hash_pair_collision = { $first } and { $second }: different templates with the same hash (a collision)
hash_pair_equivalent = { $first } and { $second }: different hashes, but the templates are semantically equal, so no new ReplicaSet is created
hash_pair_different = { $first } and { $second }: different templates with different hashes
hash_collision =
    { $object } has the hash { $hash } in { $version }. It collides with the template that has the image { $image } and the annotation { $annotation }: { $value }
    { "  " }first ReplicaSet   { $first }
    { "  " }second ReplicaSet  { $second } ({ $first } is in use, so collisionCount becomes 1)

## Notes

hash_unverified = { $object } is treated as a manifest. API server defaulting is not verified for { $versions }, so use the stored object to get a reliable hash.
hash_depends_on_time_zone = { $object } has a timestamp in its template metadata, so its hash depends on the time zone of kube-controller-manager. This hash assumes no time zone data.
hash_ignored_fields = { $object }: Kubernetes { $version } does not support { $fields }, which the hash therefore omits.
hash_dropped_fields = { $object }: the { $version } API server drops or rewrites { $fields }, because the feature gate is disabled by default.

## Errors

hash_unsupported_version = Kubernetes 1.{ $minor } is not supported. Use a version from { $oldest } to { $newest }.
hash_too_many_values = The template exceeds the limit of { $max } values.
hash_too_many_bytes = The template exceeds the limit of { $max } bytes of text.
hash_too_deep = The template exceeds the limit of { $max } levels of nesting.
hash_quantity_too_large = the quantity `{ $text }` expands to more than { $max } digits, which would stall the Kubernetes parser.
hash_quantity_too_long = the quantity `{ $text }` is longer than { $max } bytes.
hash_quantity_invalid_suffix = the quantity `{ $text }` has an invalid suffix.
hash_quantity_invalid = `{ $text }` is not a valid quantity.
hash_managed_fields_unsupported = { $field }: the hash of managedFields differs between Kubernetes builds. Remove the field from the template.
hash_unknown_fields = No Kubernetes version from { $oldest } to { $newest } has { $fields }. Check the spelling. If the cluster is newer than { $newest }, its hashes and labels cannot be checked.
hash_use_number = Use a number without quotes, such as 8080.
hash_use_range = Use an integer from { $min } to { $max }.
hash_use_boolean = Use true or false without quotes.
hash_use_quotes = Put the value in quotes.
hash_use_quantity = Use a value such as 500m, 2 or 1Gi.
hash_use_list = Start each list item with a dash.
hash_type_int32 = a 32-bit integer
hash_type_int64 = a 64-bit integer
hash_type_quantity = a quantity
hash_type_int_or_string = an integer or a string
