gitops_helm_policy_requires_manifest = 仅当 Release 的清单带有注解 helm.sh/resource-policy 时，{ $owner } 才会保留 { $objects }，因为 Helm 会忽略集群中对象上的该注解。请用 helm get manifest 确认。
gitops_helm_policy_not_from_chart = 尽管带有注解 helm.sh/resource-policy，{ $owner } 仍很可能删除 { $objects }。Helm 只从 Release 的清单读取该注解，而 managedFields 显示它不是由 Helm 设置的。请先将其加入 Chart 并升级 Release。
gitops_delete_false_option = Argo CD 的版本为 3.4 或更高。更早的版本会忽略 { $owner } 的 syncOptions 中的 Delete=false，并删除 { $objects }。
gitops_application_retained = { $object } 因其 ApplicationSet 的 applicationsSync 策略而保留。如果 ApplicationSet 控制器用 --policy 覆盖了该策略，它会被删除。
gitops_approval_required = 由于有资源带有同步选项 Delete=confirm，{ $owner } 在删除获得批准之前会一直处于终止中。
gitops_project_missing = { $owner } 在其 AppProject 恢复之前会一直处于终止中。
gitops_resource_terminating = { $owner } 会保持终止中状态，直到其已处于终止中的资源消失。
gitops_deleted_once_unblocked = { $sentence }之后 Argo CD 会删除 { $objects }。
gitops_project_in_use = 只要还有 Application 属于 { $owner }，它就会一直处于终止中：{ $objects }。
gitops_service_account_missing = { $owner } 的 ServiceAccount 不存在，因此 Flux 会保留 { $objects }。
gitops_service_account_deleted = 此次删除也会移除 { $owner } 的 ServiceAccount，因此 Flux 会保留 { $objects }。如果 Flux 在该 ServiceAccount 消失之前执行，则会删除它们。
gitops_helm_would_keep = helm uninstall 会保留 { $object }，因为清单为它设置了注解 helm.sh/resource-policy。本预测针对的是 kubectl delete -f，该命令会删除它。要预测卸载，请使用 --helm-uninstall。
gitops_helm_keeps = Helm 不会删除 { $object }，因为清单为它设置了注解 helm.sh/resource-policy。
gitops_helm_policy_bypassed = 注解 helm.sh/resource-policy 无法保护 { $object }。Helm 会跳过它，但它会随其他对象（例如其命名空间）一起被删除。
gitops_helm_ignores_policy = { $object } 在集群中带有注解 helm.sh/resource-policy，但清单中没有，因此 helm uninstall 会删除它。
