kubectl_supported_commands = The simulation supports these commands:
kubectl_unsupported = { $feature } is not supported here.
kubectl_command_too_long = A command can have at most { $limit } bytes.
kubectl_unclosed_quote = The command has an unclosed quote or ends with a backslash.
kubectl_unsupported_shell_syntax = This prompt is not a shell. Enter one command, without pipes or redirection.
kubectl_invalid_selector = The selector is invalid at column { $column }. Examples: app=web, 'tier in (a,b)'.
kubectl_truncated = Only the first { $limit } of { $count } objects are shown. Narrow the selection with -n, -l or a name.
kubectl_too_many_objects = One command can change at most { $limit } objects, and this one selects { $count }. Narrow the selection with -l or names.
kubectl_only_simulated_fields = Only the fields that the simulation keeps are shown.
kubectl_delete_does_not_wait = The deletion has started. Real kubectl would now wait for it to finish.
kubectl_patch_invalid_json = The patch must be JSON in single quotes: { $detail }.
kubectl_patch_unsupported_field = Changing { $field } is not simulated, so the patch was not applied. On this object, you can patch { $supported_fields }.
kubectl_patch_wrong_value_type = { $field } has a value of the wrong type, so the patch was not applied.
kubectl_namespace_finalizers_ignored = The API server ignores this field in a patch: a Namespace's spec.finalizers change only through its finalize subresource.
kubectl_not_scalable = Scaling { $object } is not simulated. It must be a Deployment, ReplicaSet or StatefulSet whose controller runs, with its spec and pods in the input.
kubectl_max_replicas = The prompt scales to at most { $limit } replicas.
kubectl_simulation_stopped = The simulation has stopped and accepts no requests. Restart it.
kubectl_patch_too_many_copies = A patch can have at most { $limit } copy operations.
