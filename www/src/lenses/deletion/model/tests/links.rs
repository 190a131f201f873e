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
