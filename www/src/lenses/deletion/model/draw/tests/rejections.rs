use super::*;

#[test]
fn rejected_edit_names_the_field_and_changes_nothing() {
    let (document, [web, set, pod, map]) = chain();
    let before = format!("{:?}", document.objects);

    let taken = rejected(
        &document,
        &Edit::Add(Box::new(draft(&document, "ConfigMap", "default", "a"))),
    );
    assert_eq!(message(&taken), "configmaps \"a\" already exists");
    assert_eq!(taken.field, Some(ObjectField::Name));

    let nameless = rejected(
        &document,
        &Edit::Add(Box::new(draft(&document, "ConfigMap", "default", ""))),
    );
    assert_eq!(
        message(&nameless),
        "ConfigMap \"\" is invalid: metadata.name: Required value: name or generateName is required"
    );
    assert_eq!(nameless.field, Some(ObjectField::Name));

    // As kubectl does, the request leaves out the namespace of a cluster-scoped object.
    let node = Edit::Add(Box::new(draft(&document, "Node", "default", "n1")));
    assert_eq!(make(&mut document.clone(), &node).unwrap().namespace, Name::EMPTY);

    // A second controller.
    let mut other = document.clone();
    make(
        &mut other,
        &Edit::Change(pod, Change::AddOwner(Owner::Object(map))),
    );
    let second = rejected(&other, &Edit::Change(pod, Change::Controller(1, true)));
    assert!(
        message(&second).ends_with("Only one reference can have Controller set to true. Found \"true\" in references for ReplicaSet/web-1 and ConfigMap/a"),
        "{second:?}"
    );
    assert_eq!(second.field, Some(ObjectField::Owners(None)));

    // The message names the reference that has no UID.
    let reference = OwnerDraft {
        api_version: "v1".to_owned(),
        kind: "ConfigMap".to_owned(),
        name: "a".to_owned(),
        ..OwnerDraft::default()
    };
    let no_uid = rejected(&document, &Edit::Change(set, Change::WriteOwner(None, reference)));
    assert_eq!(
        message(&no_uid),
        "ReplicaSet.apps \"web-1\" is invalid: metadata.ownerReferences[1].uid: Required value: must not be empty"
    );
    assert_eq!(no_uid.field, Some(ObjectField::Owners(Some(1))));

    let finalizer = rejected(
        &document,
        &Edit::Change(map, Change::AddFinalizer("cleanup".to_owned())),
    );
    assert!(
        message(&finalizer).contains("name is neither a standard finalizer name"),
        "{finalizer:?}"
    );
    assert_eq!(finalizer.field, Some(ObjectField::Finalizers));

    let renamed = rejected(&document, &Edit::Change(map, Change::Name(String::new())));
    assert_eq!(renamed.field, Some(ObjectField::Name));
    let twice = rejected(
        &document,
        &Edit::Change(pod, Change::AddOwner(Owner::Object(set))),
    );
    assert_eq!(twice.reason, RejectionReason::OwnedAlready);
    for (uid, field) in [("", ObjectField::Uid), ("a b", ObjectField::Uid)] {
        let rejection = rejected(&document, &Edit::Change(web, Change::Uid(uid.to_owned())));
        assert_eq!(
            (rejection.reason, rejection.field),
            (RejectionReason::NoUid, Some(field))
        );
    }
    let uid = text(&document, document.get(&map).unwrap().meta.uid).to_owned();
    let shared = rejected(&document, &Edit::Change(web, Change::Uid(uid)));
    assert_eq!(
        shared.reason,
        RejectionReason::UidTaken("ConfigMap default/a".to_owned())
    );

    assert_eq!(format!("{:?}", document.objects), before);
}

#[test]
fn custom_kind_is_validated_and_added() {
    let mut document = blank();
    let custom = |api_version: &str, kind: &str, resource: &str| CustomDraft {
        api_version: api_version.to_owned(),
        kind: kind.to_owned(),
        resource: resource.to_owned(),
        namespaced: true,
    };
    let adding = |custom: CustomDraft| {
        Edit::Add(Box::new(Draft {
            kind: KindDraft::Custom(custom),
            namespace: "default".to_owned(),
            name: "orders".to_owned(),
            node: String::new(),
            owner: None,
            makes_namespace: false,
        }))
    };
    for (wrong, field) in [
        (custom("v1", "Database", "databases"), ObjectField::ApiVersion),
        (
            custom("example/v1", "Database", "databases"),
            ObjectField::ApiVersion,
        ),
        (
            custom("example.com/", "Database", "databases"),
            ObjectField::ApiVersion,
        ),
        (
            custom("example.com/v1", "database", "databases"),
            ObjectField::Kind,
        ),
        (custom("example.com/v1", "", "databases"), ObjectField::Kind),
        (
            custom("example.com/v1", "Database", "Data bases"),
            ObjectField::Resource,
        ),
        (
            custom("apps/v1", "Deployment", "deployments"),
            ObjectField::ApiVersion,
        ),
        (
            custom("networking.k8s.io/v1", "Ingress", "others"),
            ObjectField::Kind,
        ),
    ] {
        assert_eq!(
            rejected(&document, &adding(wrong.clone())).field,
            Some(field),
            "{wrong:?}"
        );
    }
    let key = make(
        &mut document,
        &adding(custom("example.com/v1", "Database", "databases")),
    )
    .unwrap();
    let known = document.cluster.kinds.get(key.kind);
    assert_eq!((known.known_from, known.custom), (KindSource::Stated, true));
    assert_eq!(kind_choices(&document.cluster, "databa")[0].kind, "Database");
    assert_eq!(
        rejected(&document, &adding(custom("example.com/v1", "Other", "databases"))).field,
        Some(ObjectField::Kind)
    );
}

#[test]
fn limits_are_enforced_and_stated() {
    let (document, [web, .., map]) = chain();
    let long = "x".repeat(MAX_TEXT_BYTES + 1);
    let many = |count: usize| {
        (0..count)
            .map(|number| format!("example.com/f{number}"))
            .collect::<Vec<_>>()
    };
    let limit = |edit: Edit| match rejected(&document, &edit).reason {
        RejectionReason::Limit(limit) => limit,
        other => panic!("{other:?}"),
    };
    assert_eq!(limit(Edit::Change(map, Change::Name(long.clone()))), Limit::Text);
    assert_eq!(
        limit(Edit::Add(Box::new(draft(&document, "ConfigMap", &long, "a")))),
        Limit::Text
    );
    let mut held = document.clone();
    for finalizer in many(MAX_FINALIZERS) {
        change(&mut held, map, Change::AddFinalizer(finalizer));
    }
    let one_more = rejected(
        &held,
        &Edit::Change(map, Change::AddFinalizer("example.com/more".to_owned())),
    );
    assert_eq!(one_more.reason, RejectionReason::Limit(Limit::Finalizers));
    let labels = |count: usize| many(count).into_iter().map(|key| (key, String::new())).collect();
    assert_eq!(
        limit(Edit::Change(map, Change::Labels(labels(MAX_LABELS + 1)))),
        Limit::Labels
    );
    assert!(apply(&document, &Edit::Change(map, Change::Labels(labels(MAX_LABELS)))).is_ok());

    let owner = |number: usize| OwnerDraft {
        api_version: "v1".to_owned(),
        kind: "ConfigMap".to_owned(),
        name: format!("o{number}"),
        uid: format!("u{number}"),
        ..OwnerDraft::default()
    };
    let mut owned = document.clone();
    for number in 0..MAX_OWNERS {
        change(&mut owned, map, Change::WriteOwner(None, owner(number)));
    }
    let one_more = rejected(
        &owned,
        &Edit::Change(map, Change::WriteOwner(None, owner(MAX_OWNERS))),
    );
    assert_eq!(one_more.reason, RejectionReason::Limit(Limit::Owners));

    let mut full = document.clone();
    let any = full.get(&web).unwrap().clone();
    full.objects.resize(MAX_OBJECTS, any);
    let one_more = rejected(
        &full,
        &Edit::Add(Box::new(draft(&full, "ConfigMap", "default", "z"))),
    );
    assert_eq!(one_more.reason, RejectionReason::Limit(Limit::Objects));
    for limit in [
        Limit::Objects,
        Limit::Text,
        Limit::Labels,
        Limit::Finalizers,
        Limit::Owners,
    ] {
        for language in Lang::ALL {
            let message = RejectionReason::Limit(limit).message(language);
            assert!(
                message.contains(&kubeloupe_formats::catalogue::format_thousands(limit.max() as u64)),
                "{message}"
            );
        }
    }
}
