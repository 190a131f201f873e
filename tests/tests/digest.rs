//! Native and WebAssembly builds reach the same final state. States are compared by digest, a hash of the whole state.
//!
//! This test checks the native digests against `tests/digests/expected.txt`, and `tests/wasm` and a test of the npm
//! package check their digests against the same file.

use crate::support::{data_path, read_data};
use expect_test::expect_file;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::{Config, Schedule};
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{DeletionAnalysis, Forecaster};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};
use std::fmt::Write as _;

/// The dump and the object to delete.
const FORECASTS: &[(&str, &str)] = &[
    ("dumps/shop-cluster/everything.json", "deploy/shop/web"),
    ("dumps/shop-cluster/everything.json", "database/data/orders"),
    ("dumps/shop-cluster/everything.json", "ns/shop"),
    ("dumps/shop-cluster/apps.json", "tenant/acme"),
    ("dumps/shop-cluster/all-cm-secret.yaml", "sts/data/pg"),
    ("dumps/stuck-cluster/everything.json", "ns/data"),
];

/// The scenario file, the schedule and the seed.
const RUNS: &[(&str, &str, u64)] = &[
    ("digests/shop.scenario.yaml", "fair", 1),
    ("digests/shop.scenario.yaml", "random", 7),
    ("digests/shop.scenario.yaml", "random", u64::MAX),
    ("wasm/scenarios/queues.yaml", "fair", 1),
    ("wasm/scenarios/finalizers.yaml", "fair", 1),
    ("wasm/scenarios/expectations.yaml", "fair", 1),
    ("wasm/scenarios/zones.yaml", "fair", 1),
];

#[test]
fn digests_match_expected_file() {
    let mut lines = String::new();
    // The library's default, and the configuration that the npm package uses for dumps.
    let configs = [
        ("forecast", Config::default()),
        ("snapshot", Config::for_snapshot(ControllerSet::all())),
    ];
    let cases = configs
        .iter()
        .flat_map(|config| FORECASTS.iter().map(move |case| (config, case)));
    for ((label, config), (dump, target)) in cases {
        let bytes = read_data(dump);
        let source = Source {
            name: dump,
            bytes: &bytes,
        };
        let forecaster = Forecaster::read(&[source], config.clone(), &Options::default())
            .unwrap_or_else(|error| panic!("{dump}: {error}"));
        let analysis = DeletionAnalysis::new(&forecaster, &[(*target).to_owned()], None, &Cascade::ALL)
            .unwrap_or_else(|error| panic!("{dump}: {error:?}"));
        for forecast in analysis.report().forecasts {
            writeln!(
                lines,
                "{label} {dump} {target} {} {}",
                forecast.cascade, forecast.digest
            )
            .expect("writing to memory cannot fail");
        }
    }
    for &(file, schedule, seed) in RUNS {
        let scenario_path = data_path(file);
        let bytes = read_data(file);
        let folder = scenario_path.parent().expect("a file is in a folder");
        let mut load = |name: &str| std::fs::read(folder.join(name)).map_err(|error| error.to_string());
        let source = Source {
            name: file,
            bytes: &bytes,
        };
        let scenario = read_scenario(source, &mut load, Limits::default())
            .unwrap_or_else(|error| panic!("{file}: {error}"));
        let options = RunOptions {
            trace: false,
            schedule: Some(if schedule == "random" {
                Schedule::Random
            } else {
                Schedule::Fair
            }),
            seed: Some(seed),
            ..RunOptions::default()
        };
        let result = run_scenario(&scenario, options);
        writeln!(lines, "run {file} {schedule} {seed} {}", result.digest)
            .expect("writing to memory cannot fail");
    }
    expect_file!["../digests/expected.txt"].assert_eq(&lines);
}
