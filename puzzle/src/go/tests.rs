use super::*;
use expect_test::{expect, expect_file};
use kubeloupe_formats::Source;
use serde_json::json;

fn generate_go(kind: &str, variable: &str, child_kind: &str, program: &[&str]) -> String {
    let file = json!({
        "kubeloupe": "v1",
        "kinds": [{ "apiVersion": "example.com/v1", "kind": kind }],
        "objects": [{ "apiVersion": "example.com/v1", "kind": kind, "metadata": { "name": "orders", "namespace": "shop" } }],
        "puzzle": { "title": "Test", "variable": variable, "bucket": "missing", "child": { "kind": child_kind }, "program": "return" },
    });
    let level = Level::read(Source {
        name: "test.json",
        bytes: file.to_string().as_bytes(),
    })
    .unwrap();
    let lines: Vec<String> = program.iter().map(|&line| line.to_owned()).collect();
    generate_source(&level, &level.vocabulary.parse(&lines, "").unwrap())
}

#[test]
fn writes_a_whole_file() {
    let program = [
        "db = cache.Get(orders)",
        "if db is missing: return",
        "child = api.Find(Secret)",
        "if db is Terminating:",
        "  cloud.Delete(bucket)",
        "  api.Delete(Secret, byUID)",
        "  api.PatchWithLock(db, remove finalizer)",
        "  return",
        "api.Update(db, add finalizer)",
        "if db.status.bucket is empty:",
        "  cloud.Create(bucket)",
        "  api.UpdateStatus(db, bucket)",
        "if expectations are pending: requeue",
        "if child is missing:",
        "  expectations.Add()",
        "  api.Create(Secret, generateName, owned)",
    ];
    expect_file!["whole-file.snapshot"].assert_eq(&generate_go("Database", "db", "Secret", &program));
}

#[test]
fn handles_reserved_names_early_reads_and_unreachable_lines() {
    let program = [
        "if type is missing:",
        "api.UpdateStatus(type, bucket)",
        "type = api.Get(orders)",
        "api.Create(ClusterRole, fixedName, owned)",
        "child = cache.Find(ClusterRole)",
        "return",
        "if child exists: requeue",
    ];
    let source = generate_go("Team", "type", "ClusterRole", &program);
    let reconcile = source
        .split("\n\n")
        .find(|part| part.contains("Reconcile(ctx"))
        .unwrap();
    expect![[r#"
        // Lines that can never run are left out.
        func (r *TeamReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
            var typeObject *Team
            var bucket string
            var err error
            if typeObject == nil {
            }
            if bucket != "" {
                typeObject.Status.Bucket = bucket
                if err := r.Status().Update(ctx, typeObject); err != nil {
                    return ctrl.Result{}, err
                }
            }
            if typeObject, err = getOrNil(ctx, r.APIReader, req); err != nil {
                return ctrl.Result{}, err
            }
            desired := newChild(req)
            desired.Name = ownerID(req)
            markChild(typeObject, desired)
            // controllerutil.SetControllerReference returns an error here, because a cluster-scoped
            // object must not have a namespaced owner. The API server accepts the reference, but
            // the garbage collector cannot resolve it.
            desired.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(typeObject, gvk)}
            if err := r.createChild(ctx, req, typeObject, desired); err != nil {
                return ctrl.Result{}, err
            }
            if _, err := r.findChild(ctx, r.Client, req, typeObject); err != nil {
                return ctrl.Result{}, err
            }
            return ctrl.Result{}, nil
        }"#]]
    .assert_eq(&reconcile.replace('\t', "    "));
}

#[test]
fn only_children_without_a_usable_owner_reference_are_watched_by_label() {
    for (child_kind, ownership, uses_owns) in [
        ("Pod", "owned", true),
        ("Pod", "unowned", false),
        ("ClusterRole", "owned", false),
        ("ClusterRole", "unowned", false),
    ] {
        let create = format!("api.Create({child_kind}, fixedName, {ownership})");
        let source = generate_go("App", "app", child_kind, &["app = cache.Get(orders)", &create]);
        assert_eq!(source.contains("\tOwns("), uses_owns, "{create}");
        assert_eq!(source.contains("\tWatches("), !uses_owns, "{create}");
    }
}

#[test]
fn cluster_scoped_names_include_the_namespace() {
    for (child_kind, name) in [("Secret", "req.Name"), ("ClusterRole", "ownerID(req)")] {
        for (line, code) in [
            ("api.Create(KIND, fixedName, unowned)", "desired.Name = NAME\n"),
            (
                "api.Create(KIND, generateName, unowned)",
                "NAME+\"-\", rand.String(5))",
            ),
            ("api.Delete(KIND, byName)", "Name: NAME}"),
        ] {
            let source = generate_go("App", "app", child_kind, &[&line.replace("KIND", child_kind)]);
            assert!(source.contains(&code.replace("NAME", name)), "{source}");
        }
    }
}

#[test]
fn a_child_is_found_by_its_name_and_owner_but_never_by_its_label_alone() {
    for (arguments, read, proof) in [
        (
            "fixedName, owned",
            "reader.Get(ctx, key, child)",
            "IsControlledBy(child, owner)",
        ),
        (
            "generateName, owned",
            "reader.List(",
            "IsControlledBy(child, owner)",
        ),
        (
            "fixedName, unowned",
            "reader.Get(ctx, key, child)",
            "uid != string(owner.UID)",
        ),
        ("generateName, unowned", "reader.List(", "name == child.Name"),
    ] {
        let create = format!("api.Create(Pod, {arguments})");
        let source = generate_go("App", "app", "Pod", &["child = api.Find(Pod)", &create]);
        for code in [read, proof, "!isChild(req, owner, child)", "corev1.PodFailed"] {
            assert!(source.contains(code), "{code} is not in {source}");
        }
        let checks_cache_first = source.contains("r.findChild(ctx, r.Client, req, owner)");
        assert_eq!(checks_cache_first, arguments.starts_with("fixedName"));
    }
}

#[test]
fn a_cleanup_gets_one_finalizer_guard() {
    let cleanup = "cloud.Delete(bucket)\napi.Update(db, remove finalizer)";
    for (start, indent, count) in [
        ("if db is Terminating:", "  ", 1),
        (
            "if db is Terminating:\n  if db lacks the finalizer: return",
            "  ",
            1,
        ),
        ("if db is not Terminating: return", "", 1),
        ("if db is not Terminating:\n  return", "", 1),
        // These also clean up a live object, which a guard would hide.
        ("if db is not Terminating:\n  cloud.Ensure(bucket)", "", 0),
        ("if db.status.bucket is set:", "  ", 0),
    ] {
        let program = format!(
            "{start}\n{indent}{}",
            cleanup.replace('\n', &format!("\n{indent}"))
        );
        let source = generate_go("Database", "db", "Secret", &Vec::from_iter(program.lines()));
        let (before_cleanup, _) = source.split_once("r.deleteBucket").unwrap();
        assert_eq!(
            before_cleanup
                .matches("!controllerutil.ContainsFinalizer")
                .count(),
            count,
            "{program}"
        );
    }
}

#[test]
fn waiting_for_an_expectation_requeues_after_its_timeout() {
    let requeues = |program: &[&str]| {
        generate_go("App", "app", "Pod", program).contains("RequeueAfter: expectationTimeout")
    };
    assert!(requeues(&["if expectations are pending: return"]));
    assert!(requeues(&["if expectations are pending:", "  return"]));
    assert!(!requeues(&["if expectations are pending:", "return"]));
}
