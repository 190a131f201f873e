//! `kubectl rollout restart`, `undo` and `history`.

use super::args::Args;
use super::client::Client;
use super::select::{namespace, select};
use super::{Result, template, usage_error};
use kubeloupe_core::object::Object;
use kubeloupe_formats::scenario::{revision_to_restore, revisions};
use serde_json::json;

/// Runs `subcommand` for each selected object.
pub(super) fn run(
    client: &mut Client<'_>,
    args: &Args,
    subcommand: fn(&mut Client<'_>, &Args, &Object) -> Result,
) -> Result {
    if args.positionals.is_empty() {
        return usage_error("required resource not specified");
    }
    let selection = select(client, args, &args.positionals)?;
    if selection.objects.is_empty() && selection.named_count == 0 {
        let namespace = namespace(client.context, args).unwrap_or_default();
        client.print(format!("No resources found in {namespace} namespace."));
    }
    for object in selection.objects {
        let result = subcommand(client, args, object);
        client.record_result(result);
    }
    Ok(())
}

pub(super) fn restart(client: &mut Client<'_>, args: &Args, object: &Object) -> Result {
    let (resource, name) = (client.resource_name(object), client.text(object.meta.name));
    if !has_rollouts(client, object) {
        return usage_error(&format!("{resource} {name:?} restarting is not supported"));
    }
    if template::deployment(client, object, args.verb.name())?
        .spec
        .paused
    {
        return usage_error(&format!(
            "{resource} {name:?} can't restart paused deployment (run rollout resume first)"
        ));
    }
    let now = client
        .context
        .epoch
        .timestamp(client.context.world.now().truncate_to_seconds());
    let changes = json!({ "metadata": { "annotations": { "kubectl.kubernetes.io/restartedAt": now } } });
    if !client.patch(object, "strategic", json!({ "spec": { "template": changes } }))? {
        return usage_error(&format!(
            "failed to create patch for {name}: if restart has already been triggered within the past second, please wait before attempting to trigger another"
        ));
    }
    client.print(format!("{} restarted", client.qualified_name(object)));
    Ok(())
}

pub(super) fn undo(client: &mut Client<'_>, args: &Args, object: &Object) -> Result {
    check_kind(client, object, "rollbacker")?;
    let facts = template::deployment(client, object, args.verb.name())?;
    let (revision, name) = (
        args.integer_flag("to-revision").unwrap_or(0),
        client.text(object.meta.name),
    );
    let Some(template) = revision_to_restore(client.context.world, object, revision) else {
        return usage_error(&match revision {
            0 => format!("no rollout history found for deployment {name:?}"),
            _ => format!("unable to find specified revision {revision} in history"),
        });
    };
    if facts.spec.paused {
        return usage_error(&format!(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume deployment/{name}' and try again"
        ));
    }
    let operation = if template.equals_ignoring(&facts.spec.template, Default::default()) {
        format!("skipped rollback (current template already matches revision {revision})")
    } else {
        client.send("rollback", object, json!({ "toRevision": revision }))?;
        "rolled back".into()
    };
    client.print(format!("{} {operation}", client.qualified_name(object)));
    Ok(())
}

pub(super) fn history(client: &mut Client<'_>, args: &Args, object: &Object) -> Result {
    check_kind(client, object, "history viewer")?;
    template::deployment(client, object, args.verb.name())?;
    let revisions = revisions(client.context.world, object);
    let rows = String::from_iter(
        revisions
            .iter()
            .map(|(revision, _)| format!("{revision:<9} <none>\n")),
    );
    client.print(format!("{} ", client.qualified_name(object)));
    client.print(if rows.is_empty() {
        "No rollout history found.".into()
    } else {
        format!("REVISION  CHANGE-CAUSE\n{rows}")
    });
    Ok(())
}

fn has_rollouts(client: &Client<'_>, object: &Object) -> bool {
    matches!(
        client.group_kind(object.kind),
        ("apps", "DaemonSet" | "Deployment" | "StatefulSet")
    )
}

/// Fails as kubectl does if it has no `helper` for the object's kind.
fn check_kind(client: &Client<'_>, object: &Object, helper: &str) -> Result {
    let (group, kind) = client.group_kind(object.kind);
    let qualified_kind = format!("{kind}.{group}");
    let qualified_kind = qualified_kind.trim_end_matches('.');
    match kind {
        _ if has_rollouts(client, object) => Ok(()),
        "CronJob" | "Job" | "Pod" | "ReplicaSet" | "ReplicationController" => usage_error(&format!(
            "no {helper} has been implemented for {qualified_kind:?}"
        )),
        _ => usage_error(&format!(
            "error retrieving {} for {qualified_kind:?}, no visitor method exists for {{{group} {kind}}}",
            helper.trim_end_matches(" viewer")
        )),
    }
}
