//! Figures in which most of a small zone fails, so that one node is tainted before the evictions stop (ND-4).

use crate::common::source;
use kubeloupe_figures::lesson::Script;
use kubeloupe_formats::text::Lang;

const SIX_OF_TEN_FAIL: &str = "tree: |
  Zone/zone-a nodes=10 pods=1
  Zone/zone-b nodes=10 pods=1
steps:
  - fail: 6 of zone-a
";
const SETTING: &str = "nodes: { taintDuringPass: false }";
/// The Pod of `web` is on the node that gets through, so it is replaced.
const STUCK_WORKLOAD: &str = "zones: { zone-a: 4, zone-b: 1 }
tree: Deployment/web replicas=1
steps:
  - fail: 3 of zone-a
    say: Three nodes fail.
  - at: workloadStuck
    say: The Pod is never evicted.
  - at: end
    say: The run ends.
";

fn captions(script: &Script, language_tag: &str) -> Vec<String> {
    let frames = script.frame_file(language_tag).frames;
    frames.into_iter().map(|frame| frame.caption).collect()
}

fn read(text: &str) -> Script {
    Script::read(source(text), None).unwrap()
}

fn error(text: &str) -> String {
    Script::read(source(text), None).err().unwrap().describe(Lang::En)
}

fn failed_checks(text: &str) -> Vec<String> {
    let checks = read(text).review(Lang::En).unwrap().checks;
    let failed = checks.into_iter().filter(|check| !check.ok);
    failed.map(|check| check.message).collect()
}

#[test]
fn caption_says_that_one_node_wins_a_race() {
    let text = captions(&read(SIX_OF_TEN_FAIL), "en").join("\n");
    assert!(text.contains("zone-a-01 is tainted. It wins a race"), "{text}");
    assert_eq!(text.matches("race:").count(), 1, "{text}");
}

#[test]
fn caption_of_the_other_outcome_names_the_usual_one() {
    let text = captions(&read(&format!("{SETTING}\n{SIX_OF_TEN_FAIL}")), "en").join("\n");
    assert!(
        text.contains("usually taints one node") && !text.contains("is tainted"),
        "{text}"
    );
}

#[test]
fn assertion_that_fails_because_of_the_race_names_the_setting() {
    let figure = format!("{SIX_OF_TEN_FAIL}    say: None.\n    assert: [{{ never: tainted }}]");
    let failed = failed_checks(&figure);
    assert!(failed[0].contains(SETTING), "{failed:?}");
    assert_eq!(failed_checks(&format!("{SETTING}\n{figure}")), [""; 0]);
}

#[test]
fn assertion_that_fails_with_either_outcome_does_not_name_the_setting() {
    let failed = failed_checks(&format!(
        "{SIX_OF_TEN_FAIL}    say: All.\n    assert: [{{ happens: tainted, times: 6 }}]"
    ));
    assert!(!failed[0].contains(SETTING), "{failed:?}");
}

#[test]
fn expectation_that_fails_because_of_the_race_names_the_setting() {
    let expect = "expect: { objects: [{ ref: Pod default/zone-a-01-pod-1, fate: changed }] }";
    let failed = read(&format!("{SIX_OF_TEN_FAIL}{expect}")).failed_expectations(Lang::En);
    assert!(
        failed.as_ref().unwrap()[0].message.contains(SETTING),
        "{failed:?}"
    );
}

#[test]
fn moment_that_the_race_prevents_names_the_setting() {
    let message = error(STUCK_WORKLOAD);
    assert!(
        message.contains("steps[1].at") && message.contains(SETTING),
        "{message}"
    );
    read(&format!("{SETTING}\n{STUCK_WORKLOAD}"));
}

#[test]
fn moment_that_neither_outcome_has_does_not_name_the_setting() {
    let message = error(&STUCK_WORKLOAD.replace("workloadStuck", "nodeUp"));
    assert!(
        message.contains("steps[1].at") && !message.contains(SETTING),
        "{message}"
    );
}

#[test]
fn file_opens_with_its_missed_step_marked() {
    let script = Script::open(source(STUCK_WORKLOAD), None).unwrap();
    let captions = captions(&script, "en");
    let marked = Vec::from_iter(
        captions
            .iter()
            .filter(|caption| caption.contains("does not happen")),
    );
    assert!(
        marked.len() == 1 && marked[0].ends_with("The Pod is never evicted."),
        "{captions:?}"
    );
    assert_eq!(captions.last().unwrap(), "The run ends.");
    let errors = Vec::from_iter(script.missed_steps().iter().map(|error| error.describe(Lang::En)));
    assert_eq!(errors, [error(STUCK_WORKLOAD)]);
}

#[test]
fn file_with_an_invalid_moment_does_not_open() {
    let text = STUCK_WORKLOAD.replace("workloadStuck", "workloadStuk");
    let opened = Script::open(source(&text), None);
    assert_eq!(opened.err().unwrap().describe(Lang::En), error(&text));
}
