//! Parsing scenario files, and the errors for invalid ones.

use super::{read, read_error};
use kubeloupe_core::apiserver::{Policy, Verb};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Schedule};
use kubeloupe_formats::limits::Limit;
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::{Expected, Problem, Vocabulary};

#[test]
fn files_and_kinds_fields_add_objects_and_kinds_to_the_cluster() {
    let scenario = read(
        "kubeloupe: v1
kinds:
- {apiVersion: db.example.com/v1, kind: Database, resource: databases, namespaced: true}
- {apiVersion: db.example.com/v1beta1, kind: Database}
files: [cases/18-overwritten-vs-appended-owner.yaml]
actions: [{at: 0s, delete: {kind: Canary, namespace: shop, name: b}}]
",
    );
    assert_eq!(scenario.objects.len(), 4);
    let names = &scenario.cluster.names;
    let database = scenario.cluster.kinds.find_by_api_version(
        names.find("db.example.com/v1beta1").unwrap(),
        names.find("Database").unwrap(),
    );
    assert_eq!(scenario.cluster.kinds.get(database.unwrap()).versions.len(), 2);
}

#[test]
fn all_scenario_fields_are_parsed() {
    let scenario = read(
        r#"
kubeloupe: v1
title: everything
kubernetes: "1.33"
switches: {gc_start_gate_timeout: false}
featureGates: {OrderedNamespaceDeletion: false}
seed: 7
schedule: random
controllers: [garbagecollector, namespace, nodelifecycle, daemonset, kubelet]
flags: {concurrent-gc-syncs: 5, node-monitor-grace-period: 45s, node-eviction-rate: 0.1}
latency: {watch: 30ms, api: 7ms}
objects: [{apiVersion: v1, kind: Node, metadata: {name: n1, uid: u1, labels: {topology.kubernetes.io/region: region1, topology.kubernetes.io/zone: zone-a}}}]
actions:
- {at: 1m, delete: {kind: Node, name: n1, propagationPolicy: Foreground, gracePeriodSeconds: 3,
    preconditions: {uid: u, resourceVersion: "5"}, dryRun: [All]}}
- {at: 2s, fault: {zoneOutage: {zone: "region1:zone-a"}}}
- {at: 3s, fault: {restartControllers: {}}}
- {at: 4s, fault: {discoveryFails: {groupVersions: [metrics.k8s.io/v1beta1]}}}
- {at: 5s, fault: {discoveryRecovers: {}}}
until: 2m
maxSteps: 500
expect: {objects: []}
"#,
    );
    assert_eq!(
        (scenario.title.as_str(), scenario.config.minor, scenario.seed),
        ("everything", 33, 7)
    );
    // The switch and the feature gate each differ from the defaults of 1.33.
    assert_eq!(scenario.config.overrides.differences(33).count(), 2);
    assert_eq!(scenario.schedule, Schedule::Random);
    assert_eq!(scenario.config.flags.concurrent_gc_syncs, 5);
    assert_eq!(scenario.config.latency.watch, Duration::from_millis(30));
    assert_eq!(scenario.config.latency.api, Duration::from_millis(7));
    assert_eq!(
        (scenario.until, scenario.max_steps),
        (Until::Time(Time::from_secs(120)), 500)
    );
    let times: Vec<i64> = scenario
        .actions
        .iter()
        .map(|timed_action| timed_action.at.0 / 1_000_000_000)
        .collect();
    assert_eq!(times, [2, 3, 4, 5, 60]);
    assert!(
        scenario.config.runs(ControllerId::NodeLifecycle)
            && !scenario.config.runs(ControllerId::TaintEviction)
    );
    let flags = scenario.config.nodes.flags;
    assert_eq!(flags.monitor_grace_period, Duration::from_secs(45));
    assert_eq!(flags.eviction_rate.get(), 0.1);
    let Action::Client(request) = &scenario.actions[4].action else {
        panic!("not a request")
    };
    let Verb::Delete(options) = &request.verb else {
        panic!("not a deletion")
    };
    assert_eq!(
        (options.policy, options.grace_period_s, options.resource_version),
        (Some(Policy::Foreground), Some(3), Some(5))
    );
    assert_eq!(scenario.notes, []);
}

#[test]
fn errors_name_the_field_and_the_problem() {
    let header = "kubeloupe: v1\n";
    for (text, field, problem) in [
        ("# empty\n".to_owned(), "", Problem::MissingField("objects")),
        (
            "kubeloupe: v3\n".to_owned(),
            "kubeloupe",
            Problem::Unreadable {
                expected: Expected::FormatVersion,
                text: "v3".to_owned(),
            },
        ),
        (format!("{header}---\n{header}"), "", Problem::SecondDocument),
        (
            format!("{header}actions: [{{at: 1s}}]\n"),
            "actions[0]",
            // An action needs exactly one verb, such as `create` or `delete`.
            Problem::OneVerb,
        ),
        (
            format!("{header}actions: [{{at: 1s, delete: {{kind: Pod, namespace: a}}}}]\n"),
            "actions[0].delete",
            Problem::MissingField("name"),
        ),
        (
            format!("{header}actions: [{{at: 1s, delete: {{kind: Node, namespace: b, name: a}}}}]\n"),
            "actions[0].delete",
            Problem::NamespaceNotAllowed {
                kind: "Node".to_owned(),
            },
        ),
        (
            format!("{header}actions: [{{at: 1s, delete: {{kind: Ghost, name: a}}}}]\n"),
            "actions[0].delete",
            Problem::UnknownKind {
                api_version: String::new(),
                kind: "Ghost".to_owned(),
            },
        ),
        (
            format!("{header}actions: [{{at: 1s, create: {{kind: Pod}}}}]\n"),
            "actions[0].create",
            Problem::NotAnObject,
        ),
        (
            format!("{header}expect: {{objects: [{{ref: Pod}}]}}\n"),
            "expect.objects[0].ref",
            Problem::Unreadable {
                expected: Expected::Reference,
                text: "Pod".to_owned(),
            },
        ),
        (
            format!("{header}expect: {{objects: [{{ref: Pod a/b, at: soon}}]}}\n"),
            "expect.objects[0].at",
            Problem::Unreadable {
                expected: Expected::Comparison,
                text: "soon".to_owned(),
            },
        ),
        (
            format!("{header}latency: {{watch: fast}}\n"),
            "latency.watch",
            Problem::Unreadable {
                expected: Expected::Duration,
                text: "fast".to_owned(),
            },
        ),
        (
            format!("{header}kubernetes: \"1.12\"\n"),
            "kubernetes",
            Problem::MinorNotKnown {
                minor: 12,
                nearest: 16,
            },
        ),
        (
            format!("{header}maxSteps: 100000000000\n"),
            "maxSteps",
            Problem::OutOfRange {
                least: 0,
                most: Limit::Steps.default_value(),
                found: "100000000000".to_owned(),
            },
        ),
    ] {
        let error = read_error(&text);
        assert_eq!(
            (error.field.as_str(), &error.problem),
            (field, &problem),
            "{text}"
        );
    }
    assert!(
        read_error(&format!("{header}kubernetes: 1.37\n"))
            .to_string()
            .contains("quotes")
    );
    let error = read_error(&format!("{header}files: [nowhere.yaml]\n"));
    assert!(matches!(error.problem, Problem::File { .. }) && error.field == "files[0]");
    let error = read_error(&format!(
        "{header}objects: [{{apiVersion: v1, kind: ConfigMap, metadata: {{name: a, namespace: b}}}}]\n\
         actions: [{{patch: {{kind: ConfigMap, namespace: b, name: a, metadata: {{finalizers: x}}}}}}]\n"
    ));
    assert_eq!(error.field, "actions[0].patch.metadata.finalizers");
}

#[test]
fn unknown_fields_and_values_get_a_suggestion() {
    let header = "kubeloupe: v1\n";
    for (text, name, suggestion) in [
        (format!("{header}kuberntes: '1.37'\n"), "kuberntes", "kubernetes"),
        (
            format!("{header}actions: [{{at: 1s, delete: {{kind: Pod, propogationPolicy: Orphan}}}}]\n"),
            "propogationPolicy",
            "propagationPolicy",
        ),
        (
            format!("{header}expect: {{objects: [{{ref: Pod a/b, waitFor: kubelet}}]}}\n"),
            "waitFor",
            "waitsFor",
        ),
    ] {
        let error = read_error(&text);
        let Problem::UnknownField {
            name: unknown,
            nearest,
            ..
        } = &error.problem
        else {
            panic!("{error:?}")
        };
        assert_eq!((unknown.as_str(), *nearest), (name, Some(suggestion)));
        assert!(
            error
                .to_string()
                .contains(&format!("Did you mean `{suggestion}`?")),
            "{error}"
        );
    }
    for (text, vocabulary, suggestion) in [
        (
            format!("{header}controllers: [garbagecolector]\n"),
            Vocabulary::Controller,
            Some("garbagecollector"),
        ),
        (
            format!("{header}flags: {{concurrent-gc-sync: 3}}\n"),
            Vocabulary::Flag,
            Some("concurrent-gc-syncs"),
        ),
        (format!("{header}schedule: quick\n"), Vocabulary::Schedule, None),
        (
            format!("{header}expect: {{objects: [{{ref: Pod a/b, fate: removed}}]}}\n"),
            Vocabulary::Fate,
            None,
        ),
        (
            format!("{header}actions: [{{delete: {{kind: Pod, propagationPolicy: foreground}}}}]\n"),
            Vocabulary::Policy,
            Some("Foreground"),
        ),
        (
            format!("{header}actions: [{{fault: {{zoneOutrage: {{}}}}}}]\n"),
            Vocabulary::Fault,
            Some("zoneOutage"),
        ),
    ] {
        let error = read_error(&text);
        let Problem::UnknownWord {
            vocabulary: actual_vocabulary,
            nearest,
            ..
        } = &error.problem
        else {
            panic!("{error:?}")
        };
        assert_eq!(
            (*actual_vocabulary, *nearest),
            (vocabulary, suggestion),
            "{error}"
        );
        if nearest.is_none() {
            assert!(error.to_string().contains("Use one of: "), "{error}");
        }
    }
}

#[test]
fn values_of_secrets_are_skipped() {
    let scenario = read(
        "kubeloupe: v1
actions:
- patch: {name: first, namespace: second, kind: Secret, data: {key: hunter2}, metadata: {annotations: {key: hunter2}}}
objects: [{apiVersion: v1, kind: Secret, metadata: {name: third}, stringData: {key: hunter2}}]
",
    );
    assert!(!format!("{scenario:?}").contains("hunter2"));
}

#[test]
fn repeated_json_key_concatenates_lists_and_otherwise_keeps_the_last_value() {
    let actions = r#""actions": [{"fault": {"restartControllers": null}}]"#;
    assert_eq!(
        read(&format!(r#"{{"kubeloupe": "v1", {actions}, {actions}}}"#))
            .actions
            .len(),
        2
    );
    let config_with_latency = |latency| {
        read(&format!(
            r#"{{"kubeloupe": "v1", "title": "\"}}", "latency": {latency}}}"#
        ))
        .config
    };
    assert_eq!(
        config_with_latency(r#"{"api": 1, "watch": 3, "api": 5, "api": 2}"#),
        config_with_latency(r#"{"watch": 3, "api": 2}"#)
    );
    assert_ne!(
        config_with_latency(r#"{"api": 1, "api": 2}"#),
        config_with_latency(r#"{"api": 1}"#)
    );
}

#[test]
fn a_list_over_its_limit_is_reported() {
    let error = read_error(&format!(
        "kubeloupe: v1\nactions: [{{finalize: {{name: a, finalizers: [{}]}}}}]",
        "a,".repeat(1001)
    ));
    assert_eq!(error.field, "actions[0].finalize.finalizers");
    assert_eq!(
        error.problem,
        Problem::Limit {
            limit: Limit::Finalizers,
            value: 1000
        }
    );
}

#[test]
fn out_of_range_error_reports_the_bounds_and_the_line() {
    for (yaml, field, message) in [
        (
            "flags:\n  concurrent-gc-syncs: 0",
            "flags.concurrent-gc-syncs",
            "from 1 to 10000, found 0",
        ),
        (
            "flags:\n  concurrent-namespace-syncs: 1000000000",
            "flags.concurrent-namespace-syncs",
            "from 1 to 10000, found 1000000000",
        ),
        ("maxSteps:\n  -1", "maxSteps", "from 0 to 100000000, found -1"),
        ("maxSteps:\n  2.5", "maxSteps", "from 0 to 100000000, found 2.5"),
        ("seed:\n  -1", "seed", "from 0 to 18446744073709551615, found -1"),
        (
            "seed:\n  18446744073709551616",
            "seed",
            "from 0 to 18446744073709551615, found 1844674407370955",
        ),
    ] {
        let error = read_error(&format!("kubeloupe: v1\n{yaml}\n"));
        assert_eq!((error.field.as_str(), error.place.line), (field, 3), "{error}");
        assert!(error.to_string().contains(message), "{error}");
    }
    assert_eq!(
        read("kubeloupe: v1\nseed: 18446744073709551615\nmaxSteps: 0\n").seed,
        u64::MAX
    );
    assert_eq!(read("kubeloupe: v1\nseed:\n").seed, 1);
}

#[test]
fn unknown_field_error_names_the_field_once() {
    for (text, message) in [
        ("kubeloupe: v1\nkuberntes: x\n", "unknown field `kuberntes`"),
        (
            "kubeloupe: v1\nlatency: {wach: 1s}\n",
            "latency: unknown field `wach`",
        ),
        ("kubeloupe: v1\nflags: {wach: 1s}\n", "flags: unknown flag `wach`"),
        (
            "kubeloupe: v1\nactions: [{at: 1s, fault: {outage: {}}}]\n",
            "actions[0].fault: unknown fault `outage`",
        ),
        (
            "kubeloupe: v1\nexpect: {objects: [{ref: Pod a/b, fate: fate}]}\n",
            "expect.objects[0].fate: unknown fate `fate`",
        ),
    ] {
        let error = read_error(text);
        assert!(error.to_string().contains(message), "{error}");
    }
}

#[test]
fn invalid_rates_are_rejected() {
    for rate in ["0", "often", "1e9", "[]", "null"] {
        let text = format!("kubeloupe: v1\nflags: {{kube-api-qps: {rate}}}\n");
        let error = read_error(&text);
        assert_eq!(error.field, "flags.kube-api-qps", "{rate}");
    }
    assert_eq!(
        read("kubeloupe: v1\nflags: {kube-api-qps: 0.5}\n")
            .config
            .flags
            .kube_api_qps_milli,
        500
    );
    // A negative rate disables the limit, which is stored as 0.
    assert_eq!(
        read("kubeloupe: v1\nflags: {kube-api-qps: -1}\n")
            .config
            .flags
            .kube_api_qps_milli,
        0
    );
    assert_eq!(
        read("kubeloupe: v1\nflags: {kube-api-burst: 7}\n")
            .config
            .flags
            .kube_api_burst,
        7
    );
}

#[test]
fn a_flag_for_evictions_that_the_controller_manager_lacks_is_explained() {
    for (flag, advice) in [
        (
            "pod-eviction-timeout",
            "1.27 removed it. Instead, set `tolerationSeconds`",
        ),
        (
            "--pod-eviction-timeout",
            "1.27 removed it. Instead, set `tolerationSeconds`",
        ),
        ("enable-taint-manager", "leave `tainteviction` out"),
        (
            "default-unreachable-toleration-seconds",
            "a flag of kube-apiserver",
        ),
        ("no-such-flag", "node-eviction-rate"),
    ] {
        let text = format!("kubeloupe: v1\nflags: {{\"{flag}\": 20s}}\n");
        let source = kubeloupe_formats::Source {
            name: "",
            bytes: text.as_bytes(),
        };
        let error = kubeloupe_formats::scenario::read_scenario(
            source,
            &mut |name| Err(name.to_owned()),
            Default::default(),
        );
        let message = error.unwrap_err().to_string();
        assert!(message.contains(advice), "{message}");
    }
}
