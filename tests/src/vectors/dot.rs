//! Runs [test vectors](super) for the DOT dump of the garbage collector's graph (GC-62).
//!
//! Each of `nodes` is `{uid, apiVersion, kind, namespace, name, owners: [{uid, apiVersion, kind, name}], flags}`.
//! Dependents are derived from the owners. The flags are `B` (beingDeleted), `F` (deletingDependents) and `V`
//! (virtual).
//!
//! A `write` step dumps the graph, optionally only the part reachable from `uids`. Its `form` is `upstream`, which
//! reproduces upstream's bug in drawing missing owners, or `corrected`. An `assert` step checks `lines`, `edges`,
//! `nodes` or `contains`.

use super::{check_eq, for_each_step, strings};
use kubeloupe_core::controllers::garbage_collector::{
    DotForm, DotNode, Identity, connected_nodes, write_dot,
};
use kubeloupe_core::object::{Names, OwnerReference};
use serde_json::Value;

pub(super) fn run(vector: &Value) -> Result<(), String> {
    let mut names = Names::default();
    let mut nodes: Vec<DotNode> = vector["nodes"]
        .as_array()
        .into_iter()
        .flatten()
        .map(|node| read_node(&mut names, node))
        .collect();
    link_dependents(&mut nodes);
    let mut text = String::new();
    for_each_step(vector, |verb, args| match verb {
        "write" => {
            let form = match args["form"].as_str() {
                Some("upstream") => DotForm::Upstream,
                Some("corrected") => DotForm::Corrected,
                _ => return Err("form must be upstream or corrected".to_owned()),
            };
            let uids = strings(&args["uids"])?;
            let selected_nodes = if uids.is_empty() {
                nodes.iter().collect()
            } else {
                let uids: Vec<_> = uids.iter().map(|uid| names.intern(uid)).collect();
                connected_nodes(&nodes, &uids)
            };
            text = write_dot(&names, &selected_nodes, form);
            Ok(())
        }
        "assert" => assert(&text, args),
        other => Err(format!("unknown step {other}")),
    })
}

fn read_node(names: &mut Names, node: &Value) -> DotNode {
    let flags = node["flags"].as_str().unwrap_or_default();
    let owners = node["owners"].as_array().into_iter().flatten();
    let owners = owners
        .map(|owner| {
            let identity = read_identity(names, owner);
            OwnerReference {
                api_version: identity.api_version,
                kind: identity.kind,
                name: identity.name,
                uid: identity.uid,
                ..OwnerReference::default()
            }
        })
        .collect();
    DotNode {
        identity: read_identity(names, node),
        owners,
        dependents: Vec::new(),
        being_deleted: flags.contains('B'),
        deleting_dependents: flags.contains('F'),
        is_virtual: flags.contains('V'),
    }
}

fn read_identity(names: &mut Names, value: &Value) -> Identity {
    let mut intern_field = |name: &str| names.intern(value[name].as_str().unwrap_or_default());
    Identity {
        api_version: intern_field("apiVersion"),
        kind: intern_field("kind"),
        namespace: intern_field("namespace"),
        name: intern_field("name"),
        uid: intern_field("uid"),
    }
}

fn link_dependents(nodes: &mut [DotNode]) {
    for index in 0..nodes.len() {
        let dependent_uid = nodes[index].identity.uid;
        for owner in nodes[index].owners.clone().iter() {
            if let Some(node) = nodes.iter_mut().find(|node| node.identity.uid == owner.uid) {
                node.dependents.push(dependent_uid);
            }
        }
    }
}

fn assert(text: &str, args: &Value) -> Result<(), String> {
    let lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for (field, expected) in args.as_object().ok_or("assert must be an object")? {
        match field.as_str() {
            "lines" => check_eq(field, &lines, &strings(expected)?)?,
            "edges" => {
                let edges: Vec<String> = lines
                    .iter()
                    .filter(|line| line.contains("\" -> \""))
                    .map(|line| line.trim().to_owned())
                    .collect();
                check_eq(field, &edges, &strings(expected)?)?;
            }
            "nodes" => {
                let node_ids = lines.iter().filter_map(|line| line.trim().strip_suffix(" ["));
                check_eq(field, &node_ids.map(str::to_owned).collect(), &strings(expected)?)?;
            }
            "contains" => {
                for line in strings(expected)? {
                    if !lines.contains(&line) {
                        return Err(format!("no line {line:?} in\n{text}"));
                    }
                }
            }
            other => return Err(format!("unknown assertion {other}")),
        }
    }
    if text.ends_with('\n') {
        Ok(())
    } else {
        Err("the last line does not end in a newline".to_owned())
    }
}
