//! Tests the result of each workload in the nodes view, in `kubeloupe run` and in figures.

use crate::common::source;
use crate::node_steps::report;
use crate::nodes_picture::texts;
use crate::scheduler::{ZONE, cluster, finish, workload, yaml};
use crate::upgrade::read_strictly;
use kubeloupe_core::object::Time;
use kubeloupe_figures::figure::{Viewport, ZonePicture};
use kubeloupe_figures::lesson::inline_files;
use kubeloupe_formats::scenario::internal::parse_duration;
use kubeloupe_formats::text::Lang::{self, En};
use serde_json::Value;

const ZONE_FAILS: &str = "{at: 10s, fault: {zoneOutage: {zone: zone-a}}}";

fn application() -> Vec<Value> {
    let prefers = |zone| {
        format!(
            "affinity: {{nodeAffinity: {{preferredDuringSchedulingIgnoredDuringExecution: [{{weight: 1, preference: {{matchExpressions: [{{key: kubernetes.io/hostname, operator: In, values: [{zone}-01]}}]}}}}]}}}}"
        )
    };
    let spread = format!(
        "topologySpreadConstraints: [{{maxSkew: 1, topologyKey: {ZONE}, whenUnsatisfiable: DoNotSchedule, labelSelector: {{matchLabels: {{app: api}}}}}}]"
    );
    vec![
        workload("Deployment", "web", 3, ""),
        workload("Deployment", "api", 3, &spread),
        workload("Deployment", "cart", 1, &prefers("zone-a")),
        workload("StatefulSet", "db", 1, &prefers("zone-a")),
        workload("Pod", "tool", 1, &prefers("zone-a")),
        workload("Deployment", "mail", 1, &prefers("zone-b")),
        workload(
            "Deployment",
            "files",
            1,
            &(prefers("zone-a") + ", volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"),
        ),
        yaml(
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
        ),
    ]
}

/// The JSON of `kubeloupe run`, after checking that the nodes view says the same.
fn run(fields: &str) -> Value {
    let scenario = cluster(&application(), fields);
    let json: Value = finish(&scenario).report().to_json().parse().unwrap();
    let shown = report(&scenario.into()).history.workload_results(En).into_iter();
    let shown = shown.map(|one| format!("{} default/{}: {}. {}", one.kind, one.name, one.result, one.cause));
    let printed = json["workloads"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["message"].as_str().unwrap());
    assert_eq!(Vec::from_iter(shown), Vec::from_iter(printed));
    json
}

fn entry<'j>(json: &'j Value, name: &str) -> &'j Value {
    let mut all = json["workloads"].as_array().unwrap().iter();
    all.find(|one| one["ref"].as_str().unwrap().ends_with(&format!("/{name}")))
        .unwrap()
}

#[track_caller]
fn assert_results(json: &Value, expected: &[[&str; 3]]) {
    for &[name, result, cause] in expected {
        let one = entry(json, name);
        assert_eq!([&one["result"], &one["cause"]], [result, cause], "{one}");
    }
}

#[test]
fn zone_failure_gives_each_workload_its_own_cause() {
    let json = run(&format!("actions: [{ZONE_FAILS}]"));
    assert_results(
        &json,
        &[
            ["db", "down", "terminating"],
            ["tool", "down", "no-controller"],
            ["files", "down", "volume"],
            ["api", "degraded", "spread-failed"],
            ["cart", "interrupted", "replaced-after"],
            ["web", "stayed-up", "replaced-after"],
            ["mail", "lucky", "one-zone"],
        ],
    );
    assert_eq!(
        [3, 4, 5, 6].map(|place| &json["workloads"][place]),
        ["api", "cart", "web", "mail"].map(|name| entry(&json, name))
    );
    // Noticing takes 40 to 55 s, the gate up to 30 s, the toleration 300 s and the start 2 s.
    let down_for = parse_duration(entry(&json, "cart")["downFor"].as_str().unwrap()).unwrap();
    assert!((342..=388).contains(&(down_for.0 / 1_000_000_000)), "{down_for}");
    assert!(
        json["workloadNotes"][0]
            .as_str()
            .unwrap()
            .starts_with("For files, a ReadWriteOnce volume")
    );
}

#[test]
fn volume_follows_its_pod_if_volumes_are_not_zonal() {
    let json = run(&format!(
        "nodes: {{zonalVolumes: false}}, actions: [{ZONE_FAILS}]"
    ));
    assert_results(&json, &[["files", "interrupted", "replaced-after"]]);
    assert!(
        !json["workloadNotes"]
            .to_string()
            .contains("assumed to stay in the zone")
    );
}

#[test]
fn three_failed_nodes_of_four_close_the_gate() {
    let json = run("actions: [{fault: {zoneOutage: {zone: zone-a, count: 3}}}]");
    assert_results(
        &json,
        &[["cart", "down", "gate-closed"], ["db", "down", "gate-closed"]],
    );
}

#[test]
fn replacement_on_another_node_waits_for_the_attached_disk() {
    let fails = "{fault: {nodeOutage: {node: zone-a-01}}}";
    let json = run(&format!("actions: [{fails}]"));
    assert_results(&json, &[["files", "down", "attached"]]);
    assert!(
        json["workloadNotes"]
            .to_string()
            .contains("Failed Nodes are assumed to stay")
    );

    // The Pod is removed about a minute after its Node, and the forced detach takes six more.
    let json = run(&format!(
        "actions: [{fails}, {{at: 2m, delete: {{kind: Node, name: zone-a-01}}}}]"
    ));
    let files = entry(&json, "files");
    let down_for = parse_duration(files["downFor"].as_str().unwrap()).unwrap();
    assert!((520..=545).contains(&(down_for.0 / 1_000_000_000)), "{files}");
    assert!(
        files["message"].as_str().unwrap().contains("Detaching its disk"),
        "{files}"
    );

    let json = run(&format!("nodes: {{zonalVolumes: false}}, actions: [{fails}]"));
    assert_results(&json, &[["files", "interrupted", "replaced-after"]]);
}

#[test]
fn header_counts_luck_and_unknowns_and_equal_results_share_a_lane() {
    let mut objects =
        Vec::from_iter((0..36).map(|index| workload("Deployment", &format!("app-{index}"), 1, "")));
    objects.push(yaml(
        "{apiVersion: example.com/v1, kind: Broker, metadata: {name: queue}}",
    ));
    let scenario = cluster(&objects, &format!("actions: [{ZONE_FAILS}]"));
    assert!(
        finish(&scenario)
            .report()
            .to_json()
            .contains("Cannot tell for Broker queue.")
    );
    let history = report(&scenario.into()).history;
    assert_eq!(
        history.workload_counts(En).unwrap(),
        "12 workloads down for about 6 minutes, 24 spared only by luck, cannot tell for 1"
    );
    let viewport = Viewport {
        width: 960.0,
        height: None,
        interactive: true,
    };
    let drawing = ZonePicture::new(&history, viewport, En).draw(history.end());
    let lanes = texts(&drawing, "").matches("Was down for").count();
    assert!((1..=4).contains(&lanes), "{lanes}");
}

#[test]
fn nothing_moves_back_after_a_recovery() {
    let json = run(&format!(
        "actions: [{ZONE_FAILS}, {{at: 10m, fault: {{zoneRecovers: {{zone: zone-a}}}}}}]"
    ));
    assert_results(
        &json,
        &[
            ["web", "stayed-up", "not-moved-back"],
            ["api", "stayed-up", "returned"],
            ["files", "interrupted", "returned"],
            ["tool", "down", "no-controller"],
        ],
    );
}

#[test]
fn outage_counts_although_kubernetes_never_notices() {
    let json = run(&format!(
        "actions: [{ZONE_FAILS}, {{at: 30s, fault: {{zoneRecovers: {{zone: zone-a}}}}}}]"
    ));
    assert_results(&json, &[["tool", "interrupted", "returned"]]);
    assert_eq!(entry(&json, "db")["downFor"], "20s");
}

#[test]
fn toleration_is_the_cause_only_if_replacements_waited_for_it() {
    for (at, db, cart) in [
        ("2m", "replaced", "replaced"),
        ("10m", "removed", "replaced-after"),
    ] {
        let json = run(&format!(
            "actions: [{ZONE_FAILS}, {{at: {at}, delete: {{kind: Node, name: zone-a-01}}}}]"
        ));
        assert_results(&json, &[["db", "interrupted", db], ["cart", "interrupted", cart]]);
    }
}

#[test]
fn repeated_outages_are_counted_and_drawn() {
    // Twenty outages of one second each are too short to be drawn apart in a run of ten minutes.
    let actions = (10..30).chain([300]).map(|turn| {
        let fault = |at, name| format!("{{at: {at}s, fault: {{{name}: {{zone: zone-a}}}}}},");
        fault(2 * turn, "zoneOutage") + &fault(2 * turn + 1, "zoneRecovers")
    });
    let fields = format!("actions: [{}]", String::from_iter(actions));
    let history = report(&cluster(&application()[2..3], &fields).into()).history;
    assert_eq!(history.workload_summary(En).unwrap(), "cart was down 21 times");
    assert_eq!(
        history.workload_results(En)[0].result,
        "Was down 21 times, for 21 s in total"
    );
    let viewport = Viewport {
        width: 960.0,
        height: None,
        interactive: true,
    };
    let drawing = ZonePicture::new(&history, viewport, En).draw(history.end());
    assert!(drawing.groups.iter().any(|group| group.key.contains("changes:")));
}

#[test]
fn flapping_node_counts_once_and_keeps_its_pod() {
    let fields = "until: 20m, actions: [{at: 10s, fault: {leaseStops: {node: zone-a-01}}}]";
    let report = report(&cluster(&application()[2..3], fields).into());
    let steps = Vec::from_iter(
        report
            .steps()
            .iter()
            .map(|step| format!("{}. {}", step.title(En), step.cause(En))),
    );
    let has = |text| steps.iter().any(|step| step.contains(text));
    assert!(
        has("cart was down 3 times") && !has("more nodes") && !has("replaced"),
        "{steps:#?}"
    );
}

#[test]
fn time_without_a_caption_ends_an_outage() {
    let figure =
        "zones: 3\ntree: Deployment/web replicas=1\nsteps: [{fail: zone-a, at: 20s}, {recover: zone-a}]";
    let frames = read_strictly(figure).unwrap().frame_file("en").frames;
    let captions = Vec::from_iter(frames.iter().map(|frame| frame.caption.replace('\u{a0}', " ")));
    assert!(
        captions[1].starts_with("You fail zone-a.") && captions[1].ends_with("shows 20 s."),
        "{captions:?}"
    );
    assert!(
        captions.last().unwrap().contains("web is back after 20 s"),
        "{captions:?}"
    );
}

#[test]
fn drain_interrupts_single_pods_and_loses_bare_ones() {
    let json = run("actions: [{drain: {node: zone-a-01, force: true}}]");
    assert_results(
        &json,
        &[
            ["db", "interrupted", "replaced"],
            ["cart", "interrupted", "replaced"],
            ["tool", "down", "no-controller"],
            ["mail", "unaffected", "untouched"],
        ],
    );
}

#[test]
fn picture_and_steps_name_the_workloads_without_telling_the_future() {
    let report = report(&cluster(&application(), &format!("actions: [{ZONE_FAILS}]")).into());
    let titles = Vec::from_iter(report.steps().iter().map(|step| step.title(En)));
    assert!(
        titles.contains(&"db stays down") && titles.contains(&"api stays at 2 of 3"),
        "{titles:?}"
    );
    assert!(report.steps()[0].cause(En).contains("no working Pod for"));
    for width in [390.0, 960.0] {
        let viewport = Viewport {
            width,
            height: Some(520.0),
            interactive: true,
        };
        let drawn =
            |lang, time, key| texts(&ZonePicture::new(&report.history, viewport, lang).draw(time), key);
        let (early, end) = (drawn(En, Time::from_secs(11), "timeline"), report.history.end());
        assert!(
            early.contains("0 of 1") && early.contains("has not noticed") && !early.contains("Terminating"),
            "{early}"
        );
        for text in [
            "Down until zone-a returns",
            "db-0 stays Terminating",
            "Noticing",
            "Toleration 5 min",
            "mail was lucky",
        ] {
            assert!(drawn(En, end, "timeline").contains(text), "{width}: {text}");
        }
        assert!(drawn(En, end, "pod:").split('|').any(|name| name == "cart"));
        for lang in Lang::ALL {
            assert!(
                !drawn(lang, end, "timeline").contains('…'),
                "{}",
                drawn(lang, end, "timeline")
            );
        }
    }
}

#[test]
fn relabelled_node_moves_to_its_zone() {
    let relabel = |at, zone| {
        format!(
            "{{at: {at}, patch: {{kind: Node, name: zone-a-01, metadata: {{labels: {{{ZONE}: {zone}}}}}}}}}"
        )
    };
    let history = report(
        &cluster(
            &[],
            &format!("actions: [{}, {}]", relabel(10, "zone-b"), relabel(20, "edge")),
        )
        .into(),
    )
    .history;
    let zones = [5, 15, 25]
        .map(|seconds| history.roster.zones[history.zone_at(0, Time::from_secs(seconds))].name(En));
    assert_eq!(zones, ["zone-a", "zone-b", "edge"]);
    assert_eq!(
        Vec::from_iter(history.last_zone_samples().map(|zone| zone.counts.total)),
        [3, 4, 4, 1]
    );
    let picture = ZonePicture::new(
        &history,
        Viewport {
            width: 1280.0,
            height: None,
            interactive: true,
        },
        En,
    );
    let [first, second, third] = [5, 15, 25].map(|seconds| {
        picture
            .draw(Time::from_secs(seconds))
            .groups
            .iter()
            .find(|group| group.key == "Node zone-a-01")
            .unwrap()
            .x
    });
    assert!(first < second && second < third);
}

#[test]
fn steps_fail_a_node_a_zone_or_some_of_its_nodes() {
    let figure = |steps| {
        read_strictly(&format!(
            "zones: 3\ntree: Deployment/web replicas=12\nsteps: [{steps}]"
        ))
    };
    for (steps, fault, count) in [
        ("{fail: zone-a}, {recover: zone-a}", "zoneRecovers", 1),
        ("{fail: [zone-a-01, Node/zone-b-02]}", "nodeOutage", 2),
        ("{fail: 3 of zone-a}, {fail: 1 of zone-a}", "zone-a-04", 1),
    ] {
        assert_eq!(
            figure(steps)
                .unwrap()
                .scenario(usize::MAX, 0)
                .matches(fault)
                .count(),
            count,
            "{steps}"
        );
    }
    for (steps, message) in [
        ("{fail: zone-x}", "No Node or zone"),
        ("{fail: 5 of zone-a}", "is 4"),
        ("{recover: zone-a}", "is 0"),
    ] {
        let error = figure(steps).err().unwrap();
        assert!(error.contains(message) && error.contains("steps[0]."), "{error}");
    }
}

#[test]
fn advised_figure_applies_a_manifest() {
    let figure = "files: [shop.yaml]\nsteps: [kubectl: kubectl delete deployment/web -n shop]";
    let chart = include_bytes!("../../tests/reports/rendered-chart.yaml");
    let text = inline_files(source(figure), &mut |_| Ok(chart.into()))
        .unwrap()
        .unwrap();
    let frames = read_strictly(&text).unwrap().frame_file("en").frames;
    let captions = String::from_iter(frames.iter().map(|frame| frame.caption.to_string()));
    assert!(captions.contains("ReplicaSet"), "{captions}");
}

#[test]
fn files_bring_whole_manifests_into_a_figure_without_secrets() {
    let file = format!(
        "---\n{}\n---\n{{apiVersion: v1, kind: Secret, metadata: {{name: key}}, stringData: {{a: hidden}}}}",
        application()[1]
    );
    for figure in [
        "zones: 3\nfiles:\n  - app.yaml\nsteps: [{fail: zone-a}]",
        "objects: []\nzones: 3\nfiles: [app.yaml]\nsteps: [{fail: zone-a}]",
    ] {
        let text = inline_files(source(figure), &mut |_| Ok(file.clone().into()))
            .unwrap()
            .unwrap();
        assert!(!text.contains("hidden"));
        let frames = read_strictly(&text).unwrap().frame_file("en").frames;
        assert!(frames.last().unwrap().caption.contains("api stays at 2 of 3"));
        let error = inline_files(source(figure), &mut |_| Ok(b"replicas: 3".into()))
            .unwrap_err()
            .to_string();
        assert!(
            error.contains("files[0]") && error.contains("must consist of manifests"),
            "{error}"
        );
    }
}

#[test]
fn workload_that_never_started_names_its_missing_secret() {
    let web = workload(
        "Deployment",
        "web",
        3,
        "containers: [{envFrom: [{secretRef: {name: login}}]}]",
    );
    let history = report(&cluster(&[web], &format!("actions: [{ZONE_FAILS}]")).into()).history;
    assert_eq!(history.workload_summary(En).unwrap(), "web was not ready before");
    assert_eq!(history.workload_results(En)[0].cause, "Secret login is missing.");
}

#[test]
fn gated_pod_is_not_rejected_by_nodes() {
    let spec = format!("schedulingGates: [{{name: quota}}], nodeSelector: {{{ZONE}: zone-a}}");
    let scenario = cluster(
        &[workload("Deployment", "web", 1, &spec)],
        &format!("actions: [{ZONE_FAILS}]"),
    );
    let json = finish(&scenario).report().to_json().parse().unwrap();
    assert_results(&json, &[["web", "unready", "unbound"]]);
}

#[test]
fn workload_of_a_removed_api_version_gets_the_remedy() {
    let mut web = workload("Deployment", "web", 1, "");
    web["apiVersion"] = "extensions/v1beta1".into();
    let notes = finish(&cluster(&[web], "")).finish().notes;
    assert!(
        notes
            .iter()
            .any(|note| note.starts_with("A real cluster refuses Deployment web")
                && note.contains("Use apps/v1")),
        "{notes:?}"
    );
}
