//! Parsing and comparing the garbage collector's DOT graph, and forecasting from it (GC-62).

use crate::support::read_data;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::garbage_collector::DotForm;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::dot::{Difference, DotGraph, SimulatedGraph, diff, read};
use kubeloupe_formats::dump::{Note, Options, read_dump};
use kubeloupe_formats::forecast::Forecaster;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::{LoadError, Problem, Source};

/// A ReplicaSet, its pod and a missing owner, as the debug endpoint prints them. Because of an upstream bug (GC-62),
/// the missing owner's node appears twice, and an edge can be misdirected to it. The parser marks such edges as
/// doubtful, and `edges_put_right` counts those that a comparison corrected.
const GRAPH_DOT: &str = r#"strict digraph full {
  // Node definitions.
  "p" [
    label="uid=p\nnamespace=shop\nPod.v1/web-1-a\n"
    group=""
    version="v1"
    kind="Pod"
    namespace="shop"
    name="web-1-a"
    uid="p"
    missing="false"
    beingDeleted="false"
    deletingDependents="false"
    virtual="false"
  ];
  "r" [
    label="uid=r\nnamespace=shop\nReplicaSet.v1.apps/web-1\nbeingDeleted,deletingDependents\n"
    group="apps"
    version="v1"
    kind="ReplicaSet"
    namespace="shop"
    name="web-1"
    uid="r"
    missing="false"
    beingDeleted="true"
    deletingDependents="true"
    virtual="false"
  ];
  "d" [ group="apps" version="v1" kind="Deployment" namespace="" name="web" uid="d" missing="true" beingDeleted="false" deletingDependents="false" virtual="false" ];
  "d" [ group="apps" version="v1" kind="Deployment" namespace="" name="web" uid="d" missing="true" beingDeleted="false" deletingDependents="false" virtual="false" ];
  // Edge definitions.
  "p" -> "d";
  "p" -> "r";
  "r" -> "d";
}
"#;

fn parse_graph(text: &str) -> DotGraph {
    read("graph.dot", text, &Limits::default()).unwrap_or_else(|error| panic!("{error}"))
}

fn parse_error(text: &str) -> LoadError {
    match read("graph.dot", text, &Limits::default()) {
        Ok(graph) => panic!("expected an error, but read: {graph:?}"),
        Err(error) => error,
    }
}

#[test]
fn upstream_graph_with_repeated_nodes_is_parsed() {
    let graph = parse_graph(GRAPH_DOT);
    assert_eq!(
        (graph.vertices.len(), graph.edges.len(), graph.repeated),
        (3, 3, 1)
    );
    let replica_set = &graph.vertices["r"];
    assert_eq!(replica_set.reference(), "ReplicaSet shop/web-1");
    assert_eq!(replica_set.api_version, "apps/v1");
    assert!(replica_set.being_deleted && replica_set.deleting_dependents && !replica_set.is_missing);
    assert!(graph.vertices["d"].is_missing);
    let doubtful_dependents: Vec<&str> = graph
        .edges
        .iter()
        .filter(|edge| edge.is_doubtful)
        .map(|edge| edge.dependent.as_str())
        .collect();
    assert_eq!(
        doubtful_dependents,
        ["p", "r"],
        "either edge may have been misdirected"
    );
}

#[test]
fn misdirected_upstream_edge_is_not_a_difference() {
    let simulated = parse_graph(&GRAPH_DOT.replace("  \"p\" -> \"d\";\n", ""));
    let real = parse_graph(&GRAPH_DOT.replace("  \"p\" -> \"r\";\n", ""));
    let comparison = diff(&real, &simulated);
    assert!(comparison.is_empty(), "{}", comparison.text(Lang::En));
    assert_eq!(comparison.edges_put_right, 1);
    assert!(comparison.text(Lang::Zh).contains("两图相同"));
}

#[test]
fn diff_reports_each_difference() {
    let real = parse_graph(GRAPH_DOT);
    let edited_dot = GRAPH_DOT
        .replace("beingDeleted=\"true\"", "beingDeleted=\"false\"")
        .replace("name=\"web-1-a\"", "name=\"web-1-b\"")
        .replace("  \"p\" -> \"r\";\n", "")
        .replace(
            "  \"p\" [",
            "  \"x\" [ version=\"v1\" kind=\"Secret\" name=\"s\" namespace=\"shop\" ];\n  \"p\" [",
        );
    let comparison = diff(&real, &parse_graph(&edited_dot));
    assert_eq!(
        comparison.text(Lang::En).lines().collect::<Vec<_>>(),
        [
            "The uid p belongs to v1 Pod shop/web-1-a in the cluster's graph, but to v1 Pod shop/web-1-b in the simulated graph.",
            "ReplicaSet shop/web-1 is marked beingDeleted only in the cluster's graph.",
            "Secret shop/s (uid x) is only in the simulated graph.",
            "p is owned by r only in the cluster's graph.",
            "Differences: 4. The cluster's graph has 3 nodes and 3 edges.",
        ]
    );
    let json: serde_json::Value = serde_json::from_str(&comparison.to_json()).expect("JSON");
    assert_eq!(json["differences"][1]["type"], "flag");
    assert_eq!(json["differences"][3]["owner"], "r");
    let reversed = diff(&parse_graph(&edited_dot), &real);
    // With the two graphs swapped, the absent edge is not a difference, because it may be the one that upstream
    // misdirected to the missing owner.
    assert_eq!((reversed.differences.len(), reversed.edges_put_right), (3, 1));
}

#[test]
fn simulated_graph_matches_its_own_dot_output() {
    let bytes = read_data("dumps/shop-cluster/everything.json");
    let source = Source {
        name: "everything.json",
        bytes: &bytes,
    };
    let config = Config::default();
    let mut cluster = built_in_cluster(config.minor);
    let dump =
        read_dump(&[source], &mut cluster, &Options::default()).unwrap_or_else(|error| panic!("{error}"));
    let simulated = SimulatedGraph::of_dump(cluster, dump, config);
    for form in [DotForm::Corrected, DotForm::Upstream] {
        let real = parse_graph(&simulated.text(form));
        assert!(real.vertices.len() > 40, "{}", real.vertices.len());
        let comparison = simulated.compare(&real);
        assert!(comparison.is_empty(), "{}", comparison.text(Lang::En));
    }
    let mut without_edges = parse_graph(&simulated.text(DotForm::Corrected));
    let removed_edge = without_edges.edges.pop().expect("there are edges");
    let comparison = simulated.compare(&without_edges);
    assert!(matches!(
        comparison.differences.as_slice(),
        [Difference::MissingEdge { dependent, owner }] if (dependent, owner) == (&removed_edge.dependent, &removed_edge.owner)
    ));
}

#[test]
fn forecast_accepts_a_dot_graph_as_input() {
    let source = Source {
        name: "graph.dot",
        bytes: GRAPH_DOT.as_bytes(),
    };
    let forecaster = Forecaster::read(&[source], Config::default(), &Options::default())
        .unwrap_or_else(|error| panic!("{error}"));
    let pod = forecaster
        .resolve_target("pod/web-1-a", Some("shop"))
        .expect("the object exists");
    let forecast = forecaster.forecast(&[pod], Cascade::Background);
    assert!(forecast.quiescent);
    // `unobserved` counts the virtual or missing nodes, which do not become objects.
    let counts = forecaster.notes().iter().find_map(|note| match note {
        Note::FromGraph {
            objects,
            unobserved,
            doubtful_edges,
            ..
        } => Some((*objects, *unobserved, *doubtful_edges)),
        _ => None,
    });
    assert_eq!(counts, Some((2, 1, 2)));
}

#[test]
fn hand_written_digraph_is_parsed() {
    let text = "/* by hand */ digraph g { rankdir=LR; node [shape=box]; 1 [uid=a, version=v1; kind=Pod name=x]\n # so\n 2 [uid=b] 3 -> 1 -> 2 [color=red] }";
    let graph = parse_graph(text);
    let edges: Vec<(&str, &str)> = graph
        .edges
        .iter()
        .map(|edge| (edge.dependent.as_str(), edge.owner.as_str()))
        .collect();
    assert_eq!(edges, [("3", "a"), ("a", "b")]);
    assert!(graph.vertices["3"].is_missing && !graph.vertices["a"].is_missing);
}

#[test]
fn syntax_errors_report_line_and_column() {
    for text in [
        "",
        "strict digraph",
        "digraph g {",
        "digraph g { \"a",
        "digraph g { a [ b",
        "digraph g { a -> ",
    ] {
        assert!(matches!(parse_error(text).problem, Problem::Truncated), "{text}");
    }
    for (text, line, column) in [
        ("graph g { a -- b }", 1, 1),
        ("digraph g {\n  a ] }", 2, 5),
        ("digraph g {\n  subgraph x { } }", 2, 3),
        ("digraph g { a [b] }", 1, 16),
        ("digraph g { a [x=] }", 1, 18),
        ("digraph g { } again", 1, 15),
        ("digraph g { \"\\u12\" }", 1, 14),
        ("digraph g { $ }", 1, 13),
        ("digraph g { a -> ; }", 1, 18),
    ] {
        let error = parse_error(text);
        assert!(matches!(error.problem, Problem::Syntax(_)), "{text}: {error}");
        assert_eq!((error.place.line, error.place.column), (line, column), "{text}");
        assert_eq!(error.place.source, "graph.dot");
    }
}

#[test]
fn size_limits_are_enforced() {
    let object_limits = Limits::default().with(Limit::Objects, 2);
    let three_nodes = "digraph g { a [uid=a] b [uid=b] c [uid=c] }";
    let error = read("graph.dot", three_nodes, &object_limits).expect_err("three nodes");
    assert!(matches!(
        error.problem,
        Problem::Limit {
            limit: Limit::Objects,
            value: 2
        }
    ));
    assert!(read("graph.dot", "digraph g { a [uid=a] b [uid=b] }", &object_limits).is_ok());
    let edges = format!("digraph g {{ a{} }}", " -> a".repeat(17));
    assert!(read("graph.dot", &edges, &object_limits).is_err());
    let length_limits = Limits::default().with(Limit::MessageBytes, 8);
    for long_input in ["digraph g { \"123456789\" [] }", "digraph g { a123456789 }"] {
        let error = read("graph.dot", long_input, &length_limits).expect_err("nine bytes");
        assert!(
            matches!(
                error.problem,
                Problem::Limit {
                    limit: Limit::MessageBytes,
                    value: 8
                }
            ),
            "{error}"
        );
    }
}

#[test]
fn truncated_or_corrupted_input_does_not_panic() {
    for offset in 0..GRAPH_DOT.len() {
        let _ = read("graph.dot", &GRAPH_DOT[..offset], &Limits::default());
        let mut bytes = GRAPH_DOT.as_bytes().to_vec();
        bytes[offset] = b"{}[]=;\"\\->x"[offset % 11];
        let text = String::from_utf8_lossy(&bytes);
        let _ = read("graph.dot", &text, &Limits::default());
    }
}
