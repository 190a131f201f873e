use crate::state::{Rejection, RejectionReason};
use kubeloupe_core::apiserver::{PatchForm, Request, Verb};
use kubeloupe_core::object::{DiscoveryFailure, Facts, Name, merge_fields};
use kubeloupe_core::sim::{Action, Fault, World};
use kubeloupe_engine::kubectl::patch_body;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::read_action;
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::wire::{body, object_json};
use serde_json::{Value, json};

/// A request that somebody made, as scenario files write it; `None` where reading it would not give the same.
pub fn to_exact_scenario_action(world: &World, epoch: Epoch, action: &Action) -> Option<Value> {
    let value = to_scenario_action(world, epoch, action)?;
    // These are read back without a resourceVersion or an error text, and have the same effect.
    if value.get("finalize").or(value.get("fault")).is_some() {
        return Some(value);
    }
    // The words of a request that is already there are no new ones, but reading may need some.
    let mut copy = world.clone();
    (read_scenario_action(&mut copy, epoch, &value).as_ref() == Ok(action)).then_some(value)
}

/// The request that these words are, in this world.
pub fn read_scenario_action(world: &mut World, epoch: Epoch, value: &Value) -> Result<Action, Rejection> {
    let text = value.to_string();
    let source = Source {
        name: "action",
        bytes: text.as_bytes(),
    };
    let mut action =
        read_action(source, world, epoch, Limits::default()).map_err(|error| RejectionReason::Api {
            code: 400,
            message: describe_error(&error, Lang::En),
        })?;
    // The app creates objects without spec fields, so drop the placeholder uid that would attach them.
    if let Action::Client(request) = &mut action
        && let Verb::Create(create) = &mut request.verb
    {
        create.object.meta.uid = Name::EMPTY;
    }
    Ok(action)
}

/// A request or a change of discovery, as an action of a scenario.
pub fn to_scenario_action(world: &World, epoch: Epoch, action: &Action) -> Option<Value> {
    match action {
        Action::Client(request) => worded(world, epoch, request),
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

fn worded(world: &World, epoch: Epoch, request: &Request) -> Option<Value> {
    let cluster = world.cluster();
    let text = |name| cluster.names.text(name);
    let kind = cluster.kinds.get(request.target.kind);
    let mut said = json!({
        "apiVersion": text(request.target.api_version),
        "kind": text(kind.kind),
        "name": text(request.target.name),
    });
    if kind.is_namespaced() {
        said["namespace"] = text(request.target.namespace).into();
    }
    match &request.verb {
        Verb::Delete(options) if !options.malformed => {
            let options = body(&cluster.names, &request.verb)?;
            for (key, value) in options.as_object()? {
                said[key.as_str()] = value.clone();
            }
            Some(json!({ "delete": said }))
        }
        Verb::Patch(patch) => {
            merge_fields(&mut said, &patch_body(&cluster.names, request)?);
            if patch.form == PatchForm::Strategic {
                said["type"] = "strategic".into();
            }
            Some(json!({ "patch": said }))
        }
        // Scaling is the only update that a user can make.
        Verb::Update(object) => {
            said["replicas"] = match &object.facts {
                Facts::Deployment(facts) => facts.spec.replicas.into(),
                Facts::ReplicaSet(facts) => facts.spec.replicas.into(),
                _ => return None,
            };
            Some(json!({ "scale": said }))
        }
        Verb::Finalize(finalize) => {
            let finalizers: Vec<&str> = finalize.spec_finalizers.iter().map(|one| text(*one)).collect();
            Some(json!({ "finalize": { "name": said["name"], "finalizers": finalizers } }))
        }
        Verb::Create(create) => Some(json!({ "create": object_json(cluster, epoch, &[], &create.object) })),
        _ => None,
    }
}
