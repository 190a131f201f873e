use super::*;
use kubeloupe_core::sim::Effect;

#[test]
fn rewinding_restores_the_state_with_every_schedule() {
    for sample in [Sample::SHOP, Sample::STUCK] {
        let mut workspace = open_sample(sample);
        let target = target_of(&workspace, sample);
        workspace.start_deletion(&[target], Cascade::Foreground);
        for schedule in [Schedule::Fair, Schedule::Random] {
            workspace
                .editor
                .edit_all_versions(|setup| setup.settings.set_first_schedule(schedule));
            workspace.sync();
            seek(&mut workspace, 0);
            let start = digest(&workspace);
            simulate(&mut workspace, usize::MAX);
            let end = digest(&workspace);
            assert_ne!(start, end);
            for (position, expected) in [(0, start), (usize::MAX, end)] {
                seek(&mut workspace, position);
                assert_eq!(digest(&workspace), expected);
            }
        }
    }
}

#[test]
fn times_count_from_the_deletion() {
    let (mut workspace, web) = delete_web(Cascade::Foreground);
    assert_eq!(seek(&mut workspace, 0).time.0, 0);
    let first = &workspace.run().unwrap().log().of(web)[0];
    assert_eq!((first.at.0, first.position), (0, 1));
}

#[test]
fn only_a_forward_move_has_a_previous_position() {
    let (mut workspace, _) = delete_web(Cascade::Background);
    let mut stepped_from = |to, from| workspace.show(to, Some(from), 1).unwrap().unwrap().stepped_from;
    assert_eq!(
        [stepped_from(5, 2), stepped_from(5, 5), stepped_from(2, 5)],
        [Some(2), None, None]
    );
}

#[test]
fn stepping_into_a_sync_makes_each_request_a_step() {
    let (mut workspace, web) = delete_web(Cascade::Foreground);
    let requests = |frame: &Frame| {
        frame
            .effects
            .iter()
            .filter(|effect| matches!(effect, Effect::Call(_)))
            .count()
    };
    let length = workspace.run().unwrap().length();
    let (position, take) = (0..length)
        .find_map(|position| {
            let has_several = requests(&seek(&mut workspace, position + 1)) > 1;
            seek(&mut workspace, position);
            Some((position, workspace.run()?.step_into().filter(|_| has_several)?))
        })
        .unwrap();
    workspace.choose(&take);
    assert_eq!(requests(&simulate(&mut workspace, position + 1)), 0);
    let end_of_sync = workspace.run().unwrap().step_over();
    let counts: Vec<_> = (position + 2..=end_of_sync)
        .map(|step| requests(&seek(&mut workspace, step)))
        .collect();
    assert!(
        counts.iter().sum::<usize>() > 1 && counts.iter().all(|&count| count <= 1),
        "{counts:?}"
    );
    seek(&mut workspace, usize::MAX);
    assert_eq!(workspace.status(web), ObjectStatus::Deleted);
}

#[test]
fn acting_at_earlier_steps_has_no_limit() {
    let (mut workspace, web) = delete_web(Cascade::Foreground);
    for attempt in 0..70 {
        restart_controllers_at(&mut workspace, 20 - attempt % 10);
    }
    assert_eq!(workspace.run().unwrap().branches().count(), 1);
    assert_eq!(workspace.status(web), ObjectStatus::Deleted);
}

#[test]
fn key_steps_skip_background_activity_in_both_directions() {
    let (mut workspace, _) = delete_web(Cascade::Foreground);
    let (mut frame, mut captions) = (seek(&mut workspace, 0), Vec::new());
    while !frame.is_end() {
        let (from, to) = (frame.position, workspace.run().unwrap().key_position(1));
        frame = seek(&mut workspace, to);
        assert_eq!(workspace.run().unwrap().key_position(-1), from);
        assert!(frame.is_end() || frame.marks.contains(&to));
        captions.push(narrate(&frame, Lang::En, false).text);
    }
    assert!(captions.len() < frame.length / 4, "{captions:#?}");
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
    for example in ExampleScenario::all() {
        let mut workspace = open_scenario(example.scenario_file(Lang::En));
        for position in 1..=simulate(&mut workspace, 0).length {
            let caption = narrate(&seek(&mut workspace, position), Lang::En, true).text;
            assert!(caption.len() > 5, "{} at {position}: {caption:?}", example.slug);
        }
    }
}
