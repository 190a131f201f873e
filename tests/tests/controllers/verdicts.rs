//! The verdict of a forecast: "no harm found" needs positive knowledge, and ordinary deletions still get it.

use super::*;
use kubeloupe_core::analyse::internal::built_in_effect;
use kubeloupe_core::object::{Names, builtin_kinds};
use kubeloupe_core::versions::internal::COMPARED_MINORS;
use kubeloupe_formats::text::Lang;

const EXTERNAL_DATA: &str = "152-external-data-passes-the-gate";
const OPERATOR: &str = "154-operator-deletes-claims-it-does-not-own";
const SNAPSHOT: &str = "155-snapshot-data-passes-the-gate";
const INGRESS: &str = "157-ingress-loses-its-service";

/// The verdict, followed by the destroyed external data, the outages and the limits.
pub(super) fn verdict(dump: &Forecaster, targets: &str) -> String {
    let summary = &forecast(dump, targets)["summary"];
    let list = |key: &str| summary[key].as_array().into_iter().flatten();
    let data = list("externalDataDestroyed").map(|object| format!("destroys {}", text(object)));
    let outages = list("outages")
        .chain(list("brokenReferences"))
        .map(|outage| format!("{} {}", text(&outage["reason"]), text(&outage["ref"])));
    let limits = list("notSimulated").map(|limit| text(&limit["limit"]).to_owned());
    let parts = [text(&summary["verdict"]).to_owned()]
        .into_iter()
        .chain(data)
        .chain(outages)
        .chain(limits);
    Vec::from_iter(parts).join("; ")
}

pub(super) fn load_json(name: &str) -> Forecaster {
    load_dump(&read_data(&format!("forecasts/{name}.json")))
}

/// Shows that a dump covers all namespaces.
pub(super) const POD_OF_ANOTHER_NAMESPACE: &str = "{apiVersion: v1, kind: Pod, metadata: {name: done, namespace: other, uid: done}, status: {phase: Succeeded}}";

/// The Ingress case, with further objects, one on each line.
fn shop_with(objects: &str) -> Forecaster {
    let items: String = objects
        .lines()
        .chain([POD_OF_ANOTHER_NAMESPACE])
        .map(|object| format!("- {object}\n"))
        .collect();
    load_case_with(INGRESS, &[("items:\n", &format!("items:\n{items}"))])
}

#[test]
fn every_built_in_kind_of_every_version_is_classified() {
    for minor in COMPARED_MINORS {
        let mut names = Names::default();
        let kinds = builtin_kinds(&mut names, minor);
        for kind in kinds.ids().map(|id| names.text(kinds.get(id).kind)) {
            assert!(built_in_effect(kind).is_some(), "{kind} in 1.{minor}");
        }
    }
}

#[test]
fn ordinary_deletions_find_no_harm() {
    let dump = full_cluster();
    for targets in ["deployment/store/thumbnails", "pod/web-67cd7f8d8f-rctnr"] {
        assert_eq!(verdict(&dump, targets), "no-harm-found", "{targets}");
    }
    let dump = shop_with(
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: old, namespace: shop}}\n\
         {apiVersion: batch/v1, kind: Job, metadata: {name: done, namespace: shop}, spec: {template: {}}, status: {conditions: [{type: Complete, status: 'True'}]}}",
    );
    for targets in ["cm/old", "job/done", "ingress/storefront svc/api deployment/api"] {
        assert_eq!(verdict(&dump, targets), "no-harm-found", "{targets}");
    }
}

#[test]
fn verdicts_on_the_recorded_cluster() {
    let (dump, outcomes) = (full_cluster(), read_full_cluster_file("outcomes"));
    let targets = json_list(&outcomes["deletions"])
        .iter()
        .map(|deletion| text(&deletion["delete"]));
    let targets = kubeloupe_core::Set::from_iter(targets);
    let lines: String = targets
        .iter()
        .map(|target| format!("{target}: {}\n", verdict(&dump, target)))
        .collect();
    expect_test::expect_file!["verdicts.txt"].assert_eq(&lines);
}

#[test]
fn known_destruction_is_data_loss() {
    let dump = load_case(EXTERNAL_DATA);
    for targets in ["crd/sqlservers.database.cloud.example.com", "sqlserver/billing"] {
        assert_eq!(verdict(&dump, targets), "harmful; destroys SQLServer billing");
        assert!(analyse_deletion(&dump, targets, &[Cascade::Background]).loses_data());
    }
    assert_eq!(verdict(&dump, "sqlserver/archive"), "no-harm-found");

    let snapshot = "volumesnapshot/pages-nightly";
    assert_eq!(
        verdict(&load_case(SNAPSHOT), snapshot),
        "harmful; destroys VolumeSnapshot wiki/pages-nightly"
    );
    assert!(analyse_deletion(&load_case(SNAPSHOT), "ns/wiki", &[Cascade::Background]).loses_data());
    let retained = load_case_with(SNAPSHOT, &[("deletionPolicy: Delete", "deletionPolicy: Retain")]);
    assert_eq!(verdict(&retained, snapshot), "no-harm-found");
    assert_mentions(&forecast(&retained, snapshot)["assumptions"], "keeps the data");
}

#[test]
fn a_team_can_vouch_for_a_custom_kind_but_not_for_known_data_loss() {
    let unsafe_policies = |case, target, kind: &str| {
        let dump = load_case(case);
        let analysis = analyse_deletion(&dump, target, &[Cascade::Background])
            .assuming_harmless(&dump, &[kind.to_owned()]);
        (
            analysis.policies_meeting_condition("unsafe").len(),
            analysis.text(Lang::En),
        )
    };
    assert_eq!(
        verdict(&load_case(OPERATOR), "postgresql/ledger"),
        "cannot-tell; custom-resource"
    );
    let (count, report) = unsafe_policies(OPERATOR, "postgresql/ledger", "other");
    assert!(
        count == 1 && report.contains("no custom kind named other"),
        "{report}"
    );
    let (count, report) = unsafe_policies(OPERATOR, "postgresql/ledger", "postgresqls");
    assert!(
        count == 0 && report.contains("pay/ledger is assumed to be harmless"),
        "{report}"
    );
    assert_eq!(
        unsafe_policies(EXTERNAL_DATA, "sqlserver/billing", "sqlserver").0,
        1
    );
    assert!(
        !unsafe_policies(EXTERNAL_DATA, "sqlserver/billing", "sqlserver")
            .1
            .contains("assumed to be harmless")
    );
    let kinds = ["postgresql", "secret"].map(str::to_owned);
    assert_eq!(load_case(OPERATOR).first_built_in_kind(&kinds), Some(&kinds[1]));
}

#[test]
fn an_ephemeral_volume_is_marked_and_is_no_data_loss() {
    let (dump, pod) = (
        load_case("165-ephemeral-volume-fails-the-gate"),
        "pod/render-6c7d9f5b8-k2x4p",
    );
    let summary = &forecast(&dump, pod)["summary"];
    assert_eq!(summary["ephemeralVolumes"], summary["volumesDestroyed"]);
    assert_eq!(verdict(&dump, pod), "no-harm-found");
    assert!(
        analyse_deletion(&dump, pod, &[Cascade::Background])
            .text(Lang::En)
            .contains("(ephemeral shop/")
    );
}

#[test]
fn references_outside_pod_templates_are_found() {
    assert_eq!(
        verdict(
            &load_case("156-pod-of-an-operator-loses-its-secret"),
            "crd/syncedsecrets.vault.example.com"
        ),
        "harmful; pod-cannot-restart Pod shop/orders-1; custom-resource"
    );
    let dump = load_case(INGRESS);
    assert_eq!(
        verdict(&dump, "svc/api"),
        "harmful; no-backend Ingress shop/storefront; service-deleted Service shop/api"
    );
    assert_eq!(
        verdict(&dump, "deployment/api"),
        "harmful; no-endpoints Service shop/api; no-backend Ingress shop/storefront"
    );
    assert!(
        verdict(&load_json("account-pull-secret"), "secret/registry").starts_with("cannot-tell; image-pull")
    );

    let referring = |kind: &str, spec: &str| {
        let secret = "{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: shop}}";
        shop_with(&format!(
            "{secret}\n{{apiVersion: {kind}, metadata: {{name: a, namespace: shop}}, spec: {spec}}}"
        ))
    };
    for (spec, expected) in [
        ("{secretName: key}", "cannot-tell; custom-reference"),
        (
            "{users: [{passwordSecretRef: {name: key, key: a}}]}",
            "cannot-tell; custom-reference",
        ),
        ("{auth: {existingSecret: key}}", "cannot-tell; custom-reference"),
        ("{secretRef: {name: key, namespace: other}}", "no-harm-found"),
        (
            "{configMapRef: {name: key}, issuerRef: {kind: Issuer, name: key}, name: key}",
            "no-harm-found",
        ),
    ] {
        assert_eq!(
            verdict(&referring("example.com/v1, kind: Database", spec), "secret/key"),
            expected,
            "{spec}"
        );
    }
    let route = referring(
        "gateway.networking.k8s.io/v1, kind: HTTPRoute",
        "{rules: [{backendRefs: [{name: api}]}]}",
    );
    assert!(verdict(&route, "svc/api").contains("no-backend HTTPRoute shop/a"));
}

#[test]
fn a_custom_resource_keeps_only_the_names_in_its_references() {
    let dump = shop_with(
        "{apiVersion: example.com/v1, kind: Database, metadata: {name: a, namespace: shop, uid: a}, spec: \
         {password: hunter2, clientSecret: hunter2, secretRef: {name: key, value: hunter2}, secretName: 'Hunter 2'}}",
    );
    let names = &dump.cluster().names;
    let fields = dump.cluster().fields(names.find("a").unwrap()).unwrap();
    assert_eq!(fields, r#"{"spec":{"secretRef":{"name":"key"}}}"#);
}

#[test]
fn deleting_what_admission_depends_on_is_reported() {
    assert_eq!(
        verdict(
            &load_case("181-deleted-policy-parameter-refuses-new-pods"),
            "cm/kiln/pod-rules"
        ),
        "harmful; pods-refused Deployment kiln/oven; admission-policy"
    );
    assert_eq!(
        verdict(
            &load_case("182-deleted-limitrange-makes-the-quota-refuse-pods"),
            "limitrange/loom/fill-in"
        ),
        "harmful; pods-refused Deployment loom/weaver; admission-control"
    );
}

#[test]
fn a_quota_that_holds_a_workload_back_is_not_blamed_on_the_input() {
    let (dump, pod) = (
        load_case("184-workload-held-by-a-quota-is-called-incomplete"),
        "pod/forge/anvil-684596b6f4-ltmwn",
    );
    assert_eq!(
        deletion_outcomes(&dump, pod),
        ["created Pod", "deleted anvil-684596b6f4-ltmwn"]
    );
    assert_eq!(verdict(&dump, pod), "cannot-tell; resource-quota");
    let (dump, quota) = (
        load_case("183-deleted-quota-lets-held-pods-start"),
        "resourcequota/mill/two-pods",
    );
    assert_eq!(
        deletion_outcomes(&dump, quota),
        ["created Pod", "created Pod", "deleted two-pods"]
    );
    assert_eq!(verdict(&dump, quota), "cannot-tell; admission-control");
}

#[test]
fn deleting_a_quota_lets_a_stateful_set_create_its_missing_pods() {
    let quota = "items:\n- {apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: shop}}\n";
    let edits = [
        ("items:\n", quota),
        (
            "    replicas: 1\n    revisionHistoryLimit",
            "    replicas: 2\n    revisionHistoryLimit",
        ),
    ];
    let dump = load_case_with("142-local-volume-on-a-deleted-node", &edits);
    assert!(deletion_outcomes(&dump, "resourcequota/q").contains(&"created Pod".to_owned()));
}

#[test]
fn a_claim_binds_at_once_when_its_delaying_class_is_deleted() {
    let spec = "storageClassName: late, accessModes: [ReadWriteOnce]";
    let dump = shop_with(&format!(
        "{{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{name: late}}, provisioner: a, volumeBindingMode: WaitForFirstConsumer}}\n\
         {{apiVersion: v1, kind: PersistentVolume, metadata: {{name: spare}}, spec: {{{spec}, capacity: {{storage: 1Gi}}}}, status: {{phase: Available}}}}\n\
         {{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: unused, namespace: shop}}, spec: {{{spec}, resources: {{requests: {{storage: 1Gi}}}}}}, status: {{phase: Pending}}}}"
    ));
    assert_eq!(
        deletion_outcomes(&dump, "storageclass/late"),
        ["changed spare", "changed unused", "deleted late"]
    );
}

#[test]
fn a_policys_warning_names_the_policy_the_object_and_the_operation() {
    for case in [
        "180-documented-dump-hides-admission-policies",
        "189-policy-warning-names-no-object",
    ] {
        let warnings = &forecast(&load_case(case), "ns/cellar")["warnings"];
        assert_mentions(
            warnings,
            "The policy keep-claims (ValidatingAdmissionPolicyBinding keep-claims) may refuse the DELETE of",
        );
        assert_mentions(warnings, "PersistentVolumeClaim cellar/vintage");
    }
    assert_eq!(
        verdict(&load_json("policy-documented-dump"), "cm/settings"),
        "cannot-tell; admission-policy; unseen-users"
    );
    assert_eq!(
        verdict(&load_json("policy-full-dump"), "secret/token"),
        "cannot-tell; admission-policy; unseen-users"
    );
}

#[test]
fn pod_security_checks_every_container() {
    let compliant = load_case("186-pod-security-warning-on-a-compliant-template");
    assert_eq!(
        verdict(&compliant, "pod/press/stamper-749f7b77d9-prftq"),
        "no-harm-found"
    );
    let (violating, pod) = (
        load_case("187-pod-security-violation-is-missed"),
        "pod/quarry/digger-6f96bcb447-mrwgq",
    );
    assert_eq!(
        deletion_outcomes(&violating, pod),
        ["deleted digger-6f96bcb447-mrwgq"]
    );
    assert_eq!(
        verdict(&violating, pod),
        "harmful; no-ready-pod Deployment quarry/digger; pods-refused Deployment quarry/digger"
    );
    let dump = load_json("pod-security");
    for (app, is_refused) in [("pod-level", true), ("vpn", true), ("compliant", false)] {
        let names = dump
            .objects()
            .filter(|object| dump.cluster().is_kind(object.kind, ("", "Pod")));
        let name = names
            .map(|pod| dump.cluster().names.text(pod.meta.name))
            .find(|name| name.starts_with(app));
        let verdict = verdict(&dump, &format!("pod/{}", name.unwrap()));
        assert!(
            if is_refused {
                verdict.contains("pods-refused")
            } else {
                verdict == "no-harm-found"
            },
            "{app}: {verdict}"
        );
    }
}

#[test]
fn a_cordon_and_anti_affinity_leave_the_replacement_pending() {
    assert_eq!(
        verdict(&load_json("cordoned-anti-affinity"), "pod/web-6695886674-kk55n"),
        "cannot-tell; unready-replacement"
    );
}

#[test]
fn a_limit_has_one_warning_for_all_kinds() {
    let object = |kind: &str, name: &str| {
        format!("{{apiVersion: example.com/v1, kind: {kind}, metadata: {{name: {name}, namespace: shop}}}}\n")
    };
    let dump = shop_with(&[object("Queue", "a"), object("Topic", "b"), object("Queue", "c")].concat());
    let warnings = forecast(&dump, "queue/a topic/b queue/c")["warnings"].take();
    let labels = Vec::from_iter(
        json_list(&warnings)
            .iter()
            .map(|warning| text(warning).split(':').next().unwrap()),
    );
    assert_eq!(labels, ["Queue shop/a, Topic shop/b, Queue shop/c"]);
}

#[test]
fn a_replacement_that_may_preempt_is_reported() {
    let (dump, node) = (
        load_case("188-replacement-preempts-another-workload"),
        "node/spot-1",
    );
    assert_eq!(
        verdict(&dump, node),
        "cannot-tell; preemption; unready-replacement; unseen-users"
    );
    let warnings = forecast(&dump, node)["warnings"].to_string();
    assert!(warnings.contains("delete pods of lower priority"), "{warnings}");
}

#[test]
fn settings_that_nothing_refers_to_are_not_harmless() {
    let dump = shop_with(
        "{apiVersion: v1, kind: Service, metadata: {name: edge, namespace: shop}, spec: {type: LoadBalancer, selector: {app: gone}}}\n\
         {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: usual}, value: 10, globalDefault: true}\n\
         {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: unused}, value: 20}",
    );
    assert_eq!(verdict(&dump, "svc/edge"), "cannot-tell; load-balancer");
    assert_eq!(
        verdict(&dump, "priorityclass/usual"),
        "cannot-tell; default-priority-class"
    );
    assert_eq!(verdict(&dump, "priorityclass/unused"), "no-harm-found");
}

#[test]
fn what_remains_without_its_pods_or_data_is_not_harmless() {
    for (file, targets, expected) in [
        (
            "azure-file",
            "secret/az",
            "harmful; pods-cannot-start Deployment app/web",
        ),
        ("unready-ordinal", "pod/db-2", "cannot-tell; unready-replacement"),
        ("cordoned-job", "pod/j-x", "cannot-tell; unready-replacement"),
        (
            "custom-template",
            "pc/hi",
            "cannot-tell; custom-reference; unseen-users",
        ),
        (
            "custom-route",
            "deploy/tr",
            "harmful; no-endpoints Service app/tr; custom-reference",
        ),
    ] {
        assert_eq!(verdict(&load_json(file), targets), expected, "{file}");
    }
}
