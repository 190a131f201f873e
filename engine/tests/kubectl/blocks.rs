//! Blocks of several commands, at a prompt and in a figure.

use super::Shell;
use crate::challenge_routes::start_built_in;
use crate::common::source;
use crate::lesson_challenges::play;
use kubeloupe_engine::kubectl::internal::{Environment, Input};
use kubeloupe_engine::kubectl::{self};
use kubeloupe_figures::lesson::{Script, inline_files};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

const MANIFEST: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes}}";

#[test]
fn lines_run_in_order() {
    for (block, output, change_count) in [
        (
            "kubectl delete cm a > /dev/null\nkubectl get pod held -o name",
            "pod/held",
            1,
        ),
        ("echo a # it's one\r\n\r\necho \\\r\n  b;", "a\nb", 0),
        (
            "$ echo a\ndelete cm a\nit's (output)\n$ cat <<EOF\n> b\n> EOF\nb",
            "a\nb",
            0,
        ),
        ("cat <<'EOF' |\n$ a\nEOF\n  wc -l\necho b", "1\nb", 0),
        ("echo a \\\n> -b\n\nName: (a)\n  b=<none>", "a -b", 0),
        (
            "get cm x | wc -l; echo $?",
            "0\nError from server (NotFound): configmaps \"x\" not found\n0",
            0,
        ),
        ("cat <<EOF > a\nb\nEOF\ncat ./a; rm a", "b", 0),
        (
            "get cm x -o name && delete cm a; echo $?",
            "Error from server (NotFound): configmaps \"x\" not found\n1",
            0,
        ),
        (
            "export A=$(create cm x -o name)\nget $A -o name",
            "configmap/x",
            1,
        ),
        (
            "echo \"[$(get cm -l a=none)]\"",
            "No resources found in shop namespace.\n[]",
            0,
        ),
        ("echo a\necho $B\ndelete cm a", "a", 0),
    ] {
        let outcome = Shell::new().run(block);
        assert_eq!(
            (outcome.output.as_str(), outcome.actions.len()),
            (output, change_count),
            "{block}: {outcome:?}"
        );
    }
}

#[test]
fn other_syntax_refuses_the_whole_block_with_its_line() {
    let mut shell = Shell::new();
    for (line, cause) in [
        ("get cm || true", "\"||\""),
        ("get cm 2>&1", "\"2>&\""),
        ("get cm >| a", "\">|\""),
        ("apply -f - < a", "\"<\""),
        ("cat <<< a", "\"<<<\""),
        ("get cm &", "background"),
        ("for a in 1 2; do get cm; done", "Loops"),
        ("if get cm; then get cm; fi", "\"if\""),
        ("(get cm)", "\"(\""),
        ("get cm `echo a`", "`echo a`"),
        ("get cm ${A:-a}", "${A:-a}"),
        ("get cm $(echo $((1)))", "$((1"),
        ("delete pod web-{0,1}", "web-{0,1}"),
        ("apply -f *.yaml", "*.yaml"),
        ("apply -f ~/a.yaml", "~/a.yaml"),
        ("KUBECONFIG=a get cm", "KUBECONFIG="),
        ("get pod <pod name>", "placeholder <pod name>"),
        ("./install.sh\nget cm", "sample output"),
        ("get cm 'a", "unclosed"),
        ("echo $(echo a)$", "$(echo a)$"),
        ("echo \\$'\\\n'", "\\$'"),
        ("echo $(echo a  #)", "unclosed"),
        ("exit", "exit"),
        ("set -e", "set -e"),
        ("get cm &&", "unclosed"),
        (&"$(".repeat(4_000), "at most 100"),
        (
            &format!("echo {}{}", "$(a ".repeat(50), ")".repeat(50)),
            "at most 6",
        ),
        (&"get cm;".repeat(100), "at most 100"),
    ] {
        let outcome = shell.run(&format!("delete cm a\n# next\n{line}"));
        let note = outcome.notes.concat();
        assert!(
            outcome.failed && outcome.actions.is_empty() && note.contains("line 3.") && note.contains(cause),
            "{line}: {outcome:?}"
        );
    }
}

#[test]
fn a_challenge_keeps_variables_and_asks_for_files() {
    let mut exercise = start_built_in("incidents/checkout");
    let asked = play(
        &mut exercise,
        &[
            "NAME=notes",
            "wait",
            "sleep 5\napply -f a.yaml\nsleep 20\nget cm $NAME --no-headers",
        ],
    );
    assert_eq!(asked["output"]["editor"]["text"], "");
    let output = &play(&mut exercise, &[&format!("\0saved:{MANIFEST}")])["output"];
    assert_eq!(output["earlier"][0]["text"], "configmap/notes created");
    assert!(output["text"].as_str().unwrap().ends_with(" 20s"), "{output}");
}

fn figure(blocks: &[&str]) -> String {
    let steps = blocks
        .iter()
        .map(|block| format!("  - kubectl: {}\n", json!(block)));
    format!(
        "tree: Deployment/web replicas=1\nsteps:\n{}",
        String::from_iter(steps)
    )
}

fn actions(figure: &str) -> Value {
    let script = Script::read(source(figure), None).unwrap_or_else(|error| panic!("{error}"));
    script.scenario(usize::MAX, 0).parse::<Value>().unwrap()["actions"].take()
}

#[test]
fn a_figure_runs_blocks() {
    let actions = actions(&figure(&[
        "kubectl create deployment api \\\n  --image=api\nPOD=$(kubectl get pods -l app=api -o name)",
        "kubectl label $POD a=b\nsleep 30\nkubectl delete $POD\n",
    ]));
    let time = |index: usize| {
        kubeloupe_formats::scenario::internal::parse_duration(actions[index]["at"].as_str().unwrap())
            .unwrap()
            .0
    };
    assert!(actions[2]["delete"]["name"].as_str().unwrap().starts_with("api-"));
    assert_eq!(time(2) - time(1), 30_000_000_000);
    for (block, cause) in [
        ("delete deploy $NAME", "NAME is not set"),
        ("apply -f https://example.com/a", "downloads nothing"),
    ] {
        let error = Script::read(source(&figure(&[block])), None)
            .err()
            .unwrap()
            .describe(Lang::En);
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn a_released_figure_keeps_its_dollar_signs() {
    for value in ["$HOME", "$(POD_NAME)", "${A:-b}", "`date`"] {
        let block = format!(
            "kubectl create -f - <<EOF\n{{apiVersion: v1, kind: ConfigMap, metadata: {{name: a}}, data: {{a: '{value}'}}}}\nEOF"
        );
        assert_eq!(actions(&figure(&[&block]))[0]["create"]["data"]["a"], value);
    }
}

#[test]
fn a_figure_contains_the_files_that_it_reads() {
    let text = figure(&[
        "kubectl apply -f ./a.yaml",
        "kubectl get cm notes -o yaml > b.yaml\nkubectl delete -f b.yaml",
    ]);
    let secret = "{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: hunter2}}";
    let mut load = |name: &str| {
        assert_eq!(name, "./a.yaml");
        Ok(format!("---\n{MANIFEST}\n---\n{secret}").into_bytes())
    };
    let inlined = inline_files(source(&text), &mut load).unwrap().unwrap();
    assert!(
        inlined.starts_with(&text) && !inlined.contains("hunter2"),
        "{inlined}"
    );
    assert_eq!(actions(&inlined)[2]["delete"]["name"], "notes");
    assert_eq!(inline_files(source(&inlined), &mut |_| panic!()).unwrap(), None);
    let error = inline_files(source(&text), &mut |_| Err("gone".into()))
        .unwrap_err()
        .describe(Lang::En);
    assert!(
        error.contains(":3: steps[0].kubectl") && error.contains("a.yaml"),
        "{error}"
    );
}

#[test]
fn differences_from_a_real_terminal_are_noted() {
    let cluster = Shell::new();
    for (block, note) in [
        ("echo a > f\ncat ./f | sed s/a/b/ > f", "usually empties"),
        ("config current-context", "one cluster"),
        ("create serviceaccount x\nget sa x", "only the name and the age"),
        ("get cm", "does not keep"),
    ] {
        let reply = kubectl::internal::Shell::default().run(
            cluster.context(),
            Environment::of_workbench::<()>(None),
            Input::Pasted(block),
        );
        assert!(reply.outcome.notes.concat().contains(note), "{block}: {reply:?}");
    }
}

#[test]
fn tables_count_the_keys_of_config_maps_and_secrets() {
    for (create, kind, row) in [("cm", "cm", "x 2 "), ("secret generic", "secret", "x Opaque 2 ")] {
        let block = format!(
            "create {create} x --from-literal=a=1 --from-literal=b=2 > /dev/null\nget {kind} x --no-headers"
        );
        let output = Shell::new().run(&block).output;
        assert!(
            Vec::from_iter(output.split_whitespace())
                .join(" ")
                .starts_with(row),
            "{output}"
        );
    }
}

#[test]
fn prompts_and_code_fences_are_not_part_of_a_block() {
    for block in [
        "% echo a\na\n% echo b",
        "me@box:~$ echo a\na\nme@box:~/app$ echo b",
        "[me@box app]$ echo a\n[root@box ~]# echo b",
        "# Two commands\nme@box app % echo a\nme@box app % echo b",
        "```sh\necho a\n```\n\n```\necho b\n```",
        "```console\n$ echo a\n$ cat <<EOF\nb\n```",
        // This prompt is inside a container.
        "$ echo a\nroot@web:/# echo c\n$ echo b",
    ] {
        assert_eq!(Shell::new().run(block).output, "a\nb", "{block}");
    }
    for (block, output) in [
        ("echo me@box:~$ a", "me@box:~$ a"),
        ("cat <<'EOF'\n% a\n```\nEOF", "% a\n```"),
    ] {
        assert_eq!(Shell::new().run(block).output, output);
    }
}
