//! Right outcomes that look like faults without their reason. Each has one sentence, which reports and steps share.

use super::Lang;
use kubeloupe_core::controllers::internal::skips_reclaim_policy;
use kubeloupe_core::controllers::node_lifecycle::NodeEffect;
use kubeloupe_core::object::{Name, Names, Object, Time};
use kubeloupe_core::sim::{Effect, Rule, World};

/// An eviction that keeps its deadline although the pod's toleration time has changed.
#[derive(Clone, Copy, Debug)]
pub struct KeptDeadline {
    pub namespace: Name,
    pub name: Name,
    pub deadline: Time,
}

impl KeptDeadline {
    pub fn of(effect: &Effect) -> Option<Self> {
        match *effect {
            Effect::Nodes {
                effect: NodeEffect::EvictionSet { namespace, name, at },
                rule: Rule("TE-4a"),
            } => Some(KeptDeadline {
                namespace,
                name,
                deadline: at,
            }),
            _ => None,
        }
    }

    /// The sentence for reports and traces.
    pub(crate) fn sentence(self, names: &Names, lang: Lang) -> String {
        let pod = format!("{}/{}", names.text(self.namespace), names.text(self.name));
        Self::describe(&pod, &self.deadline.to_string(), lang)
    }

    /// `pod` is the pod's name, and `deadline` is the formatted time.
    pub fn describe(pod: &str, deadline: &str, lang: Lang) -> String {
        tr!(lang, node_eviction_keeps_deadline, pod = pod, time = deadline)
    }
}

/// The terminating volume that `effect` releases, if its storage stays despite the reclaim policy `Delete`.
pub fn volume_with_abandoned_storage<'e>(world: &World, effect: &'e Effect) -> Option<&'e Object> {
    match effect {
        Effect::Written {
            after: volume,
            rule: Rule("CTL-14"),
            ..
        } if volume.meta.is_deleting()
            && skips_reclaim_policy(&world.cluster().names, volume, &world.fields(volume)) =>
        {
            Some(volume)
        }
        _ => None,
    }
}

pub fn describe_abandoned_storage(volume: &str, lang: Lang) -> String {
    tr!(lang, forecast_storage_left_behind, object = volume)
}
