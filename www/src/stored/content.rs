//! Rewrites the JSON of an earlier release in today's format.
//!
//! | Format | What differs from the next one |
//! |---|---|
//! | 1 | A chosen step is an index. |
//! | 2, 3 | Each lens has a document of its own, and actions are placed by the numbers of their steps. |
//! | 4 | Scenarios are `v1`, controllers are listed by name, and a cluster of the Nodes lens is a `plan`. |

use super::deletion::Place;
use crate::state::{FORMAT, Lens, Plan, PlannedNode, SavedState};
use kubeloupe_formats::scenario::v1;
use kubeloupe_formats::text::Lang;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The controllers, in the groups in which releases added them.
const CONTROLLERS: [&str; 4] = [
    "garbagecollector namespace kubelet nodelifecycle tainteviction replicaset deployment statefulset daemonset job \
     replicationcontroller podgc pvc-protection persistentvolume-binder pv-protection ephemeral-volume endpoint \
     endpointslice serviceaccount serviceaccount-token root-ca-cert-publisher crd-registration apiservice-availability",
    "attachdetach ttl-after-finished cronjob",
    "resourceclaim",
    "horizontalpodautoscaling",
];

const DRAWN_UID_PREFIX: &str = "d1a30000-0000-4000-8000-";

/// The lenses that had a state of their own, and no longer have one.
pub const LENSES: [Lens; 2] = [Lens::Nodes, Lens::Expectations];

/// What is left to convert once the cluster can be simulated.
#[derive(Clone, Debug)]
pub struct Migration {
    /// The run of the Deletion lens.
    pub place: Option<Place>,
    pub lens: Option<(Lens, LensState)>,
    /// Whether the Pods of an applied cluster already had today's names.
    pub has_stable_names: bool,
    /// Whether it is the first sample, from a release in which that had no Nodes.
    pub lacked_zones: bool,
    /// Whether a lens may have simulated only a part of a dump.
    pub ran_part_of_dump: bool,
}

/// The state of one of the [`LENSES`].
#[derive(Clone, Debug, Deserialize)]
pub struct LensState {
    /// A time in nanoseconds for Nodes, and the number of a step for Expectations.
    #[serde(rename = "at")]
    pub position: u64,
    #[serde(default)]
    pub options: Value,
}

/// Parses untrusted content of any format.
pub fn read(mut content: Value) -> Option<(SavedState, Option<Migration>)> {
    content.as_object()?;
    let migration = if content["format"] == FORMAT {
        None
    } else {
        Some(upgrade(&mut content)?)
    };
    Some((SavedState::from_json(&content)?, migration))
}

fn upgrade(content: &mut Value) -> Option<Migration> {
    let mut place = Option::<Place>::deserialize(&content["place"]).ok()?;
    content["cascade"] = content["place"]["cascade"].clone();
    let (has_run, is_stable) = (content["run"].is_object(), content["run"]["stable"] == true);
    place.take_if(|place| has_run || place.is_unplayed());
    if !has_run {
        content["run"] = json!({});
    }

    let own_lens = LENSES.into_iter().find(|lens| content[lens.slug()].is_object());
    let mut lens = None;
    if let Some(shown) = own_lens {
        lens = Some((shown, take_lens_state(content, shown)?));
        place = None;
    }
    let is_played = has_run || place.is_some() || lens.is_some();
    if content["script"].is_array() {
        content["script"] = json!({ "example": content["script"] });
    }
    if !content["plan"].is_null() {
        let plan = read_plan(&content["plan"])?;
        let mut scenario = json!({ "authored": true, "kubernetes": version(content) });
        for field in ["title", "actions"] {
            scenario[field] = content["scenario"][field].clone();
        }
        plan.write_to(&mut scenario);
        content["scenario"] = scenario;
    }
    if content["sample"].is_string() && content["controllers"].is_array() && !has_run {
        content["run"] = json!({ "settings": { "controllers": content["controllers"] } });
    }
    for path in ["/run/settings/controllers", "/scenario/controllers"] {
        if let Some(names) = content
            .pointer_mut(path)
            .filter(|names| were_all_controllers(names))
        {
            *names = json!(["*"]);
        }
    }
    if let Some(scenario) = content.get_mut("scenario") {
        upgrade_scenario(scenario, is_played)?;
    }

    let ran_part_of_dump = own_lens == Some(Lens::Expectations)
        || has_run && !is_stable
        || content["run"]["settings"]["isPartial"] == true;
    content.as_object_mut()?.retain(|_, value| !value.is_null());
    Some(Migration {
        place,
        lens,
        has_stable_names: is_stable,
        lacked_zones: content["sample"].is_string() && content["zones"].is_null(),
        ran_part_of_dump,
    })
}

/// Makes the cluster that a lens showed the cluster of the document.
fn take_lens_state(content: &mut Value, lens: Lens) -> Option<LensState> {
    let state = content[lens.slug()].take();
    let source = if !state["options"]["cluster"].is_null() {
        Some(("plan", state["options"]["cluster"].clone()))
    } else if let Some(slug) = state.get("preset") {
        Some(("script", json!({ "preset": slug })))
    } else if let Some(mut script) = state.get("script").cloned() {
        if script.is_object() && !content["minor"].is_null() {
            script["minor"] = content["minor"].clone();
        }
        Some(("script", script))
    } else {
        None
    };
    if let Some((key, source)) = source {
        *content = json!({ key: source, "minor": content["minor"], "hash": content["hash"], "run": {} });
    }
    content["lens"] = lens.slug().into();
    LensState::deserialize(state).ok()
}

/// A drawing in which nothing has happened yet comes alive, as today's drawings do.
fn upgrade_scenario(scenario: &mut Value, is_played: bool) -> Option<()> {
    let fields = scenario.as_object_mut()?;
    fields.retain(|_, value| !value.is_null());
    fields.insert("kubeloupe".into(), "v1".into());
    let is_drawn = |object: &Value| {
        let uid = object["metadata"]["uid"].as_str();
        uid.is_some_and(|uid| uid.starts_with(DRAWN_UID_PREFIX))
    };
    let is_drawing = scenario["snapshot"] != true
        && scenario["objects"]
            .as_array()
            .is_some_and(|all| all.iter().all(is_drawn));
    if is_drawing && !is_played && scenario["actions"][0].is_null() {
        scenario["authored"] = true.into();
        scenario.as_object_mut()?.remove("controllers");
    }
    v1::migrate(scenario);
    Some(())
}

fn read_plan(plan: &Value) -> Option<Plan> {
    let nodes = plan["nodes"].as_array()?.iter().map(|node| {
        Some(PlannedNode {
            zone: char::deserialize(&node["zone"]).ok()?,
            number: u32::deserialize(&node["number"]).ok()?,
            pods: u32::deserialize(&node["pods"]).ok()?,
        })
    });
    let plan = Plan {
        nodes: nodes.collect::<Option<_>>()?,
        budgets: Vec::deserialize(&plan["budgets"]).ok()?,
        toleration_seconds: u32::deserialize(&plan["tolerationSeconds"]).ok()?,
    };
    plan.check(Lang::En).ok().and(Some(plan))
}

fn version(content: &Value) -> Option<String> {
    Some(format!("1.{}", content["minor"].as_u64()?))
}

/// Whether a list has all the controllers of some release.
fn were_all_controllers(names: &Value) -> bool {
    let names = BTreeSet::<&str>::deserialize(names).unwrap_or_default();
    let mut all = BTreeSet::new();
    CONTROLLERS.iter().any(|group| {
        all.extend(group.split(' '));
        all == names
    })
}
