//! Finds what the input cannot decide about the failure of nodes.

use super::census::{self, Members, SIMULATED_KINDS, is_workload_kind};
use super::configuration::is_configuration;
use crate::dump::Note;
use crate::error::WarningKind;
use crate::error::imported::{Assumption, Defect, FileLine, ImportNote, Subject, object_name};
use crate::text::Lang;
use crate::wire::reference::ObjectRef;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::built_in_effect;
use kubeloupe_core::controllers::internal::kinds::{
    CLAIM, CRD, DAEMON_SET, DEPLOYMENT, POD, STATEFUL_SET, VOLUME,
};
use kubeloupe_core::controllers::workloads::{controller_of, is_active};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::World;

/// The kinds that have no Pods, but decide how many Pods of a workload run.
const WORKLOAD_POLICY_KINDS: [&str; 3] = ["HorizontalPodAutoscaler", "PodDisruptionBudget", "ScaledObject"];

/// The sources of a Pod's volume that attach a disk.
const DISK_SOURCES: &str = "awsElasticBlockStore azureDisk cinder fc flexVolume flocker gcePersistentDisk iscsi \
    photonPersistentDisk portworxVolume rbd scaleIO storageos vsphereVolume";

/// An object whose result cannot be told from the input.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unknown {
    /// It is empty for [`UnknownReason::Unreadable`].
    pub object: ObjectRef,
    /// The API group of a custom resource.
    pub group: String,
    pub reason: UnknownReason,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UnknownReason {
    /// An operator may create Pods for it.
    Operator,
    /// An operator controls its Pods.
    OperatorPods,
    /// It has a mistake, and is not simulated.
    Skipped,
    /// It has a mistake for which an API server would refuse it, although it can be simulated.
    Refused,
    /// The user has turned off the assumption that its Namespace, which has this name, exists.
    MissingNamespace(String),
    /// It is defined twice with different contents. These are the places of the used and the ignored definition.
    Duplicate(Box<[FileLine; 2]>),
    /// There is [`unread_input`]. This is about no object.
    Unreadable,
    /// The dump lacks its spec or some of its Pods.
    Incomplete,
    /// These hold the name of a claim.
    AssumedClaim(String),
    MissingClaim(String),
    MissingVolume(String),
    /// Its Pods name a disk directly, without a claim.
    InlineDisk,
    /// One of its Pods is on a Node without a zone.
    NoZone,
    /// Its Pods depend on something that is not simulated. This is an id from [`World::reached`].
    Unsimulated(&'static str),
}

impl UnknownReason {
    pub fn id(&self) -> &'static str {
        match self {
            Self::Operator => "operator",
            Self::OperatorPods => "operator-pods",
            Self::Skipped => "skipped",
            Self::Unreadable => "unreadable",
            Self::Refused => "refused",
            Self::MissingNamespace(_) => "missing-namespace",
            Self::Duplicate(_) => "duplicate",
            Self::Incomplete => "incomplete",
            Self::AssumedClaim(_) => "assumed-claim",
            Self::MissingClaim(_) => "missing-claim",
            Self::MissingVolume(_) => "missing-volume",
            Self::InlineDisk => "inline-disk",
            Self::NoZone => "no-zone",
            Self::Unsimulated(_) => "unsimulated",
        }
    }

    /// `count` is the number of objects that the sentence is about.
    pub fn describe(&self, count: usize, lang: Lang) -> String {
        let claim = match self {
            Self::Unsimulated(reason) => return tr!(lang, survival_unsimulated, reason = *reason),
            Self::MissingNamespace(name) => return tr!(lang, survival_missing_namespace, name = name),
            Self::Duplicate(places) => {
                let (used, ignored) = (places[0].describe(lang), places[1].describe(lang));
                return tr!(lang, survival_duplicate, used = used, ignored = ignored);
            }
            Self::AssumedClaim(name) | Self::MissingClaim(name) | Self::MissingVolume(name) => name,
            _ => "",
        };
        tr!(
            lang,
            survival_unknown_reason,
            reason = self.id(),
            claim = claim,
            count = count
        )
    }
}

impl Unknown {
    pub(super) fn new(object: ObjectRef, reason: UnknownReason) -> Self {
        Unknown {
            object,
            group: String::new(),
            reason,
        }
    }

    /// The workloads of the input that were left out, that an API server would refuse, or that have several definitions.
    pub fn of_notes(notes: &[Note]) -> Vec<Self> {
        let mut unknowns = Vec::<Self>::new();
        for note in notes {
            if let Some(ImportNote::Assumed(Assumption {
                subject: Subject::Namespace { name, held },
                ..
            })) = note.imported()
            {
                for manifest in held {
                    let object = ObjectRef::parse(&object_name(manifest))
                        .filter(|object| is_workload_kind(&object.kind));
                    unknowns.extend(
                        object.map(|object| {
                            Unknown::new(object, UnknownReason::MissingNamespace(name.clone()))
                        }),
                    );
                }
            }
            let Gap::Workload(mut unknown) = Gap::of(note) else {
                continue;
            };
            if unknown.object.namespace.is_empty() && unknown.reason != UnknownReason::Skipped {
                unknown.object.namespace = target_namespace(notes).to_owned();
            }
            if unknowns.iter().all(|other| other.object != unknown.object) {
                unknowns.push(unknown);
            }
        }
        unknowns
    }

    /// The workloads for which a run has met something that is not simulated.
    pub fn of_reached(world: &World) -> impl Iterator<Item = Self> {
        let reached = world.reached();
        reached.map(|(key, reason)| {
            Unknown::new(
                ObjectRef::of_key(world.cluster(), &key),
                UnknownReason::Unsimulated(reason),
            )
        })
    }

    /// The objects of a cluster whose Pods or disks it does not show.
    pub fn of_world(world: &World) -> Vec<Self> {
        let (cluster, census) = (world.cluster(), census::take(world));
        let mut unknowns = Vec::new();
        for (id, members) in census.iter() {
            let [kind, namespace, name] = id.map(|name| cluster.names.text(name).to_owned());
            let mut pods = members.pods.iter().filter(|pod| is_active(pod));
            let object = ObjectRef {
                kind,
                namespace,
                name,
                uid: None,
            };
            unknowns.extend(
                pods.find_map(|pod| unknown_storage(world, pod))
                    .map(|reason| Unknown::new(object, reason)),
            );
        }
        let owners = owners_of_workloads(world);
        for object in world.api().objects() {
            let kind = cluster.kinds.get(object.kind);
            let (id, group) = (
                [kind.kind, object.meta.namespace, object.meta.name],
                cluster.names.text(kind.group),
            );
            let is_workload = [DEPLOYMENT, STATEFUL_SET, DAEMON_SET]
                .iter()
                .any(|&known| cluster.is_kind(object.kind, known));
            let reason = if object.meta.is_deleting() || census.contains_key(&id) {
                continue;
            } else if is_workload
                && world
                    .gaps()
                    .is_some_and(|gaps| gaps.assumed.contains(&object.meta.uid))
            {
                // It only stands for an owner whose ReplicaSets are followed by themselves.
                continue;
            } else if is_workload && Members::without_pods(world, id).is_incomplete(world) {
                if world.fields(object)["spec"]["replicas"] == 0 {
                    continue;
                }
                UnknownReason::Incomplete
            } else if is_workload && object.facts == Facts::None && world.is_whole(object) {
                UnknownReason::Skipped
            } else if kind.custom
                // The Pods that an operator has created for the objects of a dump are in that dump.
                && world.is_whole(object)
                && !owners.contains(&object.meta.uid)
                && !cluster.is_kind(object.kind, CRD)
                && !is_configuration(Some(group), cluster.names.text(kind.kind))
            {
                // A removed API, such as `extensions/v1beta1`, is read as a custom one.
                if group.contains('.') {
                    UnknownReason::Operator
                } else {
                    UnknownReason::Skipped
                }
            } else {
                continue;
            };
            unknowns.push(Unknown {
                object: ObjectRef::of(cluster, object),
                group: if kind.custom { group } else { "" }.to_owned(),
                reason,
            });
        }
        unknowns
    }

    /// Names it, and says why its result is unknown.
    pub fn sentence(&self, lang: Lang) -> String {
        let reason = self.reason.describe(1, lang);
        match self.object.name.is_empty() {
            true => reason,
            false => tr!(
                lang,
                survival_unknown,
                object = self.object.to_string(),
                reason = reason
            ),
        }
    }
}

/// The distinct files and folders that could add or change a workload, and were not read or not used. An empty name
/// stands for input whose file is not known.
pub fn unread_input(notes: &[Note]) -> Vec<String> {
    let mut names = Vec::new();
    let mut add = |name: &str| {
        if !names.iter().any(|other| other == name) {
            names.push(name.to_owned());
        }
    };
    for note in notes {
        match note.imported() {
            Some(ImportNote::Unrendered { paths, .. }) if paths.is_empty() => add(""),
            Some(ImportNote::Unrendered { paths, .. }) => paths.iter().for_each(|path| add(path)),
            _ if matches!(Gap::of(note), Gap::Unread) => add(note.file()),
            _ => {}
        }
    }
    names
}

/// What the results lack because of a note.
enum Gap {
    None,
    Workload(Unknown),
    Unread,
}

impl Gap {
    fn of(note: &Note) -> Self {
        let (object, meant, reason) = match note.imported() {
            Some(ImportNote::Skipped { object, cause, .. }) => match cause {
                Defect::UnknownKind(Some(meant)) => {
                    (object, meant.rsplit(' ').next(), UnknownReason::Skipped)
                }
                _ => (object, None, UnknownReason::Skipped),
            },
            Some(ImportNote::Duplicate {
                object,
                used,
                ignored,
                differs: true,
            }) => (
                object,
                None,
                UnknownReason::Duplicate([used.clone(), ignored.clone()].into()),
            ),
            Some(ImportNote::Invalid { object, .. }) => (object, None, UnknownReason::Refused),
            Some(ImportNote::Reference { is_chart: true, .. }) => return Gap::Unread,
            None if let Some(WarningKind::ObjectRefused { object, .. }) = note.warning()
                && object.split(' ').next().is_some_and(is_workload_kind) =>
            {
                (object, None, UnknownReason::Skipped)
            }
            None if let Some(WarningKind::InvalidFields { object, .. }) = note.warning()
                && object
                    .split(' ')
                    .next()
                    .is_some_and(|kind| WORKLOAD_POLICY_KINDS.contains(&kind)) =>
            {
                return Gap::Unread;
            }
            _ if note.is_missing_input() => return Gap::Unread,
            _ => return Gap::None,
        };
        let kind = meant.or(object.split(' ').next()).unwrap_or_default();
        let may_have_pods = reason == UnknownReason::Skipped
            && built_in_effect(kind).is_none()
            && !is_configuration(None, kind);
        if WORKLOAD_POLICY_KINDS.contains(&kind) {
            Gap::Unread
        } else if is_workload_kind(kind) || may_have_pods {
            ObjectRef::parse(object).map_or(Gap::Unread, |object| Gap::Workload(Unknown::new(object, reason)))
        } else {
            Gap::None
        }
    }
}

/// The namespace of the manifests that state none.
fn target_namespace(notes: &[Note]) -> &str {
    for note in notes {
        if let Some(ImportNote::Assumed(assumption)) = note.imported()
            && let Subject::TargetNamespace { name, .. } = &assumption.subject
            && assumption.enabled
        {
            return name;
        }
    }
    "default"
}

/// The UIDs of the objects that control a Pod or a workload.
fn owners_of_workloads(world: &World) -> Set<Name> {
    let kinds = SIMULATED_KINDS.into_iter().chain([POD]);
    let kinds = kinds.filter_map(|kind| world.cluster().kind_named(kind));
    let objects = kinds.flat_map(|kind| world.api().of_kind(kind));
    objects
        .filter_map(|object| Some(controller_of(object)?.uid))
        .collect()
}

/// Why the input does not tell where one of the Pod's disks is.
fn unknown_storage(world: &World, pod: &Object) -> Option<UnknownReason> {
    let (cluster, fields) = (world.cluster(), world.fields(pod));
    let find = |kind, namespace, name: &str| {
        let (kind, name) = (cluster.kind_named(kind)?, cluster.names.find(name)?);
        world.api().get(&ObjectKey {
            kind,
            namespace,
            name,
        })
    };
    let volumes = fields["spec"]["volumes"].as_array()?.iter();
    let is_disk =
        |volume: &serde_json::Value| DISK_SOURCES.split(' ').any(|source| volume.get(source).is_some());
    if volumes.clone().any(is_disk) {
        return Some(UnknownReason::InlineDisk);
    }
    let mut claims = volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str());
    claims.find_map(|name| {
        let Some(claim) = find(CLAIM, pod.meta.namespace, name) else {
            return (!world.is_whole(pod) && census::node_of(pod) != Name::EMPTY)
                .then(|| UnknownReason::MissingClaim(name.into()));
        };
        let kind = cluster.kinds.get(claim.kind).kind;
        if cluster
            .contents
            .authorship
            .as_ref()
            .is_some_and(|user| user.assumed.contains(&(kind, claim.meta.name)))
        {
            return Some(UnknownReason::AssumedClaim(name.into()));
        }
        let fields = world.fields(claim);
        let volume = fields["spec"]["volumeName"]
            .as_str()
            .filter(|_| !world.is_whole(pod))?;
        find(VOLUME, Name::EMPTY, volume)
            .is_none()
            .then(|| UnknownReason::MissingVolume(name.into()))
    })
}
