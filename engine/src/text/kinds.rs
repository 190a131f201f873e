/// Abbreviations by lowercase kind, sorted for binary search. If kubectl has a short name for a kind, that is the
/// abbreviation.
const SHORT_NAMES: &[(&str, &str)] = &[
    ("apiservice", "apisvc"),
    ("certificatesigningrequest", "csr"),
    ("clusterrole", "clusterrole"),
    ("configmap", "cm"),
    ("controllerrevision", "revision"),
    ("cronjob", "cj"),
    ("customresourcedefinition", "crd"),
    ("daemonset", "ds"),
    ("deployment", "deploy"),
    ("endpoints", "ep"),
    ("endpointslice", "slice"),
    ("flowschema", "flow"),
    ("horizontalpodautoscaler", "hpa"),
    ("ingress", "ing"),
    ("ipaddress", "ip"),
    ("limitrange", "limits"),
    ("namespace", "ns"),
    ("networkpolicy", "netpol"),
    ("node", "node"),
    ("persistentvolume", "pv"),
    ("persistentvolumeclaim", "pvc"),
    ("pod", "pod"),
    ("poddisruptionbudget", "pdb"),
    ("priorityclass", "pc"),
    ("prioritylevelconfiguration", "level"),
    ("replicaset", "rs"),
    ("replicationcontroller", "rc"),
    ("resourcequota", "quota"),
    ("secret", "secret"),
    ("service", "svc"),
    ("serviceaccount", "sa"),
    ("statefulset", "sts"),
    ("storageclass", "sc"),
];

/// Returns the abbreviation of a kind, such as `deploy`, or the kind in lowercase if it has none.
pub fn short_kind(kind: &str) -> String {
    let lowercase_kind = kind.to_lowercase();
    match SHORT_NAMES.binary_search_by_key(&lowercase_kind.as_str(), |(full_name, _)| full_name) {
        Ok(index) => SHORT_NAMES[index].1.to_owned(),
        Err(_) => lowercase_kind,
    }
}

#[cfg(test)]
mod tests {
    use super::{SHORT_NAMES, short_kind};

    #[test]
    fn the_table_is_sorted() {
        assert!(SHORT_NAMES.is_sorted_by_key(|(full_name, _)| full_name));
    }

    #[test]
    fn known_kinds_are_abbreviated_and_others_lowercased() {
        assert_eq!(short_kind("Deployment"), "deploy");
        assert_eq!(short_kind("Database"), "database");
    }
}
