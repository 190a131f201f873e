use super::cluster_workloads::ClusterWorkloads;
use super::reader::WorkloadReader;
use super::{HashOptions, SimulatedCluster};
use crate::browser::{BlobChunks, load_sample};
use crate::cluster::{Sample, Source};
use crate::state::{Input, Inputs, LensSource, is_scenario};
use crate::store::OpenDocument;
use kubeloupe_formats::text::Lang;
use serde_json::Value;
use std::cell::RefCell;
use std::rc::Rc;

/// The slug of the lens's own preset.
pub const SAMPLES: &str = "templates";
/// The name of the input with the workloads that the user has created in a dump.
pub(super) const CREATED: &str = "kubectl";

/// A request to read templates. It is compared by address.
#[derive(Default)]
pub struct LoadRequest {
    /// Taken when reading starts.
    inputs: RefCell<Inputs>,
    /// What a link can refer to instead of the templates. [`LensSource::Cluster`] asks for [`LoadRequest::of_cluster`].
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

    /// Reads the templates of the open cluster. `files` are those of a dump, if they can be read again. The error says
    /// why there are none.
    pub fn of_cluster(
        OpenDocument { cluster, document }: &OpenDocument,
        simulated: Option<&SimulatedCluster>,
        files: Option<Inputs>,
        lang: Lang,
    ) -> Result<Self, String> {
        if let (None, Some(file)) = (simulated, document.scenario.file()) {
            return LoadRequest::from_source(LensSource::Scenario(file), lang);
        }
        let manifests = simulated.map(SimulatedCluster::manifests).unwrap_or_default();
        let name = cluster.source.as_ref().map_or("", |source| &source.name);
        let whole = (!manifests.is_empty()).then(|| Value::from(manifests).to_string().into_bytes());
        match (files, whole) {
            (Some(mut inputs), whole) => {
                inputs.files.extend(whole.map(|bytes| Input::new(CREATED, bytes)));
                Ok(LoadRequest {
                    cluster: cluster.source.clone(),
                    ..LoadRequest::files(inputs)
                })
            }
            (None, Some(bytes)) => Ok(LoadRequest::files(Inputs::one(name, bytes))),
            (None, None) if cluster.scenario.is_some() => Err(tr!(lang, hash_no_workloads).to_owned()),
            (None, None) => Err(tr!(lang, hash_no_cluster_templates).to_owned()),
        }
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
        let mut inputs = self.inputs.take();
        let created = inputs.files.pop_if(|file| file.name == CREATED);
        let mut inputs = load_sample(inputs, lang).await?;
        inputs.files.extend(created);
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
    kubeloupe_figures::figure::scenario_objects(source)
}
