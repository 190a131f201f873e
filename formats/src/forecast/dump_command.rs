//! The recommended command for a dump.

use kubeloupe_core::kept_fields::fields_read;
use kubeloupe_core::object::{Names, builtin_kinds};
use kubeloupe_core::versions::internal::COMPARED_MINORS;

/// The kinds that `kubectl get all` lists.
const ALL: &str = "Pod Service ReplicationController Deployment ReplicaSet StatefulSet DaemonSet Job CronJob HorizontalPodAutoscaler";
/// The kinds that controllers and references need, although they read only their metadata or typed fields.
const WITHOUT_FIELDS: &str = "ConfigMap Secret Endpoints EndpointSlice ControllerRevision Namespace Lease PriorityClass RuntimeClass CSIDriver ResourceClaimTemplate";

/// The `kubectl get` command that lists every built-in kind that a forecast or a diagnosis reads.
pub fn dump_command() -> String {
    let mut names = Names::default();
    let kinds = builtin_kinds(&mut names, *COMPARED_MINORS.end());
    let is_in = |list: &str, kind: &str| list.split(' ').any(|listed| listed == kind);
    let needed = kinds.ids().map(|id| kinds.get(id)).filter(|kind| {
        let (group, name) = (names.text(kind.group), names.text(kind.kind));
        kind.is_served()
            && !is_in(ALL, name)
            && (is_in(WITHOUT_FIELDS, name) || fields_read().any(|(read, _)| read == (group, name)))
    });
    let resources = Vec::from_iter(needed.map(|kind| names.text(kind.resource)));
    format!("kubectl get all,{} -A -o json", resources.join(","))
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::expect_file;

    #[test]
    fn the_docs_and_the_cli_show_the_current_command() {
        let update = |text: &str| {
            let (before, rest) = text.split_once("kubectl get all,configmaps").unwrap();
            format!(
                "{before}{}{}",
                dump_command(),
                rest.split_once(" -A -o json").unwrap().1
            )
        };
        expect_file!["../../../docs/inputs.md"].assert_eq(&update(include_str!("../../../docs/inputs.md")));
        expect_file!["../../../web/npm/README.md"]
            .assert_eq(&update(include_str!("../../../web/npm/README.md")));
        expect_file!["../../../web/npm/src/cli/dump.ts"]
            .assert_eq(&update(include_str!("../../../web/npm/src/cli/dump.ts")));
    }
}
