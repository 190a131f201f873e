//! Scenarios with `tree` and `steps`.

use expect_test::expect;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::{Lesson, LessonError, Script};
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use std::fs;

fn source(text: &str) -> Source<'_> {
    Source {
        name: "a.yaml",
        bytes: text.as_bytes(),
    }
}

/// The time and the caption of each step.
fn outline(text: &str) -> String {
    let lesson = Lesson::read(source(text)).unwrap_or_else(|error| panic!("{error}"));
    let events = lesson.variants[0].story.events();
    let line = |step: &kubeloupe_figures::lesson::Step| {
        format!("{} {}\n", events[step.events[0]].time, step.text.plain(Lang::En))
    };
    lesson.steps.iter().map(line).collect()
}

fn error(text: &str) -> LessonError {
    Script::read(source(text), None).err().unwrap()
}

#[test]
fn a_command_without_a_caption_gets_a_few_without_internals() {
    let text = "tree: |\n  Cache/sessions\n    Service/sessions\n    Pod/sessions-0\nsteps:\n  - kubectl: kubectl delete cache sessions\n";
    expect![[r#"
        0s At first, Cache sessions has 1 ready Pod.
        0s kubectl delete cache sessions · You delete Cache sessions in the background. The Cache is gone.
        0.02s The garbage collector deletes Service sessions, because no owner is left.
        0.02s The garbage collector deletes Pod sessions-0, because no owner is left. It is Terminating, with a grace period of 30 s.
        30.06s Once this has settled, Cache sessions, Service sessions and Pod sessions-0 are gone.
    "#]]
    .assert_eq(&outline(text));
    assert_eq!(outline(&text.replace('\n', "\r\n")), outline(text));
}

#[test]
fn generated_captions_name_what_delays_the_command() {
    for (tree, command, delay) in [
        (
            "Broker/a finalizer=example.com/flush:45s\n    Secret/b",
            "delete broker a",
            "behind the finalizer example.com/flush removes it",
        ),
        (
            "Node/a\n  Node/b\n  Deployment/web replicas=4\n  PodDisruptionBudget/web maxUnavailable=1",
            "drain a",
            "refuses the eviction",
        ),
    ] {
        let outline = outline(&format!("tree: |\n  {tree}\nsteps: [kubectl: kubectl {command}]"));
        assert!(outline.contains(delay), "{outline}");
    }
}

#[test]
fn a_command_waits_for_the_answer_of_the_question_before_it() {
    let question = |job| {
        format!("  - {{ kubectl: kubectl delete job {job}, ask: What else?, all: removed, why: Its Pod. }}\n")
    };
    let text = format!(
        "steps:\n{}{}tree: |\n  Job/a\n    Pod/a-1\n  Job/b\n    Pod/b-1\n",
        question("a"),
        question("b")
    );
    let lesson = Lesson::read(source(&format!("{text}  Secret/token\n"))).unwrap();
    let choices = lesson
        .steps
        .iter()
        .flat_map(|step| &step.prediction)
        .map(|question| {
            let correct = question.choices.iter().filter(|choice| choice.correct);
            Vec::from_iter(correct.map(|choice| choice.label.plain(Lang::En)))
        });
    assert_eq!(
        Vec::from_iter(choices),
        [["Pod default/a-1"], ["Pod default/b-1"]]
    );
    assert!(error(&text).to_string().contains("fewer than two objects"));
}

#[test]
fn a_manifest_gets_its_namespace_controllers_and_pods() {
    let text = "objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web }
  spec: { selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: c, image: c }] } } }
tree: |
  Deployment/web
    Secret/token
steps:
- { kubectl: kubectl scale deploy web --replicas=2, say: Scaled., assert: [{ has: [{ ref: Pod default/*, count: 2 }] }] }
- { kubectl: kubectl delete deploy web, say: Gone. }
expect: { objects: [{ ref: Secret default/token, fate: deleted }] }";
    let script = Script::read(source(text), None).unwrap();
    assert!(
        script
            .review(Lang::En)
            .unwrap()
            .checks
            .iter()
            .all(|check| check.ok)
    );
    assert!(script.failed_expectations(Lang::En).unwrap().is_empty());
    let wrong = text.replace("fate: deleted", "fate: untouched");
    let failures = Script::read(source(&wrong), None)
        .unwrap()
        .failed_expectations(Lang::En);
    assert_eq!(failures.unwrap()[0].line, 12);
}

#[test]
fn a_tree_with_actions_is_an_ordinary_scenario() {
    let text = "tree: |\n  Namespace/shop\n    Job/a\n      Pod/b nonblocking\n  Secret/c owner=Job/a\nactions: [{ delete: { kind: Job, namespace: shop, name: a } }]";
    let scenario = ScenarioFile::new("a.yaml", text).read().unwrap();
    let names = &scenario.cluster.names;
    let objects = scenario.objects.iter().map(|object| {
        let flags = object
            .meta
            .owner_references
            .iter()
            .map(|owner| (owner.controller, owner.block_owner_deletion));
        format!(
            "{}/{} {:?}\n",
            names.text(object.meta.namespace),
            names.text(object.meta.name),
            Vec::from_iter(flags)
        )
    });
    expect![[r#"
        /shop []
        shop/a []
        shop/b [(Some(true), None)]
        default/c [(None, None)]
        /default []
        shop/default []
        shop/kube-root-ca.crt []
        default/default []
        default/kube-root-ca.crt []
        /standard []
    "#]]
    .assert_eq(&String::from_iter(objects));
}

#[test]
fn the_end_of_a_figure_is_its_last_change() {
    let outline = outline(include_str!("short_form/quorum.yaml"));
    let seconds: f64 = outline
        .lines()
        .last()
        .unwrap()
        .split('s')
        .next()
        .unwrap()
        .parse()
        .unwrap();
    assert!((60.0..70.0).contains(&seconds), "{outline}");
}

#[test]
fn mistakes_name_their_line_and_a_remedy() {
    let mut transcript = String::new();
    for lines in [
        "web",
        "Job/a Pod/b",
        "Deploymnet/web",
        "Pod/Web",
        "Pod/a\n      Pod/b\n    Pod/c",
        "Pod/a\n\n  # Again\n  Pod/a",
        "Pod/a owner=Job/b",
        "Pod/a finalizer=a/b:soon",
        "Secret/a replicas=2",
        "Zone/a nodes=99999",
        "Pod/a\nsteps:\n  - say: a\n  - kubectl: kubectl delete pod b",
        "Pod/a\nsteps:\n  - { kubectl: kubectl delete pod a, nth: 2 }",
    ] {
        let error = error(&format!("title: A\ntree: |\n  {lines}\n"));
        transcript += &format!(
            "{}\n",
            error.describe(Lang::En).split(" Any object").next().unwrap()
        );
        assert_ne!(error.describe(Lang::Zh), error.describe(Lang::En));
    }
    expect![[r#"
        a.yaml:3: tree: "web" does not name an object. Write the kind, a slash and a lowercase name, as in Deployment/web. For a namespace, indent the line below Namespace/NAME. Keep "|" after "tree:".
        a.yaml:3: tree: The tree must be text. Write "tree: |", and one indented Kind/name on each line below it.
        a.yaml:3: tree: This kind is unknown. Did you mean Deployment? If not, declare it under "kinds".
        a.yaml:3: tree: "Pod/Web" does not name an object. Write the kind, a slash and a lowercase name, as in Deployment/web. For a namespace, indent the line below Namespace/NAME. Keep "|" after "tree:".
        a.yaml:5: tree: This line is not aligned with an earlier one. Give the dependents of one owner the same indentation. A tab counts as up to eight spaces.
        a.yaml:6: tree: Pod/a is already in the tree. For a second owner, write owner=Kind/name after its first line.
        a.yaml:3: tree: There is no Job/b. Check the name, or add a line for it.
        a.yaml:3: tree: "finalizer=a/b:soon" is not valid on this line.
        a.yaml:3: tree: "replicas=2" is not valid on this line.
        a.yaml:3: tree: A tree can have 200 lines and 12 levels, and stand for 2,000 objects. Make it smaller, or use "objects" or "generate".
        a.yaml:6: steps[1].kubectl: `kubectl delete pod b` failed: Error from server (NotFound): pods "b" not found
        a.yaml:5: steps[0]: Set exactly one of: say, ask.
    "#]].assert_eq(&transcript);
}

#[test]
fn depth_and_size_are_limited() {
    let tree = |count: usize, indent: usize| {
        let lines = (0..count).map(|line| format!("  {}Secret/s{line}\n", " ".repeat(indent * line)));
        ScenarioFile::new("a.yaml", format!("tree: |\n{}", String::from_iter(lines))).read()
    };
    for (count, indent) in [(200, 0), (12, 1)] {
        let scenario = tree(count, indent).unwrap();
        let secrets = scenario
            .objects
            .iter()
            .filter(|object| scenario.cluster.is_kind(object.kind, ("", "Secret")));
        assert_eq!(secrets.count(), count);
        assert_eq!(tree(count + 1, indent).unwrap_err().place.line, count as u64 + 2);
    }
}

#[test]
fn authored_figures_pass_their_checks() {
    for (folder, is_translated) in [("../content/gallery", true), ("tests/short_form", false)] {
        for entry in fs::read_dir(format!("{}/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap() {
            let text = fs::read_to_string(entry.unwrap().path()).unwrap();
            let review = Script::read(source(&text), None)
                .and_then(|script| script.review(Lang::En))
                .unwrap();
            assert!(
                review.checks.iter().all(|check| check.ok) && review.warnings.is_empty(),
                "{text}"
            );
            let steps = Lesson::read(source(&text)).unwrap().steps;
            assert!((3..=6).contains(&steps.len()), "{text}");
            assert!(
                steps
                    .iter()
                    .all(|step| (step.text.plain(Lang::Zh) != step.text.plain(Lang::En)) == is_translated)
            );
        }
    }
}
