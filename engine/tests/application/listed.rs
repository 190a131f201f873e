//! A scenario's `files` and `assume`, as `kubeloupe run` reads them.

use super::{REPORTS, assert_says, case};
use crate::common::source;
use crate::scheduler::workload;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::{Script, for_run, inline_files};
use kubeloupe_formats::scenario::application::pack_folder;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};
use kubeloupe_formats::text::Lang;

fn load(name: &str) -> Result<Vec<u8>, String> {
    std::fs::read(format!("{REPORTS}/{name}")).map_err(|error| error.to_string())
}

/// The JSON of the result.
fn run(text: &str) -> String {
    let text = inline_files(source(text), &mut load)
        .unwrap()
        .unwrap_or(text.into());
    let script = for_run(source(&text), || Script::read(source(&text), None)).unwrap();
    let scenario = ScenarioFile::new("a.json", script.scenario_with_commands().unwrap())
        .read()
        .unwrap();
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    assert!(run.advance(u64::MAX));
    run.report().to_json()
}

#[test]
fn scenario_assumes_only_if_it_asks() {
    let text = case("303-secret-is-kept-out-of-git");
    assert_says(
        &run(&text),
        &[
            r#""result":"interrupted""#,
            "Assumed: Secret default/web-login exists. Deployment default/web needs this.",
        ],
    );
    assert_says(
        &run(&text.replace("assume: true", "")),
        &[r#""result":"unready""#, "Secret web-login is missing"],
    );
}

#[test]
fn figures_and_plain_scenarios_assume_for_their_files() {
    let files = "assume: true\nfiles: [308-helm-test-pod-is-the-worst-result.yaml]\n";
    let result = run(&format!("{files}steps: [fail: zone-a]"));
    assert_says(&result, &["shop-test-connection is not installed"]);
    assert!(!result.contains("shop-test-connection\""));
    let read = |fields: &str| {
        read_scenario(
            source(&format!("kubeloupe: v1\n{files}{fields}")),
            &mut load,
            Default::default(),
        )
    };
    assert!(read("authored: true").unwrap().config.has_zones);
    assert_says(&read("").unwrap_err().to_string(), &["`kubeloupe: v2`"]);
}

#[test]
fn error_in_a_listed_file_names_that_file() {
    let figure = "files: [304-error-names-a-line-that-does-not-exist.yaml]\nsteps: [say: a]";
    let error = inline_files(source(figure), &mut load).unwrap_err();
    assert_says(
        &error.to_string(),
        &["does-not-exist.yaml, line 20: Deployment web", "env[0].value"],
    );
    let error = inline_files(source(figure), &mut |_| Ok(b"kind: Pod\n  a: b".into())).unwrap_err();
    assert_says(&error.to_string(), &["does-not-exist.yaml", "line 2"]);
}

#[test]
fn misspelled_kind_gets_a_note() {
    assert_says(
        &run(&case("311-misspelled-kind")),
        &["DEPLOYMENT default/web", "Did you mean apps/v1 Deployment?"],
    );
}

#[test]
fn size_limits_of_a_figure_do_not_apply_to_a_run() {
    let objects = serde_json::Value::from_iter(
        (0..30).map(|number| workload("Deployment", &format!("web{number}"), 1, "")),
    );
    let text = format!(
        "objects: {objects}\nsteps: [kubectl: kubectl delete deploy web7]\n#{}",
        "-".repeat(300_000)
    );
    assert!(Script::read(source(&text), None).is_err());
    assert_says(&run(&text), &[r#""fate":"deleted""#]);
}

/// The notes and warnings of a figure whose only entry of `files` has these bytes.
fn review(bytes: &[u8]) -> String {
    let text = inline_files(source("files: [app]\nsteps: [say: a]"), &mut |_| {
        Ok(bytes.to_vec())
    });
    let text = text.unwrap().unwrap();
    let script = Script::read(source(&text), None).unwrap();
    serde_json::to_string(&script.review(Lang::En).unwrap()).unwrap()
}

#[test]
fn note_of_a_figure_names_assume_unless_the_file_has_that_field() {
    let web = workload(
        "Deployment",
        "web",
        2,
        "containers: [{name: c, image: c, envFrom: [{secretRef: {name: key}}]}]",
    );
    let notes = |header: &str| {
        let text = format!("{header}\nobjects: [{web}]\nsteps: [say: a]");
        let notes = Script::read(source(&text), None).unwrap().notes(Lang::En);
        notes
            .iter()
            .filter(|note| note.message.contains("`assume: true`"))
            .count()
    };
    assert_eq!(["", "assume: false", "assume: true"].map(notes), [1, 0, 0]);
}

#[test]
fn warnings_name_the_file_and_line() {
    let web = workload("Deployment", "web", 1, "").to_string();
    for faulty in [
        web.replace("replicas", "replica"),
        workload("Deployment", "Bad_Name", 1, "").to_string(),
        web.replace("apps/v1", "apps/v1beta1"),
        web.replace("apps/v1", "extensions/v1beta1"),
        web.replace(r#""matchLabels":{"#, r#""matchLabels":{"other":"a","#),
        "{apiVersion: v1, kind: Secret, metadata: {name: a}, data: {a: '!'}}".into(),
    ] {
        let text = format!("apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\n---\n{faulty}");
        assert_says(&review(text.as_bytes()), &["app, line 5"]);
    }
}

#[test]
fn manifests_beside_a_chart_run_without_its_templates() {
    let [web, other] = ["web", "other"].map(|name| workload("Deployment", name, 1, "").to_string());
    let files = [
        ("web.yaml", &*web),
        ("chart/Chart.yaml", "apiVersion: v2\nname: shop"),
        ("chart/templates/valid.yaml", &other),
        (
            "chart/templates/invalid.yaml",
            "{{- if .Values.a }}\nkind: Pod\n{{- end }}",
        ),
    ];
    let folder = pack_folder(files.map(|(name, text)| (name, text.as_bytes()))).unwrap();
    let notes = review(&folder);
    assert_says(&notes, &["helm template ./app/chart"]);
    assert!(!notes.contains("invalid.yaml"), "{notes}");
    let file = super::try_open(&[("shop.tar", &folder)]).unwrap().unwrap();
    assert_eq!(super::running_pods(&file), 1);
    assert_says(
        &super::notes(&file),
        &["Unpack the archive", "helm template ./chart"],
    );
}

#[test]
fn folder_survives_a_foreign_file_and_repeated_objects() {
    let web = workload("Deployment", "web", 1, "").to_string();
    let files = [
        ("a.yaml", &*web),
        ("b.yaml", &web),
        ("c.yaml", &web),
        ("launch.json", "{\n  // a comment\n  \"a\": [}"),
    ];
    let notes = review(&pack_folder(files.map(|(name, text)| (name, text.as_bytes()))).unwrap());
    assert_says(&notes, &["launch.json"]);
    assert_eq!(notes.matches("c.yaml, line 1 is used").count(), 2, "{notes}");
}
