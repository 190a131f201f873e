//! Grace periods, delete options, and the deletion of CRDs and Services.

use super::Server;
use kubeloupe_core::apiserver::{Create, Reason, Request, Target, Verb};
use kubeloupe_core::object::{CrdFacts, Facts, IpAddressFacts, Name, Time};
use kubeloupe_core::sim::{Actor, Effect};
use kubeloupe_formats::wire;
use serde_json::{Value, json};

fn pod(grace_s: i64) -> Value {
    json!({
        "metadata": { "namespace": "a", "name": "p" },
        "spec": { "nodeName": "n1", "terminationGracePeriodSeconds": grace_s },
    })
}

#[test]
fn shortened_grace_period_does_not_end_in_the_past_since_1_33() {
    for (minor, deletion_timestamp_s, grace_s) in [(32, 5, 5), (33, 20, 1), (37, 20, 1)] {
        let mut server = Server::new(minor);
        server.create("Pod", pod(30));
        server.delete("Pod", "a", "p", json!({}));
        server.now = Time::from_secs(20);
        let response = server.delete("Pod", "a", "p", json!({ "gracePeriodSeconds": 5 }));
        let meta = &response.as_object().expect("the pod").meta;
        assert_eq!(
            meta.deletion_timestamp,
            Some(Time::from_secs(deletion_timestamp_s)),
            "1.{minor}"
        );
        assert_eq!(meta.deletion_grace_period_s, Some(grace_s), "1.{minor}");
        assert_eq!(
            server.take_watch_events(),
            ["ADDED p", "MODIFIED p", "MODIFIED p"],
            "1.{minor}"
        );
        assert_eq!(
            server
                .delete("Pod", "a", "p", json!({ "gracePeriodSeconds": 0 }))
                .code,
            200
        );
        assert_eq!(
            server.take_watch_events(),
            ["MODIFIED p", "DELETED p"],
            "1.{minor}"
        );
    }
}

#[test]
fn pods_have_a_generation_since_1_33() {
    for (minor, generation_after_create, generation_after_delete) in
        [(32, Value::Null, Value::Null), (33, 1.into(), 2.into())]
    {
        let mut server = Server::new(minor);
        server.create("Pod", pod(30));
        assert_eq!(
            server.stored_metadata("Pod", "a", "p")["generation"],
            generation_after_create,
            "1.{minor}"
        );
        server.delete("Pod", "a", "p", json!({}));
        assert_eq!(
            server.stored_metadata("Pod", "a", "p")["generation"],
            generation_after_delete,
            "1.{minor}"
        );
    }
}

#[test]
fn crd_deletion_waits_for_its_cleanup_finalizer() {
    let mut server = Server::new(37);
    let widget_kind = server.resolve_kind("Widget").0;
    let facts = Facts::Crd(CrdFacts {
        defines: Some(widget_kind),
    });
    let crd = server.insert_object("CustomResourceDefinition", "", "widgets.example.com", facts);
    let delete = |server: &mut Server, body| {
        server.delete("CustomResourceDefinition", "", "widgets.example.com", body)
    };
    let widget = json!({ "metadata": { "namespace": "a", "name": "w" } });
    assert_eq!(server.create("Widget", widget.clone()).code, 201);
    server.api.take_watch_events();

    let dry_run_response = delete(
        &mut server,
        json!({ "dryRun": ["All"], "propagationPolicy": "Orphan" }),
    );
    assert!(dry_run_response.as_object().expect("the CRD").meta.is_deleting());
    assert_eq!(server.take_watch_events(), [""; 0]);
    assert_eq!(
        delete(&mut server, json!({ "propagationPolicy": "Orphan" })).code,
        200
    );
    assert_eq!(server.take_watch_events(), ["MODIFIED widgets.example.com"]);
    let stored = server.stored_metadata("CustomResourceDefinition", "", "widgets.example.com");
    assert_eq!(
        stored["finalizers"],
        json!(["customresourcecleanup.apiextensions.k8s.io"])
    );
    assert_eq!(
        (&stored["generation"], &stored["deletionGracePeriodSeconds"]),
        (&1.into(), &Value::Null)
    );

    let second_widget = json!({ "metadata": { "namespace": "a", "name": "v" } });
    assert_eq!(server.create("Widget", second_widget).code, 405);
    assert_eq!(server.delete("Widget", "a", "w", json!({})).code, 200);
    server.api.take_watch_events();
    let clear_finalizers = json!({ "metadata": { "finalizers": null } });
    server.patch(
        "CustomResourceDefinition",
        "",
        "widgets.example.com",
        "merge",
        clear_finalizers,
    );
    assert_eq!(server.take_watch_events(), ["DELETED widgets.example.com"]);

    let target = server.target("Widget", "a", "w");
    let response = server.send(&Request {
        target,
        verb: Verb::Get,
    });
    assert_eq!(
        (response.code, response.reason()),
        (404, None),
        "the kind is no longer served"
    );
    let key = crd.key();
    let create = Verb::Create(Box::new(Create::new(crd)));
    let (_, api_version) = server.resolve_kind("CustomResourceDefinition");
    let target = Target {
        name: Name::EMPTY,
        ..Target::object(key, api_version)
    };
    assert_eq!(server.send(&Request { target, verb: create }).code, 201);
    assert_eq!(
        server.create("Widget", widget).code,
        201,
        "the kind is served again"
    );
}

#[test]
fn ip_addresses_are_deleted_with_their_service() {
    let mut server = Server::new(37);
    let (namespace, web, other) = (server.intern("a"), server.intern("web"), server.intern("other"));
    server.insert_object("Service", "a", "web", Facts::None);
    for (address, parent_name) in [("10.0.0.1", web), ("10.0.0.2", other), ("10.0.0.3", web)] {
        let facts = IpAddressFacts {
            parent_namespace: namespace,
            parent_name,
        };
        server.insert_object("IPAddress", "", address, Facts::IpAddress(facts));
    }
    // Deleting a same-named object of another kind releases no address.
    server.insert_object("ConfigMap", "a", "web", Facts::None);
    server.delete("ConfigMap", "a", "web", json!({}));
    server.delete("Service", "a", "web", json!({ "dryRun": ["All"] }));
    assert_eq!(server.take_watch_events(), ["DELETED web"]);
    server.effects.take();
    server.delete("Service", "a", "web", json!({}));
    assert_eq!(
        server.take_watch_events(),
        ["DELETED web", "DELETED 10.0.0.1", "DELETED 10.0.0.3"]
    );
    let effects = server.effects.take();
    let actors: Vec<Actor> = effects
        .iter()
        .filter_map(|effect| match effect {
            Effect::Written { by: actor, .. } => Some(*actor),
            _ => None,
        })
        .collect();
    assert_eq!(actors, [Actor::Client, Actor::ApiServer, Actor::ApiServer]);
}

#[test]
fn negative_grace_period_becomes_one_second_since_1_22() {
    for (minor, events) in [
        (21, &["ADDED p", "MODIFIED p", "DELETED p"][..]),
        (22, &["ADDED p", "MODIFIED p"]),
    ] {
        let mut server = Server::new(minor);
        server.create("Pod", pod(-5));
        server.delete("Pod", "a", "p", json!({}));
        assert_eq!(server.take_watch_events(), events, "1.{minor}");
    }
    // A negative `gracePeriodSeconds` in the delete options also becomes one second, which shortens the grace period.
    let mut server = Server::new(22);
    server.create("Pod", pod(30));
    server.delete("Pod", "a", "p", json!({}));
    server.delete("Pod", "a", "p", json!({ "gracePeriodSeconds": -1 }));
    assert_eq!(
        server.stored_metadata("Pod", "a", "p")["deletionGracePeriodSeconds"],
        1
    );
}

#[test]
fn deletecollection_shares_options_between_objects_up_to_1_21() {
    let delete_collection =
        json!({ "verb": "deletecollection", "kind": "Pod", "namespace": "a", "body": {} });
    for (minor, grace_s) in [(21, 10), (22, 30)] {
        let mut server = Server::new(minor);
        for (name, grace_s) in [("p", 10), ("q", 30)] {
            let mut body = pod(grace_s);
            body["metadata"]["name"] = name.into();
            server.create("Pod", body);
        }
        let request =
            wire::read_request(&mut server.cluster, &delete_collection).expect("a well-formed request");
        assert_eq!(server.send(&request).code, 200);
        let grace_periods = ["p", "q"]
            .map(|name| server.stored_metadata("Pod", "a", name)["deletionGracePeriodSeconds"].clone());
        assert_eq!(grace_periods, [json!(10), json!(grace_s)], "1.{minor}");
    }
}

#[test]
fn graceful_delete_conflicts_with_its_own_precondition_up_to_1_17() {
    for (minor, code, events) in [
        (17, 409, &["ADDED p", "MODIFIED p"][..]),
        (18, 200, &["ADDED p", "MODIFIED p", "DELETED p"]),
    ] {
        let mut server = Server::new(minor);
        let created = server.create("Pod", pod(30));
        let version = created
            .as_object()
            .expect("the pod")
            .meta
            .resource_version
            .to_string();
        let options = json!({ "gracePeriodSeconds": 0, "preconditions": { "resourceVersion": version } });
        assert_eq!(server.delete("Pod", "a", "p", options).code, code, "1.{minor}");
        assert_eq!(server.take_watch_events(), events, "1.{minor}");
    }
}

#[test]
fn malformed_delete_options_are_rejected_before_the_lookup() {
    for (minor, code, reason) in [(34, 500, Reason::InternalError), (35, 400, Reason::BadRequest)] {
        let mut server = Server::new(minor);
        server.insert_object("ConfigMap", "a", "x", Facts::None);
        for name in ["x", "missing"] {
            let response = server.delete("ConfigMap", "a", name, json!("no options"));
            assert_eq!(
                (response.code, response.reason()),
                (code, Some(reason)),
                "1.{minor} {name}"
            );
        }
        assert_eq!(server.take_watch_events(), [""; 0], "1.{minor}");
    }
}
