use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{
    Facts, KindId, List, Name, Object, ObjectMeta, OwnerReference, PodFacts, PodPhase, builtin_kinds,
};
use std::fmt::Write;
use std::sync::Arc;

/// Returns a cluster with the built-in kinds and no objects.
pub fn empty_cluster() -> Cluster {
    let mut cluster = Cluster {
        minor: 37,
        ..Cluster::default()
    };
    cluster.kinds = Arc::new(builtin_kinds(Arc::make_mut(&mut cluster.names), 37));
    cluster
}

/// Looks up a built-in kind.
pub fn builtin_kind(cluster: &mut Cluster, api_version: &str, kind: &str) -> KindId {
    let names = Arc::make_mut(&mut cluster.names);
    let (api_version, kind) = (names.intern(api_version), names.intern(kind));
    cluster
        .kinds
        .find_by_api_version(api_version, kind)
        .expect("a built-in kind")
}

/// Generates a ReplicationController that owns `dependent_count` ConfigMaps, each with `blockOwnerDeletion`.
pub fn owner_with_dependents(cluster: &mut Cluster, dependent_count: u32) -> Vec<Arc<Object>> {
    let owner_kind = builtin_kind(cluster, "v1", "ReplicationController");
    let config_map_kind = builtin_kind(cluster, "v1", "ConfigMap");
    let names = Arc::make_mut(&mut cluster.names);
    let owner = OwnerReference {
        api_version: Name::V1,
        kind: names.intern("ReplicationController"),
        name: names.intern("owner"),
        uid: names.intern("00000000-owner"),
        controller: Some(true),
        block_owner_deletion: Some(true),
    };
    let namespace = names.intern("bench");
    let meta = |name: Name, uid: Name, resource_version: u64, owners: List<OwnerReference>| ObjectMeta {
        name,
        namespace,
        uid,
        resource_version,
        owner_references: owners,
        ..ObjectMeta::default()
    };
    let mut objects = vec![Arc::new(Object {
        kind: owner_kind,
        meta: meta(owner.name, owner.uid, 1, List::EMPTY),
        facts: Facts::None,
    })];
    for number in 0..dependent_count {
        let name = names.intern(&format!("dependent-{number}"));
        let uid = names.intern(&format!("00000000-dependent-{number}"));
        let owners = List::from(vec![owner]);
        objects.push(Arc::new(Object {
            kind: config_map_kind,
            meta: meta(name, uid, u64::from(number) + 2, owners),
            facts: Facts::None,
        }));
    }
    objects
}

/// Generates Deployments, each with a ReplicaSet and its running pods.
pub fn deployments_with_pods(
    cluster: &mut Cluster,
    deployment_count: u32,
    pods_per_deployment: u32,
) -> Vec<Arc<Object>> {
    let kinds = [
        builtin_kind(cluster, "apps/v1", "Deployment"),
        builtin_kind(cluster, "apps/v1", "ReplicaSet"),
        builtin_kind(cluster, "v1", "Pod"),
    ];
    let names = Arc::make_mut(&mut cluster.names);
    let (apps_v1, deployment_kind_name, replica_set_kind_name) = (
        names.intern("apps/v1"),
        names.intern("Deployment"),
        names.intern("ReplicaSet"),
    );
    let (namespace, node) = (names.intern("bench"), names.intern("node-1"));
    let mut resource_version = 0;
    let mut objects = Vec::new();
    let mut add_object =
        |kind: KindId, name: Name, uid: Name, owner: Option<OwnerReference>, facts: Facts| {
            resource_version += 1;
            let meta = ObjectMeta {
                name,
                namespace,
                uid,
                resource_version,
                generation: 1,
                owner_references: owner.into_iter().collect(),
                ..ObjectMeta::default()
            };
            objects.push(Arc::new(Object { kind, meta, facts }));
        };
    let reference = |kind: Name, name: Name, uid: Name| OwnerReference {
        api_version: apps_v1,
        kind,
        name,
        uid,
        controller: Some(true),
        block_owner_deletion: Some(true),
    };
    for number in 0..deployment_count {
        let name = names.intern(&format!("d{number}"));
        let uid = names.intern(&format!("uid-d{number}"));
        add_object(kinds[0], name, uid, None, Facts::None);
        let owner = reference(deployment_kind_name, name, uid);
        let name = names.intern(&format!("d{number}-rs"));
        let uid = names.intern(&format!("uid-d{number}-rs"));
        add_object(kinds[1], name, uid, Some(owner), Facts::None);
        let owner = reference(replica_set_kind_name, name, uid);
        for pod_number in 0..pods_per_deployment {
            let name = names.intern(&format!("d{number}-rs-{pod_number}"));
            let uid = names.intern(&format!("uid-d{number}-rs-{pod_number}"));
            let facts = PodFacts {
                node,
                phase: PodPhase::Running,
                termination_grace_period_s: 30,
                detail: None,
            };
            add_object(kinds[2], name, uid, Some(owner), Facts::Pod(facts));
        }
    }
    objects
}

/// Generates the output of `kubectl get -o json` for Deployments, each with a ReplicaSet and pods of about 4.5 kB each.
pub fn dump_json(deployment_count: u32, pods_per_deployment: u32) -> String {
    let mut text = String::from("{\n    \"apiVersion\": \"v1\",\n    \"items\": [\n");
    let mut resource_version = 0_u32;
    let mut is_first = true;
    let mut add_object = |api_version: &str,
                          kind: &str,
                          name: &str,
                          uid: &str,
                          owner: Option<(&str, &str, &str)>,
                          body: &str| {
        resource_version += 1;
        if !std::mem::take(&mut is_first) {
            text.push_str(",\n");
        }
        write!(
            text,
            "        {{\n            \"apiVersion\": \"{api_version}\",\n            \"kind\": \"{kind}\",\n            \"metadata\": {{\n                \"creationTimestamp\": \"2026-11-01T10:00:00Z\",\n                \"generation\": 1,\n                \"labels\": {{\n                    \"app\": \"bench\",\n                    \"pod-template-hash\": \"58c44d967\"\n                }},\n                \"name\": \"{name}\",\n                \"namespace\": \"bench\",\n"
        )
        .expect("writing to a string");
        if let Some((kind, name, uid)) = owner {
            write!(
                text,
                "                \"ownerReferences\": [\n                    {{\n                        \"apiVersion\": \"apps/v1\",\n                        \"blockOwnerDeletion\": true,\n                        \"controller\": true,\n                        \"kind\": \"{kind}\",\n                        \"name\": \"{name}\",\n                        \"uid\": \"{uid}\"\n                    }}\n                ],\n"
            )
            .expect("writing to a string");
        }
        write!(
            text,
            "                \"resourceVersion\": \"{resource_version}\",\n                \"uid\": \"{uid}\"\n            }},\n{body}\n        }}"
        )
        .expect("writing to a string");
    };
    let pod_spec_and_status = pod_spec_and_status();
    let replicas_spec = "            \"spec\": {\n                \"replicas\": 3\n            }";
    for number in 0..deployment_count {
        let (name, uid) = (
            format!("d{number}"),
            format!("{number:08x}-0000-4000-8000-0000000000d0"),
        );
        add_object("apps/v1", "Deployment", &name, &uid, None, replicas_spec);
        let owner = ("Deployment", name.as_str(), uid.as_str());
        let (replica_set_name, replica_set_uid) = (
            format!("d{number}-58c44d967"),
            format!("{number:08x}-0000-4000-8000-0000000000e0"),
        );
        add_object(
            "apps/v1",
            "ReplicaSet",
            &replica_set_name,
            &replica_set_uid,
            Some(owner),
            replicas_spec,
        );
        for pod_number in 0..pods_per_deployment {
            let name = format!("{replica_set_name}-{pod_number:05}");
            let uid = format!("{number:08x}-0000-4000-8000-{pod_number:012x}");
            add_object(
                "v1",
                "Pod",
                &name,
                &uid,
                Some(("ReplicaSet", &replica_set_name, &replica_set_uid)),
                &pod_spec_and_status,
            );
        }
    }
    text.push_str("\n    ],\n    \"kind\": \"List\",\n    \"metadata\": {\n        \"resourceVersion\": \"\"\n    }\n}\n");
    text
}

/// Returns the `spec` and `status` of a pod, padded to a realistic size.
fn pod_spec_and_status() -> String {
    let mut body = String::from(
        "            \"spec\": {\n                \"nodeName\": \"node-1\",\n                \"terminationGracePeriodSeconds\": 30,\n                \"containers\": [\n                    {\n                        \"env\": [\n",
    );
    for number in 0..20 {
        let comma = if number == 19 { "" } else { "," };
        writeln!(
            body,
            "                            {{\n                                \"name\": \"SETTING_{number}\",\n                                \"value\": \"some value of setting {number}\"\n                            }}{comma}"
        )
        .expect("writing to a string");
    }
    body.push_str("                        ],\n                        \"image\": \"example.com/web:3\",\n                        \"name\": \"c\"\n                    }\n                ]\n            },\n            \"status\": {\n                \"conditions\": [\n");
    for number in 0..5 {
        let comma = if number == 4 { "" } else { "," };
        writeln!(
            body,
            "                    {{\n                        \"lastTransitionTime\": \"2026-11-01T10:00:0{number}Z\",\n                        \"status\": \"True\",\n                        \"type\": \"Condition{number}\"\n                    }}{comma}"
        )
        .expect("writing to a string");
    }
    body.push_str("                ],\n                \"phase\": \"Running\"\n            }");
    body
}
