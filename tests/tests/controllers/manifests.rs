//! Forecasts whose targets come from a Helm release's manifest or from the dry run of a prune.

use super::*;
use kubeloupe_formats::forecast::Asking;
use kubeloupe_formats::forecast::internal::Selection;
use kubeloupe_formats::text::Lang;

const CLAIM: &str = "PersistentVolumeClaim docs/wiki-pages";

/// Forecasts the background deletion of the objects that `text` names, and returns the JSON report. `text` is a
/// manifest or the output of a dry run.
fn forecast_from_file(
    dump: &Forecaster,
    text: &str,
    namespace: &str,
    helm_uninstall: bool,
) -> Result<Value, String> {
    let manifests = [Source {
        name: "file",
        bytes: text.as_bytes(),
    }];
    let selection = Selection {
        manifests: &manifests,
        namespace: Some(namespace),
        helm_uninstall,
        ..Selection::default()
    };
    let (keys, caveats) = selection
        .resolve_with_caveats(dump)
        .map_err(|error| error.describe(Lang::En))?;
    let mut run = Asking::of_keys(keys, &[Cascade::Background]);
    while !run.advance(dump, u64::MAX) {}
    Ok(serde_json::from_str(&run.finish(dump).with_caveats(&caveats).json()).expect("JSON"))
}

fn read_forecast_file(name: &str) -> String {
    String::from_utf8(read_data(&format!("forecasts/{name}"))).expect("UTF-8")
}

#[test]
fn helm_keeps_only_objects_annotated_in_its_manifest() {
    let dump = load_case("100-helm-keeps-the-claim");
    let manifest = read_forecast_file("100-helm-keeps-the-claim.manifest.yaml");
    let unannotated_manifest = manifest.replace("helm.sh/resource-policy", "other");
    for (manifest, helm_uninstall, destroyed_count, warning) in [
        (&manifest, false, 1, format!("helm uninstall would keep {CLAIM}")),
        (&manifest, true, 0, format!("Helm does not delete {CLAIM}")),
        (
            &unannotated_manifest,
            true,
            1,
            format!("{CLAIM} has the annotation helm.sh/resource-policy in the cluster but not"),
        ),
    ] {
        let report = forecast_from_file(&dump, manifest, "docs", helm_uninstall).expect("the objects exist");
        let forecast = &report["forecasts"][0];
        assert_eq!(
            json_list(&forecast["summary"]["volumesDestroyed"]).len(),
            destroyed_count
        );
        assert_eq!(forecast["summary"]["claimsAtRisk"], json!([]));
        assert!(refs_with_outcome(&forecast["objects"], "deleted").contains(&"Deployment docs/wiki"));
        assert_mentions(&forecast["warnings"], &warning);
    }
}

#[test]
fn pruned_objects_of_a_dry_run_are_the_targets() {
    let dump = load_case("101-what-a-prune-destroys");
    let output = read_forecast_file("101-what-a-prune-destroys.dry-run.txt");
    let with_warning_and_crlf = format!(
        "Warning: deprecated\r\n{}",
        output.replace("server dry", "dry").replace('\n', "\r\n")
    );
    for output in [&output, &with_warning_and_crlf] {
        let report = forecast_from_file(&dump, output, "trial", false).expect("the namespace exists");
        assert_eq!(report["delete"], json!(["Namespace agents"]));
        assert_eq!(report["forecasts"][0], forecast(&dump, "ns/agents"));
        assert_eq!(
            json_list(&report["forecasts"][0]["summary"]["volumesDestroyed"]).len(),
            1
        );
    }
}

#[test]
fn dry_run_may_prune_nothing_but_must_not_have_failed() {
    let dump = load_case("101-what-a-prune-destroys");
    let unchanged_line = "service/web unchanged (server dry run)\n";
    let report = forecast_from_file(&dump, unchanged_line, "trial", false).expect("an empty prune is valid");
    assert_eq!(report["delete"], json!([]));
    for (line, message) in [
        ("Error from server (Forbidden): no", "the dry run failed"),
        (
            "deployment.apps/gone pruned (dry run)",
            "deployment trial/gone was not found",
        ),
    ] {
        let error =
            forecast_from_file(&dump, &format!("{unchanged_line}{line}"), "trial", false).expect_err(line);
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn helm_keep_policy_does_not_protect_against_the_deletion_of_the_namespace() {
    let manifest = read_forecast_file("100-helm-keeps-the-claim.manifest.yaml")
        + "\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: docs}}";
    let report = forecast_from_file(&load_case("100-helm-keeps-the-claim"), &manifest, "docs", true)
        .expect("the objects exist");
    let warnings = &report["forecasts"][0]["warnings"];
    assert_mentions(warnings, &format!("does not protect {CLAIM}"));
    assert!(!warnings.to_string().contains("Helm does not delete"));
}

#[test]
fn not_found_error_mentions_objects_skipped_for_lack_of_a_kind() {
    let dump = load_dump(
        br#"{"kind": "List", "items": [{"metadata": {"name": "web"}},
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a", "uid": "a"}}]}"#,
    );
    assert!(dump.notes().iter().any(|note| note.is_missing_input()));
    let targets = ["deploy/web".to_owned()];
    let selection = Selection {
        targets: &targets,
        ..Selection::default()
    };
    let error = selection.resolve(&dump).expect_err("no Deployment");
    let mentions_kind = |notes| {
        error
            .describe_with_notes(notes, Lang::En)
            .contains("without `kind`")
    };
    assert!(mentions_kind(dump.notes()) && !mentions_kind(&[]));
}

#[test]
fn objects_without_a_namespace_are_read_into_the_default_namespace() {
    use kubeloupe_formats::dump::internal::DumpReader;
    use kubeloupe_formats::forecast::internal::built_in_cluster;
    use kubeloupe_formats::text::{Lang, describe_notes};

    let mut reader = DumpReader::new(built_in_cluster(37), Options::default());
    reader.set_default_namespace("demo");
    reader.add(
        "chart",
        read_data("tests/fixtures/167-chart-objects-ignore-the-namespace-flag.yaml"),
    );
    let (cluster, dump) = reader.finish();
    let notes = describe_notes(&dump.expect("a valid dump").notes, &cluster, Lang::En);
    assert_mentions(
        &json!(notes),
        "No namespace is set on Deployment demo/toggles, so `demo` is used.",
    );
}
