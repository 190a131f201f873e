//! The table of zones.

mod dumps;
mod gate;
mod patches;
mod rows;
mod services;
mod starting;
mod upgrade;

use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_engine::zone_table::{
    Column, InputFile, InputOptions, ReportOptions, TableError, ZoneTable, read_input,
};
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang::En;
use serde_json::Value;

fn table_of_text(text: &str) -> Result<ZoneTable, TableError> {
    let source = Source {
        name: "input.yaml",
        bytes: text.as_bytes(),
    };
    let scenario = read_input(&[InputFile::Named(source)], &InputOptions::default())?;
    run_to_completion(ZoneTable::compute(
        scenario,
        &[],
        &|_| (),
        &mut WorkBudget::default(),
    ))
}

fn table(objects: &[Value]) -> ZoneTable {
    table_of_text(&Vec::from_iter(objects.iter().map(Value::to_string)).join("\n---\n")).unwrap()
}

/// The JSON of `kubeloupe zones`.
fn report(table: &ZoneTable, with_patches: bool) -> Value {
    let rows = (0..table.rows.len()).filter(|_| with_patches);
    let offer = |index, column| run_to_completion(table.offer(index, column, &mut WorkBudget::default()));
    let options = ReportOptions {
        offers: Vec::from_iter(rows.map(|index| Column::ALL.map(|column| offer(index, column)))),
        ..ReportOptions::default()
    };
    serde_json::to_value(table.report(&options, En)).unwrap()
}

#[track_caller]
fn entry<'j>(report: &'j Value, name: &str) -> &'j Value {
    let mut all = report["workloads"].as_array().unwrap().iter();
    let found = all.find(|one| one["ref"].as_str().unwrap().rsplit(['/', ' ']).next() == Some(name));
    found.unwrap_or_else(|| panic!("no {name} in {report:#}"))
}

/// The fields of a Pod's spec with one spread constraint. `fields` must name its key and `whenUnsatisfiable`.
fn spread(app: &str, fields: &str) -> String {
    format!(
        "topologySpreadConstraints: [{{maxSkew: 1, labelSelector: {{matchLabels: {{app: {app}}}}}, {fields}}}]"
    )
}

const STRICT: &str = "topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule";
const HONORED: &str =
    "topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, nodeTaintsPolicy: Honor";
const CLAIM: &str = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";

fn mounts(claim: &str) -> String {
    format!("volumes: [{{name: data, persistentVolumeClaim: {{claimName: {claim}}}}}]")
}

fn autoscaler(name: &str, min: u32, max: u32) -> Value {
    let target = format!("scaleTargetRef: {{apiVersion: apps/v1, kind: Deployment, name: {name}}}");
    crate::scheduler::yaml(&format!(
        "{{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {{name: {name}}}, spec: {{minReplicas: {min}, maxReplicas: {max}, {target}}}}}"
    ))
}

/// A budget for the Pods with this `app` label. `limit` is a field such as `minAvailable: 2`.
fn budget(app: &str, limit: &str) -> Value {
    crate::scheduler::yaml(&format!(
        "{{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {{name: {app}}}, spec: {{selector: {{matchLabels: {{app: {app}}}}}, {limit}}}}}"
    ))
}

/// Whether the entry meets a condition of `--fail-on`.
fn meets(entry: &Value, condition: &str) -> bool {
    entry["conditions"]
        .as_array()
        .unwrap()
        .contains(&condition.into())
}
