//! A one-line notation for objects:
//! `v1 ConfigMap a/child#c own=v1|ConfigMap|owner|o|b fin=x/y del=60/30 node=n1`.
//!
//! A line starts with apiVersion, kind and `[namespace/]name[#uid]`. The options are:
//!
//! - `own` (repeatable): an owner's apiVersion, kind, name, uid and flags (`b` blockOwnerDeletion, `c` controller).
//! - `fin` (repeatable): a finalizer.
//! - `del`: seconds since the deletion was requested, and its grace period.
//! - `age`: seconds since creation.
//! - `node`: a pod's `spec.nodeName`.
//! - `spec`: a namespace's `spec.finalizers` entry.

use kubeloupe_core::object::Time;
use kubeloupe_formats::dump::Epoch;
use serde_json::{Map, Value, json};

/// The current time, in seconds after [`Epoch::DEFAULT`].
const NOW_S: i64 = 12 * 3_600;

/// A JSON List of the objects in `lines`. It also has a Lease renewed at [`NOW_S`], because a dump's newest
/// timestamp is taken as the current time.
pub(crate) fn build_dump(lines: &str) -> Vec<u8> {
    let mut items: Vec<Value> = lines
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .map(parse_object)
        .collect();
    items.push(json!({
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": "now", "namespace": "kube-system", "uid": "lease-now"},
        "spec": {"renewTime": timestamp_ago(0)},
    }));
    serde_json::to_vec(&json!({"apiVersion": "v1", "kind": "List", "items": items})).expect("valid JSON")
}

fn timestamp_ago(ago_s: i64) -> String {
    Epoch::DEFAULT.timestamp(Time::from_secs(NOW_S - ago_s))
}

fn parse_object(line: &str) -> Value {
    let mut tokens = line.split_whitespace();
    let (api_version, kind, path) = (
        tokens.next(),
        tokens.next(),
        tokens.next().expect("an object name"),
    );
    let (path, uid) = path.split_once('#').unwrap_or((path, ""));
    let mut metadata = Map::new();
    match path.split_once('/') {
        Some((namespace, name)) => {
            metadata.insert("namespace".to_owned(), namespace.into());
            metadata.insert("name".to_owned(), name.into());
        }
        None => drop(metadata.insert("name".to_owned(), path.into())),
    }
    if !uid.is_empty() {
        metadata.insert("uid".to_owned(), uid.into());
    }
    let mut spec = Map::new();
    let (mut owners, mut finalizers) = (Vec::new(), Vec::new());
    for token in tokens {
        let (option, value) = token.split_once('=').expect("OPTION=VALUE");
        let number = || value.parse::<i64>().expect("a number");
        match option {
            "own" => owners.push(parse_owner_reference(value)),
            "fin" => finalizers.push(Value::from(value)),
            "node" => drop(spec.insert("nodeName".to_owned(), value.into())),
            "spec" => drop(spec.insert("finalizers".to_owned(), json!([value]))),
            "age" => drop(metadata.insert("creationTimestamp".to_owned(), timestamp_ago(number()).into())),
            "del" => {
                let (ago_s, grace_s) = value.split_once('/').expect("AGO/GRACE");
                let (ago_s, grace_s): (i64, i64) =
                    (ago_s.parse().expect("AGO"), grace_s.parse().expect("GRACE"));
                metadata.insert(
                    "deletionTimestamp".to_owned(),
                    timestamp_ago(ago_s - grace_s).into(),
                );
                metadata.insert("deletionGracePeriodSeconds".to_owned(), grace_s.into());
            }
            _ => panic!("unknown option {option}"),
        }
    }
    if !owners.is_empty() {
        metadata.insert("ownerReferences".to_owned(), owners.into());
    }
    if !finalizers.is_empty() {
        metadata.insert("finalizers".to_owned(), finalizers.into());
    }
    json!({"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": spec})
}

fn parse_owner_reference(text: &str) -> Value {
    let parts: Vec<&str> = text.split('|').collect();
    let [api_version, kind, name, uid, ..] = parts.as_slice() else {
        panic!("invalid owner: {text}");
    };
    let flags = parts.get(4).copied().unwrap_or_default();
    let mut owner = json!({"apiVersion": api_version, "kind": kind, "name": name});
    if !uid.is_empty() {
        owner["uid"] = Value::from(*uid);
    }
    if flags.contains('b') {
        owner["blockOwnerDeletion"] = true.into();
    }
    if flags.contains('c') {
        owner["controller"] = true.into();
    }
    owner
}
