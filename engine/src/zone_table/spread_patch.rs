//! The changes that spread a Deployment over zones.

use super::patch::{NoPatch, Patch};
use super::row::{Column, Row};
use super::{ZoneTable, diff};
use kubeloupe_core::hash::internal::HASH_LABEL;
use kubeloupe_core::scheduler::ZoneSpread;
use serde_json::{Value, json};

pub(super) const ZONE_KEYS: [&str; 2] = [
    "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/zone",
];
/// The first minor version that enables both `nodeTaintsPolicy` and `matchLabelKeys` by default.
const FIRST_MINOR: u32 = 27;

impl ZoneTable {
    /// The changes to try on a Deployment with this `spec`, with the smallest first.
    pub(super) fn spread_patches(&self, row: &Row, spec: &Value) -> Result<Vec<Patch>, NoPatch> {
        let is_old = self.world.config().minor < FIRST_MINOR;
        row.no_replica
            .or(is_old.then_some(NoPatch::OldVersion))
            .map_or(Ok(()), Err)?;
        let written = spec["template"]["spec"]["topologySpreadConstraints"]
            .as_array()
            .map_or(&[][..], Vec::as_slice);
        let patches = self.candidates(row, spec, written).into_iter().map(|constraints| {
            let change = json!({ "spec": { "template": { "spec": { "topologySpreadConstraints": constraints } } } });
            let change = if constraints == written { Value::Null } else { change };
            let mut patch = self.scaling_patch(row, Column::Zone, row.enough, change);
            patch.diff.extend(diff::constraints(written, &constraints));
            patch
        });
        Ok(patches.collect())
    }

    /// The lists of spread constraints to try.
    fn candidates(&self, row: &Row, spec: &Value, written: &[Value]) -> Vec<Vec<Value>> {
        let (count, spread) = (row.enough, row.spread);
        let has_rule = matches!(spread, ZoneSpread::Required | ZoneSpread::ScaleDown(_));
        let is_strict = |constraint: &Value| constraint["whenUnsatisfiable"] != "ScheduleAnyway";
        let is_zonal = |constraint: &Value| ZONE_KEYS.iter().any(|key| constraint["topologyKey"] == *key);

        let mut repaired = written.to_vec();
        if !has_rule && !repaired.iter().any(|one| is_zonal(one) && is_strict(one)) {
            // kubectl cannot merge two constraints with one key, so the required spread replaces a preferred one.
            let position = repaired.iter().position(|one| one["topologyKey"] == ZONE_KEYS[0]);
            let range = position.map_or(repaired.len()..repaired.len(), |index| index..index + 1);
            let required = json!({
                "maxSkew": 1, "topologyKey": ZONE_KEYS[0], "whenUnsatisfiable": "DoNotSchedule", "labelSelector": spec["selector"],
            });
            repaired.splice(range, [required]);
        }
        for constraint in repaired.iter_mut().filter(|one| is_zonal(one) && is_strict(one)) {
            constraint["nodeTaintsPolicy"] = "Honor".into();
            if spread == ZoneSpread::Unmatched || constraint["labelSelector"].is_null() {
                constraint["labelSelector"] = spec["selector"].clone();
            }
            let mut keys = constraint["matchLabelKeys"]
                .as_array()
                .cloned()
                .unwrap_or_default();
            keys.extend((!keys.contains(&HASH_LABEL.into())).then(|| HASH_LABEL.into()));
            constraint["matchLabelKeys"] = keys.into();
            if constraint["maxSkew"].as_u64() >= Some(count as u64) {
                constraint["maxSkew"] = 1.into();
            }
            let remaining_zones = self.zones.len().max(2) - 1;
            if constraint["minDomains"].as_u64() > Some(remaining_zones as u64) {
                constraint["minDomains"] = remaining_zones.into();
            }
        }
        let mut all_repaired = repaired.clone();
        for constraint in all_repaired.iter_mut().filter(|one| is_strict(one)) {
            constraint["nodeTaintsPolicy"] = "Honor".into();
        }

        let needs_only_replicas = has_rule && row.wanted < count;
        let mut candidates = vec![written.to_vec(), repaired, all_repaired];
        candidates.dedup();
        candidates.retain(|candidate| needs_only_replicas || *candidate != written);
        candidates
    }
}
