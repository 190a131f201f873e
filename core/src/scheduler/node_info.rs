//! Fills the scheduler's cache.

use super::REQUIRED;
pub(super) use crate::controllers::reconcile::node_cache::{HostPort, NodeInfo, PodRules};
use crate::controllers::reconcile::resources::Amounts;
use crate::controllers::reconcile::{
    ReconcileContext, json_array, json_str, pods, resources, values_at_path,
};
use crate::controllers::workloads::controller_of;
use crate::object::{Name, Object, merge_fields};
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::{Value, json};

impl HostPort {
    /// Upstream: `CheckConflict`.
    pub(super) fn conflicts_with(&self, other: &HostPort) -> bool {
        (self.number, &self.protocol) == (other.number, &other.protocol)
            && (self.address.is_none() || other.address.is_none() || self.address == other.address)
    }

    /// Upstream: `GetHostPorts`. With `hostNetwork`, the API server makes each container port a host port.
    fn all_in(spec: &Value) -> Vec<Self> {
        let sidecars = json_array(&spec["initContainers"])
            .iter()
            .filter(|container| container["restartPolicy"] == "Always");
        let containers = sidecars.chain(json_array(&spec["containers"]));
        let field = if spec["hostNetwork"] == true {
            "containerPort"
        } else {
            "hostPort"
        };
        let read = |port: &Value| {
            let address = json_str(&port["hostIP"]);
            Some(HostPort {
                number: port[field].as_u64().filter(|&number| number > 0)?,
                protocol: port["protocol"].as_str().unwrap_or("TCP").into(),
                address: (!["", "0.0.0.0"].contains(&address)).then(|| address.into()),
            })
        };
        containers
            .flat_map(|container| json_array(&container["ports"]))
            .filter_map(read)
            .collect()
    }
}

impl PodRules {
    pub(super) fn of(cx: &mut ReconcileContext<'_>, pod: &Object) -> Self {
        let (manifest, fields) = (cx.manifest(pod), cx.fields(pod));
        // A dump keeps most rules only in the template of a pod's controller.
        let owner = cx
            .controller(pod)
            .map(|owner| cx.fields(owner))
            .unwrap_or_default();
        let specs = [
            &manifest["spec"],
            &owner["spec"]["template"]["spec"],
            &fields["spec"],
        ];
        let spec = specs
            .into_iter()
            .find(|spec| spec.is_object())
            .unwrap_or(&Value::Null);
        let mut affinity = spec["affinity"].clone();
        if manifest.is_null()
            && let [rules] = values_at_path(&fields, "spec.affinity.podAntiAffinity")[..]
        {
            merge_fields(
                &mut affinity,
                &json!({ "podAntiAffinity": { REQUIRED: rules[REQUIRED] } }),
            );
        }
        PodRules {
            namespace: pod.meta.namespace,
            affinity,
            spread_constraints: spec["topologySpreadConstraints"].clone(),
            host_ports: HostPort::all_in(spec),
            requests: resources::requests(cx, pod),
            non_zero_requests: resources::non_zero_requests(cx, spec),
        }
    }

    /// Like [`Self::of`], but reads only once what the replicas in a dump have in common.
    fn shared(cx: &mut ReconcileContext<'_>, pod: &Object) -> Arc<Self> {
        let is_plain = cx.is_from_snapshot(pod) && cx.stored_manifest(pod).is_none();
        let Some(owner) = controller_of(pod).filter(|_| is_plain) else {
            return Arc::new(Self::of(cx, pod));
        };
        let key = (cx.fields_json(pod), owner.uid);
        let known = cx.node_infos.shared_rules.get(&key);
        if let Some(rules) = known.filter(|rules| rules.namespace == pod.meta.namespace) {
            return rules.clone();
        }
        let rules = Arc::new(Self::of(cx, pod));
        cx.node_infos.shared_rules.insert(key, rules.clone());
        rules
    }
}

impl NodeInfo {
    pub(super) fn of(cx: &mut ReconcileContext<'_>, node: &Object) -> Arc<Self> {
        let earlier = match cx.node_infos.nodes.get(&node.meta.name) {
            Some((info, true)) => return info.clone(),
            earlier => earlier.map(|(info, _)| info.clone()),
        };
        let mut info = NodeInfo {
            node: cx.shared(node),
            allocatable: resources::allocatable(cx, node),
            requested: Amounts::default(),
            non_zero_requested: Amounts::default(),
            pods: Vec::new(),
            has_affinity: false,
        };
        for pod in pods::on_node(cx, node)
            .into_iter()
            .filter(|pod| !pods::phase(pod).is_finished())
        {
            // A pod's rules cannot change once it has a node.
            let known = earlier
                .iter()
                .flat_map(|info| &info.pods)
                .find(|(other, _)| other.meta.uid == pod.meta.uid);
            let mut rules = known.map_or_else(|| PodRules::shared(cx, pod), |(_, rules)| rules.clone());
            let replica = info.pods.iter().rposition(|(other, other_rules)| {
                other.meta.labels == pod.meta.labels
                    && (Arc::ptr_eq(other_rules, &rules) || *other_rules == rules)
            });
            if let Some(index) = replica {
                rules = info.pods[index].1.clone();
            }
            info.requested.merge(&rules.requests, i64::saturating_add);
            info.non_zero_requested
                .merge(&rules.non_zero_requests.0, i64::saturating_add);
            info.has_affinity |= !rules.affinity.is_null();
            let place = replica.map_or(info.pods.len(), |index| index + 1);
            info.pods.insert(place, (cx.shared(pod), rules));
        }
        let info = Arc::new(info);
        cx.node_infos.nodes.insert(node.meta.name, (info.clone(), true));
        info
    }

    /// One pod for each group with the same labels and rules, and the size of that group.
    pub(super) fn replicas(&self) -> impl Iterator<Item = (&Object, &PodRules, i64)> {
        self.pods
            .chunk_by(|a, b| Arc::ptr_eq(&a.1, &b.1) && a.0.meta.labels == b.0.meta.labels)
            .map(|group| (&*group[0].0, &*group[0].1, group.len() as i64))
    }

    pub(super) fn label(&self, key: Name) -> Option<Name> {
        self.node
            .meta
            .labels
            .iter()
            .find(|label| label.0 == key)
            .map(|label| label.1)
    }
}
