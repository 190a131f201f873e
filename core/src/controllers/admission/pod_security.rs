//! The Pod Security Standards. Upstream: the `Check*` functions in `k8s.io/pod-security-admission/policy`.

use super::namespace_of;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, values_at_path};
use crate::object::Object;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::{String, ToString};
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
const SECCOMP: &str = "seccompProfile.type";
const SAFE_SELINUX_TYPES: [&str; 4] = ["", "container_t", "container_init_t", "container_kvm_t"];
/// The first version of the standard that has all the checks of `restricted` below.
const FULL_VERSION: u32 = 23;

const LABEL_PREFIX: &str = "pod-security.kubernetes.io/";

#[derive(Clone, PartialEq, Debug)]
pub enum Compliance {
    Compliant,
    /// The answer depends on the version of the standard, or on fields that were not read.
    Unknown,
    Violating(Violations),
}

/// The checks of one level that a pod fails.
#[derive(Clone, PartialEq, Debug)]
pub struct Violations {
    /// Such as `restricted:latest`.
    pub level: String,
    /// The API server's short reason for each check, and its details.
    pub checks: Vec<(&'static str, String)>,
}

impl core::fmt::Display for Violations {
    fn fmt(&self, formatter: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        let checks = join(
            self.checks
                .iter()
                .map(|(reason, detail)| format!("{reason} ({detail})")),
        );
        write!(formatter, "PodSecurity \"{}\": {checks}", self.level)
    }
}

/// The level that the object's namespace sets for a mode, `enforce` or `warn`, unless that level allows everything.
pub(crate) fn level<'c>(cx: &'c ReconcileContext<'_>, object: &Object, mode: &str) -> Option<&'c str> {
    label(cx, object, mode).filter(|level| ["baseline", "restricted"].contains(level))
}

fn label<'c>(cx: &'c ReconcileContext<'_>, object: &Object, name: &str) -> Option<&'c str> {
    let mut labels = namespace_of(cx, object)?.meta.labels.iter();
    let found = labels.find(|label| cx.text(label.0).strip_prefix(LABEL_PREFIX) == Some(name))?;
    Some(cx.text(found.1))
}

/// Checks a pod spec against the level that the object's namespace sets for a mode.
pub(crate) fn compliance(cx: &ReconcileContext<'_>, object: &Object, mode: &str, spec: &Value) -> Compliance {
    let Some(level) = level(cx, object, mode) else {
        return Compliance::Compliant;
    };
    let version = label(cx, object, &format!("{mode}-version")).unwrap_or("latest");
    let pod = PodSpec::new(spec);
    let is_restricted = level == "restricted" && pod.has_all_containers();
    let mut checks = pod.baseline_violations();
    let violates_baseline = !checks.is_empty();
    if is_restricted {
        // A stricter check replaces each of these.
        checks.retain(|check| {
            !["non-default capabilities", "hostPath volumes", "seccompProfile"].contains(&check.0)
        });
        checks.extend(pod.restricted_violations());
    }
    // Windows pods and pods in a user namespace are exempt from some checks.
    let standard = version
        .strip_prefix("v1.")
        .and_then(|standard| standard.parse::<u32>().ok());
    let may_be_exempt = spec["os"]["name"] == "windows"
        || spec["hostUsers"] == false
        || standard.is_some_and(|standard| standard < FULL_VERSION);
    if violates_baseline || !checks.is_empty() && !may_be_exempt {
        Compliance::Violating(Violations {
            level: format!("{level}:{version}"),
            checks,
        })
    } else if !checks.is_empty() || !pod.has_all_containers() || pod.depends_on_version() {
        Compliance::Unknown
    } else {
        Compliance::Compliant
    }
}

pub(crate) struct PodSpec<'v> {
    spec: &'v Value,
    /// With the init containers first.
    pub(crate) containers: Vec<&'v Value>,
}

impl<'v> PodSpec<'v> {
    pub(crate) fn new(spec: &'v Value) -> Self {
        let lists = ["initContainers", "containers"].map(|list| json_array(&spec[list]));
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

    /// Names the containers that match, such as `containers "a", "b"`.
    fn containers_where(&self, matches: &dyn Fn(&Value) -> bool) -> Option<String> {
        let containers = self.containers.iter().filter(|container| matches(container));
        counted(
            "container",
            containers.map(|container| container["name"].to_string()),
        )
    }

    /// Names the pod and the containers whose security context has such a value at `path`.
    fn setters(&self, path: &str, is_forbidden: &dyn Fn(&Value) -> bool) -> Option<String> {
        let sets = |owner: &Value| {
            values_at_path(&owner["securityContext"], path)
                .into_iter()
                .any(is_forbidden)
        };
        let owners = sets(self.spec)
            .then(|| "pod".into())
            .into_iter()
            .chain(self.containers_where(&sets));
        owners.reduce(|pod, containers| format!("{pod} and {containers}"))
    }

    /// Names the containers for which neither they nor the pod set the field.
    fn omitters(&self, path: &str) -> Option<String> {
        let omits = |owner: &Value| values_at_path(&owner["securityContext"], path).is_empty();
        self.containers_where(&omits).filter(|_| omits(self.spec))
    }

    fn forbidden_capabilities(&self, allowed: &str) -> Option<String> {
        let is_forbidden = |name: &&Value| !is_listed(allowed, json_str(name));
        let who = self.setters("capabilities.add", &|names| {
            json_array(names).iter().any(|name| is_forbidden(&name))
        })?;
        let names = distinct(
            self.settings("capabilities.add")
                .flat_map(json_array)
                .filter(is_forbidden),
        );
        Some(format!(
            "{who} must not include {names} in securityContext.capabilities.add"
        ))
    }

    fn unconfined_profile(&self, path: &'static str, field: &str) -> Option<String> {
        let is_unconfined = |profile: &Value| !matches!(json_str(profile), "RuntimeDefault" | "Localhost");
        let types = distinct(self.settings(path).filter(|profile| is_unconfined(profile)));
        Some(format!(
            "{} must not set {field} to {types}",
            self.setters(path, &is_unconfined)?
        ))
    }

    fn volumes_with(&self, sources: &[&str]) -> Option<String> {
        let volumes = json_array(&self.spec["volumes"]).iter();
        let matching = volumes.filter(|volume| sources.iter().any(|source| volume.get(source).is_some()));
        counted("volume", matching.map(|volume| volume["name"].to_string()))
    }

    /// In the order of upstream's ids.
    fn baseline_violations(&self) -> Vec<(&'static str, String)> {
        let enabled = |path: &str| {
            let who = self.setters(path, &|value| value == true)?;
            Some(format!("{who} must not set securityContext.{path}=true"))
        };
        let namespaces = ["hostNetwork", "hostPID", "hostIPC"]
            .into_iter()
            .filter(|field| self.spec[field] == true);
        let host_ports = |container: &'_ Value| {
            let ports = values_at_path(container, "ports.hostPort").into_iter();
            Vec::from_iter(ports.filter(|port| *port != 0).map(Value::to_string))
        };
        let ports = counted(
            "hostPort",
            self.containers.iter().flat_map(|container| host_ports(container)),
        );
        let port_users = self.containers_where(&|container| !host_ports(container).is_empty());
        let selinux = ["seLinuxOptions.user", "seLinuxOptions.role"]
            .into_iter()
            .find_map(|path| {
                let who = self.setters(path, &|value| value != "")?;
                Some(format!(
                    "{who} set forbidden securityContext.{}",
                    path.replace('.', ": ") + " may not be set"
                ))
            });
        // Every sysctl that a later version allows is an IPv4 setting.
        let sysctls = self.settings("sysctls.name").map(json_str);
        let sysctls = sysctls.filter(|name| !is_listed(SAFE_SYSCTLS, name) && !name.starts_with("net.ipv4."));
        failed([
            (
                "forbidden AppArmor profile",
                self.unconfined_profile("appArmorProfile.type", "AppArmor profile type"),
            ),
            (
                "non-default capabilities",
                self.forbidden_capabilities(BASELINE_CAPABILITIES),
            ),
            (
                "host namespaces",
                Some(join(namespaces.map(|field| format!("{field}=true")))),
            ),
            ("hostPath volumes", self.volumes_with(&["hostPath"])),
            (
                "hostPort",
                port_users
                    .zip(ports)
                    .map(|(who, ports)| format!("{who} {} {ports}", verb_use(&who))),
            ),
            ("privileged", enabled("privileged")),
            ("seLinuxOptions", selinux),
            (
                "seccompProfile",
                self.unconfined_profile(SECCOMP, "securityContext.seccompProfile.type"),
            ),
            ("forbidden sysctls", Some(join(sysctls.map(String::from)))),
            ("hostProcess", enabled("windowsOptions.hostProcess")),
        ])
    }

    fn restricted_violations(&self) -> Vec<(&'static str, String)> {
        let must_set =
            |who: Option<String>, setting: &str| Some(format!("{} must set securityContext.{setting}", who?));
        let pod_or = |containers: Option<String>| Some(format!("pod or {}", containers?));
        let escalating =
            self.containers_where(&|one| one["securityContext"]["allowPrivilegeEscalation"] != false);
        let capable = self.containers_where(&|one| {
            json_array(&one["securityContext"]["capabilities"]["drop"])
                .iter()
                .all(|name| name != "ALL")
        });
        let capabilities = [
            must_set(capable, "capabilities.drop=[\"ALL\"]"),
            self.forbidden_capabilities("NET_BIND_SERVICE"),
        ];
        let types = RESTRICTED_VOLUMES
            .iter()
            .filter(|&&source| self.volumes_with(&[source]).is_some());
        let types = counted(
            "restricted volume type",
            types.map(|source| format!("\"{source}\"")),
        );
        let volumes = self.volumes_with(RESTRICTED_VOLUMES).zip(types);
        let non_root = self
            .setters("runAsNonRoot", &|value| value == false)
            .map(|who| format!("{who} must not set securityContext.runAsNonRoot=false"))
            .or_else(|| must_set(pod_or(self.omitters("runAsNonRoot")), "runAsNonRoot=true"));
        let seccomp = self
            .unconfined_profile(SECCOMP, "securityContext.seccompProfile.type")
            .or_else(|| {
                must_set(
                    pod_or(self.omitters(SECCOMP)),
                    "seccompProfile.type to \"RuntimeDefault\" or \"Localhost\"",
                )
            });
        let root_users = self.setters("runAsUser", &|user| user == 0);
        failed([
            (
                "allowPrivilegeEscalation != false",
                must_set(escalating, "allowPrivilegeEscalation=false"),
            ),
            (
                "unrestricted capabilities",
                Some(Vec::from_iter(capabilities.into_iter().flatten()).join("; ")),
            ),
            (
                "restricted volume types",
                volumes.map(|(which, types)| format!("{which} {} {types}", verb_use(&which))),
            ),
            ("runAsNonRoot != true", non_root),
            (
                "runAsUser=0",
                root_users.map(|who| format!("{who} must not set runAsUser=0")),
            ),
            ("seccompProfile", seccomp),
        ])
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

/// The checks that have details.
fn failed<const N: usize>(checks: [(&'static str, Option<String>); N]) -> Vec<(&'static str, String)> {
    let checks = checks
        .into_iter()
        .filter_map(|(reason, detail)| Some((reason, detail?)));
    checks.filter(|check| !check.1.is_empty()).collect()
}

fn join(items: impl Iterator<Item = String>) -> String {
    Vec::from_iter(items).join(", ")
}

fn distinct<'v>(values: impl Iterator<Item = &'v Value>) -> String {
    join(BTreeSet::from_iter(values.map(Value::to_string)).into_iter())
}

/// Such as `volumes "a", "b"`. `None` if there are no items.
fn counted(noun: &str, items: impl Iterator<Item = String>) -> Option<String> {
    let items = Vec::from_iter(items);
    let plural = if items.len() > 1 { "s" } else { "" };
    (!items.is_empty()).then(|| format!("{noun}{plural} {}", items.join(", ")))
}

fn verb_use(subjects: &str) -> &'static str {
    if subjects.contains(',') { "use" } else { "uses" }
}
