//! The ways in which people type a `tree`.

use crate::common::source;
use crate::scripted_actors::error;
use kubeloupe_formats::scenario::internal::read_expanded;
use serde_json::Value;

fn expand(tree: &str) -> Value {
    let text = serde_json::json!({ "tree": tree }).to_string();
    read_expanded(source(&text), Default::default()).unwrap_or_else(|error| panic!("{tree}: {error:?}"))
}

#[test]
fn every_spelling_gives_the_same_objects() {
    let expected = expand("Deployment/web\n  ReplicaSet/web-1\n    Pod/a\n    Pod/b");
    for tree in [
        "deploy/web\n  rs/web-1\n    po/a\n    po/b",
        "Deploy/web\n  RS/web-1\n    Pods/a\n    POD/b",
        "deployment.apps/web\n  replicasets.v1.apps/web-1\n    pod/a\n    pod/b",
        "Deployment/web\n\tReplicaSet/web-1\n\t\tPod/a\n\t\tPod/b",
        "Deployment/web\n└── ReplicaSet/web-1\n    ├── Pod/a\n    │\n    └── Pod/b",
        "Deployment/web\n`-- ReplicaSet/web-1\n    |-- Pod/a\n    `-- Pod/b",
        "- Deployment/web\n  - ReplicaSet/web-1\n    - Pod/a\n    - Pod/b",
        "Deployment/web:\n  ReplicaSet/web-1:\n    Pod/a\n    Pod/b",
        "Deployment/web\n\u{a0}\u{a0}ReplicaSet/web-1\n\u{3000}\u{3000}Pod/a\n    Pod/b",
    ] {
        assert_eq!(expand(tree), expected, "{tree}");
    }
}

#[test]
fn a_custom_kind_takes_its_spelling_and_group_from_any_line() {
    let file = expand("databases/a\nDatabase.db.example.org/b\ndatabase.db.example.org/c");
    for object in file["objects"].as_array().unwrap() {
        assert_eq!(
            [&object["kind"], &object["apiVersion"]],
            ["Database", "db.example.org/v1"]
        );
    }
}

#[test]
fn an_ambiguous_line_gets_its_cause() {
    for (tree, cause) in [
        ("database/orders", "with a capital letter"),
        ("Pod.apps/web", "not a known kind"),
        ("Pod/shop/web", "indent the line below Namespace/NAME"),
        ("Deployment/web replicas=2001", "Make it smaller"),
        ("Zone/a nodes=99999999", "Make it smaller"),
    ] {
        let error = error(&format!("tree: |\n  {tree}"));
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn a_quota_is_built_in_only_if_it_has_limits_or_a_lowercase_name() {
    let kinds = ["Quota/a", "quota/a", "Quota/a spec.hard.pods=1"]
        .map(|tree| expand(tree)["objects"][0]["kind"].take());
    assert_eq!(kinds, ["Quota", "ResourceQuota", "ResourceQuota"]);
}
