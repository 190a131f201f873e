//! Creating, updating and patching objects.

use super::Server;
use kubeloupe_core::apiserver::{ApiServer, Reason, Request, Response, Verb};
use kubeloupe_core::object::{Facts, Object, ObjectMeta};
use kubeloupe_formats::wire;
use serde_json::{Value, json};
use std::sync::Arc;

/// Applies `patch` to the owner references `live` as a strategic merge patch. Returns each resulting reference as its
/// uid, or as `[uid, blockOwnerDeletion]` if that field is set.
fn merge_owner_references(live: Value, patch: Value) -> Value {
    let mut server = Server::new(37);
    let add_required_fields = |entry: &Value| {
        let mut entry = entry.clone();
        if entry["$patch"].is_null() {
            for (key, value) in [("apiVersion", "v1"), ("kind", "ConfigMap"), ("name", "o")] {
                entry[key] = value.into();
            }
        }
        entry
    };
    let complete_references = |value: &Value| {
        value
            .as_array()
            .expect("a list")
            .iter()
            .map(add_required_fields)
            .collect::<Value>()
    };
    let body = json!({ "metadata": { "namespace": "a", "name": "x", "ownerReferences": complete_references(&live) } });
    assert_eq!(server.create("ConfigMap", body).code, 201);
    let body = json!({ "metadata": { "ownerReferences": complete_references(&patch) } });
    assert_eq!(server.patch("ConfigMap", "a", "x", "strategic", body).code, 200);
    let stored = server.stored_metadata("ConfigMap", "a", "x");
    let references = stored["ownerReferences"].as_array().cloned().unwrap_or_default();
    let summarize = |entry: &Value| match &entry["blockOwnerDeletion"] {
        Value::Null => entry["uid"].clone(),
        block_owner_deletion => json!([entry["uid"], block_owner_deletion]),
    };
    references.iter().map(summarize).collect()
}

#[test]
fn strategic_merge_matches_owner_references_by_uid() {
    let entry = |uid: &str| json!({ "uid": uid });
    let entry_with_flag = |uid: &str, block_owner_deletion: bool| json!({ "uid": uid, "blockOwnerDeletion": block_owner_deletion });
    let delete_directive = |uid: &str| json!({ "uid": uid, "$patch": "delete" });
    let live = json!([
        entry_with_flag("1", true),
        entry("2"),
        entry_with_flag("3", false)
    ]);
    for (patch, expected) in [
        (json!([]), json!([["1", true], "2", ["3", false]])),
        (
            json!([delete_directive("2"), delete_directive("9")]),
            json!([["1", true], ["3", false]]),
        ),
        (
            json!([entry_with_flag("1", false)]),
            json!([["1", false], "2", ["3", false]]),
        ),
        (json!([entry("1")]), json!([["1", true], "2", ["3", false]])),
        // Entries listed in the patch take the patch's order. If the patch both deletes and lists an entry, the entry
        // is added again. An entry missing from the patch stays before the entries that followed it in `live`.
        (
            json!([entry_with_flag("3", true), entry_with_flag("1", true)]),
            json!(["2", ["3", true], ["1", true]]),
        ),
        (
            json!([entry("4"), entry("2")]),
            json!(["4", ["1", true], "2", ["3", false]]),
        ),
        (
            json!([delete_directive("2"), entry("2")]),
            json!(["2", ["1", true], ["3", false]]),
        ),
    ] {
        assert_eq!(
            merge_owner_references(live.clone(), patch.clone()),
            expected,
            "{patch}"
        );
    }
}

#[test]
fn strategic_merge_combines_finalizers() {
    for (patch, expected) in [
        (json!(["x/b", "x/c"]), json!(["x/a", "x/b", "x/c"])),
        (json!([]), json!(["x/a", "x/b"])),
        (Value::Null, Value::Null),
    ] {
        let mut server = Server::new(37);
        let meta = json!({ "namespace": "a", "name": "x", "finalizers": ["x/a", "x/b"] });
        server.create("ConfigMap", json!({ "metadata": meta }));
        server.patch(
            "ConfigMap",
            "a",
            "x",
            "strategic",
            json!({ "metadata": { "finalizers": patch } }),
        );
        assert_eq!(
            server.stored_metadata("ConfigMap", "a", "x")["finalizers"],
            expected
        );
    }
}

#[test]
fn patches_of_unmodeled_fields_count_as_writes() {
    let mut server = Server::new(37);
    server.create(
        "ConfigMap",
        json!({ "metadata": { "namespace": "a", "name": "x" } }),
    );
    server.api.take_watch_events();
    for (patch, events) in [
        (
            json!({ "metadata": { "annotations": { "k": "v" } } }),
            vec!["MODIFIED x"],
        ),
        (json!({ "data": { "k": "v" } }), vec!["MODIFIED x"]),
        (json!({ "metadata": { "labels": {} } }), vec![]),
    ] {
        assert_eq!(
            server.patch("ConfigMap", "a", "x", "merge", patch.clone()).code,
            200
        );
        assert_eq!(server.take_watch_events(), events, "{patch}");
    }
}

#[test]
fn dry_run_create_stores_nothing() {
    let mut server = Server::new(37);
    let body = json!({ "metadata": { "namespace": "a", "name": "x" } });
    let mut request = wire::read_request(
        &mut server.cluster,
        &json!({ "verb": "create", "kind": "ConfigMap", "namespace": "a", "body": body }),
    )
    .expect("a well-formed request");
    if let Verb::Create(create) = &mut request.verb {
        create.dry_run = true;
    }
    let response = server.send(&request);
    assert_eq!(
        (
            response.code,
            response.as_object().expect("an object").meta.resource_version
        ),
        (201, 0)
    );
    assert_eq!(server.take_watch_events(), [""; 0]);
    assert_eq!(server.create("ConfigMap", body).code, 201);
    assert_eq!(server.send(&request).reason(), Some(Reason::AlreadyExists));
}

#[test]
fn new_uids_do_not_collide_with_imported_ones() {
    let mut original_server = Server::new(37);
    original_server.create(
        "ConfigMap",
        json!({ "metadata": { "namespace": "a", "name": "x" } }),
    );
    let mut importing_server = Server::new(37);
    importing_server.api = ApiServer::default();
    for object in original_server.api.objects() {
        importing_server.api.insert(object.clone());
    }
    importing_server.create(
        "ConfigMap",
        json!({ "metadata": { "namespace": "a", "name": "y" } }),
    );
    assert_ne!(
        importing_server.stored_metadata("ConfigMap", "a", "y")["uid"],
        original_server.stored_metadata("ConfigMap", "a", "x")["uid"]
    );
}

#[test]
fn duplicate_owner_references_are_kept_up_to_1_19() {
    let owner = json!({ "apiVersion": "v1", "kind": "ConfigMap", "name": "o", "uid": "o" });
    let body = json!({ "metadata": { "namespace": "a", "name": "x", "ownerReferences": [owner, owner] } });
    for (minor, expected_count) in [(19, 2), (20, 1), (37, 1)] {
        let mut server = Server::new(minor);
        let created = server.create("ConfigMap", body.clone());
        let object = created.as_object().expect("the object");
        assert_eq!(object.meta.owner_references.len(), expected_count, "1.{minor}");
        server.patch("ConfigMap", "a", "x", "merge", body.clone());
        let key = server.key("ConfigMap", "a", "x");
        let stored = server.api.get(&key).expect("the object is stored");
        assert_eq!(stored.meta.owner_references.len(), expected_count, "1.{minor}");
    }
}

#[test]
fn a_generated_name_skips_the_names_that_are_taken() {
    let body = json!({ "metadata": { "namespace": "a", "generateName": "web-" } });
    /// A dry run of the creation, which shows the name that the server would generate.
    fn dry_run(server: &mut Server, body: &Value) -> Response {
        let request = json!({ "verb": "create", "kind": "ConfigMap", "namespace": "a", "body": body });
        let mut request = wire::read_request(&mut server.cluster, &request).expect("a well-formed request");
        if let Verb::Create(create) = &mut request.verb {
            create.dry_run = true;
        }
        server.send(&request)
    }
    /// Inserts an object without counting it as generated.
    fn reserve_name(server: &mut Server, name: &str) {
        let key = server.key("ConfigMap", "a", name);
        let meta = ObjectMeta {
            name: key.name,
            namespace: key.namespace,
            ..ObjectMeta::default()
        };
        server.api.insert(Arc::new(Object {
            kind: key.kind,
            meta,
            facts: Facts::None,
        }));
    }
    let (mut server, mut names) = (Server::new(30), Vec::new());
    for _ in 0..20 {
        let object = dry_run(&mut server, &body)
            .as_object()
            .cloned()
            .expect("a free name");
        let name = server.cluster.names.text(object.meta.name).to_owned();
        assert!(
            name.starts_with("web-") && name.len() == 9 && !names.contains(&name),
            "{name}"
        );
        reserve_name(&mut server, &name);
        names.push(name);
    }
}

#[test]
fn put_creates_the_object_if_the_kind_allows_it() {
    for (minor, kind, namespace, uid, code) in [
        (37, "Role", "a", "", 201),
        (29, "Role", "a", "", 201),
        (37, "Role", "a", "u", 404),
        (33, "Role", "a", "u", 409),
        (37, "ConfigMap", "a", "", 404),
        (37, "Role", "nowhere", "", 404),
    ] {
        let mut server = Server::new(minor);
        let target = server.target(kind, namespace, "x");
        let meta = ObjectMeta {
            name: target.name,
            namespace: target.namespace,
            uid: server.intern(uid),
            ..ObjectMeta::default()
        };
        let object = Object {
            kind: target.kind,
            meta,
            facts: Facts::None,
        };
        let mut request = Request {
            target,
            verb: Verb::UpdateStatus(Box::new(object.clone())),
        };
        assert_ne!(
            server.send(&request).code,
            201,
            "a status update cannot create the object"
        );
        request.verb = Verb::update(object);
        assert_eq!(
            server.send(&request).code,
            code,
            "1.{minor} {kind} {namespace} {uid}"
        );
        assert_eq!(
            server.stored_metadata(kind, namespace, "x").is_null(),
            code != 201
        );
        if code == 201 {
            assert_eq!(server.take_watch_events(), ["ADDED x"]);
        }
    }
}
