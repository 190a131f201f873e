//! What each finding of a forecast rests on. Only evidence gives a final verdict. A guess becomes a limit, which gives
//! "cannot tell" and which the user can accept.
//!
//! The checks in [`LIMITS`](crate::analyse::limits::LIMITS) are guesses by definition, so they are not listed here.

use super::{Caveat, Concern, Impact, ObjectOutcome, Outage, Verdict, WaitsFor};
use crate::Map;
use crate::controllers::operators::is_operator_finalizer;
use crate::object::ObjectKey;
use alloc::vec::Vec;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Basis {
    /// It happens in the simulation.
    Simulation,
    /// A field of the input states it.
    Field,
    /// It follows from a name, a shared address or something that the input lacks.
    Guess,
}

fn basis_of_outage(outage: &Outage) -> Basis {
    match outage.reason {
        _ if outage.works_for_now => Basis::Guess,
        "no-ready-pod" | "job-fails" | "no-endpoints" | "service-deleted" => Basis::Simulation,
        "pods-refused" | "pods-unschedulable" | "pods-cannot-start" | "pod-cannot-restart"
        | "no-identity" | "no-provisioning" | "no-dns" | "no-backend" | "no-certificate"
        | "route-deleted" => Basis::Field,
        // This includes `image-pull`: the kubelet tries without the Secret, and the image may not need it.
        _ => Basis::Guess,
    }
}

fn basis_of_concern(concern: Concern) -> Basis {
    use Concern::*;
    match concern {
        DiscoveryBroken
        | BudgetBypassed
        | StorageLeftBehind
        | DataLossDeferred
        | ClaimInStuckNamespace
        | Unschedulable
        | NodeUnresponsive
        | VolumeUnreachable
        | ConfigurationMissing
        | NoRoom
        | AntiAffinity
        | Spread
        | PodRules
        | VolumeAttached
        | ClaimUnavailable
        | OnlyNodeCordoned
        | AllNodesCordoned => Basis::Simulation,
        VolumeNotReclaimed | VolumeOnDeletedNode | SnapshotDestroyed | SnapshotKept | ApplicationRetained
        | HelmWouldKeep | HelmKeeps | HelmIgnoresPolicy => Basis::Field,
        NamespaceAssumed
        | WorkloadIncomplete
        | ClaimUsersUnknown
        | RetainedClaimUsersUnknown
        | VolumeUnknown
        | InventoryIncomplete
        | DependentsMissing
        | ClaimsNotDumped
        | DataLossPossible
        | VolumeForbidden
        | TemplateUnready
        | VolumeMayBeLocal
        | OperatorMayDeleteClaim
        | ConfigurationAssumed
        | NamespaceUnknown => Basis::Guess,
    }
}

fn basis_of_caveat(caveat: &Caveat) -> Basis {
    match *caveat {
        Caveat::About(concern, _) => basis_of_concern(concern),
        Caveat::Retained(..) | Caveat::NodeControllersIgnored => Basis::Field,
        Caveat::OperatorRemoved { .. } => Basis::Guess,
    }
}

impl Impact {
    /// The outages for which there is evidence.
    pub fn certain_outages(&self) -> impl Iterator<Item = &Outage> {
        self.outages
            .iter()
            .filter(|outage| basis_of_outage(outage) != Basis::Guess)
    }

    /// Whether there is evidence that a claim's data will be lost, although no volume is destroyed in the run.
    pub fn has_certain_risk_to_data(&self) -> bool {
        self.caveats
            .iter()
            .any(|caveat| caveat.claim_at_risk().is_some() && basis_of_caveat(caveat) != Basis::Guess)
    }

    /// The number of objects for which there is evidence that they stay stuck after operators have acted.
    pub fn certain_stuck_count(&self) -> usize {
        let assumes_pods = self.claims_with_assumed_users().next().is_some();
        let last_verdicts = Map::from_iter(
            self.relevant_verdicts()
                .map(|verdict| (verdict.object.meta.uid, verdict)),
        );
        last_verdicts
            .values()
            .filter(|verdict| verdict.fate == ObjectOutcome::Stuck)
            .filter(|verdict| !(assumes_pods && self.may_wait_only_for_claim(verdict)))
            .count()
    }

    /// The limits that stand for the findings without evidence.
    pub fn guessed_harm(&self) -> [(&'static str, Vec<ObjectKey>); 3] {
        let outages = self
            .outages
            .iter()
            .filter(|outage| basis_of_outage(outage) == Basis::Guess);
        let caveats = self
            .caveats
            .iter()
            .filter(|caveat| basis_of_caveat(caveat) == Basis::Guess);
        [
            (
                "possible-data-loss",
                caveats.filter_map(Caveat::claim_at_risk).collect(),
            ),
            ("possible-outage", outages.map(|outage| outage.object).collect()),
            ("claim-users", self.claims_with_assumed_users().collect()),
        ]
    }

    fn claims_with_assumed_users(&self) -> impl Iterator<Item = ObjectKey> {
        self.caveats.iter().filter_map(|caveat| match *caveat {
            Caveat::About(Concern::ClaimUsersUnknown | Concern::RetainedClaimUsersUnknown, claim) => {
                Some(claim)
            }
            _ => None,
        })
    }

    /// Whether everything that holds the object would also hold it for a claim that is in use.
    fn may_wait_only_for_claim(&self, verdict: &Verdict) -> bool {
        verdict.waits_for.iter().all(|blocker| match blocker {
            WaitsFor::Finalizer(name) => !is_operator_finalizer(self.cluster.names.text(*name)),
            WaitsFor::Dependent(_) | WaitsFor::NamespaceContent => true,
            _ => false,
        })
    }
}
