//! What the table of zones is told about its input: the workloads, their origins, and the parts that were not read.

use kubeloupe_engine::zone_table::{InputFile, InputOptions, TableError, read_input};
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::internal::FileSkipReason;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::application::origin_of;
use kubeloupe_formats::survival::{Unknown, unread_input};
use kubeloupe_formats::text::Lang::En;
use kubeloupe_formats::wire::reference::ObjectRef;

/// A Deployment of 16 lines. An empty namespace is not stated.
fn deployment(namespace: &str, name: &str, replicas: u32) -> String {
    let namespace = if namespace.is_empty() {
        "# No namespace".into()
    } else {
        format!("namespace: {namespace}")
    };
    format!(
        "apiVersion: apps/v1
kind: Deployment
metadata:
  name: {name}
  {namespace}
spec:
  replicas: {replicas}
  selector:
    matchLabels: {{app: {name}}}
  template:
    metadata:
      labels: {{app: {name}}}
    spec:
      containers:
      - name: app
        image: example.com/app:1
"
    )
}

fn found<'a>(name: &'a str, text: &'a str) -> InputFile<'a> {
    let bytes = text.as_bytes();
    InputFile::Found(Source { name, bytes })
}

fn try_read(files: &[InputFile<'_>]) -> Result<Scenario, TableError> {
    read_input(files, &InputOptions::default())
}

/// Reads the files beside one with the Deployment `shop/web`.
fn read_beside(files: &[InputFile<'_>]) -> Scenario {
    let web = deployment("shop", "web", 2);
    try_read(&[&[found("web.yaml", &web)], files].concat()).unwrap()
}

/// The objects whose results are unknown, each with the id of its reason.
fn unknowns(scenario: &Scenario) -> Vec<String> {
    let all = Unknown::of_world(&scenario.world(1)).into_iter();
    all.chain(Unknown::of_notes(&scenario.notes))
        .map(|unknown| format!("{}: {}", unknown.object, unknown.reason.id()))
        .collect()
}

fn origin(scenario: &Scenario, object: &str) -> (String, bool) {
    let origin = origin_of(scenario, &ObjectRef::parse(object).unwrap());
    (origin.place.unwrap_or_default(), origin.is_namespace_assumed)
}

const NONE: [&str; 0] = [];

#[test]
fn an_object_has_its_file_and_line_or_its_template() {
    let text = format!(
        "---\n# Source: shop/templates/cart.yaml\n{}---\n{}",
        deployment("", "cart", 1),
        deployment("shop", "pay", 1)
    );
    let mut scenario = read_beside(&[found("all.yaml", &text)]);
    scenario.objects.clear();
    assert_eq!(
        origin(&scenario, "Deployment shop/web"),
        ("web.yaml:1".into(), false)
    );
    assert_eq!(
        origin(&scenario, "Deployment shop/cart"),
        ("shop/templates/cart.yaml".into(), true)
    );
    assert_eq!(
        origin(&scenario, "Deployment shop/pay"),
        ("all.yaml:20".into(), false)
    );

    // A cluster from a link has no places.
    scenario.places = Default::default();
    assert_eq!(origin(&scenario, "Deployment shop/web"), (String::new(), false));
    assert_eq!(origin(&scenario, "Deployment shop/cart"), (String::new(), true));
}

#[test]
fn the_default_namespace_is_assumed_unless_it_is_stated() {
    let (cart, pay) = (deployment("", "cart", 1), deployment("default", "pay", 1));
    let scenario = try_read(&[found("cart.yaml", &cart), found("pay.yaml", &pay)]).unwrap();
    assert!(origin(&scenario, "Deployment default/cart").1);
    assert!(!origin(&scenario, "Deployment default/pay").1);
}

#[test]
fn unread_input_is_named_and_is_no_workload() {
    let unnamed = deployment("shop", "cart", 1).replace("  name: cart\n", "");
    let patched = "resources: [cart.yaml]\nreplicas: [{name: cart, count: 1}]";
    let autoscaler =
        "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, labels: {a: 1}}}";
    for (file, name) in [
        (
            found("cart.yaml", "apiVersion: apps/v1\nkind: [Deployment\n"),
            "cart.yaml",
        ),
        (found("cart.yaml", &unnamed), "cart.yaml"),
        (
            found("cart.yaml", "apiVersion: v1\nkind: Pod\n{{ if .Values.x }}\n"),
            "cart.yaml",
        ),
        (found("scale.yaml", autoscaler), "scale.yaml"),
        (found("prod/kustomization.yaml", patched), "prod"),
        (found("chart/Chart.yaml", "apiVersion: v2\nname: shop"), "chart"),
        (InputFile::Skipped("cart.yaml", FileSkipReason::Link), "cart.yaml"),
        (
            InputFile::Skipped("private", FileSkipReason::Unreadable),
            "private",
        ),
    ] {
        let scenario = read_beside(&[file]);
        assert_eq!(unread_input(&scenario.notes), [name]);
        assert_eq!(unknowns(&scenario), NONE, "{name}");
    }
}

#[test]
fn a_workload_with_two_different_definitions_is_unknown() {
    let (one, three) = (deployment("", "cart", 1), deployment("", "cart", 3));
    let scenario = read_beside(&[found("prod.yaml", &one), found("staging.yaml", &three)]);
    assert_eq!(unknowns(&scenario), ["Deployment shop/cart: duplicate"]);
    assert_eq!(
        Unknown::of_notes(&scenario.notes)[0].reason.describe(1, En),
        "It has different definitions in prod.yaml, line 1 and in staging.yaml, line 1. Open one of them at a time."
    );
    assert_eq!(unread_input(&scenario.notes), NONE);

    let scenario = read_beside(&[found("prod.yaml", &one), found("staging.yaml", &one)]);
    assert_eq!(unknowns(&scenario), NONE);
}
