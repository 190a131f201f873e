//! The HorizontalPodAutoscaler controller, as far as it needs no metrics (upstream: `reconcileAutoscaler` in
//! `podautoscaler`).

use super::reconcile::{ReconcileContext, Reconciler, json_str, kinds::*, pods};
use crate::model::{ControllerId, Rule, Update, Verb};
use crate::object::{Duration, Facts, Object, ObjectKey, Time};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::json;

/// `--horizontal-pod-autoscaler-sync-period`. The first sync comes one period after the autoscaler's creation.
pub const SYNC_PERIOD: Duration = Duration::from_secs(15);
const SCALABLE_KINDS: [GroupKind; 4] = [DEPLOYMENT, STATEFUL_SET, REPLICA_SET, REPLICATION_CONTROLLER];

/// Each sync is for one target, under whose key its autoscalers are indexed.
pub(super) const AUTOSCALERS: Reconciler = Reconciler {
    id: ControllerId::Autoscaler,
    reads: &[(
        AUTOSCALER,
        &["spec.scaleTargetRef", "spec.minReplicas", "spec.maxReplicas"],
    )],
    index_keys: |cx, object| Vec::from_iter(target_of(cx, object)),
    related_keys: |cx, object| {
        let is_target =
            !matches!(object.facts, Facts::Pod(_)) && cx.objects_indexed_under(object.key()).next().is_some();
        Vec::from_iter(is_target.then(|| object.key()))
    },
    sync,
    ..Reconciler::DEFAULT
};

fn target_of(cx: &mut ReconcileContext<'_>, object: &Object) -> Option<ObjectKey> {
    let fields =
        (object.facts == Facts::None && cx.is_kind(object.kind, AUTOSCALER)).then(|| cx.fields(object))?;
    let target = &fields["spec"]["scaleTargetRef"];
    let kind = SCALABLE_KINDS.into_iter().find(|kind| target["kind"] == kind.1)?;
    cx.key_named(kind, object.meta.namespace, json_str(&target["name"]))
}

fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let mut target = cx.get_active(key)?.clone();
    let current = match &target.facts {
        Facts::Deployment(facts) => facts.spec.replicas as usize,
        Facts::ReplicaSet(facts) => facts.spec.replicas as usize,
        _ => pods::count_or(
            cx.fields(&target)["spec"]
                .as_object()?
                .get("replicas")
                .unwrap_or(&json!(1)),
            1,
        ),
    };
    let (mut min, mut max) = (0, usize::MAX);
    let mut created = Time::START;
    for autoscaler in cx.objects_indexed_under(key) {
        let spec = &cx.fields(autoscaler)["spec"];
        min = min.max(pods::count_or(&spec["minReplicas"], 1));
        max = max.min(pods::count_or(&spec["maxReplicas"], usize::MAX));
        created = autoscaler.meta.creation_timestamp.unwrap_or(created);
    }
    // Zero replicas turn autoscaling off. Autoscalers whose bounds exclude each other would fight forever.
    if current == 0 || min > max || (min..=max).contains(&current) {
        return None;
    }
    if !cx.config.is_settling {
        let periods = ((cx.now - created).0 + SYNC_PERIOD.0 - 1) / SYNC_PERIOD.0;
        cx.wait_until(created + Duration(periods.max(1) * SYNC_PERIOD.0))?;
    }
    let replicas = current.clamp(min, max) as i32;
    let changes = json!({ "spec": { "replicas": replicas } });
    match &mut target.facts {
        Facts::Deployment(facts) => Arc::make_mut(facts).spec.replicas = replicas,
        Facts::ReplicaSet(facts) => Arc::make_mut(facts).spec.replicas = replicas,
        _ => {
            cx.update_fields(Some(Rule("CTL-56")), &target, &changes);
            return Some(());
        }
    }
    cx.update_fields(None, &target, &changes);
    let update = Update {
        object: target,
        fields_json: None,
        json: None,
    };
    cx.request(Rule("CTL-56"), key, Verb::Update(Box::new(update)), None);
    Some(())
}
