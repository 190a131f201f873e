//! The picture of a part of the cluster follows what a new owner adopts.

use super::*;
use kubeloupe_figures::figure::{DeletionPicture, Scope, Viewport};

#[test]
fn a_picture_of_one_workload_has_the_pods_that_its_successor_adopts() {
    const CREATE: &str = "kubectl create deployment web --image=web:1 --replicas=2";
    let mut view = View::new(Lens::Deletion, cluster());
    for command in [CREATE, "kubectl delete deployment web --cascade=orphan", CREATE] {
        assert!(view.kubectl(command));
        view.seek(usize::MAX);
    }
    let world = view.world();
    let uids = |prefix: &str| {
        let objects = world.api().objects();
        let named = objects.filter(|object| world.cluster().names.text(object.meta.name).starts_with(prefix));
        Vec::from_iter(named.map(|object| object.meta.uid))
    };
    let (all, adopted) = (uids("web"), uids("web-"));
    let roots = Vec::from_iter(all.iter().copied().filter(|uid| !adopted.contains(uid)));
    let scope = Scope {
        roots: &roots,
        ..Scope::default()
    };
    let viewport = Viewport {
        width: 1280.0,
        height: Some(460.0),
        interactive: true,
    };
    let (View::Deletion(mut lens), mut picture) = (view, DeletionPicture::default()) else {
        unreachable!()
    };
    lens.play(|run| picture.follow(run, scope, Some(&[]), viewport).unwrap());
    assert_eq!(all.len(), 4);
    assert!(all.iter().all(|&uid| picture.contains(uid)));
}
