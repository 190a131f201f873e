//! Forecasts a deletion from a dump of a cluster:
//!
//! ```sh
//! cargo run --example forecast -- tests/dumps/full-cluster/everything.json.gz sts/db/redis
//! ```

use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::{DeletionAnalysis, Forecaster, describe_target_error};
use kubeloupe_formats::text::Lang;
use std::process::ExitCode;

fn forecast(path: &str, target: &str) -> Result<DeletionAnalysis, String> {
    let bytes = std::fs::read(path).map_err(|error| format!("cannot read {path}: {error}"))?;
    let sources = [Source {
        name: path,
        bytes: &bytes,
    }];
    // Every simulated controller runs, in the default version of Kubernetes.
    let config = Config::for_snapshot(ControllerSet::all());
    let forecaster =
        Forecaster::read(&sources, config, &Options::default()).map_err(|error| error.to_string())?;
    DeletionAnalysis::new(&forecaster, &[target.to_owned()], None, &[Cascade::Background])
        .map_err(|error| describe_target_error(&error, Lang::En))
}

fn main() -> ExitCode {
    let result = match &std::env::args().collect::<Vec<_>>()[..] {
        [_, path, target] => forecast(path, target),
        _ => Err("usage: forecast DUMP KIND/[NAMESPACE/]NAME".to_owned()),
    };
    match result {
        Ok(analysis) => {
            println!("{}", analysis.text(Lang::En));
            ExitCode::SUCCESS
        }
        Err(message) => {
            eprintln!("{message}");
            ExitCode::from(2)
        }
    }
}

#[test]
fn deleting_redis_destroys_its_volumes() {
    let analysis = forecast("../tests/dumps/full-cluster/everything.json.gz", "sts/db/redis").unwrap();
    assert!(analysis.loses_data());
}
