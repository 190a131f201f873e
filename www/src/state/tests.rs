//! The state behind the page, tried out on the sample clusters.

use super::*;
use crate::cluster::*;
use kubeloupe_core::analyse::{Cascade, ImpactRun};
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::dump::FileSkipReason;
use kubeloupe_formats::text::{Lang, describe_note};
use std::rc::Rc;

fn read(inputs: Inputs) -> Result<Read, String> {
    let mut reading = Reading::new(inputs, 37, Lang::En);
    while !reading.advance(1 << 10)?.done {}
    reading.finish()
}

pub(super) fn opened(sample: Sample) -> Workspace {
    open(Inputs::one(sample.name, sample.json.as_bytes()))
}

pub(super) fn open(inputs: Inputs) -> Workspace {
    prepared(read(inputs).expect("the input is valid").into_session())
}

pub(super) fn prepared(mut session: Workspace) -> Workspace {
    while !session.warm_up(64) {}
    let mut run = session.forecast(&[], Cascade::Background);
    while !run.advance(64) {}
    kubeloupe_core::job::complete(session.set_baseline(&run, &mut Default::default()));
    let findings = session.diagnose(run.clone()).finish();
    session.set_findings(findings);
    session
}

/// A sample, opened.
pub fn opened_sample(sample: Sample) -> Rc<Source> {
    opened(sample).source().clone()
}

pub(super) fn asked(session: &Workspace, sample: Sample) -> ObjectId {
    let (kind, namespace, name) = sample.target;
    session
        .source()
        .catalog
        .find(kind, namespace, name)
        .expect("the sample's question is about one of its objects")
}

pub(super) fn answer(session: &Workspace, thing: ObjectId, cascade: Cascade) -> Outcomes {
    let mut run = ImpactRun::new(session.forecast(&[thing], cascade));
    loop {
        if let Some(answer) = session.advance(&mut run, 64) {
            return answer;
        }
    }
}

pub(super) fn frame(session: &Workspace) -> Frame {
    Frame::new(session.player().unwrap(), &session.source().catalog, None, 1)
}

pub(super) fn perform(session: &mut Workspace, action: &UserAction) -> Result<(), Rejection> {
    let action = session.scenario_action(action)?;
    session.perform(&action)
}

pub(super) fn digest(session: &Workspace) -> u128 {
    session.player().expect("something is watched").world().digest()
}

#[test]
fn the_counts_are_those_of_the_question_alone() {
    let session = opened(Sample::SHOP);
    let web = asked(&session, Sample::SHOP);
    let background = answer(&session, web, Cascade::Background);
    assert_eq!(background.counts.of(Mark::Deleted), 6);
    assert_eq!(background.counts.of(Mark::Orphaned), 0);
    assert_eq!(background.counts.anyway, 1);
    let orphan = answer(&session, web, Cascade::Orphan);
    assert_eq!(
        (orphan.counts.of(Mark::Deleted), orphan.counts.of(Mark::Orphaned)),
        (1, 3)
    );
}

#[test]
fn another_version_has_the_same_objects_under_other_rules() {
    let session = opened(Sample::SHOP);
    let older = session.under(32);
    let (catalog, other) = (&session.source().catalog, &older.source().catalog);
    assert_eq!(catalog.entry_count(), other.entry_count());
    for id in catalog.objects() {
        // What is chosen by its number stays chosen; only the apiVersion that is preferred may be another.
        assert_eq!(catalog.get(id).identity.uid, other.get(id).identity.uid);
        assert_eq!(catalog.get(id).owners.len(), other.get(id).owners.len());
    }
    assert_eq!(older.world().config().minor, 32);
    assert_eq!(older.source().cluster.minor, 32);
}

#[test]
fn rewinding_gives_the_same_state_under_every_schedule() {
    for sample in [Sample::SHOP, Sample::STUCK] {
        let mut session = opened(sample);
        let thing = asked(&session, sample);
        session
            .watch(&[thing], Cascade::Foreground)
            .expect("the request can be made");
        for schedule in [Schedule::Fair, Schedule::Random] {
            let play = |session: &mut Workspace, position: usize| {
                session
                    .play(|player| player.seek(position).expect("the step is there"))
                    .expect("something is watched");
            };
            session.play(|player| player.reschedule().expect("the step is there"));
            play(&mut session, 0);
            let start = digest(&session);
            session.play(|player| while !player.run_ahead(schedule, 64).expect("it runs") {});
            let length = session.player().map_or(0, |player| player.length());
            play(&mut session, length);
            let end = digest(&session);
            assert_ne!(start, end);
            play(&mut session, 0);
            assert_eq!(digest(&session), start);
            play(&mut session, length);
            assert_eq!(digest(&session), end);
        }
    }
}

#[test]
fn a_history_tells_its_times_from_the_question_on() {
    let mut session = opened(Sample::SHOP);
    let web = asked(&session, Sample::SHOP);
    session
        .watch(&[web], Cascade::Foreground)
        .expect("the request can be made");
    session.play(|player| player.seek(0).expect("the start is there"));
    let frame = frame(&session);
    assert_eq!((frame.time.0, frame.position), (0, 0));
    session.play(
        |player| {
            while !player.run_ahead(Schedule::Fair, 64).expect("it runs") {}
        },
    );
    let log = session
        .player()
        .map(|player| player.log().of(web).to_vec())
        .unwrap_or_default();
    assert_eq!(
        log.first().map(|happened| (happened.at.0, happened.position)),
        Some((0, 1))
    );
}

#[test]
fn every_object_is_listed_once_in_every_arrangement() {
    let session = opened(Sample::SHOP);
    let Source { catalog, forest, .. } = &**session.source();
    let everything = |_: ObjectId| true;
    for grouping in [Grouping::Owners, Grouping::Namespace, Grouping::Kind] {
        let outline = Outline::new(catalog, forest, grouping, &Opened::new(), Some(&everything));
        let mut things: Vec<ObjectId> = outline
            .rows
            .iter()
            .filter_map(|row| match row.id {
                RowId::Object(thing) => Some(thing),
                RowId::Namespace(_) | RowId::Kind(_) => None,
            })
            .collect();
        things.sort_unstable();
        things.dedup();
        assert_eq!(things.len(), catalog.object_count(), "{grouping:?}");
        assert_eq!(outline.matches, catalog.object_count());
    }
}

#[test]
fn a_filter_shows_matches_below_what_leads_to_them() {
    let session = opened(Sample::SHOP);
    let web = asked(&session, Sample::SHOP);
    let answer = Rc::new(answer(&session, web, Cascade::Foreground));
    let Source { catalog, forest, .. } = &**session.source();
    let rows = |text: &str| {
        let filter = Filter::parse(text);
        let accepts = |thing: ObjectId| filter.accepts(catalog, Some(&answer), thing);
        let outline = Outline::new(catalog, forest, Grouping::Owners, &Opened::new(), Some(&accepts));
        (outline.matches, outline.rows.len())
    };
    // Three pods below a ReplicaSet, a Deployment and a namespace.
    assert_eq!(rows("kind:pod fate:deleted"), (3, 6));
    assert_eq!(rows("k:po ns:shop fate:del"), (3, 6));
    assert_eq!(rows("no-such-name"), (0, 0));
}

#[test]
fn folded_rows_hide_what_is_below_them() {
    let session = opened(Sample::SHOP);
    let Source { catalog, forest, .. } = &**session.source();
    let closed = Outline::new(catalog, forest, Grouping::Owners, &Opened::new(), None);
    assert!(
        closed
            .rows
            .iter()
            .all(|row| row.depth == 0 && row.open == Some(false))
    );
    assert_eq!(
        closed.rows.iter().map(|row| row.below as usize).sum::<usize>(),
        catalog.object_count()
    );
}

#[test]
fn a_broken_file_is_told_with_its_name() {
    let error = read(Inputs::one("broken.json", b"{".as_slice()))
        .err()
        .expect("it cannot be read");
    assert!(error.starts_with("broken.json cannot be opened."), "{error}");
}

#[test]
fn of_several_files_the_broken_ones_are_left_out_and_told() {
    let input = |name: &str, text: &'static str| Input {
        found: true,
        ..Input::new(name, text.as_bytes())
    };
    let good = r#"{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"n"}}"#;
    let session = read(Inputs {
        files: vec![input("dump/a.json", good), input("dump/b.json", "{")],
        passed_over: vec![("dump/pods.log".to_owned(), FileSkipReason::Name)],
        ..Inputs::default()
    })
    .expect("one of them can be read")
    .into_session();
    let source = session.source();
    assert_eq!((source.name.as_str(), source.catalog.object_count()), ("dump", 1));
    let told: Vec<String> = source
        .notes
        .iter()
        .map(|note| describe_note(note, &source.cluster, Lang::En))
        .collect();
    assert!(told.iter().any(|note| note.contains("dump/b.json")), "{told:?}");
    assert!(told.iter().any(|note| note.contains("dump/pods.log")), "{told:?}");
    let nothing = read(Inputs {
        files: vec![input("a.json", "{"), input("b.json", "[]")],
        passed_over: Vec::new(),
        ..Inputs::default()
    });
    let error = nothing.err().expect("nothing is left");
    assert!(error.contains("a.json +1") && error.contains("a.json"), "{error}");
}

#[test]
fn what_is_stuck_is_found_and_a_fix_frees_it() {
    let mut session = opened(Sample::STUCK);
    let diagnosed = session.diagnosed().expect("it was looked for").clone();
    assert!(diagnosed.is_anything_stuck());
    let catalog = &session.source().catalog;
    let held = catalog
        .find("ConfigMap", "team-x", "held")
        .expect("the sample has it");
    let &number = diagnosed.of(held).first().expect("it is stuck");
    let finding = &diagnosed.list()[number];
    assert!(finding.causes().count() > 0);
    let fix = finding.fixes.first().expect("there is a way").clone();
    session.apply(&fix).expect("it can be applied");
    session
        .play(|player| while !player.run_ahead(Schedule::Fair, 64).unwrap() {})
        .expect("a history is watched");
    let end = session.player().expect("a history is watched").length();
    session
        .play(|player| player.seek(end))
        .expect("a history")
        .expect("the end is known");
    assert_eq!(session.live(held), Live::Gone);
    // Nothing else of a healthy cluster is called stuck.
    assert!(
        !opened(Sample::SHOP)
            .diagnosed()
            .expect("it was looked for")
            .is_anything_stuck()
    );
}

/// Goes the way of a link in a session of its own, and returns that.
pub(super) fn followed(shared: &SharedCluster) -> Workspace {
    let fragment = link(shared).expect("it fits into a link");
    let read_back = read_link(&fragment).expect("it is a link").expect("it is whole");
    assert_eq!(&read_back, shared);
    let mut session = read(Inputs::of_shared(&read_back))
        .expect("the link's objects can be read")
        .into_session();
    while !session.warm_up(64) {}
    let mut run = session.forecast(&[], Cascade::Background);
    while !run.advance(64) {}
    kubeloupe_core::job::complete(session.set_baseline(&run, &mut Default::default()));
    let findings = session.diagnose(run.clone()).finish();
    session.set_findings(findings);
    let place = &read_back.place;
    let asked = session.asked_in(&read_back);
    session
        .watch(if place.deletes { &asked } else { &[] }, place.cascade)
        .expect("it can be watched");
    for (at, step) in &place.chosen {
        let at = *at;
        session.play(|player| {
            while player.length() < at && !player.run_ahead(place.schedule, 1).expect("it goes on") {}
            player.seek(at).expect("the step is there");
        });
        session.replay(at, step).expect("the candidate is there");
    }
    let step = place.step.expect("something was watched");
    session.play(|player| {
        while !player.run_ahead(place.schedule, 64).expect("it goes on") {}
        player.seek(step).expect("the step is there");
    });
    session
}

#[test]
fn a_link_leads_to_the_same_step_even_on_a_branch() {
    let mut session = opened(Sample::SHOP);
    let thing = asked(&session, Sample::SHOP);
    session
        .watch(&[thing], Cascade::Foreground)
        .expect("it can be watched");
    session.play(|player| {
        while !player.run_ahead(Schedule::Fair, 64).expect("it goes on") {}
        player.seek(25).expect("there are so many");
        // A fault, which no schedule would choose, begins a branch.
        let fault = player.choices().pop().expect("there is always the restart");
        player.act(&fault).expect("it is possible");
        while !player.run_ahead(Schedule::Fair, 64).expect("it goes on") {}
        player.seek(40).expect("there are so many");
    });
    let shared = session
        .shared(&[thing], Cascade::Foreground, Schedule::Fair)
        .expect("it fits into a link");
    assert_eq!((shared.place.step, shared.place.chosen.len()), (Some(40), 1));
    assert_eq!(digest(&followed(&shared)), digest(&session));
}

#[test]
fn a_link_tells_a_fix_of_a_stuck_cluster() {
    let mut session = opened(Sample::STUCK);
    let diagnosed = session.diagnosed().cloned().expect("it was diagnosed");
    let fix = diagnosed
        .list()
        .iter()
        .find_map(|finding| finding.fixes.first())
        .expect("something can be put right");
    session.apply(fix).expect("it can be applied");
    session.play(|player| {
        while !player.run_ahead(Schedule::Fair, 64).expect("it goes on") {}
        player.seek(usize::MAX).expect("it ends");
    });
    let shared = session
        .shared(
            &[asked(&session, Sample::STUCK)],
            Cascade::Background,
            Schedule::Fair,
        )
        .expect("it fits into a link");
    assert!(!shared.place.chosen.is_empty());
    assert_eq!(digest(&followed(&shared)), digest(&session));
}

#[test]
fn a_trace_ends_where_the_player_stands() {
    let mut session = opened(Sample::SHOP);
    let thing = asked(&session, Sample::SHOP);
    session
        .watch(&[thing], Cascade::Orphan)
        .expect("it can be watched");
    session.play(|player| {
        while !player.run_ahead(Schedule::Fair, 64).expect("it goes on") {}
        player.seek(9).expect("there are so many");
        let trace = player.trace(100);
        assert_eq!(trace.len(), 9);
        assert_eq!(trace.last().map(|step| step.step), Some(8));
        assert_eq!(
            trace.last().map(|step| step.at.clone()),
            Some(player.now().to_string())
        );
        assert_eq!(player.trace(3).len(), 3);
        assert!(trace.iter().all(|step| !step.effects.is_empty()));
    });
}

#[test]
fn a_picture_in_mermaid_has_every_thing_and_reference() {
    let session = opened(Sample::SHOP);
    let thing = asked(&session, Sample::SHOP);
    let answer = answer(&session, thing, Cascade::Foreground);
    let source = session.source();
    let graph = crate::graph::Graph::new(source, &[thing], &crate::graph::Expansion::Automatic, None);
    let text = mermaid(source, &[thing], Some(&answer));
    assert!(text.starts_with("flowchart BT\n"));
    assert_eq!(
        text.matches("==>").count() + text.matches("-->").count(),
        graph.edges.len()
    );
    assert!(text.contains("[\"✕ Deployment web\"]"), "{text}");
    assert!(text.contains("classDef deleted "), "{text}");
}

#[test]
fn the_page_says_what_the_command_line_says() {
    use kubeloupe_core::sim::Config;
    use kubeloupe_formats::Source as File;
    use kubeloupe_formats::diagnosis::Findings;
    use kubeloupe_formats::dump::{Options, read_dump};
    use kubeloupe_formats::forecast::{Forecaster, built_in, impact_json};
    let dumps = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/dumps/");
    for (name, questions) in [
        (
            "stuck-cluster/everything.json",
            ["Namespace  data", "Namespace  team-x"],
        ),
        (
            "shop-cluster/everything.json",
            ["Namespace  shop", "Deployment shop web"],
        ),
    ] {
        let bytes = std::fs::read(format!("{dumps}{name}")).expect("the dump is readable");
        let file = File { name, bytes: &bytes };
        let mut cluster = built_in(37);
        let dump = read_dump(&[file], &mut cluster, &Options::default()).expect("it can be read");
        let forecaster = Forecaster::of_dump(
            cluster,
            dump,
            Config::for_snapshot(kubeloupe_core::controllers::ControllerSet::all()),
        );
        let mut session = read(Inputs::one(name, bytes.clone()))
            .expect("it can be read")
            .into_session();
        while !session.warm_up(64) {}
        let mut run = session.forecast(&[], Cascade::Background);
        while !run.advance(64) {}
        kubeloupe_core::job::complete(session.set_baseline(&run, &mut Default::default()));
        let findings = session.diagnose(run.clone()).finish();
        session.set_findings(findings);
        let config = session.world().config();
        assert_eq!(config, forecaster.world().config(), "{name}");
        let told = Findings::new(&forecaster).text(Lang::En);
        let shown = session.diagnosed().expect("it was looked for");
        assert_eq!(shown.findings.text(Lang::En), told, "{name}");
        for question in questions {
            let words: Vec<&str> = question.split(' ').collect();
            let [kind, namespace, object] = words[..] else {
                panic!("{question}");
            };
            let thing = session
                .source()
                .catalog
                .find(kind, namespace, object)
                .expect(question);
            let target = format!(
                "{kind}/{}{object}",
                if namespace.is_empty() {
                    String::new()
                } else {
                    format!("{namespace}/")
                }
            );
            for cascade in [Cascade::Background, Cascade::Foreground] {
                let answer = answer(&session, thing, cascade);
                let expected = kubeloupe_formats::forecast::DeletionAnalysis::new(
                    &forecaster,
                    std::slice::from_ref(&target),
                    None,
                    &[cascade],
                )
                .expect(question);
                assert_eq!(
                    impact_json(&answer.impact),
                    impact_json(&expected.impacts()[0]),
                    "{name}: {question}"
                );
            }
        }
    }
}

#[test]
fn different_objects_with_one_uid_are_different_things() {
    let text = r#"{"kind":"List","apiVersion":"v1","items":[
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"a","name":"x","uid":"one"}},
        {"apiVersion":"v1","kind":"Secret","metadata":{"namespace":"a","name":"x","uid":"one"}},
        {"apiVersion":"v1","kind":"Secret","metadata":{"namespace":"b","name":"y","uid":"one"}},
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"namespace":"b","name":"z","uid":"two","ownerReferences":[
            {"apiVersion":"v1","kind":"Secret","name":"y","uid":"one"},{"apiVersion":"v1","kind":"Secret","name":"no","uid":"three"}]}}
    ]}"#;
    let session = read(Inputs::one("a.json", text.as_bytes()))
        .expect("it can be read")
        .into_session();
    let catalog = &session.source().catalog;
    // The other entries are one absent owner and two implied Namespaces.
    assert_eq!((catalog.object_count(), catalog.entry_count()), (4, 7));
    for id in catalog.objects() {
        let entry = catalog.get(id);
        assert_eq!(catalog.by_identity(&entry.identity), Some(id));
        assert_eq!(
            entry
                .object
                .as_deref()
                .and_then(|object| catalog.of_object(object)),
            Some(id)
        );
    }
    let dependent = catalog.find("ConfigMap", "b", "z").expect("it is there");
    let owners: Vec<_> = catalog
        .get(dependent)
        .owners
        .iter()
        .map(|link| link.owner)
        .collect();
    assert_eq!(catalog.find("Secret", "b", "y"), Some(owners[0]));
    assert!(catalog.is_absent(owners[1]));
    assert_eq!(catalog.get(owners[0]).dependents, [dependent]);
}
