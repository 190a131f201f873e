//! Parsing and running scenario files.

mod actions;
mod manifests;
mod node_faults;
mod parsing;
mod positions;
mod rate_limit;
mod reporting;
mod running;
mod unfinished;
mod versions;
mod writes;

use crate::support::data_path;
use kubeloupe_formats::LoadError;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_scenario, run_scenario};

fn try_read(text: &str) -> Result<Scenario, LoadError> {
    let mut loader = |name: &str| {
        let path = data_path(name);
        std::fs::read(path).map_err(|error| error.to_string())
    };
    read_scenario(
        Source {
            name: "scenario",
            bytes: text.as_bytes(),
        },
        &mut loader,
        Limits::default(),
    )
}

fn read(text: &str) -> Scenario {
    try_read(text).unwrap_or_else(|error| panic!("{error}"))
}

fn read_error(text: &str) -> LoadError {
    match try_read(text) {
        Ok(_) => panic!("expected an error, but read: {text}"),
        Err(error) => error,
    }
}

fn run(text: &str) -> ScenarioResult {
    run_scenario(&read(text), RunOptions::default())
}

/// A scenario without actions: a Deployment with one ReplicaSet and one pod, and an unrelated ConfigMap.
const DEPLOYMENT: &str = r#"
kubeloupe: v1
title: Foreground deletion waits for blocking dependents
kubernetes: "1.37"
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop, uid: d}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: web-1
    namespace: shop
    uid: r
    ownerReferences:
    - {apiVersion: apps/v1, kind: Deployment, name: web, uid: d, controller: true, blockOwnerDeletion: true}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-1-a
    namespace: shop
    uid: p
    ownerReferences:
    - {apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: r, controller: true, blockOwnerDeletion: true}
  spec: {nodeName: n1, terminationGracePeriodSeconds: 30}
  status: {phase: Running}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: other, namespace: shop}
"#;
