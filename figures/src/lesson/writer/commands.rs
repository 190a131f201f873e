//! Writes the user's actions as the commands of steps.

use super::{FigureRequest, has_only, items, mentions, remove, text, tree};
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::time_of;
use kubeloupe_engine::kubectl::internal::TypedCommand;
use serde_json::{Map, Value, json};

/// The fields of a step that send requests, in the order in which they run.
const FIELDS: [&str; 5] = ["recover", "fail", "create", "actions", "kubectl"];
const TARGET_FIELDS: [&str; 4] = ["apiVersion", "kind", "name", "namespace"];
const DRAIN_FLAGS: [(&str, &str); 3] = [
    ("ignoreDaemonSets", "--ignore-daemonsets"),
    ("deleteEmptyDirData", "--delete-emptydir-data"),
    ("force", "--force"),
];

/// What the user has done at one time.
pub(super) struct Command {
    pub(super) time: Time,
    /// The fields of its step.
    pub(super) step: Value,
}

/// The scenario's own actions, and the user's.
pub(super) fn split_actions(file: &Value, request: &FigureRequest) -> (Vec<Value>, Vec<Value>) {
    let entries = items(&file["actions"]).iter().cloned();
    entries.partition(|entry| request.own_actions.contains(entry))
}

pub(super) struct CommandWriter<'a> {
    pub(super) request: &'a FigureRequest,
    /// All actions of the run.
    pub(super) actions: &'a Value,
    /// The namespace of the figure's commands without `-n`.
    pub(super) namespace: &'a str,
    /// Whether the steps can have `create`, which changes generated names.
    pub(super) writes_trees: bool,
    /// The manifests that the commands so far read, by file name.
    pub(super) files: Map<String, Value>,
    /// The entries of `fail` that have not recovered yet.
    pub(super) failed: Vec<String>,
}

impl CommandWriter<'_> {
    /// Writes one step for each time at which the user has acted.
    pub(super) fn write(&mut self, entries: &[Value]) -> Vec<Command> {
        let groups = entries.chunk_by(|one, next| time_of(one) == time_of(next));
        Vec::from_iter(groups.map(|group| Command {
            time: time_of(&group[0]),
            step: self.step(group.to_vec()),
        }))
    }

    fn step(&mut self, mut entries: Vec<Value>) -> Value {
        entries
            .iter_mut()
            .for_each(|entry| remove(entry, &["at", "afterSteps"]));
        entries.retain(|entry| !self.is_idle_recovery(entry));
        let (mut parts, mut rest) = (Vec::<(&str, Value)>::new(), &entries[..]);
        while let Some(entry) = rest.first() {
            let typed = self.typed_command(rest);
            rest = &rest[typed.as_ref().map_or(1, |typed| typed.1)..];
            parts.push(match typed {
                Some((line, _)) => ("kubectl", line.into()),
                None => self.part(entry),
            });
        }
        let rank = |part: &(&str, Value)| FIELDS.iter().position(|field| *field == part.0);
        // A drain would hold up the commands after it.
        let is_held_up = entries.windows(2).any(|pair| pair[0]["drain"].is_object()) && parts.len() > 1;
        if is_held_up || !parts.is_sorted_by_key(rank) {
            return json!({ "actions": entries });
        }
        let fields = parts.chunk_by(|one, next| one.0 == next.0).map(|parts| {
            let values = parts.iter().map(|part| part.1.clone());
            let value = match parts {
                [("create", _), ..] => String::from_iter(parts.iter().map(|part| text(&part.1)))
                    .trim_end()
                    .into(),
                [(field, value)] if *field != "actions" => value.clone(),
                _ => values.collect(),
            };
            (parts[0].0, value)
        });
        fields.collect()
    }

    /// A click on Recover ends every kind of node fault, including those that the run does not have.
    fn is_idle_recovery(&self, entry: &Value) -> bool {
        let has = |name: &str, is_start: &dyn Fn(&Value) -> bool| {
            let mut faults = items(self.actions).iter().map(|entry| &entry["fault"][name]);
            faults.any(|fault| fault.is_object() && is_start(fault))
        };
        let fault = &entry["fault"];
        fault["leaseResumes"].is_object() && !has("leaseStops", &|_| true)
            || fault["statusResumes"].is_object() && !has("statusStops", &|_| true)
            || fault["clockBack"].is_object() && !has("clockBack", &|fault| fault["by"] != 0)
            || fault["kubeletReports"].is_object()
                && !has("kubeletReports", &|fault| fault["ready"] != "True")
    }

    /// The command that the user has typed for the first entries, and the number of those.
    fn typed_command(&mut self, entries: &[Value]) -> Option<(String, usize)> {
        let commands = &self.request.commands;
        let index = commands
            .iter()
            .rposition(|typed| entries.starts_with(&typed.requests))?;
        let TypedCommand { words, requests } = &commands[index];
        let first = requests.first()?;
        for name in commands[index].file_names() {
            // The file may have had another content before its last use.
            let is_last_use = commands[index + 1..]
                .iter()
                .all(|later| later.file_names().all(|other| other != name));
            let manifests = self.request.files.get(name).filter(|_| is_last_use)?;
            self.files.insert(name.to_owned(), manifests.clone());
        }
        let mut words = words.clone();
        let end = words.iter().position(|word| word == "--").unwrap_or(words.len());
        let is_flag = |word: &String| {
            ["-n", "--namespace", "-A", "--all-namespaces"]
                .iter()
                .any(|flag| word.starts_with(flag))
        };
        if !words[..end].iter().any(is_flag) {
            let target = first.as_object()?.values().next()?;
            let target = target
                .get("metadata")
                .filter(|_| target["name"].is_null())
                .unwrap_or(target);
            words.splice(end..end, namespace_flag(target, &[self.namespace]));
        }
        Some((join(&words)?, requests.len()))
    }

    /// The field of a step for an entry that was not typed, and its value.
    fn part(&mut self, entry: &Value) -> (&'static str, Value) {
        let place = |fault: &Value| {
            // A zone can be written with its region.
            let zone = fault["zone"].as_str().and_then(|zone| zone.rsplit(':').next());
            let name = fault["node"].as_str().or(zone).filter(|name| !name.is_empty())?;
            has_only(fault, &["node", "zone", "count"]).then(|| match fault["count"].as_u64() {
                Some(count) => format!("{count} of {name}"),
                None => name.to_owned(),
            })
        };
        // A count in a step skips the nodes that are down already.
        let outage = &entry["fault"]["nodeOutage"];
        if let Some(place) = place(outage).filter(|_| outage["count"].is_null() || self.failed.is_empty()) {
            self.failed.push(place.clone());
            return ("fail", place.into());
        }
        let recovered = place(&entry["fault"]["nodeRecovers"]);
        if let Some(index) = self
            .failed
            .iter()
            .position(|failed| Some(failed) == recovered.as_ref())
        {
            return ("recover", self.failed.remove(index).into());
        }
        if let Some(line) = self.created_line(&entry["create"]) {
            return ("create", line.into());
        }
        let (verb, target) = entry.as_object().and_then(|fields| fields.iter().next()).unzip();
        // A reader's own kubectl would need the flag too.
        let implied = if self.namespace == "default" {
            &["default"][..]
        } else {
            &[]
        };
        let line = verb.zip(target).and_then(|(verb, target)| {
            let words = [
                vec!["kubectl".to_owned()],
                arguments(verb, target)?,
                namespace_flag(target, implied),
            ];
            join(&words.concat())
        });
        line.map_or_else(|| ("actions", entry.clone()), |line| ("kubectl", line.into()))
    }

    /// The tree line for a new workload.
    fn created_line(&self, object: &Value) -> Option<String> {
        let has_containers = object["spec"]["template"]["spec"]["containers"].is_array();
        let is_here = object["metadata"]["namespace"] == "default" && self.namespace == "default";
        (self.writes_trees && has_containers && is_here && !mentions(self.actions, "uid")).then_some(())?;
        let (line, listed) = tree::split(std::slice::from_ref(object), self.actions);
        listed.is_empty().then_some(line)
    }
}

/// Empty if the target has no namespace, or one of those that are `implied`.
fn namespace_flag(target: &Value, implied: &[&str]) -> Vec<String> {
    match text(&target["namespace"]) {
        namespace if namespace.is_empty() || implied.contains(&namespace) => Vec::new(),
        namespace => vec!["-n".to_owned(), namespace.to_owned()],
    }
}

/// The arguments of the kubectl command for an entry, unless the entry has an option that they would lose.
fn arguments(verb: &str, target: &Value) -> Option<Vec<String>> {
    let (kind, name) = (text(&target["kind"]).to_lowercase(), text(&target["name"]));
    let has_options = |options: &[&str]| has_only(target, &[&TARGET_FIELDS, options].concat());
    let flag = |flag: &str, value: &Value| (!value.is_null()).then(|| format!("--{flag}={value}"));
    let (command, flags): (&str, Vec<String>) = match verb {
        // Such a name stands for a Pod that kubectl cannot name.
        _ if name.contains('/') => return None,
        "delete" if has_options(&["propagationPolicy", "gracePeriodSeconds"]) => {
            let policy = target["propagationPolicy"].as_str();
            // kubectl always sends a policy, and without one, a Job orphans its Pods.
            if policy.is_none() && ["job", "replicationcontroller"].contains(&&*kind) {
                return None;
            }
            let cascade = policy.filter(|&policy| policy != "Background");
            let flags = [
                cascade.map(|policy| format!("--cascade={}", policy.to_lowercase())),
                flag("grace-period", &target["gracePeriodSeconds"]),
                (target["gracePeriodSeconds"] == 0).then(|| "--force".to_owned()),
            ];
            ("delete", flags.into_iter().flatten().collect())
        }
        "scale" => ("scale", vec![flag("replicas", &target["replicas"])?]),
        "rollback" => (
            "rollout undo",
            Vec::from_iter(flag("to-revision", &target["toRevision"])),
        ),
        "cordon" | "uncordon" | "drain" => {
            has_only(target, &[&["node"][..], &DRAIN_FLAGS.map(|flag| flag.0)].concat()).then_some(())?;
            let flags = DRAIN_FLAGS
                .iter()
                .filter(|flag| target[flag.0] == true)
                .map(|flag| flag.1);
            return Some(
                [verb, text(&target["node"])]
                    .into_iter()
                    .chain(flags)
                    .map(String::from)
                    .collect(),
            );
        }
        "patch" if has_options(&["type", "body", "metadata", "spec"]) => patch_arguments(target),
        _ => return None,
    };
    let words = command.split(' ').chain([&*kind, name]).map(String::from);
    Some(words.chain(flags).collect())
}

fn patch_arguments(target: &Value) -> (&'static str, Vec<String>) {
    let mut body = target.get("body").unwrap_or(target).clone();
    if target["body"].is_null() {
        remove(&mut body, &[&TARGET_FIELDS[..], &["type"]].concat());
    }
    let (spec, patch_type) = (&body["spec"], target["type"].as_str().unwrap_or("merge"));
    let containers = items(&spec["template"]["spec"]["containers"]);
    let images = containers
        .iter()
        .map(|one| json!({ "name": text(&one["name"]), "image": text(&one["image"]) }));
    let restart = &spec["template"]["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"];
    if spec["replicas"].is_u64() && body == json!({ "spec": { "replicas": spec["replicas"] } }) {
        ("scale", vec![format!("--replicas={}", spec["replicas"])])
    } else if restart.is_string()
        && has_only(&spec["template"], &["metadata"])
        && has_only(spec, &["template"])
    {
        ("rollout restart", Vec::new())
    } else if patch_type == "strategic" && !containers.is_empty() && images.eq(containers.iter().cloned()) {
        let images = containers
            .iter()
            .map(|one| format!("{}={}", text(&one["name"]), text(&one["image"])));
        ("set image", images.collect())
    } else {
        (
            "patch",
            vec![format!("--type={patch_type}"), "-p".to_owned(), body.to_string()],
        )
    }
}

/// Quotes only the words that a shell would split or expand.
fn join(words: &[String]) -> Option<String> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./:@%+=,".contains(c);
    let quoted = words.iter().map(|word| match word {
        _ if word.contains('\n') => None,
        _ if !word.is_empty() && word.chars().all(is_plain) => Some(word.clone()),
        _ => Some(format!("'{}'", word.replace('\'', r"'\''"))),
    });
    Some(quoted.collect::<Option<Vec<_>>>()?.join(" "))
}
