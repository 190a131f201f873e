//! The content of a `#v4/` link, which is also what a tab stores over a reload.

use super::{LensSource, LensState, SharedCluster, SharedPosition, SharedRun, snapshot_controllers};
use crate::cluster::Sample;
use crate::state::{ExampleScenario, Lens, Preset, ScenarioSource};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::versions::SUPPORTED_MINORS;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

/// The controllers of a sample link, in the order in which they were added. A link gives the number of groups that it
/// runs, 1 by default, or else a list of names. Add a group for new controllers: changing one would change steps.
const SAMPLE_CONTROLLERS: [&str; 3] = [
    "garbagecollector namespace kubelet nodelifecycle tainteviction replicaset deployment statefulset daemonset job \
     replicationcontroller podgc pvc-protection persistentvolume-binder pv-protection ephemeral-volume endpoint \
     endpointslice serviceaccount serviceaccount-token root-ca-cert-publisher crd-registration apiservice-availability",
    "attachdetach ttl-after-finished cronjob",
    "resourceclaim",
];

/// The state of the app. The format is a superset of the earlier ones.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SavedState {
    /// The simulated version.
    pub minor: Option<u32>,
    /// The open document.
    pub cluster: Option<SharedCluster>,
    /// The lens that shows it.
    pub shown_lens: Option<Lens>,
    /// The Hash lens. In earlier releases, Nodes and Expectations had their own states too.
    pub lenses: Vec<(Lens, LensState)>,
}

impl SavedState {
    /// The lens that a link opens.
    pub fn lens(&self) -> Lens {
        self.shown_lens
            .or(self.lenses.first().map(|(lens, _)| *lens))
            .unwrap_or_default()
    }

    /// Serializes it. Returns `None` if a scenario refers to a binary file.
    pub fn to_json(&self) -> Option<Value> {
        let mut content = match &self.cluster {
            None => json!({}),
            Some(SharedCluster {
                scenario_file: Some(scenario_file),
                saved_position,
                ..
            }) => json!({ "script": write_scenario_file(scenario_file)?, "place": saved_position.to_json() }),
            Some(cluster) if cluster.sample().is_some() => write_sample(cluster),
            Some(cluster) => json!({
               "scenario": cluster.scenario, "plan": cluster.plan, "epoch": cluster.epoch.map(|epoch| epoch.unix_s), "place": cluster.saved_position.to_json(),
            }),
        };
        content["lens"] = self
            .shown_lens
            .filter(|&lens| lens != Lens::Deletion && self.lenses.is_empty())
            .map(Lens::slug)
            .into();
        if let Some(run) = self.cluster.as_ref().and_then(|cluster| cluster.run.as_ref()) {
            content["run"] = write_run(run);
            if content["place"] == default_place().to_json() {
                content["place"] = Value::Null;
            }
        }
        content["minor"] = self.minor.into();
        if let Some(cluster) = self
            .cluster
            .as_ref()
            .filter(|cluster| !cluster.positions.is_empty())
        {
            content["positions"] = json!(cluster.positions);
        }
        for (lens, state) in &self.lenses {
            let mut value = match &state.source {
                LensSource::Preset(slug) => json!({ "preset": slug }),
                LensSource::Scenario(scenario_file) => {
                    json!({ "script": write_scenario_file(scenario_file)? })
                }
                LensSource::Cluster => json!({}),
            };
            value["at"] = state.position.into();
            value["options"] = state.options.clone();
            content[lens.slug()] = value;
        }
        content.as_object_mut()?.retain(|_, value| !value.is_null());
        Some(content)
    }

    /// Parses the text of [`SavedState::to_json`].
    pub fn of_text(text: &str) -> Option<Self> {
        Self::from_json(&serde_json::from_str(text).ok()?)
    }

    /// Parses untrusted content. Each lens validates its own options.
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

        let mut lenses = Vec::new();
        for &lens in &Lens::ALL[1..] {
            let Some(value) = content.get(lens.slug()) else {
                continue;
            };
            let source = match (value.get("preset"), value.get("script")) {
                (Some(slug), _) => {
                    LensSource::Preset(slug.as_str().filter(|slug| slug.len() <= 63)?.to_owned())
                }
                (_, Some(scenario_file)) => LensSource::Scenario(read_scenario_file(scenario_file)?),
                _ => cluster.as_ref().map(|_| LensSource::Cluster)?,
            };
            lenses.push((
                lens,
                LensState {
                    source,
                    position: value["at"].as_u64()?,
                    options: value["options"].clone(),
                },
            ));
        }
        (cluster.is_some() || !lenses.is_empty()).then_some(SavedState {
            minor,
            cluster,
            shown_lens: content["lens"].as_str().and_then(Lens::from_slug),
            lenses,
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

fn default_place() -> SharedPosition {
    SharedPosition::before_playback(Cascade::Background)
}

fn read_cluster(content: &Value, minor: Option<u32>) -> Option<SharedCluster> {
    let mut cluster = SharedCluster {
        saved_position: match content.get("place") {
            None if content["run"].is_object() => default_place(),
            place => SharedPosition::of_json(place?)?,
        },
        positions: SharedCluster::read_positions(content)?,
        epoch: content["epoch"].as_i64().map(|unix_s| Epoch { unix_s }),
        plan: serde_json::from_value(content["plan"].clone()).ok()?,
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
            && (scenario["snapshot"].is_null() || snapshot_controllers(scenario).is_some());
        cluster.scenario = is_valid.then(|| scenario.clone())?;
    }
    Some(cluster)
}

fn write_scenario_file(scenario_file: &ScenarioSource) -> Option<Value> {
    if let Some(preset) = Preset::of_file(scenario_file) {
        return Some(json!({ "preset": preset.slug(), "authored": preset.is_authored }));
    }
    ExampleScenario::of_scenario_file(scenario_file)
        .map(|(example, lang)| {
            let fields = json!([example.slug, lang.tag(), scenario_file.minor]);
            match example.is_authored {
                true => json!({ "example": fields }),
                false => fields,
            }
        })
        .or_else(|| scenario_file.to_json())
}

fn read_scenario_file(value: &Value) -> Option<ScenarioSource> {
    if let Some(slug) = value["preset"].as_str() {
        return Some(Preset::find(slug, value["authored"] == true)?.file());
    }
    // A bare array names the released form of an example.
    let fields = value.get("example").unwrap_or(value);
    if !fields.is_array() {
        return ScenarioSource::of_json(value);
    }
    let (slug, tag, minor): (String, String, Option<u32>) = serde_json::from_value(fields.clone()).ok()?;
    let lang = Lang::ALL.into_iter().find(|lang| lang.tag() == tag)?;
    Some(ScenarioSource {
        minor: minor.filter(|minor| SUPPORTED_MINORS.contains(minor)),
        ..ExampleScenario::find(&slug, value.is_object())?.scenario_file(lang)
    })
}

fn write_sample(
    SharedCluster {
        scenario,
        saved_position,
        ..
    }: &SharedCluster,
) -> Value {
    let actions = scenario["actions"].as_array().into_iter().flatten();
    let targets = actions
        .map(|action| ["apiVersion", "kind", "namespace", "name"].map(|field| &action["delete"][field]));
    let names = scenario.get("controllers");
    let groups = (1..=SAMPLE_CONTROLLERS.len()).find(|&count| sample_controllers(count).as_ref() == names);
    json!({
        "sample": scenario["sample"], "authored": scenario["authored"],
        "zones": scenario["zones"], "delete": targets.collect::<Vec<_>>(),
        "controllers": groups.map(Value::from).or(names.cloned()).filter(|value| *value != 1),
        "place": saved_position.to_json(),
    })
}

fn sample_controllers(groups: usize) -> Option<Value> {
    let groups = SAMPLE_CONTROLLERS.get(..groups)?.iter();
    Some(groups.flat_map(|names| names.split(' ')).collect())
}

fn read_sample(content: &Value, minor: u32) -> Option<Value> {
    let delete = |target: &Value| json!({ "delete": { "apiVersion": target[0], "kind": target[1], "namespace": target[2], "name": target[3] } });
    let controllers = match content.get("controllers") {
        None => sample_controllers(1)?,
        Some(Value::Number(groups)) => sample_controllers(groups.as_u64()?.try_into().ok()?)?,
        Some(names) => names.clone(),
    };
    let scenario = json!({
        "sample": Sample::of_slug(content["sample"].as_str()?)?.slug,
        "kubernetes": format!("1.{minor}"),
        "snapshot": true, "authored": content["authored"],
        "zones": content["zones"], "controllers": controllers,
        "actions": content["delete"].as_array()?.iter().map(delete).collect::<Value>(),
    });
    snapshot_controllers(&scenario).map(|_| scenario)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_keeps_the_form_of_its_example() {
        let links = [
            (json!(["rollout", "en", null]), false),
            (json!({ "example": ["rollout", "en", null] }), true),
            (json!({ "preset": "adoption", "authored": false }), false),
            (json!({ "preset": "adoption", "authored": true }), true),
        ];
        for (link, is_authored) in links {
            let file = read_scenario_file(&link).unwrap();
            assert_eq!(file.text.contains("authored"), is_authored, "{link}");
            assert_eq!(write_scenario_file(&file), Some(link));
        }
    }
}
