//! Exporting objects as JSON and forecasts as Markdown.

use crate::support::data_path;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::object::Name;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::dump::{Epoch, Options};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::forecast::{DeletionAnalysis, Forecaster};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::object_json;
use serde_json::{Value, json};

/// Returns a forecaster for the dump, and the dump's nodes that have stopped sending heartbeats.
fn read_forecaster(bytes: Vec<u8>, epoch: Option<Epoch>) -> (Forecaster, Vec<Name>) {
    let options = Options {
        epoch,
        ..Options::default()
    };
    let mut reader = DumpReader::new(built_in_cluster(37), options);
    reader.add("dump.json", bytes);
    let (cluster, dump) = reader.finish();
    let dump = dump.unwrap_or_else(|error| panic!("{error}"));
    let unresponsive_nodes = dump.silent_nodes.clone();
    (
        Forecaster::of_dump(cluster, dump, Config::default()),
        unresponsive_nodes,
    )
}

fn export_list((forecaster, unresponsive_nodes): &(Forecaster, Vec<Name>)) -> Value {
    let items = forecaster.objects();
    let items = items.map(|object| {
        object_json(
            forecaster.cluster(),
            forecaster.epoch(),
            unresponsive_nodes,
            object,
        )
    });
    json!({ "apiVersion": "v1", "kind": "List", "items": items.collect::<Vec<Value>>() })
}

#[test]
fn exported_objects_round_trip_and_give_the_same_forecast() {
    for (dump, target) in [
        ("shop-cluster/everything.json", "deploy/shop/web"),
        ("stuck-cluster/everything.json", "database/data/orders"),
    ] {
        let path = data_path("dumps").join(dump);
        let bytes = std::fs::read(&path).unwrap_or_else(|error| panic!("{dump}: {error}"));
        let original_dump = read_forecaster(bytes, None);
        let exported = export_list(&original_dump);
        let reloaded_dump = read_forecaster(exported.to_string().into_bytes(), Some(original_dump.0.epoch()));
        assert_eq!(export_list(&reloaded_dump), exported, "{dump}");
        let analyse = |forecaster: &Forecaster| {
            DeletionAnalysis::new(forecaster, &[target.to_owned()], None, &Cascade::ALL)
                .unwrap_or_else(|error| panic!("{dump}: {error:?}"))
        };
        let (original, reloaded) = (analyse(&original_dump.0), analyse(&reloaded_dump.0));
        // A verdict is the forecast's result for one object.
        assert!(!original.forecasts()[0].verdicts.is_empty(), "{dump}");
        assert_eq!(original.text(Lang::En), reloaded.text(Lang::En), "{dump}");
    }
}

#[test]
fn markdown_report_describes_the_first_policy_and_escapes_names() {
    let path = data_path("dumps/shop-cluster/everything.json");
    let (shop, _) = read_forecaster(std::fs::read(path).expect("the dump is readable"), None);
    let analysis = DeletionAnalysis::new(&shop, &["deploy/shop/web".to_owned()], None, &Cascade::ALL)
        .expect("the object exists");
    let report = analysis.markdown(Lang::En);
    for expected in [
        "## Deleting Deployment shop/web (Kubernetes 1.37, --cascade=background)\n",
        "- Objects deleted: 6\n",
        "- Pod shop/web-58c44d967-\\* ×3: deleted after 30s",
        "### Assumptions\n",
    ] {
        assert!(report.contains(expected), "{expected}\n{report}");
    }
    assert!(
        analysis
            .markdown(Lang::Zh)
            .contains("## 删除 Deployment shop/web")
    );
}
