use kubeloupe_core::apiserver::{PatchForm, Request, Verb};
use kubeloupe_core::object::{DiscoveryFailure, Facts, Name, merge_fields};
use kubeloupe_core::sim::{Action, Fault, World};
use kubeloupe_engine::kubectl::patch_body;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::input::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::read_action;
use kubeloupe_formats::wire::{body, object_json};
use serde_json::{Value, json};

/// A request that somebody made, as scenario files write it; `None` where reading it would not give the same.
pub fn deed(world: &World, epoch: Epoch, action: &Action) -> Option<Value> {
    let value = worded_action(world, epoch, action)?;
    // These are read back without a resourceVersion or an error text, and have the same effect.
    if value.get("finalize").or(value.get("fault")).is_some() {
        return Some(value);
    }
    // The words of a request that is already there are no new ones, but reading may need some.
    let mut copy = world.clone();
    (read_deed(&mut copy, epoch, &value).as_ref() == Some(action)).then_some(value)
}

/// The request that these words are, in this world.
pub fn read_deed(world: &mut World, epoch: Epoch, value: &Value) -> Option<Action> {
    let text = value.to_string();
    let source = Source {
        name: "link",
        bytes: text.as_bytes(),
    };
    let mut action = read_action(source, world, epoch, Limits::default()).ok()?;
    // The app creates objects without spec fields, so drop the placeholder uid that would attach them.
    if let Action::Client(request) = &mut action
        && let Verb::Create(create) = &mut request.verb
    {
        create.object.meta.uid = Name::EMPTY;
    }
    Some(action)
}

/// A request as a link replays it. With reconcilers, reading a request keeps more of a pod than reading a dump does.
pub fn as_replayed(world: &mut World, epoch: Epoch, action: &Action) -> Option<Action> {
    let Action::Client(request) = action else {
        return None;
    };
    let value = worded(world, epoch, request)?;
    read_deed(world, epoch, &value)
}

/// A request or a change of discovery, as an action of a scenario.
pub fn worded_action(world: &World, epoch: Epoch, action: &Action) -> Option<Value> {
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
