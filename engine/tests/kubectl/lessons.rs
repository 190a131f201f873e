//! Every command that a built-in lesson shows works at the prompt.
//!
//! The `kubectl` lines of options and the solutions of challenges are not run here, because
//! `built_in_lessons_agree_with_the_simulation` runs them.

use super::{Shell, read};
use crate::challenge_fairness::built_in_challenges;
use crate::common::{sample, source};
use crate::lesson_challenges::{play, start_exercise};
use crate::lesson_scenes::{array_items, read_script};
use kubeloupe_core::object::{Object, ObjectMeta};
use kubeloupe_core::sim::Effect;
use kubeloupe_engine::kubectl::internal::{Environment, ManifestFile, default_namespace, reply};
use kubeloupe_engine::kubectl::{Context, run};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::RunOptions;
use kubeloupe_formats::scenario::internal::{ScenarioRun, read_tree};
use kubeloupe_formats::wire::metadata;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;

fn lesson_text(name: &str) -> String {
    let mut lessons = lessons().into_iter();
    lessons
        .find(|(file_name, _)| file_name.ends_with(&format!("-{name}.yaml")))
        .unwrap()
        .1
}

/// The name and text of each file.
fn lessons() -> Vec<(String, String)> {
    let entries = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/lessons")).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    paths
        .map(|path| (path.display().to_string(), fs::read_to_string(path).unwrap()))
        .collect()
}

fn descendants(value: &Value) -> Vec<&Value> {
    let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
    let children = fields.chain(array_items(value));
    [value]
        .into_iter()
        .chain(children.flat_map(descendants))
        .collect()
}

/// Captions, hints and explanations can name a command without its arguments, so it only has to be supported.
#[test]
fn commands_in_texts_are_supported() {
    let (shell, mut count) = (Shell::new(), 0);
    for (name, text) in lessons() {
        let tree = read_tree(source(&text), Limits::default()).unwrap();
        for text in descendants(&tree["lesson"]).into_iter().filter_map(Value::as_str) {
            let code_spans = text.split('`').skip(1).step_by(2);
            for command in code_spans
                .chain([text])
                .filter(|code| code.is_ascii() && code.starts_with("kubectl "))
            {
                // A sentence can also start with "kubectl".
                if command.ends_with(['.', '?']) {
                    continue;
                }
                let notes = run(shell.context(), command).notes.concat();
                assert!(
                    !["is not supported", "is unknown", "no command"]
                        .iter()
                        .any(|refusal| notes.contains(refusal)),
                    "{name}: {command}"
                );
                count += 1;
            }
        }
    }
    assert!(count > 50, "{count}");
}

/// An option can show a `command` but perform `actions`. Both must have the same outcome.
#[test]
fn commands_of_options_do_what_their_actions_do() {
    let mut count = 0;
    for (name, text) in lessons() {
        let tree = read_tree(source(&text), Limits::default()).unwrap();
        let mut options = descendants(&tree["lesson"]["steps"]);
        options.retain(|option| {
            option["command"]
                .as_str()
                .is_some_and(|command| command.starts_with("kubectl "))
        });
        if options.is_empty() {
            continue;
        }
        let script = read_script(&text);
        for option in options {
            let command = option["command"].as_str().unwrap();
            let actions = Vec::from_iter(array_items(&option["actions"]).cloned());
            if !actions.is_empty() {
                compare(&script, command, &actions, &name);
            }
            // The command of an option without actions stands for the action of each variant.
            for (index, variant) in array_items(&tree["lesson"]["variants"])
                .enumerate()
                .filter(|_| actions.is_empty())
            {
                let scenario: Value = script.scenario(0, index).parse().unwrap();
                let command = command.replace("POLICY", variant["name"].as_str().unwrap());
                compare(&script, &command, scenario["actions"].as_array().unwrap(), &name);
            }
            count += 1;
        }
    }
    assert!(count > 5, "{count}");
}

/// Runs `command` in place of `actions`, in the state in which the lesson performs them.
fn compare(script: &Script, command: &str, actions: &[Value], lesson: &str) {
    let files = Vec::from_iter(ManifestFile::of_command(command, actions));
    let [mut typed, mut authored] = state_before(script, &actions[0])
        .map(|shell| [shell.clone(), shell])
        .unwrap();
    let namespace = &default_namespace(&typed.world);
    let outcome = reply(
        Context {
            namespace,
            ..typed.context()
        },
        Environment::with_files(&files),
        command,
    )
    .outcome;
    let perform = |shell: &mut Shell, actions: &[Value]| {
        let mut is_refused = false;
        for action in actions {
            let action = shell.parse_action(action);
            let effects = shell.world.apply(&action).unwrap().effects;
            is_refused |= effects
                .iter()
                .any(|effect| matches!(effect, Effect::Call(call) if !call.response.is_success()));
        }
        shell.run_until_idle();
        let names = &shell.world.cluster().names;
        let objects = shell.world.api().objects().map(|object| {
            (
                object.kind,
                names.text(object.meta.name).to_owned(),
                object.meta.is_deleting(),
                object.meta.owner_references.len(),
            )
        });
        (is_refused, BTreeSet::from_iter(objects))
    };
    let (is_refused, expected) = perform(&mut authored, actions);
    let is_refused_by_server = outcome.failed && outcome.notes.is_empty();
    assert!(
        if is_refused {
            is_refused_by_server
        } else {
            !outcome.actions.is_empty()
        },
        "{lesson}: {command}: {outcome:?}"
    );
    assert_eq!(
        perform(&mut typed, &outcome.actions).1,
        expected,
        "{lesson}: {command}"
    );
}

fn state_before(script: &Script, action: &Value) -> Option<Shell> {
    let verb = |action: &Value| {
        let mut fields = action.as_object().unwrap().clone();
        fields.remove("at");
        fields
    };
    let mut scenarios = (0..100).flat_map(|scene| (0..3).map(move |variant| script.scenario(scene, variant)));
    scenarios.find_map(|text| {
        let mut file: Value = text.parse().unwrap();
        let actions = file["actions"].as_array_mut()?;
        let index = actions.iter().position(|other| verb(other) == verb(action))?;
        let time = actions.drain(index..).next()?.get("at").cloned();
        file["until"] = time.unwrap_or(json!("0s"));
        let scenario = read(&file, &[]);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        run.advance(u64::MAX);
        let (world, epoch) = (run.world().clone(), scenario.epoch);
        Some(Shell {
            world,
            epoch,
            namespace: "",
        })
    })
}

#[test]
fn events_explain_the_invalid_reference_in_its_challenge() {
    let mut exercise = start_exercise(&lesson_text("invalid-references"));
    let turn = play(
        &mut exercise,
        &["kubectl get events -A --field-selector reason=OwnerRefInvalidNamespace"],
    );
    let output = turn["output"]["text"].as_str().unwrap();
    let row = output.lines().nth(1).unwrap_or_default();
    assert!(
        row.starts_with("default ") && row.contains("clusterrole/reader"),
        "{output}"
    );
}

/// A sample of the moves in the menus of each challenge, at its start.
#[test]
fn typed_command_of_a_move_reaches_the_same_state() {
    let (mut count, mut differences) = (0, Vec::new());
    for (name, text) in lessons() {
        let has_prompt = |tree: Value| {
            tree["lesson"]["challenge"]
                .as_object()
                .is_some_and(|fields| fields.get("kubectl") != Some(&json!(false)))
        };
        if !has_prompt(read_tree(source(&text), Limits::default()).unwrap()) {
            continue;
        }
        let mut exercise = start_exercise(&text);
        let turn: Value = exercise.view(None).parse().unwrap();
        let moves = Vec::from_iter(array_items(&turn["moves"]).filter_map(|offered| {
            let (id, command) = (
                offered["id"].as_str().unwrap(),
                offered["command"].as_str().unwrap_or_default(),
            );
            // The id of a generic move is its command.
            (id != command && command.starts_with("kubectl ")).then_some((id, command))
        }));
        count += moves.len();
        for (id, command) in sample(moves, 4) {
            let [chosen, typed] = [id, command].map(|input| {
                exercise.reset();
                input.lines().for_each(|line| drop(exercise.play(line)));
                let mut run = ScenarioRun::owned(
                    ScenarioFile::new("", exercise.scenario()).read().unwrap(),
                    RunOptions::default(),
                );
                run.advance(u64::MAX);
                let (cluster, objects) = (run.world().cluster(), run.world().api().objects());
                let describe = |object: &Object| {
                    let meta = ObjectMeta {
                        resource_version: 0,
                        ..object.meta.clone()
                    };
                    metadata(&cluster.names, &meta, |_| Value::Null).to_string()
                };
                BTreeSet::from_iter(objects.map(|object| describe(object)))
            });
            let differing = Vec::from_iter(chosen.symmetric_difference(&typed));
            differences.extend((!differing.is_empty()).then(|| format!("{name}: {command}: {differing:?}")));
        }
    }
    assert!(
        differences.is_empty() && count > 10,
        "{count} moves: {differences:#?}"
    );
}

#[test]
fn challenges_accept_changes_of_the_fields_that_they_are_about() {
    let checkout = include_str!("../../../content/incidents/301-checkout.yaml").to_owned();
    for (text, command) in [
        (
            checkout,
            r#"patch deploy checkout -p '{"spec":{"template":{"spec":{"tolerations":null}}}}'"#,
        ),
        (
            lesson_text("cleanup"),
            r#"patch job import -p '{"spec":{"ttlSecondsAfterFinished":0}}'"#,
        ),
        (
            lesson_text("cleanup"),
            r#"patch cronjob backup -p '{"spec":{"failedJobsHistoryLimit":2}}'"#,
        ),
        (
            lesson_text("deletion-expectations"),
            "annotate pod web-b controller.kubernetes.io/pod-deletion-cost=-1",
        ),
    ] {
        let output = &play(&mut start_exercise(&text), &[&format!("kubectl {command}")])["output"];
        let text = output["text"].as_str().unwrap();
        assert!(
            text.ends_with(" patched") || text.ends_with(" annotated"),
            "{command}: {output}"
        );
        assert!(
            !output.to_string().contains("no controller"),
            "{command}: {output}"
        );
    }
}

#[test]
fn no_table_prints_null() {
    let kinds = "all,cm,secrets,pvc,pv,ns,nodes,pdb,ep,endpointslices,sa,events";
    for (name, text, challenge) in sample(built_in_challenges(), 8) {
        if challenge["kubectl"] != false && challenge["settings"].is_null() {
            let turn = play(
                &mut start_exercise(&text),
                &[&format!("kubectl get {kinds} -A -o wide")],
            );
            let output = turn["output"]["text"].as_str().unwrap();
            assert!(
                output.contains("NAME") && !output.contains("null"),
                "{name}:\n{output}"
            );
        }
    }
    let turn = play(
        &mut start_exercise(&lesson_text("owners")),
        &["kubectl get services"],
    );
    assert!(
        turn["output"]["text"].as_str().unwrap().contains("ClusterIP"),
        "{}",
        turn["output"]
    );
}
