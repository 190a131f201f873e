//! Replays the random sequences that `cargo xtask conformance commands` records, and compares the state of the cluster
//! after every command.

use super::recording::{Script, difference, scripts_in};
use super::{SCRIPTS, Shell, drawing};
use regex_lite::Regex;
use std::fs;
use std::sync::LazyLock;

const CLASSES: [&str; 5] = ["equal", "noted", "refused", "undecided", "silently different"];

/// A pattern in the output of `state.sh`, and the text that replaces it on both sides.
const PERMITTED_TEXT: [(&str, &str); 5] = [
    (r"pvc-[0-9a-f-]{36}", "pvc-*"),
    // The hash of a restarted template depends on the time.
    (r"(-[bcdfghjklmnpqrstvwxz24-9]{5,10})+\b", "-*"),
    (r"deleted=\S+", "terminating"),
    // How a stopped container exits depends on its program.
    (r"(Succeeded|Failed)( .* terminating)", "Ended$2"),
    (r"(?m)^.* kube-root-ca.crt.*$", ""),
];

/// A part of a note, and a pattern for the facts that it excuses. No other note excuses a difference.
const NOTED_FACTS: [(&str, &str); 4] = [
    (
        "a terminating StatefulSet",
        "StatefulSet .* terminating|ControllerRevision db-",
    ),
    ("the claim can return at once", "PersistentVolume"),
    ("has left its PodDisruptionBudget", "PodDisruptionBudget "),
    ("the counts of a DaemonSet", "DaemonSet .* terminating"),
];

/// The sorted facts of a state. A Pod's node is a fact of its own, because equal Pods are interchangeable.
fn facts(output: &str) -> Vec<String> {
    static PATTERNS: LazyLock<[(Regex, &str); PERMITTED_TEXT.len()]> =
        LazyLock::new(|| PERMITTED_TEXT.map(|(pattern, text)| (Regex::new(pattern).unwrap(), text)));
    let replace = |text: String, (pattern, by): &(Regex, &str)| pattern.replace_all(&text, *by).into_owned();
    let is_default = |word: &str| matches!(word.split_once('='), Some((_, "" | "0" | "false" | "False")));
    let mut facts = Vec::new();
    for line in PATTERNS.iter().fold(output.to_owned(), replace).lines() {
        let mut words = Vec::from_iter(line.split_whitespace().filter(|word| !is_default(word)));
        if words.len() > 1 {
            let node = words.pop_if(|word| word.starts_with("node="));
            facts.extend(node.map(|node| format!("Pod {} {node}", words[1])));
            words[2..].sort();
            facts.push(words.join(" "));
        }
    }
    facts.sort();
    // A DaemonSet surges on a node that it takes from a Go map, so it is only compared whether a node has its Pod.
    facts.dedup_by(|fact, previous| fact == previous && fact.starts_with("Pod agent-* node="));
    facts
}

/// What is compared for the entry of a script: the facts of a state, or whether a command has failed.
fn recorded((command, output): &(String, String)) -> Vec<String> {
    match &**command {
        "state" => facts(output),
        _ => vec![format!("failed={}", output.contains("[exit "))],
    }
}

/// The class of a sequence, and its note or its first difference. The first recording decides whether it is equal, and
/// the others whether real runs agree where it is not.
fn judge(mut shell: Shell, recordings: &[Script]) -> (&'static str, String) {
    let state_command = fs::read_to_string(format!("{SCRIPTS}/state.sh")).unwrap();
    let (mut notes, mut last_command) = (Vec::new(), "");
    let mut noted = None;
    for (index, entry) in recordings[0].commands.iter().enumerate() {
        let is_state = entry.0 == "state";
        let outcome = shell.replay(if is_state { state_command.trim() } else { &entry.0 });
        if outcome.failed && outcome.output.is_empty() {
            return ("refused", outcome.notes.join(" "));
        }
        notes.extend(outcome.notes);
        let mut simulated = if is_state {
            facts(&outcome.output)
        } else {
            last_command = entry.0.lines().next().unwrap();
            vec![format!("failed={}", outcome.failed)]
        };
        let mut real = recorded(entry);
        let Some(text) = difference(&real, &simulated) else {
            continue;
        };
        let place = format!(
            "Entry {}, after `{}`:{}",
            index + 1,
            last_command.replace('|', "\\|"),
            text.replace("\n ", "")
        );
        let mut excuses = String::new();
        for (part, pattern) in NOTED_FACTS {
            if let Some(note) = notes.iter().find(|note| note.contains(part)) {
                excuses += &format!("{note} ");
                let pattern = Regex::new(pattern).unwrap();
                real.retain(|fact| !pattern.is_match(fact));
                simulated.retain(|fact| !pattern.is_match(fact));
            }
        }
        let runs_differ = |other: &Script| {
            (0..=index).any(|at| recorded(&other.commands[at]) != recorded(&recordings[0].commands[at]))
        };
        if real == simulated {
            noted.get_or_insert(("noted", excuses + &place));
        } else if recordings.iter().any(runs_differ) {
            return ("undecided", place);
        } else {
            return ("silently different", place);
        }
    }
    noted.unwrap_or(("equal", String::new()))
}

/// A table of the results in a folder. `SEED.txt` is the first recording of a sequence, and `SEED.N.txt` a later one.
fn results(folder: &str) -> String {
    let seed = |script: &Script| script.name.split('.').next().unwrap().to_owned();
    let mut scripts = scripts_in(folder, "");
    scripts.sort_by_key(|script| (seed(script).len(), script.name.clone()));
    let shell = Shell::start(&drawing(""));
    let sequences = scripts.chunk_by(|one, next| seed(one) == seed(next));
    let results =
        Vec::from_iter(sequences.map(|recordings| (seed(&recordings[0]), judge(shell.clone(), recordings))));
    let counts = CLASSES.map(|class| {
        format!(
            "{class}: {}",
            results.iter().filter(|result| result.1.0 == class).count()
        )
    });
    let mut table = format!(
        "# Results\n\nSequences: {}; {}.\n\n| Seed | Result | Note or first difference |\n|---|---|---|\n",
        results.len(),
        counts.join("; ")
    );
    for (seed, (class, detail)) in results.iter().filter(|result| result.1.0 != "equal") {
        table += &format!("| {seed} | {class} | {detail} |\n");
    }
    table
}

#[test]
fn no_stored_sequence_is_silently_different() {
    for folder in ["random", "sequences"] {
        let table = results(&format!("{SCRIPTS}/{folder}"));
        assert!(table.contains("silently different: 0."), "{table}");
        expect_test::expect_file![format!("{SCRIPTS}/results/{folder}.md")].assert_eq(&table);
    }
}

#[test]
fn a_difference_is_undecided_only_if_real_runs_disagree() {
    let recording = |replicas: u32| Script {
        name: String::new(),
        commands: vec![("state".into(), format!("Deployment web replicas={replicas}"))],
        final_objects: Vec::new(),
    };
    let class = |counts: [u32; 2]| judge(Shell::start(&drawing("")), &counts.map(recording)).0;
    assert_eq!(
        [class([1, 1]), class([1, 2])],
        ["silently different", "undecided"]
    );
}

#[test]
fn a_note_excuses_only_the_facts_that_it_is_about() {
    let mut scripts = scripts_in(&format!("{SCRIPTS}/random"), "");
    scripts.retain(|script| script.name == "1026");
    assert_eq!(judge(Shell::start(&drawing("")), &scripts).0, "noted");
    scripts[0].commands.last_mut().unwrap().1 += "\nPod stray Running";
    assert_eq!(
        judge(Shell::start(&drawing("")), &scripts).0,
        "silently different"
    );
}

#[test]
#[ignore = "`cargo xtask conformance commands` runs it, and reads the table"]
fn new_sequences_are_judged() {
    let folder = std::env::var("KUBELOUPE_SEQUENCES").unwrap();
    let table = results(&folder);
    assert!(
        !table.contains("Sequences: 0;"),
        "there are no recordings in {folder}"
    );
    fs::write(format!("{folder}/results.md"), table).unwrap();
}
