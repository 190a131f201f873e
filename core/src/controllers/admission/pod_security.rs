//! The Pod Security Standards. Upstream: the `Check*` functions in `k8s.io/pod-security-admission/policy`.

use super::namespace_of;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, values_at_path};
use crate::object::Object;
use alloc::vec::Vec;
use serde_json::Value;

/// Declares the paths to read. See [`fields_read`](crate::kept_fields::fields_read) for their syntax.
macro_rules! checked_fields {
    (pod: $($pod:literal)*; container: $($container:literal)*; handlers: $($handler:literal)*; volumes: $($volume:literal)*;) => {
        pub(crate) const TEMPLATE_FIELDS: &[&str] = &[
            $(concat!("spec.template.spec.", $pod),)*
            $(
                concat!("spec.template.spec.containers.", $container),
                concat!("spec.template.spec.initContainers.", $container),
            )*
            $(
                concat!("spec.template.spec.containers.", $handler, ".httpGet.host!"),
                concat!("spec.template.spec.containers.", $handler, ".tcpSocket.host!"),
                concat!("spec.template.spec.initContainers.", $handler, ".httpGet.host!"),
                concat!("spec.template.spec.initContainers.", $handler, ".tcpSocket.host!"),
            )*
            $(concat!("spec.template.spec.volumes.", $volume, "!"),)*
        ];
        /// The fields of a container that can name another host.
        const HANDLERS: &[&str] = &[$($handler),*];
        const RESTRICTED_VOLUMES: &[&str] = &[$($volume),*];
    };
}

checked_fields! {
    pod: "hostIPC" "hostNetwork" "hostPID" "hostUsers" "os.name" "securityContext.appArmorProfile.type"
        "securityContext.runAsNonRoot" "securityContext.runAsUser" "securityContext.seLinuxOptions"
        "securityContext.seccompProfile.type" "securityContext.sysctls.name"
        "securityContext.windowsOptions.hostProcess";
    container: "name" "ports.hostPort" "securityContext.allowPrivilegeEscalation"
        "securityContext.appArmorProfile.type" "securityContext.capabilities" "securityContext.privileged"
        "securityContext.procMount" "securityContext.runAsNonRoot" "securityContext.runAsUser"
        "securityContext.seLinuxOptions" "securityContext.seccompProfile.type"
        "securityContext.windowsOptions.hostProcess";
    handlers: "livenessProbe" "readinessProbe" "startupProbe" "lifecycle.postStart" "lifecycle.preStop";
    volumes: "hostPath" "awsElasticBlockStore" "azureDisk" "azureFile" "cephfs" "cinder" "fc" "flexVolume" "flocker"
        "gcePersistentDisk" "gitRepo" "glusterfs" "iscsi" "nfs" "photonPersistentDisk" "portworxVolume" "quobyte" "rbd"
        "scaleIO" "storageos" "vsphereVolume";
}

const BASELINE_CAPABILITIES: &str = "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP \
    SETGID SETPCAP SETUID SYS_CHROOT";
/// The values that every version of the standard allows. Later versions allow more.
const SAFE_SYSCTLS: &str = "kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.tcp_syncookies \
    net.ipv4.ping_group_range net.ipv4.ip_unprivileged_port_start";
const SAFE_SELINUX_TYPES: [&str; 4] = ["", "container_t", "container_init_t", "container_kvm_t"];
/// The first version of the standard that has all the checks of `restricted` below.
const FULL_VERSION: u32 = 23;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Compliance {
    Compliant,
    /// The answer depends on the version of the standard, or on fields that were not read.
    Unknown,
    Violating,
}

/// Checks a workload's pod spec against the level that its namespace enforces.
pub(crate) fn compliance(cx: &ReconcileContext<'_>, workload: &Object, spec: &Value) -> Compliance {
    let label = |key| cx.label(namespace_of(cx, workload)?, key);
    let is_restricted = match label("pod-security.kubernetes.io/enforce") {
        Some("restricted") => true,
        Some("baseline") => false,
        _ => return Compliance::Compliant,
    };
    let version = label("pod-security.kubernetes.io/enforce-version");
    let version = version.and_then(|version| version.strip_prefix("v1.")?.parse::<u32>().ok());
    let pod = PodSpec::new(spec);
    if pod.violates_baseline() {
        Compliance::Violating
    } else if !pod.has_all_containers() {
        Compliance::Unknown
    } else if is_restricted && pod.violates_restricted() {
        // Windows pods and pods in a user namespace are exempt from some checks.
        let may_be_exempt = spec["os"]["name"] == "windows" || spec["hostUsers"] == false;
        match may_be_exempt || version.is_some_and(|version| version < FULL_VERSION) {
            true => Compliance::Unknown,
            false => Compliance::Violating,
        }
    } else if pod.depends_on_version() {
        Compliance::Unknown
    } else {
        Compliance::Compliant
    }
}

pub(crate) struct PodSpec<'v> {
    spec: &'v Value,
    /// Including the init containers.
    pub(crate) containers: Vec<&'v Value>,
}

impl<'v> PodSpec<'v> {
    pub(crate) fn new(spec: &'v Value) -> Self {
        let lists = ["containers", "initContainers"].map(|list| json_array(&spec[list]));
        let containers = lists.into_iter().flatten().collect();
        PodSpec { spec, containers }
    }

    /// Whether every container is known. Some stored links have only the containers with a few particular fields, and
    /// no `name`.
    pub(crate) fn has_all_containers(&self) -> bool {
        self.spec["containers"][0].get("name").is_some()
    }

    /// The values of a field in the security contexts of the pod and its containers.
    fn settings(&self, path: &'static str) -> impl Iterator<Item = &'v Value> {
        let owners = self.containers.iter().copied().chain([self.spec]);
        owners.flat_map(move |owner| values_at_path(&owner["securityContext"], path))
    }

    /// Whether a field is set for the pod or else for every container.
    fn sets_everywhere(&self, path: &str) -> bool {
        let sets = |owner: &&Value| !values_at_path(&owner["securityContext"], path).is_empty();
        sets(&self.spec) || self.containers.iter().all(sets)
    }

    fn added_capabilities(&self) -> impl Iterator<Item = &'v str> {
        self.settings("capabilities.add")
            .flat_map(json_array)
            .map(json_str)
    }

    fn violates_baseline(&self) -> bool {
        let is_unconfined = |profile: &Value| !matches!(json_str(profile), "RuntimeDefault" | "Localhost");
        let mut ports = self
            .containers
            .iter()
            .flat_map(|container| values_at_path(container, "ports.hostPort"));
        ["hostIPC", "hostNetwork", "hostPID"]
            .iter()
            .any(|field| self.spec[field] == true)
            || !values_at_path(self.spec, "volumes.hostPath").is_empty()
            || ports.any(|port| port != 0)
            || self.settings("privileged").any(|value| value == true)
            || self
                .settings("windowsOptions.hostProcess")
                .any(|value| value == true)
            || self.settings("appArmorProfile.type").any(is_unconfined)
            || self.settings("seccompProfile.type").any(is_unconfined)
            || self.settings("seLinuxOptions.user").any(|value| value != "")
            || self.settings("seLinuxOptions.role").any(|value| value != "")
            || self
                .added_capabilities()
                .any(|name| !is_listed(BASELINE_CAPABILITIES, name))
    }

    fn violates_restricted(&self) -> bool {
        let is_unrestricted = |container: &&Value| {
            let context = &container["securityContext"];
            context["allowPrivilegeEscalation"] != false
                || !json_array(&context["capabilities"]["drop"])
                    .iter()
                    .any(|name| name == "ALL")
        };
        let has_restricted_type =
            |volume: &Value| RESTRICTED_VOLUMES.iter().any(|key| volume.get(key).is_some());
        self.containers.iter().any(is_unrestricted)
            || json_array(&self.spec["volumes"]).iter().any(has_restricted_type)
            || self.added_capabilities().any(|name| name != "NET_BIND_SERVICE")
            || self.settings("runAsUser").any(|user| user == 0)
            || self.settings("runAsNonRoot").any(|value| value == false)
            || !self.sets_everywhere("runAsNonRoot")
            || !self.sets_everywhere("seccompProfile.type")
    }

    /// Whether the pod has a setting that only some versions of the standard allow.
    fn depends_on_version(&self) -> bool {
        let names_host = |container: &&Value| {
            let mut handlers = HANDLERS.iter().flat_map(|path| values_at_path(container, path));
            handlers.any(|handler| {
                ["httpGet", "tcpSocket"]
                    .iter()
                    .any(|key| handler[key].get("host").is_some())
            })
        };
        self.settings("sysctls.name")
            .any(|name| !is_listed(SAFE_SYSCTLS, json_str(name)))
            || self
                .settings("seLinuxOptions.type")
                .any(|name| !SAFE_SELINUX_TYPES.contains(&json_str(name)))
            || self.settings("procMount").any(|value| value != "Default")
            || self.containers.iter().any(names_host)
    }
}

fn is_listed(list: &str, name: &str) -> bool {
    list.split_whitespace().any(|listed| listed == name)
}
