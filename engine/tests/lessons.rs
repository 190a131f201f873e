//! The lesson format, tested with variations of the example in `docs/lessons.md`.

use crate::common::{docs_example, source};
use expect_test::expect;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::{Lesson, Player, check, is_lesson, list_events};
use kubeloupe_formats::text::Lang::{En, Zh};

fn read_lesson(text: &str) -> Lesson {
    Lesson::read(source(text)).unwrap_or_else(|error| panic!("{error}"))
}

/// The first example lesson in `docs/lessons.md`, which is the one with a `$schema` comment.
fn example() -> &'static str {
    docs_example("$schema")
}

fn edited_example(from: &str, to: &str) -> String {
    assert!(example().contains(from), "{from}");
    example().replacen(from, to, 1)
}

fn failure_messages(text: &str) -> Vec<String> {
    match check(source(text), En) {
        Ok(report) => (report.checks.iter().filter(|check| !check.ok))
            .map(|check| format!("{}: {}: {}", check.line, check.field, check.message))
            .collect(),
        Err(error) => vec![error.to_string()],
    }
}

#[test]
fn variants_follow_the_same_steps() {
    let text = format!("{}{}", example(), docs_example("variants:"));
    assert_eq!(failure_messages(&text), [""; 0]);
    let lesson = read_lesson(&text);
    // The second variant removes the Job later, but a question shows all at the time of the first.
    let variants = lesson.variants.iter().zip(&lesson.steps[1].events);
    let events = Vec::from_iter(variants.map(|(variant, &index)| &variant.story.events()[index]));
    assert_eq!(
        (events[0].name, &*events[0].subject),
        ("removed", "Job shop/report")
    );
    assert_eq!(events[1].time, events[0].time);
    assert_eq!(correct_answers(&text), ["Pod shop/report-a"]);
    assert_eq!(
        correct_answers(&text.replace("all: removed", "all: removed\n      in: orphan")),
        [""; 0]
    );
}

fn correct_answers(text: &str) -> Vec<String> {
    let choices = read_lesson(text).steps.remove(1).prediction.unwrap().choices;
    choices
        .iter()
        .filter(|choice| choice.correct)
        .map(|choice| choice.label.plain(En))
        .collect()
}

#[test]
fn answers_come_from_the_run() {
    for (question_fields, answer) in [
        ("next: removed", "Pod shop/report-a"),
        ("count: removed * shop/*-a; choices: [0, 1, 2]", "1"),
        ("count: removed; before: classified; choices: [0, 1]", "0"),
        ("detail: classified; choices: [solid, dangling]", "dangling"),
        ("time: removed Pod *; choices: [30s, 1s, never]", "1 s"),
        ("time: removed Secret *; choices: [1s, never]", "Never"),
    ] {
        assert_eq!(
            correct_answers(&edited_example(
                "all: removed",
                &question_fields.replace("; ", "\n      ")
            )),
            [answer]
        );
    }
}

#[test]
fn the_player_checks_each_prediction_once() {
    let mut player = Player::new(read_lesson(example()).into());
    player.back();
    player.forward();
    assert!(player.is_asking() && player.feedback(En).is_none());
    let submit_answer = |subjects: &[&str]| {
        let mut player = player.clone();
        for subject in subjects {
            let mut choices = player.step().unwrap().prediction.as_ref().unwrap().choices.iter();
            player.toggle(
                choices
                    .position(|choice| choice.subject.as_deref() == Some(subject))
                    .unwrap(),
            );
        }
        player.forward();
        player
    };
    assert!(!submit_answer(&[]).feedback(En).unwrap().answered);
    let player_after_wrong_answer = submit_answer(&["Secret shop/token"]);
    assert_eq!(player_after_wrong_answer.score(), (0, 1));
    let reasons = player_after_wrong_answer.feedback(En).unwrap().reasons;
    assert!(
        reasons[0].starts_with("At ") && reasons[0].contains("report-a"),
        "{reasons:?}"
    );
    assert_eq!(reasons[1], "This does not happen to Secret shop/token.");

    let mut player_after_right_answer =
        submit_answer(&["Secret shop/token", "Pod shop/report-a", "Secret shop/token"]);
    player_after_right_answer.toggle(1);
    assert!(player_after_right_answer.feedback(En).unwrap().correct);
    (0..5).for_each(|_| player_after_right_answer.forward());
    assert_eq!(
        (
            player_after_right_answer.page(),
            player_after_right_answer.step(),
            player_after_right_answer.score()
        ),
        (3, None, (1, 1))
    );
}

#[test]
fn only_code_and_emphasis_are_markup() {
    let parse_question =
        |text: &str| read_lesson(&edited_example("Where did my logs go?", &format!("{text:?}"))).question;
    for text in [
        "<script>alert(1)</script>",
        "![*a*](b.png) [c](d) <b>e</b>",
        "# a",
        "1. a",
        "[a]: b",
        "x x",
    ] {
        assert_eq!(parse_question(text).plain(En), text);
    }
    let styled_text = parse_question("`<a>`*b* **c**");
    let spans = styled_text
        .spans(Zh)
        .iter()
        .map(|span| (&*span.text, [span.code, span.emphasis, span.strong].map(u8::from)));
    assert_eq!(
        Vec::from_iter(spans),
        [
            ("<a>", [1, 0, 0]),
            ("b", [0, 1, 0]),
            (" ", [0, 0, 0]),
            ("c", [0, 0, 1])
        ]
    );
}

#[test]
fn an_attempt_exports_the_run_that_was_evaluated() {
    // An attempt is the challenge's scenario together with the commands that have been run so far.
    let mut attempt = read_lesson(example()).challenge.unwrap().start().unwrap();
    let initial_scenario = attempt.scenario();
    assert!(attempt.run("kubectl delete job missing", En).failed);
    assert_eq!(attempt.scenario(), initial_scenario);
    let commands = attempt.commands("Job shop/report");
    attempt.run(
        commands
            .iter()
            .find(|command| command.contains("orphan"))
            .unwrap(),
        En,
    );
    assert!(attempt.is_solved());
    let exported = ScenarioFile::new("a.json", attempt.scenario()).read().unwrap();
    assert_eq!(exported.actions.len(), 1);
    assert!(!is_lesson(source(&attempt.scenario())));
    attempt.run("kubectl delete pod report-a", En);
    assert!(!attempt.is_solved());
}

#[test]
fn commands_can_run_before_scripted_actions() {
    let delayed_deletion = "    set: { actions: [{ at: 9s, delete: { kind: Job, namespace: shop, name: report, propagationPolicy: Background } }] }";
    assert!(failure_messages(&format!("{}{delayed_deletion}", example()))[0].contains("NotFound"));
    assert_eq!(
        failure_messages(&format!("{}{delayed_deletion}\n    commandsAt: 1s", example())),
        [""; 0]
    );
}

#[test]
fn missing_event_error_lists_the_actual_events() {
    let text = edited_example("at: removed Pod shop/report-a", "at: removed Pod shop/other");
    let error = failure_messages(&text).remove(0);
    assert!(
        error.starts_with("a.yaml:22: lesson.steps[2].at: The event `removed Pod shop/other` never happens."),
        "{error}"
    );
    assert!(error.contains("\n  removed Pod shop/report-a\n"), "{error}");
    let scenario_only = example().split_once("lesson:").unwrap().0;
    for text in [&text, scenario_only] {
        assert!(
            list_events(source(text), En)
                .unwrap()
                .contains("  removed Pod shop/report-a  ")
        );
    }
}

#[test]
fn a_json_lesson_above_the_size_limit_is_rejected() {
    let json = kubeloupe_formats::scenario::internal::read_tree(source(example()), Default::default())
        .unwrap()
        .to_string();
    let json_at_limit = json.clone() + &" ".repeat(256 * 1024 - json.len());
    read_lesson(&json_at_limit);
    let json_over_limit = json_at_limit + " ";
    assert!(is_lesson(source(&json_over_limit)));
    assert!(failure_messages(&json_over_limit)[0].contains("larger than 256 KiB"));
    assert!(!is_lesson(source(
        &json_over_limit.replace("\"lesson\"", "\"others\"")
    )));
}

#[test]
fn mistakes_are_reported_with_line_and_field() {
    let (long_text, huge_text) = ("a".repeat(1001), "a".repeat(300_000));
    let edits = [
        ("actions:", "files: [dump.json]\nactions:"),
        ("hint:", "set: { files: [dump.json] }\n    hint:"),
        (
            "hint:",
            "set: { actions: [{ delete: { kind: Jab, name: a } }] }\n    hint:",
        ),
        (
            "steps:",
            "variants: [{ name: a, set: { flags: { concurrent-gc-syncs: many } } }]\n  steps:",
        ),
        ("steps:", "variants: [{ name: a }, { name: a }]\n  steps:"),
        ("steps:", "view: zones\n  steps:"),
        ("zh:", "french:"),
        ("Where did my logs go?", "12"),
        ("Where did my logs go?", &long_text),
        ("Where did my logs go?", &huge_text),
        ("why:", "answer:"),
        ("why:", "# why:"),
        ("ask:", "say:"),
        ("ask:", "nth: 2\n      ask:"),
        ("ask:", "in: other\n      ask:"),
        ("all: removed", "time: removed"),
        (
            "all: removed",
            "all: removed Pod report-a\n      choices: [Pod shop/report-a, Secret shop/token]",
        ),
        ("all: removed", "all: removed\n      choices: [Pod a, Pod b]"),
        ("all: removed", "count: removed\n      choices: [5, 6]"),
        ("at: removed Pod shop/report-a", "at: request"),
        ("fate: deleted", "fate: delted"),
        ("keeps: [Pod shop/report-a]", "keeps: [Pod report-a]"),
        ("keeps: [Pod shop/report-a]", "happens: removed, times: often"),
        ("keeps: [Pod shop/report-a]", "happens: removed, times: '>= 2'"),
        ("fate: deleted", "fate: untouched"),
        ("[[kubectl delete job report]]", "[kubectl delete job report]"),
        ("[[kubectl delete job report]]", "[[kubectl delete job typo]]"),
        (" --cascade=orphan", ""),
    ];
    let first_lines = edits.map(|(from, to)| {
        failure_messages(&edited_example(from, to))
            .join("\n")
            .lines()
            .next()
            .expect(to)
            .to_owned()
    });
    expect![[r#"
        a.yaml:11: files: A lesson cannot load other files here. Put their content under `objects`, or compile the lesson with `kubeloupe figure`, which loads the files of an applied cluster.
        a.yaml:30: lesson.challenge.set.files: A lesson cannot load other files here. Put their content under `objects`, or compile the lesson with `kubeloupe figure`, which loads the files of an applied cluster.
        a.yaml:30: lesson.challenge.set.actions[0].delete: unknown kind Jab. Specify its apiVersion, or declare it under `kinds`.
        a.yaml:16: lesson.variants[0].set.flags.concurrent-gc-syncs: expected an integer, found a string.
        a.yaml:16: lesson.variants: `a` appears twice. Rename or remove one.
        a.yaml:16: lesson.view: unknown variant `zones`, expected one of `deletion`, `nodes`, `expectations`, `hash`.
        a.yaml:14: lesson.title: `french` is not a language tag such as `de`. If it is part of the text, put the text in quotes.
        a.yaml:15: lesson.question: invalid type: integer `12`, expected a string. Put the value in quotes.
        a.yaml:15: lesson.question: invalid length 1001, expected 1 to 1000 characters.
        a.yaml: The file is larger than 256 KiB. Use fewer objects, or `generate`.
        a.yaml:21: lesson.steps[1].answer: unknown field `answer`, expected one of `heading`, `at`, `nth`, `in`, `say`, `kubectl`, `actions`, `fail`, `recover`, `by`, `create`, `release`, `refused`, `unchanged`, `after`, `ask`, `all`, `next`, `time`, `count`, `detail`, `before`, `choices`, `why`, `reveal`, `focus`, `pin`, `code`, `timeline`, `pictureOf`, `options`, `slider`, `race`, `goals`, `assert`.
        a.yaml:19: lesson.steps[1].ask: This field requires `why`.
        a.yaml:20: lesson.steps[1].all: This field requires `ask`.
        a.yaml:18: lesson.steps[1].at: The event `removed Job shop/report` does not happen that often. Set `nth` to at most 1.
        a.yaml:19: lesson.steps[1].in: This field requires `variants`.
        a.yaml:20: lesson.steps[1].time: This field requires `choices`.
        a.yaml:20: lesson.steps[1].all: Unknown name `Pod report-a`. Use one of: Job shop/report, Pod shop/report-a, Secret shop/token.
        a.yaml:21: lesson.steps[1].choices: Unknown name `Pod a`. Use one of: Job shop/report, Pod shop/report-a, Secret shop/token.
        a.yaml:21: lesson.steps[1].choices: The simulation's answer is `1`. Add it to the choices.
        a.yaml:22: lesson.steps[2].at: The event `request` has already happened. Move this step up, or omit `at` to keep the picture.
        a.yaml:27: lesson.challenge.goals[0].expect[0].fate: unknown fate `delted`. Did you mean `deleted`?
        a.yaml:28: lesson.challenge.goals[1].keeps: `Pod report-a` is not among the scenario's objects. Write `Kind namespace/name`, or `Kind name` if it is cluster-scoped. Did you mean `Pod shop/report-a`?
        a.yaml:28: lesson.challenge.goals[1].times: Invalid value `often`. Examples: 3, "<= 3", ">= 3".
        31: lesson.challenge.right[0]: Does not meet: The Pod still exists
        27: lesson.challenge.goals: Every goal is met before the reader does anything. Add a goal that requires a change.
        a.yaml:32: lesson.challenge.wrong[0]: invalid type: string "kubectl delete job report", expected a list.
        32: lesson.challenge.wrong[0]: `kubectl delete job typo` failed: Error from server (NotFound): jobs.batch "typo" not found
        31: lesson.challenge.right[0]: Does not meet: The Pod still exists; Pod shop/report-a is not deleted. A controller has deleted Pod shop/report-a, which is still needed."#]].assert_eq(&first_lines.join("\n"));
}
