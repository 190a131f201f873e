use super::*;
use crate::lenses::deletion::model::tests::open_sample;

#[test]
fn added_objects_get_the_defaults_of_the_api_server() {
    let (document, [web, set, pod, _]) = chain();
    let stored = document.get(&pod).unwrap();
    let reference = stored.meta.owner_references[0];
    let owner = document.get(&set).unwrap();
    assert_eq!((reference.uid, reference.name), (owner.meta.uid, set.name));
    assert_eq!(text(&document, reference.api_version), "apps/v1");
    assert_eq!(
        (reference.controller, reference.block_owner_deletion),
        (Some(true), Some(true))
    );
    assert!(matches!(stored.facts, Facts::Pod(_)));
    // UIDs and resourceVersions are unique.
    let mut uids: Vec<Name> = document.objects.iter().map(|object| object.meta.uid).collect();
    let mut versions: Vec<u64> = document
        .objects
        .iter()
        .map(|object| object.meta.resource_version)
        .collect();
    uids.sort_unstable();
    uids.dedup();
    versions.sort_unstable();
    versions.dedup();
    assert_eq!(
        (uids.len(), versions.len()),
        (document.objects.len(), document.objects.len())
    );
    // The Namespace has the default finalizer.
    let namespace = document.namespaces()[0];
    assert!(
        matches!(&namespace.facts, Facts::Namespace(facts) if facts.spec_finalizers[..] == [Name::KUBERNETES])
    );
    assert_eq!(document.get(&web).unwrap().meta.generation, 1);
}

#[test]
fn missing_namespace_is_created_on_request() {
    let document = blank();
    let elsewhere = draft(&document, "ConfigMap", "shop", "a");
    let rejection = rejected(&document, &Edit::Add(Box::new(elsewhere.clone())));
    assert_eq!(
        rejection,
        Rejection::at(
            ObjectField::Namespace,
            RejectionReason::NoNamespace("shop".to_owned())
        )
    );
    let both = Draft {
        makes_namespace: true,
        ..elsewhere.clone()
    };
    let applied = apply(&document, &Edit::Add(Box::new(both))).unwrap();
    assert_eq!(applied.name, ChangeName::Add("ConfigMap shop/a".to_owned()));
    let names: Vec<&str> = applied
        .state
        .objects
        .iter()
        .map(|object| text(&applied.state, object.meta.name))
        .collect();
    assert_eq!(names, ["default", "shop", "a"]);
    // Without Namespaces in the document, every namespace is assumed to exist.
    let mut without = document.clone();
    without.objects.clear();
    assert!(apply(&without, &Edit::Add(Box::new(elsewhere))).is_ok());
}

#[test]
fn references_follow_a_renamed_owner() {
    let (mut document, [web, set, pod, _]) = chain();
    let web = change(&mut document, web, Change::Name("shop".to_owned()));
    let reference = document.get(&set).unwrap().meta.owner_references[0];
    assert_eq!(text(&document, reference.name), "shop");
    let uid = "11111111-2222-4333-8444-555555555555";
    change(&mut document, web, Change::Uid(uid.to_owned()));
    let reference = document.get(&set).unwrap().meta.owner_references[0];
    assert_eq!(text(&document, reference.uid), uid);
    // The API server accepts a reference across namespaces.
    let other = draft(&document, "Namespace", "", "other");
    make(&mut document, &Edit::Add(Box::new(other)));
    let moved = change(&mut document, set, Change::Namespace("other".to_owned()));
    assert_eq!(text(&document, moved.namespace), "other");
    let kept = document.get(&pod).unwrap().meta.owner_references[0];
    assert_eq!(kept.name, moved.name);
    // Renaming a Namespace moves its objects.
    let other = document
        .namespaces()
        .into_iter()
        .find(|one| text(&document, one.meta.name) == "other")
        .map(|one| one.key());
    let renamed = change(&mut document, other.unwrap(), Change::Name("new".to_owned()));
    assert!(
        document
            .get(&ObjectKey {
                namespace: renamed.name,
                ..moved
            })
            .is_some()
    );
    let labels = &document.get(&renamed).unwrap().meta.labels;
    assert!(
        labels.iter().any(|(_, value)| *value == renamed.name),
        "{labels:?}"
    );
}

#[test]
fn labels_finalizers_and_flags_are_replaced() {
    let (mut document, [_, set, pod, map]) = chain();
    let pair = |key: &str, value: &str| (key.to_owned(), value.to_owned());
    change(
        &mut document,
        map,
        Change::Labels(vec![pair("b", "2"), pair("a", "1")]),
    );
    change(&mut document, map, Change::Labels(vec![pair("a", "3")]));
    let labels: Vec<_> = document
        .get(&map)
        .unwrap()
        .meta
        .labels
        .iter()
        .map(|&(key, value)| (text(&document, key), text(&document, value)))
        .collect();
    assert_eq!(labels, [("a", "3")]);
    change(
        &mut document,
        map,
        Change::AddFinalizer("example.com/x".to_owned()),
    );
    assert_eq!(document.get(&map).unwrap().meta.finalizers.len(), 1);
    change(&mut document, pod, Change::Blocks(0, false));
    change(&mut document, pod, Change::Controller(0, false));
    let reference = document.get(&pod).unwrap().meta.owner_references[0];
    assert_eq!(
        (reference.controller, reference.block_owner_deletion),
        (None, None)
    );
    change(&mut document, pod, Change::RemoveOwner(0));
    assert!(document.get(&pod).unwrap().meta.owner_references.is_empty());
    let gone = rejected(&document, &Edit::Change(pod, Change::RemoveOwner(0)));
    assert_eq!(gone.reason, RejectionReason::Gone);
    make(&mut document, &Edit::Remove(set));
    assert_eq!(
        rejected(&document, &Edit::Remove(set)).reason,
        RejectionReason::Gone
    );
}

#[test]
fn duplicate_has_its_own_name_and_uid() {
    let (mut document, [.., pod, _]) = chain();
    let first = make(&mut document, &Edit::Duplicate(pod)).unwrap();
    let second = make(&mut document, &Edit::Duplicate(first)).unwrap();
    assert_eq!(
        [text(&document, first.name), text(&document, second.name)],
        ["web-1-a-2", "web-1-a-3"]
    );
    let (original, copy) = (document.get(&pod).unwrap(), document.get(&second).unwrap());
    assert_ne!(original.meta.uid, copy.meta.uid);
    assert_eq!(original.meta.owner_references, copy.meta.owner_references);
    assert_eq!(original.facts, copy.facts);
}

#[test]
fn ids_are_mapped_across_an_edit() {
    let (mut document, [web, set, _, map]) = chain();
    let before = source_of(&document);
    let id = |key: &ObjectKey| before.catalog.by_key(key).unwrap();
    let (web_id, set_id, map_id) = (id(&web), id(&set), id(&map));
    make(&mut document, &Edit::Remove(web));
    let renamed = change(&mut document, map, Change::Name("b".to_owned()));
    let after = source_of(&document);
    let carried = |id: ObjectId| after.catalog.carried(&before.catalog, id);
    assert_eq!(carried(set_id), after.catalog.by_key(&set));
    assert_eq!(carried(map_id), after.catalog.by_key(&renamed));
    // The erased owner remains as an absent one.
    let absent = carried(web_id).unwrap();
    assert!(after.catalog.is_absent(absent));
    assert_eq!(after.catalog.carried(&before.catalog, ObjectId(999)), None);
}

#[test]
fn editing_a_dump_keeps_its_other_objects() {
    let workspace = open_sample(Sample::STUCK);
    let before = workspace.initial_state();
    let again = Opened::of_state(before.clone());
    assert_eq!(workspace.world().digest(), again.world().digest());

    let mut document = before.clone();
    let map = add_to(&mut document, "ConfigMap", "drawn");
    assert_eq!(document.objects[..before.objects.len()], before.objects[..]);
    make(&mut document, &Edit::Remove(map));
    assert_eq!(document.objects, before.objects);
    assert!(before.objects.iter().any(|object| object.meta.is_deleting()));
    // Nothing can be added to a terminating Namespace (NS-4).
    let terminating = before
        .namespaces()
        .into_iter()
        .find(|one| one.meta.is_deleting())
        .unwrap();
    let name = text(&before, terminating.meta.name).to_owned();
    let rejection = rejected(
        &before,
        &Edit::Add(Box::new(draft(&before, "ConfigMap", &name, "late"))),
    );
    assert!(
        message(&rejection).contains("because it is being terminated"),
        "{rejection:?}"
    );
    // A terminating object takes no new finalizer (API-4), and removing its last one deletes it (API-17).
    let held = before
        .objects
        .iter()
        .find(|object| {
            object.meta.is_deleting()
                && object.meta.finalizers.len() == 1
                && object.meta.grace_period_is_zero()
                && matches!(object.facts, Facts::None)
        })
        .unwrap()
        .key();
    let more = Change::AddFinalizer("example.com/a".to_owned());
    assert!(
        message(&rejected(&before, &Edit::Change(held, more))).contains("no new finalizers can be added")
    );
    let last = text(&before, before.get(&held).unwrap().meta.finalizers[0]).to_owned();
    let applied = apply(&before, &Edit::Change(held, Change::RemoveFinalizer(last))).unwrap();
    assert_eq!((applied.focus, applied.state.get(&held)), (None, None));
}

fn add_to(document: &mut InitialState, word: &str, name: &str) -> ObjectKey {
    let namespace = document
        .namespaces()
        .into_iter()
        .find(|one| !one.meta.is_deleting())
        .unwrap();
    let namespace = text(document, namespace.meta.name).to_owned();
    let draft = draft(document, word, &namespace, name);
    make(document, &Edit::Add(Box::new(draft))).unwrap()
}
