//! Inferring the Kubernetes version from the pod template hashes in a dump.

use super::*;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;

/// A dump without Nodes, so that no kubelet version is available.
const CASE: &str = "forecasts/102-version-of-a-dump-without-nodes.yaml";

/// Returns the inferred minor version with the field that it was inferred from, and the loaded dump.
fn load_with_inferred_version(bytes: &[u8]) -> (Option<(u32, &'static str)>, Forecaster) {
    let mut reader = DumpReader::new(built_in_cluster(37), Options::default());
    reader.add("dump", bytes);
    while !reader.advance(1 << 20).expect("a valid dump").done {}
    let version = reader
        .infer_version()
        .map(|version| (version.minor, version.from));
    let (cluster, dump) = reader.finish();
    let config = Config {
        minor: cluster.minor,
        ..Config::for_snapshot(ControllerSet::all())
    };
    (
        version,
        Forecaster::of_dump(cluster, dump.expect("a valid dump"), config),
    )
}

#[test]
fn forecast_for_a_dump_without_nodes_uses_the_version_inferred_from_its_hashes() {
    let (version, dump) = load_with_inferred_version(&read_data(CASE));
    assert_eq!(version, Some((31, "pod-template-hash")));
    let forecast = forecast(&dump, "ns/ci");
    let outcome_seconds = |kind: &str| {
        let object = json_list(&forecast["objects"])
            .iter()
            .find(|object| text(&object["ref"]).starts_with(kind));
        text(&object.expect(kind)["at"])
            .trim_end_matches('s')
            .parse::<f64>()
            .expect("seconds")
            .round()
    };
    assert_eq!(
        [
            outcome_seconds("Service "),
            outcome_seconds("Deployment "),
            outcome_seconds("Pod ")
        ],
        [5.0, 5.0, 3605.0]
    );
}

#[test]
fn newest_replica_set_decides_the_version_at_any_position_in_the_dump() {
    let bytes = read_data(CASE);
    let list = read_tree(
        Source {
            name: "dump",
            bytes: &bytes,
        },
        Limits::default(),
    )
    .expect("YAML");
    let newest = &list["items"][1];
    for position in [0, 5] {
        let mut items = vec![newest.clone(); 6];
        for (index, item) in items
            .iter_mut()
            .enumerate()
            .filter(|(index, _)| *index != position)
        {
            item["metadata"] = json!({"name": format!("old-{index}"), "namespace": "ci",
                "creationTimestamp": "2020-01-01T00:00:00Z", "labels": {"pod-template-hash": "unknown"}});
        }
        assert_eq!(
            load_with_inferred_version(json!(items).to_string().as_bytes()).0,
            Some((31, "pod-template-hash"))
        );
    }
}
