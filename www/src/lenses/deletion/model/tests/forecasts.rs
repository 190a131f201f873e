use super::*;

#[test]
fn counts_exclude_what_happens_without_the_deletion() {
    let workspace = open_sample(Sample::SHOP);
    let web = target_of(&workspace, Sample::SHOP);
    let background = forecast(&workspace, web, Cascade::Background);
    assert_eq!(background.counts.of(Mark::Deleted), 6);
    assert_eq!(background.counts.of(Mark::Orphaned), 0);
    assert_eq!(background.counts.anyway, 1);
    let orphan = forecast(&workspace, web, Cascade::Orphan);
    assert_eq!(
        (orphan.counts.of(Mark::Deleted), orphan.counts.of(Mark::Orphaned)),
        (1, 3)
    );
}

#[test]
fn another_version_keeps_object_ids() {
    let workspace = open_sample(Sample::SHOP);
    let mut editor = workspace.editor.clone();
    editor.edit_all_versions(|setup| setup.minor = Some(32));
    let older = Opened::of_editor(editor);
    let (catalog, other) = (&workspace.source().catalog, &older.source().catalog);
    assert_eq!(catalog.entry_count(), other.entry_count());
    for id in catalog.objects() {
        // Only the preferred apiVersion can differ.
        assert_eq!(catalog.get(id).identity.uid, other.get(id).identity.uid);
        assert_eq!(catalog.get(id).owners.len(), other.get(id).owners.len());
    }
    assert_eq!(older.world().config().minor, 32);
    assert_eq!(older.source().cluster.minor, 32);
}

#[test]
fn findings_and_forecasts_equal_those_of_the_cli() {
    use kubeloupe_core::sim::Config;
    use kubeloupe_formats::Source as File;
    use kubeloupe_formats::diagnosis::Findings;
    use kubeloupe_formats::dump::{Options, read_dump};
    use kubeloupe_formats::forecast::Forecaster;
    use kubeloupe_formats::forecast::internal::{built_in_cluster, impact_json};
    let dumps = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/dumps/");
    for (name, questions) in [
        (
            "stuck-cluster/everything.json",
            ["Namespace  data", "Namespace  team-x"],
        ),
        (
            "shop-cluster/everything.json",
            ["Namespace  shop", "Deployment shop web"],
        ),
    ] {
        let bytes = std::fs::read(format!("{dumps}{name}")).unwrap();
        let file = File { name, bytes: &bytes };
        let mut cluster = built_in_cluster(37);
        let dump = read_dump(&[file], &mut cluster, &Options::default()).unwrap();
        let forecaster = Forecaster::of_dump(
            cluster,
            dump,
            Config::for_snapshot(kubeloupe_core::controllers::ControllerSet::all()),
        );
        let workspace = open(Inputs::one(name, bytes.clone()));
        let config = workspace.world().config();
        assert_eq!(config, forecaster.world().config(), "{name}");
        let expected = Findings::new(&forecaster).text(Lang::En);
        let shown = workspace.findings().unwrap();
        assert_eq!(shown.findings.text(Lang::En), expected, "{name}");
        for question in questions {
            let words: Vec<&str> = question.split(' ').collect();
            let [kind, namespace, object] = words[..] else {
                panic!("{question}");
            };
            let id = workspace
                .source()
                .catalog
                .find(kind, namespace, object)
                .expect(question);
            let target = format!(
                "{kind}/{}{object}",
                if namespace.is_empty() {
                    String::new()
                } else {
                    format!("{namespace}/")
                }
            );
            for cascade in [Cascade::Background, Cascade::Foreground] {
                let outcomes = forecast(&workspace, id, cascade);
                let expected = kubeloupe_formats::forecast::DeletionAnalysis::new(
                    &forecaster,
                    std::slice::from_ref(&target),
                    None,
                    &[cascade],
                )
                .expect(question);
                assert_eq!(
                    impact_json(&outcomes.impact),
                    impact_json(&expected.impacts()[0]),
                    "{name}: {question}"
                );
            }
        }
    }
}

#[test]
fn recent_deletion_is_not_stuck() {
    use kubeloupe_core::analyse::internal::ObjectOutcome;
    let dump = include_bytes!("../../../../../../tests/dumps/stuck-states/mid-deletion-8s.json.gz");
    let workspace = open(Inputs::one("dump", &dump[..]));
    let mut run = ImpactRun::new(workspace.forecast(&[], Cascade::Background));
    let outcomes = std::iter::repeat_with(|| workspace.advance(&mut run, 64))
        .flatten()
        .next()
        .unwrap();
    let fates: Vec<ObjectOutcome> = outcomes
        .impact
        .forecast
        .verdicts
        .iter()
        .map(|verdict| verdict.fate)
        .collect();
    assert!(fates.contains(&ObjectOutcome::Deleting) && !fates.contains(&ObjectOutcome::Stuck));
}

#[test]
fn preview_starts_from_the_shown_step() {
    let (mut workspace, web) = delete_web(Cascade::Orphan);
    play_to_end(&mut workspace);
    let deleted = |workspace: &mut Opened, from_position| {
        let (start, question) = workspace.preview_start(web, from_position).unwrap();
        let mut run = ImpactRun::new(start.with_query(question));
        let outcomes = std::iter::repeat_with(|| workspace.advance(&mut run, 64))
            .flatten()
            .next();
        outcomes.unwrap().counts.of(Mark::Deleted)
    };
    assert_eq!(deleted(&mut workspace, false), 6);
    assert_eq!(deleted(&mut workspace, true), 0);
}
