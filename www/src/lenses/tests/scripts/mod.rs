//! Replays the scripts in `tests/scripts`, which were recorded on a real control plane, in each kind of cluster. Each
//! result must be equal to the recording, or refused, or have a note.

mod random;
mod recording;
mod shell;

use super::*;
use kubeloupe_core::object::Duration;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::internal::read_trees;
use recording::scripts;
use shell::Shell;

fn source(text: &str) -> Source<'_> {
    Source {
        name: "input.yaml",
        bytes: text.as_bytes(),
    }
}

/// Reads a scenario with the objects among which the scripts were recorded, and further manifests.
fn with_objects(mut file: Value, manifests: &str) -> Scenario {
    let text = std::fs::read_to_string(format!("{SCRIPTS}/cluster.yaml")).unwrap() + "---\n" + manifests;
    let objects = read_trees(source(&text), Default::default()).unwrap();
    file["objects"] = objects.into_iter().filter(Value::is_object).collect();
    file["kubernetes"] = "1.34".into();
    ScenarioSource::of_value(&file).read(Lang::En).unwrap()
}

fn drawing(manifests: &str) -> Scenario {
    let mut file = Setup::new(Start::blank(String::new(), 34))
        .applied_file()
        .unwrap();
    file.as_object_mut().unwrap().remove("zones");
    file["steps"] = json!([]);
    with_objects(file, manifests)
}

fn challenge() -> Scenario {
    let lesson = Script::read(
        source(include_str!("../../../../../content/lessons/102-owners.yaml")),
        None,
    )
    .unwrap();
    let text = lesson
        .exercise("en", serde_json::from_value(json!({ "width": 800 })).unwrap())
        .unwrap()
        .unwrap()
        .scenario();
    with_objects(
        read_trees(source(&text), Default::default()).unwrap().remove(0),
        "",
    )
}

/// The cluster that a lens simulates for the dump of a script. The error is the message with which the lens refuses it.
fn dump(name: &str, lens: Lens) -> Result<Shell, String> {
    let inputs = Inputs::one(
        "dump.json.gz",
        std::fs::read(format!("{SCRIPTS}/{name}.json.gz")).unwrap(),
    );
    let setup = Setup {
        minor: Some(34),
        ..Setup::new(Start::Observed(read_state(inputs).into()))
    };
    let editor = Editor::new(Document::new(setup));
    Ok(match lens {
        Lens::Deletion => {
            let mut lens = Opened::of_editor(editor);
            lens.act(Operation::Wait);
            let scenario = lens.run().unwrap().scenario().unwrap();
            Shell::new(Scenario::clone(scenario), lens.world().clone())
        }
        Lens::Nodes => {
            let request = NodesState::of_editor(editor).request(0).unwrap();
            Shell::new(
                request.loaded.scenario.clone(),
                request.world_at(Default::default(), &mut None).unwrap(),
            )
        }
        _ => {
            // This lens opens a cluster without a ReplicaSet only if an action creates one. That action is not performed.
            let mut document = editor.document().clone();
            document.act(
                editor.moment,
                Operation::Requests(vec![json!({ "create": { "kind": "ReplicaSet" } })]),
            );
            let mut open = nodes::loaded(&editor);
            open.document = document.into();
            Shell::start(&expectations::ComparedScenario::new(&open, Lang::En)?.scenario)
        }
    })
}

/// The result of each script that starts from an empty cluster.
fn results(shell: &Shell) -> Vec<(String, (&'static str, String))> {
    let (all, empty) = (
        ["", "faults/", "tutorials/", "manifests/"]
            .into_iter()
            .flat_map(scripts),
        shell.objects(),
    );
    all.map(|script| (script.name.clone(), shell.clone().judge(&script, &empty)))
        .collect()
}

/// Compares results with a file in `tests/scripts/results`, which lists those that are not equal without a note.
fn check(file: &str, results: &[(String, (&'static str, String))]) {
    let [equal, refused, noted] = ["equal", "refused", "noted"]
        .map(|class| results.iter().filter(|result| result.1.0 == class).count());
    let mut table = format!(
        "# Results\n\nOf {} scripts, {equal} are equal, {refused} refused and {noted} noted. `cargo xtask bless` writes this table. \
         Check that each note names its script's difference.\n\n| Script | Result | Note |\n|---|---|---|\n",
        results.len()
    );
    for (name, (class, detail)) in results.iter().filter(|result| !result.1.1.is_empty()) {
        table += &format!("| {name} | {class} | {detail} |\n");
    }
    assert_eq!(equal + refused + noted, results.len(), "{table}");
    expect_test::expect_file![format!("{SCRIPTS}/results/{file}.md")].assert_eq(&table);
}

#[test]
fn drawings_and_challenges_give_the_same_results() {
    let drawn = results(&Shell::start(&drawing("")));
    check("drawing", &drawn);
    assert_eq!(results(&Shell::start(&challenge())), drawn);
}

#[test]
fn a_listed_cluster_runs_under_the_same_rules() {
    let namespace = "{ apiVersion: v1, kind: Namespace, metadata: { name: default } }";
    let scenario = with_objects(json!({ "kubeloupe": "v2", "start": "listed" }), namespace);
    check("listed", &results(&Shell::start(&scenario)));
}

#[test]
fn what_is_created_in_a_dump_is_whole() {
    check(
        "empty-dump",
        &results(&dump("faults/empty", Lens::Deletion).unwrap()),
    );
}

#[test]
fn a_dump_gives_the_same_results_in_every_lens() {
    let empty = dump("faults/empty", Lens::Deletion).unwrap().objects();
    let [deletion, nodes, expectations] = LENSES.map(|lens| {
        Vec::from_iter(scripts("dumps/").into_iter().map(|script| {
            let result = dump(&script.name, lens)
                .map_or_else(|error| ("refused", error), |shell| shell.judge(&script, &empty));
            (script.name, result)
        }))
    });
    check("dumps", &deletion);
    assert_eq!([nodes, expectations], [deletion.clone(), deletion]);
}

#[test]
fn pasted_manifests_are_equal_or_noted() {
    let empty = Shell::start(&drawing("")).objects();
    for script in scripts("manifests/") {
        let scenario = drawing(
            script.commands[0]
                .0
                .split_once('\n')
                .unwrap()
                .1
                .trim_end_matches("EOF"),
        );
        let mut shell = Shell::start(&scenario);
        shell.pass(Duration::from_secs(20));
        let found = shell.final_difference(&script, &empty);
        assert_eq!(
            found.filter(|_| scenario.notes.is_empty()),
            None,
            "{}",
            script.name
        );
    }
}

/// A recording cannot show this, because it runs one command at a time. kubectl's `RunDrain` follows `RunCordonOrUncordon`.
#[test]
fn a_waiting_drain_does_not_cordon_its_node_again() {
    let mut shell = Shell::start(&drawing(""));
    shell.replay("kubectl create deployment web --image=web --replicas=3");
    shell.replay("kubectl create pdb web --selector=app=web --min-available=3");
    for command in [
        "kubectl drain node-1 node-2 node-3",
        "kubectl uncordon node-2 node-3",
        "kubectl delete pdb web",
        "sleep 200",
    ] {
        shell.replay(command);
    }
    let nodes =
        shell.replay("kubectl get nodes -o jsonpath='{.items[?(@.spec.unschedulable==true)].metadata.name}'");
    assert_eq!(nodes.output.trim(), "node-1");
}
