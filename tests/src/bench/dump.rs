use super::clusters::dump_json;
use super::memory::resident_memory;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::forecast::Forecaster;
use std::time::Instant;

/// The cost of reading a dump (the output of `kubectl get -o json`), forecasting the effects of one deletion, and
/// diagnosing problems in the dump.
pub struct DumpCost {
    pub object_count: usize,
    /// The time to read the dump, build the ownership graph and simulate the cluster without any deletion.
    pub prepare_seconds: f64,
    /// The time to forecast the background deletion of one Deployment and its dependents.
    pub forecast_seconds: f64,
    /// The time to diagnose the prepared dump.
    pub diagnose_seconds: f64,
    /// The growth in resident memory, excluding the input text.
    pub resident_bytes: Option<u64>,
}

/// Measures a generated dump of Deployments with their ReplicaSets and pods.
pub fn measure_dump(deployment_count: u32, pods_per_deployment: u32) -> DumpCost {
    let text = dump_json(deployment_count, pods_per_deployment);
    let sources = [Source {
        name: "generated.json",
        bytes: text.as_bytes(),
    }];
    let memory_before = resident_memory();
    let start = Instant::now();
    let forecaster = Forecaster::read(
        &sources,
        Config {
            controllers: ControllerSet::BASIC,
            ..Config::default()
        },
        &Options::default(),
    )
    .expect("the generated dump is valid");
    let prepare_seconds = start.elapsed().as_secs_f64();
    let resident_bytes = memory_before
        .zip(resident_memory())
        .map(|((before, _), (after, _))| after.saturating_sub(before));
    let object_count = forecaster.objects().count();
    let key = forecaster
        .resolve_target("deployment/bench/d0", None)
        .expect("the first Deployment exists");
    let start = Instant::now();
    let forecast = forecaster.forecast(&[key], Cascade::Background);
    let forecast_seconds = start.elapsed().as_secs_f64();
    assert_eq!(
        forecast.verdicts.len(),
        pods_per_deployment as usize + 2,
        "the Deployment, its ReplicaSet and its pods are deleted"
    );
    let start = Instant::now();
    let findings = Findings::new(&forecaster);
    let diagnose_seconds = start.elapsed().as_secs_f64();
    assert_eq!(
        findings.diagnosis().objects,
        object_count,
        "everything is diagnosed"
    );
    DumpCost {
        object_count,
        prepare_seconds,
        forecast_seconds,
        diagnose_seconds,
        resident_bytes,
    }
}
