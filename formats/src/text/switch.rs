use super::Lang;
use kubeloupe_core::versions::Switch;

/// Describes in one sentence how Kubernetes behaves with `switch` on or off. A [`Switch`] is a behaviour that differs
/// between Kubernetes versions.
pub(crate) fn describe_switch(switch: Switch, on: bool, lang: Lang) -> &'static str {
    match switch {
        Switch::GcDeleteUsesResourceVersion if on => tr!(lang, switch_gc_delete_uses_resource_version_on),
        Switch::GcDeleteUsesResourceVersion => tr!(lang, switch_gc_delete_uses_resource_version_off),
        Switch::GcConflictGoneIsNotFound if on => tr!(lang, switch_gc_conflict_gone_is_not_found_on),
        Switch::GcConflictGoneIsNotFound => tr!(lang, switch_gc_conflict_gone_is_not_found_off),
        Switch::GcDeleteNotFoundIsVirtualDelete if on => {
            tr!(lang, switch_gc_delete_not_found_is_virtual_delete_on)
        }
        Switch::GcDeleteNotFoundIsVirtualDelete => {
            tr!(lang, switch_gc_delete_not_found_is_virtual_delete_off)
        }
        Switch::GcStartGateTimeout if on => tr!(lang, switch_gc_start_gate_timeout_on),
        Switch::GcStartGateTimeout => tr!(lang, switch_gc_start_gate_timeout_off),
        Switch::GcWorkersPauseDuringResync if on => tr!(lang, switch_gc_workers_pause_during_resync_on),
        Switch::GcWorkersPauseDuringResync => tr!(lang, switch_gc_workers_pause_during_resync_off),
        Switch::NamespacePodsFirst if on => tr!(lang, switch_namespace_pods_first_on),
        Switch::NamespacePodsFirst => tr!(lang, switch_namespace_pods_first_off),
        Switch::ApiGraceNeverIntoPast if on => tr!(lang, switch_api_grace_never_into_past_on),
        Switch::ApiGraceNeverIntoPast => tr!(lang, switch_api_grace_never_into_past_off),
        Switch::ApiPodGeneration if on => tr!(lang, switch_api_pod_generation_on),
        Switch::ApiPodGeneration => tr!(lang, switch_api_pod_generation_off),
        Switch::ApiOwnerReferenceIndexedCauses if on => {
            tr!(lang, switch_api_owner_reference_indexed_causes_on)
        }
        Switch::ApiOwnerReferenceIndexedCauses => tr!(lang, switch_api_owner_reference_indexed_causes_off),
        Switch::ApiOwnerReferencePlainTexts if on => tr!(lang, switch_api_owner_reference_plain_texts_on),
        Switch::ApiOwnerReferencePlainTexts => tr!(lang, switch_api_owner_reference_plain_texts_off),
        Switch::ApiPutMissingWithUidNotFound if on => tr!(lang, switch_api_put_missing_with_uid_not_found_on),
        Switch::ApiPutMissingWithUidNotFound => tr!(lang, switch_api_put_missing_with_uid_not_found_off),
        Switch::ApiBadDeleteOptions400 if on => tr!(lang, switch_api_bad_delete_options400_on),
        Switch::ApiBadDeleteOptions400 => tr!(lang, switch_api_bad_delete_options400_off),
        Switch::ApiGenerateNameRetries if on => tr!(lang, switch_api_generate_name_retries_on),
        Switch::ApiGenerateNameRetries => tr!(lang, switch_api_generate_name_retries_off),
        Switch::ApiUpdateInMissingNamespace if on => tr!(lang, switch_api_update_in_missing_namespace_on),
        Switch::ApiUpdateInMissingNamespace => tr!(lang, switch_api_update_in_missing_namespace_off),
        Switch::ApiCreateByPutClearsSystemFields if on => {
            tr!(lang, switch_api_create_by_put_clears_system_fields_on)
        }
        Switch::ApiCreateByPutClearsSystemFields => {
            tr!(lang, switch_api_create_by_put_clears_system_fields_off)
        }
        Switch::ApiDuplicateOwnersDropped if on => tr!(lang, switch_api_duplicate_owners_dropped_on),
        Switch::ApiDuplicateOwnersDropped => tr!(lang, switch_api_duplicate_owners_dropped_off),
        Switch::ApiNegativeGraceIsOne if on => tr!(lang, switch_api_negative_grace_is_one_on),
        Switch::ApiNegativeGraceIsOne => tr!(lang, switch_api_negative_grace_is_one_off),
        Switch::ApiPrivateDeleteOptions if on => tr!(lang, switch_api_private_delete_options_on),
        Switch::ApiPrivateDeleteOptions => tr!(lang, switch_api_private_delete_options_off),
        Switch::ApiPreconditionFollowsWrite if on => tr!(lang, switch_api_precondition_follows_write_on),
        Switch::ApiPreconditionFollowsWrite => tr!(lang, switch_api_precondition_follows_write_off),
        Switch::NodeGrace50s if on => tr!(lang, switch_node_grace50s_on),
        Switch::NodeGrace50s => tr!(lang, switch_node_grace50s_off),
        Switch::NodeNoexecuteByCurrentCondition if on => {
            tr!(lang, switch_node_noexecute_by_current_condition_on)
        }
        Switch::NodeNoexecuteByCurrentCondition => tr!(lang, switch_node_noexecute_by_current_condition_off),
        Switch::NodeLeaseCircuitBreaker if on => tr!(lang, switch_node_lease_circuit_breaker_on),
        Switch::NodeLeaseCircuitBreaker => tr!(lang, switch_node_lease_circuit_breaker_off),
        Switch::NodeMissingReadyRetries if on => tr!(lang, switch_node_missing_ready_retries_on),
        Switch::NodeMissingReadyRetries => tr!(lang, switch_node_missing_ready_retries_off),
        Switch::TaintEvictionForgetsDoneWork if on => tr!(lang, switch_taint_eviction_forgets_done_work_on),
        Switch::TaintEvictionForgetsDoneWork => tr!(lang, switch_taint_eviction_forgets_done_work_off),
        Switch::TaintEvictionCancelBeatsFiredTimer if on => {
            tr!(lang, switch_taint_eviction_cancel_beats_fired_timer_on)
        }
        Switch::TaintEvictionCancelBeatsFiredTimer => {
            tr!(lang, switch_taint_eviction_cancel_beats_fired_timer_off)
        }
        Switch::TolerationComparisonOperators if on => tr!(lang, switch_toleration_comparison_operators_on),
        Switch::TolerationComparisonOperators => tr!(lang, switch_toleration_comparison_operators_off),
        Switch::ConditionObservedGeneration if on => tr!(lang, switch_condition_observed_generation_on),
        Switch::ConditionObservedGeneration => tr!(lang, switch_condition_observed_generation_off),
        Switch::KubeletStatusOffset if on => tr!(lang, switch_kubelet_status_offset_on),
        Switch::KubeletStatusOffset => tr!(lang, switch_kubelet_status_offset_off),
        Switch::RsPodsByOwnerIndex if on => tr!(lang, switch_rs_pods_by_owner_index_on),
        Switch::RsPodsByOwnerIndex => tr!(lang, switch_rs_pods_by_owner_index_off),
        Switch::RsExactAvailabilityRequeue if on => tr!(lang, switch_rs_exact_availability_requeue_on),
        Switch::RsExactAvailabilityRequeue => tr!(lang, switch_rs_exact_availability_requeue_off),
        Switch::PodAvailableAtBoundary if on => tr!(lang, switch_pod_available_at_boundary_on),
        Switch::PodAvailableAtBoundary => tr!(lang, switch_pod_available_at_boundary_off),
        Switch::RsTerminatingReplicas if on => tr!(lang, switch_rs_terminating_replicas_on),
        Switch::RsTerminatingReplicas => tr!(lang, switch_rs_terminating_replicas_off),
        Switch::RsConsistencyStore if on => tr!(lang, switch_rs_consistency_store_on),
        Switch::RsConsistencyStore => tr!(lang, switch_rs_consistency_store_off),
        Switch::DsConsistencyStore if on => tr!(lang, switch_ds_consistency_store_on),
        Switch::DsConsistencyStore => tr!(lang, switch_ds_consistency_store_off),
        Switch::SsConsistencyStore if on => tr!(lang, switch_ss_consistency_store_on),
        Switch::SsConsistencyStore => tr!(lang, switch_ss_consistency_store_off),
        Switch::JobConsistencyStore if on => tr!(lang, switch_job_consistency_store_on),
        Switch::JobConsistencyStore => tr!(lang, switch_job_consistency_store_off),
        Switch::RankingSidecarRestarts if on => tr!(lang, switch_ranking_sidecar_restarts_on),
        Switch::RankingSidecarRestarts => tr!(lang, switch_ranking_sidecar_restarts_off),
        Switch::DeploymentNameCut if on => tr!(lang, switch_deployment_name_cut_on),
        Switch::DeploymentNameCut => tr!(lang, switch_deployment_name_cut_off),
        Switch::DeploymentRecreateAlwaysEnqueues if on => {
            tr!(lang, switch_deployment_recreate_always_enqueues_on)
        }
        Switch::DeploymentRecreateAlwaysEnqueues => tr!(lang, switch_deployment_recreate_always_enqueues_off),
        Switch::DeploymentScalingTextsFromTo if on => tr!(lang, switch_deployment_scaling_texts_from_to_on),
        Switch::DeploymentScalingTextsFromTo => tr!(lang, switch_deployment_scaling_texts_from_to_off),
        Switch::DaemonsetRelabelOnce if on => tr!(lang, switch_daemonset_relabel_once_on),
        Switch::DaemonsetRelabelOnce => tr!(lang, switch_daemonset_relabel_once_off),
        Switch::RevisionOmitsCreationTimestamp if on => {
            tr!(lang, switch_revision_omits_creation_timestamp_on)
        }
        Switch::RevisionOmitsCreationTimestamp => tr!(lang, switch_revision_omits_creation_timestamp_off),
        Switch::RevisionEqualityIgnoresLabels if on => tr!(lang, switch_revision_equality_ignores_labels_on),
        Switch::RevisionEqualityIgnoresLabels => tr!(lang, switch_revision_equality_ignores_labels_off),
        Switch::StatefulsetSemanticRevisionComparison if on => {
            tr!(lang, switch_statefulset_semantic_revision_comparison_on)
        }
        Switch::StatefulsetSemanticRevisionComparison => {
            tr!(lang, switch_statefulset_semantic_revision_comparison_off)
        }
        Switch::StatefulsetNegativeHistoryLimitOk if on => {
            tr!(lang, switch_statefulset_negative_history_limit_ok_on)
        }
        Switch::StatefulsetNegativeHistoryLimitOk => {
            tr!(lang, switch_statefulset_negative_history_limit_ok_off)
        }
        Switch::StatefulsetOnDeleteCompletes if on => tr!(lang, switch_statefulset_on_delete_completes_on),
        Switch::StatefulsetOnDeleteCompletes => tr!(lang, switch_statefulset_on_delete_completes_off),
        Switch::StatefulsetClaimsControllerReference if on => {
            tr!(lang, switch_statefulset_claims_controller_reference_on)
        }
        Switch::StatefulsetClaimsControllerReference => {
            tr!(lang, switch_statefulset_claims_controller_reference_off)
        }
        Switch::StatefulsetWaitsForAvailable if on => tr!(lang, switch_statefulset_waits_for_available_on),
        Switch::StatefulsetWaitsForAvailable => tr!(lang, switch_statefulset_waits_for_available_off),
        Switch::HistoryByOwnerIndex if on => tr!(lang, switch_history_by_owner_index_on),
        Switch::HistoryByOwnerIndex => tr!(lang, switch_history_by_owner_index_off),
        Switch::InformerStrictOrder if on => tr!(lang, switch_informer_strict_order_on),
        Switch::InformerStrictOrder => tr!(lang, switch_informer_strict_order_off),
        Switch::InformerBatches if on => tr!(lang, switch_informer_batches_on),
        Switch::InformerBatches => tr!(lang, switch_informer_batches_off),
        Switch::InformerRelistDeletesFirst if on => tr!(lang, switch_informer_relist_deletes_first_on),
        Switch::InformerRelistDeletesFirst => tr!(lang, switch_informer_relist_deletes_first_off),
        Switch::InformerAtomicRelist if on => tr!(lang, switch_informer_atomic_relist_on),
        Switch::InformerAtomicRelist => tr!(lang, switch_informer_atomic_relist_off),
        Switch::HostNetworkPortsInTemplates if on => tr!(lang, switch_host_network_ports_in_templates_on),
        Switch::HostNetworkPortsInTemplates => tr!(lang, switch_host_network_ports_in_templates_off),
    }
}
