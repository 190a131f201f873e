use super::HashOptions;
use super::cluster_workloads::{ClusterWorkloads, WORKLOAD_KINDS};
use super::reader::WorkloadReader;
use crate::browser::{BlobChunks, load_sample};
use crate::cluster::{Sample, Source};
use crate::lenses::automatic_actions;
use crate::state::{ClusterDocument, Input, Inputs, LensSource, is_scenario};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::document::{Performance, UserAction};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::manifest;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use std::cell::RefCell;
use std::rc::Rc;

/// The slug of the lens's own preset.
pub const SAMPLES: &str = "templates";

/// A request to read templates. It is compared by address.
#[derive(Default)]
pub struct LoadRequest {
    /// Taken when reading starts.
    inputs: RefCell<Inputs>,
    /// What a link can refer to instead of the templates.
    pub source: Option<LensSource>,
    /// The open cluster, if the files are its own. Its edits then apply.
    pub cluster: Option<Rc<Source>>,
    /// Whether the templates are those of the open cluster.
    pub is_from_cluster: bool,
    /// The options to restore afterwards.
    pub options: Option<HashOptions>,
}

impl PartialEq for LoadRequest {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl LoadRequest {
    /// Reads the user's files.
    pub fn files(inputs: Inputs) -> Self {
        LoadRequest {
            inputs: inputs.into(),
            ..LoadRequest::default()
        }
    }

    /// Reads the workloads of an authored cluster after the user's last action. Returns `None` if it has none.
    pub fn of_authored(scenario: &Scenario, document: &ClusterDocument, name: &str) -> Option<Self> {
        scenario.cluster.names.authorship.as_ref()?;
        let (scenario, actions) = (
            document.scenario.settings.configure_automatic(scenario),
            automatic_actions(document),
        );
        let (epoch, end) = (
            scenario.epoch,
            actions.last().map_or(Time::START, UserAction::time) + Duration::from_secs(1),
        );
        let run = Run::without_history(scenario.world(scenario.seed), ()).with_scenario(scenario.into());
        let mut performance = Performance::new(Session::new(run), None);
        performance.follow(&actions).ok()?;
        performance.runs_mut()[0].advance_to(end, u32::MAX).ok()?;

        let world = performance.primary().world();
        let objects = WORKLOAD_KINDS.iter().flat_map(|&kind| {
            let cluster = world.cluster();
            world.api().objects().filter(move |object| {
                cluster.names.text(cluster.kinds.get(object.kind).kind) == kind
                    && !cluster.is_bookkeeping(object)
            })
        });
        let manifests = objects.map(|object| {
            let mut manifest = manifest::without_defaults(world, epoch, object);
            // The template has no defaults yet. With these fields, the reader would assume that it has.
            if let Some(metadata) = manifest["metadata"].as_object_mut() {
                metadata.retain(|key, _| key != "uid" && key != "resourceVersion");
            }
            manifest
        });

        let mut manifests =
            Vec::from_iter(manifests.filter(|manifest| manifest["spec"]["template"].is_object()));
        // The lens opens the first one, which should be the last that the user acted on.
        let mut targets = actions
            .iter()
            .flat_map(UserAction::requests)
            .rev()
            .filter_map(|request| request.as_object())
            .flat_map(|request| request.values());
        let subject = targets.find_map(|target| {
            let name = target.get("name").unwrap_or(&target["metadata"]["name"]);
            manifests.iter().position(|manifest| {
                manifest["kind"] == target["kind"] && manifest["metadata"]["name"] == *name
            })
        });
        subject.inspect(|&index| manifests[..=index].rotate_right(1));
        let inputs = Inputs::one(name, serde_json::to_vec(&manifests).ok()?);
        (!manifests.is_empty()).then(|| LoadRequest {
            is_from_cluster: true,
            ..LoadRequest::files(inputs)
        })
    }

    /// Reads the default preset.
    pub fn samples() -> Self {
        let inputs = Inputs::one(
            "templates.yaml",
            &include_bytes!("../../../../samples/templates.yaml")[..],
        );
        LoadRequest {
            source: Some(LensSource::Preset(SAMPLES.to_owned())),
            ..LoadRequest::files(inputs)
        }
    }

    /// Reads a preset, a sample cluster or a scenario with its files.
    pub fn from_source(source: LensSource, lang: Lang) -> Result<Self, String> {
        let inputs = match &source {
            LensSource::Preset(slug) if slug == SAMPLES => return Ok(LoadRequest::samples()),
            LensSource::Preset(slug) => {
                let sample =
                    Sample::of_slug(slug).ok_or_else(|| tr!(lang, share_unknown_preset, name = slug))?;
                Inputs::of_sample(sample)
            }
            LensSource::Scenario(script) => {
                let main = (script.name.to_string(), script.text.as_bytes().to_vec());
                let files = [main].into_iter().chain(script.files.iter().cloned());
                let files = files.map(|(name, bytes)| Input {
                    found: true,
                    ..Input::new(name, bytes)
                });
                Inputs {
                    files: files.collect(),
                    ..Inputs::default()
                }
            }
            LensSource::Cluster => return Err(tr!(lang, hash_no_cluster_templates).to_owned()),
        };
        Ok(LoadRequest {
            source: Some(source),
            ..LoadRequest::files(inputs)
        })
    }

    /// Loads the sample that is to be read, if there is one. The error is a message for the user.
    pub async fn download(&self, lang: Lang) -> Result<(), String> {
        let inputs = load_sample(self.inputs.take(), lang).await?;
        self.inputs.replace(inputs);
        Ok(())
    }

    /// Returns a reader, and the source of the chunks that it needs. The YAML parser must be loaded.
    pub fn start(&self, lang: Lang) -> (WorkloadReader, BlobChunks) {
        let mut inputs = self.inputs.take();
        let has_scenario = inputs.files.iter().any(is_scenario);
        for file in &mut inputs.files {
            if let Some(list) = scenario_objects(file) {
                file.bytes = list.into_bytes().into();
            }
        }
        let chunks = BlobChunks::new(&inputs.files);
        let mut reader = WorkloadReader::new(inputs, lang);
        reader.is_scenario = has_scenario;
        reader.cluster = self.cluster.clone().map(ClusterWorkloads::new);
        (reader, chunks)
    }
}

/// The objects that a scenario lists, creates or updates, as a JSON list.
fn scenario_objects(file: &Input) -> Option<String> {
    let source = is_scenario(file).then(|| kubeloupe_formats::Source {
        name: &file.name,
        bytes: &file.bytes,
    })?;
    kubeloupe_engine::figure::scenario_objects(source)
}
