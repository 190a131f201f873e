//! The listings: every line can run, and each shows what its step has really done.

use crate::common::{run_to_end, source};
use crate::lesson_scenes::{array_items, compile};
use kubeloupe_core::apiserver::{Change, Reason, Verb};
use kubeloupe_core::sim::internal::{LineValue, Random};
use kubeloupe_core::sim::{
    Action, Actor, Decision, Effect, InjectedError, NodeEffect, ReferenceClass, WorkloadEffectKind,
};
use kubeloupe_engine::Run;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::code::{
    CodeView, LISTINGS, LineMove, Progress, Trace, TracedLine, idle_collector,
};
use kubeloupe_engine::lenses::events::http_method;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::rule;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const LENSES: [Lens; 3] = [Lens::Deletion, Lens::Nodes, Lens::Expectations];

fn play(file: ScenarioFile) -> Run<()> {
    run_to_end(Run::from_scenario(file.read().unwrap().into(), ()))
}

fn play_text(text: &str) -> Run<()> {
    play(ScenarioFile::new("a.yaml", text))
}

/// The traces of all steps, each with its position.
fn traces(run: &mut Run<()>, lens: Lens) -> Vec<(usize, Trace)> {
    let mut all = Vec::new();
    run.find_trace(1..=run.length(), lens, |trace| {
        all.push((trace.visits.last().unwrap().position, trace.clone()));
        false
    });
    all
}

fn pick<T: Clone>(random: &mut Random, choices: &[T]) -> T {
    choices[random.below(choices.len())].clone()
}

/// Objects with random owners, some of which are missing or wrong, and random requests for them.
fn random_deletions(random: &mut Random) -> Value {
    let kinds = Vec::from_iter((0..6).map(|_| pick(random, &["ConfigMap", "Secret", "Pod"])));
    let target =
        |index: usize| json!({ "kind": kinds[index], "namespace": "shop", "name": format!("o{index}") });
    let objects = Vec::from_iter((0..6).map(|index| {
        let owners = BTreeSet::from_iter((0..pick(random, &[0, 1, 1, 2])).map(|_| random.below(7)));
        let owners = Vec::from_iter(owners.into_iter().map(|owner| {
            let kind = kinds.get(owner).copied().unwrap_or_else(|| pick(random, &["ConfigMap", "Secret", "Ghost"]));
            json!({
                "apiVersion": "v1", "kind": kind, "name": format!("o{owner}"), "uid": format!("o{owner}"),
                "blockOwnerDeletion": random.below(3) > 0,
            })
        }));
        let mut object = json!({ "apiVersion": "v1", "kind": kinds[index], "metadata": {
            "name": format!("o{index}"), "namespace": "shop", "uid": format!("o{index}"), "ownerReferences": owners,
            "finalizers": pick(random, &[json!([]), json!([]), json!([]), json!(["example.com/hold"])]),
        } });
        if kinds[index] == "Pod" {
            object["spec"] = json!({ "nodeName": "node-1" });
        }
        object
    }));
    let mut at = 0;
    let actions = Vec::from_iter((0..6).map(|_| {
        at += random.below(1_500);
        let mut request = target(random.below(6));
        let (verb, fields) = match random.below(8) {
            0 => (
                "patch",
                json!({ "type": "merge", "metadata": { "finalizers": null } }),
            ),
            1 | 2 => (
                "patch",
                json!({ "type": "merge", "metadata": { "labels": { "at": format!("t{at}") } } }),
            ),
            3 => return json!({ "at": format!("{at}ms"), "fault": { "restartControllers": {} } }),
            _ => (
                "delete",
                json!({ "propagationPolicy": pick(random, &["Background", "Foreground", "Orphan"]) }),
            ),
        };
        request
            .as_object_mut()
            .unwrap()
            .extend(fields.as_object().unwrap().clone());
        json!({ "at": format!("{at}ms"), verb: request })
    }));
    json!({ "objects": objects, "actions": actions, "latency": { "api": "700ms" }, "until": "45s", "start": "listed" })
}

/// Three small zones with random faults.
fn random_outages(random: &mut Random) -> Value {
    let mut at = 0;
    let actions = Vec::from_iter((0..4).map(|_| {
        at += 1 + random.below(50);
        let zone = pick(random, &["zone-a", "zone-a", "zone-b"]);
        let faults = [
            json!({ "zoneOutage": { "zone": zone } }),
            json!({ "zoneOutage": { "zone": zone, "count": 3 } }),
            json!({ "zoneRecovers": { "zone": zone } }),
            json!({ "kubeletReports": { "zone": zone, "count": 1, "ready": "False" } }),
            json!({ "cacheStalls": { "kind": "Lease" } }),
            json!({ "apiErrors": { "verb": "patch", "kind": "Node" } }),
        ];
        json!({ "at": format!("{at}s"), "fault": pick(random, &faults) })
    }));
    json!({
        "generate": { "zones": 2, "nodesPerZone": 4, "podsPerNode": 1 }, "settle": false, "actions": actions,
        "flags": { "large-cluster-size-threshold": pick(random, &[3, 50]) }, "until": format!("{}s", at + 80),
    })
}

/// A ReplicaSet that is scaled while its controller's watch misbehaves.
fn random_scaling(random: &mut Random) -> Value {
    let mut at = 0;
    let actions = Vec::from_iter((0..6).map(|_| {
        at += pick(random, &[1, 2, 5, 310]);
        let set = json!({ "kind": "ReplicaSet", "namespace": "shop", "name": "web" });
        let mut action = match random.below(9) {
            0 => json!({ "fault": { "lagEvents": { "kind": "Pod", "by": "5s" } } }),
            1 => json!({ "fault": { "loseNextAdd": { "kind": "Pod" } } }),
            2 => json!({ "fault": { "quota": { "namespace": "shop", "pods": 3 } } }),
            3 if at > 300 => json!({ "delete": set }),
            _ => json!({ "scale": { "kind": "ReplicaSet", "namespace": "shop", "name": "web", "replicas": random.below(7) } }),
        };
        action["at"] = format!("{at}s").into();
        action
    }));
    let labels = json!({ "app": "web" });
    json!({
        "objects": [{ "apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": { "name": "web", "namespace": "shop" }, "spec": {
            "replicas": 1, "selector": { "matchLabels": labels },
            "template": { "metadata": { "labels": labels }, "spec": { "containers": [{ "name": "web", "image": "nginx" }] } },
        } }],
        "controllers": ["replicaset"], "actions": actions, "until": format!("{}s", at + 10), "start": "listed",
    })
}

/// A run of a random scenario for a lens, in a random version and order. One request of its workers may fail.
fn random_run(lens: Lens, seed: u64) -> Run<()> {
    let random = &mut Random::new(seed);
    let mut file = match lens {
        Lens::Nodes => random_outages(random),
        Lens::Expectations => random_scaling(random),
        _ => random_deletions(random),
    };
    file["kubeloupe"] = "v2".into();
    file["kubernetes"] = pick(random, &["1.31", "1.35", "1.37", "1.37"]).into();
    file["schedule"] = pick(random, &["fair", "fair", "random"]).into();
    file["stepByRequest"] = (random.below(3) > 0).into();
    file["seed"] = seed.into();
    let reason = pick(
        random,
        &[Reason::InternalError, Reason::NotFound, Reason::Conflict],
    );
    fail_request(play_text(&file.to_string()), |count| random.below(count), reason)
}

/// Lets one request of a run's workers fail. `choose` gets their number, and returns an index.
fn fail_request(mut run: Run<()>, choose: impl FnOnce(usize) -> usize, reason: Reason) -> Run<()> {
    let calls = Vec::from_iter(
        (0..run.length()).filter_map(|position| match *run.action(position)? {
            Action::Call { worker, .. } => Some((position, worker)),
            _ => None,
        }),
    );
    if !calls.is_empty() {
        let (position, worker) = calls[choose(calls.len())];
        let answer = Some(InjectedError { reason });
        run.seek(position).unwrap();
        run.apply_discarding_later_steps(&Action::Call { worker, answer })
            .unwrap();
    }
    run_to_end(run)
}

fn random_runs() -> impl Iterator<Item = (Lens, u64, Run<()>)> {
    let seeds = LENSES.into_iter().zip([150, 24, 80]);
    seeds.flat_map(|(lens, count)| (0..count).map(move |seed| (lens, seed, random_run(lens, seed))))
}

#[test]
fn every_line_of_every_listing_is_reached() {
    let examples = [
        "namespace",
        "virtual-identity",
        "new-kind",
        "expiry",
        "scale-down",
    ]
    .map(|name| Example::find(name).unwrap());
    let examples = examples
        .into_iter()
        .map(|example| (example.lens, play(example.file())));
    let outage = r#"{ kubeloupe: v2, settle: false, until: 3m, generate: { zones: 2, nodesPerZone: 2, podsPerNode: 0 }, actions: [
        { at: 1s, fault: { zoneOutage: { zone: zone-a } } }, { at: 20s, fault: { zoneOutage: { zone: zone-b } } },
        { at: 2m, fault: { zoneRecovers: { zone: zone-a } } } ] }"#;
    // The dependent disappears between the worker's GET and its DELETE.
    let race = format!("{}\nstepByRequest: true", SHARED.replace(" owner=Secret/api", ""));
    let race = fail_request(play_text(&race), |count| count - 1, Reason::NotFound);
    let runs = random_runs().map(|(lens, _, run)| (lens, run));
    let mut unreached = BTreeSet::from_iter(
        LISTINGS
            .iter()
            .flat_map(|listing| listing.lines)
            .map(|line| line.0),
    );
    for (lens, mut run) in examples
        .chain([(Lens::Nodes, play_text(outage)), (Lens::Deletion, race)])
        .chain(runs)
    {
        for (_, trace) in traces(&mut run, lens) {
            // Only a line that is new, or that follows one without a report of its own, can add a bright row.
            let is_new = |index: &usize| unreached.contains(trace.visits[*index].line.id);
            for index in Vec::from_iter((0..trace.visits.len()).filter(is_new)) {
                let rows = trace.view(Some(index), run.world().cluster(), Lang::En).rows;
                for row in rows.iter().filter(|row| row.progress != Progress::NotRun) {
                    unreached.remove(row.id);
                }
            }
        }
    }
    assert_eq!(unreached, BTreeSet::new());
}

/// The line that stands for an effect, if the effect is a decision.
fn line_of_decision(effect: &Effect, is_orphaning: bool) -> Option<&'static [&'static str]> {
    Some(match effect {
        Effect::Classified { class, .. } => match class {
            ReferenceClass::Solid => &["item-solid"],
            ReferenceClass::Dangling => &["item-dangling"],
            ReferenceClass::Waiting => &["item-waiting"],
        },
        Effect::Decided { decision, .. } => match decision {
            Decision::Keep | Decision::StripReferences { .. } => &["item-keep"],
            Decision::Delete(_) => &["item-delete", "item-delete-foreground"],
            Decision::Unblock => &["item-unblock"],
            Decision::RemoveFinalizer(_) if is_orphaning => &["orphan-finalize"],
            Decision::RemoveFinalizer(_) => &["dependents-finalize"],
            Decision::WaitForDependents { .. } => &["dependents-queue"],
            Decision::NoOwners => &["item-unowned"],
            Decision::OrphanDependents { .. } => &["orphan-dependents"],
            Decision::UnmappedKind { .. } | Decision::ScopeMismatch { .. } => &["item-get-owner"],
            Decision::Unreadable => &["item-get"],
            Decision::RetryWithUidOnly => &["item-conflict"],
            Decision::Namespace(_) => return None,
        },
        Effect::CacheHit { .. } => &["item-cached"],
        Effect::NodeAdded { .. } => &["graph-insert"],
        Effect::NodeRemoved { .. } => &["graph-remove"],
        Effect::Nodes { effect, .. } => match effect {
            NodeEffect::Queued { .. } => &["monitor-queue"],
            NodeEffect::ReadyWritten { .. } => &["monitor-unknown"],
            NodeEffect::LeaseRecorded { .. } => &["monitor-stale"],
            NodeEffect::MasterDisruptionEntered => &["disruption-untaint"],
            NodeEffect::MasterDisruptionLeft => &["disruption-restart"],
            _ => return None,
        },
        Effect::Workload(effect) => match effect.what {
            WorkloadEffectKind::ExpectsCreations(_) => &["manage-expect-add"],
            WorkloadEffectKind::ExpectsDeletions(_) => &["manage-expect-del"],
            WorkloadEffectKind::Batch { .. } => &["manage-batch"],
            WorkloadEffectKind::Skipped { .. } => &["manage-skipped"],
            WorkloadEffectKind::DeletionFailed { .. } => &["manage-undeleted"],
            _ => return None,
        },
        _ => return None,
    })
}

/// Checks the values that a line shows against one of its effects.
fn check_values(trace: &Trace, index: usize, effect: &Effect, view: &CodeView) {
    let visit = &trace.visits[index];
    let row = view
        .rows
        .iter()
        .find(|row| row.progress == Progress::Current)
        .unwrap();
    let latest = |id: &str| {
        &trace.visits[..=index]
            .iter()
            .rfind(|visit| visit.line.id == id)
            .unwrap()
            .line
    };
    match effect {
        Effect::Call(call) if call.by == visit.listing.actor => {
            assert_eq!(visit.line.value, LineValue::Requests, "{row:?}");
            assert!(
                row.value.contains(&call.response.code.to_string()) || row.value.contains("more"),
                "{row:?}"
            );
            // A write can need reads: before a merge patch, and after a conflict.
            let method = http_method(&call.request.verb);
            let names_a_method = ["GET", "PUT", "POST", "PATCH", "DELETE"]
                .iter()
                .any(|name| row.text.contains(name));
            let is_repeat = row.id == "item-conflict";
            assert!(
                row.text.contains(method) || method == "GET" || !names_a_method || is_repeat,
                "{row:?}"
            );
            if let Verb::Delete(options) = &call.request.verb {
                assert!(
                    options
                        .policy
                        .is_none_or(|policy| row.value.contains(&format!("{policy:?}"))),
                    "{row:?}"
                );
            }
        }
        Effect::Written { change, .. }
            if visit.listing.actor == Actor::ApiServer && row.id.ends_with("remove") =>
        {
            assert_eq!(*change, Change::Deleted);
        }
        Effect::Classified { reference, .. } => {
            assert_eq!(
                visit.line.value,
                LineValue::Object {
                    kind: reference.kind,
                    name: reference.name
                }
            );
        }
        Effect::Decided { decision, .. } => match decision {
            Decision::Keep | Decision::StripReferences { .. } => {
                assert_eq!(latest("item-has-solid").answer, Some(true))
            }
            Decision::Delete(_) => assert_eq!(latest("item-has-solid").answer, Some(false)),
            Decision::WaitForDependents { blocking } => {
                assert!(
                    matches!(&latest("dependents-blockers").value, LineValue::List(list) if list.len() == *blocking as usize)
                );
            }
            _ => {}
        },
        Effect::Nodes {
            effect: NodeEffect::ZoneChanged { zone, to, qps, .. },
            ..
        } if row.id != "disruption-stop-all" => {
            assert_eq!(latest("disruption-zone").value, LineValue::Zone(*zone));
            assert_eq!(latest("disruption-partial").value, LineValue::Word(to.text()));
            assert!(visit.line.value == LineValue::Rate(*qps) || to.text().is_empty());
        }
        Effect::Workload(effect) => match effect.what {
            WorkloadEffectKind::Gate { verdict, .. } => {
                assert_eq!(row.id != "sync-waiting", verdict.is_satisfied())
            }
            WorkloadEffectKind::Pods { active, .. } => {
                assert_eq!(visit.line.value, LineValue::Count(active.into()))
            }
            WorkloadEffectKind::ExpectsCreations(count) => {
                assert_eq!(latest("manage-missing").value, LineValue::Count(count.into()));
            }
            WorkloadEffectKind::Batch { size: count, .. }
            | WorkloadEffectKind::Skipped { number: count, .. } => {
                assert_eq!(visit.line.value, LineValue::Count(count.into()));
            }
            _ => {}
        },
        _ => {}
    }
}

#[test]
fn each_marked_request_and_decision_is_the_steps_own() {
    let mut checked_count = 0;
    for (lens, seed, mut run) in random_runs() {
        let end_digest = run.world().digest();
        for (position, trace) in traces(&mut run, lens) {
            run.seek(position).unwrap();
            let own = &trace.visits[trace.first_own..];
            let is_orphaning = trace.visits[0].listing.name == "attemptToOrphanWorker";
            let is_marked = |effect: &&Effect| match effect {
                Effect::Call(call) => {
                    own.iter().any(|visit| visit.listing.actor == call.by)
                        && !(lens == Lens::Nodes && call.request.verb == Verb::Get)
                }
                _ => {
                    line_of_decision(effect, is_orphaning).is_some()
                        && own[0].listing.actor != Actor::ApiServer
                }
            };
            let shown = own.iter().flat_map(|visit| &visit.effects);
            assert!(
                shown.filter(is_marked).eq(run.effects().iter().filter(is_marked)),
                "{lens:?} {seed} {position}"
            );
            for (index, visit) in trace
                .visits
                .iter()
                .enumerate()
                .skip(trace.first_own)
                .filter(|(_, visit)| !visit.effects.is_empty())
            {
                let view = trace.view(Some(index), run.world().cluster(), Lang::En);
                for effect in &visit.effects {
                    if let Some(lines) = line_of_decision(effect, is_orphaning).filter(|_| is_marked(&effect))
                    {
                        assert!(
                            lines.contains(&visit.line.id),
                            "{lens:?} {seed}: {effect:?} at {}",
                            visit.line.id
                        );
                        assert_ne!(visit.line.answer, Some(false));
                    }
                    check_values(&trace, index, effect, &view);
                    checked_count += usize::from(is_marked(&effect));
                }
            }
        }
        run.seek(run.length()).unwrap();
        assert_eq!(run.world().digest(), end_digest);
    }
    println!("{checked_count} requests and decisions");
    assert!(checked_count > 5_000, "{checked_count}");
}

#[test]
fn every_line_has_a_rule_and_a_text_in_each_language() {
    let mut seen = BTreeSet::new();
    for (lens, _, mut run) in random_runs().step_by(3) {
        for (_, trace) in traces(&mut run, lens) {
            for index in (0..trace.visits.len())
                .filter(|&index| seen.insert((trace.visits[index].listing.name, trace.visits[index].line.id)))
            {
                let [english, chinese] =
                    Lang::ALL.map(|lang| trace.view(Some(index), run.world().cluster(), lang));
                assert_ne!(english.about, chinese.about);
                for row in english.rows.iter().chain(&chinese.rows) {
                    assert!(
                        row.text != row.id && rule(row.rule, Lang::En).is_some(),
                        "{row:?}"
                    );
                }
            }
        }
    }
    assert_eq!(
        BTreeSet::from_iter(seen.iter().map(|line| line.0)).len(),
        LISTINGS.len()
    );
}

const SHARED: &str = "kubeloupe: v2
tree: |
  Secret/web
    ConfigMap/shared owner=Secret/api
  Secret/api
actions: [{ at: 1s, delete: { kind: Secret, namespace: default, name: web } }]";

/// The run of [`SHARED`] in a version, and the trace of the attempt for the ConfigMap.
fn shared_attempt(version: &str) -> (Run<()>, Trace) {
    let mut run = play_text(&format!("{SHARED}\nkubernetes: \"{version}\""));
    let is_attempt = |trace: &Trace| trace.visits.iter().any(|visit| visit.line.id == "item-keep");
    let (_, trace) = run
        .find_trace(1..=run.length(), Lens::Deletion, is_attempt)
        .unwrap();
    (run, trace)
}

#[test]
fn a_listing_shows_why_an_object_with_two_owners_stays() {
    let (run, trace) = shared_attempt("1.37");
    let view = trace.view(None, run.world().cluster(), Lang::En);
    let bright = view.rows.iter().filter(|row| row.progress != Progress::NotRun);
    assert_eq!(
        Vec::from_iter(bright.map(|row| format!("{} {}", row.text, row.value))),
        [
            "item = next in attemptToDelete cm/shared",
            "if it is an outdated virtual node: stop no",
            "if it is terminating, not waiting: stop no",
            "GET item 200",
            "if it is gone, or has another UID: no",
            "if it waits for its dependents: no",
            "if it has no owners: stop no",
            "for each owner: secret/web, secret/api",
            "if absentOwnerCache has it: dangling yes, no",
            "else: GET owner 200",
            "dangling: gone, or another UID secret/web",
            "solid: any other owner secret/api",
            "if an owner is solid: yes",
            "keep item; PATCH away non-solid owners 200",
        ]
    );
    let current = view.rows.iter().filter(|row| row.progress == Progress::Current);
    assert_eq!(Vec::from_iter(current.map(|row| row.id)), ["item-keep"]);
}

#[test]
fn an_earlier_line_shows_no_later_value() {
    let (run, trace) = shared_attempt("1.37");
    let index = trace.moved(None, LineMove::Back).unwrap();
    let view = trace.view(Some(index), run.world().cluster(), Lang::En);
    let patch = view.rows.iter().find(|row| row.id == "item-keep").unwrap();
    assert_eq!((patch.progress, &*patch.value), (Progress::NotRun, ""));
    assert_eq!(trace.moved(Some(0), LineMove::Back), None);
    assert_eq!(
        TracedLine {
            trace: trace.into(),
            index
        }
        .caption(run.world().cluster(), Lang::En),
        "attemptToDeleteItem for cm/shared checks “if an owner is solid”, and the answer is yes."
    );
}

#[test]
fn a_listing_has_the_lines_and_the_source_of_its_version() {
    for (version, count) in [("1.33", 0), ("1.34", 1), ("1.36", 2)] {
        let (run, trace) = shared_attempt(version);
        let view = trace.view(None, run.world().cluster(), Lang::En);
        assert_eq!(
            view.rows.iter().filter(|row| row.text.contains(" 40")).count(),
            count
        );
        assert!(view.source_url.ends_with(&format!(
            "/release-{version}/pkg/controller/garbagecollector/garbagecollector.go"
        )));
    }
}

#[test]
fn only_a_step_with_code_has_the_listing_beside_or_below_its_picture() {
    let figure = |option: &str| {
        let text = format!(
            "tree: |\n  Secret/web\n    ConfigMap/page\nsteps:\n  - kubectl: kubectl delete secret web\n    \
             at: removed ConfigMap default/page\n    say: It is gone.{option}"
        );
        compile(&text, "en")
    };
    assert!(!figure("").to_string().contains("attemptToDeleteItem"));
    let file = figure("\n    code: true");
    for (layout, is_beside) in [("wide", true), ("narrow", false)] {
        let sheet = &file[layout];
        let frame = array_items(array_items(&sheet["scenes"]).next_back().unwrap().get(0).unwrap())
            .next_back()
            .unwrap();
        let groups = Vec::from_iter(
            array_items(&frame["groups"]).map(|index| &sheet["groups"][index.as_u64().unwrap() as usize]),
        );
        let labelled = |label: &str| groups.iter().find(|group| group["label"] == label).expect(label);
        assert_eq!(
            labelled("attemptToDeleteItem")["x"].as_f64() > Some(300.0),
            is_beside
        );
        labelled("else: DELETE item Background 200");
    }
}

#[test]
fn the_hash_view_refuses_code() {
    let lesson = include_str!("../../content/lessons/403-template-hash.yaml");
    let lesson = lesson.replacen("      say:", "      code: true\n      say:", 1);
    let error = Script::read(source(&lesson), None).err().unwrap().to_string();
    assert!(error.contains("`code`"), "{error}");
}

#[test]
fn a_generated_step_shows_the_code_that_its_caption_describes() {
    let figure = "tree: |
  Deployment/billing replicas=2
    ConfigMap/rates
steps:
  - { kubectl: kubectl delete deploy billing --cascade=orphan, at: removed Deployment default/billing, say: a }
  - { kubectl: kubectl delete cm rates, code: true }";
    let file = compile(figure, "en").to_string();
    assert!(file.contains("object = the stored object cm/rates"));
}

#[test]
fn a_users_deletion_is_marked_at_the_write() {
    let (_, trace) = traces(&mut play_text(SHARED), Lens::Deletion)
        .into_iter()
        .find(|(_, trace)| trace.visits[0].listing.name == "Delete")
        .unwrap();
    assert!(trace.is_eventful());
    assert_eq!(trace.visits[trace.main_index()].line.id, "delete-remove");
}

#[test]
fn an_idle_collector_shows_the_function_that_runs_next() {
    let mut run = play_text(&SHARED.replace("name: web }", "name: web, propagationPolicy: Orphan }"));
    let waits = BTreeSet::from_iter((0..=run.length()).map(|position| {
        run.seek(position).unwrap();
        let (view, waiting) = idle_collector(run.world(), Lang::En);
        (view.function, waiting)
    }));
    for (function, queue) in [
        ("processGraphChanges", "graphChanges"),
        ("attemptToOrphanWorker", "attemptToOrphan"),
    ] {
        assert!(waits.iter().any(|wait| wait.0 == function));
        assert!(
            waits
                .iter()
                .all(|wait| (wait.0 == function) == wait.1.contains(queue)),
            "{waits:?}"
        );
    }
}
