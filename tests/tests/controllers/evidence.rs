//! A final verdict needs evidence, and every "cannot tell" can be accepted. `tests/forecasts/evidence` has parts of
//! dumps of a real control plane, and `tests/forecasts/aimed` has made-up ones. All answers are model-labelled.

use super::services::opening;
use super::*;
use expect_test::expect;
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::DrainOptions;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::forecast::internal::{Selection, built_in_cluster};
use kubeloupe_formats::text::Lang;

/// `command` is space-separated targets, or `drain`, a node and perhaps one flag.
fn analyse(dump: &Forecaster, command: &str) -> DeletionAnalysis {
    let Some(arguments) = command.strip_prefix("drain ") else {
        return analyse_deletion(dump, command, &[Cascade::Background]);
    };
    let (nodes, flag) = arguments.split_once(" --").unwrap_or((arguments, ""));
    let options = DrainOptions {
        disable_eviction: flag == "disable-eviction",
        timeout: Duration::from_secs(if flag == "timeout=20s" { 20 } else { 0 }),
        ..DrainOptions::FORECAST
    };
    let skip_wait_s = flag
        .strip_prefix("skip-wait-for-delete-timeout=")
        .map_or(0, |text| text.parse().unwrap());
    let run = Asking::of_drains(dump, &Vec::from_iter(nodes.split(' ').map(String::from))).unwrap();
    let mut run = run
        .with_drain_options(options, None)
        .skipping_wait_after(skip_wait_s);
    while !run.advance(dump, u64::MAX) {}
    run.finish(dump)
}

fn summary(analysis: &DeletionAnalysis) -> Value {
    serde_json::from_str::<Value>(&analysis.json()).expect("JSON")["forecasts"][0]["summary"].take()
}

/// The verdict and its limits. Checks that the flag which a "cannot tell" prints makes it pass.
fn verdict(analysis: &DeletionAnalysis) -> String {
    let summary = summary(analysis);
    if summary["verdict"] == "cannot-tell" {
        let report = analysis.text(Lang::En);
        let flag = report
            .lines()
            .find_map(|line| line.strip_prefix("  --accept "))
            .expect(&report);
        let patterns = Vec::from_iter(flag.trim_matches('\'').split(',').map(String::from));
        let accepted = analysis.clone().accepting(&patterns);
        assert!(
            accepted.policies_meeting_condition("unsafe").is_empty(),
            "{report}"
        );
    }
    let limits = summary["notSimulated"].as_array().into_iter().flatten();
    let parts = [&summary["verdict"]]
        .into_iter()
        .chain(limits.map(|limit| &limit["limit"]));
    Vec::from_iter(parts.map(text)).join("; ")
}

fn recorded(name: &str) -> Forecaster {
    load_files(&[&read_data(&format!("forecasts/evidence/{name}.json"))])
}

/// One line for each case, none of which may have the verdict `wrong`.
fn verdicts(wrong: &str, cases: &[(&str, &str)]) -> String {
    let lines = cases
        .iter()
        .map(|(name, command)| format!("{name}: {}\n", verdict(&analyse(&recorded(name), command))));
    let lines = String::from_iter(lines);
    assert!(!lines.contains(wrong), "{lines}");
    lines
}

#[test]
fn an_unsafe_operation_is_not_called_harmless() {
    let cases = [
        ("generated-password", "secret/c01/db-login"),
        ("store-not-ready", "secret/c03/db-login"),
        ("issuer-not-ready", "secret/c04/shop-tls"),
        ("istio-certificate", "certificate/c07/shop"),
        ("traefik-certificate", "certificate/c08/shop"),
        ("expiring-token", "externalsecret/c37/ecr-token"),
        ("named-port", "deploy/c16/web"),
        ("external-name", "deploy/c17/auth svc/c17/auth"),
        ("database-namespace", "sts/c18/postgres svc/c18/postgres"),
        ("aggregated-role", "clusterrole/serving-core"),
        ("disable-eviction", "drain d29-1 --disable-eviction"),
        ("disable-eviction", "pod/c29/etcd-0 pod/c29/etcd-1"),
        ("operator-by-name", "secret/c35/shop-tls"),
    ];
    expect![[r#"
        generated-password: cannot-tell; other-controller; regenerated-secret
        store-not-ready: harmful; other-controller
        issuer-not-ready: harmful; custom-reference
        istio-certificate: cannot-tell; custom-resource
        traefik-certificate: cannot-tell; custom-resource
        expiring-token: cannot-tell; custom-resource
        named-port: harmful
        external-name: harmful; traffic
        database-namespace: cannot-tell; traffic
        aggregated-role: cannot-tell; permissions
        disable-eviction: cannot-tell; bypassed-budget
        disable-eviction: cannot-tell; bypassed-budget
        operator-by-name: cannot-tell; custom-reference
    "#]]
    .assert_eq(&verdicts("no-harm-found", &cases));
}

#[test]
fn a_routine_operation_is_not_called_harmful() {
    let cases = [
        ("active-label", "drain d19-3"),
        ("canary", "ingress/c20/canary"),
        ("canary", "ingress/c20/canary svc/c20/canary deploy/c20/canary"),
        ("second-ingress", "ingress/c21/blue"),
        ("weight-zero", "deploy/c22/blue svc/c22/blue"),
        ("shared-address", "deploy/c23/mqtt svc/c23/mqtt"),
        ("skip-wait", "drain d28-1 --skip-wait-for-delete-timeout=5"),
        ("short-timeout", "drain d27-1 --timeout=20s"),
        ("failed-revision", "secret/c14/sh.helm.release.v1.web.v2"),
        ("disable-eviction", "pod/c29/etcd-0"),
    ];
    expect![[r#"
        active-label: cannot-tell; possible-outage
        canary: cannot-tell; traffic
        canary: cannot-tell; traffic
        second-ingress: cannot-tell; traffic
        weight-zero: cannot-tell; traffic
        shared-address: cannot-tell; load-balancer; traffic
        skip-wait: no-harm-found
        short-timeout: cannot-tell; unfinished-drain
        failed-revision: no-harm-found
        disable-eviction: no-harm-found
    "#]]
    .assert_eq(&verdicts("harmful", &cases));
}

#[test]
fn the_same_inputs_are_harmful_where_they_have_evidence() {
    for (name, command) in [
        ("skip-wait", "drain d28-1"),
        ("shared-address", "deploy/c23/traefik svc/c23/traefik"),
        ("weight-zero", "deploy/c22/green svc/c22/green"),
        ("canary", "ingress/c20/canary ingress/c20/web"),
    ] {
        let verdict = verdict(&analyse(&recorded(name), command));
        assert!(verdict.starts_with("harmful"), "{name}: {verdict}");
    }
}

#[test]
fn inputs_that_aim_at_the_other_rules_get_no_false_verdict() {
    let cases: Value = serde_json::from_slice(&read_data("forecasts/aimed/cases.json")).expect("JSON");
    let (mut lines, mut has_false_verdict) = (String::new(), false);
    for case in json_list(&cases) {
        let [file, command, label] = ["file", "command", "label"].map(|key| text(&case[key]));
        let verdict = verdict(&analyse(
            &load_files(&[&read_data(&format!("forecasts/aimed/{file}"))]),
            command,
        ));
        has_false_verdict |= verdict.starts_with(if label == "unsafe" {
            "no-harm-found"
        } else {
            "harmful"
        });
        lines += &format!("{file} is {label}: {verdict}\n");
    }
    assert!(!has_false_verdict, "{lines}");
    expect![[r#"
        ingress-for-one-path.yaml is unsafe: cannot-tell; traffic
        default-backend.yaml is unsafe: harmful
        headless-service-beside-client-service.yaml is unsafe: harmful
        storage-class-of-cronjob-scratch-volume.yaml is unsafe: harmful
        statefulset-deletes-its-claims.yaml is unsafe: harmful
        namespace-of-external-deployer.yaml is unsafe: cannot-tell; unseen-dependents
        helm-deployed-revision-before-failed-upgrade.yaml is unsafe: cannot-tell; unseen-users
        drain-job-without-retries.yaml is unsafe: harmful
        node-with-local-volume-of-one-replica.yaml is unsafe: harmful; unready-replacement
        partial-dump-without-cronjobs.yaml is unsafe: cannot-tell; unread-kind
        retire-one-path.yaml is routine: cannot-tell; traffic
        service-left-after-rename.yaml is routine: cannot-tell; traffic
        optional-debug-configmap.yaml is routine: no-harm-found
        old-storage-class-with-bound-claim.yaml is routine: cannot-tell; possible-outage
        restart-statefulset-pod-with-delete-policy.yaml is routine: no-harm-found
        finished-jobs-and-their-secret.yaml is routine: no-harm-found
        helm-superseded-revisions.yaml is routine: no-harm-found
        drain-two-replicas-under-percentage-budget.yaml is routine: no-harm-found
        drained-node-with-daemonset-pod.yaml is routine: no-harm-found
        configmap-of-old-replicaset.yaml is routine: no-harm-found
    "#]]
    .assert_eq(&lines);
}

#[test]
fn endpoint_slices_show_pods_that_the_input_lacks_and_those_of_a_service_without_a_selector() {
    let slice = |service: &str, pod: &str| {
        json!({
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
            "metadata": { "name": service, "namespace": "wiki", "labels": { "kubernetes.io/service-name": service } },
            "endpoints": [{ "conditions": { "ready": true }, "targetRef": { "kind": "Pod", "name": pod } }],
        })
    };
    let with = |objects: Value| {
        let list = json!({ "kind": "List", "items": objects }).to_string();
        load_files(&[&read_data("forecasts/database.yaml"), list.as_bytes()])
    };
    let of = |dump: Forecaster, command| verdict(&analyse(&dump, command));
    assert_eq!(
        of(with(json!([slice("mysql", "mysql-0")])), "sts/mysql"),
        "harmful"
    );
    assert_eq!(
        of(with(json!([slice("mysql", "other-0")])), "sts/mysql"),
        "cannot-tell; possible-outage"
    );
    let leader = json!({ "apiVersion": "v1", "kind": "Service", "metadata": { "name": "leader", "namespace": "wiki" }, "spec": { "type": "ClusterIP" } });
    assert_eq!(
        of(with(json!([leader, slice("leader", "mysql-0")])), "pod/mysql-0"),
        "cannot-tell; possible-outage"
    );
}

#[test]
fn the_verdict_names_an_operator_that_is_deleted_with_its_objects() {
    const CASE: &str = "265-uninstall-removes-its-own-operator";
    let (dump, release) = (
        load_case(CASE),
        read_data(&format!("forecasts/{CASE}.release.yaml")),
    );
    let manifests = [Source {
        name: "release",
        bytes: &release,
    }];
    let mut selection = Selection::default();
    (selection.manifests, selection.helm_uninstall) = (&manifests, true);
    let mut run = Asking::of_keys(selection.resolve(&dump).unwrap(), &[Cascade::Background]);
    while !run.advance(&dump, u64::MAX) {}
    let report = opening(&run.finish(&dump));
    assert!(
        report
            .lines()
            .next()
            .unwrap()
            .contains("also deletes Deployment olm/olm-operator"),
        "{report}"
    );
    assert!(!report.contains("then 0"), "{report}");
}

#[test]
fn an_assumed_pod_goes_with_its_namespace_and_is_no_evidence() {
    const CASE: &str = "266-assumed-pod-outlives-its-namespace";
    let retained = load_case_with(CASE, &[("ReclaimPolicy: Delete", "ReclaimPolicy: Retain")]);
    for (dump, total, claim_verdict) in [
        (
            load_case(CASE),
            "volumesDestroyed",
            "cannot-tell; unseen-users; possible-data-loss; claim-users",
        ),
        (
            retained,
            "volumesReleased",
            "cannot-tell; unseen-users; claim-users",
        ),
    ] {
        let summary = summary(&analyse(&dump, "ns/shop"));
        assert_eq!(
            (json_list(&summary[total]).len(), &summary["stuck"]),
            (1, &json!(0)),
            "{summary}"
        );
        assert_eq!(
            summary["verdict"] == "harmful",
            total == "volumesDestroyed",
            "{summary}"
        );
        assert_eq!(verdict(&analyse(&dump, "pvc/shop/data")), claim_verdict);
    }
}

#[test]
fn a_custom_manifest_is_read_into_the_chosen_namespace() {
    let manifests = String::from_utf8(read_data(
        "forecasts/267-custom-resource-without-a-namespace.yaml",
    ))
    .unwrap();
    let deletes_broker = |text: String| {
        let mut reader = DumpReader::new(built_in_cluster(34), Options::default());
        reader.set_default_namespace("shop");
        reader.add("manifests", text.into_bytes());
        let (cluster, dump) = reader.finish();
        let dump = Forecaster::of_dump(cluster, dump.unwrap(), Config::for_snapshot(ControllerSet::all()));
        deletion_outcomes(&dump, "ns/shop").contains(&"deleted main".to_owned())
    };
    assert!(deletes_broker(manifests.clone()));
    // A stored object without a namespace is cluster-scoped.
    assert!(!deletes_broker(
        manifests.replace("{name: main}", "{name: main, uid: b1}")
    ));
}

#[test]
fn an_approximated_version_never_gets_no_harm_found() {
    let bytes = read_data("forecasts/271-old-version-gets-a-firm-verdict.yaml");
    let config = Config {
        minor: 17,
        ..Config::for_snapshot(ControllerSet::all())
    };
    let dump = Forecaster::read(
        &[Source {
            name: "dump",
            bytes: &bytes,
        }],
        config,
        &Options::default(),
    )
    .unwrap();
    let analysis = analyse(&dump, "drain w1");
    assert_eq!(verdict(&analysis), "cannot-tell; approximated-version");
    for analysis in [
        analysis.clone(),
        analysis.accepting(&["approximated-version:*".into()]),
    ] {
        let report = opening(&analysis);
        assert!(
            report
                .lines()
                .next()
                .unwrap()
                .contains("the simulated version is 1.29"),
            "{report}"
        );
        assert!(!report.contains("No harm found"), "{report}");
    }
}

#[test]
fn an_acceptance_that_matches_nothing_is_named_once_beside_the_verdict() {
    let analysis =
        analyse(&recorded("canary"), "ingress/c20/canary").accepting(&["traffic:ingress/c20/canry".into()]);
    assert!(
        opening(&analysis)
            .lines()
            .next()
            .unwrap()
            .contains("matches traffic:ingress/c20/canry")
    );
    assert_eq!(analysis.text(Lang::En).matches("canry").count(), 1);
}

#[test]
fn another_policy_gets_a_line_only_if_it_changes_the_verdict() {
    let dump = recorded("named-port");
    let [all, one] = [&Cascade::ALL[..], &[Cascade::Background]]
        .map(|policies| analyse_deletion(&dump, "deploy/c16/web", policies).text(Lang::En));
    let added = Vec::from_iter(all.lines().filter(|line| !one.lines().any(|own| own == *line)));
    expect![[r#"The verdict changes with the policy: --cascade=orphan gives "No harm found"."#]]
        .assert_eq(&added.join("\n"));
    let [all, one] = [&Cascade::ALL[..], &[Cascade::Background]]
        .map(|policies| analyse_deletion(&dump, "svc/c16/shop", policies).text(Lang::En));
    assert_eq!(all, one);
}

#[test]
fn a_budget_that_loses_all_of_its_pods_is_named_beside_the_interruption() {
    let report = opening(&analyse(
        &recorded("disable-eviction"),
        "pod/c29/etcd-0 pod/c29/etcd-1 pod/c29/etcd-2",
    ));
    assert!(
        report.contains("is interrupted") && report.contains("bypasses PodDisruptionBudget c29/etcd"),
        "{report}"
    );
}

#[test]
fn a_pod_selector_that_matches_nothing_is_pointed_out() {
    let dump = recorded("disable-eviction");
    let is_pointed_out = |selector| {
        let selector = kubeloupe_formats::forecast::internal::Selector::parse(selector).unwrap();
        let run = Asking::of_drains(&dump, &["d29-1".into()]).unwrap();
        let mut run = run.with_drain_options(DrainOptions::FORECAST, Some(&selector));
        while !run.advance(&dump, u64::MAX) {}
        opening(&run.finish(&dump)).contains("matches --pod-selector")
    };
    assert!(is_pointed_out("app=ectd") && !is_pointed_out("app=etcd"));
}
