//! What the scheduler and the kubelet report about a pod that cannot start. The reports are derived from the current
//! state, so they end when the pod starts.

use super::client::Client;
use super::jsonpath::{find, plain_text};
use super::{select, storage};
use kubeloupe_core::controllers::internal::kinds::CLAIM;
use kubeloupe_core::kubelet::MissingKey;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::unfinished::{FilterFailure, PendingReason};
use kubeloupe_formats::manifest::current;
use serde_json::Value;
use std::collections::BTreeMap;

/// The most pods that get a report, because each is checked against every node.
const MAX_PODS: usize = 100;

/// The paths of the ConfigMaps and Secrets that containers need, and the key of their names.
const REFERENCES: [(&str, &str, &str); 8] = [
    ("Secret", ".secret", "secretName"),
    ("ConfigMap", ".configMap", "name"),
    ("Secret", ".projected.sources[*].secret", "name"),
    ("ConfigMap", ".projected.sources[*].configMap", "name"),
    ("Secret", ".envFrom[*].secretRef", "name"),
    ("ConfigMap", ".envFrom[*].configMapRef", "name"),
    ("Secret", ".env[*].valueFrom.secretKeyRef", "name"),
    ("ConfigMap", ".env[*].valueFrom.configMapKeyRef", "name"),
];

pub(super) struct Report<'a> {
    pub(super) pod: &'a Object,
    /// The source, reason and message of a warning Event.
    pub(super) event: [String; 3],
    /// Why its containers wait, unless they are being created.
    pub(super) waiting_reason: Option<&'static str>,
}

pub(super) fn reports<'a>(client: &Client<'a>) -> Vec<Report<'a>> {
    let world = client.context.world;
    let pending = world.pending_pods().into_iter().take(MAX_PODS);
    let pending = pending.filter_map(|(key, reason)| Some((&**world.api().get(&key)?, reason)));
    let is_unbound = |pod: &Object| matches!(&pod.facts, Facts::Pod(facts) if facts.node == Name::EMPTY);
    let (unbound, bound): (Vec<_>, Vec<_>) = pending.partition(|(pod, _)| is_unbound(pod));
    let rejections = world.filter_failures(&Vec::from_iter(unbound.iter().map(|(pod, _)| *pod)));
    let unscheduled = unbound
        .iter()
        .zip(rejections)
        .filter_map(|(&(pod, reason), nodes)| {
            let event = [
                "default-scheduler",
                "FailedScheduling",
                &scheduler_message(client, pod, reason, &nodes)?,
            ]
            .map(str::to_owned);
            Some(Report {
                pod,
                event,
                waiting_reason: None,
            })
        });
    let blocked = bound.iter().filter_map(|&(pod, reason)| match reason {
        PendingReason::ConfigurationMissing => missing_configuration(client, pod),
        PendingReason::KeyMissing => missing_key(client, pod),
        PendingReason::VolumeInUse(holder) => volume_in_use(client, pod, world.api().get(&holder)?),
        _ => None,
    });
    unscheduled.chain(blocked).collect()
}

/// Upstream: `reportMultiAttachError` in the attach/detach controller.
fn volume_in_use<'a>(client: &Client<'a>, pod: &'a Object, holder: &Object) -> Option<Report<'a>> {
    let volume = client.context.world.contested_volume(pod, holder)?;
    let message = format!(
        "Multi-Attach error for volume {volume:?} Volume is already used by pod(s) {}",
        client.text(holder.meta.name)
    );
    Some(Report {
        pod,
        event: [
            "attachdetach-controller".into(),
            "FailedAttachVolume".into(),
            message,
        ],
        waiting_reason: None,
    })
}

/// Upstream: `makeEnvironmentVariables` in the kubelet, and `MakePayload` in its volume plugins.
fn missing_key<'a>(client: &Client<'a>, pod: &'a Object) -> Option<Report<'a>> {
    let MissingKey {
        kind,
        name,
        key,
        volume,
    } = client.context.world.missing_key(pod)?;
    let (reason, message, waiting_reason) = match volume {
        Some(volume) => {
            let cause = if kind == "Secret" {
                "references non-existent secret key"
            } else {
                "configmap references non-existent config key"
            };
            (
                "FailedMount",
                format!("MountVolume.SetUp failed for volume {volume:?} : {cause}: {key}"),
                None,
            )
        }
        None => {
            let namespace = client.text(pod.meta.namespace);
            (
                "Failed",
                format!("Error: couldn't find key {key} in {kind} {namespace}/{name}"),
                Some("CreateContainerConfigError"),
            )
        }
    };
    Some(Report {
        pod,
        event: ["kubelet".into(), reason.into(), message],
        waiting_reason,
    })
}

/// Upstream: `FitError`. `None` if the simulation does not know the cause.
fn scheduler_message(
    client: &Client<'_>,
    pod: &Object,
    reason: PendingReason,
    nodes: &[Vec<FilterFailure>],
) -> Option<String> {
    let count_causes = |causes: &mut dyn Iterator<Item = String>| {
        let mut counts = BTreeMap::<String, usize>::new();
        causes.for_each(|cause| *counts.entry(cause).or_default() += 1);
        let entries = std::collections::BTreeSet::from_iter(
            counts.iter().map(|(cause, count)| format!("{count} {cause}")),
        );
        Vec::from_iter(entries).join(", ")
    };
    let describe = |failure: &FilterFailure| failure.message(&client.cluster().names);
    let manifest = current(client.context.world, client.context.epoch, pod);
    let awaited_claims = awaited_claims(client, &manifest);
    let causes = match reason {
        _ if manifest["spec"]["schedulingGates"].is_array() => return None,
        PendingReason::Unschedulable if awaited_claims.contains(&false) => {
            "pod has unbound immediate PersistentVolumeClaims".into()
        }
        PendingReason::Unschedulable if !awaited_claims.is_empty() && nodes.iter().all(Vec::is_empty) => {
            format!(
                "{} node(s) didn't find available persistent volumes to bind",
                nodes.len()
            )
        }
        PendingReason::ClaimGone(claim) => {
            format!("persistentvolumeclaim {:?} not found", client.text(claim.name))
        }
        PendingReason::ClaimTerminating(claim) => format!(
            "persistentvolumeclaim {:?} is being deleted",
            client.text(claim.name)
        ),
        _ if nodes.is_empty() || nodes.iter().any(Vec::is_empty) => return None,
        _ => count_causes(&mut nodes.iter().flatten().map(describe)),
    };
    let preemption = count_causes(&mut nodes.iter().map(|rejections| {
        match !rejections.is_empty() && rejections.iter().all(|failure| failure.is_resolvable()) {
            true => "No preemption victims found for incoming pod".to_owned(),
            false => "Preemption is not helpful for scheduling".to_owned(),
        }
    }));
    let available = format!("0/{} nodes are available", nodes.len());
    // A claim is checked before any node is, and the scheduler's attempt at preemption then ends with this error.
    if matches!(
        reason,
        PendingReason::ClaimGone(_) | PendingReason::ClaimTerminating(_)
    ) || awaited_claims.contains(&false)
    {
        return Some(format!("{available}: {causes}. not found"));
    }
    Some(format!(
        "{available}: {causes}. no new claims to deallocate, preemption: {available}: {preemption}."
    ))
}

/// For each Pending claim of a pod, whether it waits for its first consumer.
fn awaited_claims(client: &Client<'_>, pod: &Value) -> Vec<bool> {
    let world = client.context.world;
    let claims = find(pod, ".spec.volumes[*].persistentVolumeClaim.claimName")
        .into_iter()
        .filter_map(|name| {
            let claim = select::find(
                world,
                client.cluster().kind_named(CLAIM)?,
                pod["metadata"]["namespace"].as_str()?,
                name.as_str()?,
            )?;
            Some(world.fields(claim)).filter(|fields| fields["status"]["phase"] == "Pending")
        });
    claims
        .map(|claim| {
            storage::claim_event(client, &claim).is_some_and(|event| event[1] == "WaitForFirstConsumer")
        })
        .collect()
}

/// Upstream: `GenerateMountVolumeFunc` and `makeEnvironmentVariables` in the kubelet.
fn missing_configuration<'a>(client: &Client<'a>, pod: &'a Object) -> Option<Report<'a>> {
    let world = client.context.world;
    let first_missing = |parent: &Value| {
        REFERENCES.into_iter().find_map(|(kind, path, key)| {
            let (id, references) = (
                client.cluster().kind_named(("", kind))?,
                find(parent, path).into_iter(),
            );
            let mut names = references
                .filter(|reference| reference["optional"] != true)
                .filter_map(|reference| reference[key].as_str());
            let name = names
                .find(|name| select::find(world, id, client.text(pod.meta.namespace), name).is_none())?;
            Some(format!("{} {name:?} not found", kind.to_lowercase()))
        })
    };
    let manifest = current(world, client.context.epoch, pod);
    let mounted = ["initContainers", "containers"]
        .map(|list| find(&manifest, &format!(".spec.{list}[*].volumeMounts[*].name")))
        .concat();
    let from_volume = |needs_mount: bool| {
        let volumes = find(&manifest, ".spec.volumes[*]").into_iter();
        volumes
            .filter(|volume| !needs_mount || mounted.contains(&&volume["name"]))
            .find_map(|volume| {
                let message = format!(
                    "MountVolume.SetUp failed for volume {:?} : {}",
                    plain_text(&volume["name"]),
                    first_missing(volume)?
                );
                Some(("FailedMount", message, "ContainerCreating"))
            })
    };
    let from_container = || {
        let cause = find(&manifest, ".spec.containers[*]")
            .into_iter()
            .find_map(first_missing)?;
        Some(("Failed", format!("Error: {cause}"), "CreateContainerConfigError"))
    };
    // The volumes of a filtered or drawn pod count as mounted.
    let (reason, message, waiting_reason) = from_volume(world.is_whole(pod))
        .or_else(from_container)
        .or_else(|| from_volume(false))?;
    Some(Report {
        pod,
        event: ["kubelet".into(), reason.into(), message],
        waiting_reason: Some(waiting_reason),
    })
}

/// The kubelet's message about the first container that waits for `reason` (upstream: `doBackOff`, `EnsureImageExists`).
pub(super) fn back_off_message(client: &Client<'_>, pod: &Object, reason: &str) -> Option<String> {
    let world = client.context.world;
    let (manifest, fields) = (current(world, client.context.epoch, pod), world.fields(pod));
    let container = ["initContainer", "container"].into_iter().find_map(|list| {
        let mut statuses = fields["status"][format!("{list}Statuses")].as_array()?.iter();
        manifest["spec"][format!("{list}s")]
            .get(statuses.position(|status| status["state"]["waiting"]["reason"] == reason)?)
    })?;
    let [name, namespace, uid] =
        [pod.meta.name, pod.meta.namespace, pod.meta.uid].map(|name| client.text(name));
    Some(match reason {
        "ImagePullBackOff" => format!("Back-off pulling image {}", container["image"]),
        _ => format!(
            "Back-off restarting failed container {} in pod {name}_{namespace}({uid})",
            plain_text(&container["name"])
        ),
    })
}
