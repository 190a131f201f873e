//! The state that survives a crash. The crash screens are in `web/npm/src/crash.ts` and `www/site/crash.ts`, because
//! the module can no longer render.

use crate::cluster::{ObjectId, Source};
use crate::state::{Disclosure, SavedState, Setup, SharedCluster};
use crate::text::kind_and_name;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::document::{Document, RunMoment};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;

/// What was open, and the planned deletion. It is immutable, so it can be read after a panic.
#[derive(Clone)]
pub struct Checkpoint {
    pub source: Rc<Source>,
    pub setup: Setup,
    pub targets: Rc<Vec<ObjectId>>,
    pub cascade: Cascade,
    pub schedule: Schedule,
    pub position: usize,
    pub lens: &'static str,
}

thread_local! {
    /// By host id. A panic can leave these cells borrowed, so every access may fail.
    static CHECKPOINTS: RefCell<BTreeMap<u32, Checkpoint>> = const { RefCell::new(BTreeMap::new()) };
    static PANIC_MESSAGE: RefCell<String> = const { RefCell::new(String::new()) };
}

pub fn set_checkpoint(host: u32, checkpoint: Option<Checkpoint>) {
    CHECKPOINTS.with(|all| {
        if let Ok(mut all) = all.try_borrow_mut() {
            match checkpoint {
                Some(checkpoint) => all.insert(host, checkpoint),
                None => all.remove(&host),
            };
        }
    });
}

/// Installs a panic hook that logs the message and stores it for the error report.
pub fn install() {
    std::panic::set_hook(Box::new(|info| {
        let message = info.to_string();
        web_sys::console::error_1(&message.as_str().into());
        PANIC_MESSAGE.with(|stored| {
            if let Ok(mut stored) = stored.try_borrow_mut() {
                *stored = message;
            }
        });
    }));
}

/// Returns `{ report, content, stored }` as JSON: the error report, the host's state in the format of a link or null,
/// and that state without private values, for the browser's storage.
#[wasm_bindgen]
pub fn rescue(host: u32) -> String {
    let checkpoint = CHECKPOINTS.with(|all| all.try_borrow().ok()?.get(&host).cloned());
    let panic = PANIC_MESSAGE.with(|panic| panic.try_borrow().map(|panic| panic.clone()).unwrap_or_default());
    rescued(checkpoint.as_ref(), &panic).to_string()
}

#[wasm_bindgen(js_name = hasPanicked)]
pub fn has_panicked() -> bool {
    PANIC_MESSAGE.with(|panic| panic.try_borrow().map_or(true, |panic| !panic.is_empty()))
}

fn rescued(checkpoint: Option<&Checkpoint>, panic: &str) -> Value {
    let mut report = format!("kubeloupe {}\n{panic}\n", env!("CARGO_PKG_VERSION"));
    let saved = checkpoint.and_then(|checkpoint| {
        let catalog = &checkpoint.source.catalog;
        let targets: Vec<String> = checkpoint
            .targets
            .iter()
            .map(|&object| kind_and_name(catalog.names(), &catalog.get(object).identity))
            .collect();
        report.push_str(&format!(
            "\n{}\ndelete {} with {:?}\n{:?}, step {}, lens {}\n",
            checkpoint.source.name,
            targets.join(", "),
            checkpoint.cascade,
            checkpoint.schedule,
            checkpoint.position,
            checkpoint.lens,
        ));
        // The same actions could crash again.
        let mut cluster =
            SharedCluster::of_document(&Document::new(checkpoint.setup.clone()), RunMoment::START).ok()?;
        cluster.set_preview(&checkpoint.source, &checkpoint.targets, checkpoint.cascade);
        Some(SavedState {
            minor: Some(checkpoint.source.cluster.minor),
            cluster: Some(cluster),
            ..SavedState::default()
        })
    });
    let content = saved.as_ref().and_then(SavedState::to_json);
    let stored = saved.and_then(|saved| saved.filtered(Disclosure::Public).to_json());
    json!({ "report": report, "content": content, "stored": stored })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Sample;
    use crate::lenses::deletion::model::opened_sample;

    #[test]
    fn checkpoint_is_reported_and_can_be_reopened() {
        let source = opened_sample(Sample::SHOP);
        let web = source
            .catalog
            .find("Deployment", "shop", "web")
            .expect("the sample has it");
        let checkpoint = Checkpoint {
            source: source.clone(),
            setup: Setup::new(crate::state::Start::Observed(source.initial_state().into())),
            targets: Rc::new(vec![web]),
            cascade: Cascade::Orphan,
            schedule: Schedule::Fair,
            position: 12,
            lens: "deletion",
        };
        let rescued = rescued(Some(&checkpoint), "it broke at x.rs:7");
        let report = rescued["report"].as_str().expect("the report is text");
        for part in [
            "it broke at x.rs:7",
            "delete Deployment web with Orphan",
            "step 12, lens deletion",
        ] {
            assert!(report.contains(part), "{part} in {report}");
        }
        let shared = SavedState::from_json(&rescued["content"])
            .and_then(|saved| saved.cluster)
            .expect("the content is valid");
        assert_eq!(shared.run.moment, RunMoment::START);
        assert_eq!(shared.cascade, Cascade::Orphan);
        let objects = shared.scenario["objects"].as_array().map(Vec::len);
        assert_eq!(objects, Some(source.catalog.object_count()));
    }

    #[test]
    fn private_values_are_rescued_but_not_stored() {
        let manifest = r#"{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"key": "canary"}}"#;
        let checkpoint = Checkpoint {
            source: opened_sample(Sample::SHOP),
            setup: Setup::new(crate::state::Start::of_manifests(manifest, false).unwrap()),
            targets: Rc::default(),
            cascade: Cascade::Background,
            schedule: Schedule::Fair,
            position: 0,
            lens: "deletion",
        };
        let rescued = rescued(Some(&checkpoint), "");
        let stored = rescued["stored"].to_string();
        assert!(rescued["content"].to_string().contains("canary"));
        assert!(
            stored.contains("settings") && !stored.contains("canary"),
            "{stored}"
        );
    }

    #[test]
    fn crash_without_checkpoint_has_only_a_report() {
        let rescued = rescued(None, "early");
        assert!(rescued["content"].is_null());
        assert!(
            rescued["report"]
                .as_str()
                .is_some_and(|report| report.contains("early"))
        );
    }
}
