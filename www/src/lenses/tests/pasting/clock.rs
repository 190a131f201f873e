//! The prompt's clock and its watches, wherever playback is when the next input arrives.

use super::*;
use kubeloupe_core::object::Duration;

const CREATE: &str = "kubectl create deployment web --image=web:1 --replicas=2";
const UPDATE: &str = "kubectl set image deployment/web web=web:2";
const WATCH: &str = "kubectl get pods -l app=web --no-headers -w";

/// Where the picture is after an input.
#[derive(Clone, Copy, Debug)]
enum Playback {
    AtStart,
    AfterInput,
    AtEnd,
}

impl Sitting {
    fn play(&mut self, playback: Playback) {
        match playback {
            Playback::AtStart => self.0.seek(0),
            Playback::AfterInput => {}
            Playback::AtEnd => self.0.seek(usize::MAX),
        }
    }
}

/// Runs a test in every lens and with every playback, in a cluster that has the Deployment `web`.
fn in_every_view(test: impl Fn(&mut Sitting, Playback)) {
    for lens in LENSES {
        for playback in [Playback::AtStart, Playback::AfterInput, Playback::AtEnd] {
            println!("{lens:?}, {playback:?}");
            let mut sitting = Sitting::new(lens);
            sitting.paste(CREATE);
            sitting.play(playback);
            test(&mut sitting, playback);
        }
    }
}

fn column(table: &str, index: usize) -> Vec<&str> {
    let cells = table
        .lines()
        .map(|row| row.split_whitespace().nth(index).unwrap());
    cells.collect()
}

fn count_status(table: &str, status: &str) -> usize {
    column(table, 2).iter().filter(|cell| **cell == status).count()
}

/// What the running watches have printed.
fn watched(reply: &Reply) -> String {
    let entries = reply.entries.iter().filter(|entry| entry.watch.is_some());
    Vec::from_iter(entries.map(|entry| &*entry.text)).join("\n")
}

#[test]
fn time_never_runs_backwards() {
    in_every_view(|sitting, playback| {
        let mut times = Vec::new();
        for input in [
            "\0pasted:kubectl get pods",
            "\0pasted:kubectl get pods",
            UPDATE,
            "kubectl get pods -w",
            "\0pasted:kubectl scale deploy web --replicas=1\nkubectl get pods",
            "kubectl rollout status deploy/web",
            "sleep 5",
        ] {
            sitting.enter(input);
            sitting.play(playback);
            times.push(sitting.enter("date +%s").outcome.output.parse::<u64>().unwrap());
        }
        assert!(times.is_sorted() && times[6] >= times[0] + 35, "{times:?}");
    });
}

#[test]
fn a_command_that_waits_sees_the_change_before_it() {
    let is_whole_rollout = |table: &str| {
        // Each old Pod appears when it starts to terminate, and when it is gone.
        assert_eq!(count_status(table, "Terminating"), 4, "{table}");
        assert_eq!(count_status(table, "Running"), 4, "{table}");
    };
    in_every_view(|sitting, playback| {
        is_whole_rollout(&sitting.output(&format!("{UPDATE}\n{WATCH}")));
        for (start, image) in [("\0pasted:", "web:3"), ("", "web:4")] {
            sitting.enter("\0interrupt:");
            sitting.enter(&format!("{start}kubectl set image deployment/web web={image}"));
            sitting.play(playback);
            is_whole_rollout(&sitting.enter(&format!("{start}{WATCH}")).outcome.output);
        }
        sitting.paste("kubectl rollout undo deployment/web");
        sitting.play(playback);
        let status = sitting.paste("kubectl rollout status deployment/web");
        let text = &status.entries[0].text;
        assert!(
            text.contains("1 out of 2 new") && text.ends_with("rolled out"),
            "{text}"
        );

        sitting.paste("kubectl rollout restart deployment/web");
        sitting.play(playback);
        sitting.output("kubectl wait deploy/web --for=jsonpath={.status.replicas}=3 --timeout=1s");
    });
}

#[test]
fn the_controllers_finish_after_a_command_that_waits() {
    let block = format!("{CREATE}\n{UPDATE}\nrollout status deploy/web\nget pods -l app=web -o name | wc -l");
    assert_eq!(Sitting::new(Lens::Deletion).output(&block), "2");
}

#[test]
fn a_watch_does_not_go_back_before_another_action_or_output() {
    for is_click in [false, true] {
        let mut sitting = Sitting::new(Lens::Deletion);
        sitting.paste(&format!("{CREATE}\n{UPDATE}"));
        match is_click {
            true => assert!(sitting.0.kubectl("scale deploy web --replicas=1")),
            false => _ = sitting.paste("get pods"),
        }
        sitting.play(Playback::AtEnd);
        let table = sitting.output(WATCH);
        assert_eq!(column(&table, 2), vec!["Running"; 2 - usize::from(is_click)]);
    }
}

#[test]
fn a_watch_prints_during_later_commands_until_it_is_stopped() {
    in_every_view(|sitting, playback| {
        let started = sitting.paste(WATCH);
        assert!(started.is_watching && started.outcome.notes[0].contains("keeps running"));
        let grown = sitting.paste("kubectl scale deploy web --replicas=3");
        assert_eq!(grown.entries[0].text, "deployment.apps/web scaled");
        assert_eq!(grown.entries[1].watch.as_deref(), Some(WATCH));
        let rows = watched(&grown);
        assert_eq!(column(&rows, 2), ["Pending", "ContainerCreating", "Running"]);
        sitting.play(playback);
        assert_eq!(watched(&sitting.paste("kubectl get pods")), "");

        // The second watch of Pods replaces the first.
        let block = format!("get deploy -w\n{WATCH}\nscale deploy web --replicas=2\nget rs");
        let shrunk = sitting.paste(&block);
        let watches = Vec::from_iter(shrunk.entries.iter().map(|entry| entry.watch.as_deref()));
        assert_eq!(
            watches,
            [None, None, None, Some("get deploy -w"), Some(WATCH), None]
        );
        let rows = &shrunk.entries[4].text;
        assert_eq!(column(rows, 2), ["Terminating"; 2]);
        assert_ne!(
            column(rows, 4)[0],
            column(rows, 4)[1],
            "the age is that at the removal"
        );

        assert!(!sitting.enter("\0interrupt:").is_watching);
        assert_eq!(sitting.paste(UPDATE).entries.len(), 1);
    });
}

#[test]
fn a_watch_prints_what_the_run_then_shows() {
    for lens in LENSES {
        let mut sitting = Sitting::new(lens);
        sitting.paste(&format!("{CREATE}\n{WATCH}"));
        sitting.play(Playback::AtStart);
        sitting.enter(UPDATE);
        sitting.play(Playback::AtStart);
        let rows = watched(&sitting.enter("kubectl rollout restart deploy/web"));
        sitting.play(Playback::AtEnd);
        let listed = sitting
            .0
            .enter(&DocumentStore::default(), "get pods -l app=web --no-headers");
        let running = Vec::from_iter(rows.lines().filter(|row| row.contains("Running"))).join("\n");
        let mut names = column(&running, 0);
        names.sort();
        assert_eq!(names, column(&listed.outcome.output, 0), "{lens:?}");
    }
}

#[test]
fn a_watch_prints_a_row_only_when_its_object_has_changed() {
    let mut sitting = Sitting::new(Lens::Deletion);
    sitting.paste("create job slow --image=busybox -- sleep 300\nget jobs");
    for watch in [
        "get jobs --no-headers -w",
        "get jobs --no-headers -w --request-timeout=30s",
    ] {
        assert_eq!(column(&sitting.output(watch), 0), ["slow"]);
    }
    let rows = watched(&sitting.enter("sleep 300"));
    assert_eq!(column(&rows, 1).last(), Some(&"Complete"));
    assert!(!rows.contains("<unknown>"), "{rows}");
}

#[test]
fn a_watch_does_not_repeat_what_the_one_that_it_replaces_has_printed() {
    let mut sitting = Sitting::new(Lens::Deletion);
    sitting.paste(&format!("{CREATE}\n{WATCH}"));
    assert_eq!(count_status(&watched(&sitting.paste(UPDATE)), "Terminating"), 4);
    let outcome = sitting.paste(WATCH).outcome;
    assert_eq!(column(&outcome.output, 2), ["Running"; 2]);
    assert!(outcome.notes[0].contains("already printed"));
}

#[test]
fn an_image_that_is_made_to_fail_stalls_what_waits_for_it() {
    let mut sitting = Sitting::new(Lens::Deletion);
    sitting.paste(&format!("{CREATE}\n{WATCH}\n{UPDATE}"));
    sitting.enter("\0offer:0");
    let status = sitting.paste("kubectl rollout status deploy/web");
    assert!(watched(&status).contains("ImagePullBackOff"), "{status:?}");
    assert!(status.outcome.output.contains("progress deadline"), "{status:?}");
}

#[test]
fn a_forgotten_clock_starts_at_the_shown_step() {
    let (mut sitting, mut shell) = (Sitting::new(Lens::Deletion), kubectl::internal::Shell::default());
    let world = sitting.0.world();
    let run = |shell: &mut kubectl::internal::Shell, block| {
        let context = Context {
            world: &world,
            epoch: Epoch::default(),
            namespace: "default",
            lang: Lang::En,
        };
        let environment = Environment::of_workbench::<()>(None);
        shell.run(context, environment, kubectl::internal::Input::Pasted(block))
    };
    let start = run(&mut shell, "date +%s").outcome.output;
    run(
        &mut shell,
        "get pods -w\nscale deploy first --replicas=3\nsleep 20",
    );
    shell.forget_clock();
    // The watch does not report the Pod that no longer exists.
    let reply = run(&mut shell, "date +%s");
    assert_eq!((reply.outcome.output, reply.is_watching), (start, true));
}

#[test]
fn routine_notes_are_rare() {
    let mut sitting = Sitting::new(Lens::Deletion);
    let created = sitting.paste(&format!("{CREATE}\nget pods\nsleep 5"));
    assert_eq!(created.outcome.notes, [""; 0]);
    assert!(!json!(created.entries).to_string().contains("fail\""));
    let waited = sitting.paste(&format!("{UPDATE}\nrollout status deploy/web\nget pods"));
    assert!(waited.entries[1].notes[0].starts_with("This took") && waited.entries[2].notes.is_empty());
    for command in ["describe deploy web", "get deploy web -o yaml"] {
        let counts = [(); 2].map(|()| sitting.paste(command).outcome.notes.len());
        assert_eq!(counts, [1, 0], "{command}");
    }
}

#[test]
fn a_command_sees_the_time_that_the_user_has_waited() {
    let wait = |sitting: &mut Sitting, seconds: i64| sitting.enter(&format!("\0waited:0 {seconds}000000000"));
    let now = |sitting: &mut Sitting| sitting.enter("date +%s").outcome.output.parse::<i64>().unwrap();
    for lens in LENSES {
        let mut sitting = Sitting::new(lens);
        let start = now(&mut sitting);
        sitting.enter(CREATE);
        assert!(!wait(&mut sitting, 3).has_effect());
        let listed = sitting.enter("get pods -l app=web --no-headers");
        assert_eq!(column(&listed.outcome.output, 2), ["Running"; 2], "{lens:?}");
        assert!(!listed.has_effect(), "the picture stays where it is");

        // The waits add up, also with those of commands, and each is limited.
        wait(&mut sitting, 4);
        sitting.enter("sleep 10");
        wait(&mut sitting, 3_600);
        assert_eq!(now(&mut sitting) - start, 137, "{lens:?}");
        sitting.enter(UPDATE);
        let actions = sitting.0.editor().document().actions.clone();
        let delay = actions[actions.len() - 1].time() - actions[0].time();
        assert_eq!(delay, Duration::from_secs(137), "{lens:?}");
    }
}

#[test]
fn a_watch_prints_what_a_click_causes_as_it_does_for_a_command() {
    const SCALE: &str = "scale deploy first --replicas=3";
    for lens in LENSES {
        let [typed, clicked] = [false, true].map(|is_click| {
            let mut sitting = Sitting::new(lens);
            sitting.enter("get pods -l app=first --no-headers -w");
            let reply = if is_click {
                assert!(sitting.0.kubectl(SCALE));
                sitting.enter("\0acted:")
            } else {
                sitting.enter(SCALE)
            };
            assert!(reply.is_watching && reply.has_effect() != is_click);
            assert_eq!(watched(&sitting.enter("get rs")), "", "no row is printed twice");
            watched(&reply)
        });
        assert_eq!(
            column(&clicked, 2),
            ["Pending", "ContainerCreating", "Running"],
            "{lens:?}"
        );
        assert_eq!(clicked, typed, "{lens:?}");
    }
}
