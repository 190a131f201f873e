//! What the captions say about deletions in a recorded cluster.

use super::*;

/// The caption of each wait and each stop while an object of the full dump is deleted.
fn captions(kind: &str, namespace: &str, name: &str) -> Vec<String> {
    let mut workspace = open_full_dump();
    let target = workspace.source().catalog.find(kind, namespace, name).unwrap();
    workspace.start_deletion(&[target], Cascade::Background);
    let (mut frame, mut captions) = (simulate(&mut workspace, 0), Vec::new());
    while !frame.is_end() {
        let (start, next) = (frame.time, workspace.run().unwrap().key_position(1));
        frame = seek(&mut workspace, next);
        captions.extend(frame.wait_caption(Lang::En, (start.0 + frame.time.0) as f64 / 2e9));
        captions.push(narrate(&frame, Lang::En, false).text);
    }
    captions
}

fn containing<'a>(captions: &'a [String], text: &str) -> Vec<&'a String> {
    captions.iter().filter(|caption| caption.contains(text)).collect()
}

#[test]
fn repeated_changes_stop_playback_at_the_first_and_the_last() {
    let captions = captions("Namespace", "", "db");
    let confirmations = containing(&captions, "The kubelet confirms");
    assert_eq!(confirmations.len(), 2, "{captions:#?}");
    assert!(confirmations[1].ends_with("The same has happened to 7 other Pods."));
    for wait in [
        "waits for the next pass of the namespace controller",
        "and 7 other Pods are in their grace periods",
    ] {
        assert!(!containing(&captions, wait).is_empty(), "{wait}: {captions:#?}");
    }
}

#[test]
fn a_removal_names_who_asked_for_it_and_why() {
    let captions = captions("Node", "", "worker-1");
    assert!(
        containing(&captions, "The API server removes").is_empty(),
        "{captions:#?}"
    );
    let wait = captions
        .iter()
        .position(|caption| caption.starts_with("The Pod garbage collector waits"));
    let deletion = &captions[wait.unwrap() + 1];
    assert!(
        deletion.starts_with("The Pod garbage collector deletes Pod "),
        "{deletion}"
    );
    assert!(
        deletion.ends_with("and 8 other Pods, because Node worker-1 is gone."),
        "{deletion}"
    );
}

#[test]
fn replica_counts_of_the_first_sample_agree_with_its_pods() {
    let mut workspace = open_sample(Sample::BASIC);
    let counts = |workspace: &Opened| {
        let outcome =
            kubeloupe_engine::kubectl::run(workspace.kubectl("shop", Lang::En), "get rs --no-headers");
        outcome
            .output
            .split_whitespace()
            .take(4)
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert_eq!(counts(&workspace), "web-1 2 2 2");
    // The controller now writes a status, in which the Pods without conditions are not ready.
    let pod = workspace.source().catalog.find("Pod", "shop", "web-1-a").unwrap();
    workspace.start_deletion(&[pod], Cascade::Background);
    simulate(&mut workspace, 1);
    assert_eq!(counts(&workspace), "web-1 2 1 1");
    play_to_end(&mut workspace);
    assert_eq!(counts(&workspace), "web-1 2 2 2");
}

#[test]
fn lost_data_is_stated_once() {
    let mut workspace = open_full_dump();
    let catalog = &workspace.source().catalog;
    let [node, namespace] =
        [("Node", "worker-1"), ("Namespace", "db")].map(|(kind, name)| catalog.find(kind, "", name).unwrap());

    workspace.start_deletion(&[node], Cascade::Background);
    play_to_end(&mut workspace);
    perform(
        &mut workspace,
        &MenuAction::Delete(namespace, Cascade::Background),
    )
    .unwrap();
    let frame = simulate(&mut workspace, usize::MAX);
    let addition = revise(&workspace).unwrap().caption(Lang::En, &frame);
    let caption = narrate(&frame, Lang::En, false).text + &addition.unwrap_or_default();
    let count = caption.matches(" is lost.").count() + caption.matches("Volumes destroyed").count();
    assert_eq!(count, 1, "{caption}");
}
