//! The order of keys changes neither what is kept of a dump nor any report.

use super::LoadedDump;
use crate::support::{json_list, read_data};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::forecast::{DeletionAnalysis, Forecaster};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_trees;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

/// Writes a value with sorted or reversed keys, as block YAML if it has an indentation, and otherwise as JSON.
fn write(value: &Value, is_reversed: bool, indent: Option<usize>) -> String {
    let child = |value| write(value, is_reversed, indent.map(|indent| indent + 2));
    let (entries, [open, close]) = match value {
        Value::Object(fields) if !fields.is_empty() => {
            let mut entries = Vec::from_iter(fields.iter().map(|(key, value)| match indent {
                Some(_) if key.len() > 3 && key.chars().all(char::is_alphabetic) => {
                    format!("{key}: {}", child(value))
                }
                _ => format!("{}: {}", json!(key), child(value)),
            }));
            if is_reversed {
                entries.reverse();
            }
            (entries, ['{', '}'])
        }
        Value::Array(items) if !items.is_empty() => {
            let dash = indent.map_or("", |_| "- ");
            let entries = items
                .iter()
                .map(|item| format!("{dash}{}", child(item).trim_start()));
            (entries.collect(), ['[', ']'])
        }
        _ => return value.to_string(),
    };
    match indent {
        Some(indent) => String::from_iter(entries.iter().map(|entry| format!("\n{:indent$}{entry}", ""))),
        None => format!("{open}{}{close}", entries.join(",")),
    }
}

/// Puts consecutive objects of one type into a list that states the type for them.
fn typed_lists(objects: &[Value]) -> Vec<Value> {
    let groups =
        objects.chunk_by(|left, right| ["apiVersion", "kind"].iter().all(|key| left[key] == right[key]));
    Vec::from_iter(groups.map(|group| {
        let mut items = group.to_vec();
        for item in &mut items {
            item.as_object_mut()
                .unwrap()
                .retain(|key, _| key != "apiVersion" && key != "kind");
        }
        let kind = format!("{}List", group[0]["kind"].as_str().unwrap());
        json!({"apiVersion": group[0]["apiVersion"], "kind": kind, "items": items})
    }))
}

/// The inferred version, the objects, the diagnosis, and the forecast of deleting `target`.
fn results(text: &str, target: Option<&str>) -> Vec<String> {
    let mut reader = DumpReader::new(built_in_cluster(37), Options::default());
    reader.add("dump", text.as_bytes());
    while !reader.advance(1 << 20).unwrap().done {}
    let mut results = vec![format!("{:?}", reader.infer_version())];
    let (cluster, dump) = reader.finish();
    let loaded = LoadedDump {
        cluster,
        dump: dump.unwrap(),
    };
    results.extend(loaded.descriptions().into_values());
    for object in &loaded.dump.objects {
        let fields = loaded.cluster.fields(object.meta.uid).unwrap_or("{}");
        let fields: Value = serde_json::from_str(fields).unwrap();
        results.push(format!("{} {fields}", loaded.reference(object)));
    }
    let mut config = Config::for_snapshot(ControllerSet::all());
    config.minor = loaded.cluster.minor;
    let forecaster = Forecaster::of_dump(loaded.cluster, loaded.dump, config);
    results.push(Findings::new(&forecaster).full_report(Lang::En).to_json());
    results.extend(target.map(|target| {
        DeletionAnalysis::new(&forecaster, &[target.to_owned()], None, &[Cascade::Background])
            .unwrap()
            .json()
    }));
    results
}

fn check(objects: &[Value], target: Option<&str>) {
    assert!(!objects.is_empty());
    let list = json!({"apiVersion": "v1", "kind": "List", "items": objects});
    let expected = results(&list.to_string(), target);
    // A typed list ends with its kind if its keys are sorted, and with its apiVersion if they are reversed.
    let typed_lists = typed_lists(objects);
    for (form, documents, is_reversed) in [
        ("reversed list", &[list][..], true),
        ("reversed objects", objects, true),
        ("sorted typed lists", &typed_lists, false),
        ("reversed typed lists", &typed_lists, true),
    ] {
        for (format, indent) in [("JSON", None), ("YAML", Some(0))] {
            let texts = Vec::from_iter(
                documents
                    .iter()
                    .map(|document| write(document, is_reversed, indent)),
            );
            let actual = results(&texts.join("\n---\n"), target);
            assert_eq!(actual.len(), expected.len(), "{form} in {format}");
            for (actual, expected) in actual.iter().zip(&expected) {
                assert_eq!(actual, expected, "{form} in {format}");
            }
        }
    }
}

fn check_file(name: &str, target: Option<&str>) {
    let trees = read_trees(
        Source {
            name,
            bytes: &read_data(name),
        },
        Limits::default(),
    )
    .unwrap();
    check(json_list(&trees[0]["items"]), target);
}

#[test]
fn full_cluster() {
    check_file("dumps/full-cluster/everything.json.gz", Some("ns/db"));
}

#[test]
fn company_cluster() {
    check_file("dumps/company-cluster/everything.json.gz", None);
}

#[test]
fn shop_cluster() {
    check_file("dumps/shop-cluster/apps.json", Some("deploy/shop/web"));
}

#[test]
fn stuck_clusters() {
    check_file("dumps/stuck-states/stuck.json.gz", None);
    check_file("dumps/stuck-states/api-unavailable.json.gz", None);
}

#[test]
fn version_from_template_hashes() {
    check_file("forecasts/102-version-of-a-dump-without-nodes.yaml", None);
}

#[test]
fn fields_that_depend_on_other_fields() {
    let owned = json!({"f:metadata": {"f:annotations": {"f:helm.sh/resource-policy": {}}}});
    let secret = json!({
        "apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token",
        "metadata": {
            "name": "token", "namespace": "shop", "uid": "a", "annotations": {"helm.sh/resource-policy": "keep"},
            "managedFields": [{"manager": "helm", "fieldsV1": owned}],
        },
    });
    let bucket = json!({
        "apiVersion": "example.com/v1", "kind": "Bucket", "type": "cold", "spec": {"secretName": "token"},
        "metadata": {
            "name": "logs", "namespace": "shop", "uid": "b", "finalizers": ["example.com/empty"],
            "deletionTimestamp": "2026-03-01T09:00:00Z",
        },
        "status": {"conditions": [{"type": "Synced", "status": "False", "message": "The bucket is not empty."}]},
    });
    check(&[secret, bucket], Some("secret/shop/token"));
}
