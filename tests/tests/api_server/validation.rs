//! Rejection of invalid paths, requests and metadata.

use super::{Server, status_causes};
use kubeloupe_core::apiserver::{Finalize, Reason, Request, Target, Verb};
use kubeloupe_core::object::{List, Name};
use kubeloupe_formats::text::internal::status_message;
use kubeloupe_formats::wire;
use kubeloupe_tests::recording_cluster;
use serde_json::{Value, json};

#[test]
fn validation_causes_include_the_owner_reference_index_since_1_37() {
    let references = json!([
        { "apiVersion": "v1", "kind": "ConfigMap", "name": "o", "uid": "o" },
        { "apiVersion": "", "kind": "", "name": "", "uid": "" },
        { "apiVersion": "a/b/c", "kind": "ConfigMap", "name": "o", "uid": "o" },
        { "apiVersion": "v1", "kind": "Event", "name": "o", "uid": "o" },
    ]);
    let body = json!({ "metadata": { "namespace": "a", "name": "x", "ownerReferences": references } });
    let rejection = Server::new(36).create("ConfigMap", body.clone());
    assert_eq!(
        status_causes(&rejection),
        [
            "FieldValueInvalid metadata.ownerReferences.apiVersion",
            "FieldValueInvalid metadata.ownerReferences.kind",
            "FieldValueInvalid metadata.ownerReferences.name",
            "FieldValueInvalid metadata.ownerReferences.uid",
            "FieldValueInvalid metadata.ownerReferences.apiVersion",
            "FieldValueInvalid metadata.ownerReferences",
        ]
    );
    let rejection = Server::new(37).create("ConfigMap", body);
    assert_eq!(
        status_causes(&rejection),
        [
            "FieldValueRequired metadata.ownerReferences[1].apiVersion",
            "FieldValueRequired metadata.ownerReferences[1].kind",
            "FieldValueRequired metadata.ownerReferences[1].name",
            "FieldValueRequired metadata.ownerReferences[1].uid",
            "FieldValueInvalid metadata.ownerReferences[2].apiVersion",
            "FieldValueInvalid metadata.ownerReferences[3]",
        ]
    );
}

#[test]
fn invalid_paths_return_404_or_405() {
    let mut server = Server::new(37);
    for (request, code) in [
        (
            json!({ "verb": "get", "kind": "ClusterRole", "namespace": "a", "name": "x" }),
            404,
        ),
        (
            json!({ "verb": "list", "kind": "ClusterRole", "namespace": "a" }),
            404,
        ),
        (
            json!({ "verb": "delete", "kind": "ConfigMap", "name": "x", "body": {} }),
            404,
        ),
        (
            json!({ "verb": "create", "kind": "ConfigMap", "body": { "metadata": { "name": "x" } } }),
            405,
        ),
        (
            json!({ "verb": "deletecollection", "kind": "ConfigMap", "body": {} }),
            405,
        ),
        (
            json!({ "verb": "delete", "kind": "ConfigMap", "namespace": "a", "body": {} }),
            405,
        ),
    ] {
        let response = server.send_json(request.clone());
        let reason = (code == 405).then_some(Reason::MethodNotAllowed);
        assert_eq!((response.code, response.reason()), (code, reason), "{request}");
    }
    assert_eq!(
        server
            .send_json(json!({ "verb": "list", "kind": "ConfigMap" }))
            .code,
        200
    );
    let (kind, _) = server.resolve_kind("ConfigMap");
    let target = Target {
        api_version: server.intern("v2"),
        ..server.target("ConfigMap", "a", "x")
    };
    assert_eq!(
        server
            .send(&Request {
                target: Target { kind, ..target },
                verb: Verb::Get
            })
            .code,
        404
    );
    let target = Target::object(server.key("Namespace", "", "a"), Name::V1);
    assert_eq!(
        server
            .send(&Request {
                target,
                verb: Verb::Get
            })
            .code,
        200
    );
    let finalize = Verb::Finalize(Box::new(Finalize {
        resource_version: 1,
        spec_finalizers: List::EMPTY,
    }));
    let target = server.target("ConfigMap", "a", "x");
    assert_eq!(
        server
            .send(&Request {
                target,
                verb: finalize
            })
            .reason(),
        None
    );
}

#[test]
fn malformed_request_error_names_the_field() {
    let mut cluster = recording_cluster(37);
    for (request, field) in [
        (json!({}), "kind"),
        (json!({ "verb": "fetch", "kind": "Pod" }), "verb"),
        (json!({ "verb": "get", "kind": "Ghost" }), "kind"),
        (json!({ "verb": "get", "resource": "ghosts" }), "resource"),
        (json!({ "verb": "get", "kind": "Pod", "name": 1 }), "name"),
        (json!({ "verb": "create", "kind": "Pod" }), "body"),
        (
            json!({ "verb": "patch", "kind": "Pod", "patchType": "json" }),
            "patchType",
        ),
        (
            json!({ "verb": "create", "kind": "Pod", "body": { "metadata": { "finalizers": ["a", 1] } } }),
            "body.metadata.finalizers[1]",
        ),
        (
            json!({ "verb": "delete", "kind": "Pod", "body": { "gracePeriodSeconds": "5" } }),
            "body.gracePeriodSeconds",
        ),
        (
            json!({ "verb": "patch", "kind": "Pod", "patchType": "strategic", "body": { "metadata": { "ownerReferences": [{}] } } }),
            "body.metadata.ownerReferences[0].uid",
        ),
    ] {
        let error = wire::read_request(&mut cluster, &request).expect_err("the request is malformed");
        assert_eq!(error.field, field, "{request}: {error}");
    }
}

#[test]
fn name_and_label_validation_matches_upstream() {
    let lines = include_str!("../../vectors/names.jsonl").lines();
    let mut rejected_count = 0;
    for line in lines {
        let vector: Value = serde_json::from_str(line).expect("a vector");
        let string_field = |key: &str| vector[key].as_str().expect("a string");
        let (kind, name) = (string_field("kind"), string_field("name"));
        let mut server = Server::new(37);
        let mut body = json!({ "metadata": { "name": name } });
        if kind != "Namespace" {
            body["metadata"]["namespace"] = "a".into();
        }
        if vector["labelled"] == true {
            body["metadata"]["labels"] = json!({ string_field("key"): string_field("value") });
        }
        let request = json!({ "verb": "create", "kind": kind, "namespace": body["metadata"]["namespace"], "body": body });
        let request = wire::read_request(&mut server.cluster, &request).expect("a well-formed request");
        let response = server.send(&request);
        let message = response
            .as_status()
            .map(|status| status_message(&server.cluster, &request, status));
        if string_field("message").is_empty() {
            // The vectors include the name of a namespace that the test server already has.
            let already_exists = response.reason() == Some(Reason::AlreadyExists);
            assert!(response.is_success() || already_exists, "{line}: {message:?}");
            continue;
        }
        rejected_count += 1;
        let message = message.unwrap_or_default();
        let detail = message
            .split_once(" is invalid: ")
            .map_or("", |(_, detail)| detail);
        assert_eq!(detail, string_field("message"), "{line}");
        let cause_count = response.as_status().map_or(0, |status| status.causes.len());
        assert_eq!(cause_count, vector["causes"], "{line}");
    }
    assert_eq!(rejected_count, 52);
}

#[test]
fn patched_labels_are_validated() {
    let mut server = Server::new(37);
    assert_eq!(
        server
            .create(
                "ConfigMap",
                json!({ "metadata": { "namespace": "a", "name": "x" } })
            )
            .code,
        201
    );
    let invalid_patch = json!({ "metadata": { "labels": { "a b": "v" } } });
    assert_eq!(
        server.patch("ConfigMap", "a", "x", "merge", invalid_patch).code,
        422
    );
    let valid_patch = json!({ "metadata": { "labels": { "a": "v" } } });
    assert_eq!(
        server.patch("ConfigMap", "a", "x", "merge", valid_patch).code,
        200
    );
}
