//! Unsupported and malformed commands, and completion.

use super::{
    INSPECTION_TRANSCRIPT, REPAIR_TRANSCRIPT, ROLLOUT_TRANSCRIPT, Shell, TRANSCRIPT, recorded_commands,
};
use crate::common::sample;
use kubeloupe_engine::kubectl::internal::complete;
use kubeloupe_engine::kubectl::run;

#[test]
fn unsupported_commands_are_reported_and_change_nothing() {
    let mut shell = Shell::new();
    for (line, expected_note) in [
        ("help", "kubectl scale TYPE NAME"),
        ("rollout", "kubectl rollout pause"),
        ("delete --help", "--grace-period, "),
        ("kubectl helm install", "no command helm"),
        (
            "logs held",
            "kubectl logs is not simulated. Try kubectl describe pod NAME.",
        ),
        ("rollout stauts deploy/web", "Did you mean rollout status?"),
        ("get pods --show-label", "Did you mean --show-labels?"),
        ("apply -f -", "lines after the command"),
        (&format!("apply -f -\n{}", "a".repeat(65_537)), "at most 65,536"),
        (
            &format!("apply -f -\n{}", "a: b\n---\n".repeat(201)),
            "at most 200",
        ),
        ("edit cm", "exactly one object"),
        ("create deployment a --image=a --replicas=1001", "at most 1,000"),
        (
            "create namespace a --image=a",
            "create namespace --image is not supported",
        ),
        ("get cm | grep -E '('", "pattern is invalid"),
        ("get cm -o json | jq 'map(.a)'", "jq [-r] .PATH"),
        (
            "curl localhost:8080/api",
            "--cascade=background|foreground|orphan",
        ),
        ("exec -it held -- sh", "Try kubectl describe pod NAME."),
        ("run -it a --image=a", "Try kubectl run NAME --image=IMAGE."),
        ("get cm a --template '{{.kind}}'", "Use JSONPath"),
        ("sleep 2h", "sleep SECONDS"),
        ("delete cm a $OTHER", "OTHER is not set"),
        (&format!("A=a{}", "; A=$A$A".repeat(40)), "at most 65,536"),
        ("delete cm a $(logs held)", "gave no value"),
        (
            "get cm --force",
            "--force is not supported here. kubectl get --help",
        ),
        ("get cm -o go-template={{.kind}}", "Use JSONPath"),
        ("get cm -o jsonpath={.items", "column 8"),
        ("get cm -o jsonpath={.items[0:2]}", "column 10"),
        ("get cm -o jsonpath={.items[0:2]}", "column 10"),
        ("get cm -o jsonpath={.metadata.*}", "column 12"),
        ("get cm -o jsonpath='{.items[?(@.a>1)]}'", "column 14"),
        ("get cm -o jsonpath='{range .items[*]}{range @}'", "column 27"),
        ("get cm -o jsonpath={end}", "column 2"),
        (
            &format!("get cm -o jsonpath='{}'", "{range @}".repeat(1_000)),
            "column 74",
        ),
        ("get cm -o jsonpath={.kind[0]}", "not a list"),
        (
            &format!("get pods -o jsonpath={}", "{@}".repeat(3_000)),
            "more than 1,000,000 bytes",
        ),
        ("describe cm a -o yaml", "--output is not supported"),
        ("events pod/held", "events pod/held is not supported"),
        ("delete cm 'a", "unclosed quote"),
        ("delete cm -l 'a=('", "column 3"),
        ("scale deploy web --replicas=1001", "at most 1,000"),
        (r#"patch cm a -p {"metadata":{}}"#, "single quotes"),
        (
            r#"patch cm a -p '{"metadata":{"finalizers":"a"}}'"#,
            "finalizers: must be",
        ),
        (
            r#"patch deploy web -p '{"spec":{"replicas":1001}}'"#,
            "at most 1,000",
        ),
        ("rollout restart sts/db", "not simulated for statefulset.apps/db"),
        ("set image pod/held main=a", "not simulated for pod/held"),
        ("create ingress a", "use kubectl create -f -"),
        ("create -f a.yaml", "has no files"),
        (
            "get pods --field-selector status.podIP=a",
            "status.podIP is not supported",
        ),
        ("get pods --sort-by=.status.startTime", "at .status.startTime"),
        (
            r#"patch cm a --type=json -p '[{"op":"remove","path":"/spec"}]'"#,
            "/spec: path is invalid",
        ),
        (&format!("delete cm{}", " a".repeat(201)), "at most 200"),
        (&"a".repeat(10_001), "at most 10,000"),
    ] {
        let outcome = shell.run(line);
        assert!(
            outcome.failed && outcome.actions.is_empty() && outcome.notes.concat().contains(expected_note),
            "{line}: {outcome:?}"
        );
    }
}

#[test]
fn completes_the_last_word() {
    let shell = Shell::new();
    for (line, expected) in [
        (
            "",
            "get describe events delete edit patch apply scale autoscale label annotate taint cordon uncordon drain set rollout create run expose replace wait api-resources config",
        ),
        ("rollout ", "status history undo restart pause resume"),
        ("kubectl set i", "image"),
        ("rollout undo ", "deployment"),
        ("rollout undo deploy/web --to-revision=", "--to-revision=1"),
        ("taint ", "node"),
        ("taint node sp", "spare"),
        ("taint node spare a=b:No", "a=b:NoExecute a=b:NoSchedule"),
        ("get ev", "event"),
        ("get events --field-selector re", "reason= reportingComponent="),
        ("ku", "kubectl"),
        ("k -n shop de", "describe delete"),
        ("describe no", "node"),
        ("describe deploy ", "api web"),
        ("events --t", "--types="),
        ("events --types=", "--types=Normal --types=Warning"),
        ("events --for dep", "deployment/"),
        ("events --for deploy/", "deploy/api deploy/web"),
        ("events --for=pod/h", "--for=pod/held"),
        ("get pods -o j", "json jsonpath="),
        ("kubectl -n sh", "shop"),
        ("get p", "pod persistentvolume persistentvolumeclaim"),
        ("get dep", "deployment"),
        ("get deploy ", "api web"),
        ("get -n default deploy ", ""),
        ("delete deploy/w", "deploy/web"),
        ("delete deploy web --c", "--cascade="),
        ("delete deploy web --cascade=f", "--cascade=foreground"),
        ("get pods -o y", "yaml"),
        (
            r#"patch cm a -p '{"metadata":{"f"#,
            r#"'{"metadata":{"finalizers":null}}'"#,
        ),
        ("apply ", "-f"),
        ("create de", "deployment"),
        ("cat a | kubectl get dep", "deployment"),
        ("logs ", ""),
    ] {
        let words = Vec::from_iter(
            complete(shell.context(), line)
                .into_iter()
                .map(|completion| completion.word),
        );
        assert_eq!(words.join(" "), expected, "{line}");
    }
}

#[test]
fn mutated_commands_never_panic_or_fail_silently() {
    let shell = Shell::new();
    let commands = Vec::from_iter(
        recorded_commands(TRANSCRIPT)
            .chain(recorded_commands(ROLLOUT_TRANSCRIPT))
            .chain(recorded_commands(REPAIR_TRANSCRIPT))
            .chain(recorded_commands(INSPECTION_TRANSCRIPT))
            .map(|(command, _)| Vec::from_iter(command.split_inclusive([' ', ':', ',', '=', '/']))),
    );
    let edge_cases = [
        "",
        "-",
        "-- ",
        "-é ",
        "删 ",
        "\0",
        "\u{202e}",
        "\\",
        "null}}'",
        "[1]}}'",
        "{}}}'",
        "7}'",
        "9223372036854775807 ",
    ];
    let (all_words, mut random_state) = (commands.concat(), 1_u64);
    let mut random_below = |bound: usize| {
        random_state = random_state * 48_271 % 0x7fff_ffff;
        random_state as usize % bound
    };
    for _ in sample(0..3_000, 5) {
        let mut words = commands[random_below(commands.len())].clone();
        for _ in 0..=random_below(2) {
            let replacement_words = [&edge_cases[..], &all_words][random_below(2)];
            let index = random_below(words.len()).max(random_below(words.len()));
            words[index] = replacement_words[random_below(replacement_words.len())];
        }
        let line = words.concat();
        let outcome = run(shell.context(), &line);
        let text = outcome.output + &outcome.notes.concat();
        assert!(
            !(outcome.failed && text.is_empty() || text.contains(['\0', '\u{202e}'])),
            "{line}"
        );
        let prefix = &line[..line.floor_char_boundary(random_below(line.len() + 1))];
        assert!(
            complete(shell.context(), prefix)
                .iter()
                .all(|completion| completion.line.starts_with(prefix)),
            "{prefix}"
        );
    }
}

#[test]
fn completes_containers_and_existing_taints() {
    let words = |shell: &Shell, line| {
        Vec::from_iter(
            complete(shell.context(), line)
                .into_iter()
                .map(|completion| completion.word),
        )
    };
    assert_eq!(
        words(&Shell::with_templates(), "set image deploy/web "),
        ["proxy=", "setup=", "web="]
    );
    let mut shell = Shell::new();
    shell.run("taint node spare gpu=a:NoSchedule");
    assert_eq!(words(&shell, "taint node spare g"), ["gpu-"]);
}
