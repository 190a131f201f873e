//! `kubectl delete`.

use super::args::{Args, parse_bool};
use super::client::{Client, type_name};
use super::manifest::array_items;
use super::select::select;
use super::{Result, clock, usage_error, wait};
use kubeloupe_core::controllers::internal::kinds::{CLAIM, POD};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Name, Object};
use serde_json::{Value, json};

const FORCE_WARNING: &str = "Warning: Immediate deletion does not wait for confirmation that the running resource has \
    been terminated. The resource may continue to run on the cluster indefinitely.";

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let grace_seconds = grace_period(args)?;
    let options = options(client, args, grace_seconds)?;
    let timeout = clock::duration_flag(args, "timeout")?;
    let selection = select(client, args, &args.positionals)?;
    if grace_seconds == Some(0) {
        client.warn(FORCE_WARNING);
    }
    if selection.objects.is_empty() && selection.named_count == 0 {
        client.print("No resources found");
    }
    if args.string_flag("namespace").is_some()
        && selection
            .objects
            .iter()
            .any(|object| object.meta.namespace == Name::EMPTY)
    {
        client.warn("Warning: deleting cluster-scoped resources, not scoped to the provided namespace");
    }
    let mut remaining = Vec::new();
    for object in selection.objects {
        if let Err(error) = send(client, object, &options) {
            client.record_result(Err(error));
            continue;
        }
        let is_held = object
            .meta
            .finalizers
            .iter()
            .any(|&name| client.text(name) != "batch.kubernetes.io/job-tracking");
        if is_held && client.group_kind(object.kind) == POD && !client.context.world.is_whole(object) {
            client.add_note(tr!(client.context.lang, kubectl_held_pod_keeps_status));
        }
        if client.group_kind(object.kind) == CLAIM && has_unscheduled_replica(client, object) {
            client.add_note(&tr!(
                client.context.lang,
                kubectl_claim_returns_later,
                claim = client.text(object.meta.name)
            ));
        }
        remaining.extend(client.updated_world.api().get(&object.key()).map(|_| object));
    }
    let is_dry_run = args.string_flag("dry-run").is_some_and(|value| value != "none");
    if remaining.is_empty() || is_dry_run || args.string_flag("wait").is_some() && !args.is_enabled("wait") {
        return Ok(());
    }
    let lang = client.context.lang;
    if !(client.environment.waits_for_deletion || client.environment.blocks) && timeout.is_none() {
        client.add_note(tr!(lang, kubectl_delete_does_not_wait));
    } else if let Some(object) = wait::until(client, &remaining, timeout, &Value::is_null).first() {
        let note = tr!(
            lang,
            kubectl_delete_never_ends,
            object = client.qualified_name(object)
        );
        timeout.is_none().then(|| client.add_note(&note));
    }
    Ok(())
}

pub(super) fn options(client: &mut Client<'_>, args: &Args, grace_seconds: Option<i64>) -> Result<Value> {
    let mut options = json!({ "propagationPolicy": propagation_policy(client, args)? });
    if let Some(seconds) = grace_seconds {
        options["gracePeriodSeconds"] = seconds.into();
    }
    Ok(options)
}

/// Deletes one object, and says so.
pub(super) fn send(client: &mut Client<'_>, object: &Object, options: &Value) -> Result {
    client.send("delete", object, options.clone())?;
    let (kind, name) = (
        type_name(client.cluster(), object.kind),
        client.text(object.meta.name),
    );
    let operation = if options["gracePeriodSeconds"] == 0 {
        "force deleted"
    } else {
        "deleted"
    };
    client.print(match client.text(object.meta.namespace) {
        "" => format!("{kind} {name:?} {operation}"),
        namespace => format!("{kind} {name:?} {operation} from {namespace} namespace"),
    });
    Ok(())
}

fn propagation_policy(client: &mut Client<'_>, args: &Args) -> Result<&'static str> {
    let cascade = args.string_flag("cascade").unwrap_or("background");
    let policy = match (cascade, parse_bool(cascade)) {
        ("background", _) | (_, Some(true)) => "Background",
        ("orphan", _) | (_, Some(false)) => "Orphan",
        ("foreground", _) => "Foreground",
        _ => {
            return usage_error(&format!(
                r#"invalid cascade value ({cascade}). Must be "background", "foreground", or "orphan""#
            ));
        }
    };
    if parse_bool(cascade).is_some() {
        let cascade_value = policy.to_lowercase();
        client.warn(format!("warning: --cascade={cascade} is deprecated (boolean value) and can be replaced with --cascade={cascade_value}."));
    }
    Ok(policy)
}

/// kubectl sends a grace period of 0 only with `--force`.
fn grace_period(args: &Args) -> Result<Option<i64>> {
    let mut seconds = args.integer_flag("grace-period").filter(|seconds| *seconds >= 0);
    if args.is_enabled("now") && seconds.replace(1).is_some() {
        return usage_error("--now and --grace-period cannot be specified together");
    }
    match (args.is_enabled("force"), seconds) {
        (true, Some(1..)) => {
            usage_error("--force and --grace-period greater than 0 cannot be specified together")
        }
        (true, _) => Ok(Some(0)),
        (false, _) => Ok(seconds.map(|seconds| seconds.max(1))),
    }
}

/// Whether the claim is used by a StatefulSet's Pod that has no Node, and therefore does not protect it.
fn has_unscheduled_replica(client: &Client<'_>, claim: &Object) -> bool {
    let world = client.context.world;
    let pods = client.cluster().kind_named(POD).into_iter();
    pods.flat_map(|kind| world.api().of_kind(kind)).any(|pod| {
        pod.meta.namespace == claim.meta.namespace
            && matches!(&pod.facts, Facts::Pod(facts) if facts.node == Name::EMPTY)
            && controller_of(pod).is_some_and(|owner| client.text(owner.kind) == "StatefulSet")
            && client.text(claim.meta.name).ends_with(client.text(pod.meta.name))
            && array_items(&world.fields(pod)["spec"]["volumes"])
                .iter()
                .any(|volume| volume["persistentVolumeClaim"]["claimName"] == client.text(claim.meta.name))
    })
}
