//! A limit is a Kubernetes feature that is not simulated, such as a ResourceQuota. A forecast reports a limit if, and
//! only if, that feature affects the deletion.

use super::verdicts::POD_OF_ANOTHER_NAMESPACE;
use super::*;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::LIMITS;
use kubeloupe_formats::text::Lang;

const POD: &str = "pod/db-0";
/// Metadata of an object that was created after the StatefulSet's pod.
const NEWER_THAN_POD: &str = "creationTimestamp: '2026-12-25T22:01:30Z'";
const ADMISSION_API_VERSION: &str = "apiVersion: admissionregistration.k8s.io/v1";
const SERVICE: &str =
    "{apiVersion: v1, kind: Service, metadata: {name: hook, namespace: shop}, spec: {selector: {app: db}}}";

/// A StatefulSet `shop/db` with one pod on the Node `w2`, plus `objects`, which has one YAML object per line.
/// `template_field` is added to the spec of the pod template.
fn stateful_set_dump(objects: &str, template_field: &str) -> Forecaster {
    let items: String = objects
        .lines()
        .chain([POD_OF_ANOTHER_NAMESPACE])
        .map(|object| format!("- {object}\n"))
        .collect();
    let template =
        "        restartPolicy: Always\n        terminationGracePeriodSeconds: 30\n    updateStrategy";
    load_case_with(
        "142-local-volume-on-a-deleted-node",
        &[
            ("items:\n", &format!("items:\n{items}")),
            (template, &format!("        {template_field}\n{template}")),
        ],
    )
}

/// Returns an object as one line of YAML. `api_version_and_kind` is, for example, `v1 Secret`.
fn object(api_version_and_kind: &str, metadata: &str, fields: &str) -> String {
    let (api_version, kind) = api_version_and_kind
        .split_once(' ')
        .expect("an apiVersion and a kind");
    format!("{{apiVersion: {api_version}, kind: {kind}, metadata: {{{metadata}}}, {fields}}}")
}

fn pod_admission_rules(operation: &str) -> String {
    format!("[{{operations: [{operation}], apiGroups: [''], apiVersions: [v1], resources: [pods]}}]")
}

fn webhook(metadata: &str, operation: &str, fields: &str) -> String {
    let webhook = format!("{{name: a, rules: {}, {fields}}}", pod_admission_rules(operation));
    format!(
        "{{{ADMISSION_API_VERSION}, kind: ValidatingWebhookConfiguration, metadata: {{name: a, {metadata}}}, webhooks: [{webhook}]}}"
    )
}

/// Returns a ValidatingAdmissionPolicy on pod deletions, and its binding with this validation action.
fn admission_policy(action: &str) -> String {
    let constraints = format!(
        "matchConstraints: {{resourceRules: {}}}",
        pod_admission_rules("DELETE")
    );
    format!(
        "{{{ADMISSION_API_VERSION}, kind: ValidatingAdmissionPolicy, metadata: {{name: a}}, spec: {{{constraints}}}}}\n\
         {{{ADMISSION_API_VERSION}, kind: ValidatingAdmissionPolicyBinding, metadata: {{name: a}}, spec: {{policyName: a, validationActions: [{action}]}}}}"
    )
}

fn reported_limits(dump: &Forecaster, targets: &str) -> Vec<String> {
    let forecast = forecast(dump, targets);
    let limits = forecast["summary"]["notSimulated"]
        .as_array()
        .into_iter()
        .flatten();
    limits.map(|limit| text(&limit["limit"]).to_owned()).collect()
}

#[test]
fn each_limit_is_reported_only_if_it_affects_the_deletion() {
    let (mut reported_ids, mut mismatches) = (Set::default(), Vec::new());
    let mut check = |dump: &Forecaster, targets: &str, expected: &'static str| {
        let reported = reported_limits(dump, targets).join(" ");
        mismatches
            .extend((reported != expected).then(|| format!("{targets}: `{reported}`, not `{expected}`")));
        reported_ids.insert(expected);
    };
    let namespaced_object = |api_version_and_kind: &str, metadata: &str, fields: &str| {
        object(
            api_version_and_kind,
            &format!("name: a, namespace: shop, {metadata}"),
            fields,
        )
    };
    let quota = |used_storage: &str| {
        namespaced_object(
            "v1 ResourceQuota",
            "",
            &format!(
                "status: {{hard: {{requests.storage: '1', secrets: '1'}}, used: {{requests.storage: {used_storage}, secrets: '1'}}}}"
            ),
        )
    };
    let namespace = |pod_security_level: &str| {
        object(
            "v1 Namespace",
            &format!("name: shop, labels: {{pod-security.kubernetes.io/enforce: {pod_security_level}}}"),
            "",
        )
    };
    let backend = "clientConfig: {service: {name: hook, namespace: shop}}";
    let webhook_with_service = |fields: &str| {
        format!(
            "{SERVICE}\n{}",
            webhook("", "CONNECT", &format!("{backend}, {fields}"))
        )
    };
    let owner_and_dependent = |owner: &str, dependent_kind: &str| {
        let (api_version, owner_kind) = owner.split_once(' ').expect("an apiVersion and a kind");
        let reference = format!(
            "ownerReferences: [{{apiVersion: {api_version}, kind: {owner_kind}, name: a, uid: o, controller: true}}]"
        );
        format!(
            "{}\n{}",
            namespaced_object(owner, "uid: o", "spec: {concurrencyPolicy: Forbid}"),
            namespaced_object(dependent_kind, &reference, "status: {conditions: []}")
        )
    };
    let flux_labels =
        "labels: {kustomize.toolkit.fluxcd.io/name: a, kustomize.toolkit.fluxcd.io/namespace: shop}";
    let flux_objects = |suspend: bool| {
        let owner = namespaced_object(
            "kustomize.toolkit.fluxcd.io/v1 Kustomization",
            "",
            &format!("spec: {{suspend: {suspend}}}"),
        );
        format!("{owner}\n{}", namespaced_object("v1 Secret", flux_labels, ""))
    };
    let argo_application = |self_heal: bool| {
        let fields = format!(
            "spec: {{syncPolicy: {{automated: {{selfHeal: {self_heal}}}}}}}, status: {{resources: [{{group: apps, kind: StatefulSet, namespace: shop, name: db}}]}}"
        );
        namespaced_object("argoproj.io/v1alpha1 Application", "", &fields)
    };
    let role_binding = namespaced_object("rbac.authorization.k8s.io/v1 RoleBinding", "", "");
    let cluster_binding = object(
        "rbac.authorization.k8s.io/v1 ClusterRoleBinding",
        "name: a",
        "subjects: [{kind: ServiceAccount, name: operator, namespace: shop}]",
    );
    let spread_constraint =
        |action: &str| format!("topologySpreadConstraints: [{{whenUnsatisfiable: {action}}}]");
    let anti_affinity = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{}]}}";
    let no_objects = String::new;
    for (objects, template_field, targets, expected) in [
        (webhook("", "DELETE", ""), "", POD, "admission-webhook"),
        (webhook("", "DELETE", ""), "", "sts/db", "admission-webhook"),
        (
            webhook("", "DELETE", "objectSelector: {matchLabels: {app: web}}"),
            "",
            POD,
            "",
        ),
        (webhook("", "CREATE", ""), "", POD, ""),
        (
            webhook(NEWER_THAN_POD, "CREATE", ""),
            "",
            POD,
            "admission-webhook",
        ),
        (webhook_with_service(""), "", "svc/hook", "webhook-backend"),
        (webhook_with_service(""), "", "sts/db", "webhook-backend"),
        (webhook_with_service(""), "", POD, ""),
        (webhook_with_service("failurePolicy: Ignore"), "", "svc/hook", ""),
        (admission_policy("Deny"), "", POD, "admission-policy"),
        (admission_policy("Warn"), "", POD, ""),
        (quota("1500m"), "", POD, "resource-quota"),
        (quota("1500m"), "", "sts/db", ""),
        (quota("500m"), "", POD, ""),
        (
            namespaced_object("v1 LimitRange", NEWER_THAN_POD, ""),
            "",
            POD,
            "limit-range",
        ),
        (
            namespaced_object("v1 LimitRange", "creationTimestamp: '2026-12-25T22:00:00Z'", ""),
            "",
            POD,
            "",
        ),
        (
            namespace("baseline"),
            "securityContext: {sysctls: [{name: net.ipv4.tcp_rmem}]}",
            POD,
            "pod-security",
        ),
        (namespace("baseline"), "", POD, ""),
        (
            object(
                "scheduling.k8s.io/v1 PriorityClass",
                "name: system-node-critical",
                "",
            ),
            "",
            "priorityclass/system-node-critical",
            "system-priority-class",
        ),
        (
            object(
                "scheduling.k8s.io/v1 PriorityClass",
                "name: usual",
                "globalDefault: true",
            ),
            "",
            "priorityclass/usual",
            "default-priority-class",
        ),
        (no_objects(), anti_affinity, "node/w2", "unready-replacement"),
        (no_objects(), anti_affinity, POD, ""),
        (
            no_objects(),
            "runtimeClassName: gvisor",
            "node/w2",
            "pod-placement unready-replacement",
        ),
        (
            no_objects(),
            &spread_constraint("DoNotSchedule"),
            "node/w2",
            "unready-replacement",
        ),
        (
            no_objects(),
            &spread_constraint("ScheduleAnyway"),
            "node/w2",
            "unready-replacement",
        ),
        (no_objects(), "schedulerName: batch", POD, "custom-scheduling"),
        (no_objects(), "schedulerName: default-scheduler", POD, ""),
        (
            no_objects(),
            "resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]",
            POD,
            "device-claims",
        ),
        (
            owner_and_dependent("batch/v1 CronJob", "batch/v1 Job"),
            "",
            "job/a",
            "cron-schedule",
        ),
        (
            owner_and_dependent("example.com/v1 Database", "v1 Secret"),
            "",
            "secret/a",
            "other-controller",
        ),
        (
            owner_and_dependent("example.com/v1 Database", "v1 Secret"),
            "",
            "database/a",
            "custom-resource",
        ),
        (flux_objects(false), "", "secret/a", "gitops-sync"),
        (flux_objects(true), "", "secret/a", ""),
        (argo_application(true), "", "sts/db", "gitops-sync"),
        (argo_application(false), "", "sts/db", ""),
        (
            namespaced_object(
                "v1 Service",
                "finalizers: [service.kubernetes.io/load-balancer-cleanup]",
                "",
            ),
            "",
            "svc/a",
            "load-balancer traffic",
        ),
        (
            namespaced_object("snapshot.storage.k8s.io/v1 VolumeSnapshot", "", ""),
            "",
            "volumesnapshot/a",
            "volume-snapshot",
        ),
        (quota("500m"), "", "resourcequota/a", "admission-control"),
        (
            namespaced_object(
                "policy/v1 PodDisruptionBudget",
                "",
                "spec: {selector: {matchLabels: {app: db}}}",
            ),
            "",
            "pdb/a",
            "workload-policy",
        ),
        (
            namespaced_object(
                "policy/v1 PodDisruptionBudget",
                "",
                "spec: {selector: {matchLabels: {app: db}}}",
            ),
            "",
            "pdb/a sts/db",
            "",
        ),
        (
            namespaced_object("coordination.k8s.io/v1 Lease", "", ""),
            "",
            "lease/a",
            "cluster-configuration",
        ),
        (
            namespaced_object("v1 Secret", "finalizers: [example.com/vault]", ""),
            "",
            "secret/a",
            "unknown-finalizer",
        ),
        (
            object("v1 Secret", "name: a, namespace: kube-system", ""),
            "",
            "secret/a",
            "unseen-users",
        ),
        (
            namespaced_object(
                "example.com/v1 Backup",
                "",
                "spec: {targetRef: {kind: StatefulSet, name: db}}",
            ),
            "",
            "sts/db",
            "custom-reference",
        ),
        (no_objects(), "", "ns/shop", "unseen-dependents"),
        (
            no_objects(),
            "priorityClassName: system-cluster-critical",
            "sts/db",
            "cluster-service",
        ),
        (
            cluster_binding.clone(),
            "serviceAccountName: operator",
            "sts/db",
            "cluster-service",
        ),
        (cluster_binding, "", "sts/db", ""),
        (
            namespaced_object("v1 Secret", "labels: {owner: helm}", ""),
            "",
            "secret/a",
            "unseen-users",
        ),
        (
            namespaced_object("v1 Pod", "", "spec: {nodeName: w2}, status: {phase: Running}"),
            "",
            "node/w2",
            "lost-with-node unready-replacement",
        ),
        (
            namespaced_object("v1 Secret", "", "")
                + "\n"
                + &object(
                    "v1 PersistentVolume",
                    "name: a",
                    "spec: {csi: {nodeStageSecretRef: {name: a, namespace: shop}}}",
                ),
            "",
            "secret/a",
            "custom-reference",
        ),
        (role_binding.clone(), "", "rolebinding/a", "permissions"),
        (role_binding, "", "rolebinding/a sts/db", "permissions"),
    ] {
        check(&stateful_set_dump(&objects, template_field), targets, expected);
    }

    let full_dump = edited_full_cluster(|object| {
        match text(&object["metadata"]["name"]) {
            "reindex" => object["spec"]["activeDeadlineSeconds"] = 3600.into(),
            "web-67cd7f8d8f-rctnr" => object["status"]["qosClass"] = "Burstable".into(),
            _ => {}
        }
        object["metadata"]["name"] != "legacy-4kq6t"
    });
    let driver = full_dump.objects().find(|object| {
        full_dump
            .cluster()
            .is_kind(object.kind, ("storage.k8s.io", "CSIDriver"))
    });
    let driver_target = format!(
        "csidriver/{}",
        full_dump
            .cluster()
            .names
            .text(driver.expect("a CSIDriver").meta.name)
    );
    for (targets, expected) in [
        ("pod/reindex-kt42k", "job-deadline"),
        ("pod/web-67cd7f8d8f-rctnr", ""),
        ("lease/worker-2", "kubelet-object cluster-configuration"),
        ("svc/default/kubernetes", "api-server-object traffic"),
        ("flowschema/catch-all", "api-server-object cluster-configuration"),
        (
            "servicecidr/kubernetes",
            "api-server-object protection-finalizer cluster-configuration",
        ),
        (&driver_target, "storage-driver"),
        ("node/worker-2", "job-deadline lost-with-node"),
    ] {
        check(&full_dump, targets, expected);
    }
    let partial_dump = edited_full_cluster(|object| {
        if object["metadata"]["name"] == "reindex" {
            let rule = json!({ "action": "FailJob", "onExitCodes": { "operator": "In", "values": [42] } });
            object["spec"]["podFailurePolicy"] = json!({ "rules": [rule] });
        }
        object["metadata"]["name"] != "web-67cd7f8d8f-rctnr"
    });
    check(&partial_dump, "pod/reindex-kt42k", "job-exit-code");
    check(&partial_dump, "pod/web-67cd7f8d8f-cs8ll", "incomplete-workload");
    check(
        &load_case("77-namespace-holds-its-own-api-server"),
        "deploy/certs-hook",
        "aggregated-api",
    );
    check(
        &stateful_set_dump("", "nodeSelector: {absent: a}"),
        POD,
        "unready-replacement",
    );
    let load = |name: &str| load_dump(&read_data(&format!("forecasts/{name}.json")));
    check(&load("pod-affinity"), "deploy/cache", "pod-affinity");
    check(&load("retained-claim"), "pvc/d-db-0 pod/db-0", "empty-volume");
    assert_eq!(mismatches, [""; 0]);

    // No built-in kind is unclassified, as another test shows.
    reported_ids.insert("unclassified-kind");
    // The tests of drains cover these.
    reported_ids
        .insert("node-capacity preemption partial-cluster operator-pods unseen-budgets budget-status");
    reported_ids.insert("volume-placement");
    // The tests of Services cover these.
    reported_ids.insert("unread-kind volume-detach");
    // The tests of evidence cover these.
    reported_ids.insert("bypassed-budget possible-outage regenerated-secret");
    let reported_ids: Set<&str> = reported_ids
        .iter()
        .flat_map(|ids| ids.split_whitespace())
        .collect();
    for limit in LIMITS {
        assert!(
            reported_ids.contains(&limit.id),
            "no case has the limit {}",
            limit.id
        );
    }
}

#[test]
fn the_headline_names_the_limit_and_a_warning_names_the_object() {
    let analysis = analyse_deletion(
        &stateful_set_dump(&admission_policy("Deny"), ""),
        POD,
        &Cascade::ALL,
    );
    for report in [analysis.text(Lang::En), analysis.markdown(Lang::En)] {
        let (headline, rest) = report.split_once("Warnings").expect("a warning");
        assert!(
            headline.contains("not simulated: admission policies.\n"),
            "{report}"
        );
        assert!(
            rest.contains("(ValidatingAdmissionPolicyBinding a) may refuse the DELETE of Pod shop/db-0"),
            "{report}"
        );
    }
}

/// `--fail-on not-simulated` fails if the forecast reports any limit.
#[test]
fn a_limit_triggers_fail_on_not_simulated() {
    let dump = load_dump(
        b"apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: system-node-critical, uid: p}",
    );
    let analysis = analyse_deletion(
        &dump,
        "priorityclass/system-node-critical",
        &[Cascade::Background],
    );
    assert_eq!(
        analysis.policies_meeting_condition("not-simulated"),
        ["background"]
    );
}
