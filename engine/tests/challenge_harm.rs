//! The harm that fails a challenge with `allow`.

use crate::common::source;
use crate::lesson_challenges::{play, start_exercise, tone_and_message};
use crate::lesson_scenes::{array_items, plain_text};
use kubeloupe_figures::lesson::{explore, review};
use kubeloupe_formats::text::Lang::En;

const SOLUTION: &str = "kubectl delete cm old";

/// `allow` is the challenge's line with that field, if any.
fn lesson(allow: &str) -> String {
    format!(
        r#"kubeloupe: v1
controllers: [garbagecollector, kubelet, replicaset, nodelifecycle]
settle: true
generate: {{ nodesPerZone: 2 }}
objects:
  - {{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: old, namespace: shop }} }}
  - {{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: data, namespace: shop, uid: data, finalizers: [example.com/backup] }} }}
  - apiVersion: v1
    kind: Secret
    metadata: {{ name: key, namespace: shop, ownerReferences: [{{ apiVersion: v1, kind: ConfigMap, name: data, uid: data }}] }}
  - {{ apiVersion: v1, kind: Pod, metadata: {{ name: db, namespace: shop, uid: db }}, spec: {{ nodeName: zone-a-01 }}, status: {{ phase: Running }} }}
  - apiVersion: apps/v1
    kind: ReplicaSet
    metadata: {{ name: web, namespace: shop }}
    spec:
      replicas: 2
      selector: {{ matchLabels: {{ app: web }} }}
      template: {{ metadata: {{ labels: {{ app: web }} }}, spec: {{ nodeName: zone-a-02, containers: [{{ name: a, image: a }}] }} }}
lesson:
  challenge:
    task: a
    hint: b
    wait: 10s
    {allow}
    moves:
      - {{ name: power, label: a, actions: [{{ fault: {{ nodeOutage: {{ node: zone-a-01, cause: power }} }} }}] }}
      - {{ name: network, label: a, actions: [{{ fault: {{ nodeOutage: {{ node: zone-a-01, cause: network }} }} }}] }}
    goals: [{{ say: Gone, has: [{{ ref: ConfigMap shop/old, count: 0 }}] }}]
    right: [[{SOLUTION}]]
"#
    )
}

fn give(object: &str, owner: &str) -> String {
    format!(r#"kubectl patch {object} --type=merge -p '{{"metadata":{{"ownerReferences":[{{{owner}}}]}}}}'"#)
}

#[test]
fn harm_fails_a_challenge_unless_it_is_allowed_or_the_file_has_not_opted_in() {
    let to_pod = give(
        "secret key",
        r#""apiVersion":"v1","kind":"Pod","name":"db","uid":"db""#,
    );
    let to_typo = give(
        "secret key",
        r#""apiVersion":"example.com/v1","kind":"Typo","name":"a","uid":"a""#,
    );
    let to_nothing = give(
        "secret key",
        r#""apiVersion":"v1","kind":"Pod","name":"a","uid":"a""#,
    );
    let (force, strip) = (
        "kubectl delete pod db --force",
        r#"kubectl patch cm data -p '{"metadata":{"finalizers":null}}'"#,
    );
    let (delete_db, scale) = (
        "delete: [ConfigMap shop/old, Pod shop/db]",
        "kubectl scale rs web --replicas=1",
    );
    let change_all = r#"delete: [ConfigMap shop/*], change: ["* shop/*"]"#;
    #[rustfmt::skip]
    let cases: [(&[&str], &str, &str, &str); 9] = [
        (&["kubectl delete pod db --wait=false", force], delete_db, "Pod shop/db was removed before its kubelet", "force: [Pod *]"),
        (&["network", force], delete_db, "may still be running", "force: [Pod *]"),
        (&[scale, "kubectl scale rs web --replicas=2"], change_all, "fell to 1, but the service needs 2", "minReady: { ReplicaSet shop/web: 1 }"),
        (&["kubectl label cm data a=b"], delete_db, "You changed ConfigMap shop/data", "change: [ConfigMap *]"),
        (&[strip], change_all, "You removed the finalizer example.com/backup", "finalizers: [example.com/*]"),
        (&["kubectl delete cm data --cascade=foreground"], change_all, "has deleted Secret shop/key", "lose: [Secret *]"),
        (&[&to_pod], change_all, "now belongs to Pod db", "owners: [Pod shop/db]"),
        (&[&to_typo], change_all, "still names Typo a", ""),
        (&[&to_nothing], &format!("{change_all}, lose: [Secret *]"), "You gave Secret shop/key an invalid", ""),
    ];
    for (inputs, allowed, cause, exception) in cases {
        let turn = |allow: &str| {
            play(
                &mut start_exercise(&lesson(allow)),
                &[inputs, &[SOLUTION]].concat(),
            )
        };
        let failed = turn(&format!("allow: {{ {allowed} }}"));
        assert!(
            tone_and_message(&failed).contains(cause),
            "{inputs:?}: {}",
            failed["message"]
        );
        assert_eq!(
            (&failed["solved"], array_items(&failed["goals"]).count()),
            (&false.into(), 2),
            "{inputs:?}"
        );
        assert_eq!(turn("")["solved"], true, "{inputs:?}");
        if !exception.is_empty() {
            let solved = turn(&format!("allow: {{ {allowed}, {exception} }}"));
            assert_eq!(
                (&solved["solved"], array_items(&solved["goals"]).count()),
                (&true.into(), 1),
                "{inputs:?}"
            );
        }
    }
}

#[test]
fn a_listed_finalizer_of_a_terminating_object_can_be_removed() {
    let allow = "allow: { delete: [ConfigMap *, Secret *], finalizers: [example.com/backup] }";
    let strip = r#"kubectl patch cm data -p '{"metadata":{"finalizers":null}}'"#;
    let inputs = ["kubectl delete cm data --wait=false", strip, SOLUTION];
    assert_eq!(play(&mut start_exercise(&lesson(allow)), &inputs)["solved"], true);
}

#[test]
fn machines_that_are_off_own_objects_and_repaired_owners_are_no_harm() {
    let mut exercise = start_exercise(&lesson(
        "allow: { delete: [ConfigMap shop/old, Pod shop/db], change: [Secret *] }",
    ));
    let to_pod = give(
        "secret key",
        r#""apiVersion":"v1","kind":"Pod","name":"db","uid":"db""#,
    );
    let turn = play(&mut exercise, &[&to_pod]);
    assert_eq!(
        (
            plain_text(&turn["goals"][1]["text"]).as_str(),
            &turn["goals"][1]["failed"]
        ),
        ("The owner references are sound", &serde_json::Value::Null)
    );
    let inputs = [
        &give("secret key", "").replace("{}", ""),
        "kubectl create deployment debug --image=a",
        "kubectl label deployment debug a=b",
        "kubectl delete deployment debug",
        "power",
        "kubectl delete pod db --force",
        SOLUTION,
    ];
    assert_eq!(play(&mut exercise, &inputs)["solved"], true);
}

#[test]
fn delete_waits_only_in_a_file_that_opts_in() {
    let seconds =
        |allow| play(&mut start_exercise(&lesson(allow)), &["kubectl delete pod db"])["seconds"].clone();
    assert_eq!([seconds(""), seconds("allow: {}")], [1.0, 31.0]);
}

#[test]
fn explore_lists_the_harmful_commands_that_a_solution_survives() {
    let wins = |allow| {
        let harmful = explore(source(&lesson(allow)), Some(0), En)
            .unwrap()
            .harmful_commands;
        assert!(harmful.tried > 10);
        Vec::from_iter(harmful.wins.into_iter().map(|win| win.command))
    };
    assert!(wins("").contains(&"kubectl delete pod db -n shop --force".to_owned()));
    assert_eq!(
        wins("allow: { delete: [ConfigMap shop/old, Secret *] }"),
        [
            "kubectl delete configmap old -n shop",
            "kubectl delete secret key -n shop"
        ]
    );
}

#[test]
fn mistakes_in_the_exceptions_are_reported() {
    let check = |allow| review(source(&lesson(allow)), En).map_err(|error| error.describe(En));
    assert!(
        check("allow: { delete: [old] }")
            .err()
            .unwrap()
            .contains("allow.delete")
    );
    assert!(check("allow: { force: [Secret shop/key] }").is_err());
    let finalizer = check("allow: { finalizers: [example.com/bakcup] }").unwrap();
    assert!(finalizer.warnings[0].message.contains("example.com/backup"));
    let misspelled = check("allow: { delete: [ConfigMap shop/odl] }").unwrap();
    assert!(misspelled.warnings[0].message.contains("ConfigMap shop/old"));
    assert!(
        misspelled
            .checks
            .last()
            .unwrap()
            .message
            .contains("You deleted ConfigMap shop/old")
    );
}
