### Reading a live cluster.

live_access_forbidden = Listing these resources is forbidden, so the result omits them: { $resources }.
live_access_namespace_only = These resources were read only in the namespace { $namespace }, because listing them in all namespaces is forbidden: { $resources }.
live_access_skipped = These resources were skipped on request, so the result omits them: { $resources }.
live_no_api = the server did not respond as a Kubernetes API server; check the context with `kubectl cluster-info`
live_unreachable = the API server is unreachable; check the connection with `kubectl cluster-info`
live_discovery_rejected = the API server refused discovery with status { $status }; check your credentials with `kubectl auth whoami`
live_throttled = the API server is overloaded and keeps responding with status 429; try again later
live_too_many_objects = the cluster has more than { $max } objects; save the relevant namespaces with kubectl get -o json, and run kubeloupe on that file
live_too_many_bytes = the cluster's objects exceed { $max } bytes; save the relevant namespaces with kubectl get -o json, and run kubeloupe on that file
live_namespace_invalid = `{ $name }` is not a namespace name: use up to 63 lowercase letters, digits and hyphens
