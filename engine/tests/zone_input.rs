//! What the table of zones is told about its input: the workloads, their origins, and the parts that were not read.

use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::zone_table::{InputFile, InputOptions, TableError, read_input};
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::internal::FileSkipReason;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::application::{
    DumpPolicy, ManifestReader, assume, origin_of, set_assumption,
};
use kubeloupe_formats::survival::{Unknown, unread_input};
use kubeloupe_formats::text::{Lang::En, describe_notes};
use kubeloupe_formats::wire::reference::ObjectRef;
use serde_json::json;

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
    let mut all = Unknown::of_notes(&scenario.notes);
    for unknown in Unknown::of_world(&scenario.world(1)) {
        all.extend(
            all.iter()
                .all(|noted| noted.object != unknown.object)
                .then_some(unknown),
        );
    }
    Vec::from_iter(
        all.iter()
            .map(|unknown| format!("{}: {}", unknown.object, unknown.reason.id())),
    )
}

fn count(scenario: &Scenario, kind: (&str, &str)) -> usize {
    let objects = scenario.objects.iter();
    objects
        .filter(|object| scenario.cluster.is_kind(object.kind, kind))
        .count()
}

fn notes(scenario: &Scenario) -> String {
    describe_notes(&scenario.notes, &scenario.cluster, En).join("\n")
}

fn origin(scenario: &Scenario, object: &str) -> (String, bool) {
    let origin = origin_of(scenario, &ObjectRef::parse(object).unwrap());
    (origin.place.unwrap_or_default(), origin.is_namespace_assumed)
}

const POD: (&str, &str) = ("", "Pod");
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
        (
            found("chart/Chart.yaml", "apiVersion: v2\ndependencies: [{name: db}]"),
            "chart",
        ),
        (
            found("prod/kustomization.yaml", "resources: [../web.yaml, ../absent]"),
            "prod",
        ),
        (
            found("list.yaml", "{apiVersion: v1, kind: List, item: [{kind: Pod}]}"),
            "list.yaml",
        ),
        (
            found("cart.yaml", "{ApiVersion: apps/v1, Kind: Deployment}"),
            "cart.yaml",
        ),
        (
            found(
                "db.yaml",
                "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: db}}",
            ),
            "db.yaml",
        ),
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

#[test]
fn a_workload_that_an_api_server_would_refuse_is_unknown() {
    let cart = deployment("shop", "cart", 1);
    let (head, spec) = cart.split_at(cart.find("spec:").unwrap());
    let other_selector = cart.replace("matchLabels: {app:", "matchLabels: {tier:");
    for (text, expected) in [
        (
            format!("{head}  {}", spec.replace('\n', "\n  ")),
            "Deployment shop/cart: refused",
        ),
        (
            cart.replace("\nspec:", "\nSpec:"),
            "Deployment shop/cart: refused",
        ),
        (
            cart.replace("Deployment", "deployment"),
            "deployment shop/cart: skipped",
        ),
        (
            cart.replace("apps/v1", "extensions/v1beta1"),
            "Deployment shop/cart: skipped",
        ),
        (
            other_selector.replace("Deployment", "ReplicaSet"),
            "ReplicaSet shop/cart: skipped",
        ),
        (
            cart.replace("Deployment", "Job").replace("apps/", "batch/"),
            "Job shop/cart: skipped",
        ),
        (
            cart.replace("apps/v1", "apps/v1beta2"),
            "Deployment shop/cart: refused",
        ),
        (
            cart.replace("apps/v1", "apps/v2"),
            "Deployment shop/cart: refused",
        ),
        (head.into(), "Deployment shop/cart: refused"),
        (
            head.replace("Deployment", "StatefulSet"),
            "StatefulSet shop/cart: refused",
        ),
        (
            head.replace("Deployment", "ReplicaSet"),
            "ReplicaSet shop/cart: refused",
        ),
    ] {
        let scenario = read_beside(&[found("cart.yaml", &text)]);
        assert_eq!(unknowns(&scenario), [expected], "{text}");
        assert_eq!(unread_input(&scenario.notes), NONE, "{text}");
    }
}

#[test]
fn the_files_of_other_tools_and_configuration_are_neither_workloads_nor_unread() {
    let object =
        |version: &str, kind: &str| format!("{{apiVersion: {version}, kind: {kind}, metadata: {{name: a}}}}");
    for (name, text) in [
        ("catalog-info.yaml", object("backstage.io/v1alpha1", "Component")),
        ("eksctl.yaml", object("eksctl.io/v1alpha5", "ClusterConfig")),
        ("skaffold.yaml", object("skaffold/v4beta11", "Config")),
        (
            "kind.yaml",
            "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes: []".into(),
        ),
        ("values.yaml", "kind: Deployment\nreplicaCount: 2".into()),
        ("datasources.yaml", "apiVersion: 1\ndatasources: []".into()),
        (".gitlab-ci.yml", "spec:\n  inputs: {}".into()),
        ("ci.yml", "on: push\njobs: {a: {if: '${{ always() }}'}}".into()),
        ("compose.yaml", "services: {web: {image: web}}".into()),
        ("Chart.yaml", "apiVersion: v2\nname: shop".into()),
        ("kustomization.yaml", "resources: [web.yaml]".into()),
        ("topic.yaml", object("kafka.strimzi.io/v1beta2", "KafkaTopic")),
        ("policy.yaml", object("kyverno.io/v1", "ClusterPolicy")),
        ("project.yaml", object("argoproj.io/v1alpha1", "AppProject")),
        ("application.yaml", object("argoproj.io/v1alpha1", "Application")),
        (
            "source.yaml",
            object("source.toolkit.fluxcd.io/v1", "GitRepository"),
        ),
    ] {
        let scenario = read_beside(&[found(name, &text)]);
        assert_eq!(unknowns(&scenario), NONE, "{name}");
        assert_eq!(unread_input(&scenario.notes), NONE, "{name}");
    }
    let kafka = object("kafka.strimzi.io/v1beta2", "Kafka");
    assert_eq!(
        unknowns(&read_beside(&[found("kafka.yaml", &kafka)])),
        ["Kafka shop/a: operator"]
    );
}

#[test]
fn a_kustomization_that_leaves_out_a_file_is_unread() {
    let cart = deployment("shop", "cart", 1);
    let scenario = read_beside(&[
        found("cart.yaml", &cart),
        found("kustomization.yaml", "resources: [web.yaml]"),
    ]);
    assert_eq!(unread_input(&scenario.notes), ["."]);
}

#[test]
fn the_text_that_helm_prints_hides_no_workload() {
    for before in [
        "coalesce.go:286: warning: cannot overwrite table with non table for shop.image (map[])",
        "2026/01/02 03:04:05 walk.go:74: found symbolic link in path: a resolves to b",
        "NOTES:\nThe release is installed.",
    ] {
        let text = format!(
            "{before}\n---\n# Source: shop/templates/cart.yaml\n{}",
            deployment("shop", "cart", 1)
        );
        let scenario = read_beside(&[found("all.yaml", &text)]);
        assert_eq!(unread_input(&scenario.notes), NONE, "{before}");
        assert_eq!(count(&scenario, POD), 3, "{before}");
    }
}

#[test]
fn only_workloads_and_namespaces_decide_the_assumed_namespace() {
    let cart = deployment("", "cart", 1);
    for (other, expected) in [
        (
            "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a, namespace: argocd}}",
            "default",
        ),
        (
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: dashboard, namespace: monitoring}}",
            "default",
        ),
        (
            "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}",
            "shop",
        ),
    ] {
        let scenario = try_read(&[found("cart.yaml", &cart), found("other.yaml", other)]).unwrap();
        let cart = ObjectRef::parse(&format!("Deployment {expected}/cart")).unwrap();
        assert!(
            scenario
                .objects
                .iter()
                .any(|object| cart.matches(&scenario.cluster, object)),
            "{other}"
        );
    }
}

#[test]
fn a_budget_exists_only_while_its_api_version_is_served() {
    let budget = "{apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: {name: web}, \
                  spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}";
    let kind = ("policy", "PodDisruptionBudget");
    let scenario = read_beside(&[found("budget.yaml", budget)]);
    assert_eq!(count(&scenario, kind), 0);
    assert!(notes(&scenario).contains("PodDisruptionBudget shop/web protects nothing"));
    assert!(!notes(&scenario).contains("assumed to be served"));

    for (version, expected) in [("1.24", 1), ("1.25", 0)] {
        let text = format!("kubeloupe: v2\nkubernetes: '{version}'\nobjects: [{budget}]");
        assert_eq!(
            count(&ScenarioFile::new("a.yaml", text).read().unwrap(), kind),
            expected
        );
    }
}

fn autoscaler(kind: &str, bounds: &str) -> String {
    let version = if kind == "ScaledObject" {
        "keda.sh/v1alpha1"
    } else {
        "autoscaling/v2"
    };
    format!(
        "{{apiVersion: {version}, kind: {kind}, metadata: {{name: web, namespace: shop}}, \
         spec: {{scaleTargetRef: {{apiVersion: apps/v1, kind: Deployment, name: web}}, {bounds}}}}}"
    )
}

#[test]
fn an_autoscaled_workload_starts_at_its_minimum() {
    for (kind, bounds, pods) in [
        ("HorizontalPodAutoscaler", "minReplicas: 3, maxReplicas: 9", 3),
        ("HorizontalPodAutoscaler", "minReplicas: 1, maxReplicas: 9", 1),
        ("HorizontalPodAutoscaler", "maxReplicas: 9", 1),
        ("ScaledObject", "minReplicaCount: 0", 1),
        ("ScaledObject", "maxReplicaCount: 9", 1),
    ] {
        let scenario = read_beside(&[found("scale.yaml", &autoscaler(kind, bounds))]);
        assert_eq!(count(&scenario, POD), pods, "{kind} with {bounds}");
    }
}

#[test]
fn too_many_pods_are_refused_before_they_are_created() {
    let many = |count: u32, write: &dyn Fn(String) -> String| {
        Vec::from_iter((0..count).map(|index| write(format!("app-{index}")))).join("---\n")
    };
    let other = |name: &str, kind: &str, field: &str| {
        deployment("shop", name, 1)
            .replace("Deployment", kind)
            .replace("replicas: 1", field)
    };
    for text in [
        many(40, &|name| deployment("shop", &name, 5_000)),
        many(2, &|name| other(&name, "StatefulSet", "replicas: 1001")),
        other("batch", "Job", "parallelism: 3000").replace("apps/", "batch/"),
        many(700, &|name| other(&name, "DaemonSet", "")),
        format!(
            "{}---\n{}",
            deployment("shop", "web", 1),
            autoscaler("HorizontalPodAutoscaler", "minReplicas: 2001, maxReplicas: 3000")
        ),
    ] {
        assert_eq!(
            try_read(&[found("all.yaml", &text)]).err(),
            Some(TableError::TooLarge)
        );
    }
}

#[test]
fn a_workload_whose_namespace_is_not_assumed_names_it() {
    let (web, mut file) = (deployment("shop", "web", 2), json!({ "kubeloupe": "v2" }));
    let mut reader = ManifestReader::new(DumpPolicy::UseNodes, Default::default());
    reader.add("web.yaml", web.as_bytes(), false);
    reader.finish().unwrap().unwrap().add_to(&mut file);
    assume(&mut file);
    set_assumption(&mut file, 0, false).unwrap();
    let scenario = ScenarioFile::new("a.json", file.to_string()).read().unwrap();
    assert_eq!(
        Unknown::of_notes(&scenario.notes)[0].sentence(En),
        "Cannot tell for Deployment shop/web. The Namespace shop does not exist, so nothing can be created in it."
    );
}
