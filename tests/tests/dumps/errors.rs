//! Input that is rejected, and the errors that report it.

use super::{read, try_read, try_read_sources};
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::{Expected, Found, LoadError, Problem};

fn read_error(text: &str) -> LoadError {
    match try_read(text) {
        Ok(loaded) => panic!("expected an error, but read: {:?}", loaded.references()),
        Err(error) => error,
    }
}

#[test]
fn errors_report_position_and_field() {
    let text = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  \
                name: b\n  finalizers: x\n";
    let error = read_error(text);
    assert_eq!(
        (
            error.place.source.as_str(),
            error.place.document,
            error.place.line
        ),
        ("input", 2, 10)
    );
    assert_eq!(error.field, "metadata.finalizers");
    assert_eq!(
        error.problem,
        Problem::WrongType {
            expected: Expected::List,
            found: Found::Text
        }
    );

    let json = "{\"kind\":\"List\",\n \"items\":[\n  {\"metadata\":{\"name\":5}}]}";
    let error = read_error(json);
    assert_eq!((error.place.document, error.place.line), (1, 3));
    assert_eq!(error.field, "items[0].metadata.name");
    assert_eq!(
        error.problem,
        Problem::WrongType {
            expected: Expected::Text,
            found: Found::Number
        }
    );

    let error = read_error("{}\n{\"a\": tru}");
    assert_eq!((error.place.document, error.place.line), (2, 2));
    assert!(matches!(error.problem, Problem::Syntax(_)));

    let error = read_error("kind: ConfigMap\nmetadata: {name: a,\n");
    assert!(
        matches!(error.problem, Problem::Syntax(_) | Problem::Truncated),
        "{error:?}"
    );

    let error =
        read_error("apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n  creationTimestamp: yesterday\n");
    assert_eq!(error.field, "metadata.creationTimestamp");
    assert!(matches!(
        error.problem,
        Problem::Unreadable {
            expected: Expected::Timestamp,
            ..
        }
    ));

    let error = read_error("apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n  labels:\n    version: 1.10\n");
    assert_eq!(error.field, "metadata.labels.version");
    assert_eq!(
        error.problem,
        Problem::WrongType {
            expected: Expected::Text,
            found: Found::Number
        }
    );
}

#[test]
fn plain_scalars_are_typed_as_in_kubectl() {
    let manifest_with_label = |value: &str| {
        format!(
            "apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a, namespace: b, labels: {{x: {value}}}}}\n"
        )
    };
    for (scalar, expected) in [
        ("1234e567", "1234e567"),
        ("5eed3b01", "5eed3b01"),
        ("\"123\"", "123"),
        ("2024-05-01T10:00:00Z", "2024-05-01T10:00:00Z"),
        ("~", ""),
        ("'~'", "~"),
    ] {
        let loaded = read(&manifest_with_label(scalar));
        assert_eq!(
            loaded.text(loaded.dump.objects[0].meta.labels[0].1),
            expected,
            "{scalar}"
        );
    }
    for (scalar, found) in [
        ("123", Found::Number),
        ("0755", Found::Number),
        ("1e5", Found::Number),
        ("yes", Found::Bool),
    ] {
        let error = read_error(&manifest_with_label(scalar));
        assert_eq!(
            error.problem,
            Problem::WrongType {
                expected: Expected::Text,
                found
            },
            "{scalar}"
        );
        assert_eq!(error.field, "metadata.labels.x");
        assert!(error.to_string().contains("quotes"), "{error}");
    }
    let non_string_scalars = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: b}\n\
                      data: {1e999: .inf, 8080: .nan, yes: 0777, ~: [1234e567, !foo x]}\n";
    assert_eq!(read(non_string_scalars).references(), ["ConfigMap b/a"]);
}

#[test]
fn input_that_is_not_a_dump_is_rejected() {
    for (text, problem) in [
        ("", Problem::NothingFound),
        ("NAME READY STATUS\nweb-1 1/1 Running\n", Problem::NothingFound),
        ("{\"a\":1}", Problem::NothingFound),
        ("{\"kind\":\"List\",\"items\":[", Problem::Truncated),
        ("{\"kind\":\"List\",\"items\":[]} and so on", Problem::StrayText),
    ] {
        assert_eq!(read_error(text).problem, problem, "{text:?}");
    }
    for (bytes, problem) in [
        (&b"\x1f\x8b\x08\0"[..], Problem::Damaged),
        (b"PK\x03\x04", Problem::Damaged),
        (b"BZh9", Problem::Compressed),
        (b"\xff\xfe{", Problem::NotText),
        (b"a: \xff\n", Problem::NotText),
    ] {
        let Err(error) = try_read_sources(&[("input", bytes)], &Options::default()) else {
            panic!("expected an error")
        };
        assert_eq!(error.problem, problem);
    }
    assert!(read("{\"kind\":\"List\",\"items\":[]}").dump.objects.is_empty());
}

#[test]
fn invalid_source_leaves_the_cluster_unchanged() {
    let mut cluster = built_in_cluster(37);
    let kind_count = cluster.kinds.len();
    let good = br#"{"apiVersion":"x.example.com/v1","kind":"Thing","metadata":{"name":"a"}}"#;
    let sources = [
        Source {
            name: "good",
            bytes: good,
        },
        Source {
            name: "bad",
            bytes: b"{\"kind\":",
        },
    ];
    let error = read_dump(&sources, &mut cluster, &Options::default()).unwrap_err();
    assert_eq!(error.place.source, "bad");
    assert_eq!(cluster.kinds.len(), kind_count);
}

#[test]
fn a_zip_archive_above_the_limit_is_refused_even_if_it_arrives_whole() {
    let mut archive = vec![0; (512 << 20) + 1];
    archive[..4].copy_from_slice(b"PK\x03\x04");
    let message = |bytes| match try_read_sources(&[("input", bytes)], &Options::default()) {
        Ok(_) => panic!("expected an error"),
        Err(error) => error.to_string(),
    };
    assert!(message(&archive[..]).contains("limit of 512 MiB"));
    assert!(message(&archive[..1024]).contains("corrupt"));
}

#[test]
fn an_archive_in_place_of_a_scenario_is_not_called_an_unsupported_format() {
    let source = kubeloupe_formats::Source {
        name: "",
        bytes: b"PK\x03\x04",
    };
    let error = kubeloupe_formats::scenario::read_scenario(
        source,
        &mut |name| Err(name.to_owned()),
        Default::default(),
    );
    assert!(error.unwrap_err().to_string().contains("must be one file"));
}
