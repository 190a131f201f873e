//! The forms that hand-written manifests and redirected kubectl output take.

use super::{read, read_file, try_read_sources};
use crate::support::{data_path, read_data};
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Problem;
use kubeloupe_formats::dump::internal::Skipped;
use kubeloupe_formats::dump::{Epoch, Note, Options};
use kubeloupe_formats::limits::Limit;

#[test]
fn crlf_line_endings_are_stripped_from_values() {
    let loaded = read_file("cases/59-crlf-multidoc.yaml");
    assert_eq!(
        loaded.references(),
        [
            "ConfigMap team-a/one",
            "ConfigMap team-a/two",
            "ConfigMap team-a/three"
        ]
    );
    let owner = loaded.object("ConfigMap team-a/two").meta.owner_references[0];
    assert_eq!(owner.uid, loaded.object("ConfigMap team-a/one").meta.uid);
    assert!(!format!("{:?}", loaded.cluster.names).contains("\\r"));
}

#[test]
fn document_separator_variants_are_accepted() {
    let loaded = read_file("cases/61-separator-variants.yaml");
    assert_eq!(
        loaded.references(),
        ["ConfigMap team-a/a", "ConfigMap team-a/b", "ConfigMap team-a/c"]
    );
}

#[test]
fn cluster_info_dump_with_logs_is_read() {
    let loaded = read_file("cases/62-cluster-info-dump-stream.json");
    assert_eq!(
        loaded.references(),
        ["Node n1", "ReplicaSet default/web-1", "Pod default/web-1-a"]
    );
    let owner = loaded.object("Pod default/web-1-a").meta.owner_references[0];
    assert_eq!(owner.uid, loaded.object("ReplicaSet default/web-1").meta.uid);
    let Facts::Pod(pod) = &loaded.object("Pod default/web-1-a").facts else {
        panic!("not a pod")
    };
    assert_eq!(loaded.text(pod.node), "n1");
}

#[test]
fn kubectl_warnings_are_skipped_and_reported() {
    let loaded = read_file("cases/64-warnings-mixed-in.yaml.txt");
    assert_eq!(loaded.references(), ["ConfigMap team-a/x"]);
    let groups_and_line = loaded.dump.notes.iter().find_map(|note| match note {
        Note::IncompleteDiscovery { groups, place } => Some((groups.clone(), place.line)),
        _ => None,
    });
    assert_eq!(
        groups_and_line,
        Some((vec!["metrics.k8s.io/v1beta1".to_owned()], 4))
    );
    assert!(loaded.cluster.discovery_failure.is_some());
    let loaded = read_file("cases/64-warnings-mixed-in.json.txt");
    assert_eq!(loaded.references(), ["ConfigMap team-a/y"]);
}

#[test]
fn objects_that_resemble_lists_are_not_unpacked() {
    let loaded = read_file("cases/65-typed-lists-and-list-lookalikes.podlist.json");
    assert_eq!(loaded.references(), ["Pod default/p1"]);
    assert_eq!(loaded.dump.objects[0].meta.owner_references.len(), 1);
    let loaded = read_file("cases/65-typed-lists-and-list-lookalikes.list.yaml");
    assert_eq!(
        loaded.references(),
        ["AllowList team-a/real-object", "PriceList team-a/has-items-field"]
    );
}

#[test]
fn typed_list_items_get_their_kind_in_any_field_order() {
    let items = r#""items":[{"metadata":{"name":"p","namespace":"n"},"spec":{"nodeName":"n1"},"status":{"phase":"Running"}}]"#;
    let kind_first = read(&format!(r#"{{"kind":"PodList","apiVersion":"v1",{items}}}"#));
    let kind_last = read(&format!(r#"{{"apiVersion":"v1",{items},"kind":"PodList"}}"#));
    for loaded in [kind_first, kind_last] {
        let Facts::Pod(pod) = &loaded.object("Pod n/p").facts else {
            panic!("not a pod")
        };
        assert_eq!(loaded.text(pod.node), "n1");
    }
}

#[test]
fn nested_lists_arrays_and_concatenated_objects_are_read() {
    let object = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"n"}}"#;
    let nested =
        format!(r#"{{"kind":"List","items":[{{"kind":"List","apiVersion":"v1","items":[{object}]}}]}}"#);
    for text in [
        nested,
        format!("[{object}]"),
        format!("{object}{object}\n{object}"),
    ] {
        assert_eq!(read(&text).references(), ["ConfigMap n/a"], "{text}");
    }
}

#[test]
fn aliases_are_expanded_up_to_the_limit() {
    let loaded = read_file("cases/67-anchors-and-aliases.yaml");
    assert_eq!(
        loaded.references(),
        [
            "ConfigMap team-a/first",
            "ConfigMap team-a/second",
            "ConfigMap team-a/third"
        ]
    );
    for name in ["ConfigMap team-a/second", "ConfigMap team-a/third"] {
        let owner = loaded.object(name).meta.owner_references[0];
        assert_eq!(owner.uid, loaded.object("ConfigMap team-a/first").meta.uid);
    }
    assert_eq!(
        read_file("cases/67-anchors-and-aliases.many.yaml").references(),
        ["ConfigMap team-a/tpl"]
    );
    let bomb = read_data("cases/67-anchors-and-aliases.bomb.yaml");
    let Err(error) = try_read_sources(&[("bomb", &bomb)], &Options::default()) else {
        panic!("expected an error")
    };
    assert!(
        matches!(
            error.problem,
            Problem::Limit {
                limit: Limit::AliasExpansion,
                ..
            }
        ),
        "{error:?}"
    );
    assert!(error.to_string().contains("alias"), "{error}");
}

#[test]
fn missing_fields_are_filled_in_and_noted() {
    let loaded = read_file("cases/69-missing-uid-and-nulls.yaml");
    assert_eq!(
        loaded.references(),
        [
            "Pod qa/cron-1-abcde",
            "Job qa/cron-2",
            "Pod qa/cron-2-fghij",
            "ConfigMap qa/nulls",
            "ConfigMap 123/numbers",
            "Pod default/no-api-version"
        ]
    );
    let notes = &loaded.dump.notes;
    let skipped: Vec<(u32, Skipped)> = notes
        .iter()
        .filter_map(|note| match note {
            Note::Skipped {
                place, why: reason, ..
            } => Some((place.document, *reason)),
            _ => None,
        })
        .collect();
    assert_eq!(skipped, [(7, Skipped::Scalar), (8, Skipped::List)]);
    let without_uid = loaded.object("Pod qa/cron-1-abcde");
    assert!(without_uid.meta.uid != Name::EMPTY && without_uid.meta.is_deleting());
    let owner_uid = |name: &str| loaded.object(name).meta.owner_references[0].uid;
    assert!(owner_uid("Pod qa/cron-1-abcde") != Name::EMPTY);
    assert_eq!(
        owner_uid("Pod qa/cron-2-fghij"),
        loaded.object("Job qa/cron-2").meta.uid
    );
    // The owner was guessed by name. The dump records this, so that results can list it as an assumption.
    let guessed_edge = (
        loaded.object("Pod qa/cron-2-fghij").meta.uid,
        owner_uid("Pod qa/cron-2-fghij"),
    );
    assert_eq!(loaded.dump.guessed_owners, [guessed_edge]);
    assert!(
        loaded
            .dump
            .config(Config::default())
            .guessed_owners
            .contains(&guessed_edge)
    );
    // `UidMadeUp` lists the objects that got a generated uid, except for plain manifests.
    for (variant, count) in [
        ("UidMadeUp", 1),
        ("OwnerWithoutUid", 1),
        ("OwnerGuessed", 1),
        ("ApiVersionAssumed", 1),
        ("NamespaceAssumed", 1),
    ] {
        let actual_count = notes.iter().find_map(|note| match note {
            Note::UidMadeUp(keys) if variant == "UidMadeUp" => Some(keys.len()),
            Note::OwnerGuessed(keys) if variant == "OwnerGuessed" => Some(keys.len()),
            Note::OwnerWithoutUid(keys) if variant == "OwnerWithoutUid" => Some(keys.len()),
            Note::ApiVersionAssumed(keys) if variant == "ApiVersionAssumed" => Some(keys.len()),
            Note::NamespaceAssumed(keys) if variant == "NamespaceAssumed" => Some(keys.len()),
            _ => None,
        });
        assert_eq!(actual_count, Some(count), "{variant}: {notes:?}");
    }
}

#[test]
fn every_case_is_readable() {
    let directory = data_path("cases");
    let mut read_count = 0;
    for entry in std::fs::read_dir(directory).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap().to_owned();
        if [".expect.", ".scenario.", "bomb"]
            .iter()
            .any(|part| name.contains(part))
        {
            continue;
        }
        let loaded = read_file(&format!("cases/{name}"));
        assert!(!loaded.dump.objects.is_empty(), "{name}");
        read_count += 1;
    }
    assert!(read_count > 40, "{read_count}");
}

#[test]
fn newest_timestamp_becomes_the_start_of_virtual_time() {
    let text = r#"{"kind":"List","items":[
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"a","namespace":"n","creationTimestamp":"2024-05-01T10:00:00Z",
            "deletionTimestamp":"2024-05-01T10:01:00Z","deletionGracePeriodSeconds":30}},
        {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"l","namespace":"n"},
            "spec":{"renewTime":"2024-05-01T10:00:40.500000Z"}}]}"#;
    let loaded = read(text);
    let epoch = Epoch::parse("2024-05-01T10:00:41Z").unwrap();
    assert_eq!(loaded.dump.epoch, epoch);
    let pod_meta = &loaded.object("Pod n/a").meta;
    assert_eq!(
        pod_meta.creation_timestamp.map(|time| time.0),
        Some(-41_000_000_000)
    );
    assert_eq!(
        pod_meta.deletion_timestamp.map(|time| time.0),
        Some(19_000_000_000)
    );
    let options = Options {
        epoch: Some(Epoch::DEFAULT),
        ..Options::default()
    };
    let loaded = try_read_sources(&[("input", text.as_bytes())], &options).unwrap();
    assert_eq!(loaded.dump.epoch, Epoch::DEFAULT);
}

#[test]
fn newer_copy_of_a_duplicate_object_wins() {
    let object = |uid: &str, version: u32, creation_second: u32| {
        format!(
            r#"{{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"a","namespace":"n","uid":"{uid}",
            "resourceVersion":"{version}","creationTimestamp":"2024-05-01T10:00:0{creation_second}Z"}}}}"#
        )
    };
    let loaded = read(&(object("u1", 7, 0) + &object("u1", 5, 0)));
    assert_eq!(loaded.dump.objects[0].meta.resource_version, 7);
    assert!(matches!(loaded.dump.notes.as_slice(), [Note::Duplicates(keys)] if keys.len() == 1));
    let loaded = read(&(object("u1", 7, 0) + &object("u2", 5, 1)));
    assert_eq!(
        (
            loaded.dump.objects.len(),
            loaded.dump.objects[0].meta.resource_version
        ),
        (1, 5)
    );
    assert!(matches!(loaded.dump.notes.as_slice(), [Note::Recreated(keys)] if keys.len() == 1));
}

#[test]
fn utf16_input_from_powershell_is_read() {
    let text = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"ä","namespace":"n"}}"#;
    let bytes: Vec<u8> = format!("\u{feff}{text}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let loaded = try_read_sources(&[("input", &bytes)], &Options::default()).unwrap();
    assert_eq!(loaded.references(), ["ConfigMap n/ä"]);
}
