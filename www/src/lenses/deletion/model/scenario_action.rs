//! Reads scenario actions for a running world, and writes the requests of fixes as such actions.

use kubeloupe_core::apiserver::{Request, Verb};
use kubeloupe_core::object::DiscoveryFailure;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::sim::{Action, Fault, World};
use kubeloupe_engine::document::initial::{Rejection, read_request, target};
use kubeloupe_engine::kubectl::internal::patch_body;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::scenario::internal::resolve_action;
use kubeloupe_formats::wire::{body, object_json};
use serde_json::{Value, json};

/// The step that a scenario action is in this world, to which it can add names.
pub fn read_scenario_action(world: &mut World, epoch: Epoch, value: &Value) -> Result<Action, Rejection> {
    read_request(world, epoch, value).map(|action| resolve_action(world, &action))
}

/// One of a fix's actions in the scenario format.
pub fn fix_action(world: &World, epoch: Epoch, action: &Action) -> Option<Value> {
    match action {
        Action::Client(request) => request_action(world, epoch, request),
        Action::Fault(Fault::Discovery(None)) => Some(json!({ "fault": { "discoveryRecovers": {} } })),
        Action::Fault(Fault::Discovery(Some(DiscoveryFailure::Groups(groups)))) => {
            let versions: Vec<&str> = groups
                .iter()
                .map(|one| world.cluster().names.text(one.group_version))
                .collect();
            Some(json!({ "fault": { "discoveryFails": { "groupVersions": versions } } }))
        }
        _ => None,
    }
}

fn request_action(world: &World, epoch: Epoch, request: &Request) -> Option<Value> {
    let cluster = world.cluster();
    let text = |name| cluster.names.text(name);
    let mut fields = target(cluster, request.target.key());
    match &request.verb {
        Verb::Delete(options) if !options.malformed => {
            let options = body(&cluster.names, &request.verb)?;
            for (key, value) in options.as_object()? {
                fields[key.as_str()] = value.clone();
            }
            Some(json!({ "delete": fields }))
        }
        Verb::Patch(_) => {
            merge_fields(&mut fields, &patch_body(&cluster.names, request)?);
            Some(json!({ "patch": fields }))
        }
        Verb::Finalize(finalize) => {
            let finalizers: Vec<&str> = finalize.spec_finalizers.iter().map(|one| text(*one)).collect();
            Some(json!({ "finalize": { "name": fields["name"], "finalizers": finalizers } }))
        }
        Verb::Create(create) => Some(json!({ "create": object_json(cluster, epoch, &[], &create.object) })),
        _ => None,
    }
}
