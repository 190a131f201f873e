//! Services over time: down, interrupted or removed with their pods.

use super::verdicts::{load_json, verdict};
use super::*;
use expect_test::expect;
use kubeloupe_formats::text::Lang;

/// A text report up to its tree of objects.
pub(super) fn opening(analysis: &DeletionAnalysis) -> String {
    let report = analysis.text(Lang::En);
    let lines = report
        .lines()
        .skip(2)
        .take_while(|line| !line.starts_with("What the built-in") && !line.starts_with("Once operators"));
    Vec::from_iter(lines.filter(|line| !line.is_empty())).join("\n")
}

fn report(dump: &Forecaster, targets: &str) -> String {
    opening(&analyse_deletion(dump, targets, &[Cascade::Background]))
}

#[test]
fn deleting_a_database_or_its_service_is_harmful() {
    let dump = load_cases(&["database"]);
    assert_eq!(
        verdict(&dump, "sts/mysql"),
        "harmful; no-endpoints Service wiki/mysql"
    );
    assert_eq!(
        verdict(&dump, "svc/mysql"),
        "harmful; service-deleted Service wiki/mysql; unread-kind"
    );
    expect![[r#"
        Verdict: Cannot tell. The input has no object of these kinds, which could show harm: Ingress.
          Objects deleted: 3
          Removed with their pods: Service wiki/mysql
        Warnings
          Ingress: A dump cannot show that a kind has no objects. Add the kind to it, or use the kubectl plugin.
        If you know that these limits do no harm, accept them with:
          --accept unread-kind:ingress"#]].assert_eq(&report(&dump, "sts/mysql svc/mysql"));
}

#[test]
fn a_service_that_goes_with_its_pods_may_have_callers_in_its_namespace() {
    let alone = load_cases(&["database", "site", "route"]);
    assert_eq!(verdict(&alone, "sts/mysql svc/mysql"), "no-harm-found");
    let with_caller = load_case_with(
        "database",
        &[("name: debug, namespace: default", "name: debug, namespace: wiki")],
    );
    assert_eq!(
        verdict(&with_caller, "sts/mysql svc/mysql"),
        "cannot-tell; traffic"
    );
}

#[test]
fn an_interruption_has_a_length_and_a_condition_of_its_own() {
    let (database, site) = (load_case("database"), load_cases(&["site", "route"]));
    for analysis in [
        analyse_drain(&database, "n1"),
        analyse_deletion(&database, "pod/mysql-0", &[Cascade::Background]),
        analyse_deletion(&site, "pod/blog-x7k2p", &[Cascade::Background]),
    ] {
        let met = ["interruption", "outage", "unsafe"]
            .map(|condition| analysis.policies_meeting_condition(condition).len());
        assert_eq!(met, [1, 0, 0], "{}", analysis.text(Lang::En));
    }
    assert_eq!(
        forecast(&database, "pod/mysql-0")["summary"]["services"][0]["time"],
        "32.06s"
    );
    expect![[r#"
        Verdict: No lasting harm. 1 Service is interrupted for about 2s.
          Interrupted: Service blog/blog has no ready pod for about 2s. Meanwhile, requests for blog.example.org fail.
          Objects deleted: 1
          Objects re-created: 1"#]].assert_eq(&report(&site, "pod/blog-x7k2p"));
}

#[test]
fn a_host_fails_with_its_pods_its_ingress_or_its_load_balancer() {
    let dump = load_cases(&["site", "route"]);
    let reports = ["rs/blog", "ing/blog", "svc/proxy"].map(|target| report(&dump, target));
    expect![[r#"
        Verdict: Harmful. 2 objects stop working.
          Objects deleted: 2
        What stops working
          Service blog/blog is down: it is left without a ready pod. Requests for blog.example.org then fail (Ingress blog/blog).

        Verdict: Harmful. 1 object stops working.
          Objects deleted: 1
        What stops working
          Deleting Ingress blog/blog cuts off Service blog/blog, whose pods still run. Requests for blog.example.org then fail.

        Verdict: Harmful. 2 objects stop working.
          Objects deleted: 0, and 1 more once operators remove their finalizers
          Objects stuck: 1, then 0 once operators remove their finalizers
        What stops working
          Service edge/proxy is deleted while its pods still run, so its clients cannot reach them. Requests for blog.example.org then fail (Ingress blog/blog)."#]].assert_eq(&reports.join("\n\n"));
    assert_eq!(
        verdict(&load_cases(&["site"]), "rs/blog"),
        "harmful; no-endpoints Service blog/blog"
    );
}

#[test]
fn a_missing_target_of_a_kind_that_was_not_read_gets_no_suggestion() {
    let error = load_case("site").resolve_target("ing/blog", None).unwrap_err();
    let message = kubeloupe_formats::forecast::describe_target_error(&error, Lang::En);
    assert!(message.contains("no object of that kind was read"), "{message}");
}

#[test]
fn the_absence_of_evidence_is_not_harmless() {
    for (file, targets, limit) in [
        ("rbac", "clusterrolebinding/admins deploy/mail/old", "permissions"),
        (
            "rbac",
            "rolebinding/web sa/mail/default deploy/mail/old",
            "permissions",
        ),
        ("attachment", "volumeattachment/csi-1", "volume-detach"),
        ("idle-workloads", "networkpolicy/allow-backup", "traffic"),
        ("idle-workloads", "svc/idle", "traffic"),
        ("token", "secret/ci-token", "unseen-users"),
    ] {
        let verdict = verdict(&load_json(file), targets);
        assert!(verdict.contains(limit), "{file}: {verdict}");
    }
    let uninstall = verdict(&load_json("rbac"), "deploy/web sa/web role/web rolebinding/web");
    assert!(!uninstall.contains("permissions"), "{uninstall}");
    for (file, acceptance) in [
        ("sidecar-port", "pod-placement:deployment/"),
        ("namespace-selector", "unread-kind:namespace"),
    ] {
        let report = analyse_drain(&load_json(file), "node-1").text(Lang::En);
        assert!(report.contains(acceptance), "{report}");
    }
}

#[test]
fn dump_of_one_namespace_cannot_clear_a_storage_class() {
    let dump = |namespaces: &[&str]| {
        let mut text =
            String::from("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}}");
        for namespace in namespaces {
            for kind in ["Pod", "PersistentVolumeClaim"] {
                text += &format!(
                    "\n---\n{{apiVersion: v1, kind: {kind}, metadata: {{name: a, namespace: {namespace}}}}}"
                );
            }
        }
        load_dump(format!("---\n{text}").as_bytes())
    };
    assert_eq!(verdict(&dump(&["shop"]), "sc/fast"), "cannot-tell; unseen-users");
    assert_eq!(verdict(&dump(&["shop", "mail"]), "sc/fast"), "no-harm-found");
}

#[test]
fn only_the_names_of_service_accounts_are_kept_from_a_binding() {
    let dump = load_json("rbac");
    let fields = dump
        .objects()
        .filter_map(|object| dump.cluster().fields(object.meta.uid));
    let fields = String::from_iter(fields.filter(|fields| fields.contains("subjects")));
    assert!(
        fields.contains(r#""name":"web","namespace":"shop""#) && !fields.contains("admins"),
        "{fields}"
    );
}
