//! Deleting namespaces, and requests in missing or terminating ones.

use super::{Server, status_causes};
use kubeloupe_core::apiserver::{Finalize, NamespaceStatus, Reason, Request, Verb};
use kubeloupe_core::object::{Facts, List, Name, NamespacePhase};
use serde_json::{Value, json};

#[test]
fn put_on_a_missing_namespace_returns_404_since_1_34() {
    for (minor, code) in [(33, 409), (34, 404)] {
        let mut server = Server::new(minor);
        let target = server.target("Namespace", "", "gone");
        for verb in [
            Verb::Finalize(Box::new(Finalize {
                resource_version: 1,
                spec_finalizers: List::EMPTY,
            })),
            Verb::UpdateNamespaceStatus(Box::new(NamespaceStatus {
                resource_version: 1,
                phase: NamespacePhase::Terminating,
                conditions: List::EMPTY,
            })),
        ] {
            assert_eq!(server.send(&Request { target, verb }).code, code, "1.{minor}");
        }
    }
}

#[test]
fn updates_require_an_existing_namespace_up_to_1_36() {
    let label_patch = json!({ "metadata": { "labels": { "t": "1" } } });
    for (minor, namespaces_assumed, code) in [(36, false, 404), (36, true, 200), (37, false, 200)] {
        let mut server = Server::new(minor);
        // If this is set, the server treats every namespace as existing.
        server.api.namespaces_assumed = namespaces_assumed;
        server.insert_object("ConfigMap", "elsewhere", "x", Facts::None);
        let response = server.patch("ConfigMap", "elsewhere", "x", "merge", label_patch.clone());
        assert_eq!(response.code, code, "1.{minor}, assumed {namespaces_assumed}");
    }
}

#[test]
fn create_requires_an_active_namespace() {
    let mut server = Server::new(37);
    let body = |namespace: &str| json!({ "metadata": { "namespace": namespace, "name": "x" } });
    assert_eq!(
        server.create("ConfigMap", body("nowhere")).reason(),
        Some(Reason::NotFound)
    );
    server.api.namespaces_assumed = true;
    assert_eq!(server.create("ConfigMap", body("nowhere")).code, 201);
    server.delete("Namespace", "", "a", json!({}));
    let rejection = server.create("ConfigMap", body("a"));
    assert_eq!(rejection.code, 403);
    assert_eq!(
        status_causes(&rejection),
        ["NamespaceTerminating metadata.namespace"]
    );
    assert_eq!(server.stored_metadata("ConfigMap", "a", "x"), Value::Null);
}

#[test]
fn namespace_is_removed_with_its_last_spec_finalizer() {
    let mut server = Server::new(37);
    let target = server.target("Namespace", "", "a");
    server.delete("Namespace", "", "a", json!({}));
    server.api.take_watch_events();
    let finalize = |resource_version| Request {
        target,
        verb: Verb::Finalize(Box::new(Finalize {
            resource_version,
            spec_finalizers: List::EMPTY,
        })),
    };
    let version = server.api.last_version();
    assert_eq!(
        server.send(&finalize(version - 1)).reason(),
        Some(Reason::Conflict)
    );
    assert_eq!(server.take_watch_events(), [""; 0]);
    assert_eq!(server.send(&finalize(version)).code, 200);
    assert_eq!(server.take_watch_events(), ["DELETED a"]);
}

#[test]
fn system_namespaces_cannot_be_deleted() {
    let mut server = Server::new(37);
    for name in ["default", "kube-system", "kube-public"] {
        server.create("Namespace", json!({ "metadata": { "name": name } }));
        server.api.take_watch_events();
        assert_eq!(server.delete("Namespace", "", name, json!({})).code, 403);
        assert_eq!(server.take_watch_events(), [""; 0]);
    }
    let delete_all = json!({ "verb": "deletecollection", "kind": "Namespace" });
    assert_eq!(server.send_json(delete_all).code, 405);
}

#[test]
fn body_namespace_must_match_the_path_and_is_dropped_for_cluster_scope() {
    let mut server = Server::new(37);
    let mut create = |kind: &str, path_namespace: &str, body_namespace: &str| {
        let body = json!({ "metadata": { "namespace": body_namespace, "name": "x" } });
        server.send_json(json!({ "verb": "create", "kind": kind, "namespace": path_namespace, "body": body }))
    };
    assert_eq!(create("ConfigMap", "a", "b").reason(), Some(Reason::BadRequest));
    assert_eq!(create("ConfigMap", "a", "a").code, 201);
    let created = create("ClusterRole", "", "a");
    assert_eq!(created.code, 201);
    let stored = created.as_object().expect("the stored object").meta.clone();
    assert_eq!(stored.namespace, Name::EMPTY);
    // Cluster-scoped collections do not exist below a namespace path.
    assert_eq!(create("ClusterRole", "a", "a").code, 404);
    assert_eq!(create("Namespace", "", "a").code, 201);
    assert!(server.stored_metadata("ClusterRole", "", "x").is_object());
}
