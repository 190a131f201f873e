### What was skipped and assumed when manifests were opened.

import_helm = These files contain a Helm chart, whose templates cannot be used until they are rendered.
import_kustomize = These files contain the input of Kustomize, whose patches and settings are not applied here.
import_template = These files contain templates, such as those of a Helm chart, which cannot be used until they are rendered.
import_unrendered =
    { $is_packed ->
        [yes] { $cause } Unpack the archive, render the folder that you deploy, and use the output instead:
       *[no] { $cause } Render the folder that you deploy, and use the output instead:
    }
import_too_many_pods = The manifests ask for more than { $max } Pods. Open one application at a time, or use a dump of the cluster.
import_too_large = The manifests are larger than { $max } MiB. Open one application at a time, or leave out its CustomResourceDefinitions.
import_skipped = { $place }: { $object } was skipped. { $cause }
import_refused = { $place }: { $object } is invalid. { $cause }
import_idle = { $object } does not run as it is written. { $cause }
import_unnamed = An object
import_missing = It has no { $field }. Add that field, or check its indentation.
import_not_text = The field { $field } has a number or a boolean in place of text. Put the value in quotes.
import_not_quantity = The field { $field } has a value that is not a quantity, such as 500m or 1Gi. Correct the value, or fill in its variable.
import_not_base64 = The field { $field } is not encoded in base64. Encode the value, or move it to stringData.
import_invalid = The field { $field } has a value of the wrong type or form. Check its indentation and quotes, and fill in any variable.
import_too_many_replicas = It has more than { $max } replicas, which is the limit of the simulation. Lower spec.replicas.
import_misspelled_kind = Kubernetes has no such kind in that apiVersion. Did you mean { $meant }?
import_unknown_kind = Kubernetes has no such kind in that apiVersion. Check the spelling of both fields.
import_duplicate = { $object } is defined twice. The definition at { $used } is used, and the one at { $ignored } is ignored. If they belong to different environments, open one at a time.
import_reference =
    { $is_chart ->
        [yes] { $place }: { $object } installs a Helm chart, whose workloads are not simulated. Render the chart with `helm template`, and open the output instead.
       *[no] { $place }: { $object } deploys manifests from a repository. They are simulated only if they are among these files.
    }
import_unserved_budget = { $object } protects nothing, and is left out. Kubernetes has not served policy/v1beta1 since 1.25, so use policy/v1.
import_dump_nodes =
    { $unused ->
        [0] The manifests run on the ready Nodes of the dump ({ $nodes }), which start empty.
       *[other] The manifests run on the ready Nodes of the dump ({ $nodes }), which start empty. Its other objects ({ $unused }) are not used. To see those, open the dump alone.
    }
import_dump_without_nodes = The dump among these files has no ready Nodes, so its objects ({ $count }) are not used. To run the manifests on your Nodes, open them with the output of `kubectl get nodes -o yaml`.
import_exported =
    { $count ->
        [one] { $object } was exported from a cluster. It is applied as a manifest, without its status.
       *[other] { $count } objects, including { $object }, were exported from a cluster. They are applied as manifests, without their status.
    }
import_dump = The input is read as a dump of a cluster, because { $object } in { $file } has metadata.{ $field }. To apply objects as manifests, remove their uid, resourceVersion and timestamps.
import_dump_by_uids = The input is read as a dump of a cluster, because every object has metadata.uid. To apply the objects as manifests, remove that field.
import_invalid_record = The field "imported" is damaged. kubeloupe writes it when it opens manifests, so remove it, or open them again.

## Assumptions

assumed_note = Assumed: { $statement } { $reason }
assumed_note_off = No longer assumed: { $statement } { $reason }
assumed_object = { $object } exists.
assumed_keys =
    { $count ->
        [one] { $object } exists, with the key { $keys }.
       *[other] { $object } exists, with the keys { $keys }.
    }
assumed_storage = { $object } exists, with the access mode { $mode }.
assumed_namespace_off = Without it, its objects ({ $count }) cannot be created, and are left out.
assumed_target_namespace = Objects without a namespace are in { $name }.
assumed_target_namespace_reason = This applies to { $objects }.
assumed_replicas =
    { $count ->
        [1] { $workload } has 1 replica.
       *[other] { $workload } has { $count } replicas.
    }
assumed_replicas_reason = That is the minimum of { $autoscaler }. No metrics are simulated, so it adds no more.
assumed_claim_class = { $claim } has the storage class of the volume that it names.
assumed_claim_class_reason = It states no class, and the default class would keep it from binding.
assumed_hook = { $object } is not installed.
assumed_hook_reason = Helm creates it only for the hook { $events }.
assumed_no_hooks_title = Helm hooks left out
assumed_zone = The cluster has the zone { $name }.
assumed_label = Nodes have the label { $label }.
assumed_resource = The Nodes were sized to have enough { $name }, even after a zone has failed.
assumed_count = Nodes were added until the Pods fit, even after a zone has failed.
assumed_count_title = more Nodes
assumed_needed_by =
    { $count ->
        [one] { $objects } needs this.
       *[other] { $objects } need this.
    }

## Workloads that do not start

unstarted_workload = { $object } starts with { $ready } of { $wanted } Pods ready. { $cause }
unstarted_pending = { $cause } Change its manifest, or add what it needs.
import_lack_cause = { $cause } Add `assume: true` to the scenario to supply what its objects refer to and lack.
import_lack = { $object } cannot start. { $cause }
unstarted_containers = A Pod still runs an init container, has a container that exits, or waits for a readiness gate. Type `kubectl describe pods` at the prompt to see which.
unstarted_not_created = Its controller has not created the others. Type `kubectl get events` at the prompt to see whether they are refused.
