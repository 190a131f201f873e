use super::finish::NODE_NOT_READ;
use super::*;
use crate::limits::Limits;
use crate::text::{Lang, describe_note};
use kubeloupe_core::object::{CrdFacts, DiscoveryFailure, Facts, KindSource, PodPhase, Scope};

fn response(status: u16, body: &str) -> Reply {
    Reply::Answer {
        status,
        retry_after_s: None,
        body: body.as_bytes().to_vec(),
    }
}

/// Runs a reader against `serve`, one request at a time.
fn run_reader(
    options: LiveOptions,
    mut serve: impl FnMut(&str, &'static str) -> Reply,
) -> Result<LiveSnapshot, LiveError> {
    let mut reader = LiveReader::new(options);
    let mut request_count = 0;
    while let Some(request) = reader.request() {
        request_count += 1;
        assert!(request_count < 1_000, "the reader does not finish");
        reader.handle_reply(request.ticket, serve(&request.path, request.accept))?;
    }
    assert!(reader.is_done());
    Ok(reader.finish())
}

const VERSION_BODY: &str = r#"{"major":"1","minor":"33+","gitVersion":"v1.33.2-gke.1"}"#;
const CORE_DISCOVERY_BODY: &str = r#"{"kind":"APIGroupDiscoveryList","items":[{"metadata":{},"versions":[{"version":"v1","freshness":"Current","resources":[
    {"resource":"configmaps","responseKind":{"kind":"ConfigMap"},"scope":"Namespaced","verbs":["delete","list","watch"]},
    {"resource":"pods","responseKind":{"kind":"Pod"},"scope":"Namespaced","verbs":["delete","list","watch"]},
    {"resource":"secrets","responseKind":{"kind":"Secret"},"scope":"Namespaced","verbs":["delete","list","watch"]},
    {"resource":"events","responseKind":{"kind":"Event"},"scope":"Namespaced","verbs":["delete","list","watch"]},
    {"resource":"bindings","responseKind":{"kind":"Binding"},"scope":"Namespaced","verbs":["create"]}]}]}]}"#;
const GROUPS_DISCOVERY_BODY: &str = r#"{"kind":"APIGroupDiscoveryList","items":[
    {"metadata":{"name":"example.com"},"versions":[{"version":"v2","freshness":"Current","resources":[
        {"resource":"things","responseKind":{"kind":"Thing"},"scope":"Cluster","verbs":["delete","list","watch"]}]},
        {"version":"v1","freshness":"Current","resources":[
        {"resource":"things","responseKind":{"kind":"Thing"},"scope":"Cluster","verbs":["delete","list","watch"]}]}]},
    {"metadata":{"name":"apiextensions.k8s.io"},"versions":[{"version":"v1","freshness":"Current","resources":[
        {"resource":"customresourcedefinitions","responseKind":{"kind":"CustomResourceDefinition"},"scope":"Cluster","verbs":["delete","list","watch"]}]}]},
    {"metadata":{"name":"broken.example.com"},"versions":[{"version":"v1","freshness":"Stale"}]}]}"#;

fn list_response(items: &str, continue_token: &str) -> Reply {
    response(
        200,
        &format!(
            r#"{{"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1","metadata":{{"continue":"{continue_token}"}},"items":[{items}]}}"#
        ),
    )
}

fn mock_api_response(path: &str) -> Reply {
    match path {
        "/version" => response(200, VERSION_BODY),
        "/api" => response(200, CORE_DISCOVERY_BODY),
        "/apis" => response(200, GROUPS_DISCOVERY_BODY),
        "/api/v1/configmaps?limit=500" => list_response(
            r#"{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/v1","metadata":{"name":"a","namespace":"n","uid":"1","resourceVersion":"5"}}"#,
            "next",
        ),
        "/api/v1/configmaps?limit=500&continue=next" => {
            list_response(r#"{"metadata":{"name":"b","namespace":"n","uid":"2"}}"#, "")
        }
        "/api/v1/pods?limit=500" => {
            list_response(r#"{"metadata":{"name":"p","namespace":"n","uid":"3"}}"#, "")
        }
        "/api/v1/secrets?limit=500" => response(403, r#"{"kind":"Status","code":403}"#),
        "/apis/example.com/v2/things?limit=500" => list_response("", ""),
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?limit=500" => {
            list_response(r#"{"metadata":{"name":"things.example.com","uid":"4"}}"#, "")
        }
        _ => panic!("unexpected request for {path}"),
    }
}

#[test]
fn lists_every_deletable_resource_after_discovery() {
    let mut accept_headers = Vec::new();
    let snapshot = run_reader(LiveOptions::default(), |path, accept| {
        if path.contains("limit=") {
            accept_headers.push(accept);
        }
        mock_api_response(path)
    })
    .unwrap();
    assert!(
        accept_headers
            .iter()
            .all(|accept| *accept == ACCEPT_METADATA_ONLY)
    );
    let cluster = &snapshot.cluster;
    assert_eq!((cluster.minor, snapshot.version.as_str()), (33, "v1.33.2-gke.1"));
    let text = |name| cluster.names.text(name);
    let object_descriptions: Vec<String> = snapshot
        .dump
        .objects
        .iter()
        .map(|object| {
            let kind = cluster.kinds.get(object.kind);
            format!(
                "{} {} {}",
                text(kind.preferred_api_version()),
                text(kind.kind),
                text(object.meta.name)
            )
        })
        .collect();
    assert_eq!(
        object_descriptions,
        [
            "v1 ConfigMap a",
            "v1 ConfigMap b",
            "v1 Pod p",
            "apiextensions.k8s.io/v1 CustomResourceDefinition things.example.com"
        ]
    );
    // `facts` holds the typed `spec` and `status` fields that the controllers read.
    let Facts::Pod(pod) = &snapshot.dump.objects[2].facts else {
        panic!("expected pod facts");
    };
    assert_eq!((text(pod.node), pod.phase), (NODE_NOT_READ, PodPhase::Running));
    // The kind and its scope come from discovery, and its CRD is matched by name.
    let Facts::Crd(CrdFacts {
        defines: Some(custom_kind_id),
    }) = snapshot.dump.objects[3].facts
    else {
        panic!("the CRD is not linked to its kind");
    };
    let custom_kind = cluster.kinds.get(custom_kind_id);
    assert_eq!(
        (
            custom_kind.scope,
            custom_kind.known_from,
            custom_kind.versions.len()
        ),
        (Scope::Cluster, KindSource::Crd, 2)
    );
    let listed_kinds: Vec<&str> = snapshot
        .listed
        .iter()
        .map(|&id| text(cluster.kinds.get(id).kind))
        .collect();
    assert_eq!(
        listed_kinds,
        ["ConfigMap", "Pod", "Thing", "CustomResourceDefinition"]
    );
    let notes: Vec<String> = snapshot
        .dump
        .notes
        .iter()
        .map(|note| describe_note(note, cluster, Lang::En))
        .collect();
    assert!(
        notes
            .iter()
            .any(|note| note.contains("secrets") && note.contains("403")),
        "{notes:?}"
    );
    assert!(
        notes.iter().any(|note| note.contains("broken.example.com/v1")),
        "{notes:?}"
    );
    assert!(notes.iter().any(|note| note.contains("Events")), "{notes:?}");
    assert!(matches!(
        cluster.discovery_failure,
        Some(DiscoveryFailure::Groups(_))
    ));
    // A built-in kind that discovery does not list is not served.
    let (group, kind) = (
        cluster.names.find("apps").unwrap(),
        cluster.names.find("Deployment").unwrap(),
    );
    let deployment = cluster.kinds.find_by_group(group, kind).unwrap();
    assert!(!cluster.kinds.get(deployment).is_served());
}

#[test]
fn legacy_discovery_requests_each_group_version() {
    let mut requested_paths = Vec::new();
    let snapshot = run_reader(LiveOptions::default(), |path, _| {
        requested_paths.push(path.to_owned());
        match path {
            "/version" => response(200, r#"{"major":"1","minor":"29","gitVersion":"v1.29.0"}"#),
            "/api" => response(200, r#"{"kind":"APIVersions","versions":["v1"]}"#),
            "/apis" => response(
                200,
                r#"{"kind":"APIGroupList","groups":[{"versions":[{"groupVersion":"apps/v1"}]},{"versions":[{"groupVersion":"x.io/v1"}]}]}"#,
            ),
            "/api/v1" => response(
                200,
                r#"{"groupVersion":"v1","resources":[{"name":"pods","namespaced":true,"kind":"Pod","verbs":["list","delete"]}]}"#,
            ),
            "/apis/apps/v1" => response(200, r#"{"groupVersion":"apps/v1","resources":[]}"#),
            "/apis/x.io/v1" => response(503, "service unavailable"),
            _ => list_response("", ""),
        }
    })
    .unwrap();
    assert_eq!(
        requested_paths.last().map(String::as_str),
        Some("/api/v1/pods?limit=500")
    );
    assert!(snapshot.dump.notes.contains(&Note::NotRead {
        what: "x.io/v1".into(),
        why: NotListed::Status(503)
    }));
}

#[test]
fn whole_objects_are_requested_only_for_kinds_that_controllers_read() {
    let mut whole_object_paths = Vec::new();
    let options = LiveOptions {
        facts: true,
        ..LiveOptions::default()
    };
    let snapshot = run_reader(options, |path, accept| {
        if accept == ACCEPT_JSON && path.contains("limit=") {
            whole_object_paths.push(path.to_owned());
            return response(
                200,
                r#"{"kind":"PodList","apiVersion":"v1","metadata":{},"items":[
                    {"metadata":{"name":"p","namespace":"n","uid":"3"},"spec":{"nodeName":"n1","terminationGracePeriodSeconds":5},"status":{"phase":"Running"}}]}"#,
            );
        }
        mock_api_response(path)
    })
    .unwrap();
    assert_eq!(
        whole_object_paths,
        ["/api/v1/pods?limit=200", "/apis/example.com/v2/things?limit=200"]
    );
    let pod = snapshot
        .dump
        .objects
        .iter()
        .find_map(|object| match &object.facts {
            Facts::Pod(pod) => Some(pod),
            _ => None,
        });
    assert_eq!(pod.map(|pod| pod.termination_grace_period_s), Some(5));
}

#[test]
fn version_and_discovery_failures_are_classified() {
    let error_for_reply = |reply: Reply| run_reader(LiveOptions::default(), |_, _| reply.clone()).err();
    assert_eq!(
        error_for_reply(response(200, "<!doctype html>")),
        Some(LiveError::NoApi)
    );
    assert_eq!(error_for_reply(response(404, "")), Some(LiveError::NoApi));
    assert_eq!(error_for_reply(response(401, "")), Some(LiveError::Refused(401)));
    assert_eq!(error_for_reply(Reply::Unreachable), Some(LiveError::Unreachable));
    let forbidden_result = run_reader(LiveOptions::default(), |path, _| match path {
        "/version" => response(200, VERSION_BODY),
        _ => response(403, ""),
    });
    assert_eq!(forbidden_result.err(), Some(LiveError::Refused(403)));
}

fn throttled_response() -> Reply {
    Reply::Answer {
        status: 429,
        retry_after_s: Some(1),
        body: Vec::new(),
    }
}

#[test]
fn reading_succeeds_if_every_request_is_throttled_ten_times() {
    let mut reader = LiveReader::new(LiveOptions::default());
    let mut paths = Vec::new();
    while let Some(Request {
        ticket: request_id,
        path,
        delay_ms,
        ..
    }) = reader.request()
    {
        let retries = paths.iter().filter(|earlier| **earlier == path).count();
        assert_eq!(delay_ms, if retries == 0 { 0 } else { 1_000 });
        let reply = if retries < 10 {
            throttled_response()
        } else {
            mock_api_response(&path)
        };
        reader.handle_reply(request_id, reply).unwrap();
        paths.push(path);
    }
    let baseline = run_reader(LiveOptions::default(), |path, _| mock_api_response(path)).unwrap();
    let retried = reader.finish();
    assert_eq!(retried.dump.objects.len(), 4);
    assert_eq!(retried.dump.notes, baseline.dump.notes);
}

#[test]
fn persistent_429_and_503_are_reported_as_throttled_and_unreachable() {
    for (reply, error) in [
        (throttled_response(), LiveError::Refused(429)),
        (response(503, ""), LiveError::Unreachable),
    ] {
        for busy_prefix in ["/version", "/api"] {
            let result = run_reader(LiveOptions::default(), |path, _| {
                if path.starts_with(busy_prefix) {
                    reply.clone()
                } else {
                    mock_api_response(path)
                }
            });
            assert_eq!(result.err(), Some(error), "{busy_prefix}");
        }
    }
}

#[test]
fn the_emulated_version_is_simulated_and_reported() {
    let version =
        r#"{"major":"1","minor":"35","emulationMajor":"1","emulationMinor":"32","gitVersion":"v1.35.0"}"#;
    let snapshot = run_reader(LiveOptions::default(), |path, _| match path {
        "/version" => response(200, version),
        _ => mock_api_response(path),
    })
    .unwrap();
    assert_eq!(snapshot.cluster.minor, 32);
    assert!(snapshot.dump.notes.contains(&Note::OtherVersion {
        server: "v1.35.0".into(),
        simulated: 32
    }));
}

#[test]
fn exceeding_the_object_limit_is_an_error() {
    let options = LiveOptions {
        limits: Limits::default().with(Limit::Objects, 2),
        ..LiveOptions::default()
    };
    let result = run_reader(options, |path, _| mock_api_response(path));
    assert_eq!(result.err(), Some(LiveError::Limit(Limit::Objects, 2)));
}

#[test]
fn custom_kind_is_listed_whole_for_its_deletion_policy_and_references() {
    let options = LiveOptions {
        facts: true,
        ..LiveOptions::default()
    };
    let snapshot = run_reader(options, |path, _| match path {
        "/apis/example.com/v2/things?limit=200" => {
            let spec = r#""spec":{"deletionPolicy":"Orphan","password":"hidden","secretName":"key"}"#;
            list_response(&format!(r#"{{"apiVersion":"example.com/v2","kind":"Thing","metadata":{{"name":"db","uid":"9"}},{spec}}}"#), "")
        }
        _ => mock_api_response(&path.replace("limit=200", "limit=500")),
    })
    .unwrap();
    let names = &snapshot.cluster.names;
    assert_eq!(
        snapshot.cluster.fields(names.find("9").unwrap()),
        Some(r#"{"spec":{"deletionPolicy":"Orphan","secretName":"key"}}"#)
    );
}
