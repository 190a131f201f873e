//! How Argo CD 3.4 finalizes an Application (`finalizeApplicationDeletion`, `shouldBeDeleted`), an AppProject
//! (`finalizeProjectDeletion`) and an ApplicationSet (`removeOwnerReferencesOnDeleteAppSet`).

use super::{HELM_POLICY_ANNOTATION, Inventory, RetentionReason};
use crate::Map;
use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str};
use crate::controllers::workloads::controller_of;
use crate::model::{OwnerPatch, Patch, Policy, Rule};
use crate::object::{List, Name, Object, ObjectKey, Time};
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::vec::Vec;
use serde_json::Value;

pub(super) const APPLICATION: GroupKind = ("argoproj.io", "Application");
pub(super) const APPLICATION_SET: GroupKind = ("argoproj.io", "ApplicationSet");
const PROJECT: GroupKind = ("argoproj.io", "AppProject");
pub(super) const SYNC_OPTIONS: &str = "argocd.argoproj.io/sync-options";
pub(super) const TRACKING_ID: &str = "argocd.argoproj.io/tracking-id";
pub(super) const DELETION_APPROVED: &str = "argocd.argoproj.io/deletion-approved";
const TRACKING_LABEL: &str = "app.kubernetes.io/instance";
const FINALIZER: &str = "resources-finalizer.argocd.argoproj.io";

/// The fields of an Application that this module reads.
pub(super) const READS: &[&str] = &[
    "spec.destination.name",
    "spec.destination.server",
    "spec.project",
    "spec.syncPolicy.syncOptions",
    "status.controllerNamespace",
    "status.resources.group",
    "status.resources.kind",
    "status.resources.name",
    "status.resources.namespace",
    "status.resources.requiresDeletionConfirmation",
];

/// The objects whose removal can let Argo CD finish deleting `object`.
pub(super) fn blocking_keys(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<ObjectKey> {
    let keys = inventory(cx, object).map(|inventory| {
        let retained_objects = inventory
            .retention_reasons
            .into_iter()
            .flat_map(|(_, objects)| objects);
        retained_objects
            .chain(inventory.tracked_objects)
            .map(Object::key)
            .collect()
    });
    keys.unwrap_or_default()
}

/// The [`Inventory`] of objects that Argo CD deletes when it finalizes `object`, or `None` if the object does not have
/// Argo CD's finalizer.
pub(super) fn inventory<'a>(cx: &mut ReconcileContext<'a>, object: &Object) -> Option<Inventory<'a>> {
    let mut finalizers = object.meta.finalizers.iter();
    let policy = match finalizers.find_map(|finalizer| cx.text(*finalizer).strip_prefix(FINALIZER))? {
        "/background" => Policy::Background,
        _ => Policy::Foreground,
    };
    if cx.is_kind(object.kind, APPLICATION) {
        return Some(application_inventory(cx, object, policy));
    }
    let mut inventory = Inventory::empty(policy, false);
    inventory.objects.extend(cx.list(APPLICATION, None));
    let fields = cx.fields(object);
    if cx.is_kind(object.kind, PROJECT) {
        inventory.keep_because(RetentionReason::ProjectInUse, &mut |application| {
            cx.fields(application)["spec"]["project"] == cx.text(object.meta.name)
        });
    } else if let "create-only" | "create-update" =
        json_str(&fields["spec"]["syncPolicy"]["applicationsSync"])
    {
        inventory.keep_because(RetentionReason::ApplicationSetPolicy, &mut |application| {
            controller_of(application).is_some_and(|owner| owner.uid == object.meta.uid)
        });
    }
    inventory.objects.clear();
    Some(inventory)
}

/// Removes all owner references of an ApplicationSet's Applications.
pub(super) fn orphan_applications(cx: &mut ReconcileContext<'_>, applications: &[&Object]) {
    for application in applications {
        let patch = Patch {
            owner_references: Some(OwnerPatch::Replace(List::EMPTY)),
            ..Patch::default()
        };
        cx.patch(Rule("CTL-34"), application, patch);
    }
}

fn application_inventory<'a>(
    cx: &mut ReconcileContext<'a>,
    application: &Object,
    policy: Policy,
) -> Inventory<'a> {
    let fields = cx.fields(application);
    let spec = &fields["spec"];
    let has_local_address = match json_str(&spec["destination"]["server"]) {
        "" => matches!(json_str(&spec["destination"]["name"]), "" | "in-cluster"),
        server => server.starts_with("https://kubernetes.default.svc"),
    };
    let mut inventory = managed_objects(cx, application, &fields, policy);
    // Argo CD can register the local cluster under any name or URL (`GetDestinationCluster`). An object that is marked
    // as the Application's shows that this cluster is its destination.
    let name = cx.text(application.meta.name).to_owned();
    let targets_this_cluster = has_local_address
        || inventory.objects.iter().any(|object| {
            tracking_application(cx, object).is_some() || cx.label(object, TRACKING_LABEL) == Some(&name)
        });
    if !targets_this_cluster {
        inventory = Inventory::empty(policy, true);
    }
    inventory.tracked_objects = inventory.objects.clone();

    let options = json_array(&spec["syncPolicy"]["syncOptions"])
        .iter()
        .map(json_str);
    let mut application_option = delete_option(options);
    let supports_application_option = application_option.and_then(|_| supports_application_delete_option(cx));
    application_option = application_option.filter(|_| supports_application_option != Some(false));
    let mut needs_approval = false;
    let mut kept_by_application_option = Vec::new();
    inventory.objects.retain(|&object| {
        let annotations = &cx.fields(object)["metadata"]["annotations"];
        let object_option = delete_option(json_str(&annotations[SYNC_OPTIONS]).split(','));
        let mut helm_policies = json_str(&annotations[HELM_POLICY_ANNOTATION]).split(',');
        if object_option == Some("false")
            || cx.is_kind(object.kind, CRD)
            || helm_policies.any(|helm_policy| helm_policy.trim() == "keep")
        {
            return false;
        }
        let option = object_option.or(application_option);
        needs_approval |= option == Some("confirm") && !object.meta.is_deleting();
        kept_by_application_option.extend((option == Some("false")).then_some(object));
        option != Some("false")
    });
    if supports_application_option.is_none() && !kept_by_application_option.is_empty() {
        inventory
            .retention_reasons
            .push((RetentionReason::ApplicationOption, kept_by_application_option));
    }

    for resource in json_array(&fields["status"]["resources"]) {
        if resource["requiresDeletionConfirmation"] == true {
            let key = resource_key(cx, resource);
            needs_approval |=
                !targets_this_cluster || inventory.objects.iter().any(|object| Some(object.key()) == key);
        }
    }
    // An approval must be newer than `deletionTimestamp`, so it counts only if the Application was already
    // terminating in the snapshot.
    let deleted_at = application.meta.deletion_timestamp;
    let is_approved = fields["metadata"]["annotations"][DELETION_APPROVED].is_string()
        && deleted_at.is_some_and(|at| at < Time::START);
    let blocker = if is_project_missing(cx, json_str(&spec["project"])) {
        Some(RetentionReason::ProjectMissing)
    } else if needs_approval && !is_approved {
        Some(RetentionReason::ApprovalRequired)
    } else {
        let has_more_to_delete = inventory.objects.iter().any(|object| !object.meta.is_deleting());
        (has_more_to_delete && inventory.has_terminating_object())
            .then_some(RetentionReason::ResourceTerminating)
    };
    inventory
        .retention_reasons
        .extend(blocker.map(|blocker| (blocker, inventory.objects.clone())));
    inventory
}

/// The objects that Argo CD tracks for the Application, except those with owner references (`GetManagedLiveObjs`). Argo
/// CD can also track objects by label, which is approximated here with `status.resources`.
fn managed_objects<'a>(
    cx: &mut ReconcileContext<'a>,
    application: &Object,
    fields: &Value,
    policy: Policy,
) -> Inventory<'a> {
    let resources = json_array(&fields["status"]["resources"]).iter();
    let mut entries: Vec<_> = resources.map(|resource| resource_key(cx, resource)).collect();
    let has_no_resource_list = entries.is_empty();

    // The `tracking-id` annotation includes the Application's namespace only if Argo CD runs in a different namespace.
    let (namespace, name) = (application.meta.namespace, application.meta.name);
    let qualified_name = cx.intern(&format!("{}_{}", cx.text(namespace), cx.text(name)));
    let is_outside_argo_namespace = fields["status"]["controllerNamespace"]
        .as_str()
        .is_some_and(|argo_namespace| argo_namespace != cx.text(namespace));
    let application_ids = &[qualified_name, name][..2 - usize::from(is_outside_argo_namespace)];
    let listed_keys: crate::Set<ObjectKey> = entries.iter().flatten().copied().collect();
    for id in application_ids {
        let tracked_keys = tracked_objects(cx).get(id).into_iter().flatten();
        entries.extend(
            tracked_keys
                .filter(|key| !listed_keys.contains(*key))
                .map(|key| Some(*key)),
        );
    }

    let mut inventory = Inventory::from_entries(cx, application, policy, &entries);
    inventory.incomplete |= has_no_resource_list;
    inventory.objects.retain(|object| {
        object.meta.owner_references.is_empty()
            && tracking_application(cx, object).is_none_or(|id| application_ids.contains(&id))
    });
    inventory
}

/// The Application that the object's tracking id names.
fn tracking_application(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<Name> {
    // Most objects have no tracking id, and need not be parsed.
    let fields_json = cx.cluster.fields(object.meta.uid)?;
    fields_json.contains(TRACKING_ID).then_some(())?;
    let fields = cx.fields(object);
    let (application, _) = json_str(&fields["metadata"]["annotations"][TRACKING_ID]).split_once(':')?;
    Some(cx.intern(application))
}

/// For each Application, the keys of the objects whose `tracking-id` annotation names it. The result is cached in `cx`.
fn tracked_objects<'s>(cx: &'s mut ReconcileContext<'_>) -> &'s Map<Name, Vec<ObjectKey>> {
    if cx.argo_tracked_objects.is_none() {
        let mut keys_by_application: Map<Name, Vec<ObjectKey>> = Map::default();
        for object in cx.objects() {
            if let Some(application) = tracking_application(cx, object) {
                keys_by_application
                    .entry(application)
                    .or_default()
                    .push(object.key());
            }
        }
        *cx.argo_tracked_objects = Some(keys_by_application);
    }
    cx.argo_tracked_objects.get_or_insert_default()
}

fn resource_key(cx: &mut ReconcileContext<'_>, resource: &Value) -> Option<ObjectKey> {
    cx.referenced_key(
        (json_str(&resource["group"]), json_str(&resource["kind"])),
        resource,
    )
}

/// The value of the `Delete=` sync option, if `options` has one.
fn delete_option<'t>(mut options: impl Iterator<Item = &'t str>) -> Option<&'t str> {
    options.find_map(|option| option.trim().strip_prefix("Delete="))
}

/// Whether Argo CD honours `Delete=` in an Application's sync options, as it does from 3.4. `None` if Argo CD's
/// application controller is not found or has no version label.
fn supports_application_delete_option(cx: &ReconcileContext<'_>) -> Option<bool> {
    let workloads = cx
        .list_including_deleted(STATEFUL_SET, None)
        .chain(cx.list_including_deleted(DEPLOYMENT, None));
    let mut controllers = workloads.filter(|workload| {
        cx.label(workload, "app.kubernetes.io/name") == Some("argocd-application-controller")
    });
    let version = cx.label(controllers.next()?, "app.kubernetes.io/version")?;
    let mut numbers = version.trim_start_matches('v').split('.').map(str::parse::<u32>);
    Some((numbers.next()?.ok()?, numbers.next()?.ok()?) >= (3, 4))
}

/// Whether the AppProject is known not to exist: it was deleted, or the snapshot lists other AppProjects but not this
/// one.
fn is_project_missing(cx: &ReconcileContext<'_>, project: &str) -> bool {
    !project.is_empty()
        && cx.list_including_deleted(PROJECT, None).next().is_some()
        && !cx
            .list(PROJECT, None)
            .any(|app_project| cx.text(app_project.meta.name) == project)
}
