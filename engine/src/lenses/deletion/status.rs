//! The results of whole Pods and Jobs, and the refusals of quotas.

use super::event::{Event, EventKind, identity_of};
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::controllers::internal::kinds::JOB;
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Object, PodPhase};
use kubeloupe_core::sim::{Actor, Effect, Rule, World};

/// The word with which the API says that a Pod or a Job has ended, or why a container does not run.
pub fn workload_status(world: &World, object: &Object) -> Option<&'static str> {
    match &object.facts {
        _ if !world.is_whole(object) => None,
        Facts::Pod(pod) if pod.phase == PodPhase::Succeeded => Some("Succeeded"),
        Facts::Pod(pod) if pod.phase == PodPhase::Failed => Some("Failed"),
        Facts::Pod(_) => {
            let status = &world.fields(object)["status"];
            let lists = ["initContainerStatuses", "containerStatuses"].map(|list| status[list].as_array());
            lists.into_iter().flatten().flatten().find_map(|container| {
                let reasons = ["CrashLoopBackOff", "ImagePullBackOff"];
                reasons
                    .into_iter()
                    .find(|reason| container["state"]["waiting"]["reason"] == *reason)
            })
        }
        _ if world.cluster().is_kind(object.kind, JOB) => {
            let condition = &world.fields(object)["status"]["conditions"][1];
            let words = ["Complete", "BackoffLimitExceeded", "DeadlineExceeded", "Failed"];
            words
                .into_iter()
                .find(|word| condition["type"] == *word || condition["reason"] == *word)
        }
        _ => None,
    }
}

pub(super) fn status_event(world: &World, effect: &Effect) -> Option<Event> {
    let (status, subject) = match effect {
        // The kubelet reports on containers with the first of these rules, and a Job ends with the others.
        Effect::Written {
            after,
            rule: Rule("CTL-49" | "CTL-8" | "CTL-27" | "CTL-28" | "CTL-50" | "CTL-51"),
            ..
        } if !after.meta.is_deleting() => (
            workload_status(world, after)?,
            identity_of(world.cluster(), after),
        ),
        Effect::Call(call)
            if call.by != Actor::Client
                && let Verb::Create(create) = &call.request.verb =>
        {
            let message = world.cluster().names.text(call.response.as_status()?.message);
            let is_refused = matches!(create.object.facts, Facts::Pod(_))
                && message.contains(" is forbidden: ")
                && !message.contains("being terminated");
            let owner = controller_of(&create.object).filter(|_| is_refused)?;
            (
                "FailedCreate",
                Identity::of_reference(owner, call.request.target.namespace),
            )
        }
        _ => return None,
    };
    Some(Event::new(EventKind::Status(status), subject))
}
