//! The number of simulation steps grows linearly with the input, and each call of `advance` does a bounded amount
//! (a slice) of the work.

use super::{analyse_deletion, forecast_with, full_cluster, load_dump, refs_with_outcome};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::diagnosis::Outcome;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_core::slices::SLICE_STEPS;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::{Options, read_dump};
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::forecast::{Asking, Forecaster, Preparation};
use serde_json::{Value, json};

fn object(kind: &str, namespace: &str, name: &str) -> Value {
    let metadata = json!({ "name": name, "namespace": namespace, "uid": format!("{namespace}-{name}") });
    json!({ "apiVersion": "v1", "kind": kind, "metadata": metadata })
}

fn terminating(mut object: Value, finalizers: &[&str]) -> Value {
    object["metadata"]["deletionTimestamp"] = json!("2026-01-02T00:00:00Z");
    object["metadata"]["finalizers"] = json!(finalizers);
    object
}

fn with_owner(mut object: Value, owner: &str) -> Value {
    object["metadata"]["ownerReferences"] = json!([{
        "apiVersion": "v1", "kind": "ConfigMap", "name": owner, "uid": format!("shop-{owner}"), "blockOwnerDeletion": true,
    }]);
    object
}

fn list(items: impl Iterator<Item = Value>) -> Vec<u8> {
    let items: Vec<Value> = items.collect();
    json!({ "kind": "List", "items": items }).to_string().into_bytes()
}

/// An owner whose foreground deletion waits for dependents that never finish terminating.
fn waiting_owner_dump(dependent_count: usize) -> Forecaster {
    let root = terminating(object("ConfigMap", "shop", "root"), &["foregroundDeletion"]);
    let secrets = (0..dependent_count).map(|index| {
        let secret = with_owner(object("Secret", "shop", &format!("s{index}")), "root");
        terminating(secret, &["example.com/hold"])
    });
    load_dump(&list(secrets.chain([root])))
}

#[test]
fn orphaning_under_a_foreground_deletion_takes_linear_steps() {
    let [small_steps, large_steps] = [1_100, 2_200].map(|dependent_count| {
        let forecast = forecast_with(
            &waiting_owner_dump(dependent_count),
            "cm/shop/root",
            Cascade::Orphan,
        );
        assert_eq!(
            forecast["counts"],
            json!({ "deleted": 1, "stuck": dependent_count })
        );
        assert_eq!(
            refs_with_outcome(&forecast["objects"], "deleted"),
            ["ConfigMap shop/root"]
        );
        forecast["steps"].as_u64().expect("a count")
    });
    assert!(
        large_steps - small_steps < 20 * 1_100,
        "{small_steps} and {large_steps} steps"
    );
}

#[test]
fn stuck_namespaces_take_linear_steps() {
    let [small_steps, large_steps] = [300, 600].map(|count| {
        let objects = (0..count).flat_map(|index| {
            let name = format!("n{index}");
            let mut namespace = terminating(object("Namespace", "", &name), &[]);
            namespace["spec"] = json!({ "finalizers": ["kubernetes"] });
            [
                namespace,
                terminating(object("ConfigMap", &name, "c"), &["example.com/hold"]),
            ]
        });
        let findings = Findings::new(&load_dump(&list(objects)));
        let diagnosis = findings.diagnosis();
        assert!(diagnosis.quiescent);
        let stuck = diagnosis
            .findings
            .iter()
            .filter(|finding| finding.outcome == Outcome::Stuck);
        assert_eq!(stuck.count(), 2 * count);
        diagnosis.steps
    });
    assert!(
        large_steps * 10 <= small_steps * 26,
        "{small_steps} and {large_steps} steps"
    );
}

#[test]
fn a_cycle_is_found_behind_a_long_chain_of_owners() {
    let owned_config_map =
        |name: String, owner: String| with_owner(object("ConfigMap", "shop", &name), &owner);
    let chain_with_root =
        (1..20).map(|index| owned_config_map(format!("a{index}"), format!("a{}", index - 1)));
    let chain_with_cycle =
        (0..20).map(|index| owned_config_map(format!("b{index}"), format!("b{}", (index + 1).min(19))));
    let dump = load_dump(&list(chain_with_root.chain(chain_with_cycle).chain([object(
        "ConfigMap",
        "shop",
        "a0",
    )])));
    let forecast = forecast_with(&dump, "cm/shop/a19", Cascade::Background);
    let uncollectable = refs_with_outcome(&forecast["objects"], "uncollectable");
    assert_eq!(uncollectable.len(), 20);
    assert!(
        uncollectable
            .iter()
            .all(|name| name.starts_with("ConfigMap shop/b"))
    );
}

#[test]
fn default_policy_forecast_does_not_depend_on_the_other_requested_policies() {
    let waiting_dump = waiting_owner_dump(2);
    let full_dump = full_cluster();
    let job = full_dump
        .objects()
        .find(|object| full_dump.cluster().is_kind(object.kind, ("batch", "Job")))
        .expect("a Job");
    let [namespace, name] =
        [job.meta.namespace, job.meta.name].map(|name| full_dump.cluster().names.text(name));
    let job = format!("job/{namespace}/{name}");
    for (dump, target) in [
        (&waiting_dump, "cm/shop/root"),
        (&full_dump, "deploy/store/web"),
        (&full_dump, &job),
    ] {
        let analysis: Value =
            serde_json::from_str(&analyse_deletion(dump, target, &Cascade::ALL).json()).expect("JSON");
        assert_eq!(
            analysis["forecasts"][3],
            forecast_with(dump, target, Cascade::ApiDefault),
            "{target}"
        );
    }
}

#[test]
fn large_inputs_run_in_slices_and_a_cloned_run_gives_the_same_result() {
    let secrets = (0..9_000).map(|index| {
        let secret = object("Secret", "shop", &format!("s{index}"));
        if index < 600 {
            with_owner(secret, "root")
        } else {
            secret
        }
    });
    let bytes = list(secrets.chain([object("ConfigMap", "shop", "root")]));
    let config = Config::for_snapshot(ControllerSet::all());
    let mut cluster = built_in_cluster(config.minor);
    let sources = [Source {
        name: "dump",
        bytes: &bytes,
    }];
    let dump = read_dump(&sources, &mut cluster, &Options::default()).expect("a valid dump");

    // A `Preparation` builds a `Forecaster` in slices.
    let mut preparation = Preparation::new(cluster, dump, config);
    while preparation.steps() == 0 {
        assert!(!preparation.advance(u64::MAX));
    }
    assert!(preparation.steps() < 9_000);
    let forecaster = preparation.clone().finish();
    // A digest is a hash of the whole simulated state.
    assert_eq!(preparation.finish().world().digest(), forecaster.world().digest());

    let initial_digest = forecaster.world().digest();
    let targets = ["cm/shop/root".to_owned()];
    let mut run =
        Asking::new(&forecaster, &targets, None, &[Cascade::Background]).expect("the object exists");
    let mut last_clone = None;
    loop {
        let clone = run.clone();
        if run.advance(&forecaster, u64::MAX) {
            break;
        }
        // A slice can have one extra step, because sending the DELETE also takes a step that waits for the rate limit.
        assert!(run.steps() - clone.steps() <= SLICE_STEPS + 1);
        last_clone = Some(clone);
    }
    let mut clone = last_clone.expect("more than one slice");
    while !clone.advance(&forecaster, u64::MAX) {}
    let json = run.finish(&forecaster).json();
    assert!(json.contains(r#""counts":{"deleted":601}"#));
    assert_eq!(clone.finish(&forecaster).json(), json);
    assert_eq!(
        analyse_deletion(&forecaster, "cm/shop/root", &[Cascade::Background]).json(),
        json
    );
    assert_eq!(
        forecaster.world().digest(),
        initial_digest,
        "a forecast changes only its own copy"
    );
}
