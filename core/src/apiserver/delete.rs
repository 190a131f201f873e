//! DELETE and `deletecollection`: preconditions, grace periods and the garbage collector's finalizers.

use super::server::{ApiResult, Context};
use super::{ApiServer, namespace, validation};
use crate::model::{Body, DeleteOptions, LineValue, Policy, Response, Rule, Target};
use crate::object::{
    DefaultPolicy, Duration, Facts, Kind, List, Name, Object, ObjectKey, ObjectMeta, Reason,
};
use crate::versions::Switch;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The status code of a successful DELETE (API-21).
pub(super) fn status_code(options: &DeleteOptions, is_removed: bool) -> u16 {
    if !is_removed && options.orphan_dependents == Some(false) {
        202
    } else {
        200
    }
}

/// The result of the graceful deletion check (upstream: `BeforeDelete`; API-12).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum GracefulDeletion {
    /// The kind has no graceful deletion, or the grace period is already 0.
    None,
    /// A grace period is running and this request does not shorten it, so nothing changes.
    Pending,
    /// The new grace period, in seconds.
    Graceful(i64),
}

impl DeleteOptions {
    pub fn is_dry_run(&self) -> bool {
        !self.dry_run.is_empty()
    }

    /// The propagation policy that the request asks for.
    fn policy_word(&self) -> LineValue {
        LineValue::Word(match (self.orphan_dependents, self.policy) {
            (Some(true), _) | (None, Some(Policy::Orphan)) => "Orphan",
            (None, Some(Policy::Foreground)) => "Foreground",
            (Some(false), _) | (None, Some(Policy::Background)) => "Background",
            (None, None | Some(Policy::Unknown(_))) => "default",
        })
    }
}

impl ApiServer {
    /// Handles the DELETE of one object (API-13).
    pub(super) fn delete(
        &mut self,
        cx: &mut Context<'_>,
        key: ObjectKey,
        options: &DeleteOptions,
    ) -> ApiResult<Response> {
        validate_options(cx, options)?;
        cx.effects.line("delete", || LineValue::Object {
            kind: cx.cluster.kinds.get(key.kind).kind,
            name: key.name,
        });
        let stored = self.get_or_not_found(&key);
        cx.effects.test("delete-missing", stored.is_err());
        let stored = stored?.clone();
        if cx
            .effects
            .test("delete-precondition", fails_precondition(&stored.meta, options))
        {
            return Err(Response::failure(Reason::Conflict));
        }
        let kind_specific_response = match stored.facts {
            Facts::Crd(_) => self.delete_crd(cx, &stored, options),
            _ if namespace::is_namespace(cx.cluster, key.kind) => {
                self.delete_namespace(cx, &stored, options)?
            }
            _ => None,
        };
        if let Some(response) = kind_specific_response {
            return Ok(response);
        }
        cx.effects.test("delete-container", false);
        self.delete_generic_object(cx, &stored, options)
    }

    /// Deletes each object in a collection, stopping at the first error other than 404 (API-19).
    pub(super) fn delete_collection(
        &mut self,
        cx: &mut Context<'_>,
        target: &Target,
        options: &DeleteOptions,
    ) -> ApiResult<Response> {
        validate_options(cx, options)?;
        let objects = self.list(&cx.cluster.names, target.kind, target.namespace);
        // In newer Kubernetes versions, each object is deleted with its own copy of the options.
        let shares_options = !cx.cluster.has(Switch::ApiPrivateDeleteOptions);
        let mut options = options.clone();
        for object in &objects {
            match self.delete(cx, object.key(), &options) {
                Ok(response) if shares_options => carry_over_grace_period(&mut options, object, &response),
                Err(error) if error.code != 404 => return Err(error),
                Ok(_) | Err(_) => {}
            }
        }
        Ok(Response::list(objects))
    }

    fn delete_generic_object(
        &mut self,
        cx: &mut Context<'_>,
        stored: &Arc<Object>,
        options: &DeleteOptions,
    ) -> ApiResult<Response> {
        let kind = cx.cluster.kinds.get(stored.kind);
        let finalizers = finalizers_for_policy(kind, &stored.meta, options);
        let meta = &stored.meta;
        let has_grace_period = kind.graceful && !(meta.is_deleting() && meta.grace_period_is_zero());
        let needs_update = has_grace_period || !meta.finalizers.is_empty() || finalizers.is_some();
        let mut object = needs_update.then(|| Object::clone(stored));
        let graceful_deletion = object.as_mut().map_or(GracefulDeletion::None, |object| {
            begin_graceful_deletion(cx, object, options)
        });
        if cx
            .effects
            .test("delete-pending", graceful_deletion == GracefulDeletion::Pending)
        {
            return Ok(Response::object(status_code(options, false), stored.clone()));
        }
        cx.effects.line("delete-grace", || match graceful_deletion {
            GracefulDeletion::Graceful(seconds) => LineValue::Duration(Duration::from_secs(seconds)),
            GracefulDeletion::None | GracefulDeletion::Pending => LineValue::Word("none"),
        });
        cx.effects.line("delete-policy", || options.policy_word());
        cx.effects.line("delete-finalizers", || {
            LineValue::names(finalizers.as_ref().unwrap_or(&meta.finalizers))
        });
        let Some(mut object) = object else {
            cx.effects.test("delete-marks", false);
            return self.remove_from_storage(cx, stored, options);
        };
        let dry_run = options.is_dry_run();
        if let Some(finalizers) = finalizers {
            object.meta.finalizers = finalizers;
        }
        let has_finalizers = !object.meta.finalizers.is_empty();
        if !cx.effects.test(
            "delete-marks",
            has_finalizers || graceful_deletion != GracefulDeletion::None,
        ) {
            return self.remove_without_update(cx, stored, options);
        }
        cx.effects.line("delete-mark", LineValue::default);
        let (rule, seconds) = if let GracefulDeletion::Graceful(seconds) = graceful_deletion {
            (Rule("API-12"), seconds)
        } else {
            mark_as_deleting(cx, &mut object.meta);
            (Rule("API-14"), 0)
        };
        let result = if dry_run || object == **stored {
            Arc::new(object)
        } else {
            self.write(cx, object, rule)
        };
        let object_remains =
            cx.effects.test("delete-held", has_finalizers) || cx.effects.test("delete-waits", seconds > 0);
        if object_remains || dry_run {
            return Ok(Response::object(status_code(options, !object_remains), result));
        }
        if options.resource_version.is_some() && !cx.cluster.has(Switch::ApiPreconditionFollowsWrite) {
            // The write above changed the resourceVersion, so the precondition no longer matches (API-6).
            return Err(Response::failure(Reason::Conflict));
        }
        self.remove_from_storage(cx, stored, options)
    }

    /// Handles a DELETE that strips the last finalizers and removes the object immediately.
    ///
    /// Upstream skips the intermediate write and continues with an empty object. As a result, any resourceVersion
    /// precondition fails (API-6), and a dry run returns the empty object (API-13).
    fn remove_without_update(
        &mut self,
        cx: &mut Context<'_>,
        stored: &Arc<Object>,
        options: &DeleteOptions,
    ) -> ApiResult<Response> {
        if options.is_dry_run() {
            let empty = Object {
                kind: stored.kind,
                meta: ObjectMeta::default(),
                facts: Facts::None,
            };
            return Ok(Response::object(200, Arc::new(empty)));
        }
        if options.resource_version.is_some() {
            return Err(Response::failure(Reason::Conflict));
        }
        self.remove_from_storage(cx, stored, options)
    }

    /// Removes the object from storage, which is the last step of API-13.
    fn remove_from_storage(
        &mut self,
        cx: &mut Context<'_>,
        stored: &Arc<Object>,
        options: &DeleteOptions,
    ) -> ApiResult<Response> {
        cx.effects.line("delete-remove", LineValue::default);
        let removed_object = if options.is_dry_run() {
            stored.clone()
        } else {
            self.remove(cx, &stored.key(), Rule("API-13"))?
        };
        // The response is the removed object for a pod, the only `graceful` kind, and a Status for other kinds.
        if cx.cluster.kinds.get(stored.kind).graceful {
            return Ok(Response {
                code: 200,
                body: Body::Object(removed_object),
            });
        }
        Ok(Response::removed(stored.meta.uid))
    }
}

/// Validates `DeleteOptions` (API-5).
fn validate_options(cx: &Context<'_>, options: &DeleteOptions) -> ApiResult<()> {
    if options.malformed {
        let reason = if cx.cluster.has(Switch::ApiBadDeleteOptions400) {
            Reason::BadRequest
        } else {
            Reason::InternalError
        };
        return Err(Response::failure(reason));
    }
    let causes = validation::validate_delete_options(&cx.cluster.names, options);
    if causes.is_empty() {
        Ok(())
    } else {
        Err(Response::failure_with_causes(Reason::Invalid, causes))
    }
}

/// Checks the UID and resourceVersion preconditions (API-6).
fn fails_precondition(meta: &ObjectMeta, options: &DeleteOptions) -> bool {
    let uid_mismatch = options.uid.is_some_and(|uid| uid != meta.uid);
    let version_mismatch = options
        .resource_version
        .is_some_and(|version| version != meta.resource_version);
    uid_mismatch || version_mismatch
}

/// Sets or shortens the grace period and `deletionTimestamp`, if the kind supports graceful deletion (API-12).
fn begin_graceful_deletion(
    cx: &Context<'_>,
    object: &mut Object,
    options: &DeleteOptions,
) -> GracefulDeletion {
    let kind = cx.cluster.kinds.get(object.kind);
    // Newer Kubernetes versions treat a negative grace period as 1 second.
    let negative_is_one = cx.cluster.has(Switch::ApiNegativeGraceIsOne);
    let one_if_negative = |seconds: i64| {
        if seconds < 0 && negative_is_one {
            1
        } else {
            seconds
        }
    };
    let requested_seconds = options.grace_period_s.map(one_if_negative);
    let meta = &mut object.meta;
    meta.deletion_grace_period_s = meta.deletion_grace_period_s.map(one_if_negative);
    if !kind.graceful {
        return GracefulDeletion::None;
    }
    if let Some(deadline) = meta.deletion_timestamp {
        let current_seconds = match meta.deletion_grace_period_s {
            None | Some(0) => return GracefulDeletion::None,
            Some(current_seconds) => current_seconds,
        };
        let Some(requested_seconds) =
            requested_seconds.filter(|&requested_seconds| requested_seconds < current_seconds)
        else {
            return GracefulDeletion::Pending;
        };
        let new_deadline = deadline + Duration::from_secs(requested_seconds.saturating_sub(current_seconds));
        let is_in_past =
            new_deadline < cx.now.truncate_to_seconds() && cx.cluster.has(Switch::ApiGraceNeverIntoPast);
        meta.deletion_timestamp = Some(if is_in_past {
            cx.now.truncate_to_seconds()
        } else {
            new_deadline
        });
        meta.deletion_grace_period_s = Some(if is_in_past && requested_seconds > 0 {
            1
        } else {
            requested_seconds
        });
        return GracefulDeletion::Graceful(requested_seconds);
    }
    let seconds = one_if_negative(pod_grace_period(object, requested_seconds));
    let meta = &mut object.meta;
    meta.deletion_timestamp = Some((cx.now + Duration::from_secs(seconds)).truncate_to_seconds());
    meta.deletion_grace_period_s = Some(seconds);
    bump_generation(meta);
    GracefulDeletion::Graceful(seconds)
}

/// The grace period for a pod's first DELETE. It is 0 if the pod is unscheduled or finished (API-22).
fn pod_grace_period(object: &Object, requested_seconds: Option<i64>) -> i64 {
    match &object.facts {
        Facts::Pod(facts) if facts.node != Name::EMPTY && !facts.phase.is_finished() => {
            requested_seconds.unwrap_or(facts.termination_grace_period_s)
        }
        _ => 0,
    }
}

/// Reproduces a `deletecollection` bug in 1.21 and earlier: all objects share one `DeleteOptions`, so the grace period
/// computed for one pod applies to the following pods (API-19).
fn carry_over_grace_period(options: &mut DeleteOptions, before: &Object, response: &Response) {
    let is_pod = matches!(before.facts, Facts::Pod(_));
    let is_terminating = before.meta.is_deleting();
    // The grace period of a pod that is already terminating carries over only if that period is not 0 and the options
    // specify no grace period.
    if !is_pod || is_terminating && (before.meta.grace_period_is_zero() || options.grace_period_s.is_some()) {
        return;
    }
    if let Some(pod) = response.as_object() {
        options.grace_period_s = pod.meta.deletion_grace_period_s;
    }
}

/// Marks an object that has finalizers but no grace period as terminating (upstream: `markAsDeleting`; API-14).
fn mark_as_deleting(cx: &Context<'_>, meta: &mut ObjectMeta) {
    if meta.deletion_timestamp.is_none() {
        bump_generation(meta);
    }
    if meta.deletion_timestamp.is_none_or(|time| time > cx.now) {
        meta.deletion_timestamp = Some(cx.now.truncate_to_seconds());
    }
    meta.deletion_grace_period_s = Some(0);
}

fn bump_generation(meta: &mut ObjectMeta) {
    if meta.generation > 0 {
        meta.generation = meta.generation.saturating_add(1);
    }
}

/// Applies the propagation policy to the finalizers (upstream: `deletionFinalizersForGarbageCollection`; API-10).
/// Returns `None` if the set of finalizers is unchanged.
fn finalizers_for_policy(kind: &Kind, meta: &ObjectMeta, options: &DeleteOptions) -> Option<List<Name>> {
    let gc_finalizers = [Name::ORPHAN, Name::FOREGROUND_DELETION];
    let first_gc_finalizer = meta
        .finalizers
        .iter()
        .find(|finalizer| gc_finalizers.contains(finalizer));
    let requested_finalizer = match (
        kind.default_policy,
        options.orphan_dependents,
        options.policy,
        first_gc_finalizer,
    ) {
        (DefaultPolicy::Unsupported, ..) => None,
        (_, Some(orphan), ..) => orphan.then_some(Name::ORPHAN),
        (_, None, Some(Policy::Orphan), _) => Some(Name::ORPHAN),
        (_, None, Some(Policy::Foreground), _) => Some(Name::FOREGROUND_DELETION),
        (_, None, Some(Policy::Background | Policy::Unknown(_)), _) => None,
        (_, None, None, Some(&existing)) => Some(existing),
        (DefaultPolicy::OrphanDependents, None, None, None) => Some(Name::ORPHAN),
        (DefaultPolicy::DeleteDependents, None, None, None) => None,
    };
    let is_unchanged = gc_finalizers
        .iter()
        .all(|&finalizer| meta.has_finalizer(finalizer) == (requested_finalizer == Some(finalizer)));
    if is_unchanged {
        return None;
    }
    let other_finalizers = meta
        .finalizers
        .iter()
        .copied()
        .filter(|finalizer| !gc_finalizers.contains(finalizer));
    Some(
        other_finalizers
            .chain(requested_finalizer)
            .collect::<Vec<Name>>()
            .into(),
    )
}
