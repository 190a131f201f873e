use super::*;

#[test]
fn link_replays_a_chosen_step() {
    let (mut workspace, _) = delete_web(Cascade::Foreground);
    restart_controllers_at(&mut workspace, 25);
    seek(&mut workspace, 40);
    let shared = workspace.shared();
    assert_eq!(open_link(&shared).run().unwrap().position(), 40);
    assert_eq!(workspace.operations()[1], "restart controllers");
    assert_eq!(digest(&open_link(&shared)), digest(&workspace));
}

#[test]
fn v1_link_that_is_shared_again_keeps_its_controllers() {
    let release: serde_json::Value =
        serde_json::from_str(include_str!("../../../../../../tests/compat/v0.1.0/app.json")).unwrap();
    let read = |name: &str| {
        read_link(release["links"][name]["hash"].as_str().unwrap())
            .unwrap()
            .unwrap()
    };
    for name in ["branched", "fix"] {
        let old = read(name);
        let mut workspace = open_link(&old);
        let new = workspace.shared();
        assert!(
            !new.run
                .as_ref()
                .unwrap()
                .actions
                .iter()
                .any(|action| matches!(action.operation, Operation::Candidate(_)))
        );
        assert_eq!(digest(&open_link(&new)), digest(&workspace));
    }
    let again = read_link(&link(&read("scenario-sets")).unwrap())
        .unwrap()
        .unwrap();
    assert!(!again.scenario_file.unwrap().reconcilers);
}
