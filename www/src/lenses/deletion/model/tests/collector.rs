//! The flags of the garbage collector.

use super::*;
use kubeloupe_engine::document::{Document, Editor};

fn with_flags(start: Start, flags: &[(&str, u32)]) -> Opened {
    let mut setup = Setup::new(start);
    setup.settings.collector = flags
        .iter()
        .map(|&(name, value)| (name.to_owned(), value))
        .collect();
    Opened::of_editor(Editor::new(Document::new(setup)))
}

/// The most items in `attemptToDelete`, and the tenths of a second in which it drains.
fn backlog(opened: &mut Opened) -> (usize, i64) {
    play_to_end(opened);
    let (count, time) = opened.run().unwrap().peak_backlog().unwrap();
    (count, (time.0 + 50_000_000) / 100_000_000)
}

#[test]
fn the_flags_set_the_pace_of_the_queue_in_the_run_its_link_and_its_export() {
    let example = ExampleScenario::find("queue").unwrap().scenario_file(Lang::En);
    // Each of the 30 Pods takes two requests of 100 ms. At 4 per second, the 32 that follow the burst take 8 s.
    // Fifty workers take all Pods at once.
    for (flags, tenths) in [
        (&[][..], 30),
        (&[("concurrent-gc-syncs", 1)], 60),
        (&[("concurrent-gc-syncs", 20), ("kube-api-qps", 2)], 80),
        (&[("concurrent-gc-syncs", 50), ("kube-api-burst", 100)], 0),
    ] {
        let mut opened = with_flags(Start::File(example.clone()), flags);
        assert_eq!(backlog(&mut opened), (30, tenths), "{flags:?}");
        assert_eq!(backlog(&mut open_link(&opened.shared())), (30, tenths));
        let exported = ScenarioSource::new("exported", &opened.export());
        assert_eq!(backlog(&mut open_scenario(exported)), (30, tenths));
    }
}

#[test]
fn the_flags_apply_to_a_dump() {
    let time = |flags| {
        let start = Start::Observed(read_state(Inputs::of_sample(Sample::SHOP)).into());
        let mut opened = with_flags(start, flags);
        let web = target_of(&opened, Sample::SHOP);
        opened.start_deletion(&[web], Cascade::Background);
        backlog(&mut opened).1
    };
    assert!(time(&[("kube-api-qps", 1), ("kube-api-burst", 1)]) > time(&[]));
}
