use super::clusters::dump_text;
use super::memory::resident_memory;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::Forecaster;
use std::time::Instant;

/// The cost of reading a dump, forecasting one deletion and diagnosing the dump.
pub struct DumpCost {
    pub objects: usize,
    /// The time to read the dump, build the graph and simulate the baseline without a deletion.
    pub prepare_seconds: f64,
    /// The time to forecast the background deletion of one Deployment and its dependents.
    pub forecast_seconds: f64,
    /// The time to diagnose the prepared dump.
    pub diagnose_seconds: f64,
    /// The growth in resident memory, excluding the input text.
    pub resident_bytes: Option<u64>,
}

/// Measures a dump of `deployments` Deployments with `pods` pods each.
pub fn measure_dump(deployments: u32, pods: u32) -> DumpCost {
    let text = dump_text(deployments, pods);
    let sources = [Source {
        name: "generated.json",
        bytes: text.as_bytes(),
    }];
    let memory_before = resident_memory();
    let start = Instant::now();
    let forecaster = Forecaster::read(&sources, Config::default(), &Options::default())
        .expect("the generated dump is valid");
    let prepare_seconds = start.elapsed().as_secs_f64();
    let resident_bytes = memory_before
        .zip(resident_memory())
        .map(|((before, _), (after, _))| after.saturating_sub(before));
    let objects = forecaster.objects().count();
    let key = forecaster
        .resolve_target("deployment/bench/d0", None)
        .expect("the first Deployment exists");
    let start = Instant::now();
    let forecast = forecaster.forecast(&[key], Cascade::Background);
    let forecast_seconds = start.elapsed().as_secs_f64();
    assert_eq!(
        forecast.verdicts.len(),
        pods as usize + 2,
        "the Deployment, its ReplicaSet and its pods are deleted"
    );
    let start = Instant::now();
    let findings = Findings::new(&forecaster);
    let diagnose_seconds = start.elapsed().as_secs_f64();
    assert_eq!(findings.diagnosis().objects, objects, "everything is diagnosed");
    DumpCost {
        objects,
        prepare_seconds,
        forecast_seconds,
        diagnose_seconds,
        resident_bytes,
    }
}
