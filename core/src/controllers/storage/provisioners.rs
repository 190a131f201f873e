//! What is known about the volumes of well-known provisioners.

use serde_json::Value;

/// The nodes that can use a volume.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Reach {
    /// Only the node of its first pod.
    Node,
    /// One node at a time, in the zone of its first pod.
    Zone,
    /// One node at a time, in any zone.
    Region,
    /// All nodes at once, unless its own node affinity or labels say otherwise.
    Shared,
}

/// The columns of each row: the provisioner, `PATH=VALUES` or `-`, and the reach.
fn rows() -> impl Iterator<Item = [&'static str; 3]> {
    let lines = include_str!("provisioners.txt")
        .lines()
        .filter(|line| !line.starts_with('#'));
    lines.map(|line| {
        let mut cells = line.split_ascii_whitespace();
        [(); 3].map(|()| cells.next().unwrap_or_default())
    })
}

/// The paths of the parameters of a StorageClass that decide the reach of its volumes.
pub fn parameter_paths() -> impl Iterator<Item = &'static str> {
    rows().filter_map(|row| Some(row[1].split_once('=')?.0))
}

/// `class` has the fields of the StorageClass. `None` if the provisioner is unknown.
pub(super) fn reach_of(provisioner: &str, class: &Value) -> Option<Reach> {
    let is_match = |&[name, parameter, _]: &[&str; 3]| {
        name.strip_prefix('*')
            .map_or(name == provisioner, |suffix| provisioner.ends_with(suffix))
            && parameter.split_once('=').is_none_or(|(path, values)| {
                let stated = class["parameters"][path.trim_start_matches("parameters.")].as_str();
                stated.is_some_and(|stated| values.split(',').any(|value| value.eq_ignore_ascii_case(stated)))
            })
    };
    Some(match rows().find(is_match)?[2] {
        "node" => Reach::Node,
        "zone" => Reach::Zone,
        "region" => Reach::Region,
        _ => Reach::Shared,
    })
}
