//! Branches, breakpoints and ways through time, on the sample cluster.

use super::tests::{asked, frame, opened, prepared};
use super::*;
use crate::cluster::*;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::{Action, Fault, Schedule};
use kubeloupe_formats::text::Lang;

fn watched() -> (Workspace, ObjectId) {
    watch(opened(Sample::SHOP))
}

fn watch(mut session: Workspace) -> (Workspace, ObjectId) {
    let web = asked(&session, Sample::SHOP);
    session
        .watch(&[web], Cascade::Foreground)
        .expect("the request can be made");
    follow(&mut session, Schedule::Fair);
    seek(&mut session, 0);
    (session, web)
}

fn play<T>(session: &mut Workspace, act: impl FnOnce(&mut DeletionSession) -> T) -> T {
    session.play(act).expect("something is watched")
}

fn follow(session: &mut Workspace, schedule: Schedule) {
    play(session, |player| {
        while !player.run_ahead(schedule, 64).expect("it runs") {}
    });
}

fn seek(session: &mut Workspace, position: usize) {
    play(session, |player| {
        player.seek(position).expect("the step is there")
    });
}

fn act(session: &mut Workspace, action: &Action) -> Result<(), PlayerError> {
    play(session, |player| player.act(action))
}

fn player(session: &Workspace) -> &DeletionSession {
    session.player().expect("something is watched")
}

#[test]
fn an_attempt_is_gone_into_and_over() {
    let (mut session, _) = watched();
    let attempts = |session: &Workspace| (0..player(session).length()).collect::<Vec<_>>();
    let mut into = None;
    for position in attempts(&session) {
        seek(&mut session, position);
        if let Some(Action::Take(worker)) = player(&session).step_into() {
            // The attempt may wait for the client's rate limit, and then is several steps; after it the worker is free.
            let over = player(&session).step_over();
            seek(&mut session, over);
            assert_eq!(player(&session).world().gc().request(worker), None);
            let effects = player(&session).effects();
            let calls = effects
                .iter()
                .filter(|effect| matches!(effect, kubeloupe_core::sim::Effect::Call(_)));
            if over == position + 1 && calls.count() > 1 {
                into = Some((position, Action::Take(worker)));
                break;
            }
        }
    }
    let (position, take) = into.expect("something is attempted");
    let whole_end = {
        let length = player(&session).length();
        seek(&mut session, length);
        let live = session.live(asked(&session, Sample::SHOP));
        seek(&mut session, position);
        live
    };
    play(&mut session, |player| {
        player.reschedule().expect("it is possible");
        player.act(&take).expect("it is possible");
    });
    follow(&mut session, Schedule::Fair);
    seek(&mut session, position + 1);
    // The worker holds its item, and each call is a step.
    let over = player(&session).step_over();
    assert!(over > position + 2, "{over}");
    let mut calls = 0;
    for step in position + 2..=over {
        seek(&mut session, step);
        let effects = player(&session).effects();
        calls += usize::from(
            effects
                .iter()
                .any(|effect| matches!(effect, kubeloupe_core::sim::Effect::Call(_))),
        );
    }
    assert!(calls >= 1, "{calls}");
    assert!(player(&session).step_into().is_none() || player(&session).step_over() > over);
    let length = player(&session).length();
    seek(&mut session, length);
    assert_eq!(session.live(asked(&session, Sample::SHOP)), whole_end);
}

#[test]
fn a_link_from_a_branch_leads_to_the_same_step_and_names_it_alike() {
    let (mut session, web) = watched();
    seek(&mut session, 3);
    act(&mut session, &Action::Fault(Fault::RestartControllers)).expect("it is possible");
    follow(&mut session, Schedule::Fair);
    seek(&mut session, 9);
    let shared = session
        .shared(&[web], Cascade::Foreground, Schedule::Fair)
        .expect("it can be told");
    assert_eq!(shared.place.step, Some(9));
    assert_eq!(shared.place.chosen.len(), 1);
    assert_eq!(shared.place.chosen[0].0, 3);
    let digest = player(&session).world().digest();
    let (mut fresh, _) = watched();
    seek(&mut fresh, 3);
    fresh
        .replay(3, &shared.place.chosen[0].1)
        .expect("it is a candidate");
    follow(&mut fresh, Schedule::Fair);
    seek(&mut fresh, 9);
    assert_eq!(player(&fresh).world().digest(), digest);
}

#[test]
fn key_steps_skip_background_activity_in_both_directions() {
    let (mut session, _) = watched();
    let mut captions = Vec::new();
    while !frame(&session).is_end() {
        let (from, to) = (player(&session).position(), player(&session).key_position(1));
        seek(&mut session, to);
        assert_eq!(player(&session).key_position(-1), from);
        captions.push(narrate(&frame(&session), Lang::En, false).text);
        assert_eq!(frame(&session).key_steps.0, captions.len());
    }
    assert!(captions.len() < player(&session).length() / 4, "{captions:#?}");
    // One of the target's dependents also refers to Ghost boo. Both are retried throughout the run.
    assert_eq!(captions.concat().matches("Ghost boo").count(), 1, "{captions:#?}");
    assert!(
        captions
            .last()
            .unwrap()
            .starts_with("Finished: 6 objects were deleted."),
        "{captions:#?}"
    );
}

#[test]
fn no_step_of_an_example_has_a_blank_caption() {
    for example in ExampleScenario::ALL {
        let mut rehearsal = example.script(Lang::En).rehearse(Lang::En).unwrap();
        while !rehearsal.advance(1000) {}
        let mut session = prepared(rehearsal.finish().into_session());
        assert!(session.play_script());
        follow(&mut session, Schedule::Fair);
        for position in 1..=player(&session).length() {
            seek(&mut session, position);
            let caption = narrate(&frame(&session), Lang::En, true).text;
            assert!(caption.len() > 5, "{} at {position}: {caption:?}", example.slug);
        }
    }
}
