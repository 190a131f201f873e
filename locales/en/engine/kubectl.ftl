kubectl_supported_commands = The simulation supports these commands:
kubectl_unsupported = { $feature } is not supported here.
kubectl_command_too_long = A command can have at most { $limit } bytes.
kubectl_unclosed_quote = The command has an unclosed quote or ends with a backslash.
kubectl_unsupported_shell_syntax = This prompt is not a shell. Enter one command, without pipes or redirection.
kubectl_invalid_selector = The selector is invalid at column { $column }. Examples: app=web, 'tier in (a,b)'.
kubectl_truncated = Only the first { $limit } of { $count } objects are shown. Narrow the selection with -n, -l or a name.
kubectl_too_many_objects = One command can change at most { $limit } objects, and this one selects { $count }. Narrow the selection with -l or names.
kubectl_only_simulated_fields = Only the fields that the simulation keeps are shown.
kubectl_description_incomplete = This description omits some fields. To see them all, use get -o yaml.
kubectl_delete_does_not_wait = The deletion has started. Real kubectl would now wait for it to finish.
kubectl_patch_invalid_json = The patch must be JSON in single quotes: { $detail }.
kubectl_patch_wrong_value_type = { $field } has a value of the wrong type, so the patch was not applied.
kubectl_max_replicas = The prompt scales to at most { $limit } replicas.
kubectl_simulation_stopped = The simulation has stopped and accepts no requests. Restart it.
kubectl_rollout_not_simulated = kubectl { $command } is not simulated for { $object }. It must be a Deployment whose controller runs, with its spec, ReplicaSets and pods in the input.
kubectl_template_not_kept = The pod templates of a dump are not kept. Container names are not checked, and a real cluster would give the new ReplicaSet another name.
kubectl_events_dropped = Only the latest Events are kept. The number of earlier ones is { $count }.
kubectl_input_events = The Events in the input keep only their metadata.
kubectl_sort_field_missing = No selected object has a string or integer at { $path } among the fields that the simulation keeps. Use a dotted path such as .metadata.name.
kubectl_no_files = This prompt has no files. Only a lesson's challenge can provide them.
kubectl_available_files = You can use these files: { $files }.
kubectl_drain_waits = kubectl keeps waiting. The drain continues if you remove the cause.
kubectl_drain_retries_omitted = Further retries are not shown.
kubectl_jsonpath_unsupported = The JSONPath template is invalid or unsupported at column { $column }. Put it in single quotes. Between braces, you can use .field, \. for a dot in a name, [0], [*], [?(@.a=="b")] (also with != or only a path), quoted text, range and end.
kubectl_jsonpath_not_a_list = The JSONPath template has an index or a filter after a value that is not a list. Check the path with -o json.
kubectl_jsonpath_output_too_long = The template prints more than { $limit } bytes. Select fewer objects or fields.
