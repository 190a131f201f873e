### What Argo CD, Flux and Helm keep.

gitops_helm_policy_requires_manifest = { $owner } keeps { $objects } only if the release's manifest has the annotation helm.sh/resource-policy, because Helm ignores it on live objects. Check with helm get manifest.
gitops_helm_policy_not_from_chart = { $owner } probably deletes { $objects } despite the annotation helm.sh/resource-policy. Helm reads it only from the release's manifest, and managedFields shows that Helm did not set it. Add it to the chart, and upgrade the release first.
gitops_delete_false_option = Argo CD is version 3.4 or later. Older versions ignore Delete=false in the syncOptions of { $owner }, and delete { $objects }.
gitops_application_retained = { $object } remains because of its ApplicationSet's applicationsSync policy. It is deleted if the ApplicationSet controller overrides that policy with --policy.
gitops_approval_required = { $owner } stays terminating until its deletion is approved, because a resource has the sync option Delete=confirm.
gitops_project_missing = { $owner } stays terminating until its AppProject exists again.
gitops_resource_terminating = { $owner } stays terminating until those of its resources that are already terminating are gone.
gitops_deleted_once_unblocked = { $sentence } Argo CD then deletes { $objects }.
gitops_project_in_use = { $owner } stays terminating while Applications belong to it: { $objects }.
gitops_service_account_missing = The ServiceAccount of { $owner } does not exist, so Flux leaves { $objects } in place.
gitops_service_account_deleted = This deletion also removes the ServiceAccount of { $owner }, so Flux leaves { $objects } in place. If Flux acts before the ServiceAccount is gone, it deletes them.
gitops_helm_would_keep = helm uninstall would keep { $object }, because the manifest gives it the annotation helm.sh/resource-policy. This forecast is for kubectl delete -f, which deletes it. Use --helm-uninstall to forecast the uninstall.
gitops_helm_keeps = Helm does not delete { $object }, because the manifest gives it the annotation helm.sh/resource-policy.
gitops_helm_policy_bypassed = The annotation helm.sh/resource-policy does not protect { $object }. Helm skips it, but it is deleted with another object, such as its Namespace.
gitops_helm_ignores_policy = { $object } has the annotation helm.sh/resource-policy in the cluster but not in the manifest, so helm uninstall deletes it.
