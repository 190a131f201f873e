//! The steps and the lines of code at which the deletion of the first sample stops.

use super::*;
use kubeloupe_engine::lenses::code::LineMove;
use kubeloupe_figures::figure::{DeletionPicture, Scope};

fn first_sample() -> Opened {
    Opened::new(Start::of_sample(Sample::DEFAULT, 37).unwrap())
}

fn deleted_web() -> Opened {
    let mut workspace = first_sample();
    let web = target_of(&workspace, Sample::DEFAULT);
    workspace.start_deletion(&[web], Cascade::Background);
    simulate(&mut workspace, 0);
    workspace
}

#[test]
fn all_steps_skips_the_clock_and_what_is_hidden() {
    let mut workspace = deleted_web();
    let length = workspace.run().unwrap().length();
    let mut stops = vec![0];
    while stops.last() != Some(&length) {
        let next = workspace.run().unwrap().drawn_position(1);
        seek(&mut workspace, next);
        assert_eq!(Some(&workspace.run().unwrap().drawn_position(-1)), stops.last());
        stops.push(next);
    }
    let run = workspace.run().unwrap();
    let is_clock = |stop: &&usize| matches!(run.action(**stop - 1), Some(Action::Advance));
    assert_eq!(stops[1..stops.len() - 1].iter().find(is_clock), None);
    println!("{} of {length} steps", stops.len() - 1);
    assert!(stops.len() <= 41 && length > 160, "{} of {length}", stops.len());
}

#[test]
fn the_lines_lead_from_the_request_through_the_collector_and_back() {
    let mut workspace = deleted_web();
    let mut walk = |start: usize, direction| {
        let (mut position, mut calls) = (start, Vec::new());
        while let Some((next, trace)) = workspace
            .play(|run| run.adjacent_trace(position, direction))
            .unwrap()
        {
            calls.push((next, trace.visits[0].listing.name));
            position = next;
        }
        calls
    };
    let forward = walk(0, LineMove::Forward);
    assert_eq!(
        Vec::from_iter(forward[..3].iter().map(|call| call.1)),
        ["Delete", "processGraphChanges", "attemptToDeleteItem"]
    );
    assert!(walk(usize::MAX, LineMove::Back).iter().rev().eq(&forward));
}

#[test]
fn the_replicas_of_api_are_drawn_only_if_one_is_chosen() {
    let workspace = first_sample();
    let drawn = |chosen: Option<&[_]>| {
        let mut picture = DeletionPicture::default();
        let scope = Scope {
            folds_replicas_unless: chosen,
            ..Scope::default()
        };
        picture.select(workspace.initial_world(), scope).unwrap();
        Vec::from_iter(picture.uids())
    };
    let (all, folded) = (drawn(None), drawn(Some(&[])));
    assert_eq!((all.len(), folded.len()), (18, 7));
    assert_eq!(drawn(Some(&folded[..1])), folded);
    let replica = all.iter().find(|uid| !folded.contains(uid)).unwrap();
    assert_eq!(drawn(Some(&[*replica])), all);
}
