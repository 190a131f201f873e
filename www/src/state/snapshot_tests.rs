//! Forecasts, playback, links and exports of dumps with all controllers.

use super::tests::{answer, digest, followed, frame, open, perform, prepared};
use super::{narrate, *};
use crate::cluster::*;
use crate::text::explain;
use kubeloupe_core::analyse::{Cascade, Fate, Impact};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::{Action, Fault, Schedule};
use kubeloupe_formats::forecast::{Summary, impact_json};
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::collections::BTreeSet;

fn fixture(path: &str) -> Vec<u8> {
    std::fs::read(format!("{}/../tests/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn full_cluster(file: &str) -> Workspace {
    let packed = fixture(&format!("dumps/full-cluster/{file}.json.gz"));
    let json = std::io::read_to_string(flate2::read::GzDecoder::new(&packed[..])).unwrap();
    open(Inputs::one(file, json.into_bytes()))
}

/// The first object whose name starts with `prefix`.
fn find(session: &Workspace, kind: &str, prefix: &str) -> ObjectId {
    let catalog = &session.source().catalog;
    catalog
        .objects()
        .find(|&id| catalog.kind_of(id) == kind && catalog.name_of(id).starts_with(prefix))
        .expect(prefix)
}

fn play_to_end(session: &mut Workspace) {
    session.play(|player| {
        while !player.run_ahead(Schedule::Fair, 64).unwrap() {}
        player.seek(usize::MAX).unwrap();
    });
    session.update_source();
}

/// Restarts the controllers after the third step, and plays that branch.
fn branch(session: &mut Workspace) {
    session.play(|player| {
        player.seek(3).unwrap();
        player.act(&Action::Fault(Fault::RestartControllers)).unwrap();
    });
    play_to_end(session);
}

fn uids(impact: &Impact, fate: Fate) -> BTreeSet<&str> {
    let verdicts = impact.forecast.verdicts.iter().filter(|one| one.fate == fate);
    verdicts
        .map(|one| impact.cluster.names.text(one.object.meta.uid))
        .collect()
}

#[test]
fn the_selected_controllers_decide_whether_volumes_are_destroyed() {
    let session = full_cluster("everything");
    let redis = find(&session, "StatefulSet", "redis");
    let impact = answer(&session, redis, Cascade::Background).impact;
    let reasons: Vec<_> = impact
        .caused()
        .filter(|one| one.destroys_data())
        .map(|one| explain(Lang::En, &impact.cluster.names, main_reason(one).unwrap()))
        .collect();
    assert_eq!(reasons.len(), 2);
    assert!(reasons[0].starts_with("Reclaim policy Delete"), "{reasons:?}");

    let basic = ControllerSet::from_names(["garbagecollector", "namespace", "kubelet"]).unwrap();
    let session = prepared(session.with_controllers(basic));
    let totals = Summary::of(&answer(&session, redis, Cascade::Background).impact).built_in;
    assert_eq!((totals.volumes_destroyed.len(), totals.stuck), (0, 2));
    let shared = session
        .shared(&[redis], Cascade::Background, Schedule::Fair)
        .unwrap();
    assert_eq!(Inputs::of_shared(&shared).controllers, Some(basic));
}

#[test]
fn playback_creates_the_forecast_objects_and_links_replay_its_branches() {
    let mut session = full_cluster("everything");
    let node = find(&session, "Node", "worker-2");
    let forecast = answer(&session, node, Cascade::Background);
    session.watch(&[node], Cascade::Background).unwrap();
    play_to_end(&mut session);
    let catalog = &session.source().catalog;
    let created: BTreeSet<_> = catalog
        .objects()
        .filter(|&id| catalog.is_created(id) && session.live(id) == Live::Here)
        .map(|id| catalog.text(catalog.get(id).identity.uid))
        .collect();
    assert!(!created.is_empty());
    assert_eq!(created, uids(&forecast.impact, Fate::Created));
    assert!((0..session.player().unwrap().length()).any(|step| {
        session.play(|player| player.seek(step).unwrap());
        narrate(&frame(&session), Lang::En, true)
            .text
            .starts_with("The podgc controller syncs")
    }));

    branch(&mut session);
    let shared = session
        .shared(&[node], Cascade::Background, Schedule::Fair)
        .unwrap();
    assert_eq!(
        shared.place.chosen,
        [(3, Chosen::Action("restart controllers".to_owned()))]
    );
    assert_eq!(digest(&followed(&shared)), digest(&session));
}

#[test]
fn an_export_gives_the_same_outcome_when_reopened_or_run() {
    for (file, kind, name) in [
        ("everything", "StatefulSet", "redis"),
        ("readme-command", "Namespace", "store"),
    ] {
        let session = full_cluster(file);
        let target = find(&session, kind, name);
        assert_eq!(session.source().catalog.is_implied(target), kind == "Namespace");
        let expected = answer(&session, target, Cascade::Background).impact;
        assert!(uids(&expected, Fate::Deleted).len() > 3);
        let text = scenario(session.source(), &[target], Cascade::Background).to_string();

        let Some(Written::Question(shared)) = Inputs::one(file, text.clone().into_bytes()).scenario() else {
            panic!("the export of {file} does not open as a forecast");
        };
        let reopened = open(Inputs::of_shared(&shared));
        let impact = answer(&reopened, reopened.asked_in(&shared)[0], Cascade::Background).impact;
        assert_eq!(impact_json(&impact), impact_json(&expected));

        let script = ScenarioSource {
            name: file.into(),
            text: text.into(),
            files: [].into(),
            minor: None,
            reconcilers: true,
        };
        let mut rehearsal = script.rehearse(Lang::En).unwrap();
        while !rehearsal.advance(1000) {}
        let mut played = prepared(rehearsal.finish().into_session());
        assert!(played.play_script());
        let run = &played.told().unwrap().outcomes.impact;
        assert_eq!(uids(run, Fate::Deleted), uids(&expected, Fate::Deleted));
        play_to_end(&mut played);
        assert_eq!(digest(&played), run.forecast.digest);
    }
}

#[test]
fn a_link_replays_an_object_that_the_user_created_again() {
    let mut session = tests::opened(Sample::SHOP);
    for kind in ["Deployment", "Pod", "ConfigMap"] {
        let target = find(&session, kind, "web");
        session.watch(&[target], Cascade::Background).unwrap();
        play_to_end(&mut session);
        perform(&mut session, &UserAction::Recreate(target)).unwrap();
        play_to_end(&mut session);
        let shared = session
            .shared(&[target], Cascade::Background, Schedule::Fair)
            .expect(kind);
        assert_eq!(digest(&followed(&shared)), digest(&session), "{kind}");
    }
}

#[test]
fn a_v1_link_that_is_shared_again_keeps_its_controllers() {
    let release: Value = serde_json::from_slice(&fixture("compat/v0.1.0/app.json")).unwrap();
    let read = |name: &str| {
        read_link(release["links"][name]["hash"].as_str().unwrap())
            .unwrap()
            .unwrap()
    };
    for name in ["branched", "fix"] {
        let old = read(name);
        let session = followed(&old);
        let new = session
            .shared(&session.asked_in(&old), old.place.cascade, old.place.schedule)
            .unwrap();
        assert!(
            !new.place
                .chosen
                .iter()
                .any(|(_, step)| matches!(step, Chosen::Candidate(_)))
        );
        assert_eq!(
            format!("{:032x}", digest(&followed(&new))),
            release["links"][name]["state"]["position"]["digest"]
        );
    }
    let again = read_link(&link(&read("scenario-sets")).unwrap())
        .unwrap()
        .unwrap();
    assert!(!again.script.unwrap().reconcilers);
}
