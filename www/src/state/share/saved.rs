//! The content of a link, which is also what a tab stores over a reload.

use super::{FORMAT, LensSource, LensState, SharedCluster, SharedRun, snapshot_controllers};
use crate::cluster::Sample;
use crate::state::{ExampleScenario, Lens, Preset, ScenarioSource};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::versions::SUPPORTED_MINORS;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

/// The policies of the previewed deletion. A link omits the first.
const CASCADES: [(Cascade, Option<&str>); 5] = [
    (Cascade::Background, None),
    (Cascade::Background, Some("background")),
    (Cascade::Foreground, Some("foreground")),
    (Cascade::Orphan, Some("orphan")),
    (Cascade::ApiDefault, Some("default")),
];

/// The state of the app.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SavedState {
    /// The simulated version.
    pub minor: Option<u32>,
    /// The open document.
    pub cluster: Option<SharedCluster>,
    /// The lens that shows it.
    pub shown_lens: Option<Lens>,
    /// The state of the Hash lens.
    pub hash: Option<LensState>,
}

impl SavedState {
    /// The lens that a link opens.
    pub fn lens(&self) -> Lens {
        self.shown_lens
            .or(self.hash.as_ref().map(|_| Lens::Hash))
            .unwrap_or_default()
    }

    /// Serializes it. Returns `None` if a scenario refers to a binary file.
    pub fn to_json(&self) -> Option<Value> {
        let mut content = self.cluster.as_ref().map_or(Some(json!({})), write_cluster)?;
        content["format"] = FORMAT.into();
        content["minor"] = self.minor.into();
        content["lens"] = self
            .shown_lens
            .filter(|&lens| lens != Lens::Deletion && self.hash.is_none())
            .map(Lens::slug)
            .into();
        if let Some(state) = &self.hash {
            let mut value = match &state.source {
                LensSource::Preset(slug) => json!({ "preset": slug }),
                LensSource::Scenario(scenario_file) => {
                    json!({ "script": write_scenario_file(scenario_file)? })
                }
                LensSource::Cluster => json!({}),
            };
            value["at"] = state.position.into();
            value["options"] = state.options.clone();
            content["hash"] = value;
        }
        content.as_object_mut()?.retain(|_, value| !value.is_null());
        Some(content)
    }

    /// Parses untrusted content in today's format. The Hash lens validates its own options.
    pub fn from_json(content: &Value) -> Option<Self> {
        let minor = match content.get("minor") {
            None => None,
            Some(minor) => Some(
                u32::try_from(minor.as_u64()?)
                    .ok()
                    .filter(|minor| SUPPORTED_MINORS.contains(minor))?,
            ),
        };
        let has_cluster = ["script", "sample", "scenario"]
            .iter()
            .any(|key| content.get(key).is_some());
        let cluster = match has_cluster {
            true => Some(read_cluster(content, minor)?),
            false => None,
        };

        let mut hash = None;
        if let Some(value) = content.get("hash") {
            let source = match (value.get("preset"), value.get("script")) {
                (Some(slug), _) => {
                    LensSource::Preset(slug.as_str().filter(|slug| slug.len() <= 63)?.to_owned())
                }
                (_, Some(scenario_file)) => LensSource::Scenario(read_scenario_file(scenario_file)?),
                _ => cluster.as_ref().map(|_| LensSource::Cluster)?,
            };
            hash = Some(LensState {
                source,
                position: value["at"].as_u64()?,
                options: value["options"].clone(),
            });
        }
        (cluster.is_some() || hash.is_some()).then_some(SavedState {
            minor,
            cluster,
            shown_lens: content["lens"].as_str().and_then(Lens::from_slug),
            hash,
        })
    }
}

impl LensSource {
    /// Whether it is one of the user's files.
    pub fn is_own_file(&self) -> bool {
        matches!(self, LensSource::Scenario(scenario_file) if !scenario_file.is_example())
    }
}

impl SharedCluster {
    /// The built-in sample that replaces `objects`, if any.
    pub fn sample(&self) -> Option<Sample> {
        Sample::of_slug(self.scenario["sample"].as_str()?)
    }
}

/// The top-level fields of `options` that differ from their defaults.
pub fn without_defaults<O: serde::Serialize + Default>(options: &O) -> Value {
    let [mut options, defaults] =
        [options, &O::default()].map(|one| serde_json::to_value(one).unwrap_or_default());
    if let Some(fields) = options.as_object_mut() {
        fields.retain(|name, value| defaults.get(name) != Some(value));
    }
    options
}

fn write_run(run: &SharedRun) -> Value {
    let (mut written, settings) = (without_defaults(run), &run.settings);
    if let Some(fields) = written.get_mut("settings") {
        *fields = without_defaults(settings);
        fields
            .get_mut("nodes")
            .into_iter()
            .for_each(|nodes| *nodes = without_defaults(&settings.nodes));
        fields
            .get_mut("expectations")
            .into_iter()
            .for_each(|options| *options = without_defaults(&settings.expectations));
    }
    written
}

fn write_cluster(cluster: &SharedCluster) -> Option<Value> {
    let mut content = match &cluster.scenario_file {
        Some(file) => json!({ "script": write_scenario_file(file)? }),
        None if cluster.sample().is_some() => write_sample(&cluster.scenario),
        None => json!({ "scenario": cluster.scenario, "epoch": cluster.epoch.map(|epoch| epoch.unix_s) }),
    };
    content["run"] = write_run(&cluster.run);
    content["cascade"] = CASCADES.iter().find(|named| named.0 == cluster.cascade)?.1.into();
    if !cluster.positions.is_empty() {
        content["positions"] = json!(cluster.positions);
    }
    Some(content)
}

fn read_cluster(content: &Value, minor: Option<u32>) -> Option<SharedCluster> {
    let mut cluster = SharedCluster {
        cascade: CASCADES
            .iter()
            .find(|named| named.1 == content["cascade"].as_str())?
            .0,
        positions: SharedCluster::read_positions(content)?,
        epoch: content["epoch"].as_i64().map(|unix_s| Epoch { unix_s }),
        run: serde_json::from_value(content["run"].clone()).ok()?,
        ..SharedCluster::of_scenario(Value::Null)
    };
    if let Some(file) = content.get("script") {
        cluster.scenario_file = Some(read_scenario_file(file)?);
    } else if content.get("sample").is_some() {
        cluster.scenario = read_sample(content, minor?)?;
    } else {
        let scenario = &content["scenario"];
        let is_valid = scenario.is_object()
            && (scenario["snapshot"] != true || snapshot_controllers(scenario).is_some());
        cluster.scenario = is_valid.then(|| scenario.clone())?;
    }
    Some(cluster)
}

fn write_scenario_file(scenario_file: &ScenarioSource) -> Option<Value> {
    if let Some(preset) = Preset::of_file(scenario_file) {
        return Some(json!({ "preset": preset.slug() }));
    }
    ExampleScenario::of_scenario_file(scenario_file)
        .map(|(example, lang)| json!({ "example": [example.slug, lang.tag(), scenario_file.minor] }))
        .or_else(|| scenario_file.to_json())
}

fn read_scenario_file(value: &Value) -> Option<ScenarioSource> {
    if let Some(slug) = value["preset"].as_str() {
        return Some(Preset::find(slug)?.file());
    }
    let Some(fields) = value.get("example") else {
        return ScenarioSource::of_json(value);
    };
    let (slug, tag, minor): (String, String, Option<u32>) = serde_json::from_value(fields.clone()).ok()?;
    let lang = Lang::ALL.into_iter().find(|lang| lang.tag() == tag)?;
    Some(ScenarioSource {
        minor: minor.filter(|minor| SUPPORTED_MINORS.contains(minor)),
        ..ExampleScenario::find(&slug)?.scenario_file(lang)
    })
}

fn write_sample(scenario: &Value) -> Value {
    let actions = scenario["actions"].as_array().into_iter().flatten();
    let targets = actions
        .map(|action| ["apiVersion", "kind", "namespace", "name"].map(|field| &action["delete"][field]));
    json!({ "sample": scenario["sample"], "delete": targets.collect::<Vec<_>>() })
}

fn read_sample(content: &Value, minor: u32) -> Option<Value> {
    let delete = |target: &Value| json!({ "delete": { "apiVersion": target[0], "kind": target[1], "namespace": target[2], "name": target[3] } });
    Some(json!({
        "sample": Sample::of_slug(content["sample"].as_str()?)?.slug,
        "kubernetes": format!("1.{minor}"),
        "actions": content["delete"].as_array()?.iter().map(delete).collect::<Value>(),
    }))
}
