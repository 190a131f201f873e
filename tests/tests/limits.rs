//! An input whose size equals a limit is accepted, and a larger one is rejected. `cargo xtask limits` tests the default
//! limits.

use crate::support::gzip;
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};
use kubeloupe_formats::template::read_templates;
use kubeloupe_formats::{LoadError, Problem, Source};
use serde_json::{Value, json};

const POD_YAML: &str = "apiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: shop}\n";

#[test]
fn every_limit_is_enforced_at_its_boundary() {
    for limit in Limit::ALL {
        for (size, input) in inputs(limit) {
            let read = |value| input.read(Limits::default().with(limit, value));
            assert_eq!(read(size), Ok(()), "{limit:?}");
            let value = size - 1;
            let error = read(value).expect_err(&format!("{limit:?}"));
            assert!(error.to_string().contains(&value.to_string()), "{error}");
            // Too large a `maxSteps` is reported as a number out of range, not as `Problem::Limit`.
            if limit != Limit::Steps {
                assert_eq!(error.problem, Problem::Limit { limit, value });
            }
        }
    }
}

#[test]
fn requests_beyond_the_limit_on_recorded_entries_are_counted_in_a_note() {
    let text = json!({"kubeloupe": "v1", "objects": [object("Pod", json!({}))], "actions": [delete_action(), delete_action()]});
    let scenario = read_scenario(
        source(text.to_string().as_bytes()),
        &mut |_| Ok(Vec::new()),
        Limits::default(),
    )
    .unwrap();
    let run = |value| {
        let limits = Limits::default().with(Limit::Recorded, value);
        let result = run_scenario(
            &scenario,
            RunOptions {
                limits,
                ..RunOptions::default()
            },
        );
        (
            result.calls.len(),
            result.notes.concat().contains("Omitted requests: 1;"),
        )
    };
    assert_eq!([run(2), run(1)], [(2, false), (1, true)]);
}

enum Input {
    Dumps(Vec<Vec<u8>>),
    Scenario(String),
    Template(String),
}

impl Input {
    fn read(&self, limits: Limits) -> Result<(), LoadError> {
        match self {
            Input::Dumps(files) => {
                let sources: Vec<_> = files.iter().map(|bytes| source(bytes)).collect();
                read_dump(
                    &sources,
                    &mut built_in_cluster(37),
                    &Options {
                        limits,
                        ..Options::default()
                    },
                )
                .map(drop)
            }
            Input::Scenario(text) => {
                read_scenario(source(text.as_bytes()), &mut |_| Ok(Vec::new()), limits).map(drop)
            }
            Input::Template(text) => read_templates(&[source(text.as_bytes())], limits).map(drop),
        }
    }
}

/// Returns the test inputs for `limit`, each with its size in the unit of that limit.
fn inputs(limit: Limit) -> Vec<(u64, Input)> {
    let dump_with_metadata = |fields: Value| dump(object("Pod", json!({ "metadata": fields })));
    let dump_with_conditions =
        |list: Value| dump(object("Namespace", json!({"status": {"conditions": list}})));
    let pods = ["a", "b", "c"].map(|name| object("Pod", json!({"metadata": {"name": name}})));
    let generated_scenario = || scenario(json!({"generate": {"nodesPerZone": 3, "podsPerNode": 1}}));
    let two_files = || Input::Dumps(vec![POD_YAML.into(); 2]);
    let gzipped = || Input::Dumps(vec![gzip(format!("{POD_YAML:500}").as_bytes())]);
    let template =
        r#"{"apiVersion":"v1","kind":"PodTemplate","template":{"spec":{"containers":[{"name":"a"}]}}}"#;
    let length = POD_YAML.len() as u64;
    match limit {
        Limit::InputBytes => vec![(2 * length, two_files())],
        Limit::SourceBytes => vec![
            (length, two_files()),
            (500, gzipped()),
            (template.len() as u64, Input::Template(template.into())),
        ],
        Limit::UnpackedBytes => vec![(500, gzipped())],
        Limit::Files => vec![(2, two_files())],
        Limit::Objects => vec![
            (3, dump(json!({"kind": "List", "items": pods}))),
            (3, scenario(json!({ "objects": pods }))),
            (6, generated_scenario()),
            (
                2,
                dump("digraph { a [version=v1 kind=Node name=a] b [version=v1 kind=Node name=b] }"),
            ),
        ],
        Limit::Documents => vec![
            (3, dump(pods.map(|pod| pod.to_string()).join("\n"))),
            (3, dump([POD_YAML; 3].join("---\n"))),
        ],
        Limit::Depth => vec![(5, dump(format!("{POD_YAML}x: [[[[a]]]]\n")))],
        Limit::Aliases => vec![(3, dump(format!("{POD_YAML}x: &x a\nz: [*x, *x, *x]\n")))],
        Limit::AliasExpansion => vec![(3, dump(format!("{POD_YAML}x: &x a\nz: [*x, *x, *x]\n")))],
        Limit::Finalizers => vec![(2, dump_with_metadata(json!({"finalizers": ["a/b", "a/c"]})))],
        Limit::OwnerReferences => vec![
            (
                2,
                dump_with_metadata(json!({"ownerReferences": [{"uid": "x"}, {"uid": "y"}]})),
            ),
            (
                2,
                dump("digraph { a [version=v1 kind=Node name=a] a -> b a -> c }"),
            ),
        ],
        Limit::Labels => vec![(2, dump_with_metadata(json!({"labels": {"a": "1", "b": "2"}})))],
        Limit::NameBytes => vec![(40, dump_with_metadata(json!({"name": "a".repeat(40)})))],
        Limit::Versions => {
            let fields = json!({"apiVersion": "apiextensions.k8s.io/v1", "spec": {"versions": [{"name": "v1"}, {"name": "v2"}]}});
            vec![(2, dump(object("CustomResourceDefinition", fields)))]
        }
        Limit::Conditions => vec![(2, dump_with_conditions(json!([{"type": "a"}, {"type": "b"}])))],
        Limit::MessageBytes => vec![(
            40,
            dump_with_conditions(json!([{"type": "a", "message": "a".repeat(40)}])),
        )],
        Limit::Actions => vec![(
            2,
            scenario(json!({"actions": [delete_action(), delete_action()]})),
        )],
        Limit::Expectations => {
            let expected = json!({"ref": "Pod shop/a", "fate": "deleted"});
            vec![(2, scenario(json!({"expect": {"objects": [expected, expected]}})))]
        }
        Limit::Steps => vec![(70, scenario(json!({"maxSteps": 70})))],
        Limit::Nodes => vec![(3, generated_scenario())],
        Limit::TemplateValues => vec![(7, Input::Template(template.into()))],
        // This limit truncates the lists in a scenario's result and rejects no input.
        Limit::Recorded => Vec::new(),
    }
}

fn object(kind: &str, fields: Value) -> Value {
    let mut object =
        json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": "a", "namespace": "shop"}});
    kubeloupe_core::object::internal::merge_fields(&mut object, &fields);
    object
}

fn delete_action() -> Value {
    json!({"delete": {"kind": "Pod", "namespace": "shop", "name": "a"}})
}

fn dump(text: impl ToString) -> Input {
    Input::Dumps(vec![text.to_string().into_bytes()])
}

fn scenario(mut fields: Value) -> Input {
    fields["kubeloupe"] = "v1".into();
    Input::Scenario(fields.to_string())
}

fn source(bytes: &[u8]) -> Source<'_> {
    Source { name: "input", bytes }
}
