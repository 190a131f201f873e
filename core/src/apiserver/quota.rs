//! A minimal ResourceQuota: a limit on the number of pods in a namespace.

use super::ApiServer;
use super::server::{ApiResult, Context};
use crate::model::Response;
use crate::object::{Facts, Name, Object, Reason};

#[doc(hidden)]
impl ApiServer {
    /// Sets the maximum number of unfinished pods in a namespace. `None` removes the limit.
    pub(crate) fn set_quota(&mut self, namespace: Name, max_pods: Option<u32>) {
        match max_pods {
            Some(max_pods) => drop(self.quotas.insert(namespace, max_pods)),
            None => drop(self.quotas.remove(&namespace)),
        }
    }

    /// The pod limit of each namespace that has one.
    pub fn quotas(&self) -> impl Iterator<Item = (Name, u32)> {
        self.quotas
            .iter()
            .map(|(&namespace, &max_pods)| (namespace, max_pods))
    }

    /// Rejects a new pod with 403 if its namespace is at its limit.
    pub(super) fn check_quota(&self, cx: &Context<'_>, object: &Object) -> ApiResult<()> {
        let quota = self.quotas.get(&object.meta.namespace);
        // The quota applies only to pods, the only `graceful` kind.
        let Some(&limit) = quota.filter(|_| cx.cluster.kinds.get(object.kind).graceful) else {
            return Ok(());
        };
        let uses_quota = |pod: &&alloc::sync::Arc<Object>| {
            pod.meta.namespace == object.meta.namespace
                && !matches!(&pod.facts, Facts::Pod(facts) if facts.phase.is_finished())
        };
        let pod_count = self.of_kind(object.kind).filter(uses_quota).count();
        if pod_count < limit as usize {
            Ok(())
        } else {
            Err(Response::failure(Reason::Forbidden))
        }
    }
}
